//! The part of the inbox that release f30740b has. Programs match on [`Matter`] exhaustively, so add new kinds to [`Topic`].

use folkmoot_api::msg::SeatView;
use folkmoot_rules::SeatId;

use crate::inbox::Topic;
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

    /// Returns the items of [`Model::inbox`] that a [`Matter`] can describe, nearest deadline first.
    pub fn needs(&self, wallet: &str) -> Vec<Need<'_>> {
        let items = self.inbox(wallet).into_iter();
        let needs = items.filter_map(|item| {
            let matter = match item.topic {
                Topic::Matter(matter) => matter,
                Topic::WalletRemoval(_) => Matter::Wallet,
                _ => return None,
            };
            Some(item.need(matter))
        });
        needs.collect()
    }
}
