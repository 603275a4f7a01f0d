//! Founds an organisation with the wizard and its rules editor, and holds its votes.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};

use crate::rules_editor::{Answers, edit, press, propose_edits, save_bylaws};
use crate::{Browser, DAY, between};

/// In the order of their seats. Ann is the founder.
const PEOPLE: [&str; 6] = ["Ann", "Ben", "Cleo", "Dev", "Eli", "Fay"];

pub(crate) struct Organisation {
    pub(crate) site: Venture,
    pub(crate) group: String,
    pub(crate) members: Vec<Browser>,
}

impl Organisation {
    /// `offices` has each member's cells for "Office;Term ends". `forms` names each part of the rules, with its answers.
    pub(crate) async fn found(
        preset: &str,
        offices: &[&str],
        forms: &[(&str, Answers<'_>)],
    ) -> Self {
        let site = Box::pin(Venture::empty(vec![ANYBODY.to_owned()])).await;
        let mut list = "Name;Email;Office;Term ends".to_owned();
        for (name, office) in PEOPLE.iter().zip(offices) {
            list += &format!("\n{name};{}@example.org;{office}", name.to_lowercase());
        }
        let mut ann = site.signed_in("Ann").await;
        ann.open("/found/group").await;
        let next = ("button", "next");
        press(
            &mut ann,
            "new-group",
            &[
                ("name", "Commonwealth"),
                ("preset", preset),
                ("currency", "EUR"),
            ],
            next,
        )
        .await;
        press(
            &mut ann,
            "new-group",
            &[("own-name", "Ann"), ("members", &list)],
            next,
        )
        .await;
        press(&mut ann, "new-group", &[("members", &list)], next).await;
        press(&mut ann, "new-group", &[], ("edit-rules", "table")).await;
        for (part, answers) in forms {
            edit(&mut ann, part, answers).await;
        }
        press(&mut ann, "edit-rules", &[], ("button", "rules-done")).await;
        site.club
            .while_polling(press(&mut ann, "new-group", &[], ("button", "found")))
            .await;
        ann.shows(200, "has been created");
        let group = between(&ann.path, "/groups/", "/").to_owned();
        let mut members = Box::pin(
            site.club
                .invite(&mut ann, &group, &PEOPLE[1..offices.len()]),
        )
        .await;
        members.insert(0, ann);
        Box::pin(site.confirm_officers(&group, &mut members)).await;
        assert_eq!(site.view(&group).await.proposals, 0);
        Self {
            site,
            group,
            members,
        }
    }

    /// Has Ann, who must be the treasurer, enter €1,000.
    pub(super) async fn fund(&mut self) {
        self.site.fund(&self.group, &mut self.members).await;
    }

    /// Has Ann fill in a page's form for a proposal, and sign it.
    pub(super) async fn propose(&mut self, page: &str, fields: Answers<'_>) {
        let fields = [&[("title", "A matter")], fields].concat();
        let path = at(&self.group, page);
        self.site
            .act(&mut self.members[0], &path, "review", &fields)
            .await;
        self.site.wait(1).await;
    }

    pub(super) async fn propose_bylaws(&mut self, answers: Answers<'_>) {
        let member = self.members[0]
            .open(&at(&self.group, "propose/bylaws"))
            .await;
        save_bylaws(member, answers).await;
        propose_edits(&self.site.club, member).await;
        self.site.wait(1).await;
    }

    pub(super) async fn pay(&mut self, amount: &str) {
        self.propose(
            "payments/new?payee=supplier",
            &[("supplier", "Smith and Co"), ("amount", amount)],
        )
        .await;
    }

    pub(crate) async fn wait(&self, days: u64) {
        self.site.wait(days * DAY).await;
        self.site.wait(1).await;
    }

    /// Casts a ballot for each letter, by seat: `y`es, `n`o, `b`lock, or `-` for none.
    pub(super) async fn vote(&mut self, ballots: &str) {
        let path = self.site.newest(&self.group).await;
        for (member, letter) in self.members.iter_mut().zip(ballots.chars()) {
            let choice = match letter {
                'y' => "yes",
                'n' => "no",
                'b' => "block",
                _ => continue,
            };
            // A director approves the bill that she requests with the same signature.
            member.open(&path).await;
            if choice == "yes" && member.html.contains("You voted yes") {
                continue;
            }
            member.shows(200, "id=\"form-vote\"");
            let version = between(&member.html, "name=\"form\" value=\"vote", "\"");
            let form = format!("vote{version}");
            self.site
                .act(
                    member,
                    &path,
                    &form,
                    &[("choice", choice), ("reason", "My view")],
                )
                .await;
        }
    }

    /// Holds the vote on the newest proposal, and returns its status that many days later.
    pub(super) async fn result(&mut self, ballots: &str, days: u64) -> String {
        self.vote(ballots).await;
        self.wait(days).await;
        let path = self.site.newest(&self.group).await;
        let (_, proposal) = self.members[0].api_get(&format!("/api/v1{path}")).await;
        let status = &proposal["status"];
        let with_details = || status.as_object().unwrap().keys().next().unwrap().clone();
        status.as_str().map_or_else(with_details, str::to_owned)
    }

    pub(super) async fn has_rules(&mut self, texts: &[&str]) {
        self.members[1].open(&at(&self.group, "charter")).await;
        for text in texts {
            self.members[1].shows(200, text);
        }
    }
}
