//! The oversight page, for both a house and the groups that it reviews.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::ConcernView;
use folkmoot_journal::{Group, Notice, Proposal};
use folkmoot_rules::{ReviewMode, Status};
use folkmoot_services::books::vetoed_before;
use folkmoot_services::groups::{reviews, state};
use folkmoot_services::oversight::{SMALL_PAYMENTS, overseen_by, overseers};
use folkmoot_services::preflight::may_propose;
use folkmoot_words::say;

use super::line::ReviewLine;
use crate::demo::tour::Tour;
use crate::describe::effects::Effects;
use crate::describe::{cards, review_state, status};
use crate::error::Refusal;
use crate::meetings::list::{Meetings, shared_section};
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Chip, EmptyState, Icon, Link, Page, Pager, ProposalCard, Text, Tone};

#[derive(Template)]
#[template(path = "screens/oversight.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    tour: Option<Tour<'a>>,
    /// The other groups, each with whether reviews have started.
    groups: Vec<ProposalCard>,
    money: Vec<Link>,
    meetings: Vec<Meetings<'a>>,
    open: Vec<OpenReview<'a>>,
    /// Shown if the group reviews others, and has nothing to review now.
    nothing_open: Option<EmptyState>,
    past: Vec<ProposalCard>,
    pager: Pager,
    /// The group's own decisions that are under review, if it has an oversight group.
    referred: Option<Vec<ProposalCard>>,
    nothing_referred: EmptyState,
}

struct OpenReview<'a> {
    avatar: Avatar,
    title: Text,
    group: String,
    effects: Option<Effects<'a>>,
    line: Option<ReviewLine>,
    review: Review,
}

/// The review of one decision: its deadline, vetoes and concerns, with the actions that the visitor can take.
#[derive(Template)]
#[template(path = "components/review.html")]
pub(crate) struct Review {
    /// When the review ends, unless it has ended.
    deadline: Option<String>,
    notes: Vec<String>,
    /// The oversight group's own votes on the decision.
    votes: Vec<ProposalCard>,
    concerns: Vec<Concern>,
    actions: Vec<Text>,
}

impl askama::filters::HtmlSafe for Review {}

struct Concern {
    avatar: Avatar,
    author: Link,
    when: String,
    state: Chip,
    text: Text,
    /// The answer, with its label.
    answer: Option<(String, Text)>,
    actions: Vec<Text>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "house");
    let meetings = meetings(&mut page, group).await?;
    crate::describe::other_sites::add_notices(&mut page, group);
    let links = review_state::links(req, group);
    let reviews_others = !group.state.about.reviewed.is_empty();
    let is_reviewed = !group.state.about.houses.is_empty();
    let mut notices: Vec<&Notice> = group.state.notices.iter().collect();
    // Open reviews come first, by their deadline. Past reviews follow, newest first.
    notices.sort_by_key(|notice| {
        if notice.is_open() {
            (false, notice.view.ends.at)
        } else {
            (true, u64::MAX - notice.view.ends.at)
        }
    });
    if reviews_others {
        export(&mut page, &notices);
    }
    let (open, past): (Vec<_>, Vec<_>) = notices.into_iter().partition(|notice| notice.is_open());
    let open: Vec<_> = open
        .into_iter()
        .map(|notice| OpenReview::new(req, group, notice))
        .collect();
    let (past, pager) = page.paginate("notices", past);
    let mut decisions = Vec::new();
    for notice in &past {
        decisions.extend(req.model.under_review(notice));
    }
    state::load(req.services(), &decisions).await?;
    let empty = |key| EmptyState {
        icon: Icon::Eye,
        text: req.t(key),
        action: None,
    };
    let screen = Screen {
        req,
        tour: Tour::on_oversight(req, group),
        groups: links.iter().map(|link| link.card(req, group)).collect(),
        money: (links.iter().filter_map(|link| link.money(req)))
            .chain(small_payments_vacancy(req, group))
            .collect(),
        meetings,
        nothing_open: (open.is_empty() && (reviews_others || !is_reviewed))
            .then(|| empty("oversight-nothing-open")),
        open,
        past: past
            .into_iter()
            .map(|notice| card(req, group, notice))
            .collect(),
        pager,
        referred: is_reviewed.then(|| referred(&mut page, group)),
        nothing_referred: empty("none-referred"),
    };
    page.screen(&screen);
    page.finish()
}

/// The decision that starts oversight can create this role, but can't fill it.
fn small_payments_vacancy(req: &RequestContext, team: &Group) -> Option<Link> {
    let mut roles = team.state.about.charter.charter.roles.iter();
    let is_vacant = roles.any(|role| role.name == SMALL_PAYMENTS)
        && team.holders_of(SMALL_PAYMENTS, req.now()).is_empty();
    (is_vacant && req.proposer_in(team).is_ok()).then(|| Link {
        label: req.t("oversight-choose-payer"),
        href: paths::below(team.address(), "roles"),
    })
}

