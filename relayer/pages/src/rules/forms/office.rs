//! The form for a role's places, term and allowance.

use folkmoot_api::charter::{Allowance, Filling, Role};
use folkmoot_api::limits::{MAX_NAME, MAX_PLACES, MAX_TERM_SECONDS};
use folkmoot_presets::officers::{BOARD, CHAIR, SECRETARY, TREASURER, office};
use folkmoot_rules::Seconds;
use folkmoot_services::rules::Edit;
use folkmoot_words::say;

use super::draft::Draft;
use super::fields::{amount, count, days, needed_if, option};
use super::vote::MAX_DAYS;
use crate::ui::Form;

const USUAL_ACCLAMATION: Seconds = Seconds::days(7);
const USUAL_ALLOWANCE_PERIOD: Seconds = Seconds::days(30);

pub(crate) fn read(
    form: &mut Form<'_>,
    draft: &Draft<'_>,
    old: Option<&Role>,
) -> Option<Vec<Edit>> {
    let base = old
        .cloned()
        .or_else(|| Some(office(&new_name(form, draft)?)));
    let usual = office("");
    let shown = old.unwrap_or(&usual);
    let places = count(form, "rule-places", Some(shown.places), 1..=MAX_PLACES);
    let filling = filling(form, shown.filling);
    let longest = MAX_TERM_SECONDS / Seconds::days(1).0;
    let term = days(
        form,
        "rule-term",
        shown.term.unwrap_or(Seconds::ZERO),
        0..=longest,
    );
    let stays = old.is_none_or(|old| draft.rules.special.holds_over(&old.name));
    let holdover = option(
        form,
        "rule-holdover",
        stays,
        &[(true, "stay"), (false, "leave")],
    );
    let allowance = allowance(form, draft, shown.allowance.as_ref());
    if holdover? && (allowance.is_some() || filling? == Filling::Rotation) {
        form.add_error("rule-holdover", form.req.t("fault-rule-holdover"));
    }
    let role = Role {
        places: places?,
        filling: filling?,
        term: term.filter(|term| !term.is_zero()),
        allowance,
        ..base?
    };
    let holdover = holdover? && role.term.is_some();
    Some(vec![Edit::Role { role, holdover }])
}

/// The built-in offices get their powers by their English names, so they are chosen from a list.
fn new_name(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<String> {
    let words = &form.req.words;
    let charter = &draft.rules.charter;
    let built_in = [BOARD, CHAIR, SECRETARY, TREASURER];
    let mut options = Vec::new();
    for name in built_in
        .into_iter()
        .filter(|name| charter.role(name).is_none())
    {
        options.push((
            Some(name),
            name.to_owned(),
            words.capitalised(&words.preset_text(name)),
        ));
    }
    options.push((None, "other".to_owned(), say!(words, "rule-other-role")));
    let chosen = form.choice("rule-role", options);
    let typed = needed_if(
        form,
        chosen == Some(None),
        "rule-role-name",
        |form, name| form.line(name, MAX_NAME),
    );
    form.mark_public("public-field");
    if let Some(name) = chosen? {
        return Some(name.to_owned());
    }
    let typed = typed?;
    let meant = built_in
        .into_iter()
        .find(|name| words.preset_text(name) == typed.to_lowercase());
    let name = meant.map_or(typed, str::to_owned);
    if charter.role(&name).is_some() {
        form.add_error(
            "rule-role-name",
            say!(
                words,
                "fault-rule-name-taken",
                name = words.quoted_name(&name)
            ),
        );
    }
    Some(name)
}

fn filling(form: &mut Form<'_>, old: Filling) -> Option<Filling> {
    let acclamation = match old {
        Filling::Acclamation { .. } => old,
        Filling::Decision | Filling::Rotation => Filling::Acclamation {
            window: USUAL_ACCLAMATION,
        },
    };
    let ways = [Filling::Decision, acclamation, Filling::Rotation];
    option(
        form,
        "rule-filling",
        old,
        &ways.map(|way| (way, way.as_str())),
    )
}

fn allowance(form: &mut Form<'_>, draft: &Draft<'_>, old: Option<&Allowance>) -> Option<Allowance> {
    let limit = form.optional(|form| {
        amount(
            form,
            "rule-allowance",
            old.map(|old| &old.amount),
            &draft.denom,
        )
    });
    let old_period = old.map_or(USUAL_ALLOWANCE_PERIOD, |old| old.period);
    let period = needed_if(
        form,
        limit.is_some(),
        "rule-allowance-days",
        |form, name| days(form, name, old_period, 1..=MAX_DAYS),
    );
    Some(Allowance {
        amount: limit?,
        period: period?,
    })
}
