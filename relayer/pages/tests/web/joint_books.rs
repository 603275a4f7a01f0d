//! The books of a venture between two private clubs that have no member in common.

use harness::browser::{form, upload};
use harness::venture::books::{
    CONFIRM, PAY, PAY_SHARE, RECORD, assert_balance, assert_bank_agrees, assert_plain, follow,
    import, pay,
};
use harness::venture::{Venture, at};

use super::{Browser, between};

async fn open_receipt<'b>(member: &'b mut Browser, venture: &str) -> &'b mut Browser {
    let file = between(&member.html, "/payments/receipts/", "\"").to_owned();
    member
        .open(&at(venture, &format!("payments/receipts/{file}")))
        .await
}

#[tokio::test]
async fn one_partner_records_a_share_and_only_the_other_can_confirm_it() {
    let (site, [mut hana, ..], [mut sam, mut sue, _]) = Venture::running().await;
    import(&mut hana, &site.hikers, "200.00", "1200.00")
        .await
        .shows(200, "the books show $1,000")
        .lacks("form-record-missing");
    follow(&mut sam, PAY_SHARE)
        .await
        .shows(200, "transfer it to the bank account of “Hikers”");
    site.complete(&mut sam, PAY_SHARE, "pay-share").await;
    sam.open("/")
        .await
        .lacks(PAY_SHARE)
        .lacks(CONFIRM)
        .lacks(PAY);
    let confirm = form(follow(&mut hana, CONFIRM).await, "confirm-entry");
    sam.open(&hana.path)
        .await
        .send(&confirm, &[])
        .await
        .shows(403, "Somebody else must confirm");

    // A discarded share is due again.
    site.act(
        &mut hana,
        &sam.path,
        &confirm,
        &[("button", "discard-entry")],
    )
    .await;
    site.complete(&mut sam, PAY_SHARE, "pay-share").await;
    site.complete(&mut hana, CONFIRM, "confirm-entry").await;
    assert_bank_agrees(&mut hana, &site.hikers, "200.00", "1200.00").await;
    follow(&mut hana, PAY_SHARE)
        .await
        .shows(200, "No transfer is needed");
    site.complete(&mut hana, PAY_SHARE, "pay-share").await;
    site.complete(&mut sam, CONFIRM, "confirm-entry").await;

    assert_balance(&mut sue, &site.venture, "$600").await;
    assert_bank_agrees(&mut sam, &site.swimmers, "-200.00", "800.00").await;
    assert_bank_agrees(&mut hana, &site.hikers, "200.00", "1200.00").await;
    hana.shows(200, "also holds $600 for “Summer Committee”");
    hana.open("/")
        .await
        .lacks(PAY)
        .lacks("waiting for transfer");
    site.signed_in("Fay")
        .await
        .open(&at(&site.venture, "books"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn the_account_holder_pays_the_caterer_and_refunds_a_partner_that_leaves() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    let mark = form(
        follow(&mut hikers[0], PAY).await.shows(200, "US12 3456"),
        "mark-paid",
    );
    hikers[0].shows(200, "also holds $600");
    let sam = &mut swimmers[0];
    sam.open("/").await.lacks(PAY);
    assert_balance(sam, &site.venture, "$100").await;
    assert_plain(sam.shows(200, "$66.67").shows(200, "$33.33").lacks("US12"));
    sam.send(&mark, &[("bank-reference", "TX-0")])
        .await
        .shows(403, "Only the treasurer");
    open_receipt(sam, &site.venture)
        .await
        .shows(200, "the invoice");
    let decision = at(&site.venture, "proposals/1");
    sam.open(&decision).await.shows(200, "waiting for transfer");
    pay(&mut hikers[0], "Pay $500 to “Lakeside”").await;
    sam.open(&decision).await.lacks("waiting for transfer");
    assert_bank_agrees(&mut hikers[0], &site.hikers, "-500.00", "700.00").await;

    site.leave(&site.swimmers, &mut swimmers, "$33.33").await;
    follow(&mut swimmers[0], RECORD)
        .await
        .shows(200, "“Summer Committee” owes us $33.33");
    follow(&mut hikers[0], PAY)
        .await
        .shows(200, "Refund after leaving “Summer Committee”");
    pay(&mut hikers[0], "Pay $33.33 to “Swimmers”").await;
    site.receive(&mut swimmers).await;
    assert_balance(&mut swimmers[0], &site.swimmers, "$833.33").await;
    assert_bank_agrees(&mut swimmers[0], &site.swimmers, "33.33", "833.33").await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "-33.33", "666.67").await;

    // The remaining partner confirms by decision.
    site.record_tickets(&mut hikers[0], &site.venture, "10")
        .await;
    follow(&mut hikers[0], CONFIRM)
        .await
        .shows(200, "Only one partner is left");
    site.complete(&mut hikers[0], CONFIRM, "confirm-entry")
        .await;
    hikers[0].open("/").await.lacks(CONFIRM);
    assert_balance(&mut hikers[0], &site.venture, "$66.67").await;
    site.pass_in(&site.hikers, &mut hikers).await;
    assert_balance(&mut hikers[0], &site.venture, "$76.67").await;
    let state = site.club.world.raw_state(&site.venture).await;
    for text in ["Barbecue", "Lakeside", "US12", "Tickets"] {
        assert!(!state.contains(text), "{text} is on the chain");
    }
}

#[tokio::test]
pub(crate) async fn an_account_holder_that_leaves_pays_what_was_approved_and_hands_over_the_rest() {
    const HAND_OVER: &str = "Transfer a venture&#39;s money to its new account holder";
    const ACCEPT: &str = "Confirm that a venture&#39;s money has arrived";
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.approve_barbecue(&mut hikers, &mut swimmers).await;
    site.leave(&site.hikers, &mut hikers, "$66.67").await;
    swimmers[0].open("/").await.lacks(PAY);
    let hana = &mut hikers[0];
    assert_plain(
        follow(hana, HAND_OVER)
            .await
            .shows(200, "must transfer $33.33 to “Swimmers”"),
    );
    hana.shows(200, "US12 3456").lacks("Pay $66.67");
    open_receipt(hana, &site.venture)
        .await
        .shows(200, "the invoice");
    pay(hana, "Pay $500 to “Lakeside”").await;
    site.complete(&mut swimmers[0], ACCEPT, "accept-handover")
        .await;
    hana.open("/").await.lacks(HAND_OVER).lacks(PAY);
    assert_bank_agrees(hana, &site.hikers, "-33.33", "666.67").await;
    assert_bank_agrees(&mut swimmers[0], &site.swimmers, "33.33", "833.33").await;
    site.receive(&mut hikers).await;
    assert_balance(&mut hikers[0], &site.hikers, "$666.67").await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "-33.33", "666.67").await;
}

