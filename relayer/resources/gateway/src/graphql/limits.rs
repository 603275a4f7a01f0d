//! Limits that the GraphQL library lacks. It expands fragments before it measures a query, and its parser recurses.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_graphql::parser::types::{ExecutableDocument, Field, Selection, SelectionSet};
use async_graphql::{Name, Request, Response, ServerError, Value};
use folkmoot_commons::wire::page_size;
use folkmoot_commons::{MAX_NAME, Refusal, ensure};

/// The most fields in a response, assuming that every list is full.
pub(super) const MAX_COST: usize = 20_000;

/// Levels of brackets, and of selections including fragments. The library has the same limit for selections.
const MAX_NESTING: usize = 32;
/// Megabytes in one response.
const MAX_MEGABYTES: usize = 16;

/// Parses a request and counts its fields, in time proportional to its length and at most [`MAX_COST`] further steps.
pub(super) fn check(request: &mut Request) -> Result<(), ServerError> {
    let to_error = |refusal: Refusal| async_graphql::Error::new_with_source(refusal);
    let located = |refusal| to_error(refusal).into_server_error(Default::default());
    check_nesting(deepest_bracket(&request.query)).map_err(located)?;
    let variables = serde_json::to_vec(&request.variables).map_or(0, |json| json.len());
    let kilobytes = (request.query.len() + variables) / 1_024;
    let given = request.variables.clone();
    let document = request.parsed_query()?;
    let mut counter = Counter {
        document,
        kilobytes,
        variables: None,
        fields: 0,
    };
    // Validation also visits unused fragments.
    for fragment in document.fragments.values() {
        let selections = &fragment.node.selection_set.node;
        counter.count(selections, 1, 0, true).map_err(located)?;
    }
    for (_, operation) in document.operations.iter() {
        let declared = operation.node.variable_definitions.iter();
        let values = declared.filter_map(|variable| {
            let name = &variable.node.name.node;
            let value = given.get(name).or(variable.node.default_value())?;
            Some((name, as_size(value)))
        });
        counter.variables = Some(values.collect());
        let selections = &operation.node.selection_set.node;
        counter.count(selections, 1, 0, true).map_err(located)?;
    }
    Ok(())
}

fn as_size(value: &Value) -> Option<u32> {
    match value {
        Value::Number(number) => number.as_u64()?.try_into().ok(),
        _ => None,
    }
}

/// Replaces a response that is too large with an error. The resolvers stop early only for the largest fields.
pub(super) fn check_response(response: Response) -> Response {
    match ResponseSize::default().add(size_of_value(&response.data)) {
        Ok(()) => response,
        Err(refusal) => {
            let error = async_graphql::Error::new_with_source(refusal);
            Response::from_errors(vec![error.into_server_error(Default::default())])
        }
    }
}

/// Estimates the bytes of a value in JSON.
fn size_of_value(value: &Value) -> usize {
    match value {
        Value::String(text) => text.len() + 2,
        Value::List(items) => items.iter().map(|item| size_of_value(item) + 1).sum(),
        Value::Object(fields) => fields
            .iter()
            .map(|(name, field)| name.len() + 4 + size_of_value(field))
            .sum(),
        _ => 4,
    }
}

fn check_nesting(levels: usize) -> Result<(), Refusal> {
    ensure!(
        levels <= MAX_NESTING,
        Invalid,
        "query-too-deep",
        limit = MAX_NESTING
    );
    Ok(())
}

/// Returns the greatest number of open brackets, outside strings and comments.
fn deepest_bracket(query: &str) -> usize {
    let (mut rest, mut open, mut deepest) = (query.as_bytes(), 0_usize, 0);
    while let Some((first, tail)) = rest.split_first() {
        match first {
            b'{' | b'[' | b'(' => open += 1,
            b'}' | b']' | b')' => open = open.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(open);
        rest = match (first, tail) {
            (b'#', _) => {
                let end = tail.iter().position(|byte| b"\r\n".contains(byte));
                &tail[end.unwrap_or(tail.len())..]
            }
            (b'"', [b'"', b'"', text @ ..]) => match after(text, b"\"\"\"", &[b"\\\"\"\""]) {
                Some(rest) => rest,
                // The parser would read this differently, so assume that every bracket opens a level.
                None => {
                    return deepest
                        .max(open + text.iter().filter(|byte| b"{[(".contains(byte)).count());
                }
            },
            (b'"', text) => after(text, b"\"", &[b"\\\\", b"\\\""]).unwrap_or_default(),
            _ => tail,
        };
    }
    deepest
}

/// Returns the text after the first `end` that isn't part of an escape.
fn after<'t>(mut text: &'t [u8], end: &[u8], escapes: &[&[u8]]) -> Option<&'t [u8]> {
    loop {
        if let Some(rest) = text.strip_prefix(end) {
            return Some(rest);
        }
        let escape = escapes.iter().find(|escape| text.starts_with(escape));
        text = text.get(escape.map_or(1, |escape| escape.len())..)?;
    }
}

