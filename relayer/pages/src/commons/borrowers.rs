//! Names the member who made a booking, to their own cooperative and to the resource's owner.

use folkmoot_commons::{Aggregate, Head};
use folkmoot_rules::SeatId;
use folkmoot_services::borrowers;

use super::context::PageContext;
use crate::error::Refusal;
use crate::ui::ProposalCard;

/// The most bookings that a resource's page lists.
const MAX_BOOKINGS: usize = 10;

/// Returns a text such as "Kim Tanaka (Swim Buddies)". Without the name, it has only the cooperative.
pub(super) async fn booker(ctx: &PageContext<'_>, booking: &Head) -> Result<String, Refusal> {
    let req = ctx.req;
    let cooperative = req.aggregate_link(booking.initiator.cooperative).text;
    let owner = req.group_of_cooperative(booking.home).unwrap_or_default();
    let (address, seat) = ctx.hub.seat_of_initiator(booking).unwrap_or_default();
    let Some((owner, group)) = req.chain.group(&owner).zip(req.chain.group(&address)) else {
        return Ok(cooperative);
    };
    let name = borrowers::name(req.services(), owner, group, SeatId(seat)).await?;
    Ok(match name {
        Some(name) => format!("{} ({cooperative})", req.words.foreign(&name)),
        None => cooperative,
    })
}

/// Lists the next bookings of a resource that the caller may read. Its owner reads them all.
pub(super) async fn bookings(
    ctx: &PageContext<'_>,
    resource: &Head,
) -> Result<Vec<ProposalCard>, Refusal> {
    let next: Vec<Aggregate> = ctx.hub.read(|state| {
        let is_listed = |one: &&Aggregate| {
            one.slot().is_some_and(|(id, _)| id == resource.id) && ctx.caller.sees(one)
        };
        let mut all: Vec<_> = state.in_memory().filter(is_listed).collect();
        all.sort_by_key(|one| one.slot().map(|(_, period)| period.start));
        all.into_iter().take(MAX_BOOKINGS).cloned().collect()
    });
    let mut cards = Vec::new();
    for booking in &next {
        let mut card = ctx.req.aggregate_card(booking);
        card.title.label = booker(ctx, &booking.head).await?;
        cards.push(card);
    }
    Ok(cards)
}
