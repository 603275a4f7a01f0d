//! Founds a complete group through the forms, and confirms its officers.

use folkmoot_input::members::{Member, MemberList};

use super::new_group::fields_of;
use super::venture::{Venture, at};
use super::{Browser, between};

/// Names a browser after an address: `ada@example.org` belongs to Ada.
fn browser_name(row: &Member) -> &'static str {
    let (initial, rest) = between(row.email.as_deref().unwrap(), "", "@").split_at(1);
    format!("{}{rest}", initial.to_uppercase()).leak()
}

fn rows(list: &str) -> Vec<Member> {
    MemberList::parse_with_details(list).take_invitees()
}

impl Venture {
    /// Creates a members-only association with books in dollars. `answers` add to the wizard's fields, or replace them.
    /// The list's first row is the founder, and every address must end in `@example.org`.
    pub(super) async fn create_complete(
        &self,
        answers: &[(&str, &str)],
        list: &str,
    ) -> (String, Browser) {
        let own = &rows(list)[0];
        let mut founder = self.signed_in(browser_name(own)).await;
        let mut fields = vec![
            ("stage", "money"),
            ("name", "Riverside"),
            ("preset", "association"),
            ("joint-rule", "ordinary"),
            ("currency", "USD"),
            ("privacy", "members"),
            ("own-name", own.name.as_str()),
            ("members", list),
            ("button", "found"),
        ];
        fields.retain(|(name, _)| answers.iter().all(|(changed, _)| changed != name));
        fields.extend(answers);
        founder.open("/found/group").await;
        self.club.while_polling(founder.send("plan", &fields)).await;
        founder.shows(200, "has been created");
        (between(&founder.path, "/groups/", "/").to_owned(), founder)
    }

    /// Like [`Self::create_complete`], and everybody joins. The browsers and the seats are in the list's order.
    pub(super) async fn gather_complete(
        &self,
        answers: &[(&str, &str)],
        list: &str,
    ) -> (String, Vec<Browser>) {
        let (group, mut founder) = Box::pin(self.create_complete(answers, list)).await;
        let invited = Vec::from_iter(rows(list)[1..].iter().map(browser_name));
        let mut members = Box::pin(self.club.invite(&mut founder, &group, &invited)).await;
        members.insert(0, founder);
        (group, members)
    }

    /// Like [`Self::gather_complete`], and the officers take office.
    pub(super) async fn found_complete(
        &self,
        answers: &[(&str, &str)],
        list: &str,
    ) -> (String, Vec<Browser>) {
        let (group, mut members) = Box::pin(self.gather_complete(answers, list)).await;
        Box::pin(self.confirm_officers(&group, &mut members)).await;
        (group, members)
    }

    /// Has each of these members confirm every officer who still needs it.
    pub(super) async fn confirm_officers(&self, group: &str, members: &mut [Browser]) {
        let page = at(group, "officers");
        for member in members {
            let html = member.open(&page).await.shows(200, "").html.clone();
            let boxes = html.split("type=\"checkbox\" name=\"").skip(1);
            let ticks = Vec::from_iter(boxes.map(|rest| (between(rest, "", "\""), "on")));
            if !ticks.is_empty() {
                self.act(member, &page, "confirm-officers", &ticks).await;
            }
        }
        self.wait(1).await;
    }

    /// Has the treasurer enter the founder's drafts, with `changes`. A second member has yet to confirm them.
    pub(super) async fn enter_drafts(
        &self,
        group: &str,
        treasurer: &mut Browser,
        changes: &[(&str, &str)],
    ) {
        treasurer.open(&at(group, "opening")).await.shows(200, "");
        let shown = fields_of(&treasurer.html, "enter-opening", changes);
        let fields = Vec::from_iter(
            shown
                .iter()
                .map(|(name, value)| (name.as_str(), value.as_str())),
        );
        treasurer
            .send("enter-opening", &fields)
            .await
            .shows(200, "");
        if treasurer.path.starts_with("/sign/") {
            self.club.while_polling(treasurer.sign()).await;
        }
    }
}
