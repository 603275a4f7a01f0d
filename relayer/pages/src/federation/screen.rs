//! The page that lists a federation's co-ops, and shows the visitor's co-op its vote and its dues.

use askama::Template;
use folkmoot_api::special_rules::Topic;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{account_path, own_accounts, own_dues};
use folkmoot_services::federation;
use folkmoot_services::federation::routes::{CoopState, MemberCoop};
use folkmoot_services::federation::votes;
use folkmoot_services::membership::filled_roles;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::forms::link;
use super::handover;
use crate::books::accounts::card::{AccountCard, describe_rate};
use crate::describe::other_sites;
use crate::error::Refusal;
use crate::members::list::officers;
use crate::members::seats::handover_link;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Buttons, Page, Pager, ProposalCard, Text};
use crate::ventures::overview::{open_plans, plan_link};

#[derive(Template)]
#[template(path = "screens/federation.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    coops: Vec<Row>,
    pager: Pager,
    /// Counts the delegates whom a copy on another site doesn't list.
    unlisted: Option<String>,
    plans: Vec<ProposalCard>,
    admissions: Buttons,
    /// The visitor's own co-ops.
    own: Vec<Row>,
    accounts: Vec<AccountCard<'a>>,
    /// Sentences about the usual dues.
    dues: Vec<String>,
    officers: Vec<ProposalCard>,
    /// Lists the filled offices on another site, which doesn't get their holders' names.
    offices: Option<String>,
    appointments: Buttons,
}

struct Row {
    avatar: Avatar,
    name: String,
    detail: String,
    /// Its rate and its debt. Empty unless the visitor is an officer.
    dues: String,
    links: Vec<Text>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let mut coops = federation::list(cx, group).await?;
    coops.sort_by_cached_key(|coop| (coop.state == CoopState::Left, coop.name.to_lowercase()));
    let accounts = AccountCard::own(req, group).await?;
    let plans = open_plans(req, group).await?;
    let dues = Box::pin(usual_dues(req, group)).await?;
    let has_listed_votes = !votes::listed(cx, group).await?.is_empty();
    let listed_votes = has_listed_votes.then(|| link(req, group, "listed-votes", &[]));
    let mut page = Page::named(req, "federation");
    page.export("coops", ["member", "status"], &coops, |coop| {
        [
            req.words.foreign(&coop.name).into(),
            req.words.term("coop-state", coop.state.as_str()).into(),
        ]
    });
    let own_accounts = own_accounts(cx, group);
    let own = coops
        .iter()
        .filter(|coop| own_accounts.contains(&coop.account) && coop.state != CoopState::Left);
    let own = own.map(|coop| own_row(req, group, coop)).collect();
    let (coops, pager) = page.paginate("coops", coops);
    let about = &group.state.about.group;
    let delegates = about
        .electorate
        .seats
        .saturating_sub(about.group_electorate.seats);
    let by_delegate = cx
        .may(group, Operation::ProposeInvitations)
        .then(|| link(req, group, "admit", &[]));
    let as_group = plan_link(req, group, "federation-invite-group", "/ventures/invite");
    page.screen(&Screen {
        req,
        coops: coops.iter().map(|coop| row(req, group, coop)).collect(),
        pager,
        unlisted: (group.remote().is_some() && delegates > 0)
            .then(|| say!(req.words, "federation-unlisted", count = delegates)),
        plans,
        admissions: Buttons::new([listed_votes, as_group, by_delegate].into_iter().flatten()),
        own,
        accounts,
        dues,
        officers: officers(req, group),
        offices: offices_elsewhere(req, group),
        appointments: appointments(req, group),
    });
    page.finish()
}

async fn usual_dues(req: &RequestContext, group: &Group) -> Result<Vec<String>, Refusal> {
    if group.remote().is_some() || req.books_denom(group).is_none() {
        return Ok(Vec::new());
    }
    let terms = own_dues(req.services(), group).await?.terms;
    Ok(terms.map(|terms| terms.sentences).unwrap_or_default())
}

fn dues_of(req: &RequestContext, federation: &Group, coop: &MemberCoop) -> String {
    let denom = req.books_denom(federation).unwrap_or_default();
    let currency = folkmoot_api::books::currency(&denom).unwrap_or_default();
    let rate = coop
        .rate
        .as_ref()
        .map(|rate| describe_rate(req, rate, currency));
    let debt = coop.owed.map(|owed| {
        let amount = req.price(owed, currency);
        say!(req.words, "federation-coop-owes", amount = amount)
    });
    rate.into_iter().chain(debt).collect::<Vec<_>>().join(" ")
}

fn offices_elsewhere(req: &RequestContext, group: &Group) -> Option<String> {
    group.remote()?;
    let roles = filled_roles(group, req.now());
    let offices = req
        .words
        .list(roles.iter().map(|role| req.words.preset_label(role)));
    (!roles.is_empty()).then(|| say!(req.words, "federation-offices-filled", offices = offices))
}

