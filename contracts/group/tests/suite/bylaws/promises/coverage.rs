//! A search proves nothing about a message that is always refused, so the long run must see every kind succeed.

use std::fmt::Debug;

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_presets::Preset;
use folkmoot_rules::Status;

use super::arena::Arena;
use super::cooperative::Defence;
use super::{
    board, cooperative, delegates, directors, federation_room, first_partner, founder, meetings,
    minority, moves, play_attacks, room, succession, theft,
};
use crate::world::Tale;

/// The kinds that can't succeed during an attack, each with the reason.
const NEVER: &[(&str, &str)] = &[
    (
        "ExecuteMsg::InviteFounders",
        "only a founder sends it, before there are members to attack",
    ),
    (
        "ExecuteMsg::SetBylaws",
        "only a founder sends it, before there are members to attack",
    ),
    (
        "ExecuteMsg::SetUp",
        "only a founder sends it, before there are members to attack",
    ),
    (
        "ExecuteMsg::CorrectVerdict",
        "only a proxy sends it, and the proxy has its own search",
    ),
];

#[test]
#[ignore = "takes minutes: run `.ci/full promises`"]
fn no_promise_breaks_in_a_long_search_in_which_every_kind_of_move_succeeds() {
    let mut reached = Tale::new();
    for defence in [Defence::Majority, Defence::TwoThirds, Defence::Veto] {
        reached.extend(play_attacks(
            cooperative::presets(),
            100,
            cooperative::against(defence),
        ));
    }
    reached.extend(play_attacks(Preset::all(), 100, minority::attack));
    reached.extend(play_attacks(board::presets(), 100, board::attack));
    reached.extend(play_attacks(delegates::presets(), 100, delegates::attack));
    reached.extend(play_attacks(room::presets(), 100, room::attack));
    reached.extend(play_attacks(
        federation_room::presets(),
        100,
        federation_room::attack,
    ));
    for attack in [directors::few_directors, directors::outgoing_board] {
        reached.extend(play_attacks(directors::presets(), 25, attack));
    }
    reached.extend(play_attacks(
        first_partner::presets(),
        100,
        first_partner::attack,
    ));
    for attack in [
        meetings::attack,
        founder::attack,
        theft::stolen_code,
        theft::stolen_wallet,
        theft::hostile_majority,
    ] {
        reached.extend(play_attacks(theft::presets(), 100, attack));
    }

    let is_excused = |kind: &String| NEVER.iter().any(|(listed, _)| listed == kind);
    let missing: Vec<_> = moves::kinds()
        .filter(|kind| !reached.contains_key(kind) && !is_excused(kind))
        .collect();
    assert!(missing.is_empty(), "never succeeded: {missing:#?}");
    for (kind, reason) in NEVER {
        assert!(
            !reached.contains_key(*kind),
            "{kind} succeeded, although {reason}"
        );
    }
}

#[test]
#[ignore = "takes minutes: run `.ci/full promises`"]
fn a_long_search_finds_no_honest_dead_end() {
    for property in [
        succession::elections_ignore_powers,
        succession::voters_succeed,
    ] {
        play_attacks(succession::presets(), 50, property);
    }
}

fn variant(value: &impl Debug) -> String {
    let text = format!("{value:?}");
    text.chars().take_while(char::is_ascii_alphabetic).collect()
}

impl Arena {
    /// Returns what happened after the setup, including each message that any group accepted and each action that it executed.
    pub(super) fn finish(&self) -> Tale<String> {
        let world = &self.coop.world;
        for (group, json) in world.take_accepted() {
            let msg: ExecuteMsg = serde_json::from_slice(&json).unwrap();
            self.note(&format!("ExecuteMsg::{}", variant(&msg)));
            let ExecuteMsg::Execute { proposal } = msg else {
                continue;
            };
            let proposal = world
                .group_at("Any group", group.as_str())
                .proposal(proposal);
            if proposal.status() == Status::Executed {
                for action in proposal.content().actions {
                    self.note(&format!("Action::{}", variant(&action)));
                }
            }
        }
        self.tale.take()
    }
}
