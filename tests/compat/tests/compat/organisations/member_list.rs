//! The Hall's member list, on which entries were edited, ended, restored and erased.

use serde_json::{Value, json};

use super::member::Member;
use super::start;
use crate::release::Release;

fn current_members(secretary: &Member<'_>) -> Vec<String> {
    secretary.lines("hall", "people", &["name", "email", "seat"])
}

/// Returns each change with the current name of its member, newest first. A former member has no name here.
fn log(secretary: &Member<'_>) -> Vec<(String, Value)> {
    let people = secretary.items("hall", "people");
    let mut changes = Vec::new();
    for entry in secretary.items("hall", "member-list/log") {
        // Hugo has seat 2, and Hedy has seat 1.
        assert_eq!(entry["author"], 2, "{entry}");
        assert_eq!(entry["confirmed_by"], 1, "{entry}");
        let number = &entry["change"]["member"];
        let person = people.iter().find(|person| person["number"] == *number);
        let name = person.map_or("", |person| person["name"].as_str().unwrap());
        changes.push((name.to_owned(), entry["change"]["change"].clone()));
    }
    changes
}

#[test]
fn the_list_keeps_its_changes_and_the_waiting_change_can_be_confirmed() {
    let (site, _mailbox) = start(Release::named("d9e080df"));
    let hugo = Member::signed_in(&site, "Hugo");
    let mut members = [
        "Hedy, hedy@example.org, 1",
        "Hugo, hugo@example.org, 2",
        "Rob, rob@example.org, 5",
        "Roy, roy@example.org, 6",
        "Sol, sol@example.org, 4",
        "Sue, sue@example.org, 3",
        "Vera Holm, vera.holm@example.org",
        "Xena Marsh, xena@example.org",
        "Zoe Adler, zoe@example.org",
    ];
    assert_eq!(current_members(&hugo), members);
    // Yuri's name and address were erased.
    assert_eq!(
        hugo.lines("hall", "people?status=former", &["name", "email"]),
        [", ", "Walt Okafor, walt@example.org"]
    );
    // The log says which details changed, and not their values.
    let released_log = [
        ("Xena Marsh", json!("restore")),
        ("", json!("erase")),
        ("Xena Marsh", json!("end")),
        ("", json!("end")),
        ("", json!("end")),
        ("Vera Holm", json!({ "edit": { "email": "", "name": "" } })),
    ]
    .map(|(name, change)| (name.to_owned(), change));
    assert_eq!(log(&hugo), released_log);

    let hedy = Member::signed_in(&site, "Hedy");
    let waiting = hedy.get("hall", "member-list/waiting");
    let answer = json!({ "id": waiting["requests"][0]["id"], "confirm": true });
    hedy.post("hall", "member-list/answer", &answer);

    members[8] = "Zoe Brandt, zoe@example.org";
    assert_eq!(current_members(&hugo), members);
    let longer_log = log(&hugo);
    assert_eq!(longer_log[0].0, "Zoe Brandt");
    assert_eq!(longer_log[1..], released_log);
    assert_eq!(
        hugo.get("hall", "member-list/waiting")["requests"],
        json!([])
    );
}
