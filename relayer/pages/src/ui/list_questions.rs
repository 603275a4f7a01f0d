//! Asks which sheet of a list to read, and what its statuses mean. The answers are posted with the list.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_input::members::{MemberList, Need, StatusAnswer, sheets_in};
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use crate::request::RequestContext;

/// Starts the name of every field that holds an answer.
pub(crate) const LIST_ANSWER: &str = "members-answer-";
/// The most questions that are offered although nothing suggests that they matter.
const MAX_OPTIONAL: usize = 80;

#[derive(Default, Template)]
#[template(path = "components/list_questions.html")]
pub(crate) struct ListQuestions {
    asked: Vec<Question>,
    note: String,
    /// These are folded away.
    optional: Vec<Question>,
    optional_heading: String,
}

impl askama::filters::HtmlSafe for ListQuestions {}

struct Question {
    name: String,
    text: String,
    /// The names of the people that it is about.
    people: String,
    /// Values and labels. The first is the empty answer.
    options: Vec<(String, String)>,
    chosen: String,
}

impl Question {
    fn new(
        req: &RequestContext,
        id: &str,
        text: String,
        mut options: Vec<(String, String)>,
    ) -> Self {
        let name = format!("{LIST_ANSWER}{id}");
        let chosen = options
            .iter()
            .find(|(value, _)| value == req.form_value(&name));
        let chosen = chosen.map(|(value, _)| value.clone()).unwrap_or_default();
        options.insert(0, (String::new(), "–".to_owned()));
        Self {
            name,
            text,
            people: String::new(),
            options,
            chosen,
        }
    }

    fn is_chosen(&self, value: &str) -> bool {
        self.chosen == value
    }
}

/// A list after the posted answers have been applied.
#[derive(Default)]
pub(crate) struct AnsweredList<'t> {
    /// The chosen sheet, to which the rows' numbers refer.
    pub(super) text: &'t str,
    pub(super) list: MemberList,
    /// What the answers have changed.
    pub(super) notices: Vec<String>,
    pub(super) needs_answer: bool,
    pub(crate) questions: ListQuestions,
    /// Everybody's name by their line, including the people who have been left out.
    names: BTreeMap<usize, String>,
}

impl<'t> AnsweredList<'t> {
    pub(crate) fn new(req: &RequestContext, text: &'t str) -> Self {
        let mut read = Self {
            text,
            ..Self::default()
        };
        read.questions.note = req.t("list-strictest");
        read.questions.optional_heading = req.t("list-other-values");
        read.choose_sheet(req);
        if read.needs_answer {
            return read;
        }
        let is_wizard = req.form_value("form") == "plan" && !req.form_value("stage").is_empty();
        read.list = match is_wizard {
            true => MemberList::parse_with_details(read.text),
            false => MemberList::parse(read.text),
        };
        // A program can't be asked. It wants JSON, or posts all of the wizard's steps at once.
        match req.form_value("form") {
            "invite" if !req.wants_json() => read.ask_statuses(req, false),
            "plan" if is_wizard || !req.form_value("step").is_empty() => {
                read.ask_statuses(req, true)
            }
            _ => {}
        }
        read
    }

    fn choose_sheet(&mut self, req: &RequestContext) {
        let sheets = sheets_in(self.text);
        if sheets.is_empty() {
            return;
        }
        let options = sheets
            .iter()
            .map(|(name, _)| ((*name).to_owned(), req.words.foreign(name)));
        let question = Question::new(req, "sheet", req.t("list-which-sheet"), options.collect());
        match sheets
            .into_iter()
            .find(|(name, _)| question.is_chosen(name))
        {
            Some((name, text)) => {
                self.text = text;
                self.notices.push(say!(
                    req.words,
                    "list-sheet-read",
                    name = req.words.quoted(name)
                ));
            }
            None => self.needs_answer = true,
        }
        self.questions.asked.push(question);
    }

    /// An existing group reviews lapsed people one by one afterwards, so only a new group is asked about them here.
    fn ask_statuses(&mut self, req: &RequestContext, is_new_group: bool) {
        self.names = self
            .list
            .people()
            .map(|person| (person.line, person.name.clone()))
            .collect();
        let lapsed = self
            .list
            .people()
            .filter(|person| person.lapse(req.now()).is_some());
        let mut lapsed = Vec::from_iter(lapsed.map(|person| person.line));
        lapsed.sort_unstable();
        if is_new_group && !lapsed.is_empty() {
            self.ask(
                req,
                "lapsed",
                req.t("list-ask-lapsed"),
                &lapsed,
                Need::Required,
            );
        }
        for question in self.list.take_questions() {
            let subject = format!("{:?} {}", question.column, question.value.to_lowercase());
            let id = format!("{:x}", Sha256::digest(subject));
            let need = match question
                .lines
                .iter()
                .all(|line| lapsed.binary_search(line).is_ok())
            {
                true => Need::Optional,
                false => question.need,
            };
            self.ask(
                req,
                &id[..12],
                req.words.list_question(&question),
                &question.lines,
                need,
            );
        }
        if !self.questions.asked.is_empty() {
            self.note_effects(req);
        }
    }

    fn ask(&mut self, req: &RequestContext, id: &str, text: String, lines: &[usize], need: Need) {
        let options = StatusAnswer::ALL.map(|answer| {
            (
                answer.name().to_owned(),
                req.words.term("list-answer", answer.name()),
            )
        });
        let mut question = Question::new(req, id, text, options.into());
        let names = lines.iter().filter_map(|line| self.names.get(line));
        question.people = req
            .words
            .list_names(&Vec::from_iter(names.map(String::as_str)));
        match StatusAnswer::named(&question.chosen) {
            Some(answer) => self.list.answer(lines, answer),
            None if need == Need::Optional => {
                self.questions.optional.push(question);
                self.questions.optional.truncate(MAX_OPTIONAL);
                return;
            }
            None => self.needs_answer = true,
        }
        self.questions.asked.push(question);
    }

    fn note_effects(&mut self, req: &RequestContext) {
        let mut left_out = self.names.clone();
        let mut without_vote = Vec::new();
        for person in self.list.people() {
            left_out.remove(&person.line);
            if !person.standing.is_core() {
                without_vote.push(person.name.as_str());
            }
        }
        let left_out = Vec::from_iter(left_out.values().map(String::as_str));
        for (key, names) in [
            ("list-left-out", left_out),
            ("list-without-vote", without_vote),
        ] {
            if !names.is_empty() {
                self.notices
                    .push(say!(req.words, key, names = req.words.list_names(&names)));
            }
        }
    }
}
