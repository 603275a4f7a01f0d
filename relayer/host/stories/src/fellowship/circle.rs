//! Representatives decide the circle's small matters, and the groups decide the rest.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{QueryMsg, SeatView};
use folkmoot_rules::{Choice, Status};

use super::participants::{Fellowship, SPENDING_LIMIT};
use crate::client::group::spec;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

/// The price of the flyers.
const FLYERS: u128 = 50;

pub(super) async fn appoint_representatives(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let circle = &world.circle;
    let mut appoint = vec![];
    for person in world.representatives() {
        let seat = circle.seat_id_of(person.wallet().key()).await?;
        appoint.push(Action::appoint(seat));
    }
    let joint = world.groups_decide("Our representatives", appoint).await?;
    let view = joint.view().await?;
    expect("the procedure", &view.procedure.as_str(), &"membership")?;
    let found: Vec<SeatView> = circle.query(&QueryMsg::Representatives {}).await?;
    expect("the representatives", &found.len(), &12)?;
    let step = Step {
        step: "representatives_appointed",
        told: "The circle asks the groups to confirm the representatives. Each group votes under its own rules, and \
               all twelve say yes."
            .to_owned(),
        ..world.tally_step(narrator, &joint).await?
    };
    narrator.tell(step)
}

/// The representatives pay for flyers without asking the groups.
pub(super) async fn pay_for_flyers(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let circle = &world.circle;
    let speaker = &world.bridge()?.first;
    let pay = circle.spend_action(&world.printer.address, FLYERS, None);
    let proposal = circle
        .propose(speaker.own_account()?, spec("Flyers", vec![pay]))
        .await?;
    let ballots: Vec<_> = world
        .representatives()
        .take(7)
        .map(|person| (person, Choice::Yes))
        .collect();
    proposal.vote(&ballots).await?;
    world.host.settle().await.context("paying for flyers")?;
    let view = proposal.view().await?;
    expect("the flyers", &view.status, &Status::Executed)?;
    expect("the procedure", &view.procedure.as_str(), &"own matters")?;
    let asked = (view.electorate.seats, view.group_electorate.seats);
    expect("who decides on flyers", &asked, &(12, 0))?;
    let paid = world.host.balance(&world.printer.address).await;
    expect(
        "what the printer has",
        &paid.context("reading a balance")?,
        &FLYERS,
    )?;
    let step = Step {
        step: "own_matter",
        told: format!(
            "Seven of the twelve representatives vote to spend {FLYERS} EUR on flyers, and the printer is paid. The \
             amount is small, so they don't need to ask their groups."
        ),
        amount: u64::try_from(FLYERS).ok(),
        signed_by: signed_by_member(&speaker.name),
        sums: BTreeMap::from([("circle", 550)]),
        ..narrator.tally_step(&proposal, &view).await?
    };
    narrator.tell(step)
}

/// A larger payment is for the groups to decide, so a representative can only propose it through their group.
pub(super) async fn exceed_spending_limit(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let circle = &world.circle;
    let speaker = &world.bridge()?.first;
    let pay = circle.spend_action(&world.printer.address, SPENDING_LIMIT + 1, None);
    let more = spec("A book", vec![pay]);
    let opened = circle.try_propose(speaker.own_account()?, more).await;
    let reason = "has standing observer, only core seats may do this";
    expect_refused(
        "a representative's proposal above the spending limit",
        opened,
        reason,
    )?;
    let step = Step {
        step: "not_theirs",
        told: format!(
            "Ann tries to propose a payment of {} EUR in the same way. Folkmoot refuses, because only the groups can \
             approve more than {SPENDING_LIMIT} EUR.",
            SPENDING_LIMIT + 1
        ),
        outcome: Some("refused".to_owned()),
        signed_by: signed_by_member(&speaker.name),
        ..Step::default()
    };
    narrator.tell_in(circle, step).await
}
