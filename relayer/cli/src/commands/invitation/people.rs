//! Reads the people to invite from a spreadsheet.

use std::collections::HashMap;
use std::path::Path;
use std::time::UNIX_EPOCH;

use folkmoot_api::limits::MAX_INVITATIONS;
use folkmoot_api::msg::Standing;
use folkmoot_input::members::{Fault, Member, MemberList};
use serde::{Deserialize, Serialize};

use crate::{CliError, display, input, list_file};

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Person {
    pub name: String,
    pub email: String,
    pub standing: Standing,
}

/// A person and where the file has them.
pub struct Row {
    pub person: Person,
    pub line: usize,
    /// The cell that says that their membership has ended.
    pub lapsed: Option<String>,
}

/// Reads a list that no site will review. Prints the file's notices as warnings.
pub fn read_people(path: &Path) -> Result<Vec<Person>, CliError> {
    let list = list_file::read(path)?;
    let repeats = list.repeated_invitees();
    let rows = rows_of(list, Vec::new(), path)?;
    for notice in &repeats {
        input::warn(path, &display::locale().list_notice(notice));
    }
    Ok(rows.into_iter().map(|row| row.person).collect())
}

/// Reads a list for a site, which can print the link of somebody whose address is empty. Also returns those people.
pub fn read_rows(path: &Path, statuses: &[String]) -> Result<(Vec<Row>, Vec<Member>), CliError> {
    let mut list = list_file::read_with_statuses(path, statuses)?;
    let on_paper = list.take_without_email();
    Ok((rows_of(list, on_paper.clone(), path)?, on_paper))
}

/// Names the people without an address who are still among `rows`, which are in the file's order.
pub fn warn_of_paper(path: &Path, mut on_paper: Vec<Member>, rows: &[Row]) {
    on_paper.retain(|person| {
        rows.binary_search_by_key(&person.line, |row| row.line)
            .is_ok()
    });
    if !on_paper.is_empty() {
        input::warn(path, &display::locale().list_without_email(&on_paper));
    }
}

fn rows_of(list: MemberList, on_paper: Vec<Member>, path: &Path) -> Result<Vec<Row>, CliError> {
    let words = display::locale();
    let invalid = |reason| CliError::Content {
        path: path.to_owned(),
        what: "list of people to invite",
        reason,
    };
    let (mut rows, notices) = list.members().map_err(|problems| {
        invalid(
            words.list_problems(&problems, |problem, fault| match problem.fault {
                Fault::NoWallet => format!("line {}: it has no email address", problem.line),
                _ => format!("line {}: {fault}", problem.line),
            }),
        )
    })?;
    rows.extend(on_paper);
    rows.sort_by_key(|row| row.line);
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
    let count = rows.len();
    if !(1..=MAX_INVITATIONS as usize).contains(&count) {
        return Err(invalid(format!(
            "it must have 1 to {MAX_INVITATIONS} people, but has {count}"
        )));
    }
    let (mut people, mut lines) = (Vec::new(), HashMap::new());
    for row in rows {
        let fail = |fault: &str| Err(invalid(format!("line {}: {fault}", row.line)));
        let lapsed = row.lapse(now);
        let (email, None) = (row.email.unwrap_or_default(), row.wallet) else {
            return fail(
                "a person who has a wallet needs no invitation: add them with --members-file",
            );
        };
        if let Some(weight) = row.weight.filter(|weight| *weight != 1) {
            return fail(&format!(
                "an invited member starts with 1 vote, not {weight}"
            ));
        }
        // People who share an address each get an invitation.
        if let Some(first) = lines.insert((row.name.to_lowercase(), email.to_lowercase()), row.line)
        {
            return fail(&format!("the same person is on line {first}"));
        }
        let person = Person {
            name: row.name,
            email,
            standing: row.standing,
        };
        people.push(Row {
            person,
            line: row.line,
            lapsed,
        });
    }
    for notice in &notices {
        input::warn(path, &words.list_notice(notice));
    }
    Ok(people)
}
