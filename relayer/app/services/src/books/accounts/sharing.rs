//! Prepares a member group's own accounts for its site. It checks no permission.

use folkmoot_journal::Group;
use folkmoot_words::{Language, Words};

use super::views::view;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_joined;
use crate::books::account_lines::directory::has_accounts;
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::received::SharedDues;
use crate::books::account_lines::types::MemberAccount;

/// Writes the charges that have fallen due, and returns a number that changes with every line.
pub(crate) async fn current_revision(cx: Context<'_>, group: &Group) -> Result<i64, Error> {
    if has_accounts(cx, group) {
        Ok(load(cx, group, Purpose::Balances).await?.revision)
    } else {
        Ok(0)
    }
}

/// Returns `None` if the member with this address has no account with a line.
pub(crate) async fn shared_with(
    cx: Context<'_>,
    group: &Group,
    member: &str,
) -> Result<Option<SharedDues>, Error> {
    if current_revision(cx, group).await? == 0 {
        return Ok(None);
    }
    let ledger = load(cx, group, Purpose::Balances).await?;
    let mut seats = group.state.seats.with_key(member);
    seats.retain(|seat| has_joined(seat));
    let mut shared = SharedDues::default();
    for language in Language::ALL {
        let words = Words {
            language,
            isolates: false,
            ..Words::default()
        };
        let cx = Context {
            words: &words,
            ..cx
        };
        for seat in &seats {
            let view = view(cx, group, &ledger, seat.seat).await?;
            if view.lines.is_empty() {
                continue;
            }
            shared
                .0
                .entry(language.code().to_owned())
                .or_default()
                .push(MemberAccount {
                    name: String::new(),
                    own_rate: None,
                    bank_details: String::new(),
                    bank_warning: None,
                    version: 0,
                    ..view
                });
        }
    }
    Ok((!shared.0.is_empty()).then_some(shared))
}
