//! The usual club, with dues, two members without an office, and listed members who have yet to sign in.

use harness::club::{NewClub, email_of, link_in, mail_invitations};
use harness::venture::{Venture, at};
use harness::wait::wait_for;

use super::super::{Browser, between};

/// Ria is treasurer and secretary, and Roy the chair. The first four have joined, in the order of their seats.
const PEOPLE: [&str; 6] = ["Ria", "Rob", "Roy", "Rue", "Sia", "Tom"];
const JOINED: usize = 4;

pub(crate) struct Rowers {
    pub(crate) group: String,
    /// All of them get mail.
    pub(crate) members: Vec<Browser>,
    /// The name and the link of each person who hasn't joined.
    invited: Vec<(&'static str, String)>,
}

impl Rowers {
    pub(crate) async fn found(site: &Venture) -> Self {
        let club = &site.club;
        let mut founder = site.signed_in(PEOPLE[0]).await;
        let answers = NewClub::new("Rowers", &PEOPLE);
        let group = club.create(&answers, &mut founder).await;
        club.while_polling(mail_invitations(&mut founder, &group, 1))
            .await;
        let mails = club.mails(PEOPLE.len() - 1).await;
        // A member is subscribed only if the site has recorded that the link was mailed.
        let batch = format!("/api/v1{}", at(&group, "invitations/1"));
        let is_recorded = async || founder.api_get(&batch).await.1["counts"]["sending"] == 0;
        wait_for("the mailing to end", is_recorded).await;
        let mut invited = Vec::new();
        for name in &PEOPLE[1..] {
            let is_hers = |mail: &&String| between(mail, "To: ", "\n").contains(&email_of(name));
            invited.push((*name, link_in(mails.iter().find(is_hers).unwrap())));
        }

        let mut rowers = Self {
            group,
            members: vec![founder],
            invited,
        };
        while rowers.members.len() < JOINED {
            assert!(rowers.admit_next(site).await);
        }
        site.confirm_officers(&rowers.group, &mut rowers.members)
            .await;
        let dues = [
            ("dues-amount", "10"),
            ("dues-every", "month"),
            ("dues-from", "2026-01-01"),
        ];
        let treasurer = rowers.members[0].open(&at(&rowers.group, "dues")).await;
        treasurer
            .send("set-dues", &dues)
            .await
            .shows(200, "are up to date");
        club.mail().await;
        club.subscribe(PEOPLE[0], &email_of(PEOPLE[0])).await;
        rowers
    }

    /// Has the next invited person join. Returns false if nobody is left.
    pub(crate) async fn admit_next(&mut self, site: &Venture) -> bool {
        if self.invited.is_empty() {
            return false;
        }
        let (name, link) = self.invited.remove(0);
        let mut member = Box::pin(site.club.try_to_join(&self.group, &link, name)).await;
        member.shows(200, "You have joined");
        // The address is told that its invitation was used.
        site.club.mails(1).await;
        self.members.push(member);
        true
    }
}
