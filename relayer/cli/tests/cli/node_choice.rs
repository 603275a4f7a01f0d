//! Commands in the folder of a site that has moved to a network, when a node is down or has no blocks.

use faults::{Fault, Proxy};
use serde_json::Value;

use super::harness::{CommandOutput, Net, assert_has};

const CHAIN: &str = "folkmoot-local-1";

fn rpc(net: &Net) -> &str {
    net.started["rpc"].as_str().unwrap()
}

async fn faulty_node(net: &Net, fault: Fault) -> Proxy {
    let proxy = Proxy::before(rpc(net)).await.unwrap();
    proxy.set(fault);
    proxy
}

fn write_moved_site(net: &Net, chain: &str, nodes: &[&str]) {
    let site = format!("chain_id = {chain:?}\nmoved_at_height = 1\n");
    let relay = format!("chain_id = {chain:?}\nnodes = {nodes:?}\ngas_price = \"2\"\n");
    std::fs::write(net.folder.path().join("site.toml"), site).unwrap();
    std::fs::write(net.folder.path().join("relay.toml"), relay).unwrap();
}

fn run(net: &Net, arguments: &[&str]) -> CommandOutput {
    let mut command = net.command(0);
    command.env_remove("FOLKMOOT_NODE").args(arguments);
    CommandOutput::of(&command.output().unwrap())
}

/// Returns the report of a simulated transfer, which includes its fee.
fn simulate(net: &Net, flags: &[&str]) -> Value {
    let payee = net.address(1);
    let fund = ["keys", "fund", &payee, "--dry-run", "--json"];
    run(net, &[fund.as_slice(), flags].concat()).json()
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_skip_nodes_that_are_down_or_on_another_chain() {
    let net = Net::start();
    let down = faulty_node(&net, Fault::Gone).await;
    let foreign = faulty_node(&net, Fault::OtherChain { id: "other".into() }).await;
    write_moved_site(&net, CHAIN, &[&down.url(), &foreign.url(), rpc(&net)]);

    let funded = run(&net, &["keys", "fund", &net.address(1), "--json"]).json();
    assert_eq!(funded["address"], net.address(1));
    let checked = run(&net, &["doctor", "--config", "relay.toml"]);
    let host = rpc(&net).trim_start_matches("http://");
    assert_has(&checked.stdout, &[&format!("{host} answers")]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_named_node_gets_the_gas_price_only_on_the_sites_network() {
    let net = Net::start();
    let down = faulty_node(&net, Fault::Gone).await;
    let named = ["--node", rpc(&net)];
    let free = simulate(&net, &named);
    let priced = simulate(&net, &["--node", rpc(&net), "--gas-price", "2"]);
    assert_ne!(free, priced);

    write_moved_site(&net, CHAIN, &[&down.url()]);
    assert_eq!(simulate(&net, &named), priced);
    write_moved_site(&net, "other", &[&down.url()]);
    assert_eq!(simulate(&net, &named), free);
}

#[tokio::test(flavor = "multi_thread")]
async fn checks_advise_waiting_for_the_first_block() {
    let net = Net::start();
    let unstarted = faulty_node(&net, Fault::Stalled { at: 0 }).await;
    write_moved_site(&net, CHAIN, &[&unstarted.url()]);
    for command in [["relay", "check"].as_slice(), &["doctor"]] {
        let report = run(&net, command).stdout;
        assert_has(&report, &["no blocks yet", "two thirds of its validators"]);
        assert!(!report.contains("clock is wrong"), "{report}");
    }
}

#[test]
fn doctor_says_that_a_site_has_moved_if_its_relayer_settings_are_broken() {
    let net = Net::start();
    write_moved_site(&net, CHAIN, &[rpc(&net)]);
    std::fs::write(net.folder.path().join("relay.toml"), "nodes = [").unwrap();
    let report = run(&net, &["doctor"]).stdout;
    assert_has(&report, &["has moved to a network", "folkmoot relay check"]);
    assert!(!report.contains("not running"), "{report}");
}
