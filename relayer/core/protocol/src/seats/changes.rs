//! Works out from a group's events which seats may have changed.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use folkmoot_api::events::Attention;
use folkmoot_api::msg::SeatId;
use serde::{Deserialize, Serialize};

/// Events that can change seats without naming them.
const AFFECT_ALL_SEATS: [&str; 3] = ["group_founded", "charter_amended", "cycle_opened"];
/// The causes of `attention_needed` whose subject is a seat.
const ABOUT_A_SEAT: [Attention; 7] = [
    Attention::WalletDropping,
    Attention::PayOutChanging,
    Attention::WeightRising,
    Attention::SeatGone,
    Attention::WalletOffered,
    Attention::RecoveryPlanChanging,
    Attention::SeatRecovering,
];

static KNOWN_EVENTS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let events = folkmoot_api::events::all().into_iter();
    events.map(|(name, _)| name).collect()
});

/// The seats that must be read again. New seats need not be listed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatChanges {
    /// Whether any seat may have changed.
    pub all: bool,
    /// It may include numbers that no seat has.
    pub named: BTreeSet<SeatId>,
}

impl SeatChanges {
    /// Adds what a contract's event may have changed. An event that this release doesn't know may have changed anything.
    pub fn add_event<'a>(&mut self, kind: &str, attribute: impl Fn(&str) -> Option<&'a str>) {
        self.all |= AFFECT_ALL_SEATS.contains(&kind) || !KNOWN_EVENTS.contains(kind);
        let what = attribute("what");
        let is_about_a_seat = ABOUT_A_SEAT.iter().any(|one| Some(one.as_str()) == what);
        let key = if is_about_a_seat { "subject" } else { "seat" };
        let seat = attribute(key).and_then(|number| number.parse::<SeatId>().ok());
        self.named.extend(seat);
    }

    /// Adds the changes of other events.
    pub fn merge(&mut self, other: Self) {
        self.all |= other.all;
        self.named.extend(other.named);
    }
}
