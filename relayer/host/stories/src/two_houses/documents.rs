//! The stakeholders adopt a purpose and requirements. The cell's answer to them, its Cell State, takes effect only when
//! the stakeholders ratify it by consensus minus one.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::msg::{DocumentView, ObjectionState, QueryMsg};
use folkmoot_rules::{Choice, HouseWord, Status};
use sha2::{Digest, Sha256};

use super::participants::Partnership;
use crate::client::group::Group;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult, expect};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Percent, Step};
use crate::people::Person;

/// The title of the first Cell State.
const FIRST: &str = "Cell State of 2026";
/// The title of the revised Cell State.
const SECOND: &str = "Cell State of 2026, with open accounts";
/// Karl's reason for blocking the first Cell State. The revision addresses it.
const KARL: &str = "It does not say who keeps the accounts.";
/// Lea's reason for blocking both.
const LEA: &str = "It does not say what becomes of a stake.";

fn document(kind: DocumentKind, title: &str, answers: Vec<Answer>) -> Action {
    Action::AdoptDocument(Box::new(DocumentSpec {
        kind,
        title: title.to_owned(),
        uri: "https://example.org/partnership".to_owned(),
        sha256: HexBinary::from(Sha256::digest(title).as_slice()),
        answers,
    }))
}

async fn expect_adopted(group: &Group<'_>, kind: DocumentKind, title: &str) -> StoryResult<()> {
    let query = QueryMsg::Document {
        kind,
        version: None,
    };
    let found: DocumentView = group.query(&query).await?;
    let what = format!("the document of {}", group.name);
    expect(
        what,
        &(found.title.as_str(), found.sha256.as_slice()),
        &(title, Sha256::digest(title).as_slice()),
    )
}

/// The stakeholders adopt their purpose and requirements.
pub(super) async fn adopt_purpose(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let (purpose, requirements) = ("A neighbourhood that feeds itself", "Requirements of 2026");
    let adopt = vec![
        document(DocumentKind::Purpose, purpose, vec![]),
        document(DocumentKind::Requirements, requirements, vec![]),
    ];
    let title = "Adopt our purpose and requirements";
    world
        .shg
        .pass_and_execute(&world.stakeholders(), title, adopt)
        .await?;
    expect_adopted(&world.shg, DocumentKind::Purpose, purpose).await?;
    expect_adopted(&world.shg, DocumentKind::Requirements, requirements).await?;
    let step = Step {
        step: "documents_adopted",
        told: format!(
            "The stakeholders adopt the project's purpose, \"{purpose}\", and a list of requirements. Folkmoot keeps \
             a fingerprint of each document, so that any later edit can be detected."
        ),
        ..Step::default()
    };
    narrator.tell_in(&world.shg, step).await
}

/// A Cell State fails with two blocks, and its revision passes with one.
pub(super) async fn ratify_cell_state(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let state = approve_cell_state(world, FIRST, vec![answer("1", "working hours")]).await?;
    narrator.count_from(state.view().await?.opened_at);
    let step = Step {
        step: "cell_state_proposed",
        told: "The Top Level Cell agrees on a plan, called its Cell State, which says how it will meet the \
               requirements. Folkmoot sends the plan to the stakeholders, because it needs their approval."
            .to_owned(),
        proposal: Some(state.id),
        outcome: Some(state.view().await?.status.as_str().to_owned()),
        ..Step::default()
    };
    narrator.tell_in(&world.tlc, step).await?;
    two_block(narrator, world, &state).await?;
    one_blocks(narrator, world).await
}

async fn two_block(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
    state: &Proposal<'_>,
) -> StoryResult<()> {
    let (yes, against) = world.stakeholders.split_at(3);
    let blocks: Vec<_> = against.iter().zip([KARL, LEA]).collect();
    let mirror = vote_and_resolve(world, state, yes, &blocks).await?;
    state.expect_status(Status::Lapsed).await?;
    expect(
        "the stakeholders' decision",
        &state.house_verdict().await?,
        &Some(HouseWord::No),
    )?;
    let step = Step {
        step: "not_ratified",
        told: format!(
            "Three of the five stakeholders vote yes, and two object. Karl says: \"{KARL}\" Lea says: \"{LEA}\" \
             After 4 days of discussion, both still object. Their rules can override one objection but not two, so \
             the plan fails."
        ),
        outcome: Some("lapsed".to_owned()),
        ..ratification(narrator, &mirror).await?
    };
    narrator.tell(step)
}

