//! The proposal page: its content, its tally, and the form for voting.

use axum::http::StatusCode;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::limits::{MAX_REASON, MAX_VERSIONS};
use folkmoot_api::msg::{Cast, ExecuteMsg, Origin};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, Status};
use folkmoot_words::say;

use super::{content, diff, house, joint, tally};
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Text};
use crate::{paths, signing};

/// The polling interval for the tally.
const POLL_SECONDS: u32 = 60;

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let (view, here) = (&proposal.view, req.uri.path());
    let mut page = Page::new(req, req.proposal_link(group, proposal).text);
    page.live(proposal.until().map(|_| POLL_SECONDS), |page| {
        tally::standing(page, proposal)
    });
    if !req.query_param("shown").is_empty() {
        return page.finish();
    }
    too_late(&mut page, proposal);
    page.facts(origin(req, group, proposal));
    content::whole(&mut page, group, proposal);
    crate::commons::motion::show(&mut page, group, proposal).await;
    if view.status == Status::Open {
        vote(&mut page, group, proposal).await;
    }
    let record = proposal
        .receipt
        .as_ref()
        .map(|_| req.link("page-record", format!("{here}/record")));
    let talk = req.link("discuss", format!("{here}/talk"));
    page.buttons(
        record
            .into_iter()
            .chain([talk])
            .chain(action_buttons(req, group, proposal)),
    );
    history(&mut page, group, proposal);
    page.finish()
}

/// Explains that a posted vote came after the proposal closed or was amended, and echoes its reason so that it isn't
/// lost.
fn too_late(page: &mut Page<'_>, proposal: &Proposal) {
    let (req, view) = (page.req, &proposal.view);
    let why = match view.status {
        _ if req.form_value("choice").is_empty() => return,
        Status::Open if Form::about(req, "vote", view.version).is_sent() => return,
        Status::Open => "other-version",
        _ => "proposal-not-open",
    };
    page.refusal(&Refusal::new(StatusCode::CONFLICT, why));
    page.text(Text::quote(req.form_value("reason")));
}

/// Returns who opened the proposal, when, and the rule that decides it.
pub(super) fn origin(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> [(&'static str, Text); 3] {
    let view = &proposal.view;
    let by = match &view.origin {
        Origin::Own { seat } => ("proposer", req.seat_link(group, *seat)),
        Origin::Outside { proposer } => ("proposer", Text::code(proposer)),
        Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        } => {
            let href = req
                .model
                .group(group)
                .map(|_| paths::proposal(group, *proposal));
            (
                "asked-by",
                Text {
                    href: href.unwrap_or_default(),
                    ..req.group_link(group)
                },
            )
        }
    };
    [
        by,
        ("opened", req.instant(view.opened_at)),
        ("rule", req.words.rule(&view.rule).into()),
    ]
}

/// Shows the proposal's history: mirrors, stages, objections, ballots, versions and timeline.
pub(super) fn history(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    joint::tree(page, group, proposal);
    stages(page, group, proposal);
    tally::objections(page, group, proposal);
    tally::ballots(page, group, proposal);
    diff::versions(page, group, proposal);
    let (req, steps) = (
        page.req,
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
                    req.address_link(group, &place.sender),
                    req.transaction(step.height, place.tx),
                )
            });
            let (sender, tx) = place.unwrap_or_default();
            [
                req.instant(step.at),
                req.words.term("step", step.kind).into(),
                sender,
                tx,
            ]
        },
    );
}

async fn vote(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let (req, words, view) = (page.req, &page.req.words, &proposal.view);
    page.heading("col-your-vote");
    let Some(seat) = req.seat_in(group).map(|seat| seat.seat) else {
        return match joint::own_mirror(req, group, proposal) {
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
    let mut form = Form::about(req, "vote", view.version);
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
        form.add_error("reason", say!(words, "fault-block"));
    }
    if let Some(Wallet::Cosmos(_)) = req.wallet {
        form.button("transact");
    }
    match form.submitted(choice) {
        Some(choice) if req.form_value("button") == "transact" => {
            let facts = vec![
                ("proposal", req.proposal_link(group, proposal)),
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
            page.attempt(signing::transaction(req, group, &vote, &[], facts).await);
        }
        Some(choice) => {
            page.attempt(signing::ballot(req, group, view.proposal, choice, &reason).await)
        }
        None => {}
    }
    page.form(form);
}

/// Returns the buttons for the proposer and for members who have objected.
fn action_buttons(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<Text> {
    let (Some(seat), view) = (req.seat_in(group).map(|seat| seat.seat), &proposal.view) else {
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
            req.link(
                "propose-amend",
                paths::below(group.address(), &format!("propose?amends={id}")),
            )
        }),
        (is_own && is_undecided).then(|| req.action_link(group, "withdraw", &[("proposal", &id)])),
        (is_undecided && proposal.has_objection_of(seat))
            .then(|| req.action_link(group, "resolve", &[("proposal", &id)])),
    ];
    acts.into_iter().flatten().collect()
}

fn stages(page: &mut Page<'_>, group: &Group, Proposal { view, .. }: &Proposal) {
    let (req, words) = (page.req, &page.req.words);
    if !view.stages.is_empty() {
        page.heading("after-the-vote");
    }
    page.cards(&view.stages, |page, stage| match &stage.stage {
        LaterStage::Delay { duration } => {
            page.text(say!(words, "stage-delay", time = words.time(*duration)))
        }
        LaterStage::Refer(refer) => {
            page.text(words.refer(refer).join(" "));
            if let Some(house) = req.model.group(&refer.house)
                && let Some(notice) = house.notice(group.address(), view.proposal)
            {
                house::notice(page, house, notice);
            }
        }
    });
}
