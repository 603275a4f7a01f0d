//! The fields in which the secretary records one item. Those of all items belong to the form for the minutes.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use folkmoot_services::meetings::AgendaEntry;
use folkmoot_services::meetings::room::routes::{ItemChange, RecordChange};
use folkmoot_services::meetings::room::{
    self, CandidateVotes, MAX_COUNT, Method, Outcome, RoomItem, RoomResult,
};
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::error::Refusal;
use crate::request::{RequestContext, Values, value};

pub(super) struct ItemFields<'a> {
    req: &'a RequestContext,
    key: String,
    /// The stored values, with the editor's changes. Their names lack the item's key.
    values: Values,
    stored: Values,
    /// The fields that the editor has changed, and that haven't been saved.
    unsaved: BTreeSet<String>,
    /// The name and the label of each count.
    pub(super) counts: Vec<(String, String)>,
    /// The name and the label of each candidate's checkbox.
    pub(super) winners: Vec<(String, String)>,
    pub(super) errors: Vec<String>,
}

impl<'a> ItemFields<'a> {
    pub(super) fn new(req: &'a RequestContext, group: &Group, entry: &AgendaEntry<'_>) -> Self {
        let mut fields = Self {
            req,
            key: entry.key(),
            values: Values::new(),
            stored: Values::new(),
            unsaved: BTreeSet::new(),
            counts: Vec::new(),
            winners: Vec::new(),
            errors: Vec::new(),
        };
        fields.add("notes", Some(&entry.notes));
        if let Some(item) = entry.room.as_ref().filter(|item| !item.is_adjourned) {
            fields.add_result(group, item);
        }
        fields.stored = fields.values.clone();
        fields.apply_changes();
        fields
    }

    fn add(&mut self, name: &str, value: Option<impl ToString>) {
        let value = value.map(|value| value.to_string());
        self.values
            .insert(name.to_owned(), value.unwrap_or_default());
    }

    fn add_result(&mut self, group: &Group, item: &RoomItem) {
        let req = self.req;
        let RoomItem {
            question, result, ..
        } = item;
        self.add("method", Some(result.method.as_str()));
        self.add("outcome", result.outcome.map(Outcome::as_str));
        for member in &item.candidates {
            let label = room::candidate_name(req.services(), group, item, *member);
            let counted = result.votes.iter().find(|other| other.member == *member);
            let count = format!("votes-{member}");
            let checkbox = format!("elected-{member}");
            self.add(&count, counted.map(|counted| counted.votes));
            self.add(&checkbox, result.elected.contains(member).then_some("on"));
            self.counts.push((count, label.clone()));
            self.winners.push((checkbox, label));
        }
        if question.is_election() {
            return;
        }
        for (side, count) in [
            ("yes", result.yes),
            ("no", result.no),
            ("abstained", result.abstained),
        ] {
            self.add(side, count);
            self.counts
                .push((side.to_owned(), req.words.term("room-count", side)));
        }
        self.add("title", result.title.as_ref().or(Some(&question.title)));
        if let Some(text) = question.amendable_text() {
            self.add("text", result.text.as_deref().or(Some(text)));
        }
        if let Some(coin) = result.amount.clone().or_else(|| question.amount()) {
            self.add("amount", Some(req.words.amount(coin.amount, &coin.denom)));
        }
    }

    /// Takes the posted values that differ from those that the page first showed. A page that was left open must not
    /// undo another editor's entries.
    fn apply_changes(&mut self) {
        let req = self.req;
        let seen = req.form_value(&self.name("seen"));
        for (field, stored) in &self.stored {
            // A whole form lacks the checkboxes that aren't ticked. The script posts only its changes.
            let is_checkbox = self.winners.iter().any(|(name, _)| name == field);
            let typed = match req.posted.get(&self.name(field)) {
                Some(typed) => typed.trim().replace("\r\n", "\n"),
                None if is_checkbox && seen.contains(&format!("{field}:")) => String::new(),
                None => continue,
            };
            let mark = fingerprint(field, &typed);
            if typed != *stored && !seen.split(' ').any(|shown| shown == mark) {
                self.values.insert(field.clone(), typed);
                self.unsaved.insert(field.clone());
            }
        }
    }

    /// Returns the fingerprints of the stored values, which the form posts back.
    pub(super) fn seen(&self) -> String {
        let all = self
            .stored
            .iter()
            .map(|(field, value)| fingerprint(field, value));
        all.collect::<Vec<_>>().join(" ")
    }

    pub(super) fn unsaved_names(&self) -> String {
        let names = self.unsaved.iter().map(|field| self.name(field));
        names.collect::<Vec<_>>().join(" ")
    }

    pub(super) fn name(&self, field: &str) -> String {
        format!("{}-{field}", self.key)
    }

