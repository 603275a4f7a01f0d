//! A budget that the stakeholders review, and that is paid because too few of them object.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Seconds, Status};

use super::participants::{Partnership, funds};
use crate::client::group::spec;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

const FORTNIGHT: Seconds = Seconds::days(14);
const THREE_WEEKS: Seconds = Seconds::days(21);

/// Returns the current length of the review window in story time.
async fn window(world: &Partnership<'_>, budget: &Proposal<'_>) -> StoryResult<Seconds> {
    let notice = world.shg.notice_of(budget).await?;
    let lasts = notice.ends.at.saturating_sub(notice.taken.at);
    Ok(world.host.setting().time.in_story(Seconds(lasts)))
}

/// Returns the end of the review, according to the cell's contract.
async fn referred_until(budget: &Proposal<'_>) -> StoryResult<u64> {
    match budget.view().await?.status {
        Status::Referred { until } => Ok(until),
        other => Err(StoryError::Differs {
            what: "the budget".to_owned(),
            expected: "referred".to_owned(),
            found: other.to_string(),
        }),
    }
}

pub(super) async fn approve<'h>(
    narrator: &Narrator<'_>,
    world: &Partnership<'h>,
) -> StoryResult<Proposal<'h>> {
    let tlc = &world.tlc;
    let share = [&world.garden, &world.workshop];
    let share = share
        .map(|cell| tlc.contribute_action(cell, 10_000, Some(1)))
        .into();
    let title = "20,000 for the cells";
    let (budget, turnout) = tlc.approve(&world.cell(), title, share).await?;
    let view = budget.view().await?;
    expect("the procedure", &view.procedure.as_str(), &"budget")?;
    expect(
        "who decided on the budget",
        &(turnout.by_transaction, turnout.by_signature),
        &(5, 2),
    )?;
    expect(
        "the length of the review",
        &window(world, &budget).await?,
        &FORTNIGHT,
    )?;
    let notice = world.shg.notice_of(&budget).await?;
    expect(
        "the proposal that the stakeholders were notified of",
        &notice.content_hash,
        &view.content_hash,
    )?;
    let until = referred_until(&budget).await?;
    expect("the end of the review", &until, &notice.ends.at)?;
    tlc.expect_funds(funds(30_000, 20_000, 0)).await?;
    let step = Step {
        step: "budget_noticed",
        told: "All seven members of the Top Level Cell agree to a budget of 20,000 EUR from the pool: 10,000 EUR \
               each for the garden and the workshop. Folkmoot notifies the stakeholders, who have 14 days to veto \
               it."
            .to_owned(),
        amount: Some(20_000),
        outcome: Some(view.status.as_str().to_owned()),
        sums: BTreeMap::from([("pool", 30_000)]),
        ..narrator.tally_step(&budget, &view).await?
    };
    narrator.tell(step)?;
    Ok(budget)
}

/// Opens another budget, on which nobody will vote.
pub(super) async fn open_ignored_budget<'h>(world: &Partnership<'h>) -> StoryResult<Proposal<'h>> {
    let ada = world.workers.first().ok_or_else(|| StoryError::Missing {
        what: "Ada".to_owned(),
    })?;
    let pay = world
        .tlc
        .spend_action(&world.builder.address, 5_000, Some(1));
    world
        .tlc
        .propose(ada.own_account()?, spec("5,000 for a shed", vec![pay]))
        .await
}

