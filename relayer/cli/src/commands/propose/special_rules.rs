//! Applies a group's special rules to the procedure that the report describes.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Procedure;
use folkmoot_api::msg::ProposalId;
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_services::deciding::prediction::with_rule;

use crate::chain::reader::Reader;

/// `opened` is `None` in a dry run. Contracts before 0.4.2 refuse these queries, and keep the charter's procedure.
pub(super) async fn apply(
    reader: &Reader<'_>,
    procedure: Option<Procedure>,
    actions: &[Action],
    opened: Option<ProposalId>,
) -> Option<Procedure> {
    let procedure = procedure?;
    let applied = match opened {
        Some(proposal) => reader.applied_rule(proposal).await.ok().flatten(),
        None => predict(reader, &procedure, actions).await,
    };
    Some(match applied {
        Some(applied) => with_rule(procedure, &applied),
        None => procedure,
    })
}

async fn predict(
    reader: &Reader<'_>,
    procedure: &Procedure,
    actions: &[Action],
) -> Option<AppliedRule> {
    let rules = reader.special_rules().await.ok()?;
    if rules.is_empty() || procedure.electorate.is_office() {
        return None;
    }
    let roles = reader.roles().await.ok()?;
    let voters = reader.group().await.ok()?.electorate;
    let holders = roles.iter().flat_map(|role| &role.holders);
    let holders: Vec<_> = holders.map(|holder| holder.seat).collect();
    let mut applied = rules.for_members(procedure.round()?, actions, &holders, None);
    rules.cap_quorum(&mut applied.round, &voters);
    Some(applied)
}
