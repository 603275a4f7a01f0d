//! Queries to a group. Each reads only the fields of the answer that the box needs.

use cosmwasm_std::{Deps, Env, WasmQuery};
use folkmoot_api::bylaws::{Formalities, Tellers};
use folkmoot_api::json::binary;
use folkmoot_api::msg::QueryMsg;
use folkmoot_rules::{Electorate, ProposalId, Ratio, Rule};
use folkmoot_wire::Tree;

use crate::error::{BoxError, Result};
use crate::state::Vote;

/// Reads the settings of a proposal that uses this box.
pub fn vote(deps: Deps, env: &Env, group: &str, proposal: ProposalId) -> Result<Vote> {
    let formalities: Option<Formalities> =
        ask(deps, group, &QueryMsg::Formalities { proposal })?.decode()?;
    let formalities = formalities
        .filter(|found| found.ballot_box == env.contract.address.as_str())
        .ok_or(BoxError::OtherBox(proposal))?;
    let view = ask(deps, group, &QueryMsg::ProposalView { proposal })?;
    let voters = view.field::<Electorate>("electorate")?.seats;
    let quorum = match view.field("rule")? {
        Rule::Threshold(rule) => share_of(voters, rule.quorum),
        // A consent rule may have no quorum, because anybody can block. Nobody can block an election.
        Rule::Consent(_) => voters / 2 + 1,
    };
    Ok(Vote {
        formalities,
        content_hash: view.field("content_hash")?,
        deadline: view.field("deadline")?,
        voters,
        quorum,
        candidates: Vec::new(),
        question: None,
        since_second_edition: true,
        since_third_edition: true,
    })
}

/// Reads the group's tellers, if this proposal appointed them.
pub fn tellers(deps: Deps, group: &str, proposal: ProposalId) -> Result<Tellers> {
    let view = ask(deps, group, &QueryMsg::Bylaws {})?;
    match view.field("tellers")? {
        Some(tellers) if view.field::<ProposalId>("appointed_by")? == proposal => Ok(tellers),
        _ => Err(BoxError::NoCeremony(proposal)),
    }
}

/// Returns the fewest members that make up a share of them.
pub fn share_of(members: u32, share: Ratio) -> u32 {
    let count = (u64::from(members) * share.numerator()).div_ceil(share.denominator());
    u32::try_from(count).unwrap_or(members)
}

fn ask(deps: Deps, group: &str, msg: &QueryMsg) -> Result<Tree> {
    let query = WasmQuery::Smart {
        contract_addr: group.into(),
        msg: binary(msg),
    };
    Ok(deps.querier.query(&query.into())?)
}
