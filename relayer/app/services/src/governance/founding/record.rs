//! The site's record of how a complete group was founded.

use folkmoot_api::founding::{Officer, Person, RESERVATION};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::Language;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use crate::base::database::Database;
use crate::base::notices::notice::RECENT;
use crate::books::Setting;

/// The number of the batch that invites the founding members.
pub(super) const FOUNDING_BATCH: u32 = 1;

#[derive(Serialize, Deserialize)]
pub(super) struct Record {
    /// The contract forgets a reservation once it has ended.
    pub(super) officers: Vec<Officer>,
    /// The founder's language, for mail to people who haven't chosen one.
    pub(super) language: String,
    /// The key of the latest news that every absent invitee has been mailed.
    pub(super) announced: String,
}

impl Record {
    /// Returns `None` without a query once a group's reservations, and the news of them, have ended.
    pub(super) async fn of_new_group(
        db: &Database,
        group: &Group,
        now: u64,
    ) -> sqlx::Result<Option<Self>> {
        match group.state.about.group.founded_at {
            Some(at) if now < RECENT.after(RESERVATION.after(at)) => {
                Setting::Founding.load(db, group.address()).await
            }
            _ => Ok(None),
        }
    }

    pub(super) async fn save_in(&self, db: &mut AnyConnection, group: &str) -> sqlx::Result<()> {
        Setting::Founding.save_in(db, group, json!(self)).await
    }

    /// Returns the founding officers who are in office, each with their seat and the Unix time at which they took it.
    pub(super) fn in_office(&self, group: &Group) -> Vec<(&Officer, SeatId, u64)> {
        let serving = self.officers.iter().filter_map(|officer| {
            let seat = seat_of(group, officer.person)?;
            let role = group
                .state
                .about
                .roles
                .iter()
                .find(|view| view.role.name == officer.role)?;
            let holder = role.holders.iter().find(|holder| holder.seat == seat)?;
            Some((officer, seat, holder.since))
        });
        serving.collect()
    }
}

pub(crate) async fn founders_language(
    db: &Database,
    group: &Group,
) -> sqlx::Result<Option<Language>> {
    let record: Option<Record> = Setting::Founding.load(db, group.address()).await?;
    Ok(record.and_then(|record| Language::among(&record.language)))
}

fn seat_of(group: &Group, person: Person) -> Option<SeatId> {
    match person {
        Person::Seat(seat) => Some(seat),
        Person::Invited(place) => group.claimed_by(FOUNDING_BATCH, place),
        _ => None,
    }
}
