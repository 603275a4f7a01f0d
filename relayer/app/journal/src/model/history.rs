//! The read model built from events: when and in which transaction things happened, where coins went, and what earlier
//! versions of proposals said.
//!
//! `Group`, `History` and `Revealed` contain each other, so all three are defined here.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{ContentView, Initiator};
use folkmoot_chain::TxHash;
use folkmoot_rules::{ProposalId, SeatId};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

use crate::event::{Event, Place, names};
use crate::model::access_loss::AccessLoss;
use crate::model::ballot_archive::{Ballots, Transactions};
use crate::model::books::{self, RecordedEntry};
use crate::model::claim::{self, Claim};
use crate::model::index_cache::Indexes;
use crate::model::joint_books::{HolderChange, Settlements};
use crate::model::paid_cost::PaidCost;
use crate::model::private_texts::{MissingTexts, PrivateTexts};
use crate::model::remote::{Proxy, Remote};
use crate::model::state::State;
use crate::model::succession::SeatHandover;
use crate::model::terms::TermChange;

/// A group's current state and its history.
#[derive(Debug, Clone)]
pub struct Group {
    /// Read from the contract.
    pub state: State,
    /// Built from the events.
    pub history: History,
}

/// A group's history. Cloning it is cheap.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct History {
    /// The timeline of each proposal.
    pub timelines: BTreeMap<ProposalId, Arc<Timeline>>,
    /// Incoming and outgoing payments, oldest first.
    pub movements: Arc<Vec<Movement>>,
    /// When announced pay-out addresses take effect, in Unix seconds.
    pub(crate) pay_out_changes: Vec<u64>,
    /// Announcements and cancellations of recovery plans, oldest first.
    pub(crate) plan_changes: Arc<Vec<PlanChange>>,
    /// Freezes, recoveries and dropped wallets, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) access_losses: Arc<Vec<AccessLoss>>,
    /// Appointments to roles and early ends of terms, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) terms: Arc<Vec<TermChange>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) paid_costs: Arc<Vec<PaidCost>>,
    /// The paths of the movement differences that checks have already reported.
    #[serde(rename = "told")]
    pub(crate) reported: BTreeSet<String>,
    /// If blocks were unavailable, the height up to which events may be missing.
    pub missing_to: Option<u64>,
    /// Transactions that were moved out of the timelines.
    pub(crate) transactions: BTreeMap<ProposalId, Transactions>,
    /// Ballots that were moved out of the state. Snapshots leave them out, because the read models have them.
    #[serde(skip)]
    pub(crate) ballots: Ballots,
    /// Claimed invitations, oldest first.
    pub(crate) claims: Arc<Vec<Claim>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) seat_offers: Vec<(SeatId, SeatId)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) seat_handovers: Vec<SeatHandover>,
    pub(crate) entries: Arc<Vec<RecordedEntry>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) holder_changes: Vec<HolderChange>,
    #[serde(default, skip_serializing_if = "Settlements::is_empty")]
    pub(crate) settlements: Arc<Settlements>,
    /// The heights at which a joint group asked its partners for shares.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) share_requests: Vec<u64>,
    /// The height at which a decision cancelled each of these payments from the books.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) cancelled_payments: BTreeMap<String, u64>,
    /// The height and the Unix time at which each seat last changed its delegation.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) delegation_changes: Arc<BTreeMap<SeatId, (u64, u64)>>,
    /// Set only in a copy from [`Group::reveal`].
    #[serde(skip)]
    pub(crate) revealed: Option<Revealed>,
    #[serde(skip)]
    pub(crate) proxies: Vec<Arc<Proxy>>,
    /// Set only in a copy of a group on another site.
    #[serde(skip)]
    pub(crate) remote: Option<Arc<Remote>>,
    #[serde(skip)]
    pub(crate) indexes: Indexes,
}

/// What a copy with resolved references keeps of its source.
#[derive(Clone)]
pub(crate) struct Revealed {
    pub(super) on_chain: Arc<Group>,
    pub(super) texts: Arc<dyn PrivateTexts>,
    pub(super) missing: Arc<MissingTexts>,
}

impl fmt::Debug for Revealed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Revealed").finish_non_exhaustive()
    }
}

impl PartialEq for Revealed {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.on_chain, &other.on_chain) && Arc::ptr_eq(&self.texts, &other.texts)
    }
}

impl Eq for Revealed {}

/// An event that replaces or cancels a seat's pending recovery plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PlanChange {
    seat: SeatId,
    height: u64,
    at: u64,
    /// When the new plan applies, unix seconds. `None` for a cancellation.
    from: Option<u64>,
}

