//! The wallets of a seat that is held by keys: active wallets, announced removals and offers.

use crate::error::SeatError;
use crate::limits::MAX_WALLETS;
use crate::msg::SeatId;
use crate::wallet::{Wallet, WalletError};

/// A seat's wallets.
#[derive(Clone, Debug)]
pub struct OwnWallets {
    /// The active wallets, including those whose removal is announced.
    pub(crate) wallets: Vec<Wallet>,
    /// How many wallets must sign.
    pub(crate) signatures: u8,
    /// The announced removals, each with the time at which it takes effect, in Unix seconds.
    pub(crate) dropping: Vec<(Wallet, u64)>,
    /// The wallets that may join the seat by confirming. Until then they are not in the registry and belong to no seat.
    pub(crate) offered: Vec<Wallet>,
}

impl OwnWallets {
    pub(crate) const fn new(wallets: Vec<Wallet>, signatures: u8) -> Self {
        Self {
            wallets,
            signatures,
            dropping: Vec::new(),
            offered: Vec::new(),
        }
    }

    /// Returns how many wallets must sign.
    #[must_use]
    pub const fn signatures(&self) -> u8 {
        self.signatures
    }

    /// Returns the first Cosmos account that still acts for the seat.
    #[must_use]
    pub fn first_account(&self, now: u64) -> Option<&str> {
        let mut left = self.wallets.iter();
        left.find_map(|wallet| match wallet {
            Wallet::Cosmos(address) if !self.is_removed(address, now) => Some(address.as_str()),
            _ => None,
        })
    }

    /// Returns the offered wallet with this key.
    #[must_use]
    pub fn offered(&self, key: &str) -> Option<&Wallet> {
        self.offered.iter().find(|wallet| wallet.key() == key)
    }

    /// Returns the wallets that would remain after all announced removals and the removal of `gone`.
    #[must_use]
    pub fn without(&self, gone: Option<&Wallet>) -> Self {
        let mut left = self.wallets.clone();
        left.retain(|candidate| {
            Some(candidate) != gone && !self.is_removal_announced(candidate.key())
        });
        Self::new(left, self.signatures)
    }

    /// Whether the removal of the wallet with this key has taken effect.
    pub(crate) fn is_removed(&self, key: &str, now: u64) -> bool {
        let mut dropping = self.dropping.iter();
        dropping.any(|(wallet, from)| wallet.key() == key && *from <= now)
    }

    /// Whether the removal of the wallet with this key is announced.
    pub(crate) fn is_removal_announced(&self, key: &str) -> bool {
        self.dropping.iter().any(|(gone, _)| gone.key() == key)
    }

    /// Cancels all offers, and all removals that have not taken effect.
    pub(crate) fn cancel_pending_changes(&mut self, now: u64) {
        self.dropping.retain(|(_, from)| *from <= now);
        self.offered.clear();
    }

    /// Deletes a wallet that another seat is taking.
    pub(crate) fn delete_wallet(&mut self, key: &str) {
        self.dropping.retain(|(wallet, _)| wallet.key() != key);
        self.wallets.retain(|wallet| wallet.key() != key);
    }

    /// Deletes the wallets whose removal has taken effect.
    pub(crate) fn delete_removed_wallets(&mut self, now: u64) {
        let dropping = std::mem::take(&mut self.dropping);
        for (wallet, from) in dropping {
            if from > now {
                self.dropping.push((wallet, from));
            } else {
                self.wallets.retain(|own| *own != wallet);
            }
        }
    }

    /// Records an offer, unless it already exists.
    pub(crate) fn add_offer(&mut self, wallet: &Wallet) -> Result<(), WalletError> {
        if self.offered.contains(wallet) {
            return Ok(());
        }
        let found = self.wallets.len().saturating_add(self.offered.len());
        if found >= MAX_WALLETS {
            return Err(WalletError::WalletCount {
                limit: MAX_WALLETS,
                found: found.saturating_add(1),
            });
        }
        self.offered.push(wallet.clone());
        Ok(())
    }

    /// Withdraws an offer, and returns the wallet if there was one.
    pub(crate) fn withdraw_offer(&mut self, wallet: &Wallet) -> Option<Wallet> {
        let mut offered = self.offered.iter();
        let index =
            offered.position(|candidate| candidate.key().eq_ignore_ascii_case(wallet.key()))?;
        Some(self.offered.remove(index))
    }

    /// Adds a wallet that has confirmed its offer.
    pub(crate) fn accept_offer(&mut self, wallet: &Wallet, now: u64) {
        self.offered.retain(|candidate| candidate != wallet);
        // The wallet may have belonged to this seat before, so clear any earlier removal first.
        self.delete_removed_wallets(now);
        self.wallets.push(wallet.clone());
    }

    /// Announces a wallet's removal. If one is already announced, the earlier time wins: a wallet can always remove
    /// itself immediately, and another wallet can't extend the notice.
    pub(crate) fn announce_removal(&mut self, wallet: &Wallet, from: u64) {
        match self.dropping.iter_mut().find(|(other, _)| other == wallet) {
            Some((_, announced)) => *announced = from.min(*announced),
            None => self.dropping.push((wallet.clone(), from)),
        }
    }

    /// Cancels an announced removal. Returns whether there was one.
    pub(crate) fn cancel_removal(&mut self, wallet: &Wallet) -> bool {
        let before = self.dropping.len();
        self.dropping.retain(|(other, _)| other != wallet);
        self.dropping.len() < before
    }

    /// Finds the seat's wallet with the same key, ignoring case.
    pub(crate) fn find(&self, id: SeatId, wallet: &Wallet) -> Result<Wallet, SeatError> {
        let mut own = self.wallets.iter();
        let matching = own.find(|own| own.key().eq_ignore_ascii_case(wallet.key()));
        matching.cloned().ok_or_else(|| SeatError::NotItsWallet {
            wallet: wallet.key().into(),
            seat: id,
        })
    }

    /// Checks that the seat can still act without this wallet and those whose removal is announced.
    pub(crate) fn check_enough_remain(
        &self,
        id: SeatId,
        without: &Wallet,
    ) -> Result<(), SeatError> {
        let left = self.without(Some(without)).wallets.len();
        let needed = usize::from(self.signatures);
        if left < needed {
            return Err(SeatError::LastWallet {
                seat: id,
                needed,
                left,
            });
        }
        Ok(())
    }
}
