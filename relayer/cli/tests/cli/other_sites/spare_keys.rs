//! A link outlives the passphrases of both its sites.

use harness::wait::eventually;
use serde_json::json;

use super::hosting::wait_until_in_step;
use super::{form, found};
use crate::cli::barbecue::clubs::{Terminal, TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::assert_has;
use crate::cli::serve::site::Site;

const REBUILD: [&str; 6] = [
    "site",
    "rebuild",
    "keys",
    "--spare",
    "--from-file",
    "phrase",
];

fn write_phrase(site: &Site, phrase: &str) {
    std::fs::write(site.folder.path().join("phrase"), phrase).unwrap();
}

/// Keeps the members' keys after their site has restarted on other ports.
pub(super) fn reconnected(terminal: Terminal, site: &Site) -> Terminal {
    let mut reconnected = terminal_for(site);
    reconnected.folder = terminal.folder;
    reconnected
}

#[test]
fn both_sites_lose_their_passphrase_and_continue_with_a_spare_key() {
    let mut town = Site::start_with(&[("FOLKMOOT_LOG", "info")]);
    let mut country = Site::start();
    let (in_town, in_country) = (terminal_for(&town), terminal_for(&country));
    let bakery = found(&town, &in_town, "Bakery", &["ann", "abe"]);
    let farm = found(&country, &in_country, "Farm", &["ben", "bea"]);
    let [venture, _] = form([&bakery, &farm], "--public --partner Farm");

    // The farm lists a key of its own. The town's host keeps the relayer's recovery phrase, which serves every group there.
    let spare = farm.json("keys new spare --work-factor 10");
    let mut rules = farm.json("charter show CLUB")["charter"].take();
    let accounts = rules["group_accounts"].as_array_mut().unwrap();
    accounts.push(json!(spare["address"]));
    let file = in_country.folder.path().join("rules.json");
    std::fs::write(file, rules.to_string()).unwrap();
    farm.json("propose CLUB --title Spare --amend-charter rules.json");
    farm.decide();
    let towns_phrase = text(&town.json(&["keys", "export", "relayer"])["secret"]);
    bakery.json(&format!("propose CLUB --upstream {venture} --title Stall"));
    bakery.agree();
    farm.agree();
    bakery.executed(&venture, &json!(1));
    wait_until_in_step([&town, &country]);
    let addresses = [bakery.address, farm.address];

    // The country's disk fails, and its backup has no passphrase. A restore also needs the spare for its new epoch.
    country.text(&["backup", "site.backup"]);
    country.kill();
    std::fs::remove_dir_all(country.home()).unwrap();
    country.text(&["restore", "site.backup"]);
    write_phrase(&country, &text(&spare["mnemonic"]));
    assert_eq!(country.json(&REBUILD)["relayer_account"], spare["address"]);
    country.restart();
    // The town is about to move too, so it must first learn where the country is.
    eventually(
        "the town accepts a message that the spare has signed",
        || town.log().contains("has a new address").then_some(()),
    );
    wait_until_in_step([&town, &country]);

    town.stop();
    std::fs::remove_file(town.home().join("passphrase")).unwrap();
    write_phrase(&town, "not a recovery phrase");
    assert_has(&town.run(&REBUILD).error(), &["mnemonic"]);
    assert!(!town.home().join("keys.locked").exists());
    write_phrase(&town, &towns_phrase);
    assert_has(&town.text(&REBUILD), &["will sign with the spare key"]);
    for entry in std::fs::read_dir(town.home().join("keys")).unwrap() {
        let stored = std::fs::read(entry.unwrap().path()).unwrap();
        assert!(!String::from_utf8_lossy(&stored).contains(&towns_phrase));
    }
    town.restart();

    let in_town = reconnected(in_town, &town);
    let in_country = reconnected(in_country, &country);
    let bakery = TerminalClub::existing(&in_town, &addresses[0], &["ann", "abe"]);
    let farm = TerminalClub::existing(&in_country, &addresses[1], &["ben", "bea"]);
    bakery.json(&format!("propose CLUB --upstream {venture} --title Van"));
    bakery.agree();
    farm.agree();
    bakery.executed(&venture, &json!(2));
    wait_until_in_step([&town, &country]);
}
