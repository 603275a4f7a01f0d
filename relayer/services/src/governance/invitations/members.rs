//! Connects the rows of lists to the members who joined through them.

use std::collections::{BTreeMap, HashMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::people::invitee::Invitee;
use crate::governance::founding::FOUNDER_LIST;

impl Invitee {
    /// Returns the invitation with which a member joined, or the founder's row, unless the seat has passed to somebody else.
    pub async fn of_seat(
        db: &Database,
        group: &Group,
        seat: SeatId,
    ) -> Result<Option<Self>, sqlx::Error> {
        if group.successions().contains_key(&seat) {
            return Ok(None);
        }
        let (list, place) = match group.invitation_of(seat) {
            Some((batch, place)) => (batch.spec.list.to_hex(), place),
            None => (FOUNDER_LIST.to_owned(), seat.0),
        };
        let mut found = Self::at_places(db, group.address(), &list, &[place]).await?;
        Ok(found.pop())
    }
}

/// Returns the seat of each invitee who has joined and of the founder, by the token of their row.
pub(super) fn seat_of(
    cx: Context<'_>,
    group: &Group,
    invitees: &[Invitee],
) -> HashMap<String, SeatId> {
    let Some(group) = cx.chain.groups.get(group.address()) else {
        return HashMap::new();
    };
    let mut claims = BTreeMap::new();
    let seats = invitees.iter().filter_map(|invitee| {
        let seat = match invitee.list.as_str() {
            FOUNDER_LIST => SeatId(invitee.place),
            list => {
                let claimed = claims
                    .entry(list)
                    .or_insert_with(|| Some(cx.invitations().claims(group, invitee.batch(group)?)));
                *claimed.as_ref()?.get(&invitee.place)?
            }
        };
        Some((invitee.token.clone(), seat))
    });
    seats.collect()
}

/// Keeps the invitees who are members, can still join, or are the subject of a vote.
pub(super) fn retain_invited(cx: Context<'_>, group: &Group, invitees: &mut Vec<Invitee>) {
    let Some(group) = cx.chain.groups.get(group.address()) else {
        return;
    };
    let mut proposed = HashSet::new();
    for action in group
        .unfinished()
        .flat_map(|proposal| &proposal.content.actions)
    {
        if let Action::Invite(spec) = action {
            proposed.insert(spec.list.to_hex());
        }
    }
    let mut batches = BTreeMap::new();
    invitees.retain(|invitee| {
        let found = batches.entry(invitee.list.clone()).or_insert_with(|| {
            let batch = invitee.batch(group)?;
            Some((batch, cx.invitations().claims(group, batch)))
        });
        let Some((batch, claims)) = found else {
            return proposed.contains(&invitee.list);
        };
        match claims.get(&invitee.place) {
            Some(seat) => (group.state.seats.get(*seat)).is_some_and(|seat| seat.left_at.is_none()),
            None => group.is_open(batch, cx.now()),
        }
    });
}

/// Returns the batch and the place of each invitation with a vote, in the batches that aren't used up.
pub(crate) async fn voting_places(
    db: &Database,
    group: &Group,
) -> Result<HashSet<(u32, u32)>, sqlx::Error> {
    let mut places = HashSet::new();
    for batch in group.batches() {
        if batch.spec.voting && batch.claimed < batch.spec.count {
            let invitees = Invitee::of_list(db, group.address(), &batch.spec.list.to_hex()).await?;
            let voters = invitees
                .iter()
                .filter(|invitee| invitee.standing().is_core());
            places.extend(voters.map(|invitee| (batch.batch, invitee.place)));
        }
    }
    Ok(places)
}
