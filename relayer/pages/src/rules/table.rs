//! The table of who decides what, followed by the roles and the rules for meetings and elections.

use askama::Template;
use folkmoot_api::charter::{Delegating, Role};
use folkmoot_services::rules::{RuleRow, Rulebook, rows};
use folkmoot_words::{Words, say};

use super::forms::draft::Draft;
use super::part::{OPEN, Part};
use crate::paths;
use crate::request::RequestContext;

/// How a reader opens the form for a part.
#[derive(Clone, Copy)]
pub(super) enum Controls<'a> {
    None,
    /// Links that start the editor of the group with this address.
    Links(&'a str),
    /// Buttons that carry the editor's earlier changes along.
    Buttons,
}

#[derive(Template)]
#[template(path = "components/rules_table.html")]
pub(crate) struct RulesTable {
    words: Words,
    rows: Vec<(RuleRow, Option<Opener>)>,
    /// Says which members a quorum counts.
    quorum_note: Option<String>,
    additions: Vec<Opener>,
    settings: Vec<Setting>,
}

struct Setting {
    heading: String,
    text: String,
    opener: Option<Opener>,
}

#[derive(Template)]
#[template(path = "components/rules_opener.html")]
struct Opener {
    label: String,
    /// Tells a screen reader's user what "Change" refers to.
    subject: Option<String>,
    part: String,
    /// `None` for a button.
    href: Option<String>,
}

impl askama::filters::HtmlSafe for RulesTable {}
impl askama::filters::HtmlSafe for Opener {}

impl RulesTable {
    /// Builds only the table, for reading. `members` counts the voters, including those who have yet to sign in.
    pub(crate) fn new(req: &RequestContext, rules: &Rulebook, members: u32) -> Self {
        let rows = rows(&req.words, rules, members).into_iter();
        Self {
            words: req.words.clone(),
            rows: rows.map(|row| (row, None)).collect(),
            quorum_note: Some(req.t("people-quorum-ahead")),
            additions: Vec::new(),
            settings: Vec::new(),
        }
    }

    pub(super) fn in_full(req: &RequestContext, draft: &Draft<'_>, controls: Controls<'_>) -> Self {
        let words = &req.words;
        let rules = &draft.rules;
        let change = |part: Part, subject: &str| {
            controls.opener(&part, req.t("rules-change"), Some(subject.to_owned()))
        };
        let mut table = Self::new(req, rules, draft.members);
        if let Some(group) = draft.group {
            table.quorum_note = req.quorum_note(group);
        }
        for (row, opener) in &mut table.rows {
            *opener = change(Part::Rule(row.id.clone()), &row.matter);
        }
        for part in [Part::NewRule, Part::NewPower, Part::NewRole] {
            let label = words.term("rules-part", &part.to_string());
            table.additions.extend(controls.opener(&part, label, None));
        }
        let mut settings = Vec::new();
        for role in &rules.charter.roles {
            let heading = words.capitalised(&words.preset_label(&role.name));
            settings.push((
                Part::Role(role.name.clone()),
                heading,
                role_summary(words, rules, role),
            ));
        }
        settings.push((
            Part::Meetings,
            req.t("rules-part-meetings"),
            meetings_summary(words, rules),
        ));
        if rules.bylaws.is_some() || (draft.group.is_some() && draft.has_only_people()) {
            settings.push((
                Part::Elections,
                req.t("rules-part-elections"),
                elections_summary(words, rules),
            ));
        }
        for (part, heading, sentences) in settings {
            let opener = change(part, &heading);
            table.settings.push(Setting {
                heading,
                text: sentences.join(" "),
                opener,
            });
        }
        table
    }

    fn t(&self, key: &str) -> String {
        say!(self.words, key)
    }
}

impl Controls<'_> {
    fn opener(self, part: &Part, label: String, subject: Option<String>) -> Option<Opener> {
        let part = part.to_string();
        let href = match self {
            Self::None => return None,
            Self::Links(group) => Some(paths::propose(group, "rule", &[(OPEN, &part)])),
            Self::Buttons => None,
        };
        Some(Opener {
            label,
            subject,
            part,
            href,
        })
    }
}

fn role_summary(words: &Words, rules: &Rulebook, role: &Role) -> Vec<String> {
    let filling = words.term("rule-filling", role.filling.as_str());
    let mut sentences = vec![say!(
        words,
        "rules-role-places",
        count = role.places,
        filling = filling
    )];
    if let Some(term) = role.term {
        let key = if rules.special.holds_over(&role.name) {
            "rules-role-stays"
        } else {
            "rules-role-term"
        };
        sentences.push(say!(words, key, time = words.time(term)));
    }
    if let Some(allowance) = &role.allowance {
        sentences.push(say!(
            words,
            "rules-role-allowance",
            amount = words.money(&allowance.amount),
            time = words.time(allowance.period)
        ));
    }
    sentences
}

fn meetings_summary(words: &Words, rules: &Rulebook) -> Vec<String> {
    let mut sentences = words.calling(rules.special.calling.as_ref());
    if let Some(closing) = rules.meetings {
        sentences.push(say!(
            words,
            "rules-closes-with-meeting",
            time = words.time(closing.notice)
        ));
    }
    sentences
}

fn elections_summary(words: &Words, rules: &Rulebook) -> Vec<String> {
    let mut sentences = Vec::new();
    if rules.elects_in_room() {
        sentences.push(say!(words, "rules-elects-in-room"));
    }
    // The table's rows name the other decisions that wait for the notice period.
    sentences.push(match &rules.bylaws {
        Some(bylaws) => say!(
            words,
            "bylaws-notice",
            time = words.time(bylaws.notice),
            kinds = say!(words, "bylaws-elections")
        ),
        None => say!(words, "bylaws-none"),
    });
    if rules.charter.delegation == Delegating::Nowhere {
        sentences.push(say!(words, "set-no-delegation"));
    }
    sentences
}
