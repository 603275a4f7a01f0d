//! The roles that the contract or the site recognises by their exact names.

use folkmoot_api::charter::{CharterSpec, GUARDIAN_ROLE};
use folkmoot_api::invitation::MEMBERSHIP_ROLE;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_chain::folded;
use folkmoot_presets::officers::{BOARD, CHAIR, SECRETARY, TREASURER};
use folkmoot_words::{Language, Words};

use crate::ui::Form;

const ALL: [&str; 6] = [
    CHAIR,
    SECRETARY,
    TREASURER,
    BOARD,
    MEMBERSHIP_ROLE,
    GUARDIAN_ROLE,
];

/// Returns the built-in role that a name such as "Treasurer" or "Tesorera" stands for.
pub(crate) fn meant_by(typed: &str) -> Option<&'static str> {
    let typed = folded(&typed.replace('-', " "));
    ALL.into_iter().find(|name| {
        Language::ALL.into_iter().any(|language| {
            let words = Words {
                language,
                ..Words::default()
            };
            let spellings = words.term("role-spellings", name);
            spellings.split(", ").any(|known| folded(known) == typed)
        })
    })
}

/// Reads a new role's name, which is chosen from the built-in roles or typed.
pub(super) fn read_name(
    form: &mut Form<'_>,
    charter: &CharterSpec,
    field: &'static str,
) -> Option<String> {
    let req = form.req;
    let missing = ALL.into_iter().filter(|name| charter.role(name).is_none());
    let options =
        missing.map(|name| (name, name.to_owned(), req.words.term("built-in-role", name)));
    let chosen = form.optional(|form| form.choice("built-in-role", options));
    form.describe_as("built-in-role");
    let typed = form.optional(|form| form.line(field, MAX_NAME));
    form.describe_as("other-role");
    form.mark_public("public-field");
    match (chosen, typed) {
        (Some(name), None) => Some(name.to_owned()),
        (Some(name), Some(typed)) if meant_by(&typed) == Some(name) => Some(name.to_owned()),
        (None, Some(typed)) if charter.role(&typed).is_some() => Some(typed),
        (None, Some(typed)) => Some(meant_by(&typed).map_or(typed, str::to_owned)),
        _ => {
            form.add_error(field, req.t("fault-role-or-name"));
            None
        }
    }
}