#[tokio::test]
async fn a_representative_submits_a_members_draft_and_that_member_is_repaid() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    let [sam, sue, _] = &mut swimmers;
    site.act(
        sue,
        &at(&site.swimmers, "bank-details"),
        "review",
        &[("bank-details", "US77 0001")],
    )
    .await;
    sue.open(&at(&site.venture, "payments/new?payee=me"))
        .await
        .shows(200, "will vote first");
    let request = [
        ("form", "review"),
        ("title", "Charcoal"),
        ("amount", "42.80"),
        ("button", "draft"),
    ];
    let heading = "Pay $42.80 to Sue (Swimmers)";
    upload(sue, &request, "the receipt")
        .await
        .shows(200, heading);
    sam.open(&sue.path).await.lacks("form-open-draft");
    site.act(sam, &sue.path, "proposal", &[]).await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;

    follow(&mut hikers[0], PAY).await.shows(200, "US77 0001");
    open_receipt(&mut hikers[0], &site.venture)
        .await
        .shows(200, "the receipt");
    pay(&mut hikers[0], heading).await;
    let erase = form(swimmers[1].open("/my-data").await, "erase-data");
    swimmers[1]
        .send(&erase, &[])
        .await
        .shows(200, "has been erased");
    assert_balance(&mut hikers[0], &site.venture, "$557.20").await;
    hikers[0].shows(200, "(Swimmers)").lacks("Sue");
}

