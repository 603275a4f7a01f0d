//! Deletes the data that a group has received through a link.

use folkmoot_journal::Proxy;
use sqlx::AnyConnection;

use crate::links::addresses::local_address;

/// Each takes the proxy's address. The rows of texts and posts have no content, and stay so that an author can still
/// erase a post in a higher group. The cursor stays too, so that the partner doesn't send everything again.
const DELETIONS: &[&str] = &[
    "DELETE FROM received_items WHERE proxy = $1 \
     AND (item LIKE 'group/%' OR item LIKE 'proposal/%' OR item LIKE 'books/%' OR item LIKE 'parts/%' OR item LIKE 'answer/%')",
    "UPDATE link_cursors SET unfinished = '', version = version + 1 WHERE proxy = $1",
    "DELETE FROM unread_items WHERE proxy = $1",
    "DELETE FROM link_evidence WHERE proxy = $1",
];

/// Deletes a link's summaries and evidence. Returns the addresses of its copies, whose texts and posts the caller deletes.
pub(crate) async fn delete_link_data(
    db: &mut AnyConnection,
    proxy: &Proxy,
) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT item FROM received_items WHERE proxy = $1 AND item LIKE 'group/%'",
    );
    let keys: Vec<String> = query.bind(proxy.address()).fetch_all(&mut *db).await?;
    for statement in DELETIONS {
        let delete = sqlx::query(*statement).bind(proxy.address());
        delete.execute(&mut *db).await?;
    }
    let described = keys.iter().filter_map(|key| key.strip_prefix("group/"));
    let mut copies: Vec<_> = described.map(|there| local_address(proxy, there)).collect();
    copies.push(proxy.address().to_owned());
    Ok(copies)
}
