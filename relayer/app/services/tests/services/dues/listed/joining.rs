//! Joining two accounts of one person. Nora is a member, and a later list has invited her again as Eleanora.

use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use folkmoot_services::founding::Person;
use folkmoot_services::invitations::propose_list;
use folkmoot_services::register::members::{MemberList, set_mail_stopped};
use folkmoot_services::subscriptions::listed::set_switched_to_letters;
use serde_json::json;

use super::DuesBook;

impl DuesBook {
    /// Returns Eleanora's number.
    async fn invite_eleanora(&self) -> SeatId {
        let person = Person {
            name: "Eleanora".to_owned(),
            email: "eleanora@example.net".to_owned(),
            standing: Standing::Core,
        };
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let list = propose_list(cx, group, vec![person]).await.unwrap();
        self.decide(json!({ "invite": list.spec })).await;
        self.read(|list| list.candidates().next().unwrap().number)
            .await
    }

    /// Invites Nora again, and joins her two accounts. Returns the number of the one that remains.
    async fn join_to_eleanora(&self, nora: SeatId, keeps_own_account: bool) -> SeatId {
        let invited = self.invite_eleanora().await;
        self.change(nora, json!({ "edit": { "name": "Eleanora" } }))
            .await;
        let (joined, kept) = if keeps_own_account {
            (invited, nora)
        } else {
            (nora, invited)
        };
        self.change(joined, json!({ "join": { "account": kept } }))
            .await;
        kept
    }
}

#[tokio::test]
async fn a_member_keeps_her_membership_address_and_wish_whichever_account_remains() {
    for keeps_own_account in [true, false] {
        let (club, nora) = DuesBook::with_absent_members().await;
        let visit = club.site.visit("Hana").await;
        let cx = visit.context();
        set_mail_stopped(cx.db, &club.address, nora, true, cx.now())
            .await
            .unwrap();
        let kept = club.join_to_eleanora(nora, keeps_own_account).await;

        assert_eq!(club.names().await, "Hana, Hugo, Hedy, Eleanora, Walt");
        club.read(|list| {
            let entry = list.get(nora).unwrap();
            assert_eq!((entry.number, entry.email), (kept, "nora@example.org"));
            assert!(entry.needs_letter());
            assert!(!entry.is_switched_to_letters());
        })
        .await;
        club.wait_until("2026-03-10").await;
        assert_eq!(club.debt(kept).await, 10_000);
        club.change(kept, json!("end")).await;
        assert_eq!(club.names().await, "Hana, Hugo, Hedy, Walt");
    }
}

#[tokio::test]
async fn a_switch_to_letters_stays_the_secretarys_whichever_account_remains() {
    for keeps_own_account in [true, false] {
        let (club, nora) = DuesBook::with_absent_members().await;
        let visit = club.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&club.address);
        let list = MemberList::of(cx, group);
        set_switched_to_letters(cx, group, &list.get(nora).unwrap(), true)
            .await
            .unwrap();
        let kept = club.join_to_eleanora(nora, keeps_own_account).await;

        club.read(|list| assert!(list.get(kept).unwrap().is_switched_to_letters()))
            .await;
    }
}

#[tokio::test]
async fn a_member_is_not_joined_to_the_account_of_an_ended_seat() {
    let (club, nora) = DuesBook::with_absent_members().await;
    club.change(nora, json!({ "edit": { "name": "Hugo" } }))
        .await;
    club.change(SeatId(2), json!("end")).await;
    let join = json!({ "join": { "account": 2 } });
    let refusal = club.ask("Hana", nora, join).await.unwrap_err();
    assert!(refusal.detail.contains("has ended"), "{refusal:?}");
}
