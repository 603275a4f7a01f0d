//! A charter's roles and proposers, and their validation.

use cosmwasm_std::Coin;
use folkmoot_rules::{Seconds, check_line, check_lines};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::check::{check_coin, limit, period, period_within};
use super::{CharterError, CharterSpec, Covers, ElectorateKind, Procedure};
use crate::action::ActionKind;
use crate::error::Because;
use crate::limits::{
    MAX_COMMITMENT, MAX_DUTIES, MAX_NAME, MAX_PLACES, MAX_ROLES, MAX_TERM_SECONDS,
};
use crate::msg::Standing;

/// A position such as treasurer. The charter defines the role, and a decision, acclamation or rotation fills it.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Role {
    /// 1 to 100 bytes, and unique in the charter.
    pub name: String,
    /// A description of the holders' tasks, of at most 500 bytes.
    #[serde(default)]
    pub duties: String,
    /// A description of the time that the role takes, of at most 100 bytes.
    #[serde(default)]
    pub commitment: String,
    /// Seconds after which an appointment ends, at most six years. Required for `rotation`. Default: no end.
    #[serde(default)]
    pub term: Option<Seconds>,
    /// How many members can hold the role at once, from 1 to 20. Default: 1.
    #[serde(default = "one_place")]
    pub places: u32,
    /// How a vacant place is filled. Default: `decision`.
    #[serde(default)]
    pub filling: Filling,
    /// If true, a decision can appoint apprentices, who learn the role and have none of its powers. Default: false.
    #[serde(default)]
    pub apprentice: bool,
    /// How much the holders can spend without a vote. Not allowed with `acclamation`. Default: nothing.
    #[serde(default)]
    pub allowance: Option<Allowance>,
}

const fn one_place() -> u32 {
    1
}

/// How a vacant place in a role is filled. A decision can always appoint or release a holder, whatever the method.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Filling {
    /// Only by an `appoint` action. This is the default.
    #[default]
    Decision,
    /// By a nomination to which nobody objects within the window.
    Acclamation {
        /// How long objections are accepted, in seconds.
        window: Seconds,
    },
    /// The core seats take turns in order of seat number.
    Rotation,
}

impl Filling {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Decision => "decision",
            Self::Acclamation { .. } => "acclamation",
            Self::Rotation => "rotation",
        }
    }
}

/// A budget that a role's holders share, and can spend from the common fund without a vote.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Allowance {
    /// The limit per period, above 0. Unspent money doesn't carry over.
    pub amount: Coin,
    /// The period's length in seconds. Periods run back to back, starting from the first payment.
    pub period: Seconds,
}

/// Who can open a proposal under a procedure. Regardless of this setting, any core seat can propose `amend_charter`, `rescind`
/// and actions of the kind `seats`.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Proposers {
    /// Any core seat. This is the default.
    #[default]
    CoreSeats,
    /// Any seat with this standing or a higher one. The order from lowest to highest is observer, contributor, core.
    Standing(Standing),
    /// Any current representative.
    Representatives,
    /// Any current holder of the named role.
    Role(String),
    /// Any core seat, and anyone else who pays a deposit.
    Anybody {
        /// The exact amount to attach to `propose`. It can be reclaimed when the proposal ends, whatever the outcome.
        deposit: Coin,
    },
}

impl ElectorateKind {
    /// Returns true if the voters are the representatives or the holders of a role.
    #[must_use]
    pub const fn is_office(&self) -> bool {
        matches!(self, Self::Representatives | Self::Role(_))
    }
}

impl CharterSpec {
    /// Looks up a role by its exact name.
    #[must_use]
    pub fn role(&self, name: &str) -> Option<&Role> {
        self.roles.iter().find(|role| role.name == name)
    }

    pub(super) fn check_roles(&self) -> Result<(), CharterError> {
        limit("roles", MAX_ROLES, self.roles.len())?;
        for (index, role) in self.roles.iter().enumerate() {
            let mut earlier = self.roles.iter().take(index);
            if earlier.any(|other| other.name == role.name) {
                return Err(role.wrong(Because::DuplicateRole));
            }
            role.check()?;
        }
        if self.core_limit == Some(0) {
            return Err(CharterError::CoreLimit);
        }
        for procedure in &self.procedures {
            self.check_offices(procedure)?;
        }
        match self.procedures.last() {
            Some(last) if last.electorate.is_office() => Err(CharterError::OfficeDecides {
                name: last.name.clone(),
                what: "everything",
            }),
            _ => Ok(()),
        }
    }

