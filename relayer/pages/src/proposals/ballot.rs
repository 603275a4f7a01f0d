//! The panel in which a member votes. On a joint decision it holds the ballot of the member's own group.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::limits::MAX_REASON;
use folkmoot_api::msg::{Cast, ExecuteMsg};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, SeatId, Status};
use folkmoot_services::deciding::offices::{is_outdated, office_of};
use folkmoot_services::delegations::{delegated_votes, may_be_delegate};
use folkmoot_services::federation::own_delegate;
use folkmoot_services::meetings::awaits_wording;
use folkmoot_services::remote::awaits_content;
use folkmoot_words::{Words, say};

use super::deciding_vote::DecidingVote;
use crate::describe::own_votes::own_votes;
use crate::describe::status;
use crate::elections::{Panel, proxies};
use crate::error::Refusal;
use crate::register::Privacy;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Icon, Link, Notice, Page, Text};
use crate::{assets, paths, signing};

#[derive(Template)]
#[template(path = "screens/vote_panel.html")]
pub(super) struct VotePanel<'a> {
    req: &'a RequestContext,
    /// Confirms each vote that the member has cast.
    cast: Vec<String>,
    /// The receipt of a vote that was just cast in place.
    receipt: Option<Link>,
    deciding: Option<DecidingVote>,
    /// Says that voting would resume an ended membership.
    warning: Option<String>,
    ballot: Option<Ballot>,
    /// Replaces `ballot` during a notice period, in an election and in a secret vote.
    pub(super) formal: Option<Panel<'a>>,
    /// Explains why the visitor can't vote.
    refusal: Option<String>,
    sign_in: Option<Link>,
    /// The addresses that the page has folded away, for a member who changes her vote and so signs for them again.
    pub(super) payees: Vec<Text>,
}

impl askama::filters::HtmlSafe for VotePanel<'_> {}

/// The form for one vote.
struct Ballot {
    action: String,
    /// Includes the proposal's version, so that a vote on an outdated version is detected.
    form_id: String,
    deadline: u64,
    /// Explains in which group's name the member votes on a joint decision.
    on_behalf: Option<String>,
    /// Names the members who have delegated this vote to the visitor.
    as_delegate: Option<String>,
    is_frozen_officer: bool,
    /// The value and label of each choice.
    choices: Vec<(String, String)>,
    chosen: String,
    reason: String,
    errors: Vec<String>,
    is_change: bool,
    /// Says who sees the vote, and whether it can be changed.
    note: String,
    offers_transaction: bool,
}

impl<'a> VotePanel<'a> {
    /// Handles a posted vote, and builds the panel. Returns `None` if there is nothing to show.
    pub(super) async fn handle(
        page: &mut Page<'a>,
        group: &'a Group,
        proposal: &'a Proposal,
    ) -> Option<Self> {
        let req = page.req;
        report_late_vote(page, proposal);
        let is_withdrawn =
            proposal.view.status == Status::Withdrawn || req.model.is_called_off(group, proposal);
        if (is_withdrawn || is_outdated(proposal)) && req.form_value("choice").is_empty() {
            return None;
        }
        Self::build(page, group, proposal).await
    }

