//! A cost that is recorded after a partner has left, while one of the two sites runs release 0.1.2.

use super::releases::released;
use super::{form, found};
use crate::cli::barbecue::clubs::{Club, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::{assert_has, binary};
use crate::cli::serve::site::Site;

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_venture_on_the_earlier_release_keeps_its_claims() {
    with_venture(0, "--partner Swimmers=300", charge_after_leaving);
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_leaver_on_the_earlier_release_gets_its_refund_and_one_claim() {
    with_venture(1, "--partner Swimmers=300", |clubs, ventures| {
        charge_after_leaving(clubs, ventures);
        let status = clubs[0].json(&format!("books status {}", ventures[0]));
        assert_has(
            &status["settlements"].to_string(),
            &["runs an earlier version", "$300", "$210"],
        );
    });
}

#[test]
#[ignore = "needs a released binary: .ci/full old-partner"]
fn a_holder_on_the_earlier_release_shares_a_cost_after_closing() {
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
            assert_both_see_claim(clubs, ["Hikers", "Swimmers"], 3_000);
            let own_cost = swimmers.item("CLUB", "differences", "9000");
            assert_eq!(own_cost["sides"][0]["to_enter"], -9_000);
        },
    );
}

/// The Hikers' site has the venture. `old` is the position of the released site.
fn with_venture(old: usize, terms: &str, story: impl FnOnce(&[Club<'_>; 2], &[String; 2])) {
    let mut binaries = [binary(), binary()];
    binaries[old] = released();
    let sites = binaries.map(Site::start_binary);
    let terminals = sites.each_ref().map(terminal_for);
    let clubs = [
        found(&sites[0], &terminals[0], "Hikers", &["hana", "hugo"]),
        found(&sites[1], &terminals[1], "Swimmers", &["sam", "sue"]),
    ];
    for club in &clubs {
        club.json("books record CLUB 1000 USD 'Opening balance' --private");
        club.confirm("CLUB", "100000");
    }
    let ventures = form(clubs.each_ref(), terms);
    record_share(&clubs, &ventures, "30000");
    story(&clubs, &ventures);
}

fn record_share([hikers, swimmers]: &[Club<'_>; 2], [venture, copy]: &[String; 2], cents: &str) {
    let share = text(&swimmers.item(copy, "transfers", cents)["id"]);
    swimmers.json(&format!("books record-transfer {copy} {share}"));
    hikers.confirm(venture, cents);
}

/// The Swimmers had the only share, so an earlier cost is all theirs.
fn charge_after_leaving(clubs: &[Club<'_>; 2], [venture, copy]: &[String; 2]) {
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
    assert_both_see_claim(clubs, ["Swimmers", "Hikers"], 9_000);
    swimmers.item("CLUB", "transfers", "30000");
}

/// `parties` names the debtor first.
fn assert_both_see_claim(clubs: &[Club<'_>; 2], parties: [&str; 2], cents: i64) {
    for club in clubs {
        let claim = club.item("CLUB", "differences", &cents.to_string());
        assert_eq!(claim["kind"], "claim");
        for (side, party) in parties.into_iter().enumerate() {
            assert_eq!(claim["sides"][side]["account_holder"]["name"], party);
            assert_eq!(claim["sides"][side]["owed"], cents);
        }
    }
}
