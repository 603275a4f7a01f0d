//! The commands that manage a venture's plan and links. `barbecue` has the ordinary story.

use serde_json::Value;

use super::barbecue::clubs::{TerminalClub, text};
use super::barbecue::terminal_for;
use super::harness::assert_has;
use super::serve::site::Site;

#[test]
fn a_partners_link_is_read_replaced_and_cancelled() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let founder_link = text(&site.run(&["site", "founder-link", "new", "--json"]).json()["link"]);
    let hikers = TerminalClub::found(&terminal, &founder_link, "Hikers", &["hana", "hugo"]);
    let refuses = |line: &str, reason: &str| {
        let line = line.replace("CLUB", &hikers.address);
        assert_has(&terminal.run("hana", &line).error(), &[reason]);
    };

    let start = "venture start CLUB --name Picnic --partner Swimmers=20.50";
    refuses(&format!("{start} --share 4x"), "the amount \"4x\"");
    refuses(
        &format!("{start} --account-holder Rowers"),
        "exactly one --partner",
    );
    refuses("venture invite CLUB Rowers", "has no partners");
    let first = hikers.json(&format!("{start} --account-holder Swimmers"));
    let read = |plan: &Value| format!("venture read {}", plan["links"][0]["link"]);
    assert_has(
        &hikers.text(&read(&first)),
        &["Swimmers puts in $20.50", "account of Swimmers"],
    );
    refuses("venture propose CLUB Picnic", "can't vote yet");

    assert_has(
        &hikers.text("venture link Picnic 1"),
        &["open only on the computer"],
    );
    let second = hikers.json("venture link Picnic 1");
    refuses(&read(&first), "revoked or replaced");
    assert_has(
        &hikers.text("venture list"),
        &["Partner 1, Swimmers: Invited"],
    );
    assert_eq!(hikers.json("venture cancel picnic")["stage"], "called_off");
    refuses(&read(&second), "was called off");
}
