//! Reads a list of people, with the answers to the questions that a page would ask about it.
//!
//! A script can't answer, so an open question is a warning. It is an error only if the file contradicts the default.

use std::io;
use std::path::Path;

use folkmoot_input::members::{
    Column, MemberList, Need, StatusAnswer, StatusQuestion, decode_list, sheets_in,
};

use crate::{CliError, display, input};

fn invalid(path: &Path, reason: String) -> CliError {
    CliError::Content {
        path: path.to_owned(),
        what: "list of members",
        reason,
    }
}

/// Reads a list for a command that has no `--status`, and warns of values that may withhold a vote.
pub fn read(path: &Path) -> Result<MemberList, CliError> {
    let mut list = read_sheet(path)?;
    for question in list.take_questions() {
        if question.need == Need::Required {
            let asked = display::locale().list_question(&question);
            input::warn(
                path,
                &format!(
                    "{asked} It was ignored. If those people have no vote, add a column “standing”."
                ),
            );
        }
    }
    Ok(list)
}

/// Each of `statuses` is written `COLUMN:VALUE=MEANING`. Once one status is explained, all must be.
pub fn read_with_statuses(path: &Path, statuses: &[String]) -> Result<MemberList, CliError> {
    let mut list = read_sheet(path)?;
    let mut questions = list.take_questions();
    for status in statuses {
        let parsed = status
            .rsplit_once('=')
            .and_then(|(wanted, meaning)| Some((wanted, StatusAnswer::named(meaning)?)));
        let Some((wanted, answer)) = parsed.filter(|(_, answer)| *answer != StatusAnswer::Left)
        else {
            return Err(CliError::refused(format!(
                "--status {status:?} must end in =voter, =contributor, =observer or =leave-out"
            )));
        };
        let place = questions
            .iter()
            .position(|question| subject(question).to_lowercase() == wanted.to_lowercase());
        match place {
            Some(place) => list.answer(&questions.remove(place), answer),
            None => input::warn(path, &format!("--status {status:?} applies to nobody.")),
        }
    }
    let has_departures = questions
        .iter()
        .any(|question| question.is_departure && question.need == Need::Required);
    // Wallets are collected from people who are known to join.
    let has_invitees = list.people().any(|person| person.wallet.is_none());
    let needs_answers = has_invitees && (has_departures || !statuses.is_empty());
    let mut open = Vec::new();
    for question in questions {
        let asked = display::locale().list_question(&question);
        let flag = format!("--status {:?}", subject(&question) + "=MEANING");
        let advice = format!("Add {flag}, with voter, contributor, observer or leave-out.");
        match question.need {
            Need::Optional => {}
            Need::Required if needs_answers => {
                open.push(display::line(&format!("{asked} {advice}")))
            }
            _ => input::warn(path, &format!("{asked} It was ignored. {advice}")),
        }
    }
    if !open.is_empty() {
        return Err(invalid(path, open.join("\n")));
    }
    Ok(list)
}

fn subject(question: &StatusQuestion) -> String {
    match &question.column {
        Column::Heading(heading) => format!("{heading}:{}", question.value),
        Column::Number(number) => format!("{number}:{}", question.value),
    }
}

/// Reads a text file or a workbook. A path such as `members.xlsx#2027` names one of several sheets.
fn read_sheet(path: &Path) -> Result<MemberList, CliError> {
    let named = path
        .to_str()
        .filter(|_| !path.exists())
        .and_then(|path| path.rsplit_once('#'));
    let (path, wanted) = named.map_or((path, ""), |(file, sheet)| (Path::new(file), sheet));
    let bytes = std::fs::read(path).map_err(CliError::file(path))?;
    let file =
        decode_list(&bytes).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error));
    let text = file.map_err(CliError::file(path))?;
    let sheets = sheets_in(&text);
    match sheets.iter().find(|(name, _)| *name == wanted) {
        Some((_, sheet)) => Ok(MemberList::parse(sheet)),
        None if sheets.is_empty() && wanted.is_empty() => Ok(MemberList::parse(&text)),
        None if sheets.is_empty() => Err(invalid(
            path,
            format!("it has only one list, so leave out #{wanted}"),
        )),
        None => {
            let choices = sheets
                .iter()
                .map(|(name, _)| format!("“{}#{name}”", path.display()));
            let choices = display::line(&choices.collect::<Vec<_>>().join(" or "));
            let Some((name, sheet)) = default_sheet(&sheets).filter(|_| wanted.is_empty()) else {
                return Err(invalid(
                    path,
                    format!("it has several sheets of people: choose {choices}"),
                ));
            };
            input::warn(
                path,
                &format!("Only the sheet “{name}” was read. To choose, write {choices}."),
            );
            Ok(MemberList::parse(sheet))
        }
    }
}

/// Returns the first sheet with email addresses, unless another is named after a later year.
fn default_sheet<'a>(sheets: &[(&'a str, &'a str)]) -> Option<(&'a str, &'a str)> {
    let with_addresses = sheets.iter().find(|(_, text)| {
        let cells = text.split(['\t', '\n']);
        cells.filter(|cell| cell.contains('@')).count() > 1
    });
    let (name, text) = *with_addresses.or(sheets.first())?;
    let latest = sheets.iter().filter_map(|(name, _)| year_in(name)).max();
    let is_outdated = year_in(name).is_some_and(|year| Some(year) < latest);
    (!is_outdated).then_some((name, text))
}

fn year_in(name: &str) -> Option<u16> {
    let mut numbers = name.split(|character: char| !character.is_ascii_digit());
    numbers.find(|number| number.len() == 4)?.parse().ok()
}
