//! The ordinary commands in a federation of co-ops, which belongs to an alliance. No command here uses JSON.

use std::collections::BTreeMap;

use folkmoot_words::read_csv;
use serde_json::Value;

use super::harness::{Net, assert_has};

/// She represents the Mill.
const MIA: usize = 0;
/// He is the Farm's only member, but doesn't represent it.
const FINN: usize = 1;
const STRANGER: usize = 3;

struct Groups {
    net: Net,
    mill: String,
    farm: String,
    federation: String,
}

fn run(net: &Net, who: usize, line: &str) -> Value {
    net.json(who, &line.split(' ').collect::<Vec<_>>())
}

fn text(net: &Net, who: usize, line: &str) -> String {
    net.text(who, &line.split(' ').collect::<Vec<_>>())
}

fn error(net: &Net, who: usize, line: &str) -> String {
    net.error(who, &line.split(' ').collect::<Vec<_>>())
}

/// Opens a proposal in a group of one, and executes it.
fn decide(net: &Net, who: usize, line: &str) {
    let opened = run(net, who, line);
    let proposal = format!(
        "{} {}",
        opened["group"].as_str().unwrap(),
        opened["proposal"]
    );
    run(net, who, &format!("vote {proposal} yes"));
    run(net, who, &format!("execute {proposal}"));
}

fn newest(net: &Net, group: &str) -> String {
    let list = run(net, MIA, &format!("group show {group} --proposals --all"));
    let numbers = list["proposals"].as_array().unwrap().iter();
    let numbers = numbers.map(|entry| entry["proposal"].as_u64().unwrap());
    format!("{group} {}", numbers.max().unwrap())
}

impl Groups {
    fn new(farms_member: usize) -> Self {
        let net = Net::start();
        let club = |name: &str, member: &str, who: usize| {
            let member = [format!("{member}={}", net.address(who))];
            net.create_group(name, &member, &["--upstream-period=1d"])
        };
        let mill = club("Mill", "Mia", MIA);
        let farm = club("Farm", "Finn", farms_member);
        let seats = [
            format!("Mill=group:{mill}@2d"),
            format!("Farm=group:{farm}@2d"),
        ];
        let options = ["--weighting=fixed", "--period=7d", "--upstream-period=7d"];
        let federation = net.create_group("Federation", &seats, &options);
        decide(
            &net,
            MIA,
            &format!("join {mill} {federation} --lead-time 2d"),
        );
        decide(&net, farms_member, &format!("join {farm} {federation}"));
        Self {
            net,
            mill,
            farm,
            federation,
        }
    }

    fn with_representative() -> Self {
        let groups = Self::new(FINN);
        let appoint = format!("propose {} --title Mia --appoint Mia", groups.mill);
        decide(&groups.net, MIA, &appoint);
        groups
    }

    /// Has both co-ops vote Yes on the federation's newest proposal, and returns it.
    fn vote_yes(&self) -> String {
        let proposal = newest(&self.net, &self.federation);
        run(&self.net, MIA, &format!("execute {proposal} --fan-out"));
        for (who, coop) in [(MIA, &self.mill), (FINN, &self.farm)] {
            let mirror = newest(&self.net, coop);
            run(&self.net, who, &format!("vote {mirror} yes"));
            run(&self.net, who, &format!("execute {mirror} --roll-up"));
        }
        proposal
    }

    fn pass(&self) {
        run(&self.net, MIA, &format!("execute {}", self.vote_yes()));
    }

    /// Founds an alliance whose only member is the federation.
    fn join_alliance(&self) -> String {
        let seat = [format!("Federation=group:{}@7d", self.federation)];
        let alliance = self.net.create_group("Alliance", &seat, &["--period=14d"]);
        let join = format!("join {} {alliance} --lead-time 7d", self.federation);
        run(&self.net, MIA, &join);
        self.pass();
        alliance
    }
}

