//! A site whose files are lost, damaged or replaced, and its daily backups.

use std::fs;
use std::io::{Seek, SeekFrom, Write};
use std::path::Path;

use harness::browser::Visitor;
use harness::wait::eventually;
use serde_json::Value;

use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::barbecue::clubs::{Terminal, TerminalClub};
use crate::cli::harness::{CommandOutput, assert_has, program};

const PAGE: usize = 4096;
const PAGES: &str = "folkmoot.pages.sqlite";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Damage {
    Deleted,
    Emptied,
    Halved,
    PageZeroed,
    Older,
    Foreign,
}

/// Founds a members-only club, and returns its address. Its founder's key is `hana`, in the returned terminal.
fn private_club(site: &Site) -> (Terminal, String) {
    let url = text(&site.started["url"]);
    let terminal = Terminal::new(format!("{url}/rpc"), url);
    let link = text(&site.json(&["site", "founder-link", "new"])["link"]);
    let address = TerminalClub::found(&terminal, &link, "Hikers", &["hana", "hugo"]).address;
    (terminal, address)
}

/// Runs a command as the founder, on the site's current port.
fn as_founder(site: &Site, terminal: &Terminal, line: &str) -> CommandOutput {
    let url = text(&site.started["url"]);
    let mut command = terminal.command("hana", line);
    command.env("FOLKMOOT_NODE", format!("{url}/rpc"));
    CommandOutput::of(&command.env("FOLKMOOT_RELAYER", url).output().unwrap())
}

fn copy_folder(from: &Path, to: &Path) {
    drop(fs::remove_dir_all(to));
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let target = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy_folder(&path, &target);
        } else {
            fs::copy(&path, &target).unwrap();
        }
    }
}

fn zero_page(file: &Path, index: usize) {
    let mut file = fs::File::options().write(true).open(file).unwrap();
    file.seek(SeekFrom::Start((index * PAGE) as u64)).unwrap();
    file.write_all(&[0; PAGE]).unwrap();
}

/// Returns the status of `/readyz` at the operator's address, and one of its checks.
fn check(site: &Site, name: &str) -> (u16, Value) {
    let mut operator = Visitor::at(&site.addresses.admin);
    let answer = operator.open("/readyz");
    let health: Value = serde_json::from_str(&answer.html).unwrap();
    let mut checks = health["checks"].as_array().into_iter().flatten();
    let found = checks.find(|check| check["name"] == name);
    (answer.status, found.cloned().unwrap_or_default())
}

fn backups(site: &Site) -> Vec<String> {
    let entries = fs::read_dir(site.home().join("backups")).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> = names.collect();
    names.sort();
    names
}

fn wait_for_backup(site: &Site) {
    eventually("today's backup is checked", || {
        let (_, backups) = check(site, "backups");
        assert_eq!(backups["level"], "ok", "{backups}");
        text(&backups["found"]).contains("read again").then_some(())
    });
}

/// Damages one file at a time, in a fresh copy of the home `intact`.
fn refuses_each_damage(site: &Site, intact: &Path, older: &Path, foreign: &Path) {
    use Damage::{Deleted, Emptied, Foreign, Halved, Older, PageZeroed};
    let all = [Deleted, Emptied, Halved, PageZeroed, Older, Foreign];
    let cases: [(&str, &[Damage], &str); 7] = [
        ("chain.sqlite", &all, "folkmoot restore"),
        (PAGES, &all, "folkmoot restore"),
        ("folkmoot.sqlite", &all, "site rebuild relayer"),
        (
            "folkmoot.journal.sqlite",
            &[Halved, PageZeroed, Foreign],
            "site rebuild journal",
        ),
        (
            "site.toml",
            &[Deleted, Emptied, Halved, Foreign],
            "site rebuild settings",
        ),
        (
            "keys/relayer.age",
            &[Deleted, Emptied, Halved, Foreign],
            "site rebuild keys",
        ),
        (
            "passphrase",
            &[Deleted, Emptied, Halved, Foreign],
            "site rebuild keys",
        ),
    ];
    for (name, damages, remedy) in cases {
        for damage in damages {
            copy_folder(intact, &site.home());
            let file = site.home().join(name);
            let bytes = fs::read(&file).unwrap();
            match damage {
                Deleted => fs::remove_file(&file).unwrap(),
                Emptied => fs::write(&file, "").unwrap(),
                Halved => fs::write(&file, &bytes[..bytes.len() / 2]).unwrap(),
                PageZeroed => zero_page(&file, 2),
                Older => drop(fs::copy(older.join(name), &file).unwrap()),
                Foreign => drop(fs::copy(foreign.join(name), &file).unwrap()),
            }
            let case = format!("{name} {damage:?}");
            let refusal = site.refusal(&case);
            let named = name.split('/').next().unwrap();
            assert!(
                refusal.contains(named) && refusal.contains(remedy),
                "{case}: {refusal}"
            );
        }
    }
}

