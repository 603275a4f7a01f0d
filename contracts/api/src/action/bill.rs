//! A proposal's total spending in each denomination.

use cosmwasm_std::{Coin, Uint128, Uint256};

use super::{Action, ActionError, ActionKind};
use crate::funding::NEW_SUBGROUP;
use crate::limits::{MAX_ACTIONS, MAX_COINS};
use crate::reserved::is_payment_limit;

/// A proposal's total spending per denomination. Summing the actions makes ten small payments count as one large one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bill {
    /// One total for each denomination. A map would add 3 kB to the wasm.
    sums: Vec<Coin>,
    /// Closing shares out whatever there is by then, so it counts as the largest payment.
    is_unlimited: bool,
}

impl Action {
    /// Internal. Whether the actions found a subgroup and then give it a budget.
    #[doc(hidden)]
    #[must_use]
    pub fn funds_new_subgroup(actions: &[Self]) -> bool {
        matches!(actions, [Self::FoundSubgroup(_), Self::Contribute { group, .. }] if group == NEW_SUBGROUP)
    }

    /// Whether the action lets money leave, although it is of another kind than payments. It must satisfy their
    /// procedure as well as its own.
    pub(crate) fn releases_money(&self) -> bool {
        self.moves_everything() || matches!(self, Self::AcceptStake(_) | Self::CancelPayment(_))
    }

    /// A payment limit renews itself, so it is decided like the largest payment.
    pub(super) const fn sets_payment_limit(&self) -> bool {
        matches!(self, Self::AdoptDocument(document) if is_payment_limit(&document.kind))
    }

    /// Internal. Whether a bylaw for this kind of decision applies to the action.
    #[doc(hidden)]
    #[must_use]
    pub fn counts_as(&self, kind: ActionKind) -> bool {
        self.kind() == Some(kind) || kind == ActionKind::Spend && self.releases_money()
    }

    /// Terms without shares can pass running books to another account holder.
    fn moves_everything(&self) -> bool {
        match self {
            Self::StartBooks(terms) => terms.shares.is_empty(),
            _ => matches!(self, Self::CloseVenture {}),
        }
    }

    fn billed_coins(&self) -> &[Coin] {
        match self {
            Self::AcceptStake(stake) => std::slice::from_ref(&stake.amount),
            Self::CancelPayment(cancellation) => std::slice::from_ref(&cancellation.amount),
            _ => self.coins(),
        }
    }
}

impl Bill {
    /// Sums the coins of all actions.
    ///
    /// # Errors
    /// There are too many actions, an amount is invalid, or a sum exceeds the maximum balance.
    pub fn of(actions: &[Action]) -> Result<Self, ActionError> {
        if actions.len() > MAX_ACTIONS {
            return Err(ActionError::TooMany {
                limit: MAX_ACTIONS,
                found: actions.len(),
            });
        }
        let mut sums: Vec<Coin> = Vec::new();
        for action in actions {
            check_coins(action)?;
            for coin in action.billed_coins() {
                let total = if let Some(sum) = sums.iter_mut().find(|sum| sum.denom == coin.denom) {
                    sum.amount = sum.amount.saturating_add(coin.amount);
                    sum.amount
                } else {
                    sums.push(coin.clone());
                    coin.amount
                };
                if total > Uint256::from(Uint128::MAX) {
                    return Err(ActionError::Overflow {
                        denom: coin.denom.clone(),
                    });
                }
            }
        }
        let is_unlimited = actions
            .iter()
            .any(|action| action.moves_everything() || action.sets_payment_limit());
        Ok(Self { sums, is_unlimited })
    }

    pub(crate) fn of_coin(coin: &Coin) -> Self {
        Self {
            sums: vec![coin.clone()],
            is_unlimited: false,
        }
    }

    /// Returns true if any total exceeds its threshold in `bar`, or has a denomination that `bar` doesn't list.
    #[must_use]
    pub fn exceeds(&self, bar: &[Coin]) -> bool {
        self.is_unlimited
            || self.sums.iter().any(|sum| {
                bar.iter()
                    .find(|coin| coin.denom == sum.denom)
                    .is_none_or(|coin| sum.amount > coin.amount)
            })
    }
}

fn check_coins(action: &Action) -> Result<(), ActionError> {
    let coins = action.coins();
    let must_pay = matches!(
        action,
        Action::Spend { .. } | Action::Contribute { .. } | Action::Stake { .. }
    );
    if coins.len() > MAX_COINS || (must_pay && coins.is_empty()) {
        return Err(ActionError::CoinCount {
            limit: MAX_COINS,
            found: coins.len(),
        });
    }
    for (index, coin) in coins.iter().enumerate() {
        folkmoot_rules::check_line("denomination", &coin.denom)?;
        if coin.amount.is_zero() {
            return Err(ActionError::ZeroAmount {
                denom: coin.denom.clone(),
            });
        }
        if coins
            .iter()
            .take(index)
            .any(|other| other.denom == coin.denom)
        {
            return Err(ActionError::DoubledDenom {
                denom: coin.denom.clone(),
            });
        }
    }
    Ok(())
}
