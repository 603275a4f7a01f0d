//! Helpers for roles.

use cosmwasm_std::Addr;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Allowance, ElectorateKind, Filling, Procedure, Proposers, Role};
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, RoleView, SeatId};
use folkmoot_rules::Seconds;

use super::{Attempt, CharterBuilder, DENOM, Group, Person};

/// Builds a role with one place and no term, which a decision fills.
pub fn role(name: &str) -> Role {
    Role {
        name: name.into(),
        duties: String::new(),
        commitment: String::new(),
        term: None,
        places: 1,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    }
}

/// Builds a role that is filled by acclamation.
pub fn acclaimed(name: &str, window: Seconds) -> Role {
    Role {
        filling: Filling::Acclamation { window },
        ..role(name)
    }
}

/// Builds a role that rotates among the core seats.
pub fn rotating(name: &str, term: Seconds) -> Role {
    Role {
        filling: Filling::Rotation,
        term: Some(term),
        ..role(name)
    }
}

pub fn allowance(amount: u128, period: Seconds) -> Option<Allowance> {
    Some(Allowance {
        amount: cosmwasm_std::coin(amount, DENOM),
        period,
    })
}

/// Appoints a seat to a role.
pub fn appoint(seat: impl Into<SeatId>, role: &str) -> Action {
    let seat = seat.into();
    Action::Appoint {
        seat,
        role: Some(role.into()),
        apprentice: false,
    }
}

/// Makes a seat an apprentice.
pub fn teach(seat: impl Into<SeatId>, role: &str) -> Action {
    let seat = seat.into();
    Action::Appoint {
        seat,
        role: Some(role.into()),
        apprentice: true,
    }
}

/// Releases a seat from a role.
pub fn release(seat: impl Into<SeatId>, role: &str) -> Action {
    let seat = seat.into();
    Action::Release {
        seat,
        role: Some(role.into()),
    }
}

impl CharterBuilder {
    /// Adds a role.
    pub fn role(self, role: Role) -> Self {
        self.with(|charter| charter.roles.push(role))
    }

    /// Sets the maximum number of core seats.
    pub fn core_limit(self, limit: u32) -> Self {
        self.with(|charter| charter.core_limit = Some(limit))
    }

    fn procedure_named(self, name: &str, change: impl FnOnce(&mut Procedure)) -> Self {
        self.with(|charter| {
            let mut procedures = charter.procedures.iter_mut();
            change(procedures.find(|one| one.name == name).unwrap());
        })
    }

    /// Sets the named procedure's electorate.
    pub fn electorate(self, procedure: &str, kind: ElectorateKind) -> Self {
        self.procedure_named(procedure, |one| one.electorate = kind)
    }

    /// Sets who may propose under the named procedure.
    pub fn proposers(self, procedure: &str, proposers: Proposers) -> Self {
        self.procedure_named(procedure, |one| one.proposers = proposers)
    }
}

impl Group {
    pub fn roles(&self) -> Vec<RoleView> {
        self.ask(&QueryMsg::Roles {})
    }

    #[track_caller]
    pub fn role(&self, name: &str) -> RoleView {
        let mut roles = self.roles().into_iter();
        roles.find(|one| one.role.name == name).expect("that role")
    }

    /// Returns the seats that currently hold a role.
    #[track_caller]
    pub fn holders(&self, name: &str) -> Vec<SeatId> {
        let holders = self.role(name).holders.into_iter();
        holders.map(|holder| holder.seat).collect()
    }

    fn told(&self, msg: &ExecuteMsg) -> Attempt {
        let anybody = self.world().account("anybody");
        self.world().attempt(&anybody, &self.address, msg)
    }

    /// Confirms a nomination that nobody has objected to.
    pub fn acclaims(&self, role: &str, seat: impl Into<SeatId>) -> Attempt {
        let seat = seat.into();
        self.told(&ExecuteMsg::Acclaim {
            role: role.into(),
            seat,
        })
    }

    /// Gives a free place to the next seat in the rotation.
    pub fn rotates(&self, role: &str) -> Attempt {
        self.told(&ExecuteMsg::Rotate { role: role.into() })
    }
}

impl Person {
    /// Nominates a seat.
    pub fn nominates(&self, group: &Group, role: &str, seat: impl Into<SeatId>) -> Attempt {
        let seat = seat.into();
        let role = role.into();
        self.sends(group, &ExecuteMsg::Nominate { role, seat })
    }

    /// Objects to a nomination.
    pub fn objects(
        &self,
        group: &Group,
        role: &str,
        seat: impl Into<SeatId>,
        reason: &str,
    ) -> Attempt {
        let seat = seat.into();
        let msg = ExecuteMsg::ObjectNomination {
            role: role.into(),
            seat,
            reason: reason.into(),
        };
        self.sends(group, &msg)
    }

    /// Gives up a role, or passes a turn.
    pub fn resigns(&self, group: &Group, role: &str) -> Attempt {
        let role = Some(role.into());
        self.sends(group, &ExecuteMsg::Resign { role })
    }

    /// Spends from a role's allowance.
    pub fn spends(&self, group: &Group, role: &str, to: &Addr, amount: u128) -> Attempt {
        let msg = ExecuteMsg::SpendAllowance {
            role: role.into(),
            to: to.to_string(),
            amount: cosmwasm_std::coin(amount, DENOM),
            reason: "soup for all".into(),
        };
        self.sends(group, &msg)
    }
}
