//! Tests of reading the configuration, and of its error messages.
//!
//! They have their own binary, because some change the environment and the working directory.

#![cfg(test)]

use std::path::Path;
use std::time::Duration;

use figment::Figment;
use figment::providers::{Format, Toml};
use folkmoot_daemon::config::{
    Config, ConfigError, GROUP_SETTINGS, Home, Known, Limits, SETTINGS, UncheckedGroup, example,
};
use folkmoot_daemon::internal::defaults;

const GROUP: &str = "wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3";

/// A home folder that doesn't exist.
fn nowhere() -> Home {
    Home::find(Some(Path::new("/no/such/home"))).unwrap()
}

fn read(toml: &str) -> Result<Config, ConfigError> {
    Config::of(&Figment::from(Toml::string(&defaults())).merge(Toml::string(toml)))
}

#[test]
fn a_short_file_and_defaults_make_a_configuration() {
    let text = format!(
        "nodes = [\"http://127.0.0.1:26657\", \"https://rpc.example.org\"]\n\
         carrier = \"carrier\"\n\
         [[groups]]\n\
         address = \"{GROUP}\"\n\
         key = \"cell-account\"\n"
    );
    let config = read(&text).unwrap();
    assert_eq!(config.nodes.len(), 2);
    assert_eq!(config.fees.gas_price.to_string(), "0.025ustake");
    assert_eq!(config.fees.max_gas_price.to_string(), "0.25ustake");
    assert_eq!(config.listen.port(), 8080);
    assert_eq!(config.poll_interval, Duration::from_secs(1));
    assert_eq!(config.groups[0].key.as_str(), "cell-account");
    assert_eq!(config.chain_id, None);
    assert_eq!(config.limits, Limits::default());
}

#[test]
fn an_invalid_value_is_reported_with_its_key() {
    let group = |address: &str, key: &str| {
        format!("[[groups]]\naddress = \"{address}\"\nkey = \"{key}\"\n")
    };
    let twice = format!("{}{}", group(GROUP, "a"), group(GROUP, "b"));
    let table: [(&str, &str); 27] = [
        ("nodes = []", "nodes is [], expected at least one"),
        (
            "nodes = [\"http://a\", \"ftp://b\"]",
            "nodes[1] is ftp://b, expected an address that starts with http",
        ),
        ("nodes = [\"http://\"]", "nodes[0] is http://, expected"),
        ("prefix = \"\"", "prefix is , expected an address prefix"),
        ("denom = \"1x\"", "denom is 1x, expected a denomination"),
        (
            "gas_price = \"0.025ustake\"",
            "gas_price is 0.025ustake, expected a number",
        ),
        ("gas_price = \"-1\"", "gas_price is -1, expected a number"),
        (
            "max_gas_price = \"0.01\"",
            "max_gas_price is 0.01, expected at least gas_price, which is 0.025",
        ),
        (
            "gas_price_percent = 90",
            "gas_price_percent is 90, expected 100 to 1000",
        ),
        ("max_gas = 5", "max_gas is 5, expected 1000000 or more"),
        (
            "fee_granter = \"carrier\"",
            "fee_granter is carrier, expected an address that starts with wasm1",
        ),
        (
            "listen = \"localhost\"",
            "listen is localhost, expected an address and port",
        ),
        (
            "admin_listen = \"127.0.0.1:8080\"",
            "admin_listen is 127.0.0.1:8080, expected a different address or port",
        ),
        (
            "proxies = [\"::1\", \"nginx\"]",
            "proxies[1] is nginx, expected an address such as",
        ),
        (
            "proxy_header = \"via\"",
            "proxy_header is via, expected x-forwarded-for or forwarded",
        ),
        (
            "max_requests_per_minute = 0",
            "max_requests_per_minute is 0, expected 1 or more",
        ),
        (
            "collector = \"127.0.0.1:4318\"",
            "collector is 127.0.0.1:4318, expected an address that starts with http://",
        ),
        (
            "client_timeout_s = 301",
            "client_timeout_s is 301, expected 1 to 300",
        ),
        (
            "poll_interval_ms = 1",
            "poll_interval_ms is 1, expected 10 to 60000",
        ),
        ("start_height = 0", "start_height is 0, expected 1 or more"),
        (
            "carrier = \"../key\"",
            "carrier is ../key, expected a key name",
        ),
        (
            "skip = [\"7/execute\"]",
            "skip[0] is 7/execute, expected a job such as",
        ),
        (
            "log_format = \"xml\"",
            "log_format is xml, expected text or json",
        ),
        (
            "log = \"folkmoot=chatty\"",
            "log is folkmoot=chatty, expected",
        ),
        (
            &group("cosmos1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3", "a"),
            "groups[0].address is cosmos1",
        ),
        (
            &group(GROUP, "a b"),
            "groups[0].key is a b, expected a key name",
        ),
        (
            &twice,
            "groups[1].address is wasm1pkptre7fdkl6gfrzlesjjvhxhlc3r4gm32kke3, expected each group once",
        ),
    ];
    for (line, expected) in table {
        let nodes = if line.starts_with("nodes") {
            ""
        } else {
            "nodes = [\"http://a:1\"]\n"
        };
        let error = read(&format!("{nodes}{line}")).unwrap_err().to_string();
        assert!(error.contains(expected), "{line}: {error}");
    }
}

