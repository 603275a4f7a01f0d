//! A planned move to another server, and the restores that aren't one.

use std::path::Path;

use harness::browser::Visitor;

use super::club;
use super::host::{complete_setup, first_setup_path};
use super::site::{Site, Voter};
use crate::cli::harness::assert_has;

const LOSS: &str = "was restored from a backup";

fn name(path: &Path) -> &str {
    path.to_str().unwrap()
}

#[test]
fn a_planned_move_retires_the_old_copy_and_announces_no_loss() {
    let mut old = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "http://localhost:1")]);
    let host = complete_setup(&old, &first_setup_path(&old), 1);
    let group = club(&old, "North", &["nia"], &[Voter::new(1)]);
    let file = old.folder.path().join("move.tar.gz");
    let passphrase = old.home().join("passphrase");
    let retire = ["backup", name(&file), "--retire"];
    assert_has(&old.run(&retire).error(), &["stop it first"]);
    old.stop();
    old.text(&retire);
    assert_has(&old.refusal("retired"), &["has moved to another server"]);
    assert_has(
        &old.run(&["doctor"]).stdout,
        &["has moved to another server"],
    );
    let error = old.run(&["group", "list"]).error();
    assert_has(&error, &["has moved to another server"]);

    let mut new = Site::unstarted(&[]);
    let restore = [
        "restore",
        name(&file),
        "--passphrase-file",
        name(&passphrase),
    ];
    let complete_move = [&restore[..], &["--move"]].concat();
    assert_has(
        &new.run(&["restore", name(&file), "--move"]).error(),
        &["--passphrase-file"],
    );
    assert!(!new.text(&complete_move).contains("is lost"));
    new.restart();
    let mut same_host = Visitor::at(&new.addresses.api);
    same_host.cookies.clone_from(&host.cookies);
    assert_eq!(same_host.open("/host").status, 200);
    assert!(!same_host.open("/").html.contains(LOSS));
    assert_has(&new.text(&["group", "show", &group]), &["North"]);
    new.kill();

    // The new server has failed, and the same file is all that is left.
    let mut third = Site::unstarted(&[]);
    assert_has(
        &third.run(&complete_move).error(),
        &["has been restored before"],
    );
    let report = third.text(&restore);
    assert_has(&report, &["is lost", "folkmoot serve --home"]);
    assert_has(report.lines().last().unwrap(), &["--move"]);
    third.restart();
    assert_has(&third.get("/").1, &[LOSS]);
}

#[test]
fn a_last_backup_that_fails_retires_nothing_and_an_ordinary_one_is_no_move() {
    let mut old = Site::start();
    old.stop();
    let file = old.folder.path().join("daily.tar.gz");
    old.text(&["backup", name(&file)]);
    assert_has(
        &old.run(&["backup", name(&file), "--retire"]).error(),
        &["already exists"],
    );
    old.restart();

    let refusal = Site::unstarted(&[])
        .run(&["restore", name(&file), "--move"])
        .error();
    assert_has(&refusal, &["wasn't made with `folkmoot backup --retire`"]);
}

#[test]
fn a_restore_checks_the_passphrase_that_the_site_will_read() {
    let mut old = Site::start();
    old.stop();
    let right = old.home().join("passphrase");
    let of_service = old.folder.path().join("service-passphrase");
    std::fs::write(&of_service, "generated on the new server\n").unwrap();
    let setting = format!("passphrase_file = {:?}", name(&of_service));
    std::fs::write(old.home().join("relay.toml"), setting).unwrap();
    assert_has(&old.refusal("another passphrase"), &[name(&of_service)]);
    let file = old.folder.path().join("daily.tar.gz");
    old.text(&["backup", name(&file)]);

    let mut new = Site::unstarted(&[]);
    let restore = ["restore", name(&file), "--passphrase-file", name(&right)];
    assert_has(
        &new.run(&restore).error(),
        &["nothing was restored", name(&of_service)],
    );

    // The site doesn't fall back on its home's own file if the named one is missing.
    std::fs::remove_file(&of_service).unwrap();
    std::fs::create_dir_all(new.home()).unwrap();
    std::fs::copy(&right, new.home().join("passphrase")).unwrap();
    assert_has(
        &new.run(&["restore", name(&file)]).error(),
        &[name(&of_service), "doesn't exist", "--config"],
    );

    let mut without_passphrase = Site::unstarted(&[]);
    std::fs::create_dir_all(without_passphrase.home()).unwrap();
    let config = without_passphrase.home().join("relay.toml");
    std::fs::write(&config, "").unwrap();
    let report = without_passphrase.text(&["restore", name(&file), "--config", name(&config)]);
    assert_has(report.lines().last().unwrap(), &["--passphrase-file"]);
    without_passphrase.restart();
    without_passphrase.stop();

    std::fs::copy(&right, &of_service).unwrap();
    new.text(&restore);
    new.restart();
    new.wait_until_ready();
}
