//! Reports the results of the checks to members and to the host.

use folkmoot_journal::{Group, Model, Proxy};
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_rules::{ProposalId, Seconds};
use folkmoot_words::say;

use super::index::Checked;
pub use super::index::Finding;
use super::signed::{PartnerVote, vote_of};
use super::store::{self, Kind, Store};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::health::Check;

/// The name of the host's check.
pub const NAME: &str = "partner-votes";
/// How long a record may take to follow its vote.
const RECORD_DUE: Seconds = Seconds::days(1);
/// How long the host is warned about a finding.
const WARNING_LASTS: Seconds = Seconds::days(30);

/// A vote that a group on another site has cast on one of this site's proposals.
pub struct CheckedVote<'a> {
    pub partner: &'a Proxy,
    pub finding: Finding,
    /// Whether members should doubt it: its record differs, or is overdue.
    pub is_flagged: bool,
}

fn is_flagged(checked: &Checked, now: u64) -> bool {
    match checked.finding {
        Finding::Mismatch(_) => true,
        Finding::NoRecord => now >= RECORD_DUE.after(checked.at),
        Finding::Recounted | Finding::TotalsOnly => false,
    }
}

async fn latest_vote(
    store: Store<'_>,
    proposal: ProposalId,
) -> Result<Option<(Evidence, String)>, Error> {
    let evidence: Option<Evidence> = store.last(Kind::Vote, &proposal.to_string()).await?;
    Ok(evidence.and_then(|evidence| {
        let question = vote_of(&evidence)?.question.to_hex();
        Some((evidence, question))
    }))
}

/// Returns each remote partner's latest vote on a proposal of a group that the caller may read.
pub async fn votes<'a>(
    cx: Context<'_>,
    group: &'a Group,
    proposal: ProposalId,
) -> Result<Vec<CheckedVote<'a>>, Error> {
    let mut all = Vec::new();
    for partner in group.proxies() {
        let store = Store {
            db: cx.db,
            proxy: partner.address(),
        };
        if let Some((_, question)) = latest_vote(store, proposal).await?
            && let Some(checked) = store.last::<Checked>(Kind::Finding, &question).await?
        {
            all.push(CheckedVote {
                partner,
                is_flagged: is_flagged(&checked, cx.now()),
                finding: checked.finding,
            });
        }
    }
    Ok(all)
}

/// Returns all that `folkmoot verify` needs to check a partner's vote. `group` is one that the caller may read.
pub async fn partner_vote(
    cx: Context<'_>,
    group: &Group,
    proposal: ProposalId,
    proxy: &str,
) -> Result<PartnerVote, Error> {
    let missing = || Error::missing("no-such-path");
    let partner = group.proxy(proxy).ok_or_else(missing)?;
    let store = Store { db: cx.db, proxy };
    let (evidence, question) = latest_vote(store, proposal).await?.ok_or_else(missing)?;
    let checked: Option<Checked> = store.last(Kind::Finding, &question).await?;
    let mut record = None;
    if checked.is_some_and(|checked| checked.finding != Finding::NoRecord) {
        record = Some(
            store
                .all::<String>(Kind::RecordPart, &question)
                .await?
                .concat(),
        );
    }
    let changes: Vec<Evidence> = store.all(Kind::Change, "").await?;
    let earlier = changes
        .into_iter()
        .filter(|change| change.index < evidence.index);
    let status = cx.links.and_then(|links| links.status(proxy));
    Ok(PartnerVote {
        terms: partner.terms.clone(),
        site: status.map_or_else(|| partner.partner().url.clone(), |link| link.partner_url),
        changes: earlier.map(|change| change.signed).collect(),
        question: evidence.question.unwrap_or_default(),
        vote: evidence.signed,
        record,
    })
}

/// Returns the whole record of a group's own vote or veto on another site. A members-only group's partner has only its hash.
pub async fn own_record(
    cx: Context<'_>,
    group: &Group,
    mirror: ProposalId,
) -> Result<String, Error> {
    let missing = || Error::missing("no-such-path");
    cx.member_of(group)?;
    let proposal = group.proposal(mirror).ok_or_else(missing)?;
    let asked_by = proposal.mirrors().or(proposal.content.veto());
    let (proxy, _) = asked_by.ok_or_else(missing)?;
    let store = Store { db: cx.db, proxy };
    let record = store.last(Kind::OwnRecord, &mirror.to_string()).await?;
    record.ok_or_else(missing)
}

/// Returns the host's check of the recent findings.
pub async fn health(db: &Database, chain: &Model) -> Result<Check, Error> {
    let now = chain.now.at;
    let from = now.saturating_sub(WARNING_LASTS.0);
    let findings: Vec<(String, Checked)> = store::since(db, Kind::Finding, from).await?;
    let mut faults = Vec::new();
    for (proxy, checked) in findings {
        if is_flagged(&checked, now) {
            let reason = match checked.finding {
                Finding::Mismatch(reason) => reason,
                _ => "its record hasn't arrived".to_owned(),
            };
            faults.push((proxy, checked.proposal, reason));
        }
    }
    let count = faults.len();
    let Some((proxy, proposal, reason)) = faults.pop() else {
        return Ok(Check::ok(NAME, |words| say!(words, "partner-votes-agree")));
    };
    let partner = chain.proxy(&proxy).map(|proxy| proxy.partner().url.clone());
    let site = partner.unwrap_or(proxy);
    Ok(Check::warning(
        NAME,
        move |words| {
            say!(
                words,
                "partner-votes-differ",
                count = count,
                site = words.foreign(&site),
                proposal = proposal.0.to_string(),
                reason = words.foreign(&reason)
            )
        },
        |words| say!(words, "partner-votes-remedy"),
    ))
}
