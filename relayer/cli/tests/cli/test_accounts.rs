//! `deploy` warns of the example's wallets, except on a development chain.

use super::harness::{Net, assert_has};
use super::serve::site::Site;

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/files/joint-venture.toml");

#[test]
fn deploy_warns_of_test_accounts_except_on_a_development_chain() {
    let deploy = ["deploy", EXAMPLE, "--dry-run"];
    assert_has(
        &Site::start().run(&deploy).stderr,
        &[
            "warning: group Outdoor Enthusiasts of Maine uses test accounts",
            "Ann, Ben",
            "Joe, Bob, Sam, Tony",
        ],
    );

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
        &site.run(&deploy).stderr,
        &["Bakery uses test accounts", "Ann, Ben, Cleo, Dan"],
    );

    let localnet = [
        "--localnet",
        "--node",
        site.started["rpc"].as_str().unwrap(),
    ];
    let error = site.run(&[deploy, localnet].concat()).error();
    assert_has(&error, &["has no test accounts"]);
}