#[test]
fn a_site_names_each_lost_or_damaged_file_and_its_remedy() {
    let mut other = Site::start();
    eventually("the other site is ready", || {
        (other.get("/readyz").0 == 200).then_some(())
    });
    club(&other, "Others", &["olga"], &[]);
    other.stop();
    let mut site = Site::start();
    site.stop();
    let [older, intact] = ["older", "intact"].map(|name| site.folder.path().join(name));
    copy_folder(&site.home(), &older);
    site.restart();
    let (terminal, address) = private_club(&site);
    as_founder(
        &site,
        &terminal,
        &format!("propose {address} --title Boots"),
    )
    .text();
    site.stop();
    copy_folder(&site.home(), &intact);

    refuses_each_damage(&site, &intact, &older, &other.home());

    // The home of an earlier release has no record of its files.
    for replacement in [None, Some(other.home().join(PAGES))] {
        copy_folder(&intact, &site.home());
        fs::remove_file(site.home().join("last-seen.json")).unwrap();
        let bytes = replacement.map(|file| fs::read(file).unwrap());
        fs::write(site.home().join(PAGES), bytes.unwrap_or_default()).unwrap();
        assert_has(&site.refusal("no record"), &[PAGES, "folkmoot restore"]);
        let doctor = site.run(&["doctor"]);
        assert_has(&doctor.stdout, &["broken  databases", PAGES]);
        assert_has(&site.run(&["backup", "unfit"]).error(), &[PAGES]);
    }

    copy_folder(&intact, &site.home());
    assert_has(
        &site.run(&["site", "rebuild", "pages"]).error(),
        &["nothing is wrong"],
    );
    for (file, part) in [
        ("folkmoot.journal.sqlite", "journal"),
        ("folkmoot.sqlite", "relayer"),
        ("site.toml", "settings"),
        ("keys/relayer.age", "keys"),
    ] {
        fs::write(site.home().join(file), "not what it was").unwrap();
        assert_has(&site.text(&["site", "rebuild", part]), &["Set aside"]);
    }
    site.restart();
    eventually("the members' names are back", || {
        let register = as_founder(&site, &terminal, &format!("register export {address}"));
        register.stdout.contains("hugo Quillfeather").then_some(())
    });
}

#[test]
fn damage_while_running_is_reported_and_a_private_group_stays_private_without_its_register() {
    let mut site = Site::start();
    wait_for_backup(&site);
    let (terminal, address) = private_club(&site);
    let file = site.home().join(PAGES);
    let bytes = fs::read(&file).unwrap();
    for (index, page) in bytes.chunks(PAGE).enumerate() {
        if String::from_utf8_lossy(page).contains("Quillfeather") {
            zero_page(&file, index);
        }
    }
    let doctor = site.run(&["doctor"]);
    assert_eq!(doctor.code, 1, "{doctor:?}");
    assert_has(&doctor.stdout, &[PAGES, "is damaged", "folkmoot restore"]);
    let (status, databases) = eventually("the site notices", || {
        Some(check(&site, "databases")).filter(|(_, found)| found["level"] == "failing")
    });
    assert_eq!(status, 503);
    assert_has(&text(&databases["remedy"]), &["folkmoot restore"]);
    let mut operator = Visitor::at(&site.addresses.admin);
    let level = r#"folkmoot_health_check_level{check="databases"} 2"#;
    assert_has(&operator.open("/metrics").html, &[level]);
    site.kill();

    assert_has(&site.refusal("damaged"), &[PAGES]);
    let rebuilt = site.text(&["site", "rebuild", "pages"]);
    assert_has(&rebuilt, &["folkmoot-before-rebuild-"]);
    site.restart();
    let (_, registers) = eventually("the loss is reported", || {
        Some(check(&site, "registers"))
            .filter(|(status, found)| *status == 200 && found["level"] == "warning")
    });
    assert_has(&text(&registers["found"]), &["Hikers"]);
    as_founder(
        &site,
        &terminal,
        &format!("propose {address} --title Boots"),
    )
    .text();
    let on_chain = site
        .json(&["group", "show", &address, "--proposal", "1"])
        .to_string();
    assert!(
        on_chain.contains("private:") && !on_chain.contains("Boots"),
        "{on_chain}"
    );
    assert_eq!(site.get(&format!("/groups/{address}/proposals/1")).0, 403);
}

