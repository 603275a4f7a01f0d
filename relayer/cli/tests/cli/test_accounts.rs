//! `deploy` warns of the example's wallets, except on a development chain.

use super::harness::{Net, assert_has};
use super::serve::site::Site;

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/files/joint-venture.toml");

#[test]
fn deploy_warns_of_test_accounts_except_on_a_development_chain() {
    let deploy = ["deploy", EXAMPLE, "--dry-run"];
    assert_has(
        &Site::start().run(&deploy).stderr,
        &[
            "warning: group Outdoor Enthusiasts of Maine uses test accounts",
            "Ann, Ben",
        ],
    );

    let local = Net::start().run(0, &deploy);
    assert!(!local.stderr.contains("test accounts"), "{}", local.stderr);
    assert_has(&local.text(), &["The plan"]);
}
