//! Lets export and erasure reach the commons' member register.

use async_trait::async_trait;
use folkmoot_commons::{BookingRequest, Refusal};
use folkmoot_rules::SeatId;
use folkmoot_services::Error;
use folkmoot_services::personal_data::{Commons, CommonsProfile, OwnBooking};

use crate::site::Site;

impl Site {
    pub fn commons_profiles(&self) -> Option<&dyn Commons> {
        self.commons()?;
        Some(self)
    }
}

#[async_trait]
impl Commons for Site {
    async fn profile(&self, group: &str, seat: SeatId) -> Result<Option<CommonsProfile>, Error> {
        let Some(hub) = self.commons() else {
            return Ok(None);
        };
        let found = hub.profile_of_seat(group, seat.0).await;
        Ok(found
            .map_err(unavailable)?
            .map(|(personal, accounts)| CommonsProfile {
                email: personal.email,
                skills: personal.skills,
                accounts,
            }))
    }

    async fn bookings(
        &self,
        group: &str,
        seat: SeatId,
        since: i64,
    ) -> Result<Vec<OwnBooking>, Error> {
        let Some(hub) = self.commons() else {
            return Ok(Vec::new());
        };
        let requests = hub.bookings_of_seat(group, seat.0, since).await;
        let name_of = |id| hub.read(|state| state.get(id).map(|one| one.head.title.clone()));
        let exported = |request: BookingRequest| OwnBooking {
            resource: name_of(request.resource_id).unwrap_or_default(),
            start: request.period.start.to_rfc3339(),
            end: request.period.end.to_rfc3339(),
            purpose: request.purpose,
        };
        Ok(requests
            .map_err(unavailable)?
            .into_iter()
            .map(exported)
            .collect())
    }

    async fn erase(&self, group: &str, seat: SeatId) -> Result<(), Error> {
        match self.commons() {
            Some(hub) => hub.erase_seat(group, seat.0).await.map_err(unavailable),
            None => Ok(()),
        }
    }
}

fn unavailable(refusal: Refusal) -> Error {
    Error::try_later().because(refusal.detail)
}
