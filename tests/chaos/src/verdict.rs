//! The checks at the end of a run, which compare the chain and the receipts with the plan.

use std::collections::BTreeSet;

use folkmoot_api::msg::{ProposalView, Verdict};
use folkmoot_rules::{Outcome, Signal, Status, UpstreamBallot, upstream_ballot};
use serde_json::Value;

use crate::draw::Plan;
use crate::funding::AMPLE_BUDGET;
use crate::run::{Broken, Heard, Run};
use crate::town::{PRICE, Town};
use crate::trouble::{Kind, Trouble};

/// The events that may occur at most once for each mirror, proposal and seat.
const ONCE: [&str; 5] = [
    "wasm-ballot_cast",
    "wasm-signal_counted",
    "wasm-rolled_up",
    "wasm-mirror_opened",
    "wasm-proposal_executed",
];

/// Runs every check on a finished run.
///
/// # Errors
/// Describes the first thing that was lost, duplicated, wrong or late.
pub async fn check(plan: &Plan, run: &mut Run<'_>) -> Result<(), Broken> {
    counted_or_reported(plan, run).await?;
    match (run.had_outage, plan.funding.is_scarce()) {
        (false, false) => votes(plan, run).await?,
        // Ballots that wait for a budget are lost with their database.
        (false, true) if !may_forget(plan) => votes(&without_refused(plan, run), run).await?,
        _ => {}
    }
    receipts(plan, run).await?;
    order(plan, run).await?;
    spent(plan, run).await?;
    doubled(run).await
}

/// Returns the plan without the votes that the relayers refused to pay for.
fn without_refused(plan: &Plan, run: &Run<'_>) -> Plan {
    let heard = run.heard();
    let mut accepted = Plan::draw(plan.seed);
    for (group, about) in accepted.groups.iter_mut().enumerate() {
        for (place, person) in about.people.iter_mut().enumerate() {
            person
                .choice
                .take_if(|_| !heard.contains_key(&(group, place)));
        }
    }
    accepted
}

fn was_decided_before(view: &ProposalView, time: u64) -> bool {
    view.facts.moved.is_some_and(|moved| moved.at < time)
}

/// Whether this group, or one above it, had decided before a time. It then needed no further votes from below.
async fn had_decided(plan: &Plan, run: &Run<'_>, group: Option<usize>, time: u64) -> bool {
    for group in std::iter::successors(group, |group| plan.groups[*group].above) {
        let view = run.town.asked(plan, group, run.joint).await;
        if view.is_some_and(|view| was_decided_before(&view, time)) {
            return true;
        }
    }
    false
}

/// Checks that a group's vote is reported as missed exactly if it was cast, was still needed, and didn't arrive in time.
async fn counted_or_reported(plan: &Plan, run: &mut Run<'_>) -> Result<(), Broken> {
    for (group, about) in plan.groups.iter().enumerate() {
        let Some(above) = about.above else { continue };
        // If the parent was never asked, its own turn in this loop checks the report.
        let Some(joint) = run.town.asked(plan, above, run.joint).await else {
            continue;
        };
        let Some(mirror) = run.town.asked(plan, group, run.joint).await else {
            let is_needless = had_decided(plan, run, Some(above), joint.ask_until).await;
            if is_needless || run.has_missed(above, joint.proposal, "fan_out").await? {
                continue;
            }
            return Err(format!(
                "group {group} was not asked, and that is not reported"
            ));
        };
        let verdict = mirror.roll_up.as_ref().map(|roll_up| roll_up.verdict);
        let ProposalView {
            rule,
            electorate,
            tally,
            outcome,
            ..
        } = &mirror;
        let ballot = upstream_ballot(rule, &about.translation, electorate, tally, *outcome);
        let is_lost = verdict.is_none_or(|verdict| verdict == Verdict::Late)
            && ballot.is_ok_and(|ballot| ballot != UpstreamBallot::Signal(Signal::NotCast))
            && !had_decided(plan, run, Some(above), joint.deadline).await;
        let is_reported = run.has_missed(group, mirror.proposal, "roll_up").await?;
        if is_lost != is_reported {
            return Err(format!(
                "the vote of group {group} was {verdict:?}, and reported as missed: {is_reported}"
            ));
        }
    }
    Ok(())
}

/// Checks that each group's vote was rolled up in time and matches its members' ballots, and that the joint proposal
/// ended with the expected status and payment.
async fn votes(plan: &Plan, run: &Run<'_>) -> Result<(), Broken> {
    for (group, about) in plan.groups.iter().enumerate().skip(1) {
        let mirror = run.town.asked(plan, group, run.joint).await;
        let mirror = mirror.ok_or_else(|| format!("group {group} was not asked"))?;
        let wanted = plan.decides(group).1;
        let Some(roll_up) = mirror.roll_up else {
            return Err(format!(
                "the vote of group {group} was not carried up: {:?}",
                mirror.status
            ));
        };
        if roll_up.ballot != wanted {
            return Err(format!(
                "group {group} decided {wanted:?}, and {:?} was carried up",
                roll_up.ballot
            ));
        }
        // A vote isn't counted if the parent group had already decided.
        let decided_before = roll_up.verdict == Verdict::Superseded && about.above.is_some();
        if roll_up.verdict != Verdict::Counted && !decided_before {
            return Err(format!(
                "the vote of group {group} was {:?}",
                roll_up.verdict
            ));
        }
    }
    let (outcome, _) = plan.decides(0);
    let joint = run
        .town
        .world
        .proposal(&run.town.groups[0], run.joint)
        .await;
    let paid = run.town.paid().await;
    let (status, price) = match outcome {
        Outcome::Passed => (Status::Executed, PRICE),
        Outcome::Rejected => (Status::Rejected, 0),
        Outcome::NoQuorum => (Status::NoQuorum, 0),
        Outcome::Blocked | Outcome::Undecided => (joint.status, 0),
    };
    if joint.status != status || paid != price {
        return Err(format!(
            "the joint proposal is {:?} instead of {status:?}, {paid} instead of {price} was paid",
            joint.status
        ));
    }
    Ok(())
}

