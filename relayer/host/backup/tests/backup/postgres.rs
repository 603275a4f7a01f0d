//! All databases in PostgreSQL, as an owner who is not a superuser.

use std::fs;

use folkmoot_backup::{Reason, RestoreOptions};
use folkmoot_hub::Location;
use folkmoot_services::backups::Backups as _;
use folkmoot_services::backups::Contents;
use folkmoot_services::restore_code::RestoreCode;
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use super::offsite::{copy, service, with_code};
use super::site::{Site, has, names};

/// A row for every table, with values that a text format could mangle.
const ROWS: &str = r#"
    INSERT INTO events VALUES (1, 'key', E'tab\t, newline\n, backslash \\. and ü', '\x00ff');
    INSERT INTO cursor VALUES (1, '{}');
    INSERT INTO read_models VALUES ('group', 'about', 1, '');
    INSERT INTO log SELECT n, n, n, 1, 'type', 'private', repeat('x', 100), 'hash' FROM generate_series(1, 2000) n;
    INSERT INTO snapshots VALUES (1, 1, 'private', '{}', 'van', 1, 2, 'booking'), (2, 2, '*', '{}', NULL, NULL, NULL, 'labor');
    INSERT INTO event_ids VALUES ('1', 1), ('', 1);
    INSERT INTO chain VALUES (1, 'a-1');
    INSERT INTO cursors VALUES ('a-1', 9, NULL);
    INSERT INTO groups VALUES (7, 'group', '{}');
    INSERT INTO group_seats VALUES ('group', 0, '[]');
    INSERT INTO duties (unique_key, kind, group_address, state, not_before, created_at, updated_at) VALUES ('k', 'execute', 'g', 'done', 1, 1, 1);
    INSERT INTO skipped_duties VALUES ('k', 1);
    INSERT INTO ballots (receipt, group_address, proposal, wallet, payload, state, received_at, updated_at) VALUES ('r', 'g', 1, 'w', '{}', 'received', 1, 1);
    INSERT INTO orders (receipt, group_address, seat, wallet, payload, expires, state, received_at, updated_at) VALUES ('r', 'g', 1, 'w', '{}', 2, 'received', 1, 1);
    INSERT INTO payments VALUES ('hash', 0, 'g', 'execute', 'payer', '5', 1, 1);
    INSERT INTO spending VALUES ('g', 'execute', 1, '5');
    INSERT INTO links VALUES ('proxy', 'https://farm.example', 1, 0, 5, NULL, 2, '0.2.0', NULL);
    INSERT INTO link_signatures VALUES ('proxy', 1, '{}');
    INSERT INTO blocked_sites VALUES ('spam.example');
    INSERT INTO webhooks VALUES ('g', 1, NULL);
    INSERT INTO webhook_events VALUES ('msg_1', 'g', 1, '{}');
    INSERT INTO probe VALUES (1, '');
    INSERT INTO posts VALUES (4, 'g', 'topics', 1, 'w', 1, 'Van?', '{}', 'poll');
    INSERT INTO file_index VALUES (4, 'g', 4, NULL, 2, 'g/1', 1);
    INSERT INTO file_usage VALUES ('g', 2, 5000000);
    INSERT INTO files VALUES (4, '\x00ff');
    INSERT INTO answers VALUES (4, 1, 'w', 1, 0);
    INSERT INTO subscriptions VALUES ('token', 'w', 'a@example.org', 'en', 'UTC', 0, NULL);
    INSERT INTO mailed VALUES ('w', 'key', 1);
    INSERT INTO calendars VALUES ('token', 'w');
    INSERT INTO tokens VALUES ('hash', 'session', 'session', '{}', 1, 1, 1, 2);
    INSERT INTO api_tokens VALUES ('hash', 'w', 'g', '[]', 'Report', 0, 1, 1, 2);
    INSERT INTO registers (grp, privacy) VALUES ('g', 'members');
    INSERT INTO private_texts VALUES ('g', 'hash', 'name', 'salt', 'Zoë', 1, 1);
    INSERT INTO founder_links VALUES ('hash', 'Choir', 1, '', '');
    INSERT INTO site_host VALUES (1, 'w', '', 0);
    INSERT INTO suspended_groups VALUES ('g', 'g');
    INSERT INTO moved_keys VALUES ('w', 'https://a.example');
    INSERT INTO added_devices VALUES ('g', 1, 'new', 'w', 1, 0, 1);
    INSERT INTO offsite_copies (id, recipient, code_ending, code_saved_at) VALUES (1, 'age1pq1', 'CODE', 1);
    INSERT INTO revoked_founders VALUES ('w');
    INSERT INTO group_founders VALUES ('g', 'w');
    INSERT INTO link_evidence VALUES ('p', 'cursor', '', 0, '{}', 1);
    INSERT INTO invitees VALUES ('g', 'list', 0, 'token', 'Ann', 'core', 'a@example.org', '', '', 0);
    INSERT INTO member_changes VALUES ('g', 'request', 4000010000, '"end"', 1, 2, 1, 1);
    INSERT INTO member_wishes VALUES ('g', 4000010000, 'no-mail', 1);
    INSERT INTO member_change_mail VALUES ('id', 'g', 4000010000, 'Ann', 'a@example.org', 'end', 1);
    INSERT INTO invitation_keys VALUES ('g', 'root', 'list', '{}', 1);
    INSERT INTO invitation_lists VALUES ('g', 'list', 1, 0, 1);
    INSERT INTO join_requests VALUES ('g', 'id', 'Ben', 'b@example.org', 1);
    INSERT INTO venture_plans VALUES ('plan', '{}', 1);
    INSERT INTO venture_partners VALUES ('plan', 0, 'g', '');
    INSERT INTO venture_pairings VALUES ('link', 'g', 1, 1, '{}');
    INSERT INTO sent_items VALUES ('proxy', 'group/g', 'hash', 1);
    INSERT INTO received_items VALUES ('proxy', 'post/1', 0, '', 4, 300, 0, 'posts');
    INSERT INTO link_cursors VALUES ('proxy', '0:1:0:0', '', 1, '0.2.0');
    INSERT INTO unread_items VALUES ('proxy', 'news/1', 0, 'unreadable', 1, 2, '{}');
    INSERT INTO bank_details VALUES ('g', 1, 1, 'DE89', 'w', '{}');
    INSERT INTO payments_made VALUES ('g', 'payment', 'TX-1', 1, 1);
    INSERT INTO bank_statements VALUES ('g', '[]', '{}', 'AA==');
    INSERT INTO books_settings VALUES ('g', 'layouts', '[]');
    INSERT INTO account_lines (grp, id, number, revision, kind, accounts, amount) VALUES ('g', 1, 1, 1, 'charge', '1-40,42-42', -3000);
    INSERT INTO unreadable_rows VALUES ('g', 'account_lines/12', 'digest', '{"cut', 0);
    INSERT INTO endorsements VALUES ('g', 'account/1', 1, 0, 1, 0, '{}');
    INSERT INTO bookmarks VALUES ('checkpoints', '[]');
    INSERT INTO member_keys VALUES ('member', 'private', 'secret', NULL);
    INSERT INTO identities VALUES ('account', 'private', 'member', 'wallet');
    INSERT INTO sessions VALUES ('hash', 'wallet', '', 1, 2);
    INSERT INTO public_keys VALUES (1, 'key', 2);
    INSERT INTO refusals VALUES ('refusal', 1, 'private', '{}');
    INSERT INTO cooperatives VALUES (gen_random_uuid(), 'Farm', 'farm.example', NULL, '2026-02-03 04:05:06.7', '*');
    INSERT INTO members (id, member_id, home_cooperative_id, roles, readers) SELECT id, 'm', id, '["a"]', 'private' FROM cooperatives;
    INSERT INTO economic_events (id, event_type, aggregate_id, event_data, readers) SELECT id, 'type', id, '{}', 'private' FROM cooperatives;
    INSERT INTO proposals (id, title, readers) SELECT id, 'Van', 'private' FROM cooperatives;
    INSERT INTO votes (id, proposal_id, readers) SELECT id, id, 'private' FROM proposals;
    INSERT INTO shared_resources (id, name, owner_cooperative_id, readers) SELECT id, 'Van', id, 'private' FROM cooperatives;
