//! The file that holds one group's off-chain data, and how it is read from and written to the database.

use std::collections::HashSet;

use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use serde::{Deserialize, Serialize};
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, AnyExecutor, FromRow};

use super::discussion::{ArchivedDiscussion, PostFilter};
use super::endorsements::EndorsementRow;
use super::staged::StagedFiles;
use crate::base::context::Context;
use crate::base::database::{Database, insert_rows};
use crate::base::error::Error;
use crate::base::file_store::{Owner, staging};
use crate::base::register::members::{ChangeRow, WishRow};
use crate::base::register::{Profile, TextKind};
use crate::base::secret::random_token;
use crate::books::bank_transfers::transfers::{self, Transfer};
use crate::books::{Payment, accounts, bank_account};
use crate::migrations;

pub(super) const FORMAT: &str = "folkmoot-group/1";

/// The receipts' bodies are empty, and are loaded one at a time.
const SELECT_TEXTS: &str = "SELECT hash, kind, salt, CASE WHEN kind = 'file' THEN '' ELSE body END AS body, seat, at \
    FROM private_texts WHERE grp = $1 AND hidden = 0";

/// An archive without the content of its files. The download writes `texts` and `discussion` itself, to add that content.
///
/// Members' own bank details are left out, so that the member who carries the file can't read or change them.
#[derive(Serialize, Deserialize)]
pub struct Archive {
    pub(super) format: String,
    pub(super) chain_id: String,
    pub(super) group: String,
    pub(super) privacy: String,
    pub(super) currency: String,
    purpose: String,
    #[serde(skip_serializing)]
    pub(super) texts: Vec<TextRow>,
    pub(super) invitees: Vec<InviteeRow>,
    /// The log of the list of members. A change that still waits must be asked for again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    member_changes: Vec<ChangeRow>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    member_wishes: Vec<WishRow>,
    /// The payments that are cancelled or fully paid. Only an archive of release 0.1.1 has nothing for them in `transfers`.
    payments_made: Vec<PaymentRow>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    transfers: Vec<Transfer>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    books_settings: Vec<SettingRow>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    endorsements: Vec<EndorsementRow>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    bank_account: Option<String>,
    #[serde(skip_serializing)]
    pub(super) discussion: ArchivedDiscussion,
}

#[derive(Serialize, Deserialize)]
pub(super) struct TextRow {
    pub(super) hash: String,
    pub(super) kind: String,
    pub(super) salt: String,
    pub(super) body: String,
    seat: i64,
    at: i64,
}

from_row!(TextRow {
    hash,
    kind,
    salt,
    body,
    seat,
    at
});

impl TextRow {
    pub(super) fn is_receipt(&self) -> bool {
        self.kind == TextKind::File.as_str()
    }

    /// Returns the ID in the file store, if the upload has taken this row's body.
    pub(super) fn staged_in(&self, files: &StagedFiles) -> Option<i64> {
        if !self.is_receipt() || !self.body.is_empty() {
            return None;
        }
        let key = (self.hash.clone(), self.salt.clone());
        files.receipts.get(&key).copied()
    }
}

#[derive(Serialize, Deserialize)]
pub(super) struct InviteeRow {
    pub(super) list: String,
    pub(super) place: u32,
    pub(super) name: String,
    standing: String,
    email: String,
    keep_until: i64,
}

from_row!(InviteeRow { list, place as i64, name, standing, email, keep_until });

#[derive(Serialize, Deserialize)]
struct PaymentRow {
    payment: String,
    reference: String,
    seat: i64,
    at: i64,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    cancelled: bool,
}

#[derive(Serialize, Deserialize)]
struct SettingRow {
    name: String,
    value: String,
}

from_row!(SettingRow { name, value });

/// Whether this site has a register or a discussion for the group. An empty register counts only beside erased posts,
/// which a second import would bring back.
pub(super) async fn has_data(db: impl AnyExecutor<'_>, group: &str) -> Result<bool, sqlx::Error> {
    let row = sqlx::query(
        "SELECT grp FROM registers WHERE grp = $1 \
         AND (privacy != 'public' OR currency != '' OR purpose != '' OR EXISTS (SELECT 1 FROM posts WHERE grp = $1)) \
         UNION ALL SELECT grp FROM private_texts WHERE grp = $1 \
         UNION ALL SELECT grp FROM posts WHERE grp = $1 AND text != '' LIMIT 1",
    );
    Ok(row.bind(group).fetch_optional(db).await?.is_some())
}

