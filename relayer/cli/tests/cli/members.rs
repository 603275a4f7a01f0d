//! A member's commands within one group, their dry runs, and their error messages.

use super::harness::{Net, on_both_chains};

on_both_chains! {
    a_proposal_from_opening_to_payment => from_opening_to_payment, 6;
    a_dry_run_says_what_would_happen_and_changes_nothing => dry_runs, 6;
    an_execution_that_fails_moves_nothing_and_says_why => failing, 6;
    what_can_not_be_done_is_said_in_the_groups_own_words => refused, 6;
    a_charter_is_amended_and_its_versions_stay => amending, 6;
    a_member_leaves_at_once => leaving, 6;
    an_objection_is_answered_by_a_new_version => objecting, 6;
    a_seat_lets_another_speak_for_it => delegating, 6;
}

struct Group {
    net: Net,
    address: String,
}

/// Creates a group of Joe, Sam and Tony that decides by majority, with 400 in the common fund.
fn swim_buddies(net: Net) -> Group {
    let names = ["Joe", "Sam", "Tony"];
    let members = names.iter().enumerate();
    let members: Vec<String> = members
        .map(|(i, name)| format!("{name}={}", net.address(i)))
        .collect();
    let address = net.create_group("Swim Buddies", &members, &[]);
    net.json(3, &["treasury", "contribute", &address, "400ustake"]);
    Group { net, address }
}

fn from_opening_to_payment(net: Net) {
    let Group { net, address } = swim_buddies(net);
    let caterer = net.address(5);
    let spend = format!("{caterer}:100ustake");
    let propose = [
        "propose",
        &address,
        "--title",
        "BBQ",
        "--text",
        "Meat\nand bread",
        "--spend",
        &spend,
    ];
    let opened = net.json(0, &propose);
    assert_eq!(opened["proposal"], 1);
    let waiting = [
        "group",
        "show",
        &address,
        "--proposals",
        "--as",
        &net.address(1),
    ];
    let words = net.text(0, &waiting);
    for part in [
        "#1 BBQ\n  open until ",
        "no votes yet, out of 3 members",
        "needs Yes from 2 more members to pass, if nobody else votes",
        &format!("You, Sam (member 2), have not voted: folkmoot vote {address} 1 yes|no|abstain"),
    ] {
        assert!(words.contains(part), "{part}:\n{words}");
    }
    let result = net.json(0, &["vote", &address, "1", "yes", "--reason", "hungry"]);
    std::fs::write(net.folder.path().join("vote.json"), result.to_string()).unwrap();
    let verdict = net.run(0, &["verify", "vote.json"]).stdout;
    assert!(verdict.contains("this vote has no receipt"), "{verdict}");
    let error = net.error(0, &["execute", &address, "1"]);
    assert!(
        error.contains("proposal 1 is undecided; voting is open until"),
        "{error}"
    );
    let voted = net.text(1, &["vote", &address, "1", "yes"]);
    assert!(
        voted.contains("2 yes, 0 no, 1 without a ballot, of 3 members"),
        "{voted}"
    );
    assert!(voted.contains("decided: passed"), "{voted}");
    let shown = net.json(
        0,
        &[
            "group",
            "show",
            &address,
            "--proposal",
            "1",
            "--as",
            &net.address(0),
        ],
    );
    assert_eq!(shown["proposal"]["outcome"], "passed");
    assert_eq!(
        shown["content"]["text"]["stored"]["text"],
        "Meat\nand bread"
    );
    assert_eq!(shown["ballots"][0]["reason"], "hungry");
    assert_eq!(shown["you"]["ballot"]["cast"]["choice"], "yes");

    let executed = net.json(4, &["execute", &address, "1"]);
    assert_eq!(
        (&executed["step"], &executed["proposal"]["status"]),
        (&"execute".into(), &"executed".into())
    );
    assert_eq!(net.funds(&address), "300");
    let error = net.error(4, &["execute", &address, "1"]);
    assert!(
        error.contains("proposal 1 has already been executed"),
        "{error}"
    );
    let none = net.text(0, &["group", "show", &address, "--proposals"]);
    assert!(none.contains("no open proposal"), "{none}");
    let all = net.text(0, &["group", "show", &address, "--proposals", "--all"]);
    assert!(all.contains("#1 BBQ\n  executed"), "{all}");
}