async fn one_blocks(narrator: &Narrator<'_>, world: &Partnership<'_>) -> StoryResult<()> {
    let answers = vec![
        answer("1", "working hours"),
        answer("2", "accounts open to all"),
    ];
    let state = approve_cell_state(world, SECOND, answers).await?;
    let (yes, against) = world.stakeholders.split_at(4);
    let blocks: Vec<_> = against.iter().zip([LEA]).collect();
    let mirror = vote_and_resolve(world, &state, yes, &blocks).await?;
    state.expect_status(Status::Executed).await?;
    let said_yes = matches!(state.house_verdict().await?, Some(HouseWord::Yes { .. }));
    expect("whether the stakeholders ratified it", &said_yes, &true)?;
    expect_adopted(&world.tlc, DocumentKind::CellState, SECOND).await?;
    let step = Step {
        step: "ratified",
        told: format!(
            "The cell revises its plan to answer Karl: the accounts will be open to everyone. Four of the five \
             vote yes, and Lea objects again: \"{LEA}\" She still objects after 4 days of discussion, but one \
             objection is not enough. The plan is approved and takes effect."
        ),
        ..ratification(narrator, &mirror).await?
    };
    narrator.tell(step)
}

fn answer(requirement: &str, agreement: &str) -> Answer {
    Answer {
        requirement: requirement.to_owned(),
        agreement: agreement.to_owned(),
    }
}

/// The cell approves a Cell State, which then waits for the stakeholders.
async fn approve_cell_state<'h>(
    world: &Partnership<'h>,
    title: &str,
    answers: Vec<Answer>,
) -> StoryResult<Proposal<'h>> {
    let adopt = vec![document(DocumentKind::CellState, title, answers)];
    let (state, _) = world.tlc.approve(&world.cell(), title, adopt).await?;
    let status = state.view().await?.status;
    expect("the Cell State", &status.as_str(), &"referred")?;
    Ok(state)
}

/// Every stakeholder votes yes or blocks. The resolving period starts at once, and ends with no block withdrawn.
async fn vote_and_resolve<'h>(
    world: &Partnership<'h>,
    state: &Proposal<'_>,
    yes: &[Person],
    blocks: &[(&Person, &str)],
) -> StoryResult<Proposal<'h>> {
    let mirror = world.shg.ratification_of(state).await?;
    let yes: Vec<_> = yes.iter().map(|holder| (holder, Choice::Yes)).collect();
    mirror.vote(&yes).await?;
    mirror.block(blocks).await?;
    world
        .host
        .settle()
        .await
        .context("starting the discussion of objections")?;
    let status = mirror.view().await?.status;
    expect("the ratification", &status.as_str(), &"resolving")?;
    advance_to(world.host, mirror.deadline().await?).await?;
    world
        .host
        .settle()
        .await
        .context("passing on the stakeholders' decision")?;
    let raised = |(_, reason): &(&Person, &str)| ((*reason).to_owned(), ObjectionState::Raised);
    let raised: Vec<_> = blocks.iter().map(raised).collect();
    expect("the objections", &mirror.objections().await?, &raised)?;
    Ok(mirror)
}

/// Returns a step with the stakeholders' tally.
async fn ratification(narrator: &Narrator<'_>, mirror: &Proposal<'_>) -> StoryResult<Step> {
    let view = mirror.view().await?;
    let seats = view.tally.seats;
    Ok(Step {
        share_percent: Some(Percent::of(seats.yes, view.electorate.seats.into())),
        no: None,
        blocks: u64::try_from(seats.block).ok(),
        outcome: Some(view.outcome.as_str().to_owned()),
        ..narrator.tally_step(mirror, &view).await?
    })
}
