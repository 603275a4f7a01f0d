//! The bylaws that cooperatives and associations start with.

use folkmoot_api::action::{ActionKind, Bill};
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::CharterSpec;
use folkmoot_rules::{Ratio, Rule, Seconds};

/// Returns bylaws that suit a charter, modelled on common cooperative law.
///
/// Only elections, upgrades and changes to the rules need notice, so that daily business doesn't wait. Elections are
/// secret unless they are decided by consent, where an objection needs a name.
#[must_use]
pub fn default_bylaws(charter: &CharterSpec, ballot_box: &str) -> Bylaws {
    let elections = charter.procedure_for(Some(ActionKind::Seats), &Bill::default());
    let round = elections.and_then(|(_, procedure)| procedure.round());
    let tenth = Ratio::new(1, 10).unwrap_or(Ratio::LEAST);
    Bylaws {
        ballot_box: ballot_box.to_owned(),
        notice: Seconds::days(7),
        notice_for: vec![ActionKind::AmendCharter, ActionKind::Upgrade],
        counting: Seconds::days(3),
        secret_for: Vec::new(),
        secret_elections: round.is_some_and(|round| matches!(round.rule, Rule::Threshold(_))),
        secret_upstream: false,
        secret_on_demand: Some(tenth),
        min_support: tenth,
        max_proxies: 2,
        recusal: true,
    }
}
