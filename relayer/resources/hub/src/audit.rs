//! The audit log of refused requests.

use std::sync::Arc;

use chrono::{DateTime, Utc};
use folkmoot_chain::clock::Clock;
use folkmoot_commons::wire::page_size;
use folkmoot_commons::{Caller, Permission, Refusal, Rule};
use folkmoot_detail::detail;
use folkmoot_rules::Seconds;
use prometheus_client::metrics::counter::Counter;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::Mutex;
use utoipa::{IntoParams, ToSchema};
use uuid::Uuid;

use crate::database::{Database, DatabaseError, Service};
use crate::metrics::{Labelled, Metrics};
use crate::permissions::scope;
use crate::time::utc;

/// The most refusals to buffer while the database is unreachable. Further ones are only logged and counted.
const MAX_BUFFERED: usize = 10_000;
/// The stored action and detail are truncated to this many characters.
const MAX_CHARS: usize = 400;
/// How long a refusal is kept.
const REFUSAL_RETENTION: Seconds = Seconds::days(365);

/// A refused request by an authenticated caller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Refused {
    /// When the request was refused.
    pub at: DateTime<Utc>,
    /// The caller's wallet.
    pub wallet: String,
    /// The action that the caller attempted.
    pub action: String,
    /// The rule that the request broke.
    pub rule: Rule,
    /// The message that the caller received.
    pub detail: String,
}

/// Selects a page of refusals.
#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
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
            Rule::Invalid.because(detail!("bad-page-cursor", cursor = format!("{after:?}")))
        })
    }

    /// A `LIKE` pattern for a row's body.
    fn pattern(&self) -> Result<String, Refusal> {
        let Some(text) = &self.wallet else {
            return Ok("%".to_owned());
        };
        let wallet = folkmoot_wallets::wallet_of(text).map_err(|error| {
            Rule::Invalid.because(detail!(
                "wallet-invalid",
                wallet = format!("{text:?}"),
                reason = error.detail()
            ))
        })?;
        Ok(format!("%\"wallet\":\"{}\"%", wallet.key()))
    }
}

/// Buffers refusals in memory, so that a refused request never waits for the database.
pub(crate) struct AuditLog {
    database: Database,
    clock: Arc<dyn Clock>,
    refusal_count: Labelled<Counter>,
    /// Rows that haven't been written yet.
    pending: Mutex<Vec<Value>>,
}

impl AuditLog {
    pub fn new(database: &Database, metrics: &Metrics, clock: &Arc<dyn Clock>) -> Self {
        Self {
            database: database.clone(),
            clock: Arc::clone(clock),
            refusal_count: metrics.refusals.clone(),
            pending: Mutex::default(),
        }
    }

    /// Records a refusal in the audit log.
    ///
    /// Every interface calls this. Anonymous refusals are only logged and counted, so that strangers can't fill the
    /// database.
    pub async fn record(&self, caller: Option<&Caller>, action: &str, refusal: &Refusal) {
        let rule = refusal.rule;
        self.refusal_count
            .get_or_create(&[("rule", rule.to_string())])
            .inc();
        tracing::info!(%rule, action, wallet = caller.map(|caller| &caller.wallet), "refused");
        if let Some(caller) = caller {
            let cooperative = caller.cooperative().unwrap_or_default();
            self.buffer(&caller.wallet, cooperative, action, refusal)
                .await;
        }
    }

    /// Queues a refusal for the next [`Self::flush`], without logging or counting it.
    pub async fn buffer(
        &self,
        wallet: &str,
        cooperative: Uuid,
        action: &str,
        Refusal { rule, detail }: &Refusal,
    ) {
        let (mut buffer, now) = (self.pending.lock().await, self.clock.now());
        if buffer.len() < MAX_BUFFERED {
            let refused = Refused {
                at: utc(now),
                wallet: wallet.to_owned(),
                action: format!("{action:.MAX_CHARS$}"),
                rule: *rule,
                detail: format!("{:.MAX_CHARS$}", detail.as_str()),
            };
            buffer.push(json!({ "id": Uuid::new_v4(), "at": now, "readers": cooperative, "body": json!(refused).to_string() }));
        }
    }

    /// Writes the buffered refusals to the database.
    pub async fn flush(&self) -> Result<(), Refusal> {
        let rows = self.pending.lock().await.clone();
        if let Some(last) = rows.last() {
            self.database
                .upsert(Service::Identity, "refusals", &rows)
                .await?;
            let mut buffer = self.pending.lock().await;
            let written = buffer
                .iter()
                .position(|row| row == last)
                .map_or(0, |place| place + 1);
            buffer.drain(..written);
        }
        Ok(())
    }

    /// Returns a page of refusals, newest first, and the `after` of the next page if there is one.
    pub async fn page(
        &self,
        caller: &Caller,
        query: &RefusalQuery,
    ) -> Result<(Vec<Refused>, Option<String>), Refusal> {
        let scope = scope(caller, Permission::Audit)?.map(|id| id.to_string());
        let (limit, (at, id)) = (page_size(query.limit.or(Some(u32::MAX))), query.cursor()?);
        self.flush().await?;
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
            .fetch_all(self.database.pool(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        let last = rows.get(limit).and(rows.get(limit - 1));
        let page = rows.iter().take(limit);
        let page: Result<_, _> = page
            .map(|(_, _, body)| serde_json::from_slice(body.as_bytes()))
            .collect();
        let next = last.map(|(at, id, _)| format!("{at}.{id}"));
        Ok((page.map_err(DatabaseError::from)?, next))
    }

    /// Deletes refusals that are older than [`REFUSAL_RETENTION`].
    pub async fn prune(&self) -> Result<(), Refusal> {
        let cutoff = self.clock.now().saturating_sub(REFUSAL_RETENTION.0);
        sqlx::query("DELETE FROM refusals WHERE at < $1")
            .bind(cutoff.cast_signed())
            .execute(self.database.pool(Service::Identity))
            .await
            .map_err(DatabaseError::from)?;
        Ok(())
    }
}