struct Counter<'d> {
    document: &'d ExecutableDocument,
    /// The size of the request. An argument can be that large, and is copied at each use.
    kilobytes: usize,
    /// The operation's variables, as page sizes. `None` for a fragment by itself, which reads no records.
    variables: Option<BTreeMap<&'d Name, Option<u32>>>,
    fields: usize,
}

impl Counter<'_> {
    /// Counts each selection `times` times.
    fn count(
        &mut self,
        set: &SelectionSet,
        times: usize,
        depth: usize,
        is_root: bool,
    ) -> Result<(), Refusal> {
        check_nesting(depth)?;
        let document = self.document;
        for selection in &set.items {
            let mut has_arguments = !selection.node.directives().is_empty();
            let (inner, repeats) = match &selection.node {
                Selection::Field(field) => {
                    let (field, alias) = (&field.node, field.node.response_key().node.len());
                    ensure!(
                        alias <= MAX_NAME,
                        Invalid,
                        "alias-too-long",
                        bytes = alias,
                        limit = MAX_NAME
                    );
                    has_arguments |= !field.arguments.is_empty();
                    (Some(&field.selection_set), self.list_length(field, is_root))
                }
                Selection::InlineFragment(fragment) => (Some(&fragment.node.selection_set), 1),
                Selection::FragmentSpread(spread) => {
                    let fragment = document.fragments.get(&spread.node.fragment_name.node);
                    (fragment.map(|one| &one.node.selection_set), 1)
                }
            };
            self.fields += times * (1 + usize::from(has_arguments) * self.kilobytes);
            ensure!(
                self.fields <= MAX_COST,
                Invalid,
                "query-too-many-fields",
                limit = MAX_COST
            );
            if let Some(inner) = inner.filter(|inner| !inner.node.items.is_empty()) {
                let stays_root = is_root && !matches!(selection.node, Selection::Field(_));
                self.count(&inner.node, times * repeats, depth + 1, stays_root)?;
            }
        }
        Ok(())
    }

    /// Returns the most items of a page, and the usual length of any other list. The library's own count leaves out
    /// `__typename` and the introspection schema.
    fn list_length(&self, field: &Field, is_root: bool) -> usize {
        let (name, variables) = match (field.name.node.as_str(), &self.variables) {
            ("types", _) => return 20,
            ("fields", _) => return 5,
            (_, None) => return 1,
            (name, Some(variables)) => (name, variables),
        };
        let first = field.get_argument("first").and_then(|first| {
            let lookup = |name: Name| {
                let size = variables.get(&name).copied().flatten();
                size.map(Value::from).ok_or(())
            };
            as_size(&first.node.clone().into_const_with(lookup).ok()?)
        });
        match name {
            "participants" => 5,
            "decisions" => 20,
            "events" if !is_root => 20,
            "aggregates" | "resources" | "proposals" | "events" | "governanceEvents" => {
                page_size(first)
            }
            _ => 1,
        }
    }
}

/// Counts the bytes of details and events in a response, whose size a query doesn't show.
#[derive(Default)]
pub(super) struct ResponseSize {
    bytes: AtomicUsize,
    /// Held while the trails of a list are read.
    pub reading: tokio::sync::Mutex<()>,
}

impl ResponseSize {
    pub fn add(&self, bytes: usize) -> Result<(), Refusal> {
        let total = self.bytes.fetch_add(bytes, Ordering::Relaxed) + bytes;
        ensure!(
            total <= MAX_MEGABYTES * 1_000_000,
            Invalid,
            "query-response-too-large",
            limit = MAX_MEGABYTES
        );
        Ok(())
    }
}
