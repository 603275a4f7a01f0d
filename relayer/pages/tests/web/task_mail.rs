//! What a task's mail says, and what waits for the daily summary.

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::SeatId;
use harness::browser::{Browser, between};
use harness::builders::ethereum;
use harness::world::GENESIS;

use super::coop::Coop;
use super::remote_steps::save_page;
use super::{Club, DAY};

const TIMBER: [(&str, &str); 3] = [
    ("title", "Raised beds for 437.19"),
    ("amount", "437.19"),
    ("supplier", "Timber Yard"),
];

fn subject(mail: &str) -> &str {
    between(mail, "Subject: ", "\n")
}

fn mails_to(address: &str, mut mails: Vec<String>) -> Vec<String> {
    mails.retain(|mail| between(mail, "To: ", "\n").starts_with(address));
    mails
}

/// Returns a co-op whose members have had all their mail, just after a summary.
async fn in_the_morning() -> (Coop, [Browser; 3]) {
    let (coop, members) = Coop::with_members("members").await;
    coop.club.mail_by_morning().await;
    coop.wait(60).await;
    (coop, members)
}

async fn turn_details_off(member: &mut Browser, address: &str) {
    let fields = [
        ("mail", address),
        ("often", "each"),
        ("mail-details", "off"),
    ];
    let settings = member.open("/notifications").await;
    settings.lacks("Send confirmation link");
    settings.send("subscribe", &fields).await;
    settings
        .shows(200, "settings are saved")
        .shows(200, "We send emails to");
    save_page(settings, "mail-settings");
}

#[tokio::test]
async fn each_vote_has_its_own_mail_with_the_details_that_its_recipient_wants() {
    let (coop, [mut ada, mut bo, _]) = in_the_morning().await;
    turn_details_off(&mut bo, "bo@example.org").await;
    coop.act(&mut ada, "payments/new?payee=supplier", "review", &TIMBER)
        .await;
    coop.act(
        &mut ada,
        "propose/statement",
        "review",
        &[("title", "A picnic")],
    )
    .await;
    let mails = coop.club.mail().await;
    println!("{}", mails.concat());
    for (address, has_details) in [("cy@", true), ("bo@", false)] {
        let [payment, picnic] = mails_to(address, mails.clone()).try_into().unwrap();
        assert_eq!(subject(&payment), "Corner Shop: vote on proposal 1");
        assert!(payment.contains("is open until") && picnic.contains("A picnic"));
        assert_eq!(payment.contains("437.19"), has_details);
        assert_eq!(payment.contains("Timber Yard"), has_details);
    }
    assert_eq!(coop.club.mail_by_morning().await, [""; 0]);
}

#[tokio::test]
async fn dues_are_mailed_once_under_a_neutral_subject_and_again_on_leaving() {
    let (mut coop, [mut ada, mut bo, _]) = in_the_morning().await;
    turn_details_off(&mut bo, "bo@example.org").await;
    let dues = [
        ("dues-amount", "61.37"),
        ("dues-every", "year"),
        ("dues-from", "2026-01-01"),
    ];
    let page = coop.at("dues");
    coop.eve.open(&page).await.send("set-dues", &dues).await;
    let mails = coop.club.mail_by_morning().await;
    println!("{}", mails.concat());
    let task = mails_to("cy@", mails.clone()).remove(0);
    assert_eq!(subject(&task), "Corner Shop: your membership account");
    for text in [
        "Pay your dues",
        "61.37",
        "Payee: Corner Shop",
        "Reference: ",
        "Due from: ",
    ] {
        assert!(task.contains(text), "{text}");
    }
    let brief = mails_to("bo@", mails).concat();
    assert!(brief.contains("Pay your dues") && !brief.contains("61.37"));

    // This vote's mail is still waiting when Ada leaves.
    coop.club
        .mailbox
        .refuse("RCPT TO:<ada@", "451 4.7.1 greylisted");
    coop.act(&mut bo, "payments/new?payee=supplier", "review", &TIMBER)
        .await;
    coop.club.mail().await;
    coop.act(&mut ada, "do/leave", "review", &[]).await;
    coop.club.mailbox.refuse_nothing();
    let [last] = mails_to("ada@", coop.club.mail_after(5).await)
        .try_into()
        .unwrap();
    assert!(
        last.contains("still has a balance") && !last.contains("Raised beds"),
        "{last}"
    );

    for _ in 0..2 {
        coop.wait(29 * DAY).await;
        let [summary] = mails_to("cy@", coop.club.mail_by_morning().await)
            .try_into()
            .unwrap();
        assert!(
            subject(&summary).starts_with("News from your groups"),
            "{summary}"
        );
        assert!(
            summary.contains("Still to do: Corner Shop. Pay your dues"),
            "{summary}"
        );
    }
}

