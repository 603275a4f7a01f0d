//! The books: income, repayments, bank details and statements.

use harness::browser::{form, upload};
use harness::club::NewClub;
use harness::setup::array;

use super::coop::Coop;
use super::{Browser, DAY, between};

pub(super) async fn confirm(coop: &Coop, member: &mut Browser) {
    let id = form(member.open(&coop.at("books")).await, "confirm-entry");
    coop.act(member, "books", &id, &[]).await;
}

pub(super) const DUES: [(&str, &str); 4] = [
    ("amount", "300"),
    ("income-for", "=Dues"),
    ("payer", "3"),
    ("date", "2026-01-01"),
];

#[tokio::test]
pub(crate) async fn a_repayment_is_voted_on_paid_and_found_in_the_banks_statement() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let (books, money) = (coop.at("books"), coop.at("treasury"));
    coop.eve
        .open(&format!("/groups/{}", coop.group))
        .await
        .shows(200, "€0");
    coop.record_income(&DUES).await;
    coop.eve
        .open(&books)
        .await
        .shows(200, "Evelyn Oakes recorded €300")
        .lacks("form-confirm-entry");
    members[1]
        .open(&money)
        .await
        .lacks("€300")
        .open("/")
        .await
        .shows(200, "Confirm an entry");
    confirm(&coop, &mut members[1]).await;

    let ada = &mut members[0];
    coop.act(
        ada,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    ada.open(&coop.at("propose/spend"))
        .await
        .shows(200, "Repay me");
    let request = [("form", "review"), ("title", "Flour"), ("amount", "42.80")];
    upload(ada, &request, "the receipt")
        .await
        .shows(200, "Pay €42.80 to Ada Quill")
        .shows(200, "€257.20 would be left");
    coop.club.while_polling(ada.sign()).await;
    let proposal = coop.passes(&mut members, "").await;
    let html = coop.eve.open(&proposal).await.html.clone();
    let receipt = coop.at(&format!("payments/{}", between(&html, "/payments/", "\"")));
    coop.eve.open(&receipt).await.shows(200, "the receipt");
    coop.club
        .member("Fay")
        .await
        .open(&receipt)
        .await
        .shows(403, "For members only");

    coop.eve
        .open("/")
        .await
        .shows(200, "Make an approved payment");
    let pages = [
        proposal,
        coop.at("proposals"),
        format!("/groups/{}", coop.group),
        "/".to_owned(),
    ];
    for page in &pages {
        coop.eve
            .open(page)
            .await
            .shows(200, "waiting for transfer")
            .lacks("done<");
    }
    let mark = form(
        coop.eve.open(&books).await.shows(200, "DE89 3704"),
        "mark-paid",
    );
    coop.eve
        .send(&mark, &[("bank-reference", "TX-17")])
        .await
        .shows(200, "No approved payment is waiting");
    for page in &pages {
        coop.eve
            .open(page)
            .await
            .shows(200, "done<")
            .lacks("waiting for transfer");
    }
    coop.eve
        .open(&money)
        .await
        .shows(200, "€257.20")
        .shows(200, "Ada Quill")
        .shows(200, "Bo Marsh");
    (coop
        .eve
        .open(&format!("{books}?table=books&format=csv"))
        .await)
        .shows(
            200,
            "\"2026-01-01\",\"income\",\"Bo Marsh\",\"'=Dues\",300.00",
        )
        .shows(200, "\"TX-17\"");

    let statement = "Date;Text;Amount;Balance;Name\n01.01.2026;x;300,00;300,00;MARSH, BO\n\
                     14.01.2026;x;-42,80;257,20;Quill\n15.01.2026;x;20,00;277,20;CY NUNEZ\n";
    let import = [("form", "import-statement")];
    upload(coop.eve.open(&books).await, &import, "Date,Amount\nsoon,1")
        .await
        .shows(422, "Line 2");
    (upload(&mut coop.eve, &import, statement).await)
        .shows(200, "the bank shows €277.20 and the books show €257.20")
        .shows(200, "Credit to Cy Núñez")
        .lacks("Payments that aren");
    super::member_accounts::accept_suggestion(&mut coop.eve).await;
    coop.eve.send("record-missing", &[]).await;
    coop.club.while_polling(coop.eve.sign()).await;
    coop.eve.open(&books).await.lacks("form-record-missing");
    confirm(&coop, &mut members[1]).await;
    coop.eve
        .open(&books)
        .await
        .shows(200, "The books agree with the bank: €277.20");
    let dues = coop.at("dues?amount=20&first-day=2026-01-01&table=dues&format=json");
    coop.eve
        .open(&dues)
        .await
        .shows(200, r#""dues-paid":"20.00""#);
    let state = coop.club.world.raw_state(&coop.group).await;
    assert_eq!(
        ["Flour", "Dues", "DE89", "NUNEZ"]
            .into_iter()
            .find(|text| state.contains(text)),
        None
    );
}

#[tokio::test]
async fn without_officers_a_member_reverses_a_mistake_which_then_counts_for_no_dues() {
    let (mut coop, [mut ada, mut bo, _]) = Coop::with_vacant_offices("names").await;
    coop.act(&mut ada, "books", "record-income", &DUES).await;
    confirm(&coop, &mut bo).await;
    // Nobody holds a role, so only the founder sees who has paid.
    assert_eq!(ada.api_get(&coop.api("books/arrears")).await.0, 403);
    let dues = coop.at("dues?amount=300&first-day=2026-01-01&table=dues&format=json");
    coop.eve
        .open(&dues)
        .await
        .shows(200, r#""dues-paid":"300.00""#);
    let choices = between(
        &ada.open(&coop.at("books")).await.html,
        "name=\"reversed\"",
        "</select>",
    );
    let item = between(choices, "value=\"", "\"").to_owned();
    coop.act(&mut ada, "books", "reverse", &[("reversed", &item)])
        .await;
    ada.open(&coop.at("books")).await.lacks("form-reverse");
    confirm(&coop, &mut bo).await;
    ada.open(&coop.at("treasury"))
        .await
        .shows(200, "+€300")
        .shows(200, "−€300");
    coop.eve.open(&dues).await.lacks(r#""dues-paid":"300.00""#);
    let mut stranger = coop.club.member("Fay").await;
    stranger
        .open(&coop.at("treasury"))
        .await
        .shows(200, "+€300")
        .lacks("=Dues")
        .lacks("Marsh");
}

#[tokio::test]
pub(crate) async fn a_change_of_bank_details_is_announced_and_can_be_cancelled() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let (page, set) = (coop.at("bank-details"), |details| {
        [("bank-details", details)]
    });
    coop.act(&mut ada, "bank-details", "review", &set("First bank"))
        .await;
    coop.act(&mut ada, "bank-details", "review", &set("A thief"))
        .await;
    ada.shows(200, "First bank</textarea>")
        .open("/")
        .await
        .shows(200, "Your bank details are changing");
    ada.open(&page)
        .await
        .send("keep-bank-details", &[])
        .await
        .lacks("A thief");
    ada.send("review", &set("Unsigned")).await;
    coop.act(&mut ada, "bank-details", "review", &set("Second bank"))
        .await;
    coop.wait(14 * DAY).await;
    ada.open(&page).await.shows(200, "Second bank</textarea>");
}

#[tokio::test]
async fn a_payment_to_another_group_is_a_debt_until_that_group_confirms_it() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut members[1]).await;
    let mut millers = Vec::new();
    let people = ["Fay", "Gus", "Eve"];
    for name in people {
        millers.push(coop.club.member(name).await);
    }
    let answers = NewClub::new("The Mill", &people)
        .with_keys()
        .with(&[("currency", "EUR"), ("own-name", "Eve")]);
    let mill = coop.club.create(&answers, &mut coop.eve).await;
    coop.club.confirm_officers(&mill, &mut millers).await;
    let [mut fay, mut gus, _] = array(millers);
    let (form_page, theirs) = ("payments/new?payee=group", format!("/groups/{mill}/books"));
    let request = |group| [("title", "Flour"), ("amount", "80"), ("group", group)];
    (members[0].open(&coop.at(form_page)).await)
        .send("review", &request(coop.club.group.as_str()))
        .await
        .shows(422, "keeps its books in EUR");
    coop.act(&mut members[0], form_page, "review", &request(&mill))
        .await;
    coop.passes(&mut members, "").await;

    let (ours, owed) = (coop.at("books"), "We owe €80 to “The Mill”");
    coop.eve
        .open(&ours)
        .await
        .shows(200, "Pay €80 to “The Mill”")
        .lacks(owed);
    let treasury = coop.eve.open(&coop.at("treasury")).await;
    let unpaid = between(&treasury.html, "id=\"unpaid\"", "</p>");
    assert!(unpaid.contains("€80"), "{unpaid}");
    let mark = form(coop.eve.open(&ours).await, "mark-paid");
    coop.eve.send(&mark, &[("bank-reference", "TX-1")]).await;
    coop.eve.shows(200, owed);
    fay.open(&theirs)
        .await
        .shows(200, "“Corner Shop” owes us €80")
        .lacks("Flour");
    fay.send(&form(&fay, "record-received"), &[]).await;
    coop.club.while_polling(fay.sign()).await;
    coop.eve.open(&ours).await.shows(200, owed);
    gus.open(&theirs)
        .await
        .shows(200, "Payment from “Corner Shop”");
    gus.send(&form(&gus, "confirm-entry"), &[]).await;
    coop.club.while_polling(gus.sign()).await;
    coop.eve.open(&ours).await.lacks(owed);
    gus.open(&theirs).await.lacks("owes us");
    gus.open(&format!("/groups/{mill}/treasury"))
        .await
        .shows(200, "€80");
}