"#;

struct Database {
    url: String,
    db: PgConnection,
}

impl Database {
    async fn new() -> Self {
        let url = std::env::var("TEST_POSTGRES").expect("run scripts/commons-tests");
        let mut server = Self::at(url).await;
        assert_eq!(
            server
                .text("SELECT (rolsuper OR rolbypassrls)::text FROM pg_roles WHERE rolname = user")
                .await,
            "false"
        );
        let name = format!("test_{}", rand::random::<u64>());
        server.run(&format!("CREATE DATABASE {name}")).await;
        Self::at(format!("{}/{name}", server.url.rsplit_once('/').unwrap().0)).await
    }

    async fn at(url: String) -> Self {
        let db = PgConnection::connect(&url).await.unwrap();
        let mut database = Self { url, db };
        database.run("SET folkmoot.scope = 'server'").await;
        database
    }

    async fn run(&mut self, sql: &str) {
        sqlx::raw_sql(AssertSqlSafe(sql))
            .execute(&mut self.db)
            .await
            .unwrap();
    }

    async fn text(&mut self, sql: &str) -> String {
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_one(&mut self.db)
            .await
            .unwrap()
    }

    async fn rows(&mut self, table: &str) -> String {
        self.text(&format!(
            "SELECT coalesce(string_agg(t::text, ' ' ORDER BY t::text), '') FROM {table} t"
        ))
        .await
    }
}

