//! Copies a proxy's evidence into the database, so that a vote can be found by its proposal.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_protocol::links::proxy::msg::{Evidence, ProxyQuery, Received};
use folkmoot_protocol::links::proxy::statement::{Body, Statement};
use folkmoot_protocol::links::{Answer, Sent, SignedStatement};
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::env::Env;
use super::signed::{Vote, VoteKind, vote_of};
use super::store::{Changes, Kind, Store};
use crate::base::error::Error;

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
pub(crate) struct Checked {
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

/// Copies the new evidence. Returns true if there was any.
pub(crate) async fn refresh(env: Env<'_>, proxy: &str, epoch: u64) -> Result<bool, Error> {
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
            match vote_of(&evidence) {
                Some(vote) => add_vote(&mut changes, &vote, &evidence, now)?,
                None => changes.put_at(Kind::Change, "", evidence.index, &evidence)?,
            }
        }
        changes.put(Kind::Indexed, "", &indexed)?;
        store.save(std::mem::take(&mut changes), now).await?;
        has_news = true;
    }
}

fn add_vote(
    changes: &mut Changes,
    vote: &Vote,
    evidence: &Evidence,
    now: u64,
) -> Result<(), Error> {
    let proposal = vote.proposal;
    changes.put_at(Kind::Vote, &proposal.to_string(), evidence.index, evidence)?;
    let checked = Checked {
        proposal,
        at: now,
        finding: Finding::NoRecord,
    };
    // The result is at the next position, so a second copy of the vote leaves it alone.
    changes.put(Kind::Finding, &vote.question.to_hex(), &checked)
}

/// Copies the partner's vetoes. The proxy doesn't list them, but each has a result among this
/// site's statements.
pub(crate) async fn search_results(env: Env<'_>, proxy: &str, epoch: u64) -> Result<(), Error> {
    let store = Store { db: env.db, proxy };
    let searched: Option<Indexed> = store.last(Kind::Searched, "").await?;
    let searched = searched.filter(|searched| searched.epoch == epoch);
    let mut searched = searched.unwrap_or(Indexed { epoch, index: 0 });
    loop {
        let page = env.statements(proxy, searched.index).await?;
        if page.is_empty() {
            return Ok(());
        }
        for sent in page {
            searched.index = sent.number;
            search(env, store, &sent).await?;
        }
        let mut changes = Changes::default();
        changes.put(Kind::Searched, "", &searched)?;
        store.save(changes, env.chain.now.at).await?;
    }
}

async fn search(env: Env<'_>, store: Store<'_>, sent: &Sent) -> Result<(), Error> {
    let Ok(statement) = sent.parse() else {
        return Ok(());
    };
    match (statement.body, statement.reply_to) {
        (Body::Message(message), _) if matches!(*message, ExecuteMsg::TakeNotice(_)) => {
            let mut changes = Changes::default();
            changes.put(Kind::Notice, &sent.hash().to_hex(), &sent.statement)?;
            store.save(changes, env.chain.now.at).await
        }
        (Body::Result(Answer::Done {}), Some(hash)) => {
            let query = ProxyQuery::Received { hash };
            let received: Option<Received> = env.ask(store.proxy, query).await?;
            match received.and_then(|received| received.signed) {
                Some(signed) => keep_veto(store, signed, sent.number, env.chain.now.at).await,
                None => Ok(()),
            }
        }
        _ => Ok(()),
    }
}

/// `index` is the number of the statement's result, as in the proxy's own evidence.
async fn keep_veto(
    store: Store<'_>,
    signed: SignedStatement,
    index: u64,
    now: u64,
) -> Result<(), Error> {
    let parsed = Statement::parse(&signed.statement).ok();
    let Some(notice) = parsed.and_then(|statement| statement.reply_to) else {
        return Ok(());
    };
    let evidence = Evidence {
        index,
        question: store.last(Kind::Notice, &notice.to_hex()).await?,
        signed,
    };
    let Some(veto) = vote_of(&evidence).filter(|vote| vote.kind == VoteKind::Veto) else {
        return Ok(());
    };
    let mut changes = Changes::default();
    add_vote(&mut changes, &veto, &evidence, now)?;
    store.save(changes, now).await
}
