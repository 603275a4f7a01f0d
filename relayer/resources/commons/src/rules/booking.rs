//! The life cycle of a booking: hold, confirmation, hand-over, return and cancellation.
//!
//! The checks for conflicts with other bookings are in `overlap`.

use chrono::{DateTime, TimeDelta, Utc};
use folkmoot_detail::{Detail, detail};
use uuid::Uuid;

use super::context::{Context, Mode, distinct};
use super::overlap;
use crate::schedule::{MAX_DAYS_AHEAD, time_in};
use crate::{
    Access, Booking, BookingRequest, Fact, Money, Period, Refusal, Resource, Return, Rule, Share,
    Status, ensure,
};

/// How long a period is held while confirmations are outstanding.
const HOLD_DURATION: TimeDelta = TimeDelta::hours(24);

/// How long after a booking's end its hand-over can still be confirmed.
const HAND_OVER_GRACE: TimeDelta = TimeDelta::days(30);

/// How long before a booking's start its hand-over can be confirmed.
const HAND_OVER_LEAD: TimeDelta = TimeDelta::hours(24);

impl BookingRequest {
    fn check(&self, ctx: &Context<'_>, resource: &Resource) -> Result<(), Refusal> {
        let (name, period, zone) = (&resource.name, self.period, resource.zone());
        ensure!(
            !period.is_too_far_ahead(ctx.now),
            Invalid,
            "period-too-far-ahead",
            period = period.in_zone(zone),
            max_days_ahead = MAX_DAYS_AHEAD
        );
        ensure!(
            !period.is_past(ctx.now),
            Invalid,
            "period-past",
            period = period.in_zone(zone),
            now = time_in(zone, ctx.now)
        );
        // Only the owner's server checks opening hours, because earlier releases interpret some rules differently.
        if ctx.mode == Mode::Command && !ctx.state.is_open(self.resource_id, period) {
            let next = ctx.state.next_opening(self.resource_id, period);
            return Err(closed_error(resource, period, next));
        }
        ensure!(
            self.meets_requirements || resource.requirements.is_empty(),
            Invalid,
            "requirements-unconfirmed",
            name,
            requirements = resource.requirements.join("; ")
        );
        Ok(())
    }
}

/// Builds the error for a period outside the opening hours. It names the current or next opening.
fn closed_error(resource: &Resource, period: Period, next: Option<Period>) -> Refusal {
    let (name, zone) = (&resource.name, resource.zone());
    let asked = period.in_zone(zone);
    Rule::Closed.because(match next.map(|open| open.in_zone(zone)) {
        Some(open) => {
            detail!("closed-but-open-at", name, period = asked, open)
        }
        None => detail!("closed-in-period", name, period = asked),
    })
}

impl Booking {
    pub(crate) fn create(ctx: &mut Context<'_>, request: &BookingRequest) -> Result<Self, Refusal> {
        let (booker, mut request) = (ctx.acting_cooperative(), request.clone());
        let (offer, resource) = ctx.state.resource(request.resource_id, booker)?;
        let period = request.period.check_in(resource.zone())?;
        let (name, owner) = (&resource.name, offer.home);
        request.check(ctx, resource)?;
        if request.shares.is_empty() {
            request.shares.push(Share {
                cooperative: booker,
                weight: 1,
            });
        }
        Share::check(ctx, &request.shares)?;
        let sharers = request.shares.iter().map(|share| share.cooperative);
        ctx.set_title("name", name)?;
        ctx.set_participants(owner, sharers.clone().chain([booker]))?;
        let is_shared = ctx.head.participants.len() > 1;
        ensure!(
            offer.public || !is_shared,
            Invalid,
            "internal-cost-shared",
            name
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
            Some(exchange) => booking.apply_exchange(ctx, exchange)?,
            None => {
                ensure!(
                    resource.access_model != Access::ByExchange || booker == owner,
                    Unproven,
                    "exchange-needed",
                    name
                );
                let zone = ctx.zone_of(offer.id);
                ctx.head.amount = booking
                    .cost_model
                    .map(|cost| cost.price_in(zone, period).check_size("the price"))
                    .transpose()?;
                booking.apply_mandates(ctx, ctx.head.amount)?;
            }
        }
        if matches!(ctx.command.fact, Fact::BookingQueued(_)) {
            ctx.transition_to(Status::Waiting);
            ctx.head.lapses_at = Some(period.start);
        } else {
            booking.hold(ctx, booking.request.hold)?;
        }
        Ok(booking)
    }