    async fn build(page: &mut Page<'a>, group: &'a Group, proposal: &'a Proposal) -> Option<Self> {
        let req = page.req;
        let receipt = req.query_param("receipt");
        let is_receipt = !receipt.is_empty() && hex::decode(receipt).is_ok();
        let mut panel = Self {
            req,
            cast: Vec::new(),
            receipt: is_receipt
                .then(|| req.nav_link("see-receipt", format!("/receipts/{receipt}"))),
            deciding: DecidingVote::of(req, group, proposal),
            warning: None,
            ballot: None,
            formal: None,
            refusal: None,
            sign_in: None,
            payees: Vec::new(),
        };
        let votes = own_votes(req, group, proposal);
        let cast = votes
            .iter()
            .filter_map(|(own, one, seat)| confirmation(req, own, one, *seat, votes.len() > 1));
        panel.cast = cast.collect();
        // A vote that is still missing comes before one that can be changed.
        let open = votes
            .iter()
            .filter(|(own, one, seat)| Panel::applies(one) || can_vote(own, one, *seat));
        let is_posted =
            |one: &Proposal| std::ptr::eq(one, proposal) && !req.form_value("choice").is_empty();
        match open.min_by_key(|(_, one, seat)| {
            (!is_posted(one), !one.waits_for(*seat), !one.is_undecided())
        }) {
            Some((own, one, _))
                if one.is_undecided() && awaits_content(req.services(), own, one) =>
            {
                panel.refusal = Some(req.t("problem-content-not-arrived"));
            }
            Some((own, one, _)) if awaits_wording(own, one) => {
                panel.refusal = Some(req.t("motion-being-amended"));
            }
            Some((own, one, seat)) if Panel::applies(one) => {
                panel.warning = req.warning_before_vote(own).filter(|_| one.is_undecided());
                panel.formal = Some(Panel::handle(page, own, one, *seat).await)
            }
            Some((own, one, seat)) => {
                panel.warning = req.warning_before_vote(own);
                panel.ballot = Some(Ballot::handle(page, own, one, *seat).await)
            }
            None if !panel.cast.is_empty() => {}
            None if proposal.view.status != Status::Open => return None,
            None if !votes.is_empty() => panel.refusal = Some(req.t("own-vote-closed")),
            None if req.seat_in(group).is_none() && req.belongs_to(group) => {
                panel.refusal = Some(req.t("own-group-not-voting"));
            }
            None if req.seat_in(group).is_some() => {
                panel.refusal = Some(why_no_vote(req, group, proposal));
            }
            None => {
                panel.refusal = req.wallet.as_ref().map(|_| req.t("problem-not-a-member"));
                panel.sign_in =
                    Some(req.nav_link("sign-in-to-vote", paths::wallet(req.local_url())));
            }
        }
        Some(panel)
    }

    /// Returns when the vote that the panel offers closes.
    pub(super) fn deadline(&self) -> Option<u64> {
        let open = self.ballot.as_ref().map(|ballot| ballot.deadline);
        open.or_else(|| self.formal.as_ref()?.deadline)
    }

    /// Whether the member still has to vote.
    pub(super) fn awaits_vote(&self) -> bool {
        self.ballot.as_ref().is_some_and(|ballot| !ballot.is_change)
            || self.formal.as_ref().is_some_and(Panel::has_ballot)
    }

    fn script(&self) -> String {
        format!("{}/vote.js", *assets::FOLDER)
    }
}

fn why_no_vote(req: &RequestContext, group: &Group, proposal: &Proposal) -> String {
    let recused = proposal.formalities().and_then(|found| found.recused);
    if recused == req.seat_in(group).map(|own| own.seat) {
        return req.t("you-are-recused");
    }
    match office_of(proposal) {
        Some(office) => say!(
            req.words,
            "board-votes-alone",
            office = req.words.preset_label(office)
        ),
        None => req.t("problem-not-in-electorate"),
    }
}

fn can_vote(group: &Group, proposal: &Proposal, seat: SeatId) -> bool {
    let is_replaceable = || {
        let ballot = group.ballot(proposal, seat);
        ballot.is_none_or(|ballot| matches!(ballot.cast, Cast::Carried { .. }))
    };
    proposal.view.status == Status::Open && (proposal.view.revoting || is_replaceable())
}

fn confirmation(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    seat: SeatId,
    names_group: bool,
) -> Option<String> {
    let words = req.words.within(group.address());
    let ballot = group.ballot(proposal, seat)?;
    let vote = words.cast(&ballot.cast, proposal.view.ballot_options);
    let kind = Words::cast_kind(&ballot.cast, proposal.view.ballot_options);
    let own_vote = if names_group {
        say!(
            words,
            "you-voted-in",
            kind = kind,
            vote = vote,
            group = words.foreign(group.name())
        )
    } else {
        say!(words, "you-voted", kind = kind, vote = vote)
    };
    let mut votes = delegated_votes(group, proposal);
    votes.retain(|vote| vote.delegate == seat);
    if votes.is_empty() {
        return Some(own_vote);
    }
    let members: Vec<_> = votes.iter().map(|vote| vote.member).collect();
    let names = status::names(req, group, &members);
    let for_others = say!(words, "delegate-voted-for", names = names);
    Some(format!("{own_vote} {for_others}"))
}

fn on_behalf(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
    let words = &req.words;
    if proposal.mirrors().is_some() {
        return Some(say!(
            words,
            "on-behalf",
            group = words.foreign(group.name())
        ));
    }
    // In an office's decision, a delegate votes as an officer.
    let delegate = own_delegate(req.services(), group).filter(|_| office_of(proposal).is_none())?;
    let coop = req.member_name(group, delegate.seat);
    Some(say!(words, "on-behalf-of-coop", group = coop))
}

