//! Reads a group's rules, and builds proposals that change them.

use folkmoot_services::rules::routes::{GroupRules, RuleEdits, RulesProposal};
use folkmoot_services::rules::{self, routes};

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::rules::forms::elections::name_ballot_box;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::SHOW, show),
        operation!(routes::PROPOSE, propose),
    ]
}

async fn show(req: &RequestContext, (): ()) -> Result<GroupRules, Refusal> {
    Ok(rules::show(req.services(), req.segment("group"))?)
}

async fn propose(req: &RequestContext, edits: RuleEdits) -> Result<RulesProposal, Refusal> {
    let mut built = rules::propose(req.services(), req.group()?, edits)?;
    name_ballot_box(req, &mut built.proposal).await?;
    Ok(built)
}
