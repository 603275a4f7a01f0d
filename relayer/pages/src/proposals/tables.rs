//! The detailed lists of a proposal: requirements, ballots, objections and steps.

use folkmoot_api::msg::{BallotView, Cast, ObjectionState, Origin};
use folkmoot_journal::{BoxBallotSummary, Group, Proposal};
use folkmoot_rules::{Choice, SeatId};
use folkmoot_services::deciding::any_two;
use folkmoot_words::say;

use crate::describe::status;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Facts, Link, Page, Pager, Table, Text, Tone};

const BALLOT_COLUMNS: [&str; 6] = ["member", "vote", "weight", "reason", "when", "transaction"];
const BOX_COLUMNS: [&str; 2] = ["member", "vote"];

/// One page of the members who have voted, followed by those who haven't.
pub(super) struct Voters {
    pub(super) rows: Vec<Voter>,
    pub(super) pager: Pager,
}

pub(super) struct Voter {
    pub(super) avatar: Avatar,
    pub(super) name: Link,
    pub(super) vote: Chip,
    pub(super) reason: Text,
}

/// Who has voted on a proposal, and who hasn't.
struct Turnout<'a> {
    group: &'a Group,
    proposal: &'a Proposal,
    /// In order of their numbers.
    voters: Vec<SeatId>,
}

impl<'a> Turnout<'a> {
    fn of(group: &'a Group, proposal: &'a Proposal) -> Self {
        let voters = if proposal.uses_box() {
            proposal
                .box_ballots()
                .iter()
                .map(|ballot| ballot.seat)
                .collect::<Vec<_>>()
        } else {
            group.voters(proposal)
        };
        Self {
            group,
            proposal,
            voters,
        }
    }

    fn ballots(&self) -> impl Iterator<Item = BallotView> {
        let voters = self.voters.iter();
        voters.filter_map(|seat| self.group.ballot(self.proposal, *seat))
    }

    fn silent(&self) -> impl Iterator<Item = SeatId> {
        let electorate = self.proposal.electorate.iter();
        electorate.filter(|seat| self.voters.binary_search(seat).is_err())
    }

    fn count_silent(&self) -> usize {
        self.proposal.electorate.count_except(&self.voters)
    }

    /// Returns one page of the voters followed by the others, and offers the others for export.
    fn list(&self, page: &mut Page<'_>) -> (Vec<SeatId>, Pager) {
        let req = page.req;
        page.export("silent", ["member"], self.silent(), |seat| {
            [req.seat_link(self.group, seat)]
        });
        let all = self.voters.iter().copied().chain(self.silent());
        page.paginate_counted("ballots", self.voters.len() + self.count_silent(), all)
    }
}

pub(super) fn voters_heading(req: &RequestContext, proposal: &Proposal) -> String {
    if proposal.is_in_notice() {
        req.t("motion-who-can-vote")
    } else {
        req.t("see-who-voted")
    }
}

fn no_ballot_key(proposal: &Proposal) -> &'static str {
    if proposal.is_in_notice() {
        "motion-can-vote"
    } else {
        "has-not-voted"
    }
}

/// Lists the voters for the proposal screen, and offers the exports.
pub(super) fn voters(page: &mut Page<'_>, group: &Group, proposal: &Proposal) -> Voters {
    if proposal.uses_box() {
        return box_voters(page, group, proposal);
    }
    let req = page.req;
    let former = former_voters(req, group, proposal);
    let turnout = Turnout::of(group, proposal);
    page.export("ballots", BALLOT_COLUMNS, turnout.ballots(), |ballot| {
        ballot_row(req, group, proposal, &former, &ballot)
    });
    let (shown, pager) = turnout.list(page);
    let no_ballot = req.t(no_ballot_key(proposal));
    let voter = |seat: SeatId| {
        let ballot = group.ballot(proposal, seat);
        let ballot = ballot.as_ref();
        let name = former(seat).filter(|_| ballot.is_some());
        let name = name.unwrap_or_else(|| {
            Text::link(
                req.member_name(group, seat),
                paths::seat(group.address(), seat),
            )
        });
        let tone = match ballot.map(|ballot| &ballot.cast) {
            Some(Cast::Choice(Choice::Yes)) => Tone::Good,
            Some(Cast::Choice(Choice::No | Choice::Block)) => Tone::Bad,
            _ => Tone::Neutral,
        };
        let vote = ballot.map(|ballot| req.vote_label(&ballot.cast, proposal.view.ballot_options));
        Voter {
            avatar: Avatar::person(&name.text),
            name: Link::from(name),
            vote: Chip::new(vote.unwrap_or_else(|| no_ballot.clone()), tone),
            reason: Text::quote(ballot.map_or("", |ballot| &ballot.reason)),
        }
    };
    Voters {
        rows: shown.into_iter().map(voter).collect(),
        pager,
    }
}