fn dry_runs(net: Net) {
    let Group { net, address } = swim_buddies(net);
    let spend = format!("{}:500ustake", net.address(5));
    let propose = [
        "propose",
        address.as_str(),
        "--title",
        "BBQ",
        "--spend",
        &spend,
    ];
    net.json(0, &propose);
    net.json(0, &["vote", &address, "1", "yes"]);
    let before = net.json(0, &["group", "show", &address, "--proposals"]);
    let dry = |account: usize, arguments: &[&str]| {
        let words = net.text(account, &[arguments, &["--dry-run"]].concat());
        let json = net.json(account, &[arguments, &["--dry-run"]].concat());
        (words, json)
    };

    let (words, json) = dry(1, &["vote", &address, "1", "yes"]);
    assert!(
        words.contains("Sam, member 2 of Swim Buddies, would vote yes on #1 BBQ."),
        "{words}"
    );
    assert!(
        words.contains("2 yes, 0 no") && words.contains("decided: passed"),
        "{words}"
    );
    assert!(
        words.contains("Nothing was sent: the chain would accept it, for "),
        "{words}"
    );
    assert_eq!(
        (&json["dry_run"], &json["proposal"]["outcome"]),
        (&true.into(), &"passed".into())
    );
    let (words, json) = dry(1, &propose);
    assert!(
        words.contains("#2 BBQ would be opened in Swim Buddies.")
            && words.contains("pay 500 ustake"),
        "{words}"
    );
    assert_eq!(json["proposal"], 2);
    let (words, _) = dry(2, &["leave", &address]);
    assert!(
        words.contains("Tony (member 3) would leave Swim Buddies."),
        "{words}"
    );
    let (words, _) = dry(2, &["treasury", "contribute", &address, "7ustake"]);
    assert!(
        words.contains("7 ustake would be donated to the common fund of Swim Buddies."),
        "{words}"
    );
    let after = net.json(0, &["group", "show", &address, "--proposals"]);
    let stored = |json: &serde_json::Value| json["proposals"].clone();
    assert_eq!(stored(&before), stored(&after));
    assert_eq!(net.funds(&address), "400");

    // A dry run fails with the same message as the real transaction.
    let refused = ["vote", &address, "1", "no"];
    let tried = net.error(0, &[refused.as_slice(), &["--dry-run"]].concat());
    assert_eq!(tried, net.error(0, &refused));
    assert!(
        tried.contains("member 1 has already voted on proposal 1"),
        "{tried}"
    );
    let json = net.error(0, &[refused.as_slice(), &["--json"]].concat());
    assert!(json.contains("seat 1 has voted on proposal 1"), "{json}");
}

fn failing(net: Net) {
    let Group { net, address } = swim_buddies(net);
    let spend = format!("{}:500ustake", net.address(5));
    net.json(
        0,
        &[
            "propose", &address, "--title", "Too much", "--spend", &spend,
        ],
    );
    net.json(0, &["vote", &address, "1", "yes"]);
    net.json(1, &["vote", &address, "1", "yes"]);
    for dry in [&["--dry-run"][..], &[]] {
        let said = net.run(0, &[["execute", &address, "1"].as_slice(), dry].concat());
        assert_eq!(said.code, 1);
        let head = "#1 Too much could not be executed. It";
        assert!(said.stdout.contains(head), "{said:?}");
        let reasons =
            ["\n  Reason: ", "no money was moved: "].map(|lead| said.stdout.contains(lead));
        assert_eq!(reasons, [!dry.is_empty(), dry.is_empty()], "{said:?}");
        let error = "proposal 1 can't be executed: no money was moved";
        assert!(said.stderr.contains(error), "{said:?}");
    }
    let error = net.error(0, &["withdraw", &address, "1"]);
    assert!(error.contains("--rescind 1"), "{error}");
    assert_eq!(net.funds(&address), "400");
    net.json(0, &["treasury", "contribute", &address, "100ustake"]);
    net.json(0, &["execute", &address, "1"]);
    assert_eq!(net.funds(&address), "0");
}

