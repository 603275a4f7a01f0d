//! Says who reads the list, and which changes fit an entry.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::has_joined;
use crate::base::permissions::Operation;
use crate::base::query::simplified;
use crate::base::register::members::{
    Entry, EntryChange, ListChange, MemberList, Status, first_vote_after,
};
use crate::governance::founding::check_name;

/// Returns the list to the group's own members. Anybody else may know only the seats.
pub fn require_reader<'g>(cx: Context<'_>, group: &'g Group) -> Result<MemberList<'g>, Error> {
    cx.require(group, Operation::ReadInvitations)?;
    Ok(MemberList::of(cx, group))
}

/// Whether a kind of change applies to an entry in its present state.
pub fn allows(group: &Group, entry: &Entry<'_>, change: &EntryChange) -> bool {
    let is_candidate = matches!(entry.status, Status::Invited | Status::Unconfirmed);
    match change {
        EntryChange::Detach => entry.seat.is_some() && entry.number != entry.account,
        // A member group leaves by its own decision, which a federation's co-op can't take once it has folded.
        EntryChange::End if entry.seat.is_some() => {
            let may_end = |seat: &SeatView| {
                !seat.holder.is_group() || group.is_federation() && has_joined(seat)
            };
            entry.is_member() && entry.seat.is_some_and(may_end)
        }
        EntryChange::Restore if entry.seat.is_some() => entry.awaits_removal(),
        _ if entry.seat.is_some() || entry.is_erased => false,
        EntryChange::Edit { .. } => !is_candidate,
        EntryChange::Confirm { .. } => is_candidate,
        EntryChange::Dismiss => entry.status == Status::Unconfirmed,
        EntryChange::End => entry.status == Status::Member,
        EntryChange::Restore => entry.status == Status::Former,
        EntryChange::Join { .. } | EntryChange::Erase => true,
    }
}

/// Returns the change as the log stores it: with lasting numbers, and without the details that stay the same.
pub(super) fn checked(
    cx: Context<'_>,
    group: &Group,
    list: &MemberList<'_>,
    wanted: ListChange,
) -> Result<ListChange, Error> {
    let ListChange { member, mut change } = wanted;
    let find = |number| {
        list.get(number)
            .ok_or_else(|| Error::missing("no-such-account").because(number))
    };
    let entry = find(member)?;
    let refuse = |key: &str| {
        let name = list.label(cx.words, member);
        Error::invalid("refused").because(say!(cx.words, key, name = name))
    };
    if !allows(group, &entry, &change) {
        let suits_seats = matches!(change, EntryChange::End | EntryChange::Restore);
        return Err(refuse(if entry.seat.is_some() && !suits_seats {
            "fault-entry-signed-in"
        } else {
            "fault-entry-state"
        }));
    }
    match &mut change {
        EntryChange::Edit {
            name,
            email,
            standing,
        } => {
            name.take_if(|name| name == entry.name);
            email.take_if(|email| email == entry.email);
            standing.take_if(|standing| *standing == entry.standing);
            name.as_deref().map(check_name).transpose()?;
            if name.is_none() && email.is_none() && standing.is_none() {
                return Err(refuse("fault-entry-unchanged"));
            }
        }
        EntryChange::Confirm { name } => check_name(name.as_deref().unwrap_or(entry.name))?,
        // Her ballot would undo the ending at once.
        EntryChange::End if first_vote_after(group, entry.account, cx.now()).is_some() => {
            return Err(refuse("fault-entry-voting"));
        }
        EntryChange::Join { account } => {
            let other = find(*account)?;
            // Otherwise a member could vanish from the list, and even from its log, without being told.
            let is_another_person =
                entry.has_been_member() && simplified(entry.name) != simplified(other.name);
            if other.number == entry.number || other.name.is_empty() || is_another_person {
                return Err(refuse("fault-entry-join"));
            }
            // A seat decides its entry's status, so joining would end her membership.
            if entry.is_member() && other.seat.is_some() && !other.is_member() {
                return Err(refuse("fault-entry-join-former"));
            }
            *account = other.number;
        }
        _ => {}
    }
    // That is her seat, or else her lasting number.
    Ok(ListChange {
        member: entry.account,
        change,
    })
}
