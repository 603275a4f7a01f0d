//! Offers to correct the members' shares, arrears and regular dues that an uploaded list contradicts.

use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{self, AccountAmount, Difference, Fund, OwnRate};
use folkmoot_services::books::{first_day_of_dues, opening};
use folkmoot_services::invitations::routes::ListReview;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, People};

/// The most differences that one checkbox names.
const MAX_NAMED: usize = 24;

/// Adds a checkbox for each fund that has differences, and returns the listed amounts of the selected funds.
pub(super) async fn choose(
    form: &mut Form<'_>,
    group: &Group,
    found: &ListReview,
    people: &mut People,
) -> Result<Vec<AccountAmount>, Refusal> {
    let req = form.req;
    let cx = req.services();
    let listed = of_members(found, people);
    let denom = req.books_denom(group);
    let is_compared = !listed.is_empty() && cx.may(group, Operation::ReadArrears);
    let Some(denom) = denom.filter(|_| is_compared) else {
        return Ok(Vec::new());
    };
    if opening::has_drafted_accounts(cx, group).await? {
        people.notices.push(req.t("review-amounts-wait"));
        return Ok(Vec::new());
    }
    let differences = accounts::differences(cx, group, &listed).await?;
    let options = [Fund::Capital, Fund::Dues].into_iter().filter_map(|fund| {
        let mut own = differences.clone();
        own.retain(|difference| difference.listed.fund == fund);
        let label = describe(req, group, &denom, &own)?;
        Some((own, fund.as_str().to_owned(), label, false))
    });
    let chosen = form.checkboxes("list-amounts", options).concat();
    Ok(chosen.iter().map(|difference| difference.listed).collect())
}

/// Adds a checkbox and a first day if the list has other regular dues for members, and returns the selected rates.
pub(super) async fn choose_rates(
    form: &mut Form<'_>,
    group: &Group,
    found: &ListReview,
    people: &mut People,
) -> Result<Vec<OwnRate>, Refusal> {
    let req = form.req;
    let cx = req.services();
    let dues: Vec<_> = people
        .rows
        .iter()
        .map(|row| people.figures_of(row).dues)
        .collect();
    let Some(denom) = req
        .books_denom(group)
        .filter(|_| dues.iter().any(Option::is_some))
    else {
        return Ok(Vec::new());
    };
    let Some(next_period) = accounts::next_period(cx, group).await? else {
        people.notices.push(req.t("review-rates-need-dues"));
        return Ok(Vec::new());
    };
    let listed = found
        .people
        .iter()
        .zip(dues)
        .filter_map(|(person, amount)| {
            Some(AccountAmount {
                account: person.account?,
                fund: Fund::Dues,
                amount: amount?,
            })
        });
    let listed: Vec<_> = listed.collect();
    if listed.is_empty() || !cx.may(group, Operation::ReadArrears) {
        return Ok(Vec::new());
    }
    let first_day = first_day_of_dues(cx, form.raw("dues-from")).unwrap_or(next_period);
    let differences = accounts::rate_differences(cx, group, &listed, first_day).await?;
    if differences.is_empty() {
        return Ok(Vec::new());
    }
    let changes = differences.iter().map(|difference| Difference {
        listed: AccountAmount {
            account: difference.listed.account,
            fund: Fund::Dues,
            amount: difference.listed.rate.amount.cast_signed(),
        },
        current: difference.current,
    });
    let changes = in_words(req, group, &denom, &changes.collect::<Vec<_>>());
    let label = say!(req.words, "review-rates", changes = changes);
    let chosen = form.checkboxes(
        "list-rates",
        [(differences, "all".to_owned(), label, false)],
    );
    form.optional(Form::first_day_of_dues);
    if form.raw("dues-from").is_empty() {
        form.replace_value("dues-from", next_period.to_string());
    }
    let chosen = chosen.into_iter().flatten();
    Ok(chosen.map(|difference| difference.listed).collect())
}

/// An empty cell says nothing about an account.
fn of_members(found: &ListReview, people: &People) -> Vec<AccountAmount> {
    let mut all = Vec::new();
    for (person, row) in found.people.iter().zip(&people.rows) {
        let Some(account) = person.account else {
            continue;
        };
        let figures = people.figures_of(row);
        for (fund, amount) in [(Fund::Capital, figures.share), (Fund::Dues, figures.owed)] {
            all.extend(amount.map(|amount| AccountAmount {
                account,
                fund,
                amount,
            }));
        }
    }
    all
}

/// Returns `None` if there are no differences. They must all be in one fund.
fn describe(
    req: &RequestContext,
    group: &Group,
    denom: &str,
    differences: &[Difference],
) -> Option<String> {
    let key = match differences.first()?.listed.fund {
        Fund::Capital => "review-amounts-capital",
        Fund::Dues => "review-amounts-dues",
    };
    let changes = in_words(req, group, denom, differences);
    Some(say!(req.words, key, changes = changes))
}

fn in_words(
    req: &RequestContext,
    group: &Group,
    denom: &str,
    differences: &[Difference],
) -> String {
    let words = &req.words;
    let list = MemberList::of(req.services(), group);
    let money = |units: i64| words.price(units, words.decimals(denom), &words.denomination(denom));
    let mut changes: Vec<_> = differences
        .iter()
        .take(MAX_NAMED)
        .map(|difference| {
            say!(
                words,
                "review-amount",
                name = list.label(words, difference.listed.account),
                before = money(difference.current),
                after = money(difference.listed.amount)
            )
        })
        .collect();
    let more = differences.len() - changes.len();
    changes.extend((more > 0).then(|| say!(words, "list-others", count = more)));
    words.list(changes)
}