#[test]
fn an_unreachable_node_is_reported_with_advice() {
    for (node, told) in [
        ("localhost:1", "must begin with http://"),
        ("localhost:1/rpc", "such as http://localhost:1/rpc"),
        ("http://127.0.0.1:1", "check that it runs"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let output = super::harness::program(folder.path())
            .args(["group", "list", "--node", node])
            .output()
            .unwrap();
        let error = super::harness::CommandOutput::of(&output).error();
        assert!(error.contains(told), "{error}");
    }
}

fn refused(net: Net) {
    let Group { net, address } = swim_buddies(net);
    let stranger = net.address(4);
    net.json(0, &["propose", &address, "--title", "Statement"]);
    let nowhere = "wasm14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9s0phg4d";
    let address = address.as_str();
    let table: [(usize, &[&str], String); 9] = [
        (
            4,
            &["propose", address, "--title", "Mine"],
            format!("error: {stranger} is not a member of this group\n"),
        ),
        (
            4,
            &["vote", address, "1", "yes"],
            format!("error: {stranger} is not a member of Swim Buddies\n"),
        ),
        (
            4,
            &["leave", address],
            format!("error: {stranger} is not a member of Swim Buddies\n"),
        ),
        (
            0,
            &["vote", address, "9", "yes"],
            format!("error: group {address}: there is no proposal 9\n"),
        ),
        (
            0,
            &["execute", address, "1", "--roll-up"],
            "proposal 1 is not a vote on another group's proposal".to_owned(),
        ),
        (
            0,
            &["group", "show", nowhere],
            format!("there is no group at {nowhere} on chain folkmoot-local-1"),
        ),
        (
            0,
            &["group", "show", address, "--proposals", "--as", &stranger],
            format!("{stranger} is not a member of"),
        ),
        (
            0,
            &["charter", "show", address, "--version", "7"],
            "7".to_owned(),
        ),
        (
            0,
            &["treasury", "contribute", address, "2000000000000ustake"],
            "insufficient funds".to_owned(),
        ),
    ];
    for (account, arguments, part) in table {
        let error = net.error(account, arguments);
        assert!(error.contains(&part), "{arguments:?}: {error}");
        assert!(!error.contains("failed to execute message"), "{error}");
    }
}

fn amending(net: Net) {
    let Group { net, address } = swim_buddies(net);
    let mut charter = net.json(0, &["charter", "show", &address])["charter"].clone();
    charter["execution_window"] = 86_400.into();
    std::fs::write(net.folder.path().join("charter.json"), charter.to_string()).unwrap();
    let propose = [
        "propose",
        &address,
        "--title",
        "Be quick",
        "--amend-charter",
        "charter.json",
    ];
    let words = net.text(0, &propose);
    assert!(
        words.contains("replace version 1 of the rules, with these changes:"),
        "{words}"
    );
    net.json(0, &["vote", &address, "1", "yes"]);
    net.json(1, &["vote", &address, "1", "yes"]);
    net.json(2, &["execute", &address, "1"]);
    let now = net.text(0, &["charter", "show", &address]);
    assert!(
        now.contains("version 2") && now.contains("may be executed for 1 d."),
        "{now}"
    );
    let before = net.text(0, &["charter", "show", &address, "--version", "1"]);
    assert!(
        before.contains("version 1") && before.contains("may be executed for 30 d."),
        "{before}"
    );
}

fn leaving(net: Net) {
    let Group { net, address } = swim_buddies(net);
    net.json(2, &["leave", &address, "--yes"]);
    let shown = net.json(0, &["group", "show", &address]);
    assert_eq!(shown["group"]["core_seats"], 2);
    assert!(shown["seats"][2]["left_at"].is_u64());
    let error = net.error(2, &["propose", &address, "--title", "Too late"]);
    assert!(error.contains("is not a member of this group"), "{error}");
}

fn objecting(net: Net) {
    let names = ["Joe", "Sam", "Tony"];
    let members: Vec<String> = names
        .iter()
        .enumerate()
        .map(|(i, name)| format!("{name}={}", net.address(i)))
        .collect();
    let address = net.create_group("Circle", &members, &["--preset", "sociocratic-circle"]);
    net.json(0, &["propose", &address, "--title", "Early swim"]);
    let shown = net.text(
        1,
        &[
            "group",
            "show",
            &address,
            "--proposals",
            "--as",
            &net.address(1),
        ],
    );
    assert!(shown.contains("1 consent|object"), "{shown}");
    let error = net.error(1, &["vote", &address, "1", "abstain"]);
    assert!(error.contains("its rule allows yes, block"), "{error}");
    let error = net.error(1, &["vote", &address, "1", "object"]);
    assert!(error.contains("needs a reason"), "{error}");
    net.json(0, &["vote", &address, "1", "consent"]);
    net.json(1, &["vote", &address, "1", "consent"]);
    net.json(
        2,
        &["vote", &address, "1", "object", "--reason", "too cold"],
    );
    let listed = net.text(0, &["objection", "list", &address, "1"]);
    assert!(listed.contains("too cold (open)"), "{listed}");
    let error = net.error(4, &["execute", &address, "1"]);
    assert!(
        error.contains("start resolving the objections with --move-on"),
        "{error}"
    );
    let begun = net.json(4, &["execute", &address, "1", "--move-on"]);
    assert_eq!(begun["step"], "move_on", "{begun}");
    let amended = net.text(0, &["amend", &address, "1", "--title", "Late swim"]);
    assert!(amended.contains("is version 2 in Circle"), "{amended}");
    let listed = net.json(0, &["objection", "list", &address, "1"]);
    assert_eq!(listed["objections"][0]["state"], "lapsed");
    net.json(
        2,
        &["vote", &address, "1", "object", "--reason", "too dark"],
    );
    net.json(0, &["vote", &address, "1", "consent"]);
    net.json(1, &["vote", &address, "1", "consent"]);
    net.json(4, &["execute", &address, "1", "--move-on"]);
    let taken_back = net.text(2, &["objection", "integrated", &address, "1"]);
    assert!(taken_back.contains("has been answered"), "{taken_back}");
    let shown = net.json(0, &["group", "show", &address, "--proposal", "1"]);
    assert_eq!(shown["proposal"]["status"], "passed");
    assert_eq!(shown["proposal"]["version"], 2);
}

fn delegating(net: Net) {
    let names = ["Joe", "Sam", "Tony"];
    let members = names.iter().enumerate();
    let members: Vec<String> = members
        .map(|(i, name)| format!("{name}={}", net.address(i)))
        .collect();
    let address = net.create_group("Choir", &members, &["--delegation", "in-votes"]);
    let words = net.text(2, &["delegate", "to", &address, "1", "--for", "90d"]);
    assert!(words.contains("member 1 (Joe) votes for you"), "{words}");
    let listed = net.text(0, &["delegate", "list", &address]);
    assert!(
        listed.contains(
            "member 3 (Tony) delegates to member 1 (Joe), in all procedures except joint decisions, until"
        ),
        "{listed}"
    );
    net.json(0, &["propose", &address, "--title", "Sing louder"]);
    net.json(0, &["vote", &address, "1", "yes"]);
    let shown = net.text(1, &["group", "show", &address, "--proposal", "1"]);
    assert!(shown.contains("yes, cast by delegate 1"), "{shown}");
    let own = net.text(2, &["vote", &address, "1", "no"]);
    assert!(own.contains("1 yes, 1 no"), "{own}");
    net.json(2, &["delegate", "end", &address]);
    let none = net.text(0, &["delegate", "list", &address]);
    assert!(none.contains("has delegated their vote"), "{none}");
    let explained = net.text(0, &["charter", "explain", "--group", &address]);
    assert!(
        explained.contains("A member can delegate their vote"),
        "{explained}"
    );
}

#[test]
fn no_command_puts_an_email_address_into_a_name() {
    let Group { net, address } = swim_buddies(Net::start());
    let (name, wallet) = ("Eve eve@example.org", net.address(4));
    let member = format!("{name}={wallet}");
    let file = format!(
        "[[groups]]\nname = 'Hikers'\ncharter.preset = 'majority'\n[[groups.seats]]\nname = '{name}'\nwallet = '{wallet}'\n"
    );
    std::fs::write(net.folder.path().join("hikers.toml"), file).unwrap();
    let holder = format!(r#"{{"keys":{{"wallets":[{{"cosmos":"{wallet}"}}],"signatures":1}}}}"#);
    let seat = format!(r#"{{"name":"{name}","holder":{holder}}}"#);
    let file = format!(r#"{{"name":"Hikers","seats":[{seat}]}}"#);
    std::fs::write(net.folder.path().join("hikers.json"), file).unwrap();
    let admit = format!(r#"{{"admit_seat":{{"seat":{seat}}}}}"#);
    for command in [
        &["group", "create", "--name", "Hikers", "--member", &member][..],
        &["propose", &address, "--title", "Eve", "--admit", &member],
        &["seat", "change", &address, "Sam", "--name", name],
        &["deploy", "hikers.toml"],
        &["group", "create", "--file", "hikers.json"],
        &["propose", &address, "--title", "Eve", "--action", &admit],
    ] {
        let said = net.run(0, command);
        assert_ne!(said.code, 0, "{said:?}");
        assert!(said.stderr.contains("names are public"), "{said:?}");
    }
}
