//! What a host does with a linked site: restoring it, starting an epoch, and exporting it.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_embedded::PROXY_WASM;
use harness::wait::eventually;
use serde_json::Value;

use super::{form, found};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::assert_has;
use crate::cli::serve::site::Site;

const TEMPLATE: &str = include_str!("../network/template.json");
const VALIDATORS: &str = r#"[[validators]]
name = "Farm"
account = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3"
key = "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE="
rpc = "http://127.0.0.1:0"
"#;

pub(super) fn wait_until_in_step(sites: [&Site; 2]) {
    let is_zero = |site: &Site, metric: &str| {
        let (_, metrics) = site.admin("/metrics");
        let mut lines = metrics.lines();
        lines.any(|line| line.starts_with(metric) && line.ends_with(" 0"))
    };
    eventually("nothing waits on the link", || {
        let is_in_step = |site: &&Site| {
            is_zero(site, "folkmoot_link_fault{")
                && is_zero(site, "folkmoot_link_waiting_statements{")
        };
        sites.iter().all(is_in_step).then_some(())
    });
}

#[test]
fn a_linked_site_is_restored_verified_and_exported() {
    let town = Site::start();
    let mut country = Site::start_with(&[("FOLKMOOT_LOG", "info")]);
    let terminals = [terminal_for(&town), terminal_for(&country)];
    let bakery = found(&town, &terminals[0], "Bakery", &["ann", "abe"]);
    let farm = found(&country, &terminals[1], "Farm", &["ben", "bea"]);
    let [venture, proxy] = form([&bakery, &farm], "--public --partner Farm");
    let wait_for_question = |site: &Site| {
        eventually("the farm is asked", || {
            let shown = site.json(&["group", "show", &farm.address, "--proposals"]);
            let mut proposals = shown["proposals"].as_array()?.iter();
            proposals.any(|one| one["status"] == "open").then_some(())
        });
    };
    country.text(&["backup", "site.backup"]);
    bakery.json(&format!("propose CLUB --upstream {venture} --title Stall"));
    bakery.agree();
    wait_for_question(&country);
    wait_until_in_step([&town, &country]);

    // The restored site has lost the question and its own answer, and listens at another address.
    country.kill();
    let passphrase = country.folder.path().join("kept");
    std::fs::rename(country.home().join("passphrase"), passphrase).unwrap();
    std::fs::remove_dir_all(country.home()).unwrap();
    country.text(&["restore", "site.backup", "--passphrase-file", "kept"]);
    country.restart();
    wait_for_question(&country);
    wait_until_in_step([&town, &country]);
    assert_has(&country.log(), &["started a new epoch"]);
    assert_has(
        &town.run(&["doctor"]).stdout,
        &["Connection ", "Last heard from"],
    );

    let new_epoch =
        |link: &str, key: &str| country.run(&["site", "links", "new-epoch", link, "--key", key]);
    assert_has(
        &new_epoch(&farm.address, "relayer").error(),
        &["is not a connection's proxy"],
    );
    assert_has(
        &new_epoch(&proxy, "operator").error(),
        &["only one of the group's accounts"],
    );
    eventually("a second has passed since the last epoch", || {
        (new_epoch(&proxy, "relayer").code == 0).then_some(())
    });
    wait_until_in_step([&town, &country]);

    country.text(&["site", "export", "chain.gz"]);
    assert_has(
        &country.text(&["verify", "--chain", "chain.gz"]),
        &["Replayed chain"],
    );

    country.stop();
    let path = |name: &str| country.folder.path().join(name);
    std::fs::write(path("template.json"), TEMPLATE).unwrap();
    std::fs::write(path("validators.toml"), VALIDATORS).unwrap();
    let export = "site genesis genesis.json --validators validators.toml --template template.json";
    assert_eq!(
        country.json(&export.split(' ').collect::<Vec<_>>())["groups"],
        1
    );
    let genesis = std::fs::read(path("genesis.json")).unwrap();
    let genesis: Value = serde_json::from_slice(&genesis).unwrap();
    let find = |list: &str, key: &str, value: &Value| {
        let mut entries = genesis["app_state"]["wasm"][list]
            .as_array()
            .unwrap()
            .iter();
        entries.find(|entry| entry[key] == *value).unwrap()
    };
    let contract = find("contracts", "contract_address", &Value::from(proxy));
    let code = find("codes", "code_id", &contract["contract_info"]["code_id"]);
    assert!(code["code_bytes"] == BASE64_STANDARD.encode(PROXY_WASM));
}
