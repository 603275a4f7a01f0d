//! Finds changes that remove no item but still break programs, such as a new variant of an exhaustive enum.
//!
//! An item's shape is the list of members that a program may have to name in full: in a `match`, a literal or an `impl`.
//! A recorded shape is a line such as `folkmoot_rules::Choice variants Abstain No Yes`.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::items::{Definition, is_non_exhaustive};

/// The workspace's reachable items, by their paths with the crate's name.
pub type Definitions<'a> = BTreeMap<String, Definition<'a>>;

const VARIANTS: &str = "variants";
const FIELDS: &str = "fields";
const TUPLE: &str = "tuple";
const UNIT: &str = "unit";
const REQUIRES: &str = "requires";

struct Shape<'a> {
    kind: &'a str,
    members: BTreeSet<&'a str>,
}

/// Returns a sentence for each recorded line that no longer holds. Hidden and internal members count like any other.
pub fn breaks(recorded: &BTreeSet<&str>, definitions: &Definitions<'_>) -> Vec<String> {
    let found = recorded.iter().filter_map(|line| {
        let (path, old) = parse(line);
        let change = match definitions.get(path) {
            Some(definition) => change(&old, shape_of(definition))?,
            None => "is gone".to_owned(),
        };
        Some(format!("{path} {change}"))
    });
    found.collect()
}

/// Returns a line for each supported item that has a shape, unless it is recorded under one of its paths.
pub fn unrecorded(
    recorded: &BTreeSet<&str>,
    definitions: &Definitions<'_>,
    listed: &BTreeSet<String>,
) -> Vec<String> {
    let known = recorded
        .iter()
        .filter_map(|line| definitions.get(parse(line).0));
    let mut known: BTreeSet<_> = known.map(Definition::identity).collect();
    // Prefer the path in the item's own crate to a re-export.
    let mut candidates: Vec<_> = definitions.iter().collect();
    candidates.sort_by_key(|(_, definition)| definition.is_reexported);

    let mut lines = Vec::new();
    for (path, definition) in candidates {
        if (!definition.is_internal || listed.contains(path))
            && let Some(shape) = shape_of(definition)
            && known.insert(definition.identity())
        {
            let mut words = vec![path.as_str(), shape.kind];
            words.extend(shape.members);
            lines.push(words.join(" "));
        }
    }
    lines
}

fn parse(line: &str) -> (&str, Shape<'_>) {
    let mut words = line.split(' ');
    let path = words.next().unwrap_or_default();
    let kind = words.next().unwrap_or_default();
    let members = words.collect();
    (path, Shape { kind, members })
}

fn change(old: &Shape<'_>, new: Option<Shape<'_>>) -> Option<String> {
    let Some(new) = new.filter(|new| new.kind == old.kind) else {
        return Some("has become non-exhaustive, gained a private field or changed its kind: keep it as it was".to_owned());
    };
    let gained = (&new.members - &old.members)
        .into_iter()
        .collect::<Vec<_>>()
        .join(", ");
    let lost = (&old.members - &new.members)
        .into_iter()
        .collect::<Vec<_>>()
        .join(", ");
    if gained.is_empty() {
        // A trait's method may get a default.
        return (!lost.is_empty() && old.kind != REQUIRES).then(|| format!("has lost {lost}"));
    }
    let advice = match old.kind {
        VARIANTS => "an exhaustive `match`: add the variant to a non-exhaustive enum instead",
        REQUIRES => "implementations: give a new item a default, and add no supertrait",
        _ => "literals and patterns: add a new type instead",
    };
    Some(format!("has gained {gained}, which breaks {advice}"))
}

/// Returns `None` for an item that can gain members without breaking a program.
fn shape_of<'a>(definition: &Definition<'a>) -> Option<Shape<'a>> {
    if is_non_exhaustive(definition.item) {
        return None;
    }
    let inner = &definition.item["inner"];
    if let Some(content) = inner.get("enum") {
        return with_members(VARIANTS, &content["variants"], definition);
    }
    if let Some(content) = inner.get("trait") {
        return Some(requirements(content, definition));
    }
    let kind = &inner.get("struct").or(inner.get("variant"))?["kind"];
    if let Some(named) = kind.get("plain").or(kind.get("struct")) {
        let shape = with_members(FIELDS, &named["fields"], definition);
        return shape.filter(|_| named["has_stripped_fields"] == false);
    }
    match kind.get("tuple") {
        Some(fields) => with_members(TUPLE, fields, definition),
        None => Some(Shape {
            kind: UNIT,
            members: BTreeSet::new(),
        }),
    }
}

/// Returns `None` if one of the members is private.
fn with_members<'a>(kind: &'a str, ids: &Value, parent: &Definition<'a>) -> Option<Shape<'a>> {
    let names = ids
        .as_array()?
        .iter()
        .map(|id| parent.member(id)["name"].as_str());
    let members = names.collect::<Option<_>>()?;
    Some(Shape { kind, members })
}

/// Lists a trait's supertraits, and its items that have no default.
fn requirements<'a>(content: &'a Value, definition: &Definition<'a>) -> Shape<'a> {
    let ids = content["items"].as_array().into_iter().flatten();
    let required = ids.map(|id| definition.member(id)).filter(|item| {
        let inner = &item["inner"];
        inner["function"]["has_body"] != true && inner["assoc_const"]["value"].is_null()
    });
    let bounds = content["bounds"].as_array().into_iter().flatten();
    let supertraits = bounds.filter_map(|bound| {
        let path = bound["trait_bound"]["trait"]["path"].as_str();
        path.or(bound["outlives"].as_str())?.rsplit("::").next()
    });
    let names = required.filter_map(|item| item["name"].as_str());
    Shape {
        kind: REQUIRES,
        members: names.chain(supertraits).collect(),
    }
}
