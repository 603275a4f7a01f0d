//! `folkmoot deploy`: creating a federation from one file, and resuming after an interruption.

mod accounts;
mod edits;
mod joint_groups;
mod oversight;
mod permissions;
mod questions;
mod relayer;
mod second_month;

use std::fmt::Write;

use serde_json::Value;

use super::harness::{CommandOutput, Net, on_both_chains};

/// The example from the docs. Its members are the embedded chain's first accounts.
const EXAMPLE: &str = include_str!("../../../../docs/examples/joint-venture.toml");

on_both_chains! {
    the_example_is_deployed_decided_and_then_left_alone => example, 6;
}

/// Writes the deployment file and returns its name.
fn write_file(net: &Net, text: &str) -> &'static str {
    std::fs::write(net.folder.path().join("federation.toml"), text).unwrap();
    "federation.toml"
}

/// Parses the steps that a run printed, one per line.
fn steps(said: CommandOutput) -> Vec<Value> {
    let lines = said.text();
    let lines = lines.lines();
    lines
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}

fn deploy(net: &Net, more: &[&str]) -> Vec<Value> {
    let command = ["deploy", "federation.toml", "--json"];
    steps(net.run(0, &[command.as_slice(), more].concat()))
}

fn steps_of_kind<'s>(steps: &'s [Value], kind: &str) -> Vec<&'s Value> {
    steps.iter().filter(|step| step["step"] == kind).collect()
}

fn manifest(net: &Net) -> Value {
    let path = net.folder.path().join("federation.manifest.json");
    serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap()
}

fn address_of(net: &Net, name: &str) -> String {
    let manifest = manifest(net);
    let mut groups = manifest["groups"].as_array().unwrap().iter();
    let group = groups.find(|group| group["name"] == name).unwrap();
    group["address"].as_str().unwrap().to_owned()
}

/// Replaces a part of the deployment file.
#[track_caller]
fn edit_file(net: &Net, old: &str, new: &str) {
    let path = net.folder.path().join("federation.toml");
    let text = std::fs::read_to_string(&path).unwrap();
    assert!(text.contains(old), "no {old:?} in\n{text}");
    std::fs::write(path, text.replacen(old, new, 1)).unwrap();
}

/// Returns the arguments of the command that a decision's advice ends with, if it has one.
fn advised_command(decision: &Value) -> Option<Vec<String>> {
    let (_, command) = decision["state"]["how"]
        .as_str()?
        .split_once(": folkmoot ")?;
    shlex::split(command)
}

/// Has the members pass each decision that the deployment is waiting for.
fn decide(net: &Net, steps: &[Value]) {
    for decision in steps_of_kind(steps, "decision") {
        let group = decision["address"].as_str().unwrap();
        // Ann and Ben are accounts 1 and 2, Joe is the deployer, and Sam and Tony are 4 and 5.
        let (voters, number) = match decision["proposal"].as_u64() {
            Some(number) => ([4, 5], number.to_string()),
            None => {
                let command = advised_command(decision).unwrap();
                let opened = net.json(1, &command.iter().map(String::as_str).collect::<Vec<_>>());
                ([1, 2], opened["proposal"].to_string())
            }
        };
        for voter in voters {
            net.json(voter, &["vote", group, &number, "yes"]);
        }
    }
}

