//! A member sees a recovery of their seat and contests it, and sees what a payment pays before signing.

use std::sync::Arc;

use folkmoot_chain::{Job, Writer, WriterConfig, coin, execute};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Filling, GUARDIAN_ROLE, Role};
use folkmoot_group::msg::{ExecuteMsg, RecoveryPlan, Standing};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::SeatId;
use harness::builders::{account, member};

use super::{Browser, Club, DAY, charter, ethereum};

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
    club.while_polling(eve.open(&form).await.send("review", &[]).await.sign())
        .await;
}

async fn ann_sends(club: &Club, message: &ExecuteMsg) {
    club.world.call("Ann", &club.group, message).await.unwrap();
    club.settles().await;
}

pub(super) async fn ann_stakes(club: &Club) {
    let (world, ann) = (&club.world, club.world.address("Ann"));
    let config = WriterConfig::new("wasm", "0ustake".parse().unwrap());
    let signer = Arc::new(account("Ann"));
    let writer = Writer::spawn(world.client.clone(), signer, world.clock.clone(), config).unwrap();
    let funds = vec![coin(1_250, "ustake")];
    let stake = execute(&ann, &club.group, &ExecuteMsg::Stake {}, funds).unwrap();
    writer.write(Job::of(vec![stake])).await.unwrap();
    club.settles().await;
}

async fn ann_approves(club: &Club) {
    let approval = ExecuteMsg::ApproveRecovery {
        seat: SeatId(2),
        wallet: new_wallet(),
    };
    ann_sends(club, &approval).await;
}

#[tokio::test]
async fn a_frozen_seat_says_what_settles_it_and_offers_nothing_that_is_refused() {
    let club = recovering().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "This account is frozen")
        .shows(200, "completes the recovery under “Get back in”");
    eve_contests(&club).await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "This account is frozen")
        .shows(200, "The group votes to settle")
        .shows(200, "/propose/settle-recovery");
    assert_eq!(eve.html.matches("frozen").count(), 1);
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("seats/3")).await;
    assert!(!fay.html.contains("frozen"));
    for act in ["add-wallet", "pay-out", "leave"] {
        let link = format!("/do/{act}");
        assert!(!eve.html.contains(&link), "{act}");
        fay.shows(200, &link);
    }
    let fields = [("title", "It was a mistake"), ("settlement", "2-end")];
    (fay.open(&club.at("propose/settle-recovery")).await)
        .shows(200, "Move the account of Eve to a new passkey")
        .lacks("C851")
        .send("review", &fields)
        .await
        .shows(200, "Cancel the recovery, so that Eve keeps");
}

#[tokio::test]
async fn the_page_of_a_seat_shows_who_approved_which_wallet() {
    let club = Club::open().await;
    ann_approves(&club).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "A new passkey has been approved by Ann")
        .shows(200, "C851-RYGW-KQQD")
        .shows(200, "Manage your membership")
        .shows(200, "/do/add-wallet");
    assert!(!eve.html.contains("frozen"));
    let help = club.at("seats/2/restore");
    eve.lacks(&help);
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("seats/2"))
        .await
        .shows(200, &help)
        .lacks("C851")
        .lacks("Manage your membership");
}

#[tokio::test]
async fn a_member_sees_a_recovery_on_the_home_page_and_contests_it() {
    let club = recovering().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open("/")
        .await
        .shows(200, "Someone is recovering your account");
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "Contest the recovery");
    let form = club.at("do/contest-recovery");
    club.while_polling(eve.open(&form).await.send("review", &[]).await.sign())
        .await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "is contested");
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
    eve.shows(200, &format!("Pay: 987ustake to {ann}"));
    club.while_polling(eve.sign()).await;
    assert_eq!(club.actions_of(2).await, [super::spend(&ann, 987)]);
}

async fn inbox_has(club: &Club, name: &'static str, text: &str) -> bool {
    let mut browser = Browser::of(&club.relay, name).await;
    browser.open("/").await.shows(200, "").html.contains(text)
}

