//! Files and arguments as spreadsheets, word processors and other keyboards produce them.

use serde_json::json;

use super::harness::{CommandOutput, Net, assert_has};

fn write(net: &Net, name: &str, content: impl AsRef<[u8]>) {
    std::fs::write(net.folder.path().join(name), content).unwrap();
}

fn club(net: &Net) -> String {
    net.create_group("Club", &[format!("Joe={}", net.address(0))], &[])
}

#[test]
fn a_spreadsheets_list_is_read_and_what_is_left_out_is_named() {
    let net = Net::start();
    let (first, second) = (net.address(0), net.address(1));
    let list = format!(
        "sep=;\r\nMembers 2027;;\r\nName;E-mail;Wallet;Weight;Phone\r\nJosé;jose@example.org;{first};5;0123\r\nAnn;;{second};1;\r\n"
    );
    let windows_1252 = list
        .chars()
        .map(|character| u8::try_from(character).unwrap());
    write(&net, "list.csv", windows_1252.collect::<Vec<_>>());
    let create = "group create --name Club --weighting fixed --members-file list.csv --json";
    let create: Vec<_> = create.split(' ').collect();
    assert_has(
        &net.error(0, &create),
        &["line 4 isn't in UTF-8", "“CSV UTF-8”"],
    );
    write(&net, "list.csv", list);
    let said = net.run(0, &create);
    let created = said.json();
    assert_has(
        &said.stderr,
        &[
            "headings: 2.",
            "will not be saved: “Phone”",
            "email addresses",
        ],
    );
    let seats = &net.json(0, &["seat", "list", created["address"].as_str().unwrap()])["seats"];
    assert_eq!(
        (&seats[0]["name"], &seats[0]["weight"]),
        (&json!("José"), &json!(5))
    );
}

#[test]
fn a_new_group_names_the_line_of_a_duplicate_wallet_or_an_open_quote() {
    let net = Net::start();
    let (first, second) = (net.address(0), net.address(1));
    for (list, fault) in [
        (
            format!("Ann={first}\nBob={second}\nEve={first}"),
            "line 3: the wallet also appears on line 1. A wallet can belong to only one member, so keep one row.",
        ),
        (
            format!("name,wallet,note\nAnn,{first},\"new\nBob,{second},"),
            "line 2: A quotation mark",
        ),
    ] {
        write(&net, "list", list);
        let create = [
            "group",
            "create",
            "--name",
            "Club",
            "--members-file",
            "list",
        ];
        assert_has(&net.error(0, &create), &[fault]);
    }
}

#[test]
fn a_dry_run_tries_as_much_of_a_huge_list_as_a_node_takes() {
    let net = Net::start();
    let list: Vec<String> = (1..=5_500)
        .map(|number| format!("{number:0100}=0x{number:040x}"))
        .collect();
    write(&net, "list", list.join("\n"));
    let said = net.run(
        0,
        &[
            "group",
            "create",
            "--name",
            "Big",
            "--members-file",
            "list",
            "--dry-run",
        ],
    );
    assert_has(&said.stderr, &["can't simulate all 5500 members"]);
    assert_has(&said.text(), &["with 5500 members"]);
}

#[test]
fn a_json_file_from_a_word_processor_is_read() {
    let net = Net::start();
    let seat = json!({"name": "Jo\u{ad}sé", "weight": "2", "holder": {"keys": {"wallets": [{"cosmos": net.address(0)}], "signatures": 1}}});
    let text = format!("\u{feff}{{\r\n“name”:\u{a0}2027,\r\n“seats”: [{seat}]}}");
    write(
        &net,
        "group.json",
        text.encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect::<Vec<_>>(),
    );
    let create = ["group", "create", "--file", "group.json"];
    let created = net.json(0, &create);
    assert_eq!(created["name"], "2027");
    assert_has(
        &net.text(0, &["seat", "list", created["address"].as_str().unwrap()]),
        &["José"],
    );

    write(&net, "group.json", "{\n\"name\": \"Mill\",\n}");
    assert_has(
        &net.error(0, &create),
        &["group.json", "line 3", "trailing comma"],
    );
}

#[test]
fn a_configuration_takes_numbers_for_strings_and_its_errors_name_the_line() {
    let net = Net::start();
    let doctor = |settings: &str| {
        write(
            &net,
            "relay.toml",
            format!("nodes = [{}]\n{settings}", net.started["rpc"]),
        );
        let mut command = net.command(0);
        command
            .args(["doctor", "--config", "relay.toml"])
            .env("FOLKMOOT_MAX_GAS_PRICE", "0.5");
        CommandOutput::of(&command.output().unwrap()).stdout
    };
    assert_has(
        &doctor("gas_price = 0.025\nmax_gas = \"9000000\"\ndenom = “ustake”"),
        &["is valid"],
    );
    assert_has(
        &doctor("\nmax_gas = \"a lot\""),
        &["relay.toml: line 3", "max_gas", "invalid type"],
    );
    let unquoted = doctor("mail_server = smtps://ann:hunter2@example.org");
    assert_has(&unquoted, &["relay.toml: line 2", "must be quoted"]);
    assert!(!unquoted.contains("hunter2"), "{unquoted}");
}

