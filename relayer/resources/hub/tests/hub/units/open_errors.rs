//! The errors after which the hub tries to open again.

use folkmoot_hub::{DatabaseError, OpenError};
use sqlx::migrate::MigrateError;

#[test]
fn a_connection_that_is_lost_during_a_migration_is_waited_for() {
    let failed = |error| {
        let error = sqlx::Error::Migrate(Box::new(error));
        OpenError::Database(DatabaseError::Sql(error))
    };
    let lost = sqlx::Error::Io(std::io::ErrorKind::ConnectionReset.into());
    assert!(failed(MigrateError::ExecuteMigration(lost, 2)).is_retry());
    assert!(!failed(MigrateError::VersionMissing(99)).is_retry());
}
