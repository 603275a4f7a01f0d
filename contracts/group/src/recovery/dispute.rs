//! The pure rules that weigh the parties to a recovery against each other.
//!
//! Each party's choice is kept separately until the recovery ends. No party can erase another's, so the order of their
//! messages gives no advantage.

use crate::msg::{Initiator, Recovery};
use crate::state::seats::keys::{Dispute, KeyChanges};
use crate::state::seats::seat::Seat;
use crate::wallet::Wallet;

impl Dispute {
    /// Replaces a party's choice. The member and a thief can both have the code, so the code can't retract a wallet on
    /// which it agrees with another party.
    pub(super) fn record_choice(&mut self, party: Initiator, wallet: &Wallet) {
        let mut named = Vec::new();
        for (by, earlier) in &self.named {
            let is_agreed = party == Initiator::Code
                && earlier != wallet
                && self.count_parties_for(earlier) > 1;
            if *by != party || is_agreed {
                named.push((*by, earlier.clone()));
            }
        }
        named.push((party, wallet.clone()));
        self.named = named;
    }

    fn count_parties_for(&self, wallet: &Wallet) -> usize {
        self.named
            .iter()
            .filter(|(_, named)| named == wallet)
            .count()
    }

    /// Whether the member's own guardians or code have named the wallet with this key.
    pub(super) fn own_guardians_or_code_named(&self, key: &str) -> bool {
        let mut named = self.named.iter();
        named.any(|(party, wallet)| party.is_own() && wallet.key() == key)
    }

    /// Whether officers have named the wallet as a successor's.
    pub(super) fn officers_named(&self, wallet: &Wallet) -> bool {
        let mut named = self.named.iter();
        named.any(|(party, named)| *party == Initiator::Officers && named.key() == wallet.key())
    }

    /// Chooses the endorsed wallet that clients offer beside the announced wallet.
    pub(super) fn best_endorsed(&self, announced: &Wallet) -> Option<Wallet> {
        let own = self.named.iter().filter(|(party, _)| party.is_own());
        let best = own.max_by_key(|(party, wallet)| {
            (
                wallet != announced,
                self.count_parties_for(wallet),
                *party == Initiator::OwnGuardians,
            )
        });
        best.map(|(_, wallet)| wallet.clone())
    }

    /// Whether the member's guardians or code have named a wallet that contests. It must be the same wallet, or a thief
    /// could lift the freeze by contesting when the code names the member's other wallet.
    pub(super) fn is_contested_by_endorsed_wallet(
        &self,
        recovery: &Recovery,
        seat: &Seat,
        now: u64,
    ) -> bool {
        // Contract 0.4.0 didn't record which wallet contested.
        let is_unrecorded = recovery.contested_by_seat && self.contested_by.is_empty();
        seat.keys().into_iter().any(|key| {
            let contests = if is_unrecorded {
                key != recovery.wallet.key()
            } else {
                self.is_contested_by(key)
            };
            contests && seat.acts(key, now) && self.own_guardians_or_code_named(key)
        })
    }

    pub(super) fn is_contested_by(&self, key: &str) -> bool {
        self.contested_by.iter().any(|contester| contester == key)
    }
}

impl KeyChanges {
    /// Stops the member's code or guardians from starting recoveries until the plan is replaced. The plan stays in force,
    /// because without a plan the group could give the seat away.
    pub(super) fn suspend_party(&mut self, party: Initiator) {
        if party.is_own() && !self.suspended.contains(&party) {
            self.suspended.push(party);
        }
    }

    /// Ends a recovery without a decision. The second time suspends its initiator, which could otherwise avoid every
    /// settlement by ending its recovery and starting another.
    pub(super) fn end_recovery_and_suspend_on_repeat(&mut self, initiator: Initiator) {
        if self.called_off.contains(&initiator) {
            self.suspend_party(initiator)
        } else {
            self.called_off.push(initiator)
        }
        self.end_recovery();
    }

    pub(super) fn end_recovery(&mut self) {
        self.recovery = None;
        self.dispute = Dispute::default();
    }
}
