//! A year's income and spending, on one page that can be printed for the annual meeting.

use askama::Template;
use folkmoot_services::books::opening_entry::{self, OpeningEntry};
use folkmoot_services::books::{self, FinancialYear, ReportQuery, ReportRow, YearReport};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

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
    /// A sentence for each kind of money that is neither income nor spending.
    notes: Vec<String>,
    /// The amount at the top of the chart.
    highest: String,
    months: Vec<Month>,
    /// The heading, the rows and the total of the income and of the spending.
    tables: [Breakdown; 2],
    bank: Option<Bank>,
    position: Option<Position>,
    /// The treasurer's choice of the opening entry.
    opening: Option<Form<'a>>,
}

impl Screen<'_> {
    /// Whether the year or the opening balance must be corrected.
    fn is_choosing(&self) -> bool {
        self.filter.has_errors() || self.opening.as_ref().is_some_and(Form::is_sent)
    }
}

/// The steps from the closing balance to the bank's balance.
struct Bank {
    table: Breakdown,
    summary: String,
    /// The summary's CSS class.
    tone: &'static str,
}

/// The group's assets and debts.
struct Position {
    heading: String,
    tables: Vec<Breakdown>,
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
    /// The label, the purposes and the amount of each row.
    rows: Vec<(String, Vec<Text>, String)>,
    /// `None` if it would repeat the only row.
    total: Option<String>,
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

fn bank(req: &RequestContext, report: &YearReport) -> Option<Bank> {
    let bank = report.bank.as_ref()?;
    let price = |amount: i64| req.price(amount, &report.currency);
    let row = |key: &str, amount: i64| (req.t(key), Vec::new(), price(amount));
    let mut rows = vec![row("closing-balance", report.closing_balance)];
    for (key, amount) in [
        ("report-unpaid", bank.unpaid),
        ("report-held", bank.held),
        ("report-in-transit", bank.in_transit),
    ] {
        if amount != 0 {
            rows.push(row(key, amount));
        }
    }
    let (summary, tone) = match &bank.statement {
        Some(check) if check.bank_balance == check.expected_balance => {
            (check.summary.clone(), "success")
        }
        Some(check) => (check.summary.clone(), "warning"),
        None => (req.t("report-no-statement"), "muted"),
    };
    let table = Breakdown {
        heading: req.t("report-bank"),
        rows,
        total: Some(price(bank.expected_balance)),
    };
    Some(Bank {
        table,
        summary,
        tone,
    })
}

fn purposes(req: &RequestContext, row: &ReportRow) -> Vec<Text> {
    let links = row.purposes.iter().map(|purpose| {
        let path = purpose.path.clone().unwrap_or_default();
        Text::link(req.words.foreign(&purpose.title), path)
    });
    links.collect()
}

fn breakdown(
    req: &RequestContext,
    report: &YearReport,
    key: &str,
    rows: &[ReportRow],
) -> Breakdown {
    let price = |amount: i64| req.price(amount, &report.currency);
    let amounts = rows.iter().map(|row| row.amount);
    let total = amounts.fold(0, i64::saturating_add);
    Breakdown {
        heading: req.t(key),
        rows: rows
            .iter()
            .map(|row| (row.label.clone(), purposes(req, row), price(row.amount)))
            .collect(),
        total: (rows.len() != 1).then(|| price(total)),
    }
}

fn position(req: &RequestContext, report: &YearReport) -> Option<Position> {
    let position = report.position.as_ref()?;
    let reserves = position.net.saturating_sub(position.share_capital);
    // The books don't know what the capital has bought, such as a building. Only debts above the assets are a shortfall.
    let shortfall = position.net.min(0);
    let capital_used = reserves.saturating_sub(shortfall).min(0);
    let net: Vec<_> = [
        ("position-capital", position.share_capital),
        ("position-capital-used", capital_used),
        (
            "position-reserves",
            reserves.saturating_sub(shortfall).max(0),
        ),
        ("position-shortfall", shortfall),
    ]
    .into_iter()
    .filter(|(_, amount)| *amount != 0)
    .map(|(key, amount)| ReportRow {
        label: req.t(key),
        amount,
        purposes: Vec::new(),
    })
    .collect();
    let tables = [
        ("position-has", &position.has),
        ("position-is-owed", &position.is_owed),
        ("position-owes", &position.owes),
        ("position-net", &net),
    ];
    Some(Position {
        heading: say!(
            req.words,
            "position-heading",
            day = req.full_day(&position.day)
        ),
        tables: tables
            .into_iter()
            .filter(|(key, rows)| !rows.is_empty() || *key == "position-net")
            .map(|(key, rows)| breakdown(req, report, key, rows))
            .collect(),
    })
}

/// Returns `None` unless the visitor keeps the books, and they have income to choose from.
async fn choose_opening<'a>(page: &mut Page<'a>) -> Result<Option<Form<'a>>, Refusal> {
    const NONE: &str = "none";
    let req = page.req;
    let group = req.group()?;
    if books::require_statement(req.services(), group).is_err() {
        return Ok(None);
    }
    let candidates = opening_entry::candidates(req.services(), group).await?;
    if candidates.is_empty() {
        return Ok(None);
    }
    let mut form = Form::new(req, "mark-opening");
    let current = candidates.iter().find(|candidate| candidate.is_opening);
    form.preset(
        "opening-entry",
        current.map_or(NONE, |candidate| &candidate.id),
    );
    let mut options = vec![(None, NONE.to_owned(), req.t("opening-entry-none"))];
    for candidate in candidates {
        options.push((Some(candidate.id.clone()), candidate.id, candidate.heading));
    }
    let chosen = form.choice("opening-entry", options);
    page.check(&form);
    if let Some(id) = form.submitted(chosen) {
        let marked = opening_entry::mark(req.services(), group, &OpeningEntry { id }).await;
        page.redirect_after(marked.map(|()| req.local_url()));
    }
    Ok(Some(form))
}

