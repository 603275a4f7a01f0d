//! The three steps of creating a group of people.

use std::collections::BTreeMap;

use folkmoot_api::changes::{ProcedureSetting, RuleChange};
use folkmoot_api::charter::Filling;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{CharterView, ContentView, QueryMsg};
use folkmoot_rules::{ProposalId, Rule, Seconds};

use super::complete_group::create_complete;
use super::first_officers::{role, site};
use super::rules_editor::{edit, review};
use super::{Browser, Club, between, ethereum};

/// Returns the fields that a browser would send for a form, after `typed` has been entered.
pub(super) fn fields_of(html: &str, id: &str, typed: &[(&str, &str)]) -> BTreeMap<String, String> {
    let form = between(html, &format!("id=\"form-{id}\""), "</form>");
    let mut fields = BTreeMap::new();
    let mut name = "";
    for element in form.split('<').skip(1) {
        let (tag, text) = element.split_once('>').unwrap();
        let attribute = |start: &str| tag.contains(start).then(|| between(tag, start, "\""));
        name = attribute(" name=\"").unwrap_or(name);
        let value = match (tag.split(' ').next().unwrap(), attribute(" type=\"")) {
            ("textarea", _) => Some(text),
            ("input", None | Some("hidden" | "date")) => attribute(" value=\""),
            _ if tag.ends_with(" checked") || tag.ends_with(" selected") => {
                attribute(" value=\"").or(Some("on"))
            }
            _ => None,
        };
        fields.extend(value.map(|value| (name.to_owned(), unescaped(value))));
    }
    fields.extend(
        typed
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned())),
    );
    fields
}

fn unescaped(html: &str) -> String {
    "\"'<>&".chars().fold(html.to_owned(), |text, character| {
        text.replace(
            &format!("&#{};", u32::from(character)),
            &character.to_string(),
        )
    })
}

/// Presses a button of the current step.
pub(super) async fn press<'b>(
    browser: &'b mut Browser,
    button: &str,
    typed: &[(&str, &str)],
) -> &'b mut Browser {
    let shown = fields_of(&browser.html, "new-group", typed);
    let mut fields: Vec<_> = shown
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_str()))
        .collect();
    fields.push(("button", button));
    browser.send("plan", &fields).await
}

/// Returns Eve's browser on the second step.
async fn describe(club: &Club) -> Browser {
    let mut eve = club.member("Eve").await;
    eve.open("/found/group").await;
    press(&mut eve, "next", &[]).await.shows(422, "Step 1 of 3");
    let group = [
        ("name", "Corner Shop"),
        ("purpose", "Fresh food for all"),
        ("preset", "worker-cooperative"),
        ("currency", "EUR"),
    ];
    press(&mut eve, "next", &group)
        .await
        .shows(200, "Step 2 of 3")
        .lacks("class=\"fault\"");
    eve
}

#[tokio::test]
async fn back_keeps_every_answer_and_the_site_inherits_nothing() {
    let club = Club::open().await;
    let mut eve = describe(&club).await;
    let people = [("own-name", "Eve"), ("members", "Jo <b>\tjo@example.org")];
    press(&mut eve, "next", &people)
        .await
        .shows(200, "2 names, including yours")
        .lacks("also has")
        .lacks("<b>");
    press(
        &mut eve,
        "more-officers",
        &[("first-officer-2-person", "Jo <b>")],
    )
    .await;
    let director = [
        ("first-officer-3-person", "Eve"),
        ("first-officer-3-until", "2027-06-30"),
    ];
    press(&mut eve, "next", &director)
        .await
        .shows(200, "Step 3 of 3");
    press(&mut eve, "found", &[("balance", "lots"), ("dues", "12")])
        .await
        .shows(422, "value=\"lots\"");
    press(&mut eve, "back", &[("balance", "300")]).await;
    press(&mut eve, "back", &[])
        .await
        .shows(200, "value=\"worker-cooperative\" required checked");
    press(&mut eve, "next", &[]).await;
    press(&mut eve, "next", &[])
        .await
        .shows(
            200,
            "Eve: board until 30 June 2027\nJo &#60;b&#62;: treasurer",
        )
        .shows(200, "value=\"300\"")
        .shows(200, "so nobody would");
    assert_eq!(club.world.transactions("carrier").await, 0);

    club.while_polling(press(&mut eve, "found", &[])).await;
    let group = between(&eve.shows(200, "Fresh food for all").path, "/groups/", "/").to_owned();
    let query = QueryMsg::Charter { version: None };
    let view: CharterView = club.world.client.smart(&group, &query).await.unwrap();
    assert_eq!(view.charter.heir, folkmoot_words::nobody("wasm"));
}

