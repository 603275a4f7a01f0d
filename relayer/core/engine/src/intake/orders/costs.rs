//! Promises to pay for an order, and for putting its proposal to all member groups.

use std::collections::BTreeSet;

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_protocol::intake::Problem;
use folkmoot_store::{NewOrder, Repository};

use crate::Context;
use crate::accounts::{Claim, Ledger, Priority, Tariff, Unpaid, first_that_passes, priority_of};
use crate::intake::admission::{Payment, batch_hold, problem_of, single_order};
use crate::intake::problems::store_error;

/// An order that has yet to be promised.
pub(super) struct Costs<'a> {
    pub context: &'a Context,
    pub payment: &'a Payment,
    pub order: &'a SignedOrder,
    /// When the order expires, or its proposal closes.
    pub until: u64,
}

impl Costs<'_> {
    /// `store` must be the transaction that saves the order. Orders never wait for another day's budget, because a
    /// backlog could outlast them.
    pub(super) async fn promise(
        &self,
        store: &mut dyn Repository,
        row: &NewOrder,
    ) -> Result<(), Problem> {
        let context = self.context;
        let tariff = &self.payment.tariff;
        if tariff.is_free() {
            return Ok(());
        }
        let ledger = Ledger::read(context, tariff.clone(), store).await;
        let mut ledger = ledger.map_err(store_error)?;
        let priority = priority_of(context.accounts.kind_of_order(&row.group, &self.order.act));
        let promised = self.promise_order(&mut ledger, store, row, priority).await;
        promised.map_err(|unpaid| problem_of(context, &row.group, unpaid))?;
        for claim in fan_outs(context, tariff, &row.group, self.order, priority) {
            // A group for which this relayer has no account is asked by its own relayer.
            let Ok(writer) = context.paying_writer(&claim.group) else {
                continue;
            };
            let payer = context.accounts.payers().payer(writer.address());
            let promised = ledger.promise_fan_out(store, &claim, payer.as_ref()).await;
            promised.map_err(|unpaid| problem_of(context, &claim.group, unpaid))?;
        }
        Ok(())
    }

    async fn promise_order(
        &self,
        ledger: &mut Ledger<'_>,
        store: &mut dyn Repository,
        row: &NewOrder,
        priority: Priority,
    ) -> Result<(), Unpaid> {
        let request = match &*self.order.act {
            ExecuteMsg::BallotBox { request, .. } => Some(request),
            _ => None,
        };
        let is_secret = matches!(request, Some(Request::SecretVote { .. }));
        let length = row.payload.to_string().len() as u64;
        let fee = ledger.tariff.orders(&single_order(length, is_secret));
        let payer = &self.payment.payer;
        if priority != Priority::Vote {
            let claim = Claim {
                group: row.group.clone(),
                member: self.order.seat.to_string(),
                priority,
                fee,
            };
            return ledger.promise_order(store, &claim, payer).await;
        }
        // A first ballot is no part of a member's share.
        ledger.load(store, &row.group).await?;
        let candidates = ledger.funds(&row.group, Some(payer));
        let funds = first_that_passes(candidates, |funds| funds.check(priority, fee))?;
        if (is_secret || matches!(request, Some(Request::Vote { .. })))
            && let Some(hold) = batch_hold(self.context, funds, fee, self.until)
        {
            let holds = self.context.accounts.holds();
            holds.release(self.context.stamp());
            holds.insert(row.receipt.clone(), hold);
        }
        Ok(())
    }
}

/// Returns the group in which an order opens or amends a proposal, and the proposer's seat there.
fn proposer(context: &Context, home: &str, order: &SignedOrder) -> Option<(String, String)> {
    let joint = match &*order.act {
        ExecuteMsg::AmendUpstream { group, .. } => group.as_str(),
        act if act.proposal().is_some() || matches!(act, ExecuteMsg::Amend { .. }) => {
            return Some((home.to_owned(), order.seat.to_string()));
        }
        act => act.upstream_proposal()?.0,
    };
    let roster = context.rolls.of(joint)?;
    let (seat, _) = roster.partners().find(|(_, partner)| *partner == home)?;
    Some((joint.to_owned(), seat.to_string()))
}

/// Lists the fan-outs that an order causes in followed groups, at any depth.
fn fan_outs(
    context: &Context,
    tariff: &Tariff,
    home: &str,
    order: &SignedOrder,
    priority: Priority,
) -> Vec<Claim> {
    // Further down, asking the member groups is part of a vote that is already open.
    let further_down = match priority {
        Priority::Order => Priority::Vote,
        _ => priority,
    };
    let first = proposer(context, home, order).map(|(group, seat)| (group, seat, priority));
    let mut next = Vec::from_iter(first);
    let mut seen = BTreeSet::new();
    let mut claims = Vec::new();
    while let Some((group, member, priority)) = next.pop() {
        let Some(roster) = context.rolls.of(&group) else {
            continue;
        };
        let partners: Vec<&str> = roster.partners().map(|(_, partner)| partner).collect();
        if partners.is_empty() || !seen.insert((group.clone(), member.clone())) {
            continue;
        }
        next.extend(
            (partners.iter()).map(|partner| ((*partner).to_owned(), group.clone(), further_down)),
        );
        claims.push(Claim {
            group,
            member,
            priority,
            fee: tariff.fan_out(partners.len()),
        });
    }
    claims
}