fn example(net: Net) {
    let localnets = [
        "wasm15at0hqrdjt20mlcndm3we2yvy6527ya5kxmc3y",
        "wasm1adstc20s68jygcyyc9pzx9umrc58z25c87wc2n",
        "wasm1kl5grwfwdck2jlzhpvc98duudyus02gnvgvf5f",
        "wasm1xs0h5whxvm76etp0439u5clwwdqxv2pcdxqyeg",
        "wasm1nncecn2kw078g46pvxr36uuttm0y0jvm67qaen",
        "wasm1c6xwgf444v46xkwnpcvku6c2wt0y8fpkvedtxl",
    ];
    let mut text = EXAMPLE.to_owned();
    for (account, address) in localnets.iter().enumerate() {
        assert!(text.contains(address), "{address}");
        text = text.replace(address, &net.address(account));
    }
    write_file(&net, &text);

    let planned = deploy(&net, &["--dry-run"]);
    let groups = steps_of_kind(&planned, "group");
    assert_eq!(groups.len(), 3);
    assert!(groups.iter().all(|group| group["state"] == "dry_run"));
    assert!(!net.folder.path().join("federation.manifest.json").exists());

    let first = deploy(&net, &[]);
    for (planned, founded) in groups.iter().zip(steps_of_kind(&first, "group")) {
        assert_eq!(planned["address"], founded["address"]);
        assert_eq!(founded["state"], "now");
    }
    assert_eq!(first.last().unwrap()["complete"], false);
    let address = |place: usize| groups[place]["address"].as_str().unwrap();
    let (oem, buddies, committee) = (address(0), address(1), address(2));
    assert_eq!(
        (net.funds(oem), net.funds(buddies)),
        ("3000".into(), "400".into())
    );
    let charter = net.text(0, &["charter", "show", committee]);
    assert!(charter.contains("7 d"), "{charter}");

    decide(&net, &first);
    let second = deploy(&net, &[]);
    assert!(
        steps_of_kind(&second, "group")
            .iter()
            .all(|group| group["state"] == "before")
    );
    let decisions = steps_of_kind(&second, "decision");
    assert_eq!(decisions.len(), 2);
    assert!(
        decisions
            .iter()
            .all(|decision| decision["state"]["is"] == "done"),
        "{decisions:?}"
    );
    assert_eq!(second.last().unwrap()["complete"], true);
    let shown = net.json(0, &["group", "show", committee]);
    assert_eq!(shown["group"]["electorate"]["seats"], 2);
    let spoken = net.text(0, &["group", "show", buddies]);
    assert!(spoken.contains("Joe"), "{spoken}");

    let before = (
        manifest(&net),
        net.json(0, &["group", "show", oem, "--proposals", "--all"]),
    );
    let third = deploy(&net, &[]);
    assert!(steps_of_kind(&third, "decision").is_empty());
    assert_eq!(third.last().unwrap()["complete"], true);
    let after = (
        manifest(&net),
        net.json(0, &["group", "show", oem, "--proposals", "--all"]),
    );
    assert_eq!(before.0, after.0);
    assert_eq!(before.1["proposals"], after.1["proposals"]);
    assert_eq!(
        (net.funds(oem), net.funds(buddies)),
        ("3000".into(), "400".into())
    );
}

/// Writes a deployment file with a small group, and a large one that takes three messages to create.
fn large(net: &Net) {
    let prefix = bech32::Hrp::parse("wasm").unwrap();
    let members = (1..=450_u32).fold(String::new(), |mut list, number| {
        let bytes = [[9; 16].as_slice(), &number.to_be_bytes()].concat();
        let address = bech32::encode::<bech32::Bech32>(prefix, &bytes).unwrap();
        writeln!(list, "Member {number} = {address}").unwrap();
        list
    });
    std::fs::write(net.folder.path().join("members.txt"), members).unwrap();
    let small = format!(
        "[[groups]]\nname = \"Small\"\ndeposit = \"7ustake\"\n\
         [[groups.seats]]\nname = \"Joe\"\nwallet = \"{}\"\n",
        net.address(1)
    );
    let large =
        "[[groups]]\nname = \"Large\"\ndeposit = \"9ustake\"\nmembers_file = \"members.txt\"\n";
    write_file(net, &format!("{small}{large}"));
}

