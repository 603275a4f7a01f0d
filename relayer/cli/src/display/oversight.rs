//! Describes oversight groups (houses) and their reviews.

use folkmoot_api::charter::Refer;
use folkmoot_api::msg::{HouseView, LinkState};
use folkmoot_rules::ReviewMode;
use folkmoot_words::Words;

/// Describes a stage in which an oversight group reviews a decision.
pub fn refer(named: &Words, refer: &Refer) -> String {
    let Refer {
        house,
        mode,
        window,
        min_height_delta,
    } = refer;
    let house = named.address(house);
    let blocks = match min_height_delta {
        0 => String::new(),
        blocks => format!(" and at least {blocks} blocks"),
    };
    match mode {
        ReviewMode::Ratify => {
            format!("Then group {house} must approve it within {window}{blocks}.")
        }
        ReviewMode::Escalate => {
            format!(
                "If it stays blocked, it continues only if group {house} approves it within {window}{blocks}."
            )
        }
        ReviewMode::Optimistic => {
            format!("Then group {house} may stop it within {window}{blocks}.")
        }
    }
}

/// Describes a link to an oversight group, or to a group under review.
pub fn house(named: &Words, link: &HouseView) -> String {
    let state = match link.state {
        LinkState::Offered => "offered, not accepted yet",
        LinkState::Linked => "linked",
    };
    format!(
        "{}: {state}; answers within {}",
        named.address(&link.group),
        link.response_time
    )
}
