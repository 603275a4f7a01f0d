//! Compares three versions of each of a group's values: the file's in the last run, the file's now, and the chain's.
//!
//! Only a value that the operator has edited becomes a proposal. A value that only the group has changed is kept.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use folkmoot_api::charter::Basis;

use super::chain_state::{ChainState, GroupState};
use super::describe::describe;
use super::edit::{Detail, Edit, Key, Value, Values, is_same};
use super::manifest::GroupRecord;
use super::members::find_seats;
use super::observed::Observed;
use super::progress;
use super::questions::Questions;
use super::rules::RuleKey;
use super::snapshot::Snapshot;
use crate::CliError;

/// Updates a founded group's record for the file `now`, or only for the chain if that is `None`. Returns descriptions
/// of the values in which the group differs from the file, and which are kept.
pub async fn compare(
    record: &mut GroupRecord,
    now: Option<Snapshot>,
    chain: &mut ChainState<'_>,
    questions: &mut Questions<'_>,
) -> Result<Vec<String>, CliError> {
    let Some(state) = chain.founded(&record.address).await? else {
        return Ok(Vec::new());
    };
    let mut last = record.file.take();
    if let Some(last) = &mut last {
        find_seats(&mut last.members, &state.seats, false);
        record.edits.retain(
            |edit| !matches!(edit.key, Key::Member { id, .. } if last.member(id).is_none()),
        );
        progress::update(&mut record.edits, &record.address, last, chain).await?;
    }
    let mut file = match (now, &mut last) {
        (Some(mut now), Some(last)) => {
            now.follow(last)?;
            skip_replaced_relayer(last, &now, &record.edits, &state);
            now
        }
        (Some(now), None) => now,
        (None, Some(last)) => last.clone(),
        (None, None) => return Ok(Vec::new()),
    };
    find_seats(&mut file.members, &state.seats, last.is_none());

    let snapshots = last.iter().chain([&file]);
    let named = snapshots.filter_map(|snapshot| Some(snapshot.overseer.as_ref()?.address.as_str()));
    let edited = record.edits.iter().filter_map(Edit::overseer);
    let overseers: BTreeSet<String> = named.chain(edited).map(str::to_owned).collect();
    let observed = Observed::read(&state, &file.members, &overseers, chain).await?;
    let edits = mem::take(&mut record.edits).into_iter();
    let mut comparison = Comparison {
        group: &record.name,
        snapshot: &file,
        last: last.as_ref().map(Snapshot::values),
        file: file.values(),
        observed,
        edits: edits.map(|edit| (edit.key.clone(), edit)).collect(),
        new: BTreeSet::new(),
        kept: Vec::new(),
    };
    for key in comparison.keys() {
        comparison.compare(&key, chain, questions)?;
    }
    let Comparison {
        edits, new, kept, ..
    } = comparison;
    record.edits = edits.into_values().collect();
    for edit in record
        .edits
        .iter_mut()
        .filter(|edit| new.contains(&edit.key))
    {
        let decider = chain
            .founded(file.decider(&record.address, &edit.key))
            .await?;
        edit.after = decider.map_or(0, |decider| decider.view.proposals);
    }
    progress::update(&mut record.edits, &record.address, &file, chain).await?;
    record.file = Some(file);
    Ok(kept)
}

/// A group that has voted the relayer's account out of its rules isn't asked to name the account of a new key.
fn skip_replaced_relayer(last: &mut Snapshot, now: &Snapshot, edits: &[Edit], state: &GroupState) {
    let (Some(old), Some(new)) = (&last.relayer_account, &now.relayer_account) else {
        return;
    };
    let key = Key::Rules(RuleKey::Account(old.clone()));
    if !state.names_account(old) && edits.iter().all(|edit| edit.key != key) {
        last.rules.group_accounts.push(new.clone());
    }
}

struct Comparison<'a> {
    group: &'a str,
    snapshot: &'a Snapshot,
    /// `None` if the manifest doesn't record what the file said.
    last: Option<Values>,
    file: Values,
    observed: Observed,
    edits: BTreeMap<Key, Edit>,
    /// The keys that have been edited since the last run.
    new: BTreeSet<Key>,
    kept: Vec<String>,
}

