//! What is worth telling: in a feed, a calendar or a mail.

use folkmoot_rules::{SeatId, Seconds, Status};

use crate::model::Group;
use crate::state::Proposal;

/// How long before a deadline those are reminded who have not voted; half of a shorter period.
const REMINDER: Seconds = Seconds::days(1);
/// How long before a term's end; half of a shorter term.
const NOTICE: Seconds = Seconds::days(7);

/// Something that has happened or is about to.
#[derive(Debug, Clone)]
pub struct News<'a> {
    /// Where.
    pub group: &'a Group,
    /// What.
    pub what: Happening<'a>,
    /// Since when it is news, unix seconds.
    pub at: u64,
}

/// What news is.
#[derive(Debug, Clone, Copy)]
pub enum Happening<'a> {
    /// A proposal, or a version of it, takes ballots.
    Opened(&'a Proposal),
    /// It closes soon, and the seat has not voted.
    Closing(&'a Proposal),
    /// It was decided.
    Decided(&'a Proposal),
    /// A house stopped it.
    Vetoed(&'a Proposal),
    /// The seat's term in a role ends at this unix second.
    OfficeEnding(&'a str, u64),
}

impl News<'_> {
    /// What it is known by for good.
    pub fn key(&self) -> String {
        let what = match self.what {
            Happening::Opened(one) => format!("opened/{}/{}", one.view.proposal, one.view.version),
            Happening::Closing(one) => {
                format!("closing/{}/{}", one.view.proposal, one.view.deadline)
            }
            Happening::Decided(one) => format!("decided/{}", one.view.proposal),
            Happening::Vetoed(one) => format!("vetoed/{}", one.view.proposal),
            Happening::OfficeEnding(role, until) => format!("office/{}/{until}", hex::encode(role)),
        };
        format!("{}/{what}", self.group.address())
    }
}

impl Group {
    /// Its news up to now, for everybody or for one seat.
    pub fn news(&self, seat: Option<SeatId>, now: u64) -> Vec<News<'_>> {
        let before = |since: u64, end: u64, lead: Seconds| {
            end.saturating_sub(lead.0.min(end.saturating_sub(since) / 2))
        };
        let mut all = Vec::new();
        for one in self.proposals() {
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
            let decided = one.receipt.as_ref().map(|receipt| receipt.decided_at);
            all.push((Happening::Opened(one), opened));
            all.extend(seat.filter(|seat| one.waits_for(*seat)).map(|_| {
                (
                    Happening::Closing(one),
                    before(opened, view.deadline, REMINDER),
                )
            }));
            all.extend(decided.map(|at| (Happening::Decided(one), at)));
            all.extend(
                last("house_spoke")
                    .or(decided)
                    .filter(|_| view.status == Status::Vetoed)
                    .map(|at| (Happening::Vetoed(one), at)),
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
                    Happening::OfficeEnding(&role.role.name, until),
                    before(since, until, NOTICE),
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
