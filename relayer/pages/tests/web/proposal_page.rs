//! The codes and addresses that a proposal's page keeps out of sight.

use folkmoot_group::action::Action;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::SeatId;

use super::{Club, ethereum};

#[tokio::test]
async fn a_voter_checks_a_short_code_without_being_shown_it() {
    let club = Club::open().await;
    let actions = vec![Action::RecoverSeat {
        seat: SeatId(2),
        wallet: Wallet::Ethereum(ethereum("Eve's new phone").address()),
    }];
    club.world.propose("Ann", &club.group, "Eve", actions).await;
    club.settles().await;
    let mut fay = club.member("Fay").await;
    for (typed, answer) in [
        ("", "ask each member"),
        ("c85l+rygw+kqqd", "The code matches"),
        ("c851", "Check for typos"),
        ("c851-rygw-kqqe", "Check for typos"),
    ] {
        let page = club.at(&format!("proposals/2?short-code={typed}"));
        fay.open(&page).await.shows(200, answer).lacks("RYGW");
    }
}
