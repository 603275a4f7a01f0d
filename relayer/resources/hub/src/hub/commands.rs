//! Submits commands.

use folkmoot_commons::wire::{Accepted, Request, Reservation};
use folkmoot_commons::{Caller, Event, Refusal};
use uuid::Uuid;

use super::Hub;
use crate::event_store::check_batch_size;

impl Hub {
    /// Records a fact under an idempotency key.
    ///
    /// Repeating the key returns the same event. Reusing it with different content is refused.
    ///
    /// # Errors
    /// The fact breaks a rule. A refused request doesn't use up its key.
    pub async fn submit(
        &self,
        caller: &Caller,
        key: &str,
        request: impl Into<Request>,
    ) -> Result<Accepted, Refusal> {
        self.commands.submit(caller, key, request).await
    }

    /// Books a resource, once or as a series.
    ///
    /// # Errors
    /// Returns the refusal for the first date that can't be booked.
    pub async fn reserve(
        &self,
        caller: &Caller,
        key: &str,
        resource: Uuid,
        reservation: &Reservation,
    ) -> Result<Accepted, Refusal> {
        self.commands
            .reserve(caller, key, resource, reservation)
            .await
    }

    /// Records several facts atomically, each with its own idempotency key.
    ///
    /// # Errors
    /// A fact is refused, there are too many, or they belong to different servers.
    pub async fn submit_all(
        &self,
        caller: &Caller,
        requests: Vec<(String, Request)>,
    ) -> Result<Vec<Event>, Refusal> {
        self.commands.submit_all(caller, requests).await
    }

    /// Checks the size of a batch, so that an interface can refuse it before parsing the commands.
    ///
    /// # Errors
    /// The batch is empty or too long.
    pub fn check_batch_size(commands: usize) -> Result<(), Refusal> {
        check_batch_size(commands)
    }
}
