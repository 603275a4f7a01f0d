//! A deployment file that asks for a relayer.

use std::fs;

use folkmoot_store::Lock;

use super::{deploy, manifest, steps_of_kind, write_file};
use crate::cli::harness::{CommandOutput, Net, assert_has};

pub fn write_groups(net: &Net, deposit: &str, names: &[&str]) {
    let mut text = format!("[relayer]\nhome = \"relayer\"\ndeposit = \"{deposit}\"\n");
    let wallet = net.address(1);
    for name in names {
        text += &format!(
            "[[groups]]\nname = \"{name}\"\nseats = [{{ name = \"Ann\", wallet = \"{wallet}\" }}]\n"
        );
    }
    write_file(net, &text);
}

#[test]
fn the_relayer_is_set_up_once_and_serves_groups_that_are_added_later() {
    let net = Net::start();
    let home = net.folder.path().join("relayer");
    write_groups(&net, "7654321ustake", &["North"]);
    deploy(&net, &["--dry-run"]);
    assert!(!home.exists());

    let first = deploy(&net, &[]);
    let relayer = steps_of_kind(&first, "relayer")[0];
    assert_eq!(relayer["needs_restart"], false);
    write_groups(&net, "7654321ustake", &["North", "South"]);
    let second = deploy(&net, &[]);
    assert_eq!(steps_of_kind(&second, "relayer")[0]["needs_restart"], true);

    let config = fs::read_to_string(home.join("relay.toml")).unwrap();
    for group in manifest(&net)["groups"].as_array().unwrap() {
        let address = group["address"].as_str().unwrap();
        assert_eq!(config.matches(address).count(), 1, "{config}");
    }
    let checked = net.text(0, &["relay", "check", "--home", "relayer"]);
    assert_has(&checked, &["7654321"]);

    fs::remove_dir_all(home).unwrap();
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert_has(&error, &["group North: ", "Restore the relayer's folder"]);
}

#[test]
fn the_relayers_deposit_counts_among_the_deposits() {
    let net = Net::start();
    write_groups(&net, "2000000000000ustake", &["North"]);
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert_has(&error, &["the deposits total 2000000000000ustake"]);
}

#[test]
fn the_first_test_account_deploys_to_a_development_chain() {
    let net = Net::start();
    write_groups(&net, "1ustake", &["North"]);
    let mut keyless = net.command(0);
    keyless.env_remove("FOLKMOOT_MNEMONIC");
    keyless.args(["deploy", "federation.toml"]);
    let error = CommandOutput::of(&keyless.output().unwrap()).error();
    assert_has(&error, &["add --localnet"]);
    CommandOutput::of(&keyless.arg("--localnet").output().unwrap()).text();
    assert_eq!(manifest(&net)["deployer"], net.address(0));
}

#[test]
fn a_new_development_chain_does_not_get_the_relayers_earlier_votes() {
    let net = Net::start();
    write_groups(&net, "1ustake", &["North"]);
    deploy(&net, &["--localnet"]);
    let database = net.folder.path().join("relayer/folkmoot.sqlite");
    fs::write(&database, "votes").unwrap();
    let companions = ["journal.sqlite", "journal.snapshot", "pages.sqlite"]
        .map(|extension| database.with_extension(extension));
    for file in &companions {
        fs::write(file, "earlier").unwrap();
    }
    deploy(&net, &["--localnet"]);
    assert!(database.exists());

    let net = Net::start_with(net.stop(), &[]);
    let running = Lock::take(&database, "process 7").unwrap();
    let error = net.error(0, &["deploy", "federation.toml", "--localnet", "--json"]);
    assert_has(&error, &["still running for an earlier chain", "process 7"]);
    drop(running);
    deploy(&net, &["--localnet"]);
    assert!(!database.exists());
    let kept = fs::read_to_string(database.with_added_extension("old"));
    assert_eq!(kept.unwrap(), "votes");
    for file in companions {
        assert!(!file.exists() && file.with_added_extension("old").exists());
    }
}
