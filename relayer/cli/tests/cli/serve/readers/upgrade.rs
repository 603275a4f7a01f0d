//! A site whose chain an earlier release had closed to strangers.

use super::{Site, Voter, found};

#[test]
fn the_public_groups_of_a_closed_chain_become_members_only_once() {
    let mut site = Site::start();
    let earlier = found(&site, "North", "ann", &[&Voter::new(1)], &["--public"]);
    let statuses = |site: &Site, group: &str| {
        let balances = format!("/rpc/cosmos/bank/v1beta1/balances/{group}");
        [
            site.get(&format!("/groups/{group}")).0,
            site.get(&balances).0,
        ]
    };
    assert_eq!(statuses(&site, &earlier), [200, 200]);
    site.stop();

    let file = site.home().join("site.toml");
    let settings = std::fs::read_to_string(&file).unwrap();
    std::fs::write(&file, format!("{settings}closed_chain = true\n")).unwrap();
    site.restart();
    site.wait_until_ready();
    assert_eq!(statuses(&site, &earlier), [403, 401]);
    assert!(
        !std::fs::read_to_string(&file)
            .unwrap()
            .contains("closed_chain")
    );
    site.json(&["propose", &earlier, "--title", "Seeds", "--key", "ann"]);

    let later = found(&site, "South", "bob", &[&Voter::new(2)], &["--public"]);
    site.stop();
    site.restart();
    site.wait_until_ready();
    assert_eq!(statuses(&site, &earlier), [403, 401]);
    assert_eq!(statuses(&site, &later), [200, 200]);
}
