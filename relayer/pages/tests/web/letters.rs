//! Members who never sign in get notices, results and their dues, by email or on paper.

use std::time::Duration;

use serde_json::json;

use super::coop::{Coop, corner_shop};
use super::remote_steps::save_page;
use super::{Browser, between};

/// Di, Ed and Flo never sign in.
const LIST: &str = "Name;Email;Office
Evelyn Oakes;evelyn@example.org;Treasurer, secretary
Ada Quill;ada@example.org;
Bo Marsh;bo@example.org;Chair
Cy Núñez;cy@example.org;
Di Park;di@example.org;
Ed Lund;ed@example.org;
Flo <b>;;";
const DAY: u64 = 86_400;
const REPORT: &str = "%PDF-1.7\nA good year";
const REPORT_IN_BASE64: &str = "JVBERi0xLjcKQSBnb29kIHllYXI";

async fn shop(kind: &str) -> (Coop, [Browser; 3]) {
    let answers = corner_shop("members").with(&[("members", LIST), ("list-kind", kind)]);
    let (coop, members) = Coop::gathered(answers).await;
    coop.club.mail().await;
    (coop, members)
}

/// Returns the meeting's page.
async fn call(coop: &mut Coop) -> String {
    let talk = coop.at("talk");
    let fields = [
        ("title", "Assembly"),
        ("when", "2026-02-20T19:30"),
        ("meeting-place", "Mill Hall"),
    ];
    coop.eve
        .open(&talk)
        .await
        .send_at("meetings", "meeting", &fields)
        .await
        .shows(200, "Assembly");
    coop.at("meetings/1")
}

async fn set_dues(coop: &Coop) {
    let rate = json!({ "amount": 1_000, "every": "month", "first_day": "2026-01-01" });
    let dues = json!({ "rate": rate, "bank_details": "Town Bank 4471" });
    let (status, answer) = coop.eve.api_post(&coop.api("books/dues"), &dues).await;
    assert!(status < 300, "{answer}");
}

fn addressees(printer: &Browser) -> Vec<&str> {
    let letters = printer.html.split("<p>Dear ").skip(1);
    letters.map(|letter| between(letter, "", ",</p>")).collect()
}

#[tokio::test]
async fn everybody_gets_the_notice_and_the_results_once_by_mail_or_on_paper() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    coop.club
        .mailbox
        .refuse("RCPT TO:<ed@", "550 5.1.1 no such user");
    let page = call(&mut coop).await;
    let letters = format!("{page}/letters");
    coop.eve.open("/").await.shows(200, &letters);
    ada.open("/").await.lacks(&letters);
    coop.eve.open(&page).await.shows(200, &letters);
    assert!(between(&coop.eve.html, "sent yet", "</p>").contains("Di Park"));
    let notice = coop.club.mail_for("Di").await;
    assert!(
        notice.contains("Dear Di Park") && notice.contains("Mill Hall"),
        "{notice}"
    );
    coop.eve
        .open(&page)
        .await
        .lacks("sent yet")
        .lacks("for every member");
    let on_paper = ["Ed Lund", "Evelyn Oakes", "Flo &#60;b&#62;"];
    assert_eq!(
        addressees(coop.eve.open(&letters).await.shows(200, "Mill Hall")),
        on_paper
    );
    save_page(&coop.eve, "letters");
    ada.open(&letters).await.shows(403, "");

    // Other records of mail expire after four weeks.
    for days in [20, 20, 12] {
        coop.wait(days * DAY).await;
        assert_eq!(coop.club.mail_for("Di").await, "");
    }
    // A signature has the time of the relayer's clock, which also ends the sessions.
    coop.club.waits(Duration::from_secs(52 * DAY)).await;
    coop.eve = coop.club.member("Eve").await;
    let mut bo = coop.club.member("Bo").await;
    let signers = [("chair", "3"), ("secretary", "1")];
    coop.eve
        .open(&page)
        .await
        .send("minutes", &signers)
        .await
        .shows(200, "");
    for signer in [&mut coop.eve, &mut bo] {
        assert_eq!(coop.club.mail_for("Di").await, "");
        signer
            .open(&page)
            .await
            .send("sign-minutes", &[])
            .await
            .sign()
            .await;
    }
    let results = coop.club.mail_for("Di").await;
    assert!(
        results.contains("Results of the meeting: Assembly"),
        "{results}"
    );
    coop.eve.open("/").await.shows(200, "need the results of");
    coop.eve.open(&page).await.shows(200, "Sending the results");
    assert_eq!(
        addressees(coop.eve.open(&letters).await.shows(200, "have been signed")),
        on_paper
    );
}

