//! Records the keys that a member has added to her own seats.
//!
//! The chain only shows that keys share a seat, which a founder or a recovery can also bring about. These records show
//! that one key approved the other, so that they belong to one person.

use folkmoot_api::limits::OFFER_SECONDS;
use folkmoot_api::msg::SeatView;
use folkmoot_database::internal::from_row;
use folkmoot_journal::{Group, Model};

use crate::base::context::Context;
use crate::base::database::{Database, Flag};
use crate::base::error::Error;

/// One key's addition to one seat.
pub struct Addition {
    grp: String,
    seat: u64,
    pub wallet: String,
    pub approved_by: String,
    /// The block time at which the member chose the key, in Unix seconds.
    pub at: u64,
    /// False once it is finished or cancelled, so that a removed key doesn't look like one that is still to be added.
    is_open: bool,
    /// Whether the key was ever seen in the seat.
    was_added: bool,
}

from_row!(Addition { grp, seat as i64, wallet, approved_by, at as i64, is_open as Flag, was_added as Flag });

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// The member's present key must sign.
    ToApprove,
    /// The new key must sign.
    ToConfirm,
    Added,
    Frozen,
    Suspended,
    /// The new key already holds another seat in the group.
    OtherSeat,
}

impl Addition {
    /// Returns `None` if the seat has ended, or has passed to other keys.
    pub fn seat_in<'m>(&self, model: &'m Model) -> Option<(&'m Group, &'m SeatView)> {
        let group = model.group(&self.grp)?;
        let keys = [&self.approved_by, &self.wallet].into_iter();
        let mut seats = keys.filter_map(|key| group.state.seats.of(key));
        let seat = seats.find(|seat| u64::from(seat.seat.0) == self.seat)?;
        Some((group, seat))
    }

    /// Returns `None` if the addition has lapsed, was cancelled, or its key has been removed again.
    pub fn progress(&self, cx: Context<'_>) -> Option<Progress> {
        let (group, seat) = self.seat_in(cx.chain)?;
        let held = group.state.seats.of(&self.wallet);
        if held.is_some_and(|held| held.seat == seat.seat) {
            return Some(Progress::Added);
        }
        let is_offered = seat.offered.iter().any(|key| key.key() == self.wallet);
        if !self.is_open || (!is_offered && !self.is_recent(cx.now())) {
            return None;
        }
        Some(if held.is_some() {
            Progress::OtherSeat
        } else if cx.registers.restrictions.is_suspended(&self.grp) {
            Progress::Suspended
        } else if group.is_frozen(seat.seat, cx.now()) {
            Progress::Frozen
        } else if is_offered {
            Progress::ToConfirm
        } else {
            Progress::ToApprove
        })
    }

    pub const fn is_recent(&self, now: u64) -> bool {
        now < self.at + OFFER_SECONDS
    }
}

/// Records that the caller wants a key in her seat. It grants nothing until both keys have signed.
pub async fn begin(cx: Context<'_>, group: &Group, key: &str) -> Result<(), Error> {
    let wallet = cx.wallet()?;
    let seat = group.state.seats.of(wallet);
    let seat = seat.ok_or_else(|| Error::forbidden("not-a-member"))?;
    sqlx::query(
        "INSERT INTO added_devices (grp, seat, wallet, approved_by, at, is_open) VALUES ($1, $2, $3, $4, $5, 1) \
         ON CONFLICT (wallet, approved_by, grp) DO UPDATE SET seat = $2, at = $5, is_open = 1, was_added = 0",
    )
    .bind(group.address())
    .bind(i64::from(seat.seat.0))
    .bind(key)
    .bind(wallet)
    .bind(cx.now().cast_signed())
    .execute(cx.db.writer())
    .await?;
    Ok(())
}

/// Returns the additions of the caller's key, and those that it has approved, oldest first.
pub async fn of_caller(cx: Context<'_>) -> Result<Vec<Addition>, Error> {
    let additions = involving(cx.db, cx.wallet()?).await?;
    for addition in &additions {
        if addition.is_open && addition.progress(cx) == Some(Progress::Added) {
            close(cx, addition).await?;
        }
    }
    Ok(additions)
}

/// Gives up the unfinished additions between the caller and another key.
pub async fn cancel(cx: Context<'_>, other: &str) -> Result<(), Error> {
    for addition in involving(cx.db, cx.wallet()?).await? {
        if addition.wallet == other || addition.approved_by == other {
            close(cx, &addition).await?;
        }
    }
    Ok(())
}

async fn close(cx: Context<'_>, addition: &Addition) -> Result<(), Error> {
    let was_added = addition.was_added || addition.progress(cx) == Some(Progress::Added);
    sqlx::query("UPDATE added_devices SET is_open = 0, was_added = $4 WHERE wallet = $1 AND approved_by = $2 AND grp = $3")
        .bind(&addition.wallet)
        .bind(&addition.approved_by)
        .bind(&addition.grp).bind(i64::from(was_added))
        .execute(cx.db.writer())
        .await?;
    Ok(())
}

pub(crate) async fn involving(db: &Database, key: &str) -> Result<Vec<Addition>, Error> {
    let select = sqlx::query_as(
        "SELECT * FROM added_devices WHERE wallet = $1 OR approved_by = $1 ORDER BY at, grp",
    );
    Ok(select.bind(key).fetch_all(db.readers()).await?)
}

/// Returns the same person's other keys that hold her seat now. `key` itself may have been removed, and so may the
/// keys that connect them.
pub async fn paired_keys(db: &Database, group: &Group, key: &str) -> Result<Vec<String>, Error> {
    let mut own = involving(db, key).await?;
    own.retain(|addition| addition.grp == group.address());
    // Anybody can name a key for his own seat, so a seat counts only if the key is known to have held it.
    let held = group
        .state
        .seats
        .last_of(key)
        .map(|seat| u64::from(seat.seat.0));
    let Some(seat) = held.or_else(|| former_seat(&own, key)) else {
        return Ok(Vec::new());
    };
    let select = sqlx::query_as(
        "SELECT wallet, approved_by FROM added_devices WHERE grp = $1 AND seat = $2 ORDER BY at",
    );
    let select = select.bind(group.address()).bind(seat.cast_signed());
    let mut pairs: Vec<(String, String)> = select.fetch_all(db.readers()).await?;
    let mut keys = vec![key.to_owned()];
    while let Some(next) = pairs
        .iter()
        .position(|(new, old)| keys.contains(new) != keys.contains(old))
    {
        let (new, old) = pairs.remove(next);
        keys.push(if keys.contains(&new) { old } else { new });
    }
    keys.retain(|other| {
        let held = group.state.seats.of(other);
        other != key && held.is_some_and(|held| u64::from(held.seat.0) == seat)
    });
    Ok(keys)
}

fn former_seat(additions: &[Addition], key: &str) -> Option<u64> {
    let is_proven = |addition: &&Addition| addition.approved_by == key || addition.was_added;
    additions
        .iter()
        .rfind(is_proven)
        .map(|addition| addition.seat)
}