#[test]
fn an_interrupted_deployment_goes_on_where_it_stopped() {
    let net = Net::start();
    large(&net);
    // Set the gas price so that the large group's first transaction costs over half of the deployer's balance.
    let create = [
        "group",
        "create",
        "--name",
        "L",
        "--members-file",
        "members.txt",
        "--dry-run",
    ];
    let planned = net.json(0, &create);
    let gas = planned["transactions"][0]["cost"]["gas"].as_u64().unwrap();
    let price = (1_200_000_000_000 / gas).to_string();
    let stopped = net.run(0, &["deploy", "federation.toml", "--gas-price", &price]);
    assert_eq!(stopped.code, 1);
    assert!(stopped.stdout.contains("Small was created"), "{stopped:?}");
    let error = stopped.stderr;
    assert!(
        error.contains("group Large: ") && error.contains("can't pay"),
        "{error}"
    );
    let begun = manifest(&net);
    assert_eq!(begun["groups"][0]["founded"], true);
    assert_eq!(begun["groups"][1]["founded"], false);

    let gone_on = deploy(&net, &[]);
    let groups = steps_of_kind(&gone_on, "group");
    assert_eq!(
        (&groups[0]["state"], &groups[1]["state"]),
        (&"before".into(), &"resumed".into())
    );
    assert_eq!(gone_on.last().unwrap()["complete"], true);
    let addresses: Vec<&str> = groups
        .iter()
        .map(|it| it["address"].as_str().unwrap())
        .collect();
    let funds: Vec<String> = addresses.iter().map(|address| net.funds(address)).collect();
    assert_eq!(funds, ["7", "9"]);
    let shown = net.json(0, &["group", "show", addresses[1]]);
    assert_eq!(shown["group"]["core_seats"], 450);

    // Without the manifest, the command finds every group on the chain.
    std::fs::remove_file(net.folder.path().join("federation.manifest.json")).unwrap();
    let found = deploy(&net, &[]);
    assert!(
        steps_of_kind(&found, "group")
            .iter()
            .all(|group| group["state"] == "before")
    );
    assert_eq!(manifest(&net)["groups"][1]["founded"], true);
    // A different account can't take over the deployment.
    let error = net.error(2, &["deploy", "federation.toml"]);
    assert!(error.contains("was written for account"), "{error}");
}

