//! A year's income and spending, on one page that can be printed for the annual meeting.

use askama::Template;
use folkmoot_services::books::{self, ReportQuery, ReportRow, YearReport};
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page};

/// The chart's height, and the width of one month in it, in the units of its `viewBox`.
const HEIGHT: i128 = 100;
const MONTH_WIDTH: usize = 10;

#[derive(Template)]
#[template(path = "screens/year_report.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// The group's name and the period.
    lead: String,
    filter: Form<'a>,
    /// The label and the amount of each total.
    tiles: Vec<(String, String)>,
    members_money: Option<String>,
    /// The amount at the top of the chart.
    highest: String,
    months: Vec<Month>,
    /// The heading, the rows and the total of the income and of the spending.
    tables: [Breakdown; 2],
}

struct Month {
    name: String,
    /// Says what the bars show.
    description: String,
    /// The left edge of its two bars.
    left: usize,
    income: i128,
    spending: i128,
}

struct Breakdown {
    heading: String,
    rows: Vec<(String, String)>,
    total: String,
}

fn month_name(req: &RequestContext, number: u32) -> String {
    say!(req.words, "format-month", number = number)
}

fn months(req: &RequestContext, report: &YearReport, highest: i64) -> Vec<Month> {
    let height = |amount: i64| {
        (i128::from(amount.max(0)) * HEIGHT + i128::from(highest) - 1) / i128::from(highest)
    };
    let months = report.months.iter().enumerate().map(|(place, month)| {
        let number = month
            .month
            .rsplit('-')
            .next()
            .and_then(|number| number.parse().ok());
        let name = month_name(req, number.unwrap_or(1));
        Month {
            description: say!(
                req.words,
                "report-month",
                month = name,
                income = req.price(month.income, &report.currency),
                spending = req.price(month.spending, &report.currency)
            ),
            name: name.chars().take(3).collect(),
            left: place * MONTH_WIDTH + 1,
            income: height(month.income),
            spending: height(month.spending),
        }
    });
    months.collect()
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (cx, group) = (req.services(), req.group()?);
    let mut page = Page::named(req, "report");
    let this_year = books::date_of(cx, req.now()).year().unsigned_abs();
    let mut filter = Form::filter(req);
    filter.preset("year", this_year);
    filter.preset("first-month", 1);
    let year = filter.number("year", 1970..=u64::from(this_year));
    let options = (1..=12).map(|number: u32| (number, number.to_string(), month_name(req, number)));
    let first_month = filter.choice("first-month", options);
    page.check(&filter);
    let query = ReportQuery {
        year: year.and_then(|year| year.try_into().ok()),
        first_month: first_month.and_then(|month| month.try_into().ok()),
    };
    let report = books::year_report(cx, group, &query)?;
    let price = |amount: i64| req.price(amount, &report.currency);
    let table = |key: &str, rows: &[ReportRow], total: i64| Breakdown {
        heading: req.t(key),
        rows: rows
            .iter()
            .map(|row| (row.label.clone(), price(row.amount)))
            .collect(),
        total: price(total),
    };
    let totals = [
        ("opening-balance", report.opening_balance),
        ("income", report.income),
        ("report-spending", report.spending),
        ("closing-balance", report.closing_balance),
    ];
    let highest = report
        .months
        .iter()
        .map(|month| month.income.max(month.spending))
        .max();
    let highest = highest.unwrap_or_default().max(0);
    let (first, last) = (
        req.full_day(&report.first_day),
        req.full_day(&report.last_day),
    );
    let period = say!(req.words, "books-period", first = first, last = last);
    page.screen(&Screen {
        req,
        lead: format!("{} · {period}", req.words.foreign(group.name())),
        filter,
        tiles: totals
            .map(|(key, amount)| (req.t(key), price(amount)))
            .into(),
        members_money: (report.members_money != 0).then(|| {
            say!(
                req.words,
                "report-members-money",
                amount = price(report.members_money)
            )
        }),
        highest: price(highest),
        months: months(req, &report, highest.max(1)),
        tables: [
            table("income", &report.income_by_source, report.income),
            table(
                "report-spending",
                &report.spending_by_payee,
                report.spending,
            ),
        ],
    });
    page.finish()
}
