//! Checks an uploaded archive against the chain.

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, mpsc};

use folkmoot_api::action::Action;
use folkmoot_api::books::{self, is_booked};
use folkmoot_journal::{Group, PrivateTexts};
use folkmoot_rules::SeatId;
use folkmoot_services::founding::FOUNDER_LIST;
use folkmoot_words::say;

use super::archive::{Archive, FORMAT, InviteeRow, TextRow};
use crate::books::Payment;
use crate::register::{Privacy, Reference, TextKind};
use crate::request::RequestContext;

/// The length of a salt. With any other length, the start of a text could be moved into it without changing the hash.
const SALT_DIGITS: usize = 32;

/// Reads the uploaded file. An error is a sentence for the member.
pub(super) fn read_upload(req: &RequestContext, group: &Group) -> Result<Archive, String> {
    let words = &req.words;
    let archive = serde_json::from_slice::<Archive>(&req.file).ok();
    let archive = archive.filter(|one| one.format == FORMAT);
    let archive = archive.ok_or_else(|| say!(words, "fault-archive-format", format = FORMAT))?;
    if archive.group != group.address() || archive.chain_id != req.site.settings.chain_id {
        let (group, chain) = (
            words.foreign(&archive.group),
            words.foreign(&archive.chain_id),
        );
        return Err(say!(
            words,
            "fault-archive-group",
            group = group,
            chain = chain
        ));
    }
    if let Some(text) = archive.texts.iter().find(|text| !is_intact(text)) {
        return Err(say!(
            words,
            "fault-archive-text",
            hash = words.foreign(&text.hash)
        ));
    }
    if let Some(invitee) = first_unlisted(&archive) {
        return Err(say!(
            words,
            "fault-archive-invitee",
            name = words.quoted(&invitee.name)
        ));
    }
    if let Some(id) = archive.discussion.first_invalid(group) {
        return Err(say!(words, "fault-archive-post", id = id.to_string()));
    }
    match has_fitting_settings(req, group, &archive) {
        true => Ok(archive),
        false => Err(req.t("fault-archive-settings")),
    }
}

fn is_intact(text: &TextRow) -> bool {
    text.salt.len() == SALT_DIGITS
        && TextKind::parse(&text.kind).as_str() == text.kind
        && Reference::of(&text.salt, &text.body).hex() == text.hash
}

/// Finds an invitee who isn't at their place in the list that their batch names by its hash.
fn first_unlisted(archive: &Archive) -> Option<&InviteeRow> {
    let lists: HashMap<&String, Vec<String>> = (archive.texts.iter())
        .filter_map(|text| Some((&text.hash, serde_json::from_str(&text.body).ok()?)))
        .collect();
    archive.invitees.iter().find(|one| {
        if one.list == FOUNDER_LIST {
            return !one.name.is_empty();
        }
        let names = lists.get(&one.list);
        names.and_then(|names| names.get(one.place as usize)) != Some(&one.name)
    })
}

/// Whether the archive is as private as its texts show the group to be, and has a currency of the group's books.
fn has_fitting_settings(req: &RequestContext, group: &Group, archive: &Archive) -> bool {
    let has = |kind: TextKind| archive.texts.iter().any(|text| text.kind == kind.as_str());
    let is_private_enough = match Privacy::from(archive.privacy.clone()) {
        Privacy::Members => true,
        Privacy::Names => !has(TextKind::Text),
        Privacy::Public => !has(TextKind::Text) && !has(TextKind::Name),
    };
    let (denom, mut sums) = (
        books::denom(&archive.currency),
        group.state.treasury.sums.iter(),
    );
    let has_no_books = archive.currency.is_empty() || req.books_denom(group).is_none();
    is_private_enough && (has_no_books || sums.any(|sum| sum.balance.denom == denom))
}

/// Returns how many of the texts that the chain refers to are missing from the archive, and how many it refers to.
pub(super) fn count_missing(
    req: &RequestContext,
    group: &Group,
    archive: &Archive,
) -> (usize, usize) {
    let texts: HashMap<_, _> = (archive.texts.iter())
        .filter_map(|text| Some((Reference::from_hex(&text.hash)?, &text.body)))
        .collect();
    let mut wanted = references(req, group);
    let receipts = wanted.iter().filter_map(|one| {
        let payment: Payment = serde_json::from_str(texts.get(one)?).ok()?;
        Some(payment.receipt?.1)
    });
    let receipts = Vec::from_iter(receipts);
    wanted.extend(receipts);
    let missing = wanted.iter().filter(|one| !texts.contains_key(one));
    (missing.count(), wanted.len())
}

/// Returns the references in a group's names, proposals, ballots, invitations and books.
fn references(req: &RequestContext, group: &Group) -> HashSet<Reference> {
    let (sender, collected) = mpsc::channel();
    let group = Arc::new(group.on_chain().clone()).reveal(Arc::new(Collector(sender)));
    let mut all: HashSet<_> = collected.try_iter().collect();
    let paid = group
        .history
        .movements
        .iter()
        .filter(|one| is_booked(&one.coin));
    let mut payees = Vec::from_iter(paid.map(|one| &one.other));
    for proposal in group.proposals() {
        let ballots = group.on_chain().ballots(proposal);
        all.extend(
            ballots
                .iter()
                .filter_map(|one| Reference::parse(&one.reason)),
        );
        payees.extend(
            proposal
                .content
                .actions
                .iter()
                .filter_map(|action| match action {
                    Action::Spend { to, amount, .. } if amount.iter().all(is_booked) => Some(to),
                    _ => None,
                }),
        );
    }
    payees.retain(|payee| req.chain.group(payee).is_none());
    all.extend(payees.iter().filter_map(|one| Reference::from_address(one)));
    let (entries, batches) = (group.history.entries().iter(), group.batches().iter());
    all.extend(entries.filter_map(|one| Reference::parse(&one.entry.reference)));
    all.extend(batches.filter_map(|one| Reference::from_bytes(&one.spec.list)));
    all
}

/// Reports each reference that it is asked to resolve, and resolves none.
struct Collector(mpsc::Sender<Reference>);

impl PrivateTexts for Collector {
    fn text(&self, on_chain: &str) -> Option<String> {
        self.0.send(Reference::parse(on_chain)?).ok()?;
        None
    }

    fn name(&self, _: SeatId, on_chain: &str) -> Option<String> {
        self.text(on_chain)
    }
}
