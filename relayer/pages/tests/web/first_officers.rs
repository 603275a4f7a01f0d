//! The officers whom a founder names: the invitation, their confirmation, and the people who haven't joined.

use folkmoot_group::msg::{QueryMsg, RoleView};
use folkmoot_rules::Seconds;
use folkmoot_services::founding::links::ANYBODY;
use harness::club::{email_of, link_in};
use harness::venture::{Venture, at};
use serde_json::json;
use test_support::effort::cases;

use super::complete_group::{create_complete, enter_drafts, gather_complete};
use super::{Browser, DAY, between};

const BOARD: &str = "Name;Email;Role;Term ends\n\
    Maya Okafor;maya@example.org;Secretary, board;May 2027\n\
    Luis Ortega;luis@example.org;President / Director;2026-05-31\n\
    Tom Becker;tom@example.org;Treasurer & board member;31/05/2028\n\
    Priya Shah;priya@example.org;Member;\n\
    Wes Hill;wes@example.org;;";

pub(super) async fn site() -> Venture {
    Venture::empty(vec![ANYBODY.to_owned()]).await
}

pub(super) async fn role(site: &Venture, group: &str, name: &str) -> RoleView {
    let client = &site.club.world.client;
    let roles: Vec<RoleView> = client.smart(group, &QueryMsg::Roles {}).await.unwrap();
    roles
        .into_iter()
        .find(|view| view.role.name == name)
        .unwrap()
}

pub(super) async fn holders(site: &Venture, group: &str, name: &str) -> Vec<u32> {
    let view = role(site, group, name).await;
    let mut seats: Vec<_> = view.holders.iter().map(|holder| holder.seat.0).collect();
    seats.sort_unstable();
    seats
}

pub(super) async fn mail_invitations(
    site: &Venture,
    group: &str,
    founder: &mut Browser,
    count: usize,
) -> Vec<String> {
    site.act(
        founder,
        &at(group, "invitations/1"),
        "issue",
        &[("button", "mail")],
    )
    .await;
    site.club.mails(count).await
}

pub(super) fn mail_to<'a>(mails: &'a [String], name: &str) -> &'a str {
    let to = format!("To: {}@", name.to_lowercase());
    mails.iter().find(|mail| mail.contains(&to)).unwrap()
}

#[tokio::test]
async fn a_worker_cooperative_seats_its_board_on_the_first_day_without_a_proposal() {
    let site = site().await;
    let start = site.club.world.now().await;
    let (group, mut members) =
        gather_complete(&site, &[("preset", "worker-cooperative")], BOARD).await;
    assert!(holders(&site, &group, "board").await.is_empty());
    for member in &mut members {
        member
            .open(&at(&group, "books"))
            .await
            .lacks("form-record-income");
        member.open("/").await.shows(200, "Confirm the officers");
    }
    assert!(
        site.club
            .mail_for("Wes")
            .await
            .contains("Confirm the officers")
    );
    members[2]
        .open(&at(&group, "officers"))
        .await
        .send("confirm-officers", &[("has-joined-3", "on")])
        .await
        .shows(409, "at least one officer");

    site.confirm_officers(&group, &mut members[3..4]).await;
    assert!(holders(&site, &group, "board").await.is_empty());
    members[3]
        .open(&at(&group, "officers"))
        .await
        .shows(200, "Confirmed by Priya Shah (1 of 2)");
    site.confirm_officers(&group, &mut members[4..]).await;

    assert_eq!(holders(&site, &group, "board").await, [1, 2, 3]);
    assert_eq!(holders(&site, &group, "chair").await, [2]);
    let board = role(&site, &group, "board").await;
    assert_eq!(board.role.term, Some(Seconds::days(3 * 365)));
    let days = board
        .holders
        .iter()
        .map(|holder| folkmoot_words::Words::default().full_date(holder.until.unwrap()));
    assert_eq!(
        days.collect::<Vec<_>>(),
        ["31 May 2027", "31 May 2026", "31 May 2028"]
    );
    assert_eq!(site.view(&group).await.proposals, 0);
    assert!(site.club.world.now().await < start + DAY);
    assert!(
        site.club
            .mail_for("Wes")
            .await
            .contains("Tom Becker (treasurer and board)")
    );
    members[2]
        .open(&at(&group, "books"))
        .await
        .shows(200, "form-record-income");
    members[0].open("/").await.lacks("Confirm the officers");
}

#[tokio::test]
async fn the_invitation_shows_the_officers_and_the_rules_but_the_chain_has_no_name() {
    let site = site().await;
    let (group, mut maya) = create_complete(
        &site,
        &[("purpose", "Bread for everybody"), ("dues", "20")],
        BOARD,
    )
    .await;
    let mails = mail_invitations(&site, &group, &mut maya, 4).await;
    let officer = "Tom Becker: treasurer and board until 31 May 2028";
    assert!(mail_to(&mails, "Wes").contains(officer), "{mails:?}");
    let link = link_in(mail_to(&mails, "Wes"));
    let path = between(&link, "", "#");
    let mut stranger = site.signed_in("Mallory").await;
    stranger.open(path).await.lacks("Tom Becker").lacks("$20");
    harness::club::open_invitation(&mut stranger, &link)
        .await
        .shows(200, officer)
        .shows(200, "Each member pays $20")
        .shows(200, "id=\"who-decides\"")
        .lacks("Priya");
    let mut wes = site.club.try_to_join(&group, &link, "Wes").await;
    stranger.open(path).await.lacks("Becker");
    for page in ["officers", "opening", "joining-dates"] {
        stranger.open(&at(&group, page)).await.shows(403, "");
    }
    wes.open(&format!("/groups/{group}"))
        .await
        .shows(200, "Bread for everybody")
        .shows(200, "1 of 4 invited people have joined");
    wes.open(&at(&group, "about"))
        .await
        .shows(200, "Bread for everybody")
        .lacks("proposals/0");
    let state = site.club.world.raw_state(&group).await;
    assert!(!state.contains("Becker") && !state.contains("Bread"));
}

