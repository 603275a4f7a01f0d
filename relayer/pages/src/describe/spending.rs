//! Describes the money that a proposal would spend, and the balance that would be left.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::Text;

/// Sums what the actions would spend, by denomination and cycle. `None` as the cycle means the common fund.
pub(crate) fn spending<'a>(
    actions: impl IntoIterator<Item = &'a Action>,
) -> BTreeMap<(&'a str, Option<u32>), Uint256> {
    let mut sums = BTreeMap::<_, Uint256>::new();
    // A pledge uses coins that are already staked in another group.
    for action in actions
        .into_iter()
        .filter(|action| !matches!(action, Action::Pledge { .. }))
    {
        for coin in action.coins() {
            let sum = sums
                .entry((coin.denom.as_str(), action.cycle()))
                .or_default();
            *sum = sum.saturating_add(coin.amount);
        }
    }
    sums
}

/// Joint books and committees get their money from other groups, and have no opening balance.
fn has_empty_books(group: &Group) -> bool {
    group.history.movements.is_empty()
        && group.joint_books().is_none()
        && group.budget().is_none()
        && group.remote().is_none()
}

/// Says, for each fund that the actions spend from, what would be left.
pub(super) fn what_is_left(req: &RequestContext, group: &Group, actions: &[Action]) -> Vec<Text> {
    let words = &req.words;
    let warning = |text: String| Text::from(text).styled("warning");
    // The page for signing has no group in its path, and is headed by the group that the member votes in.
    let is_elsewhere = match req.group() {
        Ok(here) => here.address() != group.address(),
        Err(_) => req.seat_in(group).is_none(),
    };
    let (treasury, mut notes) = (&group.state.treasury, Vec::new());
    let others = group
        .approved()
        .filter(|one| !std::ptr::eq(one.content.actions.as_slice(), actions));
    let promised = spending(others.flat_map(|one| &one.content.actions));
    for ((denom, cycle), amount) in spending(actions) {
        let (source, has) = match cycle {
            None if is_elsewhere => (words.foreign(group.name()), group.common_fund(denom)),
            None => (say!(words, "the-common-fund"), group.common_fund(denom)),
            Some(cycle) => {
                let pool = treasury
                    .cycles
                    .iter()
                    .find(|one| one.cycle == cycle && one.pool.denom == denom && !one.ended);
                (
                    say!(words, "the-pool", cycle = cycle),
                    pool.map(|one| one.pool.amount).unwrap_or_default(),
                )
            }
        };
        let coins = |amount| words.money(&Coin::new(amount, denom));
        let promised = promised.get(&(denom, cycle)).copied().unwrap_or_default();
        notes.push(match has.checked_sub(amount) {
            Ok(left) if left < promised => warning(say!(
                words,
                "would-crowd-out",
                source = source,
                has = coins(has),
                promised = coins(promised),
                needed = coins(amount)
            )),
            Ok(left) => Text::from(say!(
                words,
                "would-leave",
                source = source,
                has = coins(has),
                left = coins(left)
            )),
            Err(_)
                if !is_elsewhere
                    && is_booked(&Coin::new(amount, denom))
                    && has_empty_books(group) =>
            {
                warning(say!(words, "would-need-opening", needed = coins(amount)))
            }
            Err(_) => warning(say!(
                words,
                "would-overdraw",
                source = source,
                has = coins(has),
                needed = coins(amount)
            )),
        });
    }
    notes
}
