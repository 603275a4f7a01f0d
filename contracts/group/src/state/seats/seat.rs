//! The seat type, with the data specific to each kind of holder.

use folkmoot_rules::Seconds;
use folkmoot_wire::{Decode, Encode, Sink, Source};

use crate::charter::{Basis, Weighting};
use crate::error::{Because, SeatError};
use crate::msg::{AnnouncedWeight, Height, SeatId, Standing};
use crate::state::seats::own_wallets::OwnWallets;
use crate::wallet::{Holder, Wallet};

/// A membership in the group. Only code in this folder changes it.
#[derive(Clone, Debug)]
pub struct Seat {
    /// Display name.
    pub(crate) name: String,
    pub(crate) occupant: Occupant,
    pub(crate) standing: Standing,
    /// The current voting weight.
    pub(crate) weight: u64,
    /// The weight to use under fixed weighting.
    pub(crate) fixed: u64,
    /// When the seat was admitted, in Unix seconds.
    pub(crate) since: u64,
    /// The block in which the seat was admitted.
    pub(crate) since_height: Height,
    /// The block in which its weight last changed.
    pub(crate) changed_height: Height,
    /// Increases only when a decision changes the seat. A proposed change must name the revision that it is based on.
    pub(crate) revision: u32,
    /// When the seat was given up or removed, in Unix seconds.
    pub(crate) left_at: Option<u64>,
    /// The weight from the seat's contribution to the last cycle. `None` if seats weigh equally until the next cycle.
    pub(crate) contributed: Option<u64>,
    /// Whether any seat has delegated to this one. If so, its ballots look up the delegators.
    pub(crate) delegate: bool,
    /// The block in which the seat's listed address last changed.
    pub(crate) shown_height: Option<Height>,
}

/// A seat's holder, with the data specific to that kind of holder.
#[derive(Clone, Debug)]
pub(crate) enum Occupant {
    /// A person, or several people who sign together.
    Keys(OwnWallets),
    /// A group on this chain.
    Group {
        address: String,
        /// The agreed or offered lead time.
        lead_time: Seconds,
        link: Link,
    },
    /// Any other contract.
    Contract { address: String },
}

/// The state of the link with the group that holds a seat.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Link {
    /// Only this group has agreed.
    Offered,
    /// Both groups have agreed.
    Linked(Members),
}

/// The number of core seats in a linked group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Members {
    /// The count that currently determines the seat's weight.
    pub counted: u64,
    /// An increase that has been announced but not applied.
    pub announced: Option<AnnouncedWeight>,
}

impl From<Holder> for Occupant {
    /// Creates the occupant for a new holder. A group starts with an offered link.
    fn from(holder: Holder) -> Self {
        match holder {
            Holder::Keys {
                wallets,
                signatures,
            } => Self::Keys(OwnWallets::new(wallets, signatures)),
            Holder::Group { address, lead_time } => Self::Group {
                address,
                lead_time,
                link: Link::Offered,
            },
            Holder::Contract { address } => Self::Contract { address },
        }
    }
}

/// An occupant flattened into the fields that any kind of holder can have.
pub(crate) struct OccupantFields {
    pub holder: Holder,
    /// Set for a linked group.
    pub members: Option<Members>,
    /// The announced removals, each with the time at which it takes effect, in Unix seconds.
    pub dropping: Vec<(Wallet, u64)>,
    /// The wallets that have been offered a place.
    pub offered: Vec<Wallet>,
}

impl From<Occupant> for OccupantFields {
    fn from(occupant: Occupant) -> Self {
        let of = |holder| Self {
            holder,
            members: None,
            dropping: Vec::new(),
            offered: Vec::new(),
        };
        match occupant {
            Occupant::Keys(own) => Self {
                dropping: own.dropping,
                offered: own.offered,
                ..of(Holder::Keys {
                    wallets: own.wallets,
                    signatures: own.signatures,
                })
            },
            Occupant::Group {
                address,
                lead_time,
                link,
            } => Self {
                members: match link {
                    Link::Offered => None,
                    Link::Linked(members) => Some(members),
                },
                ..of(Holder::Group { address, lead_time })
            },
            Occupant::Contract { address } => of(Holder::Contract { address }),
        }
    }
}

