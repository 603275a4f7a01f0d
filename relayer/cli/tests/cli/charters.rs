//! Charter presets and plain-language explanations. Only a group's own charter needs a chain.

use folkmoot_api::charter::{CharterSpec, Round};
use folkmoot_rules::{QuorumMissed, Ratio, Rule, ThresholdMissed, Translation};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::barbecue::clubs::{TerminalClub, text};
use super::barbecue::terminal_for;
use super::harness::{CommandOutput, Net, assert_has, program};
use super::serve::site::Site;

fn run(folder: &TempDir, line: &str) -> CommandOutput {
    let mut command = program(folder.path());
    CommandOutput::of(&command.args(line.split(' ')).output().unwrap())
}

#[test]
fn every_preset_is_listed_shown_and_explained() {
    let folder = TempDir::new().unwrap();
    let listed = run(&folder, "charter presets --json").json();
    let words = run(&folder, "charter presets").text();
    for preset in listed["presets"].as_array().unwrap() {
        let name = preset["name"].as_str().unwrap();
        assert!(preset["for_whom"].as_str().unwrap().starts_with("For "));
        let description = words.lines().skip_while(|line| *line != name).nth(1);
        assert!(description.unwrap().ends_with('.'), "{name}: {words}");

        // `explain` accepts the output of `show`, either whole or just its charter.
        let shown = run(&folder, &format!("charter show --preset {name} --json")).json();
        let path = folder.path().join("charter.json");
        let direct = run(&folder, &format!("charter explain --preset {name} --json")).json();
        assert_eq!(direct["charter"], format!("preset {name}"));
        for content in [&shown, &shown["charter"]] {
            std::fs::write(&path, content.to_string()).unwrap();
            let explained = run(&folder, "charter explain charter.json --json").json();
            assert_eq!(explained["sections"], direct["sections"], "{name}");
        }
    }
    std::fs::write(folder.path().join("charter.json"), "{\"charter\": {}}").unwrap();
    let error = run(&folder, "charter explain charter.json").error();
    assert!(
        error.contains("charter.json is not a valid rules file: line 1: missing field"),
        "{error}"
    );
}

#[test]
fn the_unlisted_preset_for_federations_with_dues_is_described() {
    let folder = TempDir::new().unwrap();
    let shown = run(&folder, "charter show --preset federation-with-dues").text();
    assert!(shown.contains("fund a federation with dues"), "{shown}");
}

#[test]
fn a_preset_is_changed_by_options() {
    let folder = TempDir::new().unwrap();
    let line = "charter show --preset worker-cooperative --budget-above 300ustake --budget-rule two-thirds \
                --rule double-majority --period 5d --delay 1d --upstream-rule majority --weighting by-members --json";
    let charter = run(&folder, line).json()["charter"].clone();
    let procedures = charter["procedures"].as_array().unwrap();
    let rounds: Vec<&Value> = procedures
        .iter()
        .map(|p| &p["stages"][0]["decide"])
        .collect();
    assert!(rounds.iter().all(|round| round["period"] == 5 * 86_400));
    let threshold = |round: &Value| round["rule"]["threshold"]["threshold"]["numerator"].clone();
    assert_eq!(procedures[0]["covers"]["spends_above"][0]["amount"], "300");
    assert_eq!(
        (threshold(rounds[0]), threshold(rounds[1])),
        (2.into(), 66.into())
    );
    assert_eq!(rounds[3]["rule"]["threshold"]["count"], "both");
    assert!(
        procedures
            .iter()
            .all(|p| p["stages"][1]["delay"]["duration"] == 86_400)
    );
    assert_eq!(charter["weighting"]["basis"], "by_members");
    assert_eq!(threshold(&charter["upstream"]["round"]), 1);

    let line = "charter show --preset worker-cooperative --rule consensus-minus-one --by-contribution ustake --json";
    let charter = run(&folder, line).json()["charter"].clone();
    assert_eq!(charter["weighting"]["basis"], "by_contribution");
    assert_eq!(charter["contribution_denom"], "ustake");
    let ordinary = &charter["procedures"][3]["stages"][0]["decide"];
    assert_eq!(ordinary["rule"]["consent"]["max_objections"], 1);
    assert_eq!(ordinary["resolving"]["period"], 7 * 86_400);

    let error = run(
        &folder,
        "charter show --preset equal-partnership --budget-above 5ustake",
    )
    .error();
    assert!(
        error.contains("has no separate rule for budgets: choose one with --budget-rule"),
        "{error}"
    );
    let error = run(
        &folder,
        "charter show --budget-rule majority --preset majority",
    )
    .error();
    assert!(
        error.contains("set the amount above which a payment is a budget with --budget-above"),
        "{error}"
    );
}

