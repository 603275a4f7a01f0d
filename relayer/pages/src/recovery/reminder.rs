//! Reminds a member to set up recovery again, because completing a recovery clears their code and guardians.

use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_services::database::Database;
use folkmoot_services::sessions::{Expiring, TokenStore};
use serde::{Deserialize, Serialize};

use super::backup;
use crate::error::Refusal;
use crate::request::RequestContext;

#[derive(Serialize, Deserialize)]
struct Reminder;

impl Expiring for Reminder {
    const KIND: &'static str = "recovery-reminder";
    /// A member may prefer to have no code or guardians, so the reminder ends by itself.
    const LIFETIME: Seconds = Seconds::days(30);
}

/// The token names the visitor's key, so a reminder has no effect until that key has the seat.
fn token(req: &RequestContext, group: &Group) -> String {
    let key = req.signed_in().unwrap_or_default();
    format!("{}/{}/{key}", Reminder::KIND, group.address())
}

/// Stores a reminder for a visitor who is about to complete a recovery.
pub(super) async fn set(req: &RequestContext, group: &Group) -> Result<(), Refusal> {
    req.store_as(&token(req, group), &Reminder).await
}

/// Whether the visitor recently recovered this seat, and hasn't chosen a code or guardians since.
///
/// Readers that share a database's cache read all reminders once. A single reader looks up only her own.
pub(crate) async fn is_due(
    req: &RequestContext,
    shared: Option<&Database>,
    group: &Group,
    seat: SeatId,
) -> Result<bool, Refusal> {
    let (_, latest, _) = backup::plans(group, seat);
    if !latest.is_empty() {
        return Ok(false);
    }
    let token = token(req, group);
    let now = req.clock();
    Ok(match shared {
        Some(db) => TokenStore::has::<Reminder>(db, &token, now).await?,
        None => req
            .site
            .tokens
            .get::<Reminder>(&token, now)
            .await?
            .is_some(),
    })
}
