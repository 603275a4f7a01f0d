//! Names the people who have voted for a federation's co-ops. A seat has only its co-op's name.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::member_names::member_name;
use crate::base::permissions::Operation;

/// Identifies the time of a successor, before or after she takes over.
pub(crate) fn tenure_of(seat: SeatId, wallet: &str) -> String {
    format!("{seat}/{}", wallet.to_ascii_lowercase())
}

/// Identifies the time of the person who had a seat at a Unix time. Another passkey or a recovery doesn't end it.
pub(crate) fn tenure_at(group: &Group, seat: SeatId, at: u64) -> String {
    let mut handovers = group.seat_handovers().iter();
    let handover = handovers.rfind(|one| one.seat == seat && one.at <= at);
    let decision = group.successions().remove(&seat).filter(|decision| {
        decision.at <= at && handover.is_none_or(|handover| handover.height < decision.height)
    });
    match (decision, handover) {
        (Some(decision), _) => format!("{seat}@{}", decision.height),
        (None, Some(handover)) => tenure_of(seat, &handover.wallet),
        (None, None) => seat.to_string(),
    }
}

/// Returns the name of a co-op's delegate at a Unix time, if she has given one. Only members get it.
pub fn name_at(cx: Context<'_>, group: &Group, seat: SeatId, at: u64) -> Option<String> {
    if !group.is_federation() || !cx.may(group, Operation::ReadPrivateTexts) {
        return None;
    }
    let address = group.address();
    let register = cx.registers.latest(address);
    let register = register.or_else(|| cx.readable.get(address).cloned())?;
    let name = register.delegate_names(&tenure_at(group, seat, at)).pop()?;
    register.text(None, name).map(str::to_owned)
}

/// Returns a member's name for a sentence, such as `Bakery (Dana)` for a co-op with a delegate.
pub fn label_at(cx: Context<'_>, group: &Group, seat: SeatId, at: u64) -> String {
    let member = member_name(cx.words, group, seat);
    match name_at(cx, group, seat, at) {
        Some(name) => say!(
            cx.words,
            "coop-with-delegate",
            coop = member,
            name = cx.words.foreign(&name)
        ),
        None => member,
    }
}
