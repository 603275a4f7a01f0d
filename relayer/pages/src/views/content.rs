//! Shows a proposal's text, and what will happen if it passes.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::action::{Action, Bill};
use folkmoot_api::msg::{ProposalSpec, Text as Written, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, Status};
use folkmoot_words::say;

use super::charter::{charter_diff, explain, seated};
use crate::request::RequestContext;
use crate::ui::{Block, Page, Prose, Text};

/// Shows the description. For a mirror, it comes from the original proposal.
pub(super) fn text(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (req, words) = (page.req, &page.req.words);
    match req
        .model
        .content(group, proposal)
        .map(|(_, content)| &content.text)
    {
        Some(TextView::Stored { text }) => page.add(Block::Prose(Prose::plain(text))),
        Some(TextView::Carried { sha256 }) => {
            page.text(say!(words, "text-is-carried", hash = sha256.to_hex()))
        }
        Some(TextView::Linked { uri, sha256 }) => {
            page.facts([("text", Text::uri(uri)), ("hash", Text::code(sha256))])
        }
        Some(TextView::None {}) | None => {}
    }
}

pub(crate) fn effects(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (model, words) = (&page.req.model, &page.req.words);
    let Some(((home, original), (_, content))) = model
        .original(group, proposal)
        .zip(model.content(group, proposal))
    else {
        return page.warning(say!(
            words,
            "original-unknown",
            hash = proposal.view.content_hash.to_hex()
        ));
    };
    page.heading(if original.receipt.is_none() {
        "if-it-passes"
    } else {
        "what-was-proposed"
    });
    actions(page, home.address(), &content.actions);
    if !original.view.status.is_final() {
        let (words, actions) = (words.within(home.address()), content.actions.iter());
        for one in actions.filter_map(|action| home.state.seats.departure(action)) {
            page.warning(words.departure(one.seat, &one.coins, one.address.as_deref()));
        }
        what_is_left(page, home, &content.actions);
    }
    if proposal.mirrors().is_some() {
        page.text(say!(
            words,
            "done-in-joint-group",
            group = words.foreign(home.name())
        ));
    }
    if original.view.status == Status::Executed {
        pending_recoveries(page, home, &content.actions);
    }
}

/// A recovery proposal counts as executed when its notice period begins. Warns while the new wallet is still waiting
/// for the seat.
fn pending_recoveries(page: &mut Page<'_>, group: &Group, actions: &[Action]) {
    let req = page.req;
    for action in actions {
        let (Action::RecoverSeat { seat, wallet }
        | Action::SettleRecovery {
            seat,
            wallet: Some(wallet),
        }) = action
        else {
            continue;
        };
        let keys = group.state.seats.keys(*seat);
        if let Some(recovery) = keys.and_then(|keys| keys.recovery.as_ref())
            && recovery.wallet.key().eq_ignore_ascii_case(wallet.key())
        {
            page.warning(say!(req.words, "recovery-not-in-effect"));
            page.text(req.words.recovery(recovery));
            page.text(req.seat_link(group, *seat));
        }
    }
}

/// Previews a proposal that hasn't been opened yet, with the procedure that would decide it.
pub(crate) fn preview(page: &mut Page<'_>, group: &Group, spec: &ProposalSpec) {
    let words = &page.req.words;
    page.facts([("title", words.foreign(&spec.title).into())]);
    written(page, &spec.text);
    page.heading("if-it-passes");
    actions(page, group.address(), &spec.actions);
    what_is_left(page, group, &spec.actions);
    let (charter, first) = (&group.state.about.charter.charter, spec.actions.first());
    page.heading("what-it-needs");
    if let Some(Action::Rescind { .. }) = first {
        page.say("execution-rescind");
    } else if let Some((place, procedure)) = Bill::of(&spec.actions)
        .ok()
        .and_then(|bill| charter.procedure_for(first.and_then(Action::kind), &bill))
    {
        page.list(
            words
                .procedure(place + 1, procedure, Some(seated(group)))
                .lines,
        );
    }
}

fn written(page: &mut Page<'_>, text: &Written) {
    match text {
        Written::None => {}
        Written::Stored(text) | Written::Carried(text) => page.text(Text::quote(text)),
        Written::Linked { uri, sha256 } => {
            page.facts([("text", Text::uri(uri)), ("hash", Text::code(sha256))])
        }
    }
}

