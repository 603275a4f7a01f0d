//! Who was refused what.

use chrono::{DateTime, Utc};
use folkmoot_commons::{Caller, Permission, Refusal, Rule};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::Hub;
use crate::database::{DatabaseError, Service};
use crate::hub::instant;

/// Refusals that wait in memory while the database is gone. More are only logged and counted.
const MAX_WAITING: usize = 10_000;
/// Characters of a text that is kept.
const KEPT: usize = 400;

/// A refusal of somebody who had signed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Refused {
    /// When.
    pub at: DateTime<Utc>,
    /// Who.
    pub wallet: String,
    /// What they tried.
    pub action: String,
    /// The rule.
    pub rule: Rule,
    /// What they were told.
    pub detail: String,
}

impl Hub {
    /// Notes a refusal. Every interface does so. That of a stranger is only logged and counted, so that they can't fill the
    /// database.
    pub async fn note(
        &self,
        caller: Option<&Caller>,
        action: &str,
        Refusal { rule, detail }: &Refusal,
    ) {
        self.metrics
            .refusals
            .get_or_create(&[("rule", rule.to_string())])
            .inc();
        tracing::info!(%rule, action, wallet = caller.map(|caller| &caller.wallet), "refused");
        let (mut waiting, now) = (self.refusals.lock().await, self.clock.now());
        if let Some(caller) = caller.filter(|_| waiting.len() < MAX_WAITING) {
            let refused = Refused {
                at: instant(now),
                wallet: caller.wallet.clone(),
                action: format!("{action:.KEPT$}"),
                rule: *rule,
                detail: format!("{detail:.KEPT$}"),
            };
            waiting.push(json!({ "id": Uuid::new_v4(), "at": now, "readers": caller.cooperative().unwrap_or_default(), "body": json!(refused).to_string() }));
        }
    }

    /// Writes the refusals that were noted.
    ///
    /// # Errors
    /// The database is gone; they wait.
    pub async fn keep_refusals(&self) -> Result<(), Refusal> {
        let rows = self.refusals.lock().await.clone();
        if let Some(last) = rows.last() {
            self.database
                .keep(Service::Identity, "refusals", &rows)
                .await?;
            let mut waiting = self.refusals.lock().await;
            let written = waiting
                .iter()
                .position(|row| row == last)
                .map_or(0, |place| place + 1);
            waiting.drain(..written);
        }
        Ok(())
    }

    /// The latest 200 refusals in the caller's cooperative, or for an auditor in all; the newest first.
    ///
    /// # Errors
    /// They may not audit.
    pub async fn refusals(&self, caller: &Caller) -> Result<Vec<Refused>, Refusal> {
        let scope = crate::queries::scope(caller, Permission::Audit)?.map(|id| id.to_string());
        self.keep_refusals().await?;
        let found = sqlx::query_scalar(
            "SELECT body FROM refusals WHERE $1 IN ('', readers) ORDER BY at DESC LIMIT 200",
        )
        .bind(scope.unwrap_or_default());
        let found: Vec<String> = found
            .fetch_all(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        Ok(found
            .iter()
            .map(|body| serde_json::from_str(body))
            .collect::<Result<_, _>>()
            .map_err(DatabaseError::from)?)
    }
}
