//! The page on which the treasurer checks how a bank statement was read, and records its new rows.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::Directory;
use folkmoot_services::books::{
    self, Correction, QuestionRow, RowChange, RowSelection, RowState, RowUpdate, StatementRow,
    StatementTotals, StatementView, UNREADABLE_STATEMENT,
};
use folkmoot_words::say;

use super::actions::{self, Outcome};
use super::{forms, screen, transfers};
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Pager};

/// The roles that a column can be given, and the other choices of the form that corrects a reading.
const ROLES: [&str; 13] = [
    "ignored",
    "date",
    "amount",
    "money-in",
    "money-out",
    "direction",
    "fee",
    "balance",
    "currency",
    "status",
    "party",
    "description",
    "account",
];
const DATE_ORDERS: [&str; 3] = ["day-first", "month-first", "year-first"];
const SIGNS: [&str; 3] = ["positive-is-in", "positive-is-out", "mixed"];

#[derive(Template)]
#[template(path = "screens/statement.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    view: &'a StatementView,
    /// The page's own path.
    path: String,
    period: Option<String>,
    /// The label and the amount of each total.
    tiles: Vec<(String, String)>,
    /// A sentence for each joint group and committee whose money is in this account.
    held: Vec<String>,
    questions: Rows,
    income: Rows,
    payments: Rows,
    unrecorded: Rows,
    left_out: Rows,
    matched: Rows,
    in_opening: Rows,
    absent: (Vec<String>, Pager),
    unseen: (Vec<String>, Pager),
    import: Form<'a>,
}

/// One page of the rows in one state.
struct Rows {
    shown: Vec<Row>,
    pager: Pager,
    count: usize,
}

struct Row {
    id: String,
    heading: String,
    description: String,
    /// The day, and the member whose dues it is.
    details: String,
    amount: String,
    /// What it is in the books, or may be.
    entries: Vec<String>,
    warning: Option<String>,
    can_change: bool,
    /// The form for an unrecorded transfer. The entries of such a row already have their labels.
    transfer_path: Option<String>,
    /// The value and the label of the button that credits it to the member whom it names.
    suggestion: Option<(String, String)>,
    /// False for a row that seems to be a joint group's, or an expected transfer.
    is_own: bool,
    /// The key of the question about its entries.
    question: &'static str,
}

fn description(req: &RequestContext, text: &str) -> String {
    if text.is_empty() {
        req.t("statement-no-description")
    } else {
        req.words.foreign(text)
    }
}

const fn is_own(row: &StatementRow) -> bool {
    row.venture.is_none() && row.obligation.is_none()
}

fn question(row: &StatementRow) -> &'static str {
    match row.entries.as_slice() {
        _ if row.is_in_opening => "statement-is-in-opening",
        [batch] if batch.amount != row.amount => "statement-is-in-batch",
        _ => "statement-is-it",
    }
}

fn details(req: &RequestContext, directory: &Directory<'_>, row: &StatementRow) -> String {
    let payer = row
        .payer
        .filter(|_| row.is_credited)
        .map(|seat| directory.name(seat));
    let key = if row.amount > 0 {
        "statement-dues-from"
    } else {
        "statement-returned-to"
    };
    let payer = payer.map(|name| say!(req.words, key, name = name));
    let venture = row.venture.as_ref().map(|venture| {
        say!(
            req.words,
            "statement-names-venture",
            group = req.words.quoted(&venture.name)
        )
    });
    let details = [req.full_day(&row.date)]
        .into_iter()
        .chain(payer)
        .chain(venture)
        .chain(
            row.obligation
                .as_ref()
                .filter(|_| row.state == RowState::New)
                .map(|_| req.t("statement-quotes-reference")),
        );
    details.collect::<Vec<_>>().join(" · ")
}

impl Rows {
    fn new(
        page: &Page<'_>,
        id: &str,
        group: &Group,
        view: &StatementView,
        is_wanted: impl Fn(&StatementRow) -> bool,
    ) -> Self {
        let req = page.req;
        let all: Vec<_> = view.rows.iter().filter(|row| is_wanted(row)).collect();
        let count = all.len();
        let (shown, pager) = page.paginate(id, all);
        let directory = Directory::new(req.services(), group);
        let shown = shown.into_iter().map(|row| {
            let sign = if row.amount > 0 { '+' } else { '−' };
            Row {
                id: row.id.clone(),
                heading: row.heading.clone(),
                description: description(req, &row.description),
                details: details(req, &directory, row),
                amount: format!(
                    "{sign}{}",
                    req.price(row.amount.saturating_abs(), &view.currency)
                ),
                entries: row
                    .entries
                    .iter()
                    .map(|entry| entry.heading.clone())
                    .collect(),
                suggestion: row.suggested_payer.map(|seat| {
                    let label = say!(
                        req.words,
                        "statement-credit-to",
                        name = directory.name(seat)
                    );
                    (format!("{} {seat}", row.id), label)
                }),
                is_own: is_own(row),
                transfer_path: transfers::path_for_row(group, row),
                question: question(row),
                warning: row.warning.clone(),
                can_change: row.state != RowState::OpeningBalance,
            }
        });
        Self {
            shown: shown.collect(),
            pager,
            count,
        }
    }

