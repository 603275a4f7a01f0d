//! `group show` adds the details of a payment that only the site has.

use super::barbecue::clubs::{TerminalClub, text};
use super::barbecue::{NEW_LINK, terminal_for};
use super::harness::assert_has;
use super::serve::site::Site;

#[test]
fn members_see_the_supplier_and_that_the_payment_was_cancelled() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let link = text(&site.run(&NEW_LINK).json()["link"]);
    let club = TerminalClub::found(&terminal, &link, "Gardeners", &["gus", "gil"]);
    club.json("books record CLUB 100 USD Grant");
    club.confirm("CLUB", "10000");
    let opened = club.json("books request CLUB 40 USD Planks --supplier 'Timber Yard'");
    let number = opened["proposal"].to_string();
    let show = format!("group show {} --proposal {number}", club.address);
    club.decide();
    let approved = club.text(&show);
    assert_has(
        &approved,
        &["to “Timber Yard”", "\n  passed · waiting for transfer\n"],
    );
    assert!(!approved.contains("cancelled"), "{approved}");

    let payment = text(&club.item("CLUB", "to_pay", "4000")["id"]);
    club.json(&format!("books cancel CLUB {payment} --propose"));
    club.decide();
    club.wait_for("books status CLUB", |status| {
        status.get("to_pay").filter(|list| list[0].is_null())
    });
    assert_has(&club.text(&show), &["\n  passed · cancelled\n"]);
    let list = club.text(&format!("group show {} --proposals --all", club.address));
    assert_eq!(list.matches("\n  passed · cancelled").count(), 1);

    let for_host = site.text(&["group", "show", &club.address, "--proposal", &number]);
    assert!(!for_host.contains("Timber"), "{for_host}");
}
