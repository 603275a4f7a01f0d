//! The tables of each database, apart from the records of its migrations.

use super::treatment::Covered::{No, Partly};
use super::treatment::{Class, EVERYWHERE, Treatment, only_in_backups};

const STAYS_ON_THIS_SITE: Treatment = Treatment {
    archive: No("it works only on this site"),
    ..EVERYWHERE
};

const NAMES_NOBODY: Treatment = only_in_backups("it says nothing about a person");

const OF_THE_GROUP: Treatment = Treatment {
    export: No("it has only the group's data, and member numbers"),
    erasure: No("it has only the group's data, and member numbers"),
    ..EVERYWHERE
};

const COPY_OF_THE_CHAIN: Treatment =
    only_in_backups("it has only what is public on the chain, where private texts are references");

pub const WEB_APP: &[Class<&str>] = &[
    (
        &["private_texts", "posts", "files", "file_index"],
        Treatment {
            erasure: Partly("it depends on the kind"),
            ..EVERYWHERE
        },
    ),
    (
        &["tokens"],
        Treatment {
            export: Partly("it depends on the kind"),
            erasure: Partly("it depends on the kind"),
            ..STAYS_ON_THIS_SITE
        },
    ),
    (&["invitees", "member_changes", "member_wishes"], EVERYWHERE),
    (
        &["member_change_mail"],
        Treatment {
            export: No("it is deleted as soon as it has been sent"),
            ..STAYS_ON_THIS_SITE
        },
    ),
    (
        &["file_usage"],
        Treatment {
            export: No("it has only the size of the group's files"),
            archive: Partly("the new site counts the files again, and its host sets the quota"),
            ..EVERYWHERE
        },
    ),
    (
        &["answers"],
        Treatment {
            archive: No("a poll moves with its totals, so that the file reveals no choice"),
            ..EVERYWHERE
        },
    ),
    (
        &["post_terms"],
        Treatment {
            export: No("it is the search index of the exported posts"),
            archive: No("a search rebuilds it"),
            backup: No("it is part of SQLite's file, and PostgreSQL has no such table"),
            ..EVERYWHERE
        },
    ),
    (
        &["bank_details"],
        Treatment {
            archive: No("the member who carries the file could read or change them"),
            ..EVERYWHERE
        },
    ),
    (
        &["api_tokens", "join_requests", "founder_links"],
        STAYS_ON_THIS_SITE,
    ),
    (
        &["subscriptions", "calendars", "mailed"],
        Treatment {
            erasure: Partly(
                "a row stays while it covers another group, or limits confirmation mails",
            ),
            ..STAYS_ON_THIS_SITE
        },
    ),
    (
        &["added_devices"],
        Treatment {
            export: No("it has only the member's keys, and which of them approved which"),
            ..STAYS_ON_THIS_SITE
        },
    ),
    (
        &["bank_statements"],
        Treatment {
            erasure: No("the group must keep its books, and later statements replace it"),
            archive: No("the treasurer imports the statement again"),
            ..EVERYWHERE
        },
    ),
    (
        &["endorsements"],
        Treatment {
            archive: Partly("members confirm payments and the bank account again"),
            ..OF_THE_GROUP
        },
    ),
    (
        &["registers"],
        Treatment {
            erasure: Partly("only its version changes, which empties caches"),
            ..OF_THE_GROUP
        },
    ),
    (
        &["invitation_lists"],
        Treatment {
            erasure: Partly("only a list's version changes, which empties caches"),
            archive: No("it says when an unsigned list expires on this site"),
            ..OF_THE_GROUP
        },
    ),
    (
        &["books_settings"],
        Treatment {
            export: Partly("a member gets their joining date, and the drafts of their account"),
            ..OF_THE_GROUP
        },
    ),
    (
        &["unreadable_rows"],
        only_in_backups("it has copies of settings and statements that can't be parsed"),
    ),
    (
        &["payments_made", "account_lines"],
        Treatment {
            erasure: Partly("an account loses its reasons, and keeps the amounts that are owed"),
            ..EVERYWHERE
        },
    ),
    (
        &["link_evidence"],
        only_in_backups("it has only groups' votes, with member numbers and keys but no names"),
    ),
    (
        &["unread_items"],
        only_in_backups("it has only other sites' items, which go when those sites erase them"),
    ),
    (
        &["sent_items", "received_items", "link_cursors"],
        only_in_backups(
            "it has hashes and summaries of groups, and other sites' texts and comments are in their usual tables",
        ),
    ),
    (
        &[
            "site_host",
            "offsite_copies",
            "suspended_groups",
            "revoked_founders",
            "moved_keys",
            "group_founders",
        ],
        only_in_backups("the host needs it to protect the site, and it names people only by key"),
    ),
    (
        &[
            "invitation_keys",
            "venture_plans",
            "venture_partners",
            "venture_pairings",
            "restores",
        ],
        NAMES_NOBODY,
    ),
];

pub const RELAYER: &[Class<&str>] = &[
    (&["group_seats", "link_signatures"], COPY_OF_THE_CHAIN),
    (
        &["ballots", "orders"],
        only_in_backups(
            "it has messages that were signed for the public chain, and deletes them by age",
        ),
    ),
    (&["webhook_events"], COPY_OF_THE_CHAIN),
    (
        &[
            "chain",
            "cursors",
            "groups",
            "duties",
            "skipped_duties",
            "payments",
            "spending",
            "links",
            "blocked_sites",
            "webhooks",
            "probe",
        ],
        NAMES_NOBODY,
    ),
];

pub const JOURNAL: &[Class<&str>] = &[
    (&["events", "read_models"], COPY_OF_THE_CHAIN),
    (&["cursor"], NAMES_NOBODY),
];

const NETWORKS_RECORD: &str =
    "offers, bookings and disputes are the signed record of several cooperatives";

pub const COMMONS: &[Class<&str>] = &[
    (
        &["member_keys", "identities", "members"],
        STAYS_ON_THIS_SITE,
    ),
    (
        &["log", "snapshots"],
        Treatment {
            export: Partly(
                "the profile and the member's bookings are exported, and the rest is the record of several cooperatives",
            ),
            erasure: Partly(
                "a profile is encrypted with the key that erasure destroys, and the rest stays",
            ),
            ..STAYS_ON_THIS_SITE
        },
    ),
    (
        &["economic_events", "shared_resources", "cooperatives"],
        only_in_backups(NETWORKS_RECORD),
    ),
    (&["proposals", "votes"], COPY_OF_THE_CHAIN),
    (
        &["sessions", "refusals"],
        only_in_backups("it names a member only by key or ID, and expires"),
    ),
    (&["bookmarks", "event_ids", "public_keys"], NAMES_NOBODY),
];

/// The embedded chain, which stays in SQLite.
pub const CHAIN: &[Class<&str>] = &[(
    &["meta", "state", "blocks", "txs", "contract_events"],
    only_in_backups(
        "the chain is public and permanent, and has references in place of private texts",
    ),
)];
