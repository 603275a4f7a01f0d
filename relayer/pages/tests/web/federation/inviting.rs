//! What a federation's founder and its invitees are told.

use folkmoot_services::founding::links::ANYBODY;
use harness::club::link_in;
use harness::venture::{Venture, at};

use super::valley::row_question;
use crate::between;
use crate::remote_steps::save_page;

const PEOPLE: &str = "Name;Email;Office
Fern;fern@example.org;Chair
Tess;tess@example.org;Treasurer
Bakery;fern@example.org;";

#[tokio::test]
async fn a_founder_keeps_her_coops_row_and_is_invited_as_its_delegate() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let mut fern = site.signed_in("Fern").await;
    let tess = row_question("Tess");
    let fields = |stage, button| {
        [
            ("name", "Valley"),
            ("preset", "federation-with-dues"),
            ("own-name", "Fern"),
            ("own-email", "fern@example.org"),
            ("members", PEOPLE),
            (tess.as_str(), "person"),
            ("currency", "USD"),
            ("privacy", "members"),
            ("stage", stage),
            ("button", button),
        ]
    };
    fern.open("/found/group").await;
    fern.send("plan", &fields("people", "next"))
        .await
        .shows(200, "keep both rows")
        .lacks("keep one row");
    site.club
        .while_polling(fern.send("plan", &fields("money", "found")))
        .await;
    let group = between(&fern.path, "/groups/", "/").to_owned();
    fern.open(&at(&group, "invitations/1")).await;
    fern.send("issue", &[("button", "mail")]).await;
    site.club.while_polling(fern.sign()).await;
    let mut mails = Vec::new();
    while mails.len() < 2 {
        mails.extend(site.club.mails(1).await);
        mails.retain(|mail| mail.contains("/join/"));
    }

    let mut visitor = site.signed_in("Vera").await;
    for (recipient, is_delegate) in [("To: tess@", false), ("To: fern@", true)] {
        let mail = mails.iter().find(|mail| mail.contains(recipient)).unwrap();
        let link = link_in(mail);
        let (page, _) = link.split_once('#').unwrap();
        (harness::club::open_invitation(&mut visitor, &link).await).shows(200, "form-claim");
        for text in [mail, &visitor.html] {
            assert_eq!(
                text.contains("the delegate of Bakery"),
                is_delegate,
                "{text}"
            );
        }
        fern.open(page).await.shows(200, "join with a new passkey");
    }
    save_page(&visitor, "delegate-invitation");
}
