//! The proposal that settles a contested recovery.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Recovery;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::describe::recovery::settlement;
use crate::ui::Form;

pub(crate) fn contested(group: &Group) -> impl Iterator<Item = (SeatId, &Recovery)> {
    let all = group.state.seats.recovering();
    let recoveries = all.filter_map(|keys| Some((keys.seat, keys.recovery.as_ref()?)));
    recoveries.filter(|(_, recovery)| recovery.is_contested())
}

/// Offers to end each recovery or to uphold it, with a choice of wallets if the parties disagree.
pub(crate) fn read(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    let options = contested(group).flat_map(|(seat, recovery)| {
        let rival = recovery
            .endorsed
            .as_ref()
            .filter(|endorsed| **endorsed != recovery.wallet);
        let outcomes = [None, Some(&recovery.wallet)]
            .into_iter()
            .chain(rival.map(Some));
        outcomes.map(move |wallet| {
            let mut label = settlement(&req.words, &req.member_name(group, seat), wallet);
            if wallet.is_some() && rival.is_some() {
                let key = if wallet == rival {
                    "uphold-later"
                } else {
                    "uphold-first"
                };
                let by = req.words.term("recovery-by", recovery.initiator.as_str());
                label = say!(req.words, key, action = label, by = by);
            }
            let value = format!("{seat}-{}", wallet.map_or("end", Wallet::key));
            let wallet = wallet.cloned();
            (Action::SettleRecovery { seat, wallet }, value, label)
        })
    });
    form.choice("settlement", options)
}
