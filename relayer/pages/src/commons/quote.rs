//! Tries a booking against the rules without recording it. The pages use this to offer only times that can be booked, and
//! to show the price first.

use chrono::{DateTime, Utc};
use folkmoot_commons::wire::Reservation;
use folkmoot_commons::{
    Aggregate, Command, Money, Period, Refusal, Rule, Share, State, Status, Uuid, decide,
};

use super::context::PageContext;

/// A booking that the rules would accept now.
pub(super) struct Quote {
    /// The reservation that was asked for, with an exchange added if it needs one.
    pub reservation: Reservation,
    pub dates: usize,
    /// Each cooperative's cost for all dates. Empty if nobody pays, or an exchange covers it.
    pub costs: Vec<(Uuid, Money)>,
    /// The cooperatives that would have to confirm the booking.
    pub confirmers: Vec<Uuid>,
}

impl Quote {
    pub fn total(&self) -> Option<Money> {
        let amounts = self.costs.iter().map(|(_, amount)| *amount);
        amounts.reduce(|total, next| total.currency.cents(total.cents.saturating_add(next.cents)))
    }

    fn add(&mut self, payer: Uuid, amount: Money) {
        match self.costs.iter_mut().find(|(known, _)| *known == payer) {
            Some((_, sum)) => sum.cents = sum.cents.saturating_add(amount.cents),
            None => self.costs.push((payer, amount)),
        }
    }
}

/// The caller, as somebody who wants to book one resource.
pub(super) struct Booker<'a> {
    pub ctx: &'a PageContext<'a>,
    pub resource: &'a Aggregate,
    pub now: DateTime<Utc>,
    /// The approved exchanges under which the caller's cooperative may book the resource.
    pub exchanges: Vec<Aggregate>,
}

impl<'a> Booker<'a> {
    pub fn new(ctx: &'a PageContext<'a>, resource: &'a Aggregate) -> Result<Self, Refusal> {
        let allows = |one: &&Aggregate| {
            let proposal = one.exchange().map(|it| &it.proposal);
            one.head.status == Status::Approved
                && proposal.is_some_and(|it| {
                    it.resource_id == resource.head.id
                        && Some(it.requesting_cooperative) == ctx.caller.cooperative()
                })
        };
        let exchanges = (ctx.hub).read(|state| state.pending().filter(allows).cloned().collect());
        Ok(Self {
            ctx,
            resource,
            now: ctx.hub.now()?,
            exchanges,
        })
    }

    pub fn can_book(&self, period: Period) -> bool {
        self.quote(&Reservation::of(period)).is_ok()
    }

    /// Falls back on the cooperative's exchanges if the booking is refused without one.
    pub fn quote(&self, wanted: &Reservation) -> Result<Quote, Refusal> {
        let attempt = |exchange_id| {
            let reservation = Reservation {
                exchange_id,
                meets_requirements: true,
                ..wanted.clone()
            };
            self.ctx.hub.read(|state| self.dry_run(state, reservation))
        };
        attempt(wanted.exchange_id).or_else(|refusal| {
            let mut exchanges = (self.exchanges.iter()).filter(|_| wanted.exchange_id.is_none());
            let found = exchanges.find_map(|one| attempt(Some(one.head.id)).ok());
            found.ok_or(refusal)
        })
    }

    fn dry_run(&self, state: &State, reservation: Reservation) -> Result<Quote, Refusal> {
        let actor = self.ctx.caller.acting()?;
        let requests = reservation.requests(self.resource.head.id, Uuid::nil())?;
        let mut quote = Quote {
            reservation,
            dates: requests.len(),
            costs: Vec::new(),
            confirmers: Vec::new(),
        };
        let mut before = 0_i64;
        for request in requests {
            let command = Command::new(actor, "", None, request.fact);
            let booked = decide(state, &command, self.now)?.aggregate;
            let Some(booking) = booked.booking() else {
                continue;
            };
            quote.confirmers.clone_from(&booking.confirmers);
            for (payer, amount) in booked.booking_costs() {
                quote.add(payer, amount);
            }
            if let Some(price) = booked.head.amount {
                let total = price.currency.cents(before.saturating_add(price.cents));
                if before > 0 {
                    self.check_series(state, total, &booking.request.shares, booking.deposit())?;
                }
                before = total.cents;
            }
        }
        Ok(quote)
    }

    /// A mandate limits the total of a series. The rules can't see that here, because no earlier date is recorded.
    fn check_series(
        &self,
        state: &State,
        total: Money,
        shares: &[Share],
        deposit: Option<Money>,
    ) -> Result<(), Refusal> {
        for (payer, share) in Share::of(total, shares) {
            let deposit = deposit.filter(|_| Some(payer) == self.ctx.caller.cooperative());
            let most = (share.cents).saturating_add(deposit.map_or(0, |deposit| deposit.cents));
            let mandate = state.cooperative(payer)?.registration.arrangements.mandate;
            if payer != self.resource.head.home && mandate.is_some_and(|it| most > it.cents) {
                return Err(Rule::Unproven.because(String::new()));
            }
        }
        Ok(())
    }
}
