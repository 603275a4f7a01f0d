//! Names in place of addresses and numbers, in arguments and in output.

use super::harness::{CommandOutput, Net, assert_has};
use super::relay::run;

const COSMOS: &str = "cosmos1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqnrql8a";

fn club(net: &Net) -> String {
    let members = [("Joe", 0), ("Gül", 1), ("Ann", 2), ("Ann", 3)];
    let members = members.map(|(name, who)| format!("{name}={}", net.address(who)));
    net.create_group("Swim Buddies", &members, &[])
}

#[test]
fn nothing_is_signed_for_a_group_by_its_name_on_the_chain() {
    let net = Net::start();
    let group = club(&net);
    let said = net.run(0, &["treasury", "show", "swim buddies"]);
    assert_has(&said.stderr, &["to mean", &group]);
    assert_has(&said.text(), &["Treasury of Swim Buddies"]);
    let charter = [
        "charter",
        "show",
        "--preset=cell",
        "--house=Swim Buddies@7d",
    ];
    assert_has(&net.error(0, &charter), &["folkmoot names add"]);
    let error = net.error(0, &["group", "show", "Swim"]);
    assert_has(&error, &["no group is called \"Swim\"", &group]);
    let give = ["treasury", "contribute", "Swim Buddies", "5ustake"];
    assert_has(&net.error(0, &give), &["folkmoot names add", &group]);

    let members = [format!("Joe={}", net.address(0))];
    let strangers = net.create_group("Swim Buddies", &members, &["--salt", "other"]);
    let error = net.error(0, &["treasury", "show", "Swim Buddies"]);
    assert_has(&error, &["2 groups are called", &group, &strangers]);
    net.json(0, &["names", "add", "Swim Buddies", &group]);
    net.json(0, &give);
    assert_eq!(
        [&group, &strangers].map(|one| net.funds(one)),
        ["5", "nothing"]
    );

    let error = net.error(0, &["names", "add", "SWIM BUDDIES", &strangers]);
    assert_has(&error, &["refers to", &group]);
    for name in ["12", "a:b", "a\nb", "", &strangers] {
        assert_has(
            &net.error(0, &["names", "add", name, &group]),
            &["must be 1 to"],
        );
    }
    assert_eq!(
        net.json(0, &["names", "list"])["names"][0]["address"],
        group
    );
    net.json(0, &["names", "remove", "swim buddies"]);
    assert_has(&net.text(0, &["names", "list"]), &["is empty"]);
}

#[test]
fn seats_and_payees_are_named_and_each_address_is_shown_once() {
    let net = Net::start();
    let (group, plumber) = (club(&net), net.address(5));
    net.json(0, &["names", "add", "club", &group]);
    net.json(0, &["names", "add", "Plumber", &plumber]);
    let propose = |more: &[&str]| net.run(0, &[&["propose", "club", "--title=-T"], more].concat());
    let spend = ["--spend", "gu\u{308}l:3ustake", "--spend=plumber:4ustake"];
    let words = propose(&spend).text();
    let paid = format!("pay 3 ustake to “Gül” ({}), member 2", net.address(1));
    assert_has(&words, &["#1 -T", &paid, "to “Plumber” ("]);
    for address in [&net.address(1), &plumber] {
        assert_eq!(words.matches(address).count(), 1, "{words}");
    }
    assert_has(&propose(&["--remove", "Gül"]).text(), &["member 2 (Gül)"]);
    let error = propose(&["--remove", "Ann"]).error();
    assert_has(&error, &["2 members are called", "3 Ann", "4 Ann"]);
    let error = propose(&["--spend", "Bob:1ustake"]).error();
    assert_has(&error, &["no member is called \"Bob\"", "1 Joe"]);
    net.json(0, &["names", "add", "Joe", &plumber]);
    let error = propose(&["--spend", "Joe:1ustake"]).error();
    assert_has(&error, &[&plumber, &net.address(0), "write the address"]);

    net.json(0, &["vote", "club", "1", "yes"]);
    let shown = net.json(0, &["group", "show", "club", "--proposal", "1"]);
    assert_eq!(shown["ballots"][0]["name"], "Joe");
    assert_eq!(
        shown["not_voted"][0],
        serde_json::json!({"seat": 2, "name": "Gül"})
    );
    net.json(1, &["leave", &group, "--yes"]);
    let error = propose(&["--spend", "Gül:1ustake"]).error();
    assert_has(&error, &["was member 2, who has left"]);
}

