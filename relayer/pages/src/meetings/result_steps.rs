//! One step of a room's result, with the forms that start its confirmation or vote on it.

use folkmoot_api::action::Action;
use folkmoot_api::limits::{MAX_ACTIONS, MAX_REASON};
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::books::require_statement;
use folkmoot_services::handover::filled_role;
use folkmoot_services::invitations::{self, Invitable};
use folkmoot_services::meetings::listed_name;
use folkmoot_services::meetings::room::{self, FollowUp, Step};
use folkmoot_services::permissions::Operation;
use folkmoot_services::preflight::require_proposer;
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use super::items::invitation_link;
use crate::describe::{cards, holders, status};
use crate::elections::Panel;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Form, Link, Page, ProposalCard};

#[derive(Default)]
pub(super) struct StepView<'a> {
    pub sentences: Vec<String>,
    /// For each role that the proposal fills, who leaves and who stays.
    pub holders: Vec<String>,
    pub proposal: Option<ProposalCard>,
    pub link: Option<Link>,
    pub yes: Option<Form<'a>>,
    pub no: Option<Form<'a>>,
}

impl<'a> StepView<'a> {
    /// `all` are the meeting's results, of which `follow_up` has this step.
    pub(super) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        all: &[FollowUp],
        follow_up: &FollowUp,
        step: &Step,
    ) -> Self {
        let req = page.req;
        let cx = req.services();
        let decision = &follow_up.decision;
        let key = &decision.item.key;
        let proposal = step.proposal().and_then(|id| group.proposal(id));
        let mut view = Self {
            sentences: vec![room::describe_step(cx, group, &decision.item, step)],
            proposal: proposal.map(|proposal| cards::proposal(req, group, proposal)),
            ..Self::default()
        };
        match (step, proposal) {
            (Step::Ready(spec), _) => {
                view.holders = holders::changes(req, group, &spec.actions);
                let mut form = Form::about(req, "room-confirm", key);
                let invitees = winners_to_invite(&mut form, group, all, spec);
                view.yes = propose(page, group, form, spec, &invitees).await;
                view.sentences.retain(|_| view.yes.is_none());
            }
            (
                Step::Occupied {
                    recall: Some(spec), ..
                },
                _,
            ) => {
                view.sentences.push(req.t("room-recall-about"));
                let form = Form::about(req, "room-recall", key);
                view.yes = propose(page, group, form, spec, &[]).await;
            }
            (Step::Confirming(_), Some(proposal)) => {
                view.holders = holders::changes(req, group, &proposal.content.actions);
                view.add_ballot(page, group, proposal).await;
            }
            (Step::Failed(_) | Step::Contradicted(_), Some(proposal)) => {
                view.sentences.extend(site_result(req, proposal));
            }
            (Step::Invite(spec), _) => {
                // An election can have several such winners.
                let place = follow_up
                    .steps
                    .iter()
                    .take_while(|one| *one != step)
                    .count();
                let form = Form::about(req, "room-invite-winner", format!("{key}-{place}"));
                view.yes = propose(page, group, form, spec, &[]).await;
            }
            (Step::SignIn(member), _) if decision.item.invitee(*member).is_none() => {
                view.link = req
                    .seat_in(group)
                    .map(|_| invitation_link(req, group, *member));
            }
            (Step::Unconfirmed(_), _) if req.seat_in(group).is_some() => {
                let path = paths::below(group.address(), "officers");
                view.link = Some(req.nav_link("need-confirm-officers", path));
            }
            (Step::SetDues, _) if require_statement(cx, group).is_ok() => {
                let path = room::dues_path(&req.words, group, &decision.decided.matter);
                view.link = path.map(|path| req.nav_link("room-enter-dues", path));
            }
            _ => {}
        }
        view
    }

    /// A secret vote, or one with a notice period, is cast on the proposal's own page.
    async fn add_ballot(&mut self, page: &mut Page<'a>, group: &Group, proposal: &Proposal) {
        let req = page.req;
        let view = &proposal.view;
        let is_awaited = req
            .seat_in(group)
            .is_some_and(|own| proposal.waits_for(own.seat));
        if !is_awaited || view.status != Status::Open || Panel::applies(proposal) {
            return;
        }
        let yes = Form::about(req, "room-yes", view.proposal);
        let mut no = Form::about(req, "room-no", view.proposal);
        let refusal = if view.ballot_options.choices().contains(&Choice::No) {
            Some((Choice::No, String::new()))
        } else {
            no.lines("reason", MAX_REASON)
                .map(|reason| (Choice::Block, reason))
        };
        let approval = yes.submitted(Some((Choice::Yes, String::new())));
        if let Some((choice, reason)) = approval.or(no.submitted(refusal)) {
            page.attempt(signing::ballot(req, group, proposal, choice, &reason).await);
        }
        page.check(&no);
        self.sentences.extend(req.warning_before_vote(group));
        self.yes = Some(yes);
        self.no = Some(no);
    }
}

fn site_result(req: &RequestContext, proposal: &Proposal) -> Option<String> {
    let counts = status::choice_counts(req, proposal).into_iter();
    let counts: Vec<_> = counts.map(|(_, count)| count).collect();
    (!counts.is_empty()).then(|| say!(req.words, "room-site-result", counts = counts.join(", ")))
}

/// Offers to invite the winners who can't sign in yet, if the proposal admits people anyway. Returns those who are ticked.
fn winners_to_invite(
    form: &mut Form<'_>,
    group: &Group,
    all: &[FollowUp],
    spec: &ProposalSpec,
) -> Vec<SeatId> {
    let cx = form.req.services();
    let admits = |action: &Action| Topic::of(action) == Some(&Topic::Admit);
    if !spec.actions.iter().any(admits)
        || spec
            .actions
            .iter()
            .any(|action| filled_role(action).is_some())
        || spec.actions.len() >= MAX_ACTIONS
        || !cx.may(group, Operation::ProposeInvitations)
    {
        return Vec::new();
    }
    let list = MemberList::of(cx, group);
    let invitable = Invitable::new(cx, group);
    let mut winners: Vec<_> = all.iter().flat_map(FollowUp::absent_winners).collect();
    winners.sort_unstable();
    winners.dedup();
    winners.retain(|number| {
        list.get(*number)
            .is_some_and(|one| invitable.includes(&one))
    });
    let option = |number: SeatId| {
        (
            number,
            number.to_string(),
            listed_name(cx, group, number),
            true,
        )
    };
    form.checkboxes("room-invitees", winners.into_iter().map(option))
}

async fn propose<'a>(
    page: &mut Page<'a>,
    group: &Group,
    form: Form<'a>,
    spec: &ProposalSpec,
    invitees: &[SeatId],
) -> Option<Form<'a>> {
    let req = page.req;
    page.permitted(&form, require_proposer(req.services(), group))?;
    if let Some(spec) = form.submitted(Some(spec)) {
        page.attempt(Box::pin(ask_to_sign(req, group, spec.clone(), invitees)).await);
    }
    Some(form)
}

async fn ask_to_sign(
    req: &RequestContext,
    group: &Group,
    mut spec: ProposalSpec,
    invitees: &[SeatId],
) -> Reply {
    if !invitees.is_empty() {
        let list = invitations::invite_members(req.services(), group, invitees).await?;
        spec.actions.push(Action::Invite(list.spec));
    }
    signing::propose(req, group, spec).await
}