#[test]
fn amounts_take_a_decimal_comma_and_an_ambiguous_one_is_refused() {
    let net = Net::start();
    let group = club(&net);
    let give = |amount: &str| {
        let mut command = net.command(0);
        command.env("FOLKMOOT_DENOMINATIONS", "ustake:3:KWD");
        CommandOutput::of(
            &command
                .args(["treasury", "contribute", &group, amount])
                .output()
                .unwrap(),
        )
    };
    for amount in ["12,50KWD", "12.50 KWD", "1.500KWD", "1 000ustake"] {
        give(amount).text();
    }
    assert_has(&give("1,500KWD").error(), &["could mean 1500 or 1.5"]);
    assert_has(&give("1,500ustake").error(), &["if you mean 1500ustake"]);
    assert_eq!(net.funds(&group), "27500");
    let search = net.run(0, &["resource", "search", "--max-cost", "1.000EUR"]);
    assert_has(&search.stderr, &["could mean 1000 or 1."]);
    let csv = net.text(0, &["treasury", "movements", &group, "--csv"]);
    assert_has(
        &csv,
        &[
            "\"transaction\",\"when_utc\",\"in_minor_units\"",
            ",1000,\"\",27500",
        ],
    );
}

#[test]
fn invisible_characters_are_removed_from_arguments_but_not_from_file_names() {
    let net = Net::start();
    let (group, file) = (club(&net), "Scherm\u{ad}afbeelding.txt");
    write(&net, file, "Call \u{202a}+44 20 7946 0000\u{202c}");
    let pasted = format!("{group}\u{200b}");
    net.json(
        0,
        &[
            "propose",
            &pasted,
            "--title",
            "Boom\u{ad}gaard",
            "--text-file",
            file,
        ],
    );
    let shown = net.text(0, &["group", "show", &group, "--proposal", "1"]);
    assert_has(&shown, &["Boomgaard", "Call +44 20 7946 0000"]);
}

#[test]
fn a_pasted_title_is_trimmed_and_put_on_one_line() {
    let net = Net::start();
    let group = club(&net);
    let opened = net.json(
        0,
        &["propose", &group, "--title", " New\u{2028}lamp\u{a0} "],
    );
    assert_eq!(opened["title"], "New lamp");
}

#[test]
fn a_plain_transfer_shows_in_the_treasury() {
    let net = Net::start();
    let group = club(&net);
    net.json(0, &["keys", "fund", &group, "70ustake"]);
    assert_has(
        &net.text(0, &["treasury", "show", &group]),
        &["70 ustake in the common fund"],
    );
}

#[test]
fn a_misspelt_denomination_is_refused_before_the_proposal_opens() {
    let net = Net::start();
    let group = club(&net);
    net.json(0, &["treasury", "contribute", &group, "70ustake"]);
    let propose = |amount: &str| {
        let spend = format!("{}:{amount}", net.address(1));
        net.run(
            0,
            &["propose", &group, "--title", "Lamp", "--spend", &spend],
        )
    };
    assert_has(
        &propose("5ustak").error(),
        &["denomination ustak,", "The treasury has ustake."],
    );
    assert_has(&propose("5ibc/AB12").text(), &["#1 Lamp"]);
    let spend = format!("{}:12eur", net.address(1));
    let mut command = net.command(0);
    command.env("FOLKMOOT_DENOMINATIONS", "ustake:2:EUR");
    command.args(["propose", &group, "--title", "Lamp", "--spend", &spend]);
    assert_has(
        &CommandOutput::of(&command.output().unwrap()).error(),
        &["If you mean EUR, write it in capitals"],
    );
}

#[test]
fn a_budget_threshold_with_a_name_in_lower_case_is_refused() {
    let net = Net::start();
    write(&net, "list", format!("Joe={}", net.address(0)));
    let federation = "[[groups]]\nname = \"A\"\nmembers_file = \"list\"\n[groups.charter]\nbudget_above = \"12eur\"\n";
    write(&net, "federation.toml", federation);
    let run = |line: &str| {
        let mut command = net.command(0);
        command.env("FOLKMOOT_DENOMINATIONS", "ustake:2:EUR");
        CommandOutput::of(&command.args(line.split(' ')).output().unwrap())
    };
    for line in [
        "group create --members-file list --budget-above 12eur",
        "deploy federation.toml",
    ] {
        assert_has(
            &run(line).error(),
            &["If you mean EUR, write it in capitals"],
        );
    }
    run("group create --members-file list --budget-above 12EUR").text();
}

#[cfg(unix)]
#[test]
fn doctor_notices_that_nothing_can_be_written() {
    use std::process::Command;

    use super::harness::program;

    let net = Net::start();
    write(
        &net,
        "relay.toml",
        format!("nodes = [{}]", net.started["rpc"]),
    );
    // As on a full disk, files can be created but not filled.
    let script = "trap '' XFSZ; ulimit -f 0; exec \"$0\" doctor --config relay.toml";
    let mut shell = Command::new("/bin/sh");
    shell
        .env_clear()
        .env("FOLKMOOT_HOME", net.folder.path())
        .current_dir(net.folder.path());
    shell
        .args(["-c", script])
        .arg(program(net.folder.path()).get_program());
    let said = CommandOutput::of(&shell.output().unwrap());
    assert_has(&said.stdout, &["broken  disk: ", "can't be written"]);
    assert_eq!(said.code, 1);
}
