//! The circle is full, so it creates a parent group: a collective of collectives.

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkState;

use super::participants::{CIRCLE_LEAD, Fellowship, LEAD, MAX_GROUPS, parent_charter};
use crate::client::group::spec;
use crate::client::subgroups::PlannedSubgroup;
use crate::error::{Context, StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

const NAME: &str = "Collective of Collectives";

/// A thirteenth group can't join, even though everyone agrees.
pub(super) async fn refuse_thirteenth_group(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let Fellowship {
        circle, lakeland, ..
    } = world;
    let admit = vec![Action::AdmitSeat {
        seat: lakeland.seat(LEAD),
    }];
    let offer = world.groups_decide("Admit Lakeland", admit).await?;
    let join = vec![lakeland.join_action(circle, LEAD)];
    lakeland
        .pass_and_expect_failure(&world.neighbours(), "Join the circle", join)
        .await?;
    let link = circle.seat_of(&lakeland.address).await?;
    let link = link.and_then(|seat| seat.link);
    expect("Lakeland's membership", &link, &Some(LinkState::Offered))?;
    let seats = circle.view().await?.electorate.seats;
    expect("the circle's voting members", &seats, &MAX_GROUPS)?;
    let step = Step {
        step: "table_full",
        told: "The groups invite a thirteenth, the Lakeland Collective, and Lakeland votes to accept. But it can't \
               join: the circle's rules limit it to twelve groups, so that the representatives can still talk to \
               each other."
            .to_owned(),
        outcome: Some("execution_failed".to_owned()),
        ..world.tally_step(narrator, &offer).await?
    };
    narrator.tell(step)
}

/// The circle creates a parent group in which each collective has one seat.
pub(super) async fn create_parent(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let Fellowship {
        circle, lakeland, ..
    } = world;
    let planned = PlannedSubgroup::new(world.host, NAME).await?;
    let seats = vec![circle.seat(CIRCLE_LEAD), lakeland.seat(LEAD)];
    let found = planned.spec(world.host, parent_charter()?, seats, vec![]);
    let found = vec![Action::FoundSubgroup(Box::new(found))];
    let joint = world
        .groups_decide("A collective of collectives", found)
        .await?;
    let above = planned.attach(circle).await?;
    let view = above.view().await?;
    expect(
        "whether the new collective controls itself",
        &view.sealed,
        &true,
    )?;
    let step = Step {
        step: "collective_founded",
        told: format!(
            "Instead, the twelve groups create a {NAME}, and invite both their circle and Lakeland to join it. The \
             whole circle will count as one member there."
        ),
        ..world.tally_step(narrator, &joint).await?
    };
    narrator.tell(step)?;

    let join = vec![circle.join_action(&above, CIRCLE_LEAD)];
    world.groups_decide("Join it", join).await?;
    let join = vec![lakeland.join_action(&above, LEAD)];
    lakeland
        .pass_and_execute(&world.neighbours(), "Join it", join)
        .await?;
    for group in [circle, lakeland] {
        let link = above.seat_of(&group.address).await?.and_then(|it| it.link);
        let what = format!("the membership of {} in {NAME}", group.name);
        expect(what, &link, &Some(LinkState::Linked))?;
    }
    let view = above.view().await?;
    expect(
        "the new collective's voting members",
        &view.electorate.seats,
        &2,
    )?;
    let speaker = &world.bridge()?.first;
    let word = spec("How shall we meet?", vec![]);
    let opened = circle
        .propose_upstream(speaker.own_account()?, &above, word)
        .await;
    opened.context("making a proposal in the collective of collectives")?;
    let step = Step {
        step: "collective_joined",
        told: "The circle and Lakeland each vote to join. Ann makes the first proposal there on behalf of all twelve \
               groups, but she can't vote for them."
            .to_owned(),
        electorate: Some(view.electorate.seats.into()),
        signed_by: signed_by_member(&speaker.name),
        ..Step::default()
    };
    narrator.tell_in(&above, step).await
}
