//! Describes seats, claimants and links to joint groups.

use folkmoot_api::msg::{Claimant, LinkState, SeatView, Standing, UplinkView};
use folkmoot_words::Words;

use super::locale::locale;
use super::numbers::instant;
use super::sanitize;

/// Describes a seat in one line.
pub fn seat(seat: &SeatView) -> String {
    let seat = &sanitize::sanitized(seat);
    let mut text = format!(
        "{} {}: {}",
        seat.seat,
        seat.name,
        locale().holder(&seat.holder)
    );
    match (seat.standing, seat.left_at) {
        (_, Some(at)) => text.push_str(&format!("; left on {}", instant(at))),
        (Standing::Core, None) if seat.weight == 1 => {}
        (Standing::Core, None) => text.push_str(&format!("; weight {}", seat.weight)),
        (standing, None) => text.push_str(&format!("; {}, without a vote", standing.as_str())),
    }
    if seat.link == Some(LinkState::Offered) {
        text.push_str("; waiting for that group to join");
    }
    if let Some(rise) = seat.announced_weight {
        let from = instant(rise.from);
        text.push_str(&format!("; weight can rise to {} from {from}", rise.weight));
    }
    for offered in &seat.offered {
        text.push_str(&format!("; has invited wallet {offered}"));
    }
    for dropping in &seat.dropping {
        let from = instant(dropping.from);
        text.push_str(&format!(
            "; wallet {} will be removed on {from}",
            dropping.wallet
        ));
    }
    text
}

/// Describes a link to a joint group.
pub fn uplink(named: &Words, link: &UplinkView) -> String {
    let state = match link.state {
        LinkState::Offered => "applied, not admitted yet",
        LinkState::Linked => "linked",
    };
    format!(
        "{}: {state}; decides within {}",
        named.address(&link.group),
        link.lead_time
    )
}

/// Names the seat or address to which money is owed.
pub fn claimant(named: &Words, claimant: &Claimant) -> String {
    match claimant {
        Claimant::Seat(seat) => format!("seat {}", named.seat(*seat)),
        Claimant::Address(address) => named.address(address),
    }
}