    fn apply_mandates(&self, ctx: &mut Context<'_>, price: Option<Money>) -> Result<(), Refusal> {
        let most = self.charges(ctx.head.initiator.cooperative, price, self.deposit());
        let owner = ctx.head.home;
        ctx.apply_mandates(|id| {
            most.iter()
                .find(|(payer, _)| *payer == id && id != owner)
                .map(|(_, most)| *most)
        })
    }

    /// A series is a single commitment, so a mandate limits the total price of all its dates.
    pub(crate) fn check_series(&self, mut ctx: Context<'_>) -> Result<(), Refusal> {
        let Some((own, series)) = ctx.head.amount.zip(self.request.series_id) else {
            return Ok(());
        };
        let others = ctx.state.series(self.request.resource_id, series);
        let others = others.filter(|head| head.initiator == ctx.head.initiator);
        let cents = others
            .filter_map(|head| head.amount)
            .fold(own.cents, |sum, one| sum.saturating_add(one.cents));
        let whole = own.currency.cents(cents).check_size("the price")?;
        // Later dates aren't known here, so the sum covers only part of the series.
        self.apply_mandates(&mut ctx, Some(whole))
            .map_err(|Refusal { rule, detail }| {
                rule.because(detail!(
                    "series-exceeds-mandate",
                    period = self.local_period(&ctx),
                    reason = detail
                ))
            })
    }

