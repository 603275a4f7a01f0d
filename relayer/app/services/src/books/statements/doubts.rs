//! Words the questions and errors of the statement reader, and applies the treasurer's answers.

use folkmoot_input::statement::{
    Column, DateOrder, Doubt, Fees, Layout, LeftOut, Meaning, ReadError, Reason, Role, Signs,
};
use folkmoot_input::{DecodeError, WorkbookError};
use folkmoot_words::{Words, say};

use super::statement::Understood;
use super::types::{AnswerOption, QuestionRow, ReaderAnswer, ReaderQuestion};
use crate::books::common::names::short_id;

pub(crate) fn price(words: &Words, denom: &str, units: i64) -> String {
    words.price(units, words.decimals(denom), &words.denomination(denom))
}

pub(crate) const DATE_ORDERS: [(DateOrder, &str); 3] = [
    (DateOrder::DayFirst, "day-first"),
    (DateOrder::MonthFirst, "month-first"),
    (DateOrder::YearFirst, "year-first"),
];

pub(crate) const SIGNS: [(Signs, &str); 3] = [
    (Signs::PositiveIsIn, "positive-is-in"),
    (Signs::PositiveIsOut, "positive-is-out"),
    (Signs::Mixed, "mixed"),
];

pub(crate) fn name_in<T: PartialEq>(table: &[(T, &'static str)], value: &T) -> &'static str {
    let found = table.iter().find(|(known, _)| known == value);
    found.map_or("", |(_, name)| *name)
}

const fn meaning_name(meaning: Meaning) -> &'static str {
    match meaning {
        Meaning::In => "in",
        Meaning::Out => "out",
        Meaning::Booked => "booked",
        Meaning::NotBooked => "not-booked",
    }
}

/// Returns each possible answer, with the layout that it gives. A doubt about the columns has none.
pub(crate) fn answers(
    words: &Words,
    doubt: &Doubt,
    layout: &Layout,
) -> Vec<(AnswerOption, Layout)> {
    let mut answers = Answers {
        words,
        layout,
        all: Vec::new(),
    };
    match doubt {
        Doubt::Columns | Doubt::Directions { .. } => {}
        Doubt::Balance { .. } => answers.add("ignore-balance").ignore_balance(),
        Doubt::DateOrder { choices, .. } => {
            for (order, day) in choices {
                let label = words.full_date(words.read_date(day).unwrap_or_default());
                answers
                    .labelled(name_in(&DATE_ORDERS, order), label)
                    .date_order = Some(*order);
            }
        }
        Doubt::Income { count: 2.., .. } => {
            let labels = ["answer-all-in", "answer-all-out", "answer-mixed"];
            for ((signs, id), key) in SIGNS.into_iter().zip(labels) {
                answers.labelled(id, say!(words, key)).signs = Some(signs);
            }
        }
        Doubt::Signs { .. } | Doubt::Income { .. } => {
            for (signs, id) in &SIGNS[..2] {
                answers.add(id).signs = Some(*signs);
            }
        }
        Doubt::DecimalMark { .. } => {
            answers.add("point").decimal_mark = Some('.');
            answers.add("comma").decimal_mark = Some(',');
        }
        Doubt::Word { word, choices, .. } => answers.add_meanings(word, choices),
        Doubt::Account { choices } => answers.add_accounts(choices),
        Doubt::Sheet { choices } => {
            for sheet in choices {
                let answered = answers.labelled(sheet, words.foreign(sheet));
                if answered.sheet.as_ref() != Some(sheet) {
                    *answered = layout.forgotten();
                    answered.sheet = Some(sheet.clone());
                }
            }
        }
        Doubt::Fees { .. } => {
            answers.add("fees-included").fees = Some(Fees::Included);
            answers.add("fees-additional").fees = Some(Fees::Additional);
        }
        Doubt::Undated { .. } => {
            for meaning in [Meaning::Booked, Meaning::NotBooked] {
                answers.add(meaning_name(meaning)).undated = Some(meaning);
            }
        }
    }
    answers.all
}

struct Answers<'a> {
    words: &'a Words,
    layout: &'a Layout,
    all: Vec<(AnswerOption, Layout)>,
}

impl Answers<'_> {
    /// Adds an answer, and returns its own copy of the layout.
    fn labelled(&mut self, id: &str, label: String) -> &mut Layout {
        let place = self.all.len();
        let id = id.to_owned();
        self.all
            .push((AnswerOption { id, label }, self.layout.clone()));
        &mut self.all[place].1
    }

    fn add(&mut self, id: &str) -> &mut Layout {
        self.labelled(id, self.words.term("answer", id))
    }

    fn add_meanings(&mut self, word: &str, choices: &[Meaning]) {
        for meaning in choices {
            let id = meaning_name(*meaning);
            let label = match meaning {
                Meaning::NotBooked if choices.contains(&Meaning::In) => {
                    say!(self.words, "answer-no-money")
                }
                _ => self.words.term("answer", id),
            };
            self.labelled(id, label)
                .words
                .insert(word.to_owned(), *meaning);
        }
    }

    fn add_accounts(&mut self, choices: &[String]) {
        for account in choices {
            let answered = self.labelled(account, self.words.foreign(account));
            answered.account = Some(account.clone());
            answered.reads_all_accounts = false;
        }
        // A table's column may have the payers' accounts instead.
        if !self.layout.roles.is_empty() {
            self.add("all-accounts").reads_all_accounts = true;
        }
    }
}

