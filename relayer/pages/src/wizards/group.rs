//! The wizard for a group of people: name, type, members and summary.
//!
//! It stores nothing. Each step's form carries the other steps' answers in hidden fields, and a request without a `step`
//! field answers every step at once.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_founding::Founding;
use folkmoot_presets::Preset;
use folkmoot_words::say;

use super::{group_fields, partner};
use crate::error::Refusal;
use crate::forms::JOINT_PRESETS;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Rules};

/// The name and the fields of each step.
const STEPS: [(&str, &[&str]); 4] = [
    ("name", &["name", "purpose"]),
    (
        "type",
        &["preset", "rule", "quorum", "period", "budget", "heir"],
    ),
    ("members", &["own-name", "members"]),
    ("summary", &[]),
];
const SUMMARY: usize = STEPS.len() - 1;
/// The most members that the summary names.
const MAX_NAMED: usize = 8;

#[derive(Template)]
#[template(path = "screens/new_group.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    form: Form<'a>,
    /// Whether the group is created later, together with a joint venture or a partnership.
    is_partner: bool,
    /// An index into [`STEPS`].
    step: usize,
    /// False on a step that the visitor hasn't tried to complete yet.
    shows_errors: bool,
    summary: Option<Summary>,
}

struct Summary {
    /// Labels and values.
    lines: [(String, String); 5],
    rules: Rules,
    addresses: Vec<String>,
}

pub(crate) async fn group(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found");
    let Some(wallet) = super::founder(&mut page).await? else {
        return page.finish();
    };
    let is_partner = req.query_param("back").starts_with("/found/");
    let sent_step = req.form_value("step").parse::<usize>().ok();
    let mut form = Form::new(req, form_id(is_partner)).prefilled();
    let group = group_fields::read(&mut form, is_partner && sent_step.is_none());
    let (step, shows_errors) = next_step(&form, sent_step);
    if shows_errors {
        page.check(&form);
    }
    let mut summary = None;
    if step == SUMMARY {
        let group = group.ok_or_else(|| Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"))?;
        if is_partner && sent_step.is_none_or(|sent| sent == SUMMARY) {
            return partner::add(req, wallet, group).await;
        }
        let founding = super::founding(req, wallet, group).await?;
        if !is_partner && super::is_confirmed(req) {
            page.attempt(create(req, &founding, &form.text("purpose")).await);
        }
        page.member_notices();
        summary = Some(Summary::of(&form, &founding, wallet));
    }
    page.screen(&Screen {
        req,
        form,
        is_partner,
        step,
        shows_errors,
        summary,
    });
    page.finish()
}

fn form_id(is_partner: bool) -> &'static str {
    if is_partner { "add-partner" } else { "plan" }
}

/// Returns the step to show, and whether it is shown because it has errors.
fn next_step(form: &Form<'_>, sent_step: Option<usize>) -> (usize, bool) {
    if form.req.form_value("button") == "back" {
        let previous = sent_step.map_or(0, |sent| sent.min(SUMMARY).saturating_sub(1));
        return (previous, false);
    }
    if !form.is_sent() {
        return (0, false);
    }
    let next = sent_step.map_or(SUMMARY, |sent| sent.saturating_add(1).min(SUMMARY));
    let has_errors = |fields: &[&str]| fields.iter().any(|name| !form.error_of(name).is_empty());
    let mut completed = STEPS.iter().take(next);
    match completed.position(|(_, fields)| has_errors(fields)) {
        Some(step) => (step, true),
        None => (next, false),
    }
}

async fn create(req: &RequestContext, founding: &Founding, purpose: &str) -> Reply {
    super::found(req, &[founding]).await?;
    let next = paths::below(&super::address(founding)?, "invitations");
    let query = [("founded", "yes"), ("purpose", purpose)];
    let query: Vec<_> = query.into_iter().filter(|(_, it)| !it.is_empty()).collect();
    Ok(Answer::redirect(paths::with(&next, &query)))
}

