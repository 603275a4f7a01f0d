//! Collects the money that the contract hasn't counted where it belongs.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_balance::{Fair, Item, period_of};
use folkmoot_journal::{Group, Model, Movement, RecordedEntry};

use super::origins::{Origin, OriginKind, Origins, first_decided_at};
use super::types::{DatedItem, FairPeriod, Outcome};
use crate::base::register::{Reference, Register};
use crate::books::bank_transfers::side::written_off;
use crate::books::bank_transfers::transfers::{Transfer, TransferKind, Transfers};
use crate::books::history::amounts::units;
use crate::books::history::key::{DISCARD, Key};
use crate::books::history::movements::{self, was_confirmed};
use crate::books::history::periods;
use crate::books::history::timeline::{Timeline, partners_of};
use crate::books::ledger::records::Payment;

pub(super) struct Fact {
    pub(super) item: Item,
    pub(super) recorded_at: u64,
    /// Whether release 0.1.2 left it in the period of its recording.
    pub(super) is_newly_dated: bool,
}

pub(super) struct Facts<'a> {
    pub(super) joint: &'a Group,
    pub(super) timeline: &'a Timeline<'a>,
    pub(super) transfers: &'a Transfers,
    pub(super) all: Vec<Fact>,
    pub(super) shown: Vec<DatedItem>,
    /// The joint costs that each holder's members have already approved in their own books.
    pub(super) in_own_books: BTreeMap<String, i64>,
    /// The heights of the holder's entries for costs of closed books.
    pub(super) late_cost_heights: Vec<u64>,
}

impl<'a> Facts<'a> {
    pub(super) fn read(
        chain: &Model,
        joint: &'a Group,
        timeline: &'a Timeline<'a>,
        register: &Register,
        transfers: &'a Transfers,
    ) -> Self {
        let mut facts = Self {
            joint,
            timeline,
            transfers,
            all: Vec::new(),
            shown: Vec::new(),
            in_own_books: BTreeMap::new(),
            late_cost_heights: Vec::new(),
        };
        let mut origins = Origins::new(chain, joint, register, timeline);
        // A group that carries on without partners has ordinary books from then on.
        let last = joint.history.settlements().periods.last();
        let end = last
            .filter(|_| joint.accounts().is_none())
            .map_or(u64::MAX, |settled| settled.height);
        for recorded in joint.history.entries() {
            if recorded.ended.is_none() || recorded.height >= end {
                continue;
            }
            let is_payment =
                Key::of_entry(&recorded.entry.reference, "", recorded.entry.amount.amount)
                    .is_some();
            if was_confirmed(joint, recorded) {
                facts.add_confirmed(recorded, origins.of(recorded));
            } else if !is_payment {
                facts.add_unconfirmed(recorded, origins.of(recorded));
            }
        }
        for movement in movements::since_height(joint, 0) {
            if movement.cause == Movement::SHARE_RETURNED
                && let Some(larger) = movement
                    .other
                    .split('/')
                    .next()
                    .and_then(|address| chain.group(address))
            {
                for origin in origins.of_refund(larger, movement.at, units(&movement.coin)) {
                    facts.add_counted(origin, movement.at, timeline.at(movement.at));
                }
            }
        }
        for (first, approval) in transfers.excesses() {
            facts.add_excess(chain, register, first, approval);
        }
        facts
    }

    pub(super) fn replay(&self, items: impl Iterator<Item = Item>) -> Fair {
        let heir = self
            .joint
            .accounts()
            .and_then(|accounts| accounts.heir.as_deref());
        Fair::replay(&self.timeline.periods, &items.collect::<Vec<_>>(), heir)
    }

    pub(super) fn fair(&self) -> Fair {
        self.replay(self.all.iter().map(|fact| fact.item.clone()))
    }

    pub(super) fn changed_periods(&self, fair: &Fair) -> Vec<FairPeriod> {
        let pairs = self.timeline.periods.iter().zip(&fair.periods);
        let changed = pairs.filter(|(held, fair)| held.period != **fair);
        changed
            .map(|(held, fair)| FairPeriod {
                booked: held.period.clone(),
                fair: fair.clone(),
            })
            .collect()
    }

    fn show(&mut self, origin: Origin, recorded_at: u64, period: usize, outcome: Outcome) {
        let periods = &self.timeline.periods[period..];
        let accounts = periods.iter().flat_map(|held| &held.period.accounts);
        let partners = accounts.filter(|account| !account.is_withheld);
        let readers: BTreeSet<_> = partners.map(|account| account.group.clone()).collect();
        self.shown.push(DatedItem {
            date: origin.date(),
            recorded_at,
            description: origin.description,
            amount: origin.amount,
            ratio: partners_of(&periods[0].period),
            readers: readers.into_iter().collect(),
            outcome,
        });
    }

    fn add_confirmed(&mut self, recorded: &RecordedEntry, origins: Vec<Origin>) {
        let counted_in = self.timeline.counted_in(recorded);
        for origin in origins {
            if origin.kind != OriginKind::Correction {
                self.add_counted(origin, recorded.at, counted_in);
                continue;
            }
            let mut all = movements::newest_first(self.joint);
            let found = all.find(|(_, movement)| movement.other == recorded.entry.reference);
            let holder = self
                .timeline
                .holder_of(found.map_or(usize::MAX, |(index, _)| index));
            self.all.push(Fact {
                item: Item::Correction {
                    amount: origin.amount,
                    counted_in,
                    holder: holder.to_owned(),
                },
                recorded_at: recorded.at,
                is_newly_dated: false,
            });
        }
    }

