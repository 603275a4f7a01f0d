//! The grocery elects three of seven candidates.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_api::msg::{QueryMsg, RoleView};
use folkmoot_booth::{Selection, verify};
use folkmoot_rules::{SeatId, Status};

use super::coop::{BOARD, Coop, PLACES};
use crate::client::group::spec;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, broken, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::Step;

/// The statements of the first seven members.
const STATEMENTS: [&str; 7] = [
    "Longer opening hours",
    "Lower prices",
    "More local growers",
    "A second shop",
    "Home deliveries",
    "Less packaging",
    "Clearer accounts",
];
/// The seats that each voter marks.
const BALLOTS: [&[u32]; 11] = [
    &[1, 3, 5],
    &[2, 3, 7],
    &[3, 5, 7],
    &[3, 4],
    &[3, 5, 7],
    &[5, 6, 7],
    &[1, 5, 7],
    &[2, 3, 5],
    &[1, 3, 7],
    &[3, 5, 6],
    &[],
];
const TOTALS: [u64; 7] = [3, 2, 8, 1, 7, 2, 6];
const WINNERS: [SeatId; 3] = [SeatId(3), SeatId(5), SeatId(7)];

/// Holds the election, from calling it to verifying its result.
pub async fn elect(narrator: &Narrator<'_>, coop: &mut Coop<'_>) -> StoryResult<()> {
    let action = Action::Elect(Box::new(Election {
        role: BOARD.to_owned(),
        places: PLACES,
        method: Method::UpTo(PLACES),
        outgoing: Vec::new(),
    }));
    let election = coop
        .group
        .propose(coop.proposer()?, spec("Elect the board", vec![action]))
        .await?;
    let view = election.view().await?;
    narrator.count_from(view.opened_at);
    narrator.tell(Step {
        step: "election_called",
        told: format!("Ada calls an election for the {PLACES} places on the board of {}. Candidates have three days to stand.", coop.group.name),
        ..narrator.opened(&election, &view).await?
    })?;
    stand(narrator, coop, &election).await?;

    let marks =
        BALLOTS.map(|seats| Selection::Candidates(seats.iter().copied().map(SeatId).collect()));
    let codes = coop.vote(election.id, &marks).await?;
    let vote = coop.ballot_box.vote(election.id).await?;
    let told = format!(
        "{} of {} members vote, marking up to {PLACES} names. Each ballot is encrypted on the voter's device. The ballot \
         box checks that it is valid without being able to read it.",
        vote.turnout, vote.voters
    );
    tell(
        narrator,
        &election,
        "voted",
        told,
        ("ballots", vote.turnout as usize),
    )
    .await?;

    coop.count(election.id).await?;
    report_result(narrator, coop, &election).await?;
    check_count(narrator, coop, &election, &codes).await
}

async fn stand(
    narrator: &Narrator<'_>,
    coop: &Coop<'_>,
    election: &Proposal<'_>,
) -> StoryResult<()> {
    let (ada, hugo) = (&coop.members[0], &coop.members[7]);
    let mut requests = vec![
        (ada, Request::Nominate(SeatId(3))),
        (ada, Request::Nominate(SeatId(8))),
        (hugo, Request::Decline),
    ];
    requests.extend(
        coop.members
            .iter()
            .zip(STATEMENTS.map(|text| Request::Stand(text.to_owned()))),
    );
    coop.ballot_box.send(election.id, requests).await?;
    let vote = coop.ballot_box.vote(election.id).await?;
    let count = vote.candidates.len();
    let told = format!(
        "Ada nominates Cleo, who accepts, and Hugo, who declines. In all, {count} members stand, each with a short statement."
    );
    tell(
        narrator,
        election,
        "candidates_stood",
        told,
        ("candidates", count),
    )
    .await?;
    coop.wait_until(vote.formalities.opens_at).await
}

async fn report_result(
    narrator: &Narrator<'_>,
    coop: &Coop<'_>,
    election: &Proposal<'_>,
) -> StoryResult<()> {
    let vote = coop.ballot_box.vote(election.id).await?;
    expect("the candidates' votes", &vote.totals, &TOTALS.to_vec())?;
    let counted_by: Vec<_> = vote.shares.iter().map(|share| share.teller).collect();
    expect("the tellers who counted", &counted_by, &vec![1, 2, 3])?;
    let totals = coop
        .members
        .iter()
        .zip(&vote.totals)
        .map(|(person, votes)| format!("{} {votes}", person.name));
    let told = format!(
        "Hugo, one of the five tellers, is away, but three are enough. Ines, Jon and Kiri each check every ballot, and \
         together decrypt only the sum: {}.",
        totals.collect::<Vec<_>>().join(", ")
    );
    tell(
        narrator,
        election,
        "counted",
        told,
        ("shares", counted_by.len()),
    )
    .await?;

    election.expect_status(Status::Executed).await?;
    let roles: Vec<RoleView> = coop.group.query(&QueryMsg::Roles {}).await?;
    let holders = roles
        .iter()
        .filter(|view| view.role.name == BOARD)
        .flat_map(|view| &view.holders);
    let board: Vec<_> = holders.map(|holder| holder.seat).collect();
    expect("the board", &board, &WINNERS.to_vec())?;
    let told = "Cleo, Elif and Greta are now the board. The result itself puts them in office.";
    tell(
        narrator,
        election,
        "elected",
        told.to_owned(),
        ("elected", board.len()),
    )
    .await
}

async fn check_count(
    narrator: &Narrator<'_>,
    coop: &Coop<'_>,
    election: &Proposal<'_>,
    codes: &[String],
) -> StoryResult<()> {
    let record = coop.ballot_box.record(election.id).await?;
    let verified = verify(&record)
        .map_err(broken)
        .context("verifying the election")?;
    expect("the recount", &verified.totals, &Some(TOTALS.to_vec()))?;
    let found = codes
        .iter()
        .filter_map(|code| record.find_ballot(code))
        .count();
    expect("the ballots found by tracking code", &found, &BALLOTS.len())?;
    let told = "Dev, who lost, repeats the count from the public record and gets the same result. Every voter finds their \
                ballot in it by its tracking code.";
    tell(
        narrator,
        election,
        "verified",
        told.to_owned(),
        ("ballots", found),
    )
    .await
}

async fn tell(
    narrator: &Narrator<'_>,
    election: &Proposal<'_>,
    step: &'static str,
    told: String,
    (name, figure): (&'static str, usize),
) -> StoryResult<()> {
    let step = Step {
        step,
        told,
        proposal: Some(election.id),
        sums: [(name, figure as u64)].into(),
        ..Step::default()
    };
    narrator.tell_in(&election.group, step).await
}
