//! Who may read a group's data on a site's own chain: the readers of its pages.
//!
//! | Contract | Its readers |
//! |---|---|
//! | A group | Those who may open its pages |
//! | A proxy | The readers of its local group |
//! | The ballot box | For each record, the readers of its group |
//! | Any other, or a group that the journal hasn't read | Only the host |
//!
//! Somebody who has business with a group that they may not read gets the part that concerns them.

mod own_part;

use std::sync::Arc;

use folkmoot_api::ballot_box::BoxQuery;
use folkmoot_api::json::parse;
use folkmoot_api::msg::{LinkSide, QueryMsg};
use folkmoot_chain::read_rule::{ChainReader, Contract, ContractAccess, QueryAccess, ReadRule};
use folkmoot_journal::Model;
use folkmoot_protocol::intake::Receipt;
use folkmoot_protocol::links::Terms;
use serde::Deserialize;

use self::own_part::OwnPart;
use super::api_tokens::Grant;
use super::register::{ReadableGroups, Registers, quoted_by};

const BALLOT_BOX: &str = "folkmoot-ballot-box";
const PROXY: &str = "folkmoot-proxy";

/// The parts of the chain that one caller may read.
pub struct ChainAccess {
    registers: Arc<Registers>,
    chain: Arc<Model>,
    readable: ReadableGroups,
    identity: Identity,
}

enum Identity {
    Stranger,
    Wallet(String),
    /// A script's token, which stands for no key.
    Token,
    Host,
}

impl ChainAccess {
    /// Creates the access of somebody who isn't signed in.
    pub fn of_stranger(registers: &Arc<Registers>, chain: &Arc<Model>) -> Self {
        registers.find_missing(chain);
        Self {
            registers: Arc::clone(registers),
            chain: Arc::clone(chain),
            readable: ReadableGroups::default(),
            identity: Identity::Stranger,
        }
    }

    #[must_use]
    pub fn for_wallet(self, wallet: &str) -> Self {
        Self {
            readable: ReadableGroups::of(&self.chain, wallet),
            identity: Identity::Wallet(wallet.to_owned()),
            ..self
        }
    }

    /// A token covers its group, and the groups whose proposals that group votes on.
    #[must_use]
    pub fn for_token(self, grant: &Grant) -> Self {
        let mut readable = ReadableGroups::of(&self.chain, &grant.wallet);
        let group = self.chain.group(&grant.group);
        let covered = group.map(|group| quoted_by(&self.chain, group));
        readable.keep_only(&covered.unwrap_or_default());
        Self {
            readable,
            identity: Identity::Token,
            ..self
        }
    }

    /// The host has the chain's file, and its backups.
    #[must_use]
    pub fn for_host(self) -> Self {
        Self {
            identity: Identity::Host,
            ..self
        }
    }

    pub const fn is_signed_in(&self) -> bool {
        !matches!(self.identity, Identity::Stranger)
    }

    /// Whether the journal has read the group.
    pub fn knows(&self, group: &str) -> bool {
        self.chain.group(group).is_some()
    }

    pub fn reads(&self, group: &str) -> bool {
        matches!(self.identity, Identity::Host)
            || (self.knows(group) && self.registers.shows(group, &self.readable))
    }

    pub fn reads_every_group(&self) -> bool {
        self.chain.groups.keys().all(|group| self.reads(group))
    }

    /// Whether the caller is signed in with `wallet`, and that wallet has business with one of the group's seats.
    pub fn acts_from_outside(&self, group: &str, wallet: &str) -> bool {
        let part = self.own_part(group).filter(|_| self.owns(wallet));
        part.is_some_and(|part| part.has_seat())
    }

