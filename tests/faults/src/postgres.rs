//! Databases on the PostgreSQL server that `scripts/commons-tests` starts.

use sqlx::{AssertSqlSafe, Connection, PgConnection};
use uuid::Uuid;

/// Creates an empty database and returns its URL. Returns `None` unless `TEST_POSTGRES` names a server.
///
/// # Panics
/// The server is unreachable, or the user may not create databases.
pub async fn new_postgres_database() -> Option<String> {
    create_database("template1").await
}

/// Copies a database that [`new_postgres_database`] made, and returns the copy's URL. Ends the original's connections.
///
/// # Panics
/// The server is unreachable, or `TEST_POSTGRES` isn't set.
pub async fn copy_postgres_database(original: &str) -> String {
    let (_, name) = original.rsplit_once('/').expect("a database's URL");
    let mut connection = PgConnection::connect(&server_url().expect("TEST_POSTGRES is set"))
        .await
        .expect("TEST_POSTGRES is reachable");
    sqlx::query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1 AND usename = current_user")
        .bind(name)
        .execute(&mut connection)
        .await
        .expect("the user may end its own connections");
    create_database(name).await.expect("TEST_POSTGRES is set")
}

fn server_url() -> Option<String> {
    std::env::var("TEST_POSTGRES").ok()
}

async fn create_database(template: &str) -> Option<String> {
    let url = server_url()?;
    let name = format!("test_{}", Uuid::new_v4().simple());
    let mut server = (PgConnection::connect(&url).await).expect("TEST_POSTGRES is reachable");
    let create = sqlx::query(AssertSqlSafe(format!(
        "CREATE DATABASE {name} TEMPLATE {template}"
    )));
    (create.execute(&mut server).await).expect("the user may create databases");
    let (server, _) = url.rsplit_once('/')?;
    Some(format!("{server}/{name}"))
}