impl Seat {
    /// Returns the keys under which the seat is indexed: its wallets, or its contract's address.
    #[must_use]
    pub fn keys(&self) -> Vec<&str> {
        match &self.occupant {
            Occupant::Keys(own) => own.wallets.iter().map(Wallet::key).collect(),
            Occupant::Group { address, .. } | Occupant::Contract { address } => vec![address],
        }
    }

    /// Returns the seat's listed address: its first Cosmos wallet, or otherwise its first key.
    #[must_use]
    pub fn address(&self) -> &str {
        let on_chain = self.wallets().and_then(|own| {
            let mut wallets = own.wallets.iter();
            wallets.find(|wallet| matches!(wallet, Wallet::Cosmos(_)))
        });
        match on_chain {
            Some(wallet) => wallet.key(),
            None => self.keys().first().copied().unwrap_or_default(),
        }
    }

    /// Returns the address of the group or other contract that holds the seat.
    #[must_use]
    pub fn contract(&self) -> Option<&str> {
        match &self.occupant {
            Occupant::Keys(_) => None,
            Occupant::Group { address, .. } | Occupant::Contract { address } => Some(address),
        }
    }

    /// Returns the address of the group that holds the seat, whether linked or only offered.
    #[must_use]
    pub fn group(&self) -> Option<&str> {
        match &self.occupant {
            Occupant::Group { address, .. } => Some(address),
            Occupant::Keys(_) | Occupant::Contract { .. } => None,
        }
    }

    /// Whether this is a group seat, linked or only offered.
    #[must_use]
    pub const fn is_group(&self) -> bool {
        matches!(self.occupant, Occupant::Group { .. })
    }

    /// Whether the holder has taken up the seat. A group does so once both sides agree, and any other holder
    /// immediately.
    #[must_use]
    pub const fn has_joined(&self) -> bool {
        !matches!(
            self.occupant,
            Occupant::Group {
                link: Link::Offered,
                ..
            }
        )
    }

    /// Returns the agreed or offered lead time of a group seat.
    #[must_use]
    pub const fn lead_time(&self) -> Option<Seconds> {
        match &self.occupant {
            Occupant::Group { lead_time, .. } => Some(*lead_time),
            _ => None,
        }
    }

    /// Marks a group seat as linked. `members` is that group's number of core seats.
    pub(crate) fn mark_linked(&mut self, members: u64) {
        if let Occupant::Group { link, .. } = &mut self.occupant {
            *link = Link::Linked(Members {
                counted: members,
                announced: None,
            });
        }
    }

    /// Returns the wallets, unless a group or another contract holds the seat.
    #[must_use]
    pub const fn wallets(&self) -> Option<&OwnWallets> {
        match &self.occupant {
            Occupant::Keys(own) => Some(own),
            _ => None,
        }
    }

    /// Returns the wallets for updating. Fails if a group or another contract holds the seat.
    pub(crate) const fn wallets_mut(&mut self, id: SeatId) -> Result<&mut OwnWallets, SeatError> {
        match &mut self.occupant {
            Occupant::Keys(own) => Ok(own),
            _ => Err(no_wallets_error(id)),
        }
    }

    /// Whether a wallet or contract still acts for the seat.
    #[must_use]
    pub fn acts(&self, key: &str, now: u64) -> bool {
        let dropped = self.wallets().is_some_and(|own| own.is_removed(key, now));
        !self.has_left() && self.keys().contains(&key) && !dropped
    }

    /// Whether a wallet or contract acts for the seat, and its removal is not announced.
    #[must_use]
    pub fn stays(&self, key: &str, now: u64) -> bool {
        self.acts(key, now)
            && !self
                .wallets()
                .is_some_and(|own| own.is_removal_announced(key))
    }

    /// Whether the seat was given up or removed.
    #[must_use]
    pub const fn has_left(&self) -> bool {
        self.left_at.is_some()
    }

    /// Ends the seat. Offers and announced changes end too, because nobody could cancel them any more.
    pub(crate) fn end(&mut self, now: u64) {
        self.left_at = Some(now);
        match &mut self.occupant {
            Occupant::Keys(own) => own.cancel_pending_changes(now),
            Occupant::Group {
                link: Link::Linked(members),
                ..
            } => members.announced = None,
            Occupant::Group { .. } | Occupant::Contract { .. } => {}
        }
    }