#[tokio::test]
async fn each_charge_is_mailed_until_she_stops_it_and_is_then_printed() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    set_dues(&coop).await;
    let bill = coop.club.mail_for("Di").await;
    assert!(
        bill.contains("10, as of") && bill.contains("Town Bank 4471"),
        "{bill}"
    );
    let reference = between(&bill, "every payment: ", "\n").trim();
    assert!(reference.len() <= 18, "a bank would cut {reference} short");
    let letters = coop.at("dues/letters");
    coop.eve.open("/").await.shows(200, &letters);
    ada.open("/").await.lacks(&letters);
    let dues = coop.at("dues");
    coop.eve
        .open(&dues)
        .await
        .shows(200, &letters)
        .shows(200, reference);
    assert_eq!(
        addressees(coop.eve.open(&letters).await),
        ["Flo &#60;b&#62;"]
    );
    ada.open(&letters).await.shows(403, "");
    coop.wait(29 * DAY).await;
    assert_eq!(coop.club.mail_for("Di").await, "");
    coop.wait(3 * DAY).await;
    assert!(coop.club.mail_for("Di").await.contains("20, as of"));

    let token = between(bill.rsplit("/mail/").next().unwrap(), "", "/stop");
    let one_click = format!("{}/mail/{token}", coop.club.relay.api_url());
    for (link, status) in [(format!("{one_click}0"), 404), (one_click, 200)] {
        let request = coop
            .club
            .world
            .http
            .post(link)
            .body("List-Unsubscribe=One-Click");
        assert_eq!(request.send().await.unwrap().status(), status);
    }
    coop.wait(29 * DAY).await;
    assert_eq!(coop.club.mail_for("Di").await, "");
    coop.eve
        .open(&letters)
        .await
        .shows(200, "You owe €30")
        .shows(200, reference);
    assert_eq!(addressees(&coop.eve), ["Di Park", "Flo &#60;b&#62;"]);

    let mut di = Browser::of(&coop.club.relay, "Di").await;
    di.open(&format!("/mail/{token}/stop"))
        .await
        .shows(200, "have stopped");
    save_page(&di, "listed-mail");
    di.send("letter-resume", &[]).await.lacks("have stopped");
    assert!(coop.club.mail_for("Di").await.contains("30, as of"));
    di.send("stop-mail", &[]).await.shows(200, "have stopped");
    coop.eve.open("/").await.lacks("Di Park");
    di.send("letter-sign-in", &[])
        .await
        .shows(200, "has your request");
    coop.eve.open("/").await.shows(200, "Di Park");
}

/// Returns the announcement's page.
async fn announce_report(coop: &mut Coop, file_name: &str) -> String {
    let form = coop.at("threads/announce");
    let csrf = coop.eve.open(&form).await.cookies["folkmoot-csrf"].clone();
    let fields = [
        ("csrf", csrf.as_str()),
        ("form", "announcement"),
        ("title", "Annual report"),
        (
            "text",
            "Please read it **before** the [meeting](https://example.org/a_b_c).",
        ),
    ];
    coop.eve.upload(&fields, file_name, REPORT).await;
    coop.eve.path.clone()
}

