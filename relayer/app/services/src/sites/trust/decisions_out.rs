//! Sends a partner what it needs to check a joint group's payments: the roster, and the other partners' signed votes.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::charter::{Basis, LaterStage};
use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::msg::{LinkSide, LinkState, SeatView};
use folkmoot_journal::{Group, Movement, Proposal};
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_protocol::links::proxy::statement::hash;
use folkmoot_protocol::links::{MAX_ATTACHMENT_BYTES, SignedStatement, Stage};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{HouseWord, Phase, ReviewMode, Status};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::base::error::Error;
use crate::links::trust::env::{Env, unavailable};
use crate::links::trust::index;
use crate::links::trust::items::{
    Decision, DecisionReview, DecisionVoter, Item, MAX_CHANGES, MAX_SEATS, Roster, RosterOverseer,
    RosterSeat, Transfer,
};
use crate::links::trust::store::{Kind, Store};

/// A cursor has a position for each federation, and must stay short.
const HASH_DIGITS: usize = 16;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    /// The hash of the roster that the partner has.
    roster: String,
    /// The height of the last event that it has, and the number of that block's events that it has.
    event: (u64, usize),
    /// A former partner gets one more roster, and the events up to its departure.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_final: bool,
}

enum Event<'a> {
    Decision(&'a Proposal),
    Transfer(Item),
}

/// Returns up to `limit` of a joint group's next items for the partner at an address, and moves the position past them.
pub(super) async fn next(
    env: Env<'_>,
    (joint, partner): (&Group, &str),
    position: &mut Position,
    limit: usize,
) -> Result<Vec<Item>, Error> {
    let seat = joint.state.seats.last_of(partner);
    let seat = seat.filter(|seat| seat.link == Some(LinkState::Linked) || seat.left_at.is_some());
    let Some(seat) = seat.filter(|_| joint.joint_books().is_some() && !position.is_final) else {
        return Ok(Vec::new());
    };
    let mut events = events(joint, seat, position.event);
    if !events.is_empty() {
        refresh_evidence(env, joint).await?;
    }
    let roster = Item::JointRoster(Box::new(roster(env, joint, partner).await?));
    let mut roster_hash = hash(&json!(roster).to_string()).to_hex();
    roster_hash.truncate(HASH_DIGITS);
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
                Item::JointDecision(Box::new(decision(env, joint, proposal, partner).await?))
            }
            Event::Transfer(item) => item,
        };
        bytes += json!(item).to_string().len();
        if items.len() == limit || (bytes > MAX_ATTACHMENT_BYTES / 2 && !items.is_empty()) {
            return Ok(items);
        }
        position.event = place;
        items.push(item);
    }
    position.is_final = seat.left_at.is_some();
    Ok(items)
}

/// Copies the latest signed statements of a joint group's partners and oversight groups.
pub(super) async fn refresh_evidence(env: Env<'_>, joint: &Group) -> Result<(), Error> {
    let is_by_members = basis(joint) == Basis::ByMembers;
    for proxy in joint.proxies() {
        let epoch = proxy.position.sent.epoch;
        index::refresh(env, proxy.address(), epoch).await?;
        if proxy.side == LinkSide::Reviewed || (proxy.side == LinkSide::Above && is_by_members) {
            index::search_results(env, proxy.address(), epoch).await?;
        }
    }
    Ok(())
}

