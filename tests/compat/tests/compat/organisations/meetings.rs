//! The Hall's two meetings in the room: their minutes, and the confirmations of the annual meeting's elections.

use harness::wait::until;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::member::Member;
use super::start;
use crate::release::Release;
use crate::site::hosted::Hosted;
use crate::site::recorded_answers::recorded_answer;

const ANNUAL_MEETING: &str = "meetings/1";
const WORK_DAY: &str = "meetings/10";
const BOARD_CONFIRMATION: u64 = 1;
const CHAIR_CONFIRMATION: u64 = 2;

/// Checks that both officers have signed this text's digest, and that `folkmoot verify` accepts their signatures.
fn assert_signed(site: &Hosted, file: &Value, text: &str) {
    assert_eq!(file["text"], text);
    let last_line = format!("\nSHA-256: {}", hex::encode(Sha256::digest(text)));
    for office in ["chair", "secretary"] {
        let message = file[office]["message"].as_str().unwrap();
        assert!(message.ends_with(&last_line), "{message}");
    }
    std::fs::write(site.path("minutes.json"), file.to_string()).unwrap();
    let report = site.json("verify minutes.json");
    assert_eq!(report["files"][0]["good"], true, "{report}");
}

pub fn holders(member: &Member<'_>, role: &str) -> Vec<String> {
    let mut names = Vec::new();
    for person in member.items("hall", "members") {
        if person["roles"].as_array().unwrap().contains(&json!(role)) {
            names.push(person["name"].as_str().unwrap().to_owned());
        }
    }
    names.sort();
    names
}

/// Returns the steps of each of the annual meeting's questions.
fn steps(member: &Member<'_>) -> Value {
    let record = member.get("hall", &format!("{ANNUAL_MEETING}/record"));
    let questions = record["questions"].as_array().unwrap();
    questions
        .iter()
        .map(|question| question["steps"].clone())
        .collect()
}

#[test]
fn signed_minutes_keep_their_text_and_digest_and_half_signed_minutes_can_be_finished() {
    let (site, _mailbox) = start(Release::named("d9e080df"));
    let hugo = Member::signed_in(&site, "Hugo");

    let route = format!("{ANNUAL_MEETING}/minutes");
    let released = recorded_answer(&site, "hall", &route);
    let text = released["text"].as_str().unwrap();
    assert!(text.contains("Elected: Roy, Hedy and Sue."), "{text}");
    assert_signed(&site, &released, text);
    assert_signed(&site, &hugo.get("hall", &route), text);

    // Sue signed the work day's minutes before the upgrade.
    let released = recorded_answer(&site, "hall", WORK_DAY);
    let message = &released["minutes"]["message_to_sign"];
    let meeting = hugo.get("hall", WORK_DAY);
    assert_eq!(meeting["minutes"]["message_to_sign"], *message);
    let signatures = json!({ "signatures": [hugo.sign(message.as_str().unwrap())] });
    let meeting = hugo.post("hall", &format!("{WORK_DAY}/signatures"), &signatures);
    assert_eq!(meeting["minutes"]["is_final"], true);
    let file = hugo.get("hall", &format!("{WORK_DAY}/minutes"));
    assert_signed(&site, &file, released["minutes"]["text"].as_str().unwrap());
}

#[test]
fn open_confirmations_of_a_rooms_elections_finish_and_seat_the_winners() {
    let (site, _mailbox) = start(Release::named("d9e080df"));
    let roy = Member::signed_in(&site, "Roy");
    let sol = Member::signed_in(&site, "Sol");
    assert_eq!(holders(&roy, "board"), ["Rob", "Sol", "Sue"]);
    assert_eq!(holders(&roy, "chair"), ["Sue"]);
    assert_eq!(
        steps(&roy),
        json!([
            [{ "confirming": BOARD_CONFIRMATION }],
            [{ "confirming": CHAIR_CONFIRMATION }],
            ["finished"],
        ])
    );

    // Each confirmation needs three votes, so the votes from before the upgrade must count.
    roy.vote_yes("hall", BOARD_CONFIRMATION);
    roy.vote_yes("hall", CHAIR_CONFIRMATION);
    sol.vote_yes("hall", CHAIR_CONFIRMATION);
    until("each confirmation has three votes", || {
        roy.lines("hall", "proposals", &["voted"]) == ["3", "3"]
    });

    // Members have a week to object.
    site.pass_days(7);
    let roy = Member::signed_in(&site, "Roy");
    let confirmed = json!([
        [{ "confirmed": BOARD_CONFIRMATION }],
        [{ "confirmed": CHAIR_CONFIRMATION }],
        ["finished"],
    ]);
    until("both elections are confirmed", || steps(&roy) == confirmed);
    assert_eq!(holders(&roy, "board"), ["Hedy", "Roy", "Sue"]);
    assert_eq!(holders(&roy, "chair"), ["Sol"]);
}
