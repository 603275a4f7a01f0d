//! The accounts with which the relayer signs for the groups of a deployment.

use std::fs;
use std::sync::Arc;

use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    BasicAllowance, MsgGrantAllowance, MsgRevokeAllowance,
};
use cosmos_sdk_proto::{Any, Timestamp};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{COSMOS_PATH, Client, FeeGrant, Job, LocalSigner, Writer, WriterConfig};
use serde_json::Value;

use super::relayer::write_groups;
use super::{address_of, deploy, steps_of_kind};
use crate::cli::harness::{Net, assert_has};

const DEPOSIT: &str = "5000000ustake";

/// Returns the account that a group's rules name.
fn account_of(net: &Net, name: &str) -> Value {
    let shown = net.json(0, &["charter", "show", &address_of(net, name)]);
    let accounts = shown["charter"]["group_accounts"].as_array().unwrap();
    assert_eq!(accounts.len(), 1);
    accounts[0].clone()
}

/// Deploys the groups, and returns the name and number of each that has its own account.
fn numbers(net: &Net, names: &[&str]) -> Vec<(String, u64)> {
    write_groups(net, DEPOSIT, names);
    let steps = deploy(net, &[]);
    let relayer = steps_of_kind(&steps, "relayer")[0];
    let mut numbers = Vec::new();
    for own in relayer["group_accounts"].as_array().into_iter().flatten() {
        let name = own["group"].as_str().unwrap();
        assert_eq!(account_of(net, name), own["account"]);
        assert_ne!(own["account"], relayer["account"]);
        numbers.push((name.to_owned(), own["number"].as_u64().unwrap()));
    }
    numbers.sort();
    numbers
}

fn named(numbers: &[(&str, u64)]) -> Vec<(String, u64)> {
    let numbers = numbers.iter();
    numbers
        .map(|(name, number)| ((*name).to_owned(), *number))
        .collect()
}

fn check(net: &Net) -> String {
    net.text(0, &["relay", "check", "--home", "relayer"])
}

/// Sets up the folder as an operator would by hand, with a key from `secret`.
fn import_key(net: &Net, secret: &str, options: &str) {
    let home = net.folder.path().join("relayer");
    fs::create_dir(&home).unwrap();
    fs::write(home.join("passphrase"), "correct horse").unwrap();
    fs::write(net.folder.path().join("secret"), secret).unwrap();
    let keys = "--home relayer --passphrase-file relayer/passphrase";
    let import = format!("keys import relayer --from-file secret --work-factor 10 {keys}{options}");
    for line in [import, format!("relay init {keys}")] {
        net.text(0, &line.split(' ').collect::<Vec<_>>());
    }
}

#[test]
fn each_group_keeps_its_own_account_when_the_file_is_reordered_or_the_settings_are_lost() {
    let net = Net::start();
    let first = named(&[("North", 1), ("South", 2)]);
    assert_eq!(numbers(&net, &["North", "South"]), first);

    let all = named(&[("East", 3), ("North", 1), ("South", 2)]);
    assert_eq!(numbers(&net, &["East", "South", "North"]), all);
    fs::remove_file(net.folder.path().join("relayer/relay.toml")).unwrap();
    assert_eq!(numbers(&net, &["South", "East", "North"]), all);

    let checked = check(&net);
    assert_has(&checked, &["5000000"]);
    assert_eq!(checked.matches(" pays for ").count(), 3, "{checked}");
}

#[test]
fn a_relayer_without_a_deposit_needs_only_one_top_up() {
    let net = Net::start();
    write_groups(&net, DEPOSIT, &["North", "South"]);
    let file = net.folder.path().join("federation.toml");
    let text = fs::read_to_string(&file).unwrap();
    fs::write(&file, text.replace("deposit =", "# deposit =")).unwrap();
    let steps = deploy(&net, &[]);
    let relayer = steps_of_kind(&steps, "relayer")[0];
    assert_eq!(relayer["funded"], false);
    assert_eq!(steps.last().unwrap()["complete"], false);
    let code = relayer["restore_code"].as_str().unwrap();
    let key = fs::read_to_string(net.folder.path().join("relayer/relay.restore-key.json"));
    assert!(key.unwrap().contains(&code[code.len() - 4..]));

    let account = relayer["account"].as_str().unwrap();
    let said = net.text(0, &["keys", "fund", account]);
    assert_eq!(said.matches(account).count(), 1, "{said}");
    assert_eq!(check(&net).matches(" pays for ").count(), 2);
}

/// Has the deployer pay all fees of `grantee`, as an operator might.
async fn grant_by_hand(net: &Net, client: &Client, grantee: &str) {
    let field = |name: &str| net.started["accounts"][0][name].as_str().unwrap();
    let signer = LocalSigner::from_mnemonic_at(&field("mnemonic").into(), field("path")).unwrap();
    let grant = grant(&net.address(0), grantee, &BasicAllowance::default());
    send(client, signer, vec![grant]).await;
}

