//! Secret votes, from the key ceremony to their verification.

use std::fs::File;

use folkmoot_chain::Client;
use folkmoot_journal::Record;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::ProposalId;
use serde_json::{Value, json};

use super::coop::{Coop, Tap, VOTERS};
use crate::cli::groups_of_groups::rows_of;
use crate::cli::harness::{CommandOutput, Daemon, assert_has};
use crate::cli::relay::command;

#[test]
fn a_secret_election_is_counted_and_verified() {
    let coop = Coop::with_tellers(&json!({}));
    coop.run(9, "delegate to G Sam --for 90d").text();
    coop.wait("1h");
    coop.says(
        1,
        "election call G chair --method up-to-1",
        &["Ballots are secret"],
    );
    for candidate in [5, 6] {
        coop.run(candidate, "election stand G 3").text();
    }
    coop.wait("7d");
    coop.withholds(1, "election vote G 3 Eve Flo", "error: ");
    coop.withholds(3, "election vote G 3 Eve --for Ida", "not the delegate");
    let replaced = coop.run(1, "election vote G 3 Flo --json").json();
    coop.says(1, "election vote G 3 Eve", &["tracking code", "--for 9"]);
    let by_proxy = coop.run(1, "election vote G 3 Eve --for Ida --json").json();
    coop.withholds(3, "election vote G 3", "no vote was entered");
    coop.types(3, "election vote G 3", "5\n").text();
    for (voter, choice) in [(4, "Flo"), (5, "--blank")] {
        coop.run(voter, &format!("election vote G 3 {choice}"))
            .text();
    }
    let printed = coop.run(0, "election vote G 3 Eve --print-request Flo");
    assert_has(&printed.stderr, &["tracking code"]);
    coop.write("request.json", &printed.text());
    coop.says(
        6,
        "booth submit G 3 request.json",
        &["cast a secret ballot"],
    );
    assert_has(
        &coop.run(6, "booth submit G 3 request.json").error(),
        &["revision"],
    );
    coop.run(0, "booth export G 3 --voter Flo --out paper.json")
        .text();
    assert_has(&coop.read("paper.json"), &[r#""revision":2"#]);
    coop.withholds(
        1,
        "teller count G 3 --yes --code-file code1",
        "voting is open",
    );
    coop.wait("7d");
    count(&coop);
    coop.says(
        0,
        "election show G 3",
        &["5 (Eve): 4 votes", "Winners: 5 (Eve)"],
    );
    verify_election(&coop, &by_proxy, &replaced);
}

fn verify_election(coop: &Coop, by_proxy: &Value, replaced: &Value) {
    coop.says(
        0,
        "verify --group G --proposal 3 --save record.json",
        &["6 of 9 members voted", "Eve (member 5): 4 votes"],
    );
    let track = |ballot: &Value| {
        coop.run(
            0,
            &format!(
                "verify record.json --tracking-code {}",
                ballot["tracking_code"].as_str().unwrap()
            ),
        )
    };
    assert_has(
        &track(by_proxy).text(),
        &["was counted, for Ida (member 9)"],
    );
    let no_file = coop.run(0, "verify missing.json --tracking-code X");
    assert_has(&no_file.stdout, &["No such file"]);
    let missing = track(replaced);
    assert_eq!(missing.code, 1);
    assert_has(&missing.stdout, &["json: valid", "1 blank ballot"]);
    assert_has(&missing.stderr, &["no ballot has the tracking code"]);
    let mut record: Value = serde_json::from_str(&coop.read("record.json")).unwrap();
    record["vote"]["totals"] = json!([1, 4]);
    coop.write("record.json", &record.to_string());
    assert_has(&track(by_proxy).stdout, &["invalid", "the recount gives"]);
}

/// Has two of the three tellers count proposal 3.
fn count(coop: &Coop) {
    assert_has(&coop.inbox(3), &["folkmoot teller count"]);
    assert_has(
        &coop.show(3),
        &["the tellers can count until", "voted: secret"],
    );
    coop.withholds(1, "execute G 3", "the tellers can count");
    coop.withholds(1, "teller count G 3", "no teller's code");
    coop.withholds(
        1,
        "teller count G 3 --yes --code-file code3",
        "the code of member 3",
    );
    let memory = coop.read("home1/teller.json");
    coop.withholds(
        1,
        "teller count G 3 --code-file code1 --dry-run",
        "would count",
    );
    assert_eq!(coop.read("home1/teller.json"), memory);
    coop.says(
        1,
        "teller count G 3 --yes --code-file code1",
        &["ballots are valid"],
    );
    assert!(coop.saw_transaction());
    assert_ne!(coop.read("home1/teller.json"), memory);
    assert!(
        !coop
            .read("home1/teller.json")
            .contains(&coop.read("code1")[..14])
    );
    let code = File::open(coop.net.folder.path().join("code3")).unwrap();
    CommandOutput::of(
        &coop
            .command(3, "teller count G 3 --yes")
            .stdin(code)
            .output()
            .unwrap(),
    )
    .text();
}

#[test]
fn no_command_reveals_a_choice_in_a_vote_that_is_or_may_become_secret() {
    let coop = Coop::with_tellers(&json!({ "notice_for": ["statement"] }));
    coop.run(1, "propose G --title Move").text();
    let (_relay, started) = Daemon::start(command(&coop.net, &["relay", "--json"]));
    let relayer = Tap::to(&started["api"]);
    coop.write_open_ballot(3);

    coop.withholds(1, "vote G 3 no --dry-run", "notice period");
    try_open_ballots(&coop, &relayer, "notice period");
    assert_has(&coop.show(3), &["0 of the 1 needed"]);
    coop.says(5, "demand-secrecy G 3", &["demanded a secret ballot"]);
    coop.wait("7d");
    try_open_ballots(&coop, &relayer, "is secret");
    coop.withholds(1, "vote G 3 no --dry-run", "would cast a secret ballot");
    let asked = coop.types(1, "vote G 3 --dry-run", "No\n");
    assert_has(
        &(asked.stdout + &asked.stderr),
        &["would cast a secret ballot"],
    );
    let typo = coop.types(1, "vote G 3", "noo\n").error();
    assert!(
        typo.contains("must be one of") && !typo.contains("noo"),
        "{typo}"
    );
    coop.withholds(1, "vote G 3 no --reason Cost", "leave out --reason");

    for (voter, choice) in VOTERS
        .into_iter()
        .zip(["yes", "yes", "no", "yes", "no", "yes"])
    {
        coop.says(voter, &format!("vote G 3 {choice}"), &["tracking code"]);
    }
    assert_has(
        &coop
            .as_bob(&format!("vote G 3 abstain --relayer {}", relayer.url))
            .text(),
        &["tracking code"],
    );
    let seen = relayer.take();
    assert!(
        seen.contains("secret_vote") && !seen.contains("abstain"),
        "{seen}"
    );
    coop.says(1, "group show G --proposals", &["7 of 9 members voted"]);
    coop.says(1, "group show G --proposal 3 --csv", &["secret"]);
    coop.wait("7d");
    count(&coop);
    assert_has(&coop.show(3), &["4 yes, 2 no, 1 abstain"]);
    coop.says(
        0,
        "verify --group G --proposal 3",
        &["4 yes, 2 no, 1 abstain"],
    );
    refuse_record_without_ballots(&coop);
}

#[test]
fn an_auditor_gets_only_the_totals_of_a_secret_vote_on_a_payment() {
    let coop = Coop::with_tellers(&json!({ "notice_for": ["spend"] }));
    coop.run(1, "propose G --title Stamps --spend Cy:5ustake")
        .text();
    coop.run(5, "demand-secrecy G 3").text();
    coop.wait("7d");
    let choices = ["yes", "yes", "no", "yes", "yes", "yes"];
    for (voter, choice) in VOTERS.into_iter().zip(choices) {
        coop.run(voter, &format!("vote G 3 {choice}")).text();
    }
    coop.wait("7d");
    count(&coop);
    coop.wait("15d");
    coop.run(1, "execute G 3").text();
    let csv = coop.run(1, "treasury movements G --csv --votes").text();
    let rows = rows_of(&csv);
    let columns = ["choice", "weight", "member", "wallet", "transaction"];
    let found: Vec<_> = rows
        .iter()
        .map(|row| columns.map(|column| row[column].as_str()))
        .collect();
    assert_eq!(
        found,
        [["yes", "5", "", "", ""], ["no", "1", "", "", ""]],
        "{csv}"
    );
}

/// The decision record of a secret vote has a tally and no ballots, so anybody could have made its figures up.
fn refuse_record_without_ballots(coop: &Coop) {
    let record = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let client = Client::connect(coop.net.started["rpc"].as_str().unwrap())
            .await
            .unwrap();
        let (reader, id) = (GroupReader::new(&client, &coop.group), ProposalId(3));
        let view = reader.proposal(id).await.unwrap();
        Record {
            receipt: reader.receipt(id).await.unwrap(),
            title: view.title,
            version: view.version,
            content: reader.content(id).await.unwrap(),
            rule: view.rule,
            ballots: Vec::new(),
        }
    });
    coop.write("decision.json", &json!(record).to_string());
    let output = coop.run(0, "verify decision.json");
    assert_eq!(output.code, 1);
    let advice = format!("verify --group {} --proposal 3", coop.group);
    assert_has(&output.stdout, &["invalid: it has no ballots", &advice]);
}

