//! The fields in which the secretary records one item. Those of all items belong to the form for the minutes.

use folkmoot_journal::Group;
use folkmoot_services::meetings::AgendaEntry;
use folkmoot_services::meetings::listed_name;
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
    /// The stored values, or else the posted ones. Their names lack the item's key.
    values: Values,
    /// A hash of the values that the page first showed. A page that was left open must not undo another editor's entries.
    pub(super) seen: String,
    is_changed: bool,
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
            seen: String::new(),
            is_changed: false,
            counts: Vec::new(),
            winners: Vec::new(),
            errors: Vec::new(),
        };
        fields.add("notes", Some(&entry.notes));
        if let Some(item) = entry.room.as_ref().filter(|item| !item.is_adjourned) {
            fields.add_result(group, item);
        }
        fields.seen = hash(&fields.values);
        let posted = fields.posted();
        fields.is_changed =
            posted != fields.values && hash(&posted) != req.form_value(&fields.name("seen"));
        if fields.is_changed {
            fields.values = posted;
        }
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
            let label = listed_name(req.services(), group, *member);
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

    /// A field that wasn't posted keeps its value.
    fn posted(&self) -> Values {
        let req = self.req;
        let mut values = self.values.clone();
        // Earlier releases had a form for each item's notes.
        if req.form_value("form") == format!("item-notes{}", self.key) {
            values.insert(
                "notes".to_owned(),
                req.form_value("item-notes").trim().to_owned(),
            );
        }
        // Browsers don't post a checkbox that isn't ticked.
        if req.posted.contains_key(&self.name("method")) {
            values.extend(
                self.winners
                    .iter()
                    .map(|(name, _)| (name.clone(), String::new())),
            );
        }
        for (name, value) in &mut values {
            if let Some(typed) = req.posted.get(&self.name(name)) {
                *value = typed.trim().replace("\r\n", "\n");
            }
        }
        values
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

    pub(super) const fn is_changed(&self) -> bool {
        self.is_changed
    }

    /// Saves the notes and the result separately, so that a mistake in one doesn't lose the other.
    pub(super) async fn save(&mut self, group: &Group, meeting: i64, entry: &AgendaEntry<'_>) {
        let mut changes = vec![(Some(self.value("notes").to_owned()), None)];
        if let Some(item) = entry.room.as_ref().filter(|_| self.has("method")) {
            match self.result(item) {
                Ok(result) => changes.push((None, Some(result))),
                Err(error) => self.errors.push(error),
            }
        }
        for (notes, result) in changes {
            let key = self.key.clone();
            let change = RecordChange {
                items: vec![ItemChange {
                    key,
                    notes,
                    result,
                    outgoing: None,
                }],
                ..RecordChange::default()
            };
            if let Err(error) = room::record(self.req.services(), group, meeting, change).await {
                let words = &self.req.words;
                let (reason, _) = words.reason_for_members(&error.detail);
                self.errors.push(if error.detail.is_empty() {
                    Refusal::from(error).sentence(words)
                } else {
                    words.capitalised(&reason)
                });
            }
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

fn hash(values: &Values) -> String {
    let filled: Vec<_> = values
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .collect();
    hex::encode(&Sha256::digest(serde_json::json!(filled).to_string())[..8])
}
