//! Reads the last part of a BLT file: the candidates' names and the title.

use serde::Serialize;

use super::error::{BltError, Problem};
use super::lines::Line;
use super::numbers;

/// A candidate as the file lists them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Candidate {
    /// The position in the file, counted from 1.
    pub number: usize,
    /// Never empty, but not necessarily unique.
    pub name: String,
    /// Present if the line has the form `"Name" "Party"`, or if most names end in a quoted party.
    pub party: Option<String>,
}

/// Returns `count` candidates and the title. The title is required, or it could pass for a missing name.
pub(super) fn read(lines: &[Line], count: usize) -> Result<(Vec<Candidate>, String), BltError> {
    if let Some(late) = lines
        .iter()
        .find(|line| numbers::ballot(&line.text, count).is_ok())
    {
        return Err(late.error(Problem::LateBallot));
    }
    let mut rows = Vec::new();
    for line in lines {
        if rows.len() > count {
            break;
        }
        let fields = line.read(fields)?;
        let could_have_party = fields.len() <= 2 && lines.len() > count;
        let has_all_names = rows.is_empty() && fields.len() >= count && !could_have_party;
        if has_all_names {
            rows.extend(fields.into_iter().map(|name| (line, vec![name])));
        } else {
            rows.push((line, fields));
        }
    }
    let (_, title) = rows.get(count).ok_or(BltError::MissingNames {
        candidates: count,
        found: rows.len(),
    })?;
    let candidates = (1..=count)
        .zip(&rows)
        .map(|(number, (line, fields))| candidate(number, line, fields));
    let mut candidates = candidates.collect::<Result<Vec<_>, _>>()?;
    split_parties(&mut candidates);
    Ok((candidates, title.join(" ")))
}

/// Reads `Ada LANE "Green"` as a name and a party, if most candidates have a party. Otherwise it could be a nickname.
fn split_parties(candidates: &mut [Candidate]) {
    let split = |candidate: &Candidate| {
        let (name, party) = candidate.name.strip_suffix('"')?.rsplit_once(" \"")?;
        let party = Some(party.trim().to_owned()).filter(|party| !party.is_empty());
        (candidate.party.is_none()).then(|| (name.to_owned(), party))
    };
    let has_party = |one: &&Candidate| one.party.is_some() || split(one).is_some();
    if candidates.iter().filter(has_party).count() * 2 <= candidates.len() {
        return;
    }
    for candidate in candidates {
        if let Some((name, party)) = split(candidate) {
            candidate.name = name;
            candidate.party = party;
        }
    }
}

fn candidate(number: usize, line: &Line, fields: &[String]) -> Result<Candidate, BltError> {
    if let Some(found) = line.names_candidate.filter(|found| *found != number) {
        return Err(line.error(Problem::NameOrder {
            expected: number,
            found,
        }));
    }
    let field = |index| {
        fields
            .get(index)
            .filter(|field: &&String| !field.is_empty())
            .cloned()
    };
    let name = field(0).ok_or_else(|| line.error(Problem::EmptyName(number)))?;
    Ok(Candidate {
        number,
        name,
        party: field(1),
    })
}

/// Splits a line into its quoted parts. A spreadsheet may have quoted the whole line a second time.
fn fields(text: &str) -> Result<Vec<String>, Problem> {
    // A nickname may have unescaped quotation marks, as in `"Robert "Bob" Smith"`.
    let inner = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    let has_nickname = |inner: &&str| {
        let parts: Vec<&str> = inner.split('"').collect();
        matches!(*parts, [_, nickname, _] if nickname.starts_with(char::is_alphanumeric))
    };
    if let Some(name) = inner.filter(has_nickname) {
        return Ok(vec![name.trim().to_owned()]);
    }
    let outer = split_quoted(text).ok_or(Problem::OpenQuote)?;
    Ok(match outer.as_slice() {
        [only] if only.ends_with('"') => split_quoted(only).unwrap_or(outer),
        _ => outer,
    })
}

/// Unquoted text runs to the end of the line. Returns `None` if a quotation mark isn't closed.
fn split_quoted(text: &str) -> Option<Vec<String>> {
    let mut fields = Vec::new();
    let mut characters = text.chars().peekable();
    while let Some(first) =
        characters.find(|character| !character.is_whitespace() && *character != ',')
    {
        let mut field = String::new();
        if matches!(first, '"' | '“') {
            let closing = if first == '“' { '”' } else { '"' };
            loop {
                let character = characters.next()?;
                if character == closing && characters.next_if_eq(&closing).is_none() {
                    break;
                }
                field.push(character);
            }
        } else {
            field.push(first);
            field.extend(&mut characters);
        }
        fields.push(field.split_whitespace().collect::<Vec<_>>().join(" "));
    }
    Some(fields)
}
