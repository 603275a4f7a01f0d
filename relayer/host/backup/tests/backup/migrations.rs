//! Each crate lists its migrations by hand, so a file could be left out.

use std::path::Path;

use sqlx::migrate::Migrator;

#[tokio::test]
async fn every_migration_is_embedded_as_sqlx_would_read_it() {
    let summary = |migrator: &Migrator| {
        let all = migrator.iter();
        all.map(|one| (one.version, one.description.clone(), one.checksum.clone()))
            .collect::<Vec<_>>()
    };
    for (schema, name, sqlite_folder) in [
        (folkmoot_services::database::schema(), "app/services", ""),
        (folkmoot_store::schema(), "core/store", "sqlite"),
        (folkmoot_journal::schema(), "app/journal", "sqlite"),
        (folkmoot_hub::schema(), "resources/hub", "sqlite"),
    ] {
        let migrations = Path::new("../..").join(name).join("migrations");
        for (embedded, folder) in [
            (schema.sqlite, sqlite_folder),
            (schema.postgres, "postgres"),
        ] {
            let on_disk = Migrator::new(migrations.join(folder)).await.unwrap();
            assert_eq!(summary(&embedded), summary(&on_disk), "{name} {folder}");
        }
    }
}
