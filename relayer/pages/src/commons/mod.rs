//! The pages of the commons, for signed-in members. A page only reads data and returns its form's command, which is
//! executed here.

pub(crate) mod account;
mod audit_trail;
mod booking;
mod borrowers;
pub(crate) mod calendar;
mod context;
mod detail;
mod display;
mod fields;
mod filter;
mod find;
pub(crate) mod limit;
mod lists;
pub(crate) mod motion;
mod network;
mod payments;
mod quote;
mod resource;
mod resources;
pub(crate) mod start;
mod steps;
mod terms;
pub(crate) mod title;
pub(crate) mod todo;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_commons::{Kind, Rule, Uuid};
use folkmoot_services::notices;

use self::context::{FormCommand, PageContext, path, require_hub};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::{self, require_sign_in};
use crate::ui::{Notice, Page};

pub(crate) use self::lists::bookings_of;

/// Returns the requests that the signed-in member can answer, and their upcoming bookings.
pub(crate) async fn todo(req: &RequestContext) -> Vec<notices::Notice> {
    let Some(hub) = req.site.commons() else {
        return Vec::new();
    };
    let Ok(Some(caller)) = account::caller(req, hub).await else {
        return Vec::new();
    };
    let mut all = start::tasks(req);
    all.extend(
        hub.run_heavy(async { todo::tasks(req, hub, &caller) })
            .await,
    );
    for notice in &mut all {
        notice.headline = format!("{}: {}", notice.title, notice.details.join(" · "));
    }
    all
}

/// Handles every page under `/commons`.
pub(crate) async fn show(req: &RequestContext) -> Reply {
    // Another process may have switched them on. The background task reports any error.
    if req.signed_in().is_some() {
        drop(req.site.on_demand.open_if_used().await);
    }
    let (hub, mut page) = (require_hub(req)?, Page::named(req, "commons"));
    let Some(caller) = account::member(req, hub).await? else {
        require_sign_in(&mut page).await;
        let links = account::provider_links(req, hub, None).await;
        if !links.is_empty() {
            page.notice(Notice::Prompt(req.t("commons-accounts"), links, None));
        }
        return page.finish();
    };
    let mut ctx = PageContext {
        req,
        hub,
        caller,
        page,
        command: None,
    };
    let written = hub.run_heavy(build_page(&mut ctx)).await;
    let executed = match ctx.command.take() {
        Some(command) => Some(execute(&ctx, command).await),
        None => None,
    };
    if let Some(refusal) = written
        .as_ref()
        .err()
        .or(executed.as_ref().and_then(|reply| reply.as_ref().err()))
    {
        hub.note(Some(&ctx.caller), req.uri.path(), &refusal.clone().into())
            .await;
    }
    if let Some(reply) = written.err().map(Err).or(executed) {
        ctx.page
            .attempt(reply.map_err(|refusal| in_one_wording(req, refusal)));
    }
    ctx.page.finish()
}

/// Says only once that a booking's time is taken or closed. The calendar shows the rest.
fn in_one_wording(req: &RequestContext, refusal: Refusal) -> Refusal {
    let is_about_time = [Rule::Taken, Rule::Closed]
        .iter()
        .any(|rule| refusal.has_code(&format!("commons-{rule}")));
    if is_about_time && req.form_value("form") == booking::FORM {
        return refusal.because("");
    }
    refusal
}

async fn build_page(ctx: &mut PageContext<'_>) -> Result<(), Refusal> {
    match (ctx.req.segment("id"), ctx.req.segment("part")) {
        ("", _) | ("find", "") => find::show(ctx)?,
        ("offer", "") => resources::offer(ctx, None)?,
        ("bookings", "") => lists::of_kind(ctx, "bookings", Kind::Booking),
        ("bookings.ics", "") => lists::calendar(ctx),
        ("exchanges", "") => lists::of_kind(ctx, "exchanges", Kind::Exchange),
        ("aid", "") => lists::of_kind(ctx, "aid", Kind::MutualAid),
        ("labour", "") => lists::of_kind(ctx, "labour", Kind::Labour),
        ("investments", "") => lists::of_kind(ctx, "investments", Kind::Investment),
        ("disputes", "") => lists::of_kind(ctx, "disputes", Kind::Dispute),
        // The link of a proposal that pays several costs has their list as its last part.
        ("costs", _) => lists::costs(ctx),
        ("network", "") => network::show(ctx).await?,
        ("profile", "") => network::profile(ctx).await?,
        (_, part) => {
            let found = ctx.hub.aggregate(&ctx.caller, ctx.req.id::<Uuid>()?)?;
            match part {
                "" if found.kind() == Kind::Resource => resource::show(ctx, &found).await?,
                "" => detail::show(ctx, &found).await?,
                "booking.ics" if found.kind() == Kind::Booking => {
                    lists::calendar_of_one(ctx, &found)
                }
                "revise" => resources::offer(ctx, Some(&found))?,
                "exchange" => resources::exchange(ctx, &found),
                "trail.json" => {
                    let trail = ctx.hub.signed_trail(&ctx.caller, found.head.id).await?;
                    ctx.page
                        .attempt(Ok(Answer::File(part.to_owned(), trail.to_string().into())));
                }
                _ => return Err(Refusal::missing("no-such-path")),
            }
        }
    }
    Ok(())
}

async fn execute(
    PageContext {
        req, hub, caller, ..
    }: &PageContext<'_>,
    command: FormCommand,
) -> Reply {
    let key = req.form_value(crate::ui::IDEMPOTENCY_KEY);
    let next = match command {
        FormCommand::Record(request) => path(hub.submit(caller, key, *request).await?.aggregate_id),
        FormCommand::Reserve(resource, reservation) => path(
            hub.reserve(caller, key, resource, &reservation)
                .await?
                .aggregate_id,
        ),
        FormCommand::Enrol(personal) => hub
            .enrol(caller, key, &personal)
            .await
            .map(|_| "/commons".to_owned())?,
        FormCommand::Erase(member) => hub
            .erase(caller, member)
            .await
            .map(|()| req.uri.path().to_owned())?,
        FormCommand::PayWithinLimit(id) => {
            return Box::pin(limit::pay(req, hub, &hub.aggregate(caller, id)?.head)).await;
        }
        FormCommand::Propose(group, proposal) => {
            let wallet = req
                .wallet
                .as_ref()
                .ok_or_else(|| Refusal::forbidden("signed-out"))?;
            return signing::order(
                req,
                req.group_at(&group)?,
                wallet,
                ExecuteMsg::Propose { proposal },
                "page-propose".to_owned(),
                Vec::new(),
            )
            .await;
        }
    };
    // Process the consequences now, so that the next page shows them. If this fails, they follow shortly anyway.
    drop(hub.run_heavy(hub.conclude()).await);
    Ok(Answer::redirect(format!("{next}?recorded=yes")))
}
