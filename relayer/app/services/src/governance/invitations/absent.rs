//! The people on a batch's list who haven't joined.

use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;

use super::keys::{Leaf, Leaves};
use super::roster::Link;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;

/// Returns those who have an address. A revoked link may have gone to the wrong person, who is left out.
pub(crate) async fn yet_to_join(
    db: &Database,
    group: &Group,
    batch: &Batch,
) -> sqlx::Result<Vec<Invitee>> {
    let mut invitees = Invitee::of_list(db, group.address(), &batch.spec.list.to_hex()).await?;
    let leaves = Leaves::current(db, group, batch, &invitees).await?;
    let claims = group.claims(batch.batch);
    invitees.retain(|invitee| {
        let is_revoked = matches!(leaves.0.get(&invitee.place), Some(Leaf::Revoked));
        !is_revoked && !invitee.email.is_empty() && !claims.contains_key(&invitee.place)
    });
    Ok(invitees)
}

/// Counts the links that have expired unused.
pub(crate) async fn count_expired(
    cx: Context<'_>,
    group: &Group,
    batch: &Batch,
) -> Result<usize, Error> {
    let on_chain = cx.chain.groups.get(group.address());
    let on_chain = on_chain.ok_or_else(Error::try_later)?;
    let totals = cx.invitations().totals(cx.db, on_chain, batch).await?;
    let expired = totals.unclaimed.iter().filter(
        |(entry, _)| matches!(entry.link, Link::Issued { expires, .. } if cx.has_reached(expires)),
    );
    Ok(expired.map(|(_, count)| count).sum())
}
