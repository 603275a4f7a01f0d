//! Sends a joint group's partner what it needs to check the payments of the federations above that group.
//!
//! A federation on this site writes its items as for any partner, and one on another site has sent them. Each group on
//! the way down adds the votes from which it got its own.

use std::collections::BTreeMap;

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{Group, Model};
use serde::{Deserialize, Serialize};

use super::decisions_out;
use super::relayed::Relayed;
use crate::base::error::Error;
use crate::base::membership::has_joined;
use crate::base::secret::id_of;
use crate::links::trust::env::Env;
use crate::links::trust::items::{Above, Item, Level, Mirror};
use crate::links::trust::store::{Kind, Store};

/// The most federations on this site, and links with others, that one cursor has room for.
const MAX_SOURCES: usize = 8;
const KEY_DIGITS: usize = 6;

/// By the start of each path's hash.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    here: BTreeMap<String, decisions_out::Position>,
    /// The number of relayed items that need nothing more.
    elsewhere: BTreeMap<String, u64>,
}

/// A group of this site, and the address of a federation that it has joined.
type Step<'m> = (&'m Group, &'m str);

/// Returns the paths from a joint group up to each federation, nearest first. A path ends where it leaves this site.
fn paths<'m>(chain: &'m Model, joint: &'m Group) -> Vec<Vec<Step<'m>>> {
    let mut found: Vec<Vec<Step<'m>>> = Vec::new();
    let mut waiting: Vec<(&'m Group, Vec<Step<'m>>)> = vec![(joint, Vec::new())];
    while !waiting.is_empty() && found.len() < MAX_SOURCES {
        let (group, path) = waiting.remove(0);
        let extended = |address: &'m str| [path.as_slice(), &[(group, address)]].concat();
        for (higher, seat) in chain.seats_of(group.address()) {
            if higher.remote().is_none() && higher.joint_books().is_some() && has_joined(seat) {
                found.push(extended(higher.address()));
                waiting.push((higher, extended(higher.address())));
            }
        }
        let links = group.proxies().iter();
        let upwards = links.filter(|proxy| proxy.side == LinkSide::Below);
        found.extend(upwards.map(|proxy| extended(proxy.address())));
    }
    found.truncate(MAX_SOURCES);
    found
}

/// Returns the next item for a joint group's current partner, and moves the position past it.
pub(super) async fn next(
    env: Env<'_>,
    (joint, partner): (&Group, &str),
    position: &mut Position,
) -> Result<Option<Item>, Error> {
    let seat = joint.state.seats.of(partner);
    let Some(seat) = seat.filter(|seat| has_joined(seat) && joint.joint_books().is_some()) else {
        return Ok(None);
    };
    for path in paths(env.chain, joint) {
        let Some(&(top, address)) = path.last() else {
            continue;
        };
        let addresses: Vec<_> = path.iter().map(|(_, address)| *address).collect();
        let mut key = id_of(&addresses.concat());
        key.truncate(KEY_DIGITS);
        let is_known = position.here.contains_key(&key) || position.elsewhere.contains_key(&key);
        if !is_known && position.here.len() + position.elsewhere.len() >= MAX_SOURCES {
            continue;
        }
        let item = match env
            .chain
            .group(address)
            .filter(|_| top.proxy(address).is_none())
        {
            Some(federation) => {
                let own = position.here.entry(key).or_default();
                let mut items =
                    decisions_out::next(env, (federation, top.address()), own, 1).await?;
                items.pop().map(Above::of)
            }
            None => {
                let sent = position.elsewhere.entry(key).or_default();
                next_relayed(env, address, sent, seat.since).await?
            }
        };
        if let Some(item) = item {
            return carry_down(env, &path, partner, item).await;
        }
    }
    Ok(None)
}

/// Of the items from before the partner joined, it needs only each federation's last roster.
async fn next_relayed(
    env: Env<'_>,
    proxy: &str,
    sent: &mut u64,
    joined_at: u64,
) -> Result<Option<Above>, Error> {
    let store = Store { db: env.db, proxy };
    let waiting: Vec<Relayed> = store.after(Kind::Relayed, "", *sent).await?;
    let is_old_roster =
        |item: &Relayed| item.at < joined_at && matches!(item.above.item, Item::JointRoster(_));
    for (place, item) in waiting.iter().enumerate() {
        *sent += 1;
        let mut later = waiting[place + 1..].iter();
        let is_last_roster = is_old_roster(item)
            && !later.any(|other| is_old_roster(other) && other.above.path() == item.above.path());
        if item.at >= joined_at || is_last_roster {
            return Ok(Some(item.above.clone()));
        }
    }
    Ok(None)
}

/// Adds a level for each step of the path. Returns `None` for a decision from before the partner had a vote.
async fn carry_down(
    env: Env<'_>,
    path: &[Step<'_>],
    partner: &str,
    mut above: Above,
) -> Result<Option<Item>, Error> {
    for (place, &(group, federation)) in path.iter().enumerate().rev() {
        let below = path[..place].last();
        let receiver = below.map_or(partner, |(below, _)| below.address());
        let mut mirror = None;
        if let Item::JointDecision(decision) = &above.item {
            let asked = match above.levels.first() {
                Some(level) => level.mirror.as_ref().map(|mirror| mirror.proposal),
                None => Some(decision.proposal),
            };
            let question = asked.map(|asked| (federation, asked));
            let content_hash = decision.content_hash();
            let found = group.proposals().rev().find(|proposal| {
                question.is_some()
                    && proposal.mirrors() == question
                    && Some(&proposal.view.content_hash) == content_hash.as_ref()
            });
            if let Some(proposal) = found {
                let seat = group.state.seats.last_of(receiver);
                if !seat.is_some_and(|seat| proposal.electorate.contains(seat.seat)) {
                    return Ok(None);
                }
                decisions_out::refresh_evidence(env, group).await?;
                mirror = Some(Mirror {
                    proposal: proposal.view.proposal,
                    is_fallback: decisions_out::is_fallback(proposal),
                    voters: decisions_out::voters(env, group, proposal, receiver).await?,
                });
            }
        }
        let group = federation.to_owned();
        above.levels.insert(0, Level { group, mirror });
    }
    let is_allowed = above.levels.len() <= usize::from(MAX_DEPTH);
    Ok(is_allowed.then(|| Item::JointAbove(Box::new(above))))
}
