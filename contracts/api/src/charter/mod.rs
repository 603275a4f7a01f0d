//! A group's rules. Messages contain a [`CharterSpec`], and [`CharterSpec::check`] validates it.

pub(crate) mod check;
mod combined;
mod error;
mod review;
mod roles;
mod simple;

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_rules::{Resolving, Rule, Seconds, Translation};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::action::{ActionKind, Bill};
use crate::document::DocumentKind;
use crate::limits::MAX_SUNSET_SECONDS;

pub(crate) use combined::both_rounds;
pub use error::CharterError;
pub use review::reviewed_by;
pub use review::{LaterStage, Refer};
pub use roles::{Allowance, Filling, Proposers, Role};

/// A group's rules. Every duration is in seconds, and at most 366 days.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CharterSpec {
    /// Determines how many votes each core seat has.
    pub weighting: Weighting,
    /// 1 to 20 procedures. An action belongs to the first one that covers it, and the last must cover everything.
    pub procedures: Vec<Procedure>,
    /// How the group decides its vote on a parent group's proposal.
    pub upstream: UpstreamPolicy,
    /// Time reserved for asking member groups and collecting their votes, on top of their lead time. Must be above 0.
    pub relay_buffer: Seconds,
    /// How long a passed proposal can be executed after its last stage ends. Must be above 0.
    pub execution_window: Seconds,
    /// Up to 10 addresses that relayers operate for the group. A result that one of them submits is marked `by_group_account`.
    #[serde(default)]
    pub group_accounts: Vec<String>,
    /// The waiting period before another wallet of a seat is removed, or its payout address changes.
    pub key_notice: Seconds,
    /// The waiting period before an increase in a member group's weight applies.
    pub weight_notice: Seconds,
    /// Up to 20 SHA-256 checksums, in hex, of code that linked groups may run. The group's own code is always trusted.
    #[serde(default)]
    pub trusted_code: Vec<HexBinary>,
    /// The group's end date, in Unix seconds, at most 100 years ahead. From then on it accepts no proposals or contributions,
    /// unfinished proposals expire, and anyone can send `wind_up`. Default: no end date.
    #[serde(default)]
    pub sunset: Option<u64>,
    /// The address that gets the common fund when the group ends or has no voting seats left. Required if `sunset` is set.
    /// Default: the heir of the group's first charter, or else the founder, unless that charter lists it as a group account.
    #[serde(default)]
    pub heir: Option<String>,
    /// Conditions for groups that want to join. They are advisory: only a decision admits a group.
    #[serde(default)]
    pub admission: Option<Admission>,
    /// The denomination whose funding cycles determine weights. Required for `by_contribution` weighting.
    #[serde(default)]
    pub contribution_denom: Option<String>,
    /// In an oversight group, how many members' concerns extend a notice's window, once, by the response time. 1 to 100. Default: 1.
    #[serde(default = "one")]
    pub concerns_to_extend: u32,
    /// Up to 20 roles, such as a treasurer. Default: none.
    #[serde(default)]
    pub roles: Vec<Role>,
    /// The maximum number of core seats, at least 1. Below 10 keeps a team small enough for everyone to talk. Default: no limit.
    #[serde(default)]
    pub core_limit: Option<u32>,
    /// The votes in which a member can delegate. Default: `nowhere`.
    #[serde(default)]
    pub delegation: Delegating,
}

/// The reserved procedure name for votes on another group's proposals.
pub const UPSTREAM: &str = "upstream";

/// In a delegation, stands for every procedure except [`UPSTREAM`], including later ones. Needs contract 0.4.2 or later.
pub const OWN_PROCEDURES: &str = "*";

/// The holders of a role with this name are the guardians of every member who has named none.
pub const GUARDIAN_ROLE: &str = "recovery-guardian";

/// The votes in which a member can delegate to another member of the same group.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Delegating {
    /// Delegation is disabled. This is the default.
    #[default]
    Nowhere,
    /// Delegation applies to threshold votes, but not to consent rounds.
    InVotes,
    /// Delegation also applies to consent rounds, where a delegate's block counts once for each represented seat.
    Everywhere,
}