/// Like [`voters`], for an election or a secret ballot.
fn box_voters(page: &mut Page<'_>, group: &Group, proposal: &Proposal) -> Voters {
    let (req, ballots) = (page.req, proposal.box_ballots());
    let former = former_voters(req, group, proposal);
    page.export("ballots", BOX_COLUMNS, ballots, |one| {
        box_row(req, group, &former, one)
    });
    let (shown, pager) = Turnout::of(group, proposal).list(page);
    let rows = shown.into_iter().map(|seat| {
        let ballot = proposal.box_ballot(seat);
        let name = ballot
            .and(former(seat))
            .unwrap_or_else(|| req.member_cell(group, seat));
        let (key, tone) = ballot.map_or((no_ballot_key(proposal), Tone::Neutral), |_| {
            ("has-voted", Tone::Info)
        });
        Voter {
            avatar: Avatar::person(&name.text),
            name: Link::from(name),
            vote: Chip::new(req.t(key), tone),
            reason: ballot
                .map(|one| Text::from(status::ballot(req, group, one)).styled("quote"))
                .unwrap_or_default(),
        }
    });
    Voters {
        rows: rows.collect(),
        pager,
    }
}

fn box_row(
    req: &RequestContext,
    group: &Group,
    former: impl Fn(SeatId) -> Option<Text>,
    ballot: &BoxBallotSummary,
) -> [Text; 2] {
    let name = former(ballot.seat).unwrap_or_else(|| req.seat_link(group, ballot.seat));
    [name, status::ballot(req, group, ballot).into()]
}

/// Returns tables of the ballots, the members who didn't vote, and the ballots' transactions.
pub(super) fn ballots(page: &mut Page<'_>, group: &Group, proposal: &Proposal) -> [Table; 3] {
    let req = page.req;
    let former = former_voters(req, group, proposal);
    let turnout = Turnout::of(group, proposal);
    let voted = turnout.voters.len();
    let mut cast = if proposal.uses_box() {
        page.table("ballots", BOX_COLUMNS, proposal.box_ballots(), |one| {
            box_row(req, group, &former, one)
        })
    } else {
        page.counted_table(
            "ballots",
            BALLOT_COLUMNS,
            voted,
            turnout.ballots(),
            |ballot| ballot_row(req, group, proposal, &former, &ballot),
        )
    };
    let silent = page.counted_table(
        "silent",
        ["member"],
        turnout.count_silent(),
        turnout.silent(),
        |seat| [req.seat_link(group, seat)],
    );
    let transactions = cast.split_off(
        BALLOT_COLUMNS.len() - 1,
        "ballot-transactions",
        req.t("table-ballot-transactions"),
    );
    [cast, silent, transactions]
}

/// Returns a function that names the voter of a seat that has since gone to somebody else.
fn former_voters<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    proposal: &Proposal,
) -> impl Fn(SeatId) -> Option<Text> + use<'a> {
    let (words, former) = (&req.words, group.former_voters(proposal));
    move |seat| {
        let since = former.get(&seat)?;
        let name = say!(
            words,
            "former-holder",
            seat = seat.0,
            date = words.full_date(since.at)
        );
        Some(Text::link(
            name,
            paths::proposal(group.address(), since.proposal?),
        ))
    }
}

