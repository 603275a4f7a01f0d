//! A release's backup and archive open with their private data.

use harness::wait::until_ok;

use super::hosted::Hosted;
use crate::release::files_below;

fn assert_private_data(site: &Hosted) {
    site.shows("register export @grocery --key ann", "Cleo");
    site.shows("books export @grocery --key ann", "Market stall");
    site.shows("books status @grocery --key ann", "flour.txt");
    site.run("register archive @grocery again.json --key ann");
    let archive = std::fs::read_to_string(site.path("again.json")).unwrap();
    for text in ["Rye next time", "gus@example.org"] {
        assert!(archive.contains(text), "{archive}");
    }
}

/// An export has every transaction, and ends with the hash of the state.
fn export_chain(site: &Hosted, file: &str) -> Vec<u8> {
    site.run(&format!("site export {file}"));
    std::fs::read(site.path(file)).unwrap()
}

#[test]
fn a_released_backup_restores() {
    for mut site in Hosted::all() {
        let chain = export_chain(&site, "lost.gz");
        std::fs::rename(site.path("home"), site.path("lost")).unwrap();
        site.run("restore files/site.backup --passphrase-file lost/passphrase");
        let restored = export_chain(&site, "restored.gz");
        assert!(
            restored == chain,
            "the backup of {} has another chain",
            site.release.commit
        );
        site.start();
        assert_private_data(&site);
        site.shows("books bank-details @grocery --key ben", "DE89");
        site.assert_latest_chain_verifies("files/order-receipt.json");
    }
}

#[test]
fn a_released_backup_that_is_encrypted_to_a_key_or_a_passphrase_restores() {
    for arguments in [
        "files/to-a-key.backup --identity files/backup.identity",
        "files/to-a-passphrase.backup --backup-passphrase-file lost/passphrase",
    ] {
        let site = Hosted::of_release("3efa8d57");
        let chain = export_chain(&site, "lost.gz");
        std::fs::rename(site.path("home"), site.path("lost")).unwrap();
        site.run(&format!(
            "restore {arguments} --passphrase-file lost/passphrase"
        ));
        assert!(export_chain(&site, "restored.gz") == chain, "{arguments}");
    }
}

#[test]
fn a_released_archive_imports_at_a_host_without_the_register() {
    for mut site in Hosted::all() {
        for file in files_below(&site.path("home")) {
            if file.to_string_lossy().contains("pages.sqlite") {
                std::fs::remove_file(file).unwrap();
            }
        }
        let report = site.attempt("doctor").unwrap_err();
        assert!(report.contains("pages.sqlite is missing"), "{report}");
        site.run("site rebuild pages");
        site.start();
        until_ok(|| site.attempt("register import @grocery files/archive.json --key ann"));
        assert_private_data(&site);
    }
}
