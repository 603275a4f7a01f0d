//! Real amounts on the pages, between two sites, and after a partner's restore.

use harness::browser::form;
use harness::venture::books::{
    CONFIRM, PAY, PAY_SHARE, RECORD, assert_balance, assert_plain, follow, import, pay, today,
};
use harness::venture::{Backup, Venture, at};
use serde_json::json;

use super::board::send_filled_in;
use super::partner_checks::{funded, request_payment};
use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

pub(super) const DIFFERENCE: &str = "Sort out a difference at the bank";
const REPEAT: &str = "This may have been paid already";

/// Opens the first obligation that a section of the current page links to.
pub(super) async fn open_in<'b>(
    member: &'b mut Browser,
    group: &str,
    section: &str,
) -> &'b mut Browser {
    let section = between(&member.html, &format!("id=\"{section}\""), "</section>");
    let id = between(section, "payments/transfers?id=", "\"");
    let path = at(group, &format!("payments/transfers?id={id}"));
    member.open(&path).await
}

/// Sends a form with the first option of its drop-down list.
async fn choose_first<'b>(member: &'b mut Browser, kind: &str, field: &str) -> &'b mut Browser {
    let list = between(&member.html, &format!("name=\"{field}\""), "</form>");
    let mut values = list
        .split("value=\"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next());
    let value = values.find(|value| !value.is_empty()).unwrap().to_owned();
    member
        .send(&form(member, kind), &[(field, value.as_str())])
        .await
}

#[tokio::test]
async fn both_sites_see_a_short_share_until_the_rest_has_arrived() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let ([hana, ..], [sam, ..]) = &mut members;
    country.complete(sam, PAY_SHARE, "pay-share").await;
    sites.settles().await;
    let day = today(hana, &town.hikers).await;
    open_in(follow(hana, CONFIRM).await, &town.venture, "to-confirm").await;
    // A statement's row is recognised by the reference's last word, so the spaces must stay.
    hana.shows(200, "Swimmers / Summer Commi ");
    let arrived = form(hana, "transfer-arrived");
    let fields = [("amount", "150"), ("date", day.as_str())];
    hana.send(&arrived, &fields)
        .await
        .shows(200, "That leaves $50 to pay");
    assert_plain(hana);
    save_page(hana, "short-transfer");
    hana.send(&arrived, &fields)
        .await
        .shows(409, "Nothing was added");
    save_page(
        hana.open(&at(&town.venture, "books"))
            .await
            .lacks("form-confirm-entry"),
        "differences",
    );
    sites.wait(1).await;

    follow(sam, DIFFERENCE)
        .await
        .shows(200, "says $150 has arrived")
        .lacks("form-transfer-arrived");
    let api = format!("/api/v1{}", at(&country.swimmers, "books"));
    let (_, list) = sam.api_get(&format!("{api}/obligations")).await;
    let step = json!({ "record": { "amount": 5_000, "reference": "REST-OF-SHARE" } });
    let update =
        json!({ "id": list["items"][0]["id"], "role": "payer", "version": 0, "step": step });
    let (_, view) = sam.api_post(&format!("{api}/transfers"), &update).await;
    assert_eq!(view["sides"][1]["owed"], 5_000, "{view}");
    sites.wait(1).await;
    follow(hana, DIFFERENCE).await.shows(200, "REST-OF-SHARE");
    hana.send(
        &form(hana, "transfer-arrived"),
        &[("amount", "50"), ("date", &day)],
    )
    .await;
    town.complete(hana, CONFIRM, "confirm-entry").await;
    assert_balance(hana, &town.venture, "$200").await;
    save_page(
        hana.open(&at(&town.hikers, "payments/transfers"))
            .await
            .shows(200, "says $200 has arrived"),
        "transfers",
    );
}

#[tokio::test]
pub(crate) async fn a_payment_outlives_the_partners_restore() {
    let (mut sites, mut members) = Box::pin(funded()).await;
    let mut backup = Backup::default();
    sites.town = Box::pin(sites.town.backed_up(&mut backup)).await;
    request_payment(&sites.town, &mut members.0[0], &sites.town.venture, "250").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    pay(&mut members.1[0], "Pay $250").await;
    sites.town = Box::pin(sites.town.restored(&backup)).await;
    sites.wait(1).await;
    let TwoSites { town, country } = &sites;
    let books = at(&country.swimmers, "books");
    members.1[0]
        .open(&books)
        .await
        .shows(200, "also holds $350")
        .shows(200, "the books no longer expect it");

    request_payment(town, &mut members.0[0], &town.venture, "250").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let ([hana, ..], [sam, ..]) = &mut members;
    hana.open(&at(&town.venture, "books"))
        .await
        .shows(200, REPEAT);
    follow(sam, PAY).await.shows(200, REPEAT);
    open_in(sam, &country.swimmers, "to-pay").await;
    choose_first(sam, "transfer-count", "transfer-earlier")
        .await
        .shows(200, "Nothing is left to do");
    sam.open(&books)
        .await
        .shows(200, "also holds $350")
        .lacks("id=\"differences\"");
    sites.wait(1).await;
    hana.open(&at(&town.venture, "books"))
        .await
        .lacks("Pay $250")
        .lacks("id=\"differences\"");
    sam.open(&at(&country.venture, "treasury"))
        .await
        .shows(200, "$233.33")
        .shows(200, "$116.67");
}

