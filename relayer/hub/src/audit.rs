//! Who was refused what.

use chrono::{DateTime, Utc};
use folkmoot_commons::wire::page_size;
use folkmoot_commons::{Caller, Permission, Refusal, Rule};
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::{IntoParams, ToSchema};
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

/// Selects a page of refusals.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RefusalQuery {
    /// Only this wallet's.
    pub wallet: Option<String>,
    /// From the `Link` header of the previous page.
    pub after: Option<String>,
    /// The size of a page. The default and the maximum are 200.
    pub limit: Option<u32>,
}

impl RefusalQuery {
    /// The time and id of the last row of the previous page.
    fn cursor(&self) -> Result<(i64, &str), Refusal> {
        let Some(after) = &self.after else {
            return Ok((i64::MAX, ""));
        };
        let parts = after
            .split_once('.')
            .filter(|(_, id)| id.parse::<Uuid>().is_ok());
        let cursor = parts.and_then(|(at, id)| Some((at.parse().ok()?, id)));
        cursor.ok_or_else(|| {
            Rule::Invalid.because(format!(
                "after is {after:?}, and must be taken from the Link header of the previous page"
            ))
        })
    }

    /// A `LIKE` pattern for a row's body.
    fn pattern(&self) -> Result<String, Refusal> {
        let Some(text) = &self.wallet else {
            return Ok("%".to_owned());
        };
        let wallet = folkmoot_wallets::wallet_of(text)
            .map_err(|error| Rule::Invalid.because(format!("wallet {text:?}: {error}")))?;
        Ok(format!("%\"wallet\":\"{}\"%", wallet.key()))
    }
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
        Ok(self.refusal_page(caller, &RefusalQuery::default()).await?.0)
    }

    /// A page of those refusals, and the `after` of the next page if there is one.
    ///
    /// # Errors
    /// The caller may not audit, or the query is malformed.
    pub async fn refusal_page(
        &self,
        caller: &Caller,
        query: &RefusalQuery,
    ) -> Result<(Vec<Refused>, Option<String>), Refusal> {
        let scope = crate::queries::scope(caller, Permission::Audit)?.map(|id| id.to_string());
        let (limit, (at, id)) = (page_size(query.limit.or(Some(u32::MAX))), query.cursor()?);
        self.keep_refusals().await?;
        let rows = sqlx::query_as(
            "SELECT at, id, body FROM refusals WHERE $1 IN ('', readers) AND body LIKE $2 \
             AND at <= $3 AND (at < $3 OR id < $4) ORDER BY at DESC, id DESC LIMIT $5",
        )
        .bind(scope.unwrap_or_default())
        .bind(query.pattern()?)
        .bind(at)
        .bind(id)
        .bind(limit as i64 + 1);
        let rows: Vec<(i64, String, String)> = rows
            .fetch_all(self.database.of(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let last = rows.get(limit).and(rows.get(limit - 1));
        let page = rows.iter().take(limit);
        let page: Result<_, _> = page
            .map(|(_, _, body)| serde_json::from_str(body))
            .collect();
        let next = last.map(|(at, id, _)| format!("{at}.{id}"));
        Ok((page.map_err(DatabaseError::from)?, next))
    }
}
