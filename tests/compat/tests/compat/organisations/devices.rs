//! Hedy added a second passkey, Tablet, in both of her groups.

use harness::keys::Passkey;
use harness::wait::until;
use serde_json::json;

use super::member::Member;
use super::start;
use crate::release::Release;

#[test]
fn a_second_device_signs_in_shares_its_members_mail_and_votes() {
    let (site, _mailbox) = start(Release::named("d9e080df"));
    let mut tablet = Member::signed_in(&site, "Tablet");
    for group in ["hikers", "hall"] {
        let members = tablet.items(group, "members");
        let hedy = members.iter().find(|member| member["name"] == "Hedy");
        let wallets = &hedy.unwrap()["holder"]["keys"]["wallets"];
        let wallets = wallets.as_array().unwrap();
        assert_eq!(wallets.len(), 2, "{wallets:?}");
        for name in ["Hedy", "Tablet"] {
            let passkey = json!({ "passkey": Passkey::of(name).key() });
            assert!(wallets.contains(&passkey), "{name}: {wallets:?}");
        }
    }
    tablet.assert_page_shows("/notifications", "hedy@example.org");

    // Hedy has seat 1, and Hugo has voted already.
    tablet.vote_yes("hall", 2);
    until("the second device's vote counts as Hedy's", || {
        tablet.lines("hall", "proposals/2/votes", &["seat"]) == ["1", "2"]
    });
}
