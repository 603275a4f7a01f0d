//! Allowances, which let a role's holders spend up to an amount per period without a vote. Each payment needs a reason.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Uint256};
use folkmoot_api::reserved::PAYMENT_LIMIT;

use crate::charter::Allowance;
use crate::error::{ContractError, RoleError};
use crate::events::RoleEvent;
use crate::roles::nominating::check_reason;
use crate::state::lifecycle::group::Group;
use crate::state::permission::{Caller, check_holds_role};
use crate::state::response::Response;
use crate::state::roles::appointments::load_role;
use crate::state::roles::roster::{AllowanceSpend, AllowanceUse, RoleActivity, save_spend};
use crate::treasury::{funds, payment_limit};

/// The payment that a role's holder asks for.
pub(crate) struct Payment {
    pub to: String,
    pub amount: Coin,
    pub reason: String,
}

/// Message from a role holder: pays from the common fund, within the role's allowance.
///
/// # Errors
/// The sender doesn't hold the role, the role has no allowance, or too little of it is left.
#[inline(never)]
pub fn spend_allowance_or_pay_partner(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    name: &str,
    payment: Payment,
) -> Result<Response, ContractError> {
    let Payment { to, amount, reason } = payment;
    let to = to.as_str();
    Group::require_active_and_seal(&mut deps, env)?;
    let (seat, member) = caller.seat(info)?;
    check_reason(&reason)?;
    let now = env.block.time.seconds();
    let allowance = match load_role(deps.storage, name) {
        Err(_) if name == PAYMENT_LIMIT => {
            payment_limit::authorise_partner_payment(&mut deps, env, seat, &member, to, &reason)?
        }
        lookup => {
            let role = lookup?;
            check_holds_role(deps.storage, env, name, seat)?;
            role.allowance
                .ok_or(RoleError::NoAllowance { role: role.name })?
        }
    };
    let mut activity = RoleActivity::load(deps.storage, name);
    let mut used = usage_in_current_period(activity.used, &allowance, now);
    let left = allowance.amount.amount.saturating_sub(used.spent);
    if amount.denom != allowance.amount.denom || amount.amount.is_zero() || amount.amount > left {
        return Err(RoleError::Allowance {
            role: name.into(),
            left: Coin::new(left, allowance.amount.denom).to_string(),
            until: allowance.period.after(used.since),
            amount: amount.to_string(),
        }
        .into());
    }
    used.spent = used.spent.saturating_add(amount.amount);
    used.spends = used.spends.saturating_add(1);
    activity.used = Some(used);
    activity.save(deps.storage, name);
    let spend = AllowanceSpend {
        seat,
        to: to.into(),
        amount: amount.clone(),
        reason,
        at: now,
    };
    save_spend(deps.storage, name, used.spends, &spend);
    let coins = [amount.clone()];
    let response = Response::new().add_event(RoleEvent::AllowanceSpent {
        role: name,
        seat,
        to,
        coins: &coins,
        reason: &spend.reason,
    });
    funds::spend_from_fund_or_pool(&mut deps, env, response, to, vec![amount], None)
}

/// Returns how much of an allowance is used in the current period. Periods run back to back from the first payment, so
/// timing a payment gains nothing. New holders continue where the previous ones stopped.
pub(crate) fn usage_in_current_period(
    before: Option<AllowanceUse>,
    allowance: &Allowance,
    now: u64,
) -> AllowanceUse {
    let Some(before) = before else {
        return AllowanceUse {
            since: now,
            spent: Uint256::zero(),
            spends: 0,
        };
    };
    let period = allowance.period.0.max(1);
    let passed = now.saturating_sub(before.since).checked_div(period);
    match passed.unwrap_or_default() {
        0 => before,
        periods => AllowanceUse {
            since: before.since.saturating_add(periods.saturating_mul(period)),
            spent: Uint256::zero(),
            ..before
        },
    }
}
