//! Says who decides a proposal under the special rules, and by which vote.

use folkmoot_api::special_rules::{AppliedRule, Topic};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::status;
use crate::request::RequestContext;

/// `holders` are the voters, if an office decides.
pub(crate) fn sentence(
    req: &RequestContext,
    group: &Group,
    applied: &AppliedRule,
    holders: &[SeatId],
) -> String {
    let words = &req.words;
    if let Some(office) = &applied.office {
        let office = words.preset_label(office);
        let names = status::names(req, group, holders);
        return say!(words, "decides-office", office = office, names = names);
    }
    if applied.appeal_of.is_some() {
        return req.t("decides-appeal");
    }
    if applied.rules.is_empty() {
        return req.t("decides-members");
    }
    let rules = words.list(applied.rules.iter().map(|name| words.quoted_name(name)));
    let count = applied.rules.len();
    say!(words, "decides-members-under", rules = rules, count = count)
}

/// Warns that an office can undo an expulsion. A new membership carries no record of a recall.
pub(crate) fn readmission(req: &RequestContext, group: &Group) -> Option<String> {
    let rules = group.special_rules().rules.iter();
    let mut admitting = rules.filter(|rule| rule.has(&Topic::Admit));
    let office = admitting.find_map(|rule| rule.office.as_deref())?;
    Some(say!(
        req.words,
        "board-can-readmit",
        office = req.words.preset_label(office)
    ))
}
