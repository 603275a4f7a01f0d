//! The proposal page: its content, its tally, and the form for voting.

use axum::http::StatusCode;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::limits::{MAX_REASON, MAX_VERSIONS};
use folkmoot_api::msg::{Cast, ExecuteMsg, Origin};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, Status};
use folkmoot_words::say;

use super::{content, house, joint, tally};
use crate::intake::Refusal;
use crate::respond::Reply;
use crate::ui::{Form, Page, Text};
use crate::visit::Visit;
use crate::{paths, signing};

/// The polling interval for the tally.
const EVERY: u32 = 60;

pub(crate) async fn show(visit: &Visit) -> Reply {
    let (group, proposal) = visit.proposal()?;
    let (view, here) = (&proposal.view, visit.uri.path());
    let mut page = Page::new(visit, visit.proposal_link(group, proposal).text);
    page.live(proposal.until().map(|_| EVERY), |page| {
        tally::standing(page, proposal)
    });
    if !visit.asked("shown").is_empty() {
        return page.done();
    }
    too_late(&mut page, proposal);
    page.facts(origin(visit, group, proposal));
    content::whole(&mut page, group, proposal);
    crate::commons::motion::show(&mut page, group, proposal).await;
    if view.status == Status::Open {
        vote(&mut page, group, proposal).await;
    }
    let record = proposal
        .receipt
        .as_ref()
        .map(|_| visit.link("page-record", format!("{here}/record")));
    let talk = visit.link("discuss", format!("{here}/talk"));
    page.buttons(
        record
            .into_iter()
            .chain([talk])
            .chain(own_acts(visit, group, proposal)),
    );
    course(&mut page, group, proposal);
    page.done()
}

/// Explains that a posted vote came after the proposal closed or was amended, and echoes its reason so that it isn't
/// lost.
fn too_late(page: &mut Page<'_>, proposal: &Proposal) {
    let (visit, view) = (page.visit, &proposal.view);
    let why = match view.status {
        _ if visit.sent("choice").is_empty() => return,
        Status::Open if Form::about(visit, "vote", view.version).is_sent() => return,
        Status::Open => "other-version",
        _ => "proposal-not-open",
    };
    page.refusal(&Refusal::new(StatusCode::CONFLICT, why));
    page.text(Text::quote(visit.sent("reason")));
}

/// Returns who opened the proposal, when, and the rule that decides it.
pub(super) fn origin(
    visit: &Visit,
    group: &Group,
    proposal: &Proposal,
) -> [(&'static str, Text); 3] {
    let view = &proposal.view;
    let by = match &view.origin {
        Origin::Own { seat } => ("proposer", visit.seat_link(group, *seat)),
        Origin::Outside { proposer } => ("proposer", Text::code(proposer)),
        Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        } => {
            let href = visit
                .model
                .group(group)
                .map(|_| paths::proposal(group, *proposal));
            (
                "asked-by",
                Text {
                    href: href.unwrap_or_default(),
                    ..visit.group_link(group)
                },
            )
        }
    };
    [
        by,
        ("opened", visit.instant(view.opened_at)),
        ("rule", visit.words.rule(&view.rule).into()),
    ]
}

/// Shows the proposal's history: mirrors, stages, objections, ballots, versions and timeline.
pub(super) fn course(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    joint::tree(page, group, proposal);
    stages(page, group, proposal);
    tally::objections(page, group, proposal);
    tally::ballots(page, group, proposal);
    content::versions(page, group, proposal);
    let (visit, steps) = (
        page.visit,
        group
            .timeline(proposal.view.proposal)
            .into_iter()
            .flat_map(|one| &one.steps),
    );
    page.table(
        "steps",
        ["when", "what", "sender", "transaction"],
        steps,
        |step| {
            let place = step.place.as_ref().map(|place| {
                (
                    visit.somebody(group, &place.sender),
                    visit.transaction(step.height, place.tx),
                )
            });
            let (sender, tx) = place.unwrap_or_default();
            [
                visit.instant(step.at),
                visit.words.term("step", step.kind).into(),
                sender,
                tx,
            ]
        },
    );
}

