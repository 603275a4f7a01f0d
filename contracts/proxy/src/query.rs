//! Answers the relayer's queries, and the local group's queries about its partner.

use cosmwasm_std::{Binary, Order, StdResult, Storage, to_json_binary};
use cw_storage_plus::{Bound, Map};
use folkmoot_api::action::Action;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::ProposalId;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::error::ProxyError;
use crate::limits::{FIRST_HANDLE, MAX_PAGE, RESTORE_OFFSET};
use crate::msg::{LinkView, ProxyQuery, RemoteProposal};
use crate::requests::local_number;
use crate::state::{
    ACCEPTED, CONFIG, CONFLICTS, DECLINED, HANDLES, PARTNER_PROFILE, QUESTIONS, RECEIVED, SENT,
    STATE,
};
use crate::{evidence, outbox, turnout, unread};

pub(crate) fn answer(storage: &dyn Storage, query: ProxyQuery) -> Result<Binary, ProxyError> {
    Ok(match query {
        ProxyQuery::Link {} => to_json_binary(&link(storage)?),
        ProxyQuery::Position {} => to_json_binary(&STATE.load(storage)?.position),
        ProxyQuery::Statements { start_after, limit } => page(storage, &SENT, start_after, limit),
        ProxyQuery::Received { hash } => to_json_binary(&RECEIVED.may_load(storage, &hash)?),
        ProxyQuery::AcceptedHash { number } => to_json_binary(&ACCEPTED.may_load(storage, number)?),
        ProxyQuery::Progress(subject) => to_json_binary(&outbox::latest(storage, subject)?),
        ProxyQuery::RemoteProposal { proposal } => {
            to_json_binary(&remote_proposal(storage, proposal)?)
        }
        ProxyQuery::LocalProposal { proposal } => to_json_binary(&local_number(
            STATE.load(storage)?.position.partner_restores,
            proposal,
        )),
        ProxyQuery::Profile {} => to_json_binary(&PARTNER_PROFILE.may_load(storage)?),
        ProxyQuery::Conflicts { start_after, limit } => {
            page(storage, &CONFLICTS, start_after, limit)
        }
        ProxyQuery::Evidence { start_after, limit } => {
            to_json_binary(&evidence::page(storage, start_after, limit)?)
        }
        ProxyQuery::Readable { start_after } => {
            to_json_binary(&unread::readable(storage, start_after)?)
        }
        ProxyQuery::HasBallots { proposal } => {
            to_json_binary(&turnout::reported(storage, proposal)?)
        }
        ProxyQuery::Group {} => group(storage),
        ProxyQuery::JointBooks {} => to_json_binary(&joint_books(storage)?),
        ProxyQuery::ProposalView { proposal } => Ok(proposal_view(storage, proposal)?),
        ProxyQuery::Content { proposal } => Ok(content(storage, proposal)?),
        ProxyQuery::Document { kind, version } => {
            let documents = PARTNER_PROFILE
                .may_load(storage)?
                .map(|profile| profile.documents);
            let found = documents
                .into_iter()
                .flatten()
                .find(|(other, _)| *other == kind && version.is_none());
            let (_, sha256) = found.ok_or(ProxyError::NotReported("such document"))?;
            to_json_binary(&json!({ "sha256": sha256 }))
        }
    }?)
}

fn link(storage: &dyn Storage) -> StdResult<LinkView> {
    let config = CONFIG.load(storage)?;
    let state = STATE.load(storage)?;
    Ok(LinkView {
        link_id: config.link_id,
        terms: config.terms,
        side: config.side,
        stage: state.stage,
        partner_accounts: state.partner_accounts,
    })
}

