//! Copies that are encrypted to the restore code.

use std::fs;

use folkmoot_backup::{BackupService, Decryption, Keys, RestoreOptions, needs_restore_code};
use folkmoot_services::backups::{AttachedFile, Backups, Contents};
use folkmoot_services::restore_code::{CodeError, PREFIX, RestoreCode};
use secrecy::ExposeSecret;

use super::site::{NOW, PASSPHRASE, Site, has, names};

const PAGES: &str = "home/folkmoot.pages.sqlite";
const LOGO_AND_MINUTES: &str = "INSERT INTO posts (id, grp, thread, seat, wallet, at, text, details, kind) VALUES \
    (1, 'g', 'logo', 1, 'w', 1, 'logo.png', '', 'file'), (2, 'g', 'topics', 1, 'w', 1, 'minutes.pdf', '', 'file'); \
    INSERT INTO file_index VALUES (1, 'g', 1, NULL, 1, '', 1), (2, 'g', 2, NULL, 500000, '', 1); \
    INSERT INTO files VALUES (1, x'00'), (2, randomblob(500000))";

pub fn service(site: &Site) -> BackupService {
    BackupService::new(site.layout("home"), 2, PASSPHRASE.into())
}

/// Saves a copy under `name`, and returns its size.
pub async fn copy(site: &Site, code: &RestoreCode, contents: Contents, name: &str) -> u64 {
    let made = service(site).make_copy(&code.key(NOW), contents).await;
    let mut file = fs::File::create(site.at(name)).unwrap();
    std::io::copy(&mut made.unwrap().file, &mut file).unwrap()
}

pub fn with_code(code: &RestoreCode) -> RestoreOptions {
    RestoreOptions {
        decryption: Decryption::RestoreCode(Box::new(code.clone())),
        ..RestoreOptions::default()
    }
}

#[test]
fn a_code_is_read_as_people_type_it_and_a_mistake_is_named() {
    let code = RestoreCode::generate();
    let exact = code.reveal().expose_secret().to_owned();
    let groups = code.reveal_in_groups();
    let rest = groups[1..].join("-");
    for typed in [
        groups.join(" ").to_lowercase(),
        groups.join("\r\n"),
        format!("\u{feff} {}\n", groups.join("\u{a0}")),
        format!("Restore code of our site: “{exact}” (saved in May)"),
        rest.replace('0', "o").replace('L', "1").replace('8', "B"),
    ] {
        assert_eq!(typed.parse::<RestoreCode>().unwrap().id(), code.id());
    }
    let (start, last) = exact.split_at(exact.len() - 1);
    let other = if last == "Q" { "P" } else { "Q" };
    for (typed, error) in [
        (start.to_owned(), CodeError::Length(57)),
        (format!("{start}{other}"), CodeError::Mistyped),
        (format!("{rest}Q"), CodeError::Length(59)),
        (PREFIX.to_owned(), CodeError::Length(0)),
    ] {
        assert_eq!(typed.parse::<RestoreCode>().unwrap_err(), error);
    }
}

#[tokio::test]
async fn a_copy_and_its_code_restore_the_keys_wherever_the_passphrase_was() {
    let site = Site::new().await;
    let named = site.at("etc/passphrase");
    let setting = format!("passphrase_file = '{}'", named.display());
    fs::write(site.at("home/relay.toml"), setting).unwrap();
    let code = RestoreCode::generate();
    let before = names(&site.at("home"));
    copy(&site, &code, Contents::Complete, "copy.age").await;
    assert_eq!(names(&site.at("home")), before);
    assert!(needs_restore_code(&site.at("copy.age")));

    let other = RestoreCode::generate();
    let refusal = site.refuses("copy.age", "new", with_code(&other)).await;
    has(&refusal, &other.key(NOW).ending);
    has(&refusal, "even if that code has been replaced");

    let restored = site.restore("copy.age", "new", with_code(&code)).await;
    assert_eq!(restored.unwrap().keys, Keys::Opened { except: Vec::new() });
    assert_eq!(fs::read_to_string(&named).unwrap().trim(), PASSPHRASE);
    assert!(!site.at("new/passphrase").exists());

    fs::write(&named, "another site's").unwrap();
    let refusal = site.refuses("copy.age", "third", with_code(&code)).await;
    has(&refusal, "has another passphrase");
}

#[tokio::test]
async fn a_copy_without_attached_files_keeps_the_logo_and_names_the_rest() {
    let site = Site::new().await;
    site.execute(PAGES, LOGO_AND_MINUTES);
    let code = RestoreCode::generate();
    let minutes = vec![AttachedFile {
        group: "Choir".to_owned(),
        name: "minutes.pdf".to_owned(),
        bytes: 500_000,
    }];
    let contents = Contents::WithoutFiles(minutes.clone());
    assert!(copy(&site, &code, contents, "copy.age").await < 100_000);
    let restored = site.restore("copy.age", "new", with_code(&code)).await;
    assert_eq!(restored.unwrap().missing_files, minutes);
    let files = "SELECT sum(file) FROM files";
    assert_eq!(site.number("new/folkmoot.pages.sqlite", files), 1);
    assert_eq!(site.number(PAGES, files), 3);
}

#[tokio::test]
async fn only_a_transaction_or_an_edit_changes_the_fingerprint() {
    let site = Site::new().await;
    let service = service(&site);
    let mut before = service.fingerprint().await.unwrap();
    for (database, statement, is_change) in [
        (PAGES, LOGO_AND_MINUTES, true),
        (
            PAGES,
            "UPDATE posts SET text = 'Logo.png' WHERE id = 1",
            true,
        ),
        (PAGES, "UPDATE posts SET terms = 'logo'", false),
        (
            PAGES,
            "INSERT INTO calendars (token, wallet) VALUES ('t', 'w')",
            false,
        ),
        ("home/chain.sqlite", "INSERT INTO blocks VALUES (10)", false),
        ("home/chain.sqlite", "INSERT INTO txs VALUES (0)", true),
    ] {
        site.execute(database, statement);
        let after = service.fingerprint().await.unwrap();
        assert_eq!(after != before, is_change, "{statement}");
        before = after;
    }
}
