//! Reads the dates and amounts in a list of people, and asks what the cells alone don't show.

use folkmoot_input::AmountFormat;
use folkmoot_input::members::{
    Details, Meaning, MemberList, day_without_year, days_in, order_of_days,
};
use folkmoot_input::statement::DateOrder;
use folkmoot_services::books::date_of;
use folkmoot_services::founding::read_joining_date;
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;

use super::list_fields::answer_field;
use super::list_questions::{ListQuestions, Question};
use crate::request::RequestContext;

/// A last day whose year has two digits is in the last century if it would be more years ahead than this.
const MAX_YEARS_AHEAD: i16 = 20;

/// A person's figures from one row. Amounts are in the currency's smallest unit, and `None` means an empty cell.
#[derive(Clone, Default)]
pub(crate) struct Figures {
    /// Such as `2019-05-01`.
    pub(crate) joined_on: Option<String>,
    /// The first and the last day of the day, month or year in which the membership ends.
    left_in: Option<(Date, Date)>,
    pub(crate) term_end: Option<Date>,
    pub(crate) share: Option<i64>,
    /// Negative if the person has paid in advance.
    pub(crate) owed: Option<i64>,
    /// For each period.
    pub(crate) dues: Option<i64>,
}

fn add(total: &mut Option<i64>, more: Option<i64>) {
    *total = (*total).into_iter().chain(more).reduce(i64::saturating_add);
}

impl Figures {
    pub(super) fn has_money(&self) -> bool {
        [self.share, self.owed]
            .into_iter()
            .flatten()
            .any(|units| units != 0)
    }

    /// Returns the last day of a membership that has ended. A month or a year that includes today hasn't.
    pub(super) fn left_by(&self, today: Date) -> Option<Date> {
        let (first, last) = self.left_in?;
        (last < today || first == last && last == today).then_some(last)
    }

    /// Adds another row of the same person.
    pub(super) fn include(&mut self, other: Self) {
        self.joined_on = self
            .joined_on
            .take()
            .into_iter()
            .chain(other.joined_on)
            .min();
        self.dues = self.dues.or(other.dues);
        add(&mut self.share, other.share);
        add(&mut self.owed, other.owed);
    }
}

/// Returns a sentence for the total of the shares, and one for that of the arrears, unless it is 0.
pub(crate) fn list_totals(
    req: &RequestContext,
    denom: &str,
    amounts: impl Iterator<Item = [i64; 2]>,
) -> Vec<String> {
    let mut shares = 0_i64;
    let mut arrears = 0_i64;
    for [share, owed] in amounts {
        shares = shares.saturating_add(share);
        arrears = arrears.saturating_add(owed);
    }
    let words = &req.words;
    let mut sentences = Vec::new();
    for (key, units) in [("list-total-shares", shares), ("list-total-owed", arrears)] {
        let amount = words.price(units, words.decimals(denom), &words.denomination(denom));
        sentences.extend((units != 0).then(|| say!(words, key, amount = amount)));
    }
    sentences
}

/// How one list writes its dates and amounts.
pub(super) struct Notation<'a> {
    req: &'a RequestContext,
    order: DateOrder,
    /// Whether `May 31` is the next such day, and not May 2031.
    omits_years: bool,
    /// `None` if the group keeps no books.
    denom: Option<&'a str>,
    /// The value of one share, if the list counts them.
    share_value: i64,
    /// The dues of one period, if the list counts unpaid periods.
    period_value: i64,
}

impl<'a> Notation<'a> {
    /// Returns `None` until its questions have been answered.
    pub(super) fn ask(
        req: &'a RequestContext,
        list: &MemberList,
        denom: Option<&'a str>,
        questions: &mut ListQuestions,
    ) -> Option<Self> {
        let order = date_order(req, list, questions);
        let omits_years = omits_years(req, list, questions);
        let mut value_of = |meaning: Meaning, field: &str| {
            let is_used = list
                .columns()
                .iter()
                .any(|column| column.meaning == Some(meaning));
            match denom.filter(|_| is_used) {
                Some(denom) => ask_amount(req, field, denom, questions),
                None => Some(0),
            }
        };
        let share_value = value_of(Meaning::ShareCount, "share-value");
        let period_value = value_of(Meaning::OwedCount, "period-value");
        Some(Self {
            req,
            order: order?,
            omits_years: omits_years?,
            denom,
            share_value: share_value?,
            period_value: period_value?,
        })
    }

    pub(super) fn figures(&self, cells: &Details) -> Result<Figures, String> {
        let cx = self.req.services();
        let mut figures = Figures::default();
        if let Some(cell) = &cells.joined {
            figures.joined_on = Some(read_joining_date(cx, cell, self.order)?);
        }
        if let Some(cell) = &cells.left_on {
            let (mut first, mut last) = self.days(cell)?;
            // The year `98` is 1998.
            let has_century =
                cell.contains(&last.year().to_string()) || cell.parse::<u32>().is_ok();
            if !has_century && last.year() > self.today().year() + MAX_YEARS_AHEAD {
                first = first.saturating_sub(100.years());
                last = last.saturating_sub(100.years());
            }
            figures.left_in = Some((first, last));
        }
        if let Some(cell) = &cells.term_end {
            let (_, last) = self.days(cell)?;
            figures.term_end = Some(last);
        }
        for (meaning, cell) in &cells.amounts {
            let (total, units) = match meaning {
                Meaning::Share => (&mut figures.share, self.amount(cell)?),
                Meaning::ShareCount => (&mut figures.share, self.times(cell, self.share_value)?),
                Meaning::OwedCount => (&mut figures.owed, self.times(cell, self.period_value)?),
                Meaning::Dues => (&mut figures.dues, self.amount(cell)?),
                _ => (&mut figures.owed, self.amount(cell)?),
            };
            if *meaning == Meaning::Dues && units < 0 {
                return Err(say!(
                    cx.words,
                    "fault-amount-negative",
                    amount = cx.words.quoted(cell)
                ));
            }
            add(total, Some(units));
        }
        if figures.share.is_some_and(i64::is_negative) {
            return Err(self.req.t("problem-negative-share"));
        }
        Ok(figures)
    }

