//! Two private clubs start oversight from the command line.

use super::clubs::{TerminalClub, text};
use crate::cli::harness::assert_has;

/// The funders offer to review the team's payments, and each group decides once.
pub fn start(funders: &TerminalClub<'_>, team: &TerminalClub<'_>) {
    let plan = funders.json("venture oversight CLUB --of Gardeners --days 10 --funders");
    assert_eq!(plan["partners"][1]["side"], "team");
    assert_has(&text(&plan["terms"][0]), &["waits 10 days"]);
    team.json(&format!("venture accept CLUB {}", plan["links"][0]["link"]));
    for club in [funders, team] {
        club.wait_for("venture list", |plan| {
            let mut partners = plan["partners"].as_array()?.iter();
            partners.find(|own| own["group"] == club.address && own["state"] == "to_propose")
        });
        club.json("venture propose CLUB Gardeners");
        club.decide();
    }
    team.wait_for("venture list", |plan| {
        (plan["stage"] == "started").then_some(plan)
    });
    let rules = team.text(&format!("charter explain --group {}", team.address));
    assert_has(&rules, &["10 days to veto"]);
}