fn grant(granter: &str, grantee: &str, allowance: &BasicAllowance) -> Any {
    let grant = MsgGrantAllowance {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
        allowance: Some(Any::from_msg(allowance).unwrap()),
    };
    Any::from_msg(&grant).unwrap()
}

async fn send(client: &Client, signer: LocalSigner, messages: Vec<Any>) {
    let mut config = WriterConfig::new("wasm", "0.025ustake".parse().unwrap());
    config.gas_percent = 300;
    let writer = Writer::spawn(
        client.clone(),
        Arc::new(signer),
        Arc::new(SystemClock),
        config,
    );
    writer.unwrap().write(Job::of(messages)).await.unwrap();
}

#[test]
fn the_deployer_revokes_only_the_allowance_that_the_command_made() {
    let net = Net::start();
    write_groups(&net, DEPOSIT, &["North"]);
    let steps = deploy(&net, &[]);
    let relayer = steps_of_kind(&steps, "relayer")[0]["account"].as_str();
    let relayer = relayer.unwrap();
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let client = runtime.block_on(Client::connect(net.started["rpc"].as_str().unwrap()));
    let client = client.unwrap();
    let has_allowance = || {
        let allowance = runtime.block_on(client.fee_allowance(&net.address(0), relayer));
        allowance.unwrap().is_some()
    };
    assert!(!has_allowance());

    runtime.block_on(grant_by_hand(&net, &client, relayer));
    assert_eq!(numbers(&net, &["North", "South"]).len(), 2);
    assert!(has_allowance());
}

#[test]
fn groups_of_a_key_without_a_mnemonic_share_its_account() {
    let net = Net::start();
    import_key(&net, &"17".repeat(32), "");
    assert_eq!(numbers(&net, &["North", "South"]), []);
    assert_eq!(account_of(&net, "North"), account_of(&net, "South"));
    assert!(!check(&net).contains(" pays for "));
}

#[test]
fn a_group_that_was_created_with_the_shared_account_keeps_it() {
    let net = Net::start();
    import_key(&net, &format!("{}junk", "test ".repeat(11)), "");
    // Without its passphrase, the key's other accounts are unknown.
    let passphrase = net.folder.path().join("relayer/passphrase");
    fs::write(&passphrase, "forgotten").unwrap();
    assert_eq!(numbers(&net, &["North"]), []);

    fs::write(&passphrase, "correct horse").unwrap();
    assert_eq!(numbers(&net, &["South", "North"]), named(&[("South", 1)]));
    assert_eq!(check(&net).matches(" pays for ").count(), 1);
}

#[test]
fn no_group_gets_the_number_of_a_main_account_at_another_derivation_path() {
    let net = Net::start();
    import_key(
        &net,
        &format!("{}junk", "test ".repeat(11)),
        " --path m/44'/118'/0'/0/1",
    );
    assert_eq!(
        numbers(&net, &["North", "South"]),
        named(&[("North", 2), ("South", 3)])
    );
}

#[test]
fn a_grant_that_is_nearly_spent_or_about_to_expire_is_replaced() {
    let net = Net::start();
    let phrase = format!("{}junk", "test ".repeat(11));
    import_key(&net, &phrase, "");
    write_groups(&net, DEPOSIT, &["North", "South"]);
    let steps = deploy(&net, &[]);
    let granter = steps_of_kind(&steps, "relayer")[0]["account"]
        .as_str()
        .unwrap();
    let spent = BasicAllowance {
        spend_limit: vec![folkmoot_chain::coin(3_000, "ustake")],
        expiration: None,
    };
    let expiring = BasicAllowance {
        spend_limit: Vec::new(),
        expiration: Some(Timestamp {
            seconds: SystemClock.now().cast_signed() + 86_400,
            nanos: 0,
        }),
    };
    let grantees =
        ["North", "South"].map(|name| account_of(&net, name).as_str().unwrap().to_owned());
    let mut messages = Vec::new();
    for (grantee, allowance) in grantees.iter().zip([spent, expiring]) {
        let revocation = MsgRevokeAllowance {
            granter: granter.to_owned(),
            grantee: grantee.clone(),
        };
        messages.extend([
            Any::from_msg(&revocation).unwrap(),
            grant(granter, grantee, &allowance),
        ]);
    }
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let client = runtime
        .block_on(Client::connect(net.started["rpc"].as_str().unwrap()))
        .unwrap();
    let signer = LocalSigner::from_mnemonic_at(&phrase.into(), COSMOS_PATH).unwrap();
    runtime.block_on(send(&client, signer, messages));

    let listed = deploy(&net, &["--dry-run"]);
    assert_eq!(steps_of_kind(&listed, "difference").len(), 2, "{listed:#?}");
    deploy(&net, &[]);
    for grantee in &grantees {
        let grant = runtime.block_on(client.fee_grant(granter, grantee, "ustake"));
        assert_eq!(grant.unwrap(), Some(FeeGrant::default()));
    }
}