    pub(super) fn value(&self, field: &str) -> &str {
        value(&self.values, field)
    }

    pub(super) fn has(&self, field: &str) -> bool {
        self.values.contains_key(field)
    }

    /// Returns the value and the label of each way to decide.
    pub(super) fn methods(&self) -> Vec<(String, String)> {
        let option = |method: Method| self.option("room-method", method.as_str());
        Method::ALL.map(option).into()
    }

    /// Like [`Self::methods`]. An election has winners, and neither passes nor is lost.
    pub(super) fn outcomes(&self) -> Vec<(String, String)> {
        let mut options = vec![(String::new(), self.req.t("room-outcome-automatic"))];
        for outcome in Outcome::ALL {
            let is_stored = self.value("outcome") == outcome.as_str();
            if self.has("yes") || outcome == Outcome::NotReached || is_stored {
                options.push(self.option("room-outcome", outcome.as_str()));
            }
        }
        options
    }

    fn option(&self, prefix: &str, value: &str) -> (String, String) {
        (value.to_owned(), self.req.words.term(prefix, value))
    }

    pub(super) fn is_changed(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Saves the notes and the result separately, so that a mistake in one doesn't lose the other.
    pub(super) async fn save(&mut self, group: &Group, meeting: i64, entry: &AgendaEntry<'_>) {
        let (notes, others): (Vec<_>, Vec<_>) = self
            .unsaved
            .iter()
            .cloned()
            .partition(|field| field == "notes");
        let unchanged = || ItemChange {
            key: self.key.clone(),
            notes: None,
            result: None,
            outgoing: None,
        };
        let mut changes = Vec::new();
        if !notes.is_empty() {
            let text = self.value("notes").to_owned();
            changes.push((
                notes,
                ItemChange {
                    notes: Some(text),
                    ..unchanged()
                },
            ));
        }
        if let Some(item) = entry.room.as_ref().filter(|_| !others.is_empty()) {
            match self.result(item) {
                Ok(result) => changes.push((
                    others,
                    ItemChange {
                        result: Some(result),
                        ..unchanged()
                    },
                )),
                Err(error) => self.errors.push(error),
            }
        }
        for (fields, item) in changes {
            let change = RecordChange {
                items: vec![item],
                ..RecordChange::default()
            };
            match room::record(self.req.services(), group, meeting, change).await {
                Ok(()) => self.mark_saved(fields),
                Err(error) if error.detail.is_empty() => {
                    self.errors
                        .push(Refusal::from(error).sentence(&self.req.words));
                }
                Err(error) => {
                    let (reason, _) = self.req.words.reason_for_members(error.detail);
                    self.errors.push(self.req.words.capitalised(&reason));
                }
            }
        }
    }

    fn mark_saved(&mut self, fields: Vec<String>) {
        for field in fields {
            self.unsaved.remove(&field);
            let saved = self.value(&field).to_owned();
            self.stored.insert(field, saved);
        }
    }

    fn result(&self, item: &RoomItem) -> Result<RoomResult, String> {
        let method = Method::ALL
            .into_iter()
            .find(|method| method.as_str() == self.value("method"));
        let mut result = RoomResult {
            method: method.unwrap_or_default(),
            outcome: Outcome::ALL
                .into_iter()
                .find(|outcome| outcome.as_str() == self.value("outcome")),
            yes: self.count("yes")?,
            no: self.count("no")?,
            abstained: self.count("abstained")?,
            title: self
                .values
                .get("title")
                .filter(|title| !title.is_empty())
                .cloned(),
            text: self.values.get("text").cloned(),
            ..RoomResult::default()
        };
        if let Some(old) = item
            .question
            .amount()
            .filter(|_| !self.value("amount").is_empty())
        {
            result.amount = Some(
                self.req
                    .words
                    .parse_coin(self.value("amount"), &old.denom)?,
            );
        }
        for &member in &item.candidates {
            if let Some(votes) = self.count(&format!("votes-{member}"))? {
                result.votes.push(CandidateVotes { member, votes });
            }
            if !self.value(&format!("elected-{member}")).is_empty() {
                result.elected.push(member);
            }
        }
        Ok(result)
    }

    fn count(&self, field: &str) -> Result<Option<u32>, String> {
        let words = &self.req.words;
        let typed = self.value(field);
        let count = typed.parse().ok().filter(|count| *count <= MAX_COUNT);
        if count.is_none() && !typed.is_empty() {
            return Err(say!(
                words,
                "fault-room-count",
                most = MAX_COUNT,
                value = words.quoted(typed)
            ));
        }
        Ok(count)
    }
}

/// Identifies the value that a page showed in a field, without repeating a long text.
pub(super) fn fingerprint(field: &str, value: &str) -> String {
    format!(
        "{field}:{}",
        hex::encode(&Sha256::digest(value.trim())[..8])
    )
}
