//! Shows who on an uploaded list is new, and lets the inviter decide about the doubtful rows.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{AccountAmount, OwnRate};
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::review_list;
use folkmoot_services::invitations::routes::{Finding, ListReview, PersonToReview, ReviewedPerson};
use folkmoot_services::register::members::{
    Entry, EntryChange, ListChange, ListKind, ListedFigures, MemberList,
};
use folkmoot_words::say;

use super::amounts;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, People};

/// The most names that one section shows.
const MAX_NAMES: usize = 200;

#[derive(Template)]
#[template(path = "screens/list_review.html")]
pub(super) struct Review {
    title: String,
    /// A label and a number of rows.
    counts: Vec<(String, usize)>,
    /// The parser's omissions and assumptions, and the rows that need no answer but deserve a look.
    notes: Vec<String>,
    /// A heading and its names.
    sections: Vec<(String, String)>,
}

impl askama::filters::HtmlSafe for Review {}

pub(super) enum Step {
    Review(Review),
    Proceed(Choices),
}

/// The additions, which need an admission, and the changes, which need a second member.
#[derive(Default)]
pub(super) struct Choices {
    pub(super) invitees: Vec<Person>,
    /// One for each invitee.
    pub(super) figures: Vec<ListedFigures>,
    pub(super) changes: Vec<ListChange>,
    /// The balances that members' accounts should have.
    pub(super) amounts: Vec<AccountAmount>,
    pub(super) rates: Vec<OwnRate>,
}

impl Choices {
    fn is_empty(&self) -> bool {
        self.invitees.is_empty() && self.changes.is_empty() && !self.has_drafts()
    }

    /// Whether the treasurer gets anything to confirm at once.
    pub(super) fn has_drafts(&self) -> bool {
        !self.amounts.is_empty() || !self.rates.is_empty()
    }
}

/// Goes straight on if everybody is plainly new, or if the inviter has seen this same review.
pub(super) async fn next_step(
    form: &mut Form<'_>,
    group: &Group,
    mut people: People,
) -> Result<Step, Refusal> {
    let req = form.req;
    let rows = rows_to_review(req, &people);
    let figures = figures(&people);
    let found = review_list(req.services(), group, &rows).await?;
    let notice = figures_notice(req, &figures, &found);
    people.notices.extend(notice);
    add_paper_notice(req, &found, &mut people);
    people.notices.extend(erased_notice(req, group, &found));
    let drafts = choose_drafts(form, group, &found, &rows);
    let mut amounts = Box::pin(amounts::choose(form, group, &found, &mut people)).await?;

    let mut rates = Box::pin(amounts::choose_rates(form, group, &found, &mut people)).await?;
    let mut seen: Vec<_> = found
        .people
        .iter()
        .filter(|one| one.finding != Finding::New)
        .map(|person| describe(req, person))
        .collect();
    seen.extend(people.notices.iter().cloned());
    let chosen = choose_doubtful(form, &found, &drafts);
    // A row that is ticked as somebody new says nothing about her namesake's account.
    let ticked = chosen.iter().map(|at| &found.people[*at]);
    for row in ticked.filter(|row| row.member.is_none()) {
        amounts.retain(|amount| Some(amount.account) != row.account);
        rates.retain(|rate| Some(rate.account) != row.account);
    }
    let unwanted = choose_unwanted(form, &found);
    let invitees = people
        .invitees
        .into_iter()
        .zip(figures)
        .zip(&found.people)
        .enumerate();
    let invitees = invitees.filter(|(at, (_, row))| {
        row.finding.is_invited_by_default() && unwanted.binary_search(at).is_err()
            || chosen.binary_search(at).is_ok()
    });
    let (invitees, figures): (Vec<_>, Vec<_>) = invitees.map(|(_, (person, _))| person).unzip();
    let choices = Choices {
        invitees,
        figures,
        changes: drafts.into_values().collect(),
        amounts,
        rates,
    };
    if seen.is_empty() || form.has_seen(&seen) {
        if !choices.is_empty() {
            return Ok(Step::Proceed(choices));
        }
        form.add_error("members", req.t("fault-all-invited"));
    }
    form.relabel(req.t("review-continue"));
    Ok(Step::Review(summarise(req, &found, people.notices)))
}

/// Offers the rows that are invited only with a tick, and returns the ticked ones' positions in order.
fn choose_doubtful(
    form: &mut Form<'_>,
    found: &ListReview,
    drafts: &BTreeMap<usize, ListChange>,
) -> Vec<usize> {
    let req = form.req;
    let people = found.people.iter().enumerate();
    let doubtful = people.filter(|(_, person)| person.finding.needs_answer());
    let options: Vec<_> = doubtful
        .map(|(at, person)| (at, at.to_string(), describe(req, person), false))
        .collect();
    let chosen = form.checkboxes("invite-anyway", options);
    if let Some(at) = chosen.iter().find(|at| drafts.contains_key(at)) {
        let row = found.people[*at].row;
        let fault = say!(req.words, "fault-draft-and-invite", row = row);
        form.add_error("list-drafts", fault);
    }
    chosen
}

/// Says what becomes of the dates and amounts. Those of a member who is listed again with only her date aren't used.
fn figures_notice(
    req: &RequestContext,
    figures: &[ListedFigures],
    found: &ListReview,
) -> Option<String> {
    let mut rows = figures.iter().zip(&found.people);
    let are_used = rows.any(|(figures, row)| {
        figures.has_money() || figures.joined_on.is_some() && row.finding.is_invited_by_default()
    });
    are_used.then(|| req.t("review-figures"))
}

