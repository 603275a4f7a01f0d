//! The `two-houses` story: stakeholders set the purpose and can veto decisions that go against it. The workers decide
//! what to do, and the stakeholders can't make them do anything.

mod budget;
mod cells;
mod documents;
mod founding;
mod leaving;
mod participants;
mod refusals;
mod removing_oversight;
mod veto;

use crate::error::StoryResult;
use crate::host::Host;
use crate::narration::narrator::Narrator;
use crate::narration::step::Reporter;
use crate::story::Story;
use participants::{Partnership, STAKE};

/// The `two-houses` story.
pub static STORY: Story = Story {
    name: "two-houses",
    // Five stakeholders, five workers, Mia, and the accounts of six groups.
    accounts: 17,
    coins: 5 * STAKE,
    play: |host, reporter| Box::pin(play(host, reporter)),
    chapter,
    highlights: &["ratified", "paid", "vetoed", "exit_completed"],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "group_founded" | "linked" | "charter_amended" => {
            "A community project and the people who fund it"
        }
        "documents_adopted" | "cell_state_proposed" | "not_ratified" | "ratified" => {
            "Agreeing on a purpose and a plan"
        }
        "staked" | "cycle_opened" => "The stakeholders put in money",
        "never_forced" | "silence_pays_nothing" => "What Folkmoot refuses to do",
        "budget_noticed" | "concern_raised" | "concern_answered" | "nobody_spoke"
        | "not_stopped" | "held_back" | "paid" => "The stakeholders review a budget",
        "guard_attacked" | "guard_kept" => "The workers can't remove their own oversight",
        "veto_opened" | "vetoed" => "The stakeholders veto a budget",
        "left" | "exit_completed" => "A stakeholder leaves",
        "cell_proposed" | "cell_founded" | "moved" => "A new team, and a change of team",
        _ => "Final balances",
    }
}

/// Plays the story, and reports each step. Fails at the first unexpected value.
pub async fn play(host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
    let narrator = Narrator::begin(host, reporter).await?;
    let world = Partnership::create(host).await?;
    founding::report_groups(&narrator, &world).await?;
    founding::link_groups(&narrator, &world).await?;
    founding::establish_oversight(&narrator, &world).await?;
    documents::adopt_purpose(&narrator, &world).await?;
    documents::ratify_cell_state(&narrator, &world).await?;
    let cycle_ends = founding::stake_and_open_cycle(&narrator, &world).await?;
    refusals::try_forcing(&narrator, &world).await?;
    refusals::try_paying_by_silence(&narrator, &world).await?;

    let budget = budget::approve(&narrator, &world).await?;
    let silent = budget::open_ignored_budget(&world).await?;
    let attempts = removing_oversight::propose(&narrator, &world).await?;
    budget::raise_concern(&narrator, &world, &budget).await?;
    let veto = veto::propose_by_two(&world, &budget).await?;
    budget::silence_is_no_consent(&narrator, &world, &silent).await?;
    veto::expect_failure(&narrator, &world, &budget, &veto).await?;
    removing_oversight::refer(&world, &attempts).await?;
    budget::still_waits(&narrator, &world, &budget).await?;
    removing_oversight::vote(&world, &attempts).await?;
    budget::pay(&narrator, &world, &budget).await?;
    removing_oversight::expect_lapsed(&narrator, &world, &attempts).await?;

    veto::veto_budget(&narrator, &world).await?;
    let leaver = leaving::leave(&narrator, &world).await?;
    cells::create_cell(&narrator, &world).await?;
    cells::move_contributor(&narrator, &world).await?;
    leaving::pay_share(&narrator, &world, leaver, cycle_ends).await?;
    founding::report_balances(&narrator, &world).await
}