#[test]
fn a_representative_opens_a_change_at_once_and_another_member_asks_her_group() {
    let groups = Groups::with_representative();
    let (net, federation) = (&groups.net, &groups.federation);
    let account = net.address(STRANGER);
    for change in [
        format!("seat change {federation} Farm --weight 2"),
        format!("charter change {federation} --rule two-thirds"),
        format!("charter change {federation} --group-account {account}"),
        format!("group upgrade {federation} 1"),
        format!("propose {federation} --title Out --remove Farm"),
    ] {
        let dry_run = format!("{change} --dry-run");
        assert_eq!(run(net, MIA, &dry_run)["group"], *federation, "{change}");
        assert_eq!(run(net, FINN, &dry_run)["group"], groups.farm, "{change}");
        assert_has(&error(net, STRANGER, &dry_run), &["member"]);
    }

    decide(
        net,
        FINN,
        &format!("seat change {federation} Farm --weight 2"),
    );
    groups.pass();
    let seats = run(net, MIA, &format!("seat list {federation}"));
    assert_eq!(seats["seats"][1]["weight"], 2);

    run(net, MIA, &format!("propose {federation} --title Picnic"));
    let withdraw = format!("withdraw {}", newest(net, federation));
    assert_has(&error(net, FINN, &withdraw), &["only that group can"]);
    assert_has(
        &text(net, MIA, &withdraw),
        &["Picnic is withdrawn in Federation"],
    );
    let advice = format!("leave YOUR_GROUP --group {federation}");
    assert_has(&error(net, MIA, &format!("leave {federation}")), &[&advice]);
}

#[test]
fn a_member_of_two_coops_chooses_unless_she_represents_one() {
    let groups = Groups::new(MIA);
    let net = &groups.net;
    let change = format!("charter change {} --quorum 60%", groups.federation);
    let choices = [&groups.mill, &groups.farm].map(|coop| format!("--through {coop}"));
    assert_has(&error(net, MIA, &change), &[&choices[0], &choices[1]]);
    let chosen = run(net, MIA, &format!("{change} {}", choices[1]));
    assert_eq!(chosen["group"], groups.farm);

    decide(
        net,
        MIA,
        &format!("propose {} --title Mia --appoint Mia", groups.mill),
    );
    assert_eq!(run(net, MIA, &change)["group"], groups.federation);
}

/// Parses the output of `treasury movements --csv --votes`.
pub fn rows_of(csv: &str) -> Vec<BTreeMap<String, String>> {
    let mut lines = read_csv(csv.trim_start_matches('\u{feff}')).into_iter();
    let (_, columns) = lines.next().unwrap();
    let row = |(_, cells): (u64, Vec<String>)| columns.iter().cloned().zip(cells).collect();
    lines.map(row).collect()
}

#[test]
fn a_payment_passes_through_three_levels_and_one_export_has_every_ballot() {
    let groups = Groups::with_representative();
    let (net, alliance) = (&groups.net, groups.join_alliance());
    run(
        net,
        MIA,
        &format!("treasury contribute {alliance} 90ustake"),
    );
    let payee = net.address(STRANGER);
    let spend = format!("propose {alliance} --title Van --spend {payee}:70ustake");
    assert_eq!(run(net, MIA, &spend)["group"], groups.federation);
    groups.pass();
    run(net, MIA, &format!("execute {alliance} 1 --fan-out"));
    run(
        net,
        MIA,
        &format!("execute {} --roll-up", groups.vote_yes()),
    );
    let executed = run(net, MIA, &format!("execute {alliance} 1"));

    let csv = text(
        net,
        STRANGER,
        &format!("treasury movements {alliance} --csv --votes"),
    );
    let rows = rows_of(&csv);
    let found: Vec<_> = rows
        .iter()
        .map(|row| ["path", "member", "wallet"].map(|column| row[column].as_str()))
        .collect();
    let [mia, finn] = [MIA, FINN].map(|who| net.address(who));
    let expected = [
        ["Alliance", "Federation", groups.federation.as_str()],
        ["Alliance > Federation", "Mill", &groups.mill],
        ["Alliance > Federation > Mill", "Mia", &mia],
        ["Alliance > Federation", "Farm", &groups.farm],
        ["Alliance > Federation > Farm", "Finn", &finn],
    ];
    assert_eq!(found, expected, "{csv}");
    for row in &rows {
        let cells = ["why", "amount", "choice", "weight"].map(|column| row[column].as_str());
        assert_eq!(cells, ["Van", "70", "yes", "1"], "{csv}");
        assert_eq!(executed["hash"], row["payment_transaction"]);
        assert_eq!(
            (row["transaction"].len(), row["voted_utc"].len()),
            (64, 19),
            "{csv}"
        );
    }
}

