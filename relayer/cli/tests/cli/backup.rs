//! `folkmoot backup` and `folkmoot restore`, on a running relayer.

use std::fs;

use folkmoot_chain::keystore::EthereumSigner;
use harness::browser::Visitor;
use harness::http;
use tempfile::TempDir;

use super::harness::{CommandOutput, Daemon, Net, assert_has, program};
use super::operator;
use super::relay::{command, prepared, run};
use super::serve::site::Site;

#[test]
fn a_running_relayer_is_saved_and_goes_on_from_another_home() {
    let net = Net::start();
    let group = prepared(&net);
    let folder = net.folder.path();
    assert_has(
        &run(&net, &["backup", "b.age"]).error(),
        &["there is no site or relayer"],
    );
    let mut relay = command(&net, &["relay", "--json"]);
    relay.env("FOLKMOOT_PAGES", "true");
    let (relay, started) = Daemon::start(relay);
    net.json(1, &["propose", &group, "--title", "BBQ"]);
    let api = started["api"].as_str().unwrap();
    run(
        &net,
        &["vote", &group, "1", "yes", "--key", "bob", "--relayer", api],
    )
    .text();
    fs::write(folder.join("sesame.txt"), "sesame\n").unwrap();
    let secret = ["--backup-passphrase-file", "sesame.txt"];
    assert_has(
        &run(&net, &[&["backup", "b.age"][..], &secret].concat()).text(),
        &[
            "the relayer's database",
            "comments",
            "keys/bob, keys/relay",
            "secret.txt (not a Folkmoot file)",
            "Keep a copy elsewhere",
            "is encrypted",
        ],
    );
    assert_has(
        &run(&net, &["restore", "b.age"]).error(),
        &["nothing was restored", "is running"],
    );
    relay.stop();

    let restore = ["restore", "b.age", "--home", "new", "--json"];
    assert_has(&run(&net, &restore).error(), &["--backup-passphrase-file"]);
    let restored = run(&net, &[&restore[..], &secret].concat()).json();
    assert_eq!(restored["keys"]["state"], "opened");
    let duties = |home| run(&net, &["relay", "duties", "--json", "--home", home]).text();
    assert_has(&duties("new"), &[&group]);

    let mut relay = command(&net, &["relay", "--json", "--home", "new"]);
    relay.env("FOLKMOOT_PAGES", "true");
    let (_relay, started) = Daemon::start(relay);
    let api = started["api"].as_str().unwrap();
    let (_, page) = http::get(api);
    assert_has(
        &page,
        &[
            "restored from a backup",
            "Counted votes and payments are safe",
        ],
    );
    net.json(1, &["propose", &group, "--title", "Picnic"]);
    run(
        &net,
        &["vote", &group, "2", "yes", "--key", "bob", "--relayer", api],
    )
    .text();
}

#[test]
fn an_exported_chain_verifies_and_replaces_no_file() {
    let site = Site::start();
    let export = |file| site.run(&["site", "export", file]);
    export("chain.gz").text();
    assert_has(&site.text(&["verify", "chain.gz"]), &["Replayed chain"]);
    assert_has(&export("chain.gz").error(), &["chain.gz already exists"]);
    assert_has(&export("usb/chain.gz").error(), &["there is no folder usb"]);
}

#[test]
fn a_relayer_with_the_web_app_comes_back_from_a_download_and_the_code_that_init_printed() {
    let net = Net::start();
    operator::prepared(&net);
    let folder = net.folder.path();
    let written = operator::run(&net, &["relay", "init", "--json"]).json();
    let code = written["restore_code"].as_str().unwrap();
    fs::write(folder.join("code.txt"), code.to_lowercase()).unwrap();
    let config = fs::read_to_string(folder.join("relay.toml")).unwrap();
    let web_app = "pages = true\nlisten = '127.0.0.1:0'\nadmin_listen = '127.0.0.1:0'\n";
    fs::write(folder.join("relay.toml"), format!("{web_app}{config}")).unwrap();
    let (relay, started) = Daemon::start(operator::command(&net, &["relay", "--json"]));

    let wallet = EthereumSigner::from_hex(&format!("{:064x}", 1).into()).unwrap();
    let mut host = Visitor::signed_in(started["api"].as_str().unwrap(), &wallet);
    let link = operator::run(&net, &["site", "host-link", "--json"]).json();
    host.send(link["link"].as_str().unwrap(), "become-host", &[]);
    host.waits_for("/host", "folkmoot-daily-");
    host.waits_for("/host", "No complete copy");
    let copy = http::block_on(host.download("download-copy"));
    fs::write(folder.join("copy.age"), copy).unwrap();
    host.waits_for("/host", "The last complete copy left");
    relay.stop();

    let empty = TempDir::new().unwrap();
    let mut restore = program(empty.path());
    restore.arg("restore").arg(folder.join("copy.age"));
    restore.stdin(fs::File::open(folder.join("code.txt")).unwrap());
    let restored = CommandOutput::of(&restore.output().unwrap()).text();
    assert_has(&restored, &["The passphrase opens the keys"]);
    let mut relay = program(empty.path());
    relay.args(["relay", "--json"]);
    let (_relay, started) = Daemon::start(relay);
    let (_, page) = http::get(started["api"].as_str().unwrap());
    assert_has(&page, &["restored from a backup"]);
}
