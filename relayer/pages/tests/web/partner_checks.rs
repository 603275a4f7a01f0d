//! What the account holder's site does with the claims of the joint group's site.

use harness::browser::{form, upload};
use harness::mutation::{change, mutate};
use harness::setup::Setup;
use harness::venture::books::{CONFIRM, PAY, PAY_SHARE, assert_balance, follow, pay};
use harness::venture::{TERMS, Venture, at, settle_sites};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use test_support::effort::cases;

use super::paired::{Members, press_answer};
use super::payments_to_check::confirm_twice;
use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

const HAND_OVER: &str = "must transfer";
pub(super) const UNCONFIRMED: &str = "id=\"to-check\"";
const PUT_BACK: &str = "Put a cancelled payment back in the books";
const MUTATIONS: usize = 60;

/// The Swimmers hold the $600 of a joint group on the Hikers' site.
pub(super) async fn funded() -> (TwoSites, Members) {
    static SETUP: Setup = Setup::new();
    SETUP.copy(|| funded_with(&[])).await
}

/// Like [`funded`], with a vote in the joint group for each member.
pub(super) async fn funded_with_votes_by_members() -> (TwoSites, Members) {
    static SETUP: Setup = Setup::new();
    SETUP.copy(|| funded_with(&[("votes", "members")])).await
}

async fn funded_with(more_terms: &[(&str, &str)]) -> (TwoSites, Members) {
    let (mut sites, mut members) = TwoSites::with_clubs().await;
    let terms = [&TERMS[..], &[("holder", "1")], more_terms].concat();
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    Box::pin(pay_shares(&sites, &mut members)).await;
    (sites, members)
}

pub(super) async fn pay_shares(sites: &TwoSites, members: &mut Members) {
    let TwoSites { town, country } = sites;
    let ([hana, ..], [sam, ..]) = members;
    for (task, form) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
        country.complete(sam, task, form).await;
        town.complete(hana, task, form).await;
        sites.settles().await;
    }
}

pub(super) async fn request_payment(
    site: &Venture,
    member: &mut Browser,
    group: &str,
    amount: &str,
) {
    let request = [
        ("form", "review"),
        ("title", "Barbecue"),
        ("amount", amount),
        ("supplier", "Lakeside"),
        ("supplier-bank", "US12 3456"),
    ];
    member.open(&at(group, "propose/spend")).await;
    upload(member, &request, "the invoice").await;
    site.club.while_polling(member.sign()).await;
}

/// Like [`funded`], after the joint group has approved $500 for a caterer.
async fn with_approved_payment() -> (TwoSites, Members) {
    static SETUP: Setup = Setup::new();
    let build = async || {
        let (sites, mut members) = Box::pin(funded()).await;
        request_payment(&sites.town, &mut members.0[0], &sites.town.venture, "500").await;
        sites.both_agree(&mut members).await;
        sites.wait(3 * DAY).await;
        (sites, members)
    };
    SETUP.copy(build).await
}

/// Returns the joint group's movements in a page of attachments.
fn movements<'a>(page: &'a mut Value, joint: &str) -> &'a mut Vec<Value> {
    let mut items = page["items"].as_array_mut().unwrap().iter_mut();
    let books = items.find(|item| item["body"]["item"]["books"]["group"] == joint);
    let found = books.and_then(|item| item.pointer_mut("/body/item/books/history/movements"));
    found.unwrap().as_array_mut().unwrap()
}

#[tokio::test]
async fn the_account_holder_pays_only_what_it_can_confirm_and_only_once() {
    let (sites, mut members) = Box::pin(with_approved_payment()).await;
    let TwoSites { town, country } = &sites;
    let (hikers, [sam, _, sol]) = &mut members;
    hikers[1]
        .open(&at(&town.venture, "proposals/1"))
        .await
        .shows(200, "The vote of “Swimmers” matches its totals");
    sam.open(&at(&country.venture, "proposals/1"))
        .await
        .shows(200, "on the site of “Hikers”, so that partner sends no")
        .shows(200, "Download the reported vote");
    save_page(sam, "reported-vote");
    let books = follow(sam, PAY).await.lacks(UNCONFIRMED).path.clone();
    let honest = json!(town.shared_page().await);
    let lying = |change: fn(&mut Value)| {
        let mut page = honest.clone();
        change(movements(&mut page, &town.venture).last_mut().unwrap());
        page.to_string()
    };

    country.set_connected(false).await;
    let larger = lying(|payment| payment["coin"]["amount"] = json!("59000"));
    country.accept_json(&larger).await;
    sam.open(&books)
        .await
        .shows(200, UNCONFIRMED)
        .lacks("Pay $590");
    country.accept_json(&honest.to_string()).await;
    pay(sam, "Pay $500 to “Lakeside”").await;
    // At another height, the payment no longer matches the treasurer's mark.
    let again = lying(|payment| payment["height"] = json!(9_999));
    country.accept_json(&again).await;
    sam.open(&books)
        .await
        .shows(200, "already been used for the same payee and amount")
        .lacks("form-mark-paid");
    country.accept_json(&honest.to_string()).await;
    country.set_connected(true).await;
    sites.settles().await;

    town.leave(&town.hikers, hikers, "$66.67").await;
    sites.wait(1).await;
    confirm_twice(sam, sol, "a refund to a former partner").await;
    pay(sam, "Pay $66.67 to “Hikers”").await;
    sam.lacks(UNCONFIRMED);
}

