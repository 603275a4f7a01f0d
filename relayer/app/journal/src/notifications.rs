//! The notifications and reminders for feeds, calendars and mail.

use folkmoot_rules::{SeatId, Seconds, Status};

use crate::model::Group;
use crate::model::state::Proposal;

/// How long before a deadline non-voters are reminded. It is capped at half of the voting period.
const VOTE_REMINDER_LEAD: Seconds = Seconds::days(1);
/// How long before the end of a term its holder is reminded. It is capped at half of the term.
const TERM_REMINDER_LEAD: Seconds = Seconds::days(7);

/// Returns when to remind people of a vote or a review that runs between two Unix times.
pub fn reminder_time(start: u64, end: u64) -> u64 {
    before(start, end, VOTE_REMINDER_LEAD)
}

fn before(start: u64, end: u64, lead: Seconds) -> u64 {
    end.saturating_sub(lead.0.min(end.saturating_sub(start) / 2))
}

/// A notification of something that has happened or is about to.
#[derive(Debug, Clone)]
pub struct News<'a> {
    /// The group that it concerns.
    pub group: &'a Group,
    /// The kind of notification, with its details.
    pub what: NewsKind<'a>,
    /// When the notification became due, in Unix seconds.
    pub at: u64,
}

/// The kinds of [`News`].
#[derive(Debug, Clone, Copy)]
pub enum NewsKind<'a> {
    /// A proposal, or a new version of it, was published. Voting may start after a notice period.
    Opened(&'a Proposal),
    /// Voting closes soon, and the seat has not voted.
    Closing(&'a Proposal),
    /// A proposal was decided.
    Decided(&'a Proposal),
    /// An oversight group vetoed a proposal.
    Vetoed(&'a Proposal),
    /// The seat's term in this role ends at this time, in Unix seconds.
    OfficeEnding(&'a str, u64),
}

impl News<'_> {
    /// Returns a permanent identifier, for deduplication.
    pub fn key(&self) -> String {
        let what = match self.what {
            NewsKind::Opened(one) => format!("opened/{}/{}", one.view.proposal, one.view.version),
            NewsKind::Closing(one) => {
                format!("closing/{}/{}", one.view.proposal, one.view.deadline)
            }
            NewsKind::Decided(one) => format!("decided/{}", one.view.proposal),
            NewsKind::Vetoed(one) => format!("vetoed/{}", one.view.proposal),
            NewsKind::OfficeEnding(role, until) => format!("office/{}/{until}", hex::encode(role)),
        };
        format!("{}/{what}", self.group.address())
    }
}

impl Group {
    /// Returns the notifications that are due by `now`. With a seat, they include that seat's reminders.
    pub fn news(&self, seat: Option<SeatId>, now: u64) -> Vec<News<'_>> {
        self.recent_news(seat, 0, now)
    }

    /// Like [`Group::news`], without the proposals that ended before `since`.
    pub fn recent_news(&self, seat: Option<SeatId>, since: u64, now: u64) -> Vec<News<'_>> {
        let mut all = Vec::new();
        for one in self.changed_since(since) {
            let view = &one.view;
            let last = |kind| {
                Some(
                    self.timeline(view.proposal)?
                        .steps
                        .iter()
                        .rfind(|step| step.kind == kind)?
                        .at,
                )
            };
            let opened = last("proposal_amended").unwrap_or(view.opened_at);
            let voting_from = one
                .formalities()
                .map_or(opened, |found| found.opens_at.max(opened));
            let decided = one.receipt.as_ref().map(|receipt| receipt.decided_at);
            all.push((NewsKind::Opened(one), opened));
            all.extend(seat.filter(|seat| one.waits_for(*seat)).map(|_| {
                (
                    NewsKind::Closing(one),
                    reminder_time(voting_from, one.closes_at()),
                )
            }));
            all.extend(decided.map(|at| (NewsKind::Decided(one), at)));
            all.extend(
                last("house_spoke")
                    .or(decided)
                    .filter(|_| view.status == Status::Vetoed)
                    .map(|at| (NewsKind::Vetoed(one), at)),
            );
        }
        for role in &self.state.about.roles {
            let terms = role
                .holders
                .iter()
                .filter(|holder| Some(holder.seat) == seat)
                .filter_map(|holder| Some((holder.since, holder.until?)));
            all.extend(terms.map(|(since, until)| {
                (
                    NewsKind::OfficeEnding(&role.role.name, until),
                    before(since, until, TERM_REMINDER_LEAD),
                )
            }));
        }
        all.into_iter()
            .filter(|(_, at)| *at <= now)
            .map(|(what, at)| News {
                group: self,
                what,
                at,
            })
            .collect()
    }
}
