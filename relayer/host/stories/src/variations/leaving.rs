//! Variation l: a group leaves during a vote.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, Verdict};
use folkmoot_rules::{Choice, Outcome as Decided, Status};

use super::common::UNPAID;
use crate::charters::Terms;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::host::Host;
use crate::joint_venture::participants::Venture;

/// Variation l: Swim Buddies leaves the committee during a vote. Its ballot counts as not cast, the proposal's
/// electorate is unchanged, and its later decision is moot.
pub async fn a_group_that_leaves_mid_vote_counts_as_not_cast(host: &dyn Host) -> StoryResult<()> {
    let venture = Venture::joined(host, Terms::standard(&host.setting().denom)).await?;
    let joint = venture.propose_bbq().await?;
    let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
    venture.oem_votes(&in_oem, 26, 0).await?;
    host.settle().await.context("passing on the vote of OEM")?;
    leave_committee(&venture, &joint).await?;

    venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
    host.settle()
        .await
        .context("passing on the vote of Swim Buddies")?;
    expect(
        "l) the result of Swim Buddies' vote",
        &in_buddies.roll_up_result().await?.verdict,
        &Verdict::Moot,
    )?;
    joint.expect_weights([1, 0, 0, 1]).await?;
    venture.advance_to(joint.deadline().await?).await?;
    joint.expect_status(Status::Rejected).await?;
    venture.expect_treasuries(UNPAID).await
}

/// Swim Buddies leaves, and is marked absent so that the committee doesn't wait for it.
async fn leave_committee(venture: &Venture<'_>, joint: &Proposal<'_>) -> StoryResult<()> {
    let seat = venture
        .committee
        .seat_id_of(&venture.buddies.address)
        .await?;
    let leave = vec![Action::Leave {
        group: venture.committee.address.clone(),
    }];
    let [joe, _, sam, tony] = &venture.buddies_people;
    venture
        .buddies
        .pass_and_execute(&[joe, sam, tony], "Leave the committee", leave)
        .await?;

    let gone = venture
        .committee
        .seat_of(&venture.buddies.address)
        .await?
        .is_none();
    expect("l) whether Swim Buddies has left", &gone, &true)?;
    let seats_now = venture.committee.view().await?.electorate.seats;
    expect("l) the committee's voting members", &seats_now, &1)?;
    expect(
        "l) the number of voters on the barbecue proposal",
        &joint.view().await?.electorate.seats,
        &2,
    )?;
    if joint.weights().await? == [1, 0, 0, 0] {
        // The relayer hasn't marked the seat absent yet, and anyone may do so.
        let seats = vec![seat];
        let absent = ExecuteMsg::CountAbsent {
            proposal: joint.id,
            seats,
        };
        let counted = venture
            .committee
            .call(venture.joes_account()?, absent)
            .await;
        counted.context("l) counting Swim Buddies as absent")?;
    }
    joint.expect_weights([1, 0, 0, 1]).await?;
    joint.expect_outcome(Decided::Rejected).await
}