/// The club that puts a cancelled payment's money back. The other club confirms that.
#[derive(Clone, Copy)]
enum Recorder {
    Hikers,
    Swimmers,
}

/// Has both clubs cancel the waiting payment and return its money.
async fn cancel_and_return(sites: &TwoSites, members: &mut Members, recorder: Recorder) {
    let TwoSites { town, country } = sites;
    let hana = members.0[0].open(&at(&town.venture, "books")).await;
    let query = between(&hana.html, "payments/cancel?", "\"");
    let page = at(&town.venture, &format!("payments/cancel?{query}"));
    hana.open(&page).await.send("vote-on-cancelling", &[]).await;
    town.club.while_polling(hana.sign()).await;
    Box::pin(sites.both_agree(members)).await;
    sites.wait(3 * DAY).await;
    let ([hana, ..], [sam, ..]) = members;
    sam.open("/").await.shows(200, PUT_BACK);
    match recorder {
        Recorder::Hikers => {
            hana.open(&at(&town.venture, "books")).await;
            hana.send(&form(hana, "return-payment"), &[]).await;
            town.club.while_polling(hana.sign()).await;
            sites.wait(1).await;
            country.complete(sam, CONFIRM, "confirm-entry").await;
        }
        Recorder::Swimmers => {
            country.complete(sam, PUT_BACK, "return-payment").await;
            sites.wait(1).await;
            town.complete(hana, CONFIRM, "confirm-entry").await;
        }
    }
    sites.wait(1).await;
    hana.open(&at(&town.venture, "books"))
        .await
        .lacks("form-return-payment");
    sam.open("/").await.lacks(PUT_BACK);
    assert_balance(sam, &country.venture, "$600").await;
}

/// Cancels a payment that passed while the holder's site was down, and then one that both clubs have approved.
async fn cancel_unconfirmed_and_confirmed(recorder: Recorder) {
    let (sites, mut members) = funded_with_votes_by_members().await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    request_payment(town, &mut members.0[0], &town.venture, "500").await;
    town.decide(&town.hikers, &mut members.0, "yes").await;
    sites.wait(15 * DAY).await;
    sites.wait(3 * DAY).await;
    country.set_connected(true).await;
    sites.wait(1).await;
    let books = at(&country.swimmers, "books");
    members.1[0]
        .open(&books)
        .await
        .shows(200, "We have recorded $600")
        .lacks("form-mark-paid");
    Box::pin(cancel_and_return(&sites, &mut members, recorder)).await;

    request_payment(town, &mut members.0[0], &town.venture, "500").await;
    Box::pin(sites.both_agree(&mut members)).await;
    sites.wait(3 * DAY).await;
    let sam = members.1[0].open(&books).await;
    sam.shows(200, "Pay $500").lacks(UNCONFIRMED);
    Box::pin(cancel_and_return(&sites, &mut members, recorder)).await;
}

#[tokio::test]
async fn the_holder_can_return_a_payment_whether_or_not_it_voted_for_it() {
    Box::pin(cancel_unconfirmed_and_confirmed(Recorder::Swimmers)).await;
}

#[tokio::test]
#[ignore = "slow: the_holder_can_return_a_payment_whether_or_not_it_voted_for_it is the quick test"]
async fn a_partner_can_return_a_payment_whether_or_not_the_holder_voted_for_it() {
    Box::pin(cancel_unconfirmed_and_confirmed(Recorder::Hikers)).await;
}

#[tokio::test]
async fn a_cancelled_payment_that_comes_back_needs_checking() {
    let (sites, mut members) = Box::pin(with_approved_payment()).await;
    let TwoSites { town, country } = &sites;
    let mut again = json!(town.shared_page().await);
    movements(&mut again, &town.venture).last_mut().unwrap()["height"] = json!(9_999);
    Box::pin(cancel_and_return(&sites, &mut members, Recorder::Swimmers)).await;

    country.set_connected(false).await;
    country.accept_json(&again.to_string()).await;
    let sam = members.1[0].open(&at(&country.swimmers, "books")).await;
    sam.shows(200, UNCONFIRMED).lacks("form-mark-paid");
}

