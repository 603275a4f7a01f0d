//! A joint group's partners that ignore its votes, or whose site doesn't answer.

use folkmoot_api::action::Action;
use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::membership::{has_joined, memberships};

pub(crate) const WARN_AFTER: Seconds = Seconds::days(14);

/// A partner that has been silent for at least 14 days.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
pub struct SilentPartner {
    pub seat: SeatId,
    /// In Unix seconds.
    pub since: u64,
    /// From this Unix time, a proposal that only removes silent partners doesn't need this one's vote.
    pub removable_from: u64,
}

/// Returns the silences that members should know of. For a copy, these are its own site's word.
pub(crate) fn lasting(joint: &Group, now: u64) -> Vec<Silence> {
    let seats = &joint.state.seats;
    // Nobody could remove a sole partner.
    if seats.held_count() < 2 {
        return Vec::new();
    }
    let known = match joint.remote() {
        Some(remote) => remote.silent.as_slice(),
        None => seats.silent_groups(),
    };
    let mut all = Vec::new();
    for seat in seats.held_by_groups().filter(|seat| has_joined(seat)) {
        let ignoring = known.iter().find(|silence| silence.seat == seat.seat);
        let address = seat.holder.keys().concat();
        let proxy = joint.proxy(&address);
        let unanswered = proxy.and_then(|proxy| proxy.position.unanswered_since);
        let starts = ignoring
            .map(|silence| silence.since)
            .into_iter()
            .chain(unanswered);
        let since = starts.min().filter(|since| WARN_AFTER.after(*since) <= now);
        all.extend(since.map(|since| Silence::new(seat.seat, since)));
    }
    all
}

pub fn partners(cx: Context<'_>, joint: &Group) -> Vec<SilentPartner> {
    let partner = |silence: Silence| SilentPartner {
        seat: silence.seat,
        since: silence.since,
        removable_from: SILENCE.after(silence.since),
    };
    lasting(joint, cx.now()).into_iter().map(partner).collect()
}

/// Returns the partners that the caller can propose to remove without their votes.
pub fn removable(cx: Context<'_>, joint: &Group) -> Vec<SeatId> {
    let mut all = partners(cx, joint);
    all.retain(|partner| partner.removable_from <= cx.now() && !partner.is_own(cx, joint));
    all.iter().map(|partner| partner.seat).collect()
}

/// Whether these actions do nothing but remove partners that have been silent for 90 days.
pub fn is_removal(cx: Context<'_>, joint: &Group, actions: &[Action]) -> bool {
    let mut silent = partners(cx, joint);
    silent.retain(|partner| partner.removable_from <= cx.now());
    let removes_one = |action: &Action| {
        silent
            .iter()
            .any(|partner| *action == Action::RemoveSeat { seat: partner.seat })
    };
    !actions.is_empty() && actions.iter().all(removes_one)
}

impl SilentPartner {
    /// Whether the caller belongs to the joint group only through this partner.
    fn is_own(self, cx: Context<'_>, joint: &Group) -> bool {
        let wallet = cx.caller.wallet().unwrap_or_default();
        let own = memberships(cx.model, wallet, joint.address());
        let mut seats = own
            .iter()
            .map(|membership| joint.state.seats.of(membership.partner().address()));
        !own.is_empty() && seats.all(|seat| seat.is_some_and(|seat| seat.seat == self.seat))
    }

    pub fn explain(self, cx: Context<'_>, joint: &Group) -> String {
        let words = cx.words;
        let group = member_name(words, joint, self.seat);
        let day = words.full_date(self.since);
        let from = words.full_date(self.removable_from);
        if self.is_own(cx, joint) {
            say!(
                words,
                "silent-own-group",
                group = group,
                day = day,
                from = from
            )
        } else if self.removable_from <= cx.now() {
            say!(words, "silent-partner-removable", group = group, day = day)
        } else {
            say!(
                words,
                "silent-partner",
                group = group,
                day = day,
                from = from
            )
        }
    }
}
