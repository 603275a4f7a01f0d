//! Switches on shared resources for a group, as it joins a venture or later. It takes one vote in that group.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::books;
use folkmoot_api::msg::{ProposalSpec, SeatView, Text};
use folkmoot_commons::{
    Arrangements, Currency, Fact, GovernanceModel, Head, Kind, Money, Registration, Status, Tender,
};
use folkmoot_hub::Hub;
use folkmoot_journal::Group;
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::{ProposalId, Rule, SeatId, Seconds};
use folkmoot_services::membership::Membership;
use folkmoot_services::notices::{self, Notice, Picture};
use folkmoot_services::secret::id_of;
use folkmoot_services::ventures::Plan;
use folkmoot_words::say;

use super::context::require_hub;
use super::limit;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, FormScreen, Link, Page};
use crate::{paths, signing};

/// The suggested spending limit, in the currency's smallest unit.
const USUAL_LIMIT: i64 = 20_000;
/// How long after a partner's start a group is asked to follow.
const ASKED_FOR: Seconds = Seconds::days(14);
/// For this long, the same answers reuse one registration. It lasts longer, so it can't have lapsed.
const REUSED_FOR: Seconds = Seconds::days(30);

/// How far a group has come.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Off,
    Declined,
    Voting(ProposalId),
    On,
}

/// Returns a group's stage, and when it began in Unix seconds.
fn stage_of(req: &RequestContext, group: &str) -> (Stage, u64) {
    let mut found = (Stage::Off, 0);
    let Some(hub) = req.site.commons() else {
        return found;
    };
    let registrations: Vec<Head> = hub.read(|state| {
        let all = state.of(Kind::Cooperative).map(|one| &one.head);
        all.filter(|head| state.group_of(head.id) == Some(group))
            .cloned()
            .collect()
    });
    for head in registrations {
        let since = head.created_at.timestamp().cast_unsigned();
        if head.status == Status::Active {
            return (Stage::On, since);
        }
        let vote = head
            .motion
            .and_then(|motion| hub.deciding(&motion, head.id));
        match vote.map(|vote| (vote.view.status, vote.view.proposal)) {
            Some((folkmoot_rules::Status::Executed, _)) => return (Stage::On, since),
            Some((status, proposal)) if !status.is_final() => {
                found = (Stage::Voting(proposal), since)
            }
            Some(_) if found.0 == Stage::Off => found = (Stage::Declined, since),
            _ => {}
        }
    }
    found
}

impl RequestContext {
    /// Whether the navigation leads to the shared resources.
    pub(crate) fn has_commons(&self) -> bool {
        let takes_part = |hub: &Hub| {
            let seats = self.seats();
            seats
                .iter()
                .any(|(group, _)| hub.cooperative_of(group.address()).is_some())
        };
        self.site.network().is_some() || self.site.commons().is_some_and(takes_part)
    }

    /// Returns the visitor's memberships of the joint groups in which their own groups can share resources.
    pub(super) fn ventures(&self) -> Vec<Membership<'_>> {
        let network = self.site.network();
        let is_served =
            |venture: &Group| network.is_none_or(|hub| hub.settings.network == venture.address());
        let mut all = self.memberships();
        all.retain(|member| member.path.len() == 1 && is_served(member.group()));
        all.retain(|member| member.group().remote().is_none());
        all
    }
}

fn path(venture: &Group) -> String {
    paths::below(venture.address(), "sharing")
}

/// Returns the visitor's groups in a venture, with their seats and stages. Those that can still start come first.
fn own_partners<'r>(
    req: &'r RequestContext,
    venture: &Group,
) -> Vec<(&'r Group, &'r SeatView, Stage)> {
    let is_served = |member: &Membership<'_>| member.group().address() == venture.address();
    if req.signed_in().is_none() || !req.ventures().iter().any(is_served) {
        return Vec::new();
    }
    if folkmoot_services::remote::spans_sites(&req.chain, venture) {
        return Vec::new();
    }
    let mut own = Vec::new();
    for (group, seat) in req.seats() {
        let partner = venture.state.seats.of(group.address());
        if partner.is_some_and(folkmoot_services::membership::has_joined) {
            own.push((group, seat, stage_of(req, group.address()).0));
        }
    }
    own.sort_by_key(|(.., stage)| !matches!(stage, Stage::Off | Stage::Declined));
    own
}

/// The section of a joint venture's pages that leads to its shared resources.
#[derive(Template)]
#[template(path = "components/sharing.html")]
pub(crate) struct Invitation {
    heading: String,
    text: String,
    action: Link,
    pub(crate) has_started: bool,
}

impl askama::filters::HtmlSafe for Invitation {}

