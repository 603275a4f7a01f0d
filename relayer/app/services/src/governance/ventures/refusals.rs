//! Finds the partners that have turned down a plan.

use folkmoot_journal::Model;
use folkmoot_protocol::site_api::ventures::PartnerState;
use folkmoot_words::{Words, say};

use super::progress::Progress;
use crate::links::ventures::plan::Plan;

/// Names the groups that voted against a plan, if any did.
pub fn refused_by(
    words: &Words,
    chain: &Model,
    plan: &Plan,
    progress: &Progress,
) -> Option<String> {
    let numbers = 0..plan.partners.len();
    let refusers =
        numbers.filter(|number| progress.state_of(*number) == Some(PartnerState::Refused));
    let names: Vec<_> = refusers
        .map(|number| words.foreign(plan.name_of(chain, number)))
        .collect();
    if names.is_empty() {
        return None;
    }
    let groups = words.list(names);
    Some(say!(words, "forming-refused-by", groups = groups))
}
