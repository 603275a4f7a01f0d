//! Applies a batch of requests. Each handler checks everything before it writes, so a rejected request changes nothing.

use cosmwasm_std::{DepsMut, Env, Event, Response, Storage};
use folkmoot_api::ballot_box::{Answer, Forwarded, Request, SECRET_BALLOT_EVENT, VoteStage};
use folkmoot_api::json::binary;
use folkmoot_rules::SeatId;
use folkmoot_wire::to_json;

use crate::ballots::{self, Voter};
use crate::error::{BoxError, Result};
use crate::group::share_of;
use crate::state::DEMANDS;
use crate::vote::LoadedVote;
use crate::{candidates, ceremony, count};

pub fn apply(mut deps: DepsMut, env: &Env, group: &str, requests: &[Forwarded]) -> Response {
    let (mut response, mut answers) = (Response::new(), Vec::new());
    for run in requests.chunk_by(|one, next| one.proposal == next.proposal) {
        let (mut vote, mut is_changed) = (None, false);
        for request in run {
            let answer = handle(deps.branch(), env, group, &mut vote, request);
            is_changed |= answer.is_ok();
            if let (Ok(_), Request::SecretVote { .. }) = (&answer, &request.request) {
                response = response.add_event(published(group, request));
            }
            answers.push(answer.unwrap_or_else(|error| Answer::Refused(error.to_string())));
        }
        if let Some(vote) = vote.filter(|_| is_changed) {
            vote.save(deps.storage);
        }
    }
    response.set_data(binary(&answers))
}

fn handle<'a>(
    deps: DepsMut,
    env: &'a Env,
    group: &'a str,
    loaded: &mut Option<LoadedVote<'a>>,
    forwarded: &Forwarded,
) -> Result<Answer> {
    let sender = forwarded.sender;
    let vote = match (&forwarded.request, loaded) {
        (Request::KeyStep { step, data }, _) => {
            return ceremony::take_step(deps, env, group, forwarded, *step, data);
        }
        (_, Some(vote)) => vote,
        (_, none) => none.insert(LoadedVote::load(
            deps.as_ref(),
            env,
            group,
            forwarded.proposal,
        )?),
    };
    let voter = |&seat, &revision| Voter {
        seat,
        cast_by: sender,
        revision,
    };
    let storage = deps.storage;
    match &forwarded.request {
        Request::Nominate(seat) => candidates::nominate(storage, vote, sender, *seat),
        Request::Stand(statement) => candidates::stand(storage, vote, sender, statement),
        Request::Decline => candidates::decline(storage, vote, sender),
        Request::DemandSecrecy => demand_secrecy(storage, vote, sender),
        Request::Vote {
            seat,
            revision,
            candidates,
        } => ballots::cast_open(storage, vote, voter(seat, revision), candidates),
        Request::SecretVote { .. } if forwarded.order.is_none() => Err(BoxError::Unsigned),
        Request::SecretVote {
            seat,
            revision,
            ballot,
        } => ballots::cast_secret(storage, vote, voter(seat, revision), ballot),
        Request::Share(share) => count::add_share(storage, vote, sender, share),
        Request::KeyStep { .. } => Err(BoxError::NoCeremony(forwarded.proposal)),
    }
}

fn demand_secrecy(
    storage: &mut dyn Storage,
    vote: &mut LoadedVote,
    seat: SeatId,
) -> Result<Answer> {
    let formalities = &vote.settings.formalities;
    if formalities.secret {
        return Err(BoxError::Secret);
    }
    let share = formalities.secret_on_demand.ok_or(BoxError::NoDemand)?;
    vote.check_stage(VoteStage::Notice)?;
    let mut demands = DEMANDS.load(storage, vote.scope)?.unwrap_or_default();
    if demands.contains(&seat) {
        return Err(BoxError::Repeated(seat));
    }
    demands.push(seat);
    DEMANDS.save(storage, vote.scope, &demands);
    if demands.len() < share_of(vote.settings.voters, share) as usize {
        return Ok(Answer::Accepted);
    }
    vote.make_secret();
    Ok(Answer::SecrecyDemanded)
}

/// Publishes a ballot's proofs and signatures for tellers and auditors. An event costs far less gas than storage.
fn published(group: &str, request: &Forwarded) -> Event {
    Event::new(SECRET_BALLOT_EVENT)
        .add_attribute("group", group)
        .add_attribute("proposal", request.proposal.to_string())
        .add_attribute("request", String::from_utf8_lossy(&to_json(request)))
}
