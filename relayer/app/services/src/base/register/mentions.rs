//! Finds references in messages, and in what the chain has of a group.
//!
//! Whole values are searched as JSON, so a new field that holds a reference can't be overlooked.

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use folkmoot_api::msg::{ExecuteMsg, Origin};
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use serde::Serialize;

/// The length of 32 bytes in hexadecimal.
const HEX_LENGTH: usize = 64;
/// The length of the shortest bech32 address of 32 bytes.
const MIN_ADDRESS_LENGTH: usize = 60;

/// Returns everything that could be a reference: with its prefix, as a plain hash, or as an address.
pub(crate) fn in_text(text: &str) -> impl Iterator<Item = Reference> {
    let words = text.split(|character: char| !character.is_ascii_alphanumeric());
    let long_words = words.filter(|word| word.len() >= MIN_ADDRESS_LENGTH);
    long_words.filter_map(|word| match word.len() {
        HEX_LENGTH => Reference::from_hex(word).or_else(|| Reference::from_address(word)),
        _ => Reference::from_address(word),
    })
}

pub(super) fn in_value(value: &impl Serialize) -> Vec<Reference> {
    in_text(&serde_json::to_string(value).unwrap_or_default()).collect()
}

pub(super) struct Mention {
    pub(super) reference: Reference,
    /// The person who signed the message with the reference, if the model says so.
    pub(super) signer: Option<SeatId>,
}

#[derive(Default)]
struct Mentions(Vec<Mention>);

impl Mentions {
    fn add(&mut self, references: impl IntoIterator<Item = Reference>, signer: Option<SeatId>) {
        let mention = |reference| Mention { reference, signer };
        self.0.extend(references.into_iter().map(mention));
    }

    /// Searches the proposals and entries that a group has sent to another site. They are only in its proxies.
    fn sent_to_other_sites(&mut self, group: &Group, earlier: Option<&Group>) {
        let known = earlier.map_or(&[][..], Group::proxies);
        let proxies = group.proxies().iter();
        let changed = proxies.filter(|proxy| !known.iter().any(|old| Arc::ptr_eq(old, proxy)));
        for request in changed.flat_map(|proxy| &proxy.requests) {
            if let ExecuteMsg::Propose { .. }
            | ExecuteMsg::Amend { .. }
            | ExecuteMsg::PartnerEntry { .. } = request.message
            {
                self.add(in_value(&request.message), None);
            }
        }
    }

    fn proposal(&mut self, group: &Group, proposal: &Proposal, earlier: Option<&Proposal>) {
        let is_person = |seat: &SeatId| {
            let view = group.state.seats.get(*seat);
            view.is_some_and(|view| !view.holder.is_group())
        };
        if earlier.is_none_or(|earlier| earlier.view.content_hash != proposal.view.content_hash) {
            let proposer = match proposal.view.origin {
                Origin::Own { seat } => Some(seat).filter(is_person),
                Origin::Mirror { .. } | Origin::Review { .. } | Origin::Outside { .. } => None,
            };
            let timeline = group.timeline(proposal.view.proposal);
            let replaced = timeline.map(|timeline| &timeline.contents);
            let title = &proposal.view.title;
            let contents = (title, &proposal.content, &proposal.versions, replaced);
            self.add(in_value(&contents), proposer);
        }
        for ballot in group.ballots(proposal).iter() {
            let is_new = || {
                let before = earlier.and_then(|earlier| earlier.ballot(ballot.seat));
                before.is_none_or(|before| before.reason != ballot.reason)
            };
            if !ballot.reason.is_empty() && is_new() {
                self.add(Reference::parse(&ballot.reason), Some(ballot.seat));
            }
        }
        for objection in &proposal.objections {
            self.add(Reference::parse(&objection.reason), Some(objection.seat));
        }
        for candidate in proposal.box_vote().iter().flat_map(|vote| &vote.candidates) {
            let statement = candidate.statement.as_deref();
            self.add(statement.and_then(Reference::parse), Some(candidate.seat));
        }
    }
}

/// Returns the references that a group has gained since an earlier state, and possibly some older ones. Members' names
/// are left out, because a proposal or a list of invitations refers to each first.
pub(super) fn added(group: &Group, earlier: Option<&Group>) -> Vec<Mention> {
    let mut found = Mentions::default();
    for (id, proposal) in &group.state.proposals {
        let before = earlier.and_then(|earlier| earlier.state.proposals.get(id));
        if before.is_none_or(|before| !Arc::ptr_eq(before, proposal)) {
            found.proposal(group, proposal, before.map(Arc::as_ref));
        }
    }
    if earlier.is_none_or(|earlier| !Arc::ptr_eq(&earlier.state.notices, &group.state.notices)) {
        found.add(in_value(&*group.state.notices), None);
    }
    found.add(in_value(&group.state.about.roles), None);
    found.sent_to_other_sites(group, earlier);
    for batch in group.batches() {
        found.add(Reference::from_bytes(&batch.spec.list), None);
    }
    let known = earlier.map_or(&[][..], |earlier| earlier.history.entries());
    for recorded in appended(known, group.history.entries(), |recorded| {
        &recorded.entry.reference
    }) {
        found.add(in_text(&recorded.entry.reference), None);
    }
    let known = earlier.map_or(&[][..], |earlier| &earlier.history.movements[..]);
    for movement in appended(known, &group.history.movements[..], |movement| {
        &movement.other
    }) {
        found.add(in_text(&movement.other), None);
    }
    found.0
}

/// Returns the new end of a list, or all of it after a rollback.
fn appended<'a, T>(known: &[T], all: &'a [T], key: fn(&T) -> &String) -> &'a [T] {
    match all.split_at_checked(known.len()) {
        Some((start, end)) if start.last().map(key) == known.last().map(key) => end,
        _ => all,
    }
}

/// Returns every reference in a group and in the groups that may quote its register: its partners at any depth, former
/// ones too, and both sides of its oversight. Returns `None` if one of them can't be read at the moment.
pub(super) fn anywhere(chain: &Model, address: &str) -> Option<HashSet<Reference>> {
    let own = chain.group(address)?;
    let about = &own.state.about;
    let oversight = about.houses.iter().chain(&about.reviewed);
    let mut waiting: Vec<_> = oversight.map(|link| link.group.as_str()).collect();
    waiting.push(own.address());
    waiting.extend(own.remote().map(|remote| remote.local_group.as_str()));
    let mut seen = BTreeSet::new();
    let mut found = HashSet::new();
    while let Some(address) = waiting.pop() {
        if chain.unread.contains_key(address) {
            return None;
        }
        let Some(group) = chain.group(address).filter(|_| seen.insert(address)) else {
            continue;
        };
        for seat in group.state.seats.iter() {
            found.extend(Reference::parse(&seat.name));
            if seat.holder.is_group() {
                waiting.extend(seat.holder.keys());
            }
        }
        found.extend(added(group, None).iter().map(|mention| mention.reference));
        found.extend(in_value(&*group.state.about));
        found.extend(in_value(&*group.state.treasury));
    }
    Some(found)
}
