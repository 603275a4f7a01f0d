//! A review as one line: the team's decision, the oversight group's turn, and what follows.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::charter::{LaterStage, Refer};
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{Origin, StageView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{HouseWord, ReviewFacts, ReviewMode, Status};
use folkmoot_services::groups::reviews;
use folkmoot_services::off_chain::PaymentState;
use folkmoot_words::say;

use crate::describe::status;
use crate::request::RequestContext;
use crate::ui::Progress;

#[derive(Template)]
#[template(path = "components/review_line.html")]
pub(crate) struct ReviewLine {
    label: String,
    steps: [Step; 3],
}

impl askama::filters::HtmlSafe for ReviewLine {}

struct Step {
    progress: Progress,
    label: String,
    details: Vec<String>,
}

/// A decision, and the latest of its reviews that has begun.
struct Reviewed<'a> {
    req: &'a RequestContext,
    team: &'a Group,
    decision: &'a Proposal,
    review: &'a Refer,
    facts: ReviewFacts,
    /// Whether the decision is in this review, or ended in it.
    is_current: bool,
    is_last: bool,
    /// When the review ends or ended, in Unix seconds.
    until: Option<u64>,
    overseer: Option<&'a Group>,
}

impl ReviewLine {
    /// Returns `None` until a review of the decision has begun.
    pub(crate) fn of(req: &RequestContext, team: &Group, decision: &Proposal) -> Option<Self> {
        let reviewed = Reviewed::find(req, team, decision)?;
        Some(Self {
            label: req.t("review-heading"),
            steps: [
                reviewed.decision_step(),
                reviewed.review_step(),
                reviewed.result_step(),
            ],
        })
    }
}

/// Returns the decision that a veto or a ratification is about, if the visitor may read it. `vote` can also be a member
/// group's vote on one.
pub(crate) fn subject_of<'r>(
    req: &'r RequestContext,
    group: &Group,
    vote: &Proposal,
) -> Option<(&'r Group, &'r Proposal)> {
    let mirrors = std::iter::successors(Some((group, vote)), |(_, below)| {
        let Origin::Mirror {
            group, proposal, ..
        } = &below.view.origin
        else {
            return None;
        };
        let joint = req.model.group(group)?;
        Some((joint, joint.proposal(*proposal)?))
    });
    let (overseer, vote) = mirrors.take(usize::from(MAX_DEPTH) + 1).last()?;
    let (team, id) = match &vote.view.origin {
        Origin::Review {
            group, proposal, ..
        } => (group.as_str(), *proposal),
        _ => vote.content.veto()?,
    };
    req.model.under_review(overseer.notice(team, id)?)
}

impl<'a> Reviewed<'a> {
    fn find(req: &'a RequestContext, team: &'a Group, decision: &'a Proposal) -> Option<Self> {
        let stages = &decision.view.stages;
        let has_begun = |stage: &&StageView| stage.begun.is_some();
        let begun: Vec<_> = stages.iter().filter(has_begun).collect();
        let mut latest_first = begun.iter().copied().enumerate().rev();
        latest_first.find_map(|(place, stage)| {
            let LaterStage::Refer(review) = &stage.stage else {
                return None;
            };
            Some(Self {
                req,
                team,
                decision,
                review,
                facts: stage.review.unwrap_or_default(),
                is_current: place + 1 == begun.len(),
                is_last: place + 1 == stages.len(),
                until: stage.until,
                overseer: req.model.group(&review.house),
            })
        })
    }

    fn is_running(&self) -> bool {
        self.is_current && matches!(self.decision.view.status, Status::Referred { .. })
    }

    fn is_unsent(&self) -> bool {
        self.is_current && reviews::unsent(&self.decision.view).is_some()
    }

    fn needs_approval(&self) -> bool {
        self.review.mode != ReviewMode::Optimistic && !self.facts.asleep
    }

