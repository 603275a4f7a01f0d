//! Commands whose home folder has a `relay.toml`, and members who have both coins and a relayer.

use faults::Proxy;

use super::harness::{CommandOutput, Daemon, Net, assert_has};
use super::relay::{command, prepared};

/// Sam has coins, and signs with the test account of this number.
const SAM: usize = 1;

/// Runs a command that has only the home folder to find its node and its relayer.
fn at_home(net: &Net, arguments: &[&str]) -> CommandOutput {
    let mut command = net.command(SAM);
    command.env_remove("FOLKMOOT_NODE").args(arguments);
    CommandOutput::of(&command.output().unwrap())
}

/// Starts the relayer, and gives the home folder its settings with the port that it got.
fn start_relayer(net: &Net) -> (Daemon, String) {
    let (daemon, started) = Daemon::start(command(net, &["relay", "--json"]));
    let url = started["api"].as_str().unwrap().to_owned();
    let settings = std::fs::read_to_string(net.folder.path().join("relayer.toml")).unwrap();
    let listen = format!("\nlisten = {:?}", url.trim_start_matches("http://"));
    let settings = settings.replace("\nlisten = \"127.0.0.1:0\"", &listen);
    std::fs::write(net.folder.path().join("relay.toml"), settings).unwrap();
    (daemon, url)
}

#[test]
fn the_home_chooses_the_node_and_a_running_relayer_even_for_a_member_with_coins() {
    let net = Net::start();
    let group = prepared(&net);
    let (relayer, _) = start_relayer(&net);
    let propose = ["propose", &group, "--title", "Picnic", "--json"];
    for arguments in [&propose[..], &["vote", &group, "1", "yes", "--json"]] {
        let sent = at_home(&net, arguments).json();
        assert_eq!(sent["receipt"]["state"], "carried", "{sent}");
        assert_eq!(sent["hash"], sent["receipt"]["tx"]);
        assert!(sent["gas_used"].is_u64(), "{sent}");
    }
    let staked = at_home(&net, &["treasury", "stake", &group, "7ustake", "--json"]).json();
    assert!(staked["receipt"].is_null(), "{staked}");

    let home = net.folder.path().to_str().unwrap();
    for group in [group.as_str(), "Swim Buddies"] {
        let duties = ["relay", "duties", "--home", home, "--group", group];
        assert_has(&at_home(&net, &duties).text(), &["carry_ballots"]);
    }

    relayer.stop();
    let sent = at_home(&net, &propose).json();
    assert!(
        sent["gas_used"].is_u64() && sent["receipt"].is_null(),
        "{sent}"
    );
}

#[test]
fn a_broken_relay_toml_is_reported_instead_of_using_the_usual_node() {
    let net = Net::start();
    std::fs::write(net.folder.path().join("relay.toml"), "nodes = [").unwrap();
    let error = at_home(&net, &["group", "list"]).error();
    assert_has(&error, &["relay.toml can't be read", "--node"]);
}

#[test]
fn a_member_with_coins_pays_for_herself_if_the_relayer_does_not_serve_her_group() {
    let net = Net::start();
    prepared(&net);
    let (_relayer, url) = start_relayer(&net);
    let other = net.create_group("Other", &[format!("Sam={}", net.address(SAM))], &[]);
    let propose = ["propose", &other, "--title", "Picnic", "--relayer", &url];
    let vote = ["vote", &other, "1", "yes", "--relayer", &url];
    for arguments in [propose, vote] {
        let sent = net.run(SAM, &arguments);
        assert_has(&sent.stderr, &["Sending it from your own account"]);
        assert_has(&sent.stdout, &["Picnic", "Transaction "]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn lists_of_members_and_groups_take_few_requests() {
    let net = Net::start();
    let members = (1..=60_u32).map(|number| format!("Member {number}=0x{number:040x}"));
    let club = net.create_group("Club", &members.collect::<Vec<_>>(), &[]);
    let sam = [format!("Sam={}", net.address(SAM))];
    for number in 1..30 {
        net.create_group(&format!("Team {number}"), &sam, &[]);
    }
    let proxy = Proxy::before(net.started["rpc"].as_str().unwrap())
        .await
        .unwrap();
    let (node, stranger) = (proxy.url(), net.address(5));
    for arguments in [
        &["seat", "list", &club][..],
        &["treasury", "stakes", &club],
        &["group", "list"],
        &["inbox", "--as", &stranger],
        &["treasury", "claims", "Club"],
    ] {
        let before = proxy.http_requests();
        net.text(SAM, &[arguments, &["--node", &node]].concat());
        let sent = proxy.http_requests() - before;
        assert!(sent < 25, "{sent} requests for {arguments:?}");
    }
}
