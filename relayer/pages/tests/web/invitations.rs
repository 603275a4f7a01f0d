//! Invitations, from a pasted list to a seat.

use super::coop::{Coop, LIST};
use super::{Browser, DAY, between};

/// Returns the place of a person in the first batch.
pub(super) async fn place_of(coop: &Coop, name: &str) -> String {
    let path = format!("/api/v1{}?search={name}", coop.at("invitations/1/people"));
    coop.eve.api_get(&path).await.1["items"][0]["place"].to_string()
}

#[tokio::test]
async fn a_link_admits_one_person_once_and_its_secret_is_never_stored() {
    let mut coop = Coop::create("members", LIST).await;
    coop.eve
        .shows(200, "3 people need an invitation")
        .shows(200, "0 of 3 founding members");
    let links = coop.mail_invitations(1, &[], 3).await;
    let (path, secret) = links[0].split_once('#').unwrap();
    assert!(!coop.club.stores(secret).await);

    let mut scanner = Browser::of(&coop.club.relay, "A mail scanner").await;
    (scanner.open(path).await.shows(200, "Your invitation"))
        .lacks("Evelyn")
        .lacks("Corner Shop")
        .lacks("Ada Quill");
    harness::club::open_invitation(&mut scanner, &links[0])
        .await
        .shows(200, "Evelyn Oakes invites you to join Corner Shop");
    scanner
        .send("claim", &[])
        .await
        .shows(403, "join as Ada Quill");
    let wrong = format!("{path}#{}", links[1].split_once('#').unwrap().1);
    coop.try_to_join(&wrong, "Mallory")
        .await
        .shows(403, "has been replaced");
    assert_eq!(coop.view().await.electorate.seats, 1);

    let mut ada = coop.join(&links[0], "Ada").await;
    assert!(coop.club.mails(1).await[0].contains("To: ada@example.org"));
    coop.try_to_join(&links[0], "Mallory")
        .await
        .shows(200, "tell the person who invited you and another member")
        .lacks("Evelyn");
    coop.try_to_join(&links[1], "Ada")
        .await
        .shows(200, "member of this group already");
    (ada.open(&coop.at("propose/statement")).await)
        .send("review", &[("title", "Too soon")])
        .await
        .shows(409, "waiting for its founding members");
    assert_eq!(coop.view().await.proposals, 0);
    coop.join(&links[1], "Bo")
        .await
        .open(&coop.at("proposals"))
        .await
        .lacks("founding members");
    ada.open(&coop.at("invitations"))
        .await
        .shows(200, "Invited by Evelyn Oakes");
    ada.open(&coop.at("invitations/1"))
        .await
        .shows(200, "2 of 3 joined")
        .lacks("cy@example.org");
    ada.send("issue", &[("button", "print"), ("place", "2")])
        .await
        .shows(403, "Only the inviter can send")
        .lacks("id=\"form-sign\"");
}

#[tokio::test]
async fn a_link_ends_when_it_is_resent_revoked_or_too_old() {
    let mut coop = Coop::create("names", LIST).await;
    let (old, page) = (
        coop.mail_invitations(1, &[], 3).await,
        coop.at("invitations/1"),
    );
    let ada = place_of(&coop, "Ada").await;
    let bo = place_of(&coop, "Bo").await;
    let new = coop
        .mail_invitations(1, &[("place", &ada), ("email", "ada@example.net")], 1)
        .await;
    coop.try_to_join(&old[0], "Ada")
        .await
        .shows(403, "has been replaced");
    coop.eve
        .open(&page)
        .await
        .send("issue", &[("button", "revoke"), ("place", &bo)])
        .await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.try_to_join(&old[1], "Bo")
        .await
        .shows(200, "Ask the person who invited you for a new one");
    coop.join(&new[0], "Ada").await;
    coop.wait(14 * DAY).await;
    coop.try_to_join(&old[2], "Cy")
        .await
        .shows(200, "has expired")
        .shows(200, "/newer-link.js");

    // Only Cy needs a new link, and this one is on paper.
    coop.eve
        .open(&page)
        .await
        .shows(200, "1 person needs")
        .send("issue", &[("button", "print")])
        .await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.eve
        .open(&format!("{page}/print"))
        .await
        .shows(200, "Cy Núñez")
        .lacks("Bo Marsh");
    let link = format!("/join/{}", between(&coop.eve.html, "/join/", "<"));
    coop.join(&link, "Cy")
        .await
        .open(&format!("{page}/print"))
        .await
        .shows(403, "Only the inviter");

    // Bo is on the founding list. Di is on a later one, which nobody votes on.
    let later = [("members", "Di Park,di@example.org")];
    let mut eve = coop.eve.copy_for(&coop.club.relay);
    coop.act(&mut eve, "invitations", "invite", &later).await;
    assert!(coop.club.stores("Di Park").await);
    coop.wait(181 * DAY).await;
    // A request to sign names the invitee too, and lasts a day by the server's clock.
    coop.club
        .world
        .clock
        .advance(std::time::Duration::from_secs(2 * DAY));
    coop.club.relay.site().unwrap().clean_up().await;
    let stored = [
        "Di Park",
        "di@example.org",
        "Bo Marsh",
        "Cy Núñez",
        "cy@example.org",
    ]
    .map(|text| coop.club.stores(text));
    assert_eq!(
        futures::future::join_all(stored).await,
        [false, false, true, true, true]
    );
}