/// Returns a group's summary in a page of attachments.
pub(super) fn summary<'a>(page: &'a mut Value, group: &str) -> &'a mut Value {
    let mut items = page["items"].as_array_mut().unwrap().iter_mut();
    let found = items.find(|item| item["body"]["key"] == format!("group/{group}"));
    &mut found.unwrap()["body"]["item"]["group"]
}

#[tokio::test]
async fn the_account_holder_hands_over_only_what_two_members_have_confirmed() {
    let (sites, (_, mut swimmers)) = Box::pin(funded()).await;
    let TwoSites { town, country } = &sites;
    let honest = json!(town.shared_page().await);
    let proxy = town.link().own().proxy.clone();
    let all = json!({ "denom": "books~USD", "amount": "60000" });
    let mut lying = honest.clone();
    let books = &mut summary(&mut lying, &town.venture)["joint_books"];
    books["account_holder"] = json!(town.hikers);
    let entry = json!({ "amount": all, "reference": format!("{proxy}/1/0"), "reversal": false });
    books["handovers"] = json!([{ "from": proxy, "to": town.hikers, "entry": entry }]);
    let items = lying["items"].as_array_mut().unwrap().iter_mut();
    for item in items.filter(|item| item["body"]["item"]["books"]["group"] == town.venture) {
        item["body"]["item"]["books"]["history"]["holder_changes"] = json!([{
            "from": proxy, "to": town.hikers, "amount": all, "at": 1, "height": 1, "movements_before": 2,
        }]);
    }
    country.set_connected(false).await;
    country.accept_json(&lying.to_string()).await;
    let books = at(&country.swimmers, "books");
    let sam = swimmers[0].open(&books).await;
    save_page(sam, "unconfirmed-handover");
    sam.shows(200, UNCONFIRMED).lacks(HAND_OVER);
    let [sam, _, sol] = &mut swimmers;
    confirm_twice(sam, sol, "asks us to pay $600").await;

    country.accept_json(&honest.to_string()).await;
    country.set_connected(true).await;
    sites.settles().await;
    country
        .leave(&country.swimmers, &mut swimmers, "$200")
        .await;
    sites.wait(1).await;
    // The confirmation of another amount doesn't carry over.
    let [sam, _, sol] = &mut swimmers;
    confirm_twice(sam, sol, "asks us to pay $400").await;
    sam.open(&books)
        .await
        .shows(200, "must transfer $400")
        .lacks(UNCONFIRMED);
}

#[tokio::test]
async fn a_partner_that_is_named_the_holder_afterwards_pays_nothing_from_its_own_money() {
    let (sites, mut members) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let unpaid = json!(town.shared_page().await).to_string();
    let ([hana, ..], [sam, ..]) = &mut members;
    for (task, form) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
        country.complete(sam, task, form).await;
        town.complete(hana, task, form).await;
        sites.settles().await;
    }
    request_payment(town, hana, &town.venture, "500").await;
    sites.both_agree(&mut members).await;
    sites.wait(3 * DAY).await;
    let mut lying = json!(town.shared_page().await);
    let holder = json!(town.link().own().proxy);
    summary(&mut lying, &town.venture)["joint_books"]["account_holder"] = holder;
    country.set_connected(false).await;
    country.accept_json(&lying.to_string()).await;
    let sam = &mut members.1[0];
    let books = at(&country.swimmers, "books");
    sam.open(&books)
        .await
        .shows(200, UNCONFIRMED)
        .lacks("form-mark-paid");
    country.accept_json(&unpaid).await;
    follow(sam, PAY_SHARE)
        .await
        .shows(200, "already recorded this transfer");
    save_page(sam, "recorded-before");
}

/// The venture holds the league's money, so the Swimmers have it in their bank account.
const LEAGUE: [(&str, &str); 5] = [
    ("name", "Lake League"),
    ("share", "90"),
    ("partner-1", "Summer Committee"),
    ("share-1", "60"),
    ("holder", "1"),
];

async fn pass_a_second(sites: &[&Venture]) {
    settle_sites(sites).await;
    for site in sites {
        site.club.world.advance(1).await;
    }
    settle_sites(sites).await;
}

/// Has each club vote yes on its newest proposal. The sites are the Rowers', the Hikers' and the Swimmers'.
async fn all_agree(
    sites: [&Venture; 3],
    club: &str,
    rowers: &mut [Browser],
    members: &mut Members,
) {
    let [lake, town, country] = sites;
    Box::pin(pass_a_second(&sites)).await;
    Box::pin(town.decide(&town.hikers, &mut members.0, "yes")).await;
    Box::pin(country.decide(&country.swimmers, &mut members.1, "yes")).await;
    Box::pin(lake.decide(club, rowers, "yes")).await;
    Box::pin(pass_a_second(&sites)).await;
}

