//! Draws one step of the wizard for a group of people.

use askama::Template;
use folkmoot_presets::Preset;
use folkmoot_services::books::accounts::Frequency;
use folkmoot_services::founding::DEFAULT_PRIVACY;
use folkmoot_services::register::members::ListKind;
use folkmoot_services::rules::JointRule;
use folkmoot_words::say;

use super::draft;
use super::group_fields::{self, ElectionBallots, UNCHOSEN_CURRENCY};
use super::review::Review;
use super::stage::{Mode, Stage};
use super::summary::Summary;
use crate::books::opening::usual_first_day;
use crate::register::Privacy;
use crate::request::RequestContext;
use crate::rules::table::RulesTable;
use crate::ui::{Form, ListQuestions};

/// The fields that change a preset where the table of rules isn't offered.
const ADJUSTMENTS: [&str; 4] = ["rule", "quorum", "period", "budget"];

#[derive(Template)]
#[template(path = "screens/new_group.html")]
pub(super) struct Screen<'a> {
    pub(super) req: &'a RequestContext,
    pub(super) form: Form<'a>,
    pub(super) mode: Mode,
    pub(super) stage: Stage,
    /// False on a step that the visitor hasn't tried to complete yet.
    pub(super) shows_errors: bool,
    pub(super) review: Option<Review<'a>>,
    pub(super) rules: Option<RulesTable>,
    pub(super) summary: Option<Summary>,
}

impl Screen<'_> {
    /// Returns what was typed into a field. A pasted list may begin with an empty cell, so nothing is trimmed.
    fn value(&self, name: &str) -> &str {
        if self.form.is_sent() {
            self.req.form_value(name)
        } else {
            self.form.raw(name)
        }
    }

    fn error(&self, name: &str) -> &str {
        if self.shows_errors {
            self.form.error_of(name)
        } else {
            ""
        }
    }

    /// Returns the answers to the other steps.
    fn hidden_fields(&self) -> Vec<(&str, &str)> {
        let mut all = vec![("form", self.mode.form_id())];
        for (name, value) in self.form.values() {
            if !value.is_empty() && self.stage.carries(name, self.review.is_some()) {
                all.push((name.as_str(), value.as_str()));
            }
        }
        all
    }

    fn list_questions(&self) -> ListQuestions {
        ListQuestions::posted(self.req)
    }

    fn currencies(&self) -> Vec<(&'static str, String)> {
        group_fields::currencies(&self.req.words)
    }

    /// Whether an option is chosen. Private is the default.
    fn is_chosen(&self, name: &str, option: &str) -> bool {
        let default = match name {
            "privacy" => DEFAULT_PRIVACY.as_str(),
            "list-kind" => ListKind::Members.as_str(),
            "election-ballots" => ElectionBallots::Open.as_str(),
            "dues-every" => Frequency::Year.as_str(),
            "joint-rule" => JointRule::default().as_str(),
            "currency" if self.must_choose_currency() => UNCHOSEN_CURRENCY,
            _ => "",
        };
        Some(self.value(name))
            .filter(|value| !value.is_empty())
            .unwrap_or(default)
            == option
    }

    /// A site's own coins have no value, so going without books is no default there.
    fn must_choose_currency(&self) -> bool {
        self.req.site.host.is_some() && !self.form.is_in_use()
    }

    fn has_adjustments(&self) -> bool {
        ADJUSTMENTS.iter().any(|name| !self.value(name).is_empty())
    }

    /// Whether a folded option differs from its default.
    fn has_options(&self) -> bool {
        self.has_adjustments()
            || !self.value("heir").is_empty()
            || !self.value("rotation").is_empty()
            || !self.is_chosen("joint-rule", JointRule::default().as_str())
            || !self.is_chosen("election-ballots", ElectionBallots::Open.as_str())
    }

    fn asks_money(&self) -> bool {
        self.mode.is_complete()
            && (self.stage == Stage::Group || !self.value("currency").is_empty())
    }

    /// Returns the names of the steps, which are part of their messages' keys.
    fn steps(&self) -> [&'static str; 3] {
        Stage::ALL.map(|stage| match stage {
            Stage::Money if !self.asks_money() => "summary",
            _ => stage.as_str(),
        })
    }

    fn title(&self) -> String {
        self.req
            .words
            .term("wizard-title", self.steps()[self.stage.number() - 1])
    }

    fn progress(&self) -> String {
        say!(
            self.req.words,
            "wizard-progress",
            step = self.stage.number(),
            steps = Stage::ALL.len()
        )
    }

    fn list_hint(&self) -> &'static str {
        if self.mode.is_partner {
            "wizard-hint-members"
        } else if draft::is_federation(&self.form) {
            "federation-wizard-people"
        } else {
            "wizard-hint-list"
        }
    }

    fn dues_hint(&self) -> &'static str {
        if draft::is_federation(&self.form) {
            "federation-wizard-dues"
        } else {
            ""
        }
    }

    fn in_currency(&self, key: &str) -> String {
        format!("{}, {}", self.req.t(key), self.value("currency"))
    }

    fn first_dues(&self) -> String {
        match self.value("dues-from") {
            "" => usual_first_day(self.req).to_string(),
            typed => typed.to_owned(),
        }
    }

    fn optional(&self, key: &str) -> String {
        say!(self.req.words, "optional", label = self.req.t(key))
    }

    fn presets(&self) -> Vec<&'static str> {
        let names = group_fields::types(self.mode)
            .into_iter()
            .filter_map(|preset| match preset {
                Preset::Made(blueprint) => Some(blueprint.name),
                Preset::Plain(_) => None,
            });
        names.collect()
    }

    /// Returns the value and label of each voting rule.
    fn voting_rules(&self) -> Vec<(&'static str, String)> {
        let names = folkmoot_rules::Preset::ALL.map(folkmoot_rules::Preset::as_str);
        names
            .map(|name| (name, self.req.words.term("rule", name)))
            .into()
    }
}
