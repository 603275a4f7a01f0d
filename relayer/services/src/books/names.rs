//! Names the members and groups that appear in the books.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::invited;
use super::types::NamedGroup;
use crate::context::Context;
use crate::group_names::label;
use crate::member_names::has_namesake;
use crate::register::Reference;

/// Returns a member's name, with their number only if another member's name could be mistaken for it.
pub fn member_name(words: &Words, group: &Group, seat: SeatId) -> String {
    let seat = invited::seat_of(group, seat);
    if seat >= invited::FIRST && group.remote().is_none() {
        return say!(words, "dues-name-unknown");
    }
    let member = group.state.seats.get(seat);
    if member.is_none() && group.remote().is_some() {
        return say!(words, "remote-member", group = words.foreign(group.name()));
    }
    let name = member.map_or("", |member| &member.name);
    if Reference::parse(name).is_some() {
        return say!(words, "member-number", seat = seat.to_string());
    }
    match name.is_empty() || member.is_some_and(|member| has_namesake(group, member)) {
        true => format!("{} ({seat})", words.foreign(name)),
        false => words.foreign(name),
    }
}

pub(super) fn member_names(words: &Words, group: &Group, seats: &[SeatId]) -> String {
    let names = seats.iter().map(|seat| member_name(words, group, *seat));
    words.list(names)
}

/// Quotes a group's name for a sentence, and tells it from any namesake.
pub(super) fn quoted(cx: Context<'_>, group: &Group) -> String {
    say!(cx.words, "quoted", text = label(cx.chain, cx.words, group))
}

pub(super) fn named(group: &Group) -> NamedGroup {
    NamedGroup {
        address: group.address().to_owned(),
        name: group.name().to_owned(),
    }
}

/// Names a current or former partner as the joint group does, which tells namesakes apart.
pub(super) fn partner_named(cx: Context<'_>, joint: &Group, address: &str) -> NamedGroup {
    let shown = cx.model.group(joint.address()).unwrap_or(joint);
    let seat = shown.state.seats.last_of(address);
    let name = seat.map(|seat| seat.name.as_str());
    let name = name.or_else(|| cx.chain.group(address).map(Group::name));
    NamedGroup {
        address: address.to_owned(),
        name: name.unwrap_or_default().to_owned(),
    }
}
