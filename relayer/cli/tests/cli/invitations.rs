//! Inviting people from a spreadsheet, and joining with a link.

use std::fs;

use folkmoot_words::read_csv;
use serde_json::{Value, json};

use super::harness::{CommandOutput, Net, assert_has};

const PEOPLE: &str =
    "name,email\nBenedict,home@example.org\nCleopatra,home@example.org\nDaniela,dani@example.org\n";
const LIST: &str = "people.invitations/list.json";

/// Account 0 is Ann, the secretary.
struct Secretary(Net);

impl Secretary {
    fn new() -> Self {
        let club = Self(Net::start());
        club.write("people.csv", PEOPLE);
        club
    }

    fn create(&self, options: &[&str]) -> String {
        self.0
            .create_group("Club", &[format!("Ann={}", self.0.address(0))], options)
    }

    fn run(&self, line: &str) -> CommandOutput {
        self.0.run(0, &line.split(' ').collect::<Vec<_>>())
    }

    fn on_list(&self, command: &str, options: &str) -> CommandOutput {
        self.run(format!("invitation {command} people.invitations {options}").trim())
    }

    fn links<const N: usize>(&self, command: &str, options: &str) -> [String; N] {
        let rows = read_csv(&self.on_list(command, options).text());
        rows.into_iter()
            .skip(1)
            .map(|(_, row)| row[2].clone())
            .collect::<Vec<_>>()
            .try_into()
            .unwrap()
    }

    fn claim(&self, account: usize, link: &str) -> CommandOutput {
        self.0.run(
            account,
            &[
                "invitation",
                "claim",
                link,
                "--from",
                "people.invitations/public",
            ],
        )
    }

    fn pass_first_proposal(&self, group: &str) {
        self.run(&format!("vote {group} 1 yes")).text();
        self.run(&format!("execute {group} 1")).text();
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.folder.path().join(file), text).unwrap();
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.folder.path().join(file)).unwrap()
    }
}

fn public_file(link: &str) -> String {
    format!(
        "people.invitations/public{}",
        link.split_once('#').unwrap().0
    )
}

#[test]
fn resending_and_revoking_end_only_the_chosen_links() {
    let club = Secretary::new();
    let group = club.create(&[]);
    let create = format!("invitation create {group} people.csv");
    club.run(&format!("{create} --dry-run")).text();
    assert!(!club.0.folder.path().join(LIST).exists());
    assert_has(
        &club.run(&create).text(),
        &["invitation issue people.invitations"],
    );
    assert_has(&club.run(&create).error(), &["already in proposal 1"]);
    assert_has(&club.on_list("issue", "").error(), &["hasn't approved"]);
    club.pass_first_proposal(&group);
    assert_has(&club.run(&create).error(), &["approved as batch 1"]);

    let before = club.read(LIST);
    assert_eq!(
        club.on_list("issue", "--dry-run --json").json()["links"],
        Value::Null
    );
    assert_eq!(club.read(LIST), before);
    let [ben, cleo, dani] = club.links("issue", "");
    let old_files = [&cleo, &dani].map(|link| (link, club.read(&public_file(link))));
    assert_has(
        &club.on_list("resend", "home@example.org").error(),
        &["matches 2 people"],
    );
    let [new_cleo] = club.links("resend", "cleopatra");
    club.on_list("revoke", "dani@example.org").text();
    assert_has(&club.claim(2, &cleo).error(), &["was replaced"]);
    assert_has(&club.claim(3, &dani).error(), &["withdrawn"]);
    for (link, file) in old_files {
        club.write(&public_file(link), &file);
        assert_has(&club.claim(3, link).error(), &["revoked"]);
    }
    // Somebody else's attempt fails after the list is saved, and must do no harm.
    club.0
        .error(4, &["invitation", "resend", "people.invitations", "--all"]);
    assert_has(&club.on_list("issue", "").text(), &["No invitation needs"]);
    club.claim(1, &ben).text();
    club.claim(2, &new_cleo).text();
    assert_has(&club.claim(3, &ben).error(), &["used"]);
    assert_has(
        &club.on_list("revoke", "1").error(),
        &["already joined as member 2"],
    );
    assert_has(
        &club.on_list("status", "").text(),
        &[
            "Cleopatra <home@example.org>: joined as member 3",
            "<dani@example.org>: revoked",
        ],
    );

    let public = [
        club.run(&format!("group show {group} --json")).text(),
        club.run(&format!("group show {group} --proposal 1 --json"))
            .text(),
        club.read(&public_file(&ben)),
    ]
    .concat();
    assert!(
        !public.contains("Benedict") && !public.contains("example.org"),
        "{public}"
    );
    assert!(!(public + &club.read(LIST)).contains(ben.split_once('#').unwrap().1));
}

