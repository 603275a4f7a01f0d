//! The `joint-venture` story: two clubs form a committee, decide together, and pay for a barbecue exactly once.

mod actions;
mod deciding;
mod founding;
pub(crate) mod participants;
mod paying;
mod summary;

use self::participants::{BUDDIES_TREASURY, OEM_TREASURY, Venture};
use crate::charters::Terms;
use crate::error::StoryResult;
use crate::host::Host;
use crate::narration::narrator::Narrator;
use crate::narration::step::Reporter;
use crate::story::Story;
use deciding::{buddies_decide, fan_out, oem_decides, oem_votes, open_proposal, roll_up};
use founding::{join_committee, report_clubs, report_committee};
use paying::{pay_caterer, report_balances, try_paying_twice};

/// The `joint-venture` story.
pub static STORY: Story = Story {
    name: "joint-venture",
    // Twenty OEM members, Joe, and the accounts of three groups.
    accounts: 24,
    coins: OEM_TREASURY + BUDDIES_TREASURY,
    play: |host, reporter| Box::pin(play(host, reporter)),
    chapter,
    highlights: &["rolled_up", "paid"],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "group_founded" | "joint_group_founded" => "Two clubs plan a barbecue",
        "decided_to_join" => "Each club votes to join and contribute",
        "proposed" | "fanned_out" => "A proposal for both clubs",
        "voted" | "decided" | "rolled_up" => "Each club votes under its own rules",
        "paid" | "paid_once" => "The committee pays the caterer",
        _ => "Final balances",
    }
}

/// Plays the story, and reports each step. Fails at the first unexpected value.
pub async fn play(host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
    let narrator = Narrator::begin(host, reporter).await?;
    let terms = Terms {
        names_caterer: true,
        ..Terms::standard(&host.setting().denom)
    };
    let venture = Venture::create(host, terms).await?;
    report_clubs(&narrator, &venture).await?;
    report_committee(&narrator, &venture).await?;
    join_committee(&narrator, &venture).await?;
    let joint = open_proposal(&narrator, &venture).await?;
    let [in_oem, in_buddies] = fan_out(&narrator, &venture, &joint).await?;
    buddies_decide(&narrator, &venture, &in_buddies).await?;
    roll_up(&narrator, &joint, &in_buddies).await?;
    oem_votes(&narrator, &venture, &in_oem).await?;
    oem_decides(&narrator, &venture, &in_oem).await?;
    roll_up(&narrator, &joint, &in_oem).await?;
    pay_caterer(&narrator, &venture, &joint).await?;
    try_paying_twice(&narrator, &venture, &joint).await?;
    report_balances(&narrator, &venture).await
}