#[tokio::test]
async fn news_comes_in_one_summary_that_outlasts_an_outage_and_a_restart() {
    let (mut coop, mut members) = in_the_morning().await;
    for title in ["A picnic", "A hike"] {
        coop.act(
            &mut members[0],
            "propose/statement",
            "review",
            &[("title", title)],
        )
        .await;
    }
    coop.wait(14 * DAY).await;
    coop.club.mailbox.refuse("RCPT", "550 Sender verify failed");
    assert_eq!(coop.club.mail_by_morning().await, [""; 0]);
    coop.club.mailbox.refuse_nothing();
    coop.club = coop.club.restarted().await;
    let [summary] = mails_to("cy@", coop.club.mail().await).try_into().unwrap();
    assert_eq!(summary.matches("result of").count(), 2, "{summary}");
    assert!(!summary.contains("is open until"), "{summary}");
    assert_eq!(coop.club.mail_by_morning().await, [""; 0]);
}

#[tokio::test]
async fn a_distant_meeting_is_mailed_once_with_a_calendar_file() {
    let club = Club::open().await;
    club.subscribe("Fay", "fay@example.org").await;
    club.mail().await;
    let meeting = [("title", "Assembly"), ("when", "2026-04-09T19:30")];
    club.member("Eve")
        .await
        .send_at("meetings", "meeting", &meeting)
        .await;
    let [mail] = club.mail().await.try_into().unwrap();
    for text in [
        "text/calendar",
        "method=PUBLISH",
        "meeting.ics",
        "METHOD:PUBLISH",
        "BEGIN:VEVENT",
        "ORGANIZER:mailto:",
    ] {
        assert!(mail.contains(text), "{text}: {mail}");
    }
    for _ in 0..3 {
        club.skip(29).await;
        assert!(!club.mail().await.concat().contains("Assembly"));
    }
}

#[tokio::test]
async fn each_period_of_dues_is_mailed_in_its_first_minute() {
    let (mut coop, _) = in_the_morning().await;
    // Midnight in Delhi is at 18:30 UTC.
    let zone = "Asia/Kolkata".to_owned();
    coop.eve.cookies.insert("folkmoot-zone".to_owned(), zone);
    let dues = [
        ("dues-amount", "5"),
        ("dues-every", "month"),
        ("dues-from", "2026-02-01"),
    ];
    let page = coop.at("dues");
    coop.eve.open(&page).await.send("set-dues", &dues).await;
    for days in [31, 31 + 28] {
        let starts_at = GENESIS + days * DAY - 330 * 60;
        coop.wait(starts_at - 30 - coop.club.world.now().await)
            .await;
        let before = coop.club.mail().await.concat();
        assert!(!before.contains("your membership account"), "{before}");
        coop.wait(60).await;
        let mails = mails_to("cy@", coop.club.mail().await);
        assert_eq!(subject(&mails[0]), "Corner Shop: your membership account");
    }
}

#[tokio::test]
async fn correcting_a_name_does_not_mail_a_recovery_again() {
    let club = Club::open().await;
    club.subscribe("Fay", "fay@example.org").await;
    let approval = ExecuteMsg::ApproveRecovery {
        seat: SeatId(2),
        wallet: Wallet::Ethereum(ethereum("Eve's new phone").address()),
    };
    club.world
        .call("Ann", &club.group, &approval)
        .await
        .unwrap();
    let mails = club.mail().await.concat();
    assert!(mails.contains("needs your approval"), "{mails}");

    let mut eve = club.member("Eve").await;
    eve.open(&club.at("my-name")).await;
    eve.send("my-name", &[("name", "Evelyn")]).await;
    club.member("Fay")
        .await
        .open("/")
        .await
        .shows(200, "Evelyn");
    assert_eq!(club.mail().await, [""; 0]);
}

#[tokio::test]
async fn a_claimant_hears_once_that_she_has_been_paid() {
    let (mut coop, mut members) = in_the_morning().await;
    let form = |html: &str, kind: &str| {
        format!(
            "{kind}{}",
            between(html, &format!("id=\"form-{kind}"), "\"")
        )
    };
    coop.record_income(&[
        ("amount", "40"),
        ("income-for", "Raffle"),
        ("date", "2026-01-01"),
    ])
    .await;
    let books = coop.at("books");
    let confirm = form(&members[1].open(&books).await.html, "confirm-entry");
    coop.act(&mut members[1], "books", &confirm, &[]).await;
    coop.act(
        &mut members[0],
        "payments/new",
        "review",
        &[("title", "Rope"), ("amount", "12")],
    )
    .await;
    coop.passes(&mut members, "").await;
    assert!(!coop.club.mail_for("ada").await.contains("been paid to you"));

    let mark = form(&coop.eve.open(&books).await.html, "mark-paid");
    coop.eve.send(&mark, &[("bank-reference", "TX-17")]).await;
    let mails = coop.club.mail().await.concat();
    assert_eq!(mails.matches("has been paid to you").count(), 1, "{mails}");
    members[0]
        .open("/")
        .await
        .shows(200, "€12 has been paid to you");
    assert_eq!(coop.club.mail_for("ada").await, "");
}
