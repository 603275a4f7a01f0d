//! The two items that cross the link. Both have the ID of the copy of the plan in their key.

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{Model, Proxy};
use folkmoot_protocol::site_api::ventures::PlanStage;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::base::database::Database;
use crate::governance::ventures::pairing::record::AFTERMATH;
use crate::governance::ventures::pairing::wire::Status;
use crate::links::ventures::plan::Plan;
use crate::links::ventures::store;

pub const KEY: &str = "answer/";
/// The most unfinished answers on one link.
pub(super) const MAX_ANSWERS: usize = 10;

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SharedAnswer {
    pub(super) link: String,
    /// The hash of the terms that the member saw.
    pub(super) terms: String,
    /// The joint group's site adds this to the stored item, and sends it back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) report: Option<Report>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Report {
    Answered {
        status: Box<Status>,
        /// Empty unless the joint group can vote now.
        actions: Vec<Action>,
        fingerprint: Option<String>,
    },
    /// Has the error's code.
    Refused(String),
}

/// Returns the unfinished plans that this site's members have answered for the joint group behind a proxy.
pub(super) async fn open_plans(db: &Database, proxy: &str, now: u64) -> sqlx::Result<Vec<Plan>> {
    // The deadline of a copy is out of date while the other site is offline.
    let mut plans = store::of_group(db, proxy, now.saturating_sub(AFTERMATH.0)).await?;
    plans.retain(|plan| {
        let stage = plan.original.as_ref().map(|original| original.stage);
        plan.forwarded().is_some() && matches!(stage, Some(PlanStage::Inviting | PlanStage::Voting))
    });
    plans.sort_by(|plan, other| plan.id.cmp(&other.id));
    Ok(plans)
}

/// Returns the partner's items, each with its key.
pub(super) async fn received(
    db: &Database,
    proxy: &str,
) -> sqlx::Result<Vec<(String, SharedAnswer)>> {
    let query = sqlx::query_as(
        "SELECT item, body FROM received_items WHERE proxy = $1 AND item LIKE 'answer/%' AND body != '' ORDER BY item LIMIT $2",
    );
    let query = query.bind(proxy).bind(MAX_ANSWERS as i64);
    let rows: Vec<(String, String)> = query.fetch_all(db.readers()).await?;
    let parsed = rows
        .into_iter()
        .filter_map(|(key, body)| Some((key, serde_json::from_slice(body.as_bytes()).ok()?)));
    Ok(parsed.collect())
}

/// Does nothing if the partner has removed the item meanwhile.
pub(super) async fn update(
    db: &Database,
    proxy: &str,
    key: &str,
    answer: &SharedAnswer,
) -> sqlx::Result<()> {
    let mut transaction = db.begin_write().await?;
    let query = sqlx::query(
        "UPDATE received_items SET body = $3 WHERE proxy = $1 AND item = $2 AND body != ''",
    );
    let query = query.bind(proxy).bind(key).bind(json!(answer).to_string());
    query.execute(transaction.connection()).await?;
    transaction.commit().await?;
    Ok(())
}

/// Returns this site's items, each with its key.
pub(crate) async fn to_send(
    db: &Database,
    chain: &Model,
    proxy: &Proxy,
) -> sqlx::Result<Vec<(String, SharedAnswer)>> {
    let mut all = Vec::new();
    if proxy.side == LinkSide::Above {
        all = received(db, proxy.address()).await?;
        all.retain(|(_, answer)| answer.report.is_some());
    } else if proxy.side == LinkSide::Below {
        for plan in open_plans(db, proxy.address(), chain.now.at).await? {
            let answer = plan.forwarded().map(|forwarded| SharedAnswer {
                link: forwarded.link.clone(),
                terms: forwarded.terms.clone(),
                report: None,
            });
            all.extend(answer.map(|answer| (format!("{KEY}{}", plan.id), answer)));
        }
    }
    Ok(all)
}
