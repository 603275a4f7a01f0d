//! Describes changes to the list.

use folkmoot_journal::Group;
use folkmoot_words::{Words, say};

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::members::{EntryChange, ListChange, MemberList};
use crate::books::accounts;

fn sentence(
    words: &Words,
    list: &MemberList<'_>,
    prefix: &str,
    change: &ListChange,
    details: String,
) -> String {
    let key = format!("{prefix}-{}", change.change.as_str());
    let name = list.label(words, change.member);
    say!(words, key, name = name, details = details)
}

/// Returns the label and the new value of each detail that a change sets.
fn details(words: &Words, change: &EntryChange) -> Vec<(String, String)> {
    let (name, email, standing) = match change {
        EntryChange::Edit {
            name,
            email,
            standing,
        } => (name, email, standing),
        EntryChange::Confirm { name } => (name, &None, &None),
        _ => return Vec::new(),
    };
    let address = |email: &str| match email {
        "" => say!(words, "people-no-email"),
        email => words.foreign(email),
    };
    let values = [
        (
            "field-name",
            name.as_deref().map(|name| words.foreign(name)),
        ),
        ("field-email", email.as_deref().map(address)),
        (
            "field-standing",
            standing.map(|standing| words.term("standing-choice", standing.as_str())),
        ),
    ];
    let labelled = values
        .into_iter()
        .filter_map(|(key, value)| Some((say!(words, key), value?)));
    labelled.collect()
}

/// Every member reads the log, so it says which details changed, but not how.
pub(super) fn logged(words: &Words, list: &MemberList<'_>, change: &ListChange, at: u64) -> String {
    if matches!(change.change, EntryChange::End)
        && let Some(voted_at) = list.vote_that_undid(change.member, at)
    {
        let name = list.label(words, change.member);
        let day = words.full_date(voted_at);
        return say!(words, "list-logged-end-undone", name = name, day = day);
    }
    let labels = details(words, &change.change)
        .into_iter()
        .map(|(label, _)| label.to_lowercase());
    sentence(words, list, "list-logged", change, words.list(labels))
}

/// The second member sees the new details, and the balance of an account that is erased, joined or named.
pub(super) async fn requested(
    cx: Context<'_>,
    group: &Group,
    changes: &[ListChange],
) -> Result<Vec<String>, Error> {
    let words = cx.words;
    let list = MemberList::of(cx, group);
    let mut all = Vec::new();
    for change in changes {
        let other = match change.change {
            EntryChange::Join { account } => list.label(words, account),
            _ => String::new(),
        };
        let mut parts = vec![sentence(words, &list, "list-asked", change, other)];
        for (label, value) in details(words, &change.change) {
            parts.push(format!("{label}: {value}."));
        }
        if let EntryChange::Join { account } = change.change
            && let Some((joined, other)) = list.get(change.member).zip(list.get(account))
            && !joined.email.eq_ignore_ascii_case(other.email)
            && other.seat.is_none()
        {
            let email = words.foreign(joined.addressee_with(&other).email);
            parts.push(format!("{}: {email}.", say!(words, "field-email")));
        }
        if matches!(
            change.change,
            EntryChange::Erase | EntryChange::Join { .. } | EntryChange::Confirm { name: Some(_) }
        ) {
            parts.extend(accounts::balance_in_words(cx, group, change.member).await?);
        }
        all.push(parts.join(" "));
    }
    Ok(all)
}
