//! Lists a member's holdings in a group.

use cosmwasm_std::Coin;
use folkmoot_api::msg::{Claimant, SeatView};
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// Lists a seat and its roles, delegations, stakes and claims, each with its end time.
pub(crate) fn holdings(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Vec<(Text, Option<u64>)> {
    let (words, id) = (req.words.within(group.address()), seat.seat);
    let (about, treasury) = (&group.state.about, &group.state.treasury);
    let mut all = Vec::new();
    let mut add = |text, page: &str, until| {
        all.push((Text::link(text, paths::below(group.address(), page)), until))
    };
    add(
        say!(words, "has-seat", seat = words.seat(id)),
        &format!("seats/{id}"),
        seat.left_at,
    );
    if about.representatives.contains(&id) {
        add(say!(words, "has-representation"), "seats", None);
    }
    for role in &about.roles {
        for holder in role.holders.iter().filter(|holder| holder.seat == id) {
            add(
                say!(words, "has-role", role = words.quoted_name(&role.role.name)),
                "roles",
                holder.until.filter(|until| *until > req.now()),
            );
        }
    }
    for given in about
        .delegations
        .iter()
        .filter(|given| given.until > req.now() && [given.seat, given.to].contains(&id))
    {
        let (key, other) = if given.seat == id {
            ("has-delegated", given.to)
        } else {
            ("has-delegator", given.seat)
        };
        add(
            say!(words, key, seat = words.seat(other)),
            "delegations",
            Some(given.until),
        );
    }
    for stake in treasury.stakes.get(&id).into_iter().flatten() {
        let coins = |amount| words.money(&Coin::new(amount, &stake.denom));
        if !stake.free.is_zero() {
            add(
                say!(words, "has-stake", coins = coins(stake.free)),
                "treasury",
                None,
            );
        }
        if let Some(part) = &stake.committed {
            let share = coins(part.share);
            let said = say!(words, "has-share", coins = share, cycle = part.cycle);
            add(said, "treasury", Some(part.ends_at));
        }
    }
    for claim in treasury
        .claims
        .iter()
        .filter(|claim| claim.claimant == Claimant::Seat(id))
    {
        let said = say!(words, "has-claim", coins = words.money(&claim.amount));
        add(said, "treasury", None);
    }
    all
}
