//! The genesis file's content and the command's refusals, without wasmd.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmwasm_std::Uint256;
use folkmoot_embedded::{BALLOT_BOX_WASM, GROUP_WASM};
use folkmoot_localnet::ChainFile;
use harness::{http, wait};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::home::{Home, JOE, PUBLIC_URL, validator};
use crate::cli::harness::{CommandOutput, assert_has};

/// The fields of `wasmd init`'s file that the export reads or replaces.
const TEMPLATE: &str = include_str!("template.json");
const OTHER: &str = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
/// The address of the governance module, which can receive coins.
const GOV: &str = "wasm10d07y265gmmuvt4z0w9aw880jnsr700js7zslc";
/// A placeholder address that nothing connects to.
const RPC: &str = "http://127.0.0.1:0";

fn key(byte: u8) -> String {
    BASE64_STANDARD.encode([byte; 32])
}

fn two_validators() -> String {
    validator("Swim Buddies", JOE, &key(1), RPC) + &validator("Hikers", OTHER, &key(2), RPC)
}

/// A stopped site with the inputs of an export, and its one group, in which Joe has opened a proposal.
fn stopped_site() -> (Home, String) {
    let home = Home::new();
    let site = home.serve();
    let members = [format!("Joe={JOE}"), format!("Ann={OTHER}")];
    let group = home.create_group("Swim Buddies", "majority", &members);
    home.operator(&["site", "issue", &group, "890ustake"]);
    home.operator(&["keys", "fund", JOE, "60ustake"]);
    home.operator(&["keys", "fund", GOV, "3ustake"]);
    // The relayer sends his proposal, so only this raises his sequence.
    home.joe(&["treasury", "contribute", &group, "10ustake"]);
    home.joe(&["propose", &group, "--title", "Buy a tent"]);
    site.stop();
    home.write("template.json", TEMPLATE);
    home.write("validators.toml", &two_validators());
    (home, group)
}

fn find<'a>(list: &'a Value, address: &str) -> Option<&'a Value> {
    let mut entries = list.as_array().unwrap().iter();
    entries.find(|entry| entry["address"] == address)
}

fn decoded(value: &Value) -> Vec<u8> {
    BASE64_STANDARD.decode(value.as_str().unwrap()).unwrap()
}

#[test]
fn the_genesis_file_has_the_whole_site_but_not_the_reserve() {
    let (home, group) = stopped_site();
    let moved = home.export("genesis.json", &["--json"]).json();
    let text = home.read("genesis.json");
    assert_eq!(moved["sha256"], hex::encode(Sha256::digest(&text)));
    assert_eq!(moved["open_deadlines"].as_array().unwrap().len(), 1);
    let genesis: Value = serde_json::from_str(&text).unwrap();
    let chain = ChainFile::open(&home.path("chain.sqlite")).unwrap();
    assert_eq!(genesis["chain_id"], chain.chain_id());
    assert_eq!(genesis["initial_height"], chain.height() + 1);
    let time = chrono::DateTime::parse_from_rfc3339(genesis["genesis_time"].as_str().unwrap());
    assert!(time.unwrap().timestamp_nanos_opt().unwrap().cast_unsigned() > chain.time_nanos());

    let app = &genesis["app_state"];
    let (accounts, balances) = (&app["auth"]["accounts"], &app["bank"]["balances"]);
    for account in chain.accounts().iter().filter(|one| one.address != GOV) {
        let found = find(accounts, &account.address).unwrap();
        assert_eq!(found["account_number"], account.account_number.to_string());
        assert_eq!(found["sequence"], account.sequence.to_string());
    }
    assert_eq!(find(accounts, JOE).unwrap()["sequence"], "1");
    assert!(find(accounts, OTHER).is_some() && find(accounts, GOV).is_none());
    let coins = |address| &find(balances, address).unwrap()["coins"];
    assert_eq!(
        *coins(&group),
        json!([{"denom": "ustake", "amount": "900"}])
    );
    assert_eq!(coins(JOE)[1], json!({"denom": "ustake", "amount": "50"}));
    let holders = balances.as_array().unwrap().iter();
    let holders = holders.filter(|entry| entry.to_string().contains("ustake"));
    assert_eq!(holders.count(), 2);
    let reserve = Uint256::from(10_u128.pow(24) - 953).to_string();
    assert_eq!(moved["left_out"][0]["coins"][0]["amount"], reserve);
    assert_eq!(moved["left_out"][1]["module"], "gov");

    let contract = &app["wasm"]["contracts"][0];
    assert_eq!(contract["contract_address"], group);
    let state = contract["contract_state"].as_array().unwrap().iter();
    let state = state.map(|record| {
        let key = hex::decode(record["key"].as_str().unwrap()).unwrap();
        (key, decoded(&record["value"]))
    });
    assert!(state.eq(chain.contract_state(&group)));
    assert!(decoded(&app["wasm"]["codes"][0]["code_bytes"]) == GROUP_WASM);
    assert!(decoded(&app["wasm"]["codes"][1]["code_bytes"]) == BALLOT_BOX_WASM);
    let uploaders = &app["wasm"]["params"]["code_upload_access"]["addresses"];
    assert_eq!(*uploaders, json!([JOE, OTHER]));

    let (staking, validators) = (&app["staking"], &app["staking"]["validators"]);
    assert_eq!(staking["params"]["bond_denom"], "upower");
    assert_eq!(validators[0]["tokens"], validators[1]["tokens"]);
    assert_eq!(validators[1]["consensus_pubkey"]["key"], key(2));
}

