//! Checks that a ballot or an order can be submitted and paid for before its deadline. We issue a receipt only if it
//! can.

use folkmoot_detail::detail;
use folkmoot_plan::Hold;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::{Backlog, StoreError};

use super::{Intake, problems};
use crate::Context;
use crate::accounts::{
    Funds, Ledger, Limit, PAYMENT_DELAY, Payer, Priority, Shortfall, Tariff, Unpaid, batch_time,
    first_that_passes,
};

/// The blocks that must remain before the deadline: one to notice the message, one to submit it, and one to spare.
const MIN_BLOCKS: u64 = 3;

/// Who pays for a group's messages, and at what price.
#[derive(Debug)]
pub(super) struct Payment {
    pub tariff: Tariff,
    pub payer: Payer,
}

impl Payment {
    /// Checks that an account here submits for the group. If gas is free, that is all that admission needs.
    pub(super) async fn of(intake: &Intake, group: &str) -> Result<Self, Problem> {
        let context = &intake.context;
        if let Some(reason) = context.clock.uptime().pace.refusal() {
            return Err(problems::paused(reason));
        }
        let Ok(writer) = context.any_writer(group) else {
            let detail = detail!("group-only-followed", group);
            return Err(Problem::new(Code::NoCarrier, detail).with("group", group));
        };
        let tariff = context.accounts.tariff().map_err(|too_dear| {
            let limit = Limit::Price;
            let detail = too_dear.to_string();
            context.refuse(group, Shortfall { limit, detail })
        })?;
        let account = writer.address();
        let granter = context.accounts.granter_of(account);
        let cache_key = format!("payer {account} {granter:?} {}", tariff.is_free());
        let payer = Payer::read(&context.client, account, granter.as_deref(), &tariff.price);
        let payer = intake.cached(cache_key, payer).await?;
        if tariff.is_free() {
            let checked = payer.check(context.stamp(), 0, "a message", tariff.price.denom());
            checked.map_err(|shortfall| context.refuse(group, shortfall))?;
        }
        Ok(Self { tariff, payer })
    }
}

/// Checks that a group can pay for a small transaction that is sent at once.
pub(super) async fn check_sponsored(intake: &Intake, group: &str) -> Result<(), Problem> {
    let context = &intake.context;
    let Payment { tariff, payer } = Payment::of(intake, group).await?;
    if tariff.is_free() {
        return Ok(());
    }
    let fee = tariff.orders(&single_order(0, false));
    let read = async {
        let mut store = context.store.read().await?;
        let mut ledger = Ledger::read(context, tariff, store.as_mut()).await?;
        ledger.load(store.as_mut(), group).await?;
        store.cancel().await?;
        Ok::<_, StoreError>(ledger.funds(group, Some(&payer)))
    };
    let candidates = read.await.map_err(problems::store_error)?;
    let funds = first_that_passes(candidates, |funds| funds.check(Priority::Order, fee));
    funds
        .map(drop)
        .map_err(|shortfall| context.refuse(group, shortfall))
}

/// Describes one order whose payload has this length.
pub(super) fn single_order(length: u64, is_secret_ballot: bool) -> Backlog {
    Backlog {
        group: String::new(),
        orders: 1,
        length,
        secret_length: if is_secret_ballot { length } else { 0 },
    }
}

/// Makes a ballot wait for others if the budget is low, and the fee can still be paid afterwards.
pub(super) fn batch_hold(
    context: &Context,
    funds: Funds,
    fee: u128,
    deadline: u64,
) -> Option<Hold> {
    let end = batch_time(context.stamp(), deadline).filter(|_| funds.is_low())?;
    let later = funds.until(end.saturating_add(PAYMENT_DELAY));
    later.check(Priority::Vote, fee).ok()?;
    Some(Hold::ForBatch(end))
}

pub(super) fn problem_of(context: &Context, group: &str, unpaid: Unpaid) -> Problem {
    match unpaid {
        Unpaid::Short(shortfall) => context.refuse(group, shortfall),
        Unpaid::Store(error) => problems::store_error(error),
    }
}

/// Checks that enough blocks remain before `until`, which is in the future, even if peers rank first and are down.
pub(super) fn check_margin(intake: &Intake, until: u64) -> Result<(), Problem> {
    let context = &intake.context;
    let now = context.pulse.moment();
    let blocks = MIN_BLOCKS.saturating_add(context.peers.longest_wait());
    let needed = now.block_time.saturating_mul(blocks);
    let left = until.saturating_sub(now.time);
    if left > needed {
        return match context.pulse.stands_still(context.clock.now()) {
            Some(idle) if left.saturating_sub(idle) <= needed => {
                let detail = detail!("no-recent-block", idle);
                Err(Problem::new(Code::NodeGone, detail))
            }
            _ => Ok(()),
        };
    }
    let detail = detail!("deadline-too-near", left, until_at = until, needed);
    Err(Problem::new(Code::TooLate, detail)
        .with("until", until)
        .with("now", now.time))
}
