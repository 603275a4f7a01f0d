//! Reads a list of people with the sheet, the columns and the statuses that the visitor has chosen.

use std::collections::BTreeMap;

use folkmoot_api::books;
use folkmoot_input::members::{
    Chooser, Column, ListColumn, Meaning, Member, MemberList, StatusAnswer, sheets_in,
};
use folkmoot_services::books::date_of;
use folkmoot_words::say;

use super::list_figures::{Figures, Notation};
use super::list_questions::{LIST_ANSWER, ListQuestions, Question, answer_field};
use crate::request::RequestContext;

/// The most statuses that one page asks about.
const MAX_STATUSES: usize = 60;
/// The most characters of a cell that are shown as a sample.
const MAX_SAMPLE: usize = 40;

/// A list's purpose, which decides the meanings that its columns can have.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Founding,
    /// The form of an earlier release, whose group starts without officers or books.
    ReleasedForm,
    LaterList,
}

impl Purpose {
    /// Returns `None` for a program, which can't be asked. It wants JSON, or posts all of the wizard's steps at once.
    fn of(req: &RequestContext) -> Option<Self> {
        match req.form_value("form") {
            "invite" if !req.wants_json() => Some(Self::LaterList),
            "plan" if !req.form_value("stage").is_empty() => Some(Self::Founding),
            "plan" if !req.form_value("step").is_empty() => Some(Self::ReleasedForm),
            _ => None,
        }
    }

    fn denom(self, req: &RequestContext) -> Option<String> {
        let currency = match self {
            Self::Founding => req.form_value("currency").to_owned(),
            Self::ReleasedForm => return None,
            Self::LaterList => req.profile(req.group().ok()?).currency.clone(),
        };
        (!currency.is_empty()).then(|| books::denom(&currency))
    }

    fn can_use(self, meaning: Meaning, has_books: bool) -> bool {
        match meaning {
            _ if self == Self::Founding => true,
            Meaning::Office | Meaning::Board | Meaning::TermEnd | Meaning::Dues => false,
            Meaning::Joined => self == Self::LaterList,
            _ => has_books || !meaning.is_money(),
        }
    }
}

/// A list after the posted answers have been applied.
#[derive(Default)]
pub(super) struct AnsweredList<'t> {
    /// The chosen sheet, to which the rows' numbers refer.
    pub(super) text: &'t str,
    pub(super) list: MemberList,
    /// By each row's line.
    pub(super) figures: BTreeMap<usize, Figures>,
    /// The line of each row whose dates or amounts can't be read, and the reason.
    pub(super) faults: BTreeMap<usize, String>,
    /// The changes that the answers have made.
    pub(super) notices: Vec<String>,
    pub(super) questions: ListQuestions,
    /// By their lines, including the people who have been left out.
    everybody: BTreeMap<usize, Member>,
}

impl<'t> AnsweredList<'t> {
    pub(super) fn new(req: &RequestContext, text: &'t str) -> Self {
        let mut read = Self {
            text,
            questions: ListQuestions::new(req),
            ..Self::default()
        };
        read.choose_sheet(req);
        match Purpose::of(req) {
            _ if !read.questions.are_answered() => {}
            Some(purpose) => read.read_for(req, purpose),
            None => read.list = MemberList::parse(read.text),
        }
        read
    }

    fn read_for(&mut self, req: &RequestContext, purpose: Purpose) {
        let denom = purpose.denom(req);
        self.choose_columns(req, purpose, denom.is_some());
        let rows = self.list.people().map(|row| (row.line, row.clone()));
        self.everybody = rows.collect();
        self.ask_about_hidden_rows(req, purpose);
        self.ask_about_statuses(req);
        let Some(notation) = Notation::ask(req, &self.list, denom.as_deref(), &mut self.questions)
        else {
            // The page must keep this answer meanwhile.
            self.join_repeats(req);
            return;
        };
        self.read_figures(req, &notation);
        // An existing group reviews its former members one by one afterwards.
        if purpose != Purpose::LaterList {
            let former = self.list.people().filter(|row| row.lapsed.is_some());
            self.leave_out(former.map(|row| row.line).collect());
        }
        self.note_effects(req, &notation);
        self.join_repeats(req);
        if purpose == Purpose::LaterList {
            self.notices.extend(notation.totals(self.figures.values()));
        }
    }

    fn leave_out(&mut self, mut lines: Vec<usize>) {
        lines.sort_unstable();
        self.list.answer_rows(&lines, StatusAnswer::LeaveOut, "");
    }