impl Invitation {
    pub(crate) fn of(req: &RequestContext, venture: &Group) -> Option<Self> {
        let (group, _, stage) = own_partners(req, venture).into_iter().next()?;
        let (text, action) = match stage {
            Stage::Off | Stage::Declined => {
                ("sharing-off", req.nav_link("page-sharing", path(venture)))
            }
            Stage::Voting(proposal) => (
                "sharing-voting",
                req.nav_link(
                    "to-the-proposal",
                    paths::proposal(group.address(), proposal),
                ),
            ),
            Stage::On => ("sharing-on", req.nav_link("page-find", "/commons")),
        };
        Some(Self {
            heading: req.t("page-commons"),
            text: say!(req.words, text, group = req.group_label(group)),
            action,
            has_started: !matches!(stage, Stage::Off | Stage::Declined),
        })
    }
}

/// Asks a group's representatives to follow a partner that has just started. If it has none, every member is asked.
pub(super) fn tasks(req: &RequestContext) -> Vec<Notice> {
    let mut all = Vec::new();
    for member in req.ventures() {
        let (own, venture) = (member.home, member.group());
        let is_asked = member.is_representative() || own.state.about.representatives.is_empty();
        if !is_asked || stage_of(req, own.address()).0 != Stage::Off {
            continue;
        }
        let seats = venture.state.seats.held_by_groups();
        let first = seats.flat_map(|seat| seat.holder.keys()).find(|partner| {
            let (stage, since) = stage_of(req, partner);
            matches!(stage, Stage::Voting(_) | Stage::On) && ASKED_FOR.after(since) > req.now()
        });
        all.extend(first.map(|partner| {
            let key = format!("commons/start/{}/{partner}", own.address());
            let title = req.t("sharing-ask-your-group");
            let partner = req.group_link(partner).text;
            Notice {
                picture: Some(Picture::Logo(venture.address().to_owned())),
                details: vec![say!(req.words, "sharing-partner-started", group = partner)],
                action: Some(req.t("inbox-review")),
                ..Notice::new(notices::Kind::Task, key, title, path(venture))
            }
        }));
    }
    all
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let venture = req.group()?;
    req.membership_in(venture)?;
    let first = own_partners(req, venture).into_iter().next();
    let (group, seat, stage) = first.ok_or_else(|| Refusal::conflict("sharing-not-here"))?;
    match stage {
        Stage::On => return Ok(Answer::redirect("/commons")),
        Stage::Voting(proposal) => {
            return Ok(Answer::redirect(paths::proposal(group.address(), proposal)));
        }
        Stage::Off | Stage::Declined => {}
    }
    let tender = tender_of(req, group).ok_or_else(|| Refusal::conflict("sharing-no-currency"))?;
    let name = req.group_label(group);
    let mut page = Page::named(req, "sharing");
    let mut form = Form::new(req, "start-sharing");
    form.relabel(say!(
        req.words,
        "sharing-ask-to-vote",
        group = name.as_str()
    ));
    form.preset_money("mandate", Some(tender.currency.cents(USUAL_LIMIT)));
    let mandate = form.optional(|form| form.money("mandate", Some(tender.currency)));
    let paying = limit::currency(req, group)
        .and_then(|currency| form.optional(|form| form.money(limit::FIELD, Some(currency))));
    if let Some(mandate) = form.submitted(Some(mandate)) {
        let registration = registration(req, group, tender, seat.seat, mandate);
        page.attempt(propose(req, group, registration, paying).await);
    }
    let intro = ["sharing-what", "sharing-who-sees", "sharing-steward"];
    let intro = intro.map(|key| say!(req.words, key, group = name.as_str()));
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}

fn registration(
    req: &RequestContext,
    group: &Group,
    tender: Tender,
    steward: SeatId,
    mandate: Option<Money>,
) -> Registration {
    Registration {
        legal_name: group.name().to_owned(),
        domain: Registration::placeholder_domain(group.address()),
        governance_model: model_of(group),
        group: group.address().to_owned(),
        tender,
        arrangements: Arrangements {
            server: req.site.settings.origin.clone(),
            stewards: vec![steward.0],
            mandate,
        },
    }
}