/// Whether receipts may be lost, which is only when a lone relayer loses its database or restores an old one.
fn may_forget(plan: &Plan) -> bool {
    let forgets = |trouble: &Trouble| matches!(trouble.kind, Kind::LostDisk | Kind::OldDisk);
    plan.relayers == 1 && plan.troubles.iter().any(forgets)
}

/// Checks that the signed order was executed exactly once, and that its receipt says so.
async fn order(plan: &Plan, run: &mut Run<'_>) -> Result<(), Broken> {
    let Some((group, ..)) = plan.orderer() else {
        return Ok(());
    };
    if (run.had_outage || plan.funding.is_scarce()) && run.order.is_none() {
        return Ok(());
    }
    let receipt = run.order.clone().ok_or("the order was never taken")?;
    match (run.receipt(&receipt).await?, run.town.ordered(group).await) {
        (Some(found), 1) if found["state"] == "carried" => Ok(()),
        // The contract doesn't reveal whether an expired order was executed.
        (Some(found), 0 | 1) if run.had_outage && found["state"] == "refused" => Ok(()),
        (None, 0 | 1) if may_forget(plan) => Ok(()),
        (found, times) => Err(format!(
            "the order was done {times} times, and is {found:?}"
        )),
    }
}

/// Checks that every ballot with a receipt was counted, unless its vote ended early. Only an outage may lose a ballot,
/// which must then be reported.
async fn receipts(plan: &Plan, run: &mut Run<'_>) -> Result<(), Broken> {
    for ((group, place), heard) in run.heard() {
        let Heard::Receipt(receipt) = heard else {
            continue;
        };
        let who = &plan.groups[group].people[place].name;
        let Some(found) = run.receipt(&receipt).await? else {
            if may_forget(plan) {
                continue;
            }
            return Err(format!("the receipt of {who} is forgotten"));
        };
        let view = run.town.asked(plan, group, run.joint).await;
        let view = view.ok_or_else(|| format!("{who} has a receipt, but wasn't asked"))?;
        let is_reported = run
            .has_missed(group, view.proposal, "carry_ballots")
            .await?;
        if is_reported && !run.had_outage {
            return Err(format!(
                "group {group} reports lost ballots without an outage"
            ));
        }
        let ended = match found["state"].as_str() {
            Some("carried") => is_counted(run.town, &found).await,
            Some("refused") => is_reported || was_decided_before(&view, view.deadline),
            _ => false,
        };
        if !ended {
            return Err(format!("the ballot of {who} is {found}"));
        }
    }
    Ok(())
}

/// Whether the contract has a ballot for the seat that a receipt names.
async fn is_counted(town: &Town, receipt: &Value) -> bool {
    let proposal = serde_json::from_value(receipt["proposal"].clone()).unwrap();
    let seat = serde_json::from_value(receipt["seat"].clone()).unwrap();
    let group = town.world.contract(receipt["group"].as_str().unwrap());
    group.ballot(proposal, seat).await.unwrap().is_some()
}

/// Checks that the fees spent for each group are within the budget.
async fn spent(plan: &Plan, run: &Run<'_>) -> Result<(), Broken> {
    // Each relayer has its own budget, and one day's budget should cover a whole run.
    let budget = u128::from(AMPLE_BUDGET) * plan.relayers as u128;
    for group in 0..plan.groups.len() {
        let spent = run.town.spent(group).await;
        if spent > budget {
            return Err(format!(
                "{spent} was spent for group {group}, {budget} may be"
            ));
        }
    }
    Ok(())
}

/// Checks that none of the [`ONCE`] events occurred twice.
async fn doubled(run: &Run<'_>) -> Result<(), Broken> {
    let town = run.town;
    for group in &town.groups {
        let mut calls = town.world.calls(group).await;
        // A failed execution also emits `proposal_executed`, next to an `execution_failed` alert, so skip those calls.
        let is_failure = |event: &Value| attribute(event, "what") == "execution_failed";
        calls.retain(|events| !events.iter().any(is_failure));
        let mut seen = BTreeSet::new();
        for event in calls.iter().flatten() {
            let kind = event["type"].as_str().unwrap_or_default();
            let about = ["mirror", "proposal", "seat"].map(|key| attribute(event, key));
            let counts = ONCE.contains(&kind) && attribute(event, "_contract_address") == group;
            if counts && !seen.insert((kind, about)) {
                return Err(format!("{kind} {about:?} happened twice in {group}"));
            }
        }
        if seen.is_empty() && !run.had_outage {
            return Err(format!("nothing is found of what happened in {group}"));
        }
    }
    Ok(())
}

fn attribute<'a>(event: &'a Value, key: &str) -> &'a str {
    let mut all = event["attributes"].as_array().into_iter().flatten();
    let found = all.find(|attribute| attribute["key"] == key);
    found
        .and_then(|found| found["value"].as_str())
        .unwrap_or_default()
}
