//! Decisions that fall due while a site is off.

use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::{Value, json};

use super::computer::Computer;
use super::site::{Site, Voter};
use super::text;
use crate::cli::harness::assert_has;

/// A site on which Ann, who has a key in its keystore, belongs to every group.
struct Groups {
    site: Site,
    ann: String,
}

impl Groups {
    fn on_day(day: i64) -> Self {
        let site = Site::start_on(&Computer::on_day(day));
        let ann = text(&site.new_key(&["ann", "--ethereum"])["address"]);
        Self { site, ann }
    }

    fn create(&self, name: &str, more: &[&str]) -> String {
        let ann = format!("Ann={}", self.ann);
        let create = ["group", "create", "--name", name, "--member", &ann];
        text(&self.site.json(&[&create[..], more].concat())["address"])
    }

    /// Runs a command that opens a proposal, and votes for the proposal.
    fn open(&self, group: &str, command: &[&str]) -> u64 {
        let opened = self.site.json(&[command, &["--key", "ann"]].concat());
        let number = opened["proposal"].as_u64().unwrap();
        self.vote(group, number);
        number
    }

    fn vote(&self, group: &str, number: u64) {
        let number = number.to_string();
        let vote = ["vote", group, &number, "yes", "--key", "ann"];
        self.site.json(&vote);
    }

    fn decide(&self, group: &str, command: &[&str]) {
        let number = self.open(group, command);
        self.reaches(group, number, "executed");
    }

    fn proposal(&self, group: &str, number: u64) -> Value {
        let number = number.to_string();
        let show = ["group", "show", group, "--proposal", &number, "--json"];
        let shown = serde_json::from_str::<Value>(&self.site.run(&show).stdout);
        shown.unwrap_or_default()["proposal"].take()
    }

    fn reaches(&self, group: &str, number: u64, status: &str) {
        eventually(&format!("proposal {number} is {status}"), || {
            let found = self.proposal(group, number)["status"].to_string();
            found.contains(status).then_some(())
        });
    }

    /// Opens a page as Ann, once it shows this text.
    fn page_with(&self, path: &str, wanted: &str) -> Visitor {
        let mut ann = Visitor::at(&self.site.addresses.api);
        let wallet = self.ann.clone();
        ann.cookies.insert("folkmoot-wallet".to_owned(), wallet);
        ann.waits_for(path, wanted);
        ann
    }
}

#[test]
fn a_joint_decision_that_was_approved_in_time_passes_through_two_levels() {
    let mut groups = Groups::on_day(-60);
    let bo = Voter::new(1);
    let north = groups.create("North", &["--member", &format!("Bo={}", bo.address())]);
    let middle = groups.create("Middle", &["--member", &format!("North=group:{north}@3d")]);
    let top = groups.create("Top", &["--member", &format!("Middle=group:{middle}@7d")]);
    groups.decide(&middle, &["join", &middle, &top, "--lead-time", "7d"]);
    groups.open(&north, &["join", &north, &middle, "--lead-time", "3d"]);
    groups.site.vote(&north, 1, &bo).unwrap();
    groups.reaches(&north, 1, "executed");

    // Only half of each group votes, so each vote stays open until its deadline.
    let propose = ["propose", &top, "--title", "A van", "--key", "ann"];
    groups.site.json(&propose);
    groups.reaches(&north, 2, "open");
    groups.vote(&north, 2);
    groups.site.kill();
    groups.site.restart();
    groups.site.wait_until_ready();

    let joint = groups.proposal(&top, 1);
    assert_eq!(joint["status"], "executed", "{}", groups.site.log());
    groups.page_with(&format!("/groups/{north}"), "This site was down");
    let page = groups.page_with(&format!("/groups/{top}/proposals/1"), "This site was down");
    assert!(!page.html.contains("Propose again"));
}

#[test]
fn a_review_that_an_outage_cut_short_approves_nothing() {
    let mut groups = Groups::on_day(-16);
    let team = groups.create("Team", &[]);
    let funders = groups.create("Funders", &[]);
    let [asked, agreed] = [&funders, &team].map(|group| format!("{group}@7d"));
    let in_team = ["propose", &team, "--title", "Hot tub"];
    let appoint = [&in_team[..], &["--appoint-house", &asked]].concat();
    groups.decide(&team, &appoint);
    let agree = ["propose", &funders, "--title=T", "--become-house", &agreed];
    groups.decide(&funders, &agree);
    let show = ["charter", "show", "--preset", "cell", "--house", &asked];
    let mut rules = groups.site.json(&show);
    // A site makes the usual 1,000 blocks in 83 minutes.
    rules["charter"]["procedures"][0]["stages"][1]["refer"]["min_height_delta"] = json!(1);
    let file = groups.site.folder.path().join("rules.json");
    std::fs::write(file, rules.to_string()).unwrap();
    let amend = [&in_team[..], &["--amend-charter", "rules.json"]].concat();
    groups.decide(&team, &amend);
    groups.site.text(&["site", "issue", &team, "900ustake"]);
    let gift = format!("{funders}:500ustake");
    let pay = [&in_team[..], &["--contribute", &gift]].concat();
    let payment = groups.open(&team, &pay);
    eventually("the funders get the notice", || {
        let stage = &groups.proposal(&team, payment)["stages"][0];
        stage["review"]["asked"].is_object().then_some(())
    });

    groups.site.kill();
    groups.site.restart();
    groups.site.wait_until_ready();
    let execute = ["execute", &team, "3", "--key", "operator"];
    let refused = groups.site.run(&execute);
    assert_eq!(groups.site.funds(&team), "900", "{refused:?}");
    assert_has(&refused.error(), &["the site was down during its review"]);

    let path = format!("/groups/{team}/proposals/{payment}");
    let mut ann = groups.page_with(&path, "Propose again");
    assert_has(&ann.html, &["This site was down", "be carried out"]);
    ann.send(&path, "propose-again", &[]);
    assert!(ann.path.starts_with("/sign/"), "{}", ann.html);
    assert_has(&ann.html, &["Hot tub", "500"]);
}
