//! The form that creates a role, or changes the role that the query names.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{Allowance, Filling, Role};
use folkmoot_api::limits::{MAX_COMMITMENT, MAX_DUTIES, MAX_NAME, MAX_PLACES};
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

use super::charter::amended;
use crate::request::RequestContext;
use crate::ui::{Control, Form};

/// How long a nomination waits for objections, unless the role already has such a period.
const ACCLAMATION: Seconds = Seconds::days(7);

fn role_to_change<'g>(req: &RequestContext, group: &'g Group) -> Option<&'g Role> {
    let mut roles = group.state.about.charter.charter.roles.iter();
    roles.find(|role| role.name == req.query_param("role"))
}

/// Returns the title of the form and its proposal, or `None` for a new role.
pub(crate) fn title(req: &RequestContext, group: &Group) -> Option<String> {
    // The contract refuses the characters that isolate right-to-left text.
    let words = Words {
        isolates: false,
        ..req.words.clone()
    };
    let name = words.preset_text(&role_to_change(req, group)?.name);
    Some(say!(words, "titled-role", role = name))
}

pub(crate) fn read(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    let old = role_to_change(req, group);
    // Holders and built-in powers depend on the name, so a change keeps it.
    let name = match old {
        Some(old) => Some(old.name.clone()),
        None => {
            let name = form.line("name", MAX_NAME);
            form.mark_public("public-field");
            name
        }
    };
    form.preset("places", old.map_or(1, |old| old.places));
    let places = form.number("places", 1..=MAX_PLACES.into());
    let filling = filling(form, old.map(|old| old.filling));
    let term = match old.map(|old| old.term) {
        Some(None) if filling != Some(Filling::Rotation) => form.optional(|form| form.days("term")),
        term => days(form, "term", term.flatten()),
    };
    let old_duties = old.map_or("", |old| &old.duties);
    let duties = description(form, "duties", old_duties, |form| {
        form.lines("duties", MAX_DUTIES)
    });
    let old_commitment = old.map_or("", |old| &old.commitment);
    let commitment = description(form, "commitment", old_commitment, |form| {
        form.line("commitment", MAX_COMMITMENT)
    });
    let allowance = allowance(form, group, old.and_then(|old| old.allowance.as_ref()));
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
    if old == Some(&role) && !form.has_errors() {
        form.add_error("places", req.t("fault-same-role"));
    }
    amended(group, |charter| {
        match charter
            .roles
            .iter_mut()
            .find(|other| other.name == role.name)
        {
            Some(existing) => *existing = role,
            None => charter.roles.push(role),
        }
        Some(())
    })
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
    if let Some((_, word)) = ways.iter().find(|(way, _)| Some(*way) == old) {
        form.preset("filling", word);
    }
    let options = ways.map(|(way, word)| {
        let label = say!(words, format!("filling-{word}"), time = words.time(window));
        (way, word.to_owned(), label)
    });
    form.choice("filling", options)
}

/// Reads a period. The old period stays exact unless the member changes it, even if the form couldn't have set it.
fn days(form: &mut Form<'_>, name: &'static str, old: Option<Seconds>) -> Option<Seconds> {
    if let Some(old) = old {
        let shown = old.0.div_ceil(Seconds::days(1).0).to_string();
        form.preset(name, &shown);
        if form.raw(name) == shown {
            return form.field(name, Control::Number, |_| Ok(old));
        }
    }
    form.days(name)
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
fn allowance(form: &mut Form<'_>, group: &Group, old: Option<&Allowance>) -> Option<Allowance> {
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
            form.coin_in("allowance", group),
            days(form, "allowance-days", old.map(|old| old.period)),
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
