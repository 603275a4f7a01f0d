//! Shows a member the names and texts behind the references in whatever a command prints.
//!
//! Commands read the chain, where a private group has `private:…` in place of each text. Output passes through this
//! module, which asks the group's site for each reference once. Without a [`Source`], references are printed as they are.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_rules::ProposalId;
use folkmoot_services::groups::types::ProposalDetails;

use crate::CliError;
use crate::display::{self, references};

pub type Texts = BTreeMap<String, String>;

/// Where texts come from.
pub trait Source: Send {
    /// Returns the texts that the member may read, asking as a member of one of `groups`. It must not print a reference.
    fn read(&mut self, groups: &[String], references: BTreeSet<String>) -> Result<Texts, CliError>;

    /// Returns a proposal as the group's site describes it, if the member may read it.
    fn proposal(&mut self, group: &str, number: ProposalId) -> Option<ProposalDetails>;
}

/// How much the user has asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Demand {
    /// Only text for people is completed, and a failure leaves the references.
    IfPossible,
    /// JSON is completed too, and a failure is the command's error.
    Required,
}

struct Cache {
    source: Option<(Box<dyn Source>, Demand)>,
    groups: Vec<String>,
    /// `None` for a reference that is printed as it is.
    texts: BTreeMap<String, Option<String>>,
    failure: Option<CliError>,
}

static CACHE: Mutex<Cache> = Mutex::new(Cache {
    source: None,
    groups: Vec::new(),
    texts: BTreeMap::new(),
    failure: None,
});

fn cache() -> MutexGuard<'static, Cache> {
    CACHE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Sets the source for the rest of the command.
pub fn start(source: Box<dyn Source>, demand: Demand) {
    cache().source = Some((source, demand));
}

/// Drops the source, which ends its session.
pub fn finish() {
    cache().source = None;
}

/// Names a group that the command is about. A command's own group argument is added for it.
pub fn look_in(group: &str) {
    let mut cache = cache();
    if cache.groups.iter().all(|known| known != group) {
        cache.groups.push(group.to_owned());
    }
}

/// Keeps a reference in the output, because it is an ID that the user passes to another command.
pub fn keep_as_id(reference: &str) {
    cache().texts.insert(reference.to_owned(), None);
}

/// Asks the source for the details of a proposal that the chain lacks, such as payees or a result on another site.
pub fn proposal(group: &str, number: ProposalId) -> Option<ProposalDetails> {
    let (mut source, demand) = cache().source.take()?;
    let result = source.proposal(group, number);
    cache().source = Some((source, demand));
    result
}

/// Fails if the texts were required, and couldn't be read.
pub fn check() -> Result<(), CliError> {
    cache().failure.take().map_or(Ok(()), Err)
}

/// Returns the known texts for the references in some output.
fn texts_in(output: &str) -> Texts {
    let found: BTreeSet<_> = references::find(output)
        .map(|(_, text)| text.to_owned())
        .collect();
    if found.is_empty() {
        return Texts::new();
    }
    let mut cache = cache();
    cache.load(&found);
    let known = found.into_iter().filter_map(|reference| {
        let text = cache.texts.get(&reference)?.clone()?;
        Some((reference, text))
    });
    known.collect()
}

impl Cache {
    fn load(&mut self, references: &BTreeSet<String>) {
        let mut unknown = references.clone();
        unknown.retain(|reference| !self.texts.contains_key(reference));
        if unknown.is_empty() || self.groups.is_empty() {
            return;
        }
        let Some((source, demand)) = &mut self.source else {
            return;
        };
        match source.read(&self.groups, unknown) {
            Ok(texts) => {
                let texts = texts.into_iter();
                self.texts
                    .extend(texts.map(|(reference, text)| (reference, Some(text))));
            }
            Err(error) => {
                self.failure = (*demand == Demand::Required).then_some(error);
                self.source = None;
            }
        }
    }
}

/// Replaces the references in text for a terminal.
pub fn reveal(output: &str) -> String {
    let texts = texts_in(output);
    references::replace(output, |reference| {
        display::inline_text(texts.get(reference).map_or(reference, String::as_str))
    })
}

/// Writes CSV with the references replaced. That must come first, so that the texts are quoted and can't be formulas.
pub fn csv<const N: usize>(
    columns: [&str; N],
    rows: impl IntoIterator<Item = [String; N]>,
) -> String {
    let rows: Vec<_> = rows.into_iter().collect();
    let texts = texts_in(&rows.as_flattened().join(" "));
    let reveal_cell = |cell: String| {
        references::replace(&cell, |reference| {
            folkmoot_rules::visible(texts.get(reference).map_or(reference, String::as_str), true)
        })
    };
    folkmoot_words::csv(columns, rows.into_iter().map(|row| row.map(reveal_cell)))
}

/// Returns the texts to add to JSON. Its fields keep their references, and it is unchanged unless the user asks.
pub fn for_json(output: impl FnOnce() -> String) -> Option<Texts> {
    let is_required = matches!(cache().source, Some((_, Demand::Required)));
    is_required.then(|| texts_in(&output()))
}
