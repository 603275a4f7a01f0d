//! Chooses the form for a part of the rules.

use folkmoot_api::charter::Covers;
use folkmoot_services::rules::{Edit, RuleId, rows};

use super::forms::draft::Draft;
use super::forms::{elections, meetings, members, powers};
use super::part::Part;
use super::role;
use crate::ui::Form;

const REMOVE: &str = "remove-rule";

pub(super) struct PartForm<'a> {
    pub(super) title: String,
    pub(super) form: Form<'a>,
    /// Names an option that the form lacks until the group has updated its software.
    pub(super) after_update: Option<String>,
    /// Set if the form was sent without errors.
    pub(super) edits: Option<Vec<Edit>>,
}

impl<'a> PartForm<'a> {
    /// Adds the part's fields to the form. Returns `None` if the rules have no such part.
    pub(super) fn read(mut form: Form<'a>, draft: &Draft<'_>, part: &Part) -> Option<Self> {
        let req = form.req;
        let rules = &draft.rules;
        let mut removal = None;
        let edits = match part {
            Part::Rule(RuleId::Procedure(name)) => {
                let old = rules
                    .charter
                    .procedures
                    .iter()
                    .find(|procedure| procedure.name == *name)?;
                if old.covers != (Covers::Everything {}) && old.refers().next().is_none() {
                    removal = Some(Edit::RemoveProcedure(name.clone()));
                }
                members::procedure(&mut form, draft, old)
            }
            Part::Rule(RuleId::SpecialRule(name)) => {
                let old = rules.special.rule(name)?;
                removal = Some(Edit::RemoveSpecialRule(name.clone()));
                match old.office {
                    Some(_) => powers::read(&mut form, draft, Some(old)),
                    None => members::special_rule(&mut form, draft, old),
                }
            }
            Part::Rule(RuleId::JointVote) => members::joint_vote(&mut form, draft),
            Part::Role(name) => {
                removal = Some(Edit::RemoveRole(name.clone()));
                role::edit(&mut form, draft, Some(rules.charter.role(name)?))
            }
            Part::NewRule => members::new_rule(&mut form, draft),
            Part::NewPower => powers::read(&mut form, draft, None),
            Part::NewRole => role::edit(&mut form, draft, None),
            Part::Meetings => meetings::read(&mut form, draft),
            Part::Elections => elections::read(&mut form, draft),
        };
        let mut edits = form.submitted(edits);
        if let Some(removal) = removal {
            form.button(REMOVE);
            if form.is_sent() && req.form_value("button") == REMOVE {
                edits = Some(vec![removal]);
            }
        }
        let words = &req.words;
        let title = match part {
            Part::Rule(id) => {
                let row = rows(words, rules, draft.members)
                    .into_iter()
                    .find(|row| row.id == *id)?;
                format!("{}: {}", row.decided_by, row.matter)
            }
            Part::Role(name) => words.capitalised(&words.preset_label(name)),
            other => words.term("rules-part", &other.to_string()),
        };
        Some(Self {
            title,
            form,
            after_update: option_after_update(draft, part).map(|key| req.t(key)),
            edits,
        })
    }
}

fn option_after_update(draft: &Draft<'_>, part: &Part) -> Option<&'static str> {
    let is_power = |name: &str| {
        let rule = draft.rules.special.rule(name);
        rule.is_some_and(|rule| rule.office.is_some())
    };
    match part {
        _ if !draft.needs_update() => None,
        Part::Elections => Some("rules-handover-after-update"),
        Part::NewPower => Some("rules-any-two-after-update"),
        Part::Rule(RuleId::SpecialRule(name)) if is_power(name) => {
            Some("rules-any-two-after-update")
        }
        _ => None,
    }
}
