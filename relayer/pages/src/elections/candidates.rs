//! An election's candidates: standing and nominating during the notice period, and then the ballot's choices.

use askama::Template;
use folkmoot_api::ballot_box::{Candidate, Request, VoteStage};
use folkmoot_api::limits::MAX_STATEMENT;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, visible};
use folkmoot_services::register::members::has_ended;
use folkmoot_services::terms;
use folkmoot_words::say;

use super::ballot::Ballot;
use super::orders;
use super::panel::Panel;
use crate::describe::status;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Avatar, Form, Notice, Page, Text};

const STATEMENT: &str = "candidate-statement";

#[derive(Template)]
#[template(path = "elections/candidates.html")]
pub(crate) struct Candidates<'a> {
    req: &'a RequestContext,
    heading: String,
    rows: Vec<Row>,
    marking: Option<Marking>,
    blank_hint: String,
    /// Whether the result lists the candidates, so that their statements can be folded away.
    is_counted: bool,
    forms: Option<Forms<'a>>,
}

impl askama::filters::HtmlSafe for Candidates<'_> {}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Marking {
    Secret,
    Open,
    Ranked,
}

struct Row {
    seat: SeatId,
    avatar: Avatar,
    name: String,
    statement: String,
    /// Says that the candidate has left, or who nominated a member who hasn't answered.
    pending: Option<String>,
    /// The mark or rank that was posted, or 0.
    posted: usize,
}

struct Forms<'a> {
    heading: String,
    is_nominee: bool,
    can_stand: bool,
    stand: Form<'a>,
    decline: Option<Form<'a>>,
    nominate: Form<'a>,
}

impl<'a> Candidates<'a> {
    /// Handles the posted forms. Returns `None` unless the proposal is an election.
    pub(crate) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
        panel: Option<&Panel<'_>>,
    ) -> Option<Self> {
        let req = page.req;
        report_late_form(page, proposal);
        let vote = status::election(proposal).and(proposal.box_vote())?;
        let ballot = panel
            .and_then(|panel| panel.ballot.as_ref())
            .filter(|ballot| ballot.method.is_some());
        let marking = ballot.map(|ballot| {
            if ballot.is_secret {
                Marking::Secret
            } else if ballot.is_ranked() {
                Marking::Ranked
            } else {
                Marking::Open
            }
        });
        let heading = match marking {
            None => "field-candidates",
            Some(Marking::Ranked) => "rank-candidates",
            Some(_) => "choose-candidates",
        };
        let own = req.seat_in(group).map(|own| own.seat);
        let forms = match own
            .filter(|own| proposal.is_in_notice() && proposal.electorate.contains(*own))
        {
            Some(own) => Some(Forms::handle(page, group, proposal, &vote.candidates, own).await),
            None => None,
        };
        Some(Self {
            req,
            heading: say!(
                req.words,
                heading,
                count = ballot.map_or(0, Ballot::max_marks)
            ),
            rows: vote
                .candidates
                .iter()
                .map(|candidate| Row::new(req, group, candidate))
                .collect(),
            marking,
            blank_hint: req.t(match (marking, vote.formalities.runoff_of) {
                (Some(Marking::Ranked), Some(_)) => "ballot-blank-hint-tie",
                _ => "ballot-blank-hint",
            }),
            is_counted: vote.stage == VoteStage::Counted,
            forms,
        })
    }
}

impl Row {
    fn new(req: &RequestContext, group: &Group, candidate: &Candidate) -> Self {
        let seat = candidate.seat;
        let statement = candidate.statement.as_deref();
        let nominator = candidate.nominated_by.filter(|_| statement.is_none());
        let nominated = nominator.map(|by| {
            say!(
                req.words,
                "nominee-pending",
                name = req.member_name(group, by)
            )
        });
        let has_left = group
            .state
            .seats
            .get(seat)
            .is_some_and(|seat| seat.left_at.is_some());
        Self {
            seat,
            avatar: req.person(group, seat).0,
            name: req.member_name(group, seat),
            statement: visible(statement.unwrap_or_default(), true),
            pending: has_left.then(|| req.t("candidate-has-left")).or(nominated),
            posted: req
                .form_value(&format!("candidate-{seat}"))
                .parse()
                .unwrap_or(0),
        }
    }
}

impl<'a> Forms<'a> {
    async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
        all: &[Candidate],
        own: SeatId,
    ) -> Self {
        let req = page.req;
        let find = |seat| all.iter().find(|candidate| candidate.seat == seat);
        let staying = status::election(proposal)
            .map(|election| terms::staying(group, election, proposal.view.opened_at))
            .unwrap_or_default();
        let can_stand = |seat| {
            proposal.electorate.contains(seat)
                && !staying.contains(&seat)
                && !has_ended(req.services(), group, seat)
        };
        let mut stand = Form::new(req, "stand");
        let mut decline = Form::new(req, "decline-candidacy");
        let heading = match find(own).map(|candidate| &candidate.statement) {
            None => "want-to-stand",
            Some(None) => {
                stand.relabel(req.t("accept-nomination"));
                "need-candidacy"
            }
            Some(Some(statement)) => {
                stand.preset(STATEMENT, statement);
                stand.relabel(req.t("save-statement"));
                decline.relabel(req.t("withdraw-candidacy"));
                "your-candidacy"
            }
        };
        let statement = stand.optional(|form| form.lines(STATEMENT, MAX_STATEMENT));
        let mut nominate = Form::new(req, "nominate-candidate");
        let nominee = nominate.seat_in("nominee", group, |member| {
            member.seat != own && can_stand(member.seat) && find(member.seat).is_none()
        });
        let request = (stand.submitted(Some(Request::Stand(statement.unwrap_or_default()))))
            .or(decline.submitted(Some(Request::Decline)))
            .or(nominate.submitted(nominee.map(Request::Nominate)));
        if let Some(request) = request {
            page.attempt(orders::prepare(req, group, proposal.view.proposal, request).await);
        }
        page.check(&stand);
        page.check(&nominate);
        Self {
            heading: req.t(heading),
            is_nominee: find(own).is_some_and(|candidate| candidate.statement.is_none()),
            can_stand: can_stand(own) || find(own).is_some(),
            stand,
            decline: find(own).map(|_| decline),
            nominate,
        }
    }
}

/// Explains that a form was sent after the notice period, and echoes the statement so that it isn't lost.
fn report_late_form(page: &mut Page<'_>, proposal: &Proposal) {
    let req = page.req;
    let forms = [
        "stand",
        "decline-candidacy",
        "nominate-candidate",
        "demand-secrecy",
    ];
    if !proposal.is_in_notice() && forms.contains(&req.form_value("form")) {
        page.refusal(&Refusal::conflict("notice-ended"));
        page.notice(Notice::Unsent(Text::quote(req.form_value(STATEMENT))));
    }
}
