//! The four steps of creating a group of people.

use folkmoot_api::changes::{ProcedureSetting, RuleChange};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{CharterView, ContentView, QueryMsg};
use folkmoot_rules::{ProposalId, Rule, Seconds};

use super::{Browser, Club, between, ethereum};

/// Presses a button of the current step, and sends the form's hidden fields as a browser does.
pub(super) async fn press<'b>(
    browser: &'b mut Browser,
    button: &str,
    typed: &[(&str, &str)],
) -> &'b mut Browser {
    let form = between(&browser.html, "id=\"form-new-group\"", "</form>").to_owned();
    let hidden = form.split("type=\"hidden\" name=\"").skip(1);
    let hidden = hidden.map(|rest| (between(rest, "", "\""), between(rest, "value=\"", "\"")));
    let fields: Vec<_> = hidden
        .chain(typed.iter().copied())
        .chain([("button", button)])
        .collect();
    browser.send("plan", &fields).await
}

#[tokio::test]
async fn back_keeps_every_answer_and_the_site_inherits_nothing() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/found/group").await.shows(200, "Step 1 of 4");
    press(&mut eve, "next", &[]).await.shows(422, "Step 1 of 4");
    let name = [("name", "Corner Shop"), ("purpose", "Fresh food for all")];
    (press(&mut eve, "next", &name).await).shows(200, "A quarter of the members must vote");
    assert!(!eve.html.contains("class=\"fault\""));
    let kind = [("preset", "consumer-cooperative"), ("period", "5")];
    press(&mut eve, "next", &kind)
        .await
        .shows(200, "Step 3 of 4");
    let others = format!("Jo\t{}", ethereum("Jo").address());
    let members = [("own-name", "Eve"), ("members", &others)];
    (press(&mut eve, "back", &members).await)
        .shows(200, "value=\"consumer-cooperative\" required checked");
    (press(&mut eve, "back", &kind).await).shows(200, "value=\"Fresh food for all\" dir");
    press(&mut eve, "next", &name).await;
    (press(&mut eve, "next", &kind).await).shows(200, &format!("{others}</textarea>"));
    (press(&mut eve, "next", &members).await)
        .shows(200, "<dd>Eve, Jo</dd>")
        .shows(200, "up to 5 days")
        .shows(200, "so nobody would");
    assert_eq!(club.world.transactions("carrier").await, 0);

    club.while_polling(press(&mut eve, "found", &[])).await;
    let group = between(&eve.path, "/groups/", "/").to_owned();
    let query = QueryMsg::Charter { version: None };
    let view: CharterView = club.world.client.smart(&group, &query).await.unwrap();
    assert_eq!(view.charter.heir, folkmoot_words::nobody("wasm"));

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
        (
            "Eve",
            "eve, eve@example.org".into(),
            200,
            "eve is already a member",
        ),
    ] {
        let fields = [
            ("name", "Elm"),
            ("preset", "association"),
            ("own-name", own_name),
            ("members", &members),
        ];
        eve.send("plan", &fields).await.shows(status, text);
    }
}

#[tokio::test]
async fn every_type_of_group_has_three_facts() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/found/group").await;
    press(&mut eve, "next", &[("name", "Elm")]).await;
    let cards = between(&eve.html, "class=\"presets\"", "</fieldset>");
    assert_eq!(cards.matches("type=\"radio\"").count(), 8);
    assert_eq!(cards.matches("<small>").count(), 3 * 8);
    assert!(!cards.contains("fact-"), "a message is missing: {cards}");
}

#[tokio::test]
async fn a_group_chooses_when_it_votes_yes_in_a_joint_decision() {
    let club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open("/found/group").await;
    press(&mut eve, "next", &[("name", "Elm")])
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
    eve.open(&format!("/groups/{group}/propose/rule?procedure=upstream"))
        .await
        .shows(200, "We vote Yes in a joint decision with")
        .shows(200, "Our ordinary rule");
    let fields = [
        ("title", "Use our ordinary rule"),
        ("procedure", "upstream"),
        ("rule", "ordinary"),
    ];
    eve.send("review", &fields).await;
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
