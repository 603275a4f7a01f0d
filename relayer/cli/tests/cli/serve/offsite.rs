//! The restore code, and the copies that leave a site by mail or as a download.

use std::fs;

use ::harness::mailbox::{END_OF_MESSAGE, Mailbox};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use harness::browser::{Visitor, between};
use harness::club::NewClub;
use harness::http::block_on;
use harness::wait::eventually;

use super::computer::Computer;
use super::host::{finish_setup, first_setup_path, path_of, shown_code, signed_in};
use super::site::{Site, Voter};
use super::{club, text};
use crate::cli::harness::{CommandOutput, assert_has};

const TASK: &str = "Your site needs you: Off-site copy";
const CODE_PAGE: &str = "/host/restore-code";

/// A site whose host has confirmed her address, and is the only member of a private club.
struct Hosted {
    site: Site,
    computer: Computer,
    mailbox: Mailbox,
    host: Visitor,
    code: String,
    group: String,
}

impl Hosted {
    fn start() -> Self {
        let (computer, mailbox) = (Computer::trusted_on_day(0), Mailbox::open());
        let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "http://localhost:1")]);
        let mail = format!(
            "mail_server = '{}'\nmail_from = 'club@example.org'\n",
            mailbox.url
        );
        fs::write(site.home().join("relay.toml"), mail).unwrap();
        site.restart_on(&computer);
        let mut host = signed_in(&site, 1);
        let code = finish_setup(&mut host, &first_setup_path(&site));
        let fields = [("mail", "hal@example.org"), ("often", "digest")];
        host.send("/notifications", "subscribe", &fields);
        let confirmation = eventually("a link is mailed", || mailbox.new_mail().pop());
        let token = between(&confirmation, "/mail/", ">");
        host.send(&format!("/mail/{token}/confirm"), "confirm-mail", &[]);
        let choir = NewClub::new("Choir", &["Hal Voss"]).without_officers();
        let group = block_on(choir.with(&[("members", "")]).create(&mut host));
        Self {
            site,
            computer,
            mailbox,
            host,
            code,
            group,
        }
    }

    /// Saves the attachment of the next weekly mail as `copy.age`, and returns the mail.
    fn receive_copy(&self) -> String {
        let mail = eventually("a copy is mailed", || {
            self.computer.end_minute();
            let mut mails = self.mailbox.new_mail().into_iter();
            mails.find(|mail| mail.contains("Subject: The weekly copy"))
        });
        // The test's server drops each "=" that ends a line, so the padding may be missing.
        let (_, attachment) = mail.rsplit_once("base64\n\n").unwrap();
        let (encoded, _) = attachment.split_once("--").unwrap();
        let mut encoded = encoded.replace(['\n', '='], "");
        encoded += &"=".repeat(encoded.len().next_multiple_of(4) - encoded.len());
        let file = self.site.folder.path().join("copy.age");
        fs::write(file, BASE64_STANDARD.decode(encoded).unwrap()).unwrap();
        mail
    }

    fn go_to_day(&mut self, day: i64) {
        self.computer.set_day(day);
        self.site.wait_until_ready();
        self.host = signed_in(&self.site, 1);
    }
}

/// Restores `copy.age` in place of the site's home.
fn restore(site: &mut Site, code: &str) -> CommandOutput {
    site.kill();
    fs::remove_dir_all(site.home()).unwrap();
    fs::write(site.folder.path().join("code.txt"), code).unwrap();
    site.run(&["restore", "copy.age", "--identity", "code.txt"])
}

fn become_host(site: &Site, number: usize) -> Visitor {
    let mut host = signed_in(site, number);
    let link = path_of(&text(&site.json(&["site", "host-link"])["link"]));
    host.send(&link, "become-host", &[]);
    host
}

#[test]
fn a_copy_is_mailed_weekly_after_a_change_and_without_files_if_the_server_refuses_it() {
    let mut hosted = Hosted::start();
    hosted.receive_copy();
    hosted.host.waits_for("/host", "folkmoot-new-group-");
    hosted
        .host
        .waits_for("/host", "The last complete copy left");

    hosted.go_to_day(8);
    hosted
        .host
        .waits_for("/host", "Nothing has changed since then");
    hosted.host.open("/").shows(200, "Choir").lacks(TASK);

    let documents = format!("/groups/{}/documents", hosted.group);
    block_on(
        hosted
            .host
            .open(&documents)
            .attach("minutes.txt", "We met."),
    );
    assert_has(&hosted.host.open(&documents).html, &["minutes.txt"]);
    let mut has_refused = false;
    hosted.mailbox.apply(move |line| {
        let is_first = line == END_OF_MESSAGE && !std::mem::replace(&mut has_refused, true);
        is_first.then_some("552 5.3.4 Message size exceeds fixed limit")
    });
    hosted.go_to_day(9);
    assert_has(&hosted.receive_copy(), &["leaves out 1 attached file"]);
    hosted.host.waits_for("/", TASK);
    block_on(hosted.host.open("/host").download("download-copy"));
    hosted.host.open("/").shows(200, "Choir").lacks(TASK);

    let restored = restore(&mut hosted.site, &hosted.code).text();
    assert_has(&restored, &["lacks 1 attached file", "Choir: minutes.txt"]);
}

#[test]
fn a_host_without_a_code_gets_a_task_and_a_replaced_code_is_refused() {
    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "http://localhost:1")]);
    club(&site, "North", &["nia"], &[Voter::new(1)]);
    let mut host = become_host(&site, 1);
    host.waits_for("/host", "You have no restore code");
    assert_has(&host.open("/").html, &[TASK]);
    let mut member = signed_in(&site, 2);
    assert_eq!(member.open(CODE_PAGE).status, 403);

    let (old, old_id) = shown_code(host.open(CODE_PAGE)).unwrap();
    let (new, new_id) = shown_code(host.open(CODE_PAGE)).unwrap();
    for (id, code, answer) in [
        (&old_id, &old, "The code is right"),
        (&new_id, &old, "a different code"),
        (&new_id, &new, "The code is right"),
    ] {
        let fields = [("shown", id.as_str()), ("restore-code", code)];
        assert_has(
            &host.send(CODE_PAGE, "use-restore-code", &fields).html,
            &[answer],
        );
    }
    assert_eq!(member.send("/host", "download-copy", &[]).status, 403);

    let mut successor = become_host(&site, 2);
    assert_has(&successor.html, &["may not have the code"]);
    let check = format!("{CODE_PAGE}?check=yes");
    for (code, answer) in [(&old, "may be an earlier one"), (&new, "No complete copy")] {
        successor.send(&check, "check-restore-code", &[("restore-code", code)]);
        assert_has(&successor.html, &[answer]);
    }

    site.text(&["backup", "backup.tar.gz"]);
    site.kill();
    fs::remove_dir_all(site.home()).unwrap();
    site.text(&["restore", "backup.tar.gz"]);
    site.restart();
    become_host(&site, 2).waits_for("/host", "may not have the code");
}
