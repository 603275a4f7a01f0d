//! A partner leaves while the Swimmers still owe their share of $200. The Hikers have paid their $400.

use harness::venture::books::CONFIRM;

use super::History;
use super::clubs::{ClubName, cents};
use super::restores::Lost;
use super::treasurer::PAY_SHARE;

impl History {
    /// Checks that the remaining tasks bring both partners to their bank balances and their fair amounts.
    async fn finish(mut self) {
        self.slow_payer = None;
        self.catch_up().await;
        for club in [ClubName::Hikers, ClubName::Swimmers] {
            self.check_nothing_is_left(club).await;
            self.check_amounts(club).await;
            self.check_exports(club, "unpaid-share").await;
        }
        self.clubs.stop().await;
    }
}

#[tokio::test]
async fn a_holder_with_unpaid_shares_hands_over_a_late_cost_without_a_warning() {
    let mut history = Box::pin(History::calm(ClubName::Swimmers, Some(ClubName::Swimmers))).await;
    // A cost must be dated after the day on which the partners joined.
    history.clubs.wait(1).await;
    history.overlook(-6_000).await;
    history.vote_to_leave(ClubName::Swimmers).await;
    history.fair.leave(ClubName::Swimmers);
    history.record_overlooked(ClubName::Hikers).await;
    let venture = history.clubs.treasurer(ClubName::Hikers).venture;
    while history.confirm_entries(ClubName::Hikers, 0, venture).await {
        history.correct_books(ClubName::Hikers, venture).await;
    }

    let sam = history.clubs.treasurer(ClubName::Swimmers);
    let to_check = sam.books(sam.home).await.to_check;
    let [handover] = &to_check[..] else {
        panic!("{to_check:#?}")
    };
    // The Swimmers' third of the cost raises it above the $400 that they hold.
    assert_eq!(cents(handover.money.amount), 42_000, "{handover:#?}");
    assert_eq!(handover.warning, None);
    Box::pin(history.finish()).await;
}

#[tokio::test]
async fn a_leaver_is_not_asked_for_a_share_that_its_refund_will_cover() {
    let mut history = Box::pin(History::calm(ClubName::Hikers, Some(ClubName::Swimmers))).await;
    assert_eq!(history.task_titles(ClubName::Swimmers).await, [PAY_SHARE]);

    // This entry waits for its confirmation, which delays the settlement.
    history.change_joint_money(3_000).await;
    let hana = history.clubs.treasurer(ClubName::Hikers);
    history.record_entry(hana, 3_000).await;
    history.vote_to_leave(ClubName::Swimmers).await;
    history.fair.leave(ClubName::Swimmers);

    assert_eq!(history.task_titles(ClubName::Swimmers).await, [CONFIRM]);
    Box::pin(history.finish()).await;
}

#[tokio::test]
async fn the_bank_file_has_all_of_a_share_that_was_partly_set_off_before_a_restore() {
    let mut history = Box::pin(History::calm(ClubName::Swimmers, Some(ClubName::Swimmers))).await;
    history.request_payment(27_000).await;
    history.fair.add_joint(-27_000);
    history.catch_up().await;

    // The venture has only $130 of the Hikers' $220, so the Swimmers pay the rest from their share.
    let leave = async |history: &mut History| {
        history.vote_to_leave(ClubName::Hikers).await;
        history.fair.leave(ClubName::Hikers);
        history.catch_up().await;
        Lost::Departure(ClubName::Hikers)
    };
    history.has_had_mishap = true;
    let (mut history, lost) = Box::pin(history.lose(ClubName::Hikers, leave)).await;
    Box::pin(history.recover(lost)).await;
    Box::pin(history.finish()).await;
}