#[tokio::test]
pub(crate) async fn a_later_list_and_requests_to_join_each_take_one_decision() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let page = coop.at("invitations");
    let bad = "Di Park,di@example.org\nEd Roy,ed@printer.local\ndi park,DI@example.org";
    (coop
        .eve
        .open(&page)
        .await
        .send("invite", &[("members", bad)])
        .await)
        .shows(422, "in the list twice or more");
    coop.eve
        .send("invite", &[("members", "Ed Roy,ed@printer.local")])
        .await
        .shows(422, "Enter a full email address");
    let list = format!("{LIST}\nDi Park\tdi@example.org");
    coop.eve
        .send("invite", &[("members", &list)])
        .await
        .shows(200, "Members or invited already (3)");
    let seen = between(&coop.eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    coop.eve
        .send("invite", &[("members", &list), ("members-notices", &seen)])
        .await;
    coop.club
        .while_polling(coop.eve.shows(200, "Di Park").sign())
        .await;
    coop.passes(&mut members, "").await;
    coop.eve.open("/").await.shows(200, "Send the invitations");
    let links = coop.mail_invitations(2, &[], 1).await;
    coop.join(&links[0], "Di").await;

    coop.eve
        .open(&page)
        .await
        .send("request-link", &[("button", "on")])
        .await;
    let link = format!(
        "/ask-to-join/{}",
        between(&coop.eve.html, "/ask-to-join/", "<")
    );
    let mut stranger = Browser::of(&coop.club.relay, "Flo").await;
    for (name, email) in [
        ("Flo <b>", "flo@example.org"),
        ("ADA QUILL", "ada@example.org"),
        ("Jo Marsh", "bo@example.org"),
    ] {
        let fields = [("name", name), ("email", email)];
        stranger
            .open(&link)
            .await
            .send("ask-to-join", &fields)
            .await
            .shows(200, "Thank you");
    }
    coop.eve
        .open("/")
        .await
        .shows(200, "People have asked to join");
    coop.eve
        .open(&page)
        .await
        .shows(200, "Flo &#60;b&#62;")
        .shows(200, "Has the same email address as somebody")
        .lacks("ADA QUILL");
    // Only Flo starts out selected.
    let (before, _) = coop
        .eve
        .html
        .split_once("\" value=\"yes\" checked")
        .unwrap();
    let request = before.rsplit('"').next().unwrap().to_owned();
    coop.eve
        .send("requests", &[(&request, "yes")])
        .await
        .shows(200, "invites 1 person");
    coop.club.while_polling(coop.eve.sign()).await;
    coop.eve
        .open(&page)
        .await
        .lacks("flo@example.org")
        .send("request-link", &[("button", "off")])
        .await;
    stranger.open(&link).await.shows(404, "doesn&#39;t work");
}

#[tokio::test]
async fn five_thousand_rows_take_the_same_steps_as_three() {
    let rows = (0..5_000).map(|row| format!("Person Number{row},person{row}@example.org\n"));
    let mut coop = Coop::create("members", &rows.collect::<String>()).await;
    coop.eve
        .shows(200, "5000 people need")
        .send("issue", &[("button", "mail")])
        .await;
    coop.club.while_polling(coop.eve.sign()).await;
    let link = format!(
        "/join/{}",
        between(&coop.club.mails(1).await[0], "/join/", "\n")
    );
    coop.join(&link, "Ada")
        .await
        .open(&coop.at("proposals"))
        .await
        .shows(200, "1 of 5000 founding members");
}

#[tokio::test]
async fn a_person_without_an_email_address_is_invited_on_paper() {
    let list =
        "First name\tLast name\tE-mail\tPhone\nAda\tQuill\tada@example.org\t555 0101\nDi\tWu\t\t";
    let mut coop = Coop::create("members", list).await;
    coop.eve
        .shows(200, "2 people need")
        .shows(200, "Email 1 invitation");
    coop.mail_invitations(1, &[], 1).await;
    let task = "Send the invitations";
    coop.eve
        .open("/")
        .await
        .shows(200, task)
        .shows(200, "1 person");
    let (page, sheet) = (coop.at("invitations/1"), coop.at("invitations/1/print"));
    coop.eve
        .open(&page)
        .await
        .shows(200, "1 person needs")
        .lacks("Email 1 invitation");
    coop.eve.send("issue", &[("button", "print")]).await;
    coop.club.while_polling(coop.eve.sign()).await;
    let receipt = coop.eve.path.clone();
    coop.eve.open("/").await.shows(200, task);
    coop.eve
        .open(&page)
        .await
        .shows(200, &sheet)
        .lacks("1 person needs");
    coop.eve
        .open(&receipt)
        .await
        .shows(200, &sheet)
        .open(&sheet)
        .await
        .shows(200, "Di Wu")
        .lacks("Ada Quill");
    let link = format!("/join/{}", between(&coop.eve.html, "/join/", "<"));
    coop.eve.open("/").await.lacks(task);
    let mut di = coop.join(&link, "Di").await;
    for (list, status, answer) in [
        (
            "Name,Email\nEd Roy,",
            200,
            "There is no email address for “Ed Roy”",
        ),
        (
            "nombre,correo\nEd Roy",
            200,
            "There is no email address for “Ed Roy”",
        ),
        ("Name,Email\nEd Roy,\ned roy,", 422, "in the list twice"),
        (
            "Flo,flo@example.org\nEd Roy",
            200,
            "It has no email address, so it may be a title",
        ),
    ] {
        di.open(&coop.at("invitations"))
            .await
            .send("invite", &[("members", list)])
            .await
            .shows(status, answer);
    }
}
