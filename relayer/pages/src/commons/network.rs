//! The network page, with its cooperatives and members, and the member's own profile.

use askama::Template;
use folkmoot_api::charter::Covers;
use folkmoot_api::msg::SeatView;
use folkmoot_commons::wire::Personal;
use folkmoot_commons::{Arrangements, Kind, MAX_NAME, Permission, Registration, Role};
use folkmoot_hub::Filter;
use folkmoot_rules::SeatId;

use super::account::provider_links;
use super::context::{FormCommand, PageContext};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, RequestContext};
use crate::ui::{Buttons, Facts, Form, Link, Table, Text};

#[derive(Template)]
#[template(path = "screens/network.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    cooperatives: Table,
    members: Table,
    /// Requests that were refused, for an auditor.
    refusals: Table,
    /// For a member of a group that doesn't take part yet.
    application: Option<Link>,
}

#[derive(Template)]
#[template(path = "screens/profile.html")]
struct Profile<'v> {
    req: &'v RequestContext,
    facts: Facts,
    details: Form<'v>,
    erase: Option<Form<'v>>,
    link_account: Buttons,
    /// The choice of cooperative, for a member of several.
    act_for: Option<Form<'v>>,
}

pub(super) async fn show(ctx: &mut PageContext<'_>) -> Result<(), Refusal> {
    ctx.section("network");
    let (req, cooperatives, members) = (
        ctx.req,
        ctx.newest(Filter::Kind(Kind::Cooperative, None)),
        ctx.newest(Filter::Kind(Kind::Member, None)),
    );
    let registered = cooperatives
        .iter()
        .rev()
        .filter_map(|one| Some((&one.head, &one.cooperative()?.registration)))
        .filter(|(head, one)| {
            ctx.hub
                .cooperative_of(&one.group)
                .is_none_or(|active| active == head.id)
        });
    let registered: Vec<_> = registered.collect();
    let cooperatives = ctx.page.table(
        "cooperatives",
        ["cooperative", "rule", "mandate", "status"],
        registered,
        |(head, one)| {
            [
                req.aggregate_link(head.id)
                    .noted(one.real_domain().unwrap_or_default().to_owned()),
                ordinary_rule(req, one).into(),
                req.money(one.arrangements.mandate),
                req.aggregate_status(head),
            ]
        },
    );
    let members = ctx.page.table(
        "enrolled",
        ["member", "cooperative", "role"],
        members
            .iter()
            .rev()
            .filter_map(|one| Some((&one.head, one.member()?))),
        |(head, one)| {
            [
                req.aggregate_link(head.id),
                req.aggregate_link(head.home),
                roles(req, &one.roles),
            ]
        },
    );
    let refusals = refusals(ctx).await?;
    let mut ventures = req.ventures();
    ventures.retain(|member| ctx.hub.cooperative_of(member.home.address()).is_none());
    let application = ventures.first().map(|member| {
        req.nav_link(
            "page-sharing",
            paths::below(member.group().address(), "sharing"),
        )
    });
    ctx.page.screen(&Screen {
        req,
        cooperatives,
        members,
        refusals,
        application,
    });
    Ok(())
}

async fn refusals(ctx: &mut PageContext<'_>) -> Result<Table, Refusal> {
    if !ctx.caller.may(Permission::Audit) {
        return Ok(Table::default());
    }
    let (req, all) = (ctx.req, ctx.hub.refusals(&ctx.caller).await?);
    let address = ctx
        .caller
        .cooperative()
        .and_then(|own| req.group_of_cooperative(own));
    let group = address.and_then(|address| req.model.group(&address));
    Ok(ctx
        .page
        .table("refusals", ["when", "wallet", "why"], all, |one| {
            let why = req.words.term("problem-commons", &one.rule.to_string());
            let member = group.and_then(|group| {
                Some(req.member_cell(group, group.state.seats.last_of(&one.wallet)?.seat))
            });
            let who = member.map(|name| name.valued(one.wallet.clone()));
            [
                req.time(one.at),
                who.unwrap_or_else(|| Text::code(one.wallet)),
                why.into(),
            ]
        }))
}

