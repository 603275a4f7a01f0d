//! The components that have a database, and their tables.

use folkmoot_database::Schema;

use crate::manifest::{COMMONS, JOURNAL, PAGES, RELAYER};

/// A part of the server whose data is in an SQLite file of its own, or in PostgreSQL.
pub(crate) struct Component {
    /// The file's name in a backup.
    pub file: &'static str,
    pub schema: fn() -> Schema,
    /// Each table comes after those that it refers to.
    pub tables: &'static [&'static str],
}

/// In the order of `Postgres::versions`.
pub(crate) const COMPONENTS: [Component; 4] = [
    Component {
        file: JOURNAL,
        schema: folkmoot_journal::schema,
        tables: &["events", "cursor", "read_models"],
    },
    Component {
        file: COMMONS,
        schema: folkmoot_hub::schema,
        tables: &[
            "log",
            "event_ids",
            "snapshots",
            "bookmarks",
            "member_keys",
            "identities",
            "sessions",
            "public_keys",
            "refusals",
            "cooperatives",
            "members",
            "economic_events",
            "proposals",
            "votes",
            "shared_resources",
        ],
    },
    Component {
        file: RELAYER,
        schema: folkmoot_store::schema,
        tables: &[
            "chain",
            "cursors",
            "groups",
            "group_seats",
            "duties",
            "skipped_duties",
            "ballots",
            "orders",
            "payments",
            "spending",
            "links",
            "link_signatures",
            "blocked_sites",
            "webhooks",
            "webhook_events",
            "probe",
        ],
    },
    Component {
        file: PAGES,
        schema: folkmoot_services::database::schema,
        tables: &[
            "posts",
            "files",
            "file_index",
            "file_usage",
            "answers",
            "subscriptions",
            "mailed",
            "calendars",
            "restores",
            "tokens",
            "registers",
            "private_texts",
            "api_tokens",
            "founder_links",
            "site_host",
            "offsite_copies",
            "suspended_groups",
            "revoked_founders",
            "moved_keys",
            "added_devices",
            "group_founders",
            "link_evidence",
            "invitees",
            "invitation_keys",
            "invitation_lists",
            "join_requests",
            "member_changes",
            "member_wishes",
            "member_change_mail",
            "venture_plans",
            "venture_partners",
            "venture_pairings",
            "sent_items",
            "received_items",
            "link_cursors",
            "unread_items",
            "bank_details",
            "payments_made",
            "account_lines",
            "unreadable_rows",
            "bank_statements",
            "books_settings",
            "endorsements",
        ],
    },
];

/// Returns the name, the schema and the copied tables of each database that can be in PostgreSQL.
pub fn databases() -> impl Iterator<Item = (&'static str, Schema, &'static [&'static str])> {
    let components = COMPONENTS.into_iter();
    components.map(|component| (component.file, (component.schema)(), component.tables))
}

impl Component {
    /// Returns the name of the table that lists the migrations applied to PostgreSQL.
    pub(crate) fn migrations_table(&self) -> String {
        (self.schema)().postgres.table_name.into_owned()
    }
}