impl Summary {
    fn of(form: &Form<'_>, founding: &Founding, wallet: &str) -> Self {
        let (words, group) = (&form.req.words, &founding.group);
        let name = [
            words.foreign(&group.name),
            words.foreign(&form.text("purpose")),
        ];
        let named = group.seats.iter().take(MAX_NAMED);
        let named: Vec<_> = named.map(|seat| words.foreign(&seat.name)).collect();
        let others = group.seats.len() - named.len();
        let mut members = say!(
            words,
            "wizard-named",
            names = named.join(", "),
            others = others
        );
        if !(group.seats.iter()).any(|seat| seat.holder.keys().contains(&wallet)) {
            members = format!("{members}\n{}", say!(words, "wizard-without-you"));
        }
        let everyday = group
            .charter
            .procedures
            .last()
            .and_then(|last| last.round());
        let voting = everyday.map(|round| {
            let (rule, time) = (words.rule(&round.rule), words.time(round.period));
            say!(words, "wizard-voting", rule = rule, time = time)
        });
        let heir = match super::named_heir(founding) {
            Some(heir) => {
                let group = form.req.model.group(heir);
                let heir = group.map_or_else(|| heir.to_owned(), |one| words.quoted(one.name()));
                say!(words, "wizard-heir", heir = heir)
            }
            None => say!(words, "no-heir"),
        };
        let lines = [
            ("field-name", name.join("\n").trim_end().to_owned()),
            ("field-preset", words.term("preset", form.raw("preset"))),
            ("field-members", members),
            ("wizard-everyday", voting.unwrap_or_default()),
            ("wizard-closing", heir),
        ];
        Self {
            lines: lines.map(|(key, value)| (say!(words, key), value)),
            rules: Rules(words.explain(&group.charter, None)),
            addresses: founding.in_words(words),
        }
    }
}

impl Screen<'_> {
    /// Returns what was typed into a field. A pasted list may begin with an empty cell, so nothing is trimmed.
    fn value(&self, name: &str) -> &str {
        match self.form.is_sent() {
            true => self.req.form_value(name),
            false => self.form.raw(name),
        }
    }

    fn error(&self, name: &str) -> &str {
        match self.shows_errors {
            true => self.form.error_of(name),
            false => "",
        }
    }

    /// Returns the answers to the other steps.
    fn hidden_fields(&self) -> Vec<(&'static str, &str)> {
        let others = STEPS.iter().enumerate();
        let others = others.filter(|(step, _)| *step != self.step);
        let names = others.flat_map(|(_, (_, fields))| fields.iter().copied());
        let fields = names.map(|name| (name, self.value(name)));
        let id = ("form", form_id(self.is_partner));
        fields
            .filter(|(_, value)| !value.is_empty())
            .chain([id])
            .collect()
    }

    fn has_adjustments(&self) -> bool {
        let names = ["rule", "quorum", "period", "budget", "heir"];
        names.iter().any(|name| !self.value(name).is_empty())
    }

    fn progress(&self) -> String {
        let (step, steps) = (self.step + 1, STEPS.len());
        say!(
            self.req.words,
            "wizard-progress",
            step = step,
            steps = steps
        )
    }

    fn optional(&self, key: &str) -> String {
        say!(self.req.words, "optional", label = self.req.t(key))
    }

    fn presets(&self) -> Vec<&'static str> {
        let names = Preset::all().filter_map(|preset| match preset {
            Preset::Made(blueprint) => Some(blueprint.name),
            Preset::Plain(_) => None,
        });
        names.filter(|name| !JOINT_PRESETS.contains(name)).collect()
    }

    /// Returns the value and label of each voting rule.
    fn rules(&self) -> Vec<(&'static str, String)> {
        let names = folkmoot_rules::Preset::ALL.map(folkmoot_rules::Preset::as_str);
        names
            .map(|name| (name, self.req.words.term("rule", name)))
            .into()
    }
}
