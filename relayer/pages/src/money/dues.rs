//! The page that shows who has paid their dues for a period, and who is in arrears.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts;
use folkmoot_services::books::unreadable;
use folkmoot_services::dues_cache::DuesReport;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::books::accounts::overview::StandingDues;
use crate::request::{Reply, RequestContext};
use crate::ui::{Bar, Control, Form, Page, Table};

#[derive(Template)]
#[template(path = "screens/dues.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Set if there are no standing dues to show.
    comparison: Option<Form<'a>>,
    /// Set for a visitor who reads the group's books.
    standing: Option<StandingDues<'a>>,
    report: Option<Report>,
}

struct Report {
    summary: String,
    bar: Bar,
    members: Table,
    others: Table,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "dues");
    let may_read = req.services().may(group, Operation::ReadBooks);
    let mut standing = match req.books_denom(group).filter(|_| may_read) {
        Some(denom) => Some(Box::pin(StandingDues::new(&mut page, group, &denom)).await?),
        None => None,
    };
    let mut form = Form::filter(req);
    let held = group
        .state
        .treasury
        .sums
        .first()
        .map(|sum| sum.balance.denom.clone());
    // A link may give an amount without a denomination.
    form.preset(
        "denom",
        (req.books_denom(group).or(held)).unwrap_or_else(|| req.usual_denom(group)),
    );
    let amount = form.coin(group).filter(|coin| !coin.amount.is_zero());
    let from = form.field("first-day", Control::Date, |day| {
        words.read_date(day).ok_or_else(|| say!(words, "fault-day"))
    });
    let until = form.field("last-day", Control::Date, |day| {
        words
            .read_end_of_day(day)
            .ok_or_else(|| say!(words, "fault-day"))
    });
    let until = until.or(form.raw("last-day").is_empty().then_some(u64::MAX));
    page.check(&form);
    let period = from.zip(until).map(|(from, until)| from..until);
    let mut report = None;
    match amount.zip(period.filter(|period| !period.is_empty())) {
        _ if form.has_errors() => {}
        Some((amount, period)) => {
            let found = accounts::dues(req.services(), group, &amount, &period).await?;
            report = Some(self::report(&mut page, group, &amount, &found));
        }
        None if req.query.contains_key("amount") => page.warning(say!(words, "dues-ask")),
        None => {}
    }
    if may_read && let Some(warning) = unreadable::warning(req.services(), group.address()).await? {
        page.warning(warning);
    }
    let mut comparison = Some(form);
    if let Some(standing) = &mut standing
        && let Some(form) = comparison.take()
        && req.services().may(group, Operation::ReadArrears)
    {
        standing.add_comparison(form);
    }
    page.screen(&Screen {
        req,
        comparison,
        standing,
        report,
    });
    page.finish()
}

fn report(page: &mut Page<'_>, group: &Group, amount: &Coin, found: &DuesReport) -> Report {
    let (req, words) = (page.req, &page.req.words);
    let coin = |units| Coin::new(units, &amount.denom);
    if let Some(height) = group.history.missing_to {
        page.warning(say!(words, "history-missing", height = height));
    }
    let DuesReport {
        owing,
        settled,
        short,
        ..
    } = *found;
    let summary = say!(
        words,
        "dues-sum",
        paid = settled,
        all = owing,
        amount = words.money(amount),
        short = words.money(&coin(short))
    );
    let columns = ["member", "dues-paid", "dues-short", "dues-last"];
    let rows = found.members(&group.state.seats, page.rows_needed("dues"));
    let members = page.counted_table("dues", columns, owing, rows, |due| {
        [
            req.member_cell(group, due.seat),
            req.amount(&coin(due.paid)),
            req.amount(&coin(due.short)),
            due.last_paid_at
                .map(|at| req.instant(at))
                .unwrap_or_default(),
        ]
    });
    let columns = ["when", "who", "amount"];
    let others = page.table("dues-others", columns, &found.from_others, |one| {
        [
            req.instant(one.at),
            match req.chain.group(&one.other) {
                Some(_) => req.group_link(&one.other),
                None => req.address_link(group, &one.other),
            },
            req.amount(&one.coin),
        ]
    });
    Report {
        summary,
        bar: Bar::new(&[("yes", settled as u128)], owing as u128),
        members,
        others,
    }
}
