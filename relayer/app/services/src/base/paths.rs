//! Builds the paths of pages, for the web app and for the notices that link to it.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use folkmoot_api::action::Action;
use folkmoot_rules::{ProposalId, SeatId};

/// The query parameter and form field that name the meeting at which a new proposal is voted on.
pub const MEETING: &str = "meeting";
/// The page on which a member gets a passkey for another host name.
pub const NEW_ADDRESS: &str = "/new-address";
/// The page on which a member adds and removes her devices.
pub const DEVICES: &str = "/account/devices";

/// The query parameter that selects the page of a discussion by one of its comments.
pub const COMMENT: &str = "comment";

pub const RECOVER: &str = "/recover";

pub const HOST: &str = "/host";

/// The page on which a group asks for oversight, or offers it.
pub const NEW_OVERSIGHT: &str = "/oversight/new";

pub fn group(group: &str) -> String {
    format!("/groups/{group}")
}

/// Returns the path of one of a group's pages.
pub fn below(group: &str, page: &str) -> String {
    format!("/groups/{group}/{page}")
}

pub fn proposal(group: &str, proposal: ProposalId) -> String {
    format!("/groups/{group}/proposals/{proposal}")
}

/// Returns the link of a document that has no address of its own, because it is the text of its proposal.
pub fn documents(origin: &str, group: &str) -> String {
    format!("{origin}/groups/{group}#documents")
}

/// Returns the path of an uploaded document. Unlike its ID, its hash stays the same on another host.
pub fn document(group: &str, sha256: &str) -> String {
    below(group, &format!("documents/{sha256}"))
}

/// Returns the path of a proposal form, with some fields prefilled.
pub fn propose(group: &str, kind: &str, fields: &[(&str, &str)]) -> String {
    with(&below(group, &format!("propose/{kind}")), fields)
}

/// The kind of proposal form whose link contains the actions.
pub const PREPARED: &str = "prepared";

/// Returns the path of a form that proposes exactly these actions.
pub fn prepared(group: &str, title: &str, actions: &[Action]) -> String {
    let encoded = URL_SAFE_NO_PAD.encode(serde_json::to_vec(actions).unwrap_or_default());
    propose(group, PREPARED, &[("title", title), ("actions", &encoded)])
}

/// Decodes the parameter `actions` of a path from [`prepared`].
pub fn prepared_actions(encoded: &str) -> Option<Vec<Action>> {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(encoded).ok()?).ok()
}

pub fn plan(id: &str) -> String {
    format!("/ventures/{id}")
}

/// Returns the path of a draft or a sharing round.
pub fn topic(group: &str, id: i64) -> String {
    below(group, &format!("talk/{id}"))
}

pub fn thread(group: &str, id: i64) -> String {
    below(group, &format!("threads/{id}"))
}

pub fn meeting(group: &str, meeting: i64) -> String {
    format!("/groups/{group}/meetings/{meeting}")
}

pub fn poll(group: &str, id: i64) -> String {
    below(group, &format!("polls/{id}"))
}

pub fn seat(group: &str, seat: SeatId) -> String {
    format!("/groups/{group}/seats/{seat}")
}

/// Returns the path of the page for choosing a wallet, which then redirects to `back`.
pub fn wallet(back: &str) -> String {
    with("/wallet", &[("back", local(back))])
}

/// Appends query parameters to a path.
pub fn with(path: &str, query: &[(&str, &str)]) -> String {
    let mut encoder = url::form_urlencoded::Serializer::new(String::new());
    match encoder.extend_pairs(query).finish().as_str() {
        "" => path.to_owned(),
        query if path.contains('?') => format!("{path}&{query}"),
        query => format!("{path}?{query}"),
    }
}

/// Returns `path` if it stays on this site, and otherwise the home page. This prevents open redirects.
pub fn local(path: &str) -> &str {
    let is_plain = path
        .bytes()
        .all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    if is_plain && path.starts_with('/') && !path.starts_with("//") {
        path
    } else {
        "/"
    }
}

/// Returns the path of a page of the shared resources.
pub fn commons(below: impl std::fmt::Display) -> String {
    format!("/commons/{below}")
}
