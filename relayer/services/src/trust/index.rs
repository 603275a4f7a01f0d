//! Copies a proxy's evidence into the database, so that a vote can be found by its proposal.

use folkmoot_protocol::links::proxy::msg::{Evidence, ProxyQuery};
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::env::Env;
use super::signed::Vote;
use super::store::{Changes, Kind, Store};
use crate::error::Error;

/// The result of comparing a partner's vote with its record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Finding {
    NoRecord,
    Recounted,
    /// The vote follows from the totals, but the partner's site sent no ballots.
    TotalsOnly,
    /// In English, for the host.
    Mismatch(String),
}

#[derive(Serialize, Deserialize)]
pub(super) struct Checked {
    pub proposal: ProposalId,
    /// When this site first saw the vote, in Unix seconds.
    pub at: u64,
    pub finding: Finding,
}

#[derive(Default, Serialize, Deserialize)]
struct Indexed {
    /// This site's own epoch. After a restore, the proxy uses its indexes again.
    epoch: u64,
    index: u64,
}

pub(super) fn vote_of(evidence: &Evidence) -> Option<Vote> {
    Vote::read(evidence.question.as_ref()?, &evidence.signed.statement).ok()
}

/// Copies the new evidence. Returns true if there was any.
pub(super) async fn refresh(env: Env<'_>, proxy: &str, epoch: u64) -> Result<bool, Error> {
    let store = Store { db: env.db, proxy };
    let now = env.chain.now.at;
    let mut indexed: Indexed = store.last(Kind::Indexed, "").await?.unwrap_or_default();
    let mut changes = Changes::default();
    if indexed.epoch != epoch {
        indexed = Indexed { epoch, index: 0 };
        changes.clear(Kind::Change, "");
    }
    let mut has_news = false;
    loop {
        let query = ProxyQuery::Evidence {
            start_after: Some(indexed.index),
            limit: None,
        };
        let page: Vec<Evidence> = env.ask(proxy, query).await?;
        if page.is_empty() {
            return Ok(has_news);
        }
        for evidence in page {
            indexed.index = evidence.index;
            let Some(vote) = vote_of(&evidence) else {
                changes.put_at(Kind::Change, "", evidence.index, &evidence)?;
                continue;
            };
            let (proposal, question) = (vote.proposal, vote.question.to_hex());
            changes.put_at(Kind::Vote, &proposal.to_string(), evidence.index, &evidence)?;
            let checked = Checked {
                proposal,
                at: now,
                finding: Finding::NoRecord,
            };
            // The result is at the next position, so a second copy of the vote leaves it alone.
            changes.put(Kind::Finding, &question, &checked)?;
        }
        changes.put(Kind::Indexed, "", &indexed)?;
        store.save(std::mem::take(&mut changes), now).await?;
        has_news = true;
    }
}
