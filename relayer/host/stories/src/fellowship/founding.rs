//! The opening steps, in which twelve groups join their circle, and the closing summary.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, QueryMsg, UplinkView};

use super::participants::{CIRCLE_TREASURY, FACILITATOR, Fellowship, LEAD, MAX_GROUPS};
use crate::client::treasury::to_u64;
use crate::error::{StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Signed, Step, signed_by_member};

pub(super) async fn report_groups(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let mut members = 0;
    for local in &world.locals {
        let view = local.group.view().await?;
        let what = format!("whether {} is set up and controls itself", local.group.name);
        let founded = (view.founded_at.is_some(), view.sealed);
        expect(what, &founded, &(true, true))?;
        members += view.electorate.seats;
    }
    expect("the groups", &world.locals.len(), &12)?;
    expect("the number of members in all groups", &members, &25)?;
    let step = Step {
        step: "groups_founded",
        told: "Twelve independent groups are set up, each with its own money and no leader. They decide by consent, \
               which means that they resolve objections before going ahead. Each has two roles: a facilitator, who \
               serves for six months with an apprentice, and a greeter, who changes every week."
            .to_owned(),
        electorate: Some(members.into()),
        signed_by: Some(Signed::Founder(narrator.founder())),
        ..Step::default()
    };
    let bridge = world.bridge()?;
    narrator.tell_in(&bridge.group, step).await?;
    let view = world.circle.view().await?;
    expect("the circle's voting members", &view.electorate.seats, &0)?;
    let step = Step {
        step: "circle_founded",
        told: format!(
            "A Regional Circle is set up for their shared work, with {CIRCLE_TREASURY} EUR and room for {MAX_GROUPS} \
             groups. Representatives can approve small payments for events and outreach. The groups themselves make \
             the bigger decisions."
        ),
        amount: Some(to_u64(CIRCLE_TREASURY)),
        signed_by: Some(Signed::Founder(narrator.founder())),
        ..Step::default()
    };
    narrator.tell_in(&world.circle, step).await
}

pub(super) async fn join_circle(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let mut seats = BTreeMap::new();
    for local in &world.locals {
        let first = local.group.seat_id_of(local.first.wallet().key()).await?;
        let second = local.group.seat_id_of(local.second.wallet().key()).await?;
        seats.insert(local.group.address.clone(), (first, second));
    }
    let circle = &world.circle;
    world
        .each_decides("Join the circle", |local| {
            let (first, second) = seats.get(&local.group.address).copied().unwrap_or_default();
            vec![
                local.group.join_action(circle, LEAD),
                Action::appoint(first),
                Action::Appoint {
                    seat: second,
                    role: Some(FACILITATOR.to_owned()),
                    apprentice: true,
                },
            ]
        })
        .await?;
    let view = circle.view().await?;
    expect(
        "the circle's voting members",
        &view.electorate.seats,
        &MAX_GROUPS,
    )?;
    for local in &world.locals {
        let query = QueryMsg::Uplinks {
            start_after: None,
            limit: None,
        };
        let above: Vec<UplinkView> = local.group.query(&query).await?;
        let above: Vec<_> = above
            .iter()
            .map(|link| (link.group.as_str(), link.state))
            .collect();
        let what = format!("the groups above {}", local.group.name);
        let expected = vec![(circle.address.as_str(), LinkState::Linked)];
        expect(what, &above, &expected)?;
    }
    let step = Step {
        step: "joined",
        told: "Each group votes to join the circle, and chooses a representative and an apprentice facilitator. A \
               representative speaks for the group, but can't cast its vote. Every group has one vote in the circle, \
               whatever its size."
            .to_owned(),
        electorate: Some(view.electorate.seats.into()),
        ..Step::default()
    };
    narrator.tell_in(circle, step).await
}

pub(super) async fn report_balances(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
) -> StoryResult<()> {
    let held = world.circle.balance().await?;
    expect("what the circle has in the end", &held, &370)?;
    let step = Step {
        step: "done",
        told: format!(
            "The circle has {held} EUR left of its original {CIRCLE_TREASURY} EUR. It never had access to the \
             groups' own money."
        ),
        signed_by: signed_by_member("anybody"),
        sums: BTreeMap::from([("circle", to_u64(held))]),
        ..Step::default()
    };
    narrator.tell_in(&world.circle, step).await
}
