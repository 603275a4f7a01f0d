//! What a backup holds, and what a restore brings back.

use std::fs::{self, File};
use std::io::Read;

use folkmoot_backup::{Decryption, Encryption, Keys, Reason, RestoreOptions};
use folkmoot_chain::keystore::Keystore;
use secrecy::ExposeSecret;

use super::site::{NOW, PASSPHRASE, Site, has, names, with_passphrase};

#[tokio::test]
async fn a_site_comes_back_whole_and_without_its_stored_credentials() {
    let site = Site::new().await;
    site.execute(
        "home/folkmoot.pages.sqlite",
        "INSERT INTO calendars VALUES ('token', 'wallet', '', 'feed token'); INSERT INTO tokens VALUES ('hash', 'session', 'session', '{}', 1, 1, 1, 2)",
    );
    site.execute(
        "home/folkmoot.commons.sqlite",
        "INSERT INTO identities VALUES ('a', '*', 'm', 'w'); INSERT INTO bookmarks VALUES ('a', 'b'); \
         INSERT INTO sessions VALUES ('hash', 'w', '', 1, 2); INSERT INTO public_keys VALUES (1, 'key', 2)",
    );
    site.chain
        .execute_batch("BEGIN; INSERT INTO blocks VALUES (10)")
        .unwrap();
    let backup = site.backup("b").await.unwrap();
    assert_eq!(
        backup.manifest.chain_height,
        Some(9),
        "block 10 is not committed"
    );
    assert_eq!(backup.manifest.files.last().unwrap().name, "chain.sqlite");

    let restored = site
        .restore("b", "new", with_passphrase(PASSPHRASE))
        .await
        .unwrap();
    assert_eq!(restored.manifest, backup.manifest);
    assert_eq!(restored.keys, Keys::Opened { except: vec![] });
    assert_eq!(
        (restored.revoked_calendars, restored.unlinked_accounts),
        (1, 1)
    );
    let expected = "chain.sqlite folkmoot.commons.sqlite folkmoot.journal.sqlite folkmoot.pages.sqlite folkmoot.sqlite keys \
                    names.json passphrase site.toml";
    assert_eq!(names(&site.at("new")).join(" "), expected);
    #[cfg(unix)]
    for name in expected.split(' ').chain(["../b", "keys/relayer.age", "."]) {
        let mode = fs::metadata(site.at("new").join(name))
            .unwrap()
            .permissions();
        assert_eq!(
            std::os::unix::fs::PermissionsExt::mode(&mode) & 0o077,
            0,
            "{name}"
        );
    }
    for (database, sql, expected) in [
        ("chain", "SELECT count(*) FROM blocks", 3),
        ("chain", "PRAGMA user_version", 7),
        ("folkmoot.commons", "SELECT count(*) FROM bookmarks", 1),
        ("folkmoot.commons", "SELECT count(*) FROM identities", 0),
        ("folkmoot.commons", "SELECT count(*) FROM sessions", 0),
        ("folkmoot.commons", "SELECT count(*) FROM public_keys", 0),
        ("folkmoot.pages", "SELECT count(*) FROM tokens", 0),
        ("folkmoot.pages", "SELECT count(*) FROM calendars", 0),
        (
            "folkmoot.pages",
            "SELECT max(backup_at) FROM restores",
            NOW.cast_signed(),
        ),
        (
            "folkmoot.pages",
            "SELECT max(restored_at) FROM restores",
            NOW.cast_signed() + 60,
        ),
    ] {
        assert_eq!(
            site.number(&format!("new/{database}.sqlite"), sql),
            expected,
            "{sql}"
        );
    }
    let keys = |home: &str| {
        Keystore::open(&site.at(home).join("keys"), PASSPHRASE.into())
            .unwrap()
            .list()
            .unwrap()
    };
    assert_eq!(keys("new"), keys("home"));
    assert_eq!(
        fs::read_to_string(site.at("new/passphrase"))
            .unwrap()
            .trim(),
        PASSPHRASE
    );
}

#[tokio::test]
async fn a_backup_names_what_it_leaves_out_and_never_holds_the_passphrase() {
    let site = Site::new().await;
    fs::create_dir(site.at("home/backups")).unwrap();
    fs::write(site.at("home/keys/secret.txt"), PASSPHRASE).unwrap();
    fs::write(site.at("home/key.pem"), PASSPHRASE).unwrap();
    let backup = site.backup("b").await.unwrap();
    let left_out = backup
        .left_out
        .iter()
        .map(|one| (one.name.rsplit_once("/home/").unwrap().1, one.reason));
    assert_eq!(
        left_out.collect::<Vec<_>>(),
        [
            ("backups", Reason::Backups),
            ("key.pem", Reason::UnknownFile),
            ("passphrase", Reason::Passphrase),
            ("keys/secret.txt", Reason::UnknownFile),
        ]
    );
    let mut tar = Vec::new();
    flate2::read::GzDecoder::new(File::open(site.at("b")).unwrap())
        .read_to_end(&mut tar)
        .unwrap();
    let tar = String::from_utf8_lossy(&tar);
    assert!(tar.contains("chain_id = ") && !tar.contains(PASSPHRASE));
}

#[tokio::test]
async fn a_failed_backup_overwrites_nothing_and_leaves_nothing() {
    let site = Site::new().await;
    fs::write(site.at("minutes"), "mine").unwrap();
    has(
        &site.backup("minutes").await.unwrap_err().to_string(),
        "never overwritten",
    );
    assert_eq!(fs::read_to_string(site.at("minutes")).unwrap(), "mine");
    fs::write(
        site.at("home/folkmoot.pages.sqlite"),
        "not a database, but long enough to be read",
    )
    .unwrap();
    has(
        &site.backup("b").await.unwrap_err().to_string(),
        "folkmoot.pages.sqlite",
    );
    assert_eq!(names(&site.at("")), ["home", "minutes"]);
    assert!(
        names(&site.at("home"))
            .iter()
            .all(|name| !name.starts_with('.'))
    );
    fs::remove_file(site.at("home/chain.sqlite")).unwrap();
    has(
        &site.backup("b").await.unwrap_err().to_string(),
        "chain.sqlite is missing",
    );
}

