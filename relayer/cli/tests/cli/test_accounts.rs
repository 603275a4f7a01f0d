//! `deploy` refuses the examples' wallets, except on a development chain.

use super::harness::{Net, assert_has};
use super::serve::site::Site;

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/files/joint-venture.toml");
/// The first test account.
const JOE: &str = "wasm15at0hqrdjt20mlcndm3we2yvy6527ya5kxmc3y";

#[test]
fn deploy_refuses_test_accounts_except_on_a_development_chain() {
    let site = Site::start();
    // A test account with coins doesn't make a site a development chain.
    site.text(&["keys", "fund", JOE, "1ustake"]);
    assert_has(
        &site
            .run(&["deploy", EXAMPLE, "--manifest", "deployed.json"])
            .error(),
        &[
            "test accounts",
            "Outdoor Enthusiasts of Maine",
            "Ann, Ben",
            "Joe, Bob, Sam, Tony",
        ],
    );
    assert_eq!(
        site.json(&["group", "list"])["groups"],
        serde_json::json!([])
    );

    let deploy = ["deploy", EXAMPLE, "--dry-run"];
    let local = Net::start().run(0, &deploy);
    assert!(!local.stderr.contains("test accounts"), "{}", local.stderr);
    assert_has(&local.text(), &["The plan"]);
}

#[test]
fn a_sites_chain_is_no_place_for_the_local_chains_example() {
    let site = Site::start();
    let members = include_str!("../../../../docs/examples/local-chain/bakery.csv");
    let groups = "[[groups]]\nname = \"Bakery\"\nmembers_file = \"bakery.csv\"\n";
    let file = site.folder.path().join("bakery.toml");
    std::fs::write(file.with_extension("csv"), members).unwrap();
    std::fs::write(&file, groups).unwrap();
    let deploy = ["deploy", file.to_str().unwrap(), "--dry-run"];
    assert_has(
        &site.run(&deploy).error(),
        &["test accounts", "Bakery", "Ann, Ben, Cleo, Dan"],
    );

    let localnet = [
        "--localnet",
        "--node",
        site.started["rpc"].as_str().unwrap(),
    ];
    let error = site.run(&[deploy, localnet].concat()).error();
    assert_has(&error, &["has no test accounts"]);
}

#[test]
fn a_group_is_not_created_with_a_test_account_on_a_site() {
    let member = format!("Joe={JOE}");
    let create = ["group", "create", "--name", "Club", "--member", &member];
    assert_has(
        &Site::start().run(&create).error(),
        &["test accounts", "Joe"],
    );
}
