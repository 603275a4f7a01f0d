//! The outbox, against mail servers that throttle, refuse and fail.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use harness::browser::{Browser, between};
use harness::mailbox::{END_OF_MESSAGE, GMAIL_QUOTA, MICROSOFT_QUOTA};
use harness::wait::wait_for;

use super::coop::{Coop, LIST};
use super::lost_devices::new_phone;
use super::{Club, DAY};

const RATE_LIMIT: &str = "454 Throttling failure: Maximum sending rate exceeded.";
const MINUTE_LIMIT: &str =
    "421 4.4.2 Message submission rate for this client has exceeded the configured limit";
const LOGIN_LIMIT: &str = "454 4.7.0 Too many login attempts, please try again later.";
const WRONG_PASSWORD: &str = "535 5.7.8 Username and Password not accepted";

pub(super) const LIMITS: [&str; 5] = [
    RATE_LIMIT,
    MINUTE_LIMIT,
    LOGIN_LIMIT,
    GMAIL_QUOTA,
    MICROSOFT_QUOTA,
];

/// The times of recent events.
#[derive(Default)]
struct Window(VecDeque<u64>);

impl Window {
    fn count(&mut self, seconds: u64, now: u64) -> usize {
        self.0.retain(|at| at + seconds > now);
        self.0.len()
    }
}

pub(super) fn list_of(count: usize) -> String {
    let rows = (0..count).map(|nth| format!("\nPerson {nth}\tperson{nth}@example.org"));
    format!("Name\tEmail{}", rows.collect::<String>())
}

pub(super) fn recipient(mail: &str) -> String {
    between(mail, "To: ", "\n").to_owned()
}

impl Coop {
    /// Has Eve mail everybody who needs a link, and doesn't wait for the mail.
    pub(super) async fn start_mailing(&mut self, batch: u32) {
        let page = self.at(&format!("invitations/{batch}"));
        let fields = [("button", "mail")];
        self.eve.open(&page).await.send("issue", &fields).await;
        self.club.while_polling(self.eve.sign()).await;
    }

    /// Reloads the page of the first batch until it has a text.
    pub(super) async fn batch_shows(&mut self, text: &str) -> &mut Browser {
        let page = self.at("invitations/1");
        wait_for(text, async || {
            self.eve.open(&page).await.html.contains(text)
        })
        .await;
        &mut self.eve
    }
}

/// Makes the mail server throttle as providers do, and returns its refusals.
pub(super) fn throttle(
    club: &Club,
    logins_per_hour: usize,
    per_day: usize,
) -> Receiver<&'static str> {
    let clock = Arc::clone(&club.world.clock);
    let [mut logins, mut minute, mut day]: [Window; 3] = Default::default();
    let mut attempts = 0;
    let mut is_gmail = true;
    let (refusals, refused) = channel();
    club.mailbox.apply(move |line| {
        let now = clock.now();
        let is_spent = day.count(DAY, now) >= per_day;
        let reply = match line.split(' ').next().unwrap() {
            "AUTH" if logins.count(3_600, now) >= logins_per_hour => Some(LOGIN_LIMIT),
            "AUTH" => {
                logins.0.push_back(now);
                None
            }
            "MAIL" if minute.count(60, now) >= 30 => Some(MINUTE_LIMIT),
            "RCPT" if is_spent && std::mem::take(&mut is_gmail) => Some(GMAIL_QUOTA),
            END_OF_MESSAGE if is_spent => Some(MICROSOFT_QUOTA),
            END_OF_MESSAGE => {
                attempts += 1;
                if attempts % 81 != 0 {
                    minute.0.push_back(now);
                    day.0.push_back(now);
                }
                (attempts % 81 == 0).then_some(RATE_LIMIT)
            }
            _ => None,
        };
        refusals.send(reply?).ok();
        reply
    });
    refused
}

