//! Sends the record of each of this group's votes, ratifications and vetoes, once the other site has counted the vote.

use cosmwasm_std::HexBinary;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::msg::{ExecuteMsg, HouseSays, NoticeView, Origin, Verdict};
use folkmoot_protocol::links::proxy::msg::{ProxyQuery, Received};
use folkmoot_protocol::links::proxy::statement::{Body, hash};
use folkmoot_protocol::links::{Answer, LinkStatus, Sent};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::record::{Ballots, VoteRecord};
use crate::base::error::Error;
use crate::base::register::Privacy;
use crate::links::trust::env::{Env, unavailable};
use crate::links::trust::items::{Item, MAX_PARTS, PART_BYTES, RecordPart};
use crate::links::trust::store::{Changes, Kind, Store, damaged};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    /// The last statement that needs nothing more.
    pub statement: u64,
    /// The next part of the record of the statement after it.
    pub part: u64,
}

/// The members' vote behind one of this site's statements.
struct Source {
    /// The mirror, or the proposal to veto.
    proposal: ProposalId,
    question: HexBinary,
    /// For a veto, the content hash of the decision that it stops.
    stopped: Option<HexBinary>,
}

/// Returns the next part, and moves the position past it.
pub(super) async fn next(
    env: Env<'_>,
    link: &LinkStatus,
    position: &mut Position,
) -> Result<Option<Item>, Error> {
    while position.statement < link.position.sent.number {
        let page = env
            .statements(&link.own().proxy, position.statement)
            .await?;
        if page.is_empty() {
            break;
        }
        for sent in page {
            match (vote_in(env, link, &sent).await?, &sent.answer) {
                // The vote goes first, so that a long record never delays it.
                (Some(_), None) => return Ok(None),
                (Some(vote), Some(Answer::Verdict(Verdict::Counted) | Answer::Done {})) => {
                    let text = text_to_send(env, link, &vote).await?;
                    let pieces = split(&text);
                    let parts = pieces.len() as u64;
                    let part = Some(position.part)
                        .filter(|part| *part < parts)
                        .unwrap_or(0);
                    position.part = (part + 1) % parts;
                    if position.part == 0 {
                        position.statement = sent.number;
                    }
                    return Ok(Some(Item::VoteRecord(RecordPart {
                        question: vote.question,
                        part,
                        parts,
                        text: pieces[part as usize].to_owned(),
                    })));
                }
                _ => position.statement = sent.number,
            }
        }
    }
    Ok(None)
}

/// Returns `None` unless the statement is a vote.
async fn vote_in(env: Env<'_>, link: &LinkStatus, sent: &Sent) -> Result<Option<Source>, Error> {
    let Ok(statement) = sent.parse() else {
        return Ok(None);
    };
    let (Body::Message(message), Some(question)) = (statement.body, statement.reply_to) else {
        return Ok(None);
    };
    let (proposal, stopped) = match *message {
        ExecuteMsg::CountSignal(vote) => (Some(vote.mirror), None),
        ExecuteMsg::HearHouse {
            says: HouseSays::Ratification(_),
            ..
        } => {
            let notice = notice(env, link, &question).await?;
            (notice.and_then(|notice| notice.mirror), None)
        }
        ExecuteMsg::HearHouse {
            says: HouseSays::Veto { .. },
            ..
        } => {
            let notice = notice(env, link, &question).await?;
            notice.map_or((None, None), |notice| {
                (notice.veto, Some(notice.content_hash))
            })
        }
        _ => return Ok(None),
    };
    Ok(proposal.map(|proposal| Source {
        proposal,
        question,
        stopped,
    }))
}

async fn notice(
    env: Env<'_>,
    link: &LinkStatus,
    question: &HexBinary,
) -> Result<Option<NoticeView>, Error> {
    let own = link.own();
    let hash = question.clone();
    let asked: Option<Received> = env.ask(&own.proxy, ProxyQuery::Received { hash }).await?;
    let Some(proposal) = asked.and_then(|asked| asked.proposal) else {
        return Ok(None);
    };
    let reader = GroupReader::new(env.client, &own.group);
    reader
        .notice(&own.proxy, proposal)
        .await
        .map_err(unavailable)
}

