//! Leads a visitor of the demo through her tasks: a deciding joint vote, and a payment that she can stop.

use askama::Template;
use folkmoot_api::charter::LaterStage;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{ProposalId, Status};
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// The IDs of the forms.
pub(super) const SKIP: &str = "skip";
pub(super) const REPEAT: &str = "repeat";
pub(super) const RENEW: &str = "renew";

#[derive(Template)]
#[template(path = "screens/tour.html")]
pub(crate) struct Tour<'a> {
    req: &'a RequestContext,
    heading: String,
    tasks: Vec<Task>,
}

impl askama::filters::HtmlSafe for Tour<'_> {}

struct Task {
    is_done: bool,
    title: String,
    text: String,
    link: Option<Link>,
    /// The ID of a form, which is also the end of its label's key.
    form: Option<&'static str>,
}

/// A visitor's proposals, as they are now.
pub(super) struct Subjects<'a> {
    joint_vote: Option<(&'a Group, &'a Proposal)>,
    team: &'a Group,
    pub(super) payment: &'a Proposal,
    funders: &'a Group,
}

impl<'a> Tour<'a> {
    /// Lists all the tasks. Returns `None` unless the visitor has entered a demo that has them.
    pub(crate) fn on_home(req: &'a RequestContext) -> Option<Self> {
        let subjects = Subjects::of(req)?;
        let mut tasks: Vec<_> = subjects.joint_task(req).into_iter().collect();
        tasks.push(subjects.payment_task(req, false));
        Some(Self {
            req,
            heading: say!(req.words, "tour-heading", count = tasks.len()),
            tasks,
        })
    }

    /// Shows the next step on the page of a task's proposal.
    pub(crate) fn on_proposal(req: &'a RequestContext, proposal: &Proposal) -> Option<Self> {
        let subjects = Subjects::of(req)?;
        let is_here = |other: &Proposal| std::ptr::eq(other, proposal);
        if is_here(subjects.payment) || subjects.vetoes().any(is_here) {
            return Some(subjects.on_review(req));
        }
        let (group, vote) = subjects.joint_vote?;
        let (_, joint) = req.model.original(group, vote)?;
        if !is_here(vote) && !is_here(joint) {
            return None;
        }
        let joint_task = subjects.joint_task(req)?;
        let (heading, task) = if joint_task.is_done {
            ("tour-next", subjects.payment_task(req, false))
        } else if joint_task.form == Some(RENEW) {
            ("tour-here", joint_task)
        } else {
            return None;
        };
        Some(Self {
            req,
            heading: req.t(heading),
            tasks: vec![task],
        })
    }

    /// Shows the next step on the funders' Oversight page.
    pub(crate) fn on_oversight(req: &'a RequestContext, group: &Group) -> Option<Self> {
        let subjects = Subjects::of(req)?;
        (subjects.funders.address() == group.address()).then(|| subjects.on_review(req))
    }
}

impl<'a> Subjects<'a> {
    pub(super) fn of(req: &'a RequestContext) -> Option<Self> {
        let tasks = req.site.demo.as_ref()?.tasks_of(req.signed_in()?)?;
        let find = |(address, id): (String, ProposalId)| {
            let group = req.model.group(&address)?;
            Some((group, group.proposal(id)?))
        };
        let (team, payment) = find(tasks.payment)?;
        let mut stages = payment.view.stages.iter();
        let funders = stages.find_map(|stage| match &stage.stage {
            LaterStage::Refer(review) => req.model.group(&review.house),
            LaterStage::Delay { .. } => None,
        })?;
        Some(Self {
            joint_vote: tasks.joint_vote.and_then(find),
            team,
            payment,
            funders,
        })
    }

    pub(super) fn payment_path(&self) -> String {
        paths::proposal(self.team.address(), self.payment.view.proposal)
    }

    fn vetoes(&self) -> impl Iterator<Item = &'a Proposal> {
        let id = self.payment.view.proposal;
        self.funders.vetoes(self.team.address(), id)
    }

    fn on_review(&self, req: &'a RequestContext) -> Tour<'a> {
        let payment = self.payment_task(req, true);
        let joint = self.joint_task(req);
        let joint = joint.filter(|joint| payment.is_done && !joint.is_done);
        Tour {
            req,
            heading: req.t("tour-here"),
            tasks: [payment].into_iter().chain(joint).collect(),
        }
    }

    fn joint_task(&self, req: &RequestContext) -> Option<Task> {
        let (group, vote) = self.joint_vote?;
        let seat = req.seat_in(group)?.seat;
        let is_done = group.ballot(vote, seat).is_some();
        let path = paths::proposal(group.address(), vote.view.proposal);
        let to_vote = |label| Some(req.nav_link(label, path));
        let (text, link, form) = if is_done {
            ("tour-joint-done", to_vote("tour-see-result"), None)
        } else if vote.waits_for(seat) {
            ("tour-joint-open", to_vote("tour-cast"), None)
        } else {
            ("tour-joint-missed", None, Some(RENEW))
        };
        let title = req.words.quoted(&req.proposal_title(group, vote));
        Some(Task {
            is_done,
            title: req.t("tour-joint"),
            text: say!(req.words, text, title = title),
            link,
            form,
        })
    }

    /// The review's own pages offer the endings. Other pages link to the payment.
    fn payment_task(&self, req: &RequestContext, is_on_review: bool) -> Task {
        let to_payment = |label| req.nav_link(label, self.payment_path());
        let veto = self.vetoes().find(|veto| veto.is_undecided());
        let (key, link, form) = match (self.payment.view.status, veto) {
            (Status::Referred { .. }, _) if !is_on_review => {
                ("tour-payment-open", Some(to_payment("tour-review")), None)
            }
            (Status::Referred { .. }, None) => {
                ("tour-payment-choose", Some(self.veto_form(req)), Some(SKIP))
            }
            (Status::Referred { .. }, Some(veto)) => {
                let seat = req.seat_in(self.funders);
                if seat.is_some_and(|own| veto.waits_for(own.seat)) {
                    let path = paths::proposal(self.funders.address(), veto.view.proposal);
                    let link = req.nav_link("tour-cast", path);
                    ("tour-payment-veto", Some(link), None)
                } else {
                    ("tour-payment-voted", None, Some(SKIP))
                }
            }
            (Status::Vetoed, _) => (
                "tour-payment-stopped",
                Some(to_payment("tour-see-result")),
                Some(REPEAT),
            ),
            _ => (
                "tour-payment-went-ahead",
                Some(to_payment("tour-see-result")),
                Some(REPEAT),
            ),
        };
        let title = req.proposal_title(self.team, self.payment);
        Task {
            is_done: form == Some(REPEAT),
            title: req.t("tour-payment"),
            text: say!(req.words, key, title = req.words.quoted(&title)),
            link: link.filter(|link| link.href != req.uri.path()),
            form,
        }
    }

    fn veto_form(&self, req: &RequestContext) -> Link {
        let id = self.payment.view.proposal;
        let notice = format!("{}-{id}", self.team.address());
        let title = say!(req.words, "veto-title", proposal = id);
        let fields = [("notice", notice.as_str()), ("title", title.as_str())];
        let form = paths::propose(self.funders.address(), "veto", &fields);
        req.nav_link("tour-stop", form)
    }
}