fn ballot_row(
    req: &RequestContext,
    group: &Group,
    Proposal { view, .. }: &Proposal,
    former: impl Fn(SeatId) -> Option<Text>,
    ballot: &BallotView,
) -> [Text; 6] {
    let place = group.ballot_transaction(view.proposal, ballot.seat);
    [
        former(ballot.seat).unwrap_or_else(|| req.seat_link(group, ballot.seat)),
        Text::from(req.vote_label(&ballot.cast, view.ballot_options))
            .valued(req.words.cast(&ballot.cast, view.ballot_options)),
        Text::of(ballot.weight),
        Text::quote(&ballot.reason),
        req.full_instant(ballot.at),
        place
            .map(|(height, tx)| req.transaction(height, tx))
            .unwrap_or_default(),
    ]
}

/// Returns the exact rule, and which of its requirements are met.
pub(super) fn requirements(req: &RequestContext, proposal: &Proposal) -> Facts {
    let (words, view) = (&req.words, &proposal.view);
    let method = status::election(proposal).map(|election| words.voting_method(election.method));
    if any_two::decides(proposal) {
        return Facts(vec![(req.t("col-rule"), req.say("rule-any-two"))]);
    }
    let rule = (
        req.t("col-rule"),
        method.unwrap_or_else(|| words.rule(&view.rule)).into(),
    );
    let tests = words.tests(&view.rule, &view.electorate, &view.tally);
    let tests = tests.into_iter().filter(|_| status::has_tally(proposal));
    let tests = tests.map(|test| {
        let key = if test.is_met {
            "test-met"
        } else {
            "test-unmet"
        };
        (test.name, say!(words, key, detail = test.detail).into())
    });
    Facts([rule].into_iter().chain(tests).collect())
}

/// Returns the title as it was proposed, the content hash, and the address of a proposer who isn't a member.
pub(super) fn identifiers(
    req: &RequestContext,
    Proposal { view, .. }: &Proposal,
) -> [(&'static str, Text); 3] {
    let proposer = match &view.origin {
        Origin::Outside { proposer } => Text::code(proposer),
        _ => Text::default(),
    };
    [
        ("recorded-title", req.words.foreign(&view.title).into()),
        ("hash", Text::code(&view.content_hash)),
        ("proposer", proposer),
    ]
}

pub(super) fn objections(page: &mut Page<'_>, group: &Group, proposal: &Proposal) -> Table {
    let req = page.req;
    page.table(
        "objections",
        ["member", "version", "reason", "status"],
        &proposal.objections,
        |one| {
            let state = match one.state {
                ObjectionState::Raised => "objection-raised",
                ObjectionState::Withdrawn => "objection-withdrawn",
                ObjectionState::Integrated => "objection-integrated",
                ObjectionState::NotUpheld => "objection-not-upheld",
                ObjectionState::Lapsed => "objection-lapsed",
            };
            [
                req.member_cell(group, one.seat),
                Text::of(one.version),
                Text::quote(&one.reason),
                req.say(state),
            ]
        },
    )
}

/// Lists each step and each member group's vote, with its sender and transaction.
pub(super) fn steps(page: &mut Page<'_>, group: &Group, proposal: &Proposal) -> Table {
    let req = page.req;
    let mut rows = Vec::new();
    for step in super::timeline::steps_taken(group, proposal) {
        let what = status::step(req, group, proposal, step.kind);
        rows.push((step.at, what, Some(step)));
    }
    for vote in super::group_votes::of(req, group, proposal)
        .into_iter()
        .rev()
    {
        let times = rows.iter().map(|(at, ..)| *at);
        let place = super::group_votes::position(times, vote.at, vote.is_lost);
        rows.insert(place, (vote.at, vote.sentence, vote.step));
    }
    let columns = ["when", "what", "sender", "transaction"];
    page.table("steps", columns, rows, |(at, what, step)| {
        let place = step.and_then(|step| {
            let place = step.place.as_ref()?;
            let sender = req.address_link(group, &place.sender);
            Some((sender, req.transaction(step.height, place.tx)))
        });
        let (sender, tx) = place.unwrap_or_default();
        [req.full_instant(at), what.into(), sender, tx]
    })
}