#[tokio::test]
async fn the_next_statement_does_not_mistake_new_income_for_income_that_was_imported() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    let (books, import) = (coop.at("books"), [("form", "import-statement")]);
    upload(
        coop.eve.open(&books).await,
        &import,
        "Date,Amount,Text\n2025-11-29,10.00,Till",
    )
    .await;
    let eve = &mut coop.eve;
    eve.send("answer-reader", &[("answer", "positive-is-in")])
        .await;
    eve.send("record-missing", &[]).await;
    coop.club.while_polling(eve.sign()).await;
    confirm(&coop, &mut members[1]).await;
    upload(
        coop.eve.open(&books).await,
        &import,
        "Date,Amount,Text\n2025-12-01,10.00,Till",
    )
    .await
    .shows(200, "The books already have something similar");
    let row = between(&coop.eve.html, "name=\"row\" value=\"", "\"").to_owned();
    let answer = [("row", row.as_str()), ("button", "new")];
    coop.eve
        .send("answer-row", &answer)
        .await
        .shows(200, "form-record-missing");
    let without = "Date,Amount,Text\n2025-11-01,1.00,A\n2025-12-20,2.00,B";
    upload(&mut coop.eve, &import, without)
        .await
        .shows(200, "In the books, but not on the statement");
}

#[tokio::test]
async fn erasing_bank_details_does_not_skip_the_notice_for_new_ones() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    coop.act(
        &mut ada,
        "bank-details",
        "review",
        &[("bank-details", "DE89 3704")],
    )
    .await;
    coop.wait(1).await;
    ada.open("/my-data")
        .await
        .send(&format!("erase-data{}-2", coop.group), &[])
        .await
        .shows(200, "has been erased");
    coop.act(
        &mut ada,
        "bank-details",
        "review",
        &[("bank-details", "A thief")],
    )
    .await;
    ada.open(&coop.at("bank-details"))
        .await
        .shows(200, "form-keep-bank-details");
}

