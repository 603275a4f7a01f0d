//! Supplies the names in the web app's sentences.

use std::sync::Arc;

use cosmwasm_std::HexBinary;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use folkmoot_words::{Names, Words};

use super::member_names::member_name;

/// Names the members that a reader may see, and every group.
pub struct SiteNames {
    pub model: Arc<Model>,
    pub chain: Arc<Model>,
    /// The checksum of the standard proxy.
    pub proxy_code: Option<HexBinary>,
}

impl Names for SiteNames {
    fn is_proxy_code(&self, checksum: &[u8]) -> bool {
        self.proxy_code.as_deref() == Some(checksum)
    }

    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str> {
        self.model.seat_name(group, seat)
    }

    fn distinct_name(&self, words: &Words, seat: SeatId) -> Option<String> {
        let group = self.model.group(&words.group)?;
        let member = group.state.seats.get(seat)?;
        Some(member_name(words, group, member.seat))
    }

    fn of_address(&self, group: &str, address: &str) -> Option<&str> {
        let name = self.chain.group(address).map(Group::name);
        name.or_else(|| self.model.address_name(group, address))
    }
}

/// Names each member with their number, as in the messages that they sign.
pub struct NumberedNames(pub Arc<Model>);

impl Names for NumberedNames {
    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str> {
        self.0.seat_name(group, seat)
    }

    fn of_address(&self, group: &str, address: &str) -> Option<&str> {
        self.0.address_name(group, address)
    }
}
