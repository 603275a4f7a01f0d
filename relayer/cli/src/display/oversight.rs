//! Describes oversight groups (houses) and their reviews.

use folkmoot_api::charter::Refer;
use folkmoot_api::msg::{HouseView, LinkState};
use folkmoot_words::{Words, say};

/// Describes a stage in which an oversight group reviews a decision.
pub fn refer(named: &Words, refer: &Refer) -> String {
    let (time, blocks) = (refer.window, refer.min_height_delta);
    let time = say!(named, "cli-review-time", time = time, blocks = blocks);
    let key = format!("cli-refer-{}", refer.mode.as_str());
    say!(named, key, house = named.address(&refer.house), time = time)
}

/// Describes a link to an oversight group, or to a group under review.
pub fn house(named: &Words, link: &HouseView) -> String {
    let key = match link.state {
        LinkState::Offered => "cli-house-offered",
        LinkState::Linked => "cli-house-linked",
    };
    let group = named.address(&link.group);
    say!(named, key, group = group, time = link.response_time)
}