    fn add_counted(&mut self, origin: Origin, recorded_at: u64, counted_in: usize) {
        let belongs_to = period_of(&self.timeline.periods, origin.at, recorded_at, counted_in);
        if belongs_to < counted_in {
            self.all.push(Fact {
                item: Item::Late {
                    amount: origin.amount,
                    belongs_to,
                    counted_in,
                },
                recorded_at,
                is_newly_dated: origin.kind == OriginKind::NestedShare,
            });
            self.show(origin, recorded_at, belongs_to, Outcome::Late);
        }
    }

    /// The chain reports a confirmed cost of closed books as discarded, but only a real discard leaves a row.
    fn add_unconfirmed(&mut self, recorded: &RecordedEntry, mut origins: Vec<Origin>) {
        let joint = self.joint;
        origins.retain(|origin| origin.kind != OriginKind::Correction);
        let lapsed_in = periods::settled(joint)
            .position(|period| period.entries.contains(&recorded.entry.reference));
        let is_withdrawn = lapsed_in.is_none()
            && recorded
                .ended
                .is_some_and(|(seat, _)| seat == recorded.seat);
        if is_withdrawn || origins.is_empty() {
            return;
        }
        let seat = joint.state.seats.get(recorded.seat);
        let recorder = seat
            .map(|seat| seat.holder.keys().concat())
            .unwrap_or_default();
        let reason = self
            .reason_for_discard(recorded, &recorder)
            .filter(|_| lapsed_in.is_none());
        let is_in_last = self.timeline.periods[self.timeline.counted_in(recorded)].is_last();
        let closed_period =
            periods::of_late_cost(joint, recorded).or(lapsed_in.filter(|_| is_in_last));
        let is_holders_cost =
            recorded.entry.reversal && recorder == self.timeline.holder() && reason.is_none();
        let outcome = match closed_period {
            Some(_) if is_holders_cost => {
                self.late_cost_heights.push(recorded.height);
                Outcome::PaidAfterClosing { holder: recorder }
            }
            _ if lapsed_in.is_some() => Outcome::Lapsed,
            _ => Outcome::Discarded {
                reason: reason.unwrap_or_default(),
            },
        };
        for origin in origins {
            let belongs_to = self.timeline.period_of(origin.at, recorded);
            if let Outcome::PaidAfterClosing { holder } = &outcome {
                self.all.push(Fact {
                    item: Item::Uncounted {
                        amount: origin.amount,
                        belongs_to,
                        holder: holder.clone(),
                    },
                    recorded_at: recorded.at,
                    is_newly_dated: true,
                });
            }
            self.show(origin, recorded.at, belongs_to, outcome.clone());
        }
    }

    fn reason_for_discard(&self, recorded: &RecordedEntry, recorder: &str) -> Option<String> {
        let key = Key {
            payee: recorder,
            height: recorded.height,
            proposal: None,
            amount: recorded.entry.amount.amount,
            suffix: Some(DISCARD),
        };
        let rows = self.transfers.rows(&key.to_string()).iter();
        let discards = rows.filter(|row| row.kind == TransferKind::Discarded);
        Some(discards.max_by_key(|row| row.at)?.reference.clone())
    }

    /// Adds a cost that was approved only after its period: a higher invoice, or a payment that a restore had lost.
    /// `first` is the first row of the same payment.
    fn add_excess(
        &mut self,
        chain: &Model,
        register: &Register,
        first: &Transfer,
        approval: &Transfer,
    ) -> Option<()> {
        let joint = self.joint;
        // Refunding a partner twice is no cost of the venture.
        let key = Key::parse(&approval.key)
            .filter(|key| joint.state.seats.last_of(key.payee).is_none())?;
        let at = first_decided_at(joint, key.payee, key.height).unwrap_or(first.at);
        let request = Reference::from_address(key.payee)
            .and_then(|reference| register.record::<Payment>(reference));
        let description = request
            .map(|request| request.description)
            .unwrap_or_default();
        if let Some(amount) = written_off(joint, approval) {
            let approved_at = first_decided_at(joint, &approval.reference, 0)?;
            self.add_counted(
                Origin::new(at, amount, &description),
                approved_at,
                self.timeline.at(approved_at),
            );
            return Some(());
        }
        let amount = if approval.is_local() {
            written_off(chain.group(&approval.source)?, approval)?
        } else {
            approval.amount.clamp(-i64::MAX, 0)
        };
        joint.state.seats.last_of(&approval.source)?;
        let belongs_to = self.timeline.at(at);
        self.timeline.periods[belongs_to].period.ended_at?;
        let holder = approval.source.clone();
        let booked = self.in_own_books.entry(holder.clone()).or_default();
        *booked = booked.saturating_sub(amount);
        self.all.push(Fact {
            item: Item::Uncounted {
                amount,
                belongs_to,
                holder,
            },
            recorded_at: approval.at,
            is_newly_dated: false,
        });
        self.show(
            Origin::new(at, amount, &description),
            approval.at,
            belongs_to,
            Outcome::Late,
        );
        Some(())
    }
}
