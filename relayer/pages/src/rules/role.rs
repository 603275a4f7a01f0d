//! The rules editor's form that creates or changes a role.

use folkmoot_api::charter::{Allowance, Filling, Role};
use folkmoot_api::limits::{
    MAX_COMMITMENT, MAX_DUTIES, MAX_PERIOD_SECONDS, MAX_PLACES, MAX_TERM_SECONDS,
};
use folkmoot_api::special_rules::is_unlimited_role;
use folkmoot_rules::Seconds;
use folkmoot_services::rules::Edit;
use folkmoot_words::say;

use super::built_in_roles;
use super::forms::draft::Draft;
use super::forms::fields::amount;
use crate::ui::{Control, Form};

/// How long a nomination waits for objections, unless the role already has such a period.
const ACCLAMATION: Seconds = Seconds::days(7);
/// The founding wizard has a field `name` of its own.
const NAME: &str = "rule-role-name";
const AFTER_TERM: &str = "after-term";

pub(super) fn edit(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: Option<&Role>,
) -> Option<Vec<Edit>> {
    let words = &form.req.words;
    let (role, holdover) = fields(form, draft, old)?;
    if old.is_none() && draft.rules.charter.role(&role.name).is_some() {
        let name = words.quoted_name(&role.name);
        form.add_error(NAME, say!(words, "fault-rule-name-taken", name = name));
    }
    Some(vec![Edit::Role { role, holdover }])
}

/// Returns the role, and whether its holders stay until they have successors.
fn fields(form: &mut Form<'_>, draft: &Draft<'_>, old: Option<&Role>) -> Option<(Role, bool)> {
    let req = form.req;
    // Holders and built-in powers depend on the name, so a change keeps it.
    let name = match old {
        Some(old) => Some(old.name.clone()),
        None => built_in_roles::read_name(form, &draft.rules.charter, NAME),
    };
    form.preset("places", old.map_or(1, |old| old.places));
    let places = form.number("places", 1..=MAX_PLACES.into());
    if old.is_some_and(|old| old.places > 1) {
        form.describe_as("changed-places");
    }
    let filling = filling(form, old.map(|old| old.filling));
    let term = term(form, old, filling);
    let held_over = name
        .as_ref()
        .is_some_and(|name| draft.rules.special.holds_over(name));
    let holds_over = holdover(form, held_over);
    let old_duties = old.map_or("", |old| &old.duties);
    let duties = description(form, "duties", old_duties, |form| {
        form.lines("duties", MAX_DUTIES)
    });
    let old_commitment = old.map_or("", |old| &old.commitment);
    let commitment = description(form, "commitment", old_commitment, |form| {
        form.line("commitment", MAX_COMMITMENT)
    });
    let allowance = allowance(form, draft, old.and_then(|old| old.allowance.as_ref()));
    let role = Role {
        name: name?,
        duties,
        commitment,
        term,
        places: places?.try_into().ok()?,
        filling: filling?,
        apprentice: old.is_none_or(|old| old.apprentice),
        allowance,
    };
    let is_unlimited = is_unlimited_role(&draft.rules.charter, &role.name);
    if holds_over && (role.filling == Filling::Rotation || role.allowance.is_some() || is_unlimited)
    {
        form.add_error(AFTER_TERM, req.t("fault-holdover"));
    }
    Some((role, holds_over))
}

/// Only a rotating role must have a term.
fn term(form: &mut Form<'_>, old: Option<&Role>, filling: Option<Filling>) -> Option<Seconds> {
    if old.is_none() {
        form.preset("term", 365);
    }
    let old = old.and_then(|old| old.term);
    let term = form.optional(|form| days(form, "term", old, MAX_TERM_SECONDS));
    if term.is_none() && filling == Some(Filling::Rotation) {
        form.add_error("term", form.req.t("fault-turn-needs-term"));
    }
    term
}

/// Reads whether holders stay until they have successors.
fn holdover(form: &mut Form<'_>, current: bool) -> bool {
    let word = |stays: bool| if stays { "stays" } else { "ends" };
    form.preset(AFTER_TERM, word(current));
    form.term(AFTER_TERM, &[true, false], word)
        .unwrap_or(current)
}

fn filling(form: &mut Form<'_>, old: Option<Filling>) -> Option<Filling> {
    let words = &form.req.words;
    let window = match old {
        Some(Filling::Acclamation { window }) => window,
        _ => ACCLAMATION,
    };
    let ways = [
        (Filling::Decision, "decision"),
        (Filling::Acclamation { window }, "acclamation"),
        (Filling::Rotation, "rotation"),
    ];
    if let Some((_, word)) = ways.iter().find(|(way, _)| *way == old.unwrap_or_default()) {
        form.preset("filling", word);
    }
    let options = ways.map(|(way, word)| {
        let label = match way {
            Filling::Decision => say!(words, "rule-filling-decision"),
            _ => say!(words, format!("filling-{word}"), time = words.time(window)),
        };
        (way, word.to_owned(), label)
    });
    form.choice("filling", options)
}

/// Reads a period. The old period stays exact unless the member changes it, even if the form couldn't have set it.
fn days(
    form: &mut Form<'_>,
    name: &'static str,
    old: Option<Seconds>,
    max_seconds: u64,
) -> Option<Seconds> {
    if let Some(old) = old {
        let shown = old.0.div_ceil(Seconds::days(1).0).to_string();
        form.preset(name, &shown);
        if form.raw(name) == shown {
            return form.field(name, Control::Number, |_| Ok(old));
        }
    }
    let day = Seconds::days(1).0;
    Some(Seconds(form.number(name, 1..=max_seconds / day)? * day))
}

/// Reads an optional text. A preset's text appears translated, and stays as it is unless the member edits it.
fn description(
    form: &mut Form<'_>,
    name: &str,
    old: &str,
    add_field: impl FnOnce(&mut Form<'_>) -> Option<String>,
) -> String {
    let shown = form.req.words.preset_text(old);
    form.preset(name, &shown);
    let text = form.optional(add_field).unwrap_or_default();
    form.mark_public("public-field");
    if text == shown { old.to_owned() } else { text }
}

/// Reads a role's budget, which is renewed each period.
fn allowance(form: &mut Form<'_>, draft: &Draft<'_>, old: Option<&Allowance>) -> Option<Allowance> {
    match old {
        Some(Allowance { amount, .. }) => {
            let shown = form.req.words.amount(amount.amount, &amount.denom);
            form.preset("allowance", shown);
            form.preset("denom", &amount.denom);
        }
        None => form.preset("allowance-days", 30),
    }
    let (amount, period) = form.optional(|form| {
        Some((
            match draft.group {
                Some(group) => form.coin_in("allowance", group),
                None => amount(form, "allowance", None, &draft.denom),
            },
            days(
                form,
                "allowance-days",
                old.map(|old| old.period),
                MAX_PERIOD_SECONDS,
            ),
        ))
    })?;
    let words = &form.req.words;
    if amount.as_ref().is_some_and(|coin| coin.amount.is_zero()) {
        form.add_error("allowance", say!(words, "fault-zero"));
    }
    for needed in ["denom", "allowance-days"] {
        if !form.raw("allowance").is_empty() && form.raw(needed).is_empty() {
            form.add_error(needed, say!(words, "fault-empty"));
        }
    }
    Some(Allowance {
        amount: amount?,
        period: period?,
    })
}
