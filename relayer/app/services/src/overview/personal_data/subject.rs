//! The membership whose data is exported or erased.

use folkmoot_api::msg::SeatView;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::{Group, Succession};
use serde_json::json;

use crate::base::database::Database;
use crate::base::people::invitee::Invitee;
use crate::base::register::members::{Entry, MemberList};

/// One person's time in one seat.
#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    /// As the chain has it.
    pub(super) group: &'a Group,
    pub(super) seat: &'a SeatView,
    /// The decision or handover that gave this person the seat of somebody else.
    pub(super) succession: Option<Succession>,
}

impl<'a> Subject<'a> {
    /// Returns a key's memberships of a group, oldest first. Somebody who left and came back has several.
    pub(super) fn all_in(group: &'a Group, wallet: &str) -> Vec<Self> {
        let group = group.on_chain();
        let successions = group.changes_of_person();
        let own = group.state.seats.with_key(wallet).into_iter();
        let subject = |seat: &'a SeatView| Self {
            group,
            seat,
            succession: successions.get(&seat.seat).copied(),
        };
        own.map(subject).collect()
    }

    pub(super) fn address(self) -> &'a str {
        self.group.address()
    }

    pub(super) fn number(self) -> i64 {
        i64::from(self.seat.seat.0)
    }

    /// Returns the Unix time before which the seat's rows are a previous holder's, or 0.
    pub(super) fn since(self) -> i64 {
        self.succession
            .map_or(0, |succession| succession.at.cast_signed())
    }

    pub(super) fn keys(self) -> Vec<&'a str> {
        self.seat.holder.keys()
    }

    /// Returns the keys of the person who has `wallet`. In a seat that needs several signatures, the others are
    /// other people's.
    pub(super) fn own_keys(self, wallet: &str) -> Vec<&'a str> {
        let is_one_person = matches!(self.seat.holder, Holder::Keys { signatures: 1, .. });
        let mut keys = self.keys();
        keys.retain(|key| is_one_person || *key == wallet);
        keys
    }

    /// Returns the keys as a parameter for `Dialect::json_strings`.
    pub(super) fn keys_json(self) -> String {
        json!(self.keys()).to_string()
    }

    /// Returns the person's own entry. A successor has none, and neither has somebody who used another's invitation.
    pub(super) fn entry<'l>(self, list: &'l MemberList<'_>) -> Option<Entry<'l>> {
        list.get(self.seat.seat)
            .filter(|_| self.succession.is_none() && !list.is_wrong_person(self.seat.seat))
    }

    /// Returns the person's own invitation, or the founder's row.
    pub(super) async fn invitation(
        self,
        db: &Database,
        list: &MemberList<'_>,
    ) -> sqlx::Result<Option<Invitee>> {
        let row = Invitee::of_seat(db, self.group, self.seat.seat).await?;
        Ok(row.filter(|_| !list.is_wrong_person(self.seat.seat)))
    }
}
