//! Names the members and groups that appear in the books.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::types::NamedGroup;
use crate::base::context::Context;
use crate::base::group_names::label;
use crate::base::member_names::member_name;
use crate::base::secret::id_of;

pub(crate) fn member_names(words: &Words, group: &Group, seats: &[SeatId]) -> String {
    let names = seats.iter().map(|seat| member_name(words, group, *seat));
    words.list(names)
}

/// Quotes a group's name for a sentence, and tells it from any namesake.
pub(crate) fn quoted(cx: Context<'_>, group: &Group) -> String {
    say!(cx.words, "quoted", text = label(cx.chain, cx.words, group))
}

pub(crate) fn named(group: &Group) -> NamedGroup {
    NamedGroup {
        address: group.address().to_owned(),
        name: group.name().to_owned(),
    }
}

/// Names a current or former partner as the joint group does, which tells namesakes apart.
pub(crate) fn partner_named(cx: Context<'_>, joint: &Group, address: &str) -> NamedGroup {
    let shown = cx.model.group(joint.address()).unwrap_or(joint);
    let seat = shown.state.seats.last_of(address);
    let name = seat.map(|seat| seat.name.as_str());
    let name = name.or_else(|| cx.chain.group(address).map(Group::name));
    NamedGroup {
        address: address.to_owned(),
        name: name.unwrap_or_default().to_owned(),
    }
}

/// Returns an ID that is short enough to type.
pub(crate) fn short_id(source: &str) -> String {
    id_of(source)[..12].to_owned()
}