    fn has_warning(&self) -> bool {
        self.shown.iter().any(|row| row.warning.is_some())
    }

    /// The form posts these, so that a row on another page doesn't count as unticked.
    fn ids(&self) -> String {
        self.shown
            .iter()
            .map(|row| row.id.as_str())
            .collect::<Vec<_>>()
            .join(" ")
    }
}

impl Screen<'_> {
    fn count(&self, key: &str, rows: &Rows) -> String {
        say!(self.req.words, key, count = rows.count)
    }

    /// Returns the warnings that no row has.
    fn general_warnings(&self) -> Vec<String> {
        let mut warnings = self.view.warnings.clone();
        warnings.retain(|warning| {
            let mut rows = self.view.rows.iter();
            !rows.any(|row| row.warning.as_ref() == Some(warning))
        });
        warnings
    }

    /// Whether the reader's question can be answered only by correcting the columns.
    fn is_reading_open(&self) -> bool {
        let question = self.view.question.as_ref();
        question.is_some_and(|question| question.rows.is_empty() && question.options.len() < 2)
    }

    /// Returns the key of the sentence that says whether the file's own balances confirm its rows.
    fn balance_note(&self) -> Option<&'static str> {
        let totals = self.view.totals.as_ref()?;
        match totals.closing_balance {
            _ if totals.is_balance_checked => Some("statement-checked"),
            Some(_) => Some("statement-one-balance"),
            None => self
                .view
                .warnings
                .is_empty()
                .then_some("statement-unchecked"),
        }
    }

    /// Returns the description, the day and the amount of a row whose direction is asked for.
    fn asked(&self, row: &QuestionRow) -> (String, String, String) {
        let req = self.req;
        let amount = req.price(row.amount, &self.view.currency);
        (
            description(req, &row.description),
            req.full_day(&row.date),
            amount,
        )
    }

    /// A file with signs of its own can't be given a direction for each row.
    fn sign_options(&self) -> &'static [&'static str] {
        let has = |sign: i64| self.view.rows.iter().any(|row| row.amount.signum() == sign);
        if has(1) && has(-1) && self.view.signs.as_deref() != Some("mixed") {
            &SIGNS[..2]
        } else {
            &SIGNS
        }
    }

    /// Empty if the dates begin with a four-digit year. Their order is then evident, and the setting has no effect.
    fn date_order(&self) -> &str {
        let mut columns = self.view.columns.iter();
        let dates = columns.find(|column| column.role == "date");
        if dates.is_some_and(|column| column.examples.iter().all(|cell| begins_with_year(cell))) {
            return "";
        }
        self.view.date_order.as_deref().unwrap_or_default()
    }

    /// Returns the name, the options and the current value of each choice that applies to the whole file.
    fn settings(&self) -> [(&'static str, &'static [&'static str], &str); 2] {
        [
            ("date-order", &DATE_ORDERS, self.date_order()),
            (
                "signs",
                self.sign_options(),
                self.view.signs.as_deref().unwrap_or_default(),
            ),
        ]
    }

    /// Returns the value, the label and the state of each option of a drop-down list.
    fn options(
        &self,
        topic: &str,
        all: &[&'static str],
        chosen: &str,
    ) -> Vec<(&'static str, String, bool)> {
        let option =
            |value: &&'static str| (*value, self.req.words.term(topic, value), *value == chosen);
        all.iter().map(option).collect()
    }

    fn roles(&self, chosen: &str) -> Vec<(&'static str, String, bool)> {
        self.options("column-role", &ROLES, chosen)
    }
}

fn begins_with_year(date: &str) -> bool {
    date.bytes().take_while(u8::is_ascii_digit).count() == 4
}

fn tiles(req: &RequestContext, totals: &StatementTotals, currency: &str) -> Vec<(String, String)> {
    let all = [
        ("opening-balance", totals.opening_balance),
        ("statement-money-in", Some(totals.money_in)),
        ("statement-money-out", Some(totals.money_out)),
        ("closing-balance", totals.closing_balance),
    ];
    let known = all
        .into_iter()
        .filter_map(|(key, amount)| Some((req.t(key), req.price(amount?, currency))));
    known.collect()
}

/// Returns the IDs of the rows that the form showed, and that are ticked or not.
fn rows_where_ticked(req: &RequestContext, is_ticked: bool) -> Vec<String> {
    let shown = req.form_value("shown").split_whitespace();
    let rows = shown.filter(|id| req.form_value(&format!("row-{id}")).is_empty() != is_ticked);
    rows.map(str::to_owned).collect()
}

/// Returns the new income without the unticked rows that seem to be another group's.
async fn own_income(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<String>, folkmoot_services::Error> {
    let ticked = rows_where_ticked(req, true);
    let mut rows = books::statement_view(req.services(), group).await?.rows;
    rows.retain(|row| {
        row.amount > 0
            && matches!(row.state, RowState::New | RowState::OpeningBalance)
            && (is_own(row) || ticked.contains(&row.id))
    });
    Ok(rows.into_iter().map(|row| row.id).collect())
}

fn correction(req: &RequestContext) -> Correction {
    let given =
        |name: &str| Some(req.form_value(name).to_owned()).filter(|value| !value.is_empty());
    let roles: Vec<_> = (0..)
        .map_while(|place| given(&format!("role-{place}")))
        .collect();
    Correction {
        answer: given("answer"),
        question: given("question"),
        forget: req.form_value("form") == "forget-answers",
        roles: Some(roles).filter(|roles| !roles.is_empty()),
        date_order: given("date-order"),
        signs: given("signs"),
        money_out: (req.form_value("form") == "answer-directions")
            .then(|| rows_where_ticked(req, true)),
    }
}

async fn handle(req: &RequestContext, group: &Group) -> Outcome {
    let cx = req.services();
    let mut selection = RowSelection::default();
    match req.form_value("form") {
        forms::IMPORT_STATEMENT => return actions::import_statement(req, group).await,
        forms::RECORD_MISSING => {
            selection.except = rows_where_ticked(req, false);
            selection.rows = Some(own_income(req, group).await?);
            return actions::record_rows(req, group, &selection).await;
        }
        "record-charges" => {
            selection.rows = Some(rows_where_ticked(req, true));
            selection.charges = true;
            return actions::record_rows(req, group, &selection).await;
        }
        "correct-reading" | "answer-reader" | "answer-directions" | "forget-answers" => {
            books::correct_reading(cx, group, &correction(req)).await?
        }
        "accept-payer" => {
            let (id, seat) = req
                .form_value("suggestion")
                .split_once(' ')
                .unwrap_or_default();
            let update = RowUpdate {
                id: id.to_owned(),
                change: RowChange::Payer(seat.parse().ok()),
            };
            books::update_row(cx, group, &update).await?;
        }
        "answer-row" => {
            let update = RowUpdate {
                id: req.form_value("row").to_owned(),
                change: match req.form_value("button") {
                    "same" => RowChange::Same,
                    _ => RowChange::New,
                },
            };
            books::update_row(cx, group, &update).await?;
        }
        _ => return Ok(None),
    }
    // The query has the page of each list of rows.
    Ok(Some(Answer::redirect(req.local_url())))
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (cx, group) = (req.services(), req.group()?);
    books::require_statement(cx, group)?;
    let mut page = Page::named(req, "statement");
    let (mut import, _) = forms::statement(req);
    match handle(req, group).await {
        Ok(Some(answer)) => return Ok(answer),
        Ok(None) => {}
        Err(refusal) if import.is_sent() && refusal.has_code(UNREADABLE_STATEMENT) => {
            import.add_error("file", refusal.detail.into());
        }
        Err(refusal) => page.refusal(&refusal),
    }
    page.check(&import);
    let view = books::statement_view(cx, group).await?;
    let totals = view.totals.as_ref();
    let rows =
        |id: &str, state: RowState| Rows::new(&page, id, group, &view, |row| row.state == state);
    let is_new = |row: &StatementRow| matches!(row.state, RowState::New | RowState::OpeningBalance);
    let comparison = view.comparison.clone().unwrap_or_default();
    let held = screen::held(req, &books::held_balances(cx, group).await?);
    let screen = Screen {
        req,
        view: &view,
        path: paths::below(group.address(), "statement"),
        period: totals.map(|totals| {
            let (first, last) = (
                req.full_day(&totals.first_day),
                req.full_day(&totals.last_day),
            );
            say!(req.words, "books-period", first = first, last = last)
        }),
        tiles: totals
            .map(|totals| tiles(req, totals, &view.currency))
            .unwrap_or_default(),
        held,
        questions: rows("questions", RowState::Question),
        income: Rows::new(&page, "missing", group, &view, |row| {
            is_new(row) && row.amount > 0
        }),
        payments: Rows::new(&page, "unexplained", group, &view, |row| {
            is_new(row) && row.amount < 0
        }),
        unrecorded: Rows::new(&page, "unrecorded", group, &view, |row| {
            row.state == RowState::Matched && row.obligation.is_some()
        }),
        left_out: rows("left-out", RowState::LeftOut),
        matched: Rows::new(&page, "matched", group, &view, |row| {
            row.state == RowState::Matched && !row.is_in_opening && row.obligation.is_none()
        }),
        in_opening: Rows::new(&page, "in-opening", group, &view, |row| {
            row.state == RowState::Matched && row.is_in_opening
        }),
        absent: page.paginate("absent", comparison.absent),
        unseen: page.paginate("unseen", comparison.unseen),
        import,
    };
    page.screen(&screen);
    page.finish()
}
