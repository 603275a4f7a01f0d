//! Takes payments through seeded histories. After each step, every place that shows one must agree with the test's own
//! model, for each kind of reader.
//!
//! `history` has the model and its steps. `decisions` compares the states, and `amounts` the figures of the books.
//! Add further comparisons to [`check`]. `bookings` has a history of its own, for shared costs.

mod amounts;
mod bookings;
mod decisions;
mod history;

use test_support::effort::cases;

use self::history::{History, Payer};

async fn check(history: &mut History) {
    Box::pin(amounts::compare(history)).await;
    // This lets a day pass, for the mail.
    Box::pin(decisions::compare(history)).await;
}

async fn search(payer: Payer) {
    for seed in 0..cases(1, 6) {
        let mut history = Box::pin(History::start(payer, seed, cases(3, 6))).await;
        while Box::pin(history.step()).await {
            check(&mut history).await;
        }
        assert!(history.mailed_states > 0, "{}", history.story());
    }
}

#[tokio::test]
async fn a_team_and_its_funders_see_the_same() {
    search(Payer::Team).await;
}

#[tokio::test]
async fn the_partners_of_a_venture_see_the_same() {
    search(Payer::Venture).await;
}

#[tokio::test]
async fn both_sides_of_a_booking_see_the_same() {
    for seed in 0..cases(1, 6) {
        Box::pin(bookings::compare(seed)).await;
    }
}
