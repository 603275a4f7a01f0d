//! Tells an oversight group whom a decision pays, and whether it has vetoed a payment to that payee before.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Notice, Proposal};
use folkmoot_rules::{Seconds, Status};
use folkmoot_words::say;

use super::repeats::payee_key;
use crate::base::context::Context;
use crate::base::register::Privacy;
use crate::books::common::names::quoted;
use crate::books::ledger::records::Payment;
use crate::links::status::spans_sites;
use crate::signing::deciding::payees::paid_address;

/// For how long after its review began a vetoed payment is pointed out.
const RECENT: Seconds = Seconds::days(365);

fn payee_keys(cx: Context<'_>, team: &Group, decision: &Proposal) -> Vec<String> {
    let addresses = decision.content.actions.iter().filter_map(paid_address);
    addresses
        .map(|address| payee_key(cx, team, address))
        .collect()
}

/// Returns the team's latest vetoed decision that would have paid a payee of the decision under review.
pub fn vetoed_before<'a>(
    cx: Context<'a>,
    overseer: &Group,
    review: &Notice,
) -> Option<&'a Proposal> {
    let (team, decision) = cx.model.under_review(review)?;
    let payees = payee_keys(cx, team, decision);
    let recent = overseer.state.notices.iter().filter(|other| {
        other.view.group == review.view.group
            && other.view.proposal != review.view.proposal
            && RECENT.after(other.view.taken.at) > cx.now()
    });
    let vetoed = recent.filter_map(|other| {
        let (_, earlier) = cx.model.under_review(other)?;
        (earlier.view.status == Status::Vetoed).then_some(earlier)
    });
    vetoed
        .filter(|earlier| {
            payee_keys(cx, team, earlier)
                .iter()
                .any(|key| payees.contains(key))
        })
        .max_by_key(|earlier| earlier.view.opened_at)
}

/// Describes the decision that a veto would stop, for voters on other sites, who can't open the team's pages.
///
/// Returns `None` if there are no such voters, or if the oversight group would publish a private team's texts.
pub fn summary_for_other_sites(
    cx: Context<'_>,
    overseer: &Group,
    actions: &[Action],
) -> Option<String> {
    let [
        Action::Veto {
            group, proposal, ..
        },
    ] = actions
    else {
        return None;
    };
    let (team, decision) = cx.model.under_review(overseer.notice(group, *proposal)?)?;
    let stays_private = cx.profile(overseer).privacy == Privacy::Members
        || cx.profile(team).privacy == Privacy::Public;
    if !stays_private || !spans_sites(cx.chain, overseer) {
        return None;
    }
    let title = cx.words.quoted(&decision.view.title);
    let mut sentences = vec![say!(
        cx.words,
        "veto-about",
        team = quoted(cx, team),
        title = title
    )];
    for action in &decision.content.actions {
        let Some(address) = paid_address(action) else {
            continue;
        };
        let payee = match (cx.chain.group(address), Payment::find(cx, team, address)) {
            (Some(receiver), _) => quoted(cx, receiver),
            (None, Some(payment)) => payment.payee.name(cx, team),
            (None, None) => address.to_owned(),
        };
        let amounts = action.coins().iter().map(|coin| cx.words.money(coin));
        let amount = cx.words.list(amounts);
        sentences.push(say!(
            cx.words,
            "veto-about-payment",
            amount = amount,
            payee = payee
        ));
    }
    // The contract refuses the characters that isolate right-to-left text.
    Some(sentences.join(" ").replace(['\u{2068}', '\u{2069}'], ""))
}