#[tokio::test]
async fn only_the_other_guardians_are_asked_for_their_approval() {
    let mut rules = charter(3);
    rules.roles.push(Role {
        name: GUARDIAN_ROLE.to_owned(),
        duties: String::new(),
        commitment: String::new(),
        term: None,
        places: 2,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    });
    let club = Club::with_charter(rules).await;
    let actions = [1, 3]
        .map(|seat| Action::Appoint {
            seat: SeatId(seat),
            role: Some(GUARDIAN_ROLE.to_owned()),
            apprentice: false,
        })
        .to_vec();
    let decision = club
        .world
        .propose("Ann", &club.group, "Guardians", actions)
        .await;
    club.settles().await;
    club.passes(decision).await;
    let asked = "A recovery needs your approval";
    assert!(!inbox_has(&club, "Fay", asked).await);
    ann_approves(&club).await;
    for (name, is_asked) in [("Fay", true), ("Bea", false), ("Eve", false)] {
        assert_eq!(inbox_has(&club, name, asked).await, is_asked, "{name}");
    }
    assert!(!inbox_has(&club, "Fay", &ethereum(NEW).address()[..10]).await);
}

#[tokio::test]
async fn without_guardians_the_other_members_of_a_small_group_are_asked() {
    let club = Club::open().await;
    ann_approves(&club).await;
    let asked = "A recovery needs your approval";
    for (name, is_asked) in [("Fay", true), ("Bea", true), ("Eve", false)] {
        assert_eq!(inbox_has(&club, name, asked).await, is_asked, "{name}");
    }
}

#[tokio::test]
async fn members_are_asked_to_settle_a_contest_until_a_settlement_is_proposed() {
    let club = recovering().await;
    let asked = "A contested recovery needs a decision";
    assert!(!inbox_has(&club, "Fay", asked).await);
    eve_contests(&club).await;
    assert!(inbox_has(&club, "Fay", asked).await);
    assert!(!inbox_has(&club, "Eve", asked).await);
    let actions = vec![Action::SettleRecovery {
        seat: SeatId(2),
        wallet: None,
    }];
    club.world
        .propose("Ann", &club.group, "End it", actions)
        .await;
    club.settles().await;
    assert!(!inbox_has(&club, "Fay", asked).await);
}

#[tokio::test]
async fn the_new_wallet_is_asked_to_complete_the_recovery_after_the_notice() {
    let club = recovering().await;
    let asked = "complete your recovery";
    assert!(!inbox_has(&club, NEW, asked).await);
    club.world.advance(8 * DAY).await;
    club.settles().await;
    assert!(inbox_has(&club, NEW, asked).await);
    assert!(!inbox_has(&club, "Fay", asked).await);
}

#[tokio::test]
async fn a_recovery_proposal_that_is_carried_out_says_that_the_wallet_still_waits() {
    let club = recovering().await;
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("proposals/2"))
        .await
        .shows(200, "· done<")
        .shows(200, "must complete the recovery after the waiting period");
}

#[tokio::test]
async fn the_warning_of_a_departure_formats_the_amount_and_says_whose_address_is_paid() {
    let club = Club::open().await;
    let (world, ann) = (&club.world, club.world.address("Ann"));
    let actions = vec![Action::RemoveSeat { seat: SeatId(1) }];
    world.propose("Ann", &club.group, "Goodbye", actions).await;
    ann_stakes(&club).await;
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("proposals/2"))
        .await
        .shows(200, &format!("owns €12.50, which will be paid to {ann}"))
        .shows(200, "belongs to the member who is leaving");
}

#[tokio::test]
async fn a_contest_stops_freezing_a_seat_when_the_last_voter_leaves() {
    let club = recovering().await;
    eve_contests(&club).await;
    let actions = [2, 3, 4].map(|seat| Action::ChangeSeat {
        seat: SeatId(seat),
        revision: 1,
        name: None,
        standing: Some(Standing::Contributor),
        holder: None,
        weight: None,
    });
    club.decides(actions.to_vec()).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("seats/2"))
        .await
        .shows(200, "This account is frozen");
    ann_sends(&club, &ExecuteMsg::Leave {}).await;
    eve.open(&club.at("seats/2")).await.shows(200, "/do/leave");
    assert!(!eve.html.contains("This account is frozen"));
}

#[tokio::test]
async fn the_roles_and_delegation_pages_hide_what_a_frozen_seat_cannot_do() {
    let club = Club::with_a_treasurer().await;
    let appoint = Action::Appoint {
        seat: SeatId(2),
        role: Some("treasurer".to_owned()),
        apprentice: false,
    };
    club.decides(vec![appoint]).await;
    let offers = [
        ("roles", "/do/spend-allowance"),
        ("roles", "/do/resign"),
        ("delegations", "/do/delegate"),
    ];
    let (mut eve, why) = (
        Browser::of(&club.relay, "Eve").await,
        "Your account is frozen",
    );
    for (page, link) in offers {
        eve.open(&club.at(page)).await.shows(200, link);
        assert!(!eve.html.contains(why), "{page}");
    }
    let recover = Action::RecoverSeat {
        seat: SeatId(2),
        wallet: new_wallet(),
    };
    club.decides(vec![recover]).await;
    for (page, link) in offers {
        eve.open(&club.at(page)).await.shows(200, why);
        assert!(!eve.html.contains(link), "{link}");
    }
}