async fn site_on_postgres() -> (Site, Database) {
    let (site, mut old) = (Site::new().await, Database::new().await);
    let location = Location::Postgres(old.url.as_str().into());
    location.open().await.unwrap();
    folkmoot_hub::migrate(&location, None).await.unwrap();
    for schema in [
        folkmoot_store::schema(),
        folkmoot_services::database::schema(),
    ] {
        schema.migrate(&location.source(), None).await.unwrap();
    }
    old.run(ROWS).await;
    fs::write(
        site.at("home/relay.toml"),
        format!("postgres = {:?}", old.url),
    )
    .unwrap();
    (site, old)
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests runs it"]
async fn every_row_of_every_table_comes_back() {
    let (site, mut old) = site_on_postgres().await;
    let tables = "SELECT string_agg(tablename, ' ') FROM pg_tables WHERE schemaname = 'public' AND tablename NOT LIKE '%migrations' AND tablename <> 'restores'";
    let tables = old.text(tables).await;
    old.run("CREATE TABLE foreign_table (a INT)").await;
    let backup = site.backup("b").await.unwrap();
    let unknown = backup
        .left_out
        .iter()
        .filter(|one| one.reason == Reason::UnknownTable);
    assert_eq!(
        unknown.map(|one| &*one.name).collect::<Vec<_>>(),
        ["foreign_table"]
    );
    // The backup's own configuration names the database that is still in use.
    has(
        &site.refuses("b", "new", RestoreOptions::default()).await,
        "is not empty",
    );

    let mut new = Database::new().await;
    fs::write(site.at("new.toml"), format!("postgres = {:?}", new.url)).unwrap();
    let options = RestoreOptions {
        config: Some(site.at("new.toml")),
        ..RestoreOptions::default()
    };
    assert_eq!(
        site.restore("b", "new", options)
            .await
            .unwrap()
            .unlinked_accounts,
        1
    );
    for table in tables.split(' ') {
        let rows = old.rows(table).await;
        assert_ne!(rows, "", "{table} needs a row in this test");
        let is_revoked = [
            "api_tokens",
            "identities",
            "sessions",
            "public_keys",
            "calendars",
            "tokens",
        ]
        .contains(&table);
        let expected = match table {
            "site_host" => r#"(1,"","",0)"#,
            _ if is_revoked => "",
            _ => rows.as_str(),
        };
        assert_eq!(new.rows(table).await, expected, "{table}");
    }
    assert_eq!(new.text("SELECT count(*)::text FROM restores").await, "1");
    let next = "INSERT INTO groups (address, knowledge) VALUES ('new', '') RETURNING id::text";
    assert_eq!(new.text(next).await, "8", "sequences continue");
    new.run("SET ROLE folkmoot_feeds").await;
    assert_eq!(
        new.text("SELECT count(*)::text FROM log").await,
        "2000",
        "roles have their grants"
    );
    new.run("RESET ROLE; RESET folkmoot.scope").await;
    assert_eq!(new.rows("log").await, "", "row-level security is still on");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests runs it"]
async fn a_policy_that_could_hide_rows_fails_the_backup() {
    let (site, mut old) = site_on_postgres().await;
    for change in [
        "CREATE POLICY own ON log AS RESTRICTIVE USING (position < 5)",
        "DROP POLICY own ON log; DROP POLICY in_scope ON log",
    ] {
        old.run(change).await;
        has(
            &site.backup("b").await.unwrap_err().to_string(),
            "could hide rows of table log",
        );
        assert!(!site.at("b").exists());
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests runs it"]
async fn a_relayers_copy_follows_its_tables_and_the_restored_home_remembers_postgres() {
    let (site, mut old) = site_on_postgres().await;
    for name in names(&site.at("home")) {
        if name.contains(".sqlite") || name == "site.toml" {
            fs::remove_file(site.at("home").join(name)).unwrap();
        }
    }
    let service = service(&site);
    let before = service.fingerprint().await.unwrap();
    old.run("UPDATE subscriptions SET needs_check = 1 - needs_check; DELETE FROM tokens")
        .await;
    assert_eq!(service.fingerprint().await.unwrap(), before);
    old.run("UPDATE posts SET text = 'Bus?'").await;
    assert_ne!(service.fingerprint().await.unwrap(), before);

    let code = RestoreCode::generate();
    copy(&site, &code, Contents::WithoutFiles(Vec::new()), "copy.age").await;
    let mut new = Database::new().await;
    fs::write(site.at("new.toml"), format!("postgres = {:?}", new.url)).unwrap();
    let options = RestoreOptions {
        config: Some(site.at("new.toml")),
        ..with_code(&code)
    };
    site.restore("copy.age", "new", options).await.unwrap();
    assert_eq!(new.text("SELECT text FROM posts").await, "Bus?");
    assert_eq!(new.rows("files").await, "");
    assert_eq!(new.text("SELECT holder FROM offsite_copies").await, "");
    assert!(site.at("new/folkmoot.sqlite.in-postgres").exists());
}
