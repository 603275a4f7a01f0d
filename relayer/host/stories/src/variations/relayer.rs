//! Variations in which the relayer is late, absent or dishonest.

use folkmoot_api::msg::{ExecuteMsg, SignalSpec, Verdict};
use folkmoot_rules::{Choice, Signal, Status, UpstreamBallot};

use super::common::{PAID, UNPAID, joined, roll_up_by};
use super::fan_out::fan_out_by_joe;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::host::{Host, submit_ballots};
use crate::joint_venture::participants::Venture;

const YES: UpstreamBallot = UpstreamBallot::Signal(Signal::Yes);
const NO: UpstreamBallot = UpstreamBallot::Signal(Signal::No);

/// Variation f: the relayer is down until day 7. Its roll-up is then recorded as late, and not counted.
pub async fn a_late_roll_up_is_recorded_and_not_counted(host: &dyn Host) -> StoryResult<()> {
    let venture = joined(host).await?;
    let joint = venture.propose_bbq().await?;
    let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
    venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
    host.settle()
        .await
        .context("passing on the vote of Swim Buddies")?;
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    venture.oem_votes(&in_oem, 26, 0).await?;
    venture.advance_to(joint.deadline().await?).await?;
    let before = joint.view().await?.tally;
    host.set_relaying(true)
        .await
        .context("starting the server")?;
    host.settle().await.context("passing on the vote of OEM")?;

    let roll_up = in_oem.roll_up_result().await?;
    expect(
        "f) OEM's vote",
        &(roll_up.ballot, roll_up.verdict),
        &(YES, Verdict::Late),
    )?;
    joint.expect_vote_of(&venture.oem, None).await?;
    let after = joint.view().await?;
    expect("f) the committee's tally", &after.tally, &before)?;
    expect(
        "f) the status of the barbecue proposal",
        &after.status,
        &Status::Rejected,
    )?;
    venture.expect_treasuries(UNPAID).await
}

/// Variation h: without a relayer, a member sends every message. The outcome is the same, except that the votes are not
/// marked as submitted by the groups' accounts.
pub async fn members_make_every_call_without_a_relayer(host: &dyn Host) -> StoryResult<()> {
    let venture = joined(host).await?;
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    let joe = venture.joes_account()?;
    let joint = venture.propose_bbq().await?;
    fan_out_by_joe(&venture, &joint, &[&venture.oem, &venture.buddies]).await?;
    let [in_oem, in_buddies] = venture.mirrors(&joint).await?;
    let choices = [Choice::Yes, Choice::No, Choice::Yes, Choice::Yes];
    let buddies: Vec<_> = venture.buddies_people.iter().zip(choices).collect();
    for (mirror, ballots) in [
        (&in_buddies, buddies),
        (&in_oem, venture.oem_ballots(24, 16)),
    ] {
        let signed = mirror.sign_ballots(&ballots).await?;
        let sent: Vec<_> = ballots
            .into_iter()
            .filter(|(person, _)| person.account().is_some())
            .collect();
        mirror.vote(&sent).await?;
        let group = &mirror.group.address;
        let carried = submit_ballots(host, joe, group, mirror.id, signed).await;
        carried.context("h) Joe submits the members' votes")?;
    }
    roll_up_by(
        &in_buddies,
        joe,
        "h) Joe passes on the vote of Swim Buddies",
    )
    .await?;
    venture.advance_to(in_oem.deadline().await?).await?;
    roll_up_by(&in_oem, joe, "h) Joe passes on the vote of OEM").await?;
    for group in [&venture.oem, &venture.buddies] {
        joint.expect_vote_of(group, Some((YES, false))).await?;
    }
    let execute = ExecuteMsg::Execute { proposal: joint.id };
    venture
        .committee
        .call(joe, execute)
        .await
        .context("h) Joe triggers the payment")?;
    joint.expect_status(Status::Executed).await?;
    venture.expect_treasuries(PAID).await
}

/// Variation i: a relayer tries to cast the opposite vote, to vote twice, and to vote for another group.
pub async fn a_relayer_can_neither_forge_nor_double_a_vote(host: &dyn Host) -> StoryResult<()> {
    let venture = joined(host).await?;
    let joint = venture.propose_bbq().await?;
    let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
    // From here on, the story uses the group's account as a dishonest relayer would.
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
    try_forging(&venture, &joint, &in_buddies).await?;

    let account = &venture.buddies.account;
    let early = in_oem.roll_up(&venture.oem.account).await;
    expect_refused("i) a vote that is undecided", early, "undecided")?;
    roll_up_by(&in_buddies, account, "i) passing on the real vote").await?;
    let once = joint.view().await?.tally;
    // A second roll-up succeeds, but changes nothing.
    roll_up_by(&in_buddies, account, "i) passing on the vote again").await?;
    expect(
        "i) the count after passing on the vote again",
        &joint.view().await?.tally,
        &once,
    )?;

    // Anyone can roll up OEM's vote, including the other club. It can't change the vote or pass as OEM's account.
    venture.oem_votes(&in_oem, 0, 26).await?;
    roll_up_by(&in_oem, account, "i) the other club passes on OEM's vote").await?;
    joint
        .expect_vote_of(&venture.oem, Some((NO, false)))
        .await?;
    joint
        .expect_vote_of(&venture.buddies, Some((YES, true)))
        .await?;
    joint.expect_weights([1, 1, 0, 0]).await?;
    venture.expect_treasuries(UNPAID).await
}

async fn try_forging(
    venture: &Venture<'_>,
    joint: &Proposal<'_>,
    mirror: &Proposal<'_>,
) -> StoryResult<()> {
    let opposite = ExecuteMsg::CountSignal(SignalSpec {
        proposal: joint.id,
        version: 1,
        fallback: false,
        mirror: mirror.id,
        ballot: NO,
        by_group_account: true,
    });
    let vote = ExecuteMsg::Vote {
        proposal: joint.id,
        choice: Choice::No,
        reason: None,
    };
    let account = &venture.buddies.account;
    let (joe, committee) = (venture.joes_account()?, &venture.committee);
    let forged = committee.call(account, opposite.clone()).await;
    expect_refused(
        "i) the opposite, by the group's account",
        forged,
        "there is no link with",
    )?;
    let outside = committee
        .call(&venture.host.purse().clone(), opposite)
        .await;
    expect_refused(
        "i) the opposite, from outside",
        outside,
        "there is no link with",
    )?;
    for (who, group) in [
        (account, committee),
        (account, &venture.buddies),
        (joe, committee),
    ] {
        let voted = group.call(who, vote.clone()).await;
        let what = format!("i) a ballot of {} in {}", who.name, group.name);
        expect_refused(what, voted, "holds no seat in this group")?;
    }
    joint.expect_weights([0, 0, 0, 0]).await
}
