//! Reads the people to invite from a spreadsheet.

use std::collections::HashMap;
use std::path::Path;

use folkmoot_api::limits::MAX_INVITATIONS;
use folkmoot_api::msg::Standing;
use folkmoot_input::members::{Fault, MemberList};
use serde::{Deserialize, Serialize};

use crate::{CliError, display, input};

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Person {
    pub name: String,
    pub email: String,
    pub standing: Standing,
}

/// Prints the file's notices as warnings.
pub fn read_people(path: &Path) -> Result<Vec<Person>, CliError> {
    let words = display::locale();
    let invalid = |reason| CliError::Content {
        path: path.to_owned(),
        what: "list of people to invite",
        reason,
    };
    let read = MemberList::parse(&input::read_text(path)?).members();
    let (rows, notices) = read.map_err(|problems| {
        invalid(
            words.list_problems(&problems, |problem, fault| match problem.fault {
                Fault::NoWallet => format!("line {}: it has no email address", problem.line),
                _ => format!("line {}: {fault}", problem.line),
            }),
        )
    })?;
    let count = rows.len();
    if !(1..=MAX_INVITATIONS as usize).contains(&count) {
        return Err(invalid(format!(
            "it must have 1 to {MAX_INVITATIONS} people, but has {count}"
        )));
    }
    let (mut people, mut lines) = (Vec::new(), HashMap::new());
    for row in rows {
        let fail = |fault: &str| Err(invalid(format!("line {}: {fault}", row.line)));
        let (Some(email), None) = (row.email, row.wallet) else {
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
        people.push(Person {
            name: row.name,
            email,
            standing: row.standing,
        });
    }
    for notice in &notices {
        input::warn(path, &words.list_notice(notice));
    }
    Ok(people)
}
