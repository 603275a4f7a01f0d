//! A deployment file that asks for a relayer.

use std::fs;

use folkmoot_api::action::Action;
use folkmoot_services::paths;
use folkmoot_store::Lock;

use super::{address_of, deploy, edit_file, manifest, steps_of_kind, write_file};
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
    assert_eq!(steps_of_kind(&second, "relayer")[0]["needs_restart"], false);

    let config = fs::read_to_string(home.join("relay.toml")).unwrap();
    for group in manifest(&net)["groups"].as_array().unwrap() {
        let address = group["address"].as_str().unwrap();
        assert_eq!(config.matches(address).count(), 1, "{config}");
    }
    let checked = net.text(0, &["relay", "check", "--home", "relayer"]);
    assert_has(&checked, &["7654321"]);

    fs::remove_dir_all(home).unwrap();
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert_has(
        &error,
        &["its key relayer is missing", "restore the relayer's folder"],
    );
}

#[test]
fn a_deployment_is_not_called_done_while_its_relayer_has_no_coins() {
    let net = Net::start();
    write_groups(&net, "7654321ustake", &["North"]);
    edit_file(&net, "deposit =", "# deposit =");
    let said = net.text(0, &["deploy", "federation.toml"]);
    assert_has(&said, &["The relayer can't pay fees yet"]);
    assert!(!said.contains("Everything is done"), "{said}");
    let said = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_has(&said, &["The relayer can't pay fees yet"]);
    assert!(!said.contains("Nothing needs to change"), "{said}");

    edit_file(&net, "# deposit =", "deposit =");
    let said = net.text(0, &["deploy", "federation.toml"]);
    assert_has(&said, &["Everything is done"]);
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

#[test]
fn a_webhook_reaches_only_the_relayers_settings_and_leaves_with_its_key() {
    const SECRET: &str = "hooks/s3cret";
    let net = Net::start();
    write_groups(&net, "1000ustake", &["North"]);
    let notify = format!("notify = \"https://chat.example.org/{SECRET}\"\n");
    edit_file(&net, "seats =", &format!("{notify}seats ="));
    let read = |name: &str| fs::read_to_string(net.folder.path().join(name)).unwrap();
    for more in [&["--dry-run"][..], &[], &["--json"]] {
        let said = net.run(0, &[&["deploy", "federation.toml"], more].concat());
        assert!(!format!("{said:?}").contains(SECRET), "{said:?}");
        said.text();
    }
    assert_has(&read("relayer/relay.toml"), &[&notify, "members = 1\n"]);
    assert!(!read("federation.manifest.json").contains(SECRET));

    edit_file(&net, "https://", "");
    let error = net.error(0, &["deploy", "federation.toml"]);
    assert!(
        error.contains("`notify` must be a URL") && !error.contains(SECRET),
        "{error}"
    );
    edit_file(&net, &notify.replace("https://", ""), "");
    deploy(&net, &[]);
    assert!(!read("relayer/relay.toml").contains(SECRET));
}

#[test]
fn a_new_key_replaces_a_lost_one_except_in_a_group_that_has_dismissed_the_relayer() {
    let net = Net::start();
    write_groups(&net, "5000000ustake", &["North", "South"]);
    deploy(&net, &[]);
    let (south, own_relayer) = (address_of(&net, "South"), net.address(3));
    net.text(
        1,
        &["charter", "change", &south, "--group-account", &own_relayer],
    );
    net.text(1, &["vote", &south, "1", "yes"]);
    net.text(1, &["execute", &south, "1"]);
    fs::remove_dir_all(net.folder.path().join("relayer/keys")).unwrap();

    edit_file(&net, "home =", "key = \"second\"\nhome =");
    let listed = net.text(0, &["deploy", "federation.toml", "--dry-run"]);
    assert_has(&listed, &["it uses the key second", "North must decide"]);
    assert!(!listed.contains("South must decide"), "{listed}");
    let steps = deploy(&net, &[]);
    let [decision] = steps_of_kind(&steps, "decision")[..] else {
        panic!("{steps:#?}");
    };
    assert_eq!(decision["group"], "North");
    let actions = manifest(&net)["decisions"][0]["actions"][0].to_string();
    let north = address_of(&net, "North");
    net.text(
        1,
        &["propose", &north, "--title", "Key", "--action", &actions],
    );
    net.text(1, &["vote", &north, "1", "yes"]);
    assert_eq!(deploy(&net, &[]).last().unwrap()["complete"], true);

    let steps = deploy(&net, &[]);
    let signing = &steps_of_kind(&steps, "relayer")[0]["group_accounts"];
    assert_eq!(signing.as_array().unwrap().len(), 1, "{signing}");
    let named = net.json(0, &["charter", "show", &north])["charter"]["group_accounts"].clone();
    assert_eq!(named, serde_json::json!([signing[0]["account"]]));
    let checked = net.text(0, &["relay", "check", "--home", "relayer"]);
    assert_has(&checked, &["5000000", " pays for second"]);
}

#[test]
fn with_the_web_app_a_group_gets_a_link_that_has_its_actions() {
    let net = Net::start();
    write_groups(&net, "1000ustake", &["North"]);
    edit_file(&net, "seats =", "representatives = [\"Ann\"]\nseats =");
    let steps = deploy(&net, &["--localnet"]);
    let how = steps_of_kind(&steps, "decision")[0]["state"]["how"]
        .as_str()
        .unwrap();
    let actions = [Action::appoint(1_u32)];
    let path = paths::prepared(&address_of(&net, "North"), "Ann speaks for us", &actions);
    assert!(
        how.ends_with(&format!(" http://localhost:8080{path}")),
        "{how}"
    );
}
