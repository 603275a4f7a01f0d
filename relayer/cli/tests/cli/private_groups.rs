//! Private texts and joint books from the command line, apart from the steps in the barbecue story.

use std::time::{SystemTime, UNIX_EPOCH};

use folkmoot_services::personal_data::rfc3339;
use serde_json::json;

use super::barbecue::clubs::{TerminalClub, text};
use super::barbecue::terminal_for;
use super::harness::{CommandOutput, assert_has};
use super::serve::site::Site;

fn link(site: &Site) -> String {
    text(&site.json(&["site", "founder-link", "new"])["link"])
}

#[test]
fn every_command_shows_a_member_the_private_names_and_texts_without_a_prompt() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let club = TerminalClub::found(&terminal, &link(&site), "Hikers", &["hana", "hugo", "hedy"]);
    let command = |line: &str| terminal.command("hana", &line.replace("CLUB", &club.address));
    let run = |command: &mut std::process::Command| CommandOutput::of(&command.output().unwrap());
    let shown = |line: &str| run(&mut command(line)).text();
    club.json_as(1, "propose CLUB --title Boots");
    club.json_as(1, r#"vote CLUB 1 yes --reason '=1 "big" step'"#);
    club.json("seat change CLUB 3 --name Heidi");
    for (line, expected) in [
        ("inbox", "Boots"),
        ("seat list CLUB", "hedy Quillfeather"),
        ("seat list CLUB --csv", "hedy Quillfeather"),
        ("group show CLUB", "hugo Quillfeather"),
        ("group show CLUB --proposal 1", r#"=1 "big" step"#),
        (
            "group show CLUB --proposal 1 --csv",
            r#""'=1 ""big"" step""#,
        ),
        ("vote CLUB 1 no --dry-run", "Boots"),
        (
            "treasury dues CLUB 1ustake --from 2020-01-01",
            "hugo Quillfeather",
        ),
    ] {
        let output = shown(line);
        assert_has(&output, &[expected]);
        assert!(!output.contains("private:"), "{line}: {output}");
    }
    assert_has(&shown("group show CLUB --proposal 2"), &["Heidi"]);
    let by_name = run(&mut command("election nominate CLUB 1 Hugo")).error();
    assert_has(
        &by_name,
        &["write the member's number", "hugo Quillfeather"],
    );

    // JSON keeps the chain's values, and gains the texts only on request.
    let plain = club.json("seat list CLUB");
    assert!(!plain.to_string().contains("Quillfeather"), "{plain}");
    let completed = club.json("seat list CLUB --show-private");
    assert_eq!(completed["seats"], plain["seats"]);
    let reference = text(&plain["seats"][0]["name"]);
    assert_eq!(completed["private_texts"][&reference], "hana Quillfeather");

    // An entry's reference is its ID, and a wallet must get the message that is signed.
    let recorded = club.json("books record CLUB 5 USD Raffle");
    let entry = text(&recorded["pending"][0]["entry"]["reference"]);
    assert_has(&shown("books show CLUB"), &[&entry, "hana Quillfeather"]);
    let to_sign = shown("sign ballot CLUB 1 yes --seat 3 --format eip191");
    assert!(!to_sign.contains("Boots"), "{to_sign}");

    // A script has a token, and no key.
    let token = text(&club.json("token create CLUB Reports")["secret"]);
    let as_script = |line: &str, token: &str| {
        let mut command = command(line);
        command
            .env_remove("FOLKMOOT_KEY")
            .env_remove("FOLKMOOT_PASSPHRASE");
        run(command.env("FOLKMOOT_TOKEN", token))
    };
    assert_eq!(as_script("seat list CLUB --json", &token).json(), completed);
    assert_has(
        &as_script("books status CLUB", &token).text(),
        &["Raffle", &entry],
    );
    assert_has(
        &as_script("seat list CLUB", "stale").error(),
        &["FOLKMOOT_TOKEN"],
    );

    for (variable, value) in [
        ("FOLKMOOT_PASSPHRASE", None),
        ("FOLKMOOT_PASSPHRASE", Some("wrong")),
        ("FOLKMOOT_RELAYER", None),
        ("FOLKMOOT_KEY", Some("nobody")),
    ] {
        let run_without = |line: &str| match value {
            Some(value) => run(command(line).env(variable, value)),
            None => run(command(line).env_remove(variable)),
        };
        let output = run_without("seat list CLUB");
        assert_eq!(output.stderr, "", "{variable}");
        assert_has(&output.text(), &[&reference]);
        run_without("seat list CLUB --show-private").error();
    }
}

#[test]
fn a_treasurer_sets_dues_works_through_a_statement_and_cancels_a_payment() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let club = TerminalClub::found(&terminal, &link(&site), "Hikers", &["hana", "hugo"]);
    let shown = |line: &str| club.text(&line.replace("CLUB", &club.address));
    let write = |name: &str, content: &str| {
        std::fs::write(terminal.folder.path().join(name), content).unwrap()
    };
    let year = &rfc3339(
        SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .unwrap()
            .as_secs(),
    )[..4];
    let set = format!("books dues set CLUB 30 USD --every year --from {year}-01-01");
    assert_has(&shown(&set), &["You owe $30", "Reference: RF"]);

    write(
        "bank.csv",
        "Date,Text,Amount\n03/04/2025,hugo Quillfeather,500.00\n03/04/2025,Fee,-4.50",
    );
    assert_has(
        &shown("books import CLUB bank.csv"),
        &["Which day is", "--answer day-first"],
    );
    let rows = club.json("books statement read CLUB --answer day-first")["rows"].take();
    let [grant, fee] = [50_000, -450].map(|cents| {
        let mut rows = rows.as_array().unwrap().iter();
        text(&rows.find(|row| row["amount"] == cents).unwrap()["id"])
    });
    assert_has(
        &shown("books statement show CLUB"),
        &["A name alone credits nobody", "--payer 2"],
    );
    assert_has(
        &shown(&format!("books statement row CLUB {grant} --payer 2")),
        &["New income: $500 · hugo"],
    );
    club.json("books statement record CLUB");
    club.confirm("CLUB", "50000");
    club.json(&format!("books statement record CLUB {fee} --charges"));
    club.confirm("CLUB", "450");
    club.json("books charge CLUB 1 USD Postage");
    club.confirm("CLUB", "100");
    assert_has(
        &shown("books dues behind CLUB"),
        &["hana Quillfeather (1) owes $30"],
    );
    assert_has(
        &shown("books report CLUB --year 2025"),
        &["Income: $500", "Spending: $4.50"],
    );

    write("receipt.txt", "Flour");
    let request = "books request CLUB 40 USD Flour --receipt receipt.txt";
    club.json(request);
    club.decide();
    assert_has(&shown(request), &["The same receipt"]);
    club.decide();
    let to_pay = club.wait_for("books status CLUB", |status| {
        status["to_pay"].get(1).map(|_| &status["to_pay"])
    });
    let [first, second] = [0, 1].map(|place| text(&to_pay[place]["id"]));
    assert_has(
        &shown(&format!("books cancel CLUB {second}")),
        &["To put back"],
    );
    club.json(&format!("books cancel CLUB {second} --put-back"));
    club.confirm("CLUB", "4000");
    club.json(&format!("books cancel CLUB {first} --propose"));
    club.decide();
    club.wait_for("books status CLUB", |status| {
        (status["balance"] == "49450").then_some(status)
    });
}