    fn choose_sheet(&mut self, req: &RequestContext) {
        let sheets = sheets_in(self.text);
        if sheets.is_empty() {
            return;
        }
        let options = sheets
            .iter()
            .map(|(name, _)| ((*name).to_owned(), req.words.foreign(name)));
        let question = Question::choice(req, format!("{LIST_ANSWER}sheet"), options.collect(), "");
        let chosen = self
            .questions
            .ask(question.worded(req.t("list-which-sheet"), String::new()));
        if let Some((name, text)) = sheets.into_iter().find(|(name, _)| *name == chosen) {
            self.text = text;
            let name = req.words.quoted(name);
            self.notices
                .push(say!(req.words, "list-sheet-read", name = name));
        }
    }

    fn choose_columns(&mut self, req: &RequestContext, purpose: Purpose, has_books: bool) {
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
        let chooser = Chooser {
            today: date_of(req.services(), req.now()),
            choose: &choose,
        };
        self.list = MemberList::parse_with(self.text, chooser);
        let columns = self.list.columns();
        let count = |meaning: Meaning| {
            columns
                .iter()
                .filter(|column| column.meaning == Some(meaning))
                .count()
        };
        let mut offered = Vec::from(Meaning::ALL);
        offered.retain(|meaning| match meaning {
            // Only a list that was written for this site has these.
            Meaning::Standing | Meaning::Weight | Meaning::Wallet => count(*meaning) > 0,
            _ => purpose.can_use(*meaning, has_books),
        });
        for column in columns {
            let mut question = column_question(req, column, &offered);
            if column
                .meaning
                .is_some_and(|meaning| meaning.is_single() && count(meaning) > 1)
            {
                question.fault = req.t("columns-only-one");
            }
            self.questions.columns.push(question);
        }
    }

    /// A filter hides current members too, so a founder gets no guess.
    fn ask_about_hidden_rows(&mut self, req: &RequestContext, purpose: Purpose) {
        let lines = self.list.take_hidden();
        if lines.is_empty() {
            return;
        }
        let guess = (purpose == Purpose::LaterList).then_some(StatusAnswer::Left);
        let question = status_choice(req, format!("{LIST_ANSWER}lapsed"), guess);
        let question = question.worded(req.t("list-ask-hidden"), self.names_on(req, &lines));
        if let Some(answer) = StatusAnswer::named(&self.questions.ask(question)) {
            self.list
                .answer_rows(&lines, answer, &req.t("list-row-hidden"));
        }
    }

    fn ask_about_statuses(&mut self, req: &RequestContext) {
        let mut statuses = self.list.take_questions();
        if statuses.len() > MAX_STATUSES {
            statuses.retain(|status| status.suggested != Some(StatusAnswer::Voter));
        }
        if let Some(excess) = statuses.get(MAX_STATUSES) {
            let columns = self.list.columns().iter().zip(&mut self.questions.columns);
            for (_, question) in columns.filter(|(column, _)| column.name == excess.column) {
                question.fault = say!(
                    req.words,
                    "columns-many-statuses",
                    limit = MAX_STATUSES,
                    count = statuses.len()
                );
            }
            return;
        }
        // The form of release 0.1.2 had one answer for all former members.
        let about_all_former = StatusAnswer::named(req.form_value(&format!("{LIST_ANSWER}lapsed")));
        for status in statuses {
            let field = answer_field(&format!(
                "{:?} {}",
                status.column,
                status.value.to_lowercase()
            ));
            let guess = match status.suggested {
                Some(StatusAnswer::Left) => about_all_former.or(status.suggested),
                other => other,
            };
            let question = status_choice(req, field, guess);
            let question = question.worded(
                req.words.list_question(&status),
                self.names_on(req, &status.lines),
            );
            if let Some(answer) = StatusAnswer::named(&self.questions.ask(question)) {
                self.list.answer(&status, answer);
            }
        }
    }

    fn names_on(&self, req: &RequestContext, lines: &[usize]) -> String {
        let rows = lines.iter().filter_map(|line| self.everybody.get(line));
        req.words
            .list_names(&rows.map(|row| row.name.as_str()).collect::<Vec<_>>())
    }