#[test]
fn deployment_errors_are_reported_before_anything_is_sent() {
    let net = Net::start();
    let joe = net.address(1);
    let seat = format!("[[groups.seats]]\nname = \"Joe\"\nwallet = \"{joe}\"\n");
    let group = |name: &str, more: &str, seats: &str| {
        format!("[[groups]]\nname = \"{name}\"\n{more}\n{seats}")
    };
    let above = |name: &str, below: &str, lead: &str| {
        let seats = format!("[[groups.seats]]\ngroup = \"{below}\"\nlead_time = \"{lead}\"\n");
        group(name, "", &seats)
    };
    let a = group("A", "", &seat);
    let table = [
        ("".to_owned(), "the federation has no groups"),
        (group("A", "color = 3", &seat), "unknown field"),
        (group("A", "", ""), "group A: it needs at least one member"),
        (format!("{a}{a}"), "group A: two groups have this name"),
        (
            group(&"x".repeat(101), "", &seat),
            "a name must be 1 to 100 bytes long, but this one is 101",
        ),
        (
            format!("{a}{}", above("B", "C", "3d")),
            "group \"C\" is neither a group in this file nor an address: choose from A, B",
        ),
        (
            above("B", "B", "3d"),
            "memberships form a cycle: B contains B",
        ),
        (
            format!("{}{}", above("A", "B", "30d"), above("B", "A", "30d")),
            "memberships form a cycle: A contains B contains A",
        ),
        (
            format!("{a}{}", above("B", "A", "2d")),
            "group A: it takes 3 d to vote on a joint decision (upstream_period), but its membership of B allows only 2 d",
        ),
        (
            format!(
                "{a}{}",
                group(
                    "B",
                    "[groups.charter]\nperiod = \"6d\"",
                    "[[groups.seats]]\ngroup = \"A\"\nlead_time = \"3d\"\n"
                )
            ),
            "group B: the voting period of 6 d is too short: member groups need 3 d to vote, plus a relay buffer of 4 d",
        ),
        (
            group("A", "representatives = [\"Sam\"]", &seat),
            "representative \"Sam\" matches 0 members",
        ),
        (
            group("A", "representatives = [\"joe\"]", &seat),
            "did you mean \"Joe\"?",
        ),
        (
            group("A", "", &format!("{seat}weight = 50")),
            "member \"Joe\" has a weight, which its rules would ignore",
        ),
        (
            group("A", "[groups.charter]\nweighting = \"proportional\"", &seat),
            "choose from equal, by-members, fixed",
        ),
        (
            group("A", "deposit = \"many\"", &seat),
            "amount \"many\": write a whole number",
        ),
        (
            group("A", "deposit = \"2000000000000ustake\"", &seat),
            "the deposits total 2000000000000ustake",
        ),
        (
            group("A", "group_accounts = [\"joe\"]", &seat),
            "address \"joe\"",
        ),
        (
            group("A", "trusted_code = [\"ff\"]", &seat),
            "64 hexadecimal digits",
        ),
        (
            group("A", "[groups.charter]\npreset = \"mob\"", &seat),
            "charter: `preset`: ",
        ),
        (
            group("A", "[groups.charter]\nspeed = \"high\"", &seat),
            "unknown field `speed`",
        ),
        (
            group("A", "[groups.charter]\nupsteam_period = \"3d\"", &seat),
            "unknown field `upsteam_period`",
        ),
        (
            group("A", "[groups.charter]\nperiod = \"400d\"", &seat),
            "group A: ",
        ),
        (
            group("A", "", &format!("{seat}{}", seat.replace("Joe", "Jo"))),
            "group A: ",
        ),
        (
            group("A", "", "[[groups.seats]]\nname = \"Joe\"\n"),
            "member 1: set exactly one of wallet, wallets, group and contract",
        ),
        (
            group("A", "", &seat.replace("wasm1", "cosmos1")),
            "member 1: ",
        ),
    ];
    for (text, part) in table {
        write_file(&net, &text);
        let error = net.error(0, &["deploy", "federation.toml"]);
        assert!(error.contains(part), "{text}\n{error}");
    }
    assert_eq!(
        net.json(0, &["group", "list"])["groups"],
        Value::Array(vec![])
    );
    assert!(!net.folder.path().join("federation.manifest.json").exists());
}

#[test]
fn choices_can_be_in_any_case() {
    let net = Net::start();
    let (joe, ann) = (net.address(0), net.address(1));
    let text = format!(
        "[[groups]]\nname = \"A\"\n[groups.charter]\nweighting = \"Equal\"\ndelegation = \"In-Votes\"\n\
         [[groups.seats]]\nname = \"Joe\"\nwallet = \"{joe}\"\nstanding = \"CORE\"\n\
         [[groups.seats]]\nname = \"Ann\"\nwallet = \"{ann}\"\nstanding = \"Observer\"\n"
    );
    net.text(0, &["deploy", write_file(&net, &text)]);
    let deployed = manifest(&net);
    let group = deployed["groups"][0]["address"].as_str().unwrap();
    let listed = net.json(0, &["seat", "list", group]);
    assert_eq!(listed["seats"][1]["standing"], "observer");
}

#[test]
fn joining_and_naming_a_representative_are_one_proposal() {
    let net = Net::start();
    let text = net.text(0, &["example", "first-vote.toml"]);
    let text = text.replace("FOUNDER", &net.address(0));
    write_file(&net, &text.replace("RELAYER", &net.address(1)));
    deploy(&net, &[]);
    assert_eq!(
        manifest(&net)["decisions"],
        serde_json::json!([
            { "group": "North Club", "title": "Join Joint Committee; Founder speaks for us", "proposal": 1, "done": true },
            { "group": "South Club", "title": "Join Joint Committee", "proposal": 1, "done": true },
        ])
    );
}