pub(super) fn roles<'r>(req: &RequestContext, roles: impl IntoIterator<Item = &'r Role>) -> Text {
    roles
        .into_iter()
        .map(|role| req.words.term("given", role.as_str()))
        .collect::<Vec<_>>()
        .join(", ")
        .into()
}

/// Reads new stewards and a new spending limit.
pub(super) fn arrangements(
    form: &mut Form<'_>,
    registration: &Registration,
) -> Option<Arrangements> {
    let group = form.req.model.group(&registration.group)?;
    let current: Vec<_> = registration
        .arrangements
        .stewards
        .iter()
        .copied()
        .map(SeatId)
        .collect();
    let mut stewards = form.seats("stewards", group, &current, &current);
    let is_new = |seat: &SeatView| seat.link.is_none() && !current.contains(&seat.seat);
    stewards.extend(form.any_seats("new-stewards", group, is_new));
    form.preset_money("mandate", registration.arrangements.mandate);
    let mandate = form.optional(|form| form.money("mandate", Some(registration.tender.currency)));
    Some(Arrangements {
        server: form.req.site.settings.origin.clone(),
        stewards: stewards.into_iter().map(|seat| seat.0).collect(),
        mandate,
    })
}

pub(super) async fn profile(ctx: &mut PageContext<'_>) -> Result<(), Refusal> {
    ctx.section("profile");
    let (req, hub, actor) = (ctx.req, ctx.hub, ctx.caller.acting()?);
    let member = actor
        .member
        .filter(|id| hub.aggregate(&ctx.caller, *id).is_ok());
    let personal = match member {
        Some(id) => hub.personal(&ctx.caller, id).await?,
        None => Personal::default(),
    };
    let facts = req.facts([
        ("cooperative", req.aggregate_link(actor.cooperative)),
        ("role", roles(req, &ctx.caller.roles)),
    ]);
    let details = ctx.form(member.map_or("enrol", |_| "save-profile"), |form| {
        form.preset("email", personal.email.unwrap_or_default());
        form.preset("skills", personal.skills.join("\n"));
        Some(FormCommand::Enrol(Personal {
            email: form.optional(|form| form.line("email", MAX_NAME)),
            skills: form.entries("skills"),
        }))
    });
    ctx.page.check(&details);
    let mut screen = Profile {
        req,
        facts,
        details,
        erase: member.map(|member| ctx.form("erase", |_| Some(FormCommand::Erase(member)))),
        link_account: Buttons::default(),
        act_for: None,
    };
    if req.signed_in().is_some() {
        screen.link_account = provider_links(req, hub, Some(actor.cooperative)).await;
        screen.act_for = (hub.groups_ever_of(&ctx.caller.wallet).len() > 1).then(|| act_for(ctx));
    }
    ctx.page.screen(&screen);
    Ok(())
}

fn act_for<'v>(ctx: &mut PageContext<'v>) -> Form<'v> {
    let mut form = Form::new(ctx.req, "act-for");
    let groups = ctx.hub.groups_ever_of(&ctx.caller.wallet);
    let own = groups
        .iter()
        .filter_map(|group| ctx.hub.cooperative_of(group));
    let chosen = form.cooperative("act-for", own);
    if let Some(id) = form.submitted(chosen) {
        let cookie = vec![("cooperative", id.to_string())];
        (ctx.page).attempt(Ok(Answer::Redirect("/commons".to_owned(), cookie)));
    }
    ctx.page.check(&form);
    form
}

/// Describes the rule in the group's charter. The registration's model is only the applicant's claim, and the charter
/// may have changed.
fn ordinary_rule(req: &RequestContext, registration: &Registration) -> String {
    let rule = req.any_group(&registration.group).and_then(|group| {
        let mut procedures = group.state.about.charter.charter.procedures.iter();
        let ordinary = procedures.find(|one| matches!(one.covers, Covers::Everything {}))?;
        Some(req.words.rule(&ordinary.round()?.rule))
    });
    rule.unwrap_or_else(|| {
        req.words
            .term("model", registration.governance_model.as_str())
    })
}
