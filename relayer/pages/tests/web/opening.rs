//! The balance, dues, shares, arrears and joining dates that a founder brings.

use folkmoot_presets::officers::{Offices, add_offices};
use harness::browser::form;
use harness::club::link_in;
use harness::venture::at;
use serde_json::{Value, json};

use super::complete_group::{create_complete, enter_drafts, found_complete, gather_complete};
use super::first_officers::{mail_invitations, mail_to, site};
use super::{Browser, DAY, signer};

const LIST: &str = "Name\tEmail\tOffice\tMember since\tShare capital\tArrears\n\
    Maya Okafor\tmaya@example.org\tChair\t3/14/85\t$1,000\t-\n\
    Tom Becker\ttom@example.org\tTreasurer\t2019\t$100.00\t($5.00)\n\
    Priya Shah\tpriya@example.org\t\t4/5/2021\t100\t60\n\
    Total\t\t\t\t1200\t55";
const MONEY: [(&str, &str); 4] = [
    ("balance", "2500"),
    ("bank-details", "Riverside, 12345678"),
    ("dues", "20"),
    ("dues-every", "month"),
];

async fn get(member: &Browser, group: &str, route: &str) -> Value {
    let (status, body) = member
        .api_get(&format!("/api/v1{}", at(group, route)))
        .await;
    assert_eq!(status, 200, "{body}");
    body
}

async fn post(member: &Browser, group: &str, route: &str, body: Value) -> (u16, Value) {
    member
        .api_post(&format!("/api/v1{}", at(group, route)), &body)
        .await
}

/// Returns each member's share capital and debt, in cents.
async fn balances(officer: &Browser, group: &str) -> Vec<[i64; 2]> {
    let mut all = Vec::new();
    for number in 1..=3 {
        let account = get(officer, group, &format!("books/accounts/{number}")).await;
        all.push(["capital", "owed"].map(|field| account[field].as_i64().unwrap()));
    }
    all
}

/// Confirms the only waiting correction.
async fn confirm_accounts(officer: &Browser, group: &str) {
    let waiting = get(officer, group, "books/corrections").await;
    assert_eq!(waiting["items"].as_array().unwrap().len(), 1);
    let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
    assert_eq!(
        post(officer, group, "books/corrections/answer", answer)
            .await
            .0,
        200
    );
}

async fn discard(officer: &mut Browser, group: &str, reason: &str) {
    officer
        .open("/")
        .await
        .shows(200, "Check the opening shares and arrears");
    let id = get(officer, group, "books/corrections").await["items"][0]["id"].to_string();
    officer
        .open(&at(group, "dues"))
        .await
        .shows(200, "entered by Tom Becker");
    let fields = [
        ("correction", id.as_str()),
        ("discard-reason", reason),
        ("button", "discard-correction"),
    ];
    officer
        .send(&format!("confirm-correction{id}"), &fields)
        .await
        .shows(200, "No account has changed");
}

#[tokio::test]
pub(crate) async fn the_treasurer_reads_why_the_shares_were_discarded_until_a_listed_member_is_erased()
 {
    let site = site().await;
    let (group, mut members) = found_complete(&site, &[], LIST).await;
    enter_drafts(&site, &group, &mut members[1], &[]).await;
    discard(&mut members[0], &group, "Priya paid in cash").await;
    members[1]
        .open("/")
        .await
        .shows(200, "that you entered were discarded")
        .shows(200, "paid in cash")
        .lacks("corrected");
    members[1]
        .open(&at(&group, "opening"))
        .await
        .shows(200, "paid in cash");
    members[2].open("/").await.lacks("paid in cash");
    let erase = form(members[2].open("/my-data").await, "erase-data");
    members[2]
        .send(&erase, &[])
        .await
        .shows(200, "has been erased");
    members[1]
        .open("/")
        .await
        .shows(200, "that you entered were discarded")
        .lacks("paid in cash");
}

