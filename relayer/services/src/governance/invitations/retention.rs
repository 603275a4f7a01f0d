//! Deletes lists that were never signed, people who never joined, and old requests to join.

use std::collections::{BTreeSet, HashMap};

use folkmoot_api::action::Action;
use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::Seconds;
use sqlx::AnyConnection;

use crate::base::database::{Database, ROWS_PER_INSERT};
use crate::base::membership::with_partners_at;
use crate::base::people::invited;
use crate::base::people::invitee::{Invitee, raise_version};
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
    sqlx::query("DELETE FROM join_requests WHERE at < $1")
        .bind(before.cast_signed())
        .execute(db.writer())
        .await
        .map(drop)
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
    delete_names(db, group, invitees, now).await
}

/// Deletes the private names of some invitees from the register.
pub(super) async fn delete_names(
    db: &mut AnyConnection,
    group: &str,
    invitees: &[Invitee],
    now: u64,
) -> Result<(), sqlx::Error> {
    let references = (invitees.iter()).filter_map(|invitee| Reference::parse(&invitee.name));
    let hashes = Vec::from_iter(references.map(|reference| format!("'{}'", reference.hex())));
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

/// Spares the people on a founding list, who were members before the group came here, and those in the accounts.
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
    let mut claims = HashMap::new();
    let mut with_lines = HashMap::new();
    let addresses = BTreeSet::from_iter(due.iter().map(|invitee| invitee.group.clone()));
    for address in addresses {
        if let Some(group) = model.group(&address) {
            let register = registers.load_settled(db, model, &address).await?;
            let numbers = accounts::invited_with_lines(db, group, &register).await?;
            with_lines.insert(address, numbers);
        }
    }
    for invitee in due {
        let group = model.group(&invitee.group);
        let batch = group.and_then(|group| invitee.batch(group));
        let has_joined = group.zip(batch).is_some_and(|(group, batch)| {
            let claims = claims
                .entry((invitee.group.clone(), batch.batch))
                .or_insert_with(|| group.claims(batch.batch));
            claims.contains_key(&invitee.place)
        });
        let open_until = batch.map(|batch| batch.until).filter(|until| *until > now);
        let is_founder = batch.is_some_and(|batch| batch.wait_until.is_some());
        // Without the name, nobody would know whose payment, share or debt it is.
        let account = batch.and_then(|batch| invited::number(batch.batch, invitee.place));
        let has_line = account.is_some_and(|account| with_lines[&invitee.group].contains(&account));
        let is_kept = is_founder || has_line || is_incomplete(model, &invitee.group);
        let ask_again = is_kept.then_some(now + BATCH_SECONDS);
        let mut transaction = db.begin_write().await?;
        let connection = transaction.connection();
        if let Some(until) = has_joined.then_some(0).or(open_until).or(ask_again) {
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
            let deleted = std::slice::from_ref(&invitee);
            delete_names(connection, &invitee.group, deleted, now).await?;
        }
        transaction.commit().await?;
    }
    Ok(())
}
