//! Cancelled payments, bank charges, repeated receipts, photos and mistyped IBANs.

use cosmwasm_std::{Binary, Coin};
use folkmoot_api::books::{Cancellation, denom};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::ProposalId;
use harness::browser::{form, upload};
use harness::venture::books::{CONFIRM, assert_balance, follow};
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::between;
use super::books_steps::{Books, column};

const GPS: &[u8] = b"48.8584N 2.2945E";

fn segment(marker: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length = u16::try_from(content.len() + 2).unwrap().to_be_bytes();
    [&[0xff, marker][..], &length, &content].concat()
}

/// A JPEG that lies on its side, with a location in its EXIF, its XMP, a comment and an appended video.
fn photo() -> Vec<u8> {
    let exif = b"Exif\0\0II\x2a\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0";
    [
        b"\xff\xd8".to_vec(),
        segment(0xe1, &[exif, GPS]),
        segment(0xe1, &[b"http://ns.adobe.com/xap/1.0/\0", GPS]),
        segment(0xfe, &[GPS]),
        segment(0xdb, &[b"\0table with \xff\xd9 in it"]),
        segment(0xda, &[b"\x01\x01\0\0\x3f\0"]),
        b"pixels \xff\x00\xff\xd9".to_vec(),
        GPS.to_vec(),
    ]
    .concat()
}

fn contains(file: &[u8], part: &[u8]) -> bool {
    file.windows(part.len()).any(|window| window == part)
}

fn request(description: &str, receipt: &[u8]) -> Value {
    let receipt = json!({ "name": "IMG_1.JPG", "content": Binary::from(receipt) });
    json!({ "payee": "me", "amount": 4_280, "description": description, "receipt": receipt })
}

#[tokio::test]
async fn a_photo_that_is_shared_as_a_document_loses_its_location() {
    let mut books = Books::new().await;
    let file = json!({ "name": "IMG_1.JPG", "content": Binary::from(photo()) });
    let shared = books.post("Ada", "shared-documents", file.clone()).await;
    let route = format!("shared-documents/{}", shared["id"]);
    let stored = books.get("Bo", &route).await["content"].take();
    let stored: Binary = serde_json::from_value(stored).unwrap();
    assert!(contains(&stored, b"pixels") && !contains(&stored, GPS));
    assert_eq!(books.post("Ada", "shared-documents", file).await, shared);

    // A proposal adopts the file that members can download.
    let webp = "RIFF\x20\0\0\0WEBPVP8 \x04\0\0\0leafEXIF\x08\0\0\x0048.8584N";
    let fields = [("form", "review"), ("title", "Plan"), ("document", "Plan")];
    let ada = books.members[0]
        .open(&books.coop.at("propose/document"))
        .await;
    upload(ada, &fields, webp).await;
    books.coop.club.while_polling(ada.sign()).await;
    ada.open(&books.coop.at("documents"))
        .await
        .shows(200, ">proposed<");
    let listed = books.get("Bo", "shared-documents").await;
    let hash = listed["items"][0]["sha256"].as_str().unwrap();
    let ada = &mut books.members[0];
    ada.open(&books.coop.at(&format!("documents/{hash}")))
        .await
        .shows(200, "leaf")
        .lacks("48.8584N");

    // An iPhone converts a photo to JPEG for a field that takes JPEG and not HEIC.
    ada.open(&books.coop.at("payments/new"))
        .await
        .shows(200, "accept=\"image/jpeg,");
}

