//! The wizard for a group of people: name, type, members and summary.
//!
//! It stores nothing. Each step's form carries the other steps' answers in hidden fields, and a request without a `step`
//! field answers every step at once.

use std::collections::BTreeSet;

use askama::Template;
use axum::http::StatusCode;
use folkmoot_founding::FOUNDING_WAIT;
use folkmoot_founding::Founding;
use folkmoot_presets::Preset;
use folkmoot_services::founding::{NewGroup, Permission};
use folkmoot_words::{Words, say};

use super::group_fields::ElectionBallots;
use super::redirect::redirect;
use super::{creation, founder_link, group_fields, partner};
use crate::error::Refusal;
use crate::register::Privacy;
use crate::request::{Reply, RequestContext};
use crate::rules::charter::JOINT_PRESETS;
use crate::rules::joint_rule::JointRule;
use crate::ui::{AnsweredList, Form, LIST_ANSWER, ListQuestions, Page, Rules};

/// The name and the fields of each step.
const STEPS: [(&str, &[&str]); 4] = [
    ("name", &["name", "purpose"]),
    (
        "type",
        &[
            "preset",
            "rule",
            "quorum",
            "period",
            "budget",
            "heir",
            "currency",
            "joint-rule",
            "election-ballots",
        ],
    ),
    ("members", &["own-name", "own-email", "members", "privacy"]),
    ("summary", &[]),
];
const MEMBERS: usize = 2;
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
    warning: Option<String>,
    /// Labels and values.
    lines: Vec<(String, String)>,
    election_rules: Option<String>,
    rules: Rules,
    addresses: Vec<String>,
}