    /// A receipt's ID isn't a secret: somebody who knows a proposal can compute it for each choice. It is enough only for
    /// an order whose signers have no seat, such as a member's last order or a recovery code's.
    pub fn reads_receipt(&self, receipt: &Receipt) -> bool {
        let mut signers = receipt.wallet.split(',');
        let is_from_outside = || {
            let group = self.chain.group(&receipt.group);
            let mut signers = receipt.wallet.split(',');
            group.is_some_and(|group| signers.all(|key| group.state.seats.of(key).is_none()))
        };
        self.reads(&receipt.group)
            || signers.any(|signer| self.owns(signer))
            || (receipt.proposal.is_none() && is_from_outside())
    }

    pub fn into_reader(self) -> ChainReader {
        match self.identity {
            Identity::Host => ChainReader::unrestricted(),
            _ => ChainReader::new(self),
        }
    }

    fn wallet(&self) -> Option<&str> {
        match &self.identity {
            Identity::Wallet(wallet) => Some(wallet),
            Identity::Stranger | Identity::Token | Identity::Host => None,
        }
    }

    fn own_part(&self, group: &str) -> Option<OwnPart<'_>> {
        Some(OwnPart::new(self, self.chain.group(group)?))
    }

    /// Checks a query from somebody who may read all of `group`.
    fn reader_may_ask(&self, group: &str, query: &QueryMsg) -> bool {
        match query {
            QueryMsg::Admission { group: applicant } => self.may_examine(group, applicant),
            QueryMsg::Batch { queries } => {
                let mut queries = queries.iter();
                queries.all(|query| self.reader_may_ask(group, query))
            }
            _ => true,
        }
    }

    /// An `admission` query reads the group that it names, which must have asked to join or been invited.
    fn may_examine(&self, joint: &str, applicant: &str) -> bool {
        let has_applied = self.chain.group(applicant).is_some_and(|applicant| {
            let mut uplinks = applicant.state.about.uplinks.iter();
            uplinks.any(|link| link.group == joint)
        });
        self.reads(applicant) || has_applied
    }
}

impl ReadRule for ChainAccess {
    fn owns(&self, account: &str) -> bool {
        self.wallet()
            .is_some_and(|wallet| wallet.eq_ignore_ascii_case(account))
    }

    fn contract(&self, contract: &Contract<'_>) -> ContractAccess {
        let is_readable = match contract.code_name {
            BALLOT_BOX => {
                return ContractAccess::Shared {
                    owner_attribute: "group",
                };
            }
            PROXY => local_group(contract).is_some_and(|group| self.reads(&group)),
            _ => self.reads(contract.address),
        };
        if is_readable {
            ContractAccess::Whole
        } else {
            ContractAccess::Hidden
        }
    }

    /// It parses a message as the contracts do, so that no message means one thing here and another there.
    fn query(&self, contract: &Contract<'_>, message: &[u8]) -> QueryAccess {
        let is_allowed = match self.contract(contract) {
            ContractAccess::Shared { .. } => {
                parse(message).is_ok_and(|query| self.reads(group_of(&query)))
            }
            ContractAccess::Whole => parse(message)
                .ok()
                .is_none_or(|query| self.reader_may_ask(contract.address, &query)),
            ContractAccess::Hidden => {
                let part = self.own_part(contract.address);
                return part.map_or(QueryAccess::Denied, |part| part.query(message));
            }
        };
        if is_allowed {
            QueryAccess::Allowed
        } else {
            QueryAccess::Denied
        }
    }
}

fn group_of(query: &BoxQuery) -> &str {
    match query {
        BoxQuery::Vote { group, .. }
        | BoxQuery::Ballots { group, .. }
        | BoxQuery::Winners { group, .. }
        | BoxQuery::Ceremony { group, .. } => group,
    }
}

/// Reads a proxy's own record, because the journal knows a proxy only once its group has linked to it.
fn local_group(proxy: &Contract<'_>) -> Option<String> {
    #[derive(Deserialize)]
    struct Config {
        terms: Terms,
        side: LinkSide,
    }
    let config: Config = serde_json::from_slice(&(proxy.storage)(b"config")?).ok()?;
    Some(config.terms.party(config.side).group.clone())
}
