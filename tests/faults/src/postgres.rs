//! Databases on the PostgreSQL server that `scripts/commons-tests` starts.

use sqlx::{AssertSqlSafe, Connection, PgConnection};
use uuid::Uuid;

/// Creates an empty database and returns its URL. Returns `None` unless `TEST_POSTGRES` names a server.
///
/// # Panics
/// The server is unreachable, or the user may not create databases.
pub async fn new_postgres_database() -> Option<String> {
    let url = std::env::var("TEST_POSTGRES").ok()?;
    let name = format!("test_{}", Uuid::new_v4().simple());
    let mut server = (PgConnection::connect(&url).await).expect("TEST_POSTGRES is reachable");
    let create = sqlx::query(AssertSqlSafe(format!("CREATE DATABASE {name}")));
    (create.execute(&mut server).await).expect("the user may create databases");
    let (server, _) = url.rsplit_once('/')?;
    Some(format!("{server}/{name}"))
}
