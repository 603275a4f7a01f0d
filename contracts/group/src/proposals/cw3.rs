//! Presents the group as a cw3 multisig, with a threshold, proposals and votes.

use cosmwasm_std::{Api, Decimal, Deps, Env, Timestamp};
use folkmoot_rules::{
    Base, Choice, Consent, Count, Electorate, Outcome, Ratio, Rule, Signal, Silence,
    Status as Stands, Threshold, UpstreamBallot,
};

use crate::action::Action;
use crate::error::ContractError;
use crate::json::binary;
use crate::msg::cw3::{
    BankMessage, Expiration, Message, ProposalListResponse, ProposalResponse, Status,
    ThresholdResponse, VoteInfo, VoteListResponse, VoteResponse, WasmMessage,
};
use crate::msg::{Cast, ExecuteMsg, ProposalId, SeatId};
use crate::seats::cw4::not_a_member_error;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::proposals::proposal::{Proposal, StoredBallot, StoredOrigin, StoredText};
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::{Assessment, assess, load_terms};
use crate::state::seats::registry;
use crate::state::seats::registry::find_seat;
use crate::state::storage::{collect_filtered_page, page_size};
use crate::wallet::{compact, written};

/// The precision of cw3, which rounds weights to billionths before it rounds up.
const BILLIONTH: u128 = 1_000_000_000;

pub(crate) fn threshold(deps: Deps) -> Result<ThresholdResponse, ContractError> {
    let (_, charter) = charter_in_force(deps.storage);
    let (last, round) = charter.last_procedure()?;
    let electorate = registry::totals(deps.storage).electorate(&last.electorate);
    Ok(to_cw3_threshold(&round.rule, electorate))
}

/// Maps a rule on all eligible weight to an absolute count, and a rule on cast votes to a threshold with a quorum.
fn to_cw3_threshold(rule: &Rule, electorate: Electorate) -> ThresholdResponse {
    let rule = match rule {
        Rule::Threshold(rule) => rule,
        Rule::Consent(rule) => return consent_to_cw3_threshold(rule, electorate),
    };
    let total_weight = match rule.count {
        Count::Seats => electorate.seats.into(),
        Count::Weight | Count::Both => electorate.weight,
    };
    let of_all = u128::from(rule.threshold.numerator()).saturating_mul(total_weight.into());
    let whole = u128::from(rule.threshold.denominator());
    let needed = if rule.strict {
        of_all.checked_div(whole).map(|yes| yes.saturating_add(1))
    } else {
        Some(of_all.div_ceil(whole))
    };
    match rule.base {
        Base::Eligible => ThresholdResponse::AbsoluteCount {
            weight: needed
                .and_then(|yes| yes.try_into().ok())
                .unwrap_or(u64::MAX),
            total_weight,
        },
        Base::Cast => ThresholdResponse::ThresholdQuorum {
            threshold: ratio_to_decimal(rule.threshold, rule.strict),
            quorum: ratio_to_decimal(rule.quorum, false),
            total_weight,
        },
    }
}

/// Approximates a consent rule, which cw3 can't express. A minimum share of yes votes becomes that count. Any other
/// rule becomes unanimity with the rule's quorum. Tolerated blocks, silence clauses and the proposer's own seat are
/// left out.
fn consent_to_cw3_threshold(rule: &Consent, electorate: Electorate) -> ThresholdResponse {
    let all = Rule::Threshold(Threshold {
        quorum: match rule.silence {
            Silence::AllMustAnswer => Ratio::ONE,
            Silence::Lazy | Silence::MinBallots(_) => rule.quorum.unwrap_or(Ratio::LEAST),
        },
        threshold: rule.min_yes.unwrap_or(Ratio::ONE),
        strict: rule.min_yes.is_some(),
        base: match rule.min_yes {
            Some(_) => Base::Eligible,
            None => Base::Cast,
        },
        count: Count::Weight,
    });
    to_cw3_threshold(&all, electorate)
}

/// Converts a ratio to a decimal. cw3 supports only "at least", so "more than half" becomes half plus a billionth. That
/// needs the same number of votes for any total weight up to a billion divided by the ratio's denominator.
fn ratio_to_decimal(ratio: Ratio, strict: bool) -> Decimal {
    let whole = Decimal::one().atomics().u128();
    // A ratio's numerator and denominator are at most a billion.
    let part = whole
        .saturating_mul(ratio.numerator().into())
        .checked_div(ratio.denominator().into())
        .unwrap_or(whole);
    let step = if strict { whole / BILLIONTH } else { 0 };
    Decimal::new(part.saturating_add(step).into())
}

