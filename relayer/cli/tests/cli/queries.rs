//! The read-only commands that members, secretaries and treasurers use.

use super::harness::{CommandOutput, Net, assert_has, on_both_chains};

on_both_chains! {
    names_local_time_decimals_and_spreadsheets => club, 3;
}

fn decide(net: &Net, who: usize, group: &str, number: &str, options: &[&str]) {
    net.json(
        who,
        &[&["propose", group, "--title", "T"], options].concat(),
    );
    net.json(who, &["vote", group, number, "yes"]);
    net.json(who, &["execute", group, number]);
}

fn club(net: Net) {
    let (ann, list) = (net.address(1), net.folder.path().join("members.txt"));
    let members = format!("\u{feff}Joe={}\r\nAnn={ann}\r\n", net.address(0));
    let utf_16 = members.encode_utf16().flat_map(u16::to_le_bytes);
    std::fs::write(&list, utf_16.collect::<Vec<u8>>()).unwrap();
    let group = net.create_group("Readers", &[], &["--members-file", "members.txt"]);
    let local = |arguments: &[&str]| {
        CommandOutput::of(
            &net.command(0)
                .env("TZ", "JST-9")
                .env("FOLKMOOT_DENOMINATIONS", "ustake:2:EUR")
                .args(arguments)
                .output()
                .unwrap(),
        )
        .text()
    };
    net.json(0, &["treasury", "contribute", &group, "10000ustake"]);
    local(&[
        "propose",
        &group,
        "--title",
        "Lamp",
        "--spend",
        &format!("{ann}:12.5EUR"),
    ]);
    net.json(0, &["vote", &group, "1", "yes"]);
    assert_has(
        &local(&["inbox", "--key", &ann]),
        &["Vote: #1 Lamp", "in Readers", " JST"],
    );
    assert_has(
        &local(&["inbox", "--as", &net.address(0)]),
        &["Nothing needs your attention"],
    );
    assert_has(
        &local(&["group", "show", &group, "--proposal", "1"]),
        &[
            "pay 12.50 EUR to “Ann”",
            "member 1 (Joe): yes",
            "Not voted\n  member 2 (Ann)",
        ],
    );
    assert_has(
        &local(&["group", "show", &group, "--proposal", "1", "--csv"]),
        &["1,\"Joe\",\"yes\",1,", "2,\"Ann\",\"\""],
    );
    net.json(1, &["vote", &group, "1", "yes"]);
    net.json(1, &["execute", &group, "1"]);
    assert_has(
        &local(&["treasury", "movements", &group, "--csv"]),
        &[
            "\"contribution received\",100.00,\"\",100.00",
            "\"#1 Lamp\",\"\",12.50,87.50,\"EUR\"",
        ],
    );
    let changed = local(&["charter", "change", &group, "--quorum", "60%", "--dry-run"]);
    assert_has(
        &changed,
        &["- Passes ", "Quorum: at least 60% of all eligible votes"],
    );
    assert_eq!(changed.matches("  + ").count(), 1, "{changed}");
}

#[test]
fn a_mirror_shows_its_original_and_a_house_its_notices_concerns_and_vetoes() {
    let net = Net::start();
    let [cell, house] = [("Cell", 0), ("House", 1)]
        .map(|(name, who)| net.create_group(name, &[format!("Ann={}", net.address(who))], &[]));
    let spend = format!("{}:7ustake", net.address(2));
    let joint = net.create_group(
        "Joint",
        &[
            format!("Ann={}", net.address(0)),
            format!("Cell=group:{cell}@3d"),
        ],
        &[],
    );
    net.json(0, &["join", &cell, &joint, "--lead-time", "3d"]);
    net.json(0, &["vote", &cell, "1", "yes"]);
    net.json(0, &["execute", &cell, "1"]);
    net.json(
        0,
        &[
            "propose",
            &joint,
            "--title",
            "Bike",
            "--text",
            "For all of us",
            "--spend",
            &spend,
        ],
    );
    net.json(0, &["execute", &joint, "1", "--fan-out"]);
    assert_has(
        &net.text(0, &["group", "show", &cell, "--proposal", "2"]),
        &[
            "| For all of us",
            "this group's vote on #1 of group “Joint”",
            "pay 7 ustake",
        ],
    );

    decide(
        &net,
        0,
        &cell,
        "3",
        &["--appoint-house", &format!("{house}@7d")],
    );
    decide(
        &net,
        1,
        &house,
        "1",
        &["--become-house", &format!("{cell}@7d")],
    );
    let charter = net.json(
        0,
        &[
            "charter",
            "show",
            "--preset",
            "cell",
            "--house",
            &format!("{house}@7d"),
        ],
    );
    std::fs::write(net.folder.path().join("charter.json"), charter.to_string()).unwrap();
    decide(&net, 0, &cell, "4", &["--amend-charter", "charter.json"]);
    net.json(0, &["propose", &cell, "--title", "T", "--spend", &spend]);
    net.json(0, &["vote", &cell, "5", "yes"]);
    let error = net.error(0, &["execute", &cell, "5"]);
    assert!(error.contains("--refer"), "{error}");
    net.json(0, &["execute", &cell, "5", "--refer"]);
    let waiting = net.text(1, &["group", "show", &house, "--proposals"]);
    assert!(waiting.contains("Notices"), "{waiting}");
    let about = format!("{cell}:5");
    net.json(
        1,
        &[
            "concern",
            "raise",
            &house,
            "--about",
            &about,
            "--text",
            "Who is paid?",
        ],
    );
    assert_has(
        &net.text(1, &["group", "show", &house]),
        &[
            "Notices\n  #5 T of group “Cell”",
            "more blocks",
            "concern from member 1 (Ann): Who is paid?",
        ],
    );
    decide(
        &net,
        1,
        &house,
        "2",
        &["--veto", &about, "--ground", "breach-of-agreement"],
    );
    assert_has(
        &net.text(0, &["group", "show", &cell, "--proposal", "5"]),
        &[
            "Who is paid?",
            "proposal #2, executed: it breaks an agreement",
        ],
    );
}
