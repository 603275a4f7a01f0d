//! Forms filled in by pasting, or on a keypad that has only one decimal mark.

use cosmwasm_std::Coin;
use folkmoot_group::action::Action;
use folkmoot_services::paths;
use folkmoot_words::{Language, Words};

use super::{Browser, Club, between, ethereum};

#[tokio::test]
async fn a_pasted_list_keeps_email_addresses_out_of_the_plan() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let [first, second] = ["Eve", "Jo"].map(|name| ethereum(name).address());
    let form = |members| {
        [
            ("stage", "money"),
            ("name", "Elm"),
            ("preset", "association"),
            ("privacy", "public"),
            ("members", members),
        ]
    };
    let pasted = format!(
        "\tName\tEmail\tWallet\r\n7\tEve \"Red\"\teve@example.org\t{first}\r\n8\tJo\u{ad}sé\t\t{second}"
    );
    eve.sign_in("/found/group")
        .await
        .send("plan", &form(&pasted))
        .await;
    eve.shows(200, "Member 2: José, 0x")
        .shows(200, "These columns will not be saved: column 1.")
        .shows(200, "The email addresses were ignored");
    assert!(!between(&eve.html, "<main", "<form").contains("eve@example.org"));

    let unclear = format!("Eve\t020 7946 0000\t{first}");
    eve.open("/found/group")
        .await
        .send("plan", &form(&unclear))
        .await;
    eve.shows(422, "Row 1")
        .shows(422, "Add a first row of headings");
}

#[tokio::test]
async fn notices_about_a_subgroups_members_must_be_confirmed() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let members = format!("Eve\tLee\teve@example.org\t{}", ethereum("Eve").address());
    let form = [
        ("title", "A team"),
        ("name", "Team"),
        ("preset", "association"),
        ("members", &members),
    ];
    eve.open(&club.at("propose/subgroup"))
        .await
        .send("review", &form)
        .await;
    eve.shows(422, "joined into the name")
        .shows(422, "send the form again");
    let seen = between(&eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    let confirmed = [&form[..], &[("members-notices", &seen)]].concat();
    eve.send("review", &confirmed).await.shows(200, "Eve Lee");
    assert!(!between(&eve.html, "<pre", "</pre>").contains("example.org"));

    let draft = [&confirmed[..], &[("button", "draft")]].concat();
    eve.sign_in(&club.at("talk"))
        .await
        .open(&club.at("propose/subgroup"))
        .await
        .send("review", &draft)
        .await;
    eve.shows(200, "Eve Lee");
    assert!(
        eve.path.contains("/talk/") && !eve.html.contains("eve@example.org"),
        "{}",
        eve.path
    );
}

#[tokio::test]
async fn amounts_take_either_decimal_mark_and_text_is_cleaned() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let ann = club.world.address("Ann");
    let [comma, point, unclear] =
        ["12,50", "12.50", "1.500"].map(|amount| format!("{ann} {amount}"));
    let form = |rows| {
        [
            ("title", "Scherm\u{ad}kast\u{200e}"),
            ("denom", "ustake"),
            ("payments", rows),
        ]
    };
    let page = club.at("propose/spend-several");
    eve.open(&page).await.send("review", &form(&comma)).await;
    eve.shows(200, "€12.50").shows(200, "Schermkast");
    eve.open(&page).await.send("review", &form(&unclear)).await;
    eve.shows(422, "This could mean 1500 or 1.5.");
    eve.cookies
        .insert("folkmoot-language".to_owned(), "es".to_owned());
    eve.open(&page).await.send("review", &form(&point)).await;
    eve.shows(200, "12,50\u{a0}€");
}

#[tokio::test]
async fn a_filter_that_cannot_be_read_is_reported_and_shows_no_results() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    for (page, fault) in [
        ("proposals?show=opne", "Choose one of the options"),
        (
            "proposals?show=opne&table=proposals&format=csv",
            "Choose one of the options",
        ),
        (
            "dues?amount=1.000&first-day=2020-01-01",
            "This could mean 1000 or 1.",
        ),
        ("dues?amount=10&first-day=01/02/2020", "year, month and day"),
    ] {
        eve.open(&club.at(page)).await.shows(422, fault);
        eve.lacks("<table").lacks("Tent");
    }
    eve.open(&club.at("proposals?search=Te%C2%ADnt"))
        .await
        .shows(200, "Tent");
}

#[tokio::test]
async fn exports_keep_their_columns_and_add_some_for_spreadsheets() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("treasury?table=movements&format=csv"))
        .await
        .shows(
            200,
            r#""when","who","why","in","out","balance","denomination","when_utc","in_minor_units""#,
        )
        .shows(200, ",10000,10000");
}

#[tokio::test]
async fn a_new_member_is_not_named_by_an_email_address() {
    let club = Club::open().await;
    let wallet = ethereum("Jo").address();
    let filled = [
        ("title", "Jo"),
        ("name", "jo@example.org"),
        ("wallet", &wallet),
    ];
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.open(&club.at("propose/admit"))
        .await
        .send("review", &filled)
        .await
        .shows(422, "Names are public");
}

#[test]
fn every_printed_amount_can_be_typed_again() {
    let currencies =
        ["EUR", "USD", "GBP", "JPY", "CHF", "CLP", "KWD"].map(folkmoot_api::books::denom);
    let denoms = currencies
        .iter()
        .map(String::as_str)
        .chain(["ueur", "ustake"]);
    for language in Language::ALL {
        let words = Words {
            language,
            denominations: ["ueur:6:EUR".parse().unwrap()].into(),
            ..Words::default()
        };
        for denom in denoms.clone() {
            let name = words.denomination(denom);
            let decimals = words.decimals(denom);
            for units in (0..10).map(|power| 125 * 10_u64.pow(power)) {
                let coin = Coin::new(units, denom);
                for text in [
                    words.money(&coin),
                    words.coin(&coin),
                    words.amount(units, denom),
                ] {
                    assert_eq!(words.parse_coin(&text, denom), Ok(coin.clone()), "{text}");
                }
                let debt = -units.cast_signed();
                let text = words.price(debt, decimals, &name);
                assert_eq!(
                    words.parse_money(&text, &name, decimals),
                    Ok(debt),
                    "{text}"
                );
            }
        }
    }
}

#[tokio::test]
async fn a_prepared_link_proposes_its_actions_and_never_a_payment() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let actions = vec![Action::appoint(1_u32)];
    let link = paths::prepared(&club.group, "A voice for us", &actions);
    eve.open(&link).await.shows(200, "representative");
    assert!(
        eve.html.contains("value=\"A voice for us\""),
        "{}",
        eve.html
    );
    eve.lacks("type=\"hidden\" name=\"title\"");
    eve.send("review", &[("title", "A voice for us")])
        .await
        .shows(200, "A voice for us");

    let cut_short = &link[..link.len() - 9];
    eve.open(cut_short)
        .await
        .shows(404, "This link is incomplete");
    let payment = Action::Spend {
        to: club.world.address("Ann"),
        amount: vec![Coin::new(5_u128, "ustake")],
        cycle: None,
    };
    let link = paths::prepared(&club.group, "A voice for us", &[payment]);
    eve.open(&link).await.shows(404, "This link is incomplete");
}
