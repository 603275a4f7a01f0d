//! A club from the wizard on a whole site. Its members have passkeys, and those who were invited get mail.

use std::collections::BTreeMap;

use folkmoot_chain::{Client, Node};
use harness::browser::{Browser, Visitor, between};
use harness::club::{HIKERS, NewClub, confirm_officers, join, link_in, mail_invitations};
use harness::http::block_on;
use harness::mailbox::Mailbox;
use harness::wait::eventually;

use crate::cli::serve::host::{finish_setup, first_setup_path};
use crate::cli::serve::site::Site;
use crate::cli::serve::text;

const PUBLIC_URL: &str = "http://localhost:1";
pub const ENVIRONMENT: [(&str, &str); 1] = [("FOLKMOOT_PUBLIC_URL", PUBLIC_URL)];

pub struct Sessions {
    pub group: String,
    /// Each member's cookies, which outlast a restart on another port.
    cookies: BTreeMap<&'static str, BTreeMap<String, String>>,
}

impl Sessions {
    /// Returns a stopped site whose club has this many open proposals.
    pub fn found(mailbox: &Mailbox, proposals: usize) -> (Site, Self) {
        let mut site = Site::unstarted(&ENVIRONMENT);
        site.environment.extend([
            ("FOLKMOOT_MAIL_SERVER", &*mailbox.url.clone().leak()),
            ("FOLKMOOT_MAIL_FROM", "club@example.org"),
        ]);
        site.restart();
        let mut members = HIKERS.map(|name| browser(&site, name));
        for member in &mut members {
            block_on(member.sign_in("/my-data")).shows(200, "");
        }

        let [founder, invited @ ..] = &mut members;
        finish_setup(founder, &first_setup_path(&site));
        let group = block_on(NewClub::new("Hikers", &HIKERS).create(founder));
        block_on(mail_invitations(founder, &group, 1));
        let chain_id = text(&site.started["chain_id"]);
        let mut mails = Vec::new();
        for person in invited {
            let recipient = format!("{}@example.org", person.name().to_lowercase());
            let link = eventually("the invitation is mailed", || {
                mails.extend(mailbox.new_mail());
                let mail = mails.iter().find(|mail| mail.contains(&recipient))?;
                Some(link_in(mail))
            });
            block_on(join(person, &chain_id, &group, &link));
            wait_for_journal(&site);
        }
        for member in &mut members {
            block_on(confirm_officers(member, &group));
            wait_for_journal(&site);
        }

        let form = format!("/groups/{group}/propose/statement");
        for number in 1..=proposals {
            let title = format!("Walk {number}");
            let founder = members[0].open(&form);
            founder.send(&form, "review", &[("title", &title)]).sign();
            founder.waits_for(&format!("/groups/{group}/proposals/{number}"), &title);
        }
        site.stop();
        let cookies = members.map(|member| (member.name(), member.0.cookies));
        let cookies = cookies.into();
        (site, Self { group, cookies })
    }

    pub fn member(&self, site: &Site, name: &'static str) -> Visitor {
        let mut member = browser(site, name);
        member.cookies.clone_from(&self.cookies[name]);
        member
    }

    pub fn proposal_page(&self, number: usize) -> String {
        format!("/groups/{}/proposals/{number}", self.group)
    }
}

fn browser(site: &Site, name: &'static str) -> Visitor {
    let mut browser = block_on(Browser::at(site.addresses.api.clone(), name));
    PUBLIC_URL.clone_into(&mut browser.site_url);
    Visitor(browser)
}

pub fn node(site: &Site) -> Client {
    block_on(Client::connect(&site.addresses.node)).unwrap()
}

/// Returns the height of the last block that the pages show.
pub fn journal_height(site: &Site) -> u64 {
    let (_, metrics) = site.admin("/metrics");
    let height = between(&metrics, "\nfolkmoot_journal_height ", "\n");
    height.parse().unwrap()
}

pub fn wait_for_journal(site: &Site) {
    let height = block_on(node(site).status()).unwrap().height;
    eventually("the journal has read the last block", || {
        (journal_height(site) >= height).then_some(())
    });
}
