//! Tells a federation's new people what to do next, and its officers that a co-op has lost its delegate.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::coops::{own_delegate, without_office};
use crate::base::context::Context;
use crate::base::membership::stands_for_coop;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::people::succession::Succession;

pub(crate) fn notices(cx: Context<'_>, group: &Group) -> Vec<Notice> {
    let Some(own) = cx.member_of(group).ok().filter(|_| group.is_federation()) else {
        return Vec::new();
    };
    let seats = &group.state.seats;
    let mut events = Vec::new();
    if own_delegate(cx, group).is_some() {
        events.push(("federation-news-delegate", own, own.since));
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
    events.retain(|(_, _, at)| {
        cx.has_reached(*at) && *at >= own.since && RECENT.after(*at) > cx.now()
    });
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
