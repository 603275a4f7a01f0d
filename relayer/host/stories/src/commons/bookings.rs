//! Offering resources, booking a van and sharing the cost.

use chrono::{NaiveTime, TimeDelta};
use folkmoot_commons::wire::{Reservation, Series};
use folkmoot_commons::{
    Access, CostModel, Fact, Location, Nothing, Period, Resource, Return, Rule, Search, Share,
    Status, Unit, Uuid,
};

use super::participants::{Network, TREASURY};
use crate::error::{StoryResult, expect};
use crate::host::advance_to;

/// Registers three resources. Returns the IDs of the van and the press.
pub(super) async fn offer_resources(world: &Network<'_>) -> StoryResult<[Uuid; 2]> {
    let [_, farm, couriers, bakery, workshop] = &world.coops;
    let offer = |name: &str, kind: &str, access_model, cost_model| {
        Fact::ResourceRegistered(Resource {
            name: name.to_owned(),
            resource_type: kind.to_owned(),
            description: String::new(),
            location: Some(Location {
                address: "Valley Road".to_owned(),
                latitude: 43.06.into(),
                longitude: (-2.49).into(),
            }),
            availability_schedule: Vec::new(),
            access_model,
            cost_model,
            requirements: Vec::new(),
            photos: Vec::new(),
        })
    };
    let cost = CostModel {
        rate: "12.50EUR".parse()?,
        per: Unit::Hour,
        deposit: Some("100EUR".parse()?),
        cancellation: None,
    };
    let van = world
        .record(
            couriers,
            offer("Electric van", "vehicle", Access::Open, Some(cost)),
        )
        .await?;
    let press = world
        .record(
            workshop,
            offer("Fruit press", "machine", Access::ByExchange, None),
        )
        .await?;
    world
        .record(farm, offer("Tractor", "vehicle", Access::Internal, None))
        .await?;
    let (search, baker) = (
        Search {
            q: Some("vehicle".to_owned()),
            ..Search::default()
        },
        world.caller(bakery.steward())?,
    );
    expect(
        "the vehicles that a baker finds",
        &world.hub.search(&baker, &search)?.total,
        &1,
    )?;
    let told = "The Couriers offer their van for 12.50 EUR an hour, and the Workshop offers a fruit press. A baker \
                searches for a vehicle and finds the van. The Farm's tractor doesn't appear, because it is only for \
                the Farm's members.";
    world.tell("offered", told).await?;
    Ok([van, press])
}

pub(super) async fn book_van(world: &Network<'_>, van: Uuid) -> StoryResult<()> {
    let [_, farm, _, bakery, workshop] = &world.coops;
    let sharers = [bakery, workshop, farm];
    let start = world
        .hub
        .now()?
        .date_naive()
        .and_time(NaiveTime::MIN)
        .and_utc()
        + TimeDelta::hours(24 + 6);
    let once = Reservation::of(Period {
        start,
        end: start + TimeDelta::hours(2),
    });
    let series = Reservation {
        series: Some(Series {
            rrule: "FREQ=DAILY;COUNT=10".to_owned(),
            time_zone: "Europe/Madrid".to_owned(),
        }),
        purpose: "To the market".to_owned(),
        shares: sharers
            .map(|coop| Share {
                cooperative: coop.id,
                weight: 1,
            })
            .into(),
        ..once.clone()
    };
    let booked = world
        .hub
        .reserve(&world.caller(bakery.steward())?, "market", van, &series)
        .await?
        .events;
    let late = world
        .hub
        .reserve(&world.caller(farm.steward())?, "late", van, &once)
        .await;
    expect(
        "why the same hours are refused",
        &late.err().map(|refusal| refusal.rule),
        &Some(Rule::Taken),
    )?;
    for event in &booked {
        world
            .confirm(
                &[workshop, farm],
                event.aggregate_id,
                Fact::BookingConfirmed(Nothing {}),
            )
            .await?;
    }
    let told = "The Bakery books the van for ten market mornings, and the Workshop and the Farm agree to share the \
                cost. A second booking for the same hours is refused.";
    world.tell("booked", told).await?;
    let first_three = booked.iter().take(3).map(|event| event.aggregate_id);
    share_costs(world, first_three.collect()).await
}

/// Completes these bookings of the van, one a day, and has each cooperative pay its share.
async fn share_costs(world: &Network<'_>, bookings: Vec<Uuid>) -> StoryResult<()> {
    let [_, farm, couriers, bakery, workshop] = &world.coops;
    let sharers = [bakery, workshop, farm];
    for id in bookings {
        let day = world
            .group
            .host
            .setting()
            .time
            .on_chain(folkmoot_rules::Seconds::days(1));
        advance_to(world.group.host, day.after(world.narrator.now().await?)).await?;
        world
            .confirm(&[couriers, bakery], id, Fact::BookingHandedOver(Nothing {}))
            .await?;
        world
            .confirm(
                &[couriers, bakery],
                id,
                Fact::BookingReturned(Return { damage: None }),
            )
            .await?;
        let shares: Vec<i64> = world
            .head(id)?
            .owed()
            .iter()
            .map(|payment| payment.amount.cents)
            .collect();
        expect("the shares of 25.00 EUR", &shares, &vec![834, 833, 833])?;
        world.adopt(&sharers, id).await?;
        world.expect(id, Status::Settled).await?;
    }
    expect(
        "what the Couriers have",
        &couriers.group.balance().await?,
        &(TREASURY + 7_500),
    )?;
    let told = "The first three trips take place, and both sides confirm each pickup and return. A trip costs 25.00 \
                EUR: the Bakery pays 8.34 EUR, and the other two pay 8.33 EUR each. Each cooperative votes to \
                approve its own payment.";
    world.tell("cost_shared", told).await
}
