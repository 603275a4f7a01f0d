//! Builds a complete group from the wizard's answers: its rules, its officers and the drafts of its books.

use folkmoot_api::books;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::limits::{MAX_PLACES, MAX_TERM_SECONDS};
use folkmoot_presets::{DUES_FEDERATION, officers};
use folkmoot_rules::Seconds;
use folkmoot_services::books::opening::OpeningMoney;
use folkmoot_services::founding::{FounderChoices, NewGroup, Setup};
use folkmoot_services::register::members::ListKind;
use folkmoot_services::rules::Rulebook;

use super::coop_rows::CoopRows;
use super::group_fields::{self, ElectionBallots};
use super::officer_rows::{OfficerRows, TERM_SLACK};
use super::people::{FoundingMember, FoundingMembers};
use super::stage::Mode;
use crate::books::opening::money_fields;
use crate::request::RequestContext;
use crate::rules::editor;
use crate::ui::{Control, Form};

const YEAR: Seconds = Seconds::days(365);

/// The group as far as the answers describe it. It is valid only if the form has no errors.
pub(super) struct Draft {
    pub(super) group: NewGroup,
    pub(super) complete: Option<Complete>,
}

/// The parts that only a [complete](Mode::is_complete) group has.
pub(super) struct Complete {
    pub(super) members: FoundingMembers,
    pub(super) officers: OfficerRows,
    pub(super) officer_errors: String,
    /// Empty unless the group is a federation.
    pub(super) coops: CoopRows,
    /// The rules before the founder's edits.
    pub(super) base: Rulebook,
    pub(super) rules: Rulebook,
    /// `None` if the group keeps no books.
    pub(super) denom: Option<String>,
    money: OpeningMoney,
    pub(super) federation_voters: Option<u32>,
    list_kind: Option<ListKind>,
}

pub(super) fn is_federation(form: &Form<'_>) -> bool {
    form.raw("preset") == DUES_FEDERATION.name()
}

impl Draft {
    pub(super) fn read(form: &mut Form<'_>, mode: Mode) -> Option<Self> {
        let req = form.req;
        let (mut group, mut members) = group_fields::read(form, mode)?;
        choices(form).add_offices(&mut group.group.charter);
        if !mode.is_complete() {
            return Some(Self {
                group,
                complete: None,
            });
        }
        let currency = &group.profile.currency;
        let denom = (!currency.is_empty()).then(|| books::denom(currency));
        let known = editor::edited(req, &base_rules(form, &group.group.charter));
        let officers = OfficerRows::read(req, &members.all, &known.charter);
        fit_roles(req, &mut group.group.charter, &officers);
        let mut base = base_rules(form, &group.group.charter);
        let mut rules = editor::edited(req, &base);
        let mut errors = officers.assign(req, &mut members.all, &rules.charter);
        let mut coops = CoopRows::default();
        if is_federation(form) {
            coops = CoopRows::read(req, &mut group, &mut members.all);
            errors.append(&mut coops.faults);
            base.charter.weighting = group.group.charter.weighting;
            rules = editor::edited(req, &base);
        }
        let federation_voters = is_federation(form).then(|| count_voters(&group));
        let officer_errors = errors.join("\n");
        errors.append(&mut coops.unanswered);
        if !members.all.is_empty() && form.error_of("members").is_empty() {
            report(form, "first-officers", errors.join("\n"));
        }
        report(
            form,
            "first-rules",
            rules.check(&req.words).err().unwrap_or_default(),
        );
        group.group.charter = rules.charter.clone();
        group.bylaws.clone_from(&rules.bylaws);
        let money = denom
            .as_deref()
            .map(|denom| money_fields(form, denom))
            .unwrap_or_default();
        let has_own_dues = |member: &FoundingMember| member.details.dues.is_some();
        if members.all.iter().any(has_own_dues) && money.dues.is_none() {
            form.add_error("dues", req.t("fault-own-dues-alone"));
        }
        let complete = Complete {
            members,
            officers,
            officer_errors,
            coops,
            base,
            rules,
            denom,
            money,
            federation_voters,
            list_kind: form
                .optional(|form| form.term("list-kind", &ListKind::ALL, ListKind::as_str)),
        };
        Some(Self {
            group,
            complete: Some(complete),
        })
    }

    /// Counts the people who will have a vote once everybody has joined.
    pub(super) fn voter_count(&self) -> u32 {
        count_voters(&self.group)
    }
}

impl Complete {
    /// `rules` replaces the draft's, which the chain's contract may be too old for.
    pub(super) fn setup(&self, rules: &Rulebook) -> Setup {
        Setup {
            members_already: self.list_kind == Some(ListKind::Members),
            federation_voters: self.federation_voters,
            people: self
                .members
                .all
                .iter()
                .map(|member| member.details.clone())
                .collect(),
            money: self.money.clone(),
            ..Setup::with_rules(rules)
        }
    }
}

fn choices(form: &Form<'_>) -> FounderChoices {
    FounderChoices {
        is_federation: is_federation(form),
        rotation: !form.raw("rotation").is_empty(),
        secret_elections: form.raw("election-ballots") == ElectionBallots::Secret.as_str(),
    }
}

/// Adds an error that belongs to a whole section. An empty one counts as none.
fn report(form: &mut Form<'_>, name: &'static str, error: String) {
    form.optional(|form| form.field(name, Control::Area, |_| Ok(())));
    form.add_error(name, error);
}

/// Elections need a chain on which the site can deploy the ballot box.
fn base_rules(form: &Form<'_>, charter: &CharterSpec) -> Rulebook {
    let mut rules = choices(form).rules(charter);
    if form.raw("election-ballots") == ElectionBallots::Room.as_str() && !is_federation(form) {
        rules.set_room_elections(true);
        rules.set_handover(true);
    }
    rules
}

/// Gives each office a place for every holder, and a term of as many years as the latest of them has left.
fn fit_roles(req: &RequestContext, charter: &mut CharterSpec, rows: &OfficerRows) {
    for row in rows.filled() {
        let is_new = row.role == officers::BOARD || rows.unknown.contains(&row.role);
        if is_new && charter.role(&row.role).is_none() {
            charter.roles.push(officers::office(&row.role));
        }
    }
    for role in &mut charter.roles {
        let holders: Vec<_> = rows.filled().filter(|row| row.role == role.name).collect();
        if holders.is_empty() {
            continue;
        }
        role.places = u32::try_from(holders.len())
            .unwrap_or(MAX_PLACES)
            .min(MAX_PLACES);
        let latest = holders
            .iter()
            .filter_map(|row| row.end(req))
            .max()
            .unwrap_or_default();
        let remaining = latest.saturating_sub(TERM_SLACK.after(req.now()));
        if role.term.is_some_and(|term| term.0 < remaining) {
            role.term = Some(Seconds(
                remaining.next_multiple_of(YEAR.0).min(MAX_TERM_SECONDS),
            ));
        }
    }
}

fn count_voters(group: &NewGroup) -> u32 {
    let seats = group.group.seats.iter().map(|seat| seat.standing);
    let all = seats.chain(group.invitees.iter().map(|person| person.standing));
    all.map(|standing| u32::from(standing.is_core())).sum()
}
