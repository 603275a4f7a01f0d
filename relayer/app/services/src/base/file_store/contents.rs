//! Writes and reads single files.

use sqlx::{AnyConnection, AnyExecutor};

#[derive(Clone, Copy)]
pub(crate) enum Owner<'a> {
    Post(i64),
    /// The hash of a row in the group's register.
    Receipt(&'a str),
    /// An archive that hasn't been accepted yet.
    Import,
}

impl<'a> Owner<'a> {
    /// Returns the columns `post` and `receipt`.
    pub(super) const fn columns(self) -> (Option<i64>, Option<&'a str>) {
        match self {
            Self::Post(id) => (Some(id), None),
            Self::Receipt(hash) => (None, Some(hash)),
            Self::Import => (None, None),
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct FileEntry<'a> {
    pub(crate) group: &'a str,
    pub(crate) owner: Owner<'a>,
    /// From [`uploader`], or an import's token. Empty for a file that no member uploaded to this site.
    pub(crate) uploader: &'a str,
    /// In Unix seconds.
    pub(crate) at: u64,
}

/// Identifies a member by their own group, which is a partner if the file is in a joint group.
pub(crate) fn uploader(home: &str, seat: u32) -> String {
    format!("{home}/{seat}")
}

impl FileEntry<'_> {
    /// Stores a file as part of a transaction, whatever the quota. Returns its ID, or `None` if its owner already has one.
    pub(crate) async fn insert(
        self,
        db: &mut AnyConnection,
        content: &[u8],
    ) -> sqlx::Result<Option<i64>> {
        let bytes = (content.len() as u64).cast_signed();
        let (post, receipt) = self.owner.columns();
        let ids: Vec<i64> = sqlx::query_scalar(
            "INSERT INTO file_index (grp, post, receipt, bytes, uploader, at) VALUES ($1, $2, $3, $4, $5, $6) \
             ON CONFLICT DO NOTHING RETURNING id",
        )
        .bind(self.group).bind(post).bind(receipt).bind(bytes).bind(self.uploader).bind(self.at.cast_signed())
        .fetch_all(&mut *db).await?;
        let Some(&id) = ids.first() else {
            return Ok(None);
        };
        let insert = sqlx::query("INSERT INTO files (file, content) VALUES ($1, $2)");
        insert.bind(id).bind(content).execute(&mut *db).await?;
        // A trigger would count each file again when a backup is loaded into PostgreSQL.
        let count = sqlx::query(
            "INSERT INTO file_usage (grp, bytes) VALUES ($1, $2) ON CONFLICT (grp) DO UPDATE SET bytes = file_usage.bytes + $2",
        );
        count.bind(self.group).bind(bytes).execute(db).await?;
        Ok(Some(id))
    }
}

pub(crate) async fn of_post(db: impl AnyExecutor<'_>, post: i64) -> sqlx::Result<Option<Vec<u8>>> {
    let query = sqlx::query_scalar(
        "SELECT content FROM file_index JOIN files ON file = id WHERE post = $1",
    );
    query.bind(post).fetch_optional(db).await
}
