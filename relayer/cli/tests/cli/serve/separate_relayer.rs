//! `folkmoot relay` on another computer, against a site's chain.

use harness::wait::eventually;
use tempfile::TempDir;

use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::harness::{CommandOutput, Daemon, assert_has, program};

#[test]
fn the_configuration_from_init_works_once_the_host_has_opened_an_account() {
    let site = Site::start();
    let members = [Voter::new(1)];
    let group = club(&site, "North", &["ann"], &members);
    site.json(&["propose", &group, "--title", "Seeds", "--key", "ann"]);

    let folder = TempDir::new().unwrap();
    let command = |arguments: &[&str]| {
        let mut command = program(folder.path());
        command
            .args(arguments)
            .env("FOLKMOOT_PASSPHRASE", "correct horse")
            .env("FOLKMOOT_LISTEN", "127.0.0.1:0")
            .env("FOLKMOOT_ADMIN_LISTEN", "127.0.0.1:0");
        command
    };
    let run = |arguments: &[&str]| CommandOutput::of(&command(arguments).output().unwrap());
    let key = run(&["keys", "new", "relayer", "--work-factor", "10", "--json"]).json();
    let address = text(&key["address"]);
    let remedy = format!("folkmoot keys fund {address} 1ustake");

    let node = text(&site.started["rpc"]);
    assert_has(&run(&["relay", "init", "--node", &node]).text(), &[&remedy]);
    let checked = run(&["relay", "check"]);
    assert_eq!(checked.code, 1, "{checked:?}");
    assert_has(&checked.stdout, &[&remedy]);

    site.text(&["keys", "fund", &address, "1ustake"]);
    assert_has(&run(&["relay", "check"]).text(), &["needs no coins"]);

    let config = folder.path().join("relay.toml");
    let groups = format!("\n[[groups]]\naddress = \"{group}\"\nkey = \"relayer\"\n");
    std::fs::write(&config, std::fs::read_to_string(&config).unwrap() + &groups).unwrap();
    let (_relayer, started) = Daemon::start(command(&["relay", "--json"]));
    let relayer = text(&started["api"]);
    let vote = [
        "vote",
        &group,
        "1",
        "yes",
        "--key",
        "ann",
        "--relayer",
        &relayer,
    ];
    eventually("the other relayer submits a vote", || {
        let voted = site.run(&vote);
        (voted.code == 0).then(|| assert_has(&voted.stdout, &["Submitted"]))
    });
}
