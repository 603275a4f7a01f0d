//! Warns of a rule that lets a minority decide, and links to the form that changes it.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::deciding::any_two;
use folkmoot_services::rules::{LowShare, low_share_warnings};

use super::forms::draft::Draft;
use super::part::{OPEN, Part};
use crate::paths;
use crate::ui::{Buttons, Notice, Page};

pub(super) fn warn_on_rules(page: &mut Page<'_>, group: &Group, draft: &Draft<'_>) {
    let req = page.req;
    for (rule, warning) in low_share_warnings(&req.words, &draft.rules, draft.members) {
        let part = Part::Rule(rule).to_string();
        let form = paths::propose(group.address(), "rule", &[(OPEN, &part)]);
        let link = (!req.only_reads(group)).then(|| req.link("rules-low-change", form));
        page.notice(Notice::Warning(warning, Buttons::new(link)));
    }
}

/// Reads the proposal's own rule, which stays when the group's rules change.
pub(crate) fn warn_on_proposal(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let req = page.req;
    let found = LowShare::in_rule(&proposal.view.rule);
    if found.is_empty() || any_two::decides(proposal) {
        return;
    }
    let mut sentences: Vec<_> = found
        .iter()
        .map(|share| share.warning(&req.words))
        .collect();
    // The others can't always be withdrawn, or take their rule only when voting starts.
    let is_ordinary =
        proposal.mirrors().is_none() && !proposal.uses_box() && proposal.motion().is_none();
    if is_ordinary && proposal.is_undecided() {
        sentences.push(req.t("rules-low-open"));
    }
    let link = req.link("rules-low-check", paths::below(group.address(), "charter"));
    page.notice(Notice::Warning(sentences.join(" "), Buttons::new([link])));
}