/// Returns at least one piece.
fn split(mut text: &str) -> Vec<&str> {
    let mut pieces = Vec::new();
    while text.len() > PART_BYTES {
        let mut ends = (1..=PART_BYTES).rev();
        let end = ends.find(|end| text.is_char_boundary(*end));
        let (piece, rest) = text.split_at(end.unwrap_or(text.len()));
        pieces.push(piece);
        text = rest;
    }
    pieces.push(text);
    pieces
}

/// A members-only group sends only its totals, and the hash of its record.
///
/// The whole record is kept, so that its parts agree with each other and members can show what a hash stands for.
async fn text_to_send(env: Env<'_>, link: &LinkStatus, vote: &Source) -> Result<String, Error> {
    let own = link.own();
    let store = Store {
        db: env.db,
        proxy: &own.proxy,
    };
    let name = vote.proposal.to_string();
    let whole = match store.last::<String>(Kind::OwnRecord, &name).await? {
        Some(whole) => whole,
        None => {
            let record = read(env, &own.group, vote).await?;
            let whole = serde_json::to_string(&record).map_err(damaged)?;
            let mut changes = Changes::default();
            changes.put(Kind::OwnRecord, &name, &whole)?;
            store.save(changes, env.chain.now.at).await?;
            whole
        }
    };
    let is_public = env.registers.privacy_of(env.chain, &own.group) != Privacy::Members;
    if is_public && split(&whole).len() as u64 <= MAX_PARTS {
        return Ok(whole);
    }
    let totals = VoteRecord {
        ballots: Ballots::Withheld(hash(&whole)),
        ..serde_json::from_slice(whole.as_bytes()).map_err(damaged)?
    };
    serde_json::to_string(&totals).map_err(damaged)
}

async fn read(env: Env<'_>, group: &str, vote: &Source) -> Result<VoteRecord, Error> {
    let mirror = vote.proposal;
    let reader = GroupReader::new(env.client, group);
    let view = reader.proposal(mirror).await.map_err(unavailable)?;
    let formalities = reader.formalities(mirror).await.map_err(unavailable)?;
    let ballots = match formalities.filter(Formalities::uses_box) {
        Some(_) => read_count(env, group, mirror).await?,
        None => {
            let all = reader.ballots(mirror).await.map_err(unavailable)?;
            let counted = all.into_iter().filter(|ballot| !ballot.lapsed);
            let short = counted.map(|ballot| (ballot.seat, ballot.cast, ballot.weight));
            Ballots::Open(short.collect())
        }
    };
    let is_review = matches!(view.origin, Origin::Review { .. });
    Ok(VoteRecord {
        mirror,
        veto: vote.stopped.is_some().then(|| view.content_hash.clone()),
        content_hash: vote.stopped.clone().unwrap_or(view.content_hash),
        rule: view.rule,
        translation: view.translation.filter(|_| !is_review),
        electorate: view.electorate,
        tally: view.tally,
        ballots,
    })
}

async fn read_count(env: Env<'_>, group: &str, mirror: ProposalId) -> Result<Ballots, Error> {
    let mut count = match folkmoot_audit::read_record(env.client, group, mirror).await {
        Ok(count) => count,
        Err(folkmoot_audit::AuditError::Chain(error)) if error.is_retry() => {
            return Err(unavailable(error));
        }
        // A chain that has moved lacks the blocks with the ballots' proofs. Later records must not wait for this one.
        Err(error) => {
            tracing::warn!(group, %mirror, %error, "a secret vote's record is sent without its ballots");
            return Ok(Ballots::Withheld(hash("")));
        }
    };
    for member in &mut count.electorate {
        member.name.clear();
    }
    Ok(Ballots::Secret(Box::new(count)))
}
