//! Proposals about seats, roles, money and other groups, written without any JSON.

use serde_json::json;

use super::harness::{Net, on_both_chains};

on_both_chains! {
    a_group_acts_in_the_group_above => above, 4;
    seats_and_roles_are_changed_by_decision => seats_and_roles, 5;
    a_call_is_described_by_a_file => a_call, 4;
    anybody_sees_to_it_that_nobody_is_waited_for => former_members, 4;
}

/// Runs two of the relayer's jobs manually: counting former members as absent, and refreshing a seat's weight.
fn former_members(net: Net) {
    let members = ["Joe", "Sam", "Tony"].iter().enumerate();
    let members: Vec<String> = members
        .map(|(i, name)| format!("{name}={}", net.address(i)))
        .collect();
    let group = net.create_group("Swim Buddies", &members, &[]);
    let group = group.as_str();
    net.json(0, &["propose", group, "--title", "A race"]);
    net.json(0, &["vote", group, "1", "yes"]);
    net.json(2, &["leave", group, "--yes"]);
    let count = ["execute", group, "1", "--count-absent", "3"];
    let words = net.text(3, &[&count[..], &["--dry-run"]].concat());
    let does = "would stop waiting for members who have left";
    assert!(words.contains(&format!("#1 A race {does}")), "{words}");
    let words = net.text(3, &count);
    assert!(
        words.contains("#1 A race no longer waits for members who have left"),
        "{words}"
    );
    let error = net.error(3, &["execute", group, "1", "--count-absent", "2"]);
    assert!(error.contains("member 2"), "{error}");
    let error = net.error(3, &["seat", "refresh-weight", group, "1"]);
    assert!(error.contains("member 1"), "{error}");
}

/// Has each account vote yes on the proposal `opened`, and executes it.
fn pass_proposal(net: &Net, accounts: &[usize], group: &str, opened: &serde_json::Value) {
    let number = opened["proposal"].to_string();
    for account in accounts {
        net.json(*account, &["vote", group, &number, "yes"]);
    }
    net.json(3, &["execute", group, &number]);
}

/// Joe is the only member of Swim Buddies. That group and Ann make up the Committee.
fn above(net: Net) {
    let joe = [format!("Joe={}", net.address(0))];
    let swim = net.create_group("Swim Buddies", &joe, &[]);
    let members = [
        format!("Ann={}", net.address(1)),
        format!("Swim Buddies=group:{swim}@7d"),
    ];
    let committee = net.create_group("Committee", &members, &[]);
    let (swim, committee) = (swim.as_str(), committee.as_str());
    net.json(1, &["treasury", "contribute", swim, "100ustake"]);
    let join = net.json(0, &["join", swim, committee, "--lead-time", "7d"]);
    pass_proposal(&net, &[0], swim, &join);
    let stake = ["treasury", "stake", committee, "40ustake", "--by", swim];
    let words = net.text(0, &[&stake[..], &["--dry-run"]].concat());
    for part in [
        "Stake 40 ustake in Committee would be open",
        &format!("put a stake of 40 ustake into group “Committee” ({committee})"),
    ] {
        assert!(words.contains(part), "{part}: {words}");
    }
    let opened = net.json(0, &stake);
    pass_proposal(&net, &[0], swim, &opened);
    let pledge = ["treasury", "pledge", committee, "30ustake", "--by", swim];
    let opened = net.json(0, &pledge);
    pass_proposal(&net, &[0], swim, &opened);
    let take = ["treasury", "take", committee, "5ustake", "--by", swim];
    let opened = net.json(0, &take);
    pass_proposal(&net, &[0], swim, &opened);
    let stakes = net.text(0, &["treasury", "stakes", committee, "2"]);
    assert!(
        stakes.contains("35 ustake free, 30 of them pledged for the next cycle"),
        "{stakes}"
    );
    assert_eq!(
        (net.funds(swim), net.funds(committee)),
        ("65".into(), "35".into())
    );
    let upstream = ["--upstream", committee, "--by-decision"];
    let propose = [&["propose", swim, "--title", "A race"], &upstream[..]].concat();
    let opened = net.json(0, &propose);
    pass_proposal(&net, &[0], swim, &opened);
    let shown = net.text(1, &["group", "show", committee, "--proposals"]);
    assert!(shown.contains("#1 A race"), "{shown}");
    let opened = net.json(0, &[&["withdraw", swim, "1"], &upstream[..]].concat());
    assert_eq!(opened["title"], "Take back #1 A race");
    pass_proposal(&net, &[0], swim, &opened);
    let shown = net.text(1, &["group", "show", committee, "--proposal", "1"]);
    assert!(shown.contains("withdrawn"), "{shown}");
    let shown = net.text(0, &["group", "show", swim, "--proposal", "1"]);
    assert!(shown.contains("What it did"), "{shown}");
    let routed = net.json(0, &["propose", committee, "--title", "Cake", "--dry-run"]);
    assert_eq!(routed["group"], swim);
    // Proposers can withdraw their own proposals without a vote.
    let own = net.json(1, &["propose", committee, "--title", "Cake"]);
    let number = own["proposal"].to_string();
    let back = net.text(1, &["withdraw", committee, &number]);
    assert!(back.contains("Cake is withdrawn in Committee"), "{back}");
    // A group's stake can be reclaimed without a vote, but only once it has no members left.
    let back = ["treasury", "take-back", swim, committee, "35ustake"];
    let error = net.error(3, &back);
    assert!(error.contains("the group is still active"), "{error}");
    net.json(0, &["leave", swim, "--yes"]);
    let words = net.text(3, &[&back[..], &["--dry-run"]].concat());
    let does =
        format!("35 ustake that Swim Buddies staked in “Committee” ({committee}) returns to its");
    assert!(
        words.contains(&format!("If you sent this, {does}")),
        "{words}"
    );
    let words = net.text(3, &back);
    assert!(words.contains(&does), "{words}");
    assert_eq!(net.funds(swim), "100");
    let error = net.error(1, &["withdraw", committee, &number]);
    assert!(error.contains("withdrawn"), "{error}");
}

