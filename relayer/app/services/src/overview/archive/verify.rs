//! Checks an uploaded archive against the chain.

use std::collections::HashMap;

use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::Value;

use super::file::{Archive, FORMAT, InviteeRow, TextRow};
use super::references;
use super::staged::StagedFiles;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::members::ListRecord;
use crate::base::register::{Privacy, Reference, TextKind};
use crate::books::{self, Payment};
use crate::governance::founding::FOUNDER_LIST;

/// The code of an error whose detail says, in the caller's language, what is wrong with the archive.
pub const INVALID_ARCHIVE: &str = "archive-invalid";
/// The length of a salt. With any other length, the start of a text could be moved into it without changing the hash.
const SALT_DIGITS: usize = 32;

fn invalid(sentence: String) -> Error {
    Error::new(422, INVALID_ARCHIVE).because(sentence)
}

/// Reads an uploaded file.
pub fn parse(cx: Context<'_>, file: &[u8]) -> Result<Archive, Error> {
    check_format(cx, serde_json::from_slice(file).ok())
}

/// Reads an archive that was part of a JSON body.
pub fn parse_value(cx: Context<'_>, json: Value) -> Result<Archive, Error> {
    check_format(cx, serde_json::from_value(json).ok())
}

fn check_format(cx: Context<'_>, archive: Option<Archive>) -> Result<Archive, Error> {
    let archive = archive.filter(|archive| archive.format == FORMAT);
    archive.ok_or_else(|| unreadable(cx))
}

pub(super) fn unreadable(cx: Context<'_>) -> Error {
    invalid(say!(cx.words, "fault-archive-format", format = FORMAT))
}

pub(super) fn check(
    cx: Context<'_>,
    group: &Group,
    chain_id: &str,
    archive: &Archive,
    files: &StagedFiles,
) -> Result<(), Error> {
    let words = cx.words;
    if archive.group != group.address() || archive.chain_id != chain_id {
        let group = words.foreign(&archive.group);
        let chain = words.foreign(&archive.chain_id);
        return Err(invalid(say!(
            words,
            "fault-archive-group",
            group = group,
            chain = chain
        )));
    }
    let is_changed = |text: &&TextRow| text.staged_in(files).is_none() && !is_intact(text);
    if let Some(text) = archive.texts.iter().find(is_changed) {
        let hash = words.foreign(&text.hash);
        return Err(invalid(say!(words, "fault-archive-text", hash = hash)));
    }
    if let Some(invitee) = first_unlisted(archive) {
        let name = words.quoted(&invitee.name);
        return Err(invalid(say!(words, "fault-archive-invitee", name = name)));
    }
    if let Some(id) = archive.discussion.first_invalid(group, files) {
        return Err(invalid(say!(
            words,
            "fault-archive-post",
            id = id.to_string()
        )));
    }
    if !has_fitting_settings(cx, group, archive) {
        return Err(invalid(say!(words, "fault-archive-settings")));
    }
    Ok(())
}

pub(super) fn is_intact(text: &TextRow) -> bool {
    text.salt.len() == SALT_DIGITS
        && TextKind::parse(&text.kind).as_str() == text.kind
        && Reference::of(&text.salt, &text.body).hex() == text.hash
}

/// Finds an invitee who isn't at their place in the list that their batch names by its hash.
fn first_unlisted(archive: &Archive) -> Option<&InviteeRow> {
    let lists: HashMap<&String, ListRecord> = (archive.texts.iter())
        .filter_map(|text| {
            Some((
                &text.hash,
                serde_json::from_slice(text.body.as_bytes()).ok()?,
            ))
        })
        .collect();
    let public_names: HashMap<Reference, String> = (archive.texts.iter())
        .filter(|text| text.kind == TextKind::Record.as_str())
        .filter_map(|text| {
            Some((
                Reference::from_hex(&text.hash)?,
                serde_json::from_slice(text.body.as_bytes()).ok()?,
            ))
        })
        .collect();
    let is_public = !Privacy::from(archive.privacy.clone()).hides_names();
    archive.invitees.iter().find(|invitee| {
        if invitee.list == FOUNDER_LIST {
            return !invitee.name.is_empty();
        }
        let list = lists.get(&invitee.list);
        let Some(listed) = list.and_then(|list| list.names.get(invitee.place as usize)) else {
            return true;
        };
        match Reference::parse(listed).filter(|_| is_public) {
            // An erased name can't be compared.
            Some(name) => public_names
                .get(&name)
                .is_some_and(|name| *name != invitee.name),
            None => *listed != invitee.name,
        }
    })
}

/// Whether the archive is as private as its texts show the group to be, and has a currency of the group's books.
fn has_fitting_settings(cx: Context<'_>, group: &Group, archive: &Archive) -> bool {
    let has = |kind: TextKind| archive.texts.iter().any(|text| text.kind == kind.as_str());
    let is_private_enough = match Privacy::from(archive.privacy.clone()) {
        Privacy::Members => true,
        Privacy::Names => !has(TextKind::Text),
        Privacy::Public => !has(TextKind::Text) && !has(TextKind::Name),
    };
    let denom = folkmoot_api::books::denom(&archive.currency);
    let mut sums = group.state.treasury.sums.iter();
    let has_no_books = archive.currency.is_empty() || books::denom(cx, group).is_none();
    is_private_enough && (has_no_books || sums.any(|sum| sum.balance.denom == denom))
}

/// Returns how many of the texts that the chain refers to are missing from the archive, and how many it refers to.
pub(super) fn count_missing(cx: Context<'_>, group: &Group, archive: &Archive) -> (usize, usize) {
    let texts: HashMap<_, _> = (archive.texts.iter())
        .filter_map(|text| Some((Reference::from_hex(&text.hash)?, &text.body)))
        .collect();
    let mut wanted = references::all_in(cx.chain, group);
    // The group may have deleted the receipts of requests that failed.
    let failed = references::failed_requests(group);
    let needed = wanted
        .iter()
        .filter(|reference| !failed.contains_key(reference));
    let receipts = needed.filter_map(|reference| {
        let payment: Payment = serde_json::from_slice(texts.get(reference)?.as_bytes()).ok()?;
        Some(payment.receipt?.1)
    });
    let receipts: Vec<_> = receipts.collect();
    wanted.extend(receipts);
    let missing = wanted
        .iter()
        .filter(|reference| !texts.contains_key(reference));
    (missing.count(), wanted.len())
}
