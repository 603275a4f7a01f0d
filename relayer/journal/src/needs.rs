//! What waits for a member.

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_rules::{ReviewMode, SeatId, Status};

use crate::model::{Group, Model};
use crate::state::{Notice, Proposal};

/// Something that a seat can still do something about.
#[derive(Debug, Clone, Copy)]
pub struct Need<'a> {
    /// Where.
    pub group: &'a Group,
    /// Who.
    pub seat: SeatId,
    /// What.
    pub matter: Matter<'a>,
    /// Until when, unix seconds.
    pub until: u64,
}

impl Need<'_> {
    /// What it is about, as members wrote it.
    pub fn subject(&self) -> String {
        match self.matter {
            Matter::Vote(one) | Matter::Amend(one) | Matter::Objection(one) => {
                format!("#{} {}", one.view.proposal, one.view.title)
            }
            Matter::Notice(one) => one.view.title.clone(),
            Matter::Nomination(role) => role.to_owned(),
            Matter::Wallet => self
                .group
                .state
                .seats
                .get(self.seat)
                .map(|seat| seat.name.clone())
                .unwrap_or_default(),
        }
    }
}

/// What a need is.
#[derive(Debug, Clone, Copy)]
pub enum Matter<'a> {
    /// It has not voted, nor a delegate for it.
    Vote(&'a Proposal),
    /// Its own proposal is blocked.
    Amend(&'a Proposal),
    /// Its objection is being resolved.
    Objection(&'a Proposal),
    /// Its group may stop another's decision.
    Notice(&'a Notice),
    /// Somebody gets this role unless it objects.
    Nomination(&'a str),
    /// One of its wallets is being dropped.
    Wallet,
}

impl Matter<'_> {
    /// Its kind in a word.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Vote(_) => "vote",
            Self::Amend(_) => "amend",
            Self::Objection(_) => "objection",
            Self::Notice(_) => "notice",
            Self::Nomination(_) => "nomination",
            Self::Wallet => "wallet",
        }
    }
}

impl Model {
    /// The seats that a wallet holds or held.
    pub fn seats_of<'a>(&'a self, wallet: &str) -> impl Iterator<Item = (&'a Group, &'a SeatView)> {
        self.groups
            .values()
            .filter_map(move |group| Some((group.as_ref(), group.state.seats.last_of(wallet)?)))
    }

    /// What waits for a wallet in all its groups, nearest deadline first.
    pub fn needs(&self, wallet: &str) -> Vec<Need<'_>> {
        let mut all = Vec::new();
        for (group, seat) in self
            .seats_of(wallet)
            .filter(|(_, seat)| seat.left_at.is_none())
        {
            all.extend(
                matters(group, seat, self.now.at).map(|(matter, until)| Need {
                    group,
                    seat: seat.seat,
                    matter,
                    until,
                }),
            );
        }
        all.sort_by_key(|need| need.until);
        all
    }
}

fn matters<'a>(
    group: &'a Group,
    own: &'a SeatView,
    now: u64,
) -> impl Iterator<Item = (Matter<'a>, u64)> {
    let seat = own.seat;
    let proposals = group
        .proposals()
        .filter_map(move |one| match one.view.status {
            _ if one.waits_for(seat) => Some((Matter::Vote(one), one.view.deadline)),
            Status::Resolving { until } if one.view.origin == (Origin::Own { seat }) => {
                Some((Matter::Amend(one), until))
            }
            Status::Resolving { until } if one.has_objection_of(seat) => {
                Some((Matter::Objection(one), until))
            }
            _ => None,
        });
    let notices = group
        .state
        .notices
        .iter()
        .filter(|one| one.is_open() && one.view.mode == ReviewMode::Optimistic);
    let nominations = group.state.about.roles.iter().flat_map(move |role| {
        let open = role
            .nominations
            .iter()
            .filter(move |one| one.until > now && one.objection.is_none() && one.by != seat);
        open.map(|one| (Matter::Nomination(&role.role.name), one.until))
    });
    let of_the_core = notices
        .map(|one| (Matter::Notice(one), one.view.ends.at))
        .chain(nominations);
    proposals
        .chain(of_the_core.filter(|_| own.standing.is_core()))
        .chain(own.dropping.iter().map(|one| (Matter::Wallet, one.from)))
}