    fn apply_exchange(&mut self, ctx: &mut Context<'_>, id: Uuid) -> Result<(), Refusal> {
        let found = ctx
            .state
            .get(id)
            .filter(|one| one.head.participants.contains(&ctx.acting_cooperative()));
        let (head, exchange) = found
            .and_then(|one| Some((&one.head, one.exchange()?)))
            .ok_or_else(|| Rule::Unknown.because(detail!("no-exchange", id)))?;
        let BookingRequest {
            resource_id,
            period,
            ..
        } = self.request;
        ensure!(
            head.status == Status::Approved,
            Unproven,
            "exchange-not-approved",
            id,
            status = head.status
        );
        ensure!(
            exchange.proposal.resource_id == resource_id
                && head.participants == ctx.head.participants,
            Unproven,
            "exchange-differs",
            id
        );
        ensure!(
            exchange
                .proposal
                .requested_period
                .is_none_or(|days| days.covers(ctx.zone_of(resource_id), period)),
            Unproven,
            "exchange-misses-period",
            id,
            period = self.local_period(ctx)
        );
        if let Some(cost) = &mut self.cost_model {
            cost.deposit = exchange.deposit;
        }
        ctx.head.proofs.clone_from(&head.proofs);
        Ok(())
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        match (&ctx.command.fact, ctx.head.status) {
            (Fact::BookingOffered(_), Status::Waiting) => self.hold(ctx, true)?,
            (Fact::BookingConfirmed(_), Status::Held) => {
                ctx.state
                    .resource(self.request.resource_id, ctx.head.home)?;
                if ctx.confirm()? {
                    self.mark_confirmed(ctx);
                }
            }
            (Fact::BookingHandedOver(_), Status::Confirmed) => self.hand_over(ctx)?,
            (Fact::BookingReturned(Return { damage }), Status::InUse) => {
                self.confirm_return(ctx, *damage)?
            }
            (Fact::BookingCancelled(_), Status::Waiting | Status::Held) => {
                ctx.transition_to(Status::Cancelled)
            }
            (Fact::BookingCancelled(_), Status::Confirmed) => self.cancel(ctx)?,
            (Fact::Lapsed(_), _) => ctx.transition_to(Status::Lapsed),
            (Fact::PaymentMade(_), Status::Cancelled) => ctx.record_payment().map(drop)?,
            (Fact::PaymentMade(_), Status::Executed) => {
                if ctx.record_payment()? {
                    ctx.transition_to(Status::Settled);
                }
            }
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }

    fn hold(&self, ctx: &mut Context<'_>, booker_confirms: bool) -> Result<(), Refusal> {
        let BookingRequest {
            resource_id,
            period,
            ..
        } = self.request;
        overlap::check_bookings(ctx, resource_id, period)?;
        let booker = booker_confirms.then_some(ctx.head.initiator.cooperative);
        ctx.transition_to(Status::Held);
        ctx.head.awaiting = distinct(self.confirmers.iter().copied().chain(booker));
        ctx.head.lapses_at = Some(period.end.min(ctx.now + HOLD_DURATION));
        if ctx.head.awaiting.is_empty() {
            self.mark_confirmed(ctx);
        }
        Ok(())
    }

    fn mark_confirmed(&self, ctx: &mut Context<'_>) {
        ctx.transition_to(Status::Confirmed);
        ctx.head.awaiting = owner_and_booker(ctx);
        ctx.head.lapses_at = Some(self.request.period.end + HAND_OVER_GRACE);
    }

    /// Returns when the hand-over can first be confirmed, and when the owner can confirm it alone.
    pub fn hand_over_times(&self) -> [DateTime<Utc>; 2] {
        [false, true].map(|is_alone| self.request.period.start - self.hand_over_lead(is_alone))
    }

    fn hand_over_lead(&self, is_owner_alone: bool) -> TimeDelta {
        let rule = self
            .cost_model
            .and_then(|cost| cost.cancellation)
            .filter(|_| is_owner_alone);
        rule.map_or(HAND_OVER_LEAD, |rule| {
            HAND_OVER_LEAD.min(TimeDelta::hours(rule.notice_hours.into()))
        })
    }

    fn hand_over(&self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        let period = self.request.period;
        // The owner's confirmation alone must not shorten the free cancellation period.
        let is_alone = ctx.acting_cooperative() == ctx.head.home && ctx.head.awaiting.len() > 1;
        let early = self.hand_over_lead(is_alone);
        ensure!(
            period.start - ctx.now <= early,
            OutOfTurn,
            "handover-too-early",
            title = ctx.head.title,
            period = self.local_period(ctx),
            hours = early.num_hours()
        );
        if ctx.confirm()? {
            ctx.transition_to(Status::InUse);
            ctx.head.awaiting = owner_and_booker(ctx);
        } else if ctx.acting_cooperative() == ctx.head.home {
            // A booker who has the resource must not avoid paying by never confirming.
            ctx.head.lapses_at = None;
        }
        Ok(())
    }

    /// Charges the late cancellation fee if it applies. There is none when the owner cancels, except for a no-show, or
    /// when the period is no longer offered.
    fn cancel(&self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        ctx.require_actor_in(&owner_and_booker(ctx))?;
        let owner = ctx.head.home;
        ensure!(
            ctx.acting_cooperative() == owner || ctx.head.awaiting.contains(&owner),
            OutOfTurn,
            "handed-over",
            name = ctx.name_of(owner),
            title = ctx.head.title
        );
        let Period { start, end } = self.request.period;
        let is_booker_at_fault =
            ctx.acting_cooperative() == ctx.head.initiator.cooperative || ctx.now >= end;
        let is_offered = ctx.mode == Mode::ReplayLegacy
            || (ctx.state).is_open(self.request.resource_id, self.request.period);
        let rule = self.cost_model.and_then(|cost| cost.cancellation);
        let rule = rule.filter(|_| is_offered);
        let rule = rule.filter(|rule| {
            is_booker_at_fault && ctx.now > start - TimeDelta::hours(rule.notice_hours.into())
        });
        ctx.head.amount = ctx.head.amount.zip(rule).map(|(price, rule)| {
            price
                .currency
                .cents(price.cents * i64::from(rule.fee_percent) / 100)
        });
        ctx.transition_to(Status::Cancelled);
        let charges = self.charges(ctx.head.initiator.cooperative, ctx.head.amount, None);
        ctx.charge(ctx.head.home, charges);
        Ok(())
    }

    fn confirm_return(
        &mut self,
        ctx: &mut Context<'_>,
        damage: Option<Money>,
    ) -> Result<(), Refusal> {
        let damage = damage.filter(|damage| damage.cents != 0);
        if let Some(damage) = damage {
            damage.check("damage", ctx.currency_of(ctx.head.home)?)?;
            let deposit = self.deposit().unwrap_or(damage.currency.cents(0));
            ensure!(
                damage.cents <= deposit.cents,
                Invalid,
                "damage-above-deposit",
                damage,
                deposit
            );
        }
        if damage != self.damage {
            // The other side confirmed a different amount, so it must confirm again.
            ctx.head.awaiting = owner_and_booker(ctx);
            self.damage = damage;
        }
        if ctx.confirm()? {
            let charges = self.charges(ctx.head.initiator.cooperative, ctx.head.amount, damage);
            let is_owed = ctx.charge(ctx.head.home, charges);
            ctx.head.status = if is_owed {
                Status::Executed
            } else {
                Status::Settled
            };
        }
        Ok(())
    }

    fn local_period(&self, ctx: &Context<'_>) -> Detail {
        (self.request.period).in_zone(ctx.zone_of(self.request.resource_id))
    }

    /// Splits the price by shares. The booker alone pays for damage.
    pub(crate) fn charges(
        &self,
        booker: Uuid,
        price: Option<Money>,
        damage: Option<Money>,
    ) -> Vec<(Uuid, Money)> {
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

fn owner_and_booker(ctx: &Context<'_>) -> Vec<Uuid> {
    distinct([ctx.head.home, ctx.head.initiator.cooperative])
}