/// Conditions for groups that want to join. Anyone can check them with the `admission` query, but only a decision admits a
/// group or changes its standing.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Admission {
    /// Up to 20 documents, each of which must be the applicant's latest version of its kind.
    #[serde(default)]
    pub documents: Vec<RequiredDocument>,
    /// The longest time that the applicant may take to decide a mirror, in seconds. Default: no limit.
    #[serde(default, alias = "longest_lead")]
    pub max_lead_time: Option<Seconds>,
    /// Conditions that the contract can't check, as text of at most 1,000 bytes.
    #[serde(default)]
    pub note: String,
}

/// A document that a group must adopt to meet the admission conditions.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct RequiredDocument {
    /// The kind under which the applicant must have adopted it.
    pub kind: DocumentKind,
    /// The SHA-256 hash of the required content, as 64 hex digits.
    pub sha256: HexBinary,
}

const fn one() -> u32 {
    1
}

/// Determines each core seat's weight, which is its number of votes.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Weighting {
    /// The method of calculating a weight, before the cap applies.
    pub basis: Basis,
    /// The maximum weight of one seat, from 1 to 10^12. Default: no cap.
    #[serde(default)]
    pub cap: Option<u64>,
}

/// A method of calculating a core seat's weight.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Basis {
    /// Every core seat has weight 1.
    Equal,
    /// A member group's weight is its number of core seats. Any other seat has weight 1.
    ByMembers,
    /// The weight set when the seat was admitted, or by a later `change_seat`.
    Fixed,
    /// The seat's pledge to the latest funding cycle in `contribution_denom`, as of the cycle's opening. Weights are equal
    /// before the first cycle, or if no core seat pledged.
    ByContribution,
}

/// Defines who proposes and decides a category of actions, and by which steps.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Procedure {
    /// 1 to 100 bytes, and unique in the charter. `upstream` is reserved.
    pub name: String,
    /// The actions that this procedure decides, unless an earlier procedure covers them.
    pub covers: Covers,
    /// The seats that vote. Default: `core_seats`.
    #[serde(default)]
    pub electorate: ElectorateKind,
    /// 1 to 5 stages in order: one `decide`, then any delays and reviews. Together they can last at most 366 days.
    pub stages: Vec<Stage>,
    /// Who can open a proposal. Default: `core_seats`.
    #[serde(default)]
    pub proposers: Proposers,
}

/// Selects the actions that a procedure decides.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Covers {
    /// All actions, and proposals with no actions. Only the last procedure can use this.
    Everything {},
    /// Actions of the listed kinds. The list can't be empty.
    Kinds(Vec<ActionKind>),
    /// Spending, if the proposal's total in any denomination exceeds the listed amount. Any amount in an unlisted denomination
    /// exceeds it.
    SpendsAbove(Vec<Coin>),
}

/// Selects the seats that vote on a procedure's proposals.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ElectorateKind {
    /// All core seats. This is the default.
    #[default]
    CoreSeats,
    /// Only the core seats held by member groups.
    GroupSeats,
    /// The representatives, of any standing. Each has weight 1, regardless of the charter's weighting.
    Representatives,
    /// The holders of the named role, of any standing. Each has weight 1.
    Role(String),
}

/// One step between opening a proposal and executing it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Stage {
    /// The vote. It must be the first stage, and can appear only once.
    Decide(Round),
    /// A waiting period before the decision can be executed.
    Delay {
        /// In seconds, and above 0.
        duration: Seconds,
    },
    /// A review by an oversight group before the decision can be executed.
    Refer(Refer),
}