/// Returns the meetings with the group's oversight groups, and those with each team that it oversees.
async fn meetings<'a>(page: &mut Page<'a>, group: &Group) -> Result<Vec<Meetings<'a>>, Refusal> {
    let req = page.req;
    let mut sections = Vec::new();
    let own_overseers = overseers(&req.model, group);
    if !own_overseers.is_empty() {
        let names: Vec<_> = own_overseers
            .into_iter()
            .map(|overseer| req.group_label(overseer))
            .collect();
        sections.extend(shared_section(page, group, req.words.list(names)).await?);
    }
    for team in overseen_by(&req.model, group) {
        sections.extend(shared_section(page, team, req.group_label(team)).await?);
    }
    Ok(sections)
}

fn title(req: &RequestContext, notice: &Notice) -> Text {
    req.model.under_review(notice).map_or_else(
        || req.words.foreign(&notice.view.title).into(),
        |(group, it)| req.proposal_link(group, it),
    )
}

fn export(page: &mut Page<'_>, notices: &[&Notice]) {
    let req = page.req;
    let columns = ["proposal", "group", "status", "concerns", "until"];
    page.export("notices", columns, notices, |notice| {
        let status = req
            .model
            .under_review(notice)
            .map(|(group, proposal)| status::cell(req, group, proposal));
        [
            title(req, notice),
            req.group_link(&notice.view.group),
            status.unwrap_or_default(),
            Text::of(notice.view.concerns),
            req.when(notice.view.ends.at),
        ]
    });
}

/// Lists the decisions that go ahead unless the group vetoes them, for its first page.
pub(crate) fn open_cards(req: &RequestContext, house: &Group) -> Vec<ProposalCard> {
    let words = &req.words;
    let open = reviews::of(house).filter(|notice| notice.is_open());
    let cards = open.map(|notice| {
        let mut row = card(req, house, notice);
        let end = words.moment(notice.view.ends.at, req.now());
        row.details = vec![req.group_link(&notice.view.group).text];
        row.details
            .extend(reviews::amount_in_words(words, &req.model, notice));
        row.details.push(say!(words, "oversight-until", time = end));
        row
    });
    cards.collect()
}

fn card(req: &RequestContext, house: &Group, notice: &Notice) -> ProposalCard {
    let words = &req.words;
    let view = &notice.view;
    let found = req.model.under_review(notice);
    let name = req.group_link(&view.group).text;
    ProposalCard {
        avatar: Some(Avatar::group(&name)),
        title: Link {
            label: req.notice_title(view),
            href: found.map_or_else(
                || paths::below(house.address(), "house"),
                |_| paths::proposal(&view.group, view.proposal),
            ),
        },
        details: vec![
            name,
            say!(words, "oversight-concerns", count = view.concerns),
        ],
        bar: None,
        chip: found.map(|(group, proposal)| status::chip(req, group, proposal)),
        action: None,
    }
}

/// Lists the group's decisions that an oversight group is reviewing.
fn referred(page: &mut Page<'_>, group: &Group) -> Vec<ProposalCard> {
    let req = page.req;
    let referred = group.unfinished().filter_map(|proposal| {
        let current = proposal
            .view
            .stages
            .iter()
            .rfind(|stage| stage.begun.is_some())?;
        match (proposal.view.status, &current.stage) {
            (Status::Referred { until }, LaterStage::Refer(refer)) => Some((
                proposal,
                &refer.house,
                status::deadline(proposal).map(|_| until),
            )),
            _ => None,
        }
    });
    let referred = referred.collect::<Vec<_>>();
    let columns = ["proposal", "house", "until"];
    page.export(
        "referred",
        columns,
        &referred,
        |(proposal, house, until)| {
            [
                req.proposal_link(group, proposal),
                req.group_link(house),
                until.map(|at| req.when(at)).unwrap_or_default(),
            ]
        },
    );
    let cards = referred.into_iter().map(|(proposal, house, until)| {
        let name = req.group_link(house).text;
        let avatar = Some(Avatar::group(&name));
        let time = until.map(|at| req.instant(at).text);
        let end = time.map(|time| say!(req.words, "oversight-until", time = time));
        let end = end.or_else(|| status::why_unsent(req, group, proposal));
        let details = [name].into_iter().chain(end).collect();
        ProposalCard {
            avatar,
            ..cards::with_details(req, group, proposal, details)
        }
    });
    cards.collect()
}

impl<'a> OpenReview<'a> {
    fn new(req: &'a RequestContext, house: &Group, notice: &Notice) -> Self {
        let name = req.group_link(&notice.view.group).text;
        let decision = req.model.under_review(notice);
        Self {
            avatar: Avatar::group(&name),
            title: title(req, notice),
            group: name,
            effects: decision.map(|(team, decision)| {
                let mut effects = Effects::of(req, team, decision);
                effects.fold_addresses();
                effects
            }),
            line: decision.and_then(|(team, decision)| ReviewLine::of(req, team, decision)),
            review: Review::new(req, house, notice),
        }
    }
}