/// Returns a team whose proposal 3 pays Mia, and its funders, whose proposal 2 would veto that.
fn payment_with_a_veto_proposed() -> (Net, String, String) {
    let net = Net::start();
    let team = net.create_group("Team", &[format!("Mia={}", net.address(MIA))], &[]);
    let funders = net.create_group("Funders", &[format!("Finn={}", net.address(FINN))], &[]);
    decide(
        &net,
        MIA,
        &format!("propose {team} --title T --appoint-house {funders}@7d"),
    );
    decide(
        &net,
        FINN,
        &format!("propose {funders} --title T --become-house {team}@7d"),
    );
    let charter = run(
        &net,
        MIA,
        &format!("charter show --preset=cell --house {funders}@7d"),
    );
    std::fs::write(net.folder.path().join("rules.json"), charter.to_string()).unwrap();
    decide(
        &net,
        MIA,
        &format!("propose {team} --title T --amend-charter rules.json"),
    );
    run(&net, MIA, &format!("treasury contribute {team} 9ustake"));
    run(
        &net,
        MIA,
        &format!("propose {team} --title Grant --spend Mia:9ustake"),
    );
    run(&net, MIA, &format!("vote {team} 3 yes"));
    run(&net, MIA, &format!("execute {team} 3 --refer"));
    let veto = format!("--veto {team}:3 --ground breach-of-agreement");
    run(
        &net,
        FINN,
        &format!("propose {funders} --title Stop {veto}"),
    );
    (net, team, funders)
}

#[test]
fn a_repeat_of_a_vetoed_payment_is_described_as_needing_approval() {
    let (net, team, funders) = payment_with_a_veto_proposed();
    run(&net, FINN, &format!("vote {funders} 2 yes"));
    run(&net, FINN, &format!("execute {funders} 2"));
    let repeat = text(
        &net,
        MIA,
        &format!("propose {team} --title Gift --spend Mia:8ustake"),
    );
    assert_has(&repeat, &["which was vetoed", "approve it within"]);
    assert!(!repeat.contains("may stop it"), "{repeat}");

    run(&net, MIA, &format!("vote {team} 4 yes"));
    run(&net, MIA, &format!("execute {team} 4 --refer"));
    let refusal = error(&net, MIA, &format!("execute {team} 4"));
    assert_has(&refusal, &["needs an oversight group's Yes"]);
}

#[test]
fn the_export_shows_a_review_and_the_ballots_of_a_failed_veto() {
    let (net, team, funders) = payment_with_a_veto_proposed();
    run(&net, FINN, &format!("vote {funders} 2 no"));
    text(&net, MIA, "localnet mine 1000");
    text(&net, MIA, "localnet time forward 22d");
    run(&net, FINN, &format!("execute {funders} 2 --report-veto"));
    run(&net, MIA, &format!("execute {team} 3"));

    let csv = text(
        &net,
        MIA,
        &format!("treasury movements {team} --csv --votes"),
    );
    let rows = rows_of(&csv);
    let columns = ["stage", "path", "member", "choice", "review"];
    let found: Vec<_> = rows
        .iter()
        .map(|row| columns.map(|column| row[column].as_str()))
        .collect();
    let expected = [
        ["decision", "Team", "Mia", "yes", "Funders: no_veto"],
        [
            "review",
            "Team > Funders",
            "",
            "no_veto",
            "Funders: no_veto",
        ],
        ["veto", "Team > Funders", "Finn", "no", "Funders: no_veto"],
    ];
    assert_eq!(found, expected, "{csv}");
}

#[test]
fn leaving_says_that_it_ends_ones_own_membership_and_needs_a_confirmation() {
    let groups = Groups::new(FINN);
    let (net, leave) = (&groups.net, format!("leave {}", groups.farm));
    let instead = format!("add --group {}", groups.federation);
    let warning = "This ends your own membership of Farm, as Finn";
    let asked = net.run(FINN, &["leave", &groups.farm]);
    assert_has(&asked.stderr, &[warning, &instead, "confirm with --yes"]);
    assert_eq!(asked.code, 1);
    assert_has(
        &text(net, FINN, &format!("{leave} --yes")),
        &["Finn (member 1) has left"],
    );
}

#[test]
fn a_delegate_is_warned_that_leaving_takes_her_whole_coop_out() {
    let net = Net::start();
    let valley = net.create_group("Valley", &[format!("Mill={}", net.address(MIA))], &[]);
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
    let marker = format!("dues~federation {file} --title Federation --uri folkmoot:federation");
    decide(&net, MIA, &format!("document adopt {valley} {marker}"));
    let asked = net.run(MIA, &["leave", &valley]);
    assert_has(
        &asked.stderr,
        &["the whole co-op Mill out of Valley", "Hand over"],
    );
    assert_eq!(asked.code, 1);
}
