//! The questions about an imported file, each of which can be answered again.

use serde_json::{Value, json};

use super::between;
use super::books_steps::{Books, column};
use super::coop::Coop;
use super::remote_steps::save_page;

const READING: &str = "books/statement/reading";
/// Two sheets, as the site writes an uploaded workbook into the form.
const SHEETS: &str = "[sheet] Old\nName\tEmail\nMo Past\tmo@example.org\n[sheet] New\nName\tEmail\tStatus\n\
    Ida Ross\tida@example.org\tActive\nAl Bell\tal@example.org\tCadet\nJo Kerr\tjo@example.org\tRefused\n\
    Lu Chen\tlu@example.org\tActive\t[hidden]";

fn amounts(statement: &Value) -> Value {
    column(&statement["rows"], "amount")
}

/// Returns the name of the field that asks about a value.
fn field_about(html: &str, value: &str) -> String {
    let (before, _) = html.split_once(&format!("\">What does “{value}”")).unwrap();
    before.rsplit('"').next().unwrap().to_owned()
}

#[tokio::test]
async fn each_remembered_answer_about_a_statement_is_shown_and_can_be_changed() {
    let mut books = Books::new().await;
    let file = "Account,Date,Text,Amount,Fee,Status\nMain,2025-03-17,Ida,45,0,Processing\n\
        Main,2025-03-18,Van,-120,2,Done\nSaver,2025-03-19,Tax,-3,0,Done";
    assert_eq!(
        column(&books.import(file).await["question"]["options"], "id"),
        json!(["Main", "Saver", "all-accounts"])
    );
    books
        .post("Eve", READING, json!({ "answer": "Saver" }))
        .await;
    let april = file.replace("-03-", "-04-");
    let remembered = books.import(&april).await;
    assert_eq!(remembered["answers"][0]["chosen"], "Saver");
    assert_eq!(amounts(&remembered), json!([-300]));
    for (answer, expected) in [
        ("Main", json!([])),
        ("fees-additional", json!([-12_000, -200])),
        ("fees-included", json!([-12_000])),
    ] {
        let statement = books
            .post("Eve", READING, json!({ "answer": answer }))
            .await;
        assert_eq!(amounts(&statement), expected, "{answer}");
    }

    // Both statuses offer this answer, so it needs the question's ID.
    books
        .refused("Eve", READING, json!({ "answer": "booked" }), "not-waiting")
        .await;
    let answers = books.get("Eve", "books/statement").await["answers"].take();
    assert_eq!(
        column(&answers, "chosen"),
        json!(["Main", "fees-included", "booked", "not-booked"])
    );
    let id = answers[3]["id"].as_str().unwrap();
    let page = books.coop.at("statement");
    let eve = books.coop.eve.open(&page).await;
    eve.shows(200, "What does “processing” mean").lacks("+€45");
    save_page(eve, "statement-answers");
    let fields = [("question", id), ("answer", "booked")];
    eve.send("answer-reader", &fields).await.shows(200, "+€45");

    eve.send("forget-answers", &[])
        .await
        .shows(200, "Which account")
        .lacks("+€45");
    assert_eq!(amounts(&books.import(&april).await), json!([]));
}

#[tokio::test]
async fn a_balance_is_ignored_for_one_file_only() {
    let books = Books::new().await;
    let file = "Date,Text,Amount,Balance\n2025-03-17,Ida,45,745\n2025-03-18,Van,-120,600";
    books.import(file).await;
    let read = books
        .post("Eve", READING, json!({ "answer": "ignore-balance" }))
        .await;
    assert_eq!(amounts(&read), json!([4_500, -12_000]));
    let next = books.import(&file.replace("-03-", "-04-")).await;
    assert_eq!(next["question"]["options"][0]["id"], "ignore-balance");
}

#[tokio::test]
async fn a_row_that_was_recorded_without_its_reference_is_not_offered_again() {
    let books = Books::new().await;
    let file = ":20:A\n:25:77\n:60F:C250316EUR0,\n:61:250317C45,NTRFNONREF\n:86:Raffle\n:62F:C250317EUR45,";
    books.import(file).await;
    books.enter("books/statement/record", json!({})).await;
    let again = books.import(&file.replace("NONREF", "TX-17")).await;
    assert_eq!(again["rows"][0]["description"], "Raffle Ref. TX-17");
    assert_eq!(again["rows"][0]["state"], "matched");
}

#[tokio::test]
async fn nobody_is_invited_until_the_sheet_and_the_statuses_are_explained() {
    let (mut coop, _) = Coop::with_members("members").await;
    let page = coop.at("invitations");
    let eve = coop.eve.open(&page).await;
    let mut fields = vec![("members", SHEETS)];
    eve.send("invite", &fields).await.shows(422, "Which sheet");
    fields.push(("members-answer-sheet", "New"));
    eve.send("invite", &fields)
        .await
        .shows(422, "Answer the questions");
    save_page(eve, "list-questions");
    let [cadet, refused] = ["Cadet", "Refused"].map(|value| field_about(&eve.html, value));
    fields.extend([
        (cadet.as_str(), "observer"),
        (refused.as_str(), "leave-out"),
    ]);
    eve.send("invite", &fields)
        .await
        .shows(200, "Without a vote: Al Bell")
        .shows(200, "Left out: Jo Kerr")
        .shows(200, "Row 5, Lu Chen")
        .shows(200, "value=\"New\" selected");
    let seen = between(&eve.html, "name=\"members-notices\" value=\"", "\"").to_owned();
    fields.push(("members-notices", seen.as_str()));
    eve.send("invite", &fields)
        .await
        .shows(200, "invites 2 people")
        .shows(200, "Al Bell")
        .lacks("Jo Kerr")
        .lacks("Lu Chen")
        .lacks("Mo Past");
}

#[tokio::test]
async fn a_founder_is_asked_too_and_the_answers_reach_the_summary() {
    let (mut coop, _) = Coop::with_members("members").await;
    let eve = coop.eve.open("/found/group").await;
    let mut fields = vec![
        ("name", "Choir"),
        ("preset", "association"),
        ("stage", "people"),
    ];
    eve.shows(200, "value=\"VES\"")
        .lacks("value=\"HRK\"")
        .lacks("value=\"USN\"");
    fields.extend([
        ("own-name", "Evelyn Oakes"),
        ("members", SHEETS),
        ("members-answer-sheet", "New"),
    ]);
    eve.send("plan", &fields)
        .await
        .shows(422, "their rows are hidden");
    save_page(eve, "wizard-questions");
    let [cadet, refused] = ["Cadet", "Refused"].map(|value| field_about(&eve.html, value));
    fields.extend([
        (cadet.as_str(), "voter"),
        (refused.as_str(), "leave-out"),
        ("members-answer-lapsed", "leave-out"),
    ]);
    eve.send("plan", &fields)
        .await
        .shows(200, "Left out: Jo Kerr and Lu Chen");
    fields.retain(|(name, _)| *name != "stage");
    fields.push(("stage", "money"));
    eve.send("plan", &fields).await;
    eve.shows(200, "Ida Ross, Al Bell")
        .shows(200, &format!("name=\"{refused}\" value=\"leave-out\""));
}
