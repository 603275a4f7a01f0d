//! A private club prepares a meeting, and records a past one, from the command line.

use serde_json::Value;

use super::clubs::{TerminalClub, text};
use crate::cli::harness::assert_has;

fn in_days(days: i64) -> String {
    let now = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs();
    let at = chrono::DateTime::from_timestamp(now.cast_signed() + days * 86_400, 0);
    at.unwrap().to_rfc3339()
}

pub fn move_and_cancel(club: &TerminalClub<'_>) {
    let called = club.json(&format!(
        "meeting call CLUB Assembly --at {} --place Hall --topic Report",
        in_days(20)
    ));
    let (id, show) = (&called["id"], format!("meeting show CLUB {}", called["id"]));
    let motion = club.json(&format!(
        "propose CLUB --title 'Dues of 45' --text Yearly --meeting {id}"
    ));
    let motion = &motion["proposal"];
    club.wait_for(&show, |shown| shown["agenda"].get(1));
    club.json_as(
        1,
        &format!("meeting amend CLUB {motion} --title 'Dues of 40'"),
    );
    let ordered = club.json(&format!("meeting agenda CLUB {id} {motion} Report"));
    assert_eq!(ordered["agenda"][0]["is_motion"], true);

    club.json(&format!("meeting move CLUB {id} --at {}", in_days(27)));
    club.wait_for(&show, |shown| {
        Some(shown).filter(|shown| shown["at"] != called["at"])
    });
    let notice = text(&club.json(&format!("meeting notice CLUB {id}"))["text"]);
    assert_has(
        &notice,
        &[
            "Meeting moved",
            "Hall",
            "1. Dues of 45",
            "Yearly",
            "2. Report",
        ],
    );
    club.json(&format!("meeting cancel CLUB {id} --reason Snow"));
    club.wait_for(&show, |shown| shown.get("is_cancelled"));
    assert!(club.json("meeting rules CLUB")["proposal"].is_u64());
}

pub fn enter_afterwards(club: &TerminalClub<'_>) {
    let held = club.json(&format!(
        "meeting call CLUB Picnic --at {} --already-held",
        in_days(-2)
    ));
    let id = &held["id"];
    club.json(&format!("meeting attendance CLUB {id} 1 2"));
    club.json(&format!(
        "meeting minutes CLUB {id} --chair 1 --secretary 2 --notes Sunny"
    ));
    let signed: [Value; 2] =
        [0, 1].map(|member| club.json_as(member, &format!("meeting sign CLUB {id}")));
    assert_eq!(signed[1]["minutes"]["is_final"], true);
    assert_has(
        &text(&signed[1]["minutes"]["text"]),
        &["Present (2)", "Sunny"],
    );
}