pub(crate) fn proposal(
    deps: Deps,
    env: &Env,
    id: ProposalId,
) -> Result<ProposalResponse, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    to_cw3_proposal(deps, env, id, proposal)
}

pub(crate) fn proposals(
    deps: Deps,
    env: &Env,
    start: Option<ProposalId>,
    limit: Option<u32>,
    newest_first: bool,
) -> Result<ProposalListResponse, ContractError> {
    let proposals = proposal_store::list(deps.storage, start, limit, newest_first)
        .into_iter()
        .map(|(id, proposal)| to_cw3_proposal(deps, env, id, proposal))
        .collect::<Result<_, _>>()?;
    Ok(ProposalListResponse { proposals })
}

fn to_cw3_proposal(
    deps: Deps,
    env: &Env,
    id: ProposalId,
    proposal: Box<Proposal>,
) -> Result<ProposalResponse, ContractError> {
    let assessment = assess(deps.storage, env, &proposal)?;
    let is_rolled_up = proposal.progress.roll_up.is_some();
    let (description, proposer) = match &proposal.origin {
        StoredOrigin::Own { seat, .. } => (
            description_of(proposal_store::text(deps.storage, id)),
            registry::load(deps.storage, *seat)?.address().into(),
        ),
        StoredOrigin::Outside { by, .. } => (
            description_of(proposal_store::text(deps.storage, id)),
            written(by, deps.api)?,
        ),
        StoredOrigin::Mirror {
            group, proposal, ..
        }
        | StoredOrigin::Review {
            group, proposal, ..
        } => {
            let group = written(group, deps.api)?;
            (format!("mirror of proposal {proposal} of {group}"), group)
        }
    };
    Ok(ProposalResponse {
        id,
        title: proposal.title,
        description,
        msgs: to_cw3_messages(env, id, proposal_store::actions(deps.storage, id)),
        status: to_cw3_status(&assessment, is_rolled_up),
        expires: Expiration::AtTime(Timestamp::from_seconds(assessment.ends)),
        threshold: to_cw3_threshold(&assessment.rule, proposal.electorate),
        proposer,
        deposit: None,
    })
}

fn description_of(stored: Option<StoredText>) -> String {
    match stored {
        None => String::new(),
        Some(StoredText::Stored(text)) => text,
        Some(StoredText::Carried(sha256)) => {
            format!(
                "carried by the opening transaction, sha256 {}",
                hex(&sha256)
            )
        }
        Some(StoredText::Linked(uri, sha256)) => format!("{uri}, sha256 {}", hex(&sha256)),
    }
}

fn hex(bytes: &[u8]) -> String {
    cosmwasm_std::HexBinary::from(bytes).to_hex()
}

/// Maps payments and calls to the messages that they send. cw3 can't express other actions, so those appear as the
/// group's call to itself that executes the proposal.
fn to_cw3_messages(env: &Env, id: ProposalId, actions: Vec<Action>) -> Vec<Message> {
    let mut messages = Vec::new();
    let mut rest = false;
    for action in actions {
        messages.push(match action {
            Action::Spend { to, amount, .. } => Message::Bank(BankMessage::Send {
                to_address: to,
                amount,
            }),
            Action::Call {
                contract,
                msg,
                funds,
            } => Message::Wasm(WasmMessage::Execute {
                contract_addr: contract,
                msg,
                funds,
            }),
            _ => {
                rest = true;
                continue;
            }
        });
    }
    if rest {
        messages.push(Message::Wasm(WasmMessage::Execute {
            contract_addr: env.contract.address.to_string(),
            msg: binary(&ExecuteMsg::PerformActions { proposal: id }),
            funds: vec![],
        }));
    }
    messages
}

/// Maps the status to cw3, where a proposal is passed or rejected as soon as its outcome is certain.
const fn to_cw3_status(assessment: &Assessment, is_rolled_up: bool) -> Status {
    match (assessment.status, assessment.outcome) {
        (Stands::Open | Stands::Resolving { .. }, Outcome::Undecided)
        | (Stands::Referred { .. }, Outcome::Blocked) => Status::Open,
        (Stands::Executed, _) => Status::Executed,
        (Stands::Open | Stands::Passed, Outcome::Passed) if is_rolled_up => Status::Executed,
        (Stands::Open, Outcome::Passed)
        | (
            Stands::Delayed { .. }
            | Stands::Referred { .. }
            | Stands::Passed
            | Stands::ExecutionFailed,
            _,
        ) => Status::Passed,
        _ => Status::Rejected,
    }
}

