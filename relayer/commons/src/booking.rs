//! Bookings: the use of a resource for a period.

use std::collections::BTreeSet;

use chrono::TimeDelta;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::schedule::{MAX_DAYS_AHEAD, time_in};
use crate::state::unknown;
use crate::step::{Mode, Step, distinct};
use crate::{Access, CostModel, Fact, Money, Period, Refusal, Resource, Rule, Status, ensure};

/// How long a period is held while confirmations are outstanding.
const HOLD: TimeDelta = TimeDelta::hours(24);
/// How long after a booking's end its hand-over can still be confirmed.
const GRACE: TimeDelta = TimeDelta::days(30);
/// How long before a booking's start its hand-over can be confirmed.
const EARLY: TimeDelta = TimeDelta::hours(24);

/// A member's request to book a resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BookingRequest {
    /// The resource to book.
    pub resource_id: Uuid,
    /// When the resource is wanted.
    pub period: Period,
    /// What the resource will be used for.
    #[serde(default)]
    pub purpose: String,
    /// The cooperatives that share the cost, each of which must confirm. If empty, the member's cooperative pays.
    #[serde(default)]
    pub shares: Vec<Share>,
    /// The member's declaration that they meet the resource's requirements.
    #[serde(default)]
    pub meets_requirements: bool,
    /// Only hold the period. The booker confirms it later.
    #[serde(default)]
    pub hold: bool,
    /// The exchange that allows the booking and pays for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_id: Option<Uuid>,
    /// Shared by all bookings of a recurring series.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series_id: Option<Uuid>,
}

/// A cooperative's share of a cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Share {
    /// The cooperative that pays this share.
    pub cooperative: Uuid,
    /// The size of the share, relative to the other weights.
    pub weight: u32,
}

impl Share {
    pub(crate) fn check(step: &Step<'_>, shares: &[Self]) -> Result<(), Refusal> {
        ensure!(
            !shares.is_empty() && shares.iter().all(|share| share.weight > 0),
            Invalid,
            "shares needs at least one entry, each with a weight of 1 or more"
        );
        let mut named = BTreeSet::new();
        for Self { cooperative, .. } in shares {
            ensure!(
                named.insert(cooperative),
                Invalid,
                "shares names {} twice",
                step.name_of(*cooperative)
            );
        }
        Ok(())
    }

    /// Splits a cost by weight, and returns each cooperative's amount.
    pub fn of(cost: Money, shares: &[Self]) -> Vec<(Uuid, Money)> {
        let weights: Vec<u32> = shares.iter().map(|share| share.weight).collect();
        shares
            .iter()
            .map(|share| share.cooperative)
            .zip(cost.split(&weights))
            .collect()
    }
}

/// The condition in which a resource was returned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Return {
    /// The cost of any damage, up to the deposit. Both sides must report the same amount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<Money>,
}

/// The use of a resource for a period.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Booking {
    /// The original request, with its default share filled in.
    pub request: BookingRequest,
    /// The resource's terms when the booking was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost_model: Option<CostModel>,
    /// The cooperatives that must confirm, apart from the booker.
    pub confirmers: Vec<Uuid>,
    /// The damage most recently reported on return.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<Money>,
}

impl BookingRequest {
    fn check(&self, step: &Step<'_>, resource: &Resource) -> Result<(), Refusal> {
        let (name, period, zone) = (&resource.name, self.period, resource.zone());
        ensure!(
            !period.is_too_far_ahead(step.now),
            Invalid,
            "the period {} is more than {MAX_DAYS_AHEAD} days ahead",
            period.in_zone(zone)
        );
        ensure!(
            !period.is_past(step.now),
            Invalid,
            "the period {} is past, it is {}",
            period.in_zone(zone),
            time_in(zone, step.now)
        );
        // Only the owner's server checks opening hours, because earlier releases interpret some rules differently.
        if step.mode == Mode::Command && !step.state.is_open(self.resource_id, period) {
            let next = step.state.next_opening(self.resource_id, period);
            return Err(closed(resource, period, next));
        }
        ensure!(
            self.meets_requirements || resource.requirements.is_empty(),
            Invalid,
            "say that you meet what {name} requires: {}",
            resource.requirements.join("; ")
        );
        Ok(())
    }
}