#[tokio::test]
async fn an_officers_announcement_reaches_everybody_once_with_its_file() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    // A post has the time of the relayer's clock, which must be after the members subscribed.
    coop.club.waits(Duration::from_secs(DAY)).await;
    let form = coop.at("threads/announce");
    coop.eve.open(&form).await.shows(200, "You are an officer");
    save_page(&coop.eve, "announcement-form");
    let page = announce_report(&mut coop, "report.pdf").await;
    coop.eve
        .shows(200, "report.pdf")
        .lacks("Checksum")
        .lacks("Ready to decide");
    assert!(between(&coop.eve.html, "sent yet", "</p>").contains("Di Park"));
    assert_eq!(announce_report(&mut coop, "report.pdf").await, page);

    let mut mails = coop.club.mail().await;
    mails.retain(|mail| mail.contains("Subject: Corner Shop: Annual report"));
    let mut recipients: Vec<_> = mails
        .iter()
        .map(|mail| between(mail, "To: ", "@"))
        .collect();
    recipients.sort_unstable();
    assert_eq!(recipients, ["ada", "bo", "cy", "di", "ed"]);
    for mail in &mails {
        for text in [
            "Evelyn Oakes wrote",
            "Please read it before the meeting (https",
            "filename=\"report.pdf\"",
            "Content-Type: application/pdf",
            REPORT_IN_BASE64,
            "List-Unsubscribe: ",
            "/stop",
        ] {
            assert!(mail.contains(text), "{text}: {mail}");
        }
    }
    coop.wait(DAY).await;
    assert_eq!(coop.club.mail_for("Di").await, "");

    let letters = format!("{page}/letters");
    coop.eve.open("/").await.shows(200, &letters);
    coop.eve
        .open(&page)
        .await
        .shows(200, &letters)
        .lacks("sent yet");
    save_page(&coop.eve, "announcement");
    coop.eve
        .open(&letters)
        .await
        .shows(200, "Enclosed: report.pdf")
        .shows(200, "<strong>before</strong>")
        .shows(200, "href=\"/files/");
    assert_eq!(addressees(&coop.eve), ["Flo &#60;b&#62;"]);
    save_page(&coop.eve, "announcement-letters");
    ada.open(&letters).await.shows(403, "");
}

#[tokio::test]
async fn another_members_announcement_and_one_with_a_bad_file_are_not_mailed_to_the_list() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    announce_report(&mut coop, &"x".repeat(300)).await;
    coop.eve.shows(422, "Please read it");
    ada.open(&coop.at("threads/announce"))
        .await
        .shows(200, "only an officer")
        .send("announcement", &[("title", "Lost cat"), ("text", "Grey")])
        .await
        .shows(200, "Print letters");
    assert_eq!(coop.club.mail_for("Di").await, "");
    let letters = format!("{}/letters", ada.path);
    assert!(addressees(ada.open(&letters).await).contains(&"Di Park"));
    ada.open(&coop.at("talk")).await.lacks("Annual report");
}

#[tokio::test]
async fn a_bill_names_the_treasurer_and_replies_go_to_the_groups_address() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    set_dues(&coop).await;
    let bill = coop.club.mail_for("Di").await;
    for text in [
        "Auto-Submitted: auto-generated",
        "ask the treasurer, Evelyn Oakes.",
        "won't reach the group",
    ] {
        assert!(bill.contains(text), "{text}: {bill}");
    }
    assert!(!bill.contains("Reply-To"), "{bill}");

    let page = coop.at("reply-address");
    ada.open(&page).await.shows(403, "");
    let about = coop.at("about");
    coop.eve.open(&about).await.shows(200, &page);
    coop.eve.open(&page).await;
    for bad in ["board", "board@example.org\r\nBcc: x@example.org"] {
        let fields = [("reply-address", bad)];
        coop.eve.send("reply-address", &fields).await.shows(422, "");
    }
    let fields = [("reply-address", "board@example.org")];
    coop.eve
        .send("reply-address", &fields)
        .await
        .shows(200, "Saved");
    save_page(&coop.eve, "reply-address");
    call(&mut coop).await;
    let mut mails = coop.club.mail().await;
    mails.retain(|mail| mail.contains("Mill Hall"));
    assert_eq!(mails.len(), 5);
    for mail in &mails {
        assert!(mail.contains("Reply-To: board@example.org"), "{mail}");
    }
    assert!(mails.concat().contains("ask the secretary, Evelyn Oakes."));
    let letters = coop.at("dues/letters");
    coop.eve.open(&letters).await.shows(
        200,
        "ask the treasurer, Evelyn Oakes. You can write to us at board@example.org.",
    );

    coop.eve.open(&page).await;
    let fields = [("reply-address", "")];
    coop.eve
        .send("reply-address", &fields)
        .await
        .shows(200, "no reply address");
    coop.eve.open(&letters).await.lacks("board@example.org");
}

#[tokio::test]
async fn an_announcements_letter_has_no_marks_of_markdown() {
    let (mut coop, _) = shop("members").await;
    let form = coop.at("threads/announce");
    let fields = [("title", "Water"), ("text", "It is **off** on <Monday>.")];
    let eve = coop.eve.open(&form).await;
    eve.send("announcement", &fields).await;
    let letters = format!("{}/letters", eve.path);
    eve.open(&letters)
        .await
        .shows(200, "It is <strong>off</strong> on &#60;Monday&#62;.");
}

