//! A motion's additions to the screens for proposals: its meeting, its amendments, and the forms for both.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{Origin, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Status};
use folkmoot_services::meetings::room::{self, Relation};
use folkmoot_services::meetings::routes::NewAmendment;
use folkmoot_services::meetings::{self, MAX_NOTES};
use folkmoot_words::{Passage, say};

use super::alternatives::{self, Alternative};
use super::wording;
use crate::describe::effects::Effects;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Control, Form, FormScreen, Link, Page};
use crate::{paths, signing};

/// Adds the choice of a meeting to a proposal form, if any meeting takes motions. [`signing::order`] applies it.
pub(crate) async fn add_meeting_field(form: &mut Form<'_>, group: &Group) {
    let req = form.req;
    if req.signed_in().is_none() || req.amended(group).is_some() {
        return;
    }
    let open = meetings::open_to_motions(req.services(), group)
        .await
        .unwrap_or_default();
    if open.is_empty() {
        return;
    }
    let options = open.iter().map(|meeting| {
        let label = format!(
            "{}, {}",
            req.words.foreign(&meeting.title),
            req.words.full_moment(meeting.at)
        );
        (meeting.is_in_room(), meeting.id.to_string(), label)
    });
    if form.optional(|form| form.choice(paths::MEETING, options)) == Some(true) {
        form.relabel(req.t("room-add-motion"));
    }
}

/// The part of a proposal's screen that only motions and amendments have.
#[derive(Template)]
#[template(path = "components/motion.html")]
pub(crate) struct MotionPanel<'a> {
    req: &'a RequestContext,
    /// The meeting of a motion, or the motion of an amendment.
    parent: Option<Link>,
    sentences: Vec<String>,
    alternatives: Vec<Alternative>,
    buttons: Vec<Link>,
}

impl askama::filters::HtmlSafe for MotionPanel<'_> {}

impl<'a> MotionPanel<'a> {
    /// Sets a room's result beside the proposal that confirms or contradicts it.
    async fn of_room(req: &'a RequestContext, group: &Group, proposal: &Proposal) -> Option<Self> {
        let cx = req.services();
        // The members of a co-op's group vote on a mirror of the federation's proposal.
        let (group, proposal) = req.model.original(group, proposal)?;
        let mut panel = Self {
            req,
            parent: None,
            sentences: Vec::new(),
            alternatives: Vec::new(),
            buttons: Vec::new(),
        };
        let Some(backing) = room::backing(cx, group, proposal).await.ok()? else {
            panel.sentences.push(req.t("room-unsupported"));
            return room::needs_minutes(group, proposal).then_some(panel);
        };
        let meeting = &backing.meeting;
        panel.parent = Some(Link {
            label: say!(
                req.words,
                "room-results-of",
                title = req.words.foreign(&meeting.title)
            ),
            href: format!("{}/results", paths::meeting(group.address(), meeting.id)),
        });
        panel.sentences.push(match &backing.relation {
            Relation::Confirms => say!(req.words, "room-confirms", count = backing.decisions.len()),
            Relation::Replaces => req.t("room-replaces"),
            Relation::Repeats => req.t("room-repeats"),
            Relation::Other(step) => {
                room::describe_step(cx, group, &backing.decisions.first()?.item, step)
            }
        });
        if let Some(role) = meeting.office() {
            panel.sentences.push(say!(
                req.words,
                "room-office-meets",
                office = req.words.preset_label(role)
            ));
        }
        if let [decision] = backing.decisions.as_slice() {
            let result = room::describe_result(cx, group, decision);
            let sentence = say!(req.words, "room-room-result", result = result);
            panel.sentences.push(sentence);
        } else {
            let decisions = backing.decisions.iter();
            let results = decisions.map(|one| room::describe_with_title(cx, group, one));
            panel.sentences.extend(results);
        }
        Some(panel)
    }

