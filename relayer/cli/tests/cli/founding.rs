//! Founding a group that needs several messages.

use std::fmt::Write;

use bech32::{Bech32, Hrp};

use super::harness::Net;

fn members(count: u32) -> String {
    let prefix = Hrp::parse("wasm").unwrap();
    (1..=count).fold("# our members\n\n".to_owned(), |mut list, number| {
        let bytes = [[7; 16].as_slice(), &number.to_be_bytes()].concat();
        let address = bech32::encode::<Bech32>(prefix, &bytes).unwrap();
        writeln!(list, "Member {number} = {address}").unwrap();
        list
    })
}

#[test]
fn an_interrupted_founding_of_a_large_group_resumes() {
    let net = Net::start();
    std::fs::write(net.folder.path().join("members.txt"), members(450)).unwrap();
    let create = [
        "group",
        "create",
        "--name",
        "OEM",
        "--members-file",
        "members.txt",
    ];
    let planned = net.json(0, &[create.as_slice(), &["--dry-run"]].concat());
    assert_eq!(planned["transactions"][0]["dry_run"], true);

    // Set the gas price so that the first transaction costs over half of the founder's balance.
    let gas = planned["transactions"][0]["cost"]["gas"].as_u64().unwrap();
    let price = (1_200_000_000_000 / gas).to_string();
    let error = net.error(0, &[create.as_slice(), &["--gas-price", &price]].concat());
    assert!(error.contains("can't pay"), "{error}");
    assert!(error.contains("folkmoot keys fund"), "{error}");
    let groups = net.json(0, &["group", "list"]);
    let begun = &groups["groups"][0];
    assert_eq!(
        (&begun["core_seats"], &begun["founded_at"]),
        (&200.into(), &().into())
    );
    assert_eq!(begun["address"], planned["address"]);
    let listed = net.text(0, &["group", "list"]);
    assert!(listed.contains("setup incomplete"), "{listed}");

    let created = net.json(0, &create);
    assert_eq!(
        (&created["resumed"], &created["seats"]),
        (&true.into(), &450.into())
    );
    assert_eq!(created["transactions"].as_array().unwrap().len(), 2);
    let address = created["address"].as_str().unwrap();
    let shown = net.json(0, &["group", "show", address]);
    assert_eq!(shown["group"]["core_seats"], 450);
    assert!(shown["group"]["founded_at"].is_u64());
    assert_eq!(shown["seats"].as_array().unwrap().len(), 450);
    assert_eq!(shown["seats"][449]["name"], "Member 450");
    let words = net.text(0, &["group", "show", address]);
    assert!(
        words.contains("… use --seats to list them all")
            && words.contains("450 voting members with 450 votes"),
        "{words}"
    );
    let error = net.error(0, &create);
    assert!(error.contains("you have founded OEM already"), "{error}");
}

#[test]
fn a_group_is_founded_from_a_file_with_another_ones_charter() {
    let net = Net::start();
    let members = [
        format!("Joe={}", net.address(0)),
        format!("Sam={}", net.address(1)),
    ];
    let options = [
        "--preset",
        "double-majority",
        "--budget-above",
        "1000ustake",
        "--delay",
        "2d",
    ];
    let first = net.create_group("Swim Buddies", &members, &options);
    let charter = net.json(0, &["charter", "show", &first])["charter"].clone();
    let file = serde_json::json!({"name": "Swim Friends", "charter": charter});
    std::fs::write(net.folder.path().join("group.json"), file.to_string()).unwrap();
    let member = ["--member", members[0].as_str()];
    let create = [
        ["group", "create", "--file", "group.json"].as_slice(),
        &member,
    ]
    .concat();
    let second = net.json(0, &create)["address"].as_str().unwrap().to_owned();
    assert_ne!(first, second);
    assert_eq!(
        net.json(0, &["charter", "show", &second])["charter"],
        charter
    );
    let words = net.text(0, &["charter", "show", &second]);
    assert!(
        words.contains("budget (payments above 1000 ustake)."),
        "{words}"
    );
    assert!(words.contains("Then it waits for 2 d."), "{words}");

    std::fs::write(net.folder.path().join("group.json"), "{\"nam\": 1}").unwrap();
    let error = net.error(0, &create);
    assert!(
        error.contains(
            "group.json is not a valid group: name, charter and seats: line 1: unknown field `nam`"
        ),
        "{error}"
    );
}
