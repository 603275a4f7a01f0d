//! The inbox types that release f30740b has. Programs match on [`Matter`] exhaustively, so add new kinds to `Topic`.

use folkmoot_rules::SeatId;

use crate::model::Group;
use crate::model::state::{Notice, Proposal};

/// An action that a seat can still take.
#[derive(Debug, Clone, Copy)]
pub struct Need<'a> {
    /// The group that the seat belongs to.
    pub group: &'a Group,
    /// The seat that can act.
    pub seat: SeatId,
    /// The kind of action, with its details.
    pub matter: Matter<'a>,
    /// The deadline, in Unix seconds.
    pub until: u64,
}

impl Need<'_> {
    /// Names the proposal, role or seat concerned. Members wrote this text, so escape it before display.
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

/// The kinds of [`Need`].
#[derive(Debug, Clone, Copy)]
pub enum Matter<'a> {
    /// Neither the seat nor its delegate has voted.
    Vote(&'a Proposal),
    /// The seat's own proposal is blocked.
    Amend(&'a Proposal),
    /// The seat's objection is being resolved.
    Objection(&'a Proposal),
    /// The seat's group may veto another group's decision.
    Notice(&'a Notice),
    /// A nominee gets this role unless the seat objects.
    Nomination(&'a str),
    /// One of the seat's wallets is being removed.
    Wallet,
}

impl Matter<'_> {
    /// Returns the kind as a lower-case word.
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
