//! The web app that `folkmoot demo` opens, as visitors without a passkey use it.

use harness::browser::{Visitor, between};
use harness::wait;
use tempfile::TempDir;

use super::harness::{Daemon, assert_has, program};

const VAN: &str = "Buy a shared electric van";
const COOLER: &str = "Replace the walk-in cooler";

struct Demo {
    _process: Daemon,
    _folder: TempDir,
    url: String,
}

impl Demo {
    fn start(story: &str) -> Self {
        let folder = TempDir::new().unwrap();
        let mut command = program(folder.path());
        command.env("TMPDIR", folder.path());
        command.args(["demo", "--json", "--story", story]);
        let (process, pages) = Daemon::start_until(command, |line| line["step"] == "pages");
        Self {
            _process: process,
            _folder: folder,
            url: pages["url"].as_str().unwrap().to_owned(),
        }
    }

    fn enter(&self) -> Visitor {
        let mut visitor = Visitor::at(&self.url);
        assert!(visitor.html.contains("Try the demo"));
        visitor.send("/demo", "demo", &[]);
        assert_eq!((visitor.status, &*visitor.path), (200, "/"));
        visitor
    }
}

/// Votes on a proposal that the visitor's home page lists.
#[track_caller]
fn vote(visitor: &mut Visitor, title: &str, choice: &str) {
    let proposal = visitor.open("/").link(title);
    visitor.send(&proposal, "vote1", &[("choice", choice)]);
    assert_eq!(visitor.status, 200, "{}", visitor.html);
    assert!(!visitor.path.starts_with("/sign/"), "{}", visitor.path);
}

/// Waits until one of a group's proposals has a status or a turnout, as the export of its proposals gives it.
#[track_caller]
fn await_status(visitor: &mut Visitor, group: &str, title: &str, status: &str) {
    let group = visitor.open("/groups").link(group);
    let export = format!("{group}/proposals?table=proposals&format=csv");
    let is_it = |row: &str| row.contains(title) && row.contains(status);
    wait::until_ok(|| {
        let rows = &visitor.open(&export).html;
        rows.lines()
            .any(is_it)
            .then_some(())
            .ok_or_else(|| rows.clone())
    });
}

#[test]
fn each_visitor_has_the_deciding_vote_in_a_joint_decision() {
    const NETWORK: &str = "Valley Co-op Network";
    let demo = Demo::start("joint-venture");
    let [mut maya, mut jonas, mut amara] = [(); 3].map(|()| demo.enter());
    assert!(maya.send("/demo", "demo", &[]).html.contains("Maya Okafor"));
    assert!(jonas.html.contains("Jonas Weber") && amara.html.contains("Amara Mensah"));
    let discussion = format!("{}/talk", maya.link(COOLER));
    assert!(maya.open(&discussion).html.contains("five-year warranty"));

    for (visitor, title, choice, status) in [
        (&mut jonas, "Build a shared cold store", "yes", "executed"),
        (&mut maya, VAN, "no", "rejected"),
        (
            &mut amara,
            "Plant a field of heritage wheat",
            "yes",
            "executed",
        ),
    ] {
        await_status(visitor, NETWORK, title, "open");
        vote(visitor, title, choice);
        await_status(visitor, NETWORK, title, status);
    }

    // The co-op and its network are private, and keep books.
    let mut stranger = Visitor::at(&demo.url);
    for (group, entries) in [
        ("Riverside Food Co-op", ["Shop takings", "Priya Nair"]),
        (NETWORK, ["market stall", "Northside Refrigeration"]),
    ] {
        let path = maya.open("/groups").link(group);
        assert_eq!(stranger.open(&path).status, 403);
        assert_has(&maya.open(&format!("{path}/treasury")).html, &entries);
        assert!(!maya.html.contains("private:"), "{}", maya.html);
    }

    // An order needs no signature either.
    let riverside = maya.open("/groups").link("Riverside Food Co-op");
    let form = format!("{riverside}/propose/statement");
    maya.send(&form, "review", &[("title", "Sell oat milk")]);
    await_status(&mut maya, "Riverside Food Co-op", "Sell oat milk", "open");

    // A visitor still finds both proposals open after another has moved the clock.
    maya.send("/playground", "forward", &[("days", "30")]);
    let mut sofia = demo.enter();
    vote(&mut sofia, COOLER, "yes");
    vote(&mut sofia, "Start a weekly veg box", "yes");
    await_status(&mut sofia, NETWORK, "Start a weekly veg box", "executed");
}