    /// Checks that the group can still fill offices and change its rules while an office is vacant.
    fn check_offices(&self, procedure: &Procedure) -> Result<(), CharterError> {
        for named in [role_of(&procedure.electorate), proposing(procedure)] {
            if let Some(name) = named
                && self.role(name).is_none()
            {
                return Err(CharterError::UnknownRole {
                    procedure: procedure.name.clone(),
                    role: name.into(),
                });
            }
        }
        if !procedure.electorate.is_office() {
            return Ok(());
        }
        let decides = |what| CharterError::OfficeDecides {
            name: procedure.name.clone(),
            what,
        };
        let own = [
            ActionKind::AmendCharter,
            ActionKind::Seats,
            ActionKind::Upgrade,
        ];
        if let Covers::Kinds(kinds) = &procedure.covers
            && let Some(kind) = own.into_iter().find(|kind| kinds.contains(kind))
        {
            return Err(decides(kind.as_str()));
        }
        // Otherwise one unopposed nominee could pay themselves, move the group's tokens, or bind the group.
        let acclaimed = role_of(&procedure.electorate)
            .and_then(|name| self.role(name))
            .is_some_and(|role| matches!(role.filling, Filling::Acclamation { .. }));
        match procedure.moves_value().filter(|_| acclaimed) {
            Some(what) => Err(CharterError::SpendsOnSilence {
                name: procedure.name.clone(),
                what,
            }),
            None => Ok(()),
        }
    }
}

const fn role_of(electorate: &ElectorateKind) -> Option<&String> {
    match electorate {
        ElectorateKind::Role(name) => Some(name),
        _ => None,
    }
}

const fn proposing(procedure: &Procedure) -> Option<&String> {
    match &procedure.proposers {
        Proposers::Role(name) => Some(name),
        _ => None,
    }
}

impl Procedure {
    /// Names a covered kind of action that moves coins, tokens or stakes, or that links the group to others.
    fn moves_value(&self) -> Option<&'static str> {
        let moving = [
            ActionKind::Call,
            ActionKind::Subgroups,
            ActionKind::Links,
            ActionKind::Cycles,
        ];
        match &self.covers {
            Covers::Kinds(kinds) if !kinds.contains(&ActionKind::Spend) => {
                let found = moving.into_iter().find(|kind| kinds.contains(kind));
                found.map(ActionKind::as_str)
            }
            _ => Some("spends"),
        }
    }

    pub(super) fn check_proposers(&self) -> Result<(), CharterError> {
        match &self.proposers {
            Proposers::Anybody { deposit } if deposit.amount.is_zero() => {
                Err(CharterError::Deposit {
                    name: self.name.clone(),
                })
            }
            Proposers::Anybody { deposit } => check_coin(&self.name, deposit),
            _ => Ok(()),
        }
    }
}

impl Role {
    fn check(&self) -> Result<(), CharterError> {
        let texts = [
            ("name", MAX_NAME, &self.name),
            ("duties", MAX_DUTIES, &self.duties),
            ("commitment", MAX_COMMITMENT, &self.commitment),
        ];
        for (what, limit, text) in texts {
            if text.len() > limit || self.name.is_empty() {
                return Err(CharterError::RoleText {
                    what,
                    limit,
                    bytes: text.len(),
                });
            }
        }
        check_line("role's name", &self.name)?;
        check_lines("role's duties", &self.duties)?;
        check_line("role's commitment", &self.commitment)?;
        if self.places == 0 || self.places > MAX_PLACES {
            return Err(CharterError::Places {
                role: self.name.clone(),
                limit: MAX_PLACES,
                places: self.places,
            });
        }
        if let Some(term) = self.term {
            period_within(&self.name, term, MAX_TERM_SECONDS)?;
        }
        match self.filling {
            Filling::Acclamation { window } => period(&self.name, window)?,
            Filling::Rotation if self.term.is_none() => {
                return Err(self.wrong(Because::RotationNeedsTerm));
            }
            Filling::Rotation | Filling::Decision => {}
        }
        let Some(allowance) = &self.allowance else {
            return Ok(());
        };
        if allowance.amount.amount.is_zero() {
            return Err(self.wrong(Because::ZeroAllowance));
        }
        check_coin(&self.name, &allowance.amount)?;
        if matches!(self.filling, Filling::Acclamation { .. }) {
            return Err(self.wrong(Because::AllowanceWithAcclamation));
        }
        period(&self.name, allowance.period)
    }

    fn wrong(&self, why: Because) -> CharterError {
        CharterError::Role {
            role: self.name.clone(),
            why,
        }
    }
}
