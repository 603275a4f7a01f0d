//! The screen of one resource: its calendar, the booking panel and its terms.

use askama::Template;
use folkmoot_commons::{Aggregate, Permission, Status};

use super::audit_trail::{self, Verify};
use super::booking::{self, Panel};
use super::calendar::{self, Calendar};
use super::context::{PageContext, path};
use super::steps::{self, Steps};
use super::terms::terms;
use super::{borrowers, detail, find};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Chip, Facts, Link, ProposalCard, Text};

#[derive(Template)]
#[template(path = "screens/resource.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    title: String,
    chips: Vec<Chip>,
    /// The owner, the category and the price.
    summary: String,
    description: Option<Text>,
    /// Absent once the resource has been withdrawn.
    booking: Option<(Calendar<'v>, Panel<'v>)>,
    /// Whether another server takes the resource's bookings, so that this one may not know them all.
    is_elsewhere: bool,
    facts: Facts,
    action: Option<Link>,
    bookings: Vec<ProposalCard>,
    disputes: Vec<ProposalCard>,
    steps: Steps<'v>,
    verify: Verify<'v>,
}

pub(super) async fn show(ctx: &mut PageContext<'_>, one: &Aggregate) -> Result<(), Refusal> {
    let (req, head) = (ctx.req, &one.head);
    let resource = (one.resource()).ok_or_else(|| Refusal::missing("no-such-path"))?;
    let title = req.words.foreign(&head.title);
    ctx.begin(title.clone());
    let booking = match head.status {
        Status::Active => {
            calendar::export(ctx, head.id)?;
            Some(booking::build(ctx, one, resource)?)
        }
        _ => None,
    };
    let (permission, label, page) = if ctx.caller.cooperative() == Some(head.home) {
        (Permission::Offer, "page-revise", "revise")
    } else {
        (
            Permission::TakePart,
            "submit-resource_exchange_proposed",
            "exchange",
        )
    };
    let action = (booking.is_some() && ctx.caller.may(permission))
        .then(|| req.nav_link(label, path(format!("{}/{page}", head.id))));
    let mut facts = terms(ctx, one);
    facts.retain(|(name, _)| *name != "about");
    let summary = [
        req.aggregate_link(head.home).text,
        req.words.foreign(&resource.resource_type),
        req.rate(resource).text,
    ];
    let bookings = borrowers::bookings(ctx, head).await?;
    let events = audit_trail::events(ctx, one).await?;
    let screen = Screen {
        req,
        title,
        chips: find::chips(ctx, one),
        summary: summary.join(" · "),
        description: Some(Text::quote(&resource.description)).filter(|it| !it.text.is_empty()),
        booking,
        is_elsewhere: ctx.hub.read(|state| !ctx.hub.serves(state, head.home)),
        facts: req.facts(facts),
        action,
        bookings,
        disputes: detail::disputes(ctx, head),
        steps: steps::build(ctx, one, &events),
        verify: audit_trail::build(ctx, one, events).await?.1,
    };
    ctx.page.screen(&screen);
    Ok(())
}
