//! A validated group in a federation.

use std::collections::BTreeMap;

use cosmwasm_std::Coin;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_presets::House;
use folkmoot_rules::Seconds;
use secrecy::SecretString;

use super::charter::CharterTable;
use super::oversight::without_reviews;
use super::seat::{Seat, SeatHolder};
use crate::CliError;

#[derive(Debug, Clone)]
pub struct Group {
    pub name: String,
    pub is_public: Option<bool>,
    /// `None` if the rules come from a `charter_file`.
    pub table: Option<CharterTable>,
    /// The complete rules. Their reviews name the oversight group as `house` does.
    pub charter: CharterSpec,
    /// Its `address` is a name if that group is in the file.
    pub house: Option<House>,
    pub has_bylaws: bool,
    /// Whether its preset has bylaws that the file neither asks for nor declines.
    pub needs_bylaws_hint: bool,
    pub seats: Vec<Seat>,
    /// The names of the members who represent it in joint groups.
    pub representatives: Vec<String>,
    /// The total that the deployer gives to its treasury.
    pub deposit: Vec<Coin>,
    pub skips_wait: bool,
    /// Whether its rules should name an account of `[relayer]`.
    pub relayer_signs: bool,
    /// That account, once it has been assigned.
    pub relayer_account: Option<String>,
    /// The account that a site has added to its rules.
    pub site_account: Option<String>,
    pub notify: Option<SecretString>,
}

impl Group {
    /// Returns the rules with which the group is founded.
    pub fn first_charter(&self) -> CharterSpec {
        match self.house {
            Some(_) => without_reviews(&self.charter),
            None => self.charter.clone(),
        }
    }

    /// A group with an oversight group gets no money until its payments are reviewed.
    pub fn founding_deposit(&self) -> Vec<Coin> {
        match self.house {
            Some(_) => Vec::new(),
            None => self.deposit.clone(),
        }
    }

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