impl Review {
    pub(crate) fn new(req: &RequestContext, house: &Group, notice: &Notice) -> Self {
        let words = &req.words;
        let view = &notice.view;
        let is_overdue = notice.is_open() && view.ends.at <= req.now();
        let mirror = view.mirror.and_then(|id| house.proposal(id));
        let mirror = mirror
            .map(|mirror| cards::with_details(req, house, mirror, vec![req.t("col-ratification")]));
        let vetoes = house.vetoes(&view.group, view.proposal).filter_map(|veto| {
            let [Action::Veto { ground, .. }] = veto.content.actions[..] else {
                return None;
            };
            let details = vec![req.t("col-veto"), words.term("ground", ground.as_str())];
            Some(cards::with_details(req, house, veto, details))
        });
        let waits_for_silence =
            notice.is_open() && view.mode == ReviewMode::Optimistic && !is_overdue;
        let notes = [
            earlier_veto(req, house, notice),
            waits_for_silence.then(|| {
                say!(
                    words,
                    "oversight-goes-ahead",
                    group = req.group_label(house)
                )
            }),
            (waits_for_silence && req.seat_in(house).is_some()).then(|| req.t("review-do-nothing")),
            is_overdue.then(|| req.t("waits-for-blocks")),
            view.extended.then(|| req.t("window-extended")),
        ];
        let mut actions = Vec::new();
        if notice.is_open() && view.mode == ReviewMode::Optimistic && req.seat_in(house).is_some() {
            let key = notice_key(notice);
            let title = say!(words, "veto-title", proposal = view.proposal);
            actions.push(req.action_link(house, "concern", &[("notice", &key)]));
            let mut earlier = house.vetoes(&view.group, view.proposal);
            if !earlier.any(Proposal::is_undecided) {
                let fields = [("notice", key.as_str()), ("title", title.as_str())];
                actions.push(req.propose_link(house, "veto", &fields));
            }
        }
        let decision = paths::proposal(&view.group, view.proposal);
        if req.model.under_review(notice).is_some() && req.uri.path() != decision {
            actions.push(req.link("oversight-discuss", format!("{decision}#posts")));
        }
        actions.retain(|link| !link.text.is_empty());
        let time = req.instant(view.ends.at).text;
        Self {
            deadline: notice
                .is_open()
                .then(|| say!(words, "oversight-until", time = time)),
            notes: notes.into_iter().flatten().collect(),
            votes: mirror.into_iter().chain(vetoes).collect(),
            concerns: (notice.concerns.iter())
                .map(|concern| Concern::new(req, house, notice, concern))
                .collect(),
            actions,
        }
    }
}

fn earlier_veto(req: &RequestContext, house: &Group, notice: &Notice) -> Option<String> {
    let open = notice.is_open().then_some(notice)?;
    let vetoed = &vetoed_before(req.services(), house, open)?.view;
    let words = &req.words;
    let day = words.full_date(vetoed.opened_at);
    Some(say!(
        words,
        "veto-of-same-payee-title",
        title = words.quoted(&vetoed.title),
        day = day
    ))
}

impl Concern {
    fn new(req: &RequestContext, house: &Group, notice: &Notice, concern: &ConcernView) -> Self {
        let is_pending = !concern.withdrawn && notice.is_open();
        let is_own = req
            .seat_in(house)
            .is_some_and(|own| own.seat == concern.seat);
        let withdraw = is_own.then(|| {
            req.action_link(
                house,
                "withdraw-concern",
                &[("notice", &notice_key(notice))],
            )
        });
        let key = concern_key(house, notice, concern);
        let answer = (req.model.group(&notice.view.group))
            .filter(|_| concern.answer.is_none() && !concern.withdrawn)
            .filter(|group| {
                req.proposer_in(group)
                    .is_ok_and(|member| may_propose(&member, req.now()))
            })
            .map(|group| req.propose_link(group, "answer", &[("concern", &key)]));
        let actions = withdraw.into_iter().chain(answer);
        let (state, tone) = match (concern.withdrawn, &concern.answer) {
            (true, _) => ("objection-withdrawn", Tone::Neutral),
            (false, Some(_)) => ("oversight-answered", Tone::Good),
            (false, None) => ("oversight-unanswered", Tone::Warn),
        };
        let (avatar, author) = req.person(house, concern.seat);
        Self {
            avatar,
            author,
            when: req.instant(concern.at).text,
            state: Chip::new(req.t(state), tone),
            text: Text::quote(&concern.text),
            answer: (concern.answer.as_deref())
                .map(|text| (req.t("col-answer"), Text::quote(text))),
            actions: actions
                .filter(|link| is_pending && !link.text.is_empty())
                .collect(),
        }
    }
}

/// Returns the form value that identifies a notice.
pub(crate) fn notice_key(Notice { view, .. }: &Notice) -> String {
    format!("{}-{}", view.group, view.proposal)
}

/// Returns the form value that identifies a concern.
pub(crate) fn concern_key(house: &Group, notice: &Notice, concern: &ConcernView) -> String {
    format!(
        "{}-{}-{}",
        house.address(),
        notice.view.proposal,
        concern.seat
    )
}