fn page<T: Serialize + DeserializeOwned>(
    storage: &dyn Storage,
    map: &Map<u64, T>,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> StdResult<Binary> {
    let limit = limit.unwrap_or(MAX_PAGE).min(MAX_PAGE) as usize;
    let entries = map.range(
        storage,
        start_after.map(Bound::exclusive),
        None,
        Order::Ascending,
    );
    let values = entries
        .take(limit)
        .map(|entry| entry.map(|(_, value)| value));
    to_json_binary(&values.collect::<StdResult<Vec<T>>>()?)
}

fn remote_proposal(
    storage: &dyn Storage,
    local: ProposalId,
) -> Result<Option<RemoteProposal>, ProxyError> {
    if let Some(number) = local.0.checked_sub(FIRST_HANDLE) {
        let proposal = HANDLES
            .may_load(storage, number)?
            .map(|proposed| proposed.proposal);
        let sent = SENT.may_load(storage, number)?;
        return Ok(sent.map(|sent| RemoteProposal {
            proposal,
            statement: sent.hash(),
        }));
    }
    let latest = QUESTIONS
        .prefix(local.0)
        .range(storage, None, None, Order::Descending)
        .next();
    let proposal = Some(ProposalId(local.0 % RESTORE_OFFSET));
    Ok(latest.transpose()?.map(|(_, statement)| RemoteProposal {
        proposal,
        statement,
    }))
}

/// `proposals` is the handle of the newest statement, which the group reads straight after proposing.
fn group(storage: &dyn Storage) -> StdResult<Binary> {
    let config = CONFIG.load(storage)?;
    let state = STATE.load(storage)?;
    let (name, lead_time) = match PARTNER_PROFILE.may_load(storage)? {
        Some(profile) => (profile.name, profile.lead_time),
        None => (config.partner().name.clone(), config.terms.period),
    };
    to_json_binary(&json!({
        "name": name,
        "core_seats": state.partner_members.min(config.terms.max_members),
        "lead_time": lead_time,
        "proposals": FIRST_HANDLE.saturating_add(state.position.sent.number),
    }))
}

/// The joint group knows the local group by the other proxy's address, which is replaced here. All other addresses are
/// those of the joint group's chain.
fn joint_books(storage: &dyn Storage) -> Result<JointBooks, ProxyError> {
    let config = CONFIG.load(storage)?;
    let books = PARTNER_PROFILE
        .may_load(storage)?
        .and_then(|profile| profile.books);
    let mut books = books.ok_or(ProxyError::NotReported("books"))?;
    let shares = books.partners.iter_mut().map(|share| &mut share.group);
    let dues = books.due.iter_mut().map(|due| &mut due.group);
    let handovers = books
        .handovers
        .iter_mut()
        .flat_map(|handover| [&mut handover.from, &mut handover.to]);
    for address in shares
        .chain(dues)
        .chain(handovers)
        .chain([&mut books.account_holder])
    {
        if *address == config.partner().proxy {
            address.clone_from(&config.own().group);
        }
    }
    Ok(books)
}

/// A member group asks by handle, and a joint group asks about a proposal that its partner declined.
fn proposal_view(storage: &dyn Storage, proposal: ProposalId) -> Result<Binary, ProxyError> {
    let view = match proposal.0.checked_sub(FIRST_HANDLE) {
        Some(number) => HANDLES
            .may_load(storage, number)?
            .map(|found| to_json_binary(&found)),
        None => DECLINED
            .may_load(storage, proposal.0)?
            .map(|found| to_json_binary(&found)),
    };
    Ok(view.ok_or(ProxyError::UnknownProposal {
        proposal: proposal.0,
    })??)
}

/// Returns the actions of a declined proposal, with the joint group's address on this chain.
fn content(storage: &dyn Storage, proposal: ProposalId) -> Result<Binary, ProxyError> {
    let config = CONFIG.load(storage)?;
    let declined = DECLINED.may_load(storage, proposal.0)?;
    let declined = declined.ok_or(ProxyError::UnknownProposal {
        proposal: proposal.0,
    })?;
    let group = config.own().group.clone();
    let mut actions = vec![Action::Join {
        group: group.clone(),
        lead_time: config.terms.period,
    }];
    actions.extend(
        declined
            .share
            .map(|amount| Action::PayShare { group, amount }),
    );
    let actions = crate::compact::to_value(&actions)?;
    Ok(to_json_binary(&json!({ "actions": actions }))?)
}
