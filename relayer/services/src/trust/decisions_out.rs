//! Sends a partner what it needs to check a joint group's payments: the roster, and the other partners' signed votes.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{Cast, LinkState, SeatView};
use folkmoot_journal::{Group, Movement, Proposal};
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_protocol::links::{LinkStatus, MAX_ATTACHMENT_BYTES};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{Phase, Status};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::env::{Env, unavailable};
use super::index;
use super::items::{
    Decision, DecisionVoter, Item, MAX_CHANGES, MAX_SEATS, Roster, RosterSeat, Transfer,
};
use super::store::{Kind, Store};
use crate::error::Error;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    /// The hash of the roster that the partner has.
    roster: String,
    /// The height of the last event that it has, and the number of that block's events that it has.
    event: (u64, usize),
    /// A former partner gets one more roster, and the events up to its departure.
    is_final: bool,
}

enum Event<'a> {
    Decision(&'a Proposal),
    Transfer(Item),
}

/// Returns the next items, and moves the position past them.
pub(super) async fn next(
    env: Env<'_>,
    link: &LinkStatus,
    position: &mut Position,
) -> Result<Vec<Item>, Error> {
    let own = link.own();
    let joint = env.chain.group(&own.group);
    let joint = joint.filter(|joint| joint.joint_books().is_some() && !position.is_final);
    let seat = joint.and_then(|joint| joint.state.seats.last_of(&own.proxy));
    let seat = seat.filter(|seat| seat.link == Some(LinkState::Linked) || seat.left_at.is_some());
    let (Some(joint), Some(seat)) = (joint, seat) else {
        return Ok(Vec::new());
    };
    let mut events = events(joint, seat, position.event);
    if !events.is_empty() {
        for proxy in joint.proxies() {
            index::refresh(env, proxy.address(), proxy.position.sent.epoch).await?;
        }
    }
    let roster = Item::JointRoster(Box::new(roster(env, joint, &own.proxy).await?));
    let roster_hash = hash(&json!(roster).to_string()).to_hex();
    if roster_hash != position.roster {
        position.roster = roster_hash;
        return Ok(vec![roster]);
    }
    let mut items = Vec::new();
    let mut bytes = 0;
    events.reverse();
    while let Some((place, event)) = events.pop() {
        let item = match event {
            Event::Decision(proposal) => {
                Item::JointDecision(Box::new(decision(env, joint, proposal, &own.proxy).await?))
            }
            Event::Transfer(item) => item,
        };
        bytes += json!(item).to_string().len();
        if bytes > MAX_ATTACHMENT_BYTES / 2 && !items.is_empty() {
            return Ok(items);
        }
        position.event = place;
        items.push(item);
    }
    position.is_final = seat.left_at.is_some();
    Ok(items)
}

const fn needs_check(action: &Action) -> bool {
    matches!(
        action,
        Action::Spend { .. }
            | Action::Contribute { .. }
            | Action::PayShare { .. }
            | Action::AdmitSeat { .. }
            | Action::RemoveSeat { .. }
            | Action::ChangeSeat { .. }
            | Action::CloseVenture {}
            | Action::AmendCharter { .. }
            | Action::ChangeRules { .. }
    )
}

/// Returns the events of a partner's time in the joint group that come after a position, each with its own.
fn events<'a>(
    joint: &'a Group,
    seat: &SeatView,
    after: (u64, usize),
) -> Vec<((u64, usize), Event<'a>)> {
    let is_in_time = |at: u64| at >= seat.since && seat.left_at.is_none_or(|left| at <= left);
    let mut all = Vec::new();
    for proposal in joint.proposals() {
        if let Some(receipt) = &proposal.receipt
            && let Some(height) = receipt.height.filter(|height| height.0 >= after.0)
            && proposal.view.status == Status::Executed
            && proposal.content.actions.iter().any(needs_check)
            && proposal.electorate.contains(seat.seat)
        {
            all.push((height.0, Event::Decision(proposal)));
        }
    }
    let transfer = |to: &str, coin: &Coin| Transfer {
        to: to.to_owned(),
        amount: coin.amount.try_into().unwrap_or_default(),
    };
    let movements = &joint.history.movements;
    let start = movements.partition_point(|movement| movement.height < after.0);
    for movement in &movements[start..] {
        if movement.cause == Movement::PARTNER_SETTLED && is_in_time(movement.at) {
            let refund = Item::JointRefund(transfer(&movement.other, &movement.coin));
            all.push((movement.height, Event::Transfer(refund)));
        }
    }
    for change in joint.history.holder_changes() {
        if seat.holder.keys().contains(&change.from.as_str()) {
            let handover = Item::JointHandover(transfer(&change.to, &change.amount));
            all.push((change.height, Event::Transfer(handover)));
        }
    }
    all.sort_by_key(|(height, _)| *height);
    let mut place = (0, 0);
    let numbered = all.into_iter().map(|(height, event)| {
        place = (height, if place.0 == height { place.1 + 1 } else { 1 });
        (place, event)
    });
    numbered.filter(|(place, _)| *place > after).collect()
}

