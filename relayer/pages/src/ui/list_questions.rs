//! Draws the choices about a list of people. The answers are posted with the list, so nothing is stored.

use askama::Template;

use super::list_rows::LeftOutRows;
use crate::request::RequestContext;

#[derive(Default, Template)]
#[template(path = "components/list_questions.html")]
pub(crate) struct ListQuestions {
    title: String,
    table_headings: [String; 3],
    /// Each has the column's heading as its text, and the first cells as its hint.
    pub(super) columns: Vec<Question>,
    pub(super) asked: Vec<Question>,
    pub(super) left_out: LeftOutRows,
}

impl askama::filters::HtmlSafe for ListQuestions {}

impl ListQuestions {
    pub(super) fn new(req: &RequestContext) -> Self {
        Self {
            title: req.t("columns-title"),
            table_headings: ["columns-column", "columns-samples", "columns-meaning"]
                .map(|key| req.t(key)),
            ..Self::default()
        }
    }

    /// Adds a question, and returns its answer.
    pub(super) fn ask(&mut self, question: Question) -> String {
        let answer = question.chosen.clone();
        self.asked.push(question);
        answer
    }

    pub(super) fn are_answered(&self) -> bool {
        let mut all = self.columns.iter().chain(&self.asked);
        all.all(|question| question.fault.is_empty())
    }
}

#[derive(Default, Template)]
#[template(path = "components/list_question.html")]
pub(crate) struct Question {
    pub(super) name: String,
    pub(super) text: String,
    pub(super) hint: String,
    /// Values and labels. Without any, the answer is a typed amount.
    pub(super) options: Vec<(String, String)>,
    pub(crate) chosen: String,
    /// Empty if the answer can be used.
    pub(super) fault: String,
}

impl askama::filters::HtmlSafe for Question {}

impl Question {
    /// The posted answer counts, and otherwise the `guess`, which may be empty.
    pub(crate) fn choice(
        req: &RequestContext,
        name: String,
        options: Vec<(String, String)>,
        guess: &str,
    ) -> Self {
        let is_offered = |answer: &&str| options.iter().any(|(value, _)| value == answer);
        let chosen = [req.form_value(&name), guess].into_iter().find(is_offered);
        Self {
            fault: chosen.map_or_else(|| req.t("columns-choose"), |_| String::new()),
            chosen: chosen.unwrap_or_default().to_owned(),
            name,
            options,
            ..Self::default()
        }
    }

    /// Offers the answers `{prefix}-{name}`, none of which is preselected.
    pub(super) fn among(req: &RequestContext, field: String, prefix: &str, names: &[&str]) -> Self {
        let option = |name: &&str| ((*name).to_owned(), req.words.term(prefix, name));
        Self::choice(req, field, names.iter().map(option).collect(), "")
    }

    pub(crate) fn worded(self, text: String, hint: String) -> Self {
        Self { text, hint, ..self }
    }
}
