//! Gives co-ops votes by their size. An invitation can't carry a weight, so a co-op joins with one vote, and a decision
//! gives it the others.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Basis;
use folkmoot_api::limits::{MAX_ACTIONS, MAX_WEIGHT};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_detail::detail;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::say;

use super::routes::CoopVotes;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::stands_for_coop;
use crate::base::notices::notice::Notice;
use crate::base::paths;
use crate::base::permissions::{Office, Operation};
use crate::base::register::members::MemberList;
use crate::books::{Setting, titled};

impl CoopVotes {
    pub(crate) fn checked(self) -> Result<Self, Error> {
        if !(1..=MAX_WEIGHT).contains(&self.votes) {
            let votes = self.votes;
            let detail = detail!("coop-votes-out-of-range", limit = MAX_WEIGHT, votes);
            return Err(Error::invalid("refused").because(detail));
        }
        Ok(self)
    }
}

pub fn are_by_size(federation: &Group) -> bool {
    let weighting = &federation.state.about.charter.charter.weighting;
    federation.is_federation() && federation.remote().is_none() && weighting.basis == Basis::Fixed
}

/// Refuses a caller who can't propose the co-ops' votes. Anybody with a seat can, because the founder may have neither a
/// vote nor an office.
pub fn require_proposer(cx: Context<'_>, federation: &Group) -> Result<(), Error> {
    let operation = if cx.member_of(federation).is_ok() {
        Operation::ReadPlans
    } else {
        Operation::PlanVenture
    };
    cx.require(federation, operation)
}

fn sets_votes_of(proposal: &Proposal, coop: SeatId) -> bool {
    let mut actions = proposal.content.actions.iter();
    proposal.mirrors().is_none()
        && actions.any(|action| matches!(action, Action::ChangeSeat { seat, weight: Some(_), .. } if *seat == coop))
}

/// Returns the founder's figures for the co-ops that have joined, and whose votes no decision has set or is setting. It has
/// as many as one proposal takes.
pub async fn listed(cx: Context<'_>, federation: &Group) -> Result<Vec<CoopVotes>, Error> {
    if !are_by_size(federation) || require_proposer(cx, federation).is_err() {
        return Ok(Vec::new());
    }
    let stored: Option<Vec<CoopVotes>> = Setting::ListedVotes
        .load(cx.db, federation.address())
        .await?;
    let list = MemberList::of(cx, federation);
    let waiting = stored
        .into_iter()
        .flatten()
        .filter_map(|CoopVotes { account, votes }| {
            let seat = federation.state.seats.get(list.account(account))?;
            let is_settled = |proposal: &Proposal| {
                let status = proposal.view.status;
                (status == Status::Executed || !status.is_final())
                    && sets_votes_of(proposal, seat.seat)
            };
            let is_waiting = seat.left_at.is_none()
                && seat.weight == 1
                && votes > 1
                && !federation.proposals().any(is_settled);
            is_waiting.then_some(CoopVotes {
                account: seat.seat,
                votes,
            })
        });
    Ok(waiting.take(MAX_ACTIONS).collect())
}

pub(super) fn proposal(
    cx: Context<'_>,
    federation: &Group,
    wanted: &[CoopVotes],
) -> Result<ProposalSpec, Error> {
    if !are_by_size(federation) {
        return Err(Error::conflict("votes-are-equal"));
    }
    if wanted.is_empty() {
        return Err(Error::conflict("no-votes-to-set"));
    }
    let list = MemberList::of(cx, federation);
    let mut actions = Vec::new();
    for coop in wanted {
        let CoopVotes { account, votes } = coop.checked()?;
        let seat = federation.state.seats.get(list.account(account));
        let seat = seat.filter(|seat| seat.left_at.is_none() && stands_for_coop(federation, seat));
        let seat = seat.ok_or_else(|| Error::missing("coop-unknown").because(account))?;
        actions.push(Action::ChangeSeat {
            seat: seat.seat,
            revision: seat.revision,
            name: None,
            standing: None,
            holder: None,
            weight: Some(votes),
        });
    }
    Ok(titled((say!(cx.words, "federation-title-votes"), actions)))
}

/// Asks the founder and the officers to propose the listed votes, until somebody has.
pub(crate) async fn task(cx: Context<'_>, federation: &Group) -> Result<Option<Notice>, Error> {
    let own = cx.member_of(federation)?;
    let founding = federation.founding();
    if !are_by_size(federation) || founding.absent.is_some() || founding.waits_until.is_some() {
        return Ok(None);
    }
    if stands_for_coop(federation, own)
        && !Office::Any
            .holders(federation, cx.now())
            .contains(&own.seat)
    {
        return Ok(None);
    }
    let is_new = |coop: &&CoopVotes| {
        !federation
            .proposals()
            .any(|one| sets_votes_of(one, coop.account))
    };
    let listed = listed(cx, federation).await?;
    Ok(listed.iter().find(is_new).map(|first| {
        let path = paths::below(federation.address(), "federation/listed-votes");
        let key = format!("todo/federation{path}/{}", first.account);
        let title = say!(cx.words, "federation-form-listed-votes");
        Notice::task(cx, federation, key, title, path)
    }))
}