/// The history of one proposal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// Every event except ballots, in order.
    pub steps: Vec<Step>,
    /// Each seat's ballots in order, by height and transaction. Use [`Group::ballot_transaction`]
    /// to find archived ones too.
    pub ballots: BTreeMap<SeatId, Vec<(u64, TxHash)>>,
    /// The content of each version that the journal has seen, by content hash.
    pub contents: BTreeMap<String, ContentView>,
}

/// Something that happened to a proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// One of [`Step::KINDS`].
    #[serde(deserialize_with = "step_kind")]
    pub kind: StepKind,
    /// The chain time, in Unix seconds.
    pub at: u64,
    /// The height of its block, or of the block at which the journal first noticed it.
    pub height: u64,
    /// The transaction, or `None` if the step was read from the contract's state.
    pub place: Option<Place>,
}

/// An alias, because serde would otherwise try to borrow the text from its input.
type StepKind = &'static str;

fn step_kind<'de, D: Deserializer<'de>>(deserializer: D) -> Result<StepKind, D::Error> {
    let name = String::deserialize(deserializer)?;
    let known = Step::KINDS.into_iter().find(|kind| *kind == name);
    known.ok_or_else(|| D::Error::unknown_variant(&name, &Step::KINDS))
}

impl Step {
    /// The names of the events that become steps.
    pub const KINDS: [&str; 14] = [
        "proposal_opened",
        "mirror_opened",
        "resolving_began",
        "proposal_amended",
        names::CONSENSUS_REACHED,
        names::PROPOSAL_REJECTED,
        "proposal_referred",
        "house_spoke",
        "proposal_withdrawn",
        "proposal_rescinded",
        "mirror_superseded",
        "rolled_up",
        "proposal_executed",
        "execution_failed",
    ];

    /// Whether this step is the proposal's decision.
    pub fn decides(&self) -> bool {
        [names::CONSENSUS_REACHED, names::PROPOSAL_REJECTED].contains(&self.kind)
    }
}

/// A transfer of coins into or out of a group, or a change to the balance of its books.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Movement {
    /// The chain time, in Unix seconds.
    pub at: u64,
    /// The height of its block.
    pub height: u64,
    /// `None` for a movement outside a transaction, or an unexplained one.
    pub tx: Option<TxHash>,
    /// Whether the group received the coins.
    pub is_incoming: bool,
    /// The payer or payee, or the reference of an entry in the books. Empty for an unexplained movement.
    pub other: String,
    /// The amount and denomination.
    pub coin: Coin,
    /// The name of the contract event that explains it, `transfer`, or [`Movement::UNEXPLAINED`].
    pub cause: String,
    /// The proposal whose execution made the payment.
    pub proposal: Option<ProposalId>,
    /// The group's balance in this denomination afterwards. Unknown after missing blocks.
    pub balance: Option<Uint256>,
}

impl Movement {
    /// The cause of a movement that was inferred from the bank's balance. Its time is when it was noticed.
    pub(crate) const UNEXPLAINED: &str = "unexplained";
    /// The cause of a joint group's payment to a former partner.
    pub const PARTNER_SETTLED: &str = "partner_settled";
    /// The cause of a refund that is paid from a debt, and of the unpaid share that then counts as received. Neither
    /// passes through the joint bank account.
    pub const DEBT_ASSIGNED: &str = "debt_assigned";
    /// The cause of a cancelled share's return. `other` is the joint group's address, `/` and the share's reference.
    pub const SHARE_RETURNED: &str = "share_returned";
    /// The cause of a stake's arrival. In the books, `other` is the owner's `funding::payee`.
    pub const STAKE_RECEIVED: &str = "stake_received";
    /// The cause of a repayment that the owner of a stake asked for.
    pub const STAKE_RETURNED: &str = "stake_returned";
    /// The cause of a repayment after a member has left or a cycle has ended.
    pub const CLAIM_PAID: &str = "claim_paid";
    /// The cause of money from a committee's parent, or from a group's committee.
    pub const BUDGET_RECEIVED: &str = "budget_received";
    /// The cause of a cancelled payment's return. `other` is the payment's ID.
    pub const PAYMENT_CANCELLED: &str = "payment_cancelled";
}

/// The path prefix of a difference that concerns movements.
pub(crate) const MOVEMENTS: &str = "movements/";

impl History {
    /// Returns every entry that was recorded, oldest first. The confirmed ones are also among the movements.
    pub fn entries(&self) -> &[RecordedEntry] {
        &self.entries
    }

    /// Returns a joint group's changes of account holder, oldest first.
    pub fn holder_changes(&self) -> &[HolderChange] {
        &self.holder_changes
    }

