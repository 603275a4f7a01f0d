//! `folkmoot keys`, and signing with keys from the keystore.

use std::process::Command;

use super::harness::{CommandOutput, Net};

/// The key from the ballot format's test vectors, and its address.
const HEX: &str = "4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318";
const ETHEREUM: &str = "0x2c7536e3605d9c16a7a3d7b1898e529396a65c23";

/// Runs a command without the test chain's mnemonic, so that it has to use the keystore.
fn run(net: &Net, arguments: &[&str], passphrase: Option<&str>) -> CommandOutput {
    let mut command: Command = net.command(0);
    command.env_remove("FOLKMOOT_MNEMONIC").args(arguments);
    if let ["keys", "import", ..] = arguments {
        // A low work factor also speeds up every later use of the key.
        command.args(["--work-factor", "10"]);
    }
    if let Some(passphrase) = passphrase {
        command.env("FOLKMOOT_PASSPHRASE", passphrase);
    }
    CommandOutput::of(&command.output().unwrap())
}

#[test]
fn a_key_is_stored_used_to_sign_and_exported() {
    let net = Net::start();
    let account = &net.started["accounts"][1];
    let (mnemonic, path) = (
        account["mnemonic"].as_str().unwrap(),
        account["path"].as_str().unwrap(),
    );
    std::fs::write(net.folder.path().join("words.txt"), mnemonic).unwrap();
    std::fs::write(net.folder.path().join("hex.txt"), HEX).unwrap();
    let with = Some("correct horse");
    let none = run(&net, &["keys", "list"], None).text();
    assert!(none.contains("There are no keys yet"), "{none}");
    let error = run(
        &net,
        &["keys", "import", "sam", "--from-file", "words.txt"],
        None,
    )
    .error();
    assert!(
        error.contains("no passphrase: set FOLKMOOT_PASSPHRASE"),
        "{error}"
    );
    let import = [
        "keys",
        "import",
        "sam",
        "--from-file",
        "words.txt",
        "--path",
        path,
        "--json",
    ];
    assert_eq!(
        run(&net, &import, with).json()["address"],
        net.address(1).as_str()
    );
    let listed = run(&net, &["keys", "list", "--json"], None).json();
    assert_eq!(listed["keys"][0]["name"], "sam");
    assert!(!listed.to_string().contains("mnemonic"));

    // All keys in a keystore share one passphrase.
    let bob = [
        "keys",
        "import",
        "bob",
        "--ethereum",
        "--from-file",
        "hex.txt",
        "--json",
    ];
    let error = run(&net, &bob, Some("wrong")).error();
    assert!(error.contains("the passphrase does not open"), "{error}");
    assert_eq!(run(&net, &bob, with).json()["address"], ETHEREUM);
    let error = run(&net, &bob, with).error();
    assert!(error.contains("/keys/bob.age already"), "{error}");
    assert_eq!(
        run(&net, &["keys", "export", "sam"], with).text().trim(),
        mnemonic
    );

    // With two keys in the keystore, the user has to say which one signs.
    let members = [format!("Sam={}", net.address(1)), format!("Bob={ETHEREUM}")];
    let group = net.create_group("Swim Buddies", &members, &[]);
    let give = ["treasury", "contribute", &group, "5ustake", "--json"];
    let error = run(&net, &give, with).error();
    assert!(error.contains("/keys contains bob, sam"), "{error}");
    run(&net, &[give.as_slice(), &["--key", "sam"]].concat(), with).json();
    assert_eq!(net.funds(&group), "5");
    let error = run(&net, &[give.as_slice(), &["--key", "bob"]].concat(), with).error();
    assert!(
        error.contains("key bob is an Ethereum key, which can sign ballots"),
        "{error}"
    );

    // With an Ethereum key, a dry run needs neither passphrase nor relayer. A real vote needs both.
    net.json(1, &["propose", &group, "--title", "BBQ"]);
    let vote = ["vote", &group, "1", "yes", "--key", "bob"];
    let words = run(&net, &[vote.as_slice(), &["--dry-run"]].concat(), None).text();
    assert!(
        words.contains("Bob, member 2 of Swim Buddies, would vote yes on #1 BBQ."),
        "{words}"
    );
    assert!(words.contains("Nothing was signed or sent."), "{words}");
    let error = run(&net, &vote, with).error();
    assert!(
        error.contains("choose a relayer to submit its ballot with --relayer"),
        "{error}"
    );
    let doctor = run(&net, &["doctor"], Some("wrong"));
    assert_eq!(doctor.code, 1);
    assert!(
        doctor
            .stdout
            .contains("broken  keystore: the passphrase does not open"),
        "{doctor:?}"
    );
}

#[test]
fn a_recovery_phrase_gives_the_same_key_however_its_lines_are_broken() {
    // The first 12 of these words are a valid phrase too.
    const ROWS: &str = "festival net junior identify message inherit alpha genuine arrive cry horse give\n\
        correct address primary nephew below valid fiscal movie giant share marble snack\n";
    let net = Net::start();
    let import = |name: &str, text: &str| {
        std::fs::write(net.folder.path().join(name), text).unwrap();
        let import = ["keys", "import", name, "--from-file", name, "--json"];
        run(&net, &import, Some("correct horse")).json()["address"].clone()
    };
    let expected = import("line", &ROWS.replace('\n', " "));
    assert_eq!(import("rows", ROWS), expected);
    assert_eq!(import("column", &ROWS.replace(' ', "\r\n")), expected);
    assert_ne!(import("half", ROWS.lines().next().unwrap()), expected);
}