#[test]
fn a_missing_an_unknown_and_a_mistyped_key_are_named() {
    for (text, expected) in [
        ("", "missing field `nodes`"),
        ("nodes = [\"http://a:1\"]\nlisen = \"x\"", "lisen"),
        ("nodes = \"http://a:1\"", "nodes"),
        (
            "nodes = [\"http://a:1\"]\npoll_interval_ms = \"soon\"",
            "poll_interval_ms",
        ),
    ] {
        let error = read(text).unwrap_err();
        assert!(matches!(error, ConfigError::Shape(_)), "{text}");
        assert!(error.to_string().contains(expected), "{text}: {error}");
    }
    let error = Config::read(Some(Path::new("no/such/file.toml")), &nowhere())
        .unwrap_err()
        .to_string();
    assert!(
        error.starts_with("configuration no/such/file.toml can't be read"),
        "{error}"
    );
}

#[test]
fn environment_variables_override_the_file_and_unrelated_ones_are_ignored() {
    figment::Jail::expect_with(|jail| {
        jail.create_file(
            "relay.toml",
            "nodes = [\"http://a:1\"]\nlisten = \"127.0.0.1:1\"",
        )?;
        jail.set_env("FOLKMOOT_LISTEN", "127.0.0.1:2");
        jail.set_env("FOLKMOOT_NODES", "[http://b:1]");
        jail.set_env("FOLKMOOT_PASSPHRASE", "sesame");
        let config = Config::read(Some(Path::new("relay.toml")), &nowhere()).unwrap();
        assert_eq!(config.listen.port(), 2);
        assert_eq!(config.nodes, ["http://b:1"]);
        assert!(!format!("{config:?}").contains("sesame"));
        jail.set_env("FOLKMOOT_LISTEN", "nowhere");
        let error = Config::read(Some(Path::new("relay.toml")), &nowhere())
            .unwrap_err()
            .to_string();
        assert!(error.contains("listen is nowhere"), "{error}");
        Ok(())
    });
}

#[test]
fn the_example_has_every_setting_with_its_comment_and_parses() {
    let plain = example(&Known::default());
    assert!(read(&plain).is_ok(), "{plain}");
    // The example must stay valid with every line uncommented.
    let set: String = plain
        .lines()
        .map(|line| match line.strip_prefix("# ") {
            Some(rest) if rest.contains(" = ") || rest.starts_with("[[") => format!("{rest}\n"),
            _ => format!("{line}\n"),
        })
        .collect();
    let config = read(&set).unwrap();
    assert_eq!(config.groups.len(), 1);
    for setting in SETTINGS.iter().chain(GROUP_SETTINGS) {
        assert!(
            setting.help.concat().len() > 10,
            "{} has no comment",
            setting.key
        );
        assert!(plain.contains(setting.help[0].trim()), "{}", setting.key);
    }
}

#[test]
fn an_invalid_option_is_named() {
    for (line, expected) in [
        (
            "gas_percent = 99",
            "gas_percent is 99, expected 100 to 1000",
        ),
        (
            "oidc_client_secret = \"sesame\"",
            "oidc_client_id is missing",
        ),
        ("oidc_max_token_age_s = 1", "is 1, expected 60 to 86400"),
        ("gas_percent = \"more\"", "(at gas_percent)"),
        ("public_rpc = \"https://a\"", "public_rest is missing"),
        (
            "public_rest = \"https://a\"\npublic_rpc = \"a\"",
            "public_rpc is a,",
        ),
    ] {
        let error = read(&format!("nodes = [\"http://a:1\"]\n{line}")).unwrap_err();
        assert!(error.to_string().contains(expected), "{line}: {error}");
    }
}

#[test]
fn known_values_are_filled_into_the_example() {
    let mut known = Known::default();
    known.text("nodes", "http://a:1");
    known.values[0].1 = format!("[{}]", known.values[0].1);
    known.text("chain_id", "one-\"1\"");
    known.groups.push(UncheckedGroup {
        address: GROUP.to_owned(),
        key: "cell".to_owned(),
        account: Some(7),
        members: None,
        partners: None,
        notify: None,
    });
    let config = read(&example(&known)).unwrap();
    assert_eq!(config.nodes, ["http://a:1"]);
    assert_eq!(config.chain_id.as_deref(), Some("one-\"1\""));
    assert_eq!(config.groups[0].key.as_str(), "cell");
}

#[test]
fn files_default_to_the_home_folder_and_misplaced_files_are_reported() {
    figment::Jail::expect_with(|jail| {
        let (stands, home) = (jail.directory().to_owned(), jail.create_dir("home")?);
        let home = Home::find(Some(&home)).unwrap();
        jail.create_file("home/relay.toml", "nodes = [\"http://a:1\"]")?;
        let config = Config::read(None, &home).unwrap();
        assert_eq!(config.keystore, home.folder().join("keys"));
        assert_eq!(config.database, home.folder().join("folkmoot.sqlite"));
        // Another program's `keys` folder is ignored.
        jail.create_dir("keys")?;
        assert!(Config::read(None, &home).is_ok());
        for left in ["keys/relay.age", "folkmoot.sqlite"] {
            jail.create_file(left, "")?;
            let error = Config::read(None, &home).unwrap_err().to_string();
            let left = stands.join(left.trim_end_matches("/relay.age"));
            assert!(
                error.contains(&format!("{} is in an earlier", left.display())),
                "{error}"
            );
            assert!(error.contains("mv '"), "{error}");
            let moved = home.folder().join(left.file_name().unwrap());
            std::fs::rename(&left, moved).unwrap();
            assert!(Config::read(None, &home).is_ok());
        }
        jail.set_env("FOLKMOOT_DATABASE", "here.sqlite");
        assert_eq!(
            Config::read(None, &home).unwrap().database,
            Path::new("here.sqlite")
        );
        Ok(())
    });
}