#[test]
fn a_charter_comes_from_one_place() {
    let folder = TempDir::new().unwrap();
    let group = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    for line in [
        "charter explain",
        "charter show",
        "charter explain a.json --preset majority",
        "charter explain a.json --group GROUP",
        "charter explain --group GROUP --period 3d",
        "charter show GROUP --preset majority",
        "charter show --preset majority --version 1",
    ] {
        let said = run(&folder, &line.replace("GROUP", group));
        assert_eq!(said.code, 2, "{line}: {said:?}");
    }
}

#[test]
fn a_groups_charter_is_explained_in_figures_for_its_seats() {
    let net = Net::start();
    let members: Vec<String> = (0..4).map(|i| format!("M{i}={}", net.address(i))).collect();
    let options = [
        "--preset",
        "worker_cooperative",
        "--budget-above",
        "1000ustake",
    ];
    let group = net.create_group("Bakery", &members, &options);
    let plain = net.create_group("Choir", &members, &[]);
    let shown = |line: &[&str]| net.json(0, line)["charter"].clone();
    assert_eq!(
        shown(&["charter", "show", &plain]),
        shown(&["charter", "show", "--preset", "majority"]),
        "whoever says nothing gets a majority with a quorum"
    );
    let words = net.text(0, &["charter", "explain", "--group", &group]);
    assert!(
        words.starts_with("Bakery, version 1 in plain words"),
        "{words}"
    );
    for part in [
        "1. budget: payments above 1000 ustake",
        "With today's 4 eligible members, 3 must say Yes if everyone else says No, or 2 if nobody else votes.",
    ] {
        assert!(words.contains(part), "{part}: {words}");
    }
}

/// Returns the action that lets a group's directors pay 500 of a denomination's smallest unit at a time.
fn empower_board(charter: &Value, denom: &str) -> String {
    let mut round = charter["upstream"]["round"].clone();
    round["rule"]["threshold"]["quorum"] = json!({"numerator": 1, "denominator": 2});
    let coin = |amount: &str| json!({"denom": denom, "amount": amount});
    let pay = json!({"pay": {"each": coin("500"), "total": {"amount": coin("2000"), "period": 2_592_000}}});
    let rules = json!({"rules": [
        {"name": "recall", "topics": ["recall"], "round": round},
        {"name": "directors", "office": "directors", "topics": [pay], "round": round},
    ]});
    let change = json!({"special_rules": {"from": {}, "to": rules}});
    json!({"change_rules": {"version": 1, "changes": [change]}}).to_string()
}

/// Returns a group whose board may pay 500 at a time.
fn group_with_board(net: &Net) -> String {
    let shown = net.json(0, &["charter", "show", "--preset", "association"]);
    let mut charter = shown["charter"].clone();
    charter["roles"] = json!([{"name": "directors", "places": 3, "filling": "decision"}]);
    std::fs::write(
        net.folder.path().join("group.json"),
        json!({"charter": charter}).to_string(),
    )
    .unwrap();
    let member = format!("Ann={}", net.address(1));
    let group = net.create_group("Shop", &[member], &["--file", "group.json"]);

    let action = empower_board(&charter, "ustake");
    net.json(
        1,
        &["propose", &group, "--title", "A board", "--action", &action],
    );
    net.json(1, &["vote", &group, "1", "yes"]);
    net.json(0, &["localnet", "time", "forward", "15d"]);
    net.json(1, &["execute", &group, "1"]);
    group
}