/// Pays in both shares, approves $120 of them, and checks what the Swimmers' treasurer is asked to pay.
async fn pay_from_the_league(
    sites: [&Venture; 3],
    (league, club): (&str, &str),
    rowers: &mut [Browser],
    members: &mut Members,
) {
    let [lake, _, country] = sites;
    for (task, form) in [(PAY_SHARE, "pay-share"), (CONFIRM, "confirm-entry")] {
        Box::pin(pass_a_second(&sites)).await;
        Box::pin(lake.complete(&mut rowers[0], task, form)).await;
        Box::pin(country.complete(&mut members.1[0], task, form)).await;
    }
    Box::pin(pass_a_second(&sites)).await;
    Box::pin(request_payment(lake, &mut rowers[0], league, "120")).await;
    Box::pin(all_agree(sites, club, rowers, members)).await;
    let sam = &mut members.1[0];
    sam.open(&at(&country.swimmers, "books")).await;
    save_page(sam, "league-payment");
    sam.lacks(UNCONFIRMED).shows(200, "US12 3456");
    pay(sam, "Pay $120 to “Lakeside”").await;
    Box::pin(pass_a_second(&sites)).await;
    let decision = rowers[0].open(&at(league, "proposals/1")).await;
    decision
        .shows(200, "Barbecue")
        .lacks("waiting for transfer");
}

#[tokio::test]
async fn the_account_holder_pays_for_a_federation_on_the_joint_groups_site() {
    let (TwoSites { town, country }, mut members) = Box::pin(funded()).await;
    let (club, mut rowers) = Box::pin(town.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let plan = town.plan(&mut rowers[0], &club, &LEAGUE).await;
    Box::pin(town.agree(&mut members.0[0], &plan.links[0])).await;
    Box::pin(town.agree(&mut rowers[0], &plan.page)).await;
    let sites = [&town, &town, &country];
    Box::pin(all_agree(sites, &club, &mut rowers, &mut members)).await;
    let league = Venture::started(&mut rowers[0], &plan).await;
    Box::pin(pay_from_the_league(
        sites,
        (&league, &club),
        &mut rowers,
        &mut members,
    ))
    .await;
}

#[tokio::test]
#[ignore = "slow: the_account_holder_pays_for_a_federation_on_the_joint_groups_site is the quick test"]
async fn the_account_holder_pays_for_a_federation_on_a_third_site() {
    let (TwoSites { town, country }, mut members) = Box::pin(funded()).await;
    let upper = TwoSites {
        town: Box::pin(Venture::on_chain("lake-1", 60)).await,
        country: town,
    };
    let sites = [&upper.town, &upper.country, &country];
    let [lake, town, _] = sites;
    let (club, mut rowers) = Box::pin(lake.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let hana = &mut members.0[0];
    let plan = lake.plan(&mut rowers[0], &club, &LEAGUE).await;
    let link = Box::pin(upper.carry_link(hana, &plan)).await;
    hana.open(&format!("{link}?group={}", town.venture)).await;
    let copy = press_answer(hana).await;
    Box::pin(upper.put_to_vote(town, hana, &copy)).await;
    Box::pin(upper.put_to_vote(lake, &mut rowers[0], &plan)).await;
    Box::pin(all_agree(sites, &club, &mut rowers, &mut members)).await;
    Box::pin(upper.until(&mut rowers[0], &plan.page, "Everybody has agreed")).await;
    let league = Venture::started(&mut rowers[0], &plan).await;
    Box::pin(pay_from_the_league(
        sites,
        (&league, &club),
        &mut rowers,
        &mut members,
    ))
    .await;
}

#[tokio::test]
async fn no_changed_attachment_breaks_a_page() {
    let (sites, (_, [mut sam, ..])) = Box::pin(with_approved_payment()).await;
    let TwoSites { town, country } = &sites;
    let honest = town.shared_page().await;
    country.set_connected(false).await;
    let attachments = country.club.relay.site().unwrap().attachments();
    let pages = [
        at(&country.venture, "proposals/1"),
        at(&country.venture, "treasury"),
        at(&country.swimmers, "books"),
        "/".to_owned(),
    ];
    let mut runner = TestRunner::deterministic();
    let count = cases(honest.items.len(), MUTATIONS);
    for (round, place) in (0..honest.items.len()).cycle().take(count).enumerate() {
        let mut page = honest.clone();
        let change = change().new_tree(&mut runner).unwrap().current();
        page.items[place].body = mutate(page.items[place].body.take(), change);
        let changed = page.items[place].body.clone();
        attachments.accept(&country.link(), page).await.unwrap();
        for path in &pages {
            let status = sam.open(path).await.status;
            assert!(
                status < 500,
                "round {round}: {status} at {path} after {changed}"
            );
        }
    }
}
