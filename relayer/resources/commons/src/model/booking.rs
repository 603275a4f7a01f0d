//! Bookings: the use of a resource for a period.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{CostModel, Money, Period};

/// A member's request to book a resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BookingRequest {
    /// The resource to book.
    pub resource_id: Uuid,
    /// When the resource is wanted.
    pub period: Period,
    /// What the resource will be used for.
    #[serde(default)]
    pub purpose: String,
    /// The cooperatives that share the cost, each of which must confirm. If empty, the member's cooperative pays.
    #[serde(default)]
    pub shares: Vec<Share>,
    /// The member's declaration that they meet the resource's requirements.
    #[serde(default)]
    pub meets_requirements: bool,
    /// Only hold the period. The booker confirms it later.
    #[serde(default)]
    pub hold: bool,
    /// The exchange that allows the booking and pays for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_id: Option<Uuid>,
    /// Shared by all bookings of a recurring series.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series_id: Option<Uuid>,
}

/// A cooperative's share of a cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Share {
    /// The cooperative that pays this share.
    pub cooperative: Uuid,
    /// The size of the share, relative to the other weights.
    pub weight: u32,
}

impl BookingRequest {
    /// Splits a price between the cooperatives that pay for the booking. The resource's owner pays nothing.
    pub fn costs(&self, owner: Uuid, price: Option<Money>) -> Vec<(Uuid, Money)> {
        let mut costs = price
            .map(|price| Share::of(price, &self.shares))
            .unwrap_or_default();
        costs.retain(|(payer, amount)| *payer != owner && amount.cents > 0);
        costs
    }
}

impl Share {
    /// Splits a cost by weight, and returns each cooperative's amount.
    pub fn of(cost: Money, shares: &[Self]) -> Vec<(Uuid, Money)> {
        let weights: Vec<u32> = shares.iter().map(|share| share.weight).collect();
        shares
            .iter()
            .map(|share| share.cooperative)
            .zip(cost.split(&weights))
            .collect()
    }
}

/// The condition in which a resource was returned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Return {
    /// The cost of any damage, up to the deposit. Both sides must report the same amount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<Money>,
}

/// The use of a resource for a period.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Booking {
    /// The original request, with its default share filled in.
    pub request: BookingRequest,
    /// The resource's terms when the booking was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cost_model: Option<CostModel>,
    /// The cooperatives that must confirm, apart from the booker.
    pub confirmers: Vec<Uuid>,
    /// The damage most recently reported on return.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub damage: Option<Money>,
}

impl Booking {
    /// Returns the most that can be charged for damage.
    pub fn deposit(&self) -> Option<Money> {
        self.cost_model?.deposit
    }
}
