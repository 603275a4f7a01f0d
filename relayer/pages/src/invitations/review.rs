//! Shows who on an uploaded list is new, and lets the inviter decide about the doubtful rows.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::review_list;
use folkmoot_services::invitations::routes::{Finding, ListReview, PersonToReview, ReviewedPerson};
use folkmoot_words::say;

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
    /// What the reader skipped or assumed, and the rows that need no answer but deserve a look.
    notes: Vec<String>,
    /// A heading and its names.
    sections: Vec<(String, String)>,
}

impl askama::filters::HtmlSafe for Review {}

pub(super) enum Step {
    Review(Review),
    Invite(Vec<Person>),
}

/// Goes straight on if everybody is plainly new, or if the inviter has seen this same review.
pub(super) async fn next_step(
    form: &mut Form<'_>,
    group: &Group,
    people: People,
) -> Result<Step, Refusal> {
    let req = form.req;
    let rows = people
        .invitees
        .iter()
        .zip(&people.rows)
        .map(|(person, row)| PersonToReview {
            name: person.name.clone(),
            email: Some(person.email.clone()),
            row: Some(row.line),
            lapsed: row.lapse(req.now()),
        });
    let found = review_list(req.services(), group, &Vec::from_iter(rows)).await?;

    let doubtful = found
        .people
        .iter()
        .enumerate()
        .filter(|(_, person)| person.finding.needs_answer());
    let options = Vec::from_iter(
        doubtful.map(|(at, person)| (at, at.to_string(), describe(req, person), false)),
    );
    let mut seen = Vec::from_iter(
        found
            .people
            .iter()
            .filter(|one| one.finding != Finding::New)
            .map(|person| describe(req, person)),
    );
    seen.extend(people.notices.iter().cloned());
    let chosen = form.checkboxes("invite-anyway", options);
    let invitees = people.invitees.into_iter().zip(&found.people).enumerate();
    let invitees = invitees.filter(|(at, (_, row))| {
        row.finding.is_invited_by_default() || chosen.binary_search(at).is_ok()
    });
    let invitees = Vec::from_iter(invitees.map(|(_, (person, _))| person));
    if seen.is_empty() || form.has_seen(&seen) {
        if !invitees.is_empty() {
            return Ok(Step::Invite(invitees));
        }
        form.add_error("members", req.t("fault-all-invited"));
    }
    form.relabel(req.t("review-continue"));
    Ok(Step::Review(summarise(req, &found, people.notices)))
}

fn describe(req: &RequestContext, person: &ReviewedPerson) -> String {
    req.words.list_row(person.row, &person.name, &person.note)
}

fn summarise(req: &RequestContext, found: &ListReview, notices: Vec<String>) -> Review {
    let words = &req.words;
    let with = |findings: &[Finding]| {
        let people = found.people.iter();
        Vec::from_iter(people.filter(|one| findings.contains(&one.finding)))
    };
    let new = with(&[Finding::New, Finding::SharedAddress]);
    let known = with(&[Finding::Member, Finding::Invited]);
    let names =
        |people: &[&ReviewedPerson]| Vec::from_iter(people.iter().map(|one| one.name.clone()));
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
    Review {
        title: req.t("review-title"),
        counts: vec![
            (req.t("review-new"), new.len()),
            (req.t("review-known"), known.len()),
            (
                req.t("review-count-repeated"),
                with(&[Finding::Repeated]).len(),
            ),
            (
                req.t("review-count-lapsed"),
                with(&[Finding::Lapsed, Finding::LapsedMember]).len(),
            ),
        ],
        notes: noted.chain(notices).collect(),
        sections: sections.collect(),
    }
}
