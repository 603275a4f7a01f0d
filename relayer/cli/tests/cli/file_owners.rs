//! Root's commands leave a site's folder usable by the service's user. Only root can run these checks.

use std::os::unix::fs::{MetadataExt, chown};
use std::path::{Path, PathBuf};

use super::harness::assert_has;
use super::serve::site::Site;

const SERVICE_USER: u32 = 999;

/// Returns false if this process can't give a folder away.
fn create_for(user: u32, folder: &Path) -> bool {
    std::fs::create_dir(folder).unwrap();
    chown(folder, Some(user), None).is_ok()
}

fn give_away(path: &Path) {
    // A running site may have just deleted a temporary file.
    drop(chown(path, Some(SERVICE_USER), None));
    for entry in std::fs::read_dir(path).into_iter().flatten() {
        give_away(&entry.unwrap().path());
    }
}

fn of_other_users(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(of_other_users(&path));
        }
        if path.metadata().unwrap().uid() != SERVICE_USER {
            found.push(path);
        }
    }
    found
}

#[test]
fn everything_that_root_creates_belongs_to_the_owner_of_the_sites_folder() {
    let mut site = Site::unstarted(&[]);
    let elsewhere = site.folder.path().join("elsewhere");
    if !create_for(SERVICE_USER - 1, &elsewhere) {
        println!("skipped, because only root can give a folder away");
        return;
    }
    site.restart_with(&["--daily-backups", "0"]);
    site.wait_until_ready();
    give_away(&site.home());
    let key = site.json(&["keys", "new", "mine", "--work-factor", "10"]);
    site.json(&["names", "add", "ann", key["address"].as_str().unwrap()]);
    site.json(&["relay", "init", "--config", "home/new/folder/relay.toml"]);
    site.stop();
    site.json(&["backup", "home/own.tar.gz"]);
    site.json(&["backup", "elsewhere/move.tar.gz", "--retire"]);
    assert_eq!(of_other_users(&site.home()), Vec::<PathBuf>::new());

    let backup = elsewhere.join("move.tar.gz");
    assert_eq!(backup.metadata().unwrap().uid(), 0, "no third user gets it");

    let restored = Site::unstarted(&[]);
    assert!(create_for(SERVICE_USER, &restored.home()));
    let passphrase = site.home().join("passphrase");
    restored.json(&[
        "restore",
        "--move",
        backup.to_str().unwrap(),
        "--passphrase-file",
        passphrase.to_str().unwrap(),
    ]);
    assert_eq!(of_other_users(&restored.home()), Vec::<PathBuf>::new());
}

#[test]
fn root_runs_no_site_in_another_users_folder_and_doctor_finds_roots_files() {
    let mut site = Site::start();
    site.stop();
    if !create_for(SERVICE_USER, &site.folder.path().join("probe")) {
        println!("skipped, because only root can give a folder away");
        return;
    }
    give_away(&site.home());
    assert_has(
        &site.refusal("as root"),
        &["belongs to user 999", "sudo -u"],
    );
    assert!(!site.run(&["doctor"]).stdout.contains("chown"));

    chown(site.home().join("keys/relayer.age"), Some(0), None).unwrap();
    let report = site.run(&["doctor"]).stdout;
    assert_has(
        &report,
        &["only root can use", "relayer.age", "chown -R 999:"],
    );
}
