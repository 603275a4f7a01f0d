//! Variation k: a proposal fans out too late, or not at all.

use folkmoot_api::msg::{AskState, ExecuteMsg};
use folkmoot_rules::{Choice, Outcome as Decided, Seconds, Status};

use super::common::{UNPAID, joined, roll_up_by};
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::host::Host;
use crate::joint_venture::participants::Venture;

/// Variation k: the fan-out to OEM on day 3 is too late. Its seat is marked as not asked, and nobody waits for it.
pub async fn a_group_asked_too_late_stands_as_not_asked(host: &dyn Host) -> StoryResult<()> {
    let venture = joined(host).await?;
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    let joe = venture.joes_account()?;
    let joint = venture.propose_bbq().await?;
    fan_out_by_joe(&venture, &joint, &[&venture.buddies]).await?;
    let in_buddies = venture.buddies.mirror_of(&joint).await?;
    venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
    roll_up_by(&in_buddies, joe, "k) the vote of Swim Buddies").await?;

    let opened = joint.view().await?.opened_at;
    venture
        .advance_to(venture.later(opened, Seconds::days(3)))
        .await?;
    let late = fan_out_msg(&venture, &joint, &[&venture.oem]).await?;
    let late = venture.committee.call(joe, late).await;
    expect_refused(
        "k) asking OEM on day 3",
        late,
        "group seats can't be asked any more",
    )?;
    expect(
        "k) whether OEM received the proposal",
        &venture.oem.mirror(&joint).await?.is_some(),
        &false,
    )?;
    let asks = joint.asks().await?;
    let as_expected = matches!(
        asks.iter().map(|ask| &ask.state).collect::<Vec<_>>()[..],
        [AskState::NotAsked { .. }, AskState::Asked { .. }]
    );
    expect(
        format!("k) how the groups were asked, {asks:?}"),
        &as_expected,
        &true,
    )?;
    joint.expect_outcome(Decided::Rejected).await?;
    venture.advance_to(joint.deadline().await?).await?;
    joint.expect_status(Status::Rejected).await?;
    venture.expect_treasuries(UNPAID).await
}

/// Variation k: no group is asked, so the proposal has no quorum.
pub async fn nobody_asked_is_no_quorum(host: &dyn Host) -> StoryResult<()> {
    let venture = joined(host).await?;
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    let joint = venture.propose_bbq().await?;
    venture.advance_to(joint.view().await?.ask_until).await?;
    joint.expect_outcome(Decided::NoQuorum).await?;
    venture.advance_to(joint.deadline().await?).await?;
    joint.expect_status(Status::NoQuorum).await?;
    let execute = ExecuteMsg::Execute { proposal: joint.id };
    let executed = venture
        .committee
        .call(venture.joes_account()?, execute)
        .await;
    expect_refused("k) paying without a quorum", executed, "no_quorum")?;
    venture.expect_treasuries(UNPAID).await
}

async fn fan_out_msg(
    venture: &Venture<'_>,
    joint: &Proposal<'_>,
    groups: &[&Group<'_>],
) -> StoryResult<ExecuteMsg> {
    let mut seats = vec![];
    for group in groups {
        seats.push(venture.committee.seat_id_of(&group.address).await?);
    }
    Ok(ExecuteMsg::FanOut {
        proposal: joint.id,
        seats: Some(seats),
    })
}

/// Joe fans the proposal out to these groups.
pub(super) async fn fan_out_by_joe(
    venture: &Venture<'_>,
    joint: &Proposal<'_>,
    groups: &[&Group<'_>],
) -> StoryResult<()> {
    let msg = fan_out_msg(venture, joint, groups).await?;
    let result = venture.committee.call(venture.joes_account()?, msg).await;
    result
        .context("Joe sends the proposal to the clubs")
        .map(|_| ())
}
