//! Mail settings, in set-up, on the host's page and with commands.

use ::harness::mailbox::{END_OF_MESSAGE, Mailbox};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use harness::wait::eventually;

use super::computer::Computer;
use super::host::{complete_setup, first_setup_path, signed_in};
use super::site::Site;
use super::text;
use crate::cli::harness::{CommandOutput, assert_has};

const UNVERIFIED: &str = "554 Message rejected: Email address is not verified: club@example.org";
const PASSWORD: &str = " p#ss/w?rd@:%41 ñ&+ ";

fn require_password(mailbox: &Mailbox, password: &str) {
    let login = BASE64_STANDARD.encode(format!("\0club@example.org\0{password}"));
    mailbox.apply(move |line| {
        (line.starts_with("AUTH") && !line.ends_with(&login)).then_some("535 5.7.8 Bad credentials")
    });
}

fn set(site: &Site, server: &str, password: &str) -> CommandOutput {
    std::fs::write(site.folder.path().join("password"), format!("{password}\n")).unwrap();
    let line = format!(
        "site mail set --server {server} --user club@example.org --password-file password --from club@example.org"
    );
    site.run(&line.split(' ').collect::<Vec<_>>())
}

fn wait_for_level(site: &Site, level: u8) {
    let metric = format!("folkmoot_health_check_level{{check=\"mail\"}} {level}");
    eventually(&metric, || {
        site.admin("/metrics").1.contains(&metric).then_some(())
    });
}

#[test]
fn commands_try_save_and_test_the_settings_of_a_running_site() {
    let mailbox = Mailbox::open();
    let server = format!("127.0.0.1:{}", mailbox.port());
    require_password(&mailbox, PASSWORD);
    let mut site = Site::start();
    let refused = set(&site, &server, "wrong").error();
    assert_has(
        &refused,
        &["refused the password", "535", "Nothing was saved"],
    );
    assert_has(&site.text(&["site", "mail", "show"]), &["sends no mail"]);

    assert_has(&set(&site, &server, PASSWORD).text(), &["are saved"]);
    site.text(&["site", "mail", "test", "ann@example.org"]);
    assert_has(&mailbox.new_mail().concat(), &["To: ann@example.org"]);
    mailbox.refuse(END_OF_MESSAGE, UNVERIFIED);
    let refused = site.run(&["site", "mail", "test", "ann@example.org"]);
    assert_has(&refused.error(), &[UNVERIFIED]);

    // The provider changes the password. The site notices without any mail to send, and stays in service.
    require_password(&mailbox, "new");
    site.kill();
    site.restart();
    wait_for_level(&site, 1);
    site.wait_until_ready();
    let doctor = site.run(&["doctor"]);
    assert_has(&doctor.stdout, &["refused the password", "site mail set"]);
    let shown = site.text(&["site", "mail", "show"]);
    assert_has(&shown, &[&server, "refused the password"]);
    assert!(!shown.contains("p#ss") && !site.log().contains("p#ss"));
    set(&site, &server, "new").text();
    wait_for_level(&site, 0);

    let overriding = format!("mail_server = \"{}\"", mailbox.url);
    std::fs::write(site.home().join("relay.toml"), overriding).unwrap();
    assert_has(&set(&site, &server, "new").error(), &["relay.toml"]);
    std::fs::remove_file(site.home().join("relay.toml")).unwrap();
    assert_has(&site.text(&["site", "mail", "off"]), &["sends no mail"]);
}

#[test]
fn a_test_message_from_the_command_updates_the_running_sites_status() {
    let mailbox = Mailbox::open();
    let mut site = Site::start();
    set(&site, &format!("127.0.0.1:{}", mailbox.port()), PASSWORD).text();
    let test = ["site", "mail", "test", "ann@example.org"];
    let show = ["site", "mail", "show"];

    require_password(&mailbox, "new");
    assert_has(&site.run(&test).error(), &["refused the password"]);
    assert_has(&site.text(&show), &["refused the password"]);

    require_password(&mailbox, PASSWORD);
    site.text(&test);
    let shown = site.text(&show);
    assert!(!shown.contains("refused"), "{shown}");
    assert_eq!(mailbox.new_mail().len(), 1);

    site.stop();
    site.text(&test);
    assert_eq!(mailbox.new_mail().len(), 1);
}

