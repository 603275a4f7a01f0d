//! Reads a list without headings. Each line may have its own delimiter, because people add typed lines to pasted ones.

use super::cells::{Cursor, DELIMITERS, is_blank, is_declaration};
use super::details::is_nothing;
use super::list::{Member, MemberList};
use super::problem::{Fault, Notice};
use super::skipped::SkipReason;
use super::values::{self, emails, has_wallet, is_wallet};

/// Marks where a wallet, an email address or a standing was taken out of a row.
const TAKEN: char = '\0';
/// Separates cells in the rest of a row. It is whitespace that [`clean`](crate::clean()) never leaves in a text.
const CELL_BREAK: &str = "\u{c}";
const MIN_PHONE_DIGITS: usize = 9;

/// Whether the first line that isn't a comment has the form `NAME=WALLET`.
pub(crate) fn is_pairs(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim);
    let first = lines.find(|line| !is_blank(line) && !line.starts_with('#'));
    first.and_then(pair).is_some()
}

/// If `can_ask` is set, somebody is shown the comments and the lines without an address, and can include them.
pub fn read(text: &str, is_pairs: bool, can_ask: bool, list: &mut MemberList) {
    let (mut cursor, mut skipped, mut joined) = (Cursor::new(text), Vec::new(), Vec::new());
    let mut commented = Vec::new();
    while let Some(text) = cursor.peek_line().map(str::trim) {
        let line = cursor.line;
        if text.starts_with('#') && can_ask {
            match single_line(text.trim_start_matches(['#', ' '])) {
                // It may be a numbered row of a table.
                Err(fault) if emails(text).next().is_some() => list.add(line, Err(fault)),
                member => list.skip(line, SkipReason::Comment, member.ok()),
            }
        } else if text.starts_with('#') {
            if has_wallet(text) || emails(text).next().is_some() {
                if !is_pairs && pair(text).is_none() {
                    list.add(line, Err(Fault::Commented));
                } else if has_wallet(text) {
                    commented.push(line);
                } else {
                    skipped.push(line);
                }
            }
        } else if let Some(member) = pair(text) {
            list.add(line, Ok(member));
        } else if !is_blank(text) && !is_declaration(text) {
            let row = read_row(&mut cursor, text);
            joined.extend(row.iter().filter(|(_, is_joined)| *is_joined).map(|_| line));
            match row.map(|(member, _)| member) {
                Ok(member)
                    if can_ask && member.email.is_none() && !values::is_meant_as_email(text) =>
                {
                    list.skip(line, SkipReason::NoAddress, Some(member));
                }
                member => list.add(line, member),
            }
            continue;
        }
        cursor.skip_line();
    }
    list.note(Notice::SkippedLines, skipped);
    list.note(Notice::SkippedWallets, commented);
    list.note(Notice::JoinedNames, joined);
}

/// Reads the row that starts with `text`. Also returns whether several cells were joined into its name.
fn read_row(cursor: &mut Cursor<'_>, text: &str) -> Result<(Member, bool), Fault> {
    let delimiter = delimiter(text);
    let is_prose = delimiter == ',' && text.contains(", ");
    let (member, texts) = sort_cells(cursor.row(delimiter)?)?;
    Ok((with_name(member, &texts, is_prose)?, texts.len() > 1))
}

fn single_line(text: &str) -> Result<Member, Fault> {
    read_row(&mut Cursor::new(text), text).map(|(member, _)| member)
}

fn pair(line: &str) -> Option<Member> {
    let (name, wallet) = line.split_once('=')?;
    is_wallet(wallet.trim()).then(|| Member {
        name: name.to_owned(),
        wallet: Some(wallet.trim().to_owned()),
        ..Member::default()
    })
}

/// Picks the delimiter from the characters outside quotes.
fn delimiter(line: &str) -> char {
    let outside: String = if line.starts_with('"') {
        line.split('"').step_by(2).collect()
    } else {
        line.to_owned()
    };
    // A bar is more likely part of a name than a delimiter.
    let mut used = DELIMITERS
        .into_iter()
        .filter(|one| *one != '|' && outside.contains(*one));
    used.next().unwrap_or('\t')
}

