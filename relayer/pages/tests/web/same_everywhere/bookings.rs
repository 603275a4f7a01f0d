//! Takes bookings to their ends, and compares each cost wherever the driver, the treasurer or the owner sees it.

use harness::venture::Venture;
use harness::venture::books::{assert_balance, pay};
use test_support::dice::Dice;

use crate::Browser;
use crate::booking_costs::{LIMITS, assert_position, offer_truck};
use crate::shared_resources::{adopt, book, conclude, record};
use crate::sharing_terms::{PAY, sharing};

/// These amounts are in cents.
const HOURLY_RATE: usize = 1_250;
const OPENING_BALANCE: usize = 100_000;

/// The Swimmers borrow the Hikers' truck.
struct Bookings {
    site: Venture,
    hikers: [Browser; 3],
    swimmers: [Browser; 3],
    truck: String,
    dice: Dice,
    /// The cents that the Swimmers have paid so far.
    paid: usize,
}

fn dollars(cents: usize) -> String {
    let whole = match cents / 100 {
        small @ ..1_000 => format!("${small}"),
        large => format!("${},{:03}", large / 1_000, large % 1_000),
    };
    match cents % 100 {
        0 => whole,
        rest => format!("{whole}.{rest:02}"),
    }
}

impl Bookings {
    /// Returns a booking that has ended, and its cost in cents.
    async fn end_one(&mut self, is_cancelled: bool) -> (String, usize) {
        let hours: u8 = self.dice.pick(&[2, 4]);
        let price = usize::from(hours) * HOURLY_RATE;
        let driver = &mut self.swimmers[1];
        let booking = book(&self.site, &self.truck, hours.into(), driver).await;
        driver.shows(200, &format!("Swimmers: {}", dollars(price)));
        if is_cancelled {
            let fee = (price / 2).to_string();
            record(driver, &booking, "booking_cancelled", &[("fee", &fee)]).await;
            return (booking, price / 2);
        }
        let damage: usize = self.dice.pick(&[7, 60]);
        let typed = damage.to_string();
        for (step, fields) in [
            ("booking_handed_over", &[][..]),
            ("booking_returned", &[("damage", typed.as_str())][..]),
        ] {
            record(driver, &booking, step, fields).await;
            record(&mut self.hikers[0], &booking, step, fields).await;
        }
        (booking, price + 100 * damage)
    }

    async fn compare_booking(&mut self, booking: &str, cost: &str) {
        let [treasurer, driver, _] = &mut self.swimmers;
        let line = format!("Swimmers: {cost}");
        for reader in [treasurer, driver, &mut self.hikers[0]] {
            reader.open(booking).await.shows(200, &line);
            reader.open("/commons/costs").await.shows(200, cost);
        }
    }

    async fn settle(&mut self, booking: &str, cents: usize, by_vote: bool) {
        let cost = dollars(cents);
        let payer = self.site.swimmers.clone();
        let owner = self.site.hikers.clone();
        self.compare_booking(booking, &cost).await;
        self.swimmers[0].open("/").await.shows(200, &cost);
        let owed = "Shared costs to approve";
        assert_position(&mut self.swimmers[1], &payer, owed, booking, &cost).await;
        let due = "Shared costs that partners have yet to approve";
        assert_position(&mut self.hikers[0], &owner, due, booking, &cost).await;

        if by_vote {
            let driver = &mut self.swimmers[1];
            self.site.act(driver, booking, "put-to-vote", &[]).await;
            adopt(&self.site, &payer, &mut self.swimmers).await;
        } else {
            let treasurer = &mut self.swimmers[0];
            self.site.act(treasurer, booking, PAY, &[]).await;
            conclude(&self.site).await;
        }
        self.compare_booking(booking, &cost).await;
        let unpaid = "Approved but not yet paid";
        assert_position(&mut self.swimmers[0], &payer, unpaid, booking, &cost).await;

        pay(&mut self.swimmers[0], &cost).await;
        self.site.receive(&mut self.hikers).await;
        self.paid += cents;
        self.compare_booking(booking, &cost).await;
        let balance = dollars(OPENING_BALANCE - self.paid);
        assert_balance(&mut self.swimmers[1], &payer, &balance).await;
        let balance = dollars(OPENING_BALANCE + self.paid);
        assert_balance(&mut self.hikers[1], &owner, &balance).await;
    }
}

/// Each seed has a returned and a cancelled booking, of which one is approved by a vote.
pub(super) async fn compare(seed: u64) {
    let (site, mut hikers, swimmers, _) = Box::pin(sharing(&LIMITS)).await;
    let truck = offer_truck(&mut hikers[0]).await;
    let dice = Dice::new(seed);
    let cancels_first = dice.one_in(2);
    let votes_first = dice.one_in(2);
    let mut bookings = Bookings {
        site,
        hikers,
        swimmers,
        truck,
        dice,
        paid: 0,
    };
    for is_first in [true, false] {
        let (booking, cents) = Box::pin(bookings.end_one(cancels_first == is_first)).await;
        Box::pin(bookings.settle(&booking, cents, votes_first == is_first)).await;
    }
}
