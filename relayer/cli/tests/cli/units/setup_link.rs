//! The link that sets up a new site.

use folkmoot_daemon::config::Home;
use folkmoot_site::{SetupLink, SiteHome};

#[test]
fn a_link_expires_and_a_new_one_replaces_it() {
    let folder = tempfile::tempdir().unwrap();
    let home = SiteHome::new(Home::find(Some(folder.path())).unwrap());
    let first = SetupLink::renew(&home, "http://localhost:1").unwrap();
    let moved = SetupLink::keep_or_renew(&home, "https://a.example").unwrap();
    assert_eq!(
        moved.url(),
        format!("https://a.example/setup/{}", first.token())
    );
    let expires: u64 = first.token().rsplit('-').next().unwrap().parse().unwrap();
    assert!(SetupLink::read(&home, expires - 1).is_some());
    assert!(SetupLink::read(&home, expires).is_none());
    SetupLink::renew(&home, "https://a.example").unwrap();
    assert_ne!(SetupLink::read(&home, 0).unwrap().token(), first.token());
}
