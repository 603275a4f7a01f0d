//! An oversight group's veto and ratification travel with their records.

use folkmoot_chain::keystore::EthereumSigner;
use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::{Value, json};

use super::{download_vote_as, found, found_public, url, verify};
use crate::cli::barbecue::clubs::{TerminalClub, text};
use crate::cli::barbecue::terminal_for;
use crate::cli::harness::assert_has;
use crate::cli::serve::site::Site;

const RECOUNTED: &str = "counted the ballots";

/// Returns the address by which the funders' site knows the team.
fn start_oversight(funders: &TerminalClub<'_>, team: &TerminalClub<'_>) -> String {
    let plan = funders.json("venture oversight CLUB --of Gardeners");
    team.json(&format!("venture accept CLUB {}", plan["links"][0]["link"]));
    for club in [funders, team] {
        club.wait_for("venture list", |plan| {
            let mut partners = plan["partners"].as_array()?.iter();
            partners.find(|own| own["group"] == club.address && own["state"] == "to_propose")
        });
        club.json("venture propose CLUB Gardeners");
        club.decide();
    }
    text(&funders.wait_for("venture list", |plan| {
        (plan["stage"] == "started").then(|| &plan["partners"][1]["group"])
    }))
}

#[test]
fn a_veto_and_a_ratification_are_recounted_and_pass_verify() {
    let (town, country) = (Site::start(), Site::start());
    let terminals = [terminal_for(&town), terminal_for(&country)];
    let team = found(&town, &terminals[0], "Gardeners", &["gus", "gil"]);
    let funders = found_public(&country, &terminals[1], "Funders", &["fay", "fin"]);
    let proxy = start_oversight(&funders, &team);
    let secret = text(&team.json("keys export gil")["secret"]);
    let wallet = EthereumSigner::from_mnemonic(&secret.into()).unwrap();
    let mut gil = Visitor::signed_in(&url(&town), &wallet);
    let page = |number: &Value| format!("/groups/{}/proposals/{number}", team.address);
    let funders_site = url(&country);
    let at_the_funders = ["--partner-site", funders_site.as_str()];

    team.json("books record CLUB 1000 USD 'Opening balance'");
    team.confirm("CLUB", "100000");
    team.json("books request CLUB 800 USD 'A hot tub' --supplier 'Timber Yard'");
    let tub = team.agree();
    let veto = format!(
        "propose {} --title No --veto {proxy}:{tub} --ground misaligned-with-purpose",
        funders.address
    );
    eventually("the funders can veto", || {
        (terminals[1].run("fay", &veto).code == 0).then_some(())
    });
    funders.decide();
    let mut file = download_vote_as(&mut gil, &page(&tub), "Funders", RECOUNTED);
    assert_has(
        &verify(&town, &file, &at_the_funders).text(),
        &[
            "Funders vetoed proposal",
            "ballots in its record",
            "members cast this vote",
        ],
    );
    let record = &mut file["partner_vote"]["record"];
    let mut outvoted: Value = serde_json::from_str(&text(record)).unwrap();
    outvoted["electorate"] = json!({ "weight": 50, "seats": 50 });
    *record = json!(outvoted.to_string());
    let refused = verify(&town, &file, &at_the_funders);
    assert_eq!(refused.code, 1, "{refused:?}");
    assert_has(&refused.stdout, &["the veto didn't pass"]);

    // A limit on members could be used to bypass the reviews, so the funders must ratify it.
    let mut rules = team.json("charter show CLUB")["charter"].take();
    rules["core_limit"] = json!(50);
    let path = terminals[0].folder.path().join("rules.json");
    std::fs::write(path, rules.to_string()).unwrap();
    team.json("propose CLUB --title Limit --amend-charter rules.json");
    let limit = team.agree();
    funders.agree();
    let file = download_vote_as(&mut gil, &page(&limit), "Funders", RECOUNTED);
    assert_has(
        &verify(&town, &file, &at_the_funders).text(),
        &[
            "Funders voted yes",
            "ballots in its record",
            "members cast this vote",
        ],
    );
}