    fn vetoes(&self) -> impl Iterator<Item = &'a Proposal> {
        let team = self.team.address();
        let id = self.decision.view.proposal;
        let overseer = self.overseer.into_iter();
        overseer.flat_map(move |overseer| overseer.vetoes(team, id))
    }

    fn decision_step(&self) -> Step {
        let words = &self.req.words;
        let key = match self.review.mode {
            ReviewMode::Escalate => "review-team-blocked",
            ReviewMode::Optimistic | ReviewMode::Ratify => "review-team-decided",
        };
        let first_stage = self.decision.view.stages.first();
        let decided_at = first_stage.and_then(|stage| stage.begun);
        let day = decided_at.map(|at| words.day(at, self.req.now()));
        Step {
            progress: Progress::Done,
            label: say!(words, key, group = self.req.group_label(self.team)),
            details: day.into_iter().collect(),
        }
    }

    fn review_step(&self) -> Step {
        let words = &self.req.words;
        let status = self.decision.view.status;
        let mut details = Vec::new();
        let (progress, key) = match self.facts.word {
            Some(HouseWord::Vetoed) => {
                details.extend(self.ground());
                (Progress::Stopped, "review-stopped")
            }
            Some(HouseWord::No) => (Progress::Stopped, "review-refused"),
            _ if status::has_lapsed_unreviewed(&self.decision.view) => {
                (Progress::Stopped, "review-missed")
            }
            _ if status == Status::Lapsed => (Progress::Stopped, "review-not-approved"),
            Some(HouseWord::Yes { .. }) => (Progress::Done, "review-approved"),
            Some(HouseWord::Released { .. }) => (Progress::Done, "review-skipped"),
            _ if self.is_unsent() => {
                details.extend(status::why_unsent(self.req, self.team, self.decision));
                (Progress::Now, "review-not-begun")
            }
            _ if self.is_running() => {
                details = self.running_details();
                (Progress::Now, self.running_key())
            }
            _ if matches!(status, Status::Rescinded | Status::Withdrawn) => {
                (Progress::Later, "review-over")
            }
            _ => {
                let day = self.until.filter(|at| *at <= self.req.now());
                let day = day.map(|at| words.day(at, self.req.now()));
                details.extend(day.map(|day| say!(words, "review-ended-on", day = day)));
                (Progress::Done, "review-not-stopped")
            }
        };
        let overseer = self.req.group_link(&self.review.house).text;
        Step {
            progress,
            label: say!(words, key, group = overseer),
            details,
        }
    }

    fn running_key(&self) -> &'static str {
        if self.vetoes().any(Proposal::is_undecided) {
            "review-voting"
        } else if self.needs_approval() {
            "review-must-approve"
        } else {
            "review-can-stop"
        }
    }

    fn running_details(&self) -> Vec<String> {
        let words = &self.req.words;
        let now = self.req.now();
        let veto = self.vetoes().find(|veto| veto.is_undecided());
        let until = veto.map_or(status::deadline(self.decision), Proposal::until);
        let time_left = until.filter(|at| *at > now);
        let time_left = time_left.map(|at| words.time_left(at, now));
        let id = self.decision.view.proposal;
        let notice = (self.overseer).and_then(|overseer| overseer.notice(self.team.address(), id));
        let concerns = notice.map(|notice| notice.view.concerns);
        let concerns = concerns.filter(|count| *count > 0);
        let concerns = concerns.map(|count| say!(words, "oversight-concerns", count = count));
        time_left.into_iter().chain(concerns).collect()
    }

    fn ground(&self) -> Option<String> {
        let veto = self
            .vetoes()
            .find(|veto| veto.view.status == Status::Executed)?;
        let [Action::Veto { ground, .. }] = veto.content.actions[..] else {
            return None;
        };
        Some(self.req.words.term("ground", ground.as_str()))
    }

    /// The page states the decision's status, so this step only says whether it went ahead.
    fn result_step(&self) -> Step {
        let req = self.req;
        let mut actions = self.decision.content.actions.iter();
        let subject = if actions.any(|action| matches!(action, Action::Spend { .. })) {
            "payment"
        } else {
            "decision"
        };
        let payment = req.services().off_chain.payment(self.team, self.decision);
        let deadline = || vec![self.deadline()];
        let (progress, key, details) = match (self.decision.view.status, payment) {
            (Status::Referred { .. }, _) if self.is_last => (Progress::Later, "ahead", deadline()),
            (Status::Referred { .. }, _) => (Progress::Later, "continues", deadline()),
            _ if status::is_cut_short(req, self.team, self.decision) => {
                (Progress::Never, "not-ahead", Vec::new())
            }
            (Status::Delayed { .. }, _) => (Progress::Now, "ahead", deadline()),
            (_, Some(PaymentState::AwaitingTransfer)) => (Progress::Now, "ahead", Vec::new()),
            (Status::Passed | Status::Executed, None | Some(PaymentState::Paid)) => {
                (Progress::Done, "went-ahead", Vec::new())
            }
            (Status::Vetoed | Status::Lapsed, _) => {
                let advice = req.t("review-propose-again");
                (Progress::Never, "not-ahead", vec![advice])
            }
            _ => (Progress::Never, "not-ahead", Vec::new()),
        };
        Step {
            progress,
            label: say!(req.words, format!("review-{key}"), subject = subject),
            details,
        }
    }

    fn deadline(&self) -> String {
        let req = self.req;
        match status::deadline(self.decision) {
            None if self.is_unsent() => req.t("review-date-unknown"),
            None => req.t("remote-waits-for-answer"),
            Some(_) if self.is_running() && self.vetoes().any(Proposal::is_undecided) => {
                req.t("review-if-veto-fails")
            }
            Some(at) if self.is_running() && self.needs_approval() => {
                say!(req.words, "review-if-approved", at = req.instant(at).text)
            }
            Some(at) => req.instant(at).text,
        }
    }
}