async fn vote(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (visit, words, view) = (page.visit, &page.visit.words, &proposal.view);
    page.heading("col-your-vote");
    let Some(seat) = visit.seat_in(group).map(|seat| seat.seat) else {
        return match joint::own_mirror(visit, group, proposal) {
            Some(link) => page.buttons([link]),
            None => signing::ask_for_wallet(page),
        };
    };
    if !proposal.electorate.contains(seat) {
        return page.say("problem-not-in-electorate");
    }
    if let Some(ballot) = group.ballot(proposal, seat) {
        let vote = words.cast(&ballot.cast, view.ballot_options);
        page.text(Text::from(say!(words, "you-voted", vote = vote)).styled("success"));
        if !view.revoting && !matches!(ballot.cast, Cast::Carried { .. }) {
            return;
        }
    }
    // The form's ID includes the version, so that a vote on an outdated version is detected.
    let mut form = Form::about(visit, "vote", view.version);
    let choices = view.ballot_options.choices().iter();
    let choice = form.choice(
        "choice",
        choices.map(|one| {
            (
                *one,
                one.to_string(),
                words.choice(*one, view.ballot_options),
            )
        }),
    );
    let reason = form
        .optional(|form| form.lines("reason", MAX_REASON))
        .unwrap_or_default();
    if choice == Some(Choice::Block) && reason.is_empty() {
        form.fault("reason", say!(words, "fault-block"));
    }
    if let Some(Wallet::Cosmos(_)) = visit.wallet {
        form.button("transact");
    }
    match form.taken(choice) {
        Some(choice) if visit.sent("button") == "transact" => {
            let facts = vec![
                ("proposal", visit.proposal_link(group, proposal)),
                (
                    "your-vote",
                    words.choice(choice, view.ballot_options).into(),
                ),
                ("reason", Text::quote(&reason)),
            ];
            let vote = ExecuteMsg::Vote {
                proposal: view.proposal,
                choice,
                reason: Some(reason),
            };
            page.attempt(signing::transaction(visit, group, &vote, &[], facts).await);
        }
        Some(choice) => {
            page.attempt(signing::ballot(visit, group, view.proposal, choice, &reason).await)
        }
        None => {}
    }
    page.form(form);
}

/// Returns the buttons for the proposer and for members who have objected.
fn own_acts(visit: &Visit, group: &Group, proposal: &Proposal) -> Vec<Text> {
    let (Some(seat), view) = (visit.seat_in(group).map(|seat| seat.seat), &proposal.view) else {
        return Vec::new();
    };
    let (id, is_resolving) = (
        view.proposal.to_string(),
        matches!(view.status, Status::Resolving { .. }),
    );
    let (is_own, is_undecided) = (
        view.origin == Origin::Own { seat },
        is_resolving || view.status == Status::Open,
    );
    let acts = [
        (is_own && is_resolving && view.version < MAX_VERSIONS).then(|| {
            visit.link(
                "propose-amend",
                paths::below(group.address(), &format!("propose?amends={id}")),
            )
        }),
        (is_own && is_undecided).then(|| visit.doing(group, "withdraw", &[("proposal", &id)])),
        (is_undecided && proposal.has_objection_of(seat))
            .then(|| visit.doing(group, "resolve", &[("proposal", &id)])),
    ];
    acts.into_iter().flatten().collect()
}

fn stages(page: &mut Page<'_>, group: &Group, Proposal { view, .. }: &Proposal) {
    let (visit, words) = (page.visit, &page.visit.words);
    if !view.stages.is_empty() {
        page.heading("after-the-vote");
    }
    page.cards(&view.stages, |page, stage| match &stage.stage {
        LaterStage::Delay { duration } => {
            page.text(say!(words, "stage-delay", time = words.time(*duration)))
        }
        LaterStage::Refer(refer) => {
            page.text(words.refer(refer).join(" "));
            if let Some(house) = visit.model.group(&refer.house)
                && let Some(notice) = house.notice(group.address(), view.proposal)
            {
                house::notice(page, house, notice);
            }
        }
    });
}