pub(crate) fn vote(deps: Deps, id: ProposalId, voter: &str) -> Result<VoteResponse, ContractError> {
    let method = counting_method(deps, id)?;
    let key = voter.to_ascii_lowercase();
    let cast = match find_seat(deps.storage, &key) {
        Some((seat, _)) => {
            proposal_store::ballot(deps.storage, id, seat).map(|ballot| (seat, ballot))
        }
        None => find_ballot_cast_by(deps, id, &key)?,
    };
    Ok(VoteResponse {
        vote: cast.and_then(|(_, ballot)| to_cw3_vote(deps.api, id, method, ballot)),
    })
}

pub(crate) fn votes(
    deps: Deps,
    id: ProposalId,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<VoteListResponse, ContractError> {
    let method = counting_method(deps, id)?;
    let cursor = match start_after {
        Some(voter) => Some(seat_of_page_cursor(deps, id, voter)?),
        None => None,
    };
    let votes = collect_filtered_page(
        cursor,
        page_size(limit),
        |cursor| Ok(proposal_store::ballots(deps.storage, id, cursor, None)),
        |_, ballot| Ok(to_cw3_vote(deps.api, id, method, ballot)),
    )?;
    Ok(VoteListResponse { votes })
}

/// Finds the seat at which the previous page ended. An unknown voter is an error, because the list would otherwise
/// restart.
fn seat_of_page_cursor(deps: Deps, id: ProposalId, voter: &str) -> Result<SeatId, ContractError> {
    let holds = find_seat(deps.storage, voter).map(|(seat, _)| seat);
    if let Some(seat) = holds
        && proposal_store::ballot(deps.storage, id, seat)
            .is_some_and(|ballot| was_cast_by(&ballot, voter))
    {
        return Ok(seat);
    }
    let cast = find_ballot_cast_by(deps, id, voter)?.map(|(seat, _)| seat);
    cast.or(holds).ok_or_else(|| not_a_member_error(voter))
}

/// Finds the ballot that an address cast, even if the address no longer holds that seat.
fn find_ballot_cast_by(
    deps: Deps,
    id: ProposalId,
    voter: &str,
) -> Result<Option<(SeatId, StoredBallot)>, ContractError> {
    let matching = collect_filtered_page(
        None,
        1,
        |cursor| Ok(proposal_store::ballots(deps.storage, id, cursor, None)),
        |seat, ballot| Ok(was_cast_by(&ballot, voter).then_some((seat, ballot))),
    )?;
    Ok(matching.into_iter().next())
}

fn was_cast_by(ballot: &StoredBallot, voter: &str) -> bool {
    ballot.by.first() == Some(&compact(voter))
}

/// How a proposal's rule counts ballots.
#[derive(Clone, Copy)]
struct CountingMethod {
    measure: Count,
    /// Reduces a member group's upstream vote, which may be split, to one choice.
    to_signal: fn(&UpstreamBallot) -> Signal,
}

/// Returns how the proposal's rule counts ballots, including split ones.
fn counting_method(deps: Deps, id: ProposalId) -> Result<CountingMethod, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    let (measure, to_signal): (_, fn(&UpstreamBallot) -> Signal) =
        match load_terms(deps.storage, &proposal)?.round.rule {
            Rule::Threshold(rule) if proposal.parties.is_empty() => {
                (rule.count, UpstreamBallot::stands_with)
            }
            Rule::Threshold(rule) => (rule.count, UpstreamBallot::signal),
            Rule::Consent(_) => (Count::Weight, UpstreamBallot::signal),
        };
    Ok(CountingMethod { measure, to_signal })
}

/// Converts a ballot to a cw3 vote. Returns `None` for a ballot that was not cast.
fn to_cw3_vote(
    api: &dyn Api,
    id: ProposalId,
    method: CountingMethod,
    ballot: StoredBallot,
) -> Option<VoteInfo> {
    let signal = match ballot.cast {
        Cast::Choice(choice) | Cast::Carried { choice, .. } => choice.into(),
        Cast::Upstream { ballot, .. } => (method.to_signal)(&ballot),
        Cast::Absent {} => Signal::NotCast,
    };
    let vote = match signal {
        Signal::Yes => Choice::Yes,
        Signal::No => Choice::No,
        Signal::Abstain => Choice::Abstain,
        Signal::NotCast => return None,
    };
    Some(VoteInfo {
        proposal_id: id,
        voter: ballot
            .by
            .first()
            .and_then(|wallet| written(wallet, api).ok())?,
        vote,
        weight: match method.measure {
            Count::Seats => 1,
            Count::Weight | Count::Both => ballot.weight,
        },
    })
}

#[cfg(test)]
mod tests;
