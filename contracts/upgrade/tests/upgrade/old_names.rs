//! The field names of release 26a1be1 are accepted by serde, which reads charter files, and by the contract.

use std::fmt::Debug;

use folkmoot_api::charter::{Admission, Refer};
use folkmoot_api::msg::{ContentView, ExecuteMsg, TextView};
use folkmoot_rules::{Content, Rule, TextRef, content_hash};
use folkmoot_upgrade::old_content_hash;
use folkmoot_wire::Decode;
use serde::de::DeserializeOwned;

use crate::recording::recordings;

/// Each `<old|new>` in the template must mean the same under both names.
#[track_caller]
fn assert_same<T: Decode + DeserializeOwned + PartialEq + Debug>(template: &str) {
    let [old, new] = [0, 1].map(|side| {
        let parts = template.split(['<', '>']);
        parts
            .map(|part| part.split('|').nth(side).unwrap_or(part))
            .collect::<String>()
    });
    assert_ne!(old, new);
    let expected: T = serde_json::from_str(&new).unwrap();
    assert_eq!(serde_json::from_str::<T>(&old).unwrap(), expected);
    assert_eq!(
        folkmoot_wire::from_json::<T>(old.as_bytes()).unwrap(),
        expected
    );
}

#[test]
fn charters_accept_the_old_names() {
    assert_same::<Rule>(
        r#"{"consent": {"<blocks_allowed|max_objections>": 1, "<stand_asides_allowed|max_stand_asides>": 2,
            "silence": {"<at_least|min_ballots>": 3}, "<least_seats|min_seats>": 4, "abstain": true,
            "<least_yes|min_yes>": {"numerator": 1, "denominator": 2}}}"#,
    );
    assert_same::<Refer>(
        r#"{"house": "wasm1house", "mode": "ratify", "window": 60, "<least_blocks|min_height_delta>": 5}"#,
    );
    assert_same::<Admission>(r#"{"<longest_lead|max_lead_time>": 60}"#);
}

#[test]
fn messages_between_groups_accept_the_old_names() {
    assert_same::<ExecuteMsg>(
        r#"{"link": {"sender": "below", "<figure|period>": 60, "members": 3}}"#,
    );
    assert_same::<ExecuteMsg>(
        r#"{"take_notice": {"proposal": 1, "version": 1, "title": "Terms", "content_hash": "00",
            "mode": "optimistic", "until": 60, "<least_blocks|min_height_delta>": 5}}"#,
    );
}

#[test]
fn the_content_hashes_of_26a1be1_can_be_checked() {
    let mut renamed = 0;
    for recording in recordings("26a1be1") {
        // Each proposal's view is followed by its content. A mirror has the hash of its original, and no content.
        for pair in recording.before.answers.windows(2) {
            let view = &pair[0].answer;
            if pair[1].query["content"].is_null() || view["origin"]["own"].is_null() {
                continue;
            }
            let stored: ContentView = serde_json::from_value(pair[1].answer.clone()).unwrap();
            let content = Content {
                version: serde_json::from_value(view["version"].clone()).unwrap(),
                title: view["title"].as_str().unwrap(),
                text: match &stored.text {
                    TextView::None {} => TextRef::Text(""),
                    TextView::Stored { text } => TextRef::Text(text),
                    TextView::Carried { sha256 } | TextView::Linked { sha256, .. } => {
                        TextRef::Sha256(sha256.to_array().unwrap())
                    }
                },
                actions: &stored.actions,
            };
            let old = old_content_hash(&content).unwrap();
            assert_eq!(
                cosmwasm_std::HexBinary::from(old).to_hex(),
                view["content_hash"]
            );
            renamed += usize::from(content_hash(&content).unwrap() != old);
        }
    }
    assert!(renamed > 0, "no recorded proposal contains a renamed field");
}
