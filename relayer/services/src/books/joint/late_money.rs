//! Works out who owes whom when money of a settled period was never counted, or was counted in a later one.
//!
//! Each partner should have gained what the money would have added to its part. Money that never counted is with the
//! account holder, and money that counted later went to the later partners. The differences become claims between them.

use cosmwasm_std::Coin;
use folkmoot_api::accounts::{Account, ENTRY_WAIT_SECONDS, Exit, Period};
use folkmoot_api::joint_books::split;
use folkmoot_journal::{Group, LateClaim, Model, RecordedEntry, SettledPeriod};
use folkmoot_rules::SeatId;

use super::late_entries::{Entries, MAX_DELAY, effect};
use super::late_gains::{Gain, LateGains};
use super::loss_limit::{LossLimit, add_difference, pair_off};
use super::periods;
use crate::base::context::Context;
use crate::books::common::amounts::{signed, total};
use crate::books::ledger::key::{CLAIM, Key};
use crate::books::ledger::movements::was_confirmed;
use crate::books::obligations::side::written_off;
use crate::books::obligations::transfers::{Transfer, Transfers};

/// The source of a claim that a settlement gives rise to.
const SETTLEMENT: &str = "settlement";

/// Whether a claim passes on late costs that exceed its creditor's refund.
pub(crate) fn is_for_deficit(claim: &LateClaim) -> bool {
    claim.suffix.contains(SETTLEMENT)
}

/// The suffix is `claim.DEBTOR.SOURCE.PERIOD`. It names the debtor by its seat, which is the same on every site.
pub(crate) fn key(claim: &LateClaim) -> String {
    let key = Key {
        payee: &claim.creditor,
        height: claim.height,
        proposal: None,
        amount: claim.amount.amount,
        suffix: Some(&claim.suffix),
    };
    key.to_string()
}

/// Whether a partner owes the claim or the refund with this key directly to another partner.
pub(crate) fn is_debtor(joint: &Group, key: &Key<'_>, partner: &str) -> bool {
    let seats = joint.state.seats.with_key(partner);
    let suffix = key.suffix.unwrap_or_default();
    let mut debts = joint.history.settlements().debts.iter();
    seats
        .iter()
        .any(|seat| suffix.starts_with(&format!("{CLAIM}.{}.", seat.seat.0)))
        || debts.any(|debt| {
            debt.debtor == partner
                && debt.creditor == key.payee
                && debt.height == key.height
                && debt.amount.amount == key.amount
        })
}

/// A former partner can't read later records, so the joint group's own site works the claims out for everybody.
pub(crate) async fn claims(
    cx: Context<'_>,
    joint: &Group,
    transfers: &Transfers,
) -> sqlx::Result<Vec<LateClaim>> {
    if let Some(remote) = joint.remote() {
        return Ok(remote.claims.clone());
    }
    let joint = cx.chain.group(joint.address()).unwrap_or(joint);
    if joint.history.settlements().periods.is_empty() {
        return Ok(Vec::new());
    }
    let register = cx.registers.load(cx.db, joint.address()).await?;
    let mut history = History {
        chain: cx.chain,
        joint,
        entries: Entries {
            chain: cx.chain,
            joint,
            register: &register,
        },
        transfers,
        gains: LateGains::default(),
        limit: LossLimit::default(),
        settlements_seen: 0,
    };
    Ok(transfers
        .claims
        .get(cx.chain, &register, || history.claims()))
}

/// The entry or the excess that claims arise from.
struct Source {
    id: String,
    amount: Coin,
    is_disputed: bool,
    at: u64,
    height: u64,
}

struct History<'a> {
    chain: &'a Model,
    joint: &'a Group,
    entries: Entries<'a>,
    transfers: &'a Transfers,
    gains: LateGains,
    limit: LossLimit<'a>,
    settlements_seen: usize,
}