/// Identifies a question by its content, so that an outdated page can't answer another one.
pub(crate) fn question_id(doubt: &Doubt) -> String {
    short_id(&serde_json::json!(doubt).to_string())
}

pub(crate) fn settled(words: &Words, denom: &str, understood: &Understood) -> Vec<ReaderAnswer> {
    let layout = &understood.layout;
    let all = understood.settled.iter().map(|settled| {
        let options = answers(words, &settled.doubt, layout);
        let given = options.iter().find(|(_, answered)| answered == layout);
        let chosen = given
            .map(|(option, _)| option.id.as_str())
            .or(settled.assumed.map(meaning_name));
        ReaderAnswer {
            id: question_id(&settled.doubt),
            text: question_text(words, denom, &settled.doubt, &understood.columns, layout),
            chosen: chosen.unwrap_or_default().to_owned(),
            options: options.into_iter().map(|(option, _)| option).collect(),
        }
    });
    all.collect()
}

/// Names a column by its heading, or else by its position.
pub(crate) fn column_name(words: &Words, columns: &[Column], place: usize) -> String {
    match columns
        .get(place)
        .filter(|column| !column.heading.is_empty())
    {
        Some(column) => words.foreign(&column.heading),
        None => say!(words, "statement-column", number = place + 1),
    }
}

fn question_text(
    words: &Words,
    denom: &str,
    doubt: &Doubt,
    columns: &[Column],
    layout: &Layout,
) -> String {
    let money = |units: &i64| price(words, denom, *units);
    let name = |column: &usize| column_name(words, columns, *column);
    match doubt {
        Doubt::Columns => say!(words, "doubt-columns"),
        Doubt::DateOrder { cell, .. } => say!(words, "doubt-date", cell = words.quoted(cell)),
        Doubt::Income { count, total, .. } if *count > 1 => {
            say!(words, "doubt-unsigned", count = count, total = money(total))
        }
        Doubt::Directions { .. } => say!(words, "doubt-directions"),
        Doubt::Signs {
            line,
            description,
            amount,
        }
        | Doubt::Income {
            line,
            description,
            amount,
            ..
        } => {
            say!(
                words,
                "doubt-signs",
                line = line,
                description = words.quoted(description),
                amount = money(amount)
            )
        }
        Doubt::DecimalMark { cell } => say!(words, "doubt-decimal-mark", cell = words.quoted(cell)),
        // Nothing but the oldest row's date and amount says which way its money went.
        Doubt::Word { column, word, .. }
            if !word.is_empty() && layout.roles.get(*column) == Some(&Role::Amount) =>
        {
            say!(words, "doubt-direction", row = words.quoted(word))
        }
        Doubt::Word { column, word, .. } if word.is_empty() => {
            say!(words, "doubt-blank", column = name(column))
        }
        Doubt::Word { column, word, .. } => {
            let word = words.quoted(word);
            say!(words, "doubt-word", word = word, column = name(column))
        }
        Doubt::Balance {
            line,
            expected,
            found,
        } => {
            say!(
                words,
                "doubt-balance",
                line = line,
                expected = money(expected),
                found = money(found)
            )
        }
        Doubt::Account { .. } => say!(words, "doubt-account"),
        Doubt::Sheet { .. } => say!(words, "doubt-sheet"),
        Doubt::Fees { column } => say!(words, "doubt-fees", column = name(column)),
        Doubt::Undated { column } => say!(words, "doubt-undated", column = name(column)),
    }
}

