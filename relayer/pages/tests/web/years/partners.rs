//! Clubs join, refuse, leave and fall silent, and the rest close the venture.

use folkmoot_services::books::ObligationKind;
use folkmoot_services::groups::types::GroupMember;
use folkmoot_services::paging::Paged;
use harness::venture::BARBECUE;
use serde_json::json;

use super::History;
use super::bank::Purpose;
use super::clubs::{ClubName, Member, cents};

pub(super) async fn propose_plan(member: Member<'_>, group: &str, plan: &str) {
    let request = json!({ "representative": (group == member.home).then_some(1) });
    let proposal = member
        .post(group, &format!("ventures/{plan}/proposal"), request)
        .await;
    member.sign(&proposal["message"]).await;
}

impl History {
    /// Treasurers are late after a change of partners, but keep within the 30 days for its entries.
    async fn finish_period(&mut self) {
        self.check_same_debts().await;
        self.clubs.wait(self.dice.pick(&[0, 0, 25])).await;
        self.catch_up().await;
        self.note_direct_debts().await;
        Box::pin(self.record_late()).await;
    }

    /// A leaver that owes more than its part pays the others directly. That moves money from their parts to their own
    /// books, and doesn't change what they are worth.
    pub(super) async fn note_direct_debts(&mut self) {
        for club in ClubName::ALL {
            for obligation in self.clubs.treasurer(club).obligations().await {
                let purpose = Purpose::of(&obligation);
                if purpose.kind == ObligationKind::Refund
                    && !obligation.is_balance
                    && obligation.payer.address == self.clubs.treasurer(club).venture
                    && purpose.to == Some(club)
                    && !self.refunds.contains(&purpose)
                {
                    self.refunds.push(purpose);
                    if self.fair.partners().contains(&club) {
                        self.fair.pay_in(club, -purpose.approved);
                    }
                }
            }
        }
    }

    pub(super) async fn invite_rowers(&mut self) {
        Box::pin(self.overlook_something()).await;
        let share = self.amount(5_000, 30_000);
        println!("the Rowers are invited with {share}");
        let hana = self.clubs.treasurer(ClubName::Hikers);
        let ria = self.clubs.treasurer(ClubName::Rowers);
        let plan = hana
            .post(
                hana.venture,
                "partners",
                json!({ "name": "Rowers", "share": share.to_string() }),
            )
            .await;
        let id = plan["id"].as_str().unwrap();
        let (_, secret) = plan["links"][0]["link"]
            .as_str()
            .unwrap()
            .rsplit_once('/')
            .unwrap();
        ria.post(ria.home, "partner-links", json!({ "secret": secret }))
            .await;
        propose_plan(hana, hana.venture, id).await;
        self.clubs.decide().await;
        propose_plan(ria, ria.home, id).await;
        if self.dice.one_in(5) || share > cents(ria.books(ria.home).await.balance) {
            self.clubs.vote(ClubName::Rowers, "no").await;
            self.has_been_refused = true;
            return Box::pin(self.record_late()).await;
        }
        self.clubs.decide().await;
        self.fair.join(ClubName::Rowers, share);
        self.finish_period().await;
    }

    pub(super) async fn vote_to_leave(&self, club: ClubName) {
        println!("the {club:?} leave");
        let member = self.clubs.treasurer(club);
        let decision = json!({ "leave": { "venture": member.venture } });
        member
            .act(
                member.home,
                "books/decisions",
                json!({ "decision": decision }),
            )
            .await;
        self.clubs.decide().await;
    }

    /// The holder lets a leaver's entry lapse, and records the money only when she finds it on her statement.
    async fn leave_with_disputed_income(&mut self) {
        self.catch_up().await;
        let holder = self.holder().await;
        let leaver = self
            .fair
            .partners()
            .into_iter()
            .find(|club| *club != holder)
            .unwrap();
        let amount = self.amount(1_000, 30_000);
        self.overlook(amount).await;
        self.record_entry(self.clubs.treasurer(leaver), amount)
            .await;
        self.vote_to_leave(leaver).await;
        self.fair.leave(leaver);
        self.clubs.wait(31).await;
        Box::pin(self.record_late()).await;
        self.finish_period().await;
    }

    pub(super) async fn leave(&mut self) {
        if self.fair.partners().len() == 2 && self.has_mishap(4) {
            return Box::pin(self.leave_with_disputed_income()).await;
        }
        let is_nested = Box::pin(self.perhaps_nest()).await;
        if self.dice.one_in(2) {
            self.book_something().await;
        }
        let club = self.dice.pick(&self.fair.partners());
        Box::pin(self.perhaps_record_twice(club)).await;
        Box::pin(self.overlook_something()).await;
        self.vote_to_leave(club).await;
        self.fair.leave(club);
        self.finish_period().await;
        if is_nested {
            Box::pin(self.leave_league()).await;
        }
    }