#[test]
fn a_visitor_stops_one_payment_and_lets_the_next_go_ahead() {
    let demo = Demo::start("two-houses");
    let mut maya = demo.enter();
    let beds = maya.link("Review the payment");
    assert_has(&maya.open(&beds).html, &["Garden Funders can stop it"]);
    let form = maya.link("Propose to stop it").replace("&#38;", "&");
    let (_, notice) = form.split_once("notice=").unwrap();
    let veto = [
        ("notice", notice.split('&').next().unwrap()),
        ("title", "No beds"),
        ("ground", "breach_of_agreement"),
    ];
    maya.send(&form, "review", &veto);
    maya.waits_for(&beds, "Cast the deciding vote");
    let veto = maya.link("Cast the deciding vote");
    maya.waits_for(&veto, "yes: 5");
    assert!(!maya.html.contains("stopped it"));
    maya.send(&veto, "vote1", &[("choice", "yes")]);
    maya.waits_for(&beds, "Garden Funders stopped it");

    maya.send("/demo", "repeat", &[]);
    assert_has(&maya.html, &["Buy a ride-on mower", "can stop it"]);
    maya.send("/demo", "skip", &[]);
    assert_has(&maya.html, &["Review ended", "<span>passed · "]);
    assert_has(&maya.open(&beds).html, &["Nothing is paid"]);

    let mut stranger = Visitor::at(&demo.url);
    for form in ["skip", "repeat", "renew"] {
        assert_eq!(stranger.send("/demo", form, &[]).status, 404);
    }
}

#[test]
fn a_visitor_who_skips_past_her_joint_vote_gets_another() {
    const COLD_STORE: &str = "Build a shared cold store";
    let demo = Demo::start("joint-venture");
    let mut maya = demo.enter();
    assert_has(&maya.send("/demo", "renew", &[]).html, &[VAN]);
    for form in ["skip", "repeat", "skip"] {
        maya.send("/demo", form, &[]);
    }
    maya.waits_for("/", "closed before you voted");
    assert_has(&maya.send("/demo", "renew", &[]).html, &[COLD_STORE]);
    vote(&mut maya, COLD_STORE, "yes");
    await_status(&mut maya, "Valley Co-op Network", COLD_STORE, "executed");
}

#[test]
fn the_terminal_introduces_the_two_tasks_that_the_browser_offers() {
    let folder = TempDir::new().unwrap();
    let log = folder.path().join("log");
    let mut command = program(folder.path());
    command.env("TMPDIR", folder.path()).arg("demo");
    let _process = Daemon::start_with_log(command, &log);
    let told = wait::until_ok(|| {
        let told = std::fs::read_to_string(&log).unwrap();
        if told.contains("Ctrl-C") {
            Ok(told.split_whitespace().collect::<Vec<_>>().join(" "))
        } else {
            Err(told)
        }
    });
    assert!(!told.contains("barbecue"), "{told}");
    assert_has(&told, &[VAN, "Build raised beds", "12 yes and 11 no"]);

    let mut maya = Visitor::at(between(&told, "\"Try the demo\": ", " "));
    maya.send("/demo", "demo", &[]);
    assert_has(&maya.html, &["your 2 tasks", VAN, "Build raised beds"]);
    let van = maya.link("Cast the deciding vote");
    // Either task can come first.
    maya.send("/demo", "skip", &[]);
    assert_has(&maya.html, &["Review ended", "<span>passed · "]);
    let last_vote = ["yes: 12, no: 11", "Your vote decides this for all 3 groups"];
    assert_has(&maya.open(&van).html, &last_vote);
}

#[test]
fn a_visitor_of_another_story_gets_a_new_key_and_a_seat() {
    let demo = Demo::start("fellowship");
    let mut visitor = demo.enter();
    vote(&mut visitor, "A rain barrel", "yes");
    await_status(&mut visitor, "Garden 1", "A rain barrel", "executed");
}
