//! The everyday steps of a club's members.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ContentView, QueryMsg};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_services::subscriptions::mail::subscribe_invitee;

use super::{Club, email_of};
use crate::browser::{Browser, between};
use crate::keys::key_of;
use crate::site::Visit;
use crate::world::DAY;

impl Club {
    pub fn at(&self, page: &str) -> String {
        format!("/groups/{}/{page}", self.group)
    }

    /// Returns the browser of a member who has signed in.
    pub async fn member(&self, name: &'static str) -> Browser {
        let mut browser = Browser::of(&self.relay, name).await;
        browser.sign_in(&self.at("talk")).await;
        browser
    }

    pub async fn opens(&self, name: &'static str, page: &str) -> Browser {
        let mut browser = Browser::of(&self.relay, name).await;
        browser.open(&self.at(page)).await;
        browser
    }

    /// Sends a form, signs its order, and checks that the group accepted it.
    pub async fn signs(&self, name: &'static str, page: &str, form: &str, fields: &[(&str, &str)]) {
        let mut browser = self.opens(name, page).await;
        self.while_polling(browser.send(form, fields))
            .await
            .shows(200, "form-sign");
        let receipt = self.while_polling(browser.sign()).await.path.clone();
        browser
            .open(&receipt)
            .await
            .shows(200, "data-state=\"counted\"");
    }

    /// Like `signs`, for a member who is signed in.
    pub async fn has_signed(
        &self,
        member: &mut Browser,
        page: &str,
        form: &str,
        fields: &[(&str, &str)],
    ) {
        member.open(&self.at(page)).await;
        self.while_polling(member.send(form, fields))
            .await
            .shows(200, "form-sign");
        let receipt = self.while_polling(member.sign()).await.path.clone();
        member
            .open(&receipt)
            .await
            .shows(200, "data-state=\"counted\"");
    }

    /// Subscribes a member at their [usual address](email_of), as a mailed invitation does.
    pub async fn gets_mail(&self, name: &str) {
        let visit = Visit::of(self.relay.site().unwrap(), Some(&key_of(name))).await;
        let address = email_of(name);
        let subscribing = subscribe_invitee(visit.context(), &address, &self.group);
        subscribing.await.unwrap();
    }

    /// Returns the confirmation mail, which is empty if the address was confirmed already.
    pub async fn subscribe(&self, name: &'static str, address: &str) -> String {
        self.subscribe_to("each", name, address).await
    }

    pub async fn subscribe_to(&self, often: &str, name: &'static str, address: &str) -> String {
        let mut member = Browser::of(&self.relay, name).await;
        member.sign_in("/notifications").await;
        let fields = [("mail", address), ("often", often)];
        member.send("subscribe", &fields).await.shows(200, address);
        if member.html.contains("settings are saved") {
            return String::new();
        }
        let mail = self.mailbox.new_mail().remove(0);
        let token = between(&mail, "/mail/", ">");
        member.open(&format!("/mail/{token}/confirm")).await;
        member.send("confirm-mail", &[]).await;
        mail
    }

    pub async fn passes(&self, proposal: ProposalId) {
        let (world, relay, group) = (&self.world, &self.relay, &self.group);
        world.vote("Ann", group, proposal, Choice::Yes).await;
        for name in ["Eve", "Fay"] {
            world.cast(relay, name, group, proposal, Choice::Yes).await;
        }
        self.while_polling(world.until("it has passed", async || {
            world.proposal(group, proposal).await.tally.seats.present() == 3
        }))
        .await;
    }

    /// Proposes the actions, and passes them.
    pub async fn decides(&self, actions: Vec<Action>) {
        let proposed = self.world.propose("Ann", &self.group, "Change", actions);
        let proposal = proposed.await;
        self.settles().await;
        self.passes(proposal).await;
    }

    pub async fn actions_of(&self, proposal: u64) -> Vec<Action> {
        let query = QueryMsg::Content {
            proposal: ProposalId(proposal),
        };
        let content: ContentView = self.world.client.smart(&self.group, &query).await.unwrap();
        content.actions
    }

    pub async fn skip(&self, days: u64) {
        self.world.advance(days * DAY).await;
        self.settles().await;
    }

    pub async fn waits_until(&self, at: u64) {
        self.world.advance(at - self.world.now().await).await;
        self.settles().await;
    }
}
