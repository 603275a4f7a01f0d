//! Runs a release's two linked sites on free ports, with one mail server.

use harness::mailbox::Mailbox;

use crate::release::Release;
use crate::site::hosted::Hosted;

/// Nothing can listen on port 0.
const UNREACHABLE: &str = "http://localhost:0";

pub struct Pair {
    pub town: Hosted,
    pub lake: Hosted,
    pub mailbox: Mailbox,
}

impl Pair {
    /// Starts each release's sites this long after their recording.
    pub fn all_after_days(days: u64) -> impl Iterator<Item = Self> {
        Release::all_with("linked")
            .into_iter()
            .map(move |release| Self::start(&release, days))
    }

    fn start(release: &Release, days: u64) -> Self {
        let mailbox = Mailbox::open();
        let start = |folder: &str, partner_url: &str| {
            let mut site = Hosted::of(release.clone(), folder);
            site.use_mailbox(&mailbox);
            replace_partner_url(&site, partner_url);
            site.start_after_days(days);
            site
        };
        // The town learns the lake's new address from the lake's first message.
        let town = start("linked/town", UNREACHABLE);
        let lake = start("linked/lake", &town.addresses().url);
        Self {
            town,
            lake,
            mailbox,
        }
    }
}

/// Runs before any migration, so the table is the release's own.
fn replace_partner_url(site: &Hosted, partner_url: &str) {
    let database = rusqlite::Connection::open(site.path("home/folkmoot.sqlite")).unwrap();
    let changed = database.execute("UPDATE links SET partner_url = ?", [partner_url]);
    assert_eq!(changed.unwrap(), 1);
}
