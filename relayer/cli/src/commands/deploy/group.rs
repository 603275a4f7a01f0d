//! A validated group in a federation.

use std::collections::BTreeMap;

use cosmwasm_std::Coin;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::Seconds;

use super::oversight::Oversight;
use super::seat::{Seat, SeatHolder};
use super::wait::Wait;
use crate::CliError;

#[derive(Debug, Clone)]
pub struct Group {
    pub name: String,
    pub is_public: bool,
    /// The rules at the founding, which lack the reviews of `oversight`.
    pub charter: CharterSpec,
    pub oversight: Option<Oversight>,
    pub has_bylaws: bool,
    /// Whether its preset has bylaws that the file neither asks for nor declines.
    pub needs_bylaws_hint: bool,
    pub seats: Vec<Seat>,
    /// The names of the members who represent it in joint groups.
    pub representatives: Vec<String>,
    /// The opening balance of its treasury.
    pub deposit: Vec<Coin>,
    pub wait: Wait,
}

impl Group {
    /// Returns the names and lead times of its member groups that belong to this federation.
    pub fn member_groups(&self) -> impl Iterator<Item = (&str, Seconds)> {
        self.seats.iter().filter_map(|seat| match &seat.holder {
            SeatHolder::Group { name, lead_time } => Some((name.as_str(), *lead_time)),
            SeatHolder::Known(_) => None,
        })
    }

    /// Converts the seats to the contract's format. `addresses` maps group names to addresses.
    pub fn seats_at(
        &self,
        addresses: &BTreeMap<String, String>,
    ) -> Result<Vec<SeatSpec>, CliError> {
        let seat = |seat: &Seat| {
            let holder = match &seat.holder {
                SeatHolder::Known(holder) => holder.clone(),
                SeatHolder::Group { name, lead_time } => Holder::Group {
                    address: addresses.get(name).cloned().ok_or_else(|| {
                        CliError::refused(format!("group {name} has no address yet"))
                    })?,
                    lead_time: *lead_time,
                },
            };
            Ok(SeatSpec {
                name: seat.name.clone(),
                holder,
                standing: seat.standing,
                weight: seat.weight,
            })
        };
        self.seats.iter().map(seat).collect()
    }
}