fn row(req: &RequestContext, federation: &Group, coop: &MemberCoop) -> Row {
    let cx = req.services();
    let mut details = vec![req.words.term("coop-state", coop.state.as_str())];
    let delegate = coop.delegate.as_ref().map(|name| req.words.foreign(name));
    details.extend(delegate.map(|name| say!(req.words, "coop-delegate", name = name)));
    details.extend((coop.votes > 1).then(|| say!(req.words, "count-votes", count = coop.votes)));
    details.extend(handover::status(req, federation, coop.account));
    let own_group = coop
        .group
        .as_ref()
        .and_then(|address| req.chain.group(address));
    details.extend(own_group.and_then(|group| other_sites::whereabouts(req, group)));
    let mut links = Vec::new();
    if cx.may(federation, Operation::ReadArrears) {
        links.push(req.link("page-dues", account_path(federation, coop.account)));
    }
    let is_own_seat = req
        .seat_in(federation)
        .is_some_and(|own| own.seat == coop.account);
    if let Some(batch) = coop
        .batch
        .filter(|_| cx.may(federation, Operation::ReadInvitations))
    {
        let path = paths::below(federation.address(), &format!("invitations/{batch}"));
        links.push(req.link("federation-see-invitation", path));
    } else if coop.state == CoopState::Left && coop.votes > 0 {
        let removal = link(
            req,
            federation,
            "remove",
            &[("account", &coop.account.to_string())],
        );
        links.extend(
            cx.may(federation, Operation::PlanVenture)
                .then_some(removal),
        );
    } else if coop.state == CoopState::Delegate {
        links.extend(handover_link(req, federation, coop.account));
    } else if !is_own_seat && cx.may(federation, Operation::ProposeInvitations) {
        links.push(link(
            req,
            federation,
            "replace",
            &[("account", &coop.account.to_string())],
        ));
    }
    links.extend(voting_link(req, federation, coop));
    if matches!(coop.state, CoopState::Group | CoopState::Delegate)
        && votes::are_by_size(federation)
        && votes::require_proposer(cx, federation).is_ok()
    {
        links.push(link(
            req,
            federation,
            "votes",
            &[("account", &coop.account.to_string())],
        ));
    }
    Row {
        avatar: Avatar::group(&coop.name),
        name: req.words.foreign(&coop.name),
        detail: details.join(" · "),
        dues: dues_of(req, federation, coop),
        links,
    }
}

/// Offers to suspend the vote of a co-op that is behind with its dues, or to give a suspended vote back.
fn voting_link(req: &RequestContext, federation: &Group, coop: &MemberCoop) -> Option<Text> {
    let (kind, label) = match coop.state {
        CoopState::Suspended => ("restore-vote", "federation-restore-vote"),
        CoopState::Group | CoopState::Delegate if coop.owed.is_some() => {
            ("suspend", "federation-suspend")
        }
        _ => return None,
    };
    let form = req.offer_for_voters(federation, kind, federation.state.seats.get(coop.account))?;
    Some(req.link(label, form.href))
}

fn own_row(req: &RequestContext, federation: &Group, coop: &MemberCoop) -> Row {
    let address = federation.address();
    let mut row = row(req, federation, coop);
    let Some(own) = coop.group.as_ref().and_then(|own| req.model.group(own)) else {
        row.links.clear();
        if coop.state != CoopState::Suspended {
            row.detail = req.t("federation-you-vote");
            row.links
                .extend(handover_link(req, federation, coop.account));
            row.links.push(link(req, federation, "pass-vote", &[]));
        }
        row.links.push(link(req, federation, "own-name", &[]));
        row.links
            .push(req.link("federation-leave", paths::below(address, "do/leave")));
        return row;
    };
    let topic = Topic::JointVote(address.to_owned());
    let mut rules = own.special_rules().rules.iter();
    let rule = rules.find(|rule| rule.topics.contains(&topic));
    let power = format!("rule-powers-joint-{address}");
    let (label, form) = match rule.and_then(|rule| rule.office.as_deref()) {
        Some(office) => {
            row.detail = say!(
                req.words,
                "federation-office-votes",
                office = req.words.preset_label(office)
            );
            ("federation-change-voters", req.offer(own, "rule", &[]))
        }
        None => {
            row.detail = req.t("federation-members-vote");
            let fields = [("edit-rules", "new-power"), (power.as_str(), "on")];
            ("federation-let-board-vote", req.offer(own, "rule", &fields))
        }
    };
    if coop.state == CoopState::Suspended {
        row.detail = req.t("coop-state-suspended");
    }
    row.links = form
        .map(|form| req.link(label, form.href))
        .into_iter()
        .collect();
    let leave = req.offer(own, "leave-group", &[("group", address)]);
    row.links
        .extend(leave.map(|form| req.link("federation-leave", form.href)));
    row
}

fn appointments(req: &RequestContext, group: &Group) -> Buttons {
    let cx = req.services();
    let mut links = Vec::new();
    for seat in federation::without_office(group, req.now()) {
        let label = say!(
            req.words,
            "federation-appoint",
            name = req.member_name(group, seat)
        );
        let form = req.offer(group, "appoint", &[("seat", &seat.to_string())]);
        links.extend(form.map(|form| Text::link(label, form.href)));
    }
    if cx.may(group, Operation::ProposeInvitations) {
        links.push(link(req, group, "officer", &[]));
    } else if req.seat_in(group).is_none() && cx.may(group, Operation::PlanVenture) {
        links.push(link(req, group, "volunteer", &[]));
    }
    Buttons::new(links)
}