impl Comparison<'_> {
    fn keys(&self) -> BTreeSet<Key> {
        let versions = self.last.iter().chain([&self.file, &self.observed.values]);
        let keys = versions.flat_map(|values| values.keys());
        keys.chain(self.edits.keys()).cloned().collect()
    }

    fn compare(
        &mut self,
        key: &Key,
        chain: &ChainState<'_>,
        questions: &mut Questions<'_>,
    ) -> Result<(), CliError> {
        let earlier = self.edits.remove(key);
        if !self.applies(key) {
            return Ok(());
        }
        let wanted = self.file.get(key).cloned();
        let current = self.current(key, earlier.as_ref());
        let edit = self.edit_of(key, earlier);
        let lacks_parent = key
            .parent()
            .is_some_and(|parent| !self.observed.values.contains_key(&parent));
        if lacks_parent && !key.needs_own_action() {
            // Adding the parent sets this value, unless its proposal was opened before the value was edited.
            let edit = edit.filter(|edit| {
                edit.current().is_some() && !is_same(edit.current(), wanted.as_ref())
            });
            self.edits.extend(edit.map(|edit| (key.clone(), edit)));
            return Ok(());
        }
        if is_same(current.as_ref(), wanted.as_ref()) {
            return Ok(());
        }
        let in_words = |from: &Option<Value>, to: &Option<Value>| {
            describe(key, from.as_ref(), to.as_ref(), self.snapshot, chain)
        };
        if let Some(mut edit) = edit {
            let is_expected = lacks_parent
                || edit
                    .from
                    .iter()
                    .any(|from| is_same(from.as_ref(), current.as_ref()));
            let has_record = self.last.is_some();
            let mut is_confirmed =
                || questions.proposes(self.group, &in_words(&current, &wanted), has_record);
            if is_expected || (!edit.is_rejected && is_confirmed()?) {
                edit.from.retain(|from| *from != current);
                edit.from.insert(0, current);
                self.edits.insert(key.clone(), edit);
                return Ok(());
            }
        }
        let description = in_words(&wanted, &current);
        self.kept.push(description);
        Ok(())
    }

    /// False for a weight that the file doesn't give, and for a detail of a member or a procedure that isn't in the file
    /// or will never be added.
    fn applies(&self, key: &Key) -> bool {
        let is_weight = matches!(
            key,
            Key::Member {
                detail: Detail::Weight,
                ..
            }
        );
        let uses_weights = self.snapshot.rules.weighting.basis == Basis::Fixed;
        if is_weight && !uses_weights && self.file.get(key) == Some(&Value::Weight(1)) {
            return false;
        }
        key.parent().is_none_or(|parent| {
            let is_pending = self
                .edits
                .get(&parent)
                .is_some_and(|edit| !edit.is_rejected);
            self.file.contains_key(&parent)
                && (is_pending || self.observed.values.contains_key(&parent))
        })
    }

    /// Returns the chain's value. A hidden value is assumed to be the file's, apart from an edit that is still pending.
    fn current(&self, key: &Key, earlier: Option<&Edit>) -> Option<Value> {
        if !self.observed.hidden.contains(key) {
            return self.observed.values.get(key).cloned();
        }
        let last = self.last.as_ref().and_then(|last| last.get(key));
        earlier
            .and_then(Edit::current)
            .or(last)
            .or(self.file.get(key))
            .cloned()
    }

    /// Returns the edit of a value: a new one if the file has changed, and otherwise the one from an earlier run.
    fn edit_of(&mut self, key: &Key, earlier: Option<Edit>) -> Option<Edit> {
        let wanted = self.file.get(key);
        let before = self.last.as_ref().map(|last| last.get(key));
        if before.is_some_and(|before| is_same(before, wanted)) {
            return earlier;
        }
        let mut from = earlier.map(|edit| edit.from).unwrap_or_default();
        from.extend(before.map(Option::<&Value>::cloned));
        self.new.insert(key.clone());
        Some(Edit::new(key.clone(), from, wanted.cloned()))
    }
}