    pub(super) fn totals<'f>(&self, all: impl Iterator<Item = &'f Figures>) -> Vec<String> {
        let amounts =
            all.map(|figures| [figures.share, figures.owed].map(Option::unwrap_or_default));
        list_totals(self.req, self.denom.unwrap_or_default(), amounts)
    }

    fn today(&self) -> Date {
        date_of(self.req.services(), self.req.now())
    }

    /// Returns the first and the last day of a cell that says when something ends.
    fn days(&self, cell: &str) -> Result<(Date, Date), String> {
        let words = &self.req.words;
        let days = match day_without_year(cell).filter(|_| self.omits_years) {
            Some((month, day)) => {
                let today = self.today();
                let mut dates =
                    (today.year()..).filter_map(|year| Date::new(year, month, day).ok());
                dates.find(|date| *date > today).map(|date| (date, date))
            }
            None => days_in(cell, self.order),
        };
        days.ok_or_else(|| say!(words, "fault-listed-day", cell = words.quoted(cell)))
    }

    fn times(&self, count: &str, value: i64) -> Result<i64, String> {
        let total = self.amount(count)?.checked_mul(value);
        Ok(total.ok_or_else(|| self.req.t("fault-amount-large"))? / self.amount("1")?)
    }

    fn amount(&self, cell: &str) -> Result<i64, String> {
        let words = &self.req.words;
        let denom = self
            .denom
            .ok_or_else(|| self.req.t("fault-amounts-need-books"))?;
        let currency = words.denomination(denom);
        let decimals = words.decimals(denom);
        let read = AmountFormat::new(&currency, decimals, words.decimal_mark()).read_cell(cell);
        read.map_err(|error| {
            let fault = words.amount_error(&error, decimals);
            say!(
                words,
                "fault-listed-amount",
                cell = words.quoted(cell),
                currency = currency,
                fault = fault
            )
        })
    }
}

fn date_order(
    req: &RequestContext,
    list: &MemberList,
    questions: &mut ListQuestions,
) -> Option<DateOrder> {
    let details = list.people().map(|row| &row.details);
    let cells = details.flat_map(|cells| [&cells.term_end, &cells.joined, &cells.left_on]);
    let doubtful = match order_of_days(&cells.flatten().map(String::as_str).collect::<Vec<_>>()) {
        Ok(order) => return Some(order),
        Err(cell) => req.words.quoted(cell),
    };
    let options = vec![
        ("day".to_owned(), req.t("wizard-day-first")),
        ("month".to_owned(), req.t("wizard-month-first")),
    ];
    let text = say!(req.words, "wizard-date-order", cell = doubtful);
    let question = Question::choice(req, "list-dates".to_owned(), options, "");
    match questions.ask(question.worded(text, String::new())).as_str() {
        "day" => Some(DateOrder::DayFirst),
        "month" => Some(DateOrder::MonthFirst),
        _ => None,
    }
}

/// Asks if a last day could be either a day without a year, or a month with one.
fn omits_years(
    req: &RequestContext,
    list: &MemberList,
    questions: &mut ListQuestions,
) -> Option<bool> {
    let details = list.people().map(|row| &row.details);
    let cells = details.flat_map(|cells| [&cells.term_end, &cells.left_on]);
    let Some(cell) = cells
        .flatten()
        .find(|cell| day_without_year(cell).is_some())
    else {
        return Some(false);
    };
    let field = answer_field("day or year");
    let question = Question::among(req, field, "list-day-or-year", &["day", "year"]);
    let cell = req.words.quoted(cell);
    let text = say!(req.words, "list-ask-day-or-year", cell = cell);
    let answer = questions.ask(question.worded(text, String::new()));
    (!answer.is_empty()).then(|| answer == "day")
}

fn ask_amount(
    req: &RequestContext,
    field: &str,
    denom: &str,
    questions: &mut ListQuestions,
) -> Option<i64> {
    let words = &req.words;
    let typed = req.form_value(field).trim();
    let units = match words.parse_coin(typed, denom) {
        _ if typed.is_empty() => Err(req.t("fault-empty")),
        Ok(coin) => coin
            .amount
            .to_string()
            .parse::<i64>()
            .map_err(|_| req.t("fault-amount-large")),
        Err(fault) => Err(fault),
    };
    questions.ask(Question {
        name: field.to_owned(),
        text: format!(
            "{}, {}",
            words.term("field", field),
            words.denomination(denom)
        ),
        hint: words.term("hint", field),
        options: Vec::new(),
        chosen: typed.to_owned(),
        fault: units.clone().err().unwrap_or_default(),
    });
    units.ok()
}
