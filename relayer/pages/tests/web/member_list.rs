//! The pages and routes of the list of members. Cy and Walt never sign in, and Walt has no email address.

use harness::browser::upload;
use serde_json::json;

use super::books_steps::Books;
use super::coop::Coop;
use super::invitations::place_of;
use super::transfer::{IMPORT, new_host};
use super::{Browser, DAY, between, ethereum};

const LIST: &str = "Name;Email;Office\nEvelyn Oakes;evelyn@example.org;secretary, treasurer\nAda Quill;ada@example.org;\n\
    Bo Marsh;bo@example.org;chair\nCy Núñez;cy@example.org;\nWalt Jensen;;";

/// Also returns the browsers of Ada and Bo.
pub(super) async fn with_absent_members(privacy: &str) -> (Coop, [Browser; 2]) {
    let mut coop = Coop::create(privacy, LIST).await;
    let links = coop.mail_invitations(1, &[], 3).await;
    let mut members = [
        coop.join(&links[0], "Ada").await,
        coop.join(&links[1], "Bo").await,
    ];
    coop.club.confirm_officers(&coop.group, &mut members).await;
    (coop, members)
}

pub(super) async fn page_of(coop: &Coop, name: &str) -> String {
    let (_, found) = coop
        .eve
        .api_get(&coop.api(&format!("people?search={name}")))
        .await;
    coop.at(&format!("people/{}", found["items"][0]["number"]))
}

pub(super) async fn confirm(coop: &Coop, member: &mut Browser, sentence: &str) {
    member
        .open(&coop.at("member-list"))
        .await
        .shows(200, sentence);
    let request = between(&member.html, "name=\"request\" value=\"", "\"").to_owned();
    let answer = [("request", request.as_str()), ("button", "confirm")];
    member
        .send("answer-list", &answer)
        .await
        .shows(200, "Earlier changes")
        .lacks("has asked for");
}

#[tokio::test]
async fn only_members_see_those_who_have_not_signed_in_and_which_total_a_quorum_counts() {
    let (coop, [mut ada, _]) = Box::pin(with_absent_members("public")).await;
    let cy = page_of(&coop, "Cy").await;
    ada.open(&coop.at("seats"))
        .await
        .shows(200, "5 members, of whom 3 use the site")
        .shows(200, "Gets notices by email")
        .shows(200, "Gets notices on paper");
    ada.open(&cy)
        .await
        .shows(200, "Cy Núñez")
        .lacks("cy@example.org")
        .lacks("Make a change");
    ada.send("change-entry-end", &[]).await.shows(403, "");
    coop.act(
        &mut ada,
        "propose/statement",
        "review",
        &[("title", "Open on Sundays")],
    )
    .await;
    for page in ["charter", "proposals/1"] {
        ada.open(&coop.at(page))
            .await
            .shows(200, "Today that is 3 of 5");
    }

    let mut stranger = coop.club.member("Mallory").await;
    for page in [
        "seats",
        "seats?search=nunez",
        "seats?table=seats&format=csv",
    ] {
        ada.open(&coop.at(page)).await.shows(200, "Núñez");
        stranger
            .open(&coop.at(page))
            .await
            .shows(200, "")
            .lacks("Núñez")
            .lacks("5 members");
    }
    for page in [cy, coop.at("member-list")] {
        stranger.open(&page).await.shows(403, "").lacks("Núñez");
    }
    assert_eq!(stranger.api_get(&coop.api("people")).await.0, 403);
}

#[tokio::test]
async fn an_edit_reaches_the_old_address_and_moves_with_the_archive() {
    let (mut coop, [mut ada, mut bo]) = Box::pin(with_absent_members("members")).await;
    let cy = page_of(&coop, "Cy").await;
    let edit = |email| {
        [
            ("name", "Cy <b>Ruiz"),
            ("email", email),
            ("standing", "core"),
        ]
    };
    coop.eve
        .open(&cy)
        .await
        .send("change-entry-edit", &edit("ruiz@"))
        .await
        .shows(422, "ruiz@");
    coop.eve
        .send("change-entry-edit", &edit("ruiz@example.net"))
        .await
        .shows(200, "Waiting for a second member");
    confirm(&coop, &mut bo, "ruiz@example.net").await;
    let mail = coop.club.mail_for("Cy").await;
    assert!(
        mail.contains("Your membership of Corner Shop") && !mail.contains("ruiz@"),
        "{mail}"
    );
    assert_eq!(coop.club.mail_for("Cy").await, "");
    ada.open(&coop.at("member-list"))
        .await
        .shows(200, "name and email address changed")
        .lacks("ruiz@")
        .lacks("<b>");

    let download = coop.at("move?download=archive");
    let archive = coop.eve.open(&download).await.html.clone();
    let (_relay, mut moved) = new_host(&coop, &ethereum("Eve").address()).await;
    upload(&mut moved, &IMPORT, &archive)
        .await
        .shows(200, "have been imported");
    for (route, count) in [("people", 5), ("member-list/log", 1)] {
        let (_, before) = coop.eve.api_get(&coop.api(route)).await;
        assert_eq!(before["items"].as_array().unwrap().len(), count);
        assert_eq!(moved.api_get(&coop.api(route)).await.1, before);
    }
}