#[tokio::test]
pub(crate) async fn a_repeated_receipt_is_pointed_out_and_its_payee_cancels_the_payment() {
    let mut books = Books::new().await;
    books.income(30_000, "2026-01-01", None).await;
    let first = books
        .sign("Ada", "books/payments", request("Flour", &photo()))
        .await;
    assert_eq!(first["warnings"], json!([]));
    let open = books
        .post("Cy", "books/payments", request("Flour", &photo()))
        .await;
    assert!(
        open["warnings"]
            .to_string()
            .contains("another open request for €42.80"),
        "{open}"
    );
    let proposal = books.pass().await;
    books
        .coop
        .eve
        .open(&proposal)
        .await
        .shows(200, "<img class=\"receipt-photo\"");
    books
        .sign("Ada", "books/payments", request("Flour again", &photo()))
        .await;
    let repeated = "The same receipt is attached to “Flour”";
    books.members[1]
        .open(&books.coop.at("proposals/2"))
        .await
        .shows(200, repeated);
    let proposal = books.pass().await;

    let to_pay = books.get("Eve", "books").await["to_pay"].take();
    assert_eq!(to_pay[0]["warning"], Value::Null);
    assert!(to_pay[1]["warning"].as_str().unwrap().contains(repeated));
    let route = format!(
        "books/receipts/{}",
        to_pay[0]["receipt"]["id"].as_str().unwrap()
    );
    let stored: Binary =
        serde_json::from_value(books.get("Bo", &route).await["content"].take()).unwrap();
    assert!(
        !contains(&stored, GPS) && stored.ends_with(b"pixels \xff\x00\xff\xd9"),
        "{stored:?}"
    );
    assert!(
        contains(&stored, b"\x01\x12\0\x03\0\0\0\x01\0\x06"),
        "it stays upright"
    );

    let twin = json!({ "id": to_pay[1]["id"] });
    books
        .refused("Eve", "books/cancel", twin.clone(), "not-the-payee")
        .await;
    books
        .refused("Eve", "books/return", twin.clone(), "not-waiting")
        .await;
    let page = books.coop.at(&format!(
        "payments/cancel?id={}",
        twin["id"].as_str().unwrap()
    ));
    let ada = books.members[0].open(&page).await;
    ada.send("cancel-payment", &[])
        .await
        .shows(200, "The payment is cancelled");
    ada.open(&proposal)
        .await
        .shows(200, "The payment of €42.80 was cancelled");
    ada.open(&proposal).await.shows(200, "passed · cancelled");
    let paid = json!({ "id": twin["id"], "reference": "TX-2" });
    books
        .refused("Eve", "books/mark-paid", paid, "not-waiting")
        .await;
    assert_eq!(books.balance().await, "21440");

    let eve = follow(
        &mut books.coop.eve,
        "Put a cancelled payment back in the books",
    )
    .await;
    eve.send(&form(eve, "return-payment"), &[]).await;
    books.coop.club.while_polling(eve.sign()).await;
    books
        .refused("Eve", "books/return", twin.clone(), "not-waiting")
        .await;
    books.confirm().await;
    books
        .refused("Eve", "books/return", twin.clone(), "not-waiting")
        .await;
    books
        .refused(
            "Bo",
            "books/propose-cancellation",
            twin.clone(),
            "not-waiting",
        )
        .await;
    assert_eq!(books.balance().await, "25720");
    let ledger = books.get("Bo", "books/ledger").await;
    assert_eq!(
        column(&ledger["items"], "kind"),
        json!(["income", "payment", "payment", "reversal"])
    );
    assert_eq!(ledger["items"][2]["paid_on"], Value::Null);

    cancel_by_hand(&books, &twin["id"], 4_280).await;
    books.members[1]
        .open(&books.coop.at("proposals/3"))
        .await
        .shows(200, "Cancelling it again adds money");
}

#[tokio::test]
pub(crate) async fn a_vote_on_cancelling_holds_a_payment_once_and_voters_learn_if_it_was_paid() {
    let mut books = Books::new().await;
    books.income(30_000, "2026-01-01", None).await;
    for name in ["Millstone", "Dairy"] {
        let request = json!({ "payee": { "supplier": { "name": name } }, "amount": 5_000, "description": "Supplies" });
        books.sign("Ada", "books/payments", request).await;
        books.pass().await;
    }
    let ids = column(&books.get("Eve", "books").await["to_pay"], "id");
    let mut bo = books.coop.club.member("Bo").await;
    let page = format!("payments/cancel?id={}", ids[0].as_str().unwrap());
    books
        .coop
        .act(&mut bo, &page, "vote-on-cancelling", &[])
        .await;
    bo.open(&books.coop.at("proposals/3"))
        .await
        .shows(200, "It is the payment to “Millstone”");
    bo.open(&books.coop.at("books"))
        .await
        .shows(200, "Wait for the result");
    books
        .refused(
            "Cy",
            "books/propose-cancellation",
            json!({ "id": ids[0] }),
            "cancellation-proposed",
        )
        .await;
    books.pass().await;
    let status = books.get("Eve", "books").await;
    assert_eq!(status["balance"], "25000", "{status}");
    assert_eq!(
        (column(&status["to_pay"], "payee"), &status["to_return"]),
        (json!(["Dairy"]), &json!([]))
    );
    bo.open(&books.coop.at("proposals/1"))
        .await
        .shows(200, "was cancelled")
        .lacks("waiting for transfer");
    bo.open(&books.coop.at("treasury"))
        .await
        .shows(200, "Cancelled payment");

    Box::pin(assert_held_once(&books, &ids[1])).await;
    bo.open(&books.coop.at("proposals/5"))
        .await
        .shows(200, "The treasurer has transferred this payment");
}

/// Cy's proposal 4 holds the payment until it fails. Cy's proposal 5, which is written by hand, doesn't.
async fn assert_held_once(books: &Books, id: &Value) {
    let (payment, route) = (json!({ "id": id }), "books/propose-cancellation");
    books.sign("Cy", route, payment.clone()).await;
    let paid = json!({ "id": id, "reference": "TX-2" });
    books
        .refused("Eve", "books/mark-paid", paid.clone(), "payment-on-hold")
        .await;
    let act = ExecuteMsg::Withdraw {
        proposal: ProposalId(4),
    };
    books.sign("Cy", "prepare", json!({ "act": act })).await;
    books
        .refused("Cy", route, payment, "cancellation-repeated")
        .await;
    cancel_by_hand(books, id, 5_000).await;
    books.post("Eve", "books/mark-paid", paid).await;
}

