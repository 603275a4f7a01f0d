//! The table of current budgets and their remainders: the allowances of roles and the pools of cycles.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::ui::{Page, Text};

pub(super) fn table(page: &mut Page<'_>, group: &Group) {
    let (req, words) = (page.req, &page.req.words);
    let allowances = group.state.about.roles.iter().filter_map(|one| {
        let (whole, left) = one.role.allowance.as_ref().zip(one.allowance.as_ref())?;
        let name = say!(
            words,
            "budget-of-role",
            role = words.quoted(&one.role.name),
            time = words.time(whole.period)
        );
        let name = Text::link(name, paths::below(group.address(), "roles"));
        Some((name, &whole.amount, &left.left, left.until))
    });
    let cycles = group.state.treasury.cycles.iter().filter(|one| !one.ended);
    let pools = cycles.map(|one| {
        let name = say!(words, "budget-of-cycle", cycle = one.cycle);
        (name.into(), &one.pledges, &one.pool, Some(one.ends_at))
    });
    let columns = [
        "what",
        "budget",
        "spent",
        "allowance",
        "denomination",
        "until",
    ];
    page.table(
        "budgets",
        columns,
        allowances.chain(pools),
        |(name, whole, left, until)| {
            let spent = Coin::new(whole.amount.saturating_sub(left.amount), &whole.denom);
            [
                name,
                req.amount(whole),
                req.amount(&spent),
                req.amount(left),
                words.denomination(&whole.denom).into(),
                until.map(|at| req.when(at)).unwrap_or_default(),
            ]
        },
    );
}