    fn read_figures(&mut self, req: &RequestContext, notation: &Notation<'_>) {
        for (&line, row) in &self.everybody {
            match notation.figures(&row.details) {
                Ok(figures) => {
                    self.figures.insert(line, figures);
                }
                Err(fault) => {
                    let name = req.words.quoted(&row.name);
                    let fault = say!(
                        req.words,
                        "fault-in-row",
                        row = line,
                        line = name,
                        fault = fault
                    );
                    self.faults.insert(line, fault);
                }
            }
        }
        let today = date_of(req.services(), req.now());
        let has_left = |line: &usize| self.figures[line].left_on.is_some_and(|day| day <= today);
        let former: Vec<_> = self.figures.keys().copied().filter(has_left).collect();
        self.list
            .answer_rows(&former, StatusAnswer::Left, &req.t("list-row-left"));
    }

    /// Also drops the figures of the people who are left out.
    fn note_effects(&mut self, req: &RequestContext, notation: &Notation<'_>) {
        let words = &req.words;
        let staying: BTreeMap<_, _> = self
            .list
            .people()
            .map(|row| (row.line, row.standing))
            .collect();
        let lines = self.everybody.keys().copied();
        let left_out: Vec<_> = lines.filter(|line| !staying.contains_key(line)).collect();
        let mut without_vote: Vec<_> = staying.keys().copied().collect();
        without_vote
            .retain(|line| !staying[line].is_core() && self.everybody[line].standing.is_core());
        for (key, lines) in [
            ("list-left-out", &left_out),
            ("list-without-vote", &without_vote),
        ] {
            if !lines.is_empty() {
                let names = self.names_on(req, lines);
                self.notices.push(say!(words, key, names = names));
            }
        }
        let mut with_money = left_out.clone();
        with_money.retain(|line| self.figures.get(line).is_some_and(Figures::has_money));
        if !with_money.is_empty() {
            let names = self.names_on(req, &with_money);
            let totals = notation.totals(with_money.iter().map(|line| &self.figures[line]));
            self.notices.push(say!(
                words,
                "list-left-out-money",
                names = names,
                totals = totals.join(" ")
            ));
        }
        self.figures.retain(|line, _| staying.contains_key(line));
        self.faults.retain(|line, _| staying.contains_key(line));
    }

    /// Asks about rows with the same name and address, as in a register that has a row for each share.
    fn join_repeats(&mut self, req: &RequestContext) {
        let mut by_person: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for row in self
            .list
            .people()
            .filter(|row| row.wallet.is_none() && row.lapsed.is_none())
        {
            let person = (
                row.name.to_lowercase(),
                row.email.as_deref().map(str::to_lowercase),
            );
            by_person.entry(person).or_default().push(row.line);
        }
        by_person.retain(|_, lines| lines.len() > 1);
        if by_person.is_empty() {
            return;
        }
        let first_lines: Vec<_> = by_person.values().map(|lines| lines[0]).collect();
        let options =
            ["add", "first"].map(|name| (name.to_owned(), req.words.term("list-repeats", name)));
        let field = answer_field(&format!("{:?}", by_person.keys()));
        let hint = say!(
            req.words,
            "list-repeats-hint",
            names = self.names_on(req, &first_lines)
        );
        let question = Question::choice(req, field, options.into(), "");
        let adds_up = self
            .questions
            .ask(question.worded(req.t("list-ask-repeats"), hint))
            == "add";
        let mut repeats = Vec::new();
        for lines in by_person.values() {
            for line in &lines[1..] {
                if let Some(more) = self.figures.remove(line).filter(|_| adds_up) {
                    self.figures.entry(lines[0]).or_default().include(more);
                }
                repeats.push(*line);
            }
        }
        self.leave_out(repeats);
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
    let heading = match &column.name {
        Column::Heading(heading) => words.quoted(heading),
        Column::Number(number) => say!(words, "list-column", number = number),
    };
    let shorten = |cell: &String| words.foreign(&cell.chars().take(MAX_SAMPLE).collect::<String>());
    let samples: Vec<_> = column.samples.iter().map(shorten).collect();
    let meaning = column.meaning.map_or("", Meaning::name);
    Question::choice(req, column_field(column), options.collect(), meaning)
        .worded(heading, samples.join(" · "))
}

fn status_choice(req: &RequestContext, field: String, guess: Option<StatusAnswer>) -> Question {
    let options = StatusAnswer::ALL.map(|answer| {
        (
            answer.name().to_owned(),
            req.words.term("list-answer", answer.name()),
        )
    });
    Question::choice(
        req,
        field,
        options.into(),
        guess.map_or("", StatusAnswer::name),
    )
}
