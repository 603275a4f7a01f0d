//! Five cooperatives, each deciding in its own way, share, exchange and help. It needs a host with a relayer.

mod cast;
mod dealing;
mod sharing;

use folkmoot_commons::{Caller, Role};

use self::cast::Network;
pub(crate) use self::cast::welcome;
use crate::error::{StoryResult, expect};
use crate::host::Host;
use crate::step::{Step, Teller};
use crate::tale::Tale;

/// The story as the demo tells it.
pub static TALE: Tale = Tale {
    name: "commons",
    accounts: 21,
    coins: 5 * cast::TREASURY,
    play: |host, teller| Box::pin(play(host, teller)),
    chapter,
    lasting: &[
        "registered",
        "exchange_settled",
        "aid_fulfilled",
        "invested",
    ],
};

fn chapter(step: &str) -> &'static str {
    match step {
        "founded" | "registered" | "delegated" => "Five cooperatives and their network",
        "offered" | "booked" | "cost_shared" => "Finding and booking",
        "exchange_waits" | "exchange_approved" | "exchange_settled" => {
            "An exchange, approved by both"
        }
        "aid_fulfilled" | "invested" => "Help, and something for all",
        _ => "What the log says",
    }
}

/// Plays it, and checks each figure.
///
/// # Errors
/// Something does not come out as it is written.
pub async fn play(host: &dyn Host, teller: &dyn Teller) -> StoryResult<()> {
    let told = Network::founded(host, teller).await?;
    told.delegating().await?;
    let [van, press] = sharing::offering(&told).await?;
    sharing::booking(&told, van).await?;
    dealing::exchanging(&told, press).await?;
    dealing::helping(&told).await?;
    dealing::investing(&told).await?;
    // a server signs its log each minute, and the story is told sooner
    told.hub.settle().await?;
    let report = told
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
            "From the log alone: {cooperatives} cooperatives with {models} ways to decide and {members} members; {events} events between \
             them, resting on {decisions} decisions; {bookings} bookings."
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
    told.narrator.tell_in(&told.group, step).await
}