    /// Returns a joint group's settled periods and the debts that they left.
    pub fn settlements(&self) -> &Settlements {
        &self.settlements
    }

    /// Returns the height at which a joint group last asked for shares, or 0.
    pub fn shares_requested_height(&self) -> u64 {
        self.share_requests.last().copied().unwrap_or_default()
    }

    /// Whether a decision has cancelled the payment with this ID.
    pub fn is_cancelled(&self, payment: &str) -> bool {
        self.cancelled_payments.contains_key(payment)
    }

    /// Returns the Unix time at which a seat last changed its delegation, if the journal saw that.
    pub fn delegated_at(&self, seat: SeatId) -> Option<u64> {
        self.delegation_changes.get(&seat).map(|(_, at)| *at)
    }

    /// Applies the group's next event.
    pub fn apply(&mut self, event: &Event) {
        if let Some(loss) = AccessLoss::of(event) {
            Arc::make_mut(&mut self.access_losses).push(loss);
        }
        if let Some(cost) = PaidCost::of(event) {
            Arc::make_mut(&mut self.paid_costs).push(cost);
        }
        if let Some(change) = TermChange::of(event) {
            Arc::make_mut(&mut self.terms).push(change);
        }
        match event.name.as_str() {
            names::COINS_MOVED => self.coins_moved(event),
            names::COINS_UNEXPLAINED => self.unexplained(event),
            names::DIFFERENCE_FOUND if event.text("path").starts_with(MOVEMENTS) => {
                self.reported.insert(event.text("path").to_owned());
            }
            "pay_out_announced" => self.pay_out_changes.extend(event.number::<u64>("from")),
            "recovery_plan_announced" => self.plan_changed(event, event.number("from")),
            "recovery_plan_kept" => self.plan_changed(event, None),
            "recovery_announced" if event.text("initiator") != Initiator::AllOthers.as_str() => {
                self.plan_changed(event, None);
            }
            "delegation_changed" => {
                if let Some(seat) = event.number("seat") {
                    Arc::make_mut(&mut self.delegation_changes)
                        .insert(seat, (event.height, event.at));
                }
            }
            "invitation_claimed" => Arc::make_mut(&mut self.claims).extend(Claim::of(event)),
            "seat_offered" => self.seat_offers.extend(claim::seat_offer(event)),
            "seat_handed_over" => self.seat_handovers.extend(SeatHandover::of(event)),
            "entry_recorded" => Arc::make_mut(&mut self.entries).extend(RecordedEntry::of(event)),
            "entry_confirmed" | "entry_discarded" => {
                books::end(Arc::make_mut(&mut self.entries).as_mut_slice(), event)
            }
            "books_started" | "shares_requested" => self.share_requests.push(event.height),
            Movement::PAYMENT_CANCELLED => {
                let payment = event.text("payment").to_owned();
                self.cancelled_payments.insert(payment, event.height);
            }
            "account_holder_changed" => {
                let change = HolderChange::of(event, self.movements.len());
                self.holder_changes.extend(change);
            }
            "period_ended"
            | "handover_accepted"
            | "handover_reduced"
            | "period_settled"
            | "share_overpaid"
            | "share_promised"
            | Movement::DEBT_ASSIGNED => {
                Arc::make_mut(&mut self.settlements).apply(event, self.movements.len());
            }
            names::BLOCKS_MISSING => self.missing_to = self.missing_to.max(event.number("to")),
            names::CHAIN_SET_BACK => self.roll_back(event.number("to").unwrap_or_default()),
            _ => {
                if let Some(proposal) = event.proposal() {
                    Arc::make_mut(self.timelines.entry(proposal).or_default()).apply(event);
                }
            }
        }
    }

    /// Returns the balance that the movements add up to, or `None` if some may be missing.
    pub fn balance(&self, denom: &str) -> Option<Uint256> {
        let last = self
            .movements
            .iter()
            .rev()
            .find(|one| one.coin.denom == denom);
        last.map_or(Some(Uint256::zero()), |last| last.balance)
            .filter(|_| self.missing_to.is_none())
    }

    /// Returns the height at which a seat announced the recovery plan that is in force, if the journal has that event.
    pub(crate) fn plan_height(&self, seat: SeatId, now: u64) -> Option<u64> {
        let mut pending_until = now;
        let latest_first = self.plan_changes.iter().rev();
        for change in latest_first.filter(|one| one.seat == seat) {
            if change.from.is_some_and(|from| from <= pending_until) {
                return Some(change.height);
            }
            pending_until = change.at;
        }
        None
    }

