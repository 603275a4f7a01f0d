//! Deletes lists that were never signed, people who were only invited, and old requests to join.

use std::collections::{BTreeSet, HashMap};

use folkmoot_api::action::Action;
use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::{SeatId, Seconds};
use sqlx::AnyConnection;

use crate::base::database::{Database, ROWS_PER_INSERT};
use crate::base::membership::with_partners_at;
use crate::base::people::invited;
use crate::base::people::invitee::{Invitee, raise_version};
use crate::base::register::members::{MemberList, Status};
use crate::base::register::{Reference, Registers, add_texts};
use crate::books::accounts;

/// How long to wait before looking again at a list whose group can't be read in full.
const RETRY: Seconds = Seconds::days(1);

pub async fn forget_unclaimed(
    db: &Database,
    registers: &Registers,
    model: &Model,
) -> Result<(), sqlx::Error> {
    forget_unsigned_lists(db, model).await?;
    forget_absent_people(db, registers, model).await?;
    let before = model.now.at.saturating_sub(BATCH_SECONDS);
    for delete in [
        "DELETE FROM join_requests WHERE at < $1",
        "DELETE FROM member_change_mail WHERE at < $1",
    ] {
        let delete = sqlx::query(delete).bind(before.cast_signed());
        delete.execute(db.writer()).await?;
    }
    Ok(())
}

/// Without the group's whole history, a member could be mistaken for somebody who never joined.
fn is_incomplete(model: &Model, address: &str) -> bool {
    let group = model.group(address);
    model.position == 0
        || model.unread.contains_key(address)
        || group.is_some_and(|group| group.history.missing_to.is_some())
}

fn invites(actions: &[Action], list: &str) -> bool {
    actions.iter().any(|action| match action {
        Action::Invite(spec) => spec.list.to_hex() == list,
        Action::ProposeUpstream { proposal, .. } => invites(&proposal.actions, list),
        _ => false,
    })
}

/// Whether any version of any of a group's proposals names a list.
fn has_proposed(group: &Group, list: &str) -> bool {
    group.proposals().any(|proposal| {
        let timeline = group.timeline(proposal.view.proposal);
        let mut versions = timeline
            .into_iter()
            .flat_map(|timeline| timeline.contents.values());
        invites(&proposal.content.actions, list)
            || versions.any(|content| invites(&content.actions, list))
    })
}

/// Whether a batch or a proposal refers to a list. Returns `None` if the model can't tell.
fn is_signed(model: &Model, address: &str, list: &str) -> Option<bool> {
    let group = model.group(address)?;
    let mut batches = group.batches().iter();
    if batches.any(|batch| batch.spec.list.to_hex() == list) {
        return Some(true);
    }
    let mut proposers = with_partners_at(model, group, model.now.at).into_iter();
    if proposers.any(|proposer| has_proposed(proposer, list)) {
        return Some(true);
    }
    (!is_incomplete(model, address) && group.state.unreadable.is_empty()).then_some(false)
}

/// Whether an order that names a list could still reach the chain. The register deletes the list's record once none can.
async fn may_still_arrive(db: &Database, group: &str, list: &str) -> Result<bool, sqlx::Error> {
    let record = sqlx::query("SELECT hash FROM private_texts WHERE grp = $1 AND hash = $2");
    let record = record.bind(group).bind(list);
    Ok(record.fetch_optional(db.readers()).await?.is_some())
}

async fn forget_unsigned_lists(db: &Database, model: &Model) -> Result<(), sqlx::Error> {
    let now = model.now.at;
    let due: Vec<(String, String, i64)> = sqlx::query_as(
        "SELECT grp, list, author FROM invitation_lists WHERE sign_by > 0 AND sign_by < $1 LIMIT 1000",
    )
    .bind(now.cast_signed())
    .fetch_all(db.readers())
    .await?;
    for (group, list, author) in due {
        // A list from an earlier release has no author. An order for it may still be valid, so it counts as signed, and
        // its people are forgotten like any who never join.
        let mut is_signed = match author {
            0 => Some(true),
            _ => is_signed(model, &group, &list),
        };
        if is_signed == Some(false) && may_still_arrive(db, &group, &list).await? {
            is_signed = None;
        }
        if is_signed == Some(false) {
            let invitees = Invitee::of_list(db, &group, &list).await?;
            let mut transaction = db.begin_write().await?;
            delete_list(transaction.connection(), &group, &list, &invitees, now).await?;
            transaction.commit().await?;
            continue;
        }
        let sign_by = is_signed.map_or(RETRY.after(now), |_| 0);
        sqlx::query("UPDATE invitation_lists SET sign_by = $1 WHERE grp = $2 AND list = $3")
            .bind(sign_by.cast_signed())
            .bind(&group)
            .bind(&list)
            .execute(db.writer())
            .await?;
    }
    Ok(())
}