    pub(crate) async fn of(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Option<Self> {
        let Some(times) = wording::voting_times(req, proposal) else {
            return Box::pin(Self::of_room(req, group, proposal)).await;
        };
        let mut panel = Self {
            req,
            parent: None,
            sentences: proposal
                .is_undecided()
                .then_some(times)
                .into_iter()
                .collect(),
            alternatives: Vec::new(),
            buttons: Vec::new(),
        };
        let Some(motion) = proposal.motion() else {
            let motion = group.proposal(proposal.amends()?.0)?;
            panel.parent = Some(Link {
                label: say!(
                    req.words,
                    "amendment-of",
                    title = req.proposal_title(group, motion)
                ),
                href: paths::proposal(group.address(), motion.view.proposal),
            });
            panel
                .sentences
                .extend(wording::effect_of_amendment(req, motion, proposal));
            panel.alternatives = alternatives::of(req, group, motion);
            return Some(panel);
        };
        let meeting = meetings::meeting_of(req.services(), group, motion).await;
        panel.parent = meeting.map(|meeting| Link {
            label: say!(
                req.words,
                "motion-for",
                title = req.words.foreign(&meeting.title)
            ),
            href: paths::meeting(group.address(), meeting.id),
        });
        panel
            .sentences
            .extend(status_key(proposal).map(|key| req.t(key)));
        panel.alternatives = alternatives::of(req, group, proposal);
        let may_amend = req.seat_in(group).is_some_and(|own| {
            proposal.electorate.contains(own.seat) && !has_amendment(group, proposal, own.seat)
        });
        if may_amend && meetings::require_amendable(req.services(), group, proposal).is_ok() {
            let path = paths::proposal(group.address(), proposal.view.proposal);
            panel
                .buttons
                .push(req.nav_link("suggest-amendment", format!("{path}/amend")));
        }
        if req.seat_in(group).is_some() && meetings::can_rescind(group, proposal) {
            let id = proposal.view.proposal.to_string();
            let title = say!(req.words, "motion-rescind-title", proposal = id.as_str());
            let fields = [("proposal", id.as_str()), ("title", title.as_str())];
            let href = paths::propose(group.address(), "rescind", &fields);
            panel.buttons.push(req.nav_link("motion-rescind", href));
        }
        Some(panel)
    }
}

/// Whether a member has used their one amendment to a motion. A withdrawn amendment doesn't count.
fn has_amendment(group: &Group, motion: &Proposal, member: SeatId) -> bool {
    meetings::amendments_to(group, motion)
        .into_iter()
        .any(|amendment| matches!(amendment.view.origin, Origin::Own { seat } if seat == member))
}

/// Returns the message that says who can vote on a motion, or why nobody will.
fn status_key(proposal: &Proposal) -> Option<&'static str> {
    Some(match proposal.view.status {
        _ if proposal.motion()?.is_cancelled => "motion-cancelled",
        Status::Rescinded => "motion-rescinded",
        _ if !proposal.is_undecided() => return None,
        _ if proposal.view.electorate_kind.is_office() => "motion-voters-office",
        _ => "motion-voters",
    })
}

/// Shows and handles the form for suggesting an amendment.
pub(crate) async fn amend(req: &RequestContext) -> Reply {
    let (group, motion) = req.proposal()?;
    let mut page = Page::new(req, req.t("suggest-amendment"));
    if req.seat_in(group).is_none() {
        signing::keep_form_and_ask_for_wallet(&mut page).await;
        return page.finish();
    }
    let mut form = Form::new(req, "review");
    // A form that is sent too late is shown again, so that its text isn't lost.
    if !form.is_sent() {
        meetings::require_amendable(req.services(), group, motion).map_err(Refusal::from)?;
    }
    let new = read_amendment(&mut form, group, motion);
    if let Some(new) = form.submitted(Some(new)) {
        page.attempt(
            match meetings::amendment(req.services(), group, motion, new) {
                Ok(spec) => signing::propose(req, group, spec).await,
                Err(error) => Err(error.into()),
            },
        );
    }
    let mut intro = vec![req.t("amendment-about")];
    if !meetings::amendments_to(group, motion).is_empty() {
        intro.push(req.t("amendment-has-rivals"));
    }
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}

fn read_amendment(form: &mut Form<'_>, group: &Group, motion: &Proposal) -> NewAmendment {
    let req = form.req;
    let actions = &motion.content.actions;
    form.preset("title", &motion.view.title);
    let title = form.line("title", MAX_TITLE);
    let amount = meetings::lowerable_amount(actions).and_then(|old| {
        let amount = form.optional(|form| {
            form.field("lower-amount", Control::Number, |typed| {
                req.words.parse_coin(typed, &old.denom)
            })
        });
        form.in_unit(say!(
            req.words,
            "amendment-instead-of",
            amount = req.words.money(&old)
        ));
        amount
    });
    let parts = meetings::parts_of(actions);
    let options = (1_usize..).zip(&parts).map(|(number, part)| {
        let label =
            Effects::plain_lines(req, group.address(), std::slice::from_ref(part)).join(" ");
        (number, number.to_string(), label, false)
    });
    let leave_out = form.checkboxes("leave-out", options.filter(|_| parts.len() > 1));
    if let TextView::Stored { text } = &motion.content.text {
        form.preset("text", text);
    }
    let text = form.optional(|form| form.lines("text", MAX_NOTES));
    let reason = form.optional(|form| form.lines("amendment-reason", MAX_NOTES));
    let is_linked = matches!(motion.content.text, TextView::Linked { .. });
    NewAmendment {
        title,
        text: text.or_else(|| (!is_linked).then(String::new)),
        amount,
        leave_out,
        reason,
    }
}