/// Builds the error for a period outside the opening hours. It names the current or next opening.
fn closed(resource: &Resource, period: Period, next: Option<Period>) -> Refusal {
    let (name, zone) = (&resource.name, resource.zone());
    let asked = period.in_zone(zone);
    Rule::Closed.because(match next.map(|open| open.in_zone(zone)) {
        Some(open) => format!("{name} is not offered all the time {asked}; it is open {open}"),
        None => format!("{name} is not offered all the time {asked}"),
    })
}

impl Booking {
    pub(crate) fn open(step: &mut Step<'_>, request: &BookingRequest) -> Result<Self, Refusal> {
        let (booker, mut request) = (step.side(), request.clone());
        let (offer, resource) = step.state.resource(request.resource_id, booker)?;
        let period = request.period.check_in(resource.zone())?;
        let (name, owner) = (&resource.name, offer.home);
        request.check(step, resource)?;
        if request.shares.is_empty() {
            request.shares.push(Share {
                cooperative: booker,
                weight: 1,
            });
        }
        Share::check(step, &request.shares)?;
        let sharers = request.shares.iter().map(|share| share.cooperative);
        step.titled("name", name)?;
        step.between(owner, sharers.clone().chain([booker]))?;
        let is_shared = step.head.participants.len() > 1;
        ensure!(
            offer.public || !is_shared,
            Invalid,
            "{name} is internal, so no other cooperative can share its cost"
        );
        let asked = (resource.access_model == Access::OnRequest).then_some(owner);
        let confirmers = distinct(sharers.chain(asked).filter(|one| *one != booker));
        let mut booking = Self {
            request,
            cost_model: resource.cost_model,
            confirmers,
            damage: None,
        };
        match booking.request.exchange_id {
            Some(exchange) => booking.under_exchange(step, exchange)?,
            None => {
                ensure!(
                    resource.access_model != Access::ByExchange || booker == owner,
                    Unproven,
                    "{name} is booked only under an exchange; propose one"
                );
                let zone = step.zone_of(offer.id);
                step.head.amount = booking
                    .cost_model
                    .map(|cost| cost.price_in(zone, period).check_size("the price"))
                    .transpose()?;
                booking.under_mandate(step, step.head.amount)?;
            }
        }
        if matches!(step.command.fact, Fact::BookingQueued(_)) {
            step.becomes(Status::Waiting);
            step.head.lapses_at = Some(period.start);
        } else {
            booking.hold(step, booking.request.hold)?;
        }
        Ok(booking)
    }

    fn under_mandate(&self, step: &mut Step<'_>, price: Option<Money>) -> Result<(), Refusal> {
        let (most, owner) = (self.charges(step, price, self.deposit()), step.head.home);
        step.under_mandate(|id| {
            most.iter()
                .find(|(payer, _)| *payer == id && id != owner)
                .map(|(_, most)| *most)
        })
    }

    /// A series is a single commitment, so a mandate limits the total price of all its dates.
    pub(crate) fn check_series(&self, mut step: Step<'_>) -> Result<(), Refusal> {
        let Some((own, series)) = step.head.amount.zip(self.request.series_id) else {
            return Ok(());
        };
        let others = step.state.series(self.request.resource_id, series);
        let others = others.filter(|head| head.initiator == step.head.initiator);
        let cents = others
            .filter_map(|head| head.amount)
            .fold(own.cents, |sum, one| sum.saturating_add(one.cents));
        let whole = own.currency.cents(cents).check_size("the price")?;
        // Later dates aren't known here, so the sum covers only part of the series.
        self.under_mandate(&mut step, Some(whole))
            .map_err(|Refusal { rule, detail }| {
                rule.because(format!(
                    "the series exceeds a mandate at its date {}; counted up to there, {detail}",
                    self.local_period(&step)
                ))
            })
    }