#[test]
fn a_new_site_backs_up_daily_and_a_failure_is_only_a_warning() {
    let mut site = Site::start();
    wait_for_backup(&site);
    site.stop();
    // Like the site of an earlier release, it has no setting for them.
    let settings = fs::read_to_string(site.home().join("site.toml")).unwrap();
    assert!(!settings.contains("daily_backups"), "{settings}");
    assert_has(&site.text(&["relay", "duties"]), &["No jobs"]);
    assert_has(&site.run(&["relay", "plan"]).error(), &["folkmoot serve"]);
    let folder = site.home().join("backups");
    let first = backups(&site).remove(0);
    fs::write(folder.join(&first), "cut short").unwrap();
    site.restart();
    wait_for_backup(&site);
    assert!(backups(&site).contains(&format!("{first}.damaged")));
    site.stop();

    fs::remove_dir_all(&folder).unwrap();
    fs::write(&folder, "a file in the folder's place").unwrap();
    site.restart();
    eventually("the site is ready, with a warning", || {
        let (status, backups) = check(&site, "backups");
        (status == 200 && backups["level"] == "warning").then_some(())
    });
    assert_has(&site.text(&["doctor"]), &["backups: Today's backup failed"]);
    site.stop();

    fs::remove_file(&folder).unwrap();
    site.restart_with(&["--daily-backups", "0"]);
    eventually("backups are off", || {
        (check(&site, "backups").1["found"] == "Daily backups are off.").then_some(())
    });
    site.stop();
    assert!(!folder.exists());
}

#[test]
fn a_site_on_a_full_disk_restarts_and_is_backed_up_to_another_disk() {
    let mut site = Site::start();
    club(&site, "Bread", &["ann"], &[Voter::new(1)]);
    site.stop();
    let kept = site.folder.path().join("kept");
    copy_folder(&site.home(), &kept);
    let Some(disk) = faults::Disk::at(&site.home(), "16m") else {
        return eprintln!("skipped: no disk can be mounted here");
    };
    copy_folder(&kept, &site.home());
    site.restart();
    disk.fill().unwrap();
    site.text(&["backup", "running.backup"]);
    site.stop();
    disk.free().unwrap();
    disk.fill().unwrap();
    site.text(&["backup", "stopped.backup"]);
    disk.free().unwrap();
    disk.fill().unwrap();
    site.restart();
    assert_has(&site.text(&["group", "list"]), &["Bread"]);
    site.kill();
    drop(disk);
    fs::remove_dir_all(site.home()).unwrap();
    site.text(&["restore", "stopped.backup"]);
}

#[test]
#[ignore = "needs PostgreSQL: scripts/commons-tests runs it"]
fn a_site_in_postgres_refuses_a_database_that_is_not_its_own() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let database = || runtime.block_on(faults::new_postgres_database()).unwrap();
    let [old, new, empty] = [(); 3].map(|()| database());
    let mut site = Site::start();
    let (terminal, address) = private_club(&site);
    site.stop();
    let config = site.home().join("relay.toml");
    let use_database = |url: &str| fs::write(&config, format!("postgres = {url:?}")).unwrap();
    use_database(&old);
    site.text(&["relay", "move-to-postgres"]);
    site.restart();
    site.text(&["backup", "site.backup"]);
    site.stop();
    use_database(&empty);
    assert_has(&site.refusal("empty"), &["PostgreSQL (pages) is missing"]);
    fs::remove_file(&config).unwrap();
    assert_has(&site.refusal("no setting"), &["PostgreSQL", "relay.toml"]);

    let passphrase = site.folder.path().join("passphrase");
    fs::rename(site.home().join("passphrase"), passphrase).unwrap();
    fs::remove_dir_all(site.home()).unwrap();
    let mut restore = program(site.folder.path());
    restore.args(["restore", "site.backup", "--passphrase-file", "passphrase"]);
    restore
        .arg("--home")
        .arg(site.home())
        .env("FOLKMOOT_POSTGRES", &new);
    let restored = CommandOutput::of(&restore.output().unwrap()).text();
    assert_has(&restored, &["First set `postgres` in relay.toml"]);
    assert_has(
        &site.refusal("the old database"),
        &["was restored with", "relay.toml"],
    );
    use_database(&new);
    site.text(&["site", "rebuild", "journal"]);
    site.restart();
    eventually("the members' names are back", || {
        let register = as_founder(&site, &terminal, &format!("register export {address}"));
        register.stdout.contains("hugo Quillfeather").then_some(())
    });
}
