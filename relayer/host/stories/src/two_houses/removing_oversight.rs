//! The cell can't escape oversight: removing the review stages from its charter needs the stakeholders' approval, and
//! so does a code upgrade.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Stage;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{Choice, HouseWord, Status};

use super::participants::Partnership;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::Step;

/// The reason that three stakeholders give for blocking.
const BLOCK_REASON: &str = "Then nobody could stop anything.";

/// The cell's two unanimous proposals that could end its oversight.
pub(super) struct Attempts<'h> {
    without_house: Proposal<'h>,
    upgrade: Proposal<'h>,
}

pub(super) async fn propose<'h>(
    narrator: &Narrator<'_>,
    world: &Partnership<'h>,
) -> StoryResult<Attempts<'h>> {
    let tlc = &world.tlc;
    let mut charter = world.supervised_charter()?;
    for procedure in &mut charter.procedures {
        procedure
            .stages
            .retain(|stage| !matches!(stage, Stage::Refer(_)));
    }
    let amend = vec![tlc.amend_action(charter).await?];
    let (without_house, _) = tlc
        .approve(
            &world.cell(),
            "Remove the oversight group from our rules",
            amend,
        )
        .await?;
    let code_id = world.host.setting().code_id;
    let (upgrade, _) = tlc
        .approve(
            &world.cell(),
            "Upgrade the software",
            vec![Action::Upgrade { code_id }],
        )
        .await?;
    let step = Step {
        step: "guard_attacked",
        told: "All seven members of the Top Level Cell vote for two changes: new rules that leave out the \
               stakeholders, and a software upgrade. Voting on changes like these stays open for two weeks."
            .to_owned(),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await?;
    Ok(Attempts {
        without_house,
        upgrade,
    })
}

/// Both proposals pass in the cell, and then wait for the stakeholders.
pub(super) async fn refer(world: &Partnership<'_>, attempts: &Attempts<'_>) -> StoryResult<()> {
    let attempts = [&attempts.without_house, &attempts.upgrade];
    // Advance to each deadline in turn, so that the stakeholders are asked in this order.
    for attempt in attempts {
        advance_to(world.host, attempt.deadline().await?).await?;
        world
            .host
            .settle()
            .await
            .context("asking the stakeholders")?;
    }
    for attempt in attempts {
        let reason = "is under review by a house until";
        expect_not_executable(world, attempt, "bypassing the stakeholders", reason).await?;
    }
    Ok(())
}

/// Two stakeholders vote yes on both proposals. The other three block the charter and ignore the upgrade.
pub(super) async fn vote(world: &Partnership<'_>, attempts: &Attempts<'_>) -> StoryResult<()> {
    let (three, two) = world.stakeholders.split_at(3);
    let yes: Vec<_> = two.iter().map(|it| (it, Choice::Yes)).collect();
    let no: Vec<_> = three.iter().map(|it| (it, BLOCK_REASON)).collect();
    let charter = world.shg.ratification_of(&attempts.without_house).await?;
    charter.vote(&yes).await?;
    charter.block(&no).await?;
    let code = world.shg.ratification_of(&attempts.upgrade).await?;
    code.vote(&yes).await?;
    world
        .host
        .settle()
        .await
        .context("starting the discussion of objections")
}

/// The charter is rejected and the upgrade gets no verdict, so both lapse.
pub(super) async fn expect_lapsed(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    attempts: &Attempts<'_>,
) -> StoryResult<()> {
    let Attempts {
        without_house,
        upgrade,
    } = attempts;
    let resolving = world.shg.ratification_of(without_house).await?;
    advance_to(world.host, resolving.deadline().await?).await?;
    world
        .host
        .settle()
        .await
        .context("passing on the stakeholders' decision")?;
    for (attempt, word) in [(without_house, HouseWord::No), (upgrade, HouseWord::Silent)] {
        attempt.expect_status(Status::Lapsed).await?;
        expect(
            "the stakeholders' decision",
            &attempt.house_verdict().await?,
            &Some(word),
        )?;
        expect_not_executable(
            world,
            attempt,
            "carrying out a change that has lapsed",
            "is lapsed",
        )
        .await?;
    }
    let version = world.tlc.view().await?.charter_version;
    expect("the version of the Top Level Cell's rules", &version, &2)?;
    let step = Step {
        step: "guard_kept",
        told: format!(
            "The new rules and the upgrade both passed in the cell, and went to the stakeholders. Three of the five \
             object to the rules: \"{BLOCK_REASON}\" Only two vote on the upgrade, which is too few. Both changes \
             fail, and the oversight stays in place."
        ),
        outcome: Some("lapsed".to_owned()),
        ..Step::default()
    };
    narrator.tell_in(&world.shg, step).await
}

async fn expect_not_executable(
    world: &Partnership<'_>,
    attempt: &Proposal<'_>,
    what: &str,
    reason: &str,
) -> StoryResult<()> {
    let proposal = attempt.id;
    let executed = world
        .tlc
        .call(world.host.purse(), ExecuteMsg::Execute { proposal })
        .await;
    expect_refused(what, executed, reason)
}
