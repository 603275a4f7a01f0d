//! Lists the files that a copy leaves out when it is too large for mail.

use std::collections::HashMap;

use folkmoot_journal::Model;
use sqlx::AssertSqlSafe;

use crate::base::backups::AttachedFile;
use crate::base::database::Database;
use crate::books::Payment;

/// A query for the files' IDs. Logos stay, because every page shows them.
pub const ATTACHED_FILES: &str = "SELECT file_index.id FROM file_index LEFT JOIN posts ON posts.id = post \
                                  WHERE thread IS NULL OR thread != 'logo'";

/// Returns the files, oldest first. `model` supplies the groups' names.
pub async fn attached_files(db: &Database, model: &Model) -> sqlx::Result<Vec<AttachedFile>> {
    let query = sqlx::query_as(AssertSqlSafe(format!(
        "SELECT file_index.grp, text, receipt, bytes FROM file_index LEFT JOIN posts ON posts.id = post \
         WHERE file_index.id IN ({ATTACHED_FILES}) AND (post IS NOT NULL OR receipt IS NOT NULL) ORDER BY file_index.id"
    )));
    let rows: Vec<(String, Option<String>, Option<String>, i64)> =
        query.fetch_all(db.readers()).await?;
    let receipts = receipt_names(db).await?;
    let files = rows.into_iter().map(|(address, name, receipt, bytes)| {
        let receipt_name = receipt.as_ref().and_then(|hash| receipts.get(hash));
        let group = model.group(&address);
        AttachedFile {
            group: group.map_or(address, |group| group.name().to_owned()),
            name: (name.or_else(|| receipt_name.cloned()).or(receipt)).unwrap_or_default(),
            bytes: bytes.cast_unsigned(),
        }
    });
    Ok(files.collect())
}

/// Returns the receipts' file names by hash.
async fn receipt_names(db: &Database) -> sqlx::Result<HashMap<String, String>> {
    let query = sqlx::query_scalar(
        r#"SELECT body FROM private_texts WHERE kind = 'record' AND body LIKE '%"receipt":[%'"#,
    );
    let records: Vec<String> = query.fetch_all(db.readers()).await?;
    let receipts = records.iter().filter_map(|json| {
        serde_json::from_slice::<Payment>(json.as_bytes())
            .ok()?
            .receipt
    });
    Ok(receipts.map(|(name, file)| (file.hex(), name)).collect())
}
