//! The editor for the table of rules, both in the founding wizard and as the form for a proposal.
//!
//! It stores nothing. Every form carries the edits so far in a hidden field, and each request applies them again.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::charter::UPSTREAM;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::rules::{self, Edit, RuleId, Rulebook};
use folkmoot_words::{Words, say};

use super::forms::draft::Draft;
use super::part::{OPEN, Part};
use super::part_form::PartForm;
use super::table::{Controls, RulesTable};
use crate::describe::diff::Changes;
use crate::describe::titles;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext, Values, value};
use crate::ui::{Form, Page};

/// The hidden field with the edits, as JSON.
pub(crate) const FIELD: &str = "rules";
/// The hidden field that lists the wizard's own fields, which the editor passes on unchanged.
const WIZARD_FIELDS: &str = "rules-wizard-fields";
/// The hidden field with the version of the rules that the member last saw.
const VERSION: &str = "rules-version";
/// The value of [`OPEN`] that drops all edits.
const DISCARD: &str = "discard";
/// More than a group's procedures, special rules and roles together need.
const MAX_EDITS: usize = 150;

/// A group that is being founded.
pub(crate) struct Founding {
    /// The rules of the chosen type of group.
    pub(crate) base: Rulebook,
    pub(crate) denom: String,
    pub(crate) members: u32,
}

#[derive(Template)]
#[template(path = "screens/rules_editor.html")]
struct TableScreen<'a> {
    req: &'a RequestContext,
    intro: Vec<String>,
    hidden: Values,
    table: RulesTable,
    changes: Option<Changes>,
    /// `None` at founding.
    proposal: Option<Form<'a>>,
}

#[derive(Template)]
#[template(path = "screens/rules_part.html")]
struct PartScreen<'a> {
    req: &'a RequestContext,
    hidden: Values,
    part: PartForm<'a>,
}

struct Editor<'a> {
    req: &'a RequestContext,
    base: Rulebook,
    edits: Vec<Edit>,
    draft: Draft<'a>,
    /// The form that is shown instead of the table.
    open: Option<PartForm<'a>>,
    refusal: Option<Refusal>,
}

/// Whether the wizard must show the editor instead of one of its steps.
pub(crate) fn is_open(req: &RequestContext) -> bool {
    !req.form_value(OPEN).is_empty()
}

/// Whether the editor answers at the address of one part's form.
pub(crate) fn replaces_form(req: &RequestContext) -> bool {
    Part::at_address(req).is_some()
}

/// Returns a new group's rules with the founder's edits, unchecked.
pub(crate) fn edited(req: &RequestContext, base: &Rulebook) -> Rulebook {
    base.edited_at_founding(&sent_edits(req)).0
}

pub(crate) fn at_founding(mut page: Page<'_>, founding: Founding) -> Reply {
    let req = page.req;
    let draft = Draft {
        rules: founding.base,
        denom: founding.denom,
        members: founding.members,
        group: None,
    };
    Editor::new(req, draft).show(&mut page, None, vec![req.t("rules-edit-founding")]);
    page.finish()
}

/// Adds the edits to a proposal's form. Returns their actions, if they can be proposed.
pub(crate) fn actions(form: &mut Form<'_>, group: &Group) -> Option<Vec<Action>> {
    let req = form.req;
    let editor = Editor::new(req, Draft::of(req, group));
    for (name, value) in editor.hidden_fields() {
        form.hidden_field(&name, value);
    }
    let actions = rules::actions(req.services(), group, &editor.draft.rules).ok()?;
    (!actions.is_empty() && !editor.is_outdated()).then_some(actions)
}

