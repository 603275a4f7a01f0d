//! Makes, replaces and revokes a batch's links. Nothing takes effect until the inviter has signed the new root.

use std::collections::HashSet;

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::SeatId;

use super::batch::BatchView;
use super::keys::{LINK_LIFETIME, Leaf, Leaves, Seed};
use super::routes::{InvitationStatus, LinkAction, PersonalLink};
use crate::base::error::Error;
use crate::base::people::invitee::Invitee;
use crate::base::register::members::{MemberList, forget_sign_in_requests};

/// How the links of a [`Draft`] reach their people.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Medium {
    Mail,
    /// The inviter's browser keeps the seed, and opens the sheet after signing.
    Sheet,
    /// The inviter's program gets the links at once.
    Response,
}

/// A change of links that the inviter has yet to sign.
pub struct Draft {
    pub message: ExecuteMsg,
    pub root: HexBinary,
    /// By name.
    pub people: Vec<Invitee>,
    pub seed: Seed,
    /// When the new links expire, in Unix seconds.
    pub expires: u64,
}

impl Draft {
    /// Returns the links with their secrets.
    pub fn links(&self, view: &BatchView<'_>, origin: &str) -> Vec<PersonalLink> {
        let resolver = view.cx.resolver();
        let link = |invitee: &Invitee| PersonalLink {
            name: resolver.shown(&invitee.name),
            email: invitee.email.clone(),
            link: self.seed.link(origin, invitee),
            expires: self.expires,
        };
        self.people.iter().map(link).collect()
    }
}

/// Returns the person at a place, or else everybody who needs a link and can get it in this way, by name.
pub async fn choose(
    view: &BatchView<'_>,
    action: LinkAction,
    place: Option<u32>,
) -> Result<Vec<Invitee>, Error> {
    view.require_inviter()?;
    let roster = &view.progress.roster;
    let places = match place {
        Some(place) if !roster.entries.contains_key(&place) => {
            return Err(Error::missing("invitee-unknown"));
        }
        Some(place) if view.unclaimed(place).is_none() => {
            return Err(Error::conflict("already-joined"));
        }
        Some(place) => vec![place],
        None if action == LinkAction::Revoke => return Err(Error::invalid("revoke-needs-person")),
        None => {
            // Printing replaces the links that are stuck in the outbox only if that is all it can mean.
            let replaces_waiting = action == LinkAction::Print && view.counts().need_link == 0;
            let mut places = roster.by_name.clone();
            places.retain(|place| match view.status(*place) {
                InvitationStatus::Waiting => replaces_waiting,
                status => status.needs_link(),
            });
            places
        }
    };
    let mut people = view.invitees(&places).await?;
    if action != LinkAction::Revoke {
        let list = MemberList::of(view.cx, view.group);
        people.retain(|invitee| !list.has_outlived(view.batch.batch, invitee.place));
    }
    if action == LinkAction::Mail && place.is_none() {
        people.retain(|invitee| !invitee.email.is_empty());
    }
    Ok(people)
}

/// Gives the [chosen](choose) people new links, or revokes theirs if there is no medium.
pub async fn issue(
    view: &BatchView<'_>,
    people: Vec<Invitee>,
    medium: Option<Medium>,
) -> Result<Draft, Error> {
    view.require_inviter()?;
    let BatchView {
        cx, group, batch, ..
    } = *view;
    let all = Invitee::of_list(cx.db, group.address(), &batch.spec.list.to_hex()).await?;
    let mut leaves = Leaves::current(cx.db, group, batch, &all).await?;
    let seed = Seed::random();
    let expires = LINK_LIFETIME.after(cx.now());
    let sheet = matches!(medium, Some(Medium::Sheet | Medium::Mail)).then(|| seed.sheet());
    for invitee in &people {
        let leaf = medium.map_or(Leaf::Revoked, |medium| Leaf::Issued {
            key: seed.public_key(invitee.place),
            expires,
            is_printed: medium != Medium::Mail,
            awaits_printing: medium == Medium::Sheet,
            sheet,
        });
        leaves.0.insert(invitee.place, leaf);
    }
    let list = MemberList::of(cx, group);
    for place in list.ended_places(batch.batch) {
        leaves.0.insert(place, Leaf::Revoked);
    }
    let root = leaves.root(&all);
    leaves
        .store(cx.db, group.address(), batch, &root, cx.clock)
        .await?;
    let asking: HashSet<SeatId> = list.asking().map(|(entry, _)| entry.number).collect();
    let entries = people
        .iter()
        .filter_map(|invitee| list.at_place(batch.batch, invitee.place));
    let answered: Vec<_> = entries
        .map(|entry| entry.number)
        .filter(|number| asking.contains(number))
        .collect();
    forget_sign_in_requests(cx.db, group.address(), &answered).await?;
    Ok(Draft {
        message: ExecuteMsg::IssueInvitations {
            batch: batch.batch,
            revision: batch.revision,
            root: root.clone(),
        },
        root,
        people,
        seed,
        expires: expires.min(batch.until),
    })
}