impl<'a> History<'a> {
    fn claims(&mut self) -> Vec<LateClaim> {
        let entries = self.joint.history.entries();
        let mut repeats = Vec::new();
        let mut late = Vec::new();
        for (index, recorded) in entries.iter().enumerate() {
            if was_confirmed(self.joint, recorded) {
                late.extend((!repeats.contains(&index)).then_some((index, None)));
            } else if let Some(period) = self.disputed_in(recorded) {
                let repeat = (index + 1..entries.len()).find(|later| {
                    !repeats.contains(later) && self.entries.repeats(recorded, &entries[*later])
                });
                repeats.extend(repeat);
                late.push((index, Some((period, repeat))));
            }
        }
        late.sort_by_key(|(index, _)| entries[*index].ended.map(|(_, height)| height));
        let mut excesses = self.transfers.excesses().into_iter().peekable();
        let mut all = Vec::new();
        for (index, dispute) in late {
            while let Some((first, row)) = excesses.next_if(|(_, row)| row.at <= entries[index].at)
            {
                all.extend(self.settle_while(|settled| settled.at <= row.at));
                all.extend(self.approved_late(first, row).unwrap_or_default());
            }
            let ended = entries[index].ended.map(|(_, height)| height);
            all.extend(self.settle_while(|settled| Some(settled.height) <= ended));
            all.extend(match dispute {
                Some((period, repeat)) => self.disputed(index, period, repeat),
                None => self.counted_late(index),
            });
        }
        for (first, row) in excesses {
            all.extend(self.settle_while(|settled| settled.at <= row.at));
            all.extend(self.approved_late(first, row).unwrap_or_default());
        }
        all.extend(self.settle_while(|_| true));
        all
    }

    /// Takes the next settlements into account. A refund may be lower than the late costs that its partner has borne,
    /// and late income may pay for a bill that was larger than all refunds.
    fn settle_while(&mut self, is_due: impl Fn(&SettledPeriod) -> bool) -> Vec<LateClaim> {
        let mut all = Vec::new();
        while let Some(settled) = self.settled().get(self.settlements_seen)
            && is_due(settled)
        {
            let period = self.settlements_seen;
            self.settlements_seen += 1;
            self.limit.note_settlement(&settled.period);
            let Some(books) = self.joint.joint_books() else {
                continue;
            };
            let source = Source {
                id: SETTLEMENT.to_owned(),
                amount: books.coin(settled.period.total.u128()),
                is_disputed: false,
                at: settled.at,
                height: settled.height,
            };
            let uncovered = self.gains.take_uncovered(self.settled(), period);
            let fair = match uncovered {
                0 => Vec::new(),
                cost => self.gains.add(self.settled(), period, cost),
            };
            all.extend(self.between(&source, period, &fair, &self.with_holder(period, uncovered)));
        }
        all
    }

    fn group_in(&self, seat: SeatId) -> String {
        let seat = self.joint.state.seats.get(seat);
        seat.map(|seat| seat.holder.keys().concat())
            .unwrap_or_default()
    }

    /// Notes money that moved in a partner's bank account without counting in the joint books.
    fn note_uncounted(&mut self, gains: &[Gain]) {
        for &(seat, amount) in gains {
            self.limit.note_gain(&self.group_in(seat), amount);
        }
    }

    /// `repeat` is the position of a later entry that has counted the same money.
    fn disputed(&mut self, index: usize, period: usize, repeat: Option<usize>) -> Vec<LateClaim> {
        let entries = self.joint.history.entries();
        // The partners corrected it together, in time for the settlement.
        if repeat.is_some_and(|repeat| self.period_at(entries[repeat].at) == Some(period)) {
            return Vec::new();
        }
        let amount = effect(&entries[index]);
        let fair = self.gains.add(self.settled(), period, amount);
        let held = self.with_holder(period, amount);
        self.note_uncounted(&held);
        let without_dispute = self.limit.clone();
        let mut all = self.between(&self.source(index), period, &fair, &held);
        let Some(repeat) = repeat else {
            all.extend(self.holders_cost(index, period));
            return all;
        };
        // Only the amount that the second entry lacks is still in dispute.
        let corrected = effect(&entries[repeat]);
        let mut counted = self.counted(entries[repeat].at, corrected);
        counted.extend(self.with_holder(period, amount - corrected));
        let now_counted = self.with_holder(period, -corrected);
        if all
            .iter()
            .all(|claim| self.transfers.rows(&key(claim)).is_empty())
        {
            self.limit = without_dispute;
            self.note_uncounted(&now_counted);
            return self.between(&self.source(repeat), period, &fair, &counted);
        }
        self.note_uncounted(&now_counted);
        // Once a treasurer has acted on the dispute it stands, and the holder claims back what the others now gain.
        all.extend(self.between(&self.source(repeat), period, &held, &counted));
        all
    }

