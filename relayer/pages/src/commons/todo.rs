//! Finds what is waiting for a member among the shared resources: requests to answer, and upcoming bookings.

use folkmoot_commons::{
    Aggregate, Caller, Fact, Kind, Nothing, Permission, Return, Status, StepDone, Uuid,
};
use folkmoot_hub::{Filter, Hub};
use folkmoot_rules::Seconds;
use folkmoot_services::notices::{self, Badge, Notice, Picture};

use super::display::unix;
use super::limit;
use super::steps::is_allowed;
use crate::request::RequestContext;

/// How many of the newest requests for help are considered.
const MAX_REQUESTS_FOR_HELP: usize = 5;
/// After this time, the others are asked to put a cost to a vote although the treasurer could approve it.
const TIME_TO_APPROVE: Seconds = Seconds::days(14);

/// Returns the member's own bookings by their start, after the other tasks.
pub(super) fn tasks(req: &RequestContext, hub: &Hub, caller: &Caller) -> Vec<Notice> {
    let Some((own, now)) = caller.cooperative().zip(hub.now().ok()) else {
        return Vec::new();
    };
    let start = |one: &Aggregate| {
        let period = one.booking()?.request.period;
        let is_current = one.slot().is_some() || one.head.status == Status::Waiting;
        let is_own = caller.actor == Some(one.head.initiator);
        (is_own && is_current && period.end > now).then(|| unix(period.start))
    };
    let is_treasurer = limit::is_treasurer(req, own);
    let is_involved = |one: &Aggregate| {
        caller.actor == Some(one.head.initiator) || caller.may(Permission::Represent)
    };
    let concerns = |one: &&Aggregate| {
        let head = &one.head;
        let is_pending = head.awaiting.contains(&own) || head.motion.is_some();
        head.participants.contains(&own)
            && (is_pending || one.is_open_dispute() || start(one).is_some())
            && (is_involved(one) || is_treasurer && head.owed().iter().any(|owed| owed.from == own))
    };
    let mut found: Vec<_> = hub.read(|state| state.in_memory().filter(concerns).cloned().collect());
    found.retain(|one: &Aggregate| {
        is_involved(one) || limit::payment(req, hub, &one.head).is_some()
    });
    let hand_overs = found
        .iter()
        .filter_map(Aggregate::booking)
        .flat_map(|booking| booking.hand_over_times());
    // The hub's clock can be behind the latest block.
    for at in hand_overs.filter(|at| *at > now) {
        req.services().mail_hints.note_deadline(unix(at));
    }
    let open_requests = Filter::Kind(Kind::MutualAid, Some(Status::Open));
    let requests = hub.newest(caller, open_requests, MAX_REQUESTS_FOR_HELP);
    found.extend(requests.unwrap_or_default());
    let tasks = found.iter().filter_map(|one| {
        let (action, starts_at) = (next_step(req, hub, caller, own, one), start(one));
        (action.is_some() || starts_at.is_some()).then(|| Notice {
            until: starts_at,
            ..notice(req, own, one, action)
        })
    });
    let mut tasks: Vec<_> = tasks.collect();
    tasks.sort_by_key(|task| task.until);
    tasks
}

fn notice(req: &RequestContext, own: Uuid, one: &Aggregate, action: Option<&str>) -> Notice {
    let head = &one.head;
    let mut card = req.aggregate_card(one);
    // A cooperative that shares a cost is asked to pay only its own part.
    if let Some(owed) = head.owed().iter().find(|owed| owed.from == own) {
        let (when, _) = req.time_and_amount(one);
        card.details = vec![when.text, req.money(owed.amount).text];
    }
    let key = format!("commons/{}/{}", head.id, action.unwrap_or("booked"));
    let kind = action.map_or(notices::Kind::Booking, |_| notices::Kind::Task);
    let mut notice = Notice::new(kind, key, card.title.label, card.title.href);
    if let Some(action) = action {
        let asker = req.aggregate_link(head.initiator.cooperative).text;
        notice.picture = Some(Picture::Group(asker));
        let step = req.words.term("share-todo", action);
        notice.headline = format!("{}: {step}", notice.title);
        notice.mail.subject = match action {
            // A subject never reveals a debt.
            "pay" | "approve" => format!("{}: {}", notice.title, req.t("mail-subject-task")),
            _ => notice.headline.clone(),
        };
        notice.details.push(step);
        notice.action = Some(req.t("share-todo-open"));
    } else {
        let status = req.aggregate_status(head).text;
        notice.badge = Some(match head.status {
            Status::Active | Status::Confirmed | Status::Settled => Badge::Confirmed(status),
            _ => Badge::Pending(status),
        });
    }
    notice.mail.facts.clone_from(&card.details);
    notice.details.extend(card.details);
    notice
}

/// Names the step that the member can take now. The name completes the message `share-todo-`.
fn next_step(
    req: &RequestContext,
    hub: &Hub,
    caller: &Caller,
    own: Uuid,
    one: &Aggregate,
) -> Option<&'static str> {
    let head = &one.head;
    if let Some(aid) = one.mutual_aid().filter(|_| head.status == Status::Open) {
        let is_asker = caller.actor == Some(head.initiator) || caller.may(Permission::Represent);
        return if head.home == own {
            (is_asker && !aid.offers.is_empty()).then_some("accept-help")
        } else {
            (!aid.offers.contains_key(&own)).then_some("offer-help")
        };
    }
    if hub.payment_within_limit(head, own).is_some() {
        if limit::payment(req, hub, head).is_some() {
            return Some("approve");
        }
        let moved_at = unix(head.motion.as_ref()?.moved_at);
        if !req.services().has_reached(TIME_TO_APPROVE.after(moved_at)) {
            return None;
        }
    }
    if hub.to_sign(head).iter().any(|it| it.cooperative == own) {
        return Some(if head.owed().is_empty() {
            "vote"
        } else {
            "pay"
        });
    }
    if one.dispute().is_some() {
        return (head.status == Status::Open).then_some("dispute");
    }
    let damage = one.booking().and_then(|booking| booking.damage);
    let step = one.exchange().map_or(0, |exchange| exchange.steps_done + 1);
    let steps = [
        ("booking", Fact::BookingConfirmed(Nothing {})),
        ("hand-over", Fact::BookingHandedOver(Nothing {})),
        ("return", Fact::BookingReturned(Return { damage })),
        ("exchange", Fact::ExchangeStepConfirmed(StepDone { step })),
        ("exchange", Fact::ExchangeCompensated(Nothing {})),
        ("work", Fact::LabourConfirmed(Nothing {})),
    ];
    let mut steps = steps.into_iter().filter(|_| head.awaiting.contains(&own));
    let found = steps.find(|(_, fact)| is_allowed(hub, caller, head.id, fact));
    found.map(|(name, _)| name)
}
