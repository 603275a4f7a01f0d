//! Forwards members' requests to the ballot box, and applies its answers.
//!
//! The group checks who may send a request, and the box checks its timing and content. A batch of orders shares one call,
//! because entering a contract costs as much gas as checking a ballot.

use std::mem::take;

use cosmwasm_std::{Env, Storage, SubMsg, WasmMsg};
use folkmoot_api::ballot_box::{Answer, BoxMsg, Forwarded, Request};
use folkmoot_api::bylaws::Formalities;

use crate::ballots::vote::OpenProposal;
use crate::bylaws::elections;
use crate::error::{BallotError, BylawsError, ContractError, ProposalError};
use crate::events::{BylawsEvent, Event};
use crate::json::binary;
use crate::msg::{Awaited, AwaitedRequest, ProposalId, SeatId};
use crate::orders::replay;
use crate::orders::replay::OrderId;
use crate::proposals::formalities;
use crate::state::bylaws::{secrecy, settings};
use crate::state::proposals::motions::records;
use crate::state::proposals::status::block_moment;
use crate::state::proposals::voting_start;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::seat::Seat;

/// The reply ID of a call that may contain a waiting vote's first ballot. Other replies needn't read the proposal.
const MAY_START_VOTE: u64 = 1;

/// Authorised requests that are waiting to be sent to one ballot box.
#[derive(Default)]
pub(crate) struct Outbox {
    ballot_box: String,
    requests: Vec<Forwarded>,
    awaited: Vec<AwaitedRequest>,
    /// The last request's proposal, so that a batch reads it only once.
    cached: Option<OpenProposal>,
    reply_id: u64,
}

impl Outbox {
    /// Authorises a request and queues it. `index` is an order's position in its batch.
    #[inline(never)]
    pub(crate) fn authorise_and_queue(
        &mut self,
        storage: &mut dyn Storage,
        env: &Env,
        response: &mut Response,
        index: u32,
        sender: &Seat,
        request: Forwarded,
    ) -> Result<(), ContractError> {
        let ballot_box = authorise_request(storage, env, response, self, sender, &request)?;
        if ballot_box != self.ballot_box {
            self.add_ballot_box_call_if_queued(response);
            self.ballot_box = ballot_box;
        }
        let order = request.order.as_ref();
        let (number, expires) = order.map_or((0, 0), |order| (order.number, order.expires));
        if order.is_some() {
            // The rest of the batch runs before the box answers, and must find the order used.
            replay::mark_used_until_box_answers(
                storage,
                OrderId {
                    seat: request.sender,
                    expires,
                    number,
                },
            );
        }
        self.awaited.push(AwaitedRequest {
            proposal: request.proposal,
            seat: request.sender,
            index,
            number,
            expires,
        });
        self.requests.push(request);
        Ok(())
    }

    /// Adds the call to the response, if any requests are waiting.
    #[inline(never)]
    pub(crate) fn add_ballot_box_call_if_queued(&mut self, response: &mut Response) {
        if self.requests.is_empty() {
            return;
        }
        let call = WasmMsg::Execute {
            contract_addr: take(&mut self.ballot_box),
            msg: binary(&BoxMsg::ForwardRequests(take(&mut self.requests))),
            funds: Vec::new(),
        };
        let payload = Awaited::BallotBox(take(&mut self.awaited)).payload();
        response
            .messages
            .push(SubMsg::reply_on_success(call, self.reply_id).with_payload(payload));
    }
}

/// Message: forwards a request that came in a transaction.
pub(crate) fn forward_to_ballot_box(
    storage: &mut dyn Storage,
    env: &Env,
    sender: &Seat,
    request: Forwarded,
) -> Result<Response, ContractError> {
    let (mut outbox, mut response) = (Outbox::default(), Response::new());
    outbox.authorise_and_queue(storage, env, &mut response, 0, sender, request)?;
    outbox.add_ballot_box_call_if_queued(&mut response);
    Ok(response)
}

/// Checks that the proposal is open and that the request concerns its voters. Returns the box's address.
fn authorise_request(
    storage: &mut dyn Storage,
    env: &Env,
    response: &mut Response,
    outbox: &mut Outbox,
    senders_seat: &Seat,
    forwarded: &Forwarded,
) -> Result<String, ContractError> {
    let (proposal, sender) = (forwarded.proposal, forwarded.sender);
    if let Request::KeyStep { .. } = forwarded.request {
        return ballot_box_for_key_ceremony(storage, proposal);
    }
    let open_proposal = match &mut outbox.cached {
        Some(open_proposal) if open_proposal.id == proposal => open_proposal,
        cached => {
            let open_proposal = cached.insert(OpenProposal::load(storage, env, proposal)?);
            if voting_start::finalise_wording_before_first_ballot(
                storage,
                env,
                response,
                proposal,
                &mut open_proposal.proposal,
            )? {
                outbox.reply_id = MAY_START_VOTE;
            }
            open_proposal
        }
    };
    let storage: &dyn Storage = storage;
    let open_proposal: &OpenProposal = open_proposal;
    let formalities = open_proposal.proposal.formalities();
    let Some(formalities) = formalities.filter(|settings| !settings.ballot_box.is_empty()) else {
        return Err(BylawsError::NotInBox.into());
    };
    check_no_ballot_before_meeting(storage, open_proposal, &forwarded.request)?;
    let no_vote = |seat| Err(BallotError::NotInElectorate { seat, proposal }.into());
    let check_voter = |seat: SeatId, record: &Seat| -> Result<(), ContractError> {
        match open_proposal.proposal.weight_of(storage, seat, record) {
            0 => no_vote(seat),
            _ => Ok(()),
        }
    };
    // A teller needn't be a voter.
    if !matches!(forwarded.request, Request::Share(_)) {
        check_voter(sender, senders_seat)?;
    }
    match forwarded.request {
        Request::Stand(_) => {
            if let Some(election) = &formalities.election {
                let opened = open_proposal.proposal.opened_height();
                elections::check_candidate(storage, open_proposal.now, election, opened, sender)?;
            }
        }
        Request::DemandSecrecy if !formalities.secret && formalities.tellers.is_some() => {
            check_secret_vote_is_countable(storage, open_proposal, formalities)?;
        }
        Request::Nominate(seat) => check_voter(seat, load_active(storage, seat)?.as_ref())?,
        Request::Vote { seat, .. } | Request::SecretVote { seat, .. } if seat != sender => {
            let proxies = open_proposal.delegated_seats(storage, sender)?;
            if proxies.iter().all(|proxy| proxy.seat != seat) {
                no_vote(seat)?;
            }
        }
        _ => {}
    }
    Ok(formalities.ballot_box.clone())
}

