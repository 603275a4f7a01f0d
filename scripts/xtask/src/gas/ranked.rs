//! Measures the largest election by single transferable vote, whose count reads every ballot in one call.

use anyhow::{Context, Result, ensure};
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::{BoxQuery, ElectionResult, Request, VoteStage};
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_api::limits::{MAX_BATCH, MAX_CANDIDATES, MAX_PLACES, MAX_STV_VOTERS};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{SeatId, Seconds};
use sha2::{Digest, Sha256};

use super::coop::Coop;
use super::groups::{Code, Founder};
use super::operation::Operation;
use super::rows::Rows;

const NAME: &str = "ranked ballots";
const VOTING: Seconds = Seconds(90);

/// Measures putting the winners in office. Fails if the count doesn't also fit a node's gas limit for queries.
pub async fn measure(founder: &Founder<'_>, box_code: &Code, rows: &mut Rows) -> Result<()> {
    let mut coop =
        Coop::create(founder, box_code, NAME, MAX_STV_VOTERS, MAX_PLACES, VOTING).await?;
    let bylaws = Action::AdoptBylaws(Box::new(coop.bylaws()?));
    coop.decide(vec![bylaws]).await?;
    let election = Action::Elect(Box::new(Election {
        role: "board".to_owned(),
        places: MAX_PLACES,
        method: Method::ScottishStv,
        outgoing: vec![],
    }));
    let proposal = coop.propose(vec![election]).await?;
    let candidacies = candidates().map(|seat| (seat.0, Request::Stand(String::new())));
    coop.request(proposal, candidacies.collect()).await?;

    coop.wait_for(proposal, VoteStage::Voting).await?;
    let ballots: Vec<_> = (1..=MAX_STV_VOTERS)
        .map(|voter| (voter, ballot(voter)))
        .collect();
    for batch in ballots.chunks(MAX_BATCH) {
        coop.request(proposal, batch.to_vec()).await?;
    }
    coop.wait_for(proposal, VoteStage::Counted).await?;
    let executed = coop.call(&ExecuteMsg::Execute { proposal }).await?;
    rows.record(Operation::LargestRankedCount, &executed);

    let query = BoxQuery::Winners {
        group: coop.group.address.clone(),
        proposal,
    };
    let result = founder.chain.client.smart(&coop.ballot_box, &query).await;
    let result: ElectionResult =
        result.with_context(|| format!("querying a count that took {} gas", executed.gas_used))?;
    ensure!(
        result.elected.len() == MAX_PLACES as usize,
        "the election's result is {result:?}"
    );
    Ok(())
}

fn candidates() -> impl Iterator<Item = SeatId> {
    (1..).map(SeatId).take(MAX_CANDIDATES)
}

/// Ranks every candidate, in an order that differs from voter to voter.
fn ballot(voter: u32) -> Request {
    let mut candidates: Vec<_> = candidates().collect();
    candidates.sort_by_cached_key(|seat| Sha256::digest(format!("{voter} {seat}")));
    Request::Vote {
        seat: SeatId(voter),
        revision: 1,
        candidates,
    }
}
