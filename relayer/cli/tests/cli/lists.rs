//! The member list and the record of dues, as a secretary and a treasurer use them.

use super::harness::{Net, assert_has};

#[test]
fn members_go_out_as_csv_and_into_another_group() {
    let net = Net::start();
    let (joe, list) = (
        format!("Joe={}", net.address(0)),
        net.folder.path().join("list"),
    );
    let mut members = vec![
        joe.clone(),
        format!(
            "+Ann, \"the elder\"=2of:{}+{}",
            net.address(1),
            net.address(2)
        ),
    ];
    members.extend((1..=21).map(|number| format!("M{number}=0x{number:040x}")));
    let old = net.create_group("Old", &members, &[]);
    let csv = net.text(0, &["seat", "list", &old, "--csv"]);
    let own = format!("1,\"Joe\",\"{0}\",\"core\",\"\",\"{0}\"", net.address(0));
    assert_has(&csv, &["\"pay_out\"", &own, "\"'+Ann"]);
    std::fs::write(&list, csv).unwrap();
    let seats = |group: &str| {
        let listed = net.json(0, &["seat", "list", group]);
        let seats = listed["seats"].as_array().unwrap().iter();
        seats
            .map(|seat| (seat["name"].clone(), seat["holder"].clone()))
            .collect::<Vec<_>>()
    };
    let copy = net.create_group("Copy", &[], &["--members-file", "list"]);
    assert_eq!(seats(&copy), seats(&old));

    let new = net.create_group("New", &[joe], &[]);
    let admit = ["seat", "admit", &new, "--members-file", "list"];
    let dry = net.text(0, &[&admit[..], &["--dry-run"]].concat());
    assert_has(&dry, &["#2 Admit new members, part 2 of 2 would be opened"]);
    assert_has(
        &net.text(0, &admit),
        &["#2 Admit new members, part 2 of 2", "as members: Joe."],
    );
    assert_has(&net.text(0, &admit), &["Nobody is left to admit"]);
    for number in ["1", "2"] {
        net.json(0, &["vote", &new, number, "yes"]);
        net.json(0, &["execute", &new, number]);
    }
    assert_eq!(seats(&new), seats(&old));

    let eve = net.address(4);
    for (text, fault) in [
        (
            format!("Name;Wallet\nEve;{eve}\nBob;0x12"),
            "line 3: wallet",
        ),
        (
            format!("Who,What\nEve,{eve}"),
            "line 1: This row has no wallet",
        ),
        (String::new(), "it is empty"),
        (
            format!("Eve={eve}\nEva={eve}"),
            "line 2: the wallet also appears on line 1",
        ),
    ] {
        std::fs::write(&list, text).unwrap();
        assert_has(&net.error(0, &admit), &[fault]);
    }
}

#[test]
fn a_treasurer_sees_who_is_short_of_the_dues() {
    let net = Net::start();
    let members = [("Joe", 0), ("Ann", 1), ("Ben", 2)];
    let members = members.map(|(name, who)| format!("{name}={}", net.address(who)));
    let group = net.create_group("Club", &members, &[]);
    for (who, how, amount) in [
        (0, "contribute", "10ustake"),
        (1, "contribute", "4ustake"),
        (2, "stake", "50ustake"),
        (3, "contribute", "7ustake"),
    ] {
        net.json(who, &["treasury", how, &group, amount]);
    }
    let dues = |more: &[&str]| {
        let dues = [
            "treasury",
            "dues",
            "Club",
            "10ustake",
            "--from",
            "2020-01-01",
        ];
        net.run(0, &[&dues, more].concat())
    };
    let unknown = net.run(
        0,
        &["treasury", "dues", &group, "10EUR", "--from=2020-01-01"],
    );
    assert_has(&unknown.stderr, &["has never received EUR"]);
    assert_has(
        &dues(&[]).text(),
        &[
            "member 1 (Joe): paid 10 ustake\n",
            "member 2 (Ann): paid 4 ustake, 6 ustake short",
            "1 of 3 have paid 10 ustake; 16 ustake is outstanding",
            &format!("7 ustake from {}", net.address(3)),
        ],
    );
    assert_has(
        &dues(&["--csv"]).text(),
        &["3,\"Ben\",0,10,\"ustake\",\"\""],
    );
    assert_eq!(dues(&["--json"]).json()["seats"][1]["short"], "6");
    assert_has(
        &dues(&["--until", "2020-01-01"]).text(),
        &["2020-01-01 23:59:59", "0 of 0"],
    );
    assert_has(
        &dues(&["--until", "2019-12-31"]).error(),
        &["must not be before"],
    );
}