/// Fails unless the proposal is the one that appointed the current tellers.
fn ballot_box_for_key_ceremony(
    storage: &dyn Storage,
    proposal: ProposalId,
) -> Result<String, ContractError> {
    let state = settings::load(storage);
    match &state.bylaws {
        Some(bylaws) if state.appointed_by == proposal => Ok(bylaws.ballot_box.clone()),
        Some(_) => Err(BylawsError::NotInBox.into()),
        None => Err(BylawsError::Missing.into()),
    }
}

/// Refuses a demand for secrecy that could stop the vote from being counted.
fn check_secret_vote_is_countable(
    storage: &dyn Storage,
    open_proposal: &OpenProposal,
    formalities: &Formalities,
) -> Result<(), ContractError> {
    let state = settings::load(storage);
    if formalities.tellers != Some(state.appointed_by)
        || !secrecy::has_enough_tellers(storage, &state)?
    {
        return Err(BylawsError::TellersGone.into());
    }
    if secrecy::few_proxy_holders_have_majority(
        storage,
        formalities.opens_at,
        &open_proposal.proposal,
    )? {
        return Err(BylawsError::TooManyProxies.into());
    }
    Ok(())
}

/// An older box keeps the times that it first read, and would take ballots before a postponed meeting.
fn check_no_ballot_before_meeting(
    storage: &dyn Storage,
    open_proposal: &OpenProposal,
    request: &Request,
) -> Result<(), ContractError> {
    let is_ballot = matches!(request, Request::Vote { .. } | Request::SecretVote { .. });
    if is_ballot
        && open_proposal.proposal.is_in_notice(open_proposal.now)
        && records::load_motion(storage, open_proposal.id).is_some()
    {
        return Err(ProposalError::InNotice {
            proposal: open_proposal.id,
        }
        .into());
    }
    Ok(())
}

/// Reply: applies the box's answers. A refusal fails a transaction, and leaves an order unused.
#[inline(never)]
pub(crate) fn on_ballot_box_reply(
    storage: &mut dyn Storage,
    env: &Env,
    reply_id: u64,
    awaited: &[AwaitedRequest],
    answers: &[Answer],
) -> Result<Response, ContractError> {
    let mut response = Response::new();
    let mut last_started = None;
    for (request, answer) in awaited.iter().zip(answers) {
        let AwaitedRequest {
            proposal,
            seat,
            index,
            number,
            expires,
        } = *request;
        let is_order = expires > 0;
        // Once voting is open, the first request that the box accepts is a ballot.
        if reply_id == MAY_START_VOTE
            && last_started != Some(proposal)
            && !matches!(answer, Answer::Refused(_))
        {
            let current = voting_start::load_with_current_settings(storage, env, proposal)?;
            let now = block_moment(env);
            voting_start::freeze_settings_on_first_ballot(storage, now, proposal, &current);
            last_started = Some(proposal);
        }
        match answer {
            Answer::Refused(reason) if is_order => {
                replay::mark_unused(
                    storage,
                    OrderId {
                        seat,
                        expires,
                        number,
                    },
                );
                response = response.add_event(Event::OrderRefused {
                    index,
                    seat,
                    number,
                    reason,
                });
                continue;
            }
            Answer::Refused(reason) => {
                return Err(BylawsError::Refused {
                    reason: reason.clone(),
                }
                .into());
            }
            Answer::Accepted => {}
            Answer::KeyReady => {
                response = settings::mark_tellers_key_ready(storage, response, proposal)
            }
            Answer::SecrecyDemanded => formalities::make_secret(storage, proposal)?,
            Answer::Counted(yes, no, abstain) => {
                let votes = [*yes, *no, *abstain];
                response = formalities::set_tally_from_ballot_box(
                    storage, env, response, proposal, votes,
                )?;
            }
        }
        response = response.add_event(BylawsEvent::BallotBoxUsed { proposal, seat });
        if is_order {
            replay::prune_after_box_accepts(storage, env.block.time.seconds(), seat);
            response = response.add_event(Event::OrderCarried { seat, number });
        }
    }
    Ok(response)
}
