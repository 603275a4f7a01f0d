//! A veto needs three of the five stakeholders. Two fail to stop the first budget, and three stop another.

use std::collections::BTreeMap;

use folkmoot_api::action::Ground;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, HouseWord, Status};

use super::participants::{Partnership, funds};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Percent, Step, signed_by_member};

/// Two stakeholders propose and vote for a veto of the first budget.
pub(super) async fn propose_by_two<'h>(
    world: &Partnership<'h>,
    budget: &Proposal<'_>,
) -> StoryResult<Proposal<'h>> {
    let [hana, ivo, ..] = world.stakeholders.as_slice() else {
        return Err(StoryError::Missing {
            what: "Ivo".to_owned(),
        });
    };
    let ground = Ground::MisalignedWithPurpose;
    let veto = world.shg.propose_veto(hana, budget, ground).await?;
    veto.vote(&[(hana, Choice::Yes), (ivo, Choice::Yes)])
        .await?;
    Ok(veto)
}

/// The veto fails, because the other three stakeholders don't vote.
pub(super) async fn expect_failure(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    budget: &Proposal<'_>,
    veto: &Proposal<'_>,
) -> StoryResult<()> {
    advance_to(world.host, veto.deadline().await?).await?;
    world.host.settle().await.context("reporting the veto")?;
    let view = veto.view().await?;
    expect("the veto", &view.status, &Status::NoQuorum)?;
    let notice = world.shg.notice_of(budget).await?;
    expect("the veto that holds the budget", &notice.veto, &None)?;
    let step = Step {
        step: "not_stopped",
        told: "Hana thinks that the 20,000 EUR budget goes against the project's purpose, and has proposed a veto. \
               Only Ivo joins her. After 5 days the veto fails, because two of the five are not enough. The review \
               continues."
            .to_owned(),
        outcome: Some(view.status.as_str().to_owned()),
        share_percent: Some(Percent::of(2, 5)),
        ..narrator.tally_step(veto, &view).await?
    };
    narrator.tell(step)
}

/// Three stakeholders veto another budget.
pub(super) async fn veto_budget(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership { shg, tlc, .. } = world;
    let title = "8,000 for a builder";
    let pay = vec![tlc.spend_action(&world.builder.address, 8_000, Some(1))];
    let (budget, _) = tlc.approve(&world.cell(), title, pay).await?;
    let [_, ivo, ..] = world.stakeholders.as_slice() else {
        return Err(StoryError::Missing {
            what: "Ivo".to_owned(),
        });
    };
    let ground = Ground::BreachOfAgreement;
    let veto = shg.propose_veto(ivo, &budget, ground).await?;
    let view = veto.view().await?;
    let held = budget.held_until().await? >= Some(view.deadline);
    expect("whether the veto holds the budget", &held, &true)?;
    expect("the procedure", &view.procedure.as_str(), &"veto")?;
    let step = Step {
        step: "veto_opened",
        told: format!(
            "The Top Level Cell passes another budget, \"{title}\". Ivo thinks that it breaks an agreement, and \
             proposes a veto. The budget is on hold until the stakeholders decide."
        ),
        amount: Some(8_000),
        signed_by: signed_by_member(&ivo.name),
        ..narrator.opened(&veto, &view).await?
    };
    narrator.tell(step)?;

    let three = world.stakeholders.iter().take(3);
    let ballots: Vec<_> = three.map(|holder| (holder, Choice::Yes)).collect();
    veto.vote(&ballots).await?;
    world.host.settle().await.context("delivering the veto")?;
    veto.expect_status(Status::Executed).await?;
    budget.expect_status(Status::Vetoed).await?;
    expect(
        "the stakeholders' decision",
        &budget.house_verdict().await?,
        &Some(HouseWord::Vetoed),
    )?;
    let proposal = budget.id;
    let executed = tlc
        .call(world.host.purse(), ExecuteMsg::Execute { proposal })
        .await;
    expect_refused("paying what was vetoed", executed, "is vetoed")?;
    tlc.expect_funds(funds(10_000, 20_000, 0)).await?;
    let view = veto.view().await?;
    let step = Step {
        step: "vetoed",
        told: "Three of the five stakeholders agree, so the budget is vetoed for breaking an agreement. Nothing is \
               paid, and the pool still has 10,000 EUR."
            .to_owned(),
        outcome: Some("vetoed".to_owned()),
        share_percent: Some(Percent::of(3, 5)),
        sums: BTreeMap::from([("pool", 10_000)]),
        ..narrator.tally_step(&veto, &view).await?
    };
    narrator.tell(step)
}
