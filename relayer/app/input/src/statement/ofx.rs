//! Reads OFX. Version 1 leaves out the closing tags of values, so both versions are read as a series of tags.

use std::collections::{HashMap, HashSet};

use jiff::civil::Date;

use super::accounts::{Part, checked_date};
use super::context::{Books, Stop};
use super::layout::{Layout, Signs};
use super::outcome::{Doubt, LeftOut, ReadError, Reason, Transaction};
use crate::fold::is_listed;

/// These types are money out. Some banks give them positive amounts, against the specification.
const DEBIT_TYPES: &str = "DEBIT CHECK FEE SRVCHG DIRECTDEBIT POS CASH";

struct Tag {
    line: usize,
    /// In upper case. That of a closing tag starts with `/`.
    name: String,
    value: String,
}

pub(crate) fn is_ofx(text: &str) -> bool {
    let start: String = text.chars().take(2_000).collect();
    let start = start.to_ascii_uppercase();
    start.contains("<OFX>")
        || start.contains("<OFX ")
        || start.trim_start().starts_with("OFXHEADER")
}

fn tags(mut rest: &str) -> Vec<Tag> {
    let mut tags: Vec<Tag> = Vec::new();
    let mut line = 1;
    while !rest.is_empty() {
        let (read, after) = if let Some(data) = rest.strip_prefix("<![CDATA[") {
            let (text, after) = data.split_once("]]>").unwrap_or((data, ""));
            tags.last_mut()
                .into_iter()
                .for_each(|tag| tag.value.push_str(text));
            (text, after)
        } else if let Some(comment) = rest.strip_prefix("<!--") {
            comment.split_once("-->").unwrap_or((comment, ""))
        } else if let Some((name, after)) = tag_at(rest) {
            tags.push(Tag {
                line,
                name: name.trim().to_ascii_uppercase(),
                value: String::new(),
            });
            (name, after)
        } else {
            let end = rest.match_indices('<').find(|(at, _)| *at > 0);
            let (text, after) = rest.split_at(end.map_or(rest.len(), |(at, _)| at));
            tags.last_mut()
                .into_iter()
                .for_each(|tag| tag.value.push_str(&unescaped(text)));
            (text, after)
        };
        line += read.matches('\n').count();
        rest = after;
    }
    tags
}

/// Returns the name of the tag that starts a text, and the rest. A lone `<` in a memo starts none.
fn tag_at(text: &str) -> Option<(&str, &str)> {
    let inner = text.strip_prefix('<')?;
    let end = inner.find(|one: char| !one.is_ascii_alphanumeric() && !"/._ ".contains(one))?;
    Some((&inner[..end], inner[end..].strip_prefix('>')?))
}

fn unescaped(text: &str) -> String {
    let mut pieces = text.split('&');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let entity = piece.split_once(';').and_then(|(name, rest)| {
            let character = match name {
                "amp" => '&',
                "lt" => '<',
                "gt" => '>',
                "quot" => '"',
                "apos" => '\'',
                "nbsp" => ' ',
                _ => char::from_u32(match name.strip_prefix("#x") {
                    Some(digits) => u32::from_str_radix(digits, 16).ok()?,
                    None => name.strip_prefix('#')?.parse().ok()?,
                })?,
            };
            Some((character, rest))
        });
        let (character, rest) = entity.unwrap_or(('&', piece));
        plain.push(character);
        plain.push_str(rest);
    }
    plain
}

/// Returns the tags inside each element with one of these names.
fn elements<'a>(mut tags: &'a [Tag], names: &str) -> Result<Vec<&'a [Tag]>, ReadError> {
    let mut found = Vec::new();
    while let Some(start) = tags.iter().position(|tag| is_listed(names, &tag.name)) {
        let (open, rest) = (&tags[start], &tags[start + 1..]);
        let end = rest
            .iter()
            .position(|tag| tag.name.trim_start_matches('/') == open.name);
        let end = end.filter(|end| rest[*end].name.starts_with('/'));
        let end = end.ok_or(ReadError::Damaged { line: open.line })?;
        found.push(&tags[start..=start + end]);
        tags = &rest[end..];
    }
    Ok(found)
}

/// Returns the line and the first value of each tag.
fn values(tags: &[Tag]) -> HashMap<&str, (usize, &str)> {
    let filled = tags.iter().rev().filter(|tag| !tag.value.trim().is_empty());
    filled
        .map(|tag| (tag.name.as_str(), (tag.line, tag.value.trim())))
        .collect()
}

fn date(text: &str) -> Option<Date> {
    Date::strptime("%Y%m%d", text.replace('-', "").get(..8)?).ok()
}

/// A statement, and the lines and indexes of its debits if no amount is negative.
pub type Parsed = (Part, Vec<(usize, usize)>);

pub fn parse(text: &str, books: Books<'_>) -> Result<Vec<Parsed>, ReadError> {
    let tags = tags(text);
    let statements = elements(&tags, "STMTRS CCSTMTRS")?;
    statements
        .into_iter()
        .map(|tags| statement(tags, books))
        .collect()
}