#[tokio::test]
async fn a_holder_is_warned_of_its_own_refund_that_a_restore_repeats_with_another_amount() {
    let (mut sites, mut members) = Box::pin(funded()).await;
    let mut backup = Backup::default();
    sites.town = Box::pin(sites.town.backed_up(&mut backup)).await;
    request_payment(&sites.town, &mut members.0[0], &sites.town.venture, "150").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let (_, swimmers) = &mut members;
    sites
        .country
        .leave(&sites.country.swimmers, swimmers, "$150")
        .await;
    sites.wait(1).await;
    sites.country.receive(swimmers).await;

    sites.town = Box::pin(sites.town.restored(&backup)).await;
    sites.wait(1).await;
    sites.wait(DAY).await;
    follow(&mut swimmers[0], RECORD)
        .await
        .shows(200, "already have a refund of $150");
}

#[tokio::test]
async fn a_refund_that_a_restore_repeats_is_received_once() {
    let (mut sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let mut backup = Backup::default();
    sites.town = Box::pin(sites.town.backed_up(&mut backup)).await;
    sites.wait(1).await;
    sites
        .country
        .leave(&sites.country.swimmers, &mut swimmers, "$200")
        .await;
    sites.wait(1).await;
    pay(&mut hikers[0], "Pay $200").await;
    sites.wait(1).await;
    follow(&mut swimmers[0], RECORD)
        .await
        .shows(200, "says it has paid $200");
    sites.country.receive(&mut swimmers).await;
    sites.town = Box::pin(sites.town.restored(&backup)).await;
    sites.wait(1).await;
    sites.wait(DAY).await;
    follow(&mut hikers[0], PAY).await.shows(200, REPEAT);
    swimmers[0].open("/").await.lacks(RECORD);
    assert_balance(&mut swimmers[0], &sites.country.swimmers, "$1,000").await;
}

#[tokio::test]
async fn a_group_that_leaves_a_silent_venture_keeps_a_claim() {
    let (sites, (_, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let country = &sites.country;
    country.set_connected(false).await;
    country
        .leave(&country.swimmers, &mut swimmers, "$200")
        .await;
    country.wait(2 * DAY).await;
    let [sam, _, sol] = &mut swimmers;
    let day = today(sam, &country.swimmers).await;
    follow(sam, DIFFERENCE)
        .await
        .shows(200, "the last known refund");
    sam.send(
        &form(sam, "transfer-arrived"),
        &[("amount", "200"), ("date", &day)],
    )
    .await;
    country.complete(sam, DIFFERENCE, "transfer-enter").await;
    country.complete(sol, CONFIRM, "confirm-entry").await;
    assert_balance(sam, &country.swimmers, "$1,000").await;
    sam.open("/").await.lacks(DIFFERENCE);
}

#[tokio::test]
pub(crate) async fn a_row_of_the_statement_chooses_its_books_or_its_obligation() {
    let (site, [mut hana, ..], [mut sam, ..]) = Box::pin(Venture::funded()).await;
    let open_row = async |hana: &mut Browser, amount: &str, balance: &str| {
        import(hana, &site.hikers, amount, balance).await;
        let row = between(&hana.html, "/statement/", "\"").to_owned();
        hana.open(&at(&site.hikers, &format!("statement/{row}")))
            .await;
    };
    open_row(&mut hana, "300.00", "1500.00").await;
    save_page(&hana, "statement-row");
    choose_first(&mut hana, "row-books", "row-books").await;
    site.club.while_polling(hana.sign()).await;
    site.complete(&mut sam, CONFIRM, "confirm-entry").await;
    assert_balance(&mut sam, &site.venture, "$900").await;

    open_row(&mut hana, "70.00", "1570.00").await;
    choose_first(&mut hana, "row-transfer", "row-obligation")
        .await
        .shows(200, "$70 too much");
    hana.open(&at(&site.hikers, "books"))
        .await
        .shows(200, "The books agree with the bank");
}

#[tokio::test]
async fn a_share_that_only_the_bank_shows_is_not_said_to_be_in_the_books() {
    let (site, [mut hana, ..], _) = Box::pin(Venture::running()).await;
    import(&mut hana, &site.hikers, "200.00", "1400.00")
        .await
        .shows(200, "Transfers that aren")
        .lacks("In the books:")
        .lacks("form-record-missing");
    save_page(&hana, "unrecorded-transfer");
    let day = today(&mut hana, &site.hikers).await;
    hana.open(&at(&site.hikers, "statement")).await;
    open_in(&mut hana, &site.hikers, "unrecorded").await;
    let fields = [("amount", "200"), ("date", day.as_str())];
    hana.send(&form(&hana, "transfer-arrived"), &fields).await;
    hana.open(&at(&site.hikers, "statement"))
        .await
        .shows(200, "1 row already matches")
        .lacks("Transfers that aren");
}

#[tokio::test]
async fn an_expected_transfer_leads_to_a_filled_in_form_and_then_to_its_entry() {
    let (site, [mut hana, ..], _) = Box::pin(Venture::running()).await;
    import(&mut hana, &site.hikers, "200.00", "1400.00").await;
    let section = between(&hana.html, "id=\"unrecorded\"", "</section>");
    let query = between(section, "payments/transfers?", "\"").replace("&#38;", "&");
    hana.open(&at(&site.hikers, &format!("payments/transfers?{query}")))
        .await
        .shows(200, "value=\"200")
        .lacks(RECORD);
    save_page(&hana, "expected-transfer");
    let arrived = form(&hana, "transfer-arrived");
    send_filled_in(&mut hana, &arrived, &[])
        .await
        .shows(200, "says $200 has arrived")
        .shows(200, RECORD);
    save_page(&hana, "arrived-transfer");
    let (before, _) = hana.html.split_once(&format!("\">{RECORD}")).unwrap();
    let next_step = before.rsplit_once("href=\"").unwrap().1.to_owned();
    hana.open(&next_step)
        .await
        .shows(200, "It has arrived: record it");
}

#[tokio::test]
async fn a_row_with_a_recorded_and_an_expected_transfer_labels_each() {
    let (site, [mut hana, ..], _) = Box::pin(Venture::running()).await;
    let day = today(&mut hana, &site.hikers).await;
    import(&mut hana, &site.hikers, "200.00", "1400.00").await;
    let row = between(&hana.html, "/statement/", "\"").to_owned();
    open_in(&mut hana, &site.hikers, "unrecorded").await;
    let fields = [("amount", "150"), ("date", day.as_str())];
    hana.send(&form(&hana, "transfer-arrived"), &fields).await;

    hana.open(&at(&site.hikers, &format!("statement/{row}")))
        .await;
    let checkboxes = hana.html.split("name=\"row-entries-").skip(1);
    let names: Vec<_> = checkboxes
        .map(|rest| format!("row-entries-{}", between(rest, "", "\"")))
        .collect();
    let ticks: Vec<_> = names.iter().map(|name| (name.as_str(), "on")).collect();
    hana.send("row-match", &ticks)
        .await
        .shows(200, "In the books: $150")
        .shows(200, "Expected: $50");
    save_page(&hana, "partly-recorded-row");
}

#[tokio::test]
async fn signing_an_entry_in_a_ventures_books_names_the_venture() {
    let (_site, _, [mut sam, ..]) = Box::pin(Venture::running()).await;
    follow(&mut sam, PAY_SHARE).await;
    sam.send(&form(&sam, "pay-share"), &[])
        .await
        .shows(200, "<dt>In the books of</dt>");
    assert_plain(&sam);
    save_page(&sam, "sign-joint-entry");
}

#[tokio::test]
pub(crate) async fn closing_a_debt_shows_what_arrived_and_what_was_written_off() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let request = [
        ("title", "Pool hire"),
        ("amount", "80"),
        ("group", site.swimmers.as_str()),
    ];
    let page = at(&site.hikers, "payments/new?payee=group");
    site.act(&mut hikers[1], &page, "review", &request).await;
    site.pass_in(&site.hikers, &mut hikers).await;

    let sam = &mut swimmers[0];
    let day = today(sam, &site.swimmers).await;
    let debts = between(&sam.html, "owes us $80", "</section>");
    let id = between(debts, "payments/transfers?id=", "\"");
    let transfers = at(&site.swimmers, &format!("payments/transfers?id={id}"));
    sam.open(&transfers).await;
    let fields = [("amount", "60"), ("date", day.as_str())];
    sam.send(&form(sam, "transfer-arrived"), &fields).await;
    sam.send(&form(sam, "transfer-write-off"), &[]).await;
    site.club.while_polling(sam.sign()).await;
    site.pass_in(&site.swimmers, &mut swimmers).await;

    let sam = swimmers[0].open(&at(&site.swimmers, "books")).await;
    sam.send(&form(sam, "record-received"), &[])
        .await
        .shows(200, "Close this debt")
        .shows(200, "$60 arrived")
        .shows(200, "$20 written off");
    save_page(sam, "sign-closed-debt");
    save_page(follow(&mut hikers[0], PAY).await, "written-off-debtor");
}

#[tokio::test]
pub(crate) async fn a_share_that_bounced_returns_to_a_leavers_books() {
    let (sites, ([mut hana, ..], mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    country
        .complete(&mut swimmers[0], PAY_SHARE, "pay-share")
        .await;
    sites.settles().await;
    let entry = form(follow(&mut hana, CONFIRM).await, "confirm-entry");
    hana.send(&entry, &[("button", "discard-entry")]).await;
    town.club.while_polling(hana.sign()).await;
    sites.wait(1).await;
    country.leave(&country.swimmers, &mut swimmers, "$0").await;
    sites.wait(1).await;
    hana.open("/").await.lacks(RECORD);

    let sam = &mut swimmers[0];
    follow(sam, DIFFERENCE)
        .await
        .shows(200, "This share was marked as paid");
    choose_first(sam, "transfer-take-back", "transfer-row").await;
    country.complete(sam, DIFFERENCE, "transfer-enter").await;
    assert_balance(sam, &country.swimmers, "$1,000").await;
    sam.open("/").await.lacks(PAY).lacks(DIFFERENCE);
}

#[tokio::test]
pub(crate) async fn both_clubs_are_warned_of_a_share_that_arrives_twice_or_bounces() {
    let (site, [mut hana, ..], mut swimmers) = Box::pin(Venture::funded()).await;
    let sam = &mut swimmers[0];
    let route = format!("/api/v1{}", at(&site.swimmers, "books/obligations"));
    let (_, list) = sam.api_get(&route).await;
    let id = list["items"][0]["id"].as_str().unwrap();
    let day = today(&mut hana, &site.hikers).await;
    hana.open(&at(&site.hikers, &format!("payments/transfers?id={id}")))
        .await
        .shows(200, "from an entry in the books")
        .shows(200, "already count $200");
    let arrived = form(&hana, "transfer-arrived");
    hana.send(&arrived, &[("amount", "200"), ("date", &day)])
        .await;
    save_page(
        sam.open("/")
            .await
            .shows(200, DIFFERENCE)
            .shows(200, "“Summer Committee”"),
        "paid-twice",
    );

    let back = form(&hana, "transfer-back");
    hana.send(&back, &[("amount", "250"), ("date", &day)]).await;
    follow(&mut hana, "Reverse a share that bounced")
        .await
        .shows(200, "$50 has bounced")
        .shows(200, ">$550<");
    save_page(&hana, "bounced-share");
    for (page, available) in [("books", ">$550<"), ("health", ">550.00<")] {
        let shown = hana.open(&at(&site.venture, page)).await;
        shown.shows(200, available);
    }

    site.leave(&site.swimmers, &mut swimmers, "$200").await;
    hana.open(&at(&site.hikers, &format!("payments/transfers?id={id}")))
        .await
        .shows(200, "Deduct the bounced $50");
    save_page(&hana, "set-off");
    let set_off = form(&hana, "transfer-set-off");
    hana.send(&set_off, &[]).await;
    hana.open("/").await.shows(200, PAY).shows(200, "$150");
}

#[tokio::test]
async fn a_partners_purchase_is_income_in_the_reports_of_both_sites() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_funded_venture()).await;
    let TwoSites { town, country } = &sites;
    let tickets = [
        ("title", "Tickets"),
        ("amount", "20"),
        ("group", town.venture.as_str()),
    ];
    let request = at(&town.hikers, "payments/new?payee=group");
    town.act(&mut hikers[1], &request, "review", &tickets).await;
    town.pass_in(&town.hikers, &mut hikers).await;
    town.complete(&mut hikers[0], PAY_SHARE, "pay-share").await;
    sites.settles().await;
    country
        .complete(&mut swimmers[0], CONFIRM, "confirm-entry")
        .await;
    sites.wait(1).await;
    for (site, member) in [(town, &mut hikers[0]), (country, &mut swimmers[0])] {
        let route = format!("/api/v1{}", at(&site.venture, "books/report"));
        let (_, report) = member.api_get(&route).await;
        assert_eq!(report["income"], 2_000, "{report}");
        assert_eq!(report["members_money"], 60_000);
    }
}
