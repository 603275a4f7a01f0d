//! Describes the members that a proposal adds, without their passkeys.

use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_words::{Words, say};

use crate::request::RequestContext;
use crate::ui::Sentence;

/// Returns `None` for an unusual seat, which needs the exact sentence.
pub(super) fn admission(words: &Words, seat: &SeatSpec) -> Option<String> {
    let message = if is_ordinary(seat) {
        "admit-member"
    } else if is_plain_observer(seat) {
        "admit-observer"
    } else {
        return None;
    };
    Some(say!(words, message, name = words.quoted(&seat.name)))
}

pub(super) fn founding_members(req: &RequestContext, seats: &[SeatSpec]) -> Vec<Sentence> {
    let resolver = req.resolver();
    let lines = seats.iter().cloned().map(|mut seat| {
        seat.name = resolver.shown(&seat.name);
        let exact = req.words.new_seat(&seat);
        if is_ordinary(&seat) {
            Sentence::shortened(&req.words, req.words.foreign(&seat.name), exact)
        } else {
            Sentence::folded(&req.words, exact)
        }
    });
    lines.collect()
}

/// Whether a new seat is that of a voting member with one passkey and the usual weight.
fn is_ordinary(seat: &SeatSpec) -> bool {
    let has_one_passkey = matches!(&seat.holder, Holder::Keys { wallets, .. } if matches!(wallets[..], [Wallet::Passkey(_)]));
    has_one_passkey && seat.standing.is_core() && seat.weight.is_none()
}

/// Whether a new seat is that of an observer who has only passkeys.
fn is_plain_observer(seat: &SeatSpec) -> bool {
    let is_passkey = |wallet: &Wallet| matches!(wallet, Wallet::Passkey(_));
    seat.standing == Standing::Observer
        && matches!(&seat.holder, Holder::Keys { wallets, .. } if wallets.iter().all(is_passkey))
}
