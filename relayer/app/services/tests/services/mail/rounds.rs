//! Which subscribers a round of mail visits, and what it records.

use folkmoot_database::Source;
use harness::club::Club;
use harness::world::DAY;
use sqlx::AnyConnection;

async fn connect(club: &Club) -> AnyConnection {
    let source = Source::File(club.config.database.with_extension("pages.sqlite"));
    source.connect("PRAGMA busy_timeout = 30000").await.unwrap()
}

#[tokio::test]
async fn a_new_subscriber_gets_one_mail_about_a_vote_that_is_already_open() {
    let club = Club::open().await;
    club.world.advance(60).await;
    club.settles().await;
    club.gets_mail("Eve").await;
    let [mail] = club.mail().await.try_into().unwrap();
    assert!(
        mail.contains("is open until") && mail.contains("/proposals/1"),
        "{mail}"
    );

    club.world.advance(2 * DAY).await;
    assert_eq!(club.mail().await.len(), 1);
    club.gets_mail("Fay").await;
    let [mail] = club.mail().await.try_into().unwrap();
    assert!(
        mail.contains("To: fay@") && mail.contains("last chance"),
        "{mail}"
    );
}

#[tokio::test]
async fn one_subscribers_error_stops_nobody_else_and_an_idle_round_writes_nothing() {
    let club = Club::on_files().await;
    club.gets_mail("Eve").await;
    club.gets_mail("Fay").await;
    club.mail().await;
    club.world.advance(60).await;
    club.world
        .propose("Ann", &club.group, "A boat", vec![])
        .await;
    let mut db = connect(&club).await;
    let fault = "CREATE TRIGGER fault BEFORE INSERT ON mailed \
        WHEN NEW.wallet = (SELECT wallet FROM subscriptions WHERE address = 'eve@example.org') \
        BEGIN SELECT RAISE(ABORT, 'damaged'); END";
    for (statement, recipient) in [(fault, "To: fay@"), ("DROP TRIGGER fault", "To: eve@")] {
        folkmoot_database::execute(&mut db, statement)
            .await
            .unwrap();
        let mails = club.mail().await;
        assert!(
            mails.len() == 1 && mails[0].contains(recipient),
            "{mails:?}"
        );
    }

    let before = data_version(&mut db).await;
    club.world.advance(60).await;
    assert_eq!(club.mail().await, [""; 0]);
    club.relay.site().unwrap().clean_up().await;
    assert_eq!(data_version(&mut db).await, before);
}

#[tokio::test]
async fn a_round_skips_an_unchanged_group_until_its_next_deadline() {
    let club = Club::on_files().await;
    club.gets_mail("Eve").await;
    club.mail().await;
    club.world.advance(60).await;
    let group = &club.group;
    club.world.propose("Ann", group, "A boat", vec![]).await;
    assert_eq!(club.mail().await.len(), 1);

    // Without the record, any round that visits Eve mails her again.
    let mut db = connect(&club).await;
    let deleted = folkmoot_database::execute(&mut db, "DELETE FROM mailed").await;
    deleted.unwrap();
    for seconds in [60, 3 * 3_600, DAY] {
        club.world.advance(seconds).await;
        assert_eq!(club.mail().await, [""; 0], "after {seconds} seconds");
    }
    club.world.advance(DAY).await;
    assert!(club.mail().await.concat().contains("last chance"));
}

/// Returns a number that changes whenever another connection writes to the SQLite file.
async fn data_version(db: &mut AnyConnection) -> i64 {
    let version = sqlx::query_scalar("PRAGMA data_version");
    version.fetch_one(db).await.unwrap()
}
