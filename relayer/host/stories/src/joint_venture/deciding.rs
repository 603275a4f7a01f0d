//! The joint proposal: it fans out to both clubs, their members vote, and the results roll up.

use folkmoot_api::msg::{AskState, ProposalView, Verdict};
use folkmoot_rules::{Choice, Outcome as Decided, ProposalId, Seconds, Signal, UpstreamBallot};

use super::participants::{BBQ, PRICE, Venture};
use super::summary::{days, describe_tally, signed_by_members};
use crate::charters::{INTERNAL, JOINT};
use crate::client::proposal::{Proposal, Turnout};
use crate::error::{Context, StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Percent, Signed, Step};

/// Returns a proposal's voting period in story time.
fn period(proposal: &Proposal<'_>, view: &ProposalView) -> Seconds {
    let time = proposal.group.host.setting().time;
    time.in_story(Seconds(view.deadline.saturating_sub(view.opened_at)))
}

pub(super) async fn open_proposal<'h>(
    narrator: &Narrator<'_>,
    venture: &Venture<'h>,
) -> StoryResult<Proposal<'h>> {
    let joint = venture.propose_bbq().await?;
    let view = joint.view().await?;
    expect(
        "the number of the joint proposal",
        &joint.id,
        &ProposalId(1),
    )?;
    expect("the joint proposal's title", &view.title.as_str(), &BBQ)?;
    expect(
        "the joint proposal's voting period",
        &period(&joint, &view),
        &JOINT,
    )?;
    narrator.count_from(view.opened_at);
    expect(
        "the joint proposal's number of voters",
        &view.electorate.seats,
        &2,
    )?;
    let step = Step {
        step: "proposed",
        told: format!(
            "Joe asks the committee to pay a caterer. His proposal, \"{BBQ}\", is open for {}. Each club has {} to \
             vote, and the rest is spare time in case a result is delayed.",
            days(JOINT),
            days(INTERNAL)
        ),
        amount: u64::try_from(PRICE).ok(),
        signed_by: Some(Signed::Member("Joe".to_owned())),
        ..narrator.opened(&joint, &view).await?
    };
    narrator.tell(step)?;
    Ok(joint)
}

pub(super) async fn fan_out<'h>(
    narrator: &Narrator<'_>,
    venture: &Venture<'h>,
    joint: &Proposal<'h>,
) -> StoryResult<[Proposal<'h>; 2]> {
    let mirrors = venture.await_fan_out(joint).await?;
    let content_hash = joint.view().await?.content_hash;
    let asked = joint
        .asks()
        .await?
        .iter()
        .all(|ask| matches!(ask.state, AskState::Asked { .. }));
    expect("whether both groups were asked", &asked, &true)?;
    for (mirror, seats) in mirrors.iter().zip([50, 4]) {
        let view = mirror.view().await?;
        let group = &mirror.group.name;
        expect(
            format!("the voting period in {group}"),
            &period(mirror, &view),
            &INTERNAL,
        )?;
        expect(
            format!("the number of voters in {group}"),
            &view.electorate.seats,
            &seats,
        )?;
        expect(
            format!("the proposal that {group} votes on"),
            &view.content_hash,
            &content_hash,
        )?;
        let step = Step {
            step: "fanned_out",
            told: format!(
                "Folkmoot sends the proposal to {group}. Its {seats} members have {} to decide how their club will \
                 vote.",
                days(INTERNAL)
            ),
            signed_by: Some(Signed::GroupAccount(venture.committee.name.clone())),
            ..narrator.opened(mirror, &view).await?
        };
        narrator.tell(step)?;
    }
    Ok(mirrors)
}

pub(super) async fn buddies_decide(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
    mirror: &Proposal<'_>,
) -> StoryResult<()> {
    let turnout = venture
        .buddies_vote(mirror, &[Choice::Yes, Choice::No, Choice::Yes, Choice::Yes])
        .await?;
    expect(
        "who voted in Swim Buddies",
        &turnout,
        &expected_turnout(1, 3),
    )?;
    let view = mirror.view().await?;
    expect(
        "Swim Buddies' share of yes",
        &Percent::share(&view.tally.weight),
        &Percent::of(3_000_000, 4_000_000),
    )?;
    expect("Swim Buddies' outcome", &view.outcome, &Decided::Passed)?;
    let now = narrator.now().await?;
    expect(
        "whether it is before their deadline",
        &(now < view.deadline),
        &true,
    )?;
    let step = Step {
        step: "decided",
        told: format!(
            "In Swim Buddies, at least half of the members must vote, and at least 75% of the votes must be yes. \
             Joe, Sam and Tony vote yes, and Bob votes no. {}. Everyone has voted, so the club approves the proposal \
             early.",
            describe_tally(&view)
        ),
        outcome: Some(view.outcome.as_str().to_owned()),
        signed_by: Some(signed_by_members(turnout)),
        before_deadline: Some(true),
        ..narrator.tally_step_at(mirror, &view, mirror.last_ballot_at().await?)?
    };
    narrator.tell(step)
}

