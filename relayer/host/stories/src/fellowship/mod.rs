//! The `fellowship` story: twelve groups without leaders. Every role has a term, and the groups share a circle that has
//! no power over them.

mod all_groups;
mod circle;
mod collective;
mod committee;
mod founding;
mod participants;
mod roles;
mod sharing_round;

use crate::error::StoryResult;
use crate::host::Host;
use crate::narration::narrator::Narrator;
use crate::narration::step::Reporter;
use crate::story::Story;
use participants::Fellowship;

/// The `fellowship` story.
pub static STORY: Story = Story {
    name: "fellowship",
    // Two people in each of 13 groups, plus the accounts of 16 groups.
    accounts: 42,
    coins: participants::CIRCLE_TREASURY,
    play: |host, reporter| Box::pin(play(host, reporter)),
    chapter,
    highlights: &["acclaimed", "shared", "collective_founded", "dissolved"],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "groups_founded" | "circle_founded" | "joined" => "Twelve groups form a regional circle",
        "nominated" | "took_a_turn" | "acclaimed" | "next_turn" => "Members take turns in roles",
        "representatives_appointed" | "own_matter" | "not_theirs" => {
            "What representatives can and can't decide"
        }
        "committee_founded" | "committee_paid" => "A temporary committee",
        "shared" | "spoke_once" | "read" => "Everyone speaks once",
        "table_full" | "collective_founded" | "collective_joined" => "The circle is full",
        _ => "The committee closes",
    }
}

/// Plays the story, and reports each step. Fails at the first unexpected value.
pub async fn play(host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
    let narrator = Narrator::begin(host, reporter).await?;
    let world = Fellowship::create(host).await?;
    founding::report_groups(&narrator, &world).await?;
    founding::join_circle(&narrator, &world).await?;
    let turns_end = roles::nominate_and_rotate(&narrator, &world).await?;
    roles::acclaim_facilitators(&narrator, &world).await?;
    circle::appoint_representatives(&narrator, &world).await?;
    circle::pay_for_flyers(&narrator, &world).await?;
    circle::exceed_spending_limit(&narrator, &world).await?;
    let (committee, sunset) = committee::create(&narrator, &world).await?;
    committee::pay_band(&narrator, &world, &committee).await?;
    sharing_round::hold_round(&narrator, &world).await?;
    collective::refuse_thirteenth_group(&narrator, &world).await?;
    collective::create_parent(&narrator, &world).await?;
    roles::next_turn(&narrator, &world, turns_end).await?;
    committee::dissolve(&narrator, &world, &committee, sunset).await?;
    founding::report_balances(&narrator, &world).await
}
