//! A contributor proposes a new cell, and moves to a core seat in another.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, Standing};
use folkmoot_presets::Setting;
use folkmoot_rules::{Choice, Status};

use super::participants::Partnership;
use crate::charters::preset;
use crate::client::group::spec;
use crate::client::subgroups::PlannedSubgroup;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};
use crate::people::Person;

const KITCHEN: &str = "Kitchen Cell";

pub(super) async fn create_cell(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership {
        tlc, garden, mia, ..
    } = world;
    let team = world.workers.iter().skip(4).take(2);
    let cell = preset("cell", &Setting::default())?;
    let planned = PlannedSubgroup::new(world.host, KITCHEN).await?;
    let seats = team.map(Person::seat).collect();
    let found = planned.spec(world.host, cell, seats, vec![]);
    let title = "A cell for the kitchen";
    let proposal = spec(title, vec![Action::FoundSubgroup(Box::new(found))]);
    let opened = garden.propose_upstream(mia.own_account()?, tlc, proposal);
    opened.await.context("Mia proposes a cell")?;
    let proposal = tlc.latest_proposal().await?;
    let view = proposal.view().await?;
    let step = Step {
        step: "cell_proposed",
        told: format!(
            "On behalf of the Garden Cell, Mia makes a proposal to the Top Level Cell: \"{title}\"."
        ),
        signed_by: signed_by_member(&mia.name),
        ..narrator.opened(&proposal, &view).await?
    };
    narrator.tell(step)?;

    let yes: Vec<_> = world.workers.iter().map(|it| (it, Choice::Yes)).collect();
    proposal.vote(&yes).await?;
    world.host.settle().await.context("creating the cell")?;
    proposal.expect_status(Status::Executed).await?;
    let group = planned.attach(tlc).await?;
    let view = group.view().await?;
    expect(
        "whether the new cell controls itself, and its number of voters",
        &(view.sealed, view.electorate.seats),
        &(true, 2),
    )?;
    let step = Step {
        step: "cell_founded",
        told: format!(
            "Everyone agrees, and the {KITCHEN} is created. It is an independent group: only its own members can \
             change it."
        ),
        electorate: Some(view.electorate.seats.into()),
        ..Step::default()
    };
    narrator.tell_in(&group, step).await
}

pub(super) async fn move_contributor(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership {
        garden,
        workshop,
        mia,
        ..
    } = world;
    let admit = vec![Action::AdmitSeat { seat: mia.seat() }];
    let team = world.workshop_team();
    let (admission, _) = workshop
        .pass_and_execute(&team, "Admit Mia as a voting member", admit)
        .await?;
    let vote = ExecuteMsg::Vote {
        proposal: admission.id,
        choice: Choice::Yes,
        reason: None,
    };
    let voted = workshop.call(mia.own_account()?, vote).await;
    let reason = format!("proposal {} is ended, not open", admission.id);
    expect_refused("voting after the proposal has ended", voted, &reason)?;
    let left = garden.call(mia.own_account()?, ExecuteMsg::Leave {}).await;
    left.context("Mia leaves the Garden Cell")?;
    let key = mia.wallet();
    let seats = (
        garden.seat_of(key.key()).await?.map(|seat| seat.standing),
        workshop.seat_of(key.key()).await?.map(|seat| seat.standing),
    );
    expect("Mia's memberships", &seats, &(None, Some(Standing::Core)))?;
    let view = workshop.view().await?;
    expect(
        "the voting members of the Workshop Cell",
        &view.core_seats,
        &3,
    )?;
    let step = Step {
        step: "moved",
        told: "The Workshop Cell admits Mia as a voting member. She leaves the Garden Cell, which needs nobody's \
               permission."
            .to_owned(),
        electorate: Some(view.electorate.seats.into()),
        signed_by: signed_by_member(&mia.name),
        ..Step::default()
    };
    narrator.tell_in(workshop, step).await
}
