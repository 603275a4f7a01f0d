//! Keeps a payee's member number on their own site. With it, a partner's site could read their open ballots by name.

use folkmoot_rules::SeatId;
use sqlx::AnyConnection;

use super::records::{Party, PayeeSeat, Payment};
use crate::base::register::Reference;

/// The number that a request shows instead. No member has it.
pub(crate) const WITHHELD: SeatId = SeatId(0);

fn parse(record: &str) -> Option<SeatId> {
    let found: PayeeSeat = serde_json::from_slice(record.as_bytes()).ok()?;
    Some(found.payee_seat)
}

pub(crate) fn is_payee_seat(record: &str) -> bool {
    parse(record).is_some()
}

/// If a joint group's record is a request to pay this member of `group`, returns the reference of their name.
pub(crate) async fn payee_name_of(
    db: &mut AnyConnection,
    joint: &str,
    record: &str,
    group: &str,
    member: SeatId,
) -> sqlx::Result<Option<Reference>> {
    let payee = serde_json::from_slice::<Payment>(record.as_bytes()).map(|payment| payment.payee);
    let Ok(Party::PartnerMember {
        home,
        seat,
        name,
        private_seat,
    }) = payee
    else {
        return Ok(None);
    };
    let seat = match private_seat {
        Some(reference) => {
            let query =
                sqlx::query_scalar("SELECT body FROM private_texts WHERE grp = $1 AND hash = $2");
            let query = query.bind(joint).bind(reference.hex());
            let stored: Option<String> = query.fetch_optional(db).await?;
            stored.as_deref().and_then(parse)
        }
        None => Some(seat),
    };
    Ok((home == group && seat == Some(member)).then_some(name))
}
