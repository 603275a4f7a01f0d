//! Describes how far a recovery has got. No text here has the new key or its short code, which approvers must hear from
//! the member.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Approval, Initiator, Recovery};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::describe::recovery::started;
use crate::request::RequestContext;

/// Counts the approvals of a new key. Returns `None` if it has none that count.
pub(crate) fn approvals(
    req: &RequestContext,
    group: &Group,
    seat: SeatId,
    key: &str,
) -> Option<String> {
    let (seats, now) = (&group.state.seats, req.now());
    let is_valid = |one: &&Approval| {
        let signer_stays = seats.of(&one.signer).is_some_and(|by| {
            by.seat == one.seat && by.dropping.iter().all(|old| old.wallet.key() != one.signer)
        });
        one.wallet.key() == key && one.until > now && signer_stays
    };
    let mut given: Vec<_> = seats
        .keys(seat)?
        .approvals
        .iter()
        .filter(is_valid)
        .collect();
    if given.is_empty() {
        return None;
    }
    let approvers = group.approvers(seat, now)?;
    given.retain(|one| approvers.seats.contains(&one.seat));
    let expires = given.iter().map(|one| one.until).min()?;
    Some(say!(
        req.words,
        "recovery-progress",
        count = given.len(),
        needed = approvers.needed,
        at = req.words.moment(expires, now),
        time = req.words.time(approvers.notice)
    ))
}

/// Says whether an approval of this key has started the recovery, or what is still missing.
pub(crate) fn after_approval(
    req: &RequestContext,
    group: &Group,
    seat: SeatId,
    key: &str,
) -> Option<String> {
    let recovery = group.state.seats.keys(seat)?.recovery.as_ref();
    approvals(req, group, seat, key).or_else(|| recovery.map(|one| started(req, one)))
}

/// Tells the owner of the new key what to do next.
pub(crate) fn for_new_key(req: &RequestContext, group: &Group, recovery: &Recovery) -> String {
    let is_handover = recovery.initiator == Initiator::Officers;
    let key = match (recovery.is_contested(), is_handover) {
        (true, true) => "handover-is-contested",
        (true, false) => "recovery-is-contested",
        _ if recovery.from <= req.now() => "recovery-is-ready",
        (false, true) => "handover-is-waiting",
        (false, false) => "recovery-is-waiting",
    };
    let at = req.words.moment(recovery.from, req.now());
    say!(
        req.words,
        key,
        group = req.words.foreign(group.name()),
        at = at
    )
}

/// Lists the approvals and votes, in every group, that could start a recovery for this key.
pub(super) fn before_start(req: &RequestContext, key: &str) -> Vec<String> {
    let (words, mut all) = (&req.words, Vec::new());
    for group in req.chain.groups.values() {
        let name = words.foreign(group.name());
        let seats = group.state.seats.recovering();
        let counts = seats.filter_map(|keys| approvals(req, group, keys.seat, key));
        all.extend(counts.map(|count| format!("{name} · {count}")));
        let mut handovers = group
            .state
            .seats
            .recovering()
            .flat_map(|keys| &keys.handovers);
        if handovers.any(|one| one.wallet.key() == key && one.until > req.now()) {
            all.push(say!(words, "handover-needs-second", group = name.as_str()));
        }
        let mut actions = group.unfinished().flat_map(|one| &one.content.actions);
        if actions
            .any(|one| matches!(one, Action::RecoverSeat { wallet, .. } if wallet.key() == key))
        {
            let time = words.time(group.recovery_notice());
            all.push(say!(
                words,
                "recovery-is-proposed",
                group = name,
                time = time
            ));
        }
    }
    all
}

/// Explains how to end the recovery, if the seat of this key has contested one and has a plan.
pub(super) fn how_to_call_off(req: &RequestContext, key: &str) -> Option<String> {
    req.chain.groups.values().find_map(|group| {
        let seats = &group.state.seats;
        let keys = seats.keys(seats.of(key)?.seat)?;
        let recovery = keys.recovery.as_ref()?;
        let can_end =
            recovery.is_contested() && recovery.contested_by_seat && !keys.plan.is_empty();
        can_end.then(|| req.t("recovery-how-to-call-off"))
    })
}