async fn page_of_di(coop: &mut Coop) -> String {
    let people = coop.at("seats?search=Di+Park");
    let entries = coop.at("people/");
    coop.eve.open(&people).await;
    format!("{entries}{}", between(&coop.eve.html, &entries, "\""))
}

#[tokio::test]
async fn the_secretary_undoes_a_switch_to_letters_but_not_a_members_own_wish() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    let entry = page_of_di(&mut coop).await;
    coop.eve.open(&entry).await;
    coop.eve
        .send("switch-to-letters", &[])
        .await
        .shows(200, "Switch back to email");
    ada.open(&entry).await;
    ada.send_to(&entry, "switch-to-email", &[])
        .await
        .shows(403, "");
    coop.eve
        .send("switch-to-email", &[])
        .await
        .shows(200, "Gets notices by email");
    set_dues(&coop).await;
    let bill = coop.club.mail_for("Di").await;
    assert!(bill.contains("Town Bank 4471"), "{bill}");

    // Her link also ends a switch.
    let token = between(bill.rsplit("/mail/").next().unwrap(), "", "/stop");
    let mut di = Browser::of(&coop.club.relay, "Di").await;
    coop.eve.send("switch-to-letters", &[]).await;
    di.open(&format!("/mail/{token}/stop")).await;
    di.send("letter-resume", &[]).await;
    coop.eve
        .open(&entry)
        .await
        .shows(200, "Gets notices by email");

    di.send("stop-mail", &[]).await;
    for form in ["switch-to-letters", "switch-to-email"] {
        coop.eve
            .send_to(&entry, form, &[])
            .await
            .shows(200, "Gets notices on paper")
            .lacks("Switch back to email");
    }
}

#[tokio::test]
async fn an_address_that_bounces_is_switched_to_letters() {
    let (mut coop, [mut ada, ..]) = shop("members").await;
    let entry = page_of_di(&mut coop).await;
    ada.open(&entry).await.shows(200, "Di Park").lacks("bounce");
    ada.send_to(&entry, "switch-to-letters", &[])
        .await
        .shows(403, "");
    coop.eve
        .open(&entry)
        .await
        .shows(200, "this address bounce");
    save_page(&coop.eve, "bouncing");
    coop.eve
        .send("switch-to-letters", &[])
        .await
        .shows(200, "get printed letters");
    set_dues(&coop).await;
    assert_eq!(coop.club.mail_for("Di").await, "");
    let letters = coop.at("dues/letters");
    assert_eq!(
        addressees(coop.eve.open(&letters).await),
        ["Di Park", "Flo &#60;b&#62;"]
    );
}

#[tokio::test]
async fn the_news_of_the_first_officers_can_be_stopped() {
    let answers = corner_shop("members").with(&[("members", LIST), ("list-kind", "members")]);
    let (coop, _) = Coop::gathered(answers).await;
    let news = coop.club.mail_for("Di").await;
    assert!(news.contains("Officers have been confirmed"), "{news}");
    assert!(news.contains("List-Unsubscribe: "), "{news}");
    let token = between(news.rsplit("/mail/").next().unwrap(), "", "/stop");
    let mut di = Browser::of(&coop.club.relay, "Di").await;
    di.open(&format!("/mail/{token}/stop"))
        .await
        .send("stop-mail", &[])
        .await
        .shows(200, "have stopped");
    let forget = "DELETE FROM mailed; UPDATE books_settings SET value = replace(value, 'first-officers/', '')";
    super::idle_mail::execute(&coop.club, forget).await;
    coop.club.relay.site().unwrap().leave_mail_to_leader().await;
    let again = coop.club.mail().await.concat();
    assert!(
        again.contains("To: ed@") && !again.contains("To: di@"),
        "{again}"
    );
}

#[tokio::test]
async fn people_who_are_only_invited_get_nothing() {
    let (mut coop, _) = shop("invited").await;
    let page = call(&mut coop).await;
    set_dues(&coop).await;
    assert_eq!(coop.club.mail_for("Di").await, "");
    assert_eq!(
        addressees(coop.eve.open(&format!("{page}/letters")).await),
        ["Evelyn Oakes"]
    );
}
