//! A van for all.

use chrono::{NaiveTime, TimeDelta};
use folkmoot_commons::wire::{Reservation, Series};
use folkmoot_commons::{
    Access, CostModel, Fact, Location, Nothing, Period, Resource, Return, Rule, Search, Share,
    Status, Unit, Uuid,
};

use super::cast::{Network, TREASURY};
use crate::error::{StoryResult, expect};

/// Gives the van and the press.
pub(super) async fn offering(told: &Network<'_>) -> StoryResult<[Uuid; 2]> {
    let [_, farm, couriers, bakery, workshop] = &told.coops;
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
    let van = told
        .records(
            couriers,
            offer("Electric van", "vehicle", Access::Open, Some(cost)),
        )
        .await?;
    let press = told
        .records(
            workshop,
            offer("Fruit press", "machine", Access::ByExchange, None),
        )
        .await?;
    told.records(farm, offer("Tractor", "vehicle", Access::Internal, None))
        .await?;
    let (search, baker) = (
        Search {
            q: Some("vehicle".to_owned()),
            ..Search::default()
        },
        told.caller(bakery.steward())?,
    );
    expect(
        "the vehicles that a baker finds",
        &told.hub.search(&baker, &search)?.total,
        &1,
    )?;
    told.tell("offered", "The Couriers offer their van at 12.50 EUR an hour, the Workshop a fruit press. A baker who looks for a vehicle \
         finds the van, and not the tractor that the Farm keeps to itself.").await?;
    Ok([van, press])
}

pub(super) async fn booking(told: &Network<'_>, van: Uuid) -> StoryResult<()> {
    let [_, farm, couriers, bakery, workshop] = &told.coops;
    let sharers = [bakery, workshop, farm];
    let start = told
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
    let booked = told
        .hub
        .reserve(&told.caller(bakery.steward())?, "market", van, &series)
        .await?
        .events;
    let late = told
        .hub
        .reserve(&told.caller(farm.steward())?, "late", van, &once)
        .await;
    expect(
        "why the same hours are refused",
        &late.err().map(|refusal| refusal.rule),
        &Some(Rule::Taken),
    )?;
    for event in &booked {
        told.confirm(
            &[workshop, farm],
            event.aggregate_id,
            Fact::BookingConfirmed(Nothing {}),
        )
        .await?;
    }
    told.tell("booked", "The Bakery books the van for ten market mornings, and Workshop and Farm confirm that they share the cost. \
         Whoever asks for the same hours is told that they are taken.").await?;
    for id in booked.iter().take(3).map(|event| event.aggregate_id) {
        let day = told
            .group
            .host
            .setting()
            .time
            .on_chain(folkmoot_rules::Seconds::days(1));
        crate::deeds::advance_to(told.group.host, day.after(told.narrator.now().await?)).await?;
        told.confirm(&[couriers, bakery], id, Fact::BookingHandedOver(Nothing {}))
            .await?;
        told.confirm(
            &[couriers, bakery],
            id,
            Fact::BookingReturned(Return { damage: None }),
        )
        .await?;
        let shares: Vec<i64> = told
            .head(id)?
            .owed()
            .iter()
            .map(|payment| payment.amount.cents)
            .collect();
        expect("the shares of 25.00 EUR", &shares, &vec![834, 833, 833])?;
        told.adopt(&sharers, id).await?;
        told.expect(id, Status::Settled).await?;
    }
    expect(
        "what the Couriers have",
        &couriers.group.balance().await?,
        &(TREASURY + 7_500),
    )?;
    told.tell("cost_shared", "Three times both sides confirm hand-over and return. Of 25.00 EUR the Bakery bears 8.34 and the others 8.33; \
         each treasury pays by its own decision, and no cent is lost.").await
}
