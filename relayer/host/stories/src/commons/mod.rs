//! The `commons` story: five cooperatives with different voting rules share resources and help each other. It needs a
//! host with a real relayer.

mod agreements;
mod bookings;
mod participants;

use folkmoot_commons::{Caller, Role};

use self::participants::Network;
pub(crate) use self::participants::welcome;
use crate::error::{StoryResult, expect};
use crate::host::Host;
use crate::narration::step::{Reporter, Step};
use crate::story::Story;

/// The `commons` story.
pub static STORY: Story = Story {
    name: "commons",
    accounts: 21,
    coins: 5 * participants::TREASURY,
    play: |host, reporter| Box::pin(play(host, reporter)),
    chapter,
    highlights: &[
        "registered",
        "exchange_settled",
        "aid_fulfilled",
        "invested",
    ],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "founded" | "registered" | "delegated" => "Five cooperatives form a network",
        "offered" | "booked" | "cost_shared" => "Finding and booking shared resources",
        "exchange_waits" | "exchange_approved" | "exchange_settled" => {
            "An exchange that both sides must approve"
        }
        "aid_fulfilled" | "invested" => "Helping out and investing together",
        _ => "The network's totals",
    }
}

/// Plays the story, and reports each step.
///
/// # Errors
/// Fails at the first unexpected value.
pub async fn play(host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
    let world = Network::create(host, reporter).await?;
    world.delegate().await?;
    let [van, press] = bookings::offer_resources(&world).await?;
    bookings::book_van(&world, van).await?;
    agreements::exchange(&world, press).await?;
    agreements::give_aid(&world).await?;
    agreements::invest(&world).await?;
    // The server signs its log once a minute, and the story finishes sooner than that.
    world.hub.settle().await?;
    let report = world
        .hub
        .report(&Caller {
            wallet: "the story".to_owned(),
            actor: None,
            roles: [Role::Auditor].into(),
        })
        .await?;
    let totals = [
        report.cooperatives,
        report.governance_models.len() as u64,
        report.members,
        report.decisions,
        report.intercooperative_events,
        report.bookings,
    ];
    expect("the totals", &totals, &[5, 5, 160, 26, 84, 10])?;
    let [cooperatives, models, members, decisions, events, bookings] = totals;
    let step = Step {
        step: "done",
        told: format!(
            "The network's records show {cooperatives} cooperatives with {models} ways of deciding and {members} \
             members. They logged {events} events between cooperatives, backed by {decisions} decisions, and made \
             {bookings} bookings."
        ),
        sums: [
            "cooperatives",
            "models",
            "members",
            "decisions",
            "events",
            "bookings",
        ]
        .into_iter()
        .zip(totals)
        .collect(),
        ..Step::default()
    };
    world.narrator.tell_in(&world.group, step).await
}
