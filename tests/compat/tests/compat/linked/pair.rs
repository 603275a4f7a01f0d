//! Runs a release's two linked sites on free ports, with one mail server.

use folkmoot_site::Settings;
use harness::mailbox::Mailbox;
use reqwest::{Method, RequestBuilder};

use crate::browser::Browser;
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
        let mut releases = Release::all();
        releases.retain(|release| release.has("linked"));
        assert!(!releases.is_empty(), "no linked sites are recorded");
        releases
            .into_iter()
            .map(move |release| Self::start(&release, days))
    }

    fn start(release: &Release, days: u64) -> Self {
        let mailbox = Mailbox::open();
        let start = |folder: &str, partner_url: &str| {
            let mut site = Hosted::of(release.clone(), folder);
            replace_addresses(&site, partner_url, &mailbox.url);
            site.start_after_days(days);
            site
        };
        // The town learns the lake's new address from the lake's first message.
        let town = start("linked/town", UNREACHABLE);
        let lake = start("linked/lake", &town.home().running().unwrap().url);
        Self {
            town,
            lake,
            mailbox,
        }
    }
}

/// Keeps a site away from the ports of the recording. It runs before any migration, so the table is the release's own.
fn replace_addresses(site: &Hosted, partner_url: &str, mail_server: &str) {
    let mut settings = Settings::read(&site.home()).unwrap();
    settings.public_url = None;
    settings.mail_server = Some(mail_server.to_owned());
    settings.write(&site.home()).unwrap();
    let database = rusqlite::Connection::open(site.path("home/folkmoot.sqlite")).unwrap();
    let changed = database.execute("UPDATE links SET partner_url = ?", [partner_url]);
    assert_eq!(changed.unwrap(), 1);
}

/// Returns the response's body. The request is a POST if `complete` gives it a body.
#[tokio::main(flavor = "current_thread")]
pub async fn fetch(
    site: &Hosted,
    path: &str,
    complete: impl FnOnce(RequestBuilder) -> RequestBuilder,
) -> Result<String, String> {
    let browser = Browser::new(site.home().running().unwrap().api);
    let (client, request) = complete(browser.request(Method::GET, path)).build_split();
    let mut request = request.unwrap();
    if request.body().is_some() {
        *request.method_mut() = Method::POST;
    }
    let response = client.execute(request).await.unwrap();
    let status = response.status();
    let body = response.text().await.unwrap();
    match status.is_success() {
        true => Ok(body),
        false => Err(format!("{path}: {status}: {body}")),
    }
}
