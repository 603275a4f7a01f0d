//! The network page, with its cooperatives and members, and the member's own profile.

use folkmoot_api::charter::Covers;
use folkmoot_commons::wire::Personal;
use folkmoot_commons::{
    Arrangements, Currency, Fact, GovernanceModel, Kind, MAX_NAME, Permission, Registration, Role,
    Tender,
};
use folkmoot_hub::Filter;

use super::context::{FormCommand, PageContext};
use super::fields::line;
use crate::error::Refusal;
use crate::request::{Answer, RequestContext};
use crate::ui::{Control, Form, Text};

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
    ctx.page.table(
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
    ctx.page.table(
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
    if ctx.caller.may(Permission::Audit) {
        let refusals = ctx.hub.refusals(&ctx.caller).await?;
        ctx.page
            .table("refusals", ["when", "wallet", "why"], refusals, |one| {
                [
                    req.time(one.at),
                    Text::code(one.wallet),
                    req.say(&format!("problem-commons-{}", one.rule)),
                ]
            });
    }
    let mut groups = ctx.hub.groups_of(&ctx.caller.wallet);
    ctx.hub.read(|state| {
        groups.retain(|group| {
            state
                .cooperatives()
                .all(|(_, one)| one.registration.group != *group)
        })
    });
    if !groups.is_empty() {
        ctx.page.heading("submit-cooperative_proposed");
        ctx.add_form("cooperative_proposed", |form| registration(form, &groups));
    }
    Ok(())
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
    ctx.page.facts([
        ("cooperative", req.aggregate_link(actor.cooperative)),
        ("role", roles(req, &ctx.caller.roles)),
    ]);
    ctx.page.say("commons-profile");
    ctx.add_form(member.map_or("enrol", |_| "save-profile"), |form| {
        form.preset("email", personal.email.unwrap_or_default());
        form.preset("skills", personal.skills.join("\n"));
        Some(FormCommand::Enrol(Personal {
            email: form.optional(|form| form.line("email", MAX_NAME)),
            skills: form.entries("skills"),
        }))
    });
    if let Some(member) = member {
        ctx.add_folded_form("erase", |_| Some(FormCommand::Erase(member)));
    }
    if req.signed_in().is_none() {
        return Ok(());
    }
    super::account::offer(
        &mut ctx.page,
        hub,
        "commons-link-account",
        Some(actor.cooperative),
    )
    .await;
    if hub.groups_of(&ctx.caller.wallet).len() > 1 {
        let mut form = Form::new(req, "act-for");
        let chosen = form.cooperative("act-for", |id| {
            hub.caller(&ctx.caller.wallet, Some(id)).is_ok()
        });
        if let Some(id) = form.submitted(chosen) {
            ctx.page.attempt(Ok(Answer::Redirect(
                "/commons".to_owned(),
                vec![("cooperative", id.to_string())],
            )));
        }
        ctx.page.form(form);
    }
    Ok(())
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