async fn delegate_note(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    seat: SeatId,
) -> Option<String> {
    if !may_be_delegate(group, proposal, seat) {
        return None;
    }
    let members = proxies(req, group, proposal, seat).await;
    let names = status::names(req, group, &members);
    (!members.is_empty()).then(|| say!(req.words, "delegate-votes-for", names = names))
}

impl Ballot {
    async fn handle(page: &mut Page<'_>, group: &Group, proposal: &Proposal, seat: SeatId) -> Self {
        let (req, words, view) = (page.req, &page.req.words, &proposal.view);
        let action = paths::proposal(group.address(), view.proposal);
        let label = |choice: Choice| words.choice(choice, view.ballot_options);
        let is_frozen_officer =
            view.electorate_kind.is_office() && group.is_frozen(seat, req.now());
        let choices =
            view.ballot_options.choices().iter().filter(|choice| {
                !is_frozen_officer || matches!(choice, Choice::No | Choice::Block)
            });
        let mut form = Form::about(req, "vote", view.version);
        let choice = form.choice(
            "choice",
            choices
                .clone()
                .map(|one| (*one, one.to_string(), label(*one))),
        );
        let reason = form
            .optional(|form| form.lines("reason", MAX_REASON))
            .unwrap_or_default();
        if choice == Some(Choice::Block) && reason.is_empty() {
            form.add_error("reason", say!(words, "fault-block"));
        }
        // A vote is posted to its own proposal's address. One posted to a joint proposal is not meant for this mirror.
        let is_here = req
            .proposal()
            .is_ok_and(|(_, here)| std::ptr::eq(here, proposal));
        if let Some(choice) = form.submitted(choice).filter(|_| is_here) {
            page.attempt(cast(req, group, proposal, choice, &reason).await);
        }
        page.check(&form);
        Self {
            action,
            form_id: format!("vote{}", view.version),
            deadline: view.deadline,
            on_behalf: on_behalf(req, group, proposal),
            as_delegate: delegate_note(req, group, proposal, seat).await,
            is_frozen_officer,
            choices: choices.map(|one| (one.to_string(), label(*one))).collect(),
            chosen: form.raw("choice").to_owned(),
            reason: form.raw("reason").to_owned(),
            errors: form.errors(),
            is_change: !proposal.waits_for(seat) && !form.is_in_use(),
            note: req.t(&req.key_for(
                group.address(),
                if view.revoting {
                    "vote-public-changeable"
                } else {
                    "vote-public-final"
                },
            )),
            offers_transaction: can_transact(req, group),
        }
    }
}

/// A wallet builds a transaction without this site's register, so it would publish a private reason.
fn can_transact(req: &RequestContext, group: &Group) -> bool {
    matches!(req.wallet, Some(Wallet::Cosmos(_))) && req.profile(group).privacy != Privacy::Members
}

async fn cast(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    choice: Choice,
    reason: &str,
) -> Reply {
    let view = &proposal.view;
    if req.form_value("button") != "transact" || !can_transact(req, group) {
        return signing::ballot(req, group, proposal, choice, reason).await;
    }
    let facts = vec![
        ("proposal", req.proposal_link(group, proposal)),
        (
            "your-vote",
            req.words.choice(choice, view.ballot_options).into(),
        ),
        ("reason", Text::quote(reason)),
    ];
    let vote = ExecuteMsg::Vote {
        proposal: view.proposal,
        choice,
        reason: Some(reason.to_owned()),
    };
    signing::transaction(req, group, &vote, &[], facts).await
}

/// Explains that a posted vote came after the proposal closed or was amended, and echoes its reason so that it isn't
/// lost.
fn report_late_vote(page: &mut Page<'_>, proposal: &Proposal) {
    let (req, view) = (page.req, &proposal.view);
    let why = match view.status {
        _ if req.form_value("choice").is_empty() => return,
        _ if proposal.is_in_notice() => "notice-period",
        _ if proposal.uses_box() => "ballot-box-vote",
        Status::Open if Form::about(req, "vote", view.version).is_sent() => return,
        Status::Open => "other-version",
        _ => "proposal-not-open",
    };
    page.refusal(&Refusal::new(StatusCode::CONFLICT, why));
    page.notice(Notice::Unsent(Text::quote(req.form_value("reason"))));
}
