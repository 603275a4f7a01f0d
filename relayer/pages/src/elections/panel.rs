//! The content of the vote panel during a notice period, in an election and in a secret vote.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_api::ballot_box::{Request, VoteStage};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{BallotOptions, SeatId};
use folkmoot_words::say;

use super::ballot::{Ballot, proxies};
use super::orders;
use crate::describe::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Form, Icon, Link, Page};

#[derive(Template)]
#[template(path = "elections/panel.html")]
pub(crate) struct Panel<'a> {
    req: &'a RequestContext,
    /// Says what has become of the member's ballot.
    confirmation: Option<String>,
    notes: Vec<String>,
    demand: Option<Form<'a>>,
    pub(super) ballot: Option<Ballot>,
    links: Vec<Link>,
    /// When voting ends, while it is open.
    pub(crate) deadline: Option<u64>,
}

impl askama::filters::HtmlSafe for Panel<'_> {}

impl<'a> Panel<'a> {
    pub(crate) fn applies(proposal: &Proposal) -> bool {
        proposal.uses_box() || proposal.is_in_notice()
    }

    /// Handles a posted demand or open ballot. `own` must be in the electorate.
    pub(crate) async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
        own: SeatId,
    ) -> Self {
        let req = page.req;
        let mut panel = Self {
            req,
            confirmation: None,
            notes: Vec::new(),
            demand: None,
            ballot: None,
            links: Vec::new(),
            deadline: status::is_voting(proposal).then(|| proposal.closes_at()),
        };
        match (status::opens_at(proposal), proposal.box_vote()) {
            (Some(at), _) => {
                let at = req.words.moment(at, req.now());
                panel.notes.push(say!(req.words, "voting-opens", at = at));
                panel.offer_demand(page, group, proposal, own).await;
            }
            (None, None) => panel.notes.push(req.t("box-unreadable")),
            (None, Some(vote))
                if vote.formalities.election.is_some() && vote.candidates.is_empty() =>
            {
                panel.notes.push(req.t("nobody-stood"));
            }
            _ if panel.deadline.is_some() => panel.offer_ballot(page, group, proposal, own).await,
            _ => panel.confirm(group, proposal, own),
        }
        if req.form_value("form") == "ballot" && panel.deadline.is_none() {
            page.refusal(&Refusal::conflict("not-voting"));
        }
        panel
    }

    pub(crate) fn has_ballot(&self) -> bool {
        self.ballot.is_some()
    }

    async fn offer_demand(
        &mut self,
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
        own: SeatId,
    ) {
        let Some(vote) = proposal.box_vote() else {
            return;
        };
        if vote.formalities.secret {
            return self.notes.push(self.req.t("will-be-secret"));
        }
        let Some(share) = vote.formalities.secret_on_demand else {
            return;
        };
        let (req, needed) = (self.req, status::share_of(vote.voters.into(), share));
        self.notes.push(say!(
            req.words,
            "demands-so-far",
            needed = needed,
            count = vote.demands.len()
        ));
        if vote.demands.contains(&own) {
            self.confirmation = Some(req.t("you-demanded-secrecy"));
            return;
        }
        let form = Form::new(req, "demand-secrecy");
        if let Some(request) = form.submitted(Some(Request::DemandSecrecy)) {
            page.attempt(orders::prepare(req, group, proposal.view.proposal, request).await);
        }
        self.demand = Some(form);
    }

    /// Offers the ballot that the `for` parameter names, or else the member's own until they have voted.
    async fn offer_ballot(
        &mut self,
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
        own: SeatId,
    ) {
        let (req, id) = (self.req, proposal.view.proposal);
        let mut seats = proxies(req, group, proposal, own).await;
        seats.insert(0, own);
        let chosen = match req.query_param("for").parse().map(SeatId) {
            Ok(seat) if seats.contains(&seat) => Some(seat),
            Ok(_) => {
                page.refusal(&Refusal::forbidden("not-their-delegate"));
                None
            }
            Err(_) => proposal.waits_for(own).then_some(own),
        };
        let others = seats.into_iter().filter(|seat| Some(*seat) != chosen);
        self.links = others
            .map(|seat| ballot_link(req, group, proposal, seat, own))
            .collect();
        let Some(seat) = chosen else {
            return self.confirm(group, proposal, own);
        };
        let mut ballot = Ballot::new(req, group, proposal, seat, own);
        page.runs_booth = ballot.is_secret;
        if !ballot.is_secret && Form::new(req, "ballot").submitted(Some(())).is_some() {
            match ballot.read(req) {
                Ok(request) => page.attempt(orders::prepare(req, group, id, request).await),
                Err(error) => {
                    page.refusal(&Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"));
                    ballot.error = Some(error);
                }
            }
        }
        self.ballot = Some(ballot);
    }

    fn confirm(&mut self, group: &Group, proposal: &Proposal, own: SeatId) {
        let req = self.req;
        let Some(ballot) = proposal.box_ballot(own) else {
            return self.notes.push(req.t("no-ballot-of-yours"));
        };
        match status::stage(proposal) {
            Some(VoteStage::Counted) => self.confirmation = Some(req.t("ballot-was-counted")),
            Some(VoteStage::Voting | VoteStage::Counting) => {
                self.confirmation = Some(req.t("ballot-in-box"))
            }
            _ => self.notes.push(req.t("ballot-not-counted")),
        }
        if ballot.candidates.is_some() || ballot.cast_by != own {
            self.notes.push(status::ballot(req, group, ballot));
        }
        if ballot.candidates.is_none() {
            // A voting card's owner was shown the code before signing.
            if self.deadline.is_some() && ballot.cast_by == own && !req.has_card_session() {
                self.notes.push(req.t("note-tracking-code"));
            }
            let path = paths::proposal(group.address(), proposal.view.proposal);
            self.links
                .push(req.nav_link("check-my-ballot", format!("{path}/check")));
        }
    }

    /// Returns the value and label of each choice on a motion.
    fn choices(&self) -> Vec<(String, String)> {
        let (words, all) = (&self.req.words, BallotOptions::Vote.choices().iter());
        all.map(|one| (one.to_string(), words.choice(*one, BallotOptions::Vote)))
            .collect()
    }

    /// Returns a sentence in which the script replaces `%` with the number of marks.
    fn marks_sentence(&self, key: &str) -> String {
        let limit = self.ballot.as_ref().map_or(0, Ballot::max_marks);
        say!(self.req.words, key, count = "%", limit = limit)
    }
}

fn ballot_link(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    seat: SeatId,
    own: SeatId,
) -> Link {
    let key = match (seat == own, proposal.waits_for(seat)) {
        (true, true) => "cast-own-ballot",
        (true, false) => "change-vote",
        (false, true) => "vote-as-proxy",
        (false, false) => "change-proxy-vote",
    };
    Link {
        label: say!(req.words, key, name = req.member_name(group, seat)),
        href: format!(
            "{}?for={seat}",
            paths::proposal(group.address(), proposal.view.proposal)
        ),
    }
}
