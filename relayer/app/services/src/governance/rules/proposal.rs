//! Reads a group's rules, and turns edited rules into one proposal.

use folkmoot_api::action::Action;
use folkmoot_api::changes::RuleChange;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_protocol::changes::{bylaws_action, charter_action};
use folkmoot_protocol::reader::Feature;
use folkmoot_words::say;

use super::advice::{VoterCount, warnings};
use super::routes::{GroupRules, RuleEdits, RulesProposal};
use super::rulebook::Rulebook;
use super::table::rows;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::forum::discussion::text::malformed;
use crate::governance::groups::readable;
use crate::links::minimum_release::require_for_actions;

pub fn show(cx: Context<'_>, address: &str) -> Result<GroupRules, Error> {
    let group = readable(cx, address)?;
    Ok(describe(cx, group, Rulebook::of(group)))
}

/// Builds the proposal without storing anything. A group's first bylaws may still lack their ballot box.
pub fn propose(cx: Context<'_>, group: &Group, input: RuleEdits) -> Result<RulesProposal, Error> {
    cx.membership_in(group)?;
    let (next, unknown) = Rulebook::of(group).edited(&input.edits);
    if let Some(name) = unknown.first() {
        return Err(malformed(detail!(
            "no-such-rule",
            name = format!("{name:?}")
        )));
    }
    let actions = actions(cx, group, &next)?;
    if actions.is_empty() {
        return Err(Error::conflict("rules-unchanged"));
    }
    Ok(RulesProposal {
        proposal: ProposalSpec {
            title: input.title.unwrap_or_else(|| say!(cx.words, "rules-edit")),
            text: input.text.map_or(Text::None, Text::Stored),
            actions,
            parties: Vec::new(),
        },
        result: describe(cx, group, next),
    })
}

/// Whether a group's contract would refuse rules that [need contract 0.4.4](Rulebook::needs_current_contract).
pub fn has_earlier_contract(group: &Group) -> bool {
    !group.has(Feature::Handovers)
}

/// Returns the actions that give the group these rules, all of which one vote decides. Empty if nothing differs.
pub fn actions(cx: Context<'_>, group: &Group, next: &Rulebook) -> Result<Vec<Action>, Error> {
    next.validate()?;
    if next.needs_current_contract() && has_earlier_contract(group) {
        return Err(Error::conflict("would-need-upgrade"));
    }
    let about = &group.state.about;
    let current = Rulebook::of(group);
    let changes_special = next.special != current.special;
    let mut actions = Vec::new();
    // New special rules also make a new version of the charter, which must drop any reviews that have ended.
    if next.charter != current.charter || (changes_special && next.charter != about.charter.charter)
    {
        actions.push(charter_action(
            &about.group,
            &about.charter,
            next.charter.clone(),
        ));
    }
    if changes_special {
        let change = RuleChange::replace_special_rules(current.special, next.special.clone());
        match actions.first_mut() {
            Some(Action::ChangeRules { changes, .. }) => changes.push(change),
            _ => actions.push(Action::ChangeRules {
                version: about.charter.version,
                changes: vec![change],
            }),
        }
    }
    if let Some(bylaws) = next
        .bylaws
        .clone()
        .filter(|_| next.bylaws != current.bylaws)
    {
        actions.push(bylaws_action(&about.group, current.bylaws.as_ref(), bylaws));
    }
    if next.meetings != current.meetings {
        actions.push(Action::SetMeetingRules(next.meetings));
    }
    require_for_actions(cx, group, &actions)?;
    Ok(actions)
}

fn describe(cx: Context<'_>, group: &Group, rules: Rulebook) -> GroupRules {
    let members = group.state.about.group.electorate.seats;
    GroupRules {
        table: rows(cx.words, &rules, members),
        warnings: warnings(cx.words, &rules, VoterCount::SignedIn(members)),
        rules,
    }
}
