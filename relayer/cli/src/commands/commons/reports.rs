//! The text output of the commands for shared resources.

use folkmoot_commons::wire::{Accepted, Decision, DecisionState, Logged, LoggedGovernanceEvent};
use folkmoot_commons::{Aggregate, Body, Complaint, Event, Fact, Kind, Money, Status, Unit, Uuid};
use serde::Serialize;
use serde_json::{Value, json};

use super::details::{outline, when};
use crate::display;
use crate::output::{Report, bold, good, indent};

/// A JSON result, with the sentence to print when the output is text.
#[derive(Serialize)]
#[serde(transparent)]
pub(super) struct Message(pub Value, #[serde(skip)] pub String);

impl Report for Message {
    fn words(&self) -> String {
        self.1.clone()
    }
}

/// Lists the dates of a series with their costs, and the total. Returns nothing for other commands.
fn series(events: &[Event]) -> Vec<String> {
    let add = |sum: Money, one: Money| sum.currency.cents(sum.cents.saturating_add(one.cents));
    let mut lines = Vec::new();
    let mut costs = Vec::new();
    for event in events {
        let (Fact::BookingRequested(request) | Fact::BookingQueued(request)) = &event.fact else {
            continue;
        };
        let shares = request.costs(event.home, event.amount);
        let cost = shares.into_iter().map(|(_, amount)| amount).reduce(add);
        let price = cost.map(|cost| format!(" · {cost}")).unwrap_or_default();
        let (start, end) = (when(request.period.start), when(request.period.end));
        lines.push(format!("  {start} to {end}{price}"));
        costs.extend(cost);
    }
    if lines.len() < 2 {
        return Vec::new();
    }
    let total = costs.into_iter().reduce(add);
    let total = total.map(|total| format!(", {total} in total"));
    let heading = format!("{} dates{}:", lines.len(), total.unwrap_or_default());
    lines.insert(0, heading);
    lines
}

/// The report for an accepted command.
#[derive(Serialize)]
#[serde(transparent)]
pub(super) struct AcceptedReport<'a> {
    pub accepted: &'a Accepted,
    /// `None` if the record couldn't be read.
    #[serde(skip)]
    pub kind: Option<Kind>,
    /// The cooperative that `--as` named.
    #[serde(skip)]
    pub acting_for: Option<Uuid>,
}

impl Report for AcceptedReport<'_> {
    fn words(&self) -> String {
        let Self {
            accepted,
            kind,
            acting_for,
        } = self;
        let mut lines: Vec<_> = accepted
            .events
            .iter()
            .map(|event| {
                let what = display::locale().term("fact", event.fact.name());
                format!("{}: {}", good(&what), event.aggregate_id)
            })
            .collect();
        lines.extend(series(&accepted.events));
        if accepted.requires_voting {
            // Any of these commands accepts any record.
            let command = match kind {
                Some(Kind::Booking) => "booking",
                Some(Kind::Exchange) => "exchange",
                Some(Kind::MutualAid) => "aid",
                Some(Kind::Labour) => "labour",
                _ => "coop",
            };
            lines.push(format!(
                "It needs {}. To open the vote in your group: folkmoot {command} put-to-vote {}{}",
                display::count(accepted.to_sign.len() as u64, "decision"),
                accepted.aggregate_id,
                acting_for
                    .map(|id| format!(" --as {id}"))
                    .unwrap_or_default()
            ));
        }
        lines.join("\n")
    }
}

impl Report for Logged {
    fn words(&self) -> String {
        let event = &self.event;
        let amount = event
            .amount
            .map(|amount| format!(", {amount}"))
            .unwrap_or_default();
        format!(
            "{} {} {} {}{amount}",
            self.position,
            when(event.timestamp),
            event.fact.name(),
            event.aggregate_id
        )
    }
}

impl Report for LoggedGovernanceEvent {
    fn words(&self) -> String {
        let event = &self.event;
        let about = event.related_aggregate_id.map(|id| format!(", about {id}"));
        format!(
            "{} {} {} {}{}",
            self.position,
            when(event.timestamp),
            display::line(&event.event_type),
            event.aggregate_id,
            about.unwrap_or_default()
        )
    }
}

impl Report for folkmoot_commons::Report {
    fn words(&self) -> String {
        let Self {
            cooperatives,
            members,
            decisions,
            events,
            intercooperative_events: between,
            bookings,
            ..
        } = self;
        format!(
            "cooperatives {cooperatives}, members {members}, decisions {decisions}, bookings {bookings}, events {events} ({between} between cooperatives)"
        )
    }
}