async fn rows<T>(db: &Database, group: &Group, select: &'static str) -> sqlx::Result<Vec<T>>
where
    T: for<'r> FromRow<'r, AnyRow> + Send + Unpin,
{
    let rows = sqlx::query_as(select).bind(group.address());
    rows.fetch_all(db.readers()).await
}

/// Removes the bank details that members have sent with their requests to a joint group.
fn without_members_details(mut texts: Vec<TextRow>) -> Vec<TextRow> {
    let details: HashSet<String> = texts
        .iter()
        .filter_map(|text| serde_json::from_slice::<Payment>(text.body.as_bytes()).ok())
        .filter_map(|payment| Some(payment.member_details?.hex()))
        .collect();
    texts.retain(|text| !details.contains(&text.hash));
    texts
}

impl Archive {
    pub(super) async fn read(
        cx: Context<'_>,
        group: &Group,
        chain_id: &str,
        includes: PostFilter,
    ) -> Result<Self, Error> {
        let profile = cx.profile(group);
        let mut transfers = transfers::concerning(cx.db, group.address()).await?;
        transfers.retain(|row| row.speaks_for(group.address()));
        transfers.extend(accounts::export_rows(cx.db, group.address()).await?);
        Ok(Self {
            format: FORMAT.to_owned(),
            chain_id: chain_id.to_owned(),
            group: group.address().to_owned(),
            privacy: profile.privacy.as_str().to_owned(),
            currency: profile.currency,
            purpose: profile.purpose,
            // Invitees are read before the texts, which then include the list of each.
            invitees: rows(cx.db, group, "SELECT * FROM invitees WHERE grp = $1 AND list NOT IN (SELECT hash FROM private_texts WHERE grp = $1 AND hidden = 1)").await?,
            texts: without_members_details(rows(cx.db, group, SELECT_TEXTS).await?),
            member_changes: rows(cx.db, group, "SELECT * FROM member_changes WHERE grp = $1 AND sequence > 0").await?,
            member_wishes: rows(cx.db, group, "SELECT * FROM member_wishes WHERE grp = $1").await?,
            payments_made: Vec::new(),
            transfers,
            books_settings: rows(cx.db, group, "SELECT * FROM books_settings WHERE grp = $1 AND name NOT IN ('account', 'link-key')").await?,
            bank_account: bank_account::export(cx, group).await?,
            endorsements: EndorsementRow::read(cx.db, group.address()).await?,
            discussion: ArchivedDiscussion::read(cx, group, includes).await?,
        })
    }

    /// Stores all of a verified archive, or nothing.
    pub(super) async fn store(
        &self,
        cx: Context<'_>,
        files: &StagedFiles,
        awaits_import: bool,
    ) -> Result<(), Error> {
        let mut transaction = cx.db.begin_write().await?;
        let db = transaction.connection();
        let profile = Profile {
            group: self.group.clone(),
            privacy: self.privacy.clone().into(),
            currency: self.currency.clone(),
            purpose: self.purpose.clone(),
            ..Profile::default()
        };
        // Nothing that a member does here before the import may keep a private group public.
        let restores_privacy = profile.privacy.hides_names() && awaits_import;
        let is_blocked = !restores_privacy && has_data(&mut *db, &self.group).await?;
        if is_blocked || !profile.import(db).await? {
            return Err(Error::conflict("group-has-data"));
        }
        self.store_texts(db, files).await?;
        self.store_register(db).await?;
        ChangeRow::insert_all(db, &self.group, &self.member_changes).await?;
        for row in &self.member_wishes {
            row.insert(db, &self.group).await?;
        }
        accounts::import_rows(db, &self.group, &self.transfers).await?;
        bank_account::import(db, &self.group, self.bank_account.clone(), cx.now()).await?;
        for row in &self.endorsements {
            row.store(db, &self.group).await?;
        }
        self.discussion.store(db, files).await?;
        migrations::convert_imported_rows(db, &self.group, cx.now()).await?;
        transaction.commit().await?;
        Ok(cx.registers.refresh(cx.db).await?)
    }

    async fn store_texts(&self, db: &mut AnyConnection, files: &StagedFiles) -> Result<(), Error> {
        for row in &self.texts {
            let columns = ["grp", "hash", "kind", "salt", "body", "seat", "at"];
            let inserted = sqlx::query(insert_rows("private_texts", &columns, 1))
                .bind(&self.group)
                .bind(&row.hash)
                .bind(&row.kind)
                .bind(&row.salt)
                .bind(&row.body)
                .bind(row.seat)
                .bind(row.at)
                .execute(&mut *db)
                .await?;
            if inserted.rows_affected() > 0
                && let Some(id) = row.staged_in(files)
            {
                staging::assign(db, id, Owner::Receipt(&row.hash)).await?;
            }
        }
        Ok(())
    }

    async fn store_register(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        for row in &self.invitees {
            let columns = [
                "grp",
                "list",
                "place",
                "token",
                "name",
                "standing",
                "email",
                "keep_until",
            ];
            sqlx::query(insert_rows("invitees", &columns, 1))
                .bind(&self.group)
                .bind(&row.list)
                .bind(i64::from(row.place))
                .bind(random_token())
                .bind(&row.name)
                .bind(&row.standing)
                .bind(&row.email)
                .bind(row.keep_until)
                .execute(&mut *db)
                .await?;
        }
        for row in &self.transfers {
            if row.speaks_for(&self.group) {
                row.insert(db).await?;
            }
        }
        for row in &self.payments_made {
            let mut mark = Transfer::mark(
                &self.group,
                &row.payment,
                row.cancelled,
                row.at.max(0).cast_unsigned(),
            );
            mark.reference.clone_from(&row.reference);
            mark.seat = row.seat;
            mark.insert_mark(db).await?;
        }
        for row in &self.books_settings {
            if row.name == bank_account::SETTING {
                continue;
            }
            sqlx::query(insert_rows("books_settings", &["grp", "name", "value"], 1))
                .bind(&self.group)
                .bind(&row.name)
                .bind(&row.value)
                .execute(&mut *db)
                .await?;
        }
        Ok(())
    }
}