fn listed_seats(joint: &Group) -> Vec<&SeatView> {
    let all = &joint.state.seats;
    let people = all.held().filter(|seat| !seat.holder.is_group());
    all.of_groups().chain(people).take(MAX_SEATS).collect()
}

/// The receiver needs no evidence about itself.
async fn roster(env: Env<'_>, joint: &Group, receiver: &str) -> Result<Roster, Error> {
    let books = joint.joint_books();
    let mut seats = Vec::new();
    for seat in listed_seats(joint) {
        let group = seat.holder.is_group().then(|| seat.holder.keys().concat());
        let proxy = group.as_deref().filter(|group| *group != receiver);
        let proxy = proxy.and_then(|address| joint.proxy(address));
        let mut changes = Vec::new();
        if let Some(proxy) = proxy {
            let store = Store {
                db: env.db,
                proxy: proxy.address(),
            };
            let stored: Vec<Evidence> = store.all(Kind::Change, "").await?;
            changes.extend(
                stored
                    .into_iter()
                    .map(|change| change.signed)
                    .take(MAX_CHANGES),
            );
        }
        let mut shares = books.iter().flat_map(|books| &books.partners);
        let share = shares.find(|share| share.seat == seat.seat);
        seats.push(RosterSeat {
            seat: seat.seat,
            group,
            votes: seat.left_at.is_none()
                && seat.link != Some(LinkState::Offered)
                && seat.standing.is_core()
                && seat.weight > 0,
            paid_in: share.map(|share| share.paid_in).unwrap_or_default(),
            terms: proxy.map(|proxy| proxy.terms.clone()),
            changes,
        });
    }
    let holder = books.map(|books| books.account_holder.clone());
    Ok(Roster {
        charter: joint.state.about.charter.charter.clone(),
        account_holder: holder.unwrap_or_default(),
        seats,
    })
}

async fn decision(
    env: Env<'_>,
    joint: &Group,
    proposal: &Proposal,
    receiver: &str,
) -> Result<Decision, Error> {
    let view = &proposal.view;
    let reader = GroupReader::new(env.client, joint.address());
    let seats = Vec::from_iter(proposal.electorate.iter().take(MAX_SEATS));
    let mut voters = Vec::new();
    for page in seats.chunks(MAX_PAGE as usize) {
        let votes = reader.seat_votes(view.proposal, page.to_vec()).await;
        for (seat, vote) in page.iter().zip(votes.map_err(unavailable)?) {
            let ballot = vote.ballot.filter(|ballot| !ballot.lapsed);
            let cast = ballot.map(|ballot| ballot.cast);
            let holder = joint.state.seats.get(*seat).map(|seat| &seat.holder);
            let address = holder
                .map(|holder| holder.keys().concat())
                .unwrap_or_default();
            let is_remote = address != receiver && joint.proxy(&address).is_some();
            let mut signed = None;
            if is_remote && matches!(cast, Some(Cast::Upstream { .. })) {
                let store = Store {
                    db: env.db,
                    proxy: &address,
                };
                signed = store.last(Kind::Vote, &view.proposal.to_string()).await?;
            }
            voters.push(DecisionVoter {
                seat: *seat,
                weight: vote.weight,
                cast,
                signed,
            });
        }
    }
    let phase = view.consent.as_ref().map(|consent| consent.phase);
    Ok(Decision {
        proposal: view.proposal,
        version: view.version,
        title: view.title.clone(),
        content: proposal.content.clone(),
        is_fallback: phase == Some(Phase::Fallback),
        voters,
    })
}
