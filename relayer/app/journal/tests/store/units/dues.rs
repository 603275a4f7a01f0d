//! Counting the dues of a period.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{SeatView, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::{DuesPayments, Movement, Seats, dues};
use folkmoot_rules::SeatId;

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
    let payments = DuesPayments::new(&seats, &movements, &Coin::new(10_u128, "eur"), &(0..300));
    assert_eq!(payments.totals(), (5, 3, Uint256::from(20_u8)));
    for period in [0..100, 100..150, 100..200, 121..201] {
        let payments = DuesPayments::new(&seats, &[], &Coin::new(10_u128, "eur"), &period);
        assert_eq!(payments.totals().0, payments.owing().count(), "{period:?}");
    }
}
