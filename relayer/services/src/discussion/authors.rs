//! Names the partners' members who have written in a joint group.
//!
//! A name stays in the register of the author's own group, so erasing it there leaves no copy. Other members of that
//! group are never named.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::access::author_in;
use super::anchors;
use super::post::Author;
use crate::context::Context;
use crate::error::Error;
use crate::group_names::{founded_at, label};
use crate::membership::has_joined;

pub struct PartnerAuthor {
    /// As the member's group has it, so escape it before display.
    pub name: String,
    /// The label of the member's own group.
    pub group: String,
}

#[derive(Default)]
pub struct PartnerAuthors(BTreeMap<Author, PartnerAuthor>);

impl PartnerAuthors {
    pub async fn load(cx: Context<'_>, group: &Group) -> Result<Self, Error> {
        let mut authors = Self::default();
        if !group.state.seats.all().iter().any(has_joined) {
            return Ok(authors);
        }
        author_in(cx, group)?;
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
        let Some(home) = cx.chain.group(&author.home) else {
            return Ok(());
        };
        let is_same_holder = home
            .successions()
            .get(&author.seat)
            .is_none_or(|handover| handover.at <= at);
        let Some(seat) = home.state.seats.get(author.seat).filter(|_| is_same_holder) else {
            return Ok(());
        };
        let register = cx.registers.load(cx.db, home.address()).await?;
        let name = match register.name(&seat.name) {
            "" => say!(cx.words, "member-number", seat = author.seat.to_string()),
            name => name.to_owned(),
        };
        let group = label(cx.chain, cx.words, home);
        self.0.insert(author.clone(), PartnerAuthor { name, group });
        Ok(())
    }

    pub fn get(&self, author: &Author) -> Option<&PartnerAuthor> {
        self.0.get(author)
    }

    pub fn all(&self) -> impl Iterator<Item = (&Author, &PartnerAuthor)> {
        self.0.iter()
    }
}
