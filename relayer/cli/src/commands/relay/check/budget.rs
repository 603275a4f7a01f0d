//! Checks the groups' daily budgets, and estimates how many roll-ups an amount pays for.

use folkmoot_chain::{Client, FeeMarket, GasPrice};
use folkmoot_daemon::config::{Config, GroupSize};
use folkmoot_engine::Survey;
use folkmoot_engine::accounts::{Funds, Priority};

use super::groups::label;
use crate::commands::doctor::report::Check;

/// The gas limit of one roll-up, including the safety margin.
const ROLL_UP_GAS: u64 = 240_000;
/// The number of roll-ups that an account should be able to pay for.
pub const MIN_ROLL_UPS: u128 = 100;

/// Returns the price that the relayer would pay now, or the chain's price if that is too high.
pub async fn price(config: &Config, client: &Client) -> GasPrice {
    let prices = config.fees.prices();
    let mut market = FeeMarket::new(client.clone(), config.fees.gas_price.denom());
    // The check of the nodes reports their failures.
    prices.hear(market.price().await.unwrap_or_default());
    prices.current().unwrap_or_else(|too_high| too_high.price)
}

/// Returns how many roll-ups `amount` pays for, and the amount that an account should hold. Returns `None` if
/// transactions are free.
pub fn votes(price: &GasPrice, amount: u128) -> Option<(u128, u128)> {
    let fee = price.fee(ROLL_UP_GAS);
    Some((amount.checked_div(fee)?, MIN_ROLL_UPS.saturating_mul(fee)))
}

/// Reports the budgets that are spent, or that their groups have outgrown.
pub async fn check(
    config: &Config,
    client: &Client,
    survey: &Survey,
    price: &GasPrice,
) -> Vec<Check> {
    let mut checks = Vec::new();
    for funds in &survey.funds {
        // A name costs a request, so it is read only for a group that is reported.
        if !problems(config, survey, funds, price, &funds.group).is_empty() {
            let group = label(client, &funds.group).await;
            checks.extend(problems(config, survey, funds, price, &group));
        }
    }
    if checks.is_empty() && !survey.funds.is_empty() {
        let budgets = survey.funds.iter().map(|funds| funds.budget);
        let total = budgets.fold(0, u128::saturating_add);
        let found = format!(
            "all groups together can cost at most {total} {} a day",
            price.denom()
        );
        checks.push(Check::ok("budget", found));
    }
    checks
}

fn problems(
    config: &Config,
    survey: &Survey,
    funds: &Funds,
    price: &GasPrice,
    name: &str,
) -> Vec<Check> {
    let spending = check_spending(funds, price, name);
    let size = check_size(config, survey, funds, name);
    spending.into_iter().chain(size).collect()
}

fn check_spending(funds: &Funds, price: &GasPrice, name: &str) -> Option<Check> {
    let fix =
        "raise `budget`, or `members` and `partners` in the group's table if `budget` isn't set";
    if let Err(shortfall) = funds.check(Priority::Vote, price.fee(ROLL_UP_GAS)) {
        return Some(Check::broken("budget", shortfall.detail, fix));
    }
    let Funds { spent, budget, .. } = funds;
    let found = format!(
        "{name} has spent {spent} of {budget} {} today, so its ballots wait for fuller batches",
        price.denom()
    );
    funds.is_low().then(|| Check::warning("budget", found, fix))
}

/// A group that has grown by a quarter may have too little for its last day of voting.
fn check_size(config: &Config, survey: &Survey, funds: &Funds, name: &str) -> Option<Check> {
    let mut groups = survey.view.groups.iter();
    let group = groups.find(|group| group.address == funds.group)?;
    let partners = u32::try_from(group.seats.len()).ok()?;
    let members = u32::try_from(group.core_seats)
        .ok()?
        .saturating_sub(partners);
    let fitting = config.fees.budget_for(GroupSize { members, partners });
    let found = format!(
        "{name} has {members} members and {partners} partners, but its budget is meant for fewer"
    );
    let fix = format!(
        "if you want to pay for them, write `members = {members}` and `partners = {partners}` in its [[groups]] table"
    );
    (fitting - fitting / 5 > funds.budget).then(|| Check::warning("budget", found, fix))
}