#[tokio::test]
async fn every_invitation_arrives_once_through_a_server_that_throttles() {
    const COUNT: usize = 100;
    let mut coop = Coop::create("names", &list_of(COUNT)).await;
    let refused = throttle(&coop.club, 2, 75);
    coop.start_mailing(1).await;
    let mut mails = coop.club.mails(30).await;
    // The clock stands still, so the outbox is waiting. None of its links is offered for sending again.
    let page = coop.batch_shows("limits how fast").await;
    page.lacks("Email failed").lacks("need an invitation");
    mails.extend(coop.club.mails_over_time(45, 600).await);
    mails.extend(coop.club.mails_over_time(COUNT - mails.len(), 3_600).await);

    let recipients: BTreeSet<_> = mails.iter().map(|mail| recipient(mail)).collect();
    assert_eq!((mails.len(), recipients.len()), (COUNT, COUNT));
    let replies: BTreeSet<_> = refused.try_iter().collect();
    let expected = [RATE_LIMIT, MINUTE_LIMIT, GMAIL_QUOTA, MICROSOFT_QUOTA];
    assert!(replies.is_superset(&expected.into()), "{replies:?}");
    let batch = coop.api("invitations/1");
    wait_for("every invitation to count as sent", async || {
        let (_, details) = coop.eve.api_get(&batch).await;
        details["counts"]["sending"] == 0 && details["counts"]["undelivered"] == 0
    })
    .await;
}

#[tokio::test]
async fn one_login_serves_a_whole_list_and_no_recipient_holds_up_another() {
    let mut coop = Coop::create("names", &list_of(8)).await;
    coop.club.mailbox.apply(|line| match line {
        "RCPT TO:<person0@example.org>" => Some("550 5.1.1 no such user"),
        "RCPT TO:<person1@example.org>" => Some("451 4.7.1 greylisted"),
        "RCPT TO:<person2@example.org>" => Some("452 4.2.2 the mailbox is over quota"),
        _ => None,
    });
    coop.club.mailbox.new_commands("");
    coop.start_mailing(1).await;
    coop.club.mails(5).await;
    coop.batch_shows("Email failed").await;
    coop.batch_shows("2 invitations haven").await;
    assert!(coop.club.mailbox.new_commands("AUTH").len() <= 1);

    // Only the rejected address is offered a new link.
    coop.eve.shows(200, "Email 1 invitation");
    coop.club.mailbox.refuse_nothing();
    let late = coop.club.mails_over_time(2, 300).await;
    let late: BTreeSet<_> = late.iter().map(|mail| recipient(mail)).collect();
    let expected = ["person1@example.org", "person2@example.org"];
    assert_eq!(late, expected.map(str::to_owned).into());
}

#[tokio::test]
async fn unsent_invitations_show_at_once_after_a_failure_or_a_restart() {
    let mut coop = Coop::create("names", LIST).await;
    let task = "Send the invitations";
    coop.club.mailbox.refuse("AUTH", WRONG_PASSWORD);
    coop.start_mailing(1).await;
    let page = coop.batch_shows("refused the password").await;
    page.shows(200, "Not sent yet").lacks("are being sent");
    coop.eve.open("/").await.shows(200, task);
    assert_eq!(coop.club.mail_health().await.0, "warning");

    coop.club.mailbox.refuse_nothing();
    coop.club = coop.club.restarted().await;
    coop.eve.via(&coop.club.relay);
    if coop.club.config.postgres.is_some() {
        // Another process could still hold the links, until its last report expires.
        coop.club.waits(Duration::from_secs(30)).await;
    }
    coop.eve.open("/").await.shows(200, task);
    let page = coop.at("invitations/1");
    coop.eve.open(&page).await.shows(200, "Email 3 invitations");
    let links = coop.mail_invitations(1, &[], 3).await;
    coop.join(&links[0], "Ada").await;
}

#[tokio::test]
async fn a_restart_while_sending_shows_the_rest_as_not_sent() {
    let mut coop = Coop::create("names", LIST).await;
    let mut accepted = 0;
    coop.club.mailbox.apply(move |line| {
        accepted += usize::from(line == END_OF_MESSAGE);
        (line.starts_with("MAIL") && accepted > 0).then_some(RATE_LIMIT)
    });
    coop.start_mailing(1).await;
    let first = coop.club.mails(1).await.remove(0);
    let page = coop.batch_shows("limits how fast").await;
    page.shows(200, ">Sent<").lacks("need an invitation");
    coop.club.mailbox.refuse_nothing();
    coop.club = coop.club.restarted().await;
    coop.eve.via(&coop.club.relay);
    if coop.club.config.postgres.is_some() {
        coop.club.waits(Duration::from_secs(30)).await;
    }
    let page = coop.at("invitations/1");
    coop.eve.open(&page).await.shows(200, "Email 2 invitations");
    coop.mail_invitations(1, &[], 2).await;

    // The link that had gone out still works, and the news of its use outlasts an outage and a restart.
    coop.club.mailbox.is_down.store(true, Ordering::SeqCst);
    let link = format!("/join/{}", between(&first, "/join/", "\n"));
    coop.join(&link, "First").await;
    coop.club = coop.club.restarted().await;
    coop.club.mailbox.is_down.store(false, Ordering::SeqCst);
    let mut mails = Vec::new();
    wait_for("the news of joining", async || {
        mails.extend(coop.club.mail_after(5).await);
        mails.concat().contains("You have joined Corner Shop")
    })
    .await;
    assert!(
        mails
            .iter()
            .all(|mail| recipient(mail) == recipient(&first))
    );
}

