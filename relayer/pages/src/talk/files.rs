//! Attachments in a proposal's discussion. A file is stored, hashed and offered for download, but never parsed or
//! displayed.

use axum::http::request::Parts;
use axum::http::{Method, StatusCode};
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::store::{Kind, Post, Taken};
use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::signing::require_sign_in;
use crate::site::Pages;
use crate::ui::{Form, Page, Text};
use crate::visit::Visit;

const MEGABYTE: u64 = 1_000_000;
/// The largest file in bytes. The whole request is held in memory.
const MAX_FILE: u64 = 2 * MEGABYTE;
/// An allowance for the rest of the multipart form, in bytes.
const AROUND: u64 = 64_000;
/// The most files that one seat can attach to one proposal.
const MAX_IN_THREAD: u64 = 5;
/// A seat's quota in bytes, so that one member can't use up the group's.
const MAX_OF_SEAT: u64 = 20 * MEGABYTE;
/// A group's quota in bytes, so that one group can't fill the disk.
const MAX_OF_GROUP: u64 = 100 * MEGABYTE;

/// A request extension that raises the body limit to this many bytes, because a signed-in member is uploading a file.
#[derive(Debug, Clone, Copy)]
pub struct Upload(pub usize);

impl Upload {
    /// Decides from the headers, before the body is read, so that non-members keep the ordinary limit.
    pub(crate) fn of(pages: &Pages, head: &Parts) -> Option<Self> {
        let path = head
            .uri
            .path()
            .strip_prefix("/groups/")?
            .strip_suffix("/talk");
        let (group, _) = path
            .filter(|_| head.method == Method::POST)?
            .split_once("/proposals/")?;
        let visit = Visit::new(pages, head);
        visit
            .model
            .group(group)?
            .state
            .seats
            .of(visit.signed_in()?)?;
        usize::try_from(MAX_FILE + AROUND).ok().map(Self)
    }
}

#[derive(Serialize, Deserialize)]
struct Details {
    bytes: u64,
    sha256: String,
}

pub(super) fn path_of(file: &Post) -> String {
    format!("/files/{}", file.id)
}

/// Adds and handles the upload form.
pub(super) async fn attach(page: &mut Page<'_>, group: &Group, thread: &str) {
    let (visit, words) = (page.visit, &page.visit.words);
    page.heading("attach-a-file");
    page.text(say!(
        words,
        "about-files",
        megabytes = MAX_FILE / MEGABYTE,
        count = MAX_IN_THREAD
    ));
    let mut form = Form::new(visit, "attach");
    let (name, bytes) = (form.file(MAX_TITLE), visit.file.len() as u64);
    if !(1..=MAX_FILE).contains(&bytes) {
        form.fault(
            "file",
            say!(words, "fault-file-size", bytes = bytes, limit = MAX_FILE),
        );
    }
    if let Some(name) = form.taken(name) {
        page.attempt(keep(visit, group, thread, name).await);
    }
    page.form(form);
}

async fn keep(visit: &Visit, group: &Group, thread: &str, name: String) -> Reply {
    let details = Details {
        bytes: visit.file.len() as u64,
        sha256: hex::encode(Sha256::digest(&visit.file)),
    };
    let details = serde_json::json!(details).to_string();
    let post = super::post(visit, group, thread, Kind::File, name, details)?;
    visit.site.talk.attach(&post, &visit.file, has_room).await?;
    Ok(Answer::at(visit.here()))
}

fn has_room(taken: Taken) -> Result<(), Refusal> {
    let limits = [
        ("files-of-thread", taken.in_thread, MAX_IN_THREAD),
        ("files-of-seat", taken.of_seat, MAX_OF_SEAT),
        ("files-of-group", taken.of_group, MAX_OF_GROUP),
    ];
    match limits.into_iter().find(|(_, found, limit)| found > limit) {
        Some((slug, found, limit)) => {
            Err(Refusal::new(StatusCode::CONFLICT, slug).because(format!("{found} > {limit}")))
        }
        None => Ok(()),
    }
}

/// Shows a file's name as a link, with its size and hash.
pub(super) fn show(page: &mut Page<'_>, file: &Post) {
    let words = &page.visit.words;
    if let Ok(Details { bytes, sha256 }) = serde_json::from_str(&file.details) {
        let link = Text::link(words.foreign(&file.text), path_of(file));
        page.facts([
            ("file", link.noted(say!(words, "bytes", count = bytes))),
            ("hash", Text::code(sha256)),
        ]);
    }
}

/// Serves a file to the members of its group, and to its author even after they have left.
pub(crate) async fn download(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "file");
    let Some(wallet) = require_sign_in(&mut page) else {
        return page.done();
    };
    let file = visit.site.talk.get(visit.id()?).await?;
    if !super::is_own(visit, &file) {
        let group = visit.model.group(&file.group);
        let group = group.filter(|group| group.state.seats.of(wallet).is_some());
        if !file.belongs_to(group.ok_or_else(|| Refusal::forbidden("not-a-member"))?) {
            return Err(Refusal::missing("no-such-path"));
        }
    }
    let content = visit.site.talk.content(file.id).await?;
    Ok(Answer::Download(file.text, content))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seat_and_a_group_have_room_up_to_their_limits() {
        let with = |of_seat, of_group| {
            has_room(Taken {
                in_thread: 1,
                of_seat,
                of_group,
            })
            .is_ok()
        };
        assert!(with(MAX_OF_SEAT, MAX_OF_GROUP));
        assert!(!with(MAX_OF_SEAT + 1, MAX_OF_GROUP) && !with(1, MAX_OF_GROUP + 1));
    }
}