#[test]
fn every_description_of_a_groups_rules_names_a_board_that_can_spend() {
    const POWER: [&str; 2] = ["directors", "Up to 500 ustake at a time"];
    let net = Net::start();
    let group = group_with_board(&net);
    for command in [["charter", "show"], ["group", "show"], ["role", "list"]] {
        let arguments = [command[0], command[1], &group];
        assert_has(&net.text(1, &arguments), &POWER);
        let rules = &net.json(1, &arguments)["special_rules"]["rules"];
        assert_eq!(rules[1]["office"], "directors", "{command:?}");
    }
    let explain = ["charter", "explain", "--group", &group];
    assert_has(&net.text(1, &explain), &POWER);
    let earlier = net.text(1, &[&explain[..], &["--version", "1"]].concat());
    assert_has(&earlier, &["are today's"]);

    let shown = net.json(1, &["charter", "show", &group]);
    std::fs::write(net.folder.path().join("shown.json"), shown.to_string()).unwrap();
    assert_has(&net.text(1, &["charter", "explain", "shown.json"]), &POWER);

    let spend = format!("{}:20ustake", net.address(2));
    let propose = ["propose", &group, "--title", "Flour", "--spend", &spend];
    assert_has(&net.text(1, &propose), &POWER);
    assert!(!net.text(1, &propose[..4]).contains("directors"));
}

#[test]
fn a_request_for_a_payment_from_the_books_names_a_board_that_could_decide_it() {
    let site = Site::start();
    let terminal = terminal_for(&site);
    terminal.json("hana", "keys new hana --work-factor 10");
    let mut charter = terminal.json("hana", "charter show --preset majority")["charter"].take();
    charter["roles"] = json!([{"name": "directors", "places": 3, "filling": "decision"}]);
    let folder = terminal.folder.path();
    let rules = json!({"charter": charter}).to_string();
    std::fs::write(folder.join("rules.json"), rules).unwrap();
    std::fs::write(folder.join("club.csv"), "Name,Email\nHana,hana@example.org").unwrap();
    let link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    let create = format!(
        "group create --name Shop --members-file club.csv --me hana@example.org --currency USD \
         --file rules.json --link {link}"
    );
    let address = text(&terminal.json("hana", &create)["address"]);
    let club = TerminalClub::existing(&terminal, &address, &["hana"]);
    let request = "books request CLUB 2 USD Flour";
    let preview = format!("{request} --dry-run");
    assert!(!club.text(&preview).contains("directors"));

    let action = empower_board(&charter, "books~USD");
    club.json(&format!("propose CLUB --title Board --action '{action}'"));
    club.decide();
    for line in [&preview, request] {
        assert_has(&club.text(line), &["directors", "at a time"]);
    }
}

#[test]
fn options_state_a_threshold_a_quorum_and_the_vote_after_a_miss() {
    let folder = TempDir::new().unwrap();
    let line = "charter show --preset majority --json --rule 50% --quorum 2/5 --upstream-rule 60% --upstream-quorum 66.7% \
                --threshold-missed no --no-quorum abstain";
    let charter = run(&folder, line).json()["charter"].clone();
    let charter: CharterSpec = serde_json::from_value(charter).unwrap();
    let summary = |round: &Round| match round.rule {
        Rule::Threshold(rule) => (rule.threshold, rule.strict, rule.quorum),
        Rule::Consent(_) => panic!("{round:?}"),
    };
    let ratio = |part, whole| Ratio::new(part, whole).unwrap();
    let own = charter.procedures.last().unwrap().round().unwrap();
    assert_eq!(summary(own), (Ratio::HALF, true, ratio(2, 5)));
    let upstream = summary(&charter.upstream.round);
    assert_eq!(upstream, (ratio(60, 100), false, Ratio::TWO_THIRDS));
    let expected = Translation::Signal {
        threshold_missed: ThresholdMissed::No,
        no_quorum: QuorumMissed::Abstain,
    };
    assert_eq!(charter.upstream.translation, expected);

    for (options, error) in [
        ("--rule 40%", "at least 50%"),
        ("--rule 0.6", "such as 60% or 3/5"),
        ("--rule 101%", "from 50% to 100%"),
        ("--quorum 120%", "at most 100%"),
        ("--split --threshold-missed no", "cannot be used with"),
    ] {
        let refused = run(
            &folder,
            &format!("charter show --preset majority {options}"),
        );
        assert_has(&refused.stderr, &[error]);
    }
}
