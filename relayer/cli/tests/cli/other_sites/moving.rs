//! Both sites of a link change their addresses at once.

use harness::wait::eventually;
use serde_json::json;

use super::spare_keys::reconnected;
use super::{form, found};
use crate::cli::barbecue::clubs::{TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::assert_has;
use crate::cli::serve::site::Site;

#[test]
fn one_host_gives_the_other_sites_new_address() {
    let (mut town, mut country) = (Site::start(), Site::start());
    let (in_town, in_country) = (terminal_for(&town), terminal_for(&country));
    let bakery = found(&town, &in_town, "Bakery", &["ann", "abe"]);
    let farm = found(&country, &in_country, "Farm", &["ben", "bea"]);
    let [venture, _] = form([&bakery, &farm], "--partner Farm");
    let addresses = [bakery.address, farm.address];
    let former = text(&country.started["url"]);
    town.stop();
    country.stop();
    for site in [&mut town, &mut country] {
        site.restart();
        site.wait_until_ready();
    }

    let current = text(&country.started["url"]);
    let give = |from: &str, to: &str| town.run(&["site", "links", "move", from, to]);
    assert_has(
        &give("farm.example", &current).error(),
        &["no connection with farm.example"],
    );
    assert_has(
        &give(&former, "the farm").error(),
        &["must be a URL", "the farm"],
    );
    assert_has(&give(&former, &current).text(), &["now calls"]);

    let in_town = reconnected(in_town, &town);
    let in_country = reconnected(in_country, &country);
    let bakery = TerminalClub::existing(&in_town, &addresses[0], &["ann", "abe"]);
    let farm = TerminalClub::existing(&in_country, &addresses[1], &["ben", "bea"]);
    bakery.json(&format!("propose CLUB --upstream {venture} --title Van"));
    bakery.agree();
    farm.agree();
    bakery.executed(&venture, &json!(1));
}

#[test]
fn a_partner_follows_a_new_address_by_itself() {
    let (town, country) = (Site::start(), Site::start());
    let (in_town, in_country) = (terminal_for(&town), terminal_for(&country));
    let bakery = found(&town, &in_town, "Bakery", &["ann", "abe"]);
    let farm = found(&country, &in_country, "Farm", &["ben", "bea"]);
    form([&bakery, &farm], "--partner Farm");

    let renamed = text(&country.started["url"]).replace("localhost", "farm.localhost");
    country.json(&["site", "address", &renamed]);
    crate::cli::serve::address::arrive(&country, &renamed);
    eventually("the town has the new address", || {
        let links = town.run(&["doctor"]).stdout;
        links.contains("farm.localhost").then_some(())
    });
}