/// An older register may list somebody who has been erased, and no comparison can find her.
fn erased_notice(req: &RequestContext, group: &Group, found: &ListReview) -> Option<String> {
    let mut people = found.people.iter();
    people.find(|person| person.finding.is_invited_by_default())?;
    let list = MemberList::of(req.services(), group);
    let is_erased = |entry: &Entry<'_>| entry.name.is_empty();
    let count = list.former().filter(is_erased).count();
    (count > 0).then(|| say!(req.words, "review-erased", count = count))
}

/// Lets the inviter leave out new people, and returns their rows' positions in order.
fn choose_unwanted(form: &mut Form<'_>, found: &ListReview) -> Vec<usize> {
    let words = &form.req.words;
    let people = found.people.iter().enumerate();
    let new = people.filter(|(_, person)| person.finding.is_invited_by_default());
    let options: Vec<_> = new
        .take(MAX_NAMES)
        .map(|(at, person)| (at, at.to_string(), words.foreign(&person.name), false))
        .collect();
    form.checkboxes("skip-people", options)
}

/// Leaves out the people who are members or invited already, because they get no invitation.
fn add_paper_notice(req: &RequestContext, found: &ListReview, people: &mut People) {
    let reviewed = people.rows.iter().zip(&found.people);
    let new = reviewed.filter(|(_, person)| person.finding.is_invited_by_default());
    let notice = People::paper_notice(req, new.map(|(row, _)| row));
    people.notices.extend(notice);
}

fn rows_to_review(req: &RequestContext, people: &People) -> Vec<PersonToReview> {
    let rows = people.invitees.iter().zip(&people.rows);
    let rows = rows.map(|(person, row)| PersonToReview {
        name: person.name.clone(),
        email: Some(person.email.clone()),
        row: Some(people.number_of(row)),
        lapsed: row.lapse(req.now()),
    });
    rows.collect()
}

fn figures(people: &People) -> Vec<ListedFigures> {
    let read = people.rows.iter().map(|row| people.figures_of(row));
    let listed = read.map(|read| ListedFigures {
        joined_on: read.joined_on,
        share: read.share.unwrap_or_default(),
        owed: read.owed.unwrap_or_default(),
        dues: read.dues,
    });
    listed.collect()
}

/// Offers the changes that the rows suggest, and returns the selected ones by their rows' positions.
fn choose_drafts(
    form: &mut Form<'_>,
    group: &Group,
    found: &ListReview,
    rows: &[PersonToReview],
) -> BTreeMap<usize, ListChange> {
    let req = form.req;
    let words = &req.words;
    let list = MemberList::of(req.services(), group);
    let options = found.people.iter().enumerate().filter_map(|(at, person)| {
        let draft = person.draft.clone()?;
        let (key, details) = match &draft.change {
            EntryChange::Edit {
                email: Some(email), ..
            } => ("review-draft-email", words.foreign(email)),
            EntryChange::Restore => ("review-draft-restore", String::new()),
            EntryChange::Edit { .. } => ("review-draft-name", words.foreign(&person.name)),
            _ => (
                "review-draft-end",
                words.quoted(rows[at].lapsed.as_deref()?),
            ),
        };
        let label = say!(
            words,
            key,
            name = list.label(words, draft.member),
            details = details
        );
        Some(((at, draft), at.to_string(), label, false))
    });
    form.checkboxes("list-drafts", options)
        .into_iter()
        .collect()
}

fn describe(req: &RequestContext, person: &ReviewedPerson) -> String {
    req.words.list_row(person.row, &person.name, &person.note)
}

fn summarise(req: &RequestContext, found: &ListReview, notices: Vec<String>) -> Review {
    let words = &req.words;
    let with = |findings: &[Finding]| {
        let people = found.people.iter();
        people
            .filter(|one| findings.contains(&one.finding))
            .collect::<Vec<_>>()
    };
    let new = with(&[Finding::New, Finding::SharedAddress]);
    let (mut known, repeated): (Vec<_>, Vec<_>) = with(&[Finding::Repeated])
        .into_iter()
        .partition(|person| person.member.is_some());
    known.extend(with(&[Finding::Member, Finding::Invited]));
    let names = |people: &[&ReviewedPerson]| {
        people
            .iter()
            .map(|one| one.name.clone())
            .collect::<Vec<_>>()
    };
    let sections = [
        (req.t("review-new"), names(&new)),
        (req.t("review-known"), names(&known)),
        (req.t("review-absent"), found.absent.clone()),
    ];
    let sections = sections.into_iter().filter(|(_, names)| !names.is_empty());
    let sections = sections.map(|(heading, mut names)| {
        let heading = format!("{heading} ({})", names.len());
        let more = names.split_off(names.len().min(MAX_NAMES)).len();
        names.extend((more > 0).then(|| say!(words, "list-others", count = more)));
        (heading, words.list(names))
    });
    let noted = with(&[Finding::LapsedMember, Finding::SharedAddress]);
    let noted = noted
        .into_iter()
        .take(MAX_NAMES)
        .map(|person| describe(req, person));
    let is_register = !new.is_empty() && known.len() >= new.len();
    let is_only_invited = req.form_value("list-kind") != ListKind::Members.as_str();
    let reminder = (is_register && is_only_invited).then(|| req.t("review-only-invited"));
    Review {
        title: req.t("review-title"),
        counts: vec![
            (req.t("review-new"), new.len()),
            (req.t("review-known"), known.len()),
            (req.t("review-count-repeated"), repeated.len()),
            (
                req.t("review-count-lapsed"),
                with(&[Finding::Lapsed, Finding::LapsedMember]).len(),
            ),
        ],
        notes: reminder.into_iter().chain(noted).chain(notices).collect(),
        sections: sections.collect(),
    }
}
