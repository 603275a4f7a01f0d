//! Roles are filled by acclamation or by rotation, and terms end automatically.

use folkmoot_api::msg::{ExecuteMsg, QueryMsg, RoleView, SeatId};
use folkmoot_rules::Seconds;

use super::participants::{FACILITATOR, Fellowship, GREETER, LocalGroup, TURN};
use crate::error::{StoryError, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

/// Returns the current state of a role in a group.
async fn role(local: &LocalGroup<'_>, name: &str) -> StoryResult<RoleView> {
    let roles: Vec<RoleView> = local.group.query(&QueryMsg::Roles {}).await?;
    let found = roles.into_iter().find(|view| view.role.name == name);
    found.ok_or_else(|| StoryError::Missing {
        what: format!("role {name} in {}", local.group.name),
    })
}

async fn expect_holders(
    local: &LocalGroup<'_>,
    name: &str,
    seats: &[SeatId],
) -> StoryResult<RoleView> {
    let view = role(local, name).await?;
    let holders: Vec<SeatId> = view.holders.iter().map(|holder| holder.seat).collect();
    let what = format!("who is {name} in {}", local.group.name);
    expect(what, &holders.as_slice(), &seats)?;
    Ok(view)
}

/// Each group nominates a facilitator and starts the greeter's rotation. Returns the time when the last first turn
/// ends.
pub(super) async fn nominate_and_rotate(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<u64> {
    narrator.count_from(narrator.now().await?);
    world
        .each_calls(
            |local| &local.second,
            |_| ExecuteMsg::Nominate {
                role: FACILITATOR.to_owned(),
                seat: SeatId(1),
            },
        )
        .await?;
    let bridge = world.bridge()?;
    let view = expect_holders(bridge, FACILITATOR, &[]).await?;
    expect(
        "the apprentice facilitators",
        &view.apprentices,
        &vec![SeatId(2)],
    )?;
    let step = Step {
        step: "nominated",
        told: "In this story, every group has an Ann and a Ben. Ben, the apprentice, nominates Ann as facilitator. \
               Members have three days to object."
            .to_owned(),
        signed_by: signed_by_member(&bridge.second.name),
        ..Step::default()
    };
    narrator.tell_in(&bridge.group, step).await?;

    world
        .each_calls(
            |local| &local.second,
            |_| ExecuteMsg::Rotate {
                role: GREETER.to_owned(),
            },
        )
        .await?;
    let mut last = 0;
    for local in &world.locals {
        let view = expect_holders(local, GREETER, &[SeatId(1)]).await?;
        expect("whose turn comes next", &view.next, &Some(SeatId(2)))?;
        let until = view.holders.iter().filter_map(|holder| holder.until);
        last = last.max(until.max().unwrap_or_default());
    }
    let again = ExecuteMsg::Rotate {
        role: GREETER.to_owned(),
    };
    let again = bridge.group.call(world.host.purse(), again).await;
    let reason = "has no free place";
    expect_refused("taking someone else's turn", again, reason)?;
    let step = Step {
        step: "took_a_turn",
        told: "Nobody is the greeter yet, so anyone can start the next turn. In each group, Ann greets newcomers for \
               a week, and Ben is next."
            .to_owned(),
        ..Step::default()
    };
    narrator.tell_in(&bridge.group, step).await?;
    Ok(last)
}

/// After three days without objections, the nominees become facilitators.
pub(super) async fn acclaim_facilitators(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let acclaim = || ExecuteMsg::Acclaim {
        role: FACILITATOR.to_owned(),
        seat: SeatId(1),
    };
    let bridge = world.bridge()?;
    let early = bridge.group.call(world.host.purse(), acclaim()).await;
    expect_refused(
        "confirming the facilitator too early",
        early,
        "objections are taken until",
    )?;
    let mut until = 0;
    for local in &world.locals {
        let view = role(local, FACILITATOR).await?;
        let windows = view.nominations.iter().map(|it| it.until);
        until = until.max(windows.max().unwrap_or_default());
    }
    advance_to(world.host, until).await?;
    world
        .each_calls(|local| &local.second, |_| acclaim())
        .await?;
    let time = world.host.setting().time;
    for local in &world.locals {
        let view = expect_holders(local, FACILITATOR, &[SeatId(1)]).await?;
        let terms = view
            .holders
            .iter()
            .filter_map(|it| Some(it.until? - it.since));
        let terms: Vec<_> = terms.map(|term| time.in_story(Seconds(term))).collect();
        expect("the term", &terms, &vec![Seconds::days(182)])?;
    }
    let step = Step {
        step: "acclaimed",
        told: "Three days pass without an objection, so Ann becomes the facilitator in each group. Her term will end \
               automatically after six months."
            .to_owned(),
        ..Step::default()
    };
    narrator.tell_in(&bridge.group, step).await
}

/// After a week, the first greeter's turn has ended and the next begins.
pub(super) async fn next_turn(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
    turns_end: u64,
) -> StoryResult<()> {
    advance_to(world.host, turns_end).await?;
    let bridge = world.bridge()?;
    expect_holders(bridge, GREETER, &[]).await?;
    world
        .each_calls(
            |local| &local.first,
            |_| ExecuteMsg::Rotate {
                role: GREETER.to_owned(),
            },
        )
        .await?;
    for local in &world.locals {
        expect_holders(local, GREETER, &[SeatId(2)]).await?;
    }
    let step = Step {
        step: "next_turn",
        told: format!(
            "Ann's turn as greeter ended automatically after {} days. Ben now takes over in each group.",
            TURN.0 / Seconds::days(1).0
        ),
        signed_by: signed_by_member(&bridge.first.name),
        ..Step::default()
    };
    narrator.tell_in(&bridge.group, step).await
}
