//! Has the site compare a list with the group's members, and leaves out the people who may be there already.

use std::path::Path;

use folkmoot_services::invitations::routes::{
    self, Finding, ListReview, ListToReview, PersonToReview, ReviewedPerson,
};

use super::people::Row;
use crate::signing::web_app::WebApp;
use crate::{CliError, display, input};

/// The most names in one line of output.
const MAX_NAMES: usize = 20;

pub async fn fetch(app: &WebApp, group: &str, rows: &[Row]) -> Result<ListReview, CliError> {
    let people = rows.iter().map(|row| PersonToReview {
        name: row.person.name.clone(),
        email: Some(row.person.email.clone()).filter(|email| !email.is_empty()),
        row: Some(row.line),
        lapsed: row.lapsed.clone(),
    });
    let list = ListToReview {
        people: people.collect(),
    };
    app.call(&routes::REVIEW_LIST, &[group], &list).await
}

/// Prints the review, and keeps the rows of the people to invite. `include` has the lines of doubtful rows to keep.
pub fn apply(
    file: &Path,
    review: &ListReview,
    include: &[usize],
    rows: &mut Vec<Row>,
) -> Result<(), CliError> {
    let words = display::locale();
    let with = |finding: Finding| {
        review
            .people
            .iter()
            .filter(move |person| person.finding == finding)
    };
    let describe = |person: &ReviewedPerson| words.list_row(person.row, &person.name, &person.note);
    let invalid: Vec<_> = with(Finding::InvalidEmail)
        .take(MAX_NAMES)
        .map(describe)
        .collect();
    if !invalid.is_empty() {
        return Err(CliError::Content {
            path: file.to_owned(),
            what: "list of people to invite",
            reason: invalid.join("\n"),
        });
    }
    let is_kept = |person: &ReviewedPerson| {
        person.finding.is_invited_by_default()
            || person.finding.needs_answer() && include.contains(&person.row)
    };
    let names = |finding| {
        with(finding)
            .map(|one| format!("{} (row {})", one.name, one.row))
            .collect::<Vec<_>>()
    };
    if with(Finding::New).count() < review.people.len() {
        warn_names(file, "New", names(Finding::New));
    }
    warn_names(file, "Left out as members already", names(Finding::Member));
    warn_names(file, "Left out as already invited", names(Finding::Invited));
    warn_names(
        file,
        "Members who aren't on this list",
        review.absent.clone(),
    );
    for person in &review.people {
        let outcome = match person.finding {
            Finding::New | Finding::Member | Finding::Invited => continue,
            Finding::LapsedMember => String::new(),
            _ if is_kept(person) => " Invited.".to_owned(),
            _ => format!(
                " Left out: add `--include {}` to invite this person.",
                person.row
            ),
        };
        input::warn(file, &format!("{}{outcome}", describe(person)));
    }
    let mut reviewed = review.people.iter();
    rows.retain(|_| reviewed.next().is_some_and(is_kept));
    if rows.is_empty() {
        return Err(CliError::refused("nobody on this list is left to invite"));
    }
    Ok(())
}

fn warn_names(file: &Path, label: &str, mut names: Vec<String>) {
    let more = names.split_off(names.len().min(MAX_NAMES)).len();
    names.extend((more > 0).then(|| format!("{more} more")));
    if !names.is_empty() {
        input::warn(
            file,
            &format!("{label}: {}.", display::locale().list(names)),
        );
    }
}