async fn cancel_by_hand(books: &Books, id: &Value, cents: u64) {
    let amount = Coin::new(cents, denom("EUR"));
    let cancellation = Cancellation::new(id.as_str().unwrap().to_owned(), amount, None);
    let proposal = ProposalSpec {
        title: "Cancel it".to_owned(),
        text: Text::None,
        actions: vec![Action::CancelPayment(cancellation.into())],
        parties: Vec::new(),
    };
    let act = ExecuteMsg::Propose { proposal };
    books.sign("Cy", "prepare", json!({ "act": act })).await;
}

#[tokio::test]
async fn a_ventures_cancelled_payment_returns_once_two_partners_have_signed() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::funded()).await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    let own_vote = format!("proposals/{}", site.view(&site.hikers).await.proposals);
    let sam = swimmers[0].open(&at(&site.venture, "books")).await;
    let page = format!(
        "payments/cancel?{}",
        between(&sam.html, "payments/cancel?", "\"")
    );
    sam.open(&at(&site.venture, &page))
        .await
        .send("vote-on-cancelling", &[])
        .await;
    site.club.while_polling(sam.sign()).await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;
    assert_balance(&mut hikers[0], &site.venture, "$100").await;
    let hana = hikers[0].open(&at(&site.hikers, &own_vote)).await;
    hana.shows(200, "· cancelled").lacks("· done");
    hikers[0].open("/").await.lacks("Make an approved payment");
    site.complete(
        &mut hikers[0],
        "Put a cancelled payment back in the books",
        "return-payment",
    )
    .await;
    site.complete(&mut swimmers[0], CONFIRM, "confirm-entry")
        .await;
    assert_balance(&mut hikers[0], &site.venture, "$600").await;

    // The hikers' account holds $1,200, and half of that is the venture's.
    let charge = [
        ("amount", "600.01"),
        ("income-for", "Fee"),
        ("date", "2026-01-01"),
    ];
    let hana = hikers[0].open(&at(&site.hikers, "books")).await;
    hana.send("record-charge", &charge)
        .await
        .shows(409, "record the opening balance")
        .shows(409, "the group has $600 of its own");
}

#[tokio::test]
async fn a_charge_can_be_taken_back_and_bad_bank_details_and_photos_are_refused() {
    let books = Books::new().await;
    books.income(10_000, "2026-01-01", None).await;
    books
        .enter(
            "books/charges",
            json!({ "amount": 450, "description": "Account fee" }),
        )
        .await;
    let charge = books.get("Eve", "books/reversible").await["items"][0].take();
    assert_eq!(
        (books.balance().await, &charge["description"]),
        (json!("9550"), &json!("Account fee"))
    );
    books
        .enter("books/reverse", json!({ "id": charge["id"] }))
        .await;
    assert_eq!(books.balance().await, "10000");
    assert_eq!(
        column(
            &books.get("Eve", "books/reversible").await["items"],
            "description"
        ),
        json!(["Takings"])
    );

    let route = "books/bank-details/form";
    for details in [
        "Bo Marsh, DE89 3704 0044 0532 0130 01",
        "IBAN de89370400440532013 00",
        "IBANDE89370400440532013001",
        "DE89\u{202f}3704\u{202f}0044\u{202f}0532\u{202f}0130\u{202f}01",
        "NO93 8601 1117 94",
        "Bo Marsh GB29 NWBK 6016 1331 9268 18 BIC NWBKGB2L",
    ] {
        books
            .refused("Bo", route, json!({ "details": details }), "wrong-iban")
            .await;
    }
    for details in [
        "Bo Marsh DE89 3704 0044 0532 0130 00 2026",
        "gb29nwbk60161331926819, RF18 5390 0754 7034",
        "London SE15 4ST 20-30-40 12345678",
        "Routing 021000021, account 1234567890123456",
    ] {
        books.post("Bo", route, json!({ "details": details })).await;
    }
    let supplier =
        json!({ "supplier": { "name": "Mill", "bank_details": "NL91 ABNA 0417 1643 01" } });
    let body = json!({ "payee": supplier, "amount": 1, "description": "Bags" });
    let problem = books
        .refused("Ada", "books/payments", body, "wrong-iban")
        .await;
    assert!(problem.contains("NL91 ABNA 0417 1643 01"), "{problem}");
    for photo in [
        b"\0\0\0\x18ftypheic".as_slice(),
        b"\0\0\0\x14ftypheim\0\0\0\0mif1",
        b"II*\0\x08\0\0\0\0\0\0\0",
    ] {
        let body = request("Tea", photo);
        books
            .refused("Ada", "books/payments", body, "photo-format")
            .await;
    }
    books
        .refused(
            "Ada",
            "books/payments",
            request("Tea", &photo()[..30]),
            "photo-damaged",
        )
        .await;
}