fn basis(joint: &Group) -> Basis {
    joint.state.about.charter.charter.weighting.basis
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
            | Action::Leave { .. }
            | Action::DismissHouse { .. }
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
    // An account holder that has left still pays the refunds of its settlement, which can come later.
    let settlements = &joint.history.settlements().periods;
    let pays_at = |at: u64| {
        settlements.iter().any(|settled| {
            settled.at == at
                && seat
                    .holder
                    .keys()
                    .contains(&settled.account_holder.as_str())
        })
    };
    let is_in_time =
        |at: u64| at >= seat.since && (seat.left_at.is_none_or(|left| at <= left) || pays_at(at));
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

const fn store<'a>(env: Env<'a>, proxy: &'a str) -> Store<'a> {
    Store { db: env.db, proxy }
}

async fn key_changes(store: Store<'_>) -> Result<Vec<SignedStatement>, Error> {
    let stored: Vec<Evidence> = store.all(Kind::Change, "").await?;
    let signed = stored.into_iter().map(|change| change.signed);
    Ok(signed.take(MAX_CHANGES).collect())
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
        let mut size = None;
        if let Some(proxy) = proxy {
            let store = store(env, proxy.address());
            changes = key_changes(store).await?;
            size = store.last(Kind::Size, "").await?;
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
            weight: (basis(joint) != Basis::Equal).then_some(seat.weight),
            size,
        });
    }
    let mut overseers = Vec::new();
    for proxy in joint.proxies() {
        if proxy.side == LinkSide::Reviewed && proxy.stage != Stage::Created {
            overseers.push(RosterOverseer {
                terms: proxy.terms.clone(),
                changes: key_changes(store(env, proxy.address())).await?,
            });
        }
    }
    let holder = books.map(|books| books.account_holder.clone());
    Ok(Roster {
        charter: joint.state.about.charter.charter.clone(),
        account_holder: holder.unwrap_or_default(),
        seats,
        overseers,
        receiver: Some(receiver.to_owned()),
    })
}

async fn decision(
    env: Env<'_>,
    joint: &Group,
    proposal: &Proposal,
    receiver: &str,
) -> Result<Decision, Error> {
    let view = &proposal.view;
    Ok(Decision {
        proposal: view.proposal,
        version: view.version,
        title: view.title.clone(),
        content: proposal.content.clone(),
        is_fallback: is_fallback(proposal),
        voters: voters(env, joint, proposal, receiver).await?,
        reviews: reviews(env, proposal).await?,
    })
}

pub(super) fn is_fallback(proposal: &Proposal) -> bool {
    let consent = proposal.view.consent.as_ref();
    consent.is_some_and(|consent| consent.phase == Phase::Fallback)
}

pub(super) async fn voters(
    env: Env<'_>,
    joint: &Group,
    proposal: &Proposal,
    receiver: &str,
) -> Result<Vec<DecisionVoter>, Error> {
    let number = proposal.view.proposal;
    let reader = GroupReader::new(env.client, joint.address());
    let seats: Vec<_> = proposal.electorate.iter().take(MAX_SEATS).collect();
    let mut voters = Vec::new();
    for page in seats.chunks(MAX_PAGE as usize) {
        let votes = reader.seat_votes(number, page.to_vec()).await;
        for (seat, vote) in page.iter().zip(votes.map_err(unavailable)?) {
            let ballot = vote.ballot.filter(|ballot| !ballot.lapsed);
            let holder = joint.state.seats.get(*seat).map(|seat| &seat.holder);
            let address = holder
                .map(|holder| holder.keys().concat())
                .unwrap_or_default();
            let mut signed = None;
            if address != receiver && joint.proxy(&address).is_some() {
                let store = store(env, &address);
                signed = store.last(Kind::Vote, &number.to_string()).await?;
            }
            voters.push(DecisionVoter {
                seat: *seat,
                weight: vote.weight,
                cast: ballot.map(|ballot| ballot.cast),
                signed,
            });
        }
    }
    Ok(voters)
}

async fn reviews(env: Env<'_>, proposal: &Proposal) -> Result<Vec<DecisionReview>, Error> {
    let number = proposal.view.proposal.to_string();
    let mut reviews = Vec::new();
    for stage in &proposal.view.stages {
        let LaterStage::Refer(review) = &stage.stage else {
            continue;
        };
        let word = stage.review.and_then(|facts| facts.word);
        let kind = match word {
            Some(HouseWord::Yes { .. }) => Kind::Vote,
            _ if review.mode == ReviewMode::Escalate => continue,
            _ => Kind::NoVeto,
        };
        reviews.push(DecisionReview {
            group: review.house.clone(),
            signed: store(env, &review.house).last(kind, &number).await?,
        });
    }
    Ok(reviews)
}
