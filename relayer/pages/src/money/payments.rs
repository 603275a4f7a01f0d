//! The form for one proposal that pays several payees atomically.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::books::fund::pool;
use crate::request::RequestContext;
use crate::ui::Form;

/// Reads an address and an amount per line. All payments share a denomination and a fund.
pub(crate) fn several(form: &mut Form<'_>, group: &Group) -> Option<Vec<Action>> {
    let (req, denom) = (form.req, form.raw("denom").to_owned());
    let rows = form.rows("payments", 1..=MAX_ACTIONS, |line, _| {
        payment(req, line, &denom)
    });
    let (denom, cycle) = (form.denom(group), pool(form, group));
    let spend = |(to, coin)| Action::Spend {
        to,
        amount: vec![coin],
        cycle,
    };
    denom
        .and(rows)
        .map(|rows| rows.into_iter().map(spend).collect())
}

fn payment(req: &RequestContext, line: &str, denom: &str) -> Result<(String, Coin), String> {
    const BETWEEN: [char; 3] = ['\t', ';', ' '];
    let words = &req.words;
    // An address has no comma, so the first one is a separator and a later one belongs to the amount.
    let (to, amount) = line
        .split_once(|character| character == ',' || BETWEEN.contains(&character))
        .ok_or_else(|| say!(words, "fault-payment"))?;
    let to = req.read_address(to)?;
    match words.parse_coin(amount.trim_matches(BETWEEN), denom)? {
        coin if coin.amount.is_zero() => Err(say!(words, "fault-zero")),
        coin => Ok((to, coin)),
    }
}