#[test]
fn a_moved_site_serves_again_only_by_the_documented_way_back() {
    let (home, group) = stopped_site();
    let own = "max_acts_per_day = 7\n";
    home.write("relay.toml", own);
    let said = home.export("genesis.json", &[]).text();
    assert_has(
        &said,
        &["Left out: the operator's reserve", "1 proposal open"],
    );
    assert_has(&home.read("relay.toml"), &[own, PUBLIC_URL, RPC, &group]);
    assert_eq!(home.read("relay.before-move.toml"), own);
    for refused in [home.run(&["serve"]), home.export("second.json", &[])] {
        assert_has(&refused.error(), &["has moved", "moved_at_height"]);
    }

    let go_back = || {
        let settings = home.read("site.toml");
        let kept = settings.lines().filter(|line| !line.contains("moved_at"));
        home.write("site.toml", &kept.collect::<Vec<_>>().join("\n"));
    };
    let restore = || std::fs::rename(home.path("relay.before-move.toml"), home.path("relay.toml"));
    go_back();
    let error = home.export("second.json", &[]).error();
    assert_has(&error, &["relay.before-move.toml already exists"]);
    restore().unwrap();
    home.export("second.json", &[]).text();
    assert!(home.read("second.json") == home.read("genesis.json"));

    go_back();
    restore().unwrap();
    let site = home.serve();
    home.joe(&["vote", &group, "1", "yes"]);
    assert_eq!(home.balance(&group), "900");
    site.stop();
}

#[test]
fn a_moved_site_is_restored_as_a_relayer() {
    let (home, _) = stopped_site();
    let own = "max_acts_per_day = 7\n";
    home.write("relay.toml", own);
    home.export("genesis.json", &[]).text();
    home.operator(&["backup", "moved.backup"]);

    let new = Home::new();
    let file = home.path("moved.backup");
    let said = new.run(&["restore", file.to_str().unwrap()]).text();
    assert_has(
        &said,
        &[
            "The chain is not affected",
            "the keys were not tested",
            "start the relayer",
        ],
    );
    assert!(!said.contains("folkmoot serve"), "{said}");
    assert!(new.path("keys/relayer.age").exists() && !new.path("keys.locked").exists());
    assert_eq!(new.read("relay.before-move.toml"), own);
    let error = new.run(&["site", "setup-link"]).error();
    assert_has(&error, &["has moved to a network"]);

    // Without a network, only going back can serve the notice that the restore stored.
    let settings = new.read("site.toml");
    new.write("site.toml", &settings.replace("moved_at", "# moved_at"));
    new.write("relay.toml", own);
    new.write("passphrase", &home.read("passphrase"));
    let site = new.serve();
    let (_, page) = http::get(&site.addresses.api);
    assert_has(&page, &["Counted votes and payments are safe"]);
    site.stop();

    // The relayer does not need the site's old blocks.
    std::fs::remove_file(home.path("chain.sqlite")).unwrap();
    home.operator(&["backup", "without-chain.backup"]);
}

#[test]
fn a_refused_export_changes_nothing() {
    let (home, group) = stopped_site();
    let settings = home.read("site.toml");
    let refuses = |file: &str, reason: &str| {
        let error = home.export(file, &[]).error();
        assert_has(&error, &[reason]);
        assert_eq!(home.read("site.toml"), settings);
        assert!(!home.path("genesis.json").exists() && !home.path("relay.toml").exists());
        error
    };
    let site = home.serve();
    refuses("genesis.json", "is running: stop it first");
    site.stop();
    refuses("template.json", "template.json already exists");
    assert_eq!(home.read("template.json"), TEMPLATE);
    refuses("no-folder/genesis.json", "no-folder/genesis.json");

    let private_key = BASE64_STANDARD.encode([7; 64]);
    let one = |account, key: &str, rpc| validator("Hikers", account, key, rpc);
    let first = validator("Swim Buddies", JOE, &key(1), RPC);
    for (validators, reason) in [
        (String::new(), "it lists 0 validators, expected 1 to 100"),
        (first.replace("key", "kee"), "line 4: unknown field `kee`"),
        (first.replace("rpc", "#"), "no validator has an rpc address"),
        (first.clone() + &one(JOE, &key(2), RPC), "same account"),
        (first.clone() + &one(OTHER, &key(1), RPC), "same key"),
        (one(OTHER, &private_key, RPC), "key is not 32 bytes"),
        (one(&group, &key(2), RPC), "\"Hikers\": account is not"),
        (one(OTHER, &key(2), "hikers"), "nodes[0]"),
    ] {
        home.write("validators.toml", &validators);
        assert!(!refuses("genesis.json", reason).contains(&private_key));
    }

    home.write("validators.toml", &two_validators());
    let mut used: Value = serde_json::from_str(TEMPLATE).unwrap();
    used["app_state"]["genutil"]["gen_txs"] = json!([{}]);
    for (template, reason) in [
        (used.to_string(), "/app_state/genutil/gen_txs is not empty"),
        (
            TEMPLATE.replace("\"wasm\"", "\"evm\""),
            "no /app_state/wasm",
        ),
        ("{".to_owned(), "from `wasmd init`"),
    ] {
        home.write("template.json", &template);
        refuses("genesis.json", reason);
    }
}

