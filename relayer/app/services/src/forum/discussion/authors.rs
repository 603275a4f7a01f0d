//! Names the partners' members who have written in a joint group.
//!
//! A name stays in the register of the author's own group, so erasing it there leaves no copy. Other members of that
//! group are never named.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::{Words, say};

use super::access::attendee;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::group_names::{founded_at, label};
use crate::base::member_names::member_name;
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::{Author, Post};

pub struct PartnerAuthor {
    /// As the member's group has it, so escape it before display.
    pub name: String,
    /// The label of the member's own group.
    pub group: String,
}

#[derive(Default)]
pub struct PartnerAuthors(BTreeMap<Author, PartnerAuthor>);

impl PartnerAuthors {
    /// Names the authors of posts that the caller has read.
    pub async fn of(cx: Context<'_>, posts: &[&Post]) -> Result<Self, Error> {
        let mut authors = Self::default();
        for post in posts.iter().filter(|post| !post.home.is_empty()) {
            authors.add(cx, &post.author(), post.at).await?;
        }
        Ok(authors)
    }

    /// Names everybody who has written in the group through a partner. Prefer [`Self::of`], which reads less.
    pub async fn load(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        let mut authors = Self::default();
        attendee(cx, group, Operation::ReadDiscussion)?;
        let rows = sqlx::query_as(
            "SELECT home, seat, seat_since, max(at) FROM posts WHERE grp = $1 AND home != '' AND joint_since = $2 \
             GROUP BY home, seat, seat_since",
        );
        let rows = rows
            .bind(group.address())
            .bind(founded_at(group).cast_signed());
        let rows: Vec<(String, i64, i64, i64)> = rows.fetch_all(cx.db.readers()).await?;
        for (home, seat, since, at) in rows {
            let seat = SeatId(seat.try_into().unwrap_or_default());
            if cx
                .chain
                .group(&home)
                .is_some_and(|home| anchors::is_same_seat(home, seat, since))
            {
                authors
                    .add(cx, &Author { home, seat }, at.cast_unsigned())
                    .await?;
            }
        }
        Ok(authors)
    }

    /// Adds somebody who took part at a Unix time, such as a meeting's chair. A later holder of the seat isn't named.
    pub async fn add(&mut self, cx: Context<'_>, author: &Author, at: u64) -> Result<(), Error> {
        if self.0.contains_key(author) {
            return Ok(());
        }
        let Some(home) = cx.chain.group(&author.home) else {
            return Ok(());
        };
        if home.remote().is_some() {
            return self.add_remote(cx, author, home).await;
        }
        let is_same_holder = home
            .successions()
            .get(&author.seat)
            .is_none_or(|handover| handover.at <= at);
        let Some(seat) = home.state.seats.get(author.seat).filter(|_| is_same_holder) else {
            return Ok(());
        };
        let register = cx.registers.load(cx.db, home.address()).await?;
        let name = match register.name_of(seat) {
            "" => say!(cx.words, "member-number", seat = author.seat.to_string()),
            name => name.to_owned(),
        };
        let group = label(cx.chain, cx.words, home);
        self.0.insert(author.clone(), PartnerAuthor { name, group });
        Ok(())
    }

    /// The name of a member of another site is in her posts, and goes with the last of them.
    async fn add_remote(
        &mut self,
        cx: Context<'_>,
        author: &Author,
        home: &Group,
    ) -> Result<(), Error> {
        let latest = sqlx::query_as(
            "SELECT * FROM posts WHERE home = $1 AND home != '' AND seat = $2 AND text != '' ORDER BY id DESC LIMIT 1",
        );
        let latest = latest.bind(&author.home).bind(i64::from(author.seat.0));
        let latest: Option<Post> = latest.fetch_optional(cx.db.readers()).await?;
        let name = latest.and_then(|post| post.remote_author());
        if let Some(name) = name.filter(|name| !name.is_empty()) {
            let group = label(cx.chain, cx.words, home);
            self.0.insert(author.clone(), PartnerAuthor { name, group });
        }
        Ok(())
    }

    pub fn get(&self, author: &Author) -> Option<&PartnerAuthor> {
        self.0.get(author)
    }

    /// Returns a name for display. A member of the group itself needn't have been added.
    pub fn short_name(&self, words: &Words, group: &Group, author: &Author) -> String {
        match self.get(author) {
            Some(member) => words.foreign(&member.name),
            None if author.is_direct() => member_name(words, group, author.seat),
            None => say!(words, "author-former"),
        }
    }

    /// Like [`Self::short_name`], with the group of a partner's member.
    pub fn full_name(&self, words: &Words, group: &Group, author: &Author) -> String {
        let name = self.short_name(words, group, author);
        match self.get(author) {
            Some(member) => say!(
                words,
                "author-of-group",
                name = name,
                group = member.group.as_str()
            ),
            None => name,
        }
    }

    /// Returns a name as it was written, and the label of the author's group if that is a partner.
    pub(crate) fn as_fields(
        &self,
        words: &Words,
        group: &Group,
        author: &Author,
    ) -> (String, Option<String>) {
        let seat = group.state.seats.get(author.seat);
        match (self.get(author), seat) {
            (Some(member), _) => (member.name.clone(), Some(member.group.clone())),
            (None, Some(seat)) if author.is_direct() => (seat.name.clone(), None),
            (None, _) => (say!(words, "author-former"), None),
        }
    }

    pub fn all(&self) -> impl Iterator<Item = (&Author, &PartnerAuthor)> {
        self.0.iter()
    }
}
