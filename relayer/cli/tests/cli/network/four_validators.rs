//! Two clubs and their joint venture move to four real validators in the middle of a vote.

use folkmoot_wasmd::{Network, Options};
use harness::browser::{Browser, Visitor};
use harness::http::block_on;
use harness::keys::{Passkey, key_of};
use harness::wait;
use serde_json::Value;

use super::home::{Home, JOE, PUBLIC_URL, validator};
use crate::cli::harness::{Daemon, assert_has};

const COMMENT: &str = "The lake is warm in June";

struct Addresses {
    swim: String,
    hikers: String,
    committee: String,
    /// The path of the receipt for Ann's last vote on the site.
    receipt: String,
}

#[test]
#[ignore = "needs wasmd: .ci/full validators"]
fn a_joint_vote_that_opened_on_a_site_ends_on_four_validators() {
    let home = Home::new();
    let site = home.serve();
    let venture = Addresses::start(&home, &site.addresses.api);
    let mut ria = visit(&site.addresses.api, "Ria");
    let timeline = venture.picnic_timeline(&mut ria);
    // Killed and not stopped, so the export has to complete the journal.
    home.operator(&["site", "issue", &venture.hikers, "77ustake"]);
    drop(site);

    let mut network = export(&home);
    // Two of four validators can't produce blocks, and the relayer must start anyway.
    (0..2).for_each(|node| network.restart(node).unwrap());
    let (relay, started) = Daemon::start(home.command(&["relay", "--json"]));
    assert_eq!(started["pages"], PUBLIC_URL);
    assert_eq!(network.progress(0).unwrap().height, 0);
    (2..4).for_each(|node| network.restart(node).unwrap());
    wait::until("the network makes blocks", || {
        network.progress(3).unwrap().height > 0
    });
    wait::until_ready(started["admin"].as_str().unwrap());
    let checks = home.operator(&["relay", "check"]).to_string();
    assert_has(&checks, &["needs no coins"]);

    let url = started["api"].as_str().unwrap();
    let mut ria = visit(url, "Ria");
    venture.assert_history(&mut ria);
    assert_eq!(venture.picnic_timeline(&mut ria), timeline);
    // Each validator has a quarter of the voting power, so the other three continue.
    network.kill(0).unwrap();
    venture.finish_the_vote(&home, &network, &mut ria);
    network.restart(0).unwrap();
    // A restarted node can't simulate until it has a new block.
    let height = network.progress(1).unwrap().height;
    wait::until("the node has a new block", || {
        network.progress(0).unwrap().height > height
    });
    venture.assert_history(&mut ria);

    let checked = home.operator(&["journal", "check"]);
    assert_eq!(checked["differences"], serde_json::json!([]), "{checked}");
    assert_eq!(checked["incomplete"], serde_json::json!({}), "{checked}");
    home.create_group("Choir", "majority", &[format!("Joe={JOE}")]);
    relay.stop();
}

/// Opens the web app. Ria has a passkey, and Ann has an Ethereum wallet.
fn visit(origin: &str, name: &'static str) -> Visitor {
    let mut browser = block_on(Browser::at(origin.to_owned(), name));
    PUBLIC_URL.clone_into(&mut browser.site_url);
    Visitor(browser)
}

fn sign_in(member: &mut Visitor, path: &str) {
    member.waits_for(path, "value=\"sign-in\"");
    member.send(path, "sign-in", &[]).sign();
}

/// Votes yes, waits until the vote is counted, and returns the path of its receipt.
fn vote_yes(member: &mut Visitor, group: &str, proposal: u64) -> String {
    let page = format!("/groups/{group}/proposals/{proposal}");
    member.waits_for(&page, "value=\"vote1\"");
    member.send(&page, "vote1", &[("choice", "yes")]).sign();
    let receipt = member.path.split('?').next().unwrap().to_owned();
    assert!(receipt.starts_with("/receipts/"), "{}", member.main());
    member.waits_for(&receipt, "was counted");
    receipt
}

/// Each validator makes its own keys, and the export sees only the public ones.
fn export(home: &Home) -> Network {
    let options = Options::new(home.path("network")).validators(4);
    let mut network = Network::without_genesis(&options).unwrap();
    let entry = |node: usize| {
        let account = &network.description().validators[node].address;
        let key = network.consensus_key(node).unwrap();
        let name = format!("Cooperative {node}");
        validator(&name, account, &key, &network.nodes()[node].rpc)
    };
    home.write("validators.toml", &(0..4).map(entry).collect::<String>());
    let template = network.nodes()[0].home.join("config/genesis.json");
    std::fs::copy(template, home.path("template.json")).unwrap();
    let said = home.export("genesis.json", &[]).text();
    assert_has(&said, &["3 groups", "2 proposals open"]);
    network.install_genesis(&home.path("genesis.json")).unwrap();
    network
}

