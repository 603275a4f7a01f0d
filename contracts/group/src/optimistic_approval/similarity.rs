//! Tells whether a proposal repeats any action of a vetoed one. Titles and texts don't count, because anybody can reword
//! them, and a site hides them behind salted hashes.

use std::mem::discriminant;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;

use crate::action::Action;

/// Returns the index of the first of `actions` that repeats one of `vetoed`.
pub(super) fn first_repeat(actions: &[Action], vetoed: &[Action]) -> Option<usize> {
    actions.iter().position(|action| {
        vetoed.iter().any(|other| {
            has_same_subject(action, other) || has_similar_amount(action, actions, other, vetoed)
        })
    })
}

fn has_same_subject(action: &Action, vetoed: &Action) -> bool {
    let both = |test: fn(&Action) -> bool| test(action) && test(vetoed);
    let is_same_kind = discriminant(action) == discriminant(vetoed)
        || both(|action| !action.coins().is_empty())
        || both(Action::changes_charter)
        || both(Action::changes_bylaws);
    is_same_kind
        && match (action, vetoed) {
            (Action::AdoptDocument(one), Action::AdoptDocument(other)) => {
                one.kind.key() == other.kind.key()
            }
            (Action::AdmitSeat { seat: one }, Action::AdmitSeat { seat: other }) => {
                let vetoed_keys = other.holder.keys();
                let is_vetoed = |key: &&str| {
                    vetoed_keys
                        .iter()
                        .any(|other| other.eq_ignore_ascii_case(key))
                };
                one.holder.keys().iter().any(is_vetoed)
            }
            _ => {
                action.seat() == vetoed.seat()
                    && named_address(action).eq_ignore_ascii_case(named_address(vetoed))
            }
        }
}

/// Returns the payee or the other group. It is empty if the action has neither.
fn named_address(action: &Action) -> &str {
    match action {
        Action::Spend { to: address, .. }
        | Action::Call {
            contract: address, ..
        }
        | Action::Contribute { group: address, .. }
        | Action::Stake { group: address, .. }
        | Action::Pledge { group: address, .. }
        | Action::TakeStake { group: address, .. }
        | Action::PayShare { group: address, .. }
        | Action::Join { group: address, .. }
        | Action::Leave { group: address }
        | Action::AppointHouse { group: address, .. }
        | Action::DismissHouse { group: address }
        | Action::BecomeHouse { group: address, .. }
        | Action::EndReview { group: address }
        | Action::WithdrawUpstream { group: address, .. }
        | Action::Veto { group: address, .. }
        | Action::ProposeUpstream { group: address, .. } => address,
        _ => "",
    }
}

/// A payment from the books has a new address each time, so only its amount can identify it. Each proposal's total is
/// compared too, so that splitting or merging payments changes nothing.
fn has_similar_amount(
    action: &Action,
    actions: &[Action],
    other: &Action,
    vetoed: &[Action],
) -> bool {
    let mut booked = action.coins().iter().filter(|coin| is_booked(coin));
    booked.any(|coin| {
        let Some(earlier) = in_denom(other, coin) else {
            return false;
        };
        let amounts = [coin.amount, total(actions, coin)];
        let is_repeated = |earlier| {
            amounts
                .iter()
                .any(|amount| is_within_a_tenth(*amount, earlier))
        };
        is_repeated(earlier) || is_repeated(total(vetoed, coin))
    })
}

fn in_denom(action: &Action, like: &Coin) -> Option<Uint256> {
    let coin = action.coins().iter().find(|coin| coin.denom == like.denom);
    coin.map(|coin| coin.amount)
}

fn total(actions: &[Action], like: &Coin) -> Uint256 {
    let amounts = actions.iter().filter_map(|action| in_denom(action, like));
    amounts.fold(Uint256::zero(), Uint256::saturating_add)
}

fn is_within_a_tenth(amount: Uint256, vetoed: Uint256) -> bool {
    amount.abs_diff(vetoed).saturating_mul(Uint256::new(10)) <= vetoed
}
