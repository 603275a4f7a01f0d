//! Uploading a whole membership list to a group that already has members.

use harness::browser::upload;
use serde_json::json;

use super::between;
use super::coop::Coop;

const THIS_YEAR: &str = "Vorname;Name;E-Mail;Status\n\
    Evelyn;Oakes;evelyn@example.org;\n\
    ADA;Quill;ADA@example.org;Current\n\
    Cy;Nunez;cy@example.org;Expired\n\
    Roberta;Moss;bo@example.org;\n\
    Di;Park;di@example.org;\n\
    Ed;Park;di@example.org;\n\
    D.;Park;di@example.org;\n\
    Flo;Reyes;flo@example.org;Deceased\n";

#[tokio::test]
async fn only_new_people_and_ticked_rows_are_invited() {
    let (mut coop, [ada, ..]) = Coop::with_members("members").await;
    let page = coop.at("invitations");
    coop.eve.open(&page).await;
    assert!(!between(&coop.eve.html, "<textarea id=\"invite-members\"", ">").contains("required"));
    (coop.eve.send("invite", &[("members", "")]).await)
        .shows(422, "Paste a list, or choose a file");
    let form = [("form", "invite"), ("members", "")];
    upload(coop.eve.open(&page).await, &form, THIS_YEAR)
        .await
        .shows(200, "New (2)")
        .shows(200, "Members or invited already (1)")
        .shows(200, "May be Evelyn Oakes, who is already a member")
        .shows(
            200,
            "Row 4, Cy Nunez: The list says “Expired”, but this person is still a member",
        )
        .shows(
            200,
            "Row 5, Roberta Moss: Has the same email address as Bo Marsh",
        )
        .shows(
            200,
            "Row 7, Ed Park: Has the same email address as Di Park in row 6",
        )
        .shows(
            200,
            "Row 8, D. Park: Has the same email address as Di Park in row 6",
        )
        .shows(200, "Row 9, Flo Reyes: The list says “Deceased”")
        .shows(200, "on this list (1)")
        .lacks("id=\"form-sign\"");
    let seen = between(&coop.eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();

    // A list that has changed is reviewed again.
    let changed = format!("{THIS_YEAR}Ada;Quill;quill@example.org;");
    let fields = [("members", &*changed), ("members-notices", &seen)];
    coop.eve
        .send("invite", &fields)
        .await
        .shows(200, "May be Ada Quill");
    let ticked = [
        ("members", THIS_YEAR),
        ("members-notices", &seen),
        ("invite-anyway-3", "on"),
    ];
    (coop.eve.send("invite", &ticked).await)
        .shows(200, "invites 3 people")
        .shows(200, "Roberta Moss")
        .shows(200, "Ed Park")
        .lacks("D. Park")
        .lacks("Flo Reyes");
    coop.club.while_polling(coop.eve.sign()).await;

    // Ada doesn't keep the register, so she isn't told whose an address is.
    let people = json!({ "people": [
        { "name": "Park, Dí", "email": "DI@example.org" },
        { "name": "Guess", "email": "cy@example.org" },
        { "name": "Gus Lind", "email": "gus@example.org" },
    ] });
    let (_, review) = ada
        .api_post(&coop.api("invitation-lists/review"), &people)
        .await;
    let findings = [0, 1, 2].map(|at| review["people"][at]["finding"].as_str());
    assert_eq!(
        findings,
        ["invited", "repeated", "new"].map(Some),
        "{review}"
    );
    assert!(!review.to_string().contains("Cy"), "{review}");
    let (_, stored) = ada.api_post(&coop.api("invitation-lists"), &people).await;
    assert_eq!(stored["spec"]["count"], 2, "{stored}");
    assert_eq!(stored["warnings"][1]["name"], "Guess");

    upload(coop.eve.open(&page).await, &form, "%PDF-1.7")
        .await
        .shows(422, "Upload an Excel (.xlsx)");
    let nameless = [("members", "Email,First name\ngus@example.org,")];
    (coop.eve.open(&page).await.send("invite", &nameless).await)
        .shows(422, "has an email address but no name")
        .lacks("Names are public");
}

#[tokio::test]
async fn a_whole_register_gets_a_warning_if_its_new_people_would_be_only_invited() {
    const WARNING: &str = "This looks like your list of members";
    let (mut coop, _) = Coop::with_members("members").await;
    let page = coop.at("invitations");
    let register = "Name;Email\nAda Quill;ada@example.org\nDi Park;di@example.org";
    coop.eve
        .send_to(
            &page,
            "invite",
            &[("members", register), ("list-kind", "invited")],
        )
        .await
        .shows(200, WARNING);
    coop.eve
        .send_to(
            &page,
            "invite",
            &[("members", register), ("list-kind", "members")],
        )
        .await
        .shows(200, "New (1)")
        .lacks(WARNING);
}
