//! Two members-only clubs that share a joint group and its resources.

use harness::wait::eventually;

use super::{Site, found, text, wait_until_executed};
use crate::cli::harness::assert_has;

#[test]
fn a_partner_reads_the_joint_group_and_none_of_the_other_clubs_votes() {
    let mut site = Site::start();
    let upstream = ["--upstream-rule", "majority"];
    let farm = found(&site, "Farm", "ann", &[], &upstream);
    let mill = found(&site, "Mill", "bob", &[], &upstream);
    let create = format!(
        "group create --name Valley --preset equal-partners --member Farm=group:{farm}@3d --member Mill=group:{mill}@3d"
    );
    let valley = text(&site.json(&create.split(' ').collect::<Vec<_>>())["address"]);
    site.stop();
    site.restart_with(&["--commons", &valley]);
    site.wait_until_ready();

    let url = &site.addresses.url;
    let run = |key: &str, line: String| {
        let line = format!("{line} --key {key} --node {url}/rpc --relayer {url}");
        let passphrase = site.home().join("passphrase");
        let mut arguments: Vec<&str> = line.split(' ').collect();
        arguments.extend(["--passphrase-file", passphrase.to_str().unwrap()]);
        site.run(&arguments)
    };
    for (key, club) in [("ann", &farm), ("bob", &mill)] {
        // An invited group reads the name of the group that has invited it.
        let opened = run(key, format!("join {club} {valley} --lead-time 3d")).text();
        assert_has(&opened, &["Join Valley"]);
        run(key, format!("vote {club} 1 yes")).text();
        wait_until_executed(&site, club, 1);
    }
    let refused = run("bob", format!("vote {farm} 1 yes")).error();
    assert_has(&refused, &["is private"]);

    let events_of = |key: &str, own: &str| {
        eventually("the commons list the club's own vote", || {
            let list = [
                "event",
                "list",
                "--type",
                "governance",
                "--json",
                "--key",
                key,
            ];
            Some(site.run(&list).stdout).filter(|events| events.contains(own))
        })
    };
    events_of("ann", &farm);
    let events = events_of("bob", &mill);
    assert!(!events.contains(&farm), "{events}");
}
