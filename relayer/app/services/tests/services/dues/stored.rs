//! The table of the accounts' lines, and stored values that can't be parsed.

use folkmoot_database::Source;
use folkmoot_services::books::{bank_account, unreadable};
use folkmoot_services::database::{Database, schema};
use folkmoot_services::health::Level;
use folkmoot_services::migrations::convert_database;
use serde_json::json;

use super::{DuesBook, rate};

async fn texts(db: &Database, query: &'static str) -> Vec<String> {
    sqlx::query_scalar(query)
        .fetch_all(db.writer())
        .await
        .unwrap()
}

#[tokio::test]
async fn the_upgrade_gives_lines_their_columns_and_keeps_a_malformed_one() {
    let folder = tempfile::tempdir().unwrap();
    let source = Source::File(folder.path().join("pages.db"));
    schema().migrate(&source, Some(28)).await.unwrap();
    let released = r#"INSERT INTO payments_made (grp, payment, reference, seat, at, number, kind, amount, source) VALUES
        ('g/members', '["dues",[[1,2]]]', '', 0, 1, 0, 'charged', 3000,
         '{"charge":{"period":{"first":"2026-01-01","end":"2027-01-01"},"is_own":false}}'),
        ('g/members', '["dues",[[3,3]]]', '', 0, 1, 0, 'void', 0, ''),
        ('g/members', '["dues",[[1,1]]]', '', 0, 1, 1, 'charged', 500, '{"char'),
        ('g', 'payment', 'TX-1', 1, 1, 0, 'moved', 700, 'g')"#;
    drop(source.connect(released).await.unwrap());

    let db = Database::open(source, &schema()).await.unwrap();
    for _ in 0..2 {
        convert_database(&db).await.unwrap();
        let lines = "SELECT grp || ' ' || kind || ' ' || amount || ' ' || coalesce(accounts || ' ' || first_day, packed_event) \
                     FROM account_lines WHERE kind != 'void' ORDER BY number";
        assert_eq!(
            texts(&db, lines).await,
            ["g charge 3000 1-2 2026-01-01", r#"g packed 500 {"char"#]
        );
        assert_eq!(
            texts(&db, "SELECT place FROM unreadable_rows").await,
            ["account_lines/3"]
        );
        assert_eq!(
            texts(&db, "SELECT payment FROM payments_made").await,
            ["payment"]
        );
    }
}

#[tokio::test]
async fn unreadable_values_are_kept_and_reported_to_the_treasurer_and_the_host() {
    let club = DuesBook::new().await;
    club.wait_until("2026-02-01").await;
    club.set_dues(rate(3_000, "year", "2026-01-01")).await;
    let arrears = json!({ "add": [{ "account": 2, "amount": 500 }] });
    club.correct(arrears.clone()).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    assert!(
        texts(cx.db, "SELECT payment FROM payments_made")
            .await
            .is_empty()
    );
    for damage in [
        "UPDATE account_lines SET amount = 'five', revision = 100 WHERE grp = $1 AND kind = 'added'",
        "INSERT INTO books_settings VALUES ($1, 'first-month', 'April')",
        "INSERT INTO bank_statements (grp, lines, reading, file) VALUES ($1, '[{', '', '')",
        "INSERT INTO payments_made (grp, payment, reference, seat, at, kind) VALUES ($1, 'key', '', 1, 1, 'movde')",
        "INSERT INTO payments_made (grp, payment, reference, seat, at, kind, amount, revision) VALUES ($1, 'other', '', 1, 1, 'moved', 'six', 1)",
        "INSERT INTO books_settings VALUES ($1, 'account', '{\"curr')",
    ] {
        sqlx::query(damage)
            .bind(&club.address)
            .execute(cx.db.writer())
            .await
            .unwrap();
    }

    bank_account::pay_to(cx, group).await.unwrap();
    let warning = club.year_report("Hugo", None).await.unreadable.unwrap();
    assert!(warning.contains("can't read 6"), "{warning}");
    assert!(
        club.site
            .tasks("Hana", &club.address)
            .await
            .contains(&"check-figures".to_owned())
    );
    let check = unreadable::check(cx.db, cx.chain)
        .await
        .unwrap()
        .report(cx.words);
    assert_eq!(check.level, Level::Warning);
    assert!(check.found.contains("account_lines/"), "{check:?}");

    club.correct(arrears).await;
    assert_eq!(club.owed().await, [3_000, 3_500, 3_000]);
    let other = club.site.visit("Hugo").await;
    assert_eq!(
        unreadable::dismiss(other.context(), group)
            .await
            .unwrap_err()
            .status,
        403
    );
    unreadable::dismiss(cx, group).await.unwrap();
    assert_eq!(club.year_report("Hugo", None).await.unreadable, None);
    assert_eq!(
        texts(
            cx.db,
            "SELECT body FROM unreadable_rows WHERE body != '' ORDER BY place"
        )
        .await,
        ["[{", r#"{"curr"#, "April"]
    );
    assert_eq!(
        texts(
            cx.db,
            "SELECT kind FROM account_lines WHERE amount = 'five'"
        )
        .await,
        ["added"]
    );
}
