//! The `election` story: a co-op elects its board in secret, and then makes a joint decision by secret ballots.

mod board;
mod coop;
mod joint;
mod visitors;

use self::coop::Coop;
pub(crate) use self::visitors::OpenElection;
use crate::error::StoryResult;
use crate::host::Host;
use crate::narration::narrator::Narrator;
use crate::narration::step::Reporter;
use crate::story::Story;

/// The `election` story.
pub static STORY: Story = Story {
    name: "election",
    // Two members and three groups have accounts. The sixth share pays for deploying the ballot box.
    accounts: 6,
    coins: joint::PRICE,
    play: |host, reporter| Box::pin(play(host, reporter)),
    chapter,
    highlights: &["elected", "rolled_up", "done"],
};

const GROCERS: [&str; 12] = [
    "Ada", "Ben", "Cleo", "Dev", "Elif", "Femi", "Greta", "Hugo", "Ines", "Jon", "Kiri", "Luis",
];
const BAKERS: [&str; 7] = ["Mara", "Nils", "Omar", "Pia", "Quinn", "Rosa", "Sven"];

fn chapter(step: &str) -> &'static str {
    match step {
        "bylaws_adopted" | "key_ready" => "Two co-ops prepare for secret ballots (experimental)",
        "election_called" | "candidates_stood" | "voted" => "Seven candidates for three places",
        "counted" | "elected" | "verified" => "The count, with one teller away",
        _ => "A joint decision by secret ballots",
    }
}

/// Plays the story, and reports each step. Fails at the first unexpected value.
pub async fn play(host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
    let narrator = Narrator::begin(host, reporter).await?;
    let mut grocery = Coop::create(&narrator, "Riverside Grocery", &GROCERS, 5).await?;
    let mut bakery = Coop::create(&narrator, "Hilltop Bakery", &BAKERS, 3).await?;
    board::elect(&narrator, &mut grocery).await?;
    joint::decide(&narrator, &mut grocery, &mut bakery).await
}
