//! Bylaws, and elections with public ballots.

use serde_json::json;

use super::coop::{Coop, VOTERS};
use crate::cli::harness::assert_has;

#[test]
fn the_ballot_box_is_deployed_once_and_only_when_it_is_needed() {
    let coop = Coop::new();
    coop.says(1, "bylaws show G", &["has no bylaws"]);
    coop.withholds(1, "election call G chair", "has no bylaws");
    coop.withholds(1, "bylaws propose G --dry-run", "would be deployed");
    coop.withholds(0, "bylaws propose G", "is not a member");
    coop.withholds(
        1,
        "bylaws propose G --preset equal-partnership",
        "has no bylaws",
    );
    coop.write("typo.json", r#"{"notise": 5}"#);
    coop.withholds(1, "bylaws propose G --file typo.json", "notise");
    assert_has(
        &coop.as_bob("bylaws propose G").error(),
        &["must be deployed first"],
    );

    let [first, second] =
        [1, 3].map(|member| coop.run(member, "bylaws propose G --preset association"));
    assert_has(&first.stderr, &["Deployed the ballot box"]);
    assert!(!second.stderr.contains("Deployed"), "{}", second.stderr);
    assert_has(
        &second.text(),
        &["#2 Adopt bylaws", "Ballots are secret for elections"],
    );
}

#[test]
fn a_ranked_election_shows_its_rounds_and_seats_the_winner() {
    let coop = Coop::new();
    coop.adopt(&json!({ "secret_elections": false }));
    assert_eq!(
        coop.run(1, "bylaws show G --json").json()["standard_box"],
        true
    );
    coop.says(
        1,
        "election call G chair --method scottish-stv",
        &["notice period lasts", "To stand"],
    );
    for (member, name) in [(1, "Cy"), (4, "Flo")] {
        coop.says(
            member,
            &format!("election nominate G 2 {name}"),
            &["nominated"],
        );
    }
    assert_has(&coop.inbox(6), &["election show"]);
    coop.says(1, "election show G 2", &["6 (Flo) is nominated"]);
    coop.says(6, "election decline G 2", &["Flo is not standing"]);
    assert_has(
        &coop.run(6, "demand-secrecy G 2").error(),
        &["error: a secret ballot can't be demanded"],
    );
    for candidate in [3, 4, 5] {
        coop.says(
            candidate,
            "election stand G 2 --statement Bread",
            &["is standing"],
        );
    }
    assert_has(&coop.show(2), &["in its notice period", "can vote after"]);
    coop.wait("7d");
    assert_has(&coop.show(2), &["have not voted: folkmoot election vote"]);
    coop.withholds(1, "vote G 2 yes", "is an election");
    coop.withholds(1, "election vote G 2 Flo", "is not a candidate");
    coop.run(1, "election vote G 2 --blank").text();
    for (voter, ranking) in VOTERS
        .into_iter()
        .zip(["Di cy", "Cy", "4", "Eve Di", "Cy", "Di"])
    {
        coop.says(
            voter,
            &format!("election vote G 2 {ranking}"),
            &["public ballot"],
        );
    }
    let shown = coop.show(2);
    assert_has(
        &shown,
        &["6 of 9 members voted", "(Sam): for 4 (Di) and 3 (Cy)"],
    );
    assert!(!shown.contains(" yes"), "{shown}");
    coop.run(9, "election vote G 2 --blank").text();
    coop.wait("7d");
    let count = [
        "1 blank ballot",
        "Round 2: excluding 5 (Eve)",
        "4.00000  4 (Di)",
        "Winners: 4 (Di)",
    ];
    coop.says(1, "election show G 2", &count);
    let recount = [
        "1 blank ballot",
        "Round 2: excluding Eve (member 5)",
        "4.00000  Di (member 4)",
        "Winners: Di (member 4)",
    ];
    coop.says(1, "verify --group G --proposal 2", &recount);
    coop.says(1, "execute G 2", &["Winners: 4 (Di)"]);
    coop.says(1, "role list G", &["(Di)"]);
    coop.withholds(1, "election call G chair", "--outgoing");
}
