//! Asks about the shape of a list of people, and about what each of its columns means.

use folkmoot_api::books;
use folkmoot_input::members::{
    Chooser, Column, LayoutAnswers, LayoutDoubts, ListColumn, Meaning, MemberList, other_currency,
};
use folkmoot_services::books::date_of;
use folkmoot_words::say;

use super::list_fields::answer_field;
use super::list_questions::{ListQuestions, Question};
use super::list_rows::Lines;
use crate::request::RequestContext;

/// The most characters of a cell that are shown as a sample.
const MAX_SAMPLE: usize = 40;

/// A list's purpose, which decides the meanings that its columns can have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Founding,
    LaterList,
}

impl Purpose {
    /// Returns `None` for a form that asks no questions about its list.
    pub(super) fn of(req: &RequestContext) -> Option<Self> {
        match req.form_value("form") {
            "invite" => Some(Self::LaterList),
            "plan" => Some(Self::Founding),
            _ => None,
        }
    }

    pub(super) fn denom(self, req: &RequestContext) -> Option<String> {
        self.currency(req).map(|currency| books::denom(&currency))
    }

    fn currency(self, req: &RequestContext) -> Option<String> {
        let currency = match self {
            Self::Founding => req.form_value("currency").to_owned(),
            Self::LaterList => req.profile(req.group().ok()?).currency.clone(),
        };
        (!currency.is_empty()).then_some(currency)
    }

    fn can_use(self, meaning: Meaning, has_books: bool) -> bool {
        match meaning {
            _ if self == Self::Founding => true,
            Meaning::Office | Meaning::Board | Meaning::TermEnd => false,
            _ => has_books || !meaning.is_money(),
        }
    }
}

/// Reads a list with the posted answers about its shape and its columns, and adds those questions.
pub(super) fn read(
    req: &RequestContext,
    text: &str,
    purpose: Purpose,
    questions: &mut ListQuestions,
) -> MemberList {
    let currency = purpose.currency(req).unwrap_or_default();
    let has_books = !currency.is_empty();
    let choose = |column: &ListColumn| {
        let posted = req.form_value(&column_field(column));
        let chosen = Meaning::ALL
            .into_iter()
            .find(|meaning| meaning.name() == posted);
        let meaning = chosen.or(column.meaning)?;
        Some(if purpose.can_use(meaning, has_books) {
            meaning
        } else {
            Meaning::Unused
        })
    };
    let mut chooser = Chooser {
        today: date_of(req.services(), req.now()),
        currency: &currency,
        answers: LayoutAnswers::default(),
        choose: &choose,
    };
    let mut list = MemberList::parse_with(text, chooser);
    chooser.answers = ask_about_layout(req, text, list.doubts(), questions);
    if chooser.answers != LayoutAnswers::default() {
        list = MemberList::parse_with(text, chooser);
    }
    let columns = list.columns();
    let count = |meaning: Meaning| {
        columns
            .iter()
            .filter(|column| column.meaning == Some(meaning))
            .count()
    };
    let mut offered = Vec::from(Meaning::ALL);
    offered.retain(|meaning| match meaning {
        Meaning::Weight if super::members::founds_federation(req) => true,
        // Only a list that was written for this site has these.
        Meaning::Standing | Meaning::Weight | Meaning::Wallet => count(*meaning) > 0,
        _ => purpose.can_use(*meaning, has_books),
    });
    for column in columns {
        let mut question = column_question(req, column, &offered);
        match (column.meaning, &column.name) {
            (Some(meaning), _) if meaning.is_single() && count(meaning) > 1 => {
                question.fault = req.t("columns-only-one");
            }
            (None, Column::Heading(heading)) => {
                if let Some(other) = other_currency(heading, &currency) {
                    let key = "columns-other-currency";
                    question.fault = say!(req.words, key, other = other, currency = currency);
                }
            }
            _ => {}
        }
        questions.columns.push(question);
    }
    list
}

fn ask_about_layout(
    req: &RequestContext,
    text: &str,
    doubts: &LayoutDoubts,
    questions: &mut ListQuestions,
) -> LayoutAnswers {
    let words = &req.words;
    let mut answers = LayoutAnswers::default();
    if let Some(line) = doubts.first_row {
        let quoted = Lines::of(text).quote(req, line);
        let field = answer_field(&format!("first row {quoted}"));
        let question = Question::among(req, field, "list-first-row", &["person", "headings"]);
        let question = question.worded(say!(words, "list-ask-first-row", row = line), quoted);
        answers.starts_with_person = questions.ask(question) == "person";
    }
    if let Some(column) = &doubts.second_people {
        let field = answer_field(&format!("second people {column:?}"));
        let question = Question::among(req, field, "list-second-people", &["both", "first"]);
        let column = column_label(req, column);
        let text = say!(words, "list-ask-second-people", column = column);
        answers.takes_second_people = questions.ask(question.worded(text, String::new())) == "both";
    }
    answers
}

pub(super) fn column_label(req: &RequestContext, column: &Column) -> String {
    match column {
        Column::Heading(heading) => req.words.quoted(heading),
        Column::Number(number) => say!(req.words, "list-column", number = number),
    }
}

fn column_field(column: &ListColumn) -> String {
    match &column.name {
        Column::Heading(heading) => answer_field(&format!("column {} {heading}", column.index)),
        Column::Number(number) => {
            answer_field(&format!("cells {number} {:?}", column.samples.first()))
        }
    }
}

fn column_question(req: &RequestContext, column: &ListColumn, offered: &[Meaning]) -> Question {
    let words = &req.words;
    let options = offered.iter().map(|meaning| {
        (
            meaning.name().to_owned(),
            words.term("columns-as", meaning.name()),
        )
    });
    let heading = column_label(req, &column.name);
    let shorten = |cell: &String| words.foreign(&cell.chars().take(MAX_SAMPLE).collect::<String>());
    let samples: Vec<_> = column.samples.iter().map(shorten).collect();
    let meaning = column.meaning.map_or("", Meaning::name);
    Question::choice(req, column_field(column), options.collect(), meaning)
        .worded(heading, samples.join(" · "))
}
