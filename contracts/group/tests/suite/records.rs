//! The exact bytes of stored records. Groups keep their records for years, so later code must read what this code
//! writes.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cosmwasm_std::Order;
use folkmoot_group::msg::{ExecuteMsg, Resolution, SeatSpec, Standing};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, Seconds};

use crate::world::{Group, World, actions, charter, spec};

const DAY: Seconds = Seconds::days(1);

/// Builds two groups that contain most kinds of seats, links, proposals and ballots.
fn story() -> [Group; 2] {
    let world = World::new();
    let [ann, ben, cleo, dan, phone, tablet] =
        ["Ann", "Ben", "Cleo", "Dan", "Ann's phone", "Ann's tablet"].map(|name| world.cosmos(name));
    let eve = world.ethereum("Eve");
    let by_consent = charter()
        .decides(Rule::consensus(), DAY.saturating_add(DAY))
        .with(|charter| {
            let folkmoot_group::charter::Stage::Decide(round) =
                &mut charter.procedures[0].stages[0]
            else {
                panic!("a path begins with its deciding round");
            };
            round.resolving = Some(Resolving {
                period: DAY,
                fallback: Fallback::Rule {
                    rule: Rule::majority(),
                    period: DAY,
                },
            });
        });
    let town = world
        .group("Town")
        .seats([ann.seat_with(&[&phone]), ben.seat(), cleo.seat()])
        .seats([dan.seat_as(Standing::Observer), eve.seat()])
        .charter(&by_consent)
        .found();
    let farm = world.group("Farm").people([&dan]).found();
    let shop = SeatSpec {
        holder: Holder::Contract {
            address: world.puppet("a shop").into_string(),
        },
        ..ben.seat_weighing(3)
    };
    let weekly = charter().decides(Rule::majority_of_all(), Seconds::days(7));
    let union = world
        .group("Union")
        .group_seat(&town, Seconds::days(3))
        .group_seat(&farm, Seconds::days(3))
        .seats([shop, cleo.seat()])
        .charter(&weekly.upstream(Rule::majority_of_all(), Seconds::days(7)))
        .found();
    town.receives(100);
    let everybody = [&ann, &ben, &cleo, &eve];
    let join = vec![actions::join(&union, Seconds::days(3))];
    town.decides(&everybody, "Join the union", join);

    let wallet = tablet.wallet();
    ann.sends(&town, &ExecuteMsg::AddWallet { wallet }).ok();
    let wallet = phone.wallet();
    ann.sends(&town, &ExecuteMsg::DropWallet { wallet }).ok();
    dan.sends(&town, &ExecuteMsg::Leave {}).ok();

    let joint = cleo.proposes(&union, "One market", vec![]);
    joint.fan_out().ok();
    let mirror = town.mirror_of(&joint);
    for person in everybody {
        person.votes(&mirror, Choice::Yes);
    }
    world.advance_to(mirror.deadline());
    mirror.roll_up().ok();

    let bread = vec![actions::spend(&world.account("a baker"), 10)];
    let blocked = ann.proposes(&town, "Bread", bread.clone());
    ben.votes(&blocked, Choice::Yes);
    cleo.blocks(&blocked, "no flour");
    world.advance_to(blocked.deadline());
    ann.amends(&blocked, spec("Rye bread", bread)).ok();
    ben.votes(&blocked, Choice::Yes);
    cleo.blocks(&blocked, "no rye");
    world.advance_to(blocked.deadline() + DAY.0);
    ann.votes(&blocked, Choice::Yes);
    let withdrawn = ben.proposes(&town, "Butter", vec![]);
    ben.votes(&withdrawn, Choice::Yes);
    cleo.blocks(&withdrawn, "no milk");
    world.advance_to(withdrawn.deadline());
    cleo.resolves(&withdrawn, Resolution::Withdrawn).ok();
    [town, union]
}

/// Returns a group's records, one per line: the key, then the value in hex.
fn records(group: &Group) -> String {
    let mut lines = String::new();
    group.world().app(|app| {
        let store = app.contract_storage(&group.address);
        for (key, value) in store.range(None, None, Order::Ascending) {
            writeln!(lines, "{} {}", key.escape_ascii(), hex::encode(value)).unwrap();
        }
    });
    lines
}

/// If a record's encoding changes, existing groups' records would be misread. Append new fields at the end, and mark
/// them with their version, as in `#[wire(since = 3)]`.
#[test]
fn the_encoding_of_stored_records_is_unchanged() {
    let found: String = story().iter().map(records).collect();
    let kept = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/records.txt");
    let before = fs::read_to_string(&kept).unwrap_or_default();
    if let Some(line) = before.lines().zip(found.lines()).find(|(a, b)| a != b) {
        println!("first difference:\n{}\n{}", line.0, line.1);
    }
    if before != found {
        let now = Path::new(env!("CARGO_TARGET_TMPDIR")).join("records.txt");
        fs::write(&now, found).unwrap();
        panic!("see diff {} {}", kept.display(), now.display());
    }
}
