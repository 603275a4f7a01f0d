//! The relayer's jobs, and the keys that deduplicate them.

use core::fmt;
use core::str::FromStr;
use folkmoot_rules::{ProposalId, SeatId};

use thiserror::Error;

/// A job for the relayer to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Job {
    /// Opens a mirror in each member group that hasn't been asked yet.
    FanOut {
        /// The joint group's address.
        group: String,
        /// The joint proposal.
        proposal: ProposalId,
    },
    /// Casts a decided mirror's vote in the joint group. The member group's own account must sign it.
    RollUp {
        /// The member group's address.
        group: String,
        /// The mirror's proposal number in the member group.
        mirror: ProposalId,
        /// Whether the joint deadline is at most [`crate::URGENT_BEFORE`] seconds away.
        urgent: bool,
    },
    /// Advances a proposal: to its next stage if it was decided early, or to resolution if everyone has responded and
    /// objections remain.
    MoveOn {
        /// The group's address.
        group: String,
        /// The proposal to advance.
        proposal: ProposalId,
    },
    /// Refers a passed proposal to the oversight group of its current stage.
    Refer {
        /// The address of the group that passed the proposal.
        group: String,
        /// The proposal to refer.
        proposal: ProposalId,
    },
    /// Executes a passed proposal.
    Execute {
        /// The group's address.
        group: String,
        /// The proposal to execute.
        proposal: ProposalId,
    },
    /// Reports a failed veto to the reviewed group, which releases its decision.
    ReportVeto {
        /// The oversight group's address.
        group: String,
        /// The veto proposal.
        proposal: ProposalId,
    },
    /// Updates a group seat's weight to match its number of members.
    RefreshWeight {
        /// The joint group's address.
        group: String,
        /// The member group's seat.
        seat: SeatId,
    },
    /// Counts the seats that left without voting as not cast.
    CountAbsent {
        /// The group's address.
        group: String,
        /// The proposal that is waiting for these seats.
        proposal: ProposalId,
        /// The seats that left.
        seats: Vec<SeatId>,
    },
    /// Relays a batch of signed ballots to the chain.
    CarryBallots {
        /// The group's address.
        group: String,
        /// The proposal that the ballots are for.
        proposal: ProposalId,
        /// The ballots' receipts, in order of arrival.
        receipts: Vec<String>,
        /// Whether to roll up as well, because this batch makes the mirror's vote final and no other ballots are
        /// pending.
        then_roll_up: bool,
    },
    /// Records in their receipts that ballots can no longer be relayed.
    RefuseBallots {
        /// The group's address.
        group: String,
        /// The proposal that the ballots are for.
        proposal: ProposalId,
        /// The ballots' receipts, each with the reason.
        refused: Vec<(String, Refused)>,
    },
    /// Returns the partners' money in a joint venture that was refused, has expired or has ended.
    EndVenture {
        /// The joint group's address.
        group: String,
    },
    /// Counts a stake after its notice, or gives money in the books back to its owner.
    SettleBooks {
        /// The group's address.
        group: String,
    },
    /// Pays the coins that a group owes, such as a leaver's stake.
    PayClaims {
        /// The group's address.
        group: String,
    },
}

/// Why a ballot can no longer be relayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The ballot expired before it was relayed.
    Expired {
        /// The ballot's expiry time, in Unix seconds.
        expires: u64,
        /// The chain's time, in Unix seconds.
        now: u64,
    },
    /// The proposal no longer accepts ballots.
    NotOpen {
        /// The name of the proposal's status.
        status: &'static str,
    },
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Expired { expires, now } => {
                write!(
                    f,
                    "the ballot expired at {expires} before it could be carried; it is {now} now"
                )
            }
            Self::NotOpen { status } => {
                write!(
                    f,
                    "the proposal takes no ballots any more, it is {status}; the ballot could not be carried before"
                )
            }
        }
    }
}

/// Defines [`Kind`] and the name of each kind of job.
macro_rules! kinds {
    ($($(#[$attribute:meta])* $kind:ident => $name:literal),* $(,)?) => {
        /// A [`Job`] variant without its data.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum Kind {
            $(#[doc = concat!("See [`Job::", stringify!($kind), "`].")] $(#[$attribute])* $kind,)*
        }

        impl Kind {
            /// Every kind, in declaration order.
            pub const ALL: &[Self] = &[$(Self::$kind),*];

            /// Returns the name used in keys, logs and metrics.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$kind => $name,)*
                }
            }
        }

        impl Job {
            /// Returns the variant without its data.
            #[must_use]
            pub const fn kind(&self) -> Kind {
                match self {
                    $(Self::$kind { .. } => Kind::$kind,)*
                }
            }
        }
    };
}

kinds! {
    FanOut => "fan_out",
    RollUp => "roll_up",
    MoveOn => "move_on",
    Refer => "refer",
    Execute => "execute",
    RefreshWeight => "refresh_weight",
    CountAbsent => "count_absent",
    CarryBallots => "carry_ballots",
    RefuseBallots => "refuse_ballots",
    ReportVeto => "report_veto",
    EndVenture => "end_venture",
    SettleBooks => "settle_books",
    PayClaims => "pay_claims",
}

