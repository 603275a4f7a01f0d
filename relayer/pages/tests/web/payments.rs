//! Several payees, budgets, and warnings before too much is spent.

use folkmoot_group::action::Action;
use folkmoot_group::charter::Stage;
use folkmoot_rules::{SeatId, Seconds};

use super::rules_editor::{review, save_part};
use super::{Browser, Club, charter, spend};

#[tokio::test]
async fn one_proposal_pays_several_payees_and_warns_of_their_sum() {
    let club = Club::open().await;
    let [ann, other] = ["Ann", "founder"].map(|name| club.world.address(name));
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let filled = |rows| [("title", "Wages"), ("denom", "ustake"), ("payments", rows)];
    let wrong = format!("{ann}\n{ann}x 1\n{ann} 0\n{ann} 1.505");
    eve.open(&club.at("propose/spend-several"))
        .await
        .send("review", &filled(&wrong))
        .await;
    for fault in [
        "a space, and an amount",
        "Check for typos",
        "greater than 0",
        "Row 4",
    ] {
        eve.shows(422, fault);
    }
    let rows = format!("{ann}\t60.50\r\n{other}; 40");
    eve.send("review", &filled(&rows))
        .await
        .shows(200, "has only €100 today, and this needs €100.50");
    club.while_polling(eve.sign()).await;
    assert_eq!(
        club.actions_of(2).await,
        [spend(&ann, 6_050), spend(&other, 4_000)]
    );
}

#[tokio::test]
async fn a_payment_warns_of_approved_but_unpaid_spending() {
    let mut slow = charter(3);
    for procedure in &mut slow.procedures {
        procedure.stages.push(Stage::Delay {
            duration: Seconds::days(1),
        });
    }
    let club = Club::with_charter(slow).await;
    let large = vec![spend(&club.world.address("Ann"), 9_000)];
    let large = club
        .world
        .propose("Ann", &club.group, "A boat", large)
        .await;
    club.settles().await;
    club.passes(large).await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("proposals/1"))
        .await
        .shows(200, "but €90 is approved and not yet paid");
    eve.open(&club.at("proposals/2"))
        .await
        .shows(200, "€10 would be left");
    eve.open(&format!("/groups/{}", club.group))
        .await
        .shows(200, "after €90 approved and not yet paid");
}

#[tokio::test]
pub(crate) async fn an_allowance_is_given_by_a_form_shows_what_is_left_and_is_not_overspent() {
    let club = Club::with_a_treasurer().await;
    let appoint = Action::Appoint {
        seat: SeatId(2),
        role: Some("treasurer".to_owned()),
        apprentice: false,
    };
    let appointing = club
        .world
        .propose("Ann", &club.group, "Eve", vec![appoint])
        .await;
    club.settles().await;
    club.passes(appointing).await;
    let (mut eve, ann) = (
        Browser::of(&club.relay, "Eve").await,
        club.world.address("Ann"),
    );
    let form = club.at("do/spend-allowance");
    let paid = [
        ("role", "treasurer"),
        ("to", &ann),
        ("amount", "12"),
        ("denom", "ustake"),
        ("reason", "Rent"),
    ];
    club.while_polling(eve.open(&form).await.send("review", &paid).await.sign())
        .await;
    eve.open(&club.at("treasury?table=budgets&format=csv"))
        .await
        .shows(200, "20.00,12.00,8.00");
    eve.open(&club.at("health?table=concentration&format=csv"))
        .await
        .shows(200, "Payments received in");
    eve.open(&form)
        .await
        .send("review", &paid)
        .await
        .shows(422, "€8 left, and this payment needs €12");

    let role = |days| {
        [
            ("rule-role-name", "cook"),
            ("places", "1"),
            ("filling", "decision"),
            ("term", "90"),
            ("allowance", "50"),
            ("denom", "ustake"),
            ("allowance-days", days),
        ]
    };
    save_part(eve.open(&club.at("propose/role")).await, &role("")).await;
    eve.shows(422, "This field is required");
    save_part(&mut eve, &role("7")).await;
    review(&mut eve).await;
    eve.shows(200, "can spend up to €50 every 7 days");
}