    fn settled(&self) -> &'a [SettledPeriod] {
        &self.joint.history.settlements().periods
    }

    /// Returns the position of the settled period that was open at a Unix time.
    fn period_at(&self, at: u64) -> Option<usize> {
        let founders = &self.settled().first()?.period;
        // While the founders approve their first shares, periods end although the partners stay the same.
        let is_founding = |period: &Period| {
            period.accounts.iter().all(Account::stays)
                && period.accounts.iter().any(|account| {
                    account.awaits_first_share && founders.partner(&account.group).is_some()
                })
        };
        periods::settled(self.joint)
            .position(|period| period.ended_at >= Some(at) && !is_founding(period))
    }

    /// Returns the period of an entry that ran out of time, or that another partner discarded after the period's end.
    fn disputed_in(&self, recorded: &RecordedEntry) -> Option<usize> {
        let reference = &recorded.entry.reference;
        // Another group's payment stays a debt of its own.
        let (seat, height) = recorded
            .ended
            .filter(|_| Key::of_entry(reference, "", recorded.entry.amount.amount).is_none())?;
        let dropped =
            periods::settled(self.joint).position(|period| period.entries.contains(reference));
        let ends = &self.joint.history.settlements().ended_heights;
        let is_contested = |period: &usize| {
            let holder = self.holder(*period).map(|holder| holder.seat);
            // The holder can't claim back a cost that it has denied paying.
            let is_denied = recorded.entry.reversal && holder == Some(seat);
            seat != recorded.seat
                && !is_denied
                && (ends.get(*period).is_none_or(|end| *end <= height)
                    || self.is_leavers_income(recorded, *period))
        };
        if let Some(last) = periods::of_late_cost(self.joint, recorded) {
            let stands = dropped.is_some() || seat != recorded.seat;
            return self
                .holders_account(recorded, last)
                .and(stands.then_some(last));
        }
        dropped.or_else(|| self.period_at(recorded.at).filter(is_contested))
    }

    /// Returns the account of a period's account holder, if that partner recorded the entry.
    fn holders_account(&self, recorded: &RecordedEntry, period: usize) -> Option<&Account> {
        self.holder(period)
            .filter(|holder| holder.seat == recorded.seat)
    }

    fn holder(&self, period: usize) -> Option<&Account> {
        let settled = &self.settled()[period];
        settled.period.partner(&settled.account_holder)
    }

    /// A cost that never counted has left the holder's bank account all the same, so its own books must take it.
    fn holders_cost(&self, index: usize, period: usize) -> Option<LateClaim> {
        let recorded = &self.joint.history.entries()[index];
        let holder = self.holders_account(recorded, period)?;
        recorded.entry.reversal.then(|| LateClaim {
            debtor: holder.group.clone(),
            creditor: holder.group.clone(),
            amount: recorded.entry.amount.clone(),
            whole: recorded.entry.amount.clone(),
            is_disputed: true,
            at: recorded.at,
            height: recorded.height,
            suffix: format!("{CLAIM}.{}.{index}.{period}", holder.seat.0),
        })
    }

    /// Whether a partner recorded this income shortly before it left. A discard may then have come too late to answer.
    fn is_leavers_income(&self, recorded: &RecordedEntry, period: usize) -> bool {
        let period = &self.settled()[period].period;
        let mut accounts = period.accounts.iter();
        !recorded.entry.reversal
            && period.ended_at <= Some(recorded.at.saturating_add(ENTRY_WAIT_SECONDS))
            && accounts.any(|account| {
                account.seat == recorded.seat
                    && matches!(account.exit, Some(Exit::Left | Exit::Removed))
            })
    }

    fn source(&self, index: usize) -> Source {
        let recorded = &self.joint.history.entries()[index];
        Source {
            id: index.to_string(),
            amount: recorded.entry.amount.clone(),
            is_disputed: !was_confirmed(self.joint, recorded)
                && periods::of_late_cost(self.joint, recorded).is_none(),
            at: recorded.at,
            height: recorded.height,
        }
    }

    /// Shares a cost that was approved only after its period: a higher invoice, or a payment that a restore had lost.
    /// `first` is the first row of the same payment.
    fn approved_late(&mut self, first: &Transfer, approval: &Transfer) -> Option<Vec<LateClaim>> {
        let joint = self.joint;
        // Refunding a partner twice is no cost of the venture.
        let key = Key::parse(&approval.key)
            .filter(|key| joint.state.seats.last_of(key.payee).is_none())?;
        let period = self.period_at(
            self.entries
                .decided_at(key.payee, key.height)
                .unwrap_or(first.at),
        )?;
        let (amount, actual) = match written_off(joint, approval) {
            Some(amount) => {
                let at = self
                    .entries
                    .decided_at(&approval.reference, 0)
                    .filter(|at| self.period_at(*at) != Some(period))?;
                (amount, self.counted(at, amount))
            }
            None => {
                let amount = match approval.is_local() {
                    true => written_off(self.chain.group(&approval.source)?, approval)?,
                    false => approval.amount.clamp(-i64::MAX, 0),
                };
                let bearer = joint.state.seats.last_of(&approval.source)?;
                let borne = vec![(bearer.seat, amount)];
                self.note_uncounted(&borne);
                (amount, borne)
            }
        };
        let source = Source {
            id: format!("excess{}", approval.number),
            amount: joint.joint_books()?.coin(amount.unsigned_abs().into()),
            is_disputed: false,
            at: approval.at,
            height: key.height,
        };
        let fair = self.gains.add(self.settled(), period, amount);
        Some(self.between(&source, period, &fair, &actual))
    }

    fn counted_late(&mut self, index: usize) -> Vec<LateClaim> {
        let recorded = &self.joint.history.entries()[index];
        let mut all = Vec::new();
        for (period, settled) in self.settled().iter().enumerate() {
            let end = settled.period.ended_at.unwrap_or(settled.at);
            // Closed books share late income by themselves.
            if recorded.at <= end
                || recorded.at > MAX_DELAY.after(end)
                || !settled.period.accounts.iter().any(Account::stays)
            {
                continue;
            }
            let origins = self
                .entries
                .origins(recorded)
                .unwrap_or_default()
                .into_iter();
            let own = origins.filter(|(at, _)| self.period_at(*at) == Some(period));
            let amount = total(own.map(|(_, amount)| amount));
            if amount == 0 {
                continue;
            }
            let fair = self.gains.add(self.settled(), period, amount);
            all.extend(self.between(
                &self.source(index),
                period,
                &fair,
                &self.counted(recorded.at, amount),
            ));
        }
        all
    }

    fn with_holder(&self, period: usize, amount: i64) -> Vec<Gain> {
        Vec::from_iter(self.holder(period).map(|holder| (holder.seat, amount)))
    }

    /// Divides an amount by the ratio of the period that was open at a Unix time.
    fn counted(&self, at: u64, amount: i64) -> Vec<Gain> {
        let mut all = periods::settled(self.joint).chain(periods::live(self.joint));
        let period = all.find(|period| period.ended_at.is_none_or(|end| end >= at));
        let accounts = period.into_iter().flat_map(|period| &period.accounts);
        let partners = Vec::from_iter(accounts.filter(|account| !account.is_withheld));
        let weights = Vec::from_iter(partners.iter().map(|account| account.weight.u128()));
        let pieces = split(amount.unsigned_abs().into(), &weights);
        partners
            .iter()
            .zip(pieces)
            .map(|(account, piece)| (account.seat, amount.signum() * signed(piece.into())))
            .collect()
    }

    /// Returns the claims that turn the `actual` gains into the `fair` ones.
    fn between(
        &mut self,
        source: &Source,
        period: usize,
        fair: &[Gain],
        actual: &[Gain],
    ) -> Vec<LateClaim> {
        let mut unlimited = Vec::new();
        for &(seat, gain) in fair {
            add_difference(&mut unlimited, seat, &self.group_in(seat), gain);
        }
        for &(seat, gain) in actual {
            add_difference(&mut unlimited, seat, &self.group_in(seat), -gain);
        }
        // The gains needn't add up, because reserves and uncovered costs belong to no partner.
        let mut differences = Vec::new();
        for (debtor, creditor, amount) in pair_off(&unlimited) {
            add_difference(&mut differences, debtor.seat, &debtor.group, -amount);
            add_difference(&mut differences, creditor.seat, &creditor.group, amount);
        }
        self.limit.apply(&mut differences);
        let mut all = Vec::new();
        for (debtor, creditor, amount) in pair_off(&differences) {
            self.limit.note_gain(&debtor.group, -amount);
            self.limit.note_gain(&creditor.group, amount);
            // A single cent comes from rounding.
            all.extend((amount > 1).then(|| LateClaim {
                debtor: debtor.group.clone(),
                creditor: creditor.group.clone(),
                amount: Coin::new(amount.unsigned_abs(), &source.amount.denom),
                whole: source.amount.clone(),
                is_disputed: source.is_disputed,
                at: source.at,
                height: source.height,
                suffix: format!("{CLAIM}.{}.{}.{period}", debtor.seat.0, source.id),
            }));
        }
        all
    }
}
