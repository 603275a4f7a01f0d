//! The caterer is paid exactly once, and the final balances are checked.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::Status;

use super::participants::{PRICE, Venture};
use super::summary::treasuries;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Signed, Step, euros};

pub(super) async fn pay_caterer(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
    joint: &Proposal<'_>,
) -> StoryResult<()> {
    narrator
        .host()
        .settle()
        .await
        .context("paying the caterer")?;
    let view = joint.view().await?;
    joint.expect_weights([2, 0, 0, 0]).await?;
    expect(
        "the status of the barbecue proposal",
        &view.status,
        &Status::Executed,
    )?;
    expect(
        "whether the committee's account signed",
        &view.by_group_account,
        &true,
    )?;
    venture
        .expect_treasuries(treasuries(0, 2_600, 300, 500))
        .await?;
    let step = Step {
        step: "paid",
        told: format!(
            "Both clubs have voted yes, so the {} automatically pays {PRICE} EUR to the caterer.",
            venture.committee.name
        ),
        amount: u64::try_from(PRICE).ok(),
        outcome: Some(view.outcome.as_str().to_owned()),
        signed_by: Some(Signed::GroupAccount(venture.committee.name.clone())),
        ..narrator.tally_step(joint, &view).await?
    };
    narrator.tell(step)
}

/// Joe tries to trigger the payment again.
pub(super) async fn try_paying_twice(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
    joint: &Proposal<'_>,
) -> StoryResult<()> {
    let joe = venture.joes_account()?;
    let again = venture
        .committee
        .call(joe, ExecuteMsg::Execute { proposal: joint.id })
        .await;
    expect_refused("paying twice", again, "executed")?;
    venture
        .expect_treasuries(treasuries(0, 2_600, 300, 500))
        .await?;
    let step = Step {
        step: "paid_once",
        told: "Could the caterer be paid twice? Joe tries, and Folkmoot refuses: a proposal can only be paid once."
            .to_owned(),
        proposal: Some(joint.id),
        outcome: Some("refused".to_owned()),
        signed_by: Some(Signed::Member("Joe".to_owned())),
        ..narrator.step(&venture.committee).await?
    };
    narrator.tell(step)
}

pub(super) async fn report_balances(
    narrator: &Narrator<'_>,
    venture: &Venture<'_>,
) -> StoryResult<()> {
    let held = venture.treasuries().await?;
    expect(
        "the treasuries in the end",
        &held,
        &treasuries(0, 2_600, 300, 500),
    )?;
    let step = Step {
        step: "done",
        told: format!(
            "The committee has {} left, Outdoor Enthusiasts of Maine has {}, and Swim Buddies has {}.",
            euros(held.committee.into()),
            euros(held.oem.into()),
            euros(held.swim_buddies.into())
        ),
        treasuries: Some(held),
        ..narrator.step(&venture.committee).await?
    };
    narrator.tell(Step {
        group: None,
        ..step
    })
}