#[tokio::test]
async fn the_figures_count_only_once_the_treasurer_and_a_second_member_have_agreed() {
    let site = site().await;
    let (group, mut members) = gather_complete(&site, &MONEY, LIST).await;
    members[1]
        .open(&at(&group, "opening"))
        .await
        .shows(409, "treasurer has been confirmed");
    site.confirm_officers(&group, &mut members).await;
    let [maya, tom, priya] = members.as_mut_slice() else {
        panic!("the totals became a member");
    };
    let overview = format!("/groups/{group}");
    priya.open(&at(&group, "opening")).await.shows(403, "");
    assert_eq!(post(maya, &group, "books/opening", json!({})).await.0, 403);
    priya
        .open(&overview)
        .await
        .shows(200, "The treasurer has yet to check");
    tom.open("/").await.shows(200, "Check the opening figures");
    assert!(get(priya, &group, "books/dues").await["terms"].is_null());

    // Tom is interrupted before he signs, and starts again.
    let (status, prepared) = post(tom, &group, "books/opening", json!({})).await;
    assert!(
        status == 200 && prepared["balance"].is_object(),
        "{prepared}"
    );
    enter_drafts(&site, &group, tom, &[]).await;
    tom.open("/").await.lacks("Check the opening figures");
    assert_eq!(balances(tom, &group).await, [[0, 0]; 3]);
    priya
        .open(&overview)
        .await
        .shows(200, "yet to confirm the balance")
        .lacks("$2,500");
    let books = at(&group, "books");
    let confirm = form(priya.open(&books).await, "confirm-entry");
    site.act(priya, &books, &confirm, &[]).await;
    priya
        .open(&overview)
        .await
        .shows(200, "$2,500")
        .shows(200, "yet to confirm the shares");

    // Maya finds a mistake, and Tom has to type only that amount again.
    discard(maya, &group, "Priya paid 20 in cash").await;
    tom.open("/").await.shows(200, "Check the opening figures");
    enter_drafts(
        &site,
        &group,
        tom,
        &[("corrected-arrears", "Priya Shah: 40")],
    )
    .await;
    confirm_accounts(maya, &group).await;
    assert_eq!(
        balances(tom, &group).await,
        [[100_000, 0], [10_000, -500], [10_000, 4_000]]
    );
    assert_eq!(post(tom, &group, "books/opening", json!({})).await.0, 404);
    let terms = &get(priya, &group, "books/dues").await["terms"];
    assert_eq!(terms["next_day"], "2026-02-01");
    assert_eq!(terms["bank_details"], "Riverside, 12345678");
    assert_eq!(
        get(tom, &group, "books/member-payments/to-review").await["items"],
        json!([])
    );

    site.act(
        priya,
        &at(&group, "propose/statement"),
        "review",
        &[("title", "Hello")],
    )
    .await;
    priya.open(&overview).await.lacks("First steps");
}

#[tokio::test]
async fn a_joining_date_is_shown_but_gives_no_vote() {
    let site = site().await;
    let (group, mut maya) = create_complete(&site, &[], LIST).await;
    site.wait(15 * DAY).await;
    site.act(
        &mut maya,
        &at(&group, "propose/statement"),
        "review",
        &[("title", "Hello")],
    )
    .await;
    site.wait(60).await;
    maya.open(&format!("/groups/{group}"))
        .await
        .shows(200, "One office is waiting for its holder to join");
    let mut members = site.club.invite(&mut maya, &group, &["Tom", "Priya"]).await;
    let priya = &mut members[1];
    priya
        .open(&at(&group, "seats"))
        .await
        .shows(200, "5 April 2021")
        .shows(200, "14 March 1985");
    priya
        .open(&at(&group, "proposals/1"))
        .await
        .shows(200, "Hello")
        .lacks("id=\"form-vote\"");
    maya.open(&at(&group, "proposals/1"))
        .await
        .shows(200, "id=\"form-vote\"");
}

#[tokio::test]
async fn an_officer_corrects_joining_dates_as_a_spreadsheet_writes_them() {
    let site = site().await;
    let (group, mut members) =
        found_complete(&site, &[], &LIST.replace("Chair", "Secretary")).await;
    let [maya, _, priya] = members.as_mut_slice() else {
        panic!("three members have joined");
    };
    let earlier = json!({ "dates": [{ "member": 3, "day": "1999-01-01" }] });
    assert_eq!(post(priya, &group, "joining-dates", earlier).await.0, 403);
    maya.open(&at(&group, "joining-dates")).await;
    maya.send(
        "joining-dates",
        &[("joining-dates", "Priya Shah: 2031-05-04")],
    )
    .await
    .shows(422, "must be from 1900-01-01 to 2026-01-01");
    maya.send("joining-dates", &[("joining-dates", "Priya Shah: 4/5/21")])
        .await
        .shows(422, "the day or the month");
    maya.send(
        "joining-dates",
        &[("joining-dates", "Priya Shah: 4/5/21\nTom Becker\t20/6/19")],
    )
    .await
    .shows(200, "4 May 2021");
    maya.open(&at(&group, "privacy?table=register&format=csv"))
        .await
        .shows(200, "2021-05-04");
    let (_, data) = priya.api_get("/api/v1/my-data").await;
    assert_eq!(data["groups"][0]["member_since"], "2021-05-04");
    assert_eq!(data["groups"][0]["account_drafts"][1]["amount"], 6_000);
}

