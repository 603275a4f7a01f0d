//! The network page, with its cooperatives and members, and the member's own profile.

use folkmoot_api::charter::Covers;
use folkmoot_commons::wire::Personal;
use folkmoot_commons::{
    Arrangements, Currency, Fact, GovernanceModel, Kind, MAX_NAME, Permission, Registration, Role,
    Tender,
};

use super::desk::{Desk, Wish};
use super::fields::line;
use crate::intake::Refusal;
use crate::respond::Answer;
use crate::ui::{Control, Form, Text};
use crate::visit::Visit;

pub(super) async fn show(desk: &mut Desk<'_>) -> Result<(), Refusal> {
    desk.section("network");
    let (visit, cooperatives, members) = (
        desk.visit,
        desk.all(Kind::Cooperative),
        desk.all(Kind::Member),
    );
    let registered = cooperatives
        .iter()
        .rev()
        .filter_map(|one| Some((&one.head, &one.cooperative()?.registration)));
    desk.page.table(
        "cooperatives",
        ["cooperative", "rule", "mandate", "status"],
        registered,
        |(head, one)| {
            [
                visit.aggregate_link(head.id).noted(one.domain.clone()),
                ordinary_rule(visit, one).into(),
                visit.money(one.arrangements.mandate),
                visit.stage(head),
            ]
        },
    );
    desk.page.table(
        "enrolled",
        ["member", "cooperative", "role"],
        members
            .iter()
            .rev()
            .filter_map(|one| Some((&one.head, one.member()?))),
        |(head, one)| {
            [
                visit.aggregate_link(head.id),
                visit.aggregate_link(head.home),
                roles(visit, &one.roles),
            ]
        },
    );
    if desk.caller.may(Permission::Audit) {
        let refusals = desk.hub.refusals(&desk.caller).await?;
        desk.page
            .table("refusals", ["when", "wallet", "why"], refusals, |one| {
                [
                    visit.time(one.at),
                    Text::code(one.wallet),
                    visit.say(&format!("problem-commons-{}", one.rule)),
                ]
            });
    }
    let mut groups = desk.hub.groups_of(&desk.caller.wallet);
    desk.hub.read(|state| {
        groups.retain(|group| {
            state
                .cooperatives()
                .all(|(_, one)| one.registration.group != *group)
        })
    });
    if !groups.is_empty() {
        desk.page.heading("submit-cooperative_proposed");
        desk.ask("cooperative_proposed", |form| registration(form, &groups));
    }
    Ok(())
}

pub(super) fn roles<'r>(visit: &Visit, roles: impl IntoIterator<Item = &'r Role>) -> Text {
    roles
        .into_iter()
        .map(|role| visit.words.term("given", role.as_str()))
        .collect::<Vec<_>>()
        .join(", ")
        .into()
}

fn registration(form: &mut Form<'_>, groups: &[String]) -> Option<Wish> {
    form.preset("coin", &form.visit.site.settings.denom);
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
    Some(Wish::record(Fact::CooperativeProposed(Registration {
        legal_name: legal_name?,
        domain: domain?,
        governance_model: model?,
        group: group?,
        tender,
        arrangements,
    })))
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
        server: form.visit.site.settings.origin.clone(),
        stewards: stewards?,
        mandate,
    })
}

pub(super) async fn profile(desk: &mut Desk<'_>) -> Result<(), Refusal> {
    desk.section("profile");
    let (visit, hub, actor) = (desk.visit, desk.hub, desk.caller.acting()?);
    let member = actor
        .member
        .filter(|id| hub.aggregate(&desk.caller, *id).is_ok());
    let personal = match member {
        Some(id) => hub.personal(&desk.caller, id).await?,
        None => Personal::default(),
    };
    desk.page.facts([
        ("cooperative", visit.aggregate_link(actor.cooperative)),
        ("role", roles(visit, &desk.caller.roles)),
    ]);
    desk.page.say("commons-profile");
    desk.ask(member.map_or("enrol", |_| "save-profile"), |form| {
        form.preset("email", personal.email.unwrap_or_default());
        form.preset("skills", personal.skills.join("\n"));
        Some(Wish::Enrol(Personal {
            email: form.optional(|form| form.line("email", MAX_NAME)),
            skills: form.entries("skills"),
        }))
    });
    if let Some(member) = member {
        desk.ask_aside("erase", |_| Some(Wish::Erase(member)));
    }
    if visit.signed_in().is_none() {
        return Ok(());
    }
    super::account::offer(
        &mut desk.page,
        hub,
        "commons-link-account",
        Some(actor.cooperative),
    )
    .await;
    if hub.groups_of(&desk.caller.wallet).len() > 1 {
        let mut form = Form::new(visit, "act-for");
        let chosen = form.cooperative("act-for", |id| {
            hub.caller(&desk.caller.wallet, Some(id)).is_ok()
        });
        if let Some(id) = form.taken(chosen) {
            desk.page.attempt(Ok(Answer::Elsewhere(
                "/commons".to_owned(),
                vec![("cooperative", id.to_string())],
            )));
        }
        desk.page.form(form);
    }
    Ok(())
}

/// Describes the rule in the group's charter. The registration's model is only the applicant's claim, and the charter
/// may have changed.
fn ordinary_rule(visit: &Visit, registration: &Registration) -> String {
    let rule = visit.model.group(&registration.group).and_then(|group| {
        let mut procedures = group.state.about.charter.charter.procedures.iter();
        let ordinary = procedures.find(|one| matches!(one.covers, Covers::Everything {}))?;
        Some(visit.words.rule(&ordinary.round()?.rule))
    });
    rule.unwrap_or_else(|| {
        visit
            .words
            .term("model", registration.governance_model.as_str())
    })
}