#[test]
fn a_ballot_box_replays_and_moves_with_its_own_wasm_but_not_as_a_group() {
    let (home, _) = stopped_site();
    let contracts = ChainFile::open(&home.path("chain.sqlite"))
        .unwrap()
        .contracts();
    let members = [
        format!("Host={}", contracts[0].1.creator),
        format!("Joe={JOE}"),
    ];
    let site = home.serve();
    let group = home.create_group("Bakery", "majority", &members);
    home.operator(&["bylaws", "propose", &group]);
    home.operator(&["site", "export", "chain.gz"]);
    site.stop();
    home.operator(&["verify", "--chain", "chain.gz"]);

    assert_eq!(home.export("genesis.json", &["--json"]).json()["groups"], 2);
    let genesis: Value = serde_json::from_str(&home.read("genesis.json")).unwrap();
    let wasm = &genesis["app_state"]["wasm"];
    let codes = wasm["codes"].as_array().unwrap().iter();
    let codes = codes.map(|code| decoded(&code["code_bytes"]));
    assert!(codes.eq([GROUP_WASM, BALLOT_BOX_WASM, folkmoot_embedded::PROXY_WASM]));
    let contracts = wasm["contracts"].as_array().unwrap().iter();
    let boxes = contracts.filter(|one| one["contract_info"]["code_id"] == "2");
    assert_eq!(boxes.count(), 1);
}

#[test]
fn a_site_with_uncounted_secret_ballots_does_not_move() {
    // A site refuses the accounts of the default seed.
    let keys = folkmoot_localnet::dev_accounts(1, 6, "wasm").unwrap();
    let (home, _) = stopped_site();
    let site = home.serve();
    let members: Vec<_> = (1..=5)
        .map(|seat| format!("M{seat}={}", keys[seat].address))
        .collect();
    let group = home.create_group("Bakery", "majority", &members);
    // Only the operator can deploy the ballot box.
    home.operator(&[
        "group",
        "create",
        "--name=Shop",
        "--bylaws",
        "--member",
        &members[0],
    ]);
    let run = |seat: usize, line: &str| {
        let line = line.replace('G', &group);
        let mut command = home.command(&line.split(' ').collect::<Vec<_>>());
        let account = &keys[seat];
        command
            .env("FOLKMOOT_MNEMONIC", &account.mnemonic)
            .env("FOLKMOOT_MNEMONIC_PATH", &account.path);
        CommandOutput::of(&command.output().unwrap()).text()
    };
    for (seat, key) in keys.iter().enumerate().skip(1).take(3) {
        home.operator(&["keys", "fund", &key.address, "1ustake"]);
        home.write(&format!("code{seat}"), &run(seat, "teller new-code"));
    }
    home.write("bylaws.json", r#"{"secret_for": ["statement"]}"#);
    for (id, line) in [
        (1, "bylaws propose G --file bylaws.json"),
        (2, "teller appoint G M1 M2 M3"),
    ] {
        run(1, line);
        for seat in 1..=3 {
            run(seat, &format!("vote G {id} yes"));
        }
        let show = format!("group show G --proposal {id} --json");
        wait::until("the proposal is executed", || {
            run(1, &show).contains(r#""status":"executed""#)
        });
    }
    for seat in [1, 2, 3].repeat(3) {
        run(seat, &format!("teller step G --yes --code-file code{seat}"));
    }
    run(1, "propose G --title Move");
    run(1, "vote G 3 yes");
    site.stop();

    let error = home.export("genesis.json", &[]).error();
    assert_has(&error, &["proposal 3", &group, "has secret ballots"]);
    assert!(!home.path("genesis.json").exists() && !home.read("site.toml").contains("moved_at"));
}

#[test]
fn a_name_that_wasmd_refuses_as_a_label_is_cleaned() {
    let home = Home::new();
    let site = home.serve();
    let members = [format!("Joe={JOE}"), format!("Ann={OTHER}")];
    home.create_group("生活\u{3000}クラブ", "majority", &members);
    site.stop();
    home.write("template.json", TEMPLATE);
    home.write("validators.toml", &two_validators());
    home.export("genesis.json", &["--json"]).json();
    let genesis: Value = serde_json::from_str(&home.read("genesis.json")).unwrap();
    let contract = &genesis["app_state"]["wasm"]["contracts"][0];
    assert_eq!(contract["contract_info"]["label"], "生活 クラブ");
}