#[tokio::test]
async fn a_recovery_warning_waits_longer_each_time_and_goes_before_invitations() {
    let list = format!("{LIST}{}", list_of(6).trim_start_matches("Name\tEmail"));
    let mut coop = Coop::create("names", &list).await;
    let links = coop.mail_invitations(1, &[], 9).await;
    let mut members = Vec::new();
    for (link, name) in links.iter().zip(["Ada", "Bo", "Cy"]) {
        members.push(coop.join(link, name).await);
    }
    coop.club.mails(3).await;
    let guardians = [("guardian-1", "3"), ("guardian-3", "4")];
    coop.act(&mut members[0], "backup", "name-guardians", &guardians)
        .await;
    // The six other links expire.
    coop.wait(15 * DAY).await;
    coop.club.mail().await;
    let (_, code) = new_phone(&coop).await;
    let fields = [("short-code", code.as_str())];
    coop.act(
        &mut members[1],
        "seats/2/restore",
        "approve-recovery",
        &fields,
    )
    .await;

    coop.club
        .mailbox
        .refuse("RCPT TO:<ada@", "451 4.7.1 greylisted");
    coop.club.mailbox.new_commands("");
    for (minutes, tries) in [(0, 1), (4, 0), (1, 1), (9, 0)] {
        coop.club.mail_after(minutes).await;
        let found = coop.club.mailbox.new_commands("RCPT TO:<ada@").len();
        assert_eq!(found, tries, "after {minutes} more minutes");
    }

    coop.club.mailbox.refuse("MAIL", GMAIL_QUOTA);
    coop.start_mailing(1).await;
    coop.batch_shows("daily limit").await;
    assert_eq!(coop.club.mail_after(1).await, [""; 0]);
    coop.club.mailbox.refuse_nothing();
    let mails = coop.club.mails_over_time(7, 60).await;
    // If the pause ends during a round, Ada's other news can overtake the warning.
    let is_invitation = |mail: &String| recipient(mail).starts_with("person");
    let notices = &mails[..mails.iter().position(is_invitation).unwrap()];
    assert!(notices.iter().any(|mail| mail.contains(&code)), "{mails:?}");
}

#[tokio::test]
async fn invitations_keep_to_the_configured_pace_and_leave_room_for_other_mail() {
    let mut coop = Coop::create("names", &list_of(12)).await;
    let url = format!("{}?per_day=10", coop.club.mailbox.url);
    coop.club = coop.club.restarted_with_mail(&url).await;
    coop.eve.via(&coop.club.relay);
    coop.start_mailing(1).await;
    coop.club.mails(9).await;
    coop.batch_shows("limit that the host has set").await;
    assert_eq!(coop.club.mailbox.new_mail(), [""; 0]);
    coop.club.subscribe("Fay", "fay@example.org").await;
    coop.club.waits(Duration::from_secs(DAY)).await;
    coop.club.mails_over_time(3, 60).await;
}

#[tokio::test]
async fn a_link_that_a_mail_filter_rewrote_still_leads_to_the_invitation() {
    let mut coop = Coop::create("names", LIST).await;
    coop.start_mailing(1).await;
    let mail = coop.club.mails(3).await.remove(0);
    let link = format!("/join/{}", between(&mail, "/join/", "\n"));
    let (path, secret) = link.split_once('#').unwrap();
    let mut visitor = Browser::of(&coop.club.relay, "A visitor").await;
    visitor.open(&link.replace('#', "%23")).await;
    visitor.shows(200, "Your invitation");
    assert_eq!(visitor.path, link);
    // The secret also comes as a code, for a link that has lost it.
    assert!(mail.lines().any(|line| line == secret), "{mail}");
    visitor.open(path).await.shows(200, "Invitation code");
}
