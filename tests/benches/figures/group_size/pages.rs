//! The ordinary pages of a group, each with the person who opens it.

use super::setup::Group;

#[derive(Clone, Copy)]
pub enum Viewer {
    Member,
    Inviter,
    /// Somebody who has just joined.
    Newcomer,
    /// Somebody who hasn't signed in.
    Visitor,
}

/// The pages below the group's path that need nothing else to be opened.
const OF_THE_GROUP: [(&str, &str); 32] = [
    ("Proposals", "proposals"),
    ("Proposals, searched", "proposals?search=solar+roof"),
    ("Members", "seats"),
    ("Members, searched", "seats?search=marsh"),
    ("A member", "seats/12"),
    ("Roles", "roles"),
    ("Rules", "charter"),
    ("Elections", "elections"),
    ("Money", "treasury"),
    ("Bookkeeping", "books"),
    ("Dues", "dues"),
    ("Delegations", "delegations"),
    ("Discussion", "talk"),
    ("Meetings", "meetings"),
    ("About", "about"),
    ("Polls", "polls"),
    ("Invitations", "invitations"),
    ("Privacy", "privacy"),
    ("Health", "health"),
    ("Oversight", "house"),
    ("New proposal", "propose"),
    ("Form: a statement", "propose/statement"),
    ("Form: repay a member", "payments/new?payee=member"),
    ("Form: remove a member", "propose/remove"),
    ("Form: change a member", "propose/change"),
    ("Form: appoint", "propose/appoint"),
    ("Form: representative", "propose/representative"),
    ("Form: election", "propose/election"),
    ("Form: tellers", "propose/tellers"),
    ("Form: delegate", "do/delegate"),
    ("Form: nominate", "do/nominate"),
    ("Form: guardians", "backup"),
];

/// Returns each page's label, viewer and path.
pub fn all(group: &Group) -> Vec<(&'static str, Viewer, String)> {
    let link = group.links.last().map_or("", String::as_str);
    let invitation = link.split('#').next().unwrap_or_default();
    let open = format!("proposals/{}", group.open);
    let past = format!("proposals/{}", group.past);
    let mut pages = vec![
        ("Home", Viewer::Member, "/".to_owned()),
        ("Home of the inviter", Viewer::Inviter, "/".to_owned()),
        (
            "Group",
            Viewer::Member,
            format!("/groups/{}", group.address),
        ),
        ("An open proposal", Viewer::Member, group.at(&open)),
        (
            "Its discussion",
            Viewer::Member,
            group.at(&format!("{open}/talk")),
        ),
        ("A past proposal", Viewer::Member, group.at(&past)),
        (
            "Its record",
            Viewer::Member,
            group.at(&format!("{past}/record")),
        ),
        // Only officers may read it.
        (
            "Dues, a report",
            Viewer::Inviter,
            group.at("dues?amount=20&first-day=2025-01-01"),
        ),
        ("Dues, who is behind", Viewer::Inviter, group.at("dues")),
        ("A meeting", Viewer::Inviter, group.meeting.clone()),
        (
            "A list of invitations",
            Viewer::Inviter,
            group.at("invitations/1"),
        ),
        ("An invitation", Viewer::Visitor, invitation.to_owned()),
        (
            "After joining",
            Viewer::Newcomer,
            group.at("backup?joined=yes"),
        ),
        (
            "Search",
            Viewer::Member,
            "/search?search=solar+roof".to_owned(),
        ),
        ("Account", Viewer::Member, "/account".to_owned()),
        ("My data", Viewer::Member, "/my-data".to_owned()),
    ];
    pages.extend(OF_THE_GROUP.map(|(label, page)| (label, Viewer::Member, group.at(page))));
    pages
}
