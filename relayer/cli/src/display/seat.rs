//! Describes seats, claimants and links to joint groups.

use folkmoot_api::msg::{Claimant, LinkState, SeatView, Standing, UplinkView};
use folkmoot_words::{Words, say};

use super::locale::locale;
use super::sanitize;

/// Describes a seat in one line.
pub fn seat(seat: &SeatView) -> String {
    let (words, seat) = (locale(), &sanitize::sanitized(seat));
    let holder = words.holder(&seat.holder);
    let mut parts = vec![format!("{} {}: {holder}", seat.seat, seat.name)];
    parts.extend(match (seat.standing, seat.left_at) {
        (_, Some(at)) => Some(say!(words, "cli-seat-left", at = words.instant(at))),
        (Standing::Core, None) if seat.weight == 1 => None,
        (Standing::Core, None) => Some(say!(words, "cli-seat-weight", weight = seat.weight)),
        (standing, None) => {
            let standing = words.term("standing", standing.as_str());
            Some(say!(words, "cli-seat-no-vote", standing = standing))
        }
    });
    if seat.link == Some(LinkState::Offered) {
        parts.push(say!(words, "cli-seat-offered"));
    }
    if let Some(rise) = seat.announced_weight {
        let at = words.instant(rise.from);
        parts.push(say!(words, "cli-seat-rise", weight = rise.weight, at = at));
    }
    for offered in &seat.offered {
        parts.push(say!(words, "cli-seat-invited", wallet = offered.key()));
    }
    for dropping in &seat.dropping {
        let (wallet, at) = (dropping.wallet.key(), words.instant(dropping.from));
        parts.push(say!(words, "cli-seat-dropping", wallet = wallet, at = at));
    }
    parts.join("; ")
}

/// Describes a link to a joint group.
pub fn uplink(named: &Words, link: &UplinkView) -> String {
    let key = match link.state {
        LinkState::Offered => "cli-uplink-offered",
        LinkState::Linked => "cli-uplink-linked",
    };
    let group = named.address(&link.group);
    say!(named, key, group = group, time = link.lead_time)
}

/// Names the seat or address to which money is owed.
pub fn claimant(named: &Words, claimant: &Claimant) -> String {
    match claimant {
        Claimant::Seat(seat) => say!(named, "cli-seat", seat = named.seat(*seat)),
        Claimant::Address(address) => named.address(address),
    }
}
