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
        .send("meeting", &fields)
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
