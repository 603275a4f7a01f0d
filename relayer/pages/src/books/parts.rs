//! The table of the partners' accounts.

use folkmoot_api::books::currency;
use folkmoot_services::books::{AccountingPeriod, CapitalAccount};
use folkmoot_words::say;

use crate::ui::{Page, Table, Text};

const COLUMNS: [&str; 8] = [
    "parts-period",
    "parts-partner",
    "parts-ratio",
    "parts-opening",
    "parts-shares",
    "parts-result",
    "parts-adjustment",
    "parts-part",
];

/// The ratio, and then the amounts in the order of the columns.
const fn figures(account: &CapitalAccount) -> [i64; 6] {
    [
        account.ratio,
        account.opening,
        account.shares,
        account.result,
        account.adjustment,
        account.part,
    ]
}

/// Lists the newest period first, each with a row for its totals.
pub(crate) fn table(page: &mut Page<'_>, periods: &[AccountingPeriod], denom: &str) -> Table {
    let req = page.req;
    let words = &req.words;
    let mut rows = Vec::new();
    let last_day = |period: &AccountingPeriod| period.ended_at.map(|at| words.full_date(at));
    let needs_numbers = periods
        .windows(2)
        .any(|pair| last_day(&pair[0]) == last_day(&pair[1]));
    for (index, period) in periods.iter().enumerate().rev() {
        let label = match last_day(period) {
            Some(day) if needs_numbers => {
                say!(words, "parts-numbered", number = index + 1, day = day)
            }
            Some(day) => say!(words, "parts-until", day = day),
            None => req.t("parts-current"),
        };
        let mut sums = [0_i64; 6];
        for account in &period.accounts {
            for (sum, figure) in sums.iter_mut().zip(figures(account)) {
                *sum = sum.saturating_add(figure);
            }
            rows.push((
                label.clone(),
                words.foreign(&account.group.name),
                figures(account),
            ));
        }
        rows.push((label, req.t("parts-together"), sums));
    }
    let money = |amount| Text::from(req.price(amount, currency(denom).unwrap_or_default()));
    page.table("parts", COLUMNS, rows, |(period, partner, figures)| {
        let [ratio, opening, shares, result, adjustment, part] = figures;
        [
            period.into(),
            partner.into(),
            ratio.to_string().into(),
            money(opening),
            money(shares),
            money(result),
            money(adjustment),
            money(part),
        ]
    })
}
