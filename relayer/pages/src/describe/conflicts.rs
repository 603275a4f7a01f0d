//! Warns that a change to the rules or a payment conflicts with another proposal, or can't take effect.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_protocol::changes::RulesInForce;
use folkmoot_rules::Status;
use folkmoot_services::books;
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::Text;

/// `actions` are those of a draft, or are borrowed from one of the group's proposals.
pub(super) fn warnings(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<Text> {
    if !actions.iter().any(Action::touches_rules) {
        return Vec::new();
    }
    let about = &group.state.about;
    let bylaws = group.bylaws().and_then(|state| state.bylaws.as_ref());
    let rules = RulesInForce::new(&about.charter, &about.earlier_charters, bylaws)
        .with_special_rules(group.special_rules())
        .on_contract(&group.state.about.group.contract);
    if rules.rules_out(actions) {
        return vec![Text::from(req.t("change-ruled-out")).styled("warning")];
    }
    let amended = req.amended(group).map(|old| old.view.proposal);
    let mut warnings = Vec::new();
    for other in group.unfinished() {
        let is_same = std::ptr::eq(other.content.actions.as_slice(), actions)
            || amended == Some(other.view.proposal);
        if !is_same
            && other.view.status != Status::ExecutionFailed
            && rules.conflict(actions, &other.content.actions)
        {
            let warning = say!(req.words, "change-conflicts", number = other.view.proposal);
            warnings.push(Text::from(warning).styled("warning"));
            warnings.push(req.proposal_link(group, other));
        }
    }
    warnings
}

/// Says what actions would do to the books. The only note on a payment is that it repeats another.
pub(super) fn in_books(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<Text> {
    let mut notes = Vec::new();
    for action in actions {
        for sentence in books::consequences(req.services(), group, action) {
            notes.push(match action {
                Action::Spend { .. } => Text::from(sentence).styled("warning"),
                _ => Text::from(sentence),
            });
        }
    }
    notes
}
