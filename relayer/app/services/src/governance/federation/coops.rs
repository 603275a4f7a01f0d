//! Lists a federation's co-ops, and its people who stand for none.

use folkmoot_api::action::Action;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::routes::{CoopState, MemberCoop};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::stands_for_coop;
use crate::base::people::delegates;
use crate::base::people::succession::Succession;
use crate::base::permissions::{Office, Operation};
use crate::base::query::simplified;
use crate::base::register::members::MemberList;
use crate::books::accounts::{Directory, DuesAccounts};
use crate::books::denom;
use crate::signing::deciding::offices;

pub(super) fn require_federation(group: &Group) -> Result<(), Error> {
    if !group.is_federation() {
        return Err(Error::conflict("not-a-federation"));
    }
    Ok(())
}

/// Returns each co-op once, in the order of their accounts. A copy on another site has only those with a group.
pub async fn list(cx: Context<'_>, federation: &Group) -> Result<Vec<MemberCoop>, Error> {
    cx.require(federation, Operation::ReadPrivateTexts)?;
    require_federation(federation)?;
    let list = MemberList::of(cx, federation);
    let succession = Succession::of(federation);
    let mut all = Vec::new();
    for (account, name) in Directory::new(cx, federation).all() {
        let seat = federation.state.seats.get(account);
        let listed = list
            .get(account)
            .filter(|entry| seat.is_none() && entry.standing.is_core());
        let own_batch = listed.and_then(|entry| entry.places.last()?.batch(federation));
        let batch = succession.invitation(account).or(own_batch);
        let has_folded = list
            .get(account)
            .is_some_and(|entry| entry.awaits_removal());
        let open_batch = batch.filter(|batch| federation.is_open(batch, cx.now()));
        let state = match (open_batch, batch) {
            _ if listed.is_some_and(|entry| entry.left_at.is_some()) => Some(CoopState::Left),
            (Some(_), _) => Some(CoopState::Invited),
            (None, Some(_)) => Some(CoopState::Expired),
            (None, None) => seat.and_then(|seat| state_of(federation, seat, has_folded)),
        };
        let own_group = seat.filter(|seat| seat.holder.is_group() && batch.is_none());
        all.extend(state.map(|state| {
            MemberCoop {
                account,
                name: name.to_owned(),
                state,
                delegate: delegates::name_at(cx, federation, account, cx.now())
                    .filter(|_| matches!(state, CoopState::Delegate | CoopState::Suspended)),
                votes: seat
                    .filter(|seat| seat.left_at.is_none() && state != CoopState::Invited)
                    .map_or(0, |seat| seat.weight),
                group: own_group.map(|seat| seat.holder.keys().concat()),
                batch: open_batch.map(|batch| batch.batch),
                rate: None,
                owed: None,
            }
        }));
    }
    if cx.may(federation, Operation::ReadArrears) && denom(cx, federation).is_some() {
        let accounts = Box::pin(DuesAccounts::of_all(cx, federation)).await?;
        for coop in &mut all {
            let is_member = list
                .get(coop.account)
                .is_some_and(|entry| entry.is_member());
            let is_charged =
                is_member || !matches!(coop.state, CoopState::Left | CoopState::Expired);
            coop.rate = accounts.rate(coop.account, cx.now()).filter(|_| is_charged);
            coop.owed = Some(accounts.owed(coop.account)).filter(|owed| *owed > 0);
        }
    }
    Ok(all)
}

fn state_of(federation: &Group, seat: &SeatView, has_folded: bool) -> Option<CoopState> {
    let is_group = seat.holder.is_group();
    if !stands_for_coop(federation, seat) {
        return (is_group && seat.left_at.is_none()).then_some(CoopState::Invited);
    }
    Some(match seat.left_at {
        Some(_) => CoopState::Left,
        None if has_folded => CoopState::Left,
        None if !seat.standing.is_core() => CoopState::Suspended,
        None if is_group => CoopState::Group,
        None => CoopState::Delegate,
    })
}

/// Keeps a co-op from being admitted a second time, which would give it two votes.
pub(crate) async fn require_new_name(
    cx: Context<'_>,
    federation: &Group,
    name: &str,
) -> Result<(), Error> {
    let is_member = list(cx, federation).await?.iter().any(|coop| {
        (coop.votes > 0 || !matches!(coop.state, CoopState::Left | CoopState::Expired))
            && simplified(&coop.name) == simplified(name.trim())
    });
    if is_member {
        return Err(Error::conflict("coop-is-member"));
    }
    Ok(())
}

/// Returns the caller's seat, if the caller is a co-op's delegate and can vote.
pub fn own_delegate<'g>(cx: Context<'_>, group: &'g Group) -> Option<&'g SeatView> {
    let own = cx.member_of(group).ok()?;
    (group.is_federation() && own.standing.is_core()).then_some(own)
}

/// Like [`own_delegate`], even while the co-op's vote is suspended.
pub fn own_coop<'g>(cx: Context<'_>, group: &'g Group) -> Option<&'g SeatView> {
    let own = cx.member_of(group).ok()?;
    (group.is_federation() && stands_for_coop(group, own)).then_some(own)
}

/// Returns the co-ops whose membership has ended, and whose seats nobody has proposed to remove.
pub(super) fn folded(cx: Context<'_>, federation: &Group) -> Vec<SeatId> {
    let is_proposed = |seat: SeatId| {
        let removal = Action::RemoveSeat { seat };
        offices::pending(federation).any(|proposal| proposal.content.actions.contains(&removal))
    };
    let list = MemberList::of(cx, federation);
    let seats = list.awaiting_removal().filter_map(|entry| entry.seat);
    seats
        .filter(|seat| stands_for_coop(federation, seat) && !is_proposed(seat.seat))
        .map(|seat| seat.seat)
        .collect()
}

/// Returns the people who neither stand for a co-op nor hold an office.
pub fn without_office(federation: &Group, now: u64) -> Vec<SeatId> {
    let officers = Office::Any.holders(federation, now);
    let seats = federation.state.seats.held();
    seats
        .filter(|seat| !seat.holder.is_group() && !stands_for_coop(federation, seat))
        .map(|seat| seat.seat)
        .filter(|seat| !officers.contains(seat))
        .collect()
}