#[tokio::test]
async fn the_founders_own_row_may_spell_her_name_differently() {
    let club = Club::open().await;
    let mut eve = describe(&club).await;
    let list = "Name;Email;Share\nNúñez,\u{a0}Eve;eve@example.org;75\nJo;eve@example.org;";
    let people = [
        ("own-name", "Eve Nunez"),
        ("own-email", "eve@example.org"),
        ("members", list),
    ];
    press(&mut eve, "next", &people)
        .await
        .shows(200, "2 names, including yours")
        .shows(200, "€75");
}

#[tokio::test]
async fn a_doubtful_cell_is_asked_about_or_refused_with_its_row() {
    let club = Club::open().await;
    let mut eve = describe(&club).await;
    for (headings, cells, answer, status, text) in [
        (
            "Joined",
            "03/04/2020",
            None,
            422,
            "What comes first in the date “03/04/2020”?",
        ),
        (
            "Joined",
            "03/04/2020",
            Some(("list-dates", "month")),
            200,
            "4 March 2020",
        ),
        ("Joined", "31/02/2020", None, 422, "Row 2, “Jo”"),
        (
            "Joined",
            "2030-01-01",
            None,
            422,
            "but this is “2030-01-01”",
        ),
        ("Shares", "3", None, 422, "seems to count shares"),
        ("Shares", "3", Some(("share-value", "25")), 200, "€75"),
        (
            "Shares",
            "1,000",
            Some(("share-value", "25")),
            200,
            "€25,000",
        ),
        ("Share", "-3", None, 422, "t be negative"),
        ("Owes", "$3", None, 422, "as an amount in EUR"),
        (
            "Office;Until",
            "Chair;2025-05-01",
            None,
            422,
            "This term ended on 1 May 2025",
        ),
        (
            "Office;Until",
            "Chair;2040-05-01",
            None,
            422,
            "the rules allow it only until",
        ),
        ("Office", "Vice chair", None, 200, "also has “vice chair”"),
        (
            "Office",
            "Vice chair",
            Some(("first-officer-0-role", "vice chair")),
            200,
            "Jo: vice chair",
        ),
    ] {
        let list = format!("Name;Email;{headings}\nJo;jo@example.org;{cells}");
        let mut typed = vec![("own-name", "Eve"), ("members", list.as_str())];
        typed.extend(answer);
        press(&mut eve, "next", &typed).await.shows(status, text);
    }
}

#[tokio::test]
async fn every_type_of_group_has_three_facts_and_can_elect_three_officers() {
    let site = site().await;
    let mut eve = site.signed_in("Eve").await;
    let cards = between(
        &eve.open("/found/group").await.html,
        "class=\"presets\"",
        "</fieldset>",
    );
    assert_eq!(cards.matches("<small>").count(), 3 * 9);
    assert!(!cards.contains("fact-"), "a message is missing: {cards}");
    let list = "Name,Email,Office\nMaya,maya@example.org,Chair\nMill,mill@example.org,";
    for rest in cards.split("value=\"").skip(1) {
        let preset = between(rest, "", "\"");
        let (group, mut maya) = create_complete(&site, &[("preset", preset)], list).await;
        maya.open(&format!("/groups/{group}/roles")).await;
        for office in ["chair", "secretary", "treasurer"] {
            assert_eq!(
                role(&site, &group, office).await.role.filling,
                Filling::Decision
            );
        }
        if preset != "federation-with-dues" {
            maya.shows(200, "propose/election?role=treasurer");
        }
    }
    let (group, _) = create_complete(&site, &[("rotation", "yes")], list).await;
    assert_eq!(
        role(&site, &group, "chair").await.role.filling,
        Filling::Rotation
    );
}

#[tokio::test]
async fn the_purpose_of_a_ventures_new_group_fills_in_the_proposal_to_adopt_it() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    let members = format!("Eve;{}", ethereum("Eve").address());
    let mut back = "/found/joint?with=".to_owned();
    for name in ["Corner Shop", "Farm"] {
        let fields = [
            ("stage", "money"),
            ("name", name),
            ("purpose", "Fresh food for all"),
            ("preset", "association"),
            ("members", &members),
        ];
        let wizard = eve.open(&format!("/found/group?back={back}")).await;
        back = format!("{}.", wizard.send("add-partner", &fields).await.path);
    }
    let venture = [
        ("name", "Bread"),
        ("preset", "equal-partnership"),
        ("period", "30"),
        ("buffer", "2"),
        ("button", "found"),
    ];
    club.while_polling(eve.open(&back).await.send("plan", &venture))
        .await;
    let (before, _) = eve.html.split_once("Invitation for Corner Shop").unwrap();
    let group = between(before.rsplit_once("/groups/").unwrap().1, "", "/").to_owned();

    eve.open(&format!("/groups/{group}/invitations")).await;
    let form = between(&eve.html, "propose/document?", "\"").replace("&#38;", "&");
    eve.open(&format!("/groups/{group}/propose/document?{form}"))
        .await
        .shows(200, "value=\"Fresh food for all\"")
        .shows(200, "name=\"document-kind\" value=\"purpose\"")
        .shows(200, "We have filled in the proposal")
        .shows(200, "<h1>Propose the purpose</h1>")
        .lacks("Upload the document, or")
        .lacks("a document type above");
}