#[tokio::test]
pub(crate) async fn each_partner_decides_whether_to_pay_in_more() {
    const ASKED: &str = "Your group is asked to pay in more";
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.act(
        &mut hikers[0],
        &at(&site.venture, "books/ask"),
        "review",
        &[("amount", "100")],
    )
    .await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;
    assert_balance(&mut hikers[0], &site.hikers, "$600").await;
    for (club, members, part, choice) in [
        (&site.hikers, &mut hikers, "$66.67", "yes"),
        (&site.swimmers, &mut swimmers, "$33.33", "no"),
    ] {
        let page = at(club, &format!("books/pay-in?venture={}", site.venture));
        follow(&mut members[0], ASKED).await.shows(200, &page);
        members[0]
            .open(&page)
            .await
            .shows(200, &format!("Pay {part} into Summer Committee"));
        site.act(&mut members[0], &page, "review", &[]).await;
        site.decide(club, members, choice).await;
        members[0].open("/").await.lacks(ASKED);
    }
    site.complete(&mut hikers[0], PAY_SHARE, "pay-share").await;
    site.complete(&mut swimmers[0], CONFIRM, "confirm-entry")
        .await;
    assert_balance(&mut swimmers[0], &site.swimmers, "$800").await;
    assert_balance(&mut swimmers[0], &site.venture, "$666.67").await;
    swimmers[0]
        .shows(200, "Put in $466.67")
        .shows(200, "Put in $200");
}

#[tokio::test]
pub(crate) async fn closing_shares_out_income_to_the_cent() {
    let (site, mut hikers, mut swimmers) = Venture::funded().await;
    site.record_tickets(&mut hikers[0], &site.venture, "100")
        .await;
    follow(&mut swimmers[0], CONFIRM)
        .await
        .shows(200, "Tickets");
    site.complete(&mut swimmers[0], CONFIRM, "confirm-entry")
        .await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "100.00", "1300.00").await;
    let close = at(&site.venture, "books/close");
    hikers[0]
        .open(&close)
        .await
        .shows(200, "“Hikers” would get back $466.67")
        .shows(200, "“Swimmers” would get back $233.33");
    site.act(&mut hikers[0], &close, "review", &[]).await;
    site.pass_jointly(&mut hikers, &mut swimmers).await;

    pay(&mut hikers[0], "Pay $233.33 to “Swimmers”").await;
    hikers[0].shows(200, "No approved payment is waiting");
    site.receive(&mut hikers).await;
    site.receive(&mut swimmers).await;
    assert_balance(&mut hikers[0], &site.hikers, "$1,066.67").await;
    assert_balance(&mut swimmers[0], &site.swimmers, "$1,033.33").await;
    assert_bank_agrees(&mut hikers[0], &site.hikers, "-233.33", "1066.67").await;
    assert_balance(&mut swimmers[0], &site.venture, "$0").await;
    swimmers[0]
        .shows(200, "This venture has closed")
        .lacks("Request a payment");
}

#[tokio::test]
async fn a_share_that_was_never_transferred_returns_to_a_partner_that_leaves() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    site.leave(&site.swimmers, &mut swimmers, "$0").await;
    let sam = &mut swimmers[0];
    assert_balance(sam, &site.swimmers, "$1,000").await;
    assert_plain(sam.shows(200, "Share cancelled"));
    sam.open("/")
        .await
        .lacks(PAY_SHARE)
        .lacks(PAY)
        .lacks(RECORD);
    import(sam, &site.swimmers, "5.00", "1005.00")
        .await
        .shows(200, "the books show $1,000")
        .lacks("We owe");
    hikers[0]
        .open(&at(&site.venture, "treasury"))
        .await
        .lacks("pay in $200")
        .lacks("$200 still to come");
}

#[tokio::test]
async fn a_private_group_is_paid_by_name_and_finds_the_debt_under_to_do() {
    let (site, mut hikers, mut swimmers) = Venture::clubs().await;
    let request = [
        ("title", "Pool hire"),
        ("amount", "80"),
        ("group", "Swimmers"),
    ];
    site.act(
        &mut hikers[1],
        &at(&site.hikers, "payments/new?payee=group"),
        "review",
        &request,
    )
    .await;
    site.pass_in(&site.hikers, &mut hikers).await;
    pay(&mut hikers[0], "Pay $80 to “Swimmers”").await;
    site.receive(&mut swimmers).await;
    assert_bank_agrees(&mut swimmers[0], &site.swimmers, "80.00", "1080.00").await;
    swimmers[0].open("/").await.lacks(RECORD);
    assert_plain(
        swimmers[0]
            .open(&at(&site.swimmers, "dues?amount=20&first-day=2026-01-01"))
            .await,
    );
}