/// Returns the proposal's title, which names the matter if only one rule changes.
pub(crate) fn title(req: &RequestContext, group: &Group) -> String {
    // The contract refuses the characters that isolate right-to-left text.
    let words = Words {
        isolates: false,
        ..req.words.clone()
    };
    let Editor {
        base, edits, draft, ..
    } = Editor::new(req, Draft::of(req, group));
    let before = rules::rows(&words, &base, draft.members);
    let mut changed = rules::rows(&words, &draft.rules, draft.members);
    changed.retain(|row| !before.contains(row));
    let specific =
        match (edits.as_slice(), changed.as_slice()) {
            (
                [
                    Edit::Vote { .. }
                    | Edit::Procedure(_)
                    | Edit::JointVote(_)
                    | Edit::SpecialRule(_)
                    | Edit::AnyTwo(_)
                    | Edit::Handover(_),
                ],
                [row],
            ) => Some(say!(words, "rule-title", topic = row.matter)),
            ([Edit::Role { role, .. }], _) if base.charter.role(&role.name).is_some() => Some(
                say!(words, "titled-role", role = words.preset_text(&role.name)),
            ),
            ([Edit::Role { role, .. }], _) => Some(titles::write(
                req,
                "role",
                &words.preset_text(&role.name),
                &[],
            )),
            ([Edit::Bylaws(_)], _) if base.bylaws.is_some() => Some(say!(words, "bylaws-change")),
            ([Edit::Bylaws(_)], _) => Some(say!(words, "bylaws-adopt")),
            _ => None,
        };
    specific
        .filter(|title| title.len() <= MAX_TITLE)
        .unwrap_or_else(|| req.t("rules-edit"))
}

/// Shows the editor of an existing group. `proposal` is the form that was passed to [`actions`].
pub(crate) fn show<'a>(
    page: &mut Page<'a>,
    group: &'a Group,
    proposal: Form<'a>,
    intro: Vec<String>,
) {
    page.check(&proposal);
    Editor::new(page.req, Draft::of(page.req, group)).show(page, Some(proposal), intro);
}

/// Returns the posted values, or those that were kept while the member signed in.
fn sent(req: &RequestContext) -> &Values {
    if req.posted.is_empty() {
        &req.unsent
    } else {
        &req.posted
    }
}

fn sent_edits(req: &RequestContext) -> Vec<Edit> {
    if req.form_value(OPEN) == DISCARD {
        return Vec::new();
    }
    let mut edits: Vec<Edit> =
        serde_json::from_slice(value(sent(req), FIELD).as_bytes()).unwrap_or_default();
    edits.truncate(MAX_EDITS);
    // A founder can go back and choose another currency. The limits then keep the numbers that were typed.
    let currency = req.form_value("currency");
    if !currency.is_empty() {
        let denom = folkmoot_api::books::denom(currency);
        for coin in edits.iter_mut().flat_map(Edit::amounts_mut) {
            let typed = req.words.amount(coin.amount, &coin.denom);
            if let Some(converted) = req.words.read_coin(&typed, &denom) {
                *coin = converted;
            }
        }
    }
    edits
}

fn requested_part(req: &RequestContext) -> Option<Part> {
    if !sent(req).is_empty() {
        return Part::parse(value(sent(req), OPEN));
    }
    match req.query_param("procedure") {
        "" => Part::parse(req.query_param(OPEN)).or_else(|| Part::at_address(req)),
        UPSTREAM => Some(Part::Rule(RuleId::JointVote)),
        name => Some(Part::Rule(RuleId::Procedure(name.to_owned()))),
    }
}

fn wizard_fields(req: &RequestContext) -> Values {
    let mut fields = req.posted.clone();
    match serde_json::from_slice::<Vec<String>>(req.form_value(WIZARD_FIELDS).as_bytes()) {
        Ok(names) => fields.retain(|name, _| names.contains(name)),
        Err(_) => {
            fields.retain(|name, _| ![OPEN, FIELD, "csrf", "button"].contains(&name.as_str()))
        }
    }
    let names = serde_json::json!(fields.keys().collect::<Vec<_>>()).to_string();
    fields.insert(WIZARD_FIELDS.to_owned(), names);
    fields
}

