//! The stored record of a seat's recovery plan, its recovery, and which wallet began each pending change.
//!
//! It is separate from the seat's record, so that a vote never reads it.

use cosmwasm_std::{Order, Storage};
use folkmoot_rules::Height;
use folkmoot_wire::{Decode, Encode};

use crate::limits::OFFER_SECONDS;
use crate::msg::{Approval, Initiator, Recovery, RecoveryPlan, SeatId};
use crate::state::proposals::cutoff::Cutoff;
use crate::state::storage::{bound_after, page_size};
use crate::state::table::{Single, Table};
use crate::wallet::Wallet;

const KEYS: Table<u32, KeyChanges> = Table::new("I");
const RECOVERED: Table<u32, Cutoff> = Table::new("8");
/// The block of each seat's latest handover.
const HANDED_OVER: Table<u32, Height> = Table::new(":");
/// The seat whose handover officers started last.
const STARTED_BY_OFFICERS: Single<SeatId> = Single::new(".");

/// Whether a delegate's seat went to her successor at or after `height`.
pub(crate) fn handed_over_since(storage: &dyn Storage, seat: SeatId, height: Height) -> bool {
    HANDED_OVER
        .may_load(storage, seat.0)
        .is_some_and(|handed| height <= handed)
}

pub(crate) fn mark_handed_over(storage: &mut dyn Storage, seat: SeatId, height: Height) {
    HANDED_OVER.save(storage, seat.0, &height);
}

/// Returns the seat that officers are handing over, if any.
pub(crate) fn pending_handover(storage: &dyn Storage, now: u64) -> Option<SeatId> {
    let seat = STARTED_BY_OFFICERS.may_load(storage)?;
    let recovery = KeyChanges::load_as_of(storage, now, seat).recovery?;
    (recovery.initiator == Initiator::Officers).then_some(seat)
}

pub(crate) fn mark_pending_handover(storage: &mut dyn Storage, seat: SeatId) {
    STARTED_BY_OFFICERS.save(storage, &seat);
}

/// Returns when the seat's latest recovery was completed.
pub(crate) fn last_recovered(storage: &dyn Storage, seat: SeatId) -> Cutoff {
    RECOVERED.may_load(storage, seat.0).unwrap_or_default()
}

pub(crate) fn mark_recovered(storage: &mut dyn Storage, seat: SeatId, now: Cutoff) {
    RECOVERED.save(storage, seat.0, &now);
}

/// A change that one wallet can begin alone, and that has an effect later.
#[derive(Encode, Decode, Clone, Debug, PartialEq, Eq)]
pub(crate) enum KeyChange {
    /// An offer to the wallet with this key.
    Offer(String),
    /// The removal of the wallet with this key.
    Removal(String),
    PayOut,
    Plan,
    Delegation,
    /// The pledge in this denomination, until its cycle opens.
    Pledge(String),
}

#[derive(Encode, Decode, Clone, Debug)]
pub(crate) struct ChangeOrigin {
    pub change: KeyChange,
    /// The key of the wallet that began it.
    pub by: String,
    /// Unix seconds.
    pub at: u64,
}

#[derive(Encode, Decode, Clone, Debug)]
pub(crate) struct DatedPlan {
    pub plan: RecoveryPlan,
    /// The block in which the member named it. A guardian's seat that has changed hands since then doesn't count.
    pub named: Height,
    /// When it applies, unix seconds.
    pub from: u64,
}

#[derive(Encode, Decode, Clone, Debug, Default)]
pub(crate) struct KeyChanges {
    /// At most one entry for each change.
    pub begun: Vec<ChangeOrigin>,
    pub plan: Option<DatedPlan>,
    pub next_plan: Option<DatedPlan>,
    /// At most one for each approving seat.
    pub approvals: Vec<Approval>,
    pub recovery: Option<Recovery>,
    // Records of contract 0.4.0 end here, so the remaining fields are read as empty.
    pub dispute: Dispute,
    /// The parties whose recovery has been called off under the current plan.
    pub called_off: Vec<Initiator>,
    /// The parties of the current plan that can't start a recovery.
    pub suspended: Vec<Initiator>,
    /// At most one for each officer who has approved a handover.
    pub handovers: Vec<Approval>,
}

/// Each party's position on the pending recovery. It is empty while there is none.
#[derive(Encode, Decode, Clone, Debug, Default)]
pub(crate) struct Dispute {
    /// An earlier proposal can't end the recovery.
    pub since: Cutoff,
    pub named: Vec<(Initiator, Wallet)>,
    /// The keys of the seat's wallets that have contested.
    pub contested_by: Vec<String>,
}

impl KeyChanges {
    /// Loads the record as of `now`: a plan whose notice has ended is in force, and expired approvals are gone.
    pub(crate) fn load_as_of(storage: &dyn Storage, now: u64, seat: SeatId) -> Self {
        KEYS.may_load(storage, seat.0)
            .unwrap_or_default()
            .advanced_to(now)
    }

    pub(crate) fn list(
        storage: &dyn Storage,
        now: u64,
        start_after: Option<SeatId>,
        limit: Option<u32>,
    ) -> Vec<(SeatId, Self)> {
        let mut all = Vec::new();
        let records = KEYS.range(storage, bound_after(start_after), None, Order::Ascending);
        for record in records.take(page_size(limit)) {
            let (seat, keys): (SeatId, Self) = record;
            all.push((seat, keys.advanced_to(now)));
        }
        all
    }

    pub(crate) fn save(&self, storage: &mut dyn Storage, seat: SeatId) {
        KEYS.save(storage, seat.0, self);
    }

    pub(crate) fn remove(storage: &mut dyn Storage, seat: SeatId) {
        KEYS.remove(storage, seat.0);
    }

    fn advanced_to(mut self, now: u64) -> Self {
        if let Some(next) = self.next_plan.take_if(|next| next.from <= now) {
            self.plan = (!next.plan.is_empty()).then_some(next);
            self.called_off.clear();
            self.suspended.clear();
        }
        if let Some(recovery) = &self.recovery
            && self.dispute.named.is_empty()
        {
            self.dispute.named = reconstruct_named_wallets(recovery);
        }
        for approvals in [&mut self.approvals, &mut self.handovers] {
            approvals.retain(|approval| now < approval.until);
        }
        self
    }

    /// Returns `None` for a change that was begun before contract 0.4.0.
    pub(crate) fn origin_of(&self, change: &KeyChange) -> Option<&ChangeOrigin> {
        self.begun.iter().find(|begun| begun.change == *change)
    }

    /// When the offer to a wallet expires. An offer from before contract 0.4.0 doesn't.
    pub(crate) fn offer_expiry(&self, key: &str) -> Option<u64> {
        let begun = self.origin_of(&KeyChange::Offer(key.into()))?;
        Some(begun.at.saturating_add(OFFER_SECONDS))
    }
}

/// Reconstructs the parties' choices for a recovery of contract 0.4.0, which kept one endorsement without its author.
/// The guardians are assumed, so that a stolen code can't replace it.
fn reconstruct_named_wallets(recovery: &Recovery) -> Vec<(Initiator, Wallet)> {
    let mut named = vec![(recovery.initiator, recovery.wallet.clone())];
    if let Some(endorsed) = &recovery.endorsed
        && (*endorsed != recovery.wallet || !recovery.initiator.is_own())
    {
        named.push((Initiator::OwnGuardians, endorsed.clone()));
    }
    named
}
