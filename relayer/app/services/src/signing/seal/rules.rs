//! Visits the free texts in a group's rules. They are all public: a group shows its rules to the groups that it invites,
//! and the contract finds roles, procedures and documents by name.

use folkmoot_api::changes::RuleChange;
use folkmoot_api::charter::{Admission, CharterSpec, Procedure, Role};
use folkmoot_api::document::DocumentKind;
use folkmoot_api::special_rules::SpecialRules;

use super::field::{Field, Visitor};

pub(super) fn charter(visitor: &mut dyn Visitor, spec: &CharterSpec) {
    let CharterSpec {
        procedures,
        roles,
        admission: terms,
        weighting: _,
        upstream: _,
        relay_buffer: _,
        execution_window: _,
        group_accounts: _,
        key_notice: _,
        weight_notice: _,
        trusted_code: _,
        sunset: _,
        heir: _,
        contribution_denom: _,
        concerns_to_extend: _,
        core_limit: _,
        delegation: _,
    } = spec;
    for spec in procedures {
        procedure(visitor, spec);
    }
    for spec in roles {
        role(visitor, spec);
    }
    admission(visitor, terms.as_ref());
}

pub(super) fn change(visitor: &mut dyn Visitor, change: &RuleChange) {
    match change {
        RuleChange::AddProcedure {
            procedure: spec,
            before: _,
        } => procedure(visitor, spec),
        RuleChange::Procedures(all) => all.iter().for_each(|spec| procedure(visitor, spec)),
        RuleChange::SpecialRules { from: _, to } => special(visitor, to),
        RuleChange::Role(spec) => role(visitor, spec),
        RuleChange::Admission(terms) => admission(visitor, terms.as_ref()),
        RuleChange::Procedure { name: _, set: _ }
        | RuleChange::RemoveRole(_)
        | RuleChange::Weighting(_)
        | RuleChange::Translation(_)
        | RuleChange::RelayBuffer(_)
        | RuleChange::ExecutionWindow(_)
        | RuleChange::GroupAccounts(_)
        | RuleChange::KeyNotice(_)
        | RuleChange::WeightNotice(_)
        | RuleChange::TrustedCode(_)
        | RuleChange::Sunset(_)
        | RuleChange::Heir(_)
        | RuleChange::ContributionDenom(_)
        | RuleChange::ConcernsToExtend(_)
        | RuleChange::CoreLimit(_)
        | RuleChange::Delegation(_) => {}
        // The enum is non-exhaustive, so the compiler demands this arm. All of a new kind of change counts as public text.
        unknown => visitor.public(Field::Rules, &serde_json::json!(unknown).to_string()),
    }
}

/// The roles that special rules name are those of the charter.
pub(super) fn special(visitor: &mut dyn Visitor, rules: &SpecialRules) {
    for rule in &rules.rules {
        visitor.public(Field::Rules, &rule.name);
    }
}

fn procedure(visitor: &mut dyn Visitor, spec: &Procedure) {
    let Procedure {
        name,
        covers: _,
        electorate: _,
        stages: _,
        proposers: _,
    } = spec;
    visitor.public(Field::Rules, name);
}

fn role(visitor: &mut dyn Visitor, spec: &Role) {
    let Role {
        name,
        duties,
        commitment,
        term: _,
        places: _,
        filling: _,
        apprentice: _,
        allowance: _,
    } = spec;
    for text in [name, duties, commitment] {
        visitor.public(Field::Role, text);
    }
}

fn admission(visitor: &mut dyn Visitor, terms: Option<&Admission>) {
    if let Some(Admission {
        documents,
        max_lead_time: _,
        note,
    }) = terms
    {
        visitor.public(Field::Rules, note);
        for document in documents {
            document_kind(visitor, &document.kind);
        }
    }
}

pub(super) fn document_kind(visitor: &mut dyn Visitor, kind: &DocumentKind) {
    match kind {
        DocumentKind::Other(name) => visitor.public(Field::DocumentName, name),
        DocumentKind::Purpose | DocumentKind::Requirements | DocumentKind::CellState => {}
    }
}
