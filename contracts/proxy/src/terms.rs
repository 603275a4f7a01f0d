//! What two groups agree on when they pair, and the link ID that commits to it.

use cosmwasm_std::HexBinary;
use folkmoot_api::document::DocumentKind;
use folkmoot_api::limits::MAX_GROUP_ACCOUNTS;
use folkmoot_api::msg::LinkSide;
use folkmoot_rules::{Seconds, canonical};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::error::ProxyError;
use crate::limits::{MAX_DOCUMENTS, MAX_FIELD};

#[derive(Serialize, Deserialize, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum LinkKind {
    Membership,
    Oversight,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct Terms {
    pub kind: LinkKind,
    /// The joint group or the oversight group.
    pub upper: Party,
    /// The member group or the reviewed group.
    pub lower: Party,
    /// The lead time of a membership, or the response time of oversight.
    pub period: Seconds,
    /// The most members that the lower group counts as, whatever it reports. This caps a weight that follows members.
    pub max_members: u64,
    /// The documents whose hashes the lower group reports, for the upper group's admission conditions.
    pub documents: Vec<DocumentKind>,
}

/// One group at the time of pairing. Its name, URL and accounts can change later without changing the link ID.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct Party {
    pub name: String,
    pub url: String,
    pub chain_id: String,
    pub group: String,
    /// The proxy on this party's chain. It stores this party's statements, and is the other group's address there.
    pub proxy: String,
    pub accounts: Vec<String>,
    /// How many of the accounts must sign each statement. It never changes.
    pub threshold: u8,
}

impl Terms {
    /// Returns the SHA-256 hash of `Folkmoot link`, a line feed, and the terms as canonical JSON.
    pub fn link_id(&self) -> Result<HexBinary, ProxyError> {
        let json = canonical(&serde_json::to_vec(self)?)
            .map_err(|_| ProxyError::Terms("they have no canonical form"))?;
        let hash = Sha256::new()
            .chain_update("Folkmoot link\n")
            .chain_update(json)
            .finalize();
        Ok(hash.to_vec().into())
    }

    pub fn check(&self) -> Result<(), ProxyError> {
        // A signature names its proxy, so equal addresses would make it valid in both directions.
        if self.upper.proxy == self.lower.proxy {
            return Err(ProxyError::Terms("the proxies need different addresses"));
        }
        if self.max_members == 0 {
            return Err(ProxyError::Terms("max_members must be at least 1"));
        }
        if self.documents.len() > MAX_DOCUMENTS {
            return Err(ProxyError::Terms("they list more than 10 documents"));
        }
        self.upper.check()?;
        self.lower.check()
    }

    /// Returns the side of the group whose chain has the proxy at this address.
    pub fn side_of(&self, proxy: &str) -> Option<LinkSide> {
        let (upper, lower) = match self.kind {
            LinkKind::Membership => (LinkSide::Above, LinkSide::Below),
            LinkKind::Oversight => (LinkSide::House, LinkSide::Reviewed),
        };
        if proxy == self.upper.proxy {
            return Some(upper);
        }
        (proxy == self.lower.proxy).then_some(lower)
    }

    pub const fn party(&self, side: LinkSide) -> &Party {
        match side {
            LinkSide::Above | LinkSide::House => &self.upper,
            LinkSide::Below | LinkSide::Reviewed => &self.lower,
        }
    }

    /// Converts the reference of a share in the partner's books to its reference in the joint books. The payer becomes
    /// the proxy, so that a partner can't use another partner's reference.
    pub fn joint_reference(&self, reference: &str) -> Option<String> {
        let rest = reference
            .strip_prefix(&self.lower.group)?
            .strip_prefix('/')?;
        let (height, proposal) = rest.split_once('/')?;
        let height: u64 = height.parse().ok()?;
        let proposal: u64 = proposal.parse().ok()?;
        Some(format!("{}/{height}/{proposal}", self.upper.proxy))
    }
}

impl Party {
    fn check(&self) -> Result<(), ProxyError> {
        let fields = [
            &self.name,
            &self.url,
            &self.chain_id,
            &self.group,
            &self.proxy,
        ];
        let is_invalid =
            |field: &&String| field.len() > MAX_FIELD || field.chars().any(char::is_control);
        if fields.iter().any(is_invalid) {
            return Err(ProxyError::Terms(
                "a name, URL or address must be one line of at most 256 bytes",
            ));
        }
        if self.threshold == 0 {
            return Err(ProxyError::Terms("a threshold must be at least 1"));
        }
        check_accounts(&self.accounts, self.threshold)
    }
}

/// Returns the first 80 bits of a link ID as five groups of four digits, for two people to compare.
pub fn fingerprint(link_id: &HexBinary) -> String {
    let groups = link_id
        .chunks(2)
        .take(5)
        .map(|pair| HexBinary::from(pair).to_hex());
    groups.collect::<Vec<_>>().join(" ").to_uppercase()
}

pub const fn opposite(side: LinkSide) -> LinkSide {
    match side {
        LinkSide::Above => LinkSide::Below,
        LinkSide::Below => LinkSide::Above,
        LinkSide::House => LinkSide::Reviewed,
        LinkSide::Reviewed => LinkSide::House,
    }
}

/// Checks that the accounts can meet the threshold. One key under two prefixes would otherwise count twice.
pub(crate) fn check_accounts(accounts: &[String], threshold: u8) -> Result<(), ProxyError> {
    let limit = MAX_GROUP_ACCOUNTS;
    let wrong_count = |found| ProxyError::AccountCount {
        threshold,
        limit,
        found,
    };
    if accounts.len() > limit || accounts.len() < usize::from(threshold) {
        return Err(wrong_count(accounts.len()));
    }
    let mut keys = accounts
        .iter()
        .map(|account| account_bytes(account))
        .collect::<Result<Vec<_>, _>>()?;
    keys.sort_unstable();
    keys.dedup();
    if keys.len() < accounts.len() {
        return Err(wrong_count(keys.len()));
    }
    Ok(())
}

/// Decodes an address with any prefix, because the other chain may use its own.
pub(crate) fn account_bytes(address: &str) -> Result<Vec<u8>, ProxyError> {
    match bech32::decode(address) {
        Ok((_, bytes)) if bytes.len() == 20 => Ok(bytes),
        _ => Err(ProxyError::Account(
            address.chars().take(MAX_FIELD).collect(),
        )),
    }
}
