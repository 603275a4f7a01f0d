//! The opening steps, which link the groups and collect the stakes, and the closing summary.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{CycleView, LinkState, QueryMsg};
use folkmoot_rules::Seconds;
use futures::future::try_join_all;

use super::participants::{LEAD, PLEDGE, Partnership, RESPONSE, STAKE, funds};
use crate::client::group::Group;
use crate::client::treasury::to_u64;
use crate::error::{StoryResult, expect};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Signed, Step, euros, signed_by_member};

/// How long the cycle runs.
const CYCLE: Seconds = Seconds::days(28);

pub(super) async fn report_groups(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let groups: [(&Group<'_>, u32, &str); 4] = [
        (
            &world.shg,
            5,
            "Its five members fund a community project and oversee the work. They decide by \"consensus minus one\": \
             one objection can't stop a proposal, but two can. Any three of them can veto a budget.",
        ),
        (
            &world.tlc,
            7,
            "A cell is a team of workers, and this one manages the project's money. Its seven members decide by \
             consent, which means that they resolve objections before going ahead. The stakeholders can watch, but \
             can't vote.",
        ),
        (
            &world.garden,
            2,
            "It has two voting members. Mia works with them as a contributor, without a vote.",
        ),
        (&world.workshop, 2, "It also has two voting members."),
    ];
    for (group, seats, who) in groups {
        let view = group.view().await?;
        let what = format!("the voting members of {}", group.name);
        expect(what, &view.electorate.seats, &seats)?;
        let sealed = (view.sealed, view.founded_at.is_some());
        let what = format!("whether {} controls itself and is set up", group.name);
        expect(what, &sealed, &(true, true))?;
        let step = Step {
            step: "group_founded",
            told: format!("The {} is set up. {who}", group.name),
            electorate: Some(seats.into()),
            signed_by: Some(Signed::Founder(narrator.founder())),
            ..Step::default()
        };
        narrator.tell_in(group, step).await?;
    }
    Ok(())
}

pub(super) async fn link_groups(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership {
        garden,
        workshop,
        tlc,
        coordinating,
        ..
    } = world;
    let mia = garden.seat_id_of(world.mia.wallet().key()).await?;
    for (cell, team) in [
        (garden, world.garden_team()),
        (workshop, world.workshop_team()),
    ] {
        let mut join = vec![
            cell.join_action(tlc, LEAD),
            cell.join_action(coordinating, LEAD),
        ];
        if cell.address == garden.address {
            join.push(Action::appoint(mia));
        }
        cell.pass_and_execute(&team, "Join and choose a representative", join)
            .await?;
    }
    for cell in [garden, workshop] {
        for above in [tlc, coordinating] {
            let link = above.seat_of(&cell.address).await?.and_then(|it| it.link);
            let what = format!("the membership of {} in {}", cell.name, above.name);
            expect(what, &link, &Some(LinkState::Linked))?;
        }
    }
    let step = Step {
        step: "linked",
        told: "The Garden and Workshop Cells join a Coordinating Cell, where each has one vote. They also join the \
               Top Level Cell, where they can make proposals but can't vote. Mia represents the Garden Cell."
            .to_owned(),
        electorate: Some(coordinating.view().await?.electorate.seats.into()),
        ..Step::default()
    };
    narrator.tell_in(coordinating, step).await
}

pub(super) async fn establish_oversight(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership { tlc, shg, .. } = world;
    let appoint = vec![tlc.appoint_house_action(shg, RESPONSE)];
    tlc.pass_and_execute(&world.cell(), "Ask the stakeholders to oversee us", appoint)
        .await?;
    let agree = vec![shg.become_house_action(tlc, RESPONSE)];
    shg.pass_and_execute(&world.stakeholders(), "Oversee the cell's decisions", agree)
        .await?;
    let amend = vec![tlc.amend_action(world.supervised_charter()?).await?];
    tlc.pass_and_execute(&world.cell(), "Add the oversight group to our rules", amend)
        .await?;
    expect(
        "the version of the Top Level Cell's rules",
        &tlc.view().await?.charter_version,
        &2,
    )?;
    let step = Step {
        step: "charter_amended",
        told: "Both sides agree that the stakeholders will oversee the Top Level Cell, with at least 7 days for each \
               decision. The cell changes its rules to match. The stakeholders now have 14 days to veto a budget, \
               and must approve any change to the cell's plan, rules or software."
            .to_owned(),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await
}

/// Each stakeholder stakes and pledges, and the cell opens a cycle. Returns the cycle's end time.
pub(super) async fn stake_and_open_cycle(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<u64> {
    let tlc = &world.tlc;
    let stakes = world.stakeholders.iter();
    try_join_all(stakes.map(|holder| tlc.stake_and_pledge(holder, STAKE, PLEDGE))).await?;
    tlc.expect_funds(funds(0, 50_000, 0)).await?;
    let step = Step {
        step: "staked",
        told: format!(
            "Each of the five stakeholders deposits {} with the Top Level Cell, and pledges {} of it to the \
             next budget period. Until that period starts, they can take all of it back.",
            euros(STAKE),
            euros(PLEDGE)
        ),
        signed_by: Some(Signed::Members {
            by_transaction: world.stakeholders.len(),
            by_signed_ballot: 0,
        }),
        sums: BTreeMap::from([("free_stakes", 50_000), ("pool", 0)]),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await?;

    let denom = world.host.setting().denom.clone();
    let now = narrator.now().await?;
    let ends_at = world.host.setting().time.on_chain(CYCLE).after(now);
    let open = vec![Action::OpenCycle {
        denom: denom.clone(),
        ends_at,
    }];
    tlc.pass_and_execute(&world.cell(), "Open cycle 1", open)
        .await?;
    tlc.expect_funds(funds(30_000, 20_000, 0)).await?;
    let query = QueryMsg::Cycles {
        denom,
        start_after: None,
        limit: None,
    };
    let cycles: Vec<CycleView> = tlc.query(&query).await?;
    let found = cycles
        .first()
        .map(|cycle| (to_u64(cycle.pledges.amount), cycle.ends_at));
    expect("cycle 1", &found, &Some((30_000, ends_at)))?;
    let step = Step {
        step: "cycle_opened",
        told: "The Top Level Cell starts a budget period of 28 days. The pledges form a pool of 30,000 EUR that it \
               can spend. The other 20,000 EUR still belongs to the stakeholders."
            .to_owned(),
        sums: BTreeMap::from([("free_stakes", 20_000), ("pool", 30_000)]),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await?;
    Ok(ends_at)
}

pub(super) async fn report_balances(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let held = world.tlc.funds().await?;
    let [garden, workshop] = [
        world.garden.balance().await?,
        world.workshop.balance().await?,
    ];
    expect(
        "what the two cells have in the end",
        &(garden, workshop),
        &(10_000, 10_000),
    )?;
    let step = Step {
        step: "done",
        told: format!(
            "The garden and the workshop have 20,000 EUR to work with. The four remaining stakeholders have got their \
             shares of the pool back, and still have {} that they never pledged.",
            euros(held.free_stakes.into())
        ),
        signed_by: signed_by_member("anybody"),
        sums: BTreeMap::from([
            ("free_stakes", held.free_stakes),
            ("pool", held.pool),
            ("claims", held.claims),
            ("garden_cell", to_u64(garden)),
            ("workshop_cell", to_u64(workshop)),
        ]),
        ..Step::default()
    };
    narrator.tell_in(&world.tlc, step).await
}
