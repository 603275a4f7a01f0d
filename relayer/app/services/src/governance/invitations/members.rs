//! Connects the rows of lists to the members who joined through them.

use std::collections::{BTreeMap, HashSet};

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::continuing::proposed_batches;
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
        if group.seat_handovers().iter().any(|one| one.seat == seat) {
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