#[tokio::test]
async fn an_officer_can_decline_and_the_others_still_take_office() {
    let site = site().await;
    let (group, mut members) = gather_complete(&site, &[("balance", "50")], BOARD).await;
    let decline = at(&group, "do/resign?role=treasurer");
    members[2]
        .open(&at(&group, "officers"))
        .await
        .shows(200, &decline);
    site.act(
        &mut members[2],
        &decline,
        "review",
        &[("role", "treasurer")],
    )
    .await;
    site.confirm_officers(&group, &mut members).await;
    assert!(holders(&site, &group, "treasurer").await.is_empty());
    assert_eq!(holders(&site, &group, "board").await, [1, 2, 3]);
    members[1]
        .open("/")
        .await
        .shows(200, "Check the opening figures");
    members[4].open(&at(&group, "opening")).await.shows(403, "");
}

/// Maya is the chair, the first of the others the treasurer, and the last the secretary.
fn list_with_shares(others: &[&str]) -> String {
    let mut rows = vec!["Name,Email,Office,Share\nMaya,maya@example.org,Chair,100".to_owned()];
    for (place, name) in others.iter().enumerate() {
        let office = match place {
            0 => "Treasurer",
            _ if place + 1 == others.len() => "Secretary",
            _ => "",
        };
        rows.push(format!("{name},{},{office},100", email_of(name)));
    }
    rows.join("\n")
}

#[tokio::test]
async fn a_fifth_of_the_invited_confirm_the_officers_after_two_weeks_and_everybody_is_told() {
    let site = site().await;
    let invited = cases(40, 200);
    let joined = invited / 5;
    let absent = invited - joined;
    let names: Vec<_> = (1..=invited)
        .map(|number| &*format!("Person{number}").leak())
        .collect();
    let secretary = names[invited - 1];
    let (group, mut maya) = create_complete(
        &site,
        &[("preset", "consumer-cooperative")],
        &list_with_shares(&names),
    )
    .await;
    let invitations = mail_invitations(&site, &group, &mut maya, invited).await;
    let mut members = Vec::new();
    for name in &names[..joined] {
        members.push(
            site.club
                .try_to_join(&group, &link_in(mail_to(&invitations, name)), name)
                .await,
        );
    }
    let api = |route: &str| format!("/api/v1{}", at(&group, route));
    let count =
        |mails: &[String], text: &str| mails.iter().filter(|mail| mail.contains(text)).count();

    site.wait(13 * DAY).await;
    let (status, refusal) = members[5]
        .api_post(
            &api("first-officers/confirm"),
            &json!({ "members": [1, 2] }),
        )
        .await;
    assert_eq!(
        (status, &refusal["type"]),
        (409, &json!("/problems/officers-wait"))
    );
    assert_eq!(count(&site.club.mail().await, "officers"), 0);

    site.wait(DAY + 3_600).await;
    let mails = site.club.mail().await;
    assert_eq!(count(&mails, "has stopped waiting"), absent);
    let signed_in = format!("({} of {})", joined + 1, invited + 1);
    assert_eq!(count(&mails, &signed_in), absent);
    assert_eq!(count(&mails, "Confirm the officers"), joined);
    maya.open("/").await.shows(200, "Send new links");

    site.confirm_officers(&group, &mut members[5..7]).await;
    assert_eq!(holders(&site, &group, "treasurer").await, [2]);
    // With 200 people, the limit for one minute interrupts this mailing.
    let mails = [site.club.mail().await, site.club.mail_after(2).await].concat();
    assert_eq!(count(&mails, "have confirmed officers"), absent);
    assert_eq!(count(&mails, &signed_in), absent);
    assert_eq!(count(&mails, "Now in office"), joined);
    assert!(mail_to(&mails, names[invited - 2]).contains("Person1: treasurer"));
    assert_eq!(site.club.mail().await.concat(), "");
    let (_, officers) = maya.api_get(&api("first-officers")).await;
    assert_eq!(officers["waiting"][0]["name"], secretary);

    enter_drafts(&site, &group, &mut members[0], &[]).await;
    let (_, waiting) = maya.api_get(&api("books/corrections")).await;
    let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
    maya.api_post(&api("books/corrections/answer"), &answer)
        .await;
    members[0]
        .open(&at(&group, "dues/capital"))
        .await
        .shows(200, cases("$4,100", "$20,100"));

    let renewed = mail_invitations(&site, &group, &mut maya, absent).await;
    let late = site
        .club
        .try_to_join(&group, &link_in(mail_to(&renewed, secretary)), secretary)
        .await;
    let seat = u32::try_from(joined + 2).unwrap();
    assert_eq!(
        late.api_get(&api(&format!("books/accounts/{seat}")))
            .await
            .1["capital"],
        10_000
    );
    site.confirm_officers(&group, &mut members[5..7]).await;
    assert_eq!(holders(&site, &group, "secretary").await, [seat]);
    assert_eq!(site.view(&group).await.proposals, 0);
}