pub(crate) fn question(
    words: &Words,
    denom: &str,
    doubt: &Doubt,
    columns: &[Column],
    layout: &Layout,
) -> ReaderQuestion {
    let rows = match doubt {
        Doubt::Directions { rows } => rows.as_slice(),
        _ => &[],
    };
    let rows = rows.iter().map(|row| QuestionRow {
        id: row.line.to_string(),
        date: row.date.clone(),
        description: row.description.clone(),
        amount: row.amount,
        is_money_out: layout.directions.get(&row.line) == Some(&Meaning::Out),
    });
    let options = answers(words, doubt, layout).into_iter();
    ReaderQuestion {
        text: question_text(words, denom, doubt, columns, layout),
        rows: rows.collect(),
        options: options.map(|(option, _)| option).collect(),
    }
}

pub(crate) fn left_out(words: &Words, row: &LeftOut) -> String {
    let key = match row.reason {
        Reason::NotBooked => "left-out-not-booked",
        Reason::Balance => "left-out-balance",
        Reason::Total => "left-out-total",
        Reason::NoAmount => "left-out-no-amount",
        Reason::Corrected => "left-out-corrected",
        Reason::CorrectsEarlier => "left-out-corrects-earlier",
    };
    say!(words, key, line = row.line, text = words.quoted(&row.text))
}

pub(crate) fn fault(words: &Words, denom: &str, error: &ReadError) -> String {
    let currency = words.denomination(denom);
    match error {
        ReadError::Decode(DecodeError::NotText) => say!(words, "fault-statement-format"),
        ReadError::Decode(DecodeError::Encoding { line }) => {
            say!(words, "fault-encoding", line = line)
        }
        ReadError::Workbook(WorkbookError::TooLarge { limit_mb }) => {
            say!(words, "fault-statement-unpacked", limit = limit_mb)
        }
        ReadError::Workbook(_) => say!(words, "fault-statement-workbook"),
        ReadError::MixedArchive { name } => {
            say!(words, "fault-statement-archive", name = words.quoted(name))
        }
        ReadError::InArchive { name, error } => say!(
            words,
            "fault-statement-in-archive",
            name = words.quoted(name),
            fault = fault(words, denom, error)
        ),
        ReadError::NotAStatement => say!(words, "fault-statement-format"),
        ReadError::TooManyRows { count, limit } => {
            say!(words, "fault-statement-rows", count = count, limit = limit)
        }
        ReadError::Empty => say!(words, "fault-statement-empty"),
        ReadError::Currency { found } => {
            say!(
                words,
                "fault-statement-currency",
                found = words.foreign(found),
                currency = currency
            )
        }
        ReadError::Cells { line } => say!(words, "fault-statement-cells", line = line),
        ReadError::Date { line, cell } => say!(
            words,
            "fault-statement-date",
            line = line,
            cell = words.quoted(cell)
        ),
        ReadError::DateRange { line, cell } => {
            say!(
                words,
                "fault-statement-date-range",
                line = line,
                cell = words.quoted(cell)
            )
        }
        ReadError::Amount { line, cell } => {
            say!(
                words,
                "fault-statement-amount",
                line = line,
                cell = words.quoted(cell),
                currency = currency
            )
        }
        ReadError::Damaged { line } => say!(words, "fault-statement-damaged", line = line),
        ReadError::Unbalanced {
            line,
            expected,
            found,
        } => say!(
            words,
            "fault-statement-unbalanced",
            line = line,
            expected = price(words, denom, *expected),
            found = price(words, denom, *found)
        ),
    }
}
