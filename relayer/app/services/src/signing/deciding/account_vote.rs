//! The wording of the vote on a bank account that a member has objected to.

use folkmoot_words::Language;

/// The start of the title, and the text. Members sign these words, and a vote counts only if it has them. They are
/// therefore not in the catalogs, and must never change.
pub(crate) const fn wording(language: Language) -> (&'static str, &'static str) {
    match language {
        Language::English => (
            "Use the bank account with the code",
            "A member has objected to this account. Before you vote, look at its details under Money, on the page of the group's bank account.",
        ),
        Language::Spanish => (
            "Usar la cuenta bancaria con el código",
            "Un miembro se ha opuesto a esta cuenta. Antes de votar, consulta sus datos en Dinero, en la página de la cuenta bancaria del grupo.",
        ),
    }
}
