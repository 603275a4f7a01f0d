//! Chooses the fund that pays, in the same way on every form.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::books::funding::running_round;
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::Form;

/// A running round in the books pays, unless the member chooses the group's own money.
pub(crate) fn paying_round(form: &mut Form<'_>, group: &Group) -> Option<u32> {
    let req = form.req;
    let round = running_round(req.services(), group)?;
    let denom = round.pool.denom.as_str();
    let own = Coin::new(group.common_fund(denom), denom);
    if own.amount.is_zero() {
        return Some(round.cycle);
    }
    let label = say!(req.words, "from-own-money", left = req.words.money(&own));
    let options = [((), "own".to_owned(), label)];
    let other = form.optional(|form| form.choice("other-fund", options));
    other.is_none().then_some(round.cycle)
}

/// Says that a running round pays.
pub(crate) fn round_note(req: &RequestContext, group: &Group) -> Option<String> {
    let round = running_round(req.services(), group)?;
    let left = req.words.money(&round.pool);
    Some(say!(
        req.words,
        "request-from-round",
        round = round.cycle,
        left = left
    ))
}

/// Like [`paying_round`], for a form that has already asked for a denomination. A cycle in coins pays only if it is chosen.
pub(crate) fn pool(form: &mut Form<'_>, group: &Group) -> Option<u32> {
    let req = form.req;
    if running_round(req.services(), group)
        .is_some_and(|round| round.pool.denom == form.raw("denom"))
    {
        return paying_round(form, group);
    }
    let cycles = group.state.treasury.cycles.iter();
    let mut running = cycles.filter(|cycle| !cycle.ended).peekable();
    running.peek()?;
    let options = running.map(|view| {
        let coins = req.words.money(&view.pool);
        let label = say!(req.words, "from-pool", coins = coins, cycle = view.cycle);
        (view.cycle, view.cycle.to_string(), label)
    });
    form.optional(|form| form.choice("cycle", options))
}
