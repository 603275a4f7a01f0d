//! Changing a role from its card.

use cosmwasm_std::Coin;
use folkmoot_api::charter::{Allowance, Role};
use folkmoot_api::msg::CharterView;
use folkmoot_rules::Seconds;
use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};
use serde_json::json;

use crate::every_proposal::form::fill_in;
use crate::remote_steps::save_page;
use crate::rules_editor::review;

async fn roles(site: &Venture, group: &str) -> Vec<Role> {
    let query = json!({ "charter": {} });
    let view: CharterView = site.club.world.client.smart(group, &query).await.unwrap();
    view.charter.roles
}

fn borrowed(values: &[(String, String)]) -> Vec<(&str, &str)> {
    values
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect()
}

#[tokio::test]
async fn a_roles_form_is_filled_in_and_changes_only_the_edited_field() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    // This preset's roles have no apprentices, unlike a role that the form creates.
    let answers = [("name", "Shop"), ("preset", "consumer-cooperative")];
    let (shop, mut members) = site
        .found("/found/group", &answers, ["Cal", "Cam", "Cy"])
        .await;
    let mut expected = roles(&site, &shop).await;
    let form = at(&shop, "propose/role?role=board");
    let cal = &mut members[0];
    save_page(
        cal.open(&at(&shop, "roles")).await.shows(200, &form),
        "roles",
    );

    let edit = [("allowance".to_owned(), "1250.50".to_owned())];
    let values = fill_in(&cal.open(&form).await.html, "save-rule", &edit).unwrap();
    // A director who may spend can't stay after her term.
    cal.send("save-rule", &borrowed(&values))
        .await
        .shows(422, "must end with its term");
    let edits = [
        edit[0].clone(),
        ("after-term".to_owned(), "ends".to_owned()),
    ];
    let values = fill_in(&cal.open(&form).await.html, "save-rule", &edits).unwrap();
    cal.send("save-rule", &borrowed(&values)).await;
    review(cal).await;
    site.club.while_polling(cal.sign()).await;
    let decision = site.decide_on_rules(&shop, &mut members, "yes").await;
    let board = expected.iter_mut().find(|role| role.name == "board");
    board.unwrap().allowance = Some(Allowance {
        amount: Coin::new(125_050_u128, "books~USD"),
        period: Seconds::days(30),
    });
    assert_eq!(roles(&site, &shop).await, expected);

    let cal = &mut members[0];
    cal.open(&decision)
        .await
        .shows(200, "Change the role of board");
    save_page(cal.open(&form).await, "change-role");
    let unedited = fill_in(&cal.html, "save-rule", &[]).unwrap();
    cal.send("save-rule", &borrowed(&unedited))
        .await
        .lacks("form-review");
}
