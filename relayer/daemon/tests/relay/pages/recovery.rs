//! A member sees a recovery of their seat and contests it, and sees what a payment pays before signing.

use folkmoot_group::action::Action;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::SeatId;

use super::{Browser, Club, ethereum};

/// The name of the wallet that Eve's seat is recovered to.
const NEW: &str = "Eve's new phone";

fn new_wallet() -> Wallet {
    Wallet::Ethereum(ethereum(NEW).address())
}

/// Passes proposal 2, which starts the recovery of Eve's seat.
async fn recovering() -> Club {
    let club = Club::open().await;
    let actions = vec![Action::RecoverSeat {
        seat: SeatId(2),
        wallet: new_wallet(),
    }];
    let decision = club.world.propose("Ann", &club.group, "Eve", actions).await;
    club.settles().await;
    club.passes(decision).await;
    club
}

async fn eve_contests(club: &Club) {
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let form = club.at("do/contest-recovery");
    club.meanwhile(eve.open(&form).await.send("review", &[]).await.sign())
        .await;
}

async fn ann_approves(club: &Club) {
    let approval = ExecuteMsg::ApproveRecovery {
        seat: SeatId(2),
        wallet: new_wallet(),
    };
    club.world
        .call("Ann", &club.group, &approval)
        .await
        .unwrap();
    club.settles().await;
}

#[tokio::test]
async fn a_frozen_seat_says_what_settles_it_and_offers_nothing_that_is_refused() {
    let club = recovering().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("seats/2"))
        .await
        .says(200, "This seat is frozen")
        .says(200, &format!("recovery complete {} 2", club.group));
    eve_contests(&club).await;
    eve.open(&club.at("seats/2"))
        .await
        .says(200, "This seat is frozen")
        .says(200, "A decision of the group settles")
        .says(200, &format!("recovery settle {} 2 --end", club.group));
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("seats/3")).await;
    assert!(!fay.html.contains("frozen"));
    for act in [
        "add-wallet",
        "drop-wallet",
        "pay-out",
        "keep-pay-out",
        "leave",
    ] {
        let link = format!("/do/{act}");
        assert!(!eve.html.contains(&link), "{act}");
        fay.says(200, &link);
    }
}

#[tokio::test]
async fn the_page_of_a_seat_shows_who_approved_which_wallet() {
    let club = Club::open().await;
    ann_approves(&club).await;
    let wallet = ethereum(NEW).address();
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("seats/2"))
        .await
        .says(200, &format!("Seat 1 (Ann) has approved wallet {wallet}"))
        .says(200, &format!("recovery approve {} 2", club.group))
        .says(200, "/do/add-wallet");
    assert!(!eve.html.contains("frozen"));
}

#[tokio::test]
async fn a_member_sees_a_recovery_on_the_home_page_and_contests_it() {
    let club = Club::open().await;
    let recover = Action::RecoverSeat {
        seat: SeatId(2),
        wallet: Wallet::Ethereum(ethereum("a stranger").address()),
    };
    let decision = club
        .world
        .propose("Ann", &club.group, "Eve", vec![recover])
        .await;
    club.settles().await;
    club.passes(decision).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open("/")
        .await
        .says(200, "Somebody is recovering your seat");
    eve.open(&club.at("seats/2"))
        .await
        .says(200, "Contest the recovery");
    let form = club.at("do/contest-recovery");
    club.meanwhile(eve.open(&form).await.send("review", &[]).await.sign())
        .await;
    eve.open(&club.at("seats/2"))
        .await
        .says(200, "is contested");
}

#[tokio::test]
async fn a_payment_with_a_long_text_is_signed_with_payee_and_amount() {
    let club = Club::open().await;
    let (ann, text) = (club.world.address("Ann"), "Bread.".repeat(100));
    let rows = format!("{ann} 9.87");
    let filled = [
        ("title", "Bread"),
        ("denom", "ustake"),
        ("payments", &rows),
        ("text", &text),
    ];
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("propose/spend-several"))
        .await
        .send("review", &filled)
        .await;
    eve.says(200, &format!("Pay: 987ustake to {ann}"));
    club.meanwhile(eve.sign()).await;
    assert_eq!(club.actions_of(2).await, [super::spend(&ann, 987)]);
}