fn try_open_ballots(coop: &Coop, relayer: &Tap, reason: &str) {
    let request = json!({ "vote": { "seat": 2, "revision": 1, "candidates": [3] } });
    coop.write("marks.json", &request.to_string());
    let order = format!(
        "sign order G --out o.json --act {}",
        json!({ "ballot_box": { "proposal": 3, "request": request } })
    );
    let ballot = "sign ballot G 3 abstain --out b.json";
    for line in [
        &format!("{order} --seat 2"),
        &format!("{ballot} --seat 2"),
        "carry open.json --dry-run",
        "booth submit G 3 marks.json",
    ] {
        coop.withholds(1, line, reason);
    }
    for line in [&order, ballot, "carry open.json"] {
        assert_eq!(
            coop.as_bob(&format!("{line} --relayer {}", relayer.url))
                .code,
            1
        );
        let seen = relayer.take();
        assert!(
            !seen.contains("abstain") && !seen.contains("candidates"),
            "{line}: {seen}"
        );
    }
}

#[test]
fn a_vote_without_a_count_says_why() {
    let coop = Coop::with_tellers(&json!({ "secret_for": ["statement"] }));
    for title in ["Move", "Stay"] {
        coop.run(1, &format!("propose G --title {title}")).text();
    }
    for voter in VOTERS {
        coop.run(voter, "vote G 3 yes").text();
    }
    coop.wait("11d");
    assert_has(&coop.show(3), &["not counted: too few tellers"]);
    assert_has(&coop.show(4), &["not counted: too few members"]);
    coop.withholds(1, "vote G 3 no", "no longer open");
    coop.withholds(
        1,
        "teller count G 3 --yes --code-file code1",
        "needs no count",
    );
    coop.says(0, "verify --group G --proposal 3", &["no result to check"]);
}

#[test]
fn the_booth_is_saved_without_a_chain_and_overwrites_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let save = || {
        CommandOutput::of(
            &crate::cli::harness::program(folder.path())
                .args(["booth", "save"])
                .output()
                .unwrap(),
        )
    };
    assert_has(&save().text(), &["sha-256"]);
    assert!(
        std::fs::read_to_string(folder.path().join("booth.html")).unwrap()
            == folkmoot_audit::BOOTH_HTML
    );
    assert_has(&save().error(), &["exists"]);
}
