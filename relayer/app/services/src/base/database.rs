//! The web app's database, which holds all private data.

pub use folkmoot_database::Database;
use folkmoot_database::Schema;
use folkmoot_database::internal::migrations;
use sqlx::any::{AnyTypeInfo, AnyValueRef};
use sqlx::error::BoxDynError;
use sqlx::migrate::Migrator;
use sqlx::{Any, Decode, Type};

/// Returns the web app's tables and migrations.
pub fn schema() -> Schema {
    Schema {
        sqlite: migrations!(
            "migrations",
            [
                "0001_pages.sql",
                "0002_groups_asked_for.sql",
                "0003_files_and_polls.sql",
                "0004_mail_under_way.sql",
                "0005_restores.sql",
                "0006_anchors.sql",
                "0007_sessions.sql",
                "0008_tokens.sql",
                "0009_inbox_and_logos.sql",
                "0010_register_and_books.sql",
                "0011_comment_search.sql",
                "0012_founder_links.sql",
                "0013_venture_plans.sql",
                "0014_joint_discussion.sql",
                "0015_invitation_lists.sql",
                "0016_api_tokens.sql",
                "0017_unsigned_texts.sql",
                "0018_hosting.sql",
                "0019_venture_pairings.sql",
                "0020_link_evidence.sql",
                "0021_shared_items.sql",
                "0022_treasurer.sql",
                "0023_endorsements.sql",
                "0024_unread_items.sql",
                "0025_bank_transfers.sql",
                "0026_mail_details.sql",
                "0027_file_store.sql",
                "0028_moved_keys.sql",
                "0029_added_devices.sql",
                "0030_account_lines.sql",
                "0031_member_list.sql",
                "0032_partner_balances.sql",
                "0033_mail_rounds.sql",
                "0034_time_zones.sql",
                "0035_announced_details.sql",
                "0036_chosen_privacy.sql",
                "0037_offsite_copies.sql"
            ]
        ),
        postgres: postgres_migrations(),
        // With a write-ahead log, a backup blocks nobody. `FULL`, because the chain may refer to a text as soon as it is
        // stored. Deleted text is overwritten, but stays in the log until `Database::scrub`.
        pragmas: "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON",
        lock_table: "restores",
    }
    .with_migrations_table("pages_migrations")
}

fn postgres_migrations() -> Migrator {
    migrations!(
        "migrations/postgres",
        [
            "0001_pages.sql",
            "0002_inbox_and_logos.sql",
            "0003_register_and_books.sql",
            "0004_comment_search.sql",
            "0005_founder_links.sql",
            "0006_venture_plans.sql",
            "0007_joint_discussion.sql",
            "0008_invitation_lists.sql",
            "0009_api_tokens.sql",
            "0010_unsigned_texts.sql",
            "0011_hosting.sql",
            "0012_venture_pairings.sql",
            "0013_link_evidence.sql",
            "0014_shared_items.sql",
            "0015_treasurer.sql",
            "0016_endorsements.sql",
            "0017_unread_items.sql",
            "0018_bank_transfers.sql",
            "0019_mail_details.sql",
            "0020_file_store.sql",
            "0021_moved_keys.sql",
            "0022_added_devices.sql",
            "0023_account_lines.sql",
            "0024_member_list.sql",
            "0025_partner_balances.sql",
            "0026_mail_rounds.sql",
            "0027_time_zones.sql",
            "0028_announced_details.sql",
            "0029_chosen_privacy.sql",
            "0030_offsite_copies.sql"
        ]
    )
}

/// The most rows in one `INSERT`. Both databases limit the number of parameters.
pub const ROWS_PER_INSERT: usize = 200;

/// Returns a statement that inserts several rows, and skips those that exist.
pub fn insert_rows(
    table: &'static str,
    columns: &[&'static str],
    rows: usize,
) -> sqlx::AssertSqlSafe<String> {
    let row = |row: usize| {
        let parameters =
            (1..=columns.len()).map(|column| format!("${}", row * columns.len() + column));
        format!("({})", parameters.collect::<Vec<_>>().join(", "))
    };
    let (columns, values) = (
        columns.join(", "),
        (0..rows).map(row).collect::<Vec<_>>().join(", "),
    );
    sqlx::AssertSqlSafe(format!(
        "INSERT INTO {table} ({columns}) VALUES {values} ON CONFLICT DO NOTHING"
    ))
}

/// A boolean column. SQLite has no such type, so it is an integer in both databases.
pub struct Flag(i64);

impl Type<Any> for Flag {
    fn type_info() -> AnyTypeInfo {
        <i64 as Type<Any>>::type_info()
    }

    fn compatible(stored: &AnyTypeInfo) -> bool {
        <i64 as Type<Any>>::compatible(stored)
    }
}

impl<'r> Decode<'r, Any> for Flag {
    fn decode(value: AnyValueRef<'r>) -> Result<Self, BoxDynError> {
        <i64 as Decode<Any>>::decode(value).map(Self)
    }
}

impl From<Flag> for bool {
    fn from(Flag(number): Flag) -> Self {
        number != 0
    }
}