    /// Returns whether the holder is a core member, a contributor or an observer.
    #[must_use]
    pub const fn standing(&self) -> Standing {
        self.standing
    }

    /// Returns the revision, which starts at 1 and increases with each change by a decision.
    #[must_use]
    pub const fn revision(&self) -> u32 {
        self.revision
    }

    /// Whether the seat's ballots need to look up delegators.
    #[must_use]
    pub const fn is_delegate(&self) -> bool {
        self.delegate
    }

    /// Whether this is an active core seat: it has not ended, and if it is a group seat, the group has joined.
    #[must_use]
    pub fn is_core(&self) -> bool {
        self.standing == Standing::Core && !self.has_left() && self.has_joined()
    }

    /// Computes the seat's weight under a weighting.
    pub(crate) fn weight_under(&self, weighting: Weighting) -> u64 {
        if !self.is_core() {
            return 0;
        }
        let weight = match (weighting.basis, &self.occupant) {
            (
                Basis::ByMembers,
                Occupant::Group {
                    link: Link::Linked(members),
                    ..
                },
            ) => members.counted,
            (Basis::Equal | Basis::ByMembers, _) => 1,
            (Basis::Fixed, _) => self.fixed,
            (Basis::ByContribution, _) => self.contributed.unwrap_or(1),
        };
        weight.min(weighting.cap.unwrap_or(u64::MAX))
    }
}

/// Builds the error for an operation that needs a seat with wallets.
pub(crate) const fn no_wallets_error(id: SeatId) -> SeatError {
    SeatError::Change {
        seat: id,
        why: Because::NoWallets,
    }
}

/// The stored layout of a seat, with the fields of every kind of holder flattened.
#[derive(Encode, Decode)]
struct Stored {
    name: String,
    holder: Holder,
    standing: Standing,
    weight: u64,
    fixed: u64,
    members: Option<u64>,
    since: u64,
    since_height: Height,
    changed_height: Height,
    revision: u32,
    linked: bool,
    announced: Option<AnnouncedWeight>,
    dropping: Vec<(Wallet, u64)>,
    left_at: Option<u64>,
    contributed: Option<u64>,
    delegate: bool,
    offered: Vec<Wallet>,
    shown_height: Option<Height>,
}

impl Encode for Seat {
    fn encode(&self, sink: &mut Sink) {
        let seat = self.clone();
        let OccupantFields {
            holder,
            members,
            dropping,
            offered,
        } = seat.occupant.into();
        let stored = Stored {
            name: seat.name,
            holder,
            standing: seat.standing,
            weight: seat.weight,
            fixed: seat.fixed,
            members: members.map(|members| members.counted),
            since: seat.since,
            since_height: seat.since_height,
            changed_height: seat.changed_height,
            revision: seat.revision,
            linked: members.is_some(),
            announced: members.and_then(|members| members.announced),
            dropping,
            left_at: seat.left_at,
            contributed: seat.contributed,
            delegate: seat.delegate,
            offered,
            shown_height: seat.shown_height,
        };
        stored.encode(sink);
    }
}

impl Decode for Seat {
    fn decode(source: &mut Source<'_>) -> Self {
        let stored = Stored::decode(source);
        let mut occupant = Occupant::from(stored.holder);
        match &mut occupant {
            Occupant::Keys(own) => {
                own.dropping = stored.dropping;
                own.offered = stored.offered;
            }
            Occupant::Group { link, .. } if stored.linked => {
                *link = Link::Linked(Members {
                    counted: stored.members.unwrap_or_default(),
                    announced: stored.announced,
                });
            }
            Occupant::Group { .. } | Occupant::Contract { .. } => {}
        }
        Self {
            name: stored.name,
            occupant,
            standing: stored.standing,
            weight: stored.weight,
            fixed: stored.fixed,
            since: stored.since,
            since_height: stored.since_height,
            changed_height: stored.changed_height,
            revision: stored.revision,
            left_at: stored.left_at,
            contributed: stored.contributed,
            delegate: stored.delegate,
            shown_height: stored.shown_height,
        }
    }
}
