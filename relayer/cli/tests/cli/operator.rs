//! The commands that a non-technical operator uses to set up and run a relayer.

use std::process::Command;

use super::harness::{CommandOutput, Daemon, Net};

/// Runs a command with the keystore's passphrase, and without the test chain's mnemonic.
pub fn run(net: &Net, arguments: &[&str]) -> CommandOutput {
    CommandOutput::of(&command(net, arguments).output().unwrap())
}

pub fn command(net: &Net, arguments: &[&str]) -> Command {
    let mut command = net.command(0);
    command
        .env_remove("FOLKMOOT_MNEMONIC")
        .env("FOLKMOOT_PASSPHRASE", "correct horse")
        .args(arguments);
    command
}

/// Imports account 7's key as `relay`, and creates a group with that account as its group account. Returns its address.
pub fn prepared(net: &Net) -> String {
    let account = &net.started["accounts"][7];
    let words = account["mnemonic"].as_str().unwrap();
    std::fs::write(net.folder.path().join("words.txt"), words).unwrap();
    let path = account["path"].as_str().unwrap();
    let import = ["keys", "import", "relay", "--from-file", "words.txt"];
    let import = [import.as_slice(), &["--work-factor", "10", "--path", path]].concat();
    run(net, &import).text();
    let members = [format!("Sam={}", net.address(1))];
    let account = ["--group-account", &net.address(7)];
    net.create_group("Swim Buddies", &members, &account)
}

#[test]
fn relay_init_writes_a_configuration_from_detected_values() {
    let net = Net::start();
    let error = run(&net, &["relay", "status"]).error();
    assert!(
        error.contains("make it with `folkmoot relay init`"),
        "{error}"
    );
    let group = prepared(&net);
    let written = run(&net, &["relay", "init", "--json"]).json();
    assert_eq!(written["groups"][0]["address"], group.as_str());
    assert_eq!(written["missing"], serde_json::json!([]));
    let config = std::fs::read_to_string(net.folder.path().join("relay.toml")).unwrap();
    for line in [
        "chain_id = \"folkmoot-local-1\"",
        "carrier = \"relay\"",
        "# listen = \"127.0.0.1:8080\"",
    ] {
        assert!(config.contains(line), "{line}: {config}");
    }
    let error = run(&net, &["relay", "init"]).error();
    assert!(
        error.contains("already exists and was not changed"),
        "{error}"
    );
    // The generated configuration works unedited, from any folder.
    let elsewhere = tempfile::TempDir::new().unwrap();
    let mut relay = command(&net, &["relay", "--json"]);
    relay
        .current_dir(&elsewhere)
        .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
        .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
    Daemon::start(relay).0.stop();
    assert!(net.folder.path().join("folkmoot.sqlite").exists());
    assert!(std::fs::read_dir(&elsewhere).unwrap().next().is_none());
}

#[test]
fn keys_in_a_legacy_location_are_reported() {
    let net = Net::start();
    prepared(&net);
    let mut new = command(&net, &["keys", "new", "second"]);
    let elsewhere = net.folder.path().join("elsewhere");
    let said = CommandOutput::of(&new.env("FOLKMOOT_HOME", &elsewhere).output().unwrap());
    let error = said.error();
    assert!(
        error.contains("is in an earlier version's location"),
        "{error}"
    );
    assert!(!elsewhere.exists(), "no second keystore is begun");
}

#[test]
fn a_key_is_renamed_and_removed_and_a_short_passphrase_refused() {
    let net = Net::start();
    let mut short = command(&net, &["keys", "new", "joe"]);
    let error = CommandOutput::of(&short.env("FOLKMOOT_PASSPHRASE", "a").output().unwrap()).error();
    assert!(error.contains("characters, but this one has 1"), "{error}");
    prepared(&net);
    let keys = || run(&net, &["keys", "list", "--json"]).json()["keys"].take();
    run(&net, &["keys", "rename", "relay", "relay"]).error();
    run(&net, &["keys", "rename", "relay", "north"]).text();
    let error = run(&net, &["keys", "remove", "north"]).error();
    assert!(error.contains("--yes"), "{error}");
    assert_eq!(keys()[0]["address"], net.address(7).as_str());
    run(&net, &["keys", "remove", "north", "--yes"]).text();
    assert_eq!(keys(), serde_json::json!([]));
}

#[test]
fn an_address_that_is_mistyped_or_no_group_is_named() {
    let net = Net::start();
    let group = prepared(&net);
    run(&net, &["relay", "init"]).text();
    let path = net.folder.path().join("relay.toml");
    let config = std::fs::read_to_string(&path).unwrap();
    for (address, words) in [
        (&group[..60], "checksum"),
        (&net.address(1), "broken  group"),
    ] {
        std::fs::write(&path, config.replace(&group, address)).unwrap();
        let doctor = command(&net, &["doctor", "--config", "relay.toml"])
            .output()
            .unwrap();
        let said = String::from_utf8_lossy(&doctor.stdout);
        assert!(!doctor.status.success() && said.contains(words), "{said}");
    }
}
