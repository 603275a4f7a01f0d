//! Tells a federation's new people what to do next, and its officers what has happened to a co-op or its delegate.

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::coops::{folded, own_coop, own_delegate, without_office};
use super::handover::approving_officers;
use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::membership::stands_for_coop;
use crate::base::notices::notice::{Delivery, Notice, RECENT};
use crate::base::paths;
use crate::base::people::delegates;
use crate::base::people::succession::Succession;
use crate::base::permissions::Office;
use crate::base::register::members::MemberList;

pub(crate) fn notices(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    if !group.is_federation() {
        return Vec::new();
    }
    let Ok(own) = cx.member_of(group) else {
        return own_group_ended(cx, group).into_iter().collect();
    };
    let mut all = updates(cx, group, own);
    if own_coop(cx, group).is_some() && delegates::name_at(cx, group, own.seat, cx.now()).is_none()
    {
        let mut task = task(cx, group, "own-name", own.seat);
        task.mail.delivery = Delivery::Never;
        all.push(task);
    }
    if Office::Any.serving(cx, group).contains(&own.seat) {
        let folded = folded(cx, group)
            .into_iter()
            .filter(|seat| *seat != own.seat);
        all.extend(folded.map(|seat| task(cx, group, "remove", seat)));
        for keys in group.state.seats.recovering() {
            let officers = approving_officers(group, keys.seat, cx.now());
            if !officers.is_empty() && !officers.contains(&own.seat) {
                all.push(task(cx, group, "hand-over", keys.seat));
            }
        }
    }
    all
}

/// Tells a co-op's members that the officers have ended its membership. A delegate is told like any member.
fn own_group_ended(cx: Context<'_>, federation: &Group) -> Option<Notice> {
    let coop = cx.membership_in(federation).ok()?.partner();
    let seat = federation.state.seats.of(coop.address())?;
    let at = MemberList::of(cx, federation).get(seat.seat)?.left_at?;
    let key = format!("membership/{}/ended/{at}", federation.address());
    let title = say!(
        cx.words,
        "federation-news-ended",
        name = cx.words.foreign(coop.name())
    );
    let path = paths::below(federation.address(), "federation");
    Some(Notice::update(cx, federation, key, title, path, at))
}

/// Leads to one of the federation's forms, for a co-op.
fn task(cx: Context<'_>, group: &Group, form: &str, coop: SeatId) -> Notice {
    let path = paths::below(
        group.address(),
        &format!("federation/{form}?account={coop}"),
    );
    let message = format!("federation-task-{form}");
    let title = say!(cx.words, message, name = member_name(cx.words, group, coop));
    Notice::task(cx, group, format!("todo/federation{path}"), title, path)
}

fn updates(cx: Context<'_>, group: &Group, own: &SeatView) -> Vec<Notice> {
    let seats = &group.state.seats;
    let mut events = Vec::new();
    let mut since = own.since;
    for handover in group.seat_handovers() {
        if handover.seat == own.seat {
            since = handover.at;
        } else if let Some(seat) = seats.get(handover.seat) {
            events.push(("federation-news-handover", seat, handover.at));
        }
    }
    if own_delegate(cx, group).is_some() {
        events.push(("federation-news-delegate", own, since));
    }
    let newcomers = without_office(group, cx.now()).into_iter();
    for seat in newcomers.filter_map(|seat| seats.get(seat)) {
        let mut reserved = group.founding().reserved.iter();
        let is_founding_officer = reserved.any(|place| place.seat == Some(seat.seat));
        if group.invitation_of(seat.seat).is_some() && !is_founding_officer {
            events.push(("federation-news-appoint", seat, seat.since));
        }
    }
    let succession = Succession::of(group);
    for seat in seats.ended_since(0) {
        // `updates` reports a group's departure.
        let is_reported = seat.holder.is_group() && !succession.is_replaced(seat.seat);
        if is_reported || !stands_for_coop(group, seat) || succession.has_moved(seat.seat) {
            continue;
        }
        events.push(match succession.invitation(seat.seat) {
            Some(batch) => ("federation-news-expired", seat, batch.until),
            None => (
                "federation-news-left",
                seat,
                seat.left_at.unwrap_or_default(),
            ),
        });
    }
    events.retain(|(_, _, at)| cx.has_reached(*at) && *at >= since && RECENT.after(*at) > cx.now());
    let notices = events.into_iter().map(|(message, seat, at)| {
        let key = format!("update/{}/{message}/{}/{at}", group.address(), seat.seat);
        let title = say!(cx.words, message, name = cx.words.foreign(&seat.name));
        Notice::update(
            cx,
            group,
            key,
            title,
            paths::below(group.address(), "federation"),
            at,
        )
    });
    notices.collect()
}