/// Identifies a job for deduplication. It is written as `chain/group/number/kind`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Key {
    /// The chain id.
    pub chain: String,
    /// The group's contract address.
    pub group: String,
    /// The seat number for [`Kind::RefreshWeight`], 0 for a job on the whole group, and the proposal number otherwise.
    pub subject: u64,
    /// The action to perform on the subject.
    pub kind: Kind,
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            chain,
            group,
            subject,
            kind,
        } = self;
        write!(f, "{chain}/{group}/{subject}/{}", kind.as_str())
    }
}

impl Key {
    /// Formats the key as `group/number/kind`, for contexts that have only one chain.
    #[must_use]
    pub fn without_chain(&self) -> String {
        format!("{}/{}/{}", self.group, self.subject, self.kind.as_str())
    }

    /// Parses a key, and uses `chain` if the text doesn't name a chain.
    ///
    /// # Errors
    /// Fails if the text isn't a valid key.
    pub fn on(chain: &str, text: &str) -> Result<Self, KeyError> {
        let is_short = text.matches('/').count() == 2;
        let whole = if is_short {
            format!("{chain}/{text}")
        } else {
            text.to_owned()
        };
        whole.parse().map_err(|_| KeyError(text.to_owned()))
    }
}

/// The error for text that isn't a valid key.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("job {0:?} is not written as chain/group/number/kind")]
pub struct KeyError(
    /// The text as given.
    pub String,
);

impl FromStr for Key {
    type Err = KeyError;

    fn from_str(text: &str) -> Result<Self, KeyError> {
        let wrong = || KeyError(text.to_owned());
        let parts: Vec<&str> = text.rsplitn(4, '/').collect();
        let [kind, subject, group, chain] = parts.as_slice() else {
            return Err(wrong());
        };
        let known = Kind::ALL.iter().find(|known| known.as_str() == *kind);
        Ok(Self {
            chain: (*chain).to_owned(),
            group: (*group).to_owned(),
            subject: subject.parse().map_err(|_| wrong())?,
            kind: *known.ok_or_else(wrong)?,
        })
    }
}

impl Job {
    /// Returns the address of the group for which the job is performed.
    #[must_use]
    pub fn group(&self) -> &str {
        match self {
            Self::FanOut { group, .. }
            | Self::RollUp { group, .. }
            | Self::MoveOn { group, .. }
            | Self::Refer { group, .. }
            | Self::Execute { group, .. }
            | Self::RefreshWeight { group, .. }
            | Self::CountAbsent { group, .. }
            | Self::CarryBallots { group, .. }
            | Self::RefuseBallots { group, .. }
            | Self::EndVenture { group }
            | Self::SettleBooks { group }
            | Self::PayClaims { group }
            | Self::ReportVeto { group, .. } => group,
        }
    }

    /// Returns the proposal that the job concerns, if any.
    #[must_use]
    pub const fn proposal(&self) -> Option<ProposalId> {
        match self {
            Self::RollUp { mirror, .. } => Some(*mirror),
            Self::FanOut { proposal, .. }
            | Self::MoveOn { proposal, .. }
            | Self::Refer { proposal, .. }
            | Self::Execute { proposal, .. }
            | Self::CountAbsent { proposal, .. }
            | Self::CarryBallots { proposal, .. }
            | Self::RefuseBallots { proposal, .. }
            | Self::ReportVeto { proposal, .. } => Some(*proposal),
            Self::RefreshWeight { .. }
            | Self::EndVenture { .. }
            | Self::SettleBooks { .. }
            | Self::PayClaims { .. } => None,
        }
    }

    /// Returns whether the job can run without being recorded, because the contract makes it idempotent. Jobs that
    /// handle members' ballots can't, because the receipts must show the result.
    #[must_use]
    pub const fn needs_no_note(&self) -> bool {
        !matches!(self, Self::CarryBallots { .. } | Self::RefuseBallots { .. })
    }

    /// Returns the job's deduplication key on this chain.
    #[must_use]
    pub fn key(&self, chain: &str) -> Key {
        let subject = match self {
            Self::RefreshWeight { seat, .. } => u64::from(seat.0),
            _ => self.proposal().unwrap_or_default().0,
        };
        Key {
            chain: chain.to_owned(),
            group: self.group().to_owned(),
            subject,
            kind: self.kind(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_names_chain_contract_subject_and_kind_and_is_read_back() {
        let refresh = Job::RefreshWeight {
            group: "wasm1joint".into(),
            seat: SeatId(3),
        };
        assert_eq!(
            refresh.key("test-1").to_string(),
            "test-1/wasm1joint/3/refresh_weight"
        );
        let roll_up = Job::RollUp {
            group: "wasm1child".into(),
            mirror: ProposalId(7),
            urgent: true,
        };
        assert_eq!(
            roll_up.key("test-1").to_string(),
            "test-1/wasm1child/7/roll_up"
        );
        for job in [refresh, roll_up] {
            let key = job.key("test-1");
            assert_eq!(key.to_string().parse(), Ok(key.clone()));
            assert_eq!(Key::on("test-1", &key.without_chain()), Ok(key));
        }
        for text in ["", "a/b/7", "a/b/x/roll_up", "a/b/7/roll_down"] {
            assert_eq!(text.parse::<Key>(), Err(KeyError(text.to_owned())));
        }
    }
}
