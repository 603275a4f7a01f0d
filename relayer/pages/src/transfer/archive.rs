//! The file that holds one group's off-chain data, and how it is read from and written to the database.

use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use serde::{Deserialize, Serialize};
use sqlx::any::AnyRow;
use sqlx::{AnyConnection, AnyExecutor, FromRow};

use crate::database::insert_rows;
use crate::discussion::ArchivedDiscussion;
use crate::discussion::files::MAX_ARCHIVE;
use crate::error::Refusal;
use crate::register::Profile;
use crate::request::RequestContext;
use crate::token::random_token;

pub(super) const FORMAT: &str = "folkmoot-group/1";

/// Members' own bank details are left out, so that the member who carries the file can't read or change them.
#[derive(Serialize, Deserialize)]
pub(super) struct Archive {
    pub(super) format: String,
    pub(super) chain_id: String,
    pub(super) group: String,
    pub(super) privacy: String,
    pub(super) currency: String,
    purpose: String,
    pub(super) texts: Vec<TextRow>,
    pub(super) invitees: Vec<InviteeRow>,
    payments_made: Vec<PaymentRow>,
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
}

from_row!(PaymentRow {
    payment,
    reference,
    seat,
    at
});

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

async fn rows<T>(
    req: &RequestContext,
    group: &Group,
    select: &'static str,
) -> Result<Vec<T>, sqlx::Error>
where
    T: for<'r> FromRow<'r, AnyRow> + Send + Unpin,
{
    let rows = sqlx::query_as(select).bind(group.address());
    rows.fetch_all(req.site.db.readers()).await
}

/// Returns a group's archive as JSON, unless it is too large for another host to import.
pub(super) async fn export(req: &RequestContext, group: &Group) -> Result<Vec<u8>, Refusal> {
    let check_size = |bytes: u64| match bytes <= MAX_ARCHIVE {
        true => Ok(()),
        false => Err(Refusal::conflict("archive-too-large").because(format!(
            "the archive has at least {bytes} bytes, and the limit is {MAX_ARCHIVE}"
        ))),
    };
    // Receipts alone can exceed the limit, so they are measured before they are loaded.
    let size = sqlx::query_scalar(
        "SELECT CAST(coalesce(sum(length(body)), 0) AS BIGINT) FROM private_texts WHERE grp = $1",
    );
    let size: i64 = size
        .bind(group.address())
        .fetch_one(req.site.db.readers())
        .await?;
    check_size(size.unsigned_abs())?;
    let file = serde_json::to_vec(&Archive::read(req, group).await?);
    let file = file.map_err(|error| Refusal::conflict("refused").because(error))?;
    check_size(file.len() as u64).map(|()| file)
}

impl Archive {
    async fn read(req: &RequestContext, group: &Group) -> Result<Self, Refusal> {
        let profile = req.profile(group);
        Ok(Self {
            format: FORMAT.to_owned(),
            chain_id: req.site.settings.chain_id.clone(),
            group: group.address().to_owned(),
            privacy: profile.privacy.as_str().to_owned(),
            currency: profile.currency,
            purpose: profile.purpose,
            // Invitees are read before the texts, which then include the list of each.
            invitees: rows(req, group, "SELECT * FROM invitees WHERE grp = $1").await?,
            texts: rows(req, group, "SELECT * FROM private_texts WHERE grp = $1").await?,
            payments_made: rows(req, group, "SELECT * FROM payments_made WHERE grp = $1").await?,
            discussion: ArchivedDiscussion::read(req, group).await?,
        })
    }

    /// Stores all of a verified archive, or nothing.
    pub(super) async fn store(&self, req: &RequestContext, group: &Group) -> Result<(), Refusal> {
        let site = &req.site;
        let mut transaction = site.db.begin_write().await?;
        let db = transaction.connection();
        let profile = Profile {
            group: self.group.clone(),
            privacy: self.privacy.clone().into(),
            currency: self.currency.clone(),
            purpose: self.purpose.clone(),
            ..Profile::default()
        };
        // Nothing that a member does here before the import may keep a private group public.
        let restores_privacy = profile.privacy.hides_names() && req.awaits_import(group);
        let is_blocked = !restores_privacy && has_data(&mut *db, &self.group).await?;
        if is_blocked || !profile.import(db).await? {
            return Err(Refusal::conflict("group-has-data"));
        }
        self.store_register(db).await?;
        self.discussion.store(db).await?;
        transaction.commit().await?;
        site.registers.refresh(&site.db).await?;
        site.logos.refresh(&site.db).await
    }

    async fn store_register(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        for row in &self.texts {
            let columns = ["grp", "hash", "kind", "salt", "body", "seat", "at"];
            sqlx::query(insert_rows("private_texts", &columns, 1))
                .bind(&self.group)
                .bind(&row.hash)
                .bind(&row.kind)
                .bind(&row.salt)
                .bind(&row.body)
                .bind(row.seat)
                .bind(row.at)
                .execute(&mut *db)
                .await?;
        }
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
        for row in &self.payments_made {
            let columns = ["grp", "payment", "reference", "seat", "at"];
            sqlx::query(insert_rows("payments_made", &columns, 1))
                .bind(&self.group)
                .bind(&row.payment)
                .bind(&row.reference)
                .bind(row.seat)
                .bind(row.at.max(0))
                .execute(&mut *db)
                .await?;
        }
        Ok(())
    }
}