#[tokio::test]
async fn a_later_list_offers_drafts_and_ends_nobody_by_omission() {
    let (mut coop, [_, mut bo]) = Box::pin(with_absent_members("members")).await;
    let page = coop.at("invitations");
    coop.eve
        .open(&page)
        .await
        .send(
            "invite",
            &[("members", "Name,Email\nWalt Jensen,\nEd Roy,")],
        )
        .await
        .shows(200, "There is no email address for “Ed Roy”.");
    let list = (
        "members",
        "Walt Jensen,walt@example.net\nAda Quill,other@example.net",
    );
    coop.eve
        .open(&page)
        .await
        .send("invite", &[list])
        .await
        .shows(200, "Change the email address of Walt Jensen")
        .lacks("Change the email address of Ada");
    let seen = between(&coop.eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let fields = [
        list,
        ("members-notices", &seen),
        ("list-drafts-0", "yes"),
        ("invite-anyway-0", "yes"),
    ];
    coop.eve
        .send("invite", &fields)
        .await
        .shows(422, "but not both");
    coop.eve
        .send("invite", &fields[..3])
        .await
        .shows(200, "Waiting for a second member");
    confirm(&coop, &mut bo, "walt@example.net").await;
    bo.open(&coop.at("seats"))
        .await
        .shows(200, "5 members")
        .lacks("on paper");
}

#[tokio::test]
async fn an_address_that_an_inviter_types_for_a_member_waits_for_a_second_member() {
    let (mut coop, [_, mut bo]) = Box::pin(with_absent_members("members")).await;
    coop.club.mail().await;
    let cy = place_of(&coop, "Cy").await;
    let batch = coop.at("invitations/1");
    let fields = [
        ("button", "mail"),
        ("place", cy.as_str()),
        ("email", "ruiz@example.net"),
    ];
    coop.eve
        .open(&batch)
        .await
        .send("issue", &fields)
        .await
        .shows(409, "A second member must first confirm");
    assert_eq!(coop.club.mail_for("Ruiz").await, "");
    confirm(&coop, &mut bo, "ruiz@example.net").await;
    let told = coop.club.mail_for("Cy").await;
    assert!(told.contains("Your membership of Corner Shop"), "{told}");
    assert!(
        !told.contains("ruiz@") && !told.contains("miembro"),
        "{told}"
    );

    coop.eve
        .open(&batch)
        .await
        .send("issue", &fields[..2])
        .await;
    coop.club.while_polling(coop.eve.sign()).await;
    let invitation = coop.club.mails(1).await.concat();
    assert!(invitation.contains("ruiz@example.net"), "{invitation}");
    assert!(
        invitation.contains("You are a member already"),
        "{invitation}"
    );
}

#[tokio::test]
async fn an_inviter_without_an_office_cannot_change_a_members_address() {
    let list = LIST
        .replace("secretary, treasurer", "")
        .replace("ada@example.org;", "ada@example.org;secretary, treasurer");
    let mut coop = Box::pin(Coop::create("members", &list)).await;
    let links = coop.mail_invitations(1, &[], 3).await;
    let mut members = [
        coop.join(&links[0], "Ada").await,
        coop.join(&links[1], "Bo").await,
    ];
    coop.club.confirm_officers(&coop.group, &mut members).await;
    let founder = std::slice::from_mut(&mut coop.eve);
    coop.club.confirm_officers(&coop.group, founder).await;
    let walt = place_of(&coop, "Walt").await;
    let batch = coop.at("invitations/1");
    let fields = [
        ("button", "mail"),
        ("place", walt.as_str()),
        ("email", "evelyn@example.net"),
    ];
    coop.eve
        .open(&batch)
        .await
        .lacks("name=\"email\"")
        .send("issue", &fields)
        .await
        .shows(403, "the secretary opens their page");
    let page = page_of(&coop, "Walt").await;
    members[0].open(&page).await.shows(200, "on paper");
}

#[tokio::test]
pub(crate) async fn an_ended_member_is_mailed_once_and_undoes_the_ending_with_one_click() {
    let (mut coop, [mut ada, mut bo]) = Box::pin(with_absent_members("members")).await;
    coop.club.mail().await;
    let page = coop.at("seats/2");
    let people = coop.at("seats");
    let changes = coop.at("member-list");
    let member = [("member", "2")];
    bo.open(&page).await.lacks("End the membership");
    coop.eve
        .open(&page)
        .await
        .shows(200, "End the membership")
        .send_to(&changes, "end-membership", &member)
        .await
        .shows(200, "Waiting for a second member");
    confirm(&coop, &mut bo, "End the membership of Ada Quill").await;
    let told = coop.club.mail_for("Ada").await;
    assert!(told.contains("recorded as ended"), "{told}");
    let title = [("title", "Open on Sundays")];
    coop.act(&mut bo, "propose/statement", "review", &title)
        .await;
    let announcement = [("title", "New locks"), ("text", "Collect your key.")];
    bo.send_to(&coop.at("threads/announce"), "announcement", &announcement)
        .await
        .shows(200, "Walt Jensen")
        .lacks("Ada Quill");
    assert_eq!(coop.club.mail_for("Ada").await, "");

    bo.open(&people)
        .await
        .shows(200, "4 members")
        .shows(200, "One proposal removes Ada Quill")
        .send_to(&changes, "remove-ended", &[])
        .await
        .shows(200, "Their membership ended on");
    coop.club.while_polling(bo.sign()).await;
    bo.open(&people).await.lacks("One proposal removes");
    let warned = coop.club.mail_for("Ada").await;
    assert!(warned.contains("would remove you"), "{warned}");

    ada.open(&page)
        .await
        .shows(200, "I am still a member")
        .send_to(&changes, "restore-membership", &member)
        .await
        .shows(200, "Ada Quill")
        .lacks("recorded as ended");
    bo.open(&people).await.shows(200, "5 members");
    bo.open(&coop.at("proposals/2"))
        .await
        .shows(200, "have been a member again");
}

#[tokio::test]
async fn the_log_says_that_a_vote_has_undone_an_ending() {
    let (mut coop, [mut ada, mut bo]) = Box::pin(with_absent_members("members")).await;
    let page = coop.at("seats/2");
    let changes = coop.at("member-list");
    coop.eve.open(&page).await;
    coop.eve
        .send_to(&changes, "end-membership", &[("member", "2")])
        .await;
    confirm(&coop, &mut bo, "End the membership of Ada Quill").await;
    bo.open(&changes)
        .await
        .shows(200, "Ada Quill: membership ended")
        .lacks("by voting");

    coop.wait(DAY).await;
    let title = [("title", "Open on Sundays")];
    coop.act(&mut bo, "propose/statement", "review", &title)
        .await;
    ada.open(&coop.at("proposals/1"))
        .await
        .shows(200, "If you vote, you become a member again");
    for form in ["threads/task", "propose/appoint"] {
        bo.open(&coop.at(form))
            .await
            .shows(200, "Evelyn Oakes")
            .lacks("Ada Quill");
    }
    coop.act(&mut ada, "proposals/1", "vote1", &[("choice", "no")])
        .await;
    bo.open(&changes).await.shows(
        200,
        "Ada Quill: membership ended. They undid that by voting on",
    );
}

#[tokio::test]
async fn revoking_a_members_link_says_that_her_membership_continues() {
    let (mut coop, _) = Box::pin(with_absent_members("members")).await;
    let entry = page_of(&coop, "Walt").await;
    let batch = coop.at("invitations/1");
    coop.eve
        .open(&batch)
        .await
        .shows(200, "Revoking ends only the link")
        .shows(200, &entry);
}

#[tokio::test]
pub(crate) async fn a_member_is_invited_from_her_page_after_her_first_invitation_has_ended() {
    let (mut coop, mut members) = Box::pin(with_absent_members("members")).await;
    let cy = page_of(&coop, "Cy").await;
    let leave = coop.at("do/leave");
    coop.eve
        .open(&leave)
        .await
        .shows(200, "2 of your invitations are unused");
    coop.eve.open(&cy).await.shows(200, "Open the invitation");
    coop.wait(91 * DAY).await;
    let switch = json!({ "is_on": true });
    let (_, link) = coop
        .eve
        .api_post(&coop.api("join-requests/switch-link"), &switch)
        .await;
    let form = format!(
        "/ask-to-join/{}",
        between(&link.to_string(), "/ask-to-join/", "\"")
    );
    let mut visitor = Browser::of(&coop.club.relay, "Cy").await;
    let details = [("name", "Cy Nunez"), ("email", "cy@example.org")];
    visitor
        .open(&form)
        .await
        .send("ask-to-join", &details)
        .await
        .shows(200, "Thank you");
    let invitations = coop.at("invitations");
    coop.eve
        .open(&invitations)
        .await
        .shows(200, "would like to sign in");
    members[0]
        .open(&invitations)
        .await
        .shows(200, "Cy Núñez")
        .lacks("cy@example.org");
    coop.eve
        .open(&cy)
        .await
        .send("invite-member", &[])
        .await
        .shows(200, "keeps their account");
    coop.club.while_polling(coop.eve.sign()).await;
    coop.eve.open(&cy).await.shows(200, "waiting for approval");
    coop.passes(&mut members, "").await;
    coop.club.mail().await;
    let links = coop.mail_invitations(2, &[], 1).await;
    let mut signed_in = coop.join(&links[0], "Cy").await;
    signed_in
        .open(&coop.at("seats"))
        .await
        .shows(200, "5 members, of whom 4 use");
    assert_eq!(signed_in.open(&cy).await.path, coop.at("seats/4"));

    let wrong_person = coop.at("people/4/wrong-person");
    coop.eve
        .open(&wrong_person)
        .await
        .send("change-entry-detach", &[])
        .await
        .shows(200, "Undo an invitation");
    confirm(&coop, &mut members[1], "The wrong person signed in as Cy").await;
}

#[tokio::test]
async fn the_rest_api_pages_through_the_list_and_changes_it() {
    let (coop, [_, bo]) = Box::pin(with_absent_members("members")).await;
    let eve = &coop.eve;
    let (_, first) = eve.api_get(&coop.api("people?limit=4")).await;
    let rest = format!("people?cursor={}", first["next"].as_str().unwrap());
    let (_, last) = eve.api_get(&coop.api(&rest)).await;
    assert_eq!(last["items"].as_array().unwrap().len(), 1);
    let number = &last["items"][0]["number"];

    let changes = coop.api("member-list/changes");
    let end = json!({ "member": number, "change": "end" });
    for (wanted, status) in [
        (json!([]), 400),
        (json!([end, end]), 400),
        (json!([{ "member": 77, "change": "end" }]), 404),
        (
            json!([{ "member": number, "change": { "edit": { "email": "nobody" } } }]),
            400,
        ),
        (
            json!([{ "member": number, "change": { "edit": { "name": " " } } }]),
            400,
        ),
        (
            json!([{ "member": number, "change": { "join": { "account": number } } }]),
            400,
        ),
        (
            json!([{ "member": number, "change": { "join": { "account": 1 } } }]),
            400,
        ),
        (json!([end]), 200),
    ] {
        let (found, answer) = eve.api_post(&changes, &json!({ "changes": wanted })).await;
        assert_eq!(found, status, "{wanted}: {answer}");
    }
    let (_, waiting) = bo.api_get(&coop.api("member-list/waiting")).await;
    let answer = json!({ "id": waiting["requests"][0]["id"], "confirm": true });
    assert_eq!(
        bo.api_post(&coop.api("member-list/answer"), &answer)
            .await
            .1["is_waiting"],
        false
    );
    assert_eq!(
        bo.api_get(&coop.api("member-list/counts")).await.1["members"],
        4
    );
    let data = coop.api(&format!("people/{number}/data"));
    assert_eq!(eve.api_get(&data).await.1["entry"]["status"], "former");
    assert_eq!(bo.api_get(&data).await.0, 403);
}

#[tokio::test]
async fn the_treasurer_records_cash_from_a_member_who_has_not_signed_in() {
    let (mut coop, [_, mut bo]) = Box::pin(with_absent_members("members")).await;
    let walt = page_of(&coop, "Walt").await;
    let (_, number) = walt.rsplit_once('/').unwrap();
    let rate = json!({ "rate": { "amount": 3000, "every": "year", "first_day": "2026-01-01" } });
    let (status, answer) = coop.eve.api_post(&coop.api("books/dues"), &rate).await;
    assert_eq!(status, 200, "{answer}");
    coop.eve.open(&walt).await.shows(200, "Owes €30");
    let mut income = Vec::from(super::books::DUES);
    income.retain(|(field, _)| *field != "payer");
    income.push(("payer", number));
    coop.record_income(&income).await;
    super::books::confirm(&coop, &mut bo).await;
    coop.eve.open(&walt).await.shows(200, "Has paid");
    let (_, ledger) = coop.eve.api_get(&coop.api("books/ledger")).await;
    assert_eq!(ledger["items"][0]["party"], "Walt Jensen");
}

#[tokio::test]
async fn accounts_are_listed_by_name_whether_or_not_their_members_have_signed_in() {
    // A long list is read from the indexes of names, and a short one is sorted.
    for count in [2, 150] {
        let others: Vec<_> = (0..count)
            .map(|number| format!("Fay {number:03}"))
            .collect();
        let rows: Vec<_> = others
            .iter()
            .rev()
            .map(|name| format!("{name};;"))
            .collect();
        let list = format!("{LIST}\nÁlvaro Gil;;\n{}", rows.join("\n"));
        let mut coop = Box::pin(Coop::create("members", &list)).await;
        let links = coop.mail_invitations(1, &[], 3).await;
        let mut members = [
            coop.join(&links[0], "Ada").await,
            coop.join(&links[1], "Bo").await,
        ];
        // A minority can confirm the officers only after two weeks.
        coop.wait(15 * DAY).await;
        coop.club.confirm_officers(&coop.group, &mut members).await;
        let pages = [coop.at("dues"), coop.at("dues/accounts")];
        let dues = [
            ("dues-amount", "10"),
            ("dues-every", "month"),
            ("dues-from", "2026-01-01"),
        ];
        coop.eve
            .open(&pages[0])
            .await
            .send("set-dues", &dues)
            .await
            .shows(200, "Who is behind");
        let first = [
            "Ada Quill",
            "Álvaro Gil",
            "Bo Marsh",
            "Cy Núñez",
            "Evelyn Oakes",
            "Fay 000",
            "Fay 001",
        ];
        for page in &pages {
            coop.eve.open(page).await;
            let table = between(&coop.eve.html, "<td data-label=\"Member\">", "</tbody>");
            let shown: Vec<_> = table.split("</tr>").collect();
            for (position, name) in first.into_iter().enumerate() {
                assert!(shown[position].contains(name), "{name} in {table}");
            }
        }
    }
}

#[tokio::test]
async fn a_buyers_dues_start_with_the_next_period_unless_the_treasurer_chooses_another_day() {
    let mut books = Books::new().await;
    let rate = |cents: u64| json!({ "amount": cents, "every": "month", "first_day": "2026-01-01" });
    books
        .post("Eve", "books/dues", json!({ "rate": rate(30_000) }))
        .await;
    for account in [2, 3] {
        let change = json!({ "rate": { "account": account, "rate": rate(41_000) } });
        let correction = json!({ "change": change, "reason": "A larger flat" });
        books.post("Eve", "books/corrections", correction).await;
    }
    books.coop.wait(15 * DAY).await;
    let buyer = [
        ("members", "Dana Buyer, dana@example.org"),
        ("list-kind", "members"),
    ];
    let mut eve = books.coop.eve.copy_for(&books.coop.club.relay);
    books
        .coop
        .act(&mut eve, "invitations", "invite", &buyer)
        .await;
    books.pass().await;

    let account = page_of(&books.coop, "Dana")
        .await
        .replace("people", "dues/accounts");
    eve.open(&account)
        .await
        .shows(200, "until the treasurer has chosen");
    assert!(eve.html.contains(" open><summary>Set an individual rate"));
    for form in ["own-rate", "usual-rate"] {
        let html = between(&eve.html, &format!("id=\"form-{form}\""), "</form>");
        assert!(html.contains("value=\"2026-02-01\""), "{html}");
    }
}