#[derive(Serialize)]
pub struct RecordReport<'a> {
    #[serde(flatten)]
    pub one: &'a Aggregate,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub decisions: &'a [Decision],
    #[serde(skip)]
    pub cooperatives: &'a [Aggregate],
    #[serde(skip)]
    pub disputes: &'a [Aggregate],
    #[serde(skip)]
    pub is_whole: bool,
}

impl RecordReport<'_> {
    /// A line for each cooperative that must decide, once one of them has opened a proposal.
    fn progress(&self, name: impl Fn(&Uuid) -> String) -> Vec<String> {
        let has_begun = self.decisions.iter().any(|one| one.proposal_id.is_some());
        let line = |one: &Decision| {
            let name = name(&one.cooperative);
            let code = one.proposal_status.as_deref();
            match (one.state, code.map(|code| display::term("status", code))) {
                (DecisionState::Approved, _) => format!("{name} has approved"),
                (DecisionState::Pending, Some(status)) => format!("{name} is deciding ({status})"),
                (DecisionState::Rejected, _) if code == Some("open") => {
                    format!("{name} has said no")
                }
                (DecisionState::Rejected, Some(status)) => format!("{name} has said no ({status})"),
                _ => format!("{name} has not put it to a vote"),
            }
        };
        self.decisions
            .iter()
            .filter(|_| has_begun)
            .map(line)
            .collect()
    }

    /// Lists any reported damage and open disputes.
    fn disagreements(&self) -> impl Iterator<Item = String> {
        let damage = self.one.booking().and_then(|booking| booking.damage);
        let disputes = self.disputes.iter().filter_map(|one| {
            let Complaint { about, reason, .. } = &one.dispute()?.complaint;
            (one.is_open_dispute() && *about == self.one.head.id)
                .then(|| format!("in dispute {}: {}", one.head.id, display::line(reason)))
        });
        let damage = damage.map(|damage| format!("damage of {damage} was reported"));
        damage.into_iter().chain(disputes)
    }
}

impl Report for RecordReport<'_> {
    fn words(&self) -> String {
        let head = &self.one.head;
        let name = |id: &Uuid| {
            self.cooperatives
                .iter()
                .find(|one| one.head.id == *id)
                .map_or_else(|| id.to_string(), |one| display::line(&one.head.title))
        };
        let names = |ids: &[Uuid]| ids.iter().map(name).collect::<Vec<_>>().join(", ");
        let status = display::locale().term("stands", head.status.as_str());
        let mut facts = vec![status, names(&head.participants)];
        facts.extend(self.one.effective_amount().map(|amount| amount.to_string()));
        facts.extend(match &self.one.body {
            Body::Cooperative(one) => Some(one.registration.domain.clone()),
            Body::Resource(one) => one
                .cost_model
                .map(|cost| match (cost.per, one.time_zone()) {
                    (Unit::Day, None) => format!("{} per 24 hours or part of them", cost.rate),
                    (per, _) => format!("{} per {per}", cost.rate),
                }),
            Body::Booking(one) => Some(format!(
                "{} to {}",
                when(one.request.period.start),
                when(one.request.period.end)
            )),
            Body::Labour(one) => Some(display::count(one.minutes, "minute")),
            _ => None,
        });
        let next = match head.status {
            Status::Confirmed => "hand-over ",
            Status::InUse => "return ",
            _ => "",
        };
        let mut lines = vec![facts.join(" · ")];
        lines.extend(self.disagreements());
        lines.extend(
            head.awaiting
                .first()
                .map(|_| format!("{next}to be confirmed by {}", names(&head.awaiting))),
        );
        lines.extend(
            head.motion
                .iter()
                .filter(|_| self.decisions.iter().all(|one| one.proposal_id.is_none()))
                .map(|motion| format!("to be decided by {}", names(&motion.deciders))),
        );
        lines.extend(self.progress(name));
        lines.extend(
            head.owed()
                .iter()
                .map(|one| format!("{} owes {} {}", name(&one.from), name(&one.to), one.amount)),
        );
        if self.is_whole {
            lines.extend(head.proofs.iter().map(|proof| {
                format!(
                    "{} decided by proposal {} of {}",
                    name(&proof.cooperative),
                    proof.proposal,
                    proof.group
                )
            }));
            lines.extend(outline(&json!(self.one.body)["details"], &name));
        }
        format!(
            "{} {}\n{}",
            bold(&display::line(&head.title)),
            head.id,
            indent(&lines.join("\n"))
        )
    }
}
