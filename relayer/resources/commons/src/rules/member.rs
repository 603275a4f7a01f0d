//! Registers members, and changes their profiles and roles.

use super::context::Context;
use crate::{Enrolment, Fact, Member, Refusal, Role, Roles, ensure};

impl Member {
    pub(crate) fn create(
        ctx: &mut Context<'_>,
        Enrolment { seat }: &Enrolment,
    ) -> Result<Self, Refusal> {
        ctx.head.title = format!(
            "{seat}@{}",
            ctx.state
                .cooperative(ctx.acting_cooperative())?
                .registration
                .domain
        );
        Ok(Self {
            seat: *seat,
            roles: [Role::Member].into(),
            profile: None,
        })
    }

    pub(crate) fn apply(&mut self, ctx: &Context<'_>) -> Result<(), Refusal> {
        match &ctx.command.fact {
            Fact::ProfileChanged(profile) => self.profile = Some(profile.clone()),
            Fact::MemberErased(_) => self.profile = None,
            Fact::RolesAssigned(Roles { roles }) => {
                for role in roles {
                    ensure!(
                        matches!(role, Role::Member | Role::Coordinator),
                        Invalid,
                        "role-not-assignable",
                        role
                    );
                }
                self.roles.clone_from(roles);
            }
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}