#[tokio::test]
pub(crate) async fn identical_payments_in_one_proposal_are_marked_paid_one_by_one() {
    let (mut coop, mut members) = Coop::with_members("members").await;
    coop.record_income(&DUES).await;
    confirm(&coop, &mut members[1]).await;
    let rows = format!("{} 40\n", coop.club.world.address("Ann")).repeat(2);
    let denom = folkmoot_api::books::denom("EUR");
    let fields = [("title", "Rent"), ("payments", &rows), ("denom", &denom)];
    coop.act(&mut members[0], "propose/spend-several", "review", &fields)
        .await;
    coop.passes(&mut members, "").await;
    let (books, proposal) = (coop.at("books"), coop.at("proposals/1"));
    let eve = &mut coop.eve;
    for (due, reference) in [(2, "TX-1"), (1, "TX-2")] {
        eve.open("/").await;
        assert_eq!(
            eve.html.matches(">Make an approved payment</a>").count(),
            due
        );
        eve.open(&proposal).await.shows(200, "waiting for transfer");
        eve.open(&books).await;
        assert_eq!(eve.html.matches("id=\"form-mark-paid").count(), due);
        eve.send(&form(eve, "mark-paid"), &[("bank-reference", reference)])
            .await;
    }
    eve.shows(200, "No approved payment is waiting");
    eve.open(&proposal).await.lacks("waiting for transfer");
    eve.open("/").await.lacks("Make an approved payment");
    eve.open(&format!("{books}?table=books&format=csv"))
        .await
        .shows(200, "TX-1")
        .shows(200, "TX-2");
}