#[tokio::test]
async fn a_program_founds_a_complete_group() {
    let site = site().await;
    let mut eve = site.signed_in("Eve").await;
    let mut charter = super::charter(3);
    add_offices(&mut charter, Offices::default());
    let mut request = json!({
        "group": {
            "name": "Mill",
            "charter": charter,
            "seats": [signer("Eve")],
            "invitees": [{ "name": "Tom", "email": "tom@example.org" }],
            "currency": "EUR",
            "seed": "a".repeat(32),
        },
        "setup": {
            "people": [{ "person": { "invitee": 1 }, "offices": [{ "role": "treasurer" }], "owed": 700 }],
            "money": { "balance": 5_000 },
        },
    });
    let (_, refusal) = eve.api_post("/api/v1/complete-groups", &request).await;
    assert_eq!(refusal["type"], "/problems/founding-person-unknown");
    request["setup"]["people"][0]["person"]["invitee"] = json!(0);
    let (status, created) = site
        .club
        .while_polling(eve.api_post("/api/v1/complete-groups", &request))
        .await;
    assert_eq!(status, 200, "{created}");
    assert_eq!(
        eve.api_post("/api/v1/complete-groups", &request).await.1["resumed"],
        true
    );
    let group = created["address"].as_str().unwrap();
    let tom = site.club.invite(&mut eve, group, &["Tom"]).await.remove(0);
    let (_, prepared) = post(
        &eve,
        group,
        "first-officers/confirm",
        json!({ "members": [2] }),
    )
    .await;
    assert_eq!(
        prepared["act"],
        json!({ "confirm_officers": { "seats": [2] } })
    );
    site.confirm_officers(group, &mut [eve]).await;
    assert_eq!(
        get(&tom, group, "checklist").await["steps"][1]["is_done"],
        true
    );
    assert_eq!(
        get(&tom, group, "books/opening").await["accounts"][0]["amount"],
        700
    );
    assert_eq!(
        post(&tom, group, "books/opening/discard", json!({}))
            .await
            .0,
        200
    );
    assert_eq!(post(&tom, group, "books/opening", json!({})).await.0, 404);
}

#[tokio::test]
async fn a_discarded_balance_returns_as_a_draft_and_money_says_what_it_lacks() {
    let site = site().await;
    let list = "Name,Email,Office\nMaya Okafor,maya@example.org,Chair\nTom Becker,tom@example.org,Treasurer\nPriya Shah,priya@example.org,";
    let (group, mut members) = found_complete(&site, &MONEY, list).await;
    let [_, tom, priya] = members.as_mut_slice() else {
        panic!("three members have joined");
    };
    let books = at(&group, "books");
    let money = at(&group, "treasury");
    priya
        .open(&money)
        .await
        .shows(200, "It is a draft")
        .lacks("/opening");
    priya.open(&at(&group, "payments/new?payee=supplier")).await;
    let request = [
        ("title", "Door"),
        ("amount", "80"),
        ("supplier", "Hinge Ltd"),
    ];
    priya
        .send("review", &request)
        .await
        .shows(200, "the books are still empty");

    enter_drafts(&site, &group, tom, &[]).await;
    priya
        .open(&money)
        .await
        .shows(200, "It is waiting for a second member");
    let entry = form(priya.open(&books).await, "confirm-entry");
    site.act(priya, &books, &entry, &[("button", "discard-entry")])
        .await;
    tom.open("/").await.shows(200, "Check the opening figures");
    tom.open(&money).await.shows(200, "/opening");
    tom.open(&at(&group, "opening"))
        .await
        .shows(200, "These dues already apply")
        .shows(200, "account has already been entered");
    assert_eq!(
        get(tom, &group, "books/opening").await["money"]["balance"],
        250_000
    );

    enter_drafts(&site, &group, tom, &[("balance", "2050")]).await;
    let entry = form(priya.open(&books).await, "confirm-entry");
    site.act(priya, &books, &entry, &[]).await;
    priya
        .open(&money)
        .await
        .shows(200, "$2,050")
        .shows(200, "Riverside, 12345678")
        .lacks("included yet");
    assert_eq!(post(tom, &group, "books/opening", json!({})).await.0, 404);
}

