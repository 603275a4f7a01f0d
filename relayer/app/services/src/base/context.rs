//! Who is calling, and the state that an operation works on.

use std::sync::Arc;

use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::links::Links;
use folkmoot_words::Words;
use serde::de::DeserializeOwned;

use super::caches::Caches;
use super::database::Database;
use super::error::Error;
use super::membership::{Membership, memberships};
use super::notices::mail_hints::MailHints;
use super::off_chain::OffChain;
use super::register::{Profile, Readable, Reference, Registers, Resolver};
use super::shared_costs::SharedCosts;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Caller<'a> {
    Anonymous,
    /// The key of a wallet or passkey that has signed in.
    Wallet(&'a str),
    /// A script with a member's token, which covers only the group with this address.
    Token {
        wallet: &'a str,
        group: &'a str,
    },
}

impl<'a> Caller<'a> {
    pub const fn wallet(self) -> Option<&'a str> {
        match self {
            Self::Anonymous => None,
            Self::Wallet(wallet) | Self::Token { wallet, .. } => Some(wallet),
        }
    }

    /// Returns false if the caller has a token for another group.
    pub fn covers(self, address: &str) -> bool {
        match self {
            Self::Anonymous | Self::Wallet(_) => true,
            Self::Token { group, .. } => group == address,
        }
    }
}

/// One caller's view of the site at one block.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub db: &'a Database,
    pub registers: &'a Registers,
    pub caches: &'a Caches,
    /// The relayer's links with other sites. `None` if the web app runs without a relayer.
    pub links: Option<&'a dyn Links>,
    /// `None` for work that no member has asked for.
    pub shared_costs: Option<&'a dyn SharedCosts>,
    /// Every group, as the chain has it.
    pub chain: &'a Arc<Model>,
    /// The groups that the caller may read, with their private texts resolved.
    pub model: &'a Arc<Model>,
    pub readable: &'a Readable,
    /// The caller's language and time zone.
    pub words: &'a Words,
    pub caller: Caller<'a>,
    /// The chain's bech32 address prefix.
    pub prefix: &'a str,
    /// The server's wall clock, in Unix seconds.
    pub clock: u64,
    pub mail_hints: &'a MailHints,
    pub off_chain: &'a OffChain,
}

impl<'a> Context<'a> {
    /// Returns the time of the latest block, in Unix seconds.
    pub fn now(self) -> u64 {
        self.model.now.at
    }

    /// Returns the later of the latest block's time and the server's clock, in Unix seconds. A quiet chain makes few blocks,
    /// so [`Self::now`] can be too early for an event that needs no block, such as the start of a meeting.
    pub(crate) fn current_time(self) -> u64 {
        self.now().max(self.clock)
    }

    /// Records that a notice may start at a Unix time, unless that time has passed.
    pub fn note_deadline(self, at: impl Into<Option<u64>>) {
        if let Some(at) = at.into().filter(|at| *at > self.now()) {
            self.mail_hints.note_deadline(at);
        }
    }

    /// Compares the block time with the Unix time at which a notice starts, and [notes](Self::note_deadline) that time.
    pub fn has_reached(self, at: u64) -> bool {
        self.note_deadline(at);
        at <= self.now()
    }

    /// Returns the caller's key, if they have signed in.
    pub fn wallet(self) -> Result<&'a str, Error> {
        self.caller.wallet().ok_or_else(Error::members_only)
    }

    /// Returns a group, if the caller may read it.
    pub fn group(self, address: &str) -> Result<&'a Group, Error> {
        self.model.group(address).ok_or_else(|| {
            if self.chain.group(address).is_some() {
                return Error::members_only();
            }
            if self.model.position == 0 || self.model.unread.contains_key(address) {
                Error::try_later()
            } else {
                Error::missing("group-not-followed")
            }
        })
    }

    /// Refuses a caller who has a token for another group.
    pub fn require_covered(self, address: &str) -> Result<(), Error> {
        if !self.caller.covers(address) {
            return Err(Error::forbidden("token-other-group"));
        }
        Ok(())
    }

    /// Returns the seat that the caller holds in a group.
    pub fn member_of(self, group: &Group) -> Result<&SeatView, Error> {
        let seat = group.state.seats.of(self.wallet()?);
        seat.ok_or_else(Error::members_only)
    }

    /// Returns the caller's nearest membership of a group, which may be through its partners.
    pub fn membership_in(self, group: &Group) -> Result<Membership<'a>, Error> {
        self.require_covered(group.address())?;
        let found = memberships(self.model, self.wallet()?, group.address());
        found.into_iter().next().ok_or_else(Error::members_only)
    }

    pub fn profile(self, group: &Group) -> Profile {
        self.registers.profile(group.address())
    }

    /// Returns a private record of a group, if the caller may read it.
    pub fn record<T: DeserializeOwned>(self, group: &str, reference: Reference) -> Option<T> {
        let register = self.readable.current_or_former(group)?;
        register.record_for(self.readable.reader(), reference)
    }

    /// Resolves references that aren't part of the model yet, such as those in a message to sign. Of the unsigned texts,
    /// it knows only the caller's own.
    pub fn resolver(self) -> Resolver {
        let readable = self.readable.iter();
        let covered = readable.filter(|(group, _)| self.caller.covers(group));
        let registers = covered.map(|(_, register)| Arc::clone(register));
        Resolver::new(registers.collect(), self.words.language).for_reader(self.readable.reader())
    }
}
