//! Several changes to the rules and bylaws are open at once.

use serde_json::json;

use super::coop::Coop;

#[test]
fn independent_changes_all_apply_and_conflicts_are_reported_before_signing() {
    let coop = Coop::new();
    coop.adopt(&json!({ "notice_for": [] }));
    let mut charter = coop.run(1, "charter show G --json").json()["charter"].clone();
    charter["core_limit"] = 20.into();
    coop.write("charter.json", &charter.to_string());
    coop.write("proxies.json", r#"{"max_proxies": 1}"#);
    coop.write("recusal.json", r#"{"recusal": false}"#);
    for line in [
        "charter change G --quorum 1/5",
        "charter change G --file charter.json",
        "bylaws propose G --file proxies.json",
        "bylaws propose G --file recusal.json",
    ] {
        let proposed = coop.run(1, line);
        assert!(!proposed.stderr.contains("conflicts"), "{line}");
        assert!(proposed.text().contains("change these"), "{line}");
    }
    let warning = coop.run(1, "charter change G --quorum 1/2").stderr;
    assert!(warning.contains("conflicts with proposal 2"), "{warning}");
    assert_eq!(warning.matches("conflicts").count(), 1);
    assert!(
        coop.run(1, "vote G 6 no")
            .stderr
            .contains("conflicts with proposal 2")
    );
    for proposal in 2..=5 {
        for voter in [1, 3, 4] {
            coop.run(voter, &format!("vote G {proposal} yes")).text();
        }
    }
    coop.wait("15d");
    for proposal in [3, 2, 5, 4] {
        coop.run(1, &format!("execute G {proposal}")).text();
    }
    coop.says(
        1,
        "charter explain --group G",
        &["at most 20 voting members", "1/5"],
    );
    let shown = coop.run(1, "bylaws show G --json").json();
    assert_eq!(shown["bylaws"]["max_proxies"], 1);
    assert_eq!(shown["bylaws"]["recusal"], false);
}