fn notes(req: &RequestContext, report: &YearReport) -> Vec<String> {
    let capital = report.share_capital.unwrap_or_default();
    let own_money = if req.group().is_ok_and(|group| group.joint_books().is_some()) {
        "parts-report-shares"
    } else {
        "report-members-money"
    };
    let all = [
        ("report-capital", capital),
        (own_money, report.members_money.saturating_sub(capital)),
    ];
    let used = all.into_iter().filter(|(_, amount)| *amount != 0);
    used.map(|(key, amount)| say!(req.words, key, amount = req.price(amount, &report.currency)))
        .collect()
}

/// The treasurer's form is posted, because it also sets the first month for everybody.
async fn choose_year(req: &RequestContext) -> Result<(Form<'_>, ReportQuery), Refusal> {
    let (cx, group) = (req.services(), req.group()?);
    let start = books::current_year_start(cx, group).await?;
    let mut form = Form::filter(req);
    let mut query = year_fields(&mut form, (start.year(), start.month()));
    // Only a filter explains a mistake in the address.
    if books::may_set_year(cx, group) && !form.has_errors() {
        form = Form::new(req, "report-year").prefilled();
        query = year_fields(&mut form, (start.year(), start.month()));
    }
    Ok((form, query))
}

fn year_fields(form: &mut Form<'_>, (year, month): (i16, i8)) -> ReportQuery {
    let req = form.req;
    form.preset("year", year);
    form.preset("first-month", month);
    let this_year = books::date_of(req.services(), req.now())
        .year()
        .unsigned_abs();
    let year = form.number("year", 1970..=u64::from(this_year));
    let options = (1..=12).map(|number: u32| (number, number.to_string(), month_name(req, number)));
    let first_month = form.choice("first-month", options);
    ReportQuery {
        year: year.and_then(|year| year.try_into().ok()),
        first_month: first_month.and_then(|month| month.try_into().ok()),
    }
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (cx, group) = (req.services(), req.group()?);
    let (filter, query) = choose_year(req).await?;
    if let Some((year, first_month)) = filter.submitted(query.year.zip(query.first_month)) {
        books::set_financial_year(cx, group, &FinancialYear { first_month }).await?;
        return Ok(Answer::redirect(format!("{}?year={year}", req.uri.path())));
    }
    let report = books::year_report(cx, group, &query).await?;
    let mut page = Page::named(req, "report");
    page.check(&filter);
    let opening = Box::pin(choose_opening(&mut page)).await?;
    if let Some(warning) = &report.unreadable {
        page.warning(warning.clone());
    }
    let price = |amount: i64| req.price(amount, &report.currency);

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
        notes: notes(req, &report),
        bank: bank(req, &report),
        highest: price(highest),
        months: months(req, &report, highest.max(1)),
        position: position(req, &report),
        opening,
        tables: [
            breakdown(req, &report, "income", &report.income_by_source),
            breakdown(req, &report, "report-spending", &report.spending_by_payee),
        ],
    });
    page.finish()
}
