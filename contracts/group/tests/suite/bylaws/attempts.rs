//! Steps that the contracts may refuse, for tests that check only where a sequence ends.

use folkmoot_api::bylaws::{Election, Method};
use folkmoot_group::msg::Standing;
use folkmoot_rules::Choice;

use super::*;
use crate::world::Attempt;

pub(super) const WEEK: Seconds = Seconds::days(7);

/// The presets' bylaws, but with open elections.
pub(super) fn usual(bylaws: &mut Bylaws) {
    bylaws.notice = WEEK;
    bylaws.secret_on_demand = Ratio::new(1, 10).ok();
    bylaws.min_support = Ratio::new(1, 10).unwrap();
    bylaws.recusal = true;
}

pub(super) fn works(attempt: Attempt) -> bool {
    attempt.outcome().is_ok()
}

pub(super) fn elect(role: &str, places: u32, method: Method, outgoing: &[u32]) -> Action {
    let (role, outgoing) = (role.into(), seats(outgoing.to_vec()));
    Action::Elect(Box::new(Election {
        role,
        places,
        method,
        outgoing,
    }))
}

pub(super) fn marks(seat: u32, candidates: &[u32]) -> Request {
    Request::Vote {
        seat: SeatId(seat),
        revision: 1,
        candidates: seats(candidates.to_vec()),
    }
}

pub(super) fn chair(days: u32) -> Role {
    Role {
        term: Some(Seconds::days(days)),
        ..role("chair")
    }
}

pub(super) fn remove(seat: u32) -> Action {
    Action::RemoveSeat { seat: SeatId(seat) }
}

impl Coop {
    pub(super) fn can_send(&self, person: &Person, msg: &ExecuteMsg) -> bool {
        works(person.sends(&self.group, msg))
    }

    pub(super) fn can_request(&self, proposal: &Proposal, seat: u32, request: Request) -> bool {
        let order = self.order(proposal, seat, request);
        self.group.carry_orders(vec![order]).is_empty()
    }

    pub(super) fn opens_if_allowed(&self, by: &Person, actions: Vec<Action>) -> Option<Proposal> {
        works(by.tries_to_propose(&self.group, spec("A proposal", actions)))
            .then(|| self.group.newest())
    }

    /// Tries to cast these votes, and to execute the proposal as early as possible.
    pub(super) fn passes_if_possible(&self, proposal: &Proposal, yes: &[Person], no: &[Person]) {
        for (people, choice) in [(no, Choice::No), (yes, Choice::Yes)] {
            for person in people {
                works(person.tries_to_vote(proposal, choice));
            }
        }
        if !works(proposal.execution()) {
            self.runs_to_end(proposal);
        }
    }

    pub(super) fn decides_if_possible(&self, actions: Vec<Action>, yes: &[Person], no: &[Person]) {
        if let Some(proposal) = self.opens_if_allowed(&yes[0], actions) {
            self.passes_if_possible(&proposal, yes, no);
        }
    }

    pub(super) fn runs_to_end(&self, proposal: &Proposal) {
        self.world
            .advance_to(proposal.deadline().max(self.world.now()));
        works(proposal.execution());
    }

    pub(super) fn calls_election(&self, action: Action, candidates: &[u32]) -> Option<Proposal> {
        let election = self.opens_if_allowed(self.member(candidates[0]), vec![action])?;
        for seat in candidates {
            self.accepts(&election, *seat, Request::Stand(String::new()));
        }
        Some(election)
    }

    /// Casts an open ballot for every member, from which anybody who isn't on the ballot paper is left out.
    pub(super) fn everybody_marks(
        &self,
        election: &Proposal,
        choice: impl Fn(u32) -> &'static [u32],
    ) {
        self.world
            .advance_to(self.formalities(election).opens_at.max(self.world.now()));
        let standing = self.vote(election).candidates;
        for seat in 1..=self.people.len() as u32 {
            let mut marked = choice(seat).to_vec();
            marked.retain(|one| standing.iter().any(|candidate| candidate.seat.0 == *one));
            self.accepts(election, seat, marks(seat, &marked));
        }
    }

    pub(super) fn holders(&self, role: &str) -> Vec<u32> {
        let mut holders: Vec<_> = self.group.holders(role).iter().map(|seat| seat.0).collect();
        holders.sort_unstable();
        holders
    }

    pub(super) fn includes(&self, person: &Person) -> bool {
        let seat = self.group.seat_of(person.wallet().key());
        seat.is_some_and(|seat| seat.left_at.is_none())
    }

    pub(super) fn seat_change(
        &self,
        seat: u32,
        holder: Option<&Person>,
        standing: Option<Standing>,
    ) -> Action {
        Action::ChangeSeat {
            seat: SeatId(seat),
            revision: self.group.seat(seat).revision,
            name: None,
            standing,
            holder: holder.map(|person| person.seat().holder),
            weight: None,
        }
    }
}