    fn under_exchange(&mut self, step: &mut Step<'_>, id: Uuid) -> Result<(), Refusal> {
        let found = step
            .state
            .get(id)
            .filter(|one| one.head.participants.contains(&step.side()));
        let (head, exchange) = found
            .and_then(|one| Some((&one.head, one.exchange()?)))
            .ok_or_else(|| unknown("exchange", id))?;
        let BookingRequest {
            resource_id,
            period,
            ..
        } = self.request;
        ensure!(
            head.status == Status::Approved,
            Unproven,
            "exchange {id} is {}, and must be approved",
            head.status
        );
        ensure!(
            exchange.proposal.resource_id == resource_id
                && head.participants == step.head.participants,
            Unproven,
            "exchange {id} is about another resource or between other cooperatives"
        );
        ensure!(
            exchange
                .proposal
                .requested_period
                .is_none_or(|days| days.covers(step.zone_of(resource_id), period)),
            Unproven,
            "exchange {id} does not cover the time {}",
            self.local_period(step)
        );
        if let Some(cost) = &mut self.cost_model {
            cost.deposit = exchange.deposit;
        }
        step.head.proofs.clone_from(&head.proofs);
        Ok(())
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        match (&step.command.fact, step.head.status) {
            (Fact::BookingOffered(_), Status::Waiting) => self.hold(step, true)?,
            (Fact::BookingConfirmed(_), Status::Held) => {
                step.state
                    .resource(self.request.resource_id, step.head.home)?;
                if step.confirm()? {
                    self.confirmed(step);
                }
            }
            (Fact::BookingHandedOver(_), Status::Confirmed) => self.hand_over(step)?,
            (Fact::BookingReturned(Return { damage }), Status::InUse) => {
                self.take_back(step, *damage)?
            }
            (Fact::BookingCancelled(_), Status::Waiting | Status::Held) => {
                step.becomes(Status::Cancelled)
            }
            (Fact::BookingCancelled(_), Status::Confirmed) => self.cancel(step)?,
            (Fact::Lapsed(_), _) => step.becomes(Status::Lapsed),
            (Fact::PaymentMade(_), Status::Cancelled) => step.pay().map(drop)?,
            (Fact::PaymentMade(_), Status::Executed) => {
                if step.pay()? {
                    step.becomes(Status::Settled);
                }
            }
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }

    fn hold(&self, step: &mut Step<'_>, booker_confirms: bool) -> Result<(), Refusal> {
        let BookingRequest {
            resource_id,
            period,
            ..
        } = self.request;
        if let Some(booked) = step
            .state
            .booked(resource_id)
            .find(|booked| booked.overlaps(period))
        {
            return Err(Rule::Taken.because(format!(
                "{} is booked {}; choose another time, or join the waiting list",
                step.head.title,
                booked.in_zone(step.zone_of(resource_id))
            )));
        }
        let booker = booker_confirms.then_some(step.head.initiator.cooperative);
        step.becomes(Status::Held);
        step.head.awaiting = distinct(self.confirmers.iter().copied().chain(booker));
        step.head.lapses_at = Some(period.end.min(step.now + HOLD));
        if step.head.awaiting.is_empty() {
            self.confirmed(step);
        }
        Ok(())
    }

    fn confirmed(&self, step: &mut Step<'_>) {
        step.becomes(Status::Confirmed);
        step.head.awaiting = sides(step);
        step.head.lapses_at = Some(self.request.period.end + GRACE);
    }

    fn hand_over(&self, step: &mut Step<'_>) -> Result<(), Refusal> {
        let period = self.request.period;
        // The owner's confirmation alone must not shorten the free cancellation period.
        let is_alone = step.side() == step.head.home && step.head.awaiting.len() > 1;
        let rule = self
            .cost_model
            .and_then(|cost| cost.cancellation)
            .filter(|_| is_alone);
        let early = rule.map_or(EARLY, |rule| {
            EARLY.min(TimeDelta::hours(rule.notice_hours.into()))
        });
        ensure!(
            period.start - step.now <= early,
            OutOfTurn,
            "{} is booked {}, and is handed over at most {} hours before",
            step.head.title,
            self.local_period(step),
            early.num_hours()
        );
        if step.confirm()? {
            step.becomes(Status::InUse);
            step.head.awaiting = sides(step);
        } else if step.side() == step.head.home {
            // A booker who has the resource must not avoid paying by never confirming.
            step.head.lapses_at = None;
        }
        Ok(())
    }

    /// Charges the late cancellation fee if it applies. There is none when the owner cancels, except for a no-show, or
    /// when the period is no longer offered.
    fn cancel(&self, step: &mut Step<'_>) -> Result<(), Refusal> {
        step.by(&sides(step))?;
        let owner = step.head.home;
        ensure!(
            step.side() == owner || step.head.awaiting.contains(&owner),
            OutOfTurn,
            "{} says that it has handed {} over; confirm that, or raise a dispute",
            step.name_of(owner),
            step.head.title
        );
        let Period { start, end } = self.request.period;
        let is_the_bookers_doing =
            step.side() == step.head.initiator.cooperative || step.now >= end;
        let is_offered = step.mode == Mode::ReplayOld
            || (step.state).is_open(self.request.resource_id, self.request.period);
        let rule = self.cost_model.and_then(|cost| cost.cancellation);
        let rule = rule.filter(|_| is_offered);
        let rule = rule.filter(|rule| {
            is_the_bookers_doing && step.now > start - TimeDelta::hours(rule.notice_hours.into())
        });
        step.head.amount = step.head.amount.zip(rule).map(|(price, rule)| {
            price
                .currency
                .cents(price.cents * i64::from(rule.fee_percent) / 100)
        });
        step.becomes(Status::Cancelled);
        step.charge(step.head.home, self.charges(step, step.head.amount, None));
        Ok(())
    }

    fn take_back(&mut self, step: &mut Step<'_>, damage: Option<Money>) -> Result<(), Refusal> {
        let damage = damage.filter(|damage| damage.cents != 0);
        if let Some(damage) = damage {
            damage.check("damage", step.currency_of(step.head.home)?)?;
            let deposit = self.deposit().unwrap_or(damage.currency.cents(0));
            ensure!(
                damage.cents <= deposit.cents,
                Invalid,
                "damage is {damage}, and the deposit {deposit}; raise a dispute for more"
            );
        }
        if damage != self.damage {
            // The other side confirmed a different amount, so it must confirm again.
            step.head.awaiting = sides(step);
            self.damage = damage;
        }
        if step.confirm()? {
            let is_owed = step.charge(step.head.home, self.charges(step, step.head.amount, damage));
            step.head.status = if is_owed {
                Status::Executed
            } else {
                Status::Settled
            };
        }
        Ok(())
    }

    fn local_period(&self, step: &Step<'_>) -> String {
        (self.request.period).in_zone(step.zone_of(self.request.resource_id))
    }

    /// Returns the most that can be charged for damage.
    pub fn deposit(&self) -> Option<Money> {
        self.cost_model?.deposit
    }

    /// Splits the price by shares. The booker alone pays for damage.
    fn charges(
        &self,
        step: &Step<'_>,
        price: Option<Money>,
        damage: Option<Money>,
    ) -> Vec<(Uuid, Money)> {
        let booker = step.head.initiator.cooperative;
        let mut charges = price
            .map(|price| Share::of(price, &self.request.shares))
            .unwrap_or_default();
        match (
            damage,
            charges.iter_mut().find(|(payer, _)| *payer == booker),
        ) {
            (Some(damage), Some((_, share))) => share.cents += damage.cents,
            (Some(damage), None) => charges.push((booker, damage)),
            (None, _) => {}
        }
        charges
    }
}

fn sides(step: &Step<'_>) -> Vec<Uuid> {
    distinct([step.head.home, step.head.initiator.cooperative])
}
