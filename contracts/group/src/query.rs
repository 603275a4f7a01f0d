//! Dispatches queries, which cover everything that the web app, a relayer or an auditor needs.
//!
//! Lists are bare arrays, so the length of a page is the only sign that more follows. A page has the requested length
//! (30 by default, 100 at most), and only the last page is shorter. A filtered list therefore keeps reading until its
//! page is full (see [`walk`](crate::state::storage::collect_filtered_page)). The only entries that any list skips are seats
//! and ballots.

use cosmwasm_std::{Binary, Deps, Env};

use crate::ballots;
use crate::bylaws;
use crate::documents;
use crate::error::{ContractError, OrderError};
use crate::joint_voting;
use crate::json::binary;
use crate::lifecycle;
use crate::limits::MAX_BATCHED_QUERIES;
use crate::msg::QueryMsg;
use crate::msg::cw3::VoterListResponse;
use crate::msg::cw4::{HooksResponse, MemberListResponse};
use crate::optimistic_approval;
use crate::proposals;
use crate::roles;
use crate::seats;
use crate::state::{self, special_rules};
use crate::treasury;

/// Routes a query to its handler and serialises the answer.
pub(crate) fn dispatch_query(
    deps: Deps,
    env: &Env,
    msg: QueryMsg,
) -> Result<Binary, ContractError> {
    Ok(match msg {
        QueryMsg::Group {} => binary(&lifecycle::queries::group(deps, env)),
        QueryMsg::Charter { version } => binary(&lifecycle::queries::charter(deps, version)?),
        QueryMsg::Uplinks { start_after, limit } => binary(&lifecycle::queries::uplinks(
            deps,
            start_after.as_deref(),
            limit,
        )),
        QueryMsg::Treasury {} => binary(&treasury::queries::treasury(deps, env)?),
        QueryMsg::Sums { start_after, limit } => binary(&treasury::queries::sums_of_known_denoms(
            deps,
            env,
            start_after.as_deref(),
            limit,
        )?),
        QueryMsg::Gifts { start_after, limit } => binary(&treasury::queries::shelved_gift_totals(
            deps,
            env,
            start_after.as_deref(),
            limit,
        )?),
        QueryMsg::Stakes { seat } => binary(&treasury::queries::stakes(deps, seat)?),
        QueryMsg::Cycles {
            denom,
            start_after,
            limit,
        } => binary(&treasury::queries::cycles(
            deps,
            env,
            &denom,
            start_after,
            limit,
        )),
        QueryMsg::Claims { start_after, limit } => binary(&treasury::queries::claims(
            deps,
            env,
            start_after.as_ref(),
            limit,
        )?),
        QueryMsg::PayOut { seat } => binary(&treasury::queries::pay_out_address(deps, env, seat)?),
        QueryMsg::Seat { seat } => binary(&seats::queries::seat(deps, env, seat)?),
        QueryMsg::Seats { start_after, limit } => {
            binary(&seats::queries::seats(deps, env, start_after, limit))
        }
        QueryMsg::SeatOf { holder } => binary(&seats::queries::seat_of(deps, env, &holder)),
        QueryMsg::Keys { start_after, limit } => binary(
            &seats::queries::keys_pending_and_recovery_views(deps, env, start_after, limit)?,
        ),
        QueryMsg::Invitations { start_after, limit } => {
            binary(&seats::queries::invitations(deps, env, start_after, limit)?)
        }
        QueryMsg::PendingEntries {} => {
            binary(&state::treasury::books::pending_entries(deps.storage))
        }
        QueryMsg::PendingStakes { start_after, limit } => binary(&treasury::pending_stakes::page(
            deps.storage,
            start_after,
            limit,
        )),
        QueryMsg::Budget {} => binary(&state::treasury::budgets::own_budget(deps.storage)),
        QueryMsg::NextBooksStep {} => binary(&treasury::next_step::next_books_step(deps, env)?),
        QueryMsg::JointBooks {} => binary(&state::joint_books::books_store::may_load(deps.storage)),
        QueryMsg::Bylaws {} => binary(&state::bylaws::settings::load(deps.storage)),
        QueryMsg::Formalities { proposal } => binary(
            &state::proposals::voting_start::load_with_current_settings(
                deps.storage,
                env,
                proposal,
            )?
            .formalities(),
        ),
        QueryMsg::Seating { proposal } => binary(&bylaws::seating::load(deps.storage, proposal)),
        QueryMsg::Meetings {} => binary(
            &state::proposals::motions::records::load_meeting_settings(deps.storage),
        ),
        QueryMsg::Motion { proposal } => binary(&state::proposals::motions::records::load_motion(
            deps.storage,
            proposal,
        )),
        QueryMsg::Roles {} => binary(&roles::queries::roles(deps, env)?),
        QueryMsg::AllowanceSpends {
            role,
            start_after,
            limit,
        } => binary(&roles::queries::allowance_spends(
            deps,
            &role,
            start_after,
            limit,
        )),
        QueryMsg::Delegations { start_after, limit } => {
            binary(&seats::queries::delegations(deps, start_after, limit))
        }
        QueryMsg::Representatives {} => binary(&seats::queries::representatives(deps, env)?),
        QueryMsg::ProposalView { proposal } => binary(&proposals::queries::proposal_view_by_id(
            deps, env, proposal,
        )?),
        QueryMsg::Proposals {
            start_after,
            limit,
            newest_first,
        } => binary(&proposals::queries::list(
            deps,
            env,
            start_after,
            limit,
            newest_first,
        )?),
        QueryMsg::Content { proposal } => binary(&proposals::queries::content(deps, proposal)?),
        QueryMsg::Versions { proposal } => binary(&ballots::queries::versions(deps, proposal)?),
        QueryMsg::Objections {
            proposal,
            start_after,
            limit,
        } => binary(&ballots::queries::objections(
            deps,
            env,
            proposal,
            start_after,
            limit,
        )?),
        QueryMsg::Ballot { proposal, seat } => {
            binary(&proposals::queries::ballot(deps, env, proposal, seat)?)
        }
        QueryMsg::Ballots {
            proposal,
            start_after,
            limit,
        } => binary(&proposals::queries::ballots(
            deps,
            env,
            proposal,
            start_after,
            limit,
        )?),
        QueryMsg::Weight { proposal, seat } => binary(
            &proposals::queries::own_and_delegated_weight(deps, env, proposal, seat)?,
        ),
        QueryMsg::SeatVotes { proposal, seats } => binary(&proposals::queries::seat_votes(
            deps, env, proposal, &seats,
        )?),
        QueryMsg::Asks {
            proposal,
            start_after,
            limit,
        } => binary(&proposals::queries::asks_state_per_group_seat(
            deps,
            env,
            proposal,
            start_after,
            limit,
        )?),
        QueryMsg::MirrorOf { group, proposal } => {
            binary(&proposals::queries::mirror_of(deps, env, &group, proposal)?)
        }
        QueryMsg::Houses {} => binary(&optimistic_approval::queries::houses(deps)),
        QueryMsg::Reviewed { start_after, limit } => binary(
            &optimistic_approval::queries::reviewed(deps, start_after.as_deref(), limit),
        ),
        QueryMsg::Notice { group, proposal } => binary(&optimistic_approval::queries::notice(
            deps, env, &group, proposal,
        )),
        QueryMsg::Notices {
            group,
            start_after,
            limit,
        } => binary(&optimistic_approval::queries::notices(
            deps,
            env,
            &group,
            start_after,
            limit,
        )),
        QueryMsg::Concerns {
            group,
            proposal,
            start_after,
            limit,
        } => binary(&optimistic_approval::queries::concerns(
            deps,
            &group,
            proposal,
            start_after,
            limit,
        )),
        QueryMsg::Receipt { proposal } => {
            binary(&proposals::queries::receipt(deps, env, proposal)?)
        }
        QueryMsg::Documents { start_after, limit } => binary(&documents::queries::documents(
            deps,
            start_after.as_ref(),
            limit,
        )?),
        QueryMsg::Document { kind, version } => {
            binary(&documents::queries::document(deps, &kind, version)?)
        }
        QueryMsg::DocumentVersions {
            kind,
            start_after,
            limit,
        } => binary(&documents::queries::versions(
            deps,
            &kind,
            start_after,
            limit,
        )?),
        QueryMsg::Subgroups { start_after, limit } => {
            binary(&lifecycle::queries::subgroups(deps, start_after, limit))
        }
        QueryMsg::Admission { group } => binary(
            &crate::links::admission::admission_conditions_met_by(deps, env, group)?,
        ),
        QueryMsg::SilentGroups {} => {
            binary(&joint_voting::silence::list_silent_groups(deps.storage))
        }
        QueryMsg::Founding {} => binary(&roles::queries::founding_progress(deps, env)?),
        QueryMsg::HasBallots { proposal } => binary(
            &joint_voting::silence::has_ballots_from_any_person(deps, env, proposal)?,
        ),
        QueryMsg::Accounts {} => binary(&state::joint_books::venture::accounts(deps.storage, env)?),
        QueryMsg::CycleBudget { committee } => binary(
            &state::treasury::budgets::outstanding_budget_from_cycle(deps.storage, &committee)?,
        ),
        QueryMsg::SpecialRules {} => binary(&special_rules::rules_store::load(deps.storage)?),
        QueryMsg::Offices {} => binary(&special_rules::limits::office_views(
            deps.storage,
            env.block.time.seconds(),
        )?),
        QueryMsg::AppliedRule { proposal } => binary(
            &state::proposals::special::applied::applied_rule_view(deps.storage, env, proposal)?,
        ),
        QueryMsg::Batch { queries } => answer_batch(deps, env, queries)?,
        QueryMsg::Admin(_) => binary(&seats::cw4::admin(env)),
        QueryMsg::TotalWeight { at_height } => binary(&seats::cw4::total_weight(deps, at_height)),
        QueryMsg::ListMembers(page) => binary(&MemberListResponse {
            members: seats::cw4::members(deps, &page)?,
        }),
        QueryMsg::Member { addr, at_height } => {
            binary(&seats::cw4::member(deps, env, &addr, at_height))
        }
        QueryMsg::Hooks(_) => binary(&HooksResponse { hooks: vec![] }),
        QueryMsg::Threshold(_) => binary(&proposals::cw3::threshold(deps)?),
        QueryMsg::Proposal { proposal_id } => {
            binary(&proposals::cw3::proposal(deps, env, proposal_id)?)
        }
        QueryMsg::ListProposals { start_after, limit } => binary(&proposals::cw3::proposals(
            deps,
            env,
            start_after,
            limit,
            false,
        )?),
        QueryMsg::ReverseProposals {
            start_before,
            limit,
        } => binary(&proposals::cw3::proposals(
            deps,
            env,
            start_before,
            limit,
            true,
        )?),
        QueryMsg::Vote { proposal_id, voter } => {
            binary(&proposals::cw3::vote(deps, proposal_id, &voter)?)
        }
        QueryMsg::ListVotes {
            proposal_id,
            start_after,
            limit,
        } => binary(&proposals::cw3::votes(
            deps,
            proposal_id,
            start_after.as_deref(),
            limit,
        )?),
        QueryMsg::Voter { address } => binary(&seats::cw4::member(deps, env, &address, None)),
        QueryMsg::ListVoters(page) => binary(&VoterListResponse {
            voters: seats::cw4::members(deps, &page)?,
        }),
    })
}

/// Returns the answers as a JSON list. A nested batch would evade the limit.
#[inline(never)]
fn answer_batch(deps: Deps, env: &Env, queries: Vec<QueryMsg>) -> Result<Binary, ContractError> {
    let (limit, found) = (MAX_BATCHED_QUERIES, queries.len());
    if found > limit {
        return Err(OrderError::TooManyQueries { limit, found }.into());
    }
    let mut list = vec![b'['];
    for query in queries {
        if matches!(query, QueryMsg::Batch { .. }) {
            return Err(OrderError::NestedBatch.into());
        }
        if list.len() > 1 {
            list.push(b',');
        }
        list.extend_from_slice(&dispatch_query(deps, env, query)?);
    }
    list.push(b']');
    Ok(list.into())
}