#[test]
fn a_member_creates_lists_and_revokes_a_token() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let club = TerminalClub::found(&terminal, &link(&site), "Hikers", &["hana", "hugo"]);
    let created = club.json("token create CLUB Reminders --write --days 7");
    assert!(text(&created["secret"]).starts_with("folkmoot_token_"));
    let id = text(&created["id"]);
    assert_has(
        &club.text("token list"),
        &[&id, "Reminders: write access to Hikers"],
    );
    let revoke = format!("token revoke {id}");
    assert_has(&terminal.run("hugo", &revoke).error(), &["no such token"]);
    club.text(&revoke);
    assert_eq!(club.json("token list"), json!({ "tokens": [] }));
}

#[test]
fn partners_pay_in_more_correct_their_books_and_close_the_venture() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let hikers = TerminalClub::found(&terminal, &link(&site), "Hikers", &["hana", "hugo"]);
    let rowers = TerminalClub::found(&terminal, &link(&site), "Rowers", &["ria", "rob"]);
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

    rowers.json("books record CLUB 500 USD Dues");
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

#[test]
fn a_member_funds_a_round_and_takes_the_rest_back() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    let club = TerminalClub::found(&terminal, &link(&site), "Garden", &["gia", "maya"]);
    let paid_in = club.json_as(1, "books stake pay-in CLUB 2 6000 USD --commit 4000");
    assert_eq!(paid_in["waiting"][0]["stake"]["pledge"], "400000");
    let confirmed = club.json("books stake confirm CLUB 2");
    assert!(
        confirmed["waiting"][0]["stage"]["confirmed"].is_object(),
        "{confirmed}"
    );

    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
    let ends_on = rfc3339(now.as_secs() + 90 * 24 * 60 * 60);
    club.json(&format!("books stake start-round CLUB {ends_on}"));
    for member in [0, 1] {
        club.json_as(member, "vote CLUB 1 yes");
    }
    club.executed(&club.address, &json!(1));
    club.json_as(1, "books stake take-back CLUB 500 USD");
    club.wait_for("books status CLUB", |status| status["to_pay"].get(0));
    let mine = club.json_as(1, "books stake mine CLUB");
    assert_eq!(
        [&mine["free"], &mine["owed"], &mine["in_round"]["unspent"]],
        ["150000", "50000", "400000"]
    );
    let request = club.json("books request CLUB 900 USD Beds --from-round");
    assert!(request["warnings"].is_null(), "{request}");
}
