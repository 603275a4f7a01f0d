//! A site moves to a network, with its joint group and its proxy, while a partner on another site is voting.

use folkmoot_wasmd::{Network, Options};
use harness::wait::eventually;
use serde_json::Value;

use super::home::validator;
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::{Daemon, program};
use crate::cli::other_sites::{form, found};
use crate::cli::serve::site::{Site, Voter};

#[test]
#[ignore = "needs wasmd: .ci/full partners"]
fn a_partners_vote_and_its_growth_reach_a_joint_group_that_has_moved() {
    let (mut town, country) = (Site::start(), Site::start());
    let terminals = [terminal_for(&town), terminal_for(&country)];
    let bakery = found(&town, &terminals[0], "Bakery", &["ann", "abe"]);
    let farm = found(&country, &terminals[1], "Farm", &["ben", "bea"]);
    let [venture, _] = form([&bakery, &farm], "--public --votes members --partner Farm");
    bakery.json(&format!("propose CLUB --upstream {venture} --title Stall"));
    bakery.agree();
    farm.wait_for("group show CLUB --proposals", |shown| {
        let mut proposals = shown["proposals"].as_array()?.iter();
        proposals.find(|proposal| proposal["status"] == "open")
    });

    town.stop();
    let network = move_to_network(&town);
    // The relayer listens on another port, so the partner must also learn the new address.
    let mut relay = program(town.folder.path());
    relay
        .args(["relay", "--json", "--home"])
        .arg(town.home())
        .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
        .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    let (_relay, _) = Daemon::start(relay);
    let node = network.nodes()[0].rpc.as_str();
    let ask = |arguments: &[&str]| town.json(&[arguments, &["--node", node]].concat());

    farm.agree();
    let decided = eventually("the joint decision ended", || {
        let shown = ask(&["group", "show", &venture, "--proposal", "1"]);
        (shown["proposal"]["outcome"] == "passed").then_some(shown)
    });
    assert_eq!(decided["ballots"].as_array().unwrap().len(), 2, "{decided}");

    farm.json(&format!(
        "propose CLUB --title Grow --admit Bo={}",
        Voter::new(1).address()
    ));
    farm.decide();
    let rise = eventually("the farm's weight was announced to rise", || {
        let seats = ask(&["seat", "list", &venture]);
        Some(seats["seats"][1]["announced_weight"].clone()).filter(|rise| *rise != Value::Null)
    });
    assert_eq!(rise["weight"], 3);
}

fn move_to_network(site: &Site) -> Network {
    let path = |name: &str| site.folder.path().join(name);
    let mut network = Network::without_genesis(&Options::new(path("network"))).unwrap();
    let node = &network.nodes()[0];
    let account = &network.description().validators[0].address;
    let key = network.consensus_key(0).unwrap();
    std::fs::write(
        path("validators.toml"),
        validator("Bakery", account, &key, &node.rpc),
    )
    .unwrap();
    std::fs::copy(node.home.join("config/genesis.json"), path("template.json")).unwrap();
    let export = "site genesis genesis.json --validators validators.toml --template template.json";
    site.text(&export.split(' ').collect::<Vec<_>>());
    network.install_genesis(&path("genesis.json")).unwrap();
    network.restart(0).unwrap();
    eventually("the network makes blocks", || {
        (network.progress(0).ok()?.height > 0).then_some(())
    });
    network
}