#[test]
fn setup_and_the_hosts_page_try_the_settings_before_saving_them() {
    let mailbox = Mailbox::open();
    require_password(&mailbox, PASSWORD);
    let mut site = Site::start();
    let setup = first_setup_path(&site);
    let url = text(&site.started["url"]);
    let fields = |server, password| {
        [
            ("public-url", url.as_str()),
            ("mail-server", server),
            ("mail-port", mailbox.port()),
            ("mail-user", "club@example.org"),
            ("mail-password", password),
            ("mail-from", "Club <club@example.org>"),
        ]
    };
    let mut visitor = signed_in(&site, 1);
    visitor.send(&setup, "setup", &fields("127.0.0.1", "not-the-password"));
    assert_has(&visitor.html, &["refused the password"]);
    assert!(!visitor.html.contains("not-the-password"));
    visitor.send(&setup, "setup", &fields("127.0.0.1", PASSWORD));
    assert_has(&visitor.html, &["Saved"]);
    site.kill();
    site.restart();

    let mut host = complete_setup(&site, &setup, 1);
    let page = "/host/mail";
    host.send(page, "test-mail", &[("mail", "ann@example.org")]);
    assert_has(&host.html, &["accepted a message"]);
    assert!(!host.html.contains("p#ss"));
    // A saved password is kept for its own server, and never sent to another.
    host.send(page, "mail-settings", &fields("localhost", ""));
    assert_has(&host.html, &["Enter the password"]);
    host.send(page, "mail-settings", &fields("127.0.0.1", ""));
    assert_has(&host.html, &["saved and in use"]);

    require_password(&mailbox, "new");
    host.send(page, "test-mail", &[("mail", "ann@example.org")]);
    assert_has(&host.html, &["refused the password"]);
    host.send(page, "mail-settings", &fields("127.0.0.1", "new"));
    host.send(page, "test-mail", &[("mail", "bo@example.org")]);
    assert_has(&mailbox.new_mail().concat(), &["To: ann@", "To: bo@"]);

    mailbox.refuse(END_OF_MESSAGE, UNVERIFIED);
    host.send(page, "test-mail", &[("mail", "bo@example.org")]);
    assert_has(&host.html, &[UNVERIFIED]);
    assert!(!host.html.contains("Working"));

    let mut stranger = signed_in(&site, 2);
    stranger.send(page, "test-mail", &[("mail", "cy@example.org")]);
    assert_eq!((stranger.status, mailbox.new_mail().len()), (403, 0));
}

#[test]
fn a_failed_backup_reaches_the_to_do_list_and_the_mail_of_a_host_without_a_group() {
    const WARNING: &str = "Your site needs you: Backups";
    const OFFER: &str = "Get an email when your site needs you";
    let mailbox = Mailbox::open();
    let mut site = Site::start_with(&[("FOLKMOOT_PUBLIC_URL", "http://localhost:1")]);
    site.stop();
    set(&site, &format!("127.0.0.1:{}", mailbox.port()), PASSWORD).text();
    let backups = site.home().join("backups");
    drop(std::fs::remove_dir_all(&backups));
    std::fs::write(&backups, "not a folder").unwrap();
    let computer = Computer::default();
    site.restart_on(&computer);

    let mut host = complete_setup(&site, &first_setup_path(&site), 1);
    eventually("the host has a task", || {
        host.open("/").html.contains(WARNING).then_some(())
    });
    assert!(!signed_in(&site, 2).open("/").html.contains(WARNING));

    assert_has(&host.open("/host").html, &[OFFER]);
    host.send(
        "/notifications",
        "subscribe",
        &[("mail", "hal@example.org"), ("often", "digest")],
    );
    let confirmation = eventually("a link is mailed", || mailbox.new_mail().pop());
    let (_, link) = confirmation.split_once("/mail/").unwrap();
    let (token, _) = link.split_once('>').unwrap();
    host.send(&format!("/mail/{token}/confirm"), "confirm-mail", &[]);
    assert!(!host.open("/host").html.contains(OFFER));
    let warning = eventually("the warning is mailed", || {
        computer.end_minute();
        mailbox
            .new_mail()
            .into_iter()
            .find(|mail| mail.contains(&format!("Subject: {WARNING}")))
    });
    assert_has(
        &warning,
        &["To: hal@example.org", "http://localhost:1/host"],
    );
}
