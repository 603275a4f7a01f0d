//! Connects the rows of lists to the members who joined through them.

use std::collections::{BTreeMap, HashSet};

use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::continuing::proposed_batches;
use super::roster::Claims;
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
        let handovers = group.seat_handovers();
        if handovers.iter().any(|handover| handover.seat == seat) {
            return Ok(None);
        }
        Self::on_file(db, group, seat).await
    }

    /// Like [`Self::of_seat`], but a co-op keeps its address when it changes its delegate.
    pub async fn on_file(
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

/// Keeps the invitees who are members, can still join, or are the subject of a vote.
pub(super) fn retain_invited(cx: Context<'_>, group: &Group, invitees: &mut Vec<Invitee>) {
    let Some(group) = cx.chain.groups.get(group.address()) else {
        return;
    };
    let proposed: HashSet<String> = proposed_batches(group)
        .map(|spec| spec.list.to_hex())
        .collect();
    // Finding a list's batch is slow, and a list can have thousands of invitees.
    let mut batches = BTreeMap::new();
    for invitee in invitees.iter() {
        if !batches.contains_key(&invitee.list) {
            let batch = invitee.batch(group);
            let found = batch.map(|batch| (batch, cx.invitations().claims(group, batch)));
            batches.insert(invitee.list.clone(), found);
        }
    }
    invitees.retain(|invitee| match &batches[&invitee.list] {
        Some((batch, claims)) => is_member_or_can_join(cx, group, batch, claims, invitee),
        None => proposed.contains(&invitee.list),
    });
}

/// An invitee who has used the invitation counts until they leave. Any other counts while the batch is open.
fn is_member_or_can_join(
    cx: Context<'_>,
    group: &Group,
    batch: &Batch,
    claims: &Claims,
    invitee: &Invitee,
) -> bool {
    let Some(number) = claims.get(&invitee.place) else {
        return group.is_open(batch, cx.now());
    };
    let seat = group.state.seats.get(*number);
    seat.is_some_and(|seat| seat.left_at.is_none())
}