pub(super) async fn oem_votes(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
    mirror: &Proposal<'_>,
) -> StoryResult<()> {
    let turnout = venture.oem_votes(mirror, 24, 16).await?;
    expect("who voted in OEM", &turnout, &expected_turnout(10, 30))?;
    venture
        .host
        .settle()
        .await
        .context("processing the votes while OEM is undecided")?;
    let view = mirror.view().await?;
    expect(
        "OEM's outcome before its deadline",
        &view.outcome,
        &Decided::Undecided,
    )?;
    expect(
        "whether OEM's vote was passed on too early",
        &view.roll_up.is_some(),
        &false,
    )?;
    let step = Step {
        step: "voted",
        told: format!(
            "In Outdoor Enthusiasts of Maine, 40 of the 50 members vote. {}. The other 10 could still change the \
             result, so voting stays open.",
            describe_tally(&view)
        ),
        signed_by: Some(signed_by_members(turnout)),
        ..narrator.tally_step_at(mirror, &view, mirror.last_ballot_at().await?)?
    };
    narrator.tell(step)
}

/// OEM's vote becomes final at its deadline.
pub(super) async fn oem_decides(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
    mirror: &Proposal<'_>,
) -> StoryResult<()> {
    venture.advance_to(mirror.deadline().await?).await?;
    let view = mirror.view().await?;
    expect(
        "OEM's outcome at its deadline",
        &view.outcome,
        &Decided::Passed,
    )?;
    expect(
        "OEM's share of yes",
        &Percent::share(&view.tally.weight),
        &Percent::of(24_000_000, 40_000_000),
    )?;
    let step = Step {
        step: "decided",
        told: format!(
            "After {}, voting closes in Outdoor Enthusiasts of Maine. {}. Its rules need at least half of the \
             members to vote, and more yes votes than no votes. The club approves the proposal.",
            days(INTERNAL),
            describe_tally(&view)
        ),
        outcome: Some(view.outcome.as_str().to_owned()),
        before_deadline: Some(false),
        ..narrator.tally_step_at(mirror, &view, view.deadline)?
    };
    narrator.tell(step)
}

/// The relayer casts a club's vote in the committee, from the club's own account.
pub(super) async fn roll_up(
    narrator: &Narrator<'_>,
    joint: &Proposal<'_>,
    mirror: &Proposal<'_>,
) -> StoryResult<()> {
    let group = &mirror.group;
    narrator
        .host()
        .settle()
        .await
        .context(format!("passing on the vote of {}", group.name))?;
    let roll_up = mirror.roll_up_result().await?;
    let yes = UpstreamBallot::Signal(Signal::Yes);
    let found = (roll_up.ballot, roll_up.verdict, roll_up.by_group_account);
    expect(
        format!("the vote passed on by {}", group.name),
        &found,
        &(yes, Verdict::Counted, true),
    )?;
    let counted = joint.vote_of(group).await?;
    expect(
        format!("the vote of {} in the committee", group.name),
        &counted,
        &Some((yes, true)),
    )?;
    let receipt = mirror.receipt().await?;
    let signed = (receipt.outcome, receipt.by_group_account);
    expect(
        format!("the receipt of {}", group.name),
        &signed,
        &(Decided::Passed, true),
    )?;
    let step = Step {
        step: "rolled_up",
        told: format!(
            "Folkmoot passes the result to the committee: {} votes yes.",
            group.name
        ),
        signal: Some(Signal::Yes.as_str().to_owned()),
        proposal: Some(joint.id),
        signed_by: Some(Signed::GroupAccount(group.name.clone())),
        ..narrator.step_at(group, roll_up.at)?
    };
    narrator.tell(step)
}

fn expected_turnout(by_transaction: usize, by_signature: usize) -> Turnout {
    Turnout {
        by_transaction,
        by_signature,
        too_late: 0,
    }
}
