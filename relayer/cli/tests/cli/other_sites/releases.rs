//! A venture between this build and the last release, which is upgraded while a vote is open.

use std::path::PathBuf;
use std::process::Command;

use harness::wait::eventually;
use serde_json::json;
use test_support::program::{CommandOutput, named_by};

use super::hosting::wait_until_in_step;
use super::spare_keys::reconnected;
use super::{form, found};
use crate::cli::barbecue::clubs::{TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::{assert_has, binary};
use crate::cli::serve::site::Site;

const HIKERS: [&str; 2] = ["hana", "hugo"];
const SWIMMERS: [&str; 2] = ["sam", "sue"];

pub(super) fn released() -> PathBuf {
    named_by("FOLKMOOT_RELEASED").expect("set FOLKMOOT_RELEASED to what scripts/released prints")
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn the_last_release_hosts_the_venture() {
    work_together([released(), binary()], 0);
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn the_last_release_holds_the_account() {
    work_together([binary(), released()], 1);
}

/// Returns the released binary's version, such as `0.1.4`.
fn released_version() -> String {
    let output = Command::new(released()).arg("--version").output().unwrap();
    let printed = CommandOutput::of(&output).text();
    printed.split_whitespace().nth(1).unwrap().to_owned()
}

fn wait_for_finding(site: &Site, finding: &str) -> String {
    eventually(finding, || {
        let (_, report) = site.admin("/readyz");
        report.contains(finding).then_some(report)
    })
}

fn wait_for_text(club: &TerminalClub<'_>, line: &str, wanted: &str) {
    eventually(line, || club.text(line).contains(wanted).then_some(()));
}

fn pay(swimmers: &TerminalClub<'_>, cents: &str, payee: &str) {
    let payment = swimmers.item("CLUB", "to_pay", cents);
    assert_has(&text(&payment["payee"]), &[payee]);
    let status = swimmers.json(&format!(
        "books mark-paid CLUB {} TX-{cents}",
        payment["id"]
    ));
    assert_eq!(status["to_pay"], json!([]));
}

/// The first site has the venture, and the second holds its money. `old` is the position of the released one.
fn work_together(binaries: [PathBuf; 2], old: usize) {
    let mut sites = binaries.map(Site::start_binary);
    let [in_town, at_lake] = sites.each_ref().map(terminal_for);
    let hikers = found(&sites[0], &in_town, "Hikers", &HIKERS);
    let swimmers = found(&sites[1], &at_lake, "Swimmers", &SWIMMERS);
    swimmers.json("books record CLUB 1000 USD 'Opening balance'");
    swimmers.confirm("CLUB", "100000");
    let terms = "--partner Swimmers=600 --account-holder Swimmers";
    let [venture, copy] = form([&hikers, &swimmers], terms);
    let share = text(&swimmers.item(&copy, "transfers", "60000")["id"]);
    swimmers.json(&format!("books record-transfer {copy} {share}"));
    hikers.confirm(&venture, "60000");
    let version = released_version();
    let report = wait_for_finding(&sites[1 - old], &format!("runs release {version}"));
    assert!(!report.contains("Partners need release"), "{report}");

    std::fs::write(in_town.folder.path().join("till.txt"), "Charcoal, 20.00").unwrap();
    hikers.json(&format!(
        "books request {venture} 20 USD Charcoal --receipt till.txt"
    ));
    hikers.agree();
    swimmers.agree();
    pay(&swimmers, "2000", "hana");
    wait_for_text(&hikers, &format!("books export {venture}"), "TX-2000");
    swimmers.json(&format!(
        "books request {copy} 300 USD Band --supplier 'The Reeds'"
    ));
    hikers.agree();
    hikers.json(&format!("comment add {venture} 2 Waltzes"));
    wait_for_text(&swimmers, &format!("comment list {copy} 2"), "Waltzes");
    swimmers.json(&format!("comment add {copy} 2 Polkas"));
    wait_for_text(&hikers, &format!("comment list {venture} 2"), "Polkas");
    assert_everything_is_read(&sites);
    let addresses = [hikers.address, swimmers.address];

    sites[old].stop();
    sites[old].binary = binary();
    sites[old].restart();
    sites[old].wait_until_ready();
    let in_town = reconnected(in_town, &sites[0]);
    let at_lake = reconnected(at_lake, &sites[1]);
    let hikers = TerminalClub::existing(&in_town, &addresses[0], &HIKERS);
    let swimmers = TerminalClub::existing(&at_lake, &addresses[1], &SWIMMERS);
    swimmers.agree();
    pay(&swimmers, "30000", "The Reeds");
    wait_for_text(&hikers, &format!("books export {venture}"), "TX-30000");
    let votes = "group show CLUB --proposals --all --show-private";
    for club in [&hikers, &swimmers] {
        wait_for_text(club, votes, "Joint result");
    }
    wait_until_in_step(sites.each_ref());
    for (club, group) in [(&hikers, &venture), (&swimmers, &copy)] {
        assert_eq!(club.balance(group), "28000");
        let comments = club.json(&format!("comment list {group} 2")).to_string();
        assert_eq!(
            ["Waltzes", "Polkas"].map(|word| comments.matches(word).count()),
            [1, 1]
        );
    }
    assert_everything_is_read(&sites);
}

fn assert_everything_is_read(sites: &[Site; 2]) {
    for site in sites {
        let report = wait_for_finding(site, "The other site runs release");
        assert!(!report.contains("Items"), "{report}");
    }
}
