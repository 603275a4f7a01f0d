//! Reads a list of people with the sheet, the columns and the statuses that the visitor has chosen.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_input::members::{Meaning, Member, MemberList, StatusAnswer, sheets_in};
use folkmoot_services::books::date_of;
use folkmoot_words::say;

use super::list_columns::{self, Purpose, column_label};
use super::list_fields::{LIST_ANSWER, answer_field};
use super::list_figures::{Figures, Notation};
use super::list_questions::{ListQuestions, Question};
use super::list_rows::{LeftOutRows, Lines, Omission, row_number};
use crate::request::RequestContext;

/// The most statuses that one page asks about.
const MAX_STATUSES: usize = 60;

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
    /// Whether somebody has been asked about any rows with the same name and address.
    pub(super) is_reviewed: bool,
    /// The columns and answers that have left somebody out, ready for display.
    pub(super) causes: BTreeSet<String>,
    /// By their lines, including the people who have been left out.
    everybody: BTreeMap<usize, Member>,
    /// By line, the sentence that says why a person has left or is left out.
    reasons: BTreeMap<usize, String>,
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
        self.is_reviewed = true;
        self.list = list_columns::read(req, self.text, purpose, &mut self.questions);
        let rows = self.list.people().map(|row| (row.line, row.clone()));
        self.everybody = rows.collect();
        self.ask_about_hidden_rows(req, purpose);
        self.ask_about_statuses(req);
        let notation = Notation::ask(req, &self.list, denom.as_deref(), &mut self.questions);
        if let Some(notation) = &notation {
            self.read_figures(req, notation, &self.everybody.clone());
            self.mark_former(req);
        }
        // An existing group reviews its former members one by one afterwards.
        if purpose != Purpose::LaterList {
            let former = self.list.people().filter(|row| row.lapsed.is_some());
            self.leave_out(former.map(|row| row.line).collect());
        }
        // While the notation is unknown, the page must still keep these answers.
        let repeats = self.leave_out_repeats(req);
        let included = self.include_ticked_rows(req);
        let Some(notation) = notation else {
            return;
        };
        self.read_figures(req, &notation, &included);
        self.join_repeats(repeats, &included);
        self.note_effects(req, &notation);
        if purpose == Purpose::LaterList {
            self.notices.extend(notation.totals(self.figures.values()));
        }
    }

    /// Accounts for every row that isn't in the list by now. Returns the people who are added, by their lines.
    fn include_ticked_rows(&mut self, req: &RequestContext) -> BTreeMap<usize, Member> {
        let mut omissions = BTreeMap::new();
        for row in self.list.take_skipped() {
            let omission = Omission {
                reason: req.words.term("list-skipped", row.reason.name()),
                person: row.person,
            };
            omissions.insert(row.line, omission);
        }
        let taken: BTreeSet<_> = self.list.people().map(|row| row.line).collect();
        for (line, person) in &self.everybody {
            if !taken.contains(line) {
                let mut person = person.clone();
                person.lapsed = None;
                let omission = Omission {
                    reason: self.reasons.remove(line).unwrap_or_default(),
                    person: Some(person),
                };
                omissions.insert(*line, omission);
            }
        }
        let count = omissions.len();
        let (shown, included) = LeftOutRows::new(req, &Lines::of(self.text), omissions);
        self.questions.left_out = shown;
        if count > 0 {
            self.notices.push(say!(
                req.words,
                "list-rows-sum",
                taken = taken.len() + included.len(),
                left = count - included.len()
            ));
        }
        self.list.include(included.clone());
        included.into_iter().map(|row| (row.line, row)).collect()
    }

    /// Records why these rows are left out, if the answer has that effect. `subject` is ready for display.
    fn note_answer(
        &mut self,
        req: &RequestContext,
        lines: &[usize],
        answer: StatusAnswer,
        subject: String,
    ) {
        if answer < StatusAnswer::Left {
            return;
        }
        let reason = say!(req.words, "list-skipped-answer", subject = subject);
        self.reasons
            .extend(lines.iter().map(|line| (*line, reason.clone())));
        self.causes.insert(subject);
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
            self.note_answer(req, &lines, answer, req.t("list-hidden-rows"));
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
        for status in statuses {
            let field = answer_field(&format!(
                "{:?} {}",
                status.column,
                status.value.to_lowercase()
            ));
            let question = status_choice(req, field, status.suggested);
            let question = question.worded(
                req.words.list_question(&status),
                self.names_on(req, &status.lines),
            );
            if let Some(answer) = StatusAnswer::named(&self.questions.ask(question)) {
                self.list.answer(&status, answer);
                let column = column_label(req, &status.column);
                self.note_answer(req, &status.lines, answer, column);
            }
        }
    }

    fn names_on(&self, req: &RequestContext, lines: &[usize]) -> String {
        let rows = lines.iter().filter_map(|line| self.everybody.get(line));
        req.words
            .list_names(&rows.map(|row| row.name.as_str()).collect::<Vec<_>>())
    }

    fn read_figures(
        &mut self,
        req: &RequestContext,
        notation: &Notation<'_>,
        people: &BTreeMap<usize, Member>,
    ) {
        let line_count = self.text.lines().count();
        for (&line, row) in people {
            match notation.figures(&row.details) {
                Ok(figures) => {
                    self.figures.insert(line, figures);
                }
                Err(fault) => {
                    let name = req.words.quoted(&row.name);
                    let fault = say!(
                        req.words,
                        "fault-in-row",
                        row = row_number(line, line_count),
                        line = name,
                        fault = fault
                    );
                    self.faults.insert(line, fault);
                }
            }
        }
    }

    /// Marks the people whose last day is past, unless they have joined again since.
    fn mark_former(&mut self, req: &RequestContext) {
        let words = &req.words;
        let mut columns = self.list.columns().iter();
        let Some(column) = columns.find(|column| column.meaning == Some(Meaning::LeftOn)) else {
            return;
        };
        let column = column_label(req, &column.name);
        let today = date_of(req.services(), req.now());
        let mut former = Vec::new();
        let mut rejoined = Vec::new();
        for (&line, figures) in &self.figures {
            let Some(last_day) = figures.left_by(today) else {
                continue;
            };
            let day = last_day.to_string();
            if figures
                .joined_on
                .as_ref()
                .is_some_and(|joined| *joined > day)
            {
                rejoined.push(line);
                continue;
            }
            let day = words.read_date(&day).map_or(day, |at| words.full_date(at));
            let reason = say!(words, "list-skipped-left", day = day, column = column);
            self.reasons.insert(line, reason);
            former.push(line);
        }
        self.causes.extend((!former.is_empty()).then_some(column));
        self.list
            .answer_rows(&former, StatusAnswer::Left, &req.t("list-row-left"));
        if !rejoined.is_empty() {
            let names = self.names_on(req, &rejoined);
            self.notices
                .push(say!(words, "list-rejoined", names = names));
        }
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
        without_vote.retain(|line| {
            let listed = self.everybody.get(line);
            !staying[line].is_core() && listed.is_some_and(|row| row.standing.is_core())
        });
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
    fn leave_out_repeats(&mut self, req: &RequestContext) -> Repeats {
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
        let mut repeats = Repeats::default();
        if by_person.is_empty() || self.list.is_download() {
            return repeats;
        }
        let first_lines: Vec<_> = by_person.values().map(|lines| lines[0]).collect();
        let field = answer_field(&format!("{:?}", by_person.keys()));
        let question = Question::among(req, field, "list-repeats", &["add", "first", "different"]);
        let question = question.worded(req.t("list-ask-repeats"), self.names_on(req, &first_lines));
        let answer = self.questions.ask(question);
        if answer.is_empty() || answer == "different" {
            return repeats;
        }
        repeats.adds_up = answer == "add";
        let line_count = self.text.lines().count();
        for lines in by_person.values() {
            let row = row_number(lines[0], line_count);
            for line in &lines[1..] {
                repeats.first_lines.insert(*line, lines[0]);
                let reason = say!(req.words, "list-skipped-repeat", row = row);
                self.reasons.insert(*line, reason);
            }
        }
        self.leave_out(repeats.first_lines.keys().copied().collect());
        repeats
    }

    /// A repeated row that has been `included` is a person of its own.
    fn join_repeats(&mut self, repeats: Repeats, included: &BTreeMap<usize, Member>) {
        for (line, first) in repeats.first_lines {
            if included.contains_key(&line) {
                continue;
            }
            self.everybody.remove(&line);
            if repeats.adds_up {
                if let Some(fault) = self.faults.remove(&line) {
                    self.faults.entry(first).or_insert(fault);
                }
                let more = self.figures.remove(&line).unwrap_or_default();
                self.figures.entry(first).or_default().include(more);
            }
        }
    }
}

/// The rows that are about the same person as an earlier one.
#[derive(Default)]
struct Repeats {
    /// The person's first line, by each later one.
    first_lines: BTreeMap<usize, usize>,
    adds_up: bool,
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
