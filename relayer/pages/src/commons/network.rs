//! The network page, with its cooperatives and members, and the member's own profile.

use askama::Template;
use folkmoot_api::charter::Covers;
use folkmoot_commons::wire::Personal;
use folkmoot_commons::{
    Arrangements, Currency, Fact, GovernanceModel, Kind, MAX_NAME, Permission, Registration, Role,
    Tender,
};
use folkmoot_hub::Filter;

use super::account::provider_links;
use super::context::{FormCommand, PageContext};
use super::fields::line;
use crate::error::Refusal;
use crate::request::{Answer, RequestContext};
use crate::ui::{Buttons, Control, Facts, Form, Table, Text};

#[derive(Template)]
#[template(path = "screens/network.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    cooperatives: Table,
    members: Table,
    /// Requests that were refused, for an auditor.
    refusals: Table,
    /// The form with which a group applies to join.
    application: Option<Form<'v>>,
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
        .filter_map(|one| Some((&one.head, &one.cooperative()?.registration)));
    let cooperatives = ctx.page.table(
        "cooperatives",
        ["cooperative", "rule", "mandate", "status"],
        registered,
        |(head, one)| {
            [
                req.aggregate_link(head.id).noted(one.domain.clone()),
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
    let mut groups = ctx.hub.groups_of(&ctx.caller.wallet);
    ctx.hub.read(|state| {
        groups.retain(|group| {
            state
                .cooperatives()
                .all(|(_, one)| one.registration.group != *group)
        })
    });
    let application = (!groups.is_empty())
        .then(|| ctx.form("cooperative_proposed", |form| registration(form, &groups)));
    application.iter().for_each(|form| ctx.page.check(form));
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
    Ok(ctx
        .page
        .table("refusals", ["when", "wallet", "why"], all, |one| {
            let why = req.words.term("problem-commons", &one.rule.to_string());
            [req.time(one.at), Text::code(one.wallet), why.into()]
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

fn registration(form: &mut Form<'_>, groups: &[String]) -> Option<FormCommand> {
    form.preset("coin", &form.req.site.settings.denom);
    let (group, legal_name, domain) = (
        form.group_among(groups.iter()),
        form.line("legal-name", MAX_NAME),
        form.line("domain", MAX_NAME),
    );
    let model = form.term("model", GovernanceModel::ALL, GovernanceModel::as_str);
    let (currency, denom, units) = (
        form.parsed("currency", line()),
        form.line("coin", MAX_NAME),
        form.parsed("units", Control::Number),
    );
    let arrangements = arrangements(form, currency)?;
    let tender = Tender {
        currency: currency?,
        denom: denom?,
        units_per_cent: units?,
    };
    Some(FormCommand::record(Fact::CooperativeProposed(
        Registration {
            legal_name: legal_name?,
            domain: domain?,
            governance_model: model?,
            group: group?,
            tender,
            arrangements,
        },
    )))
}

pub(super) fn arrangements(
    form: &mut Form<'_>,
    currency: Option<Currency>,
) -> Option<Arrangements> {
    let stewards = form.read_by("stewards", line(), |text| {
        text.split(',')
            .map(|seat| seat.trim().parse().ok())
            .collect()
    });
    let mandate = form.optional(|form| form.money("mandate", currency));
    Some(Arrangements {
        server: form.req.site.settings.origin.clone(),
        stewards: stewards?,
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
        screen.act_for = (hub.groups_of(&ctx.caller.wallet).len() > 1).then(|| act_for(ctx));
    }
    ctx.page.screen(&screen);
    Ok(())
}

fn act_for<'v>(ctx: &mut PageContext<'v>) -> Form<'v> {
    let mut form = Form::new(ctx.req, "act-for");
    let may_act_for = |id| ctx.hub.caller(&ctx.caller.wallet, Some(id)).is_ok();
    let chosen = form.cooperative("act-for", may_act_for);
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
    let rule = req.model.group(&registration.group).and_then(|group| {
        let mut procedures = group.state.about.charter.charter.procedures.iter();
        let ordinary = procedures.find(|one| matches!(one.covers, Covers::Everything {}))?;
        Some(req.words.rule(&ordinary.round()?.rule))
    });
    rule.unwrap_or_else(|| {
        req.words
            .term("model", registration.governance_model.as_str())
    })
}
