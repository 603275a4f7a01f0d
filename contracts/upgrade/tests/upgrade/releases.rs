//! Each release's groups give the same answers under the current contract, and end where the release's own test ended.

use std::collections::BTreeSet;

use crate::budgets;
use crate::chain::{Chain, target};
use crate::motions::is_intended;
use crate::recording::{Recording, recordings};

/// A mirror that opens after the upgrade gets 36 of these ventures' 40 days, where the release gave it 3.
fn is_longer_mirror(difference: &str) -> bool {
    difference.starts_with("ventures::money::")
        && difference.ends_with(".deadline was 1800259200 and is 1803110400")
}

fn assert_replays(release: &str, prepare: impl Fn(&mut Chain, &Recording)) {
    let mut differences = Vec::new();
    for recording in recordings(release) {
        let mut chain = Chain::load(&recording);
        prepare(&mut chain, &recording);
        let found = chain.replay(&recording).into_iter();
        let found = found.filter(|difference| !budgets::is_intended(&recording, difference));
        let found = found.filter(|difference| !is_longer_mirror(difference));
        differences.extend(found.filter(|difference| !is_intended(&recording, difference)));
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn groups_of_26a1be1_go_on_after_conversion() {
    assert_replays("26a1be1", |chain, recording| {
        for group in &recording.groups {
            assert!(chain.convert(group).unwrap());
            assert!(!chain.convert(group).unwrap(), "converted twice");
        }
    });
}

#[test]
fn groups_of_f30740b_go_on_without_conversion() {
    assert_replays("f30740b", |chain, recording| {
        for group in &recording.groups {
            let before = chain.records(group);
            assert!(!chain.convert(group).unwrap());
            assert_eq!(chain.records(group), before);
        }
    });
}

#[test]
fn groups_of_f30740b_go_on_after_migrate() {
    assert_replays("f30740b", |chain, recording| {
        for group in &recording.groups {
            let code = chain.code_of(group);
            chain.upgrade(group, code).unwrap();
        }
    });
}

/// As on a site, the current ballot box also takes over the released box's storage.
#[test]
fn groups_and_boxes_of_6a8c008_go_on_after_migrate() {
    assert_replays("6a8c008", |chain, recording| {
        for group in &recording.groups {
            chain.upgrade(group, chain.code_of(group)).unwrap();
        }
    });
}

#[test]
fn groups_and_boxes_of_bd93b99e_go_on_after_migrate() {
    assert_replays("bd93b99e", |chain, recording| {
        for group in &recording.groups {
            chain.upgrade(group, chain.code_of(group)).unwrap();
        }
    });
}

/// None of the differences that `assert_replays` allows applies to these releases.
#[test]
fn groups_and_boxes_since_80006bb4_go_on_after_migrate() {
    for recording in ["80006bb4", "d9e080df"].into_iter().flat_map(recordings) {
        let mut chain = Chain::load(&recording);
        for group in &recording.groups {
            chain.upgrade(group, chain.code_of(group)).unwrap();
        }
        let differences = chain.replay(&recording);
        assert!(differences.is_empty(), "{}", differences.join("\n"));
    }
}

#[test]
fn migrate_refuses_groups_of_26a1be1_and_changes_nothing() {
    for recording in recordings("26a1be1") {
        let mut chain = Chain::load(&recording);
        let code = chain.store_group_code(target());
        for group in &recording.groups {
            let before = (chain.code_of(group), chain.records(group));
            let error = chain.upgrade(group, code).unwrap_err().to_string();
            assert!(
                error.contains("group.convert_with_folkmoot_upgrade"),
                "{error}"
            );
            assert_eq!((chain.code_of(group), chain.records(group)), before);
        }
    }
}

/// Undoes the conversion of one table at a time.
#[test]
fn migrate_notices_any_table_that_was_not_converted() {
    let mut tried = BTreeSet::new();
    for recording in recordings("26a1be1") {
        let mut chain = Chain::load(&recording);
        let code = chain.store_group_code(target());
        for group in &recording.groups {
            let old = chain.records(group);
            chain.convert(group).unwrap();
            for (key, value) in old.iter().filter(|(_, value)| value[0] == 2) {
                if !tried.insert(table_of(key)) {
                    continue;
                }
                let converted = chain.0.contract_storage(group).get(key).unwrap();
                chain.0.contract_storage_mut(group).set(key, value);
                assert!(chain.upgrade(group, code).is_err(), "{}", table_of(key));
                chain.0.contract_storage_mut(group).set(key, &converted);
            }
            chain.upgrade(group, code).unwrap();
        }
    }
    assert_eq!(tried.len(), 35);
}

#[test]
fn a_damaged_record_stops_the_conversion_before_it_writes() {
    let recording = &recordings("26a1be1")[0];
    let group = &recording.groups[0];
    for (damaged, reason) in [
        (vec![2, 0xff], "byte"),
        (vec![1], "its version is 1, not 2"),
    ] {
        let mut chain = Chain::load(recording);
        chain.0.contract_storage_mut(group).set(b"t", &damaged);
        let before = chain.records(group);
        let error = chain.convert(group).unwrap_err().to_string();
        assert!(
            error.contains("record 74") && error.contains(reason),
            "{error}"
        );
        assert_eq!(chain.records(group), before);
    }
}

/// The three unset fields after `created_at` in a group's record, and the mark that `voters_wait` is set.
const START_OF_WAIT: [u8; 4] = [0, 0, 0, 1];

/// No query shows when a group was created or how many seats it holds. Some tests are therefore recorded twice: from their
/// first message, which lets the current contract write these records itself, and at their end.
#[test]
fn the_conversion_fills_in_what_the_current_contract_would_have_stored() {
    let all = recordings("26a1be1");
    let whole: Vec<_> = all
        .iter()
        .filter(|recording| recording.storage.is_empty())
        .collect();
    assert!(!whole.is_empty());
    for whole in whole {
        let mut native = Chain::load(whole);
        native.replay(whole);
        let name = whole.name.replace("@0", &format!("@{}", whole.steps.len()));
        let end = all.iter().find(|recording| recording.name == name).unwrap();
        let mut converted = Chain::load(end);
        for group in &end.groups {
            converted.convert(group).unwrap();
            for key in [b"i", b"t"] {
                let record = |chain: &Chain| chain.0.contract_storage(group).get(key).unwrap();
                let mut expected = record(&native);
                let found = record(&converted);
                // A new joint group keeps its wait for its voters until it first acts, and a converted one has none.
                let rest = expected.get(found.len()..).unwrap_or_default();
                if key == b"i" && rest.starts_with(&START_OF_WAIT) {
                    expected.truncate(found.len());
                }
                assert_eq!(found, expected, "{name}");
            }
        }
    }
}

#[test]
fn the_fixtures_fill_every_table() {
    let releases = [
        ("26a1be1", "ABCDHJLNOPQRSTUVWXZabcdefghiklmopqstuvwxy"),
        (
            "f30740b",
            "ABCDEFGHJKLNOPQRSTUVWXYZabcdefghijklmnopqstuvwxyz",
        ),
        // The tables that this release added are 1, 2, 3, I and M.
        ("6a8c008", "123CILMRSVXabchinpqstuyz"),
        // This release added the tables 0, 4 to 9, and those named by punctuation.
        ("bd93b99e", "!*+-0123456789=@BCGMRSYabcghiklmnpqrstuwyz"),
        // This release added the tables $%&();<>?[]^{|}~.
        (
            "80006bb4",
            "$%&()*-123456;<=>?@ABCDGILMQRSUVXY[]^abcdeghiklmnpqstuwyz{|}~",
        ),
        // This release added no table, but extended the records of ~.
        ("d9e080df", "%()2345<>?GRY^abcdghiklmpqstuwyz{~"),
    ];
    for (release, tables) in releases {
        let mut filled = BTreeSet::new();
        for recording in recordings(release) {
            let chain = Chain::load(&recording);
            let records = recording
                .groups
                .iter()
                .flat_map(|group| chain.records(group));
            filled.extend(records.map(|(key, _)| table_of(&key)));
        }
        assert_eq!(filled.into_iter().collect::<String>(), tables, "{release}");
    }
}

fn table_of(key: &[u8]) -> char {
    match key {
        [0, 1, table, ..] | [table, ..] => char::from(*table),
        [] => panic!("an empty key"),
    }
}
