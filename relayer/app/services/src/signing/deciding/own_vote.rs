//! Lets a proposer vote Yes with the signature that opens her proposal.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposeUnder};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::reader::Feature;

use super::choices::{rule_of, under};
use super::payees;
use crate::base::context::Context;
use crate::signing::preflight::{self, Checked, Relayer};

/// Whether a message opens a proposal and casts the sender's Yes.
pub const fn is_cast(act: &ExecuteMsg) -> bool {
    matches!(act, ExecuteMsg::ProposeUnder(message) if message.vote)
}

/// Returns the same proposal under the same rule, without the proposer's vote.
pub fn without(mut act: ExecuteMsg) -> ExecuteMsg {
    let rule = rule_of(&act).map(str::to_owned);
    if let ExecuteMsg::ProposeUnder(message) = &mut act {
        message.vote = false;
    }
    under(act, rule.as_deref())
}

/// Whether a message asks an office for a payment. Its proposer usually approves it, if she can.
pub fn is_bill(group: &Group, act: &ExecuteMsg) -> bool {
    let rule = rule_of(act).and_then(|name| group.special_rules().rule(name));
    let is_payment = |action: &Action| matches!(action, Action::Spend { .. });
    rule.is_some_and(|rule| rule.office.is_some())
        && (act.proposal()).is_some_and(|proposal| proposal.actions.iter().any(is_payment))
}

/// Adds the proposer's Yes to a sealed proposal, and returns that order if a dry run accepts it.
///
/// Returns `None` for any other message, and for a payment to the proposer.
pub async fn try_with(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    act: &ExecuteMsg,
) -> Result<Option<Checked>, Problem> {
    let mut message = match act.clone() {
        ExecuteMsg::Propose { proposal } => ProposeUnder::new(proposal, ""),
        ExecuteMsg::ProposeUnder(message) if message.group.is_none() => message,
        _ => return Ok(None),
    };
    if !group.has(Feature::ProposersVote) {
        return Ok(None);
    }
    let payees = payees::of_new(cx, group, &message.proposal.actions).await?;
    let seat = group.state.seats.of(wallet.key());
    if seat.is_none_or(|seat| payees.include(cx, group, seat.seat)) {
        return Ok(None);
    }
    message.vote = true;
    match preflight::check_sealed(cx, relayer, group, wallet, message.into()).await {
        Ok(checked) => Ok(checked.warnings.is_some().then_some(checked)),
        Err(outage) if outage.status >= 500 => Err(outage),
        Err(_) => Ok(None),
    }
}
