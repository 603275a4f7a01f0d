//! Refuses a PostgreSQL pooler that doesn't give each client a session of its own.
//!
//! Roles, the scope of row-level security, prepared statements and the migrations' lock all belong to a session. A pooler in
//! transaction mode passes them to other clients, and rows then go missing without an error.

use std::time::Duration;

use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{Executor, Row};

use crate::encryption;

const TIMEOUT: Duration = Duration::from_secs(5);
/// The order in which two connections query their server process id. It exposes shared processes, whether the pooler
/// reuses the latest one or rotates through them.
const TURNS: [usize; 6] = [0, 1, 1, 0, 0, 1];

pub(crate) async fn check(server: PgConnectOptions) -> Result<(), sqlx::Error> {
    let options = PgPoolOptions::new().max_connections(2);
    let pool = options.acquire_timeout(TIMEOUT).connect_lazy_with(server);
    let first = pool.acquire().await.map_err(explain)?;
    let mut connections = [first, pool.acquire().await?];
    let (mut processes, mut is_shared) = ([None; 2], false);
    for turn in TURNS {
        // Not a prepared statement, which such a pooler would break.
        let query = sqlx::raw_sql("SELECT pg_backend_pid()");
        let process: i32 = (&mut *connections[turn])
            .fetch_one(query)
            .await?
            .try_get(0)?;
        is_shared |= *processes[turn].get_or_insert(process) != process;
    }
    drop(connections);
    pool.close().await;
    if is_shared || processes[0] == processes[1] {
        return Err(sqlx::Error::Configuration(
            "`postgres` names a pooler that shares sessions between clients; use the database's direct address, \
             or set pool_mode = session in PgBouncer"
                .into(),
        ));
    }
    Ok(())
}

fn explain(error: sqlx::Error) -> sqlx::Error {
    match error.as_database_error().map(|error| error.message()) {
        Some(message) if message.starts_with("unsupported startup parameter") => {
            let remedy = "use the database's direct address, or add the parameter to ignore_startup_parameters in PgBouncer";
            sqlx::Error::Configuration(format!("{message}; {remedy}").into())
        }
        _ => encryption::explain(error),
    }
}
