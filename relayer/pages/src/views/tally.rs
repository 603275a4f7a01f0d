//! Shows a proposal's tally, ballots and objections.

use folkmoot_api::msg::ObjectionState;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, Outcome, Phase, SeatId, Status};
use folkmoot_words::say;

use crate::paths;
use crate::ui::{Block, Page, Text};

/// Shows the status, the time left, the counts, and which requirements are met.
pub(super) fn standing(page: &mut Page<'_>, proposal: &Proposal) {
    let (req, words, view) = (page.req, &page.req.words, &proposal.view);
    let until = proposal.until().map(|at| match at > req.now() {
        true => say!(words, "until", at = req.until(at)),
        false => say!(words, "waits-for-blocks"),
    });
    page.text(req.status(view.status).noted(until.unwrap_or_default()));
    if view
        .consent
        .is_some_and(|consent| consent.phase == Phase::Fallback)
    {
        page.say("is-in-fallback");
    }
    if let Some(failure) = view
        .failure
        .as_ref()
        .filter(|_| view.status != Status::Executed)
    {
        page.add(Block::alert(
            words,
            say!(words, "execution-failed"),
            failure,
        ));
    }
    let seats = &view.tally.seats;
    let counts = view.ballot_options.choices().iter().map(|choice| {
        let count = match choice {
            Choice::Yes => seats.yes,
            Choice::No => seats.no,
            Choice::Abstain => seats.abstain,
            Choice::StandAside => seats.stand_aside,
            Choice::Block => seats.block,
        };
        format!("{}: {count}", words.choice(*choice, view.ballot_options))
    });
    let silent = say!(
        words,
        "not-voted",
        count = u128::from(view.electorate.seats).saturating_sub(seats.present())
    );
    page.text(counts.chain([silent]).collect::<Vec<_>>().join(" · "));
    let tests = words
        .tests(&view.rule, &view.electorate, &view.tally)
        .into_iter();
    let tests = tests.map(|test| {
        (
            test.name,
            say!(
                words,
                if test.is_met {
                    "test-met"
                } else {
                    "test-unmet"
                },
                detail = test.detail
            )
            .into(),
        )
    });
    page.add(Block::Facts(tests.collect()));
    outlook(page, proposal);
}

/// Says how many more votes the proposal needs, or that its outcome is already certain.
fn outlook(page: &mut Page<'_>, proposal: &Proposal) {
    let (words, view) = (&page.req.words, &proposal.view);
    let outlook = match (view.status, view.outcome) {
        (Status::Open, Outcome::Undecided) => {
            words.missing_yes(&view.rule, &view.electorate, &view.tally)
        }
        (Status::Open, outcome) => Some(say!(
            words,
            "is-certain",
            outcome = words.term("status", outcome.as_str())
        )),
        _ => None,
    };
    if let Some(outlook) = outlook {
        page.text(Text::from(format!("{outlook}.")).styled("lead"));
    }
}

pub(super) fn ballots(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (req, view) = (page.req, &proposal.view);
    let former = group.former_voters(proposal);
    let voter = |seat: SeatId| match former.get(&seat) {
        Some(since) => Text::link(
            say!(
                req.words,
                "former-holder",
                seat = seat.0,
                date = req.words.instant(since.at)
            ),
            paths::proposal(group.address(), since.proposal),
        ),
        None => req.seat_link(group, seat),
    };
    let ballots = group.ballots(proposal);
    let counting = ballots.iter().filter(|ballot| !ballot.lapsed);
    page.table(
        "ballots",
        ["member", "vote", "weight", "reason", "when", "transaction"],
        counting,
        |ballot| {
            let place = group.ballot_transaction(view.proposal, ballot.seat);
            [
                voter(ballot.seat),
                req.words.cast(&ballot.cast, view.ballot_options).into(),
                Text::of(ballot.weight),
                Text::quote(&ballot.reason),
                req.instant(ballot.at),
                place
                    .map(|(height, tx)| req.transaction(height, tx))
                    .unwrap_or_default(),
            ]
        },
    );
    let silent = proposal.electorate.iter();
    let silent = silent.filter(|seat| group.ballot(proposal, *seat).is_none());
    page.table("silent", ["member"], silent, |seat| {
        [req.seat_link(group, seat)]
    });
}

pub(super) fn objections(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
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
                req.seat_link(group, one.seat),
                Text::of(one.version),
                Text::quote(&one.reason),
                req.say(state),
            ]
        },
    );
}