#[test]
fn a_house_has_its_name_before_it_is_linked() {
    let net = Net::start();
    let joe = [format!("Joe={}", net.address(0))];
    let (cell, house) = (
        net.create_group("Cell", &joe, &[]),
        net.create_group("Tenants", &joe, &[]),
    );
    let (named, asked) = (format!("“Tenants” ({house})"), format!("{house}@7d"));
    let decide = |group: &str, number: &str, options: &[&str]| {
        let opened = net.text(0, &[&["propose", group, "--title", "T"], options].concat());
        let shown = net.text(0, &["group", "show", group, "--proposal", number]);
        net.json(0, &["vote", group, number, "yes"]);
        [opened, shown, net.text(0, &["execute", group, number])]
    };
    for words in decide(&cell, "1", &["--appoint-house", &asked]) {
        assert_has(&words, &[&named]);
    }
    decide(&house, "1", &["--become-house", &format!("{cell}@7d")]);
    net.json(0, &["names", "add", "Tenants", &house]);
    let charter = net.json(
        0,
        &[
            "charter",
            "show",
            "--preset",
            "cell",
            "--house",
            "Tenants@7d",
        ],
    );
    std::fs::write(net.folder.path().join("charter.json"), charter.to_string()).unwrap();
    decide(&cell, "2", &["--amend-charter", "charter.json"]);
    for line in [
        "charter show Cell",
        "charter explain --group Cell",
        "charter explain charter.json",
        "charter explain --preset cell --house Tenants@7d",
        "charter show --preset cell --house Tenants@7d",
        "group show Cell",
    ] {
        let words = net.text(0, &line.split(' ').collect::<Vec<_>>());
        assert_has(&words, &[&named]);
        assert!(!words.replace(&named, "").contains(&house), "{words}");
    }

    // The review period has passed in time, but not yet in blocks.
    net.json(
        0,
        &["propose", &cell, "--title", "T", "--spend", "Joe:1ustake"],
    );
    net.json(0, &["vote", &cell, "3", "yes"]);
    net.json(0, &["execute", &cell, "3", "--refer"]);
    net.json(0, &["localnet", "time", "forward", "30d"]);
    assert_has(
        &net.error(0, &["execute", &cell, "3"]),
        &["the review needs", "more blocks"],
    );
}

#[test]
fn a_foreign_address_and_a_wrong_node_get_plain_error_messages() {
    let net = Net::start();
    let group = club(&net);
    std::fs::write(net.folder.path().join("list.txt"), format!("Eve={COSMOS}")).unwrap();
    for line in [
        "group create --name N --member Eve=COSMOS",
        "group create --name N --members-file list.txt",
        "seat admit GROUP --members-file list.txt",
        "propose GROUP --title T --spend COSMOS:5ustake",
        "propose GROUP --title T --action {\"spend\":{\"to\":\"COSMOS\",\"amount\":[{\"denom\":\"ustake\",\"amount\":\"1\"}]}}",
        "seat add-wallet GROUP COSMOS",
        "treasury pay-out GROUP COSMOS",
        "keys fund COSMOS",
        "group show COSMOS",
        "inbox --as COSMOS",
    ] {
        let line = line.replace("COSMOS", COSMOS).replace("GROUP", &group);
        let error = net.error(0, &line.split(' ').collect::<Vec<_>>());
        assert_has(&error, &[COSMOS, "begin with wasm1, not cosmos1"]);
    }
    let call = format!(r#"{{"contract":"{COSMOS}","msg":{{}}}}"#);
    std::fs::write(net.folder.path().join("call.json"), call).unwrap();
    let error = net.error(0, &["propose", &group, "--title=T", "--call=call.json"]);
    assert_has(&error, &["belongs to another chain", "begin with wasm1"]);
    let node = net.started["rpc"].as_str().unwrap();
    for wrong in ["https://", "", "tcp://"].map(|scheme| node.replace("http://", scheme)) {
        let error = net.error(0, &["group", "list", "--node", &wrong]);
        assert!(error.starts_with("error: node "), "{error}");
        assert_has(&error, &[node]);
    }
}

#[test]
fn errors_do_not_expose_implementation_details() {
    let net = Net::start();
    let (group, joe) = (club(&net), format!("Joe={}", net.address(0)));
    let error = net.error(0, &["group", "create", "--name", "Club ", "--member", &joe]);
    assert_has(&error, &["name begins or ends with a space"]);
    let error = net.error(
        0,
        &[
            "treasury",
            "contribute",
            &group,
            &format!("{}ustake", u64::MAX),
        ],
    );
    assert!(error.ends_with("insufficient funds\n"), "{error}");
    for (arguments, words) in [
        (
            ["charter", "show", &group, "--version=x"],
            "write a whole number",
        ),
        (
            ["group", "show", &format!("{group}x"), "--json"],
            "is mistyped or missing",
        ),
    ] {
        let said = net.run(0, &arguments);
        assert_eq!(said.code, 2, "{said:?}");
        assert_has(&said.stderr, &[words]);
    }
}

#[test]
fn a_cycle_ends_at_midnight_in_the_proposers_time_zone() {
    let net = Net::start();
    let mut command = net.command(0);
    let past = [
        "propose",
        &club(&net),
        "--title=T",
        "--open-cycle=ustake@2020-03-31",
    ];
    let said = CommandOutput::of(&command.env("TZ", "JST-9").args(past).output().unwrap());
    assert_has(&said.error(), &["2020-03-31 00:00:00 JST"]);
}

#[test]
fn a_key_has_a_name_in_any_script() {
    let net = Net::start();
    let new = |name| {
        run(
            &net,
            &["keys", "new", name, "--work-factor", "10", "--json"],
        )
    };
    assert_eq!(new("gu\u{308}l").json()["name"], "gül");
    assert_has(&new("gül").error(), &["is never overwritten"]);
    assert_has(&new("GÜL").error(), &["only in case"]);
    new("प्रिया").json();
    let keys = net.folder.path().join("keys");
    for ending in ["age", "json"] {
        let [from, to] = ["gül", "gu\u{308}l"].map(|name| keys.join(format!("{name}.{ending}")));
        std::fs::rename(from, to).unwrap();
    }
    run(&net, &["keys", "fund", "gu\u{308}l"]).text();
    run(&net, &["keys", "rename", "gül", "Gül"]).text();
    assert_has(&run(&net, &["keys", "list"]).text(), &["Gül", "प्रिया"]);
}
