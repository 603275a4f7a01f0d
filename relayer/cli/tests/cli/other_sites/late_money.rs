//! A cost that is recorded after a partner has left, while one of the two sites runs the last release.

use super::releases::released;
use super::{form, found};
use crate::cli::barbecue::clubs::{TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::binary;
use crate::cli::serve::site::Site;

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_venture_on_the_last_release_lowers_a_leavers_refund() {
    with_venture(0, "--partner Swimmers=300", charge_after_leaving);
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_leaver_on_the_last_release_sees_its_lower_refund() {
    with_venture(1, "--partner Swimmers=300", charge_after_leaving);
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_holder_on_the_last_release_shares_a_cost_after_closing() {
    with_venture(
        1,
        "--share 150 --partner Swimmers=300 --account-holder Swimmers",
        |clubs, ventures| {
            let [hikers, swimmers] = clubs;
            let [venture, copy] = ventures;
            record_share(clubs, ventures, "15000");
            hikers.json(&format!("books close {venture}"));
            hikers.agree();
            swimmers.agree();
            swimmers.item("CLUB", "transfers", "30000");
            swimmers.json(&format!("books charge {copy} 90 USD Hall"));
            hikers.confirm(venture, "9000");
            assert_eq!(hikers.item("CLUB", "transfers", "12000")["amount"], "12000");
            // Two of the holder's members must confirm a refund that another site reports.
            swimmers.wait_for("books status CLUB", |status| {
                let mut headings = status["unconfirmed"].as_array()?.iter();
                headings.find(|heading| text(heading).contains("pay $120 to"))
            });
        },
    );
}

/// The Hikers' site has the venture. `old` is the position of the released site.
fn with_venture(old: usize, terms: &str, story: impl FnOnce(&[TerminalClub<'_>; 2], &[String; 2])) {
    let mut binaries = [binary(), binary()];
    binaries[old] = released();
    let sites = binaries.map(Site::start_binary);
    let terminals = sites.each_ref().map(terminal_for);
    let clubs = [
        found(&sites[0], &terminals[0], "Hikers", &["hana", "hugo"]),
        found(&sites[1], &terminals[1], "Swimmers", &["sam", "sue"]),
    ];
    for club in &clubs {
        club.json("books record CLUB 1000 USD 'Opening balance'");
        club.confirm("CLUB", "100000");
    }
    let ventures = form(clubs.each_ref(), terms);
    record_share(&clubs, &ventures, "30000");
    story(&clubs, &ventures);
}

fn record_share(
    [hikers, swimmers]: &[TerminalClub<'_>; 2],
    [venture, copy]: &[String; 2],
    cents: &str,
) {
    let share = text(&swimmers.item(copy, "transfers", cents)["id"]);
    swimmers.json(&format!("books record-transfer {copy} {share}"));
    hikers.confirm(venture, cents);
}

/// The Swimmers had the only share, so an earlier cost is all theirs.
fn charge_after_leaving(clubs: &[TerminalClub<'_>; 2], [venture, copy]: &[String; 2]) {
    let [hikers, swimmers] = clubs;
    swimmers.json(&format!("books leave CLUB {copy}"));
    swimmers.decide();
    hikers.item("CLUB", "to_pay", "30000");
    for (line, cents) in [
        (format!("books record {venture} 100 USD Raffle"), "10000"),
        (
            format!("books charge {venture} 90 USD Hall --date 2020-01-01"),
            "9000",
        ),
    ] {
        hikers.json(&line);
        // A sole partner confirms by a vote, and only its representative opens that without a vote for permission.
        let entry = text(&hikers.item(venture, "to_confirm", cents)["id"]);
        hikers.json(&format!("books confirm {venture} '{entry}'"));
        hikers.agree();
        hikers.wait_for(&format!("books status {venture}"), |status| {
            status["to_confirm"]
                .as_array()?
                .is_empty()
                .then_some(status)
        });
    }
    assert_both_see_refund(hikers, swimmers, "21000");
}

fn assert_both_see_refund(holder: &TerminalClub<'_>, partner: &TerminalClub<'_>, cents: &str) {
    for (club, list) in [(holder, "to_pay"), (partner, "transfers")] {
        assert_eq!(club.item("CLUB", list, cents)["amount"], cents);
    }
}
