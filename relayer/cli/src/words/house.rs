//! Houses: what one does to a decision, in words.

use folkmoot_group::charter::Refer;
use folkmoot_group::msg::{HouseView, LinkState};
use folkmoot_rules::ReviewMode;
use folkmoot_words::Words;

/// A stage in which a house reviews a decision.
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
            format!("Then it goes on only with the yes of group {house}, within {window}{blocks}.")
        }
        ReviewMode::Escalate => {
            format!(
                "What stays blocked goes on only with the yes of group {house}, within {window}{blocks}."
            )
        }
        ReviewMode::Optimistic => {
            format!("Then group {house} may stop it within {window}{blocks}.")
        }
    }
}

/// A link with a house, or with a group that is looked at.
pub fn house(named: &Words, link: &HouseView) -> String {
    let state = match link.state {
        LinkState::Offered => "offered, and not agreed there yet",
        LinkState::Linked => "linked",
    };
    format!(
        "{}: {state}; answers within {}",
        named.address(&link.group),
        link.response_time
    )
}
