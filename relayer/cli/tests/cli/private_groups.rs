//! Private texts and joint books from the command line, apart from the steps in the barbecue story.

use serde_json::{Value, json};

use super::barbecue::clubs::{Club, Terminal, text};
use super::harness::assert_has;
use super::serve::site::Site;

fn terminal(site: &Site) -> Terminal {
    let running = std::fs::read(site.home().join("running.json")).unwrap();
    let running: Value = serde_json::from_slice(&running).unwrap();
    Terminal::new(text(&running["node"]), text(&running["url"]))
}

fn link(site: &Site) -> String {
    text(&site.json(&["site", "founder-link", "new"])["link"])
}

#[test]
fn a_text_stays_private_on_request_and_is_otherwise_published_with_a_warning() {
    let site = Site::start();
    let terminal = terminal(&site);
    let club = Club::found(&terminal, &link(&site), "Hikers", &["hana", "hugo", "hedy"]);
    let stderr = |line: &str| {
        let output = terminal.run("hugo", &line.replace("CLUB", &club.address));
        assert_eq!(output.code, 0, "{output:?}");
        output.stderr
    };
    for line in [
        "propose CLUB --title Boots --private --dry-run",
        "propose CLUB --title Boots --text Waterproof --private",
        "vote CLUB 1 yes --reason Blisters --private",
    ] {
        assert_eq!(stderr(line), "");
    }
    let on_chain = site
        .json(&["group", "show", &club.address, "--proposal", "1"])
        .to_string();
    for private in ["Boots", "Waterproof", "Blisters"] {
        assert!(!on_chain.contains(private), "{on_chain}");
    }
    assert_eq!(
        club.json_as(1, "register my-data")["groups"][0]["reasons"],
        json!(["Blisters"])
    );

    for line in ["propose CLUB --title Maps", "vote CLUB 2 yes --reason Lost"] {
        assert_has(
            &stderr(line),
            &["publishes its text permanently", "--private"],
        );
    }
    assert_has(
        &site
            .json(&["group", "show", &club.address, "--proposal", "2"])
            .to_string(),
        &["Maps", "Lost"],
    );
}

#[test]
fn partners_pay_in_more_correct_their_books_and_close_the_venture() {
    let site = Site::start();
    let terminal = terminal(&site);
    let hikers = Club::found(&terminal, &link(&site), "Hikers", &["hana", "hugo"]);
    let rowers = Club::found(&terminal, &link(&site), "Rowers", &["ria", "rob"]);
    let plan = hikers.json("venture start CLUB --name Regatta --partner Rowers");
    let accepted = rowers.json(&format!("venture accept CLUB {}", plan["links"][0]["link"]));
    let venture = text(&accepted["venture"]);
    for (name, address) in [
        ("Regatta", &venture),
        ("Hikers", &hikers.address),
        ("Rowers", &rowers.address),
    ] {
        hikers.text(&format!("names add {name} {address}"));
    }
    for club in [&hikers, &rowers] {
        club.json(&format!("venture propose CLUB {}", plan["id"]));
        club.decide();
    }
    let decide_jointly = |line: &str| {
        let opened = hikers.json(line);
        assert_eq!(opened["group"], venture);
        hikers.agree();
        rowers.agree();
        hikers.executed(&venture, &opened["proposal"]);
    };
    let error = |line: &str| terminal.run("hana", line).error();
    assert_has(
        &error("books ask Regatta 300 EUR"),
        &["currency of the group's books"],
    );
    assert_has(
        &error("books start Regatta --account-holder Hikers"),
        &["already"],
    );
    decide_jointly("books ask Regatta 300 USD");

    rowers.json("books record CLUB 500 USD Dues --private");
    rowers.confirm("CLUB", "50000");
    assert_has(
        &rowers.text("books pay-share Rowers Regatta"),
        &["150", "is open in Rowers"],
    );
    rowers.decide();
    let share = text(&rowers.item("Regatta", "transfers", "15000")["id"]);
    assert_has(
        &rowers.text("books status Regatta"),
        &["$150 from Rowers", &share],
    );
    rowers.json(&format!("books record-transfer Regatta {share}"));
    hikers.confirm("Regatta", "15000");
    assert_has(
        &rowers.text("books shares Regatta"),
        &["Rowers paid in $150", "account of Hikers"],
    );

    hikers.json("books record Regatta 9 USD Typo");
    let typo = hikers.item("Regatta", "to_confirm", "900");
    assert_eq!(
        hikers.json(&format!("books discard Regatta {}", typo["id"]))["pending"],
        json!([])
    );
    hikers.json("books record Regatta 20 USD Tickets");
    rowers.confirm("Regatta", "2000");
    assert_eq!(hikers.balance("Regatta"), "17000");
    let income = hikers.json("books reverse Regatta");
    hikers.json(&format!("books reverse Regatta {}", income["id"]));
    rowers.confirm("Regatta", "2000");

    let request = terminal.run("rob", "books request Regatta 200 USD Oars --dry-run");
    assert_has(
        &request.stderr,
        &["would fail if it were executed today", "150"],
    );
    assert_has(&request.text(), &["Rowers first votes on passing it on"]);
    decide_jointly("books close Regatta");
    assert_has(
        &text(&hikers.item("CLUB", "to_pay", "15000")["payee"]),
        &["Rowers"],
    );
}