pub(crate) async fn group(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found");
    let Some(permission) = founder_link::admit(&mut page).await? else {
        return page.finish();
    };
    let wallet = req.services().wallet()?;
    let is_partner = matches!(permission, Permission::Standing)
        && req.query_param("back").starts_with("/found/");
    let sent_step = req.form_value("step").parse::<usize>().ok();
    let mut form = Form::new(req, form_id(is_partner)).prefilled();
    let group = group_fields::read(&mut form, is_partner, is_partner && sent_step.is_none());
    let (step, shows_errors) = next_step(&form, sent_step);
    if shows_errors {
        page.check(&form);
    }
    let mut summary = None;
    if step == SUMMARY {
        let group = group.ok_or_else(|| Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"))?;
        let mut shown = Summary::of(&form, &group, wallet);
        let sponsor = creation::sponsor(req).await?;
        // With this browser's CSRF token as the seed, sending the form twice creates one group.
        let sealed = group.seal(req.services(), sponsor, &req.csrf)?;
        if is_partner && sent_step.is_none_or(|sent| sent == SUMMARY) {
            return partner::add(req, &sealed.planned).await;
        }
        if !is_partner && super::is_confirmed(req) {
            let created = creation::create(req, &sealed, &permission).await;
            let invites = sealed.invitations().is_some();
            page.attempt(created.map(|created| redirect(req, &created, invites)));
        }
        page.member_notices();
        shown.add_plan(req, &sealed.planned.founding);
        summary = Some(shown);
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

fn invited(words: &Words, new: &NewGroup) -> String {
    let names = named(words, new.invitees.iter().map(|one| &one.name));
    let wait = say!(words, "wizard-waits", time = words.time(FOUNDING_WAIT));
    format!("{names}\n{wait}")
}

fn bylaws(words: &Words, new: &NewGroup) -> Option<String> {
    let bylaws = new.bylaws.as_ref()?;
    let mut lines = words.bylaws(bylaws);
    if bylaws.secret_elections {
        lines.push(say!(words, "wizard-secret-elections"));
    }
    Some(lines.join(" "))
}

/// Warns if a member is also invited. A founder often pastes a spreadsheet that has their own row.
fn duplicate_warning(words: &Words, new: &NewGroup) -> Option<String> {
    let seats = new.group.seats.iter();
    let members: BTreeSet<_> = seats.map(|seat| seat.name.to_lowercase()).collect();
    let mut names = new.invitees.iter().map(|one| &one.name);
    let name = names.find(|name| members.contains(&name.to_lowercase()))?;
    Some(say!(
        words,
        "wizard-invites-member",
        name = words.foreign(name)
    ))
}

impl Summary {
    fn of(form: &Form<'_>, new: &NewGroup, wallet: &str) -> Self {
        let (
            words,
            NewGroup {
                group,
                invitees,
                profile,
                ..
            },
        ) = (&form.req.words, new);
        let name = [words.foreign(&group.name), words.foreign(&profile.purpose)];
        let mut members = named(words, group.seats.iter().map(|seat| &seat.name));
        if !group.seats.iter().any(|seat| seat.brings(wallet)) {
            members = format!("{members}\n{}", say!(words, "wizard-without-you"));
        }
        let invited = (!invitees.is_empty()).then(|| invited(words, new));
        let everyday = group
            .charter
            .procedures
            .last()
            .and_then(|last| last.round());
        let voting = everyday.map(|round| {
            let (rule, time) = (words.rule(&round.rule), words.time(round.period));
            say!(words, "wizard-voting", rule = rule, time = time)
        });
        let lines = [
            ("field-name", Some(name.join("\n").trim_end().to_owned())),
            (
                "field-preset",
                Some(words.term("preset", form.raw("preset"))),
            ),
            ("field-members", Some(members)),
            ("field-own-email", new.founder_email.clone()),
            ("wizard-invited", invited),
            (
                "field-privacy",
                Some(words.term("privacy", profile.privacy.as_str())),
            ),
            (
                "books-currency",
                Some(profile.currency.clone()).filter(|code| !code.is_empty()),
            ),
            ("wizard-everyday", voting),
            (
                "upstream",
                Some(words.rule(&group.charter.upstream.round.rule)),
            ),
        ];
        let lines = lines
            .into_iter()
            .filter_map(|(key, value)| Some((say!(words, key), value?)));
        Self {
            warning: duplicate_warning(words, new),
            lines: lines.collect(),
            election_rules: bylaws(words, new),
            rules: Rules::new(words, &group.charter),
            addresses: Vec::new(),
        }
    }

    fn add_plan(&mut self, req: &RequestContext, founding: &Founding) {
        let words = &req.words;
        let heir = match super::named_heir(founding) {
            Some(heir) => {
                let group = req.model.group(heir);
                let heir = group.map_or_else(|| heir.to_owned(), |one| words.quoted(one.name()));
                say!(words, "wizard-heir", heir = heir)
            }
            None => say!(words, "no-heir"),
        };
        self.lines.push((req.t("wizard-closing"), heir));
        self.addresses = founding.in_words(words);
    }
}

/// Lists the first few names, and counts the others.
fn named<'a>(words: &Words, names: impl ExactSizeIterator<Item = &'a String>) -> String {
    let others = names.len().saturating_sub(MAX_NAMED);
    let names: Vec<_> = names
        .take(MAX_NAMED)
        .map(|name| words.foreign(name))
        .collect();
    say!(
        words,
        "wizard-named",
        names = names.join(", "),
        others = others
    )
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
    fn hidden_fields(&self) -> Vec<(&str, &str)> {
        let others = STEPS.iter().enumerate();
        let others = others.filter(|(step, _)| *step != self.step);
        let names = others.flat_map(|(_, (_, fields))| fields.iter().copied());
        let fields = names.map(|name| (name, self.value(name)));
        let id = ("form", form_id(self.is_partner));
        let mut all: Vec<(&str, &str)> = fields.chain([id]).collect();
        for (name, value) in &self.req.posted {
            if name.starts_with(LIST_ANSWER) && self.step != MEMBERS {
                all.push((name.as_str(), value.as_str()));
            }
        }
        all.retain(|(_, value)| !value.is_empty());
        all
    }

    fn list_questions(&self) -> ListQuestions {
        AnsweredList::new(self.req, self.value("members")).questions
    }

    fn currencies(&self) -> Vec<(&'static str, String)> {
        group_fields::currencies(&self.req.words)
    }

    /// Whether an option is chosen. Private is the default, and so are books on a site whose own coins have no value.
    fn is_chosen(&self, name: &str, option: &str) -> bool {
        let default = match name {
            // The other partners have to read a partner's pages, and its founder needn't be a member.
            "privacy" if self.is_partner => Privacy::Names.as_str(),
            "privacy" => Privacy::Members.as_str(),
            "election-ballots" => ElectionBallots::Open.as_str(),
            "joint-rule" => JointRule::Ordinary.as_str(),
            _ if self.req.site.host.get().is_some() && !self.req.posted.contains_key("preset") => {
                "EUR"
            }
            _ => "",
        };
        Some(self.value(name))
            .filter(|value| !value.is_empty())
            .unwrap_or(default)
            == option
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
