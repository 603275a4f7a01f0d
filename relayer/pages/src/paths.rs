//! Builds the paths of pages.

use folkmoot_rules::{ProposalId, SeatId};

/// The query parameter and form field that name the meeting at which a new proposal is voted on.
pub(crate) const MEETING: &str = "meeting";
/// The page on which a member gets a passkey for another host name.
pub(crate) const NEW_ADDRESS: &str = "/new-address";

pub(crate) const HOST: &str = "/host";

/// The page on which a group asks for oversight, or offers it.
pub(crate) const NEW_OVERSIGHT: &str = "/oversight/new";

pub(crate) fn group(group: &str) -> String {
    format!("/groups/{group}")
}

/// Returns the path of one of a group's pages.
pub(crate) fn below(group: &str, page: &str) -> String {
    format!("/groups/{group}/{page}")
}

pub(crate) fn proposal(group: &str, proposal: ProposalId) -> String {
    format!("/groups/{group}/proposals/{proposal}")
}

/// Returns the link of a document that has no address of its own, because it is the text of its proposal.
pub(crate) fn documents(origin: &str, group: &str) -> String {
    format!("{origin}/groups/{group}#documents")
}

/// Returns the path of an uploaded document. Unlike its ID, its hash stays the same on another host.
pub(crate) fn document(group: &str, sha256: &str) -> String {
    below(group, &format!("documents/{sha256}"))
}

pub(crate) fn thread(group: &str, id: i64) -> String {
    below(group, &format!("threads/{id}"))
}

pub(crate) fn meeting(group: &str, meeting: i64) -> String {
    format!("/groups/{group}/meetings/{meeting}")
}

pub(crate) fn poll(group: &str, id: i64) -> String {
    below(group, &format!("polls/{id}"))
}

pub(crate) fn seat(group: &str, seat: SeatId) -> String {
    format!("/groups/{group}/seats/{seat}")
}

/// Returns the path of the page for choosing a wallet, which then redirects to `back`.
pub(crate) fn wallet(back: &str) -> String {
    with("/wallet", &[("back", local(back))])
}

/// Appends query parameters to a path.
pub(crate) fn with(path: &str, query: &[(&str, &str)]) -> String {
    match serde_urlencoded::to_string(query)
        .unwrap_or_default()
        .as_str()
    {
        "" => path.to_owned(),
        query if path.contains('?') => format!("{path}&{query}"),
        query => format!("{path}?{query}"),
    }
}

/// Returns `path` if it stays on this site, and otherwise the home page. This prevents open redirects.
pub(crate) fn local(path: &str) -> &str {
    let is_plain = path
        .bytes()
        .all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    if is_plain && path.starts_with('/') && !path.starts_with("//") {
        path
    } else {
        "/"
    }
}
