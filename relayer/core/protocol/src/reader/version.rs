//! Recognises groups whose contract is too old or too new for this release to read.

use std::fmt;

use folkmoot_api::msg::{ProposalId, ProposalView};
use serde_json::Value;

/// The name and version of this release's contract. They are repeated here, and checked by a test, so that this crate
/// doesn't depend on the contract's code.
const CONTRACT_NAME: &str = "folkmoot-group";
const CONTRACT_VERSION: &str = "0.5.0";

/// Two releases call their contract 0.2.0. Only the later one, which is the oldest that can be read, has this field in its
/// answer to the `group` query.
const OLDEST_READABLE: ([u64; 3], &str) = ([0, 2, 0], "max_lead_time");

/// An entry in a group's list of proposals.
#[derive(Debug, Clone)]
pub enum Listed {
    /// A proposal that this release can read.
    Known(Box<ProposalView>),
    /// A proposal of a newer kind, of which only the number can be read.
    Newer(ProposalId),
}

impl Listed {
    /// Returns the proposal's number.
    pub fn proposal(&self) -> ProposalId {
        match self {
            Self::Known(view) => view.proposal,
            Self::Newer(proposal) => *proposal,
        }
    }
}

/// How a group's contract differs from the contracts that this release can read.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mismatch {
    /// Its proposals lack fields that this release needs.
    Older {
        /// The version that the contract reports.
        version: String,
    },
    /// It has a later version. Such a group is served for as long as its answers can be read.
    Newer {
        /// The version that the contract reports.
        version: String,
    },
}

impl Mismatch {
    /// Examines the answer to the `group` query. Returns `None` for a supported version, and for other kinds of contract.
    pub(super) fn of(group: &Value) -> Option<Self> {
        let (name, version) = group.get("contract")?.as_str()?.split_once(' ')?;
        let found = numbers(version).filter(|_| name == CONTRACT_NAME)?;
        let version = version.to_owned();
        let (oldest, field) = OLDEST_READABLE;
        if found <= oldest && group.get(field).is_none() {
            return Some(Self::Older { version });
        }
        (found > numbers(CONTRACT_VERSION)?).then_some(Self::Newer { version })
    }

    /// What an operator or a member can do about it.
    pub fn remedy(&self) -> &'static str {
        match self {
            Self::Older { .. } => {
                "move the group to the upgrade contract with `folkmoot group upgrade`, as \"Upgrade groups\" in the manual \
                 describes; on the embedded chain, restart the chain with this release"
            }
            Self::Newer { .. } => "update folkmoot",
        }
    }
}

impl fmt::Display for Mismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Older { version } => write!(
                f,
                "its contract (an early {version}) is older than this release can read"
            ),
            Self::Newer { version } => write!(
                f,
                "its contract ({version}) is newer than this release ({CONTRACT_VERSION})"
            ),
        }
    }
}

/// Whether `contract`, from the answer to the `group` query, is older than this release's.
pub fn is_earlier_contract(contract: &str) -> bool {
    contract_numbers(contract).is_some_and(|version| Some(version) < numbers(CONTRACT_VERSION))
}

pub(super) fn contract_numbers(contract: &str) -> Option<[u64; 3]> {
    numbers(contract.strip_prefix(CONTRACT_NAME)?.trim())
}

/// Major, minor and patch; a pre-release or build suffix is ignored.
pub(crate) fn numbers(version: &str) -> Option<[u64; 3]> {
    let mut parts = version.split(['.', '-', '+']).map(|part| part.parse().ok());
    Some([parts.next()??, parts.next()??, parts.next()??])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn name_and_version_are_those_of_the_contract() {
        assert_eq!(CONTRACT_NAME, folkmoot_group::contract::CONTRACT_NAME);
        assert_eq!(CONTRACT_VERSION, folkmoot_group::contract::CONTRACT_VERSION);
    }

    #[test]
    fn versions_are_compared_as_numbers_and_the_two_0_2_0_are_told_apart() {
        let of = |contract: &str, field: &str| {
            Mismatch::of(&json!({ "contract": contract, field: null }))
        };
        let version = "0.2.0".to_owned();
        assert_eq!(
            of("folkmoot-group 0.2.0", "longest_lead"),
            Some(Mismatch::Older { version })
        );
        assert_eq!(of("folkmoot-group 0.2.0", "max_lead_time"), None);
        let version = "0.100.0-rc.1".to_owned();
        assert_eq!(
            of("folkmoot-group 0.100.0-rc.1", "renamed_again"),
            Some(Mismatch::Newer { version })
        );
        assert_eq!(of("cw4-group 0.1.0", "members"), None);
        assert_eq!(of("folkmoot-group next", "max_lead_time"), None);
    }
}
