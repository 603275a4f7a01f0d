//! Works out who has paid fixed dues for a period. Contracts have no concept of dues, so they are derived from incoming
//! payments.

use std::collections::BTreeMap;
use std::ops::Range;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::SeatView;
use folkmoot_rules::SeatId;
use serde::Serialize;

use crate::model::history::Movement;
use crate::model::seats::Seats;

/// The causes of payments into the common fund. A stake or a deposit still belongs to the payer.
const CONTRIBUTION_CAUSES: [&str; 3] = ["contribution_received", "transfer", "entry_confirmed"];

/// The state of a group's dues for one period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Dues<'a> {
    /// Every seat that was held at some point in the period, in order.
    pub seats: Vec<Due<'a>>,
    /// Contributions from other addresses. They may be meant for members who have no account of their own.
    pub from_others: Vec<&'a Movement>,
}

/// The state of one seat's dues.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Due<'a> {
    /// The seat that owes the dues.
    pub seat: SeatId,
    /// The seat's current name.
    pub name: &'a str,
    /// The total paid, which may be more than is due.
    pub paid: Uint256,
    /// The amount still owed.
    pub short: Uint256,
    /// The time of the latest payment, in Unix seconds.
    pub last_paid_at: Option<u64>,
}

impl Dues<'_> {
    /// Counts the seats that have paid in full.
    pub fn settled(&self) -> usize {
        self.seats.iter().filter(|due| due.short.is_zero()).count()
    }

    /// Returns the total that all seats still owe.
    pub fn short(&self) -> Uint256 {
        let all = self.seats.iter().map(|due| due.short);
        all.fold(Uint256::zero(), Uint256::saturating_add)
    }
}

/// Compares each seat's contributions to the common fund with the `amount` that each owes. `period` is in Unix seconds.
///
/// A payment counts for the seat that has the paying wallet now, or had it when the seat ended. A member who left and
/// came back owes only once.
pub fn dues<'a>(
    seats: &'a Seats,
    movements: &'a [Movement],
    amount: &Coin,
    period: &Range<u64>,
) -> Dues<'a> {
    let was_held = |seat: &&SeatView| {
        seat.since < period.end && seat.left_at.is_none_or(|left| left >= period.start)
    };
    let held = seats.iter().filter(was_held);
    // If several seats have had the same wallet, the latest one wins.
    let payers: BTreeMap<&str, SeatId> = held
        .clone()
        .flat_map(|seat| seat.holder.keys().into_iter().map(|key| (key, seat.seat)))
        .collect();
    let came_back = |seat: &SeatView| {
        let mut keys = seat.holder.keys().into_iter();
        seat.left_at.is_some() && keys.any(|key| payers.get(key) != Some(&seat.seat))
    };
    let owing = held.filter(|seat| !came_back(seat)).map(|seat| Due {
        seat: seat.seat,
        name: &seat.name,
        paid: Uint256::zero(),
        short: amount.amount,
        last_paid_at: None,
    });
    let mut owing: BTreeMap<SeatId, Due<'a>> = owing.map(|due| (due.seat, due)).collect();
    let mut from_others = Vec::new();
    for payment in movements.iter().filter(|one| {
        one.is_incoming
            && one.coin.denom == amount.denom
            && period.contains(&one.at)
            && CONTRIBUTION_CAUSES.contains(&one.cause.as_str())
    }) {
        let seat = payers.get(payment.other.as_str());
        match seat.and_then(|seat| owing.get_mut(seat)) {
            Some(due) => {
                due.paid = due.paid.saturating_add(payment.coin.amount);
                due.short = amount.amount.saturating_sub(due.paid);
                due.last_paid_at = Some(payment.at);
            }
            None => from_others.push(payment),
        }
    }
    Dues {
        seats: owing.into_values().collect(),
        from_others,
    }
}

#[cfg(test)]
mod tests {
    use folkmoot_api::msg::Standing;
    use folkmoot_api::wallet::{Holder, Wallet};

    use super::*;

    fn seat(seat: u32, wallet: &str, since: u64, left_at: Option<u64>) -> SeatView {
        SeatView {
            seat: SeatId(seat),
            name: wallet.to_owned(),
            holder: Holder::person(vec![Wallet::Cosmos(wallet.to_owned())]),
            standing: Standing::Core,
            weight: 1,
            since,
            revision: 0,
            link: None,
            announced_weight: None,
            dropping: vec![],
            offered: vec![],
            left_at,
        }
    }

    fn came(from: &str, at: u64, coin: &str, cause: &str) -> Movement {
        Movement {
            at,
            height: at,
            tx: None,
            is_incoming: true,
            other: from.to_owned(),
            coin: coin.parse().unwrap(),
            cause: cause.to_owned(),
            proposal: None,
            balance: None,
        }
    }

    #[test]
    fn only_what_members_gave_in_the_period_counts() {
        let seats = Seats::from(vec![
            seat(1, "ann", 0, None),
            seat(2, "ben", 0, None),
            seat(3, "gone", 0, Some(99)),
            seat(4, "back", 0, Some(120)),
            seat(5, "back", 150, None),
            seat(6, "late", 200, None),
        ]);
        let movements = [
            came("ben", 99, "10eur", "transfer"),
            came("ann", 100, "7eur", "transfer"),
            came("back", 110, "10eur", "transfer"),
            came("ben", 120, "4eur", "contribution_received"),
            came("ben", 130, "10eur", "stake_received"),
            came("ben", 130, "10usd", "transfer"),
            Movement {
                is_incoming: false,
                ..came("ben", 140, "10eur", "transfer")
            },
            came("aunt", 150, "10eur", "transfer"),
            came("ann", 199, "5eur", "contribution_received"),
            came("ben", 200, "10eur", "transfer"),
        ];
        let found = dues(&seats, &movements, &Coin::new(10_u128, "eur"), &(100..200));
        let rows = found.seats.iter();
        let rows: Vec<String> = rows
            .map(|due| format!("{} {} {}", due.seat, due.paid, due.short))
            .collect();
        assert_eq!(rows, ["1 12 0", "2 4 6", "5 10 0"]);
        assert_eq!((found.settled(), found.short()), (2, Uint256::from(6_u8)));
        assert_eq!(found.from_others, [&movements[7]]);
    }
}
