//! Refuses a member who can't make any proposal, before their texts and files are stored.

use folkmoot_api::charter::Proposers;
use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, proposer};
use crate::signing::deciding::appeals::may_appeal;

/// Whether the rules of the member's own group let them propose anything. The contract decides about each proposal.
pub fn may_propose(member: &Membership<'_>, now: u64) -> bool {
    let seat = member.seat;
    let is_allowed = |proposers: &Proposers| match proposers {
        // An order can't carry a deposit.
        Proposers::CoreSeats | Proposers::Anybody { deposit: _ } => false,
        Proposers::Standing(lowest) => *lowest == Standing::Observer || *lowest == seat.standing,
        Proposers::Representatives => member.is_representative(),
        Proposers::Role(role) => member.home.holders_of(role, now).contains(&seat.seat),
    };
    let mut procedures = member.home.state.about.charter.charter.procedures.iter();
    let mut offices = member.home.offices().iter();
    seat.standing.is_core()
        || offices.any(|view| {
            member
                .home
                .holders_of(&view.office, now)
                .contains(&seat.seat)
        })
        || member
            .home
            .approved()
            .any(|decision| may_appeal(decision, seat))
        || !member.is_direct() && member.is_representative()
        || procedures.any(|procedure| is_allowed(&procedure.proposers))
}

pub fn require_proposer(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    let member = proposer(cx.model, cx.wallet()?, group.address());
    if !may_propose(&member.ok_or_else(Error::members_only)?, cx.now()) {
        return Err(Error::forbidden("may-not-propose"));
    }
    Ok(())
}
