//! Explains membership, voting weights and roles.

use folkmoot_api::charter::{Allowance, Basis, Filling, Role, Weighting};
use folkmoot_rules::Seconds;

use crate::say;
use crate::words::Words;

impl Words {
    pub(super) fn belonging(
        &self,
        weighting: Weighting,
        contribution: Option<&str>,
        key_notice: Seconds,
        weight_notice: Seconds,
    ) -> Vec<String> {
        let Weighting { basis, cap } = weighting;
        let weighs = weighting_key(basis);
        let noticed = |notice: Seconds, at_once, later| {
            say!(
                self,
                if notice.is_zero() { at_once } else { later },
                time = self.time(notice)
            )
        };
        let mut lines = ["belonging-seat", "belonging-core", weighs]
            .map(|key| say!(self, key))
            .to_vec();
        if basis == Basis::ByMembers {
            lines.push(say!(
                self,
                "weight-changes",
                rise = noticed(weight_notice, "rise-at-once", "rise-later")
            ));
        }
        lines.extend(cap.map(|cap| say!(self, "weight-cap", cap = cap)));
        if let (Basis::ByContribution, Some(denom)) = (basis, contribution) {
            lines.extend([
                say!(self, "weight-denom", denom = self.denomination(denom)),
                say!(self, "weight-pledge"),
            ]);
        }
        lines.extend([
            say!(self, "belonging-leave"),
            noticed(key_notice, "wallets-at-once", "wallets-later"),
        ]);
        lines
    }

    pub(super) fn roles(&self, roles: &[Role], core_limit: Option<u32>) -> Vec<String> {
        let limit = core_limit.map(|limit| say!(self, "core-limit", limit = limit));
        let end = self.messages_if([("role-ends", !roles.is_empty())]);
        limit
            .into_iter()
            .chain(roles.iter().flat_map(|role| self.role(role)))
            .chain(end)
            .collect()
    }

    /// Explains a role's duties, how it is filled, and its allowance.
    pub fn role(&self, role: &Role) -> Vec<String> {
        let Role {
            name,
            duties,
            commitment,
            term,
            places,
            filling,
            apprentice,
            allowance,
        } = role;
        let name = self.quoted_name(name);
        let term = term.map_or_else(
            || say!(self, "term-without-end"),
            |term| say!(self, "term-for", time = self.time(term)),
        );
        let filling = match filling {
            Filling::Decision => say!(self, "filling-decision"),
            Filling::Acclamation { window } => {
                say!(self, "filling-acclamation", time = self.time(*window))
            }
            Filling::Rotation => say!(self, "filling-rotation"),
        };
        let lines = [
            Some(say!(
                self,
                "role",
                name = name,
                places = places,
                term = term,
                filling = filling
            )),
            (!duties.is_empty()).then(|| {
                say!(
                    self,
                    "role-duties",
                    name = name,
                    text = self.aside(&self.preset_text(duties))
                )
            }),
            (!commitment.is_empty()).then(|| {
                say!(
                    self,
                    "role-commitment",
                    name = name,
                    text = self.foreign(&self.preset_text(commitment))
                )
            }),
            apprentice.then(|| say!(self, "role-apprentices", name = name)),
            allowance.as_ref().map(|Allowance { amount, period }| {
                say!(
                    self,
                    "role-allowance",
                    name = name,
                    coins = self.rule_amount(amount),
                    time = self.time(*period)
                )
            }),
        ];
        lines.into_iter().flatten().collect()
    }
}

pub(super) const fn weighting_key(basis: Basis) -> &'static str {
    match basis {
        Basis::Equal => "weighs-equal",
        Basis::ByMembers => "weighs-by-members",
        Basis::Fixed => "weighs-fixed",
        Basis::ByContribution => "weighs-by-contribution",
    }
}