/// One concern extends the review to three weeks, and the cell answers it.
pub(super) async fn raise_concern(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    budget: &Proposal<'_>,
) -> StoryResult<()> {
    let (shg, time) = (&world.shg, world.host.setting().time);
    let taken = shg.notice_of(budget).await?.taken.at;
    advance_to(world.host, time.on_chain(Seconds::days(3)).after(taken)).await?;
    let [hana, ..] = world.stakeholders.as_slice() else {
        return Err(StoryError::Missing {
            what: "Hana".to_owned(),
        });
    };
    let text = "Who keeps the accounts of the cells?";
    shg.raise_concern(hana, budget, text).await?;
    expect(
        "the length of the review",
        &window(world, budget).await?,
        &THREE_WEEKS,
    )?;
    let notice = shg.notice_of(budget).await?;
    let facts = (notice.concerns, notice.extended, notice.runs);
    expect("the open concerns", &facts, &(1, true, true))?;
    let until = referred_until(budget).await?;
    expect("the end of the review", &until, &notice.ends.at)?;
    let step = Step {
        step: "concern_raised",
        told: format!(
            "Hana raises a concern that everyone can read: \"{text}\" This doesn't stop the budget, but the first \
             concern extends the review to 21 days instead of 14."
        ),
        proposal: Some(budget.id),
        signed_by: signed_by_member(&hana.name),
        ..Step::default()
    };
    narrator.tell_in(shg, step).await?;

    let seat = shg.seat_id_of(hana.wallet().key()).await?;
    let reply = "Gia, and each stakeholder may read them.";
    let answer = vec![Action::AnswerConcern {
        house: shg.address.clone(),
        proposal: budget.id,
        seat,
        text: reply.to_owned(),
    }];
    world
        .tlc
        .pass_and_execute(&world.cell(), "Answer Hana", answer)
        .await?;
    let concerns = shg.concerns_about(budget).await?;
    let answers: Vec<_> = concerns.iter().map(|it| it.answer.as_deref()).collect();
    expect("the answers", &answers, &vec![Some(reply)])?;
    let step = Step {
        step: "concern_answered",
        told: format!("The Top Level Cell agrees on an answer: \"{reply}\""),
        proposal: Some(budget.id),
        ..Step::default()
    };
    narrator.tell_in(&world.tlc, step).await
}

/// A budget that nobody voted on is not paid.
pub(super) async fn silence_is_no_consent(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    silent: &Proposal<'_>,
) -> StoryResult<()> {
    advance_to(world.host, silent.deadline().await?).await?;
    world
        .host
        .settle()
        .await
        .context("closing the budget that nobody voted on")?;
    silent.expect_status(Status::NoQuorum).await?;
    let proposal = silent.id;
    let executed = world
        .tlc
        .call(world.host.purse(), ExecuteMsg::Execute { proposal })
        .await;
    expect_refused(
        "paying a budget that nobody voted on",
        executed,
        "is no_quorum",
    )?;
    world.tlc.expect_funds(funds(30_000, 20_000, 0)).await?;
    let step = Step {
        step: "nobody_spoke",
        told: "Another budget, 5,000 EUR for a shed, has been open for a week and nobody has voted. It fails, and \
               Folkmoot refuses to pay it."
            .to_owned(),
        proposal: Some(silent.id),
        outcome: Some("no_quorum".to_owned()),
        ..Step::default()
    };
    narrator.tell_in(&world.tlc, step).await
}

/// After two of the three weeks, the budget still can't be paid.
pub(super) async fn still_waits(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    budget: &Proposal<'_>,
) -> StoryResult<()> {
    let proposal = budget.id;
    let executed = world
        .tlc
        .call(world.host.purse(), ExecuteMsg::Execute { proposal })
        .await;
    expect_refused(
        "paying after two weeks",
        executed,
        "is under review by a house until",
    )?;
    let step = Step {
        step: "held_back",
        told: "Two weeks into the review, someone tries to have the budget paid. Folkmoot refuses, because the \
               stakeholders have another week."
            .to_owned(),
        proposal: Some(budget.id),
        outcome: Some("refused".to_owned()),
        ..Step::default()
    };
    narrator.tell_in(&world.tlc, step).await
}

pub(super) async fn pay(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    budget: &Proposal<'_>,
) -> StoryResult<()> {
    let until = referred_until(budget).await?;
    let notice = world.shg.notice_of(budget).await?;
    expect("the end of the review", &until, &notice.ends.at)?;
    advance_to(world.host, until).await?;
    world.host.settle().await.context("paying the budget")?;
    budget.expect_status(Status::Executed).await?;
    world.tlc.expect_funds(funds(10_000, 20_000, 0)).await?;
    let cells = [&world.garden, &world.workshop];
    for cell in cells {
        let what = format!("what {} has", cell.name);
        expect(what, &cell.balance().await?, &10_000)?;
    }
    let view = budget.view().await?;
    let step = Step {
        step: "paid",
        told: "The three weeks end without a veto, so Folkmoot pays the budget. The pool has 10,000 EUR left."
            .to_owned(),
        amount: Some(20_000),
        outcome: Some(view.status.as_str().to_owned()),
        sums: BTreeMap::from([
            ("pool", 10_000),
            ("garden_cell", 10_000),
            ("workshop_cell", 10_000),
        ]),
        ..narrator.tally_step(budget, &view).await?
    };
    narrator.tell(step)
}
