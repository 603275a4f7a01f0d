//! Names the authors of the posts and answers that a link shares.

use folkmoot_rules::SeatId;

use super::details::is_anonymous;
use super::items::SharedAuthor;
use super::scope::Scope;
use crate::base::database::Database;
use crate::base::posts::anchors;
use crate::base::posts::post::Post;
use crate::base::register::Registers;

/// The sources of members' names.
#[derive(Clone, Copy)]
pub(super) struct Authors<'a> {
    pub(super) db: &'a Database,
    pub(super) registers: &'a Registers,
    pub(super) scope: &'a Scope<'a>,
}

impl Authors<'_> {
    /// `first_id` is the ID of the author's first post in the group.
    pub(super) async fn of_post(self, post: &Post, first_id: i64) -> sqlx::Result<SharedAuthor> {
        let address = if post.home.is_empty() {
            &post.group
        } else {
            &post.home
        };
        if let Some(name) = post.remote_author() {
            return Ok(SharedAuthor {
                group: address.clone(),
                number: post.seat,
                name,
            });
        }
        let seat = SeatId(post.seat);
        let home = self.scope.chain.group(address);
        let has_seat = home.is_some_and(|home| anchors::is_same_seat(home, seat, post.seat_since));
        let name = if has_seat && !is_anonymous(post) {
            self.name(address, seat, post.at).await?
        } else {
            String::new()
        };
        Ok(SharedAuthor {
            group: address.clone(),
            number: u32::try_from(first_id).unwrap_or(u32::MAX),
            name,
        })
    }

    /// Returns the name of a seat's holder at a Unix time. It is empty if the seat has been handed over since.
    pub(super) async fn name(self, address: &str, seat: SeatId, at: u64) -> sqlx::Result<String> {
        let member = self.scope.chain.group(address).and_then(|home| {
            let handover = home.successions().get(&seat).map(|handover| handover.at);
            let is_same_person = handover.is_none_or(|handed_over_at| handed_over_at <= at);
            home.state.seats.get(seat).filter(|_| is_same_person)
        });
        let register = self.registers.load(self.db, address).await?;
        let name = member.map_or("", |member| register.name_of(member));
        Ok(name.to_owned())
    }
}
