//! Decisions and waiting periods that end while a site is off, or a group is suspended.

mod members;
mod seeded;

use harness::browser::{Visitor, save_page};
use harness::wait::eventually;
use serde_json::{Value, json};

use super::computer::Computer;
use super::site::{Site, Voter};
use super::text;
use crate::cli::barbecue::clubs::TerminalClub;
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::assert_has;

const PAYEE: &str = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";

/// A site on which Ann, who has a key in its keystore, belongs to every group.
struct Groups {
    site: Site,
    ann: String,
}

impl Groups {
    fn on_day(day: i64) -> Self {
        Self::on(&Computer::on_day(day))
    }

    fn on(computer: &Computer) -> Self {
        let site = Site::start_on(computer);
        let ann = text(&site.new_key(&["ann", "--ethereum"])["address"]);
        Self { site, ann }
    }

    fn create(&self, name: &str, more: &[&str]) -> String {
        let ann = format!("Ann={}", self.ann);
        let create = [
            "group", "create", "--public", "--name", name, "--member", &ann,
        ];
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

    /// Creates a group of Ann and Bo, in which Ann's vote alone passes a proposal at its deadline.
    fn pair(&self, name: &str, more: &[&str]) -> String {
        let bo = format!("Bo={}", Voter::new(1).address());
        self.create(name, &[&["--member", &bo][..], more].concat())
    }

    /// Gives a group 900 coins, and has Ann vote to pay out 400 of them.
    fn open_payment(&self, group: &str) -> u64 {
        self.site.text(&["site", "issue", group, "900ustake"]);
        let spend = format!("{PAYEE}:400ustake");
        self.open(
            group,
            &["propose", group, "--title", "Hot tub", "--spend", &spend],
        )
    }

    fn assert_unpaid(&self, group: &str, number: u64, reason: &str) {
        let execute = ["execute", group, &number.to_string(), "--key", "operator"];
        let refused = self.site.run(&execute);
        assert_eq!(self.site.funds(group), "900", "{refused:?}");
        assert_has(&refused.error(), &[reason]);
    }

    /// Returns a team with a payment of its 900 coins that its funders are reviewing, the funders, and the payment.
    fn with_review(&self) -> (String, String, u64) {
        let team = self.create("Team", &[]);
        let funders = self.create("Funders", &[]);
        let [asked, agreed] = [&funders, &team].map(|group| format!("{group}@7d"));
        let in_team = ["propose", &team, "--title", "Hot tub"];
        let appoint = [&in_team[..], &["--appoint-house", &asked]].concat();
        self.decide(&team, &appoint);
        let agree = ["propose", &funders, "--title=T", "--become-house", &agreed];
        self.decide(&funders, &agree);
        let show = ["charter", "show", "--preset", "cell", "--house", &asked];
        let mut rules = self.site.json(&show);
        // A site makes the usual 1,000 blocks in 83 minutes.
        let review = &mut rules["charter"]["procedures"][0]["stages"][1]["refer"];
        review["min_height_delta"] = json!(1);
        review["window"] = json!(7 * 86_400);
        let file = self.site.folder.path().join("rules.json");
        std::fs::write(file, rules.to_string()).unwrap();
        let amend = [&in_team[..], &["--amend-charter", "rules.json"]].concat();
        self.decide(&team, &amend);
        self.site.text(&["site", "issue", &team, "900ustake"]);
        let gift = format!("{funders}:500ustake");
        let pay = [&in_team[..], &["--contribute", &gift]].concat();
        let payment = self.open(&team, &pay);
        eventually("the funders get the notice", || {
            let stage = &self.proposal(&team, payment)["stages"][0];
            stage["review"]["asked"].is_object().then_some(())
        });
        (team, funders, payment)
    }

    /// Returns a joint group in which Ann's vote alone passes a proposal at its deadline, and its member group.
    fn joint(&self, name: &str) -> (String, String) {
        let partner = self.create(&format!("Partner of {name}"), &[]);
        let member = format!("Partner=group:{partner}@3d");
        let joint = self.create(name, &["--preset", "majority", "--member", &member]);
        self.decide(&partner, &["join", &partner, &joint, "--lead-time", "3d"]);
        (joint, partner)
    }

    /// Returns once the running site has noticed.
    fn set_suspended(&self, group: &str, is_suspended: bool) {
        let step = if is_suspended { "suspend" } else { "resume" };
        eventually("the host's command knows the group", || {
            let output = self.site.run(&["site", "group", step, group, "--json"]);
            output.stdout.contains(group).then_some(())
        });
        let path = format!("/groups/{group}");
        let mut visitor = Visitor::at(&self.site.addresses.api);
        eventually("the site has noticed", || {
            let is_closed = visitor.open(&path).status != 200;
            (is_closed == is_suspended).then_some(())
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

/// Returns North, which belongs to Middle, and Top, which Middle belongs to. North's vote 3 on Top's proposal 1 runs for
/// its whole period, and lacks only Bo's ballot.
fn vote_through_two_levels(groups: &Groups) -> [String; 2] {
    let bo = Voter::new(1);
    let north = groups.pair("North", &[]);
    let middle = groups.create("Middle", &["--upstream-period", "7d"]);
    let top = groups.create("Top", &["--member", &format!("Middle=group:{middle}@7d")]);
    groups.decide(&middle, &["join", &middle, &top, "--lead-time", "7d"]);
    let seat = format!("North=group:{north}@3d");
    groups.decide(
        &middle,
        &["propose", &middle, "--title=T", "--admit", &seat],
    );
    let mut rules = groups
        .site
        .json(&["charter", "show", "--preset", "majority"]);
    rules["charter"]["upstream"]["round"]["early_finish"] = json!(false);
    let file = groups.site.folder.path().join("north.json");
    std::fs::write(file, rules.to_string()).unwrap();
    let amend = [
        "propose",
        &north,
        "--title=T",
        "--amend-charter",
        "north.json",
    ];
    let join = ["join", &north, &middle, "--lead-time", "3d"];
    for command in [&amend[..], &join[..]] {
        let number = groups.open(&north, command);
        groups.site.vote(&north, number, &bo).unwrap();
        groups.reaches(&north, number, "executed");
    }

    groups.open(&top, &["propose", &top, "--title", "A van"]);
    groups.reaches(&north, 3, "open");
    groups.vote(&middle, 3);
    groups.vote(&north, 3);
    [north, top]
}

#[test]
fn a_joint_decision_that_was_approved_in_time_passes_through_two_levels() {
    let mut groups = Groups::on_day(-60);
    let [north, top] = vote_through_two_levels(&groups);
    let receipt = groups.site.vote(&north, 3, &Voter::new(1)).unwrap();
    groups.site.counted(&receipt);
    groups.site.kill();
    groups.site.text(&["site", "confirm-clock"]);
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
    let (team, _, payment) = groups.with_review();
    groups.site.kill();
    groups.site.text(&["site", "confirm-clock"]);
    groups.site.restart();
    groups.site.wait_until_ready();
    groups.assert_unpaid(&team, payment, "during its review");

    let path = format!("/groups/{team}/proposals/{payment}");
    let mut ann = groups.page_with(&path, "Propose again");
    assert_has(&ann.html, &["This site was down", "be carried out"]);
    ann.send(&path, "propose-again", &[]);
    assert!(ann.path.starts_with("/sign/"), "{}", ann.html);
    assert_has(&ann.html, &["Hot tub", "500"]);

    // A network has no rule on outages, and would make the payment.
    groups.site.stop();
    let account = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";
    let validators = format!(
        "[[validators]]\nname = \"Swim\"\naccount = \"{account}\"\nkey = \"{}=\"\nrpc = \"http://127.0.0.1:0\"\n",
        "A".repeat(43)
    );
    let folder = groups.site.folder.path();
    std::fs::write(folder.join("validators.toml"), validators).unwrap();
    let template = include_str!("../network/template.json");
    std::fs::write(folder.join("template.json"), template).unwrap();
    let command = "site genesis genesis.json --validators validators.toml --template template.json";
    let refused = groups.site.run(&command.split(' ').collect::<Vec<_>>());
    assert_has(&refused.stderr, &[&team, "is held back"]);
    assert!(!folder.join("genesis.json").exists());
}

#[test]
fn a_groups_vote_that_an_outage_cut_short_is_not_cast_as_yes() {
    let computer = Computer::trusted_on_day(-20);
    let groups = Groups::on(&computer);
    let [north, top] = vote_through_two_levels(&groups);
    computer.sleep_for_days(20);
    groups.site.wait_until_ready();

    let mirror = groups.proposal(&north, 3);
    assert_eq!(mirror["status"], "passed");
    assert!(mirror["roll_up"].is_null(), "{mirror}");
    assert_ne!(groups.proposal(&top, 1)["status"], "executed");
    groups.page_with(&format!("/groups/{top}/proposals/1"), "Propose again");
}

#[test]
fn a_vote_that_an_outage_cut_short_pays_nothing_unless_its_result_was_certain() {
    let computer = Computer::trusted_on_day(-16);
    let groups = Groups::on(&computer);
    let uncertain = groups.pair("Uncertain", &[]);
    let payment = groups.open_payment(&uncertain);
    let certain = groups.create("Certain", &["--whole-period"]);
    let other = groups.open_payment(&certain);
    computer.sleep_for_days(16);
    groups.site.wait_until_ready();

    groups.reaches(&certain, other, "executed");
    groups.assert_unpaid(&uncertain, payment, "during its vote");
    let path = format!("/groups/{uncertain}/proposals/{payment}");
    let ann = groups.page_with(&path, "Propose again");
    assert_has(&ann.html, &["This site was down", "be carried out"]);
    save_page(&ann, "vote-cut-short");
    let banner = r#"<p class="banner"><span class="pill"><span>cut short<"#;
    assert_has(&ann.html, &[banner]);
    assert!(
        ann.html
            .contains("Not carried out, because it was cut short")
    );
    for wrong in ["<span>passed</span>", "<span>passed · "] {
        assert!(!ann.html.contains(wrong), "{wrong}: {}", ann.html);
    }
    groups.page_with(&format!("/groups/{uncertain}/proposals"), "cut short");
}

#[test]
fn a_suspension_cuts_short_the_groups_votes_and_its_reviews() {
    let computer = Computer::trusted_on_day(-16);
    let groups = Groups::on(&computer);
    let (team, funders, reviewed) = groups.with_review();
    let (joint, partner) = groups.joint("Joint");
    let shared = groups.open_payment(&joint);
    let [suspended, active] = ["Suspended", "Active"].map(|name| groups.pair(name, &[]));
    let payment = groups.open_payment(&suspended);
    let other = groups.open_payment(&active);
    for group in [&suspended, &funders, &partner] {
        groups.set_suspended(group, true);
    }
    computer.set_day(0);
    groups.site.wait_until_ready();

    groups.reaches(&active, other, "executed");
    groups.assert_unpaid(&team, reviewed, "during its review");
    groups.assert_unpaid(&suspended, payment, "during its vote");
    groups.assert_unpaid(&joint, shared, "during its vote");
    groups.page_with(
        &format!("/groups/{joint}/proposals/{shared}"),
        "was suspended from",
    );
    groups.site.text(&["site", "group", "resume", "Suspended"]);
    groups.assert_unpaid(&suspended, payment, "during its vote");
    let path = format!("/groups/{suspended}/proposals/{payment}");
    let ann = groups.page_with(&path, "Propose again");
    assert_has(&ann.html, &["was suspended from"]);
    save_page(&ann, "vote-while-suspended");
}

#[test]
fn a_silent_partner_is_not_removed_while_its_members_couldnt_object() {
    let computer = Computer::trusted_on_day(-120);
    let groups = Groups::on(&computer);
    let (joint, partner) = groups.joint("Joint");
    let ignored = groups.open(&joint, &["propose", &joint, "--title", "A van"]);
    groups.reaches(&partner, 2, "open");
    computer.set_day(-112);
    groups.reaches(&joint, ignored, "executed");
    computer.set_day(-10);
    groups.site.wait_until_ready();
    let remove = ["propose", &joint, "--title=T", "--remove", "2"];
    let removal = groups.open(&joint, &remove);
    computer.sleep_for_days(10);
    groups.site.wait_until_ready();

    let execute = ["execute", &joint, &removal.to_string(), "--key", "operator"];
    assert_has(&groups.site.run(&execute).error(), &["during its vote"]);
}

#[test]
fn a_decision_waits_until_members_have_had_its_waiting_period() {
    let computer = Computer::trusted_on_day(-6);
    let groups = Groups::on(&computer);
    let group = groups.create("Careful", &["--delay", "2d"]);
    let payment = groups.open_payment(&group);
    groups.reaches(&group, payment, "delayed");
    computer.sleep_for_days(3);
    groups.site.wait_until_ready();
    groups.assert_unpaid(&group, payment, "during its waiting period");

    computer.set_day(0);
    groups.reaches(&group, payment, "executed");
}

#[test]
fn a_stake_counts_only_once_members_have_had_a_week_to_contest_it() {
    let computer = Computer::trusted_on_day(-16);
    let site = Site::start_on(&computer);
    let terminal = terminal_for(&site);
    let link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    let club = TerminalClub::found(&terminal, &link, "Garden", &["gia", "maya"]);
    club.json_as(1, "books stake pay-in CLUB 2 500 USD");
    club.json("books stake confirm CLUB 2");
    computer.sleep_for_days(8);
    site.wait_until_ready();

    let count = ["books", "stake", "count", &club.address, "2"];
    assert_has(
        &site
            .run(&[&count[..], &["--key", "operator"]].concat())
            .error(),
        &["during its waiting period"],
    );
    let waiting = club.json("books stake waiting CLUB");
    assert_eq!(waiting["waiting"].as_array().unwrap().len(), 1, "{waiting}");
    computer.set_day(0);
    site.wait_until_ready();
    club.wait_for("books stake waiting CLUB", |stakes| {
        stakes["waiting"].as_array()?.is_empty().then_some(stakes)
    });
}

#[test]
fn a_recovery_is_completed_only_once_its_member_has_had_a_week_to_contest_it() {
    let computer = Computer::trusted_on_day(-100);
    let groups = Groups::on(&computer);
    let group = groups.pair("Partners", &[]);
    let new = text(&groups.site.new_key(&["nova", "--ethereum"])["address"]);
    groups
        .site
        .json(&["recovery", "approve", &group, "Bo", &new, "--key", "ann"]);
    computer.sleep_for_days(92);
    groups.site.wait_until_ready();

    let complete = ["recovery", "complete", &group, "Bo", "--key", "nova"];
    assert_has(
        &groups.site.run(&complete).error(),
        &["during its waiting period"],
    );
    computer.set_day(0);
    groups.site.wait_until_ready();
    assert_has(&groups.site.text(&complete), &["The recovery is complete."]);
}

#[test]
fn a_nominee_is_not_acclaimed_while_nobody_could_object() {
    let computer = Computer::trusted_on_day(-8);
    let groups = Groups::on(&computer);
    let group = groups.pair("Tenants", &["--preset", "housing-cooperative"]);
    let step = |name, key| {
        groups
            .site
            .run(&["role", name, &group, "caretaker", "Ann", "--key", key])
    };
    step("nominate", "ann").text();
    computer.sleep_for_days(8);
    groups.site.wait_until_ready();
    assert_has(
        &step("acclaim", "operator").error(),
        &["during its waiting period"],
    );
}
