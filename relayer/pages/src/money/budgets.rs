//! The current budgets and their remainders: the allowances of roles, the limits of offices and the pools of funding rounds.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_journal::Group;
use folkmoot_services::deciding::offices;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Bar, Page, Text};

/// The number of steps in a budget's bar.
const BAR_STEPS: u128 = 1_000;

pub(super) struct Budget {
    pub name: Text,
    /// The part that is left.
    pub bar: Bar,
    pub summary: String,
}

/// Returns the budgets, and offers them as an export.
pub(super) fn current(page: &mut Page<'_>, group: &Group) -> Vec<Budget> {
    let (req, words) = (page.req, &page.req.words);
    let allowances = group.state.about.roles.iter().filter_map(|one| {
        let (whole, left) = one.role.allowance.as_ref().zip(one.allowance.as_ref())?;
        let name = say!(
            words,
            "budget-of-role",
            role = words.quoted_name(&one.role.name),
            time = words.time(whole.period)
        );
        let name = Text::link(name, paths::below(group.address(), "roles"));
        Some((name, &whole.amount, &left.left, left.until))
    });
    let cycles = group.state.treasury.cycles.iter();
    // A round in the books has its own section.
    let cycles = cycles.filter(|one| !one.ended && !is_booked(&one.pool));
    let pools = cycles.map(|one| {
        let name = say!(words, "budget-of-cycle", cycle = one.cycle);
        (name.into(), &one.pledges, &one.pool, Some(one.ends_at))
    });
    let limits = office_limits(req, group);
    let limits = limits
        .iter()
        .map(|(name, whole, left, until)| (name.clone(), whole, left, *until));
    let all: Vec<_> = allowances.chain(limits).chain(pools).collect();
    let columns = [
        "what",
        "budget",
        "spent",
        "allowance",
        "denomination",
        "until",
    ];
    page.export("budgets", columns, &all, |(name, whole, left, until)| {
        let spent = Coin::new(whole.amount.saturating_sub(left.amount), &whole.denom);
        [
            name.clone(),
            req.amount(whole),
            req.amount(&spent),
            req.amount(left),
            words.denomination(&whole.denom).into(),
            until.map(|at| req.when(at)).unwrap_or_default(),
        ]
    });
    let budgets = all.into_iter().map(|(name, whole, left, until)| {
        let bar = bar(left.amount, whole.amount);
        let [left, whole] = [left, whole].map(|coin| words.money(coin));
        let summary = match until.map(|at| words.day(at, req.now())) {
            Some(day) => say!(
                words,
                "money-left-until",
                left = left,
                whole = whole,
                day = day
            ),
            None => say!(words, "money-left", left = left, whole = whole),
        };
        Budget { name, bar, summary }
    });
    budgets.collect()
}

/// Returns the name, total, remainder and end of each office's limit on payments.
fn office_limits(req: &RequestContext, group: &Group) -> Vec<(Text, Coin, Coin, Option<u64>)> {
    let limits = offices::all(group).filter_map(|(rule, office)| {
        let (_, total) = rule.payment_limits()?;
        let left = offices::left(group, rule, office);
        let name = say!(
            req.words,
            "board-budget",
            office = req.words.preset_label(&office.office)
        );
        let name = Text::link(name, paths::below(group.address(), "board"));
        Some((name, total.amount.clone(), left.money?, left.money_until))
    });
    limits.collect()
}

fn bar(left: Uint256, whole: Uint256) -> Bar {
    let steps = Uint256::new(BAR_STEPS).checked_multiply_ratio(left.min(whole), whole);
    let steps = steps
        .ok()
        .and_then(|it| cosmwasm_std::Uint128::try_from(it).ok());
    Bar::new(&[("yes", steps.unwrap_or_default().u128())], BAR_STEPS)
}