#[tokio::test]
async fn a_home_that_is_in_use_or_has_files_is_refused() {
    let site = Site::new().await;
    site.backup("b").await.unwrap();
    let plain = RestoreOptions::default;
    fs::create_dir_all(site.at("new/backups")).unwrap();
    let serve = File::create(site.at("new/site.lock")).unwrap();
    serve.lock().unwrap();
    has(&site.refuses("b", "new", plain()).await, "is running");
    drop(serve);
    let relayer = folkmoot_store::Lock::take(&site.at("new/folkmoot.sqlite"), "a test").unwrap();
    has(&site.refuses("b", "new", plain()).await, "is running");
    drop(relayer);
    fs::write(site.at("new/notes.txt"), "").unwrap();
    has(
        &site.refuses("b", "new", plain()).await,
        "it contains notes.txt",
    );
    fs::remove_file(site.at("new/notes.txt")).unwrap();

    fs::write(site.at("new/passphrase"), "another secret").unwrap();
    has(
        &site.refuses("b", "new", plain()).await,
        "does not open the keys",
    );
    has(
        &site.refuses("b", "new", with_passphrase(PASSPHRASE)).await,
        "passphrase already exists",
    );
    fs::write(site.at("new/passphrase"), PASSPHRASE).unwrap();
    has(
        &site.refuses("b", "new", with_passphrase("wrong")).await,
        "does not open the keys",
    );
    let restored = site.restore("b", "new", plain()).await.unwrap();
    assert_eq!(restored.keys, Keys::Opened { except: vec![] });
}

#[tokio::test]
async fn keys_without_their_passphrase_are_set_aside_and_stay_in_later_backups() {
    let site = Site::new().await;
    site.backup("b").await.unwrap();
    let restored = site
        .restore("b", "new", RestoreOptions::default())
        .await
        .unwrap();
    assert_eq!(
        restored.keys,
        Keys::Locked {
            folder: site.at("new/keys.locked")
        }
    );
    assert!(!site.at("new/keys").exists());

    fs::rename(site.at("new/keys.locked"), site.at("home/keys.locked")).unwrap();
    site.backup("later").await.unwrap();
    site.restore("later", "newer", RestoreOptions::default())
        .await
        .unwrap();
    for folder in ["newer/keys.locked", "newer/keys.locked.2"] {
        assert_eq!(names(&site.at(folder)), names(&site.at("home/keys")));
    }
}

#[tokio::test]
async fn files_go_back_to_where_the_configuration_puts_them() {
    let site = Site::new().await;
    let (home, keys) = (site.at("home"), site.at("vault"));
    fs::create_dir(home.join("data")).unwrap();
    fs::rename(home.join("keys"), &keys).unwrap();
    fs::rename(
        home.join("folkmoot.pages.sqlite"),
        home.join("data/relay.pages.sqlite"),
    )
    .unwrap();
    let config = format!("keystore = {keys:?}\ndatabase = \"data/relay.db\"\nlisten = \"ignored\"");
    fs::write(home.join("relay.toml"), config).unwrap();
    site.backup("b").await.unwrap();

    let error = site
        .restore("b", "first", with_passphrase(PASSPHRASE))
        .await
        .unwrap_err();
    has(&error.to_string(), "vault already exists");
    assert_eq!(names(&site.at("first")), [""; 0]);
    fs::remove_dir_all(&keys).unwrap();
    site.restore("b", "first", with_passphrase(PASSPHRASE))
        .await
        .unwrap();
    assert_eq!(names(&keys).len(), 4);
    assert_eq!(names(&site.at("first/data")), ["relay.pages.sqlite"]);
}

#[tokio::test]
#[expect(deprecated, reason = "`age-keygen` makes X25519 keys by default")]
async fn an_encrypted_backup_opens_only_with_its_secret() {
    let site = Site::new().await;
    let [own, other] = ["own", "other"].map(|name| {
        let identity = age::x25519::Identity::generate();
        fs::write(site.at(name), identity.to_string().expose_secret()).unwrap();
        identity
    });
    let secret = other.to_string().expose_secret().to_owned();
    let error = site
        .backup_with("b", &Encryption::Recipients(vec![secret.clone()]))
        .await
        .unwrap_err();
    assert!(!error.to_string().contains(&secret));
    let cases = [
        (
            Encryption::Recipients(vec![own.to_public().to_string()]),
            [site.at("other"), site.at("own")].map(Decryption::IdentityFile),
        ),
        (
            Encryption::Passphrase("sesame".into()),
            ["barley", "sesame"].map(|text| Decryption::Passphrase(text.into())),
        ),
    ];
    for (number, (encryption, [wrong, right])) in cases.into_iter().enumerate() {
        let (file, home) = (format!("b{number}"), format!("new{number}"));
        site.backup_with(&file, &encryption).await.unwrap();
        let with = |decryption| RestoreOptions {
            decryption,
            ..RestoreOptions::default()
        };
        has(
            &site.refuses(&file, &home, with(Decryption::None)).await,
            "is encrypted",
        );
        has(
            &site.refuses(&file, &home, with(wrong)).await,
            "does not decrypt",
        );
        let restored = site.restore(&file, &home, with(right)).await.unwrap();
        assert_eq!(restored.manifest.chain_height, Some(9));
    }
}
