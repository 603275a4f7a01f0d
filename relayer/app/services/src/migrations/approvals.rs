//! Turns the payments that release 0.1.1 approved by its recount into consents, so that nobody must confirm them again.
//!
//! It also deletes the evidence that releases up to 0.1.4 kept only for such recounts on other sites.

use cosmwasm_std::{Coin, Uint256};
use serde::Deserialize;
use serde_json::json;

use crate::base::database::Database;
use crate::links::trust::consents::{Cause, Consent};

#[derive(Deserialize)]
struct Approved {
    /// The address of the paying group's copy.
    payer: String,
    approval: Approval,
    /// For a handover, the federations' money that goes with it.
    held: Uint256,
}

#[derive(Deserialize)]
struct Approval {
    cause: Cause,
    payee: String,
    amount: Uint256,
    #[serde(default)]
    denom: String,
}

/// A row that can't be parsed stays. Two members can still confirm its payment.
pub(super) async fn convert(db: &Database) -> sqlx::Result<()> {
    let any = sqlx::query(
        "SELECT kind FROM link_evidence WHERE kind IN ('approved', 'relayed', 'joints', 'size', 'no-veto') LIMIT 1",
    );
    if any.fetch_optional(db.readers()).await?.is_none() {
        return Ok(());
    }
    let mut transaction = db.begin_write().await?;
    let connection = transaction.connection();
    let query = sqlx::query_as(
        "SELECT proxy, name, place, body FROM link_evidence WHERE kind = 'approved' ORDER BY at, name",
    );
    let rows: Vec<(String, String, i64, String)> = query.fetch_all(&mut *connection).await?;
    for (proxy, name, place, body) in rows {
        let Ok(Approved {
            payer,
            approval,
            held,
        }) = serde_json::from_slice(body.as_bytes())
        else {
            continue;
        };
        let consent = Consent {
            cause: approval.cause,
            payee: approval.payee,
            amount: Coin::new(approval.amount.saturating_add(held), approval.denom),
            mirror: None,
        };
        let update = sqlx::query(
            "UPDATE link_evidence SET kind = 'consent', name = $4, body = $5, \
             place = (SELECT count(*) FROM link_evidence WHERE proxy = $1 AND kind = 'consent') \
             WHERE proxy = $1 AND kind = 'approved' AND name = $2 AND place = $3",
        );
        let update = update.bind(proxy).bind(name).bind(place);
        let update = update.bind(payer).bind(json!(consent).to_string());
        update.execute(&mut *connection).await?;
    }
    let delete = sqlx::query(
        "DELETE FROM link_evidence WHERE kind IN ('relayed', 'joints', 'size', 'no-veto')",
    );
    delete.execute(connection).await?;
    transaction.commit().await
}
