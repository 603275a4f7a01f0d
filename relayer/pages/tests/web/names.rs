//! A member group's name may contain `@`, unless it is a complete email address.

use folkmoot_group::action::Action;
use folkmoot_rules::ProposalId;

use super::{Browser, Club, charter, member};

#[tokio::test]
pub(crate) async fn a_member_group_can_be_admitted_and_renamed_as_bikes_at_work() {
    let club = Club::with_charter(charter(7)).await;
    let cell = club
        .world
        .create_group("cell", charter(1), vec![member("Bob")])
        .await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let admission = [
        ("title", "Welcome"),
        ("name", "bikes@home"),
        ("group", cell.as_str()),
        ("lead-time", "2"),
        ("standing", "core"),
    ];
    eve.open(&club.at("propose/admit-group"))
        .await
        .send("review", &admission)
        .await;
    club.while_polling(eve.sign()).await;
    let actions = club.actions_of(2).await;
    assert!(matches!(&actions[..], [Action::AdmitSeat { seat }] if seat.name == "bikes@home"));
    club.passes(ProposalId(2)).await;

    let form = club.at("propose/change");
    let renaming = |seat, name| [("title", "Rename"), ("seat", seat), ("name", name)];
    for (seat, name) in [("3", "bikes@work"), ("5", "bikes@work.org")] {
        eve.open(&form)
            .await
            .send("review", &renaming(seat, name))
            .await
            .shows(422, "leave out the email address");
    }
    eve.open(&form)
        .await
        .send("review", &renaming("5", "bikes@work"))
        .await;
    club.while_polling(eve.sign()).await;
    let actions = club.actions_of(3).await;
    assert!(
        matches!(&actions[..], [Action::ChangeSeat { name: Some(name), .. }] if name == "bikes@work")
    );
}

#[tokio::test]
pub(crate) async fn only_its_own_form_gives_a_membership_away() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let wallet = harness::keys::key_of("Nia");
    let fields = [
        ("title", "New"),
        ("seat", "3"),
        ("name", "Nia"),
        ("wallet", wallet.as_str()),
    ];
    for (number, kind) in [(2, "change"), (3, "new-holder")] {
        eve.open(&club.at(&format!("propose/{kind}"))).await;
        assert_eq!(eve.html.contains("name=\"wallet\""), kind == "new-holder");
        eve.send("review", &fields).await;
        club.while_polling(eve.sign()).await;
        let actions = club.actions_of(number).await;
        let [Action::ChangeSeat { holder, .. }] = &actions[..] else {
            panic!("{actions:?}");
        };
        assert_eq!(holder.is_some(), kind == "new-holder");
    }
}