#[tokio::test]
async fn the_treasurer_is_warned_of_entries_that_the_drafted_balance_may_include() {
    let site = site().await;
    let (group, mut members) = found_complete(&site, &MONEY, LIST).await;
    let page = at(&group, "opening");
    members[1].open(&page).await.lacks("already have entries");
    let income = [
        ("amount", "40"),
        ("income-for", "Raffle"),
        ("date", "2026-01-01"),
    ];
    let books = at(&group, "books");
    site.act(&mut members[1], &books, "record-income", &income)
        .await;
    members[1]
        .open(&page)
        .await
        .shows(200, "already have entries");
}

#[tokio::test]
async fn a_balance_that_was_recorded_by_hand_isnt_offered_again() {
    let site = site().await;
    let (group, mut members) = found_complete(&site, &[("balance", "1000")], LIST).await;
    site.fund(&group, &mut members[1..]).await;
    assert_eq!(
        get(&members[1], &group, "books/opening").await["money"]["balance"],
        0
    );
}

#[tokio::test]
async fn a_balance_from_a_statement_replaces_the_founders() {
    let site = site().await;
    let (group, mut members) = found_complete(&site, &[("balance", "1000")], LIST).await;
    let file = "Date,Description,Amount,Balance\n2025-12-03,Grant,400.00,1200.00\n2025-12-09,Rent,-200.00,1000.00";
    let statement = json!({ "content": cosmwasm_std::to_base64(file) });
    assert_eq!(
        post(&members[1], &group, "books/statement", statement)
            .await
            .0,
        200
    );
    site.act(
        &mut members[1],
        &at(&group, "statement"),
        "record-missing",
        &[],
    )
    .await;
    assert_eq!(
        get(&members[1], &group, "books/opening").await["money"]["balance"],
        0
    );
}

#[tokio::test]
async fn a_late_member_owes_the_same_dues_and_an_absent_one_keeps_his_share() {
    let site = site().await;
    let list = format!("{LIST}\nWes Hill\t\t\t\t70\t");
    let (group, mut maya) = create_complete(&site, &MONEY, &list).await;
    let mails = mail_invitations(&site, &group, &mut maya, 2).await;
    let link = link_in(mail_to(&mails, "Tom"));
    let mut members = [maya, site.club.try_to_join(&group, &link, "Tom").await];
    site.wait(15 * DAY).await;
    site.confirm_officers(&group, &mut members).await;
    enter_drafts(&site, &group, &mut members[1], &[]).await;
    confirm_accounts(&members[0], &group).await;

    site.wait(50 * DAY).await;
    members[1]
        .open(&at(&group, "dues"))
        .await
        .shows(200, "Wes Hill");
    site.club.mail().await;
    site.club.invite(&mut members[0], &group, &["Priya"]).await;
    assert_eq!(
        balances(&members[1], &group).await,
        [[100_000, 4_000], [10_000, 3_500], [10_000, 10_000]]
    );

    site.wait(200 * DAY).await;
    site.club.relay.site().unwrap().clean_up().await;
    let accounts = get(&members[1], &group, "books/accounts").await;
    let wes = &accounts["items"][3];
    assert!(
        wes["name"].as_str().unwrap().contains("Wes Hill"),
        "{accounts}"
    );
    assert_eq!(wes["capital"], 7_000);
    let account = at(&group, &format!("dues/accounts/{}", wes["member"]));
    members[1]
        .open(&account)
        .await
        .shows(200, "Wes Hill owes $160")
        .shows(200, "The next dues will be charged on 1 October 2026");
    members[1]
        .open(&at(&group, "payments/transfers"))
        .await
        .shows(200, "Wes Hill")
        .lacks("An invited person");
}