/// The IDs of a statement's transactions, and of those that other transactions replace or delete.
struct Corrections<'a> {
    present: HashSet<&'a str>,
    corrected: HashSet<&'a str>,
}

impl<'a> Corrections<'a> {
    fn new(tags: &'a [Tag]) -> Self {
        let ids = |name: &str| {
            let named = tags.iter().filter(|tag| tag.name == name);
            named.map(|tag| tag.value.trim()).collect()
        };
        Self {
            present: ids("FITID"),
            corrected: ids("CORRECTFITID"),
        }
    }

    /// Returns why the transaction with these fields doesn't count.
    fn reason(&self, fields: &HashMap<&str, (usize, &str)>) -> Option<Reason> {
        let field = |name: &str| fields.get(name).map(|(_, value)| *value);
        let target = field("CORRECTFITID");
        if target.is_some_and(|id| !self.present.contains(id)) {
            return Some(Reason::CorrectsEarlier);
        }
        let is_replaced =
            field("FITID").is_some_and(|id| self.corrected.contains(id) && Some(id) != target);
        let is_deletion =
            field("CORRECTACTION").is_some_and(|action| action.eq_ignore_ascii_case("DELETE"));
        (is_replaced || is_deletion).then_some(Reason::Corrected)
    }
}

fn statement(tags: &[Tag], books: Books<'_>) -> Result<Parsed, ReadError> {
    let all = values(tags);
    let value = |name| all.get(name).map_or("", |(_, value)| value);
    let mut part = Part {
        account: value("ACCTID").to_owned(),
        first_day: date(value("DTSTART")).filter(|day| books.is_plausible(*day)),
        last_day: date(value("DTEND")).map(|day| day.min(books.today)),
        ..Part::default()
    };
    part.note_currency(value("CURDEF"), books);
    let mut positive_debits = Vec::new();
    let corrections = Corrections::new(tags);
    for element in elements(tags, "STMTTRN STMTTRNP")? {
        let fields = values(element);
        let field = |name| fields.get(name).copied().unwrap_or((element[0].line, ""));
        let (line, amount) = field("TRNAMT");
        let pending = (element[0].name == "STMTTRNP").then_some(Reason::NotBooked);
        if let Some(reason) = pending.or_else(|| corrections.reason(&fields)) {
            let text = [field("NAME").1, amount].join(" ");
            part.left_out
                .push(LeftOut::new(element[0].line, reason, &text));
            continue;
        }
        // Under `ORIGCURRENCY`, the amount has already been converted.
        if element.iter().any(|tag| tag.name == "CURRENCY") {
            part.note_currency(field("CURSYM").1, books);
        }
        let amount = part.amount(line, amount, books)?;
        let (date_line, posted) = field("DTPOSTED");
        let day = checked_date(date(posted), date_line, posted, books)?;
        if amount > 0 && is_listed(DEBIT_TYPES, &field("TRNTYPE").1.to_ascii_uppercase()) {
            positive_debits.push((line, part.transactions.len()));
        }
        let texts = [field("EXTDNAME").1, field("MEMO").1];
        part.transactions.push(Transaction {
            bank_id: field("FITID").1.to_owned(),
            ..Transaction::new(day, amount, field("NAME").1, &texts)
                .with_reference(field("REFNUM").1)
        });
    }
    // Many banks give the balance on the day of the download, which isn't the balance after these transactions.
    if let Some(ledger) = elements(tags, "LEDGERBAL")?
        .first()
        .map(|tags| values(tags))
        && let Some((line, amount)) = ledger.get("BALAMT")
        && let Some(day) = ledger.get("DTASOF").and_then(|(_, day)| date(day))
        && date(value("DTEND")).is_some_and(|end| day <= end)
        && part.transactions.iter().all(|one| one.date <= day)
    {
        part.closing = Some((*line, part.amount(*line, amount, books)?));
    }
    if part.transactions.iter().any(|one| one.amount < 0) {
        positive_debits.clear();
    }
    Ok((part, positive_debits))
}

/// Asks about a statement that has no negative amount, although it has debits.
pub fn doubt(parsed: &[Parsed]) -> Option<Doubt> {
    parsed.iter().find_map(|(part, positive_debits)| {
        let &(line, index) = positive_debits.first()?;
        let transaction = &part.transactions[index];
        Some(Doubt::Signs {
            line,
            description: transaction.description.clone(),
            amount: transaction.amount,
        })
    })
}

pub(crate) fn settle_signs(parsed: Vec<Parsed>, layout: &Layout) -> Result<Vec<Part>, Stop> {
    if let (Some(doubt), Some(Signs::Mixed) | None) = (doubt(&parsed), layout.signs) {
        return Err(doubt.into());
    }
    let mut parts = Vec::new();
    for (mut part, positive_debits) in parsed {
        if layout.signs == Some(Signs::PositiveIsOut) {
            for (_, index) in positive_debits {
                part.transactions[index].amount *= -1;
            }
        }
        parts.push(part);
    }
    Ok(parts)
}