impl Addresses {
    /// Founds the groups, pays for one joint proposal, and leaves a second one half voted.
    fn start(home: &Home, url: &str) -> Self {
        let seat = |name: &str, wallet: String| format!("{name}={wallet}");
        let club =
            |name, other| home.create_group(name, "majority", &[format!("Joe={JOE}"), other]);
        let swim = club(
            "Swim Buddies",
            seat("Ria", Passkey::of("Ria").wallet().to_string()),
        );
        let hikers = club("Hikers", seat("Ann", key_of("Ann")));
        let seats = [("Swim Buddies", &swim), ("Hikers", &hikers)];
        let seats = seats.map(|(name, club)| format!("{name}=group:{club}@3d"));
        let committee = home.create_group("Committee", "equal-partners", &seats);
        home.operator(&["keys", "fund", JOE, "1000000ustake"]);
        home.operator(&["site", "issue", &committee, "900ustake"]);

        let mut ria = visit(url, "Ria");
        let mut ann = visit(url, "Ann");
        for (club, member) in [(&swim, &mut ria), (&hikers, &mut ann)] {
            home.joe(&["join", club, &committee, "--lead-time", "3d"]);
            home.joe(&["propose", club, "--title", "Joe speaks", "--appoint", "1"]);
            for proposal in [1, 2] {
                both_vote(home, member, club, proposal);
                waits_until(home, club, proposal, "executed");
            }
        }
        let propose = |title, amount| {
            let spend = format!("{hikers}:{amount}ustake");
            let upstream = ["propose", &swim, "--upstream", &committee];
            home.joe(&[&upstream[..], &["--title", title, "--spend", &spend]].concat());
        };
        propose("Spring picnic", 100);
        both_vote(home, &mut ria, &swim, 3);
        both_vote(home, &mut ann, &hikers, 3);
        wait::until("the picnic is paid", || home.balance(&committee) == "800");

        propose("Summer camp", 500);
        let receipt = both_vote(home, &mut ann, &hikers, 4);
        waits_until(home, &hikers, 4, "counted");
        let discussion = format!("/groups/{swim}/proposals/4/talk");
        sign_in(&mut ria, &discussion);
        ria.send(&discussion, "post", &[("words", COMMENT)]);
        Self {
            swim,
            hikers,
            committee,
            receipt,
        }
    }

    /// The finished joint proposal's steps, with their blocks and transactions.
    fn picnic_timeline(&self, ria: &mut Visitor) -> String {
        let page = format!("/groups/{}/proposals/1", self.committee);
        let page = ria.waits_for(&page, "History").main();
        let (_, timeline) = page.split_once("History").unwrap();
        let (timeline, _) = timeline.split_once("</table>").unwrap();
        assert_has(timeline, &["block "]);
        timeline.to_owned()
    }

    /// Checks the history from before the move. Only the site's databases have it, since the network has none of those
    /// blocks.
    fn assert_history(&self, ria: &mut Visitor) {
        let Self { swim, hikers, .. } = self;
        ria.cookies.remove("folkmoot-session");
        sign_in(ria, &format!("/groups/{swim}/proposals/4/talk"));
        assert_has(ria.main(), &[COMMENT]);
        let treasury = ria.open(&format!("/groups/{hikers}/treasury")).main();
        assert_has(treasury, &[">+100 ustake<", ">+77 ustake<"]);
        assert_has(ria.open(&self.receipt).main(), &["was counted in block"]);
    }

    fn finish_the_vote(&self, home: &Home, network: &Network, ria: &mut Visitor) {
        let node = &network.nodes()[1].rpc;
        vote_yes(ria, &self.swim, 4);
        home.joe(&[
            "vote",
            &self.swim,
            "4",
            "yes",
            "--node",
            node,
            "--gas-price",
            "0",
        ]);
        let balance = |group: &str| -> Value {
            let treasury = home.operator(&["treasury", "show", group, "--node", node]);
            treasury["sums"][0]["balance"]["amount"].clone()
        };
        wait::until("the camp is paid", || balance(&self.committee) == "300");
        assert_eq!(balance(&self.hikers), "677");
        ria.waits_for(
            &format!("/groups/{}/treasury", self.hikers),
            ">+500 ustake<",
        );
    }
}

/// The member votes in the web app and Joe by transaction. Returns the path of the member's receipt.
fn both_vote(home: &Home, member: &mut Visitor, club: &str, proposal: u64) -> String {
    let receipt = vote_yes(member, club, proposal);
    home.joe(&["vote", club, &proposal.to_string(), "yes"]);
    receipt
}

/// Waits until the JSON view of a proposal has this state or verdict.
#[track_caller]
fn waits_until(home: &Home, group: &str, proposal: u64, word: &str) {
    let number = proposal.to_string();
    let view = || home.operator(&["group", "show", group, "--proposal", &number]);
    wait::until_ok(|| {
        let shown = view().to_string();
        if shown.contains(&format!("{word:?}")) {
            return Ok(());
        }
        Err(format!("no {word:?} in {shown}"))
    });
}
