//! Registers a cooperative, and changes its arrangements. Both need a decision by its group.

use uuid::Uuid;

use super::context::Context;
use crate::limits::check_name;
use crate::{
    Arrangements, Cooperative, Fact, Refusal, Registration, State, Status, Tender, ensure,
};

impl Arrangements {
    fn check(&self, tender: &Tender) -> Result<(), Refusal> {
        let host = self
            .server
            .strip_prefix("https://")
            .or_else(|| self.server.strip_prefix("http://"));
        let is_host = |host: &str| {
            !host.is_empty()
                && host.chars().all(|character| {
                    character.is_ascii_alphanumeric() || ".-:[]".contains(character)
                })
        };
        ensure!(
            host.is_some_and(is_host),
            Invalid,
            "server-not-an-origin",
            server = format!("{:?}", self.server)
        );
        ensure!(!self.stewards.is_empty(), Invalid, "stewards-empty");
        self.mandate
            .iter()
            .try_for_each(|most| most.check("mandate", tender.currency).map(drop))
    }
}

impl Cooperative {
    pub(crate) fn create(
        ctx: &mut Context<'_>,
        registration: &Registration,
    ) -> Result<Self, Refusal> {
        let Registration {
            legal_name,
            domain,
            tender,
            arrangements,
            ..
        } = registration;
        ctx.require_actor_in(&[ctx.head.id])?;
        ctx.set_title("legal_name", legal_name)?;
        check_name("domain", domain)?;
        let is_label = |label: &str| {
            !label.is_empty()
                && label
                    .chars()
                    .all(|character| matches!(character, 'a'..='z' | '0'..='9' | '-'))
        };
        ensure!(
            domain.contains('.') && domain.split('.').all(is_label),
            Invalid,
            "domain-invalid",
            domain = format!("{domain:?}")
        );
        check_name("denom", &tender.denom)?;
        ensure!(tender.units_per_cent > 0, Invalid, "units-per-cent-zero");
        arrangements.check(tender)?;
        ctx.head.public = true;
        ctx.propose("registration", registration);
        Ok(Self {
            registration: registration.clone(),
            proposed: None,
            mandates: Vec::new(),
        })
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        match (&ctx.command.fact, ctx.head.status, &self.proposed) {
            (Fact::ArrangementsProposed(arrangements), Status::Active, None) => {
                arrangements.check(&self.registration.tender)?;
                ctx.propose("arrangements", arrangements);
                ctx.head.status = Status::Active;
                self.proposed = Some(arrangements.clone());
            }
            (Fact::CooperativeRegistered(_), ..) => {
                self.registration.check_unique(ctx.state, ctx.head.id)?;
                ctx.adopt_motion()?;
                ctx.transition_to(Status::Active);
                if let Some(arrangements) = self.proposed.take() {
                    self.registration.arrangements = arrangements;
                }
                self.mandates.push(self.registration.arrangements.mandate);
            }
            (Fact::Withdrawn(_) | Fact::Lapsed(_), _, Some(_)) => {
                ctx.transition_to(Status::Active);
                self.proposed = None;
            }
            (Fact::Lapsed(_), ..) => ctx.transition_to(Status::Lapsed),
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}

impl Registration {
    /// Checks that no cooperative other than `own` has this group or domain.
    ///
    /// # Errors
    /// Another cooperative has the same group or domain.
    pub fn check_unique(&self, state: &State, own: Uuid) -> Result<(), Refusal> {
        for (
            _,
            Cooperative {
                registration: other,
                ..
            },
        ) in state.cooperatives().filter(|(id, _)| *id != own)
        {
            ensure!(
                other.group != self.group,
                Duplicate,
                "group-already-joined",
                group = self.group,
                name = other.legal_name
            );
            ensure!(
                other.domain != self.domain,
                Duplicate,
                "domain-taken",
                domain = self.domain,
                name = other.legal_name
            );
        }
        Ok(())
    }
}