#[tokio::test]
async fn the_treasury_page_hides_what_a_frozen_seat_cannot_do() {
    let club = Club::open().await;
    ann_stakes(&club).await;
    let mut ann = Browser::of(&club.relay, "Ann").await;
    let wallet = club.world.address("Ann");
    ann.open("/wallet")
        .await
        .send("wallet", &[("wallet", &wallet)])
        .await;
    let links = ["/do/pledge", "/do/take-stake"];
    for link in links {
        ann.open(&club.at("treasury")).await.shows(200, link);
    }
    let recover = Action::RecoverSeat {
        seat: SeatId(1),
        wallet: new_wallet(),
    };
    club.decides(vec![recover]).await;
    ann.open(&club.at("treasury"))
        .await
        .shows(200, "Your account is frozen")
        .shows(200, "/do/contribute");
    for link in links {
        assert!(!ann.html.contains(link), "{link}");
    }
}

#[tokio::test]
async fn the_new_holder_of_a_guardians_seat_is_asked_only_once_named_again() {
    let club = Club::open().await;
    let plan = RecoveryPlan {
        guardians: [2, 3, 4].map(SeatId).to_vec(),
        code: None,
    };
    let name_guardians = ExecuteMsg::SetRecoveryPlan { plan };
    ann_sends(&club, &name_guardians).await;
    let gil = Wallet::Ethereum(ethereum("Gil").address());
    let hand_over = Action::ChangeSeat {
        seat: SeatId(3),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(Holder::person(vec![gil])),
        weight: None,
    };
    // The founder has an account, and so can send the first approval.
    let seat = member("founder");
    club.decides(vec![hand_over, Action::AdmitSeat { seat }])
        .await;
    let approval = ExecuteMsg::ApproveRecovery {
        seat: SeatId(1),
        wallet: new_wallet(),
    };
    let (world, asked) = (&club.world, "A recovery needs your approval");
    for is_named in [false, true] {
        world.advance(8 * DAY).await;
        world.call("founder", &club.group, &approval).await.unwrap();
        // This plan names Gil, and applies only in the next round.
        ann_sends(&club, &name_guardians).await;
        assert!(inbox_has(&club, "Eve", asked).await);
        assert_eq!(inbox_has(&club, "Gil", asked).await, is_named);
    }
}

#[tokio::test]
async fn the_home_page_shows_a_proposal_to_remove_the_member() {
    let club = Club::open().await;
    let actions = vec![Action::RemoveSeat { seat: SeatId(2) }];
    club.world
        .propose("Ann", &club.group, "Tidy up", actions)
        .await;
    club.settles().await;
    let warning = "A proposal would remove you from the group";
    assert!(inbox_has(&club, "Eve", warning).await);
    assert!(!inbox_has(&club, "Fay", warning).await);
}

#[tokio::test]
async fn the_group_can_choose_either_disputed_passkey_and_sees_a_suspended_code() {
    let club = Club::open().await;
    let seat = SeatId(1);
    let plan = RecoveryPlan {
        guardians: vec![],
        code: Some(Wallet::Cosmos(club.world.address("founder"))),
    };
    ann_sends(&club, &ExecuteMsg::SetRecoveryPlan { plan }).await;
    club.skip(8).await;
    let code_names = async |wallet| {
        let message = ExecuteMsg::RecoverWithCode { seat, wallet };
        club.world
            .call("founder", &club.group, &message)
            .await
            .unwrap();
        club.settles().await;
    };
    code_names(new_wallet()).await;
    ann_sends(&club, &ExecuteMsg::ContestRecovery {}).await;
    code_names(Wallet::Ethereum(ethereum("another phone").address())).await;
    let mut fay = Browser::of(&club.relay, "Fay").await;
    fay.open(&club.at("propose/settle-recovery"))
        .await
        .shows(200, "the one first named by")
        .shows(200, "named later");
    club.decides(vec![Action::SettleRecovery { seat, wallet: None }])
        .await;
    fay.open(&club.at("seats/1"))
        .await
        .shows(200, "The recovery code can no longer start a recovery");
}
