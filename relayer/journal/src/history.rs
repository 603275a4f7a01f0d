//! What only events know: when, by whom and in which transaction; where coins went; what earlier versions said.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{ContentView, Initiator};
use folkmoot_chain::TxHash;
use folkmoot_rules::{ProposalId, SeatId};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

use crate::archive::{Ballots, Transactions};
use crate::event::{Event, Place, names};

/// A group's past. Cloning it is cheap.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct History {
    /// Of each proposal.
    pub timelines: BTreeMap<ProposalId, Arc<Timeline>>,
    /// Of its coins, oldest first.
    pub movements: Arc<Vec<Movement>>,
    /// When announced pay-out addresses come into force, unix seconds.
    pub(crate) pay_out_changes: Vec<u64>,
    /// Announcements and cancellations of recovery plans, oldest first.
    pub(crate) plan_changes: Vec<PlanChange>,
    /// The paths of the differences about movements that checks have told.
    pub(crate) told: BTreeSet<String>,
    /// The height up to which something may be missing, if so.
    pub missing_to: Option<u64>,
    /// Transactions that were moved out of the timelines.
    pub(crate) transactions: BTreeMap<ProposalId, Transactions>,
    /// Ballots that were moved out of the state. Snapshots leave them out, because the read models have them.
    #[serde(skip)]
    pub(crate) ballots: Ballots,
}

/// An event that replaces or cancels a seat's pending recovery plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PlanChange {
    seat: SeatId,
    height: u64,
    at: u64,
    /// When the new plan applies, unix seconds. `None` for a cancellation.
    from: Option<u64>,
}

/// A proposal's past.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline {
    /// All but ballots, in order.
    pub steps: Vec<Step>,
    /// Each seat's ballots in order, by height and transaction. Use [`Group::ballot_transaction`](crate::Group::ballot_transaction)
    /// to find archived ones too.
    pub ballots: BTreeMap<SeatId, Vec<(u64, TxHash)>>,
    /// What its versions said, as far as the journal has seen them; by content hash.
    pub contents: BTreeMap<String, ContentView>,
}

/// Something that happened to a proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// One of [`Step::KINDS`].
    #[serde(deserialize_with = "step_kind")]
    pub kind: StepKind,
    /// When, unix seconds.
    pub at: u64,
    /// In which block, or the first that showed it.
    pub height: u64,
    /// In which transaction; none where it was read from the contract.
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
    /// The events that are steps.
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

    /// Whether it is the decision.
    pub fn decides(&self) -> bool {
        [names::CONSENSUS_REACHED, names::PROPOSAL_REJECTED].contains(&self.kind)
    }
}

/// Coins that came or went, as the bank tells it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Movement {
    /// When, unix seconds.
    pub at: u64,
    /// In which block.
    pub height: u64,
    /// In which transaction.
    pub tx: Option<TxHash>,
    /// Whether they came.
    pub is_incoming: bool,
    /// The payer or payee; empty where it is unexplained.
    pub other: String,
    /// How much.
    pub coin: Coin,
    /// The contract's event that says why, `transfer`, or [`Movement::UNEXPLAINED`].
    pub cause: String,
    /// The decision that paid.
    pub proposal: Option<ProposalId>,
    /// What the group held of that denomination afterwards; not known behind blocks that are missing.
    pub balance: Option<Uint256>,
}

impl Movement {
    /// The cause of one that is known only by the bank's balance. Its time is that at which it was noticed.
    pub const UNEXPLAINED: &str = "unexplained";
}

/// How the path of a difference about movements begins.
pub(crate) const MOVEMENTS: &str = "movements/";

impl History {
    /// Takes in the group's next event.
    pub fn apply(&mut self, event: &Event) {
        match event.name.as_str() {
            names::COINS_MOVED => self.coins_moved(event),
            names::COINS_UNEXPLAINED => self.unexplained(event),
            names::DIFFERENCE_FOUND if event.text("path").starts_with(MOVEMENTS) => {
                self.told.insert(event.text("path").to_owned());
            }
            "pay_out_announced" => self.pay_out_changes.extend(event.number::<u64>("from")),
            "recovery_plan_announced" => self.plan_changed(event, event.number("from")),
            "recovery_plan_kept" => self.plan_changed(event, None),
            "recovery_announced" if event.text("initiator") != Initiator::AllOthers.as_str() => {
                self.plan_changed(event, None);
            }
            names::BLOCKS_MISSING => self.missing_to = self.missing_to.max(event.number("to")),
            names::CHAIN_SET_BACK => self.set_back(event.number("to").unwrap_or_default()),
            _ => {
                if let Some(proposal) = event.proposal() {
                    Arc::make_mut(self.timelines.entry(proposal).or_default()).apply(event);
                }
            }
        }
    }

    /// What the movements add up to in a denomination, unless some may be missing.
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
            self.plan_changes.push(PlanChange {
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
            let balance = self
                .balance(&coin.denom)
                .and_then(|before| match is_incoming {
                    true => before.checked_add(coin.amount).ok(),
                    false => before.checked_sub(coin.amount).ok(),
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

    fn set_back(&mut self, to: u64) {
        Arc::make_mut(&mut self.movements).retain(|movement| movement.height <= to);
        self.plan_changes.retain(|change| change.height <= to);
        self.missing_to = self
            .missing_to
            .map(|missing| missing.min(to))
            .filter(|missing| *missing > 0);
        for transactions in self.transactions.values_mut() {
            transactions.set_back(to);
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
                let content = serde_json::from_str(event.text("content")).ok();
                self.contents.extend(
                    content.map(|content| (event.text("content_hash").to_owned(), content)),
                );
            }
            "attention_needed" if event.text("what") == "execution_failed" => {
                // the contract tells of an execution before it knows how that ends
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
        // a decision is read from its receipt, which may be after what followed from it
        let is_before =
            |other: &Step| !step.decides() || other.at < step.at || other.kind.ends_with("_opened");
        self.steps
            .insert(self.steps.partition_point(is_before), step);
    }
}