    fn plan_changed(&mut self, event: &Event, from: Option<u64>) {
        if let Some(seat) = event.number("seat") {
            Arc::make_mut(&mut self.plan_changes).push(PlanChange {
                seat,
                height: event.height,
                at: event.at,
                from,
            });
        }
    }

    fn coins_moved(&mut self, event: &Event) {
        let is_incoming = event.data.contains_key("from");
        for coin in event
            .text("coins")
            .split(',')
            .filter_map(|coin| coin.parse::<Coin>().ok())
        {
            let balance = self.balance(&coin.denom).and_then(|before| {
                if is_incoming {
                    before.checked_add(coin.amount).ok()
                } else {
                    before.checked_sub(coin.amount).ok()
                }
            });
            Arc::make_mut(&mut self.movements).push(Movement {
                at: event.at,
                height: event.height,
                tx: event.place.as_ref().map(|place| place.tx),
                is_incoming,
                other: event
                    .text(if is_incoming { "from" } else { "to" })
                    .to_owned(),
                coin,
                cause: event.text("cause").to_owned(),
                proposal: event.number("proposal"),
                balance,
            });
        }
    }

    fn unexplained(&mut self, event: &Event) {
        let movement = event.number::<Coin>("coins").map(|coin| Movement {
            at: event.at,
            height: event.height,
            tx: None,
            is_incoming: event.text("way") == "in",
            other: String::new(),
            coin,
            cause: Movement::UNEXPLAINED.to_owned(),
            proposal: None,
            balance: event.number("balance"),
        });
        Arc::make_mut(&mut self.movements).extend(movement);
    }

    fn roll_back(&mut self, to: u64) {
        Arc::make_mut(&mut self.movements).retain(|movement| movement.height <= to);
        Arc::make_mut(&mut self.plan_changes).retain(|change| change.height <= to);
        Arc::make_mut(&mut self.access_losses).retain(|loss| loss.height <= to);
        Arc::make_mut(&mut self.terms).retain(|change| change.height <= to);
        Arc::make_mut(&mut self.delegation_changes).retain(|_, (height, _)| *height <= to);
        Arc::make_mut(&mut self.claims).retain(|claim| claim.height <= to);
        self.seat_handovers.retain(|handover| handover.height <= to);
        self.holder_changes.retain(|change| change.height <= to);
        Arc::make_mut(&mut self.settlements).roll_back(to);
        Arc::make_mut(&mut self.paid_costs).retain(|cost| cost.height <= to);
        self.share_requests.retain(|height| *height <= to);
        self.cancelled_payments.retain(|_, height| *height <= to);
        books::roll_back(Arc::make_mut(&mut self.entries), to);
        self.missing_to = self
            .missing_to
            .map(|missing| missing.min(to))
            .filter(|missing| *missing > 0);
        for transactions in self.transactions.values_mut() {
            transactions.roll_back(to);
        }
        for timeline in self.timelines.values_mut().map(Arc::make_mut) {
            timeline.steps.retain(|step| step.height <= to);
            timeline.ballots.retain(|_, cast| {
                cast.retain(|(height, _)| *height <= to);
                !cast.is_empty()
            });
        }
    }
}

impl Timeline {
    fn apply(&mut self, event: &Event) {
        match event.name.as_str() {
            names::VOTE_CAST => {
                if let Some((seat, place)) = event.number("seat").zip(event.place.as_ref()) {
                    let cast = self
                        .ballots
                        .entry(seat)
                        .or_insert_with(|| Vec::with_capacity(1));
                    cast.push((event.height, place.tx));
                }
            }
            names::CONTENT_SEEN => {
                let content = serde_json::from_slice(event.text("content").as_bytes()).ok();
                self.contents.extend(
                    content.map(|content| (event.text("content_hash").to_owned(), content)),
                );
            }
            "attention_needed" if event.text("what") == "execution_failed" => {
                // The contract emits `proposal_executed` before it knows whether the actions succeed.
                self.steps.pop_if(|step| step.kind == "proposal_executed");
                self.step("execution_failed", event);
            }
            _ => self.step(event.kind(), event),
        }
    }

    fn step(&mut self, kind: &str, event: &Event) {
        let Some(kind) = Step::KINDS.into_iter().find(|known| *known == kind) else {
            return;
        };
        let step = Step {
            kind,
            at: event.at,
            height: event.height,
            place: event.place.clone(),
        };
        // A decision is read from its receipt, so it may be recorded after steps that followed it.
        let is_before =
            |other: &Step| !step.decides() || other.at < step.at || other.kind.ends_with("_opened");
        self.steps
            .insert(self.steps.partition_point(is_before), step);
    }
}