/// The settings for a vote.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Round {
    /// Determines the outcome from the ballots.
    pub rule: Rule,
    /// How long ballots are accepted, in seconds. Must be above 0.
    pub period: Seconds,
    /// If true, `move_on` can end the vote once the missing ballots can't change the outcome. Default: false.
    #[serde(default)]
    pub early_finish: bool,
    /// If true, members can change their ballots until the deadline. Can't be combined with `early_finish`. Default: false.
    #[serde(default)]
    pub revoting: bool,
    /// The period for resolving objections under a consent rule. If omitted, a blocked vote ends the proposal.
    #[serde(default)]
    pub resolving: Option<Resolving>,
}

/// How a group decides its vote on a parent group's proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct UpstreamPolicy {
    /// The settings for the members' vote (the mirror).
    pub round: Round,
    /// Converts the members' result into the group's vote in the parent group.
    pub translation: Translation,
}

/// The times agreed with linked groups, which a charter's periods must fit.
#[derive(Clone, Debug, Default)]
pub struct AgreedFigures {
    /// The longest lead time agreed with a member group, if any.
    pub max_lead_time_below: Option<Seconds>,
    /// The shortest lead time promised to a parent group, if any.
    pub shortest_lead_above: Option<Seconds>,
    /// The address and response time of each oversight group that has agreed to review this group.
    pub houses: Vec<(String, Seconds)>,
    /// The shortest response time that this group has promised as an oversight group, if any.
    pub shortest_response: Option<Seconds>,
}

impl Round {
    /// Returns the maximum duration with this many versions: a full vote and resolving period for each, plus one fallback.
    #[must_use]
    pub fn longest(&self, versions: u32) -> Seconds {
        let Some(resolving) = &self.resolving else {
            return self.period;
        };
        let version = self.period.saturating_add(resolving.period);
        let all = version.0.saturating_mul(versions.into());
        Seconds(all).saturating_add(resolving.fallback.period())
    }
}

impl Procedure {
    /// Returns the vote's settings. In a valid charter the vote is the first stage.
    #[must_use]
    pub fn round(&self) -> Option<&Round> {
        self.stages.iter().find_map(|stage| match stage {
            Stage::Decide(round) => Some(round),
            Stage::Delay { .. } | Stage::Refer(_) => None,
        })
    }

    /// Returns the total duration of the delay stages.
    #[must_use]
    pub fn delay(&self) -> Seconds {
        Seconds(self.stages.iter().fold(0, |sum, stage| match stage {
            Stage::Decide(_) | Stage::Refer(_) => sum,
            Stage::Delay { duration } => duration.0.saturating_add(sum),
        }))
    }

    fn covers(&self, kind: ActionKind, bill: &Bill) -> bool {
        match &self.covers {
            Covers::Everything {} => true,
            Covers::Kinds(kinds) => kinds.contains(&kind),
            Covers::SpendsAbove(bar) => kind == ActionKind::Spend && bill.exceeds(bar),
        }
    }
}

impl CharterSpec {
    /// Returns the denominations named for contributions, spending thresholds, deposits and allowances.
    #[must_use]
    pub fn denoms(&self) -> Vec<String> {
        let bars = self.procedures.iter().flat_map(|one| match &one.covers {
            Covers::SpendsAbove(bar) => bar.as_slice(),
            Covers::Everything {} | Covers::Kinds(_) => &[],
        });
        let deposits = self
            .procedures
            .iter()
            .filter_map(|one| match &one.proposers {
                Proposers::Anybody { deposit } => Some(deposit),
                _ => None,
            });
        let allowances = self.roles.iter().filter_map(|role| role.allowance.as_ref());
        let coins = bars
            .chain(deposits)
            .chain(allowances.map(|allowance| &allowance.amount));
        let named = coins.map(|coin| coin.denom.clone());
        named.chain(self.contribution_denom.clone()).collect()
    }

    /// Returns the heir of a group that `founder` creates with this charter. A relayer's account never inherits by default,
    /// because a site creates its groups with that account.
    #[must_use]
    pub fn first_heir<'a>(&'a self, founder: &'a str) -> Option<&'a str> {
        let is_relayer = self.group_accounts.iter().any(|account| account == founder);
        self.heir.as_deref().or((!is_relayer).then_some(founder))
    }