async fn delete_list(
    db: &mut AnyConnection,
    group: &str,
    list: &str,
    invitees: &[Invitee],
    now: u64,
) -> Result<(), sqlx::Error> {
    for delete in [
        "DELETE FROM invitees WHERE grp = $1 AND list = $2",
        "DELETE FROM invitation_lists WHERE grp = $1 AND list = $2",
        "DELETE FROM private_texts WHERE grp = $1 AND hash = $2",
    ] {
        let delete = sqlx::query(delete).bind(group).bind(list);
        delete.execute(&mut *db).await?;
    }
    let names: Vec<_> = invitees
        .iter()
        .filter_map(|invitee| Reference::parse(&invitee.name))
        .collect();
    delete_names(db, group, &names, now).await
}

async fn delete_names(
    db: &mut AnyConnection,
    group: &str,
    names: &[Reference],
    now: u64,
) -> Result<(), sqlx::Error> {
    let hashes: Vec<_> = names
        .iter()
        .map(|name| format!("'{}'", name.hex()))
        .collect();
    for chunk in hashes.chunks(ROWS_PER_INSERT) {
        let hashes = chunk.join(", ");
        let delete = format!("DELETE FROM private_texts WHERE grp = $1 AND hash IN ({hashes})");
        sqlx::query(sqlx::AssertSqlSafe(delete))
            .bind(group)
            .execute(&mut *db)
            .await?;
    }
    add_texts(db, group, &[], now).await
}

/// Decides which of one group's rows are still needed.
struct Needs<'a> {
    group: &'a Group,
    list: MemberList<'a>,
    /// Without the name, nobody would know whose payment, share or debt such an account has.
    with_lines: BTreeSet<SeatId>,
}

impl<'a> Needs<'a> {
    async fn load(
        db: &Database,
        registers: &Registers,
        model: &Model,
        group: &'a Group,
    ) -> sqlx::Result<Self> {
        let list = MemberList::load(db, registers, model, group).await?;
        let register = registers.load(db, group.address()).await?;
        let numbers = accounts::invited_with_lines(db, group, &register).await?;
        let with_lines = numbers
            .into_iter()
            .map(|number| list.index.lasting(number))
            .collect();
        Ok(Self {
            group,
            list,
            with_lines,
        })
    }

    /// Returns the Unix time at which to look at a row again, 0 to keep it permanently, or `None` to delete it.
    fn keep_until(&self, invitee: &Invitee, now: u64) -> Option<u64> {
        let batch = invitee.batch(self.group)?;
        if self.group.claimed_by(batch.batch, invitee.place).is_some() {
            return Some(0);
        }
        if batch.until > now {
            return Some(batch.until);
        }
        let entry = self.list.at_place(batch.batch, invitee.place)?;
        let is_needed = !entry.periods.is_empty()
            || entry.status == Status::Unconfirmed
            || self.with_lines.contains(&entry.number);
        (is_needed && !entry.name.is_empty()).then_some(now + BATCH_SECONDS)
    }

    /// A public group's row has the name itself, so only the list knows its text in the register.
    fn name_of(&self, invitee: &Invitee) -> Option<Reference> {
        let number = invited::number(invitee.batch(self.group)?.batch, invitee.place)?;
        let mut places = self.list.get(number)?.places.iter();
        places.find(|place| place.number == number)?.name
    }
}

async fn forget_absent_people(
    db: &Database,
    registers: &Registers,
    model: &Model,
) -> Result<(), sqlx::Error> {
    let now = model.now.at;
    let due: Vec<Invitee> = sqlx::query_as(
        "SELECT * FROM invitees WHERE keep_until > 0 AND keep_until < $1 LIMIT 1000",
    )
    .bind(now.cast_signed())
    .fetch_all(db.readers())
    .await?;
    let mut by_group = HashMap::new();
    let addresses: BTreeSet<_> = due.iter().map(|invitee| invitee.group.clone()).collect();
    for address in addresses {
        if let Some(group) = model.group(&address) {
            by_group.insert(address, Needs::load(db, registers, model, group).await?);
        }
    }
    for invitee in due {
        let needs = by_group.get(&invitee.group);
        let needed_until = needs.and_then(|needs| needs.keep_until(&invitee, now));
        let ask_again = is_incomplete(model, &invitee.group).then_some(now + BATCH_SECONDS);
        let mut transaction = db.begin_write().await?;
        let connection = transaction.connection();
        if let Some(until) = needed_until.or(ask_again) {
            sqlx::query("UPDATE invitees SET keep_until = $1 WHERE token = $2")
                .bind(until.cast_signed())
                .bind(&invitee.token)
                .execute(connection)
                .await?;
        } else {
            sqlx::query("DELETE FROM invitees WHERE token = $1")
                .bind(&invitee.token)
                .execute(&mut *connection)
                .await?;
            raise_version(connection, &invitee.group, &invitee.list).await?;
            let name = Reference::parse(&invitee.name).or_else(|| needs?.name_of(&invitee));
            delete_names(connection, &invitee.group, name.as_slice(), now).await?;
        }
        transaction.commit().await?;
    }
    Ok(())
}