    /// A club ignores joint votes, or its site goes offline. It comes back long after the others have removed it.
    pub(super) async fn fall_silent(&mut self) {
        self.catch_up().await;
        let club = self.dice.pick(&self.fair.partners());
        let is_offline = club == ClubName::Swimmers && self.dice.one_in(2);
        println!("the {club:?} fall silent (offline: {is_offline})");
        self.clubs.silent = Some(club);
        self.clubs.sites.country.set_connected(!is_offline).await;
        let holder = self.holder().await;
        if holder != club {
            let amount = self.amount(1_000, 90_000);
            self.change_joint_money(amount).await;
            self.record_entry(self.clubs.treasurer(holder), amount)
                .await;
        }
        if !is_offline {
            // Two others disagree, so that the vote needs the silent club.
            self.propose("statement", &BARBECUE).await;
            let mut partners = self.fair.partners();
            partners.retain(|partner| *partner != club);
            for (partner, choice) in partners.into_iter().zip(["yes", "no"]) {
                self.clubs.vote(partner, choice).await;
            }
        }
        // The clubs report their results between their own deadline and the joint one.
        self.clubs.wait(8).await;
        self.clubs.wait(90).await;
        let member = self.any_partner();
        let seats: Paged<GroupMember> = member.get(member.venture, "members").await;
        let seat = seats
            .items
            .iter()
            .find(|seat| ClubName::named(&seat.name) == club)
            .unwrap();
        self.propose(
            "remove",
            &[
                ("title", "Go on without them"),
                ("seat", &seat.seat.to_string()),
            ],
        )
        .await;
        self.clubs.decide().await;
        self.fair.leave(club);
        // The vote runs to its deadline, and the entry then waits for 30 days.
        self.clubs.wait(12).await;
        let partners = self.summary().await.partners;
        assert_eq!(
            partners.len(),
            self.fair.partners().len(),
            "the {club:?} keep their veto"
        );
        self.clubs.wait(31).await;
        self.let_some_work().await;
        self.clubs.silent = None;
        self.clubs.sites.country.set_connected(true).await;
        self.clubs.wait(1).await;
        self.finish_period().await;
    }

    async fn propose(&self, kind: &str, fields: &[(&str, &str)]) {
        let member = self.any_partner();
        let page = format!("/groups/{}/propose/{kind}", member.venture);
        Box::pin(
            member
                .site
                .act(&mut member.new_tab(), &page, "review", fields),
        )
        .await;
        self.clubs.sync().await;
    }

    async fn wrong_charges_of_sole_partner(&self) -> Vec<i64> {
        let [club] = self.fair.partners()[..] else {
            return Vec::new();
        };
        let treasurer = self.clubs.treasurer(club);
        let waiting = treasurer.books(treasurer.venture).await.to_confirm;
        let amounts = waiting.iter().map(|entry| cents(entry.money.amount));
        amounts
            .filter(|amount| self.wrong_entries.contains(amount))
            .collect()
    }

    /// A sole partner's vote to close also confirms its waiting charges. Its treasurer corrects a wrong one in the club's
    /// own books.
    async fn correct_after_closing(&mut self, overlooked: Vec<i64>) {
        for amount in overlooked {
            if self.wrong_charges_of_sole_partner().await.contains(&amount) {
                continue;
            }
            self.wrong_entries.retain(|wrong| *wrong != amount);
            let treasurer = self.clubs.treasurer(self.fair.partners()[0]);
            let entry = json!({ "amount": amount, "description": "Fee recorded by mistake" });
            treasurer.act(treasurer.home, "books/income", entry).await;
        }
    }

    /// Half of the ventures close with work outstanding. The others are first checked while they are running.
    pub(super) async fn end(&mut self) {
        if self.dice.one_in(2) {
            self.check_after_all_tasks("running").await;
        }
        Box::pin(self.overlook_something()).await;
        let holder = self.holder().await;
        println!("the venture closes");
        let overlooked = self.wrong_charges_of_sole_partner().await;
        let member = self.any_partner();
        member
            .act(
                member.venture,
                "books/decisions",
                json!({ "decision": { "close": {} } }),
            )
            .await;
        self.clubs.decide().await;
        self.correct_after_closing(overlooked).await;
        self.fair.close();
        Box::pin(self.record_after_closing(holder)).await;
        self.check_same_debts().await;
        self.check_after_all_tasks("closed").await;
    }
}
