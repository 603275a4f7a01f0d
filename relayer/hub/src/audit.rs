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

/// A refusal of somebody who had proven who they are.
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
    pub async fn note(&self, caller: Option<&Caller>, action: &str, refusal: &Refusal) {
        let rule = refusal.rule;
        self.metrics
            .refusals
            .get_or_create(&[("rule", rule.to_string())])
            .inc();
        tracing::info!(%rule, action, wallet = caller.map(|caller| &caller.wallet), "refused");
        if let Some(caller) = caller {
            let cooperative = caller.cooperative().unwrap_or_default();
            self.keep_refusal(&caller.wallet, cooperative, action, refusal)
                .await;
        }
    }

    /// Passes an outcome on. A refusal is kept if the wallet, which has proven itself, has or had a seat in a cooperative:
    /// the interfaces know nobody to keep it for, since signing in is what has failed.
    pub(crate) async fn audited<T>(
        &self,
        wallet: &str,
        action: &str,
        outcome: Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        if let Err(refusal) = &outcome
            && let Some(cooperative) = self.home_of(wallet)
        {
            self.keep_refusal(wallet, cooperative, action, refusal)
                .await;
        }
        outcome
    }

    fn home_of(&self, wallet: &str) -> Option<Uuid> {
        let model = self.model();
        let has_sat = |group: &str| {
            model
                .group(group)
                .is_some_and(|group| group.state.seats.last_of(wallet).is_some())
        };
        self.read(|state| {
            let mut all = state.cooperatives();
            all.find_map(|(id, one)| has_sat(&one.registration.group).then_some(id))
        })
    }

    pub(crate) async fn keep_refusal(
        &self,
        wallet: &str,
        cooperative: Uuid,
        action: &str,
        Refusal { rule, detail }: &Refusal,
    ) {
        let (mut waiting, now) = (self.refusals.lock().await, self.clock.now());
        if waiting.len() < MAX_WAITING {
            let refused = Refused {
                at: instant(now),
                wallet: wallet.to_owned(),
                action: format!("{action:.KEPT$}"),
                rule: *rule,
                detail: format!("{detail:.KEPT$}"),
            };
            waiting.push(json!({ "id": Uuid::new_v4(), "at": now, "readers": cooperative, "body": json!(refused).to_string() }));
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