impl<'a> Editor<'a> {
    /// Applies the earlier edits to the draft, and then the form that this request has sent.
    fn new(req: &'a RequestContext, mut draft: Draft<'a>) -> Self {
        let base = draft.rules.clone();
        let edits = sent_edits(req);
        draft.rules = draft.apply(&base, &edits).0;
        let mut editor = Self {
            req,
            base,
            edits,
            draft,
            open: None,
            refusal: None,
        };
        editor.open = requested_part(req).and_then(|part| editor.form_for(&part));
        match editor.open.as_mut().map(|open| open.edits.take()) {
            Some(Some(new)) => editor.save(new),
            Some(None) => {}
            None => editor.refusal = editor.check(&editor.draft.rules).err(),
        }
        editor
    }

    fn form_for(&self, part: &Part) -> Option<PartForm<'a>> {
        let mut form = Form::new(self.req, "save-rule");
        if self.draft.group.is_none() {
            form = form.nested();
        } else if self.req.posted.is_empty() {
            form = form.prefilled();
            if self.req.segment("kind") == "meeting-rules" {
                form.preset("rule-closing", "meeting");
            }
        }
        for (name, value) in self.hidden_fields() {
            form.hidden_field(&name, value);
        }
        form.hidden_field(OPEN, part);
        PartForm::read(form, &self.draft, part)
    }

    fn save(&mut self, new: Vec<Edit>) {
        let mut edits = [self.edits.clone(), new].concat();
        let (next, _) = self.draft.apply(&self.base, &edits);
        self.refusal = self.check(&next).err();
        // Rules that were invalid already may need several edits to repair.
        if self.refusal.is_some() && self.check(&self.draft.rules).is_ok() {
            return;
        }
        // Dropping the edits that make no difference keeps the hidden field small.
        for place in (0..edits.len()).rev() {
            let edit = edits.remove(place);
            if self.draft.apply(&self.base, &edits) != (next.clone(), Vec::new()) {
                edits.insert(place, edit);
            }
        }
        self.edits = edits;
        self.draft.rules = next;
        self.open = None;
    }

    fn check(&self, next: &Rulebook) -> Result<(), Refusal> {
        let checked = match self.draft.group {
            Some(group) => rules::actions(self.req.services(), group, next).map(drop),
            None => next.validate(),
        };
        Ok(checked?)
    }

    fn version(&self) -> Option<String> {
        Some(self.draft.group?.state.about.charter.version.to_string())
    }

    /// Whether another decision has changed the rules since the member's last screen.
    fn is_outdated(&self) -> bool {
        let seen = value(sent(self.req), VERSION);
        !seen.is_empty() && self.version().is_some_and(|version| version != seen)
    }

    fn hidden_fields(&self) -> Values {
        let mut fields = match self.version() {
            Some(version) => Values::from([(VERSION.to_owned(), version)]),
            None => wizard_fields(self.req),
        };
        fields.insert(FIELD.to_owned(), serde_json::json!(self.edits).to_string());
        fields
    }

    fn show(self, page: &mut Page<'a>, proposal: Option<Form<'a>>, intro: Vec<String>) {
        let req = self.req;
        let words = &req.words;
        let hidden = self.hidden_fields();
        if let Some(refusal) = &self.refusal {
            page.refusal(refusal);
        }
        if self.is_outdated() {
            page.warning(req.t("rules-changed-meanwhile"));
        }
        if let Some(part) = self.open {
            page.check(&part.form);
            page.title.clone_from(&part.title);
            page.screen(&PartScreen { req, hidden, part });
            return;
        }
        let next = &self.draft.rules;
        for name in self.base.edited(&self.edits).1 {
            page.warning(say!(
                words,
                "rules-edit-skipped",
                name = words.quoted_name(&name)
            ));
        }
        for warning in rules::warnings(words, next, self.draft.voter_count()) {
            page.warning(warning);
        }
        if next.leaves_election_quorum_behind(&self.base) {
            page.warning(req.t("rules-warn-election-quorum"));
        }
        page.title = req.t("rules-edit");
        page.screen(&TableScreen {
            req,
            intro,
            hidden,
            table: RulesTable::in_full(req, &self.draft, Controls::Buttons),
            changes: (*next != self.base).then(|| Changes::of_rulebook(words, &self.base, next)),
            proposal,
        });
    }
}
