//! The proposal that settles a contested recovery.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Recovery;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use crate::ui::Form;

pub(crate) fn contested(group: &Group) -> impl Iterator<Item = (SeatId, &Recovery)> {
    let all = group.state.seats.all_keys().iter();
    let recoveries = all.filter_map(|keys| Some((keys.seat, keys.recovery.as_ref()?)));
    recoveries.filter(|(_, recovery)| recovery.is_contested())
}

/// Offers to end each recovery or to uphold it. The member's own guardians or code decide which wallet can be upheld.
pub(crate) fn read(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    let options = contested(group).flat_map(|(seat, recovery)| {
        let new = recovery.endorsed.as_ref().unwrap_or(&recovery.wallet);
        [None, Some(new)].map(|wallet| {
            let label = describe(&req.words, &req.member_name(group, seat), wallet);
            let value = format!("{seat}-{}", wallet.map_or("end", Wallet::key));
            let wallet = wallet.cloned();
            (Action::SettleRecovery { seat, wallet }, value, label)
        })
    });
    form.choice("settlement", options)
}

pub(crate) fn describe(words: &Words, name: &str, wallet: Option<&Wallet>) -> String {
    match wallet {
        Some(_) => say!(words, "uphold-summary", name = name),
        None => say!(words, "settle-by-ending", name = name),
    }
}