    /// Checks that the charter can take effect at `now`, in Unix seconds, in the group with the address `own`.
    ///
    /// # Errors
    /// The sunset has passed or is too far ahead, or the group is its own heir.
    pub fn can_begin(&self, now: u64, own: &str) -> Result<(), CharterError> {
        match (&self.sunset, &self.heir) {
            (Some(sunset), _) if *sunset <= now => Err(CharterError::Sunset {
                sunset: *sunset,
                now,
            }),
            (Some(sunset), _) if sunset.saturating_sub(now) > MAX_SUNSET_SECONDS => {
                Err(CharterError::TooLong {
                    name: "the time to the sunset".into(),
                    limit: Seconds(MAX_SUNSET_SECONDS),
                    value: Seconds(sunset.saturating_sub(now)),
                })
            }
            (_, Some(heir)) if heir == own => Err(CharterError::OwnHeir),
            _ => Ok(()),
        }
    }

    /// Checks the charter's periods against the times agreed with linked groups.
    ///
    /// # Errors
    /// A procedure or the upstream policy is too short or too long. The error gives both durations.
    pub fn fits(&self, agreed: &AgreedFigures) -> Result<(), CharterError> {
        if let Some(lead) = agreed.max_lead_time_below {
            // Member groups can't hold an office. Agreements between parties use the last procedure's vote.
            let joint = self.procedures.iter();
            let joint = joint.filter(|procedure| !procedure.electorate.is_office());
            let rounds = joint.filter_map(Procedure::round);
            for round in rounds.chain([&self.upstream.round]) {
                // Member groups are asked again for a fallback vote, so its period must fit too.
                let fallback = round.resolving.map(|resolving| resolving.fallback.period());
                for period in [round.period].into_iter().chain(fallback) {
                    if !period.is_zero() {
                        folkmoot_rules::check_period(period, lead, self.relay_buffer)?;
                    }
                }
            }
        }
        match agreed.shortest_lead_above {
            Some(promised) if self.lead_time() > promised => Err(CharterError::LeadTime {
                own: self.lead_time(),
                promised,
            }),
            _ => self.fits_houses(agreed),
        }
    }

    /// Returns the index and the first procedure that covers this kind of action, given the proposal's total spending.
    #[must_use]
    pub fn procedure_for(
        &self,
        kind: Option<ActionKind>,
        bill: &Bill,
    ) -> Option<(usize, &Procedure)> {
        let mut procedures = self.procedures.iter().enumerate();
        match kind {
            Some(kind) => procedures.find(|(_, procedure)| procedure.covers(kind, bill)),
            None => procedures.find(|(_, procedure)| procedure.covers(ActionKind::Statement, bill)),
        }
    }

    /// Returns the longest time that this group can take to decide a mirror.
    #[must_use]
    pub fn lead_time(&self) -> Seconds {
        let round = &self.upstream.round;
        folkmoot_rules::lead_time(round.period, round.resolving.as_ref())
    }

    /// Returns how long this group's members get to vote on a joint proposal that ends after `left`.
    ///
    /// They get the time that relaying and resolving don't need, and at least the period of the upstream policy.
    #[must_use]
    pub fn mirror_period(&self, left: Seconds) -> Seconds {
        let relaying = self.relay_buffer.max(crate::limits::RELAY_TIME);
        let needed = self.lead_time().saturating_add(relaying);
        let spare = left
            .0
            .min(crate::limits::MAX_PERIOD_SECONDS)
            .saturating_sub(needed.0);
        self.upstream.round.period.saturating_add(Seconds(spare))
    }

    /// Returns the denomination that determines weights, or `None` unless the weighting is by contribution.
    #[must_use]
    pub fn weighs_by(&self) -> Option<&str> {
        match self.weighting.basis {
            Basis::ByContribution => self.contribution_denom.as_deref(),
            Basis::Equal | Basis::ByMembers | Basis::Fixed => None,
        }
    }
}
