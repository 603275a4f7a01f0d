//! Offers to correct the members' shares and arrears that an uploaded list contradicts.

use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{self, AccountAmount, Difference, Fund};
use folkmoot_services::books::opening;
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
    let words = &req.words;
    let key = match differences.first()?.listed.fund {
        Fund::Capital => "review-amounts-capital",
        Fund::Dues => "review-amounts-dues",
    };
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
    Some(say!(words, key, changes = words.list(changes)))
}