/// Takes the wallet and the email address out of a row, and returns the remaining text of its cells.
fn sort_cells(mut cells: Vec<String>) -> Result<(Member, Vec<String>), Fault> {
    if (cells.iter()).any(|cell| cell.contains('\n') && has_wallet(cell)) {
        return Err(Fault::OpenQuote);
    }
    let is_separator = |character: char| character.is_whitespace() || ",;\"".contains(character);
    let mut member = Member::default();
    for cell in cells.iter_mut().rev() {
        if member.wallet.is_none() {
            let wallet = cell.rsplit(is_separator).find(|word| is_wallet(word));
            member.wallet = wallet.map(str::to_owned);
            take(cell, member.wallet.as_deref());
        }
        if member.email.is_none() {
            member.email = emails(cell).next().map(str::to_owned);
            take(cell, member.email.as_deref());
        }
    }
    if member.wallet.is_none() && member.email.is_none() {
        // A note such as `none` stands in for the address.
        for cell in cells.iter_mut().skip(1).filter(|cell| is_nothing(cell)) {
            cell.clear();
        }
    }
    let is_text = |cell: &&mut String| !cell.chars().all(is_gap);
    let mut texts = cells.iter_mut().filter(is_text).skip(1);
    if let Some(cell) = texts.find(|cell| values::standing(cell).is_some()) {
        member.standing = values::standing(cell).unwrap_or_default();
        *cell = TAKEN.to_string();
    }
    let rest = cells.join(CELL_BREAK);
    let rest = rest.trim_matches(is_gap);
    // A name is written in one piece. Text on the other side of a wallet or an email address is something else.
    if rest.contains(TAKEN) {
        return Err(Fault::NeedsHeadings);
    }
    let texts = rest.split(CELL_BREAK).filter(|text| !text.is_empty());
    Ok((member, texts.map(str::to_owned).collect()))
}

/// Replaces a word, and the brackets or quotes around it, with [`TAKEN`].
fn take(cell: &mut String, word: Option<&str>) {
    let Some((before, after)) = word.and_then(|word| cell.rsplit_once(word)) else {
        return;
    };
    let before = before.trim_end_matches("mailto:");
    let (before, after) = [('<', '>'), ('(', ')'), ('"', '"')]
        .into_iter()
        .find_map(|(open, close)| before.strip_suffix(open).zip(after.strip_prefix(close)))
        .unwrap_or((before, after));
    let quoted = before
        .trim_end()
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    *cell = format!("{}{TAKEN}{after}", quoted.unwrap_or(before));
}

fn is_gap(character: char) -> bool {
    character == TAKEN || character.is_whitespace() || DELIMITERS.contains(&character)
}

/// Joins a first and a last name, or a typed name with commas. Other cells could be private, so they need headings.
fn with_name(member: Member, texts: &[String], is_prose: bool) -> Result<Member, Fault> {
    let is_words = |text: &String| text.contains(char::is_alphabetic) && !has_wallet(text);
    let has_digits = |text: &String| text.contains(|character: char| character.is_ascii_digit());
    let is_name = match texts.len() {
        0 | 1 => !texts.iter().any(|text| has_details(text)),
        _ if is_prose => texts.iter().all(is_words),
        2 => texts.iter().all(is_words) && !texts.iter().any(has_digits),
        _ => false,
    };
    // A row without a wallet or an email address is reported for that instead.
    if !is_name && (member.wallet.is_some() || member.email.is_some()) {
        return Err(Fault::NeedsHeadings);
    }
    let name = texts.join(if is_prose { ", " } else { " " });
    Ok(Member { name, ..member })
}

/// Whether a name that only spaces separate from the rest of its row ends in a standing, or has a phone number in it.
fn has_details(text: &str) -> bool {
    let last_word = text.rsplit_once(' ').map_or("", |(_, word)| word);
    let is_standing =
        last_word.starts_with(char::is_lowercase) && values::standing(last_word).is_some();
    is_standing || text.chars().filter(char::is_ascii_digit).count() >= MIN_PHONE_DIGITS
}
