//! Recognises a member across edits of the file, and finds the member's seat on the chain.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::msg::{SeatSpec, SeatView};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::edit::keys_of;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// Stays the same when the member's row is moved or corrected.
    pub id: u32,
    pub spec: SeatSpec,
    /// False for a member who has a seat, but isn't in the file.
    pub is_listed: bool,
    pub is_representative: bool,
    pub seat: Option<SeatId>,
}

fn next_id(members: &[Member]) -> u32 {
    let highest = members.iter().map(|member| member.id).max();
    highest.unwrap_or(0).saturating_add(1)
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next();
    first.filter(|_| items.next().is_none())
}

/// Gives each member the ID and the seat that it had in the last run. A member is the same if it still has one of its
/// wallets, or else its name. Members who are no longer in the file are appended.
pub fn follow(members: &mut Vec<Member>, last: &[Member]) {
    let mut unmatched: BTreeMap<u32, &Member> =
        last.iter().map(|member| (member.id, member)).collect();
    let mut by_key = BTreeMap::new();
    for member in last {
        for key in keys_of(&member.spec.holder) {
            by_key.entry(key).or_insert(member.id);
        }
    }
    let mut without_wallet = Vec::new();
    for member in members.iter_mut() {
        let keys = keys_of(&member.spec.holder);
        match keys
            .iter()
            .find_map(|key| unmatched.remove(by_key.get(key)?))
        {
            Some(earlier) => inherit(member, earlier),
            None => without_wallet.push(member),
        }
    }
    let mut next = next_id(last);
    for member in without_wallet {
        let namesakes = unmatched.values().filter(|earlier| {
            let is_group = earlier.spec.holder.is_group() || member.spec.holder.is_group();
            earlier.is_listed && !is_group && earlier.spec.name == member.spec.name
        });
        let id = only(namesakes).map(|earlier| earlier.id);
        match id.and_then(|id| unmatched.remove(&id)) {
            Some(earlier) => inherit(member, earlier),
            None => {
                member.id = next;
                next = next.saturating_add(1);
            }
        }
    }
    members.extend(unmatched.into_values().map(|earlier| Member {
        is_listed: false,
        is_representative: false,
        ..earlier.clone()
    }));
}

const fn inherit(member: &mut Member, earlier: &Member) {
    member.id = earlier.id;
    member.seat = earlier.seat;
}

/// Updates the members' seats, and adds a member for each seat that the file doesn't have. With `matches_names`, a
/// member whose wallet has no seat gets the only other seat of that name.
pub fn find_seats(
    members: &mut Vec<Member>,
    seats: &BTreeMap<SeatId, SeatView>,
    matches_names: bool,
) {
    let first_free_id = next_id(members);
    let mut free: BTreeSet<SeatId> = seats.keys().copied().collect();
    let mut by_key = BTreeMap::new();
    for seat in seats.values() {
        by_key.extend(
            keys_of(&seat.holder)
                .into_iter()
                .map(|key| (key, seat.seat)),
        );
    }
    for member in members.iter_mut().filter(|member| member.is_listed) {
        member.seat = member.seat.filter(|seat| free.remove(seat));
    }
    let lacks_seat = |member: &&mut Member| member.is_listed && member.seat.is_none();
    for member in members.iter_mut().filter(lacks_seat) {
        let keys = keys_of(&member.spec.holder);
        let mut candidates = keys.iter().filter_map(|key| by_key.get(key).copied());
        member.seat = candidates.find(|seat| free.remove(seat));
    }
    for member in members.iter_mut().filter(lacks_seat) {
        let namesakes = seats.values().filter(|seat| {
            let is_group = seat.holder.is_group() || member.spec.holder.is_group();
            matches_names && !is_group && seat.name == member.spec.name && free.contains(&seat.seat)
        });
        let found = only(namesakes).map(|seat| seat.seat);
        member.seat = found.filter(|seat| free.remove(seat));
    }
    members.retain(|member| member.is_listed || member.seat.is_some_and(|seat| free.remove(&seat)));
    let others = seats.values().filter(|seat| free.contains(&seat.seat));
    members.extend((first_free_id..).zip(others).map(|(id, seat)| Member {
        id,
        spec: SeatSpec {
            name: seat.name.clone(),
            holder: seat.holder.clone(),
            standing: seat.standing,
            weight: None,
        },
        is_listed: false,
        is_representative: false,
        seat: Some(seat.seat),
    }));
}