fn actions(page: &mut Page<'_>, group: &str, all: &[Action]) {
    let (model, words) = (&page.req.model, page.req.words.within(group));
    if all.is_empty() {
        page.say("is-a-statement");
    }
    page.cards(all, |page, action| {
        let payment = payment(page.req, group, action);
        page.text(
            payment
                .unwrap_or_else(|| words.action(action).into())
                .styled("lead"),
        );
        match action {
            Action::AmendCharter { version, charter } => {
                if let Some(before) = model
                    .group(group)
                    .and_then(|group| group.state.about.charter_of(*version))
                {
                    charter_diff(page, before, charter);
                }
                page.fold("whole-charter", |page| explain(page, charter, None));
            }
            Action::ProposeUpstream { group, proposal } => {
                written(page, &proposal.text);
                actions(page, group, &proposal.actions);
            }
            Action::FoundSubgroup(subgroup) => {
                page.list(subgroup.seats.iter().map(|seat| words.new_seat(seat)));
                page.fold("whole-charter", |page| {
                    explain(page, &subgroup.charter, None)
                });
            }
            Action::AdoptDocument(document) => {
                page.list(document.answers.iter().map(|answer| words.answer(answer)))
            }
            Action::Veto {
                group, proposal, ..
            } => {
                page.list(model.group(group).and_then(|group| {
                    Some(page.req.proposal_link(group, group.proposal(*proposal)?))
                }));
            }
            _ => {}
        }
    });
}

/// Describes a payment from the common fund. Anybody can give a group any name, so only a payee that has a seat in the
/// paying group is shown without its address.
fn payment(req: &RequestContext, group: &str, action: &Action) -> Option<Text> {
    let Action::Spend {
        to,
        amount,
        cycle: None,
    } = action
    else {
        return None;
    };
    let (words, group) = (&req.words, req.model.group(group)?);
    let coins = words.list(amount.iter().map(|coin| words.money(coin)));
    Some(match group.state.seats.of(to) {
        Some(seat) => say!(
            words,
            "pay-member",
            coins = coins,
            name = req.member_name(group, seat.seat)
        )
        .into(),
        None => {
            let said = match req.model.group(to) {
                Some(payee) => say!(
                    words,
                    "pay-group",
                    coins = coins,
                    name = words.quoted(payee.name())
                ),
                None => say!(words, "pay-outside", coins = coins),
            };
            Text::from(said).noted(words.foreign(to))
        }
    })
}

/// Sums what the actions would spend, by denomination and cycle. `None` as the cycle means the common fund.
pub(super) fn spending<'a>(
    actions: impl IntoIterator<Item = &'a Action>,
) -> BTreeMap<(&'a str, Option<u32>), Uint256> {
    let mut sums = BTreeMap::<_, Uint256>::new();
    // A pledge uses coins that are already staked in another group.
    for action in actions
        .into_iter()
        .filter(|action| !matches!(action, Action::Pledge { .. }))
    {
        for coin in action.coins() {
            let sum = sums
                .entry((coin.denom.as_str(), action.cycle()))
                .or_default();
            *sum = sum.saturating_add(coin.amount);
        }
    }
    sums
}

fn what_is_left(page: &mut Page<'_>, group: &Group, actions: &[Action]) {
    let (words, treasury) = (&page.req.words, &group.state.treasury);
    let others = group.proposals().filter(|one| {
        let is_pending = one.view.outcome == Outcome::Passed && !one.view.status.is_final();
        is_pending && !std::ptr::eq(one.content.actions.as_slice(), actions)
    });
    let promised = spending(others.flat_map(|one| &one.content.actions));
    for ((denom, cycle), amount) in spending(actions) {
        let (source, has) = match cycle {
            None => (say!(words, "the-common-fund"), group.common_fund(denom)),
            Some(cycle) => {
                let pool = treasury
                    .cycles
                    .iter()
                    .find(|one| one.cycle == cycle && one.pool.denom == denom && !one.ended);
                (
                    say!(words, "the-pool", cycle = cycle),
                    pool.map(|one| one.pool.amount).unwrap_or_default(),
                )
            }
        };
        let coins = |amount| words.money(&Coin::new(amount, denom));
        let promised = promised.get(&(denom, cycle)).copied().unwrap_or_default();
        match has.checked_sub(amount) {
            Ok(left) if left < promised => page.warning(say!(
                words,
                "would-crowd-out",
                source = source,
                has = coins(has),
                promised = coins(promised),
                needed = coins(amount)
            )),
            Ok(left) => page.text(say!(
                words,
                "would-leave",
                source = source,
                has = coins(has),
                left = coins(left)
            )),
            Err(_) => page.warning(say!(
                words,
                "would-overdraw",
                source = source,
                has = coins(has),
                needed = coins(amount)
            )),
        }
    }
}
