//! Searching over HTTP, and competing for one slot.

use std::time::Instant;

use folkmoot_commons::wire::Reservation;
use folkmoot_commons::{Kind, MAX_LIST, Period, Rule, Search};
use folkmoot_hub::Filter;
use futures::future::join_all;
use serde_json::json;

use super::resources::{THINGS, TRAITS, upcoming};
use super::{Bench, event, percentile, tell};
use crate::common::{Failure, pick};

const SEARCHES: usize = 200;

pub fn by_time(time: Period) -> Search {
    Search {
        free_from: Some(time.start),
        free_until: Some(time.end),
        ..Search::default()
    }
}

fn by_words(nth: usize) -> Search {
    let (thing, quality) = (THINGS[nth % 8], TRAITS[nth % 5]);
    Search {
        q: Some(match nth % 3 {
            0 => thing.to_owned(),
            _ => format!("{quality} {thing}s"),
        }),
        ..by_time(upcoming(nth, 1))
    }
}

fn by_everything(nth: usize) -> Search {
    Search {
        max_cost: Some("30EUR".to_owned()),
        latitude: Some(42.5 + pick(nth, 30, 100) as f64 / 100.0),
        longitude: Some(0.5 + pick(nth, 31, 100) as f64 / 100.0),
        within_km: Some(60),
        ..by_words(nth)
    }
}

impl Bench {
    /// Books an open time of every tenth resource, so that searches have bookings to check.
    pub(super) async fn book_some(&self) -> Result<(), Failure> {
        let resources =
            (self.hub).newest(&self.caller, Filter::Kind(Kind::Resource, None), usize::MAX)?;
        let bookings: Vec<_> = {
            let some = resources.iter().rev().step_by(10).enumerate();
            some.filter_map(|(nth, one)| {
                let resource = one.resource()?;
                let period = *resource.free(upcoming(nth, 7 * 24), []).first()?;
                let data = json!({ "resource_id": one.head.id, "period": period });
                (!resource.availability_schedule.is_empty())
                    .then(|| event("booking_requested", &data))
            })
            .collect()
        };
        drop(resources);
        for batch in bookings.chunks(MAX_LIST) {
            self.append(batch.to_vec()).await?;
        }
        self.projected().await?;
        tell("bookings", format_args!("{}", bookings.len()));
        Ok(())
    }

    pub(super) async fn searching(&self) -> Result<(), Failure> {
        let client = self.client();
        type Query = fn(usize) -> Search;
        let kinds: [(_, Query); 5] = [
            ("a word that every resource has", |_| Search {
                q: Some("key".to_owned()),
                ..Search::default()
            }),
            ("an hour", |nth| by_time(upcoming(nth, 1))),
            ("a week", |nth| by_time(upcoming(nth, 7 * 24))),
            ("words and an hour", by_words),
            ("words, place, cost and an hour", by_everything),
        ];
        for (what, search) in kinds {
            let (mut times, mut matches) = (Vec::new(), 0);
            for nth in 0..SEARCHES {
                let begun = Instant::now();
                matches += client.search(&search(nth)).await?.total;
                times.push(begun.elapsed());
            }
            let (p95, matches) = (percentile(times, 95), matches / SEARCHES as u64);
            tell(
                &format!("search by {what}"),
                format_args!("p95 {p95:.1?}, {matches} matches on average"),
            );
        }
        Ok(())
    }

    pub(super) async fn rush(&self) -> Result<(), Failure> {
        let (client, hour) = (&self.client(), upcoming(0, 1));
        let found = client.search(&by_time(hour)).await?.items;
        let id = found.last().ok_or("nothing was found")?.head.id;
        let begun = Instant::now();
        let answers = join_all((0..200).map(|nth| async move {
            let key = format!("rush {nth}");
            client.reserve(&key, id, &Reservation::of(hour)).await
        }))
        .await;
        let refusals = answers.iter().filter_map(|answer| answer.as_ref().err());
        let taken = refusals.filter(|one| one.rule == Rule::Taken).count();
        tell(
            "200 after the same hour",
            format_args!(
                "{} booked, {taken} told that it is taken, the last after {:.0?}",
                answers.iter().flatten().count(),
                begun.elapsed()
            ),
        );
        Ok(())
    }
}
