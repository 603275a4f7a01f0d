//! Words the questions and errors of the statement reader, and applies the treasurer's answers.

use folkmoot_input::statement::{
    Column, DateOrder, Doubt, Layout, LeftOut, Meaning, ReadError, Reason, Role, Signs,
};
use folkmoot_input::{DecodeError, WorkbookError};
use folkmoot_words::{Words, say};

use super::statement_types::{AnswerOption, QuestionRow, ReaderQuestion};

pub(super) fn price(words: &Words, denom: &str, units: i64) -> String {
    words.price(units, words.decimals(denom), &words.denomination(denom))
}

pub(super) const DATE_ORDERS: [(DateOrder, &str); 3] = [
    (DateOrder::DayFirst, "day-first"),
    (DateOrder::MonthFirst, "month-first"),
    (DateOrder::YearFirst, "year-first"),
];

pub(super) const SIGNS: [(Signs, &str); 3] = [
    (Signs::PositiveIsIn, "positive-is-in"),
    (Signs::PositiveIsOut, "positive-is-out"),
    (Signs::Mixed, "mixed"),
];

pub(super) fn name_in<T: PartialEq>(table: &[(T, &'static str)], value: &T) -> &'static str {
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
pub(super) fn answers(
    words: &Words,
    doubt: &Doubt,
    layout: &Layout,
) -> Vec<(AnswerOption, Layout)> {
    let answer = |id: &str, label: String, change: &dyn Fn(&mut Layout)| {
        let mut answered = layout.clone();
        change(&mut answered);
        (
            AnswerOption {
                id: id.to_owned(),
                label,
            },
            answered,
        )
    };
    match doubt {
        Doubt::Columns | Doubt::Balance { .. } | Doubt::Directions { .. } => Vec::new(),
        Doubt::DateOrder { choices, .. } => Vec::from_iter(choices.iter().map(|(order, day)| {
            let label = words.full_date(words.read_date(day).unwrap_or_default());
            answer(name_in(&DATE_ORDERS, order), label, &|layout| {
                layout.date_order = Some(*order)
            })
        })),
        Doubt::Income { count: 2.., .. } => Vec::from(SIGNS.map(|(signs, id)| {
            let label = match signs {
                Signs::PositiveIsIn => say!(words, "answer-all-in"),
                Signs::PositiveIsOut => say!(words, "answer-all-out"),
                Signs::Mixed => say!(words, "answer-mixed"),
            };
            answer(id, label, &|layout| layout.signs = Some(signs))
        })),
        Doubt::Signs { .. } | Doubt::Income { .. } => {
            let uniform = SIGNS
                .into_iter()
                .filter(|(signs, _)| *signs != Signs::Mixed);
            Vec::from_iter(uniform.map(|(signs, id)| {
                answer(id, words.term("answer", id), &|layout| {
                    layout.signs = Some(signs)
                })
            }))
        }
        Doubt::DecimalMark { .. } => {
            Vec::from([('.', "point"), (',', "comma")].map(|(mark, id)| {
                answer(id, words.term("answer", id), &|layout| {
                    layout.decimal_mark = Some(mark)
                })
            }))
        }
        Doubt::Word { word, choices, .. } => Vec::from_iter(choices.iter().map(|meaning| {
            let id = meaning_name(*meaning);
            answer(id, words.term("answer", id), &|layout| {
                layout.words.insert(word.clone(), *meaning);
            })
        })),
        Doubt::Account { choices } => Vec::from_iter(choices.iter().map(|account| {
            answer(account, words.foreign(account), &|layout| {
                layout.account = Some(account.clone())
            })
        })),
    }
}

/// Names a column by its heading, or else by its position.
pub(super) fn column_name(words: &Words, columns: &[Column], place: usize) -> String {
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
        Doubt::Word { column, word, .. } => {
            let column = column_name(words, columns, *column);
            match word.is_empty() {
                true => say!(words, "doubt-blank", column = column),
                false => say!(
                    words,
                    "doubt-word",
                    word = words.quoted(word),
                    column = column
                ),
            }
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
    }
}

pub(super) fn question(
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

pub(super) fn left_out(words: &Words, row: &LeftOut) -> String {
    let key = match row.reason {
        Reason::NotBooked => "left-out-not-booked",
        Reason::Balance => "left-out-balance",
        Reason::Total => "left-out-total",
        Reason::NoAmount => "left-out-no-amount",
    };
    say!(words, key, line = row.line, text = words.quoted(&row.text))
}

pub(super) fn fault(words: &Words, denom: &str, error: &ReadError) -> String {
    let currency = words.denomination(denom);
    match error {
        ReadError::Decode(DecodeError::NotText) => say!(words, "fault-statement-format"),
        ReadError::Decode(_) => say!(words, "fault-encoding"),
        ReadError::Workbook(WorkbookError::TooLarge { limit_mb }) => {
            say!(words, "fault-statement-unpacked", limit = limit_mb)
        }
        ReadError::Workbook(_) => say!(words, "fault-statement-workbook"),
        ReadError::NotAStatement => say!(words, "fault-statement-format"),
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
