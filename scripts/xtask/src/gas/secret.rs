//! Measures secret ballots and their count.

use anyhow::{Result, ensure};
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::ballot_box::{Request, VoteStage};
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_audit::{read_ceremony, read_paper, read_record};
use folkmoot_booth::{Memory, Selection, TellerCode, encrypt, key_step, share};
use folkmoot_rules::{ProposalId, SeatId, Seconds};

use super::coop::Coop;
use super::groups::{Code, Founder};
use super::operation::{Operation, Question};
use super::rows::Rows;

const NAME: &str = "secret ballots";
/// Every member stands in the election, and all vote in one batch.
const MEMBERS: u32 = 10;
const TELLERS: u32 = 5;
const THRESHOLD: u8 = 3;
const VOTING: Seconds = Seconds(20);

/// Measures a yes/no/abstain vote and an election, in a new group with a new ballot box.
pub async fn measure(founder: &Founder<'_>, box_code: &Code, rows: &mut Rows) -> Result<()> {
    let mut coop = Coop::create(founder, box_code, NAME, MEMBERS, 3, VOTING).await?;
    appoint_tellers(&mut coop).await?;
    let motion = coop.propose(vec![]).await?;
    let totals = vote(&mut coop, motion, Question::YesNo, &Selection::Yes, rows).await?;
    ensure!(totals == [10, 0], "the vote's totals are {totals:?}");

    let election = Election {
        role: "board".to_owned(),
        places: 3,
        method: Method::UpTo(3),
        outgoing: vec![],
    };
    let election = coop
        .propose(vec![Action::Elect(Box::new(election))])
        .await?;
    let candidacies = (1..=MEMBERS).map(|member| (member, Request::Stand(String::new())));
    coop.request(election, candidacies.collect()).await?;
    let marks = Selection::Candidates([1, 2, 3].map(SeatId).to_vec());
    let totals = vote(&mut coop, election, Question::ThreeOfTen, &marks, rows).await?;
    ensure!(
        totals == [10, 10, 10, 0, 0, 0, 0, 0, 0, 0],
        "the election's totals are {totals:?}"
    );
    Ok(())
}

fn code(teller: u32) -> TellerCode {
    TellerCode::from_entropy(u128::from(teller).to_le_bytes())
}

/// Adopts bylaws, appoints the tellers and holds their key ceremony.
async fn appoint_tellers(coop: &mut Coop<'_>) -> Result<()> {
    let bylaws = Bylaws {
        secret_for: vec![ActionKind::Statement],
        secret_elections: true,
        ..coop.bylaws()?
    };
    let tellers = Tellers {
        seats: (1..=TELLERS).map(SeatId).collect(),
        threshold: THRESHOLD,
    };
    let proposal = coop
        .decide(vec![
            Action::AdoptBylaws(Box::new(bylaws)),
            Action::AppointTellers(tellers),
        ])
        .await?;
    let chain = coop.founder.chain;
    for _ in 0..3 {
        let (ceremony, mut steps) = (
            read_ceremony(&chain.client, &coop.group.address).await?,
            vec![],
        );
        for teller in 1..=TELLERS {
            let step = key_step(&ceremony, SeatId(teller), &code(teller), &Memory::default())?;
            steps.push((teller, step.request));
        }
        coop.request(proposal, steps).await?;
    }
    Ok(())
}

/// Measures a vote's first batch of ballots, a later ballot alone, and the share that completes its count.
/// Returns the totals.
async fn vote(
    coop: &mut Coop<'_>,
    id: ProposalId,
    question: Question,
    selection: &Selection,
    rows: &mut Rows,
) -> Result<Vec<u64>> {
    let (client, group) = (&coop.founder.chain.client, coop.group.address.clone());
    coop.wait_for(id, VoteStage::Voting).await?;
    let (mut paper, mut ballots) = (
        read_paper(client, &group, id, SeatId(1), SeatId(1)).await?,
        vec![],
    );
    for member in 1..=MEMBERS {
        paper.seat = SeatId(member);
        ballots.push((
            member,
            encrypt(&paper, selection, [member.try_into()?; 32])?.request,
        ));
    }
    let result = coop.request(id, ballots).await?;
    let gas = result.gas_used.div_ceil(MEMBERS.into());
    rows.record_gas(
        Operation::SecretBallot(question, MEMBERS as usize),
        gas,
        vec![result.hash],
    );
    let paper = read_paper(client, &group, id, SeatId(1), SeatId(1)).await?;
    let changed = encrypt(&paper, selection, [0; 32])?.request;
    let result = coop.request(id, vec![(1, changed)]).await?;
    rows.record(Operation::SecretBallot(question, 1), &result);

    coop.wait_for(id, VoteStage::Counting).await?;
    let record = read_record(client, &group, id).await?;
    for teller in 1..=THRESHOLD.into() {
        let prepared = share(&record, &code(teller), &Memory::default(), record.time)?;
        let result = coop.request(id, vec![(teller, prepared.request)]).await?;
        if teller == u32::from(THRESHOLD) {
            rows.record(Operation::LastShare(question), &result);
        }
    }
    Ok(coop.wait_for(id, VoteStage::Counted).await?.totals)
}