/// Adds a plan's terms for sharing to a group's proposal to join. Its representative becomes its steward.
///
/// A group can still join if it can't decide on sharing at the same time. The proposal then says so.
pub(crate) async fn add_to_joining(
    req: &RequestContext,
    group: &Group,
    plan: &Plan,
    representative: Option<SeatId>,
    joining: &mut ProposalSpec,
) -> Result<(), Refusal> {
    let joins = joining
        .actions
        .iter()
        .any(|action| matches!(action, Action::Join { .. }));
    let Some(terms) = plan.sharing.filter(|_| joins && !plan.crosses_sites()) else {
        return Ok(());
    };
    let tender = tender_of(req, group).filter(|tender| plan.denom.as_ref() == Some(&tender.denom));
    let own = req
        .seat_in(group)
        .map(|own| representative.unwrap_or(own.seat));
    let mut is_complete = false;
    if let Some((tender, steward)) = tender.zip(own) {
        let cents = i64::try_from(terms.limit.u128())
            .ok()
            .filter(|cents| *cents > 0);
        let amount = cents.map(|cents| tender.currency.cents(cents));
        is_complete = true;
        if matches!(
            stage_of(req, group.address()).0,
            Stage::Off | Stage::Declined
        ) {
            let registration = registration(req, group, tender, steward, amount);
            is_complete = match Box::pin(record(req, registration)).await {
                Ok(proposal) => add_if_one_decision(group, joining, proposal.actions),
                Err(refusal) if refusal.status.is_server_error() => return Err(refusal),
                Err(_) => false,
            };
        }
        if let Some(amount) =
            amount.filter(|_| terms.covers_paying && group.payment_limit().is_none())
        {
            is_complete = is_complete
                && group.can_have_payment_limit()
                && add_if_one_decision(group, joining, vec![limit::action(amount)]);
        }
    }
    if !is_complete && let Text::Stored(text) = &mut joining.text {
        *text = format!("{text}\n\n{}", req.t("sharing-left-out"));
    }
    Ok(())
}

/// Returns false if the rules give the actions to other voters, such as a board.
fn add_if_one_decision(group: &Group, proposal: &mut ProposalSpec, more: Vec<Action>) -> bool {
    let actions = [proposal.actions.clone(), more].concat();
    let fits = match group
        .state
        .about
        .charter
        .charter
        .combined_procedure(&actions)
    {
        Some(combined) => combined.is_ok() && group.has(Feature::ReservedDocuments),
        None => true,
    };
    if fits {
        proposal.actions = actions;
    }
    fits
}

/// Leads to the page for signing the proposal that starts sharing.
async fn propose(
    req: &RequestContext,
    group: &Group,
    registration: Registration,
    paying: Option<Money>,
) -> Reply {
    let mut proposal = record(req, registration).await?;
    proposal.actions.extend(paying.map(limit::action));
    signing::propose(req, group, proposal).await
}

/// Records the terms, and returns the proposal that adopts them.
async fn record(req: &RequestContext, registration: Registration) -> Result<ProposalSpec, Refusal> {
    let wallet = req.signed_in().ok_or_else(Refusal::members_only)?;
    if let Err(error) = req.site.on_demand.open().await {
        tracing::error!(%error, "the database for shared resources can't be opened");
        return Err(folkmoot_services::Error::try_later().into());
    }
    let hub = require_hub(req)?;
    let caller = hub.caller(wallet, None)?;
    let period = req.now() / REUSED_FOR.0;
    let key = id_of(&serde_json::json!([period, registration]).to_string());
    let fact = Fact::CooperativeProposed(registration);
    let id = hub.submit(&caller, &key, fact).await?.aggregate_id;
    Ok(hub.proposal_for(&hub.aggregate(&caller, id)?.head, id)?)
}

/// Returns how a group is paid: in its books, or else in the site's coin if that stands for a currency.
fn tender_of(req: &RequestContext, group: &Group) -> Option<Tender> {
    let denom = req.usual_denom(group);
    let code = match books::currency(&denom) {
        Some(code) => code.to_owned(),
        None => req
            .words
            .denomination(&denom)
            .replace(['\u{2068}', '\u{2069}'], ""),
    };
    let currency: Currency = code.parse().ok()?;
    let extra_digits = req
        .words
        .decimals(&denom)
        .checked_sub(currency.decimals())?;
    Some(Tender {
        currency,
        denom,
        units_per_cent: 10_u64.checked_pow(extra_digits.try_into().ok()?)?,
    })
}

/// Classifies the rule for most of a group's proposals. The pages show the rule itself.
fn model_of(group: &Group) -> GovernanceModel {
    let usual = group.state.about.charter.charter.procedures.last();
    match usual
        .and_then(|procedure| procedure.round())
        .map(|round| round.rule)
    {
        Some(Rule::Consent(_)) => GovernanceModel::Consensus,
        Some(Rule::Threshold(rule))
            if rule.threshold.numerator() > rule.threshold.denominator() / 2 =>
        {
            GovernanceModel::Supermajority
        }
        _ => GovernanceModel::Majority,
    }
}