#[test]
fn founding_members_join_without_a_vote_from_a_static_site() {
    let club = Secretary::new();
    let without_ann = format!(
        "group create --name Club --invite people.csv --member Eve={}",
        club.0.address(5)
    );
    assert_has(&club.run(&without_ann).error(), &["add yourself"]);
    let group = club.create(&["--invite", "people.csv", "--bylaws"]);
    assert_eq!(
        club.run(&format!("bylaws show {group} --json")).json()["standard_box"],
        true
    );
    let propose = format!("propose {group} --title Picnic");
    assert_has(&club.run(&propose).error(), &["0 of 3"]);

    let runtime = tokio::runtime::Runtime::new().unwrap();
    let listener = runtime
        .block_on(tokio::net::TcpListener::bind("127.0.0.1:0"))
        .unwrap();
    let site = format!("--site http://{}/", listener.local_addr().unwrap());
    let public = club.0.folder.path().join("people.invitations/public");
    let serve =
        move |uri: axum::http::Uri| async move { fs::read(public.join(&uri.path()[1..])).unwrap() };
    runtime.spawn(axum::serve(listener, axum::Router::new().fallback(serve)).into_future());

    let [ben, cleo, dani] = club.links("issue", &site);
    club.0.text(1, &["invitation", "claim", &ben]);
    club.0.text(2, &["invitation", "claim", &cleo]);
    club.run(&propose).text();
    club.run("localnet time forward 15d").text();
    assert_has(
        &club.0.error(3, &["invitation", "claim", &dani]),
        &["expired"],
    );
    let [dani] = club.links("issue", "");
    club.0.text(3, &["invitation", "claim", &dani]);
}

#[test]
fn a_membership_officer_needs_no_vote() {
    let club = Secretary::new();
    let shown = club.run("charter show --preset majority --json").json();
    let mut charter = shown.get("charter").unwrap_or(&shown).clone();
    charter["roles"] = json!([{ "name": "membership-officer" }]);
    club.write("group.json", &json!({ "charter": charter }).to_string());
    let group = club.create(&["--file", "group.json"]);
    club.run(&format!("role appoint {group} membership-officer 1"))
        .text();
    club.pass_first_proposal(&group);
    assert_has(
        &club
            .run(&format!("invitation create {group} people.csv"))
            .text(),
        &["approved 3 invitations"],
    );
    let [ben, _, _] = club.links("issue", "");
    club.claim(1, &ben).text();
}

#[test]
fn an_old_copy_of_the_list_cannot_restore_a_revoked_link() {
    let club = Secretary::new();
    club.create(&["--invite", "people.csv"]);
    club.on_list("issue", "").text();
    let backup = club.read(LIST);
    club.on_list("revoke", "Daniela").text();
    club.write(LIST, &backup);
    assert_has(&club.on_list("resend", "1").error(), &["out of date"]);
    club.on_list("revoke", "--all").text();
    let [ben] = club.links("resend", "1");
    club.claim(1, &ben).text();
}

#[test]
fn bad_lists_and_links_are_refused() {
    let club = Secretary::new();
    let group = club.create(&["--invite", "people.csv"]);
    for (list, error) in [
        ("name,email\n".to_owned(), "1 to 10000 people, but has 0"),
        (
            format!("{PEOPLE}daniela,Dani@example.org\n"),
            "line 5: the same person is on line 4",
        ),
        (format!("{PEOPLE}Eve,\n"), "line 5: it has no email address"),
        (
            format!("name,wallet\nEve,{}\n", club.0.address(5)),
            "line 2: a person who has a wallet",
        ),
        (
            format!("{PEOPLE}Eve,eve@example.org\n"),
            "has a list for other people",
        ),
    ] {
        club.write("people.csv", &list);
        assert_has(
            &club
                .run(&format!("invitation create {group} people.csv"))
                .error(),
            &[error],
        );
    }
    let [ben, _, _] = club.links("issue", "");
    assert_has(
        &club.claim(1, &ben[..ben.len() - 3]).error(),
        &["incomplete"],
    );
    assert_has(
        &club.0.error(1, &["invitation", "claim", &ben]),
        &["--from"],
    );
}

#[test]
fn places_are_shuffled_but_people_keep_their_rows() {
    let club = Secretary::new();
    let rows = (1..=40).map(|row| format!("Person {row},p{row}@example.org\n"));
    club.write("people.csv", &rows.collect::<String>());
    let group = club.create(&[]);
    club.run(&format!("invitation create {group} people.csv"))
        .text();
    club.pass_first_proposal(&group);
    let links: [String; 40] = club.links("issue", "");
    let unmoved = links.iter().enumerate().filter(|(row, link)| {
        let published: Value = serde_json::from_str(&club.read(&public_file(link))).unwrap();
        published["invitation"]["index"] == json!(row)
    });
    assert!(unmoved.count() < 15);
    club.on_list("revoke", "7").text();
    let status = club.on_list("status", "");
    assert!(!status.stderr.contains("shuffled"));
    assert_has(&status.text(), &["7. Person 7 <p7@example.org>: revoked"]);

    let mut earlier: Value = serde_json::from_str(&club.read(LIST)).unwrap();
    for invitee in earlier["invitees"].as_array_mut().unwrap() {
        invitee.as_object_mut().unwrap().remove("row");
    }
    club.write(LIST, &earlier.to_string());
    assert_has(&club.on_list("status", "").stderr, &["wasn't shuffled"]);
}