#[tokio::test]
async fn members_need_real_names_and_the_founder_need_not_be_one() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/found/group").await;
    let [own, other] = ["Eve", "Jo"].map(|name| ethereum(name).address());
    for (own_name, members, status, text) in [
        ("", String::new(), 422, "Enter your name"),
        ("your name", String::new(), 422, "Replace “Your name”"),
        ("", format!("Your name, {own}"), 422, "Replace “Your name”"),
        ("", format!("Tu nombre, {own}"), 422, "Replace “Your name”"),
        ("eve@example.org", String::new(), 422, "Names are public"),
        ("Eve", String::new(), 200, "<dd>Eve</dd>"),
        ("Eve", format!("Evelyn, {own}"), 200, "<dd>Evelyn</dd>"),
        ("", format!("Jo, {other}"), 200, "t be a member.</dd>"),
        ("Eve", "eve, eve@example.org".into(), 200, "<dd>Eve</dd>"),
    ] {
        let fields = [
            ("stage", "money"),
            ("name", "Elm"),
            ("privacy", "public"),
            ("preset", "association"),
            ("own-name", own_name),
            ("members", &members),
        ];
        eve.send("plan", &fields).await.shows(status, text);
    }
    // With another address, the row may be a namesake's.
    let namesake = [
        ("stage", "money"),
        ("name", "Elm"),
        ("preset", "association"),
        ("own-name", "Eve"),
        ("own-email", "eve@example.com"),
        ("members", "eve, eve@example.org"),
    ];
    eve.send("plan", &namesake)
        .await
        .shows(200, "eve is already a member");
}

#[tokio::test]
async fn a_group_chooses_when_it_votes_yes_in_a_joint_decision() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open("/found/group")
        .await
        .shows(200, "name=\"joint-rule\" value=\"ordinary\" checked");
    let mut group = String::new();
    for (preset, choice, expected) in [
        ("association", "ordinary", Rule::majority()),
        ("association", "two-thirds", Rule::two_thirds()),
        ("consensus-community", "ordinary", Rule::consensus()),
        ("association", "", Rule::three_quarters()),
    ] {
        let fields = [
            ("stage", "money"),
            ("name", "Elm"),
            ("preset", preset),
            ("joint-rule", choice),
            ("own-name", "Eve"),
            ("button", "found"),
        ];
        club.while_polling(eve.open("/found/group").await.send("plan", &fields))
            .await;
        group = between(&eve.shows(200, "Elm").path, "/groups/", "/").to_owned();
        let query = QueryMsg::Charter { version: None };
        let view: CharterView = club.world.client.smart(&group, &query).await.unwrap();
        assert_eq!(
            view.charter.upstream.round.rule, expected,
            "{preset} {choice}"
        );
        assert_eq!(view.charter.lead_time(), Seconds::days(3));
    }

    club.world.advance(1).await;
    club.settles().await;
    eve.open(&format!("/groups/{group}/propose/rule"))
        .await
        .shows(200, "Voting on joint decisions");
    edit(&mut eve, "joint", &[("rule-vote-share", "50%")]).await;
    review(&mut eve).await;
    club.while_polling(eve.sign()).await;
    let query = QueryMsg::Content {
        proposal: ProposalId(1),
    };
    let content: ContentView = club.world.client.smart(&group, &query).await.unwrap();
    let [Action::ChangeRules { changes, .. }] = content.actions.as_slice() else {
        panic!("{:?}", content.actions);
    };
    let expected = RuleChange::Procedure {
        name: "upstream".to_owned(),
        set: ProcedureSetting::Rule(Rule::majority()),
    };
    assert_eq!(changes, &[expected]);
}

#[tokio::test]
async fn the_founder_sees_a_misspelt_title_until_it_is_corrected_and_who_isnt_on_the_board() {
    let club = Club::open().await;
    let mut eve = describe(&club).await;
    let list = "Name;Email;Office\nJo;jo@example.org;Tresurer\nAl;al@example.org;Director";
    press(&mut eve, "next", &[("own-name", "Eve"), ("members", list)])
        .await
        .shows(200, "also has “tresurer”");
    press(
        &mut eve,
        "more-officers",
        &[("first-officer-0-role", "treasurer")],
    )
    .await
    .shows(200, "Not on the board: Jo.")
    .lacks("also has “");
}
