//! Queries to the chain and to other groups. Each decodes only the fields that it needs.

use cosmwasm_std::{Addr, Coin, Env, HexBinary, QuerierWrapper, StdResult, Uint256, WasmQuery};
use folkmoot_api::funding::CycleBudget;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::querying::{PartnerQuery, ask, smart};
use folkmoot_rules::{Outcome, Seconds, Status};
use folkmoot_wire::Tree;

use crate::action::Action;
use crate::document::DocumentKind;
use crate::msg::ProposalId;

/// The chain's metadata for a contract.
#[derive(Clone, Debug)]
pub(crate) struct ContractInfo {
    pub code_id: u64,
    pub admin: Option<Addr>,
}

pub(crate) fn contract_info(
    querier: &QuerierWrapper,
    address: impl Into<String>,
) -> StdResult<ContractInfo> {
    let contract_addr = address.into();
    let info = querier.query::<Tree>(&WasmQuery::ContractInfo { contract_addr }.into())?;
    Ok(ContractInfo {
        code_id: info.field("code_id")?,
        admin: info.field("admin")?,
    })
}

pub(crate) fn code_checksum(querier: &QuerierWrapper, code_id: u64) -> StdResult<HexBinary> {
    let info = querier.query::<Tree>(&WasmQuery::CodeInfo { code_id }.into())?;
    Ok(info.field("checksum")?)
}

/// Returns a group's number of core seats.
pub(crate) fn core_seat_count(querier: &QuerierWrapper, group: &str) -> StdResult<u64> {
    Ok(ask(querier, group, &PartnerQuery::Group {})?.field("core_seats")?)
}

/// Returns the address of the account or group that founded a group.
pub(crate) fn founder(querier: &QuerierWrapper, group: &str) -> StdResult<String> {
    Ok(ask(querier, group, &PartnerQuery::Group {})?.field("founder")?)
}

/// Returns how many proposals a group has opened, which is also the id of its newest.
pub(crate) fn proposal_count(querier: &QuerierWrapper, group: &str) -> StdResult<ProposalId> {
    Ok(ask(querier, group, &PartnerQuery::Group {})?.field("proposals")?)
}

/// Returns the longest time that a group takes to decide a mirror.
pub(crate) fn lead_time(querier: &QuerierWrapper, group: &str) -> StdResult<Seconds> {
    Ok(ask(querier, group, &PartnerQuery::Group {})?.field("lead_time")?)
}

/// Returns the SHA-256 hash of the latest version of a group's document.
pub(crate) fn document_hash(
    querier: &QuerierWrapper,
    group: &str,
    kind: &DocumentKind,
) -> StdResult<HexBinary> {
    let latest = PartnerQuery::Document { kind: kind.clone() };
    Ok(ask(querier, group, &latest)?.field("sha256")?)
}

/// Returns the current title, content hash and version of a group's proposal.
pub(crate) fn proposal_title_hash_and_version(
    querier: &QuerierWrapper,
    group: &str,
    proposal: ProposalId,
) -> StdResult<(String, HexBinary, u32)> {
    let view = ask(querier, group, &PartnerQuery::ProposalView { proposal })?;
    Ok((
        view.field("title")?,
        view.field("content_hash")?,
        view.field("version")?,
    ))
}

/// Returns the status of a group's proposal.
pub(crate) fn proposal_status(
    querier: &QuerierWrapper,
    group: &str,
    proposal: ProposalId,
) -> StdResult<Status> {
    Ok(ask(querier, group, &PartnerQuery::ProposalView { proposal })?.field("status")?)
}

/// Returns the status and the outcome of a group's proposal.
pub(crate) fn proposal_status_and_outcome(
    querier: &QuerierWrapper,
    group: &str,
    proposal: ProposalId,
) -> StdResult<(Status, Outcome)> {
    let view = ask(querier, group, &PartnerQuery::ProposalView { proposal })?;
    Ok((view.field("status")?, view.field("outcome")?))
}

/// Returns the actions of a group's proposal.
pub(crate) fn proposal_actions(
    querier: &QuerierWrapper,
    group: &str,
    proposal: ProposalId,
) -> StdResult<Vec<Action>> {
    Ok(ask(querier, group, &PartnerQuery::Content { proposal })?.field("actions")?)
}

/// Returns a joint group's books. Fails if it keeps none.
pub(crate) fn joint_books(querier: &QuerierWrapper, group: &str) -> StdResult<JointBooks> {
    Ok(ask(querier, group, &PartnerQuery::JointBooks {})?.decode()?)
}

/// Whether an address is that of a group which is linked with a joint group.
pub(crate) fn is_partner(querier: &QuerierWrapper, joint: &str, group: &str) -> bool {
    let holder = group.into();
    ask(querier, joint, &PartnerQuery::SeatOf { holder }).is_ok_and(|seat| {
        seat.field::<String>("link")
            .is_ok_and(|link| link == "linked")
    })
}

/// Returns whether any person voted on a member group's mirror.
pub(crate) fn has_ballots(
    querier: &QuerierWrapper,
    group: &str,
    mirror: ProposalId,
) -> StdResult<bool> {
    Ok(ask(
        querier,
        group,
        &PartnerQuery::HasBallots { proposal: mirror },
    )?
    .decode()?)
}

/// Returns a member group's mirror of a joint proposal. Fails if it has none, and for a proxy.
pub(crate) fn mirror_of(
    querier: &QuerierWrapper,
    member: &str,
    joint: &str,
    proposal: ProposalId,
) -> StdResult<ProposalId> {
    let group = joint.into();
    Ok(ask(querier, member, &PartnerQuery::MirrorOf { group, proposal })?.field("proposal")?)
}

/// Returns since when a proxy has been waiting for its partner's site. Fails for a group on this chain.
pub(crate) fn proxy_unanswered_since(
    querier: &QuerierWrapper,
    proxy: &str,
) -> StdResult<Option<u64>> {
    let msg = br#"{"position":{}}"#.to_vec();
    Ok(smart(querier, proxy, msg.into())?.field("unanswered_since")?)
}

/// Returns a group's balance in a denomination, or the maximum if it isn't among the first ones.
pub(crate) fn group_balance_or_max(
    querier: &QuerierWrapper,
    group: &str,
    denom: &str,
) -> StdResult<Uint256> {
    if let Tree::List(sums) = ask(querier, group, &PartnerQuery::Sums {})? {
        for sum in &sums {
            let balance: Coin = sum.field("balance")?;
            if balance.denom == denom {
                return Ok(balance.amount);
            }
        }
    }
    Ok(Uint256::MAX)
}

/// Returns this committee's budget from its parent's cycle. A parent with an older contract refuses the query, and takes
/// no budget back.
#[inline(never)]
pub(crate) fn cycle_budget(
    querier: &QuerierWrapper,
    parent: &str,
    env: &Env,
) -> Option<CycleBudget> {
    let committee = env.contract.address.as_str().into();
    ask(querier, parent, &PartnerQuery::CycleBudget { committee })
        .ok()?
        .decode()
        .ok()
}

/// Asks the ballot box for `vote` or `winners`. The query is written out, to keep the encoder of all the box's queries
/// out of the wasm. An address needs no escaping.
pub(crate) fn query_ballot_box(
    querier: &QuerierWrapper,
    ballot_box: &str,
    query: &str,
    group: &str,
    proposal: ProposalId,
) -> StdResult<Tree> {
    let msg = format!(r#"{{"{query}":{{"group":"{group}","proposal":{proposal}}}}}"#);
    smart(querier, ballot_box, msg.into_bytes().into())
}