/// Joe and Sam start a group whose charter has a cook's role. Tony joins later.
fn seats_and_roles(net: Net) {
    let members = [0, 1].map(|i| format!("{}={}", ["Joe", "Sam"][i], net.address(i)));
    let group = net.create_group("Kitchen", &members, &[]);
    let group = group.as_str();
    let mut charter = net.json(0, &["charter", "show", group])["charter"].clone();
    charter["roles"] = json!([{
        "name": "cook", "duties": "cooks", "commitment": "", "term": null, "places": 1, "filling": "decision",
        "apprentice": true, "allowance": null,
    }]);
    std::fs::write(net.folder.path().join("charter.json"), charter.to_string()).unwrap();
    let change = [
        "propose",
        group,
        "--title",
        "A cook",
        "--amend-charter",
        "charter.json",
    ];
    let opened = net.json(0, &change);
    pass_proposal(&net, &[0, 1], group, &opened);
    for (words, told) in [
        (
            &["role", "appoint", group, "cook", "1"][..],
            "Seat 1 becomes cook",
        ),
        (
            &["role", "appoint", group, "cook", "2", "--apprentice"],
            "Seat 2 learns to be cook",
        ),
    ] {
        let opened = net.json(0, words);
        assert_eq!(opened["title"], told);
        pass_proposal(&net, &[0, 1], group, &opened);
    }
    let roles = net.text(0, &["role", "list", group]);
    for part in ["held by member 1", "apprentice: member 2"] {
        assert!(roles.contains(part), "{part}: {roles}");
    }
    let opened = net.json(0, &["role", "release", group, "cook", "1"]);
    pass_proposal(&net, &[0, 1], group, &opened);
    let roles = net.text(0, &["role", "list", group]);
    assert!(roles.contains("1 vacant place"), "{roles}");
    let phone = net.address(4);
    let phone = phone.as_str();
    let added = net.text(1, &["seat", "add-wallet", group, phone]);
    assert!(
        added.contains(&format!("has invited wallet {phone}")),
        "{added}"
    );
    let confirmed = net.text(4, &["seat", "confirm-wallet", group, "2"]);
    assert!(
        confirmed.contains("can now act for the member too"),
        "{confirmed}"
    );
    let dropped = net.text(1, &["seat", "drop-wallet", group, phone]);
    assert!(
        dropped.contains(&format!("wallet {phone} will be removed on ")),
        "{dropped}"
    );
    let kept = net.text(4, &["seat", "keep-wallet", group, phone]);
    assert!(!kept.contains("will be removed on"), "{kept}");
    let error = net.error(2, &["seat", "add-wallet", group, phone]);
    assert!(error.contains("is not a member of Kitchen"), "{error}");
    let error = net.error(0, &["seat", "change", group, "2"]);
    assert!(error.contains("nothing to change"), "{error}");
    let change = [
        "seat",
        "change",
        group,
        "2",
        "--name",
        "Samuel",
        "--standing",
        "observer",
    ];
    let opened = net.json(0, &change);
    pass_proposal(&net, &[0, 1], group, &opened);
    let shown = net.text(0, &["group", "show", group]);
    assert!(
        shown.contains("2 Samuel") && shown.contains("observer, without a vote"),
        "{shown}"
    );
}

/// Joe's group calls another group's contract to contribute to its common fund, which anyone may do.
fn a_call(net: Net) {
    let joe = [format!("Joe={}", net.address(0))];
    let (one, other) = (
        net.create_group("One", &joe, &[]),
        net.create_group("Other", &joe, &[]),
    );
    let (one, other) = (one.as_str(), other.as_str());
    net.json(1, &["treasury", "contribute", one, "100ustake"]);
    let gift = json!({
        "contract": other, "msg": { "contribute": {} }, "funds": [{ "denom": "ustake", "amount": "7" }],
    });
    let file = net.folder.path().join("call.json");
    std::fs::write(&file, gift.to_string()).unwrap();
    let words = ["propose", one, "--title", "A gift", "--call", "call.json"];
    let opened = net.json(0, &words);
    pass_proposal(&net, &[0], one, &opened);
    assert_eq!(
        (net.funds(one), net.funds(other)),
        ("93".into(), "7".into())
    );
    std::fs::write(&file, r#"{"contract": "x", "message": {}}"#).unwrap();
    let error = net.error(0, &words);
    assert!(error.contains("call: contract, msg and funds"), "{error}");
    let words = net.text(0, &["group", "upgrade", one, "1"]);
    for part in ["#2 Upgrade to code 1", "upgrade the group to code 1"] {
        assert!(words.contains(part), "{part}: {words}");
    }
    let error = net.error(0, &["group", "upgrade", one, "999"]);
    assert!(error.contains("code 999 is not on this chain"), "{error}");
}
