//! The Swimmers are a member of the Hikers, who are on another site and collect dues.

use folkmoot_api::charter::Stage;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::Seconds;
use harness::venture::{Planned, TERMS, at};
use serde_json::{Value, json};

use super::bank_accounts::set_account;
use super::books_api::submit;
use super::paired::Members;
use super::remote_steps::save_page;
use super::two_sites::TwoSites;
use super::{Browser, DAY};

const TASK: &str = "/dues/accounts/5";
const PAY_DUES: &str = "Arrange the payment of your group";

/// Has a group in the town decide on an action. The first voter has the name `proposer`.
async fn decide(
    sites: &TwoSites,
    group: &str,
    proposer: &str,
    voters: &mut [Browser],
    action: Value,
) {
    let act = json!({ "propose": { "proposal": { "title": "A change", "actions": [action] } } });
    submit(
        &sites.town.club,
        &voters[0],
        proposer,
        &json!({ "group": group, "act": act }),
    )
    .await;
    pass_newest(sites, group, voters).await;
}

/// A change of the rules has a week of notice, and doesn't finish early.
async fn pass_newest(sites: &TwoSites, group: &str, voters: &mut [Browser]) {
    let town = &sites.town;
    Box::pin(town.decide(group, voters, "yes")).await;
    let newest = super::ProposalId(town.view(group).await.proposals);
    let reader = GroupReader::new(&town.club.world.client, group);
    let view = reader.proposal(newest).await.unwrap();
    if !view.status.is_final() {
        sites.wait(7 * DAY).await;
        Box::pin(town.decide(group, voters, "yes")).await;
        sites
            .wait(view.deadline.saturating_sub(town.club.world.now().await) + 1)
            .await;
    }
    let view = reader.proposal(newest).await.unwrap();
    assert_eq!(view.status, folkmoot_rules::Status::Executed, "{view:?}");
}

/// Admits the Rowers as member 4, because only a group with a partner can invite one from another site.
async fn admit_rowers(sites: &TwoSites, hikers: &mut [Browser]) -> (String, [Browser; 3]) {
    let town = &sites.town;
    let (address, mut rowers) = Box::pin(town.add_club("Rowers", ["Ria", "Roberta", "Roy"])).await;
    let reader = GroupReader::new(&town.club.world.client, &town.hikers);
    let mut charter = reader.charter().await.unwrap().charter;
    let lead_time = charter.lead_time();
    charter.relay_buffer = Seconds::days(1);
    charter.trusted_code.push(town.links().proxy_checksum());
    charter.trusted_code.dedup();
    charter.upstream.round.period = Seconds::days(20);
    for procedure in &mut charter.procedures {
        if let Stage::Decide(round) = &mut procedure.stages[0] {
            round.period = Seconds::days(20);
        }
    }
    let holder = json!({ "group": { "address": address, "lead_time": lead_time } });
    for action in [
        json!({ "amend_charter": { "version": 1, "charter": charter } }),
        json!({ "admit_seat": { "seat": { "name": "Rowers", "holder": holder } } }),
    ] {
        Box::pin(decide(sites, &town.hikers, "Hana", hikers, action)).await;
    }
    let join = json!({ "join": { "group": town.hikers, "lead_time": lead_time } });
    Box::pin(decide(sites, &address, "Ria", &mut rowers, join)).await;
    (address, rowers)
}

/// Admits the Swimmers as member 5.
async fn admit_swimmers(sites: &TwoSites, (hikers, swimmers): &mut Members) {
    let TwoSites { town, country } = sites;
    let hana = hikers[0]
        .open(&format!("/ventures/invite?group={}", town.hikers))
        .await;
    let plan = Planned::shown_to(hana.send("terms", &[("partner-1", "Swimmers")]).await);
    let copy = Box::pin(sites.answer(&mut swimmers[0], &plan)).await;
    Box::pin(sites.put_to_vote(town, &mut hikers[0], &plan)).await;
    Box::pin(pass_newest(sites, &town.hikers, hikers)).await;
    Box::pin(sites.put_to_vote(country, &mut swimmers[0], &copy)).await;
    Box::pin(country.decide(&country.swimmers, swimmers, "yes")).await;
    sites.wait(3 * DAY).await;
    assert_eq!(town.view(&town.hikers).await.core_seats, 5);
}

/// Has the Rowers approve and transfer a payment directly to the Hikers.
async fn pay_hikers(sites: &TwoSites, rowers: &str, voters: &mut [Browser]) {
    let town = &sites.town;
    let books = format!("/api/v1{}", at(rowers, "books"));
    let request =
        json!({ "payee": { "group": town.hikers }, "amount": 6_000, "description": "Dues" });
    let (_, order) = voters[0]
        .api_post(&format!("{books}/payments"), &request)
        .await;
    assert!(order["act"].is_object(), "{order}");
    submit(&town.club, &voters[0], "Ria", &order).await;
    Box::pin(pass_newest(sites, rowers, voters)).await;
    let (_, status) = voters[0].api_get(&books).await;
    let mark = json!({ "id": status["to_pay"][0]["id"], "reference": "Standing order" });
    let (code, response) = voters[0]
        .api_post(&format!("{books}/mark-paid"), &mark)
        .await;
    assert!(code < 300, "{response}");
}

async fn correct(sites: &TwoSites, hana: &Browser, change: Value, reason: &str) {
    let path = format!("/api/v1{}", at(&sites.town.hikers, "books/corrections"));
    let (_, response) = hana
        .api_post(&path, &json!({ "change": change, "reason": reason }))
        .await;
    assert_eq!(response["is_waiting"], false, "{response}");
    sites.settles().await;
}

#[tokio::test]
async fn a_member_group_reads_its_own_account_on_its_own_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_clubs()).await;
    Box::pin(admit_rowers(&sites, &mut members.0)).await;
    Box::pin(admit_swimmers(&sites, &mut members)).await;
    let TwoSites { town, country } = &sites;
    let ([hana, _, hedy], [sam, ..]) = &mut members;
    Box::pin(set_account(hana, hedy, &town.hikers, "Hill Bank 111")).await;
    let rate = json!({ "amount": 6_000, "every": "year", "first_day": "2026-01-01" });
    correct(
        &sites,
        hana,
        json!({ "rate": { "account": 5, "rate": rate } }),
        "Three swimmers",
    )
    .await;
    correct(
        &sites,
        hana,
        json!({ "add": [{ "account": 4, "amount": 700 }] }),
        "Broken oar",
    )
    .await;
    assert!(!town.shared_json().await.contains("Broken oar"));

    let copy = country.link().own().proxy.clone();
    let account = at(&copy, "dues/accounts/5");
    let (_, original) = hana
        .api_get(&format!("/api/v1{}", at(&town.hikers, "books/accounts/5")))
        .await;
    let reference = original["reference"].as_str().unwrap();
    sam.open("/").await.shows(200, TASK);
    sam.open(&at(&copy, "treasury"))
        .await
        .shows(200, "owes $60");
    sam.open(&account)
        .await
        .shows(200, reference)
        .shows(200, "Hill Bank 111")
        .shows(200, "Three swimmers")
        .lacks("Hana");
    save_page(sam, "remote-account");
    sam.open(&at(&copy, "dues/accounts/4")).await.shows(403, "");
    let (_, owed) = sam
        .api_get(&format!(
            "/api/v1{}",
            at(&country.swimmers, "books/obligations")
        ))
        .await;
    assert_eq!(owed["items"][0]["sides"][0]["owed"], 6_000, "{owed}");

    let malformed = town.shared_json().await.replace(reference, "<b>");
    country.accept_json(&malformed).await;
    sam.open(&account).await.shows(200, reference);

    let waiver = json!({ "charge": { "account": 5, "first_day": "2026-01-01", "amount": 0 } });
    correct(&sites, hana, waiver, "First year").await;
    sam.open("/").await.lacks(TASK);
    sites.wait(365 * DAY).await;
    sam.open(&account).await.shows(200, "owes $60");
}

#[tokio::test]
async fn a_member_groups_site_is_not_sent_who_else_has_paid() {
    let (sites, mut members) = Box::pin(TwoSites::with_clubs()).await;
    let (rowers, mut voters) = Box::pin(admit_rowers(&sites, &mut members.0)).await;
    Box::pin(admit_swimmers(&sites, &mut members)).await;
    let TwoSites { town, country } = &sites;
    let ([hana, hugo, _], [sam, ..]) = &mut members;
    let rate =
        json!({ "amount": 6_000, "every": "year", "first_day": "2026-01-01", "groups_too": true });
    correct(&sites, hana, json!({ "rate": { "rate": rate } }), "").await;
    let books = format!("/api/v1{}", at(&town.hikers, "books"));
    Box::pin(pay_hikers(&sites, &rowers, &mut voters)).await;
    let (_, status) = hana.api_get(&books).await;
    for (route, entry) in [
        ("record-debt", json!({ "id": status["debts"][0]["id"] })),
        (
            "income",
            json!({ "amount": 6_000, "description": "Standing order", "payer": 3 }),
        ),
        (
            "charges",
            json!({ "amount": 6_000, "description": "Standing order returned" }),
        ),
        (
            "income",
            json!({ "amount": 2_500, "description": "Standing order", "payer": 5 }),
        ),
        (
            "income",
            json!({ "amount": 900, "description": "Cake stall" }),
        ),
    ] {
        let (_, draft) = hana.api_post(&format!("{books}/{route}"), &entry).await;
        submit(&town.club, hana, "Hana", &draft).await;
        let (_, status) = hugo.api_get(&books).await;
        let waiting = json!({ "id": status["to_confirm"][0]["id"] });
        let (_, order) = hugo.api_post(&format!("{books}/confirm"), &waiting).await;
        submit(&town.club, hugo, "Hugo", &order).await;
    }
    sites.settles().await;
    let shared = town.shared_json().await;
    assert!(shared.contains("Cake stall"));
    assert!(!shared.contains("Standing order"));
    // An entry's reference begins with its payer. The keys of the Rowers' votes have their address in the middle.
    assert!(!shared.contains(&format!("\"{rowers}/")), "{shared}");
    assert!(!shared.contains(&format!(r#""other":"{}""#, town.hikers)));
    let copy = country.link().own().proxy.clone();
    sam.open(&at(&copy, "treasury"))
        .await
        .shows(200, "owes $35")
        .shows(200, "Cake stall");
    save_page(sam, "remote-ledger");
}

/// The Rowers admit the venture as their member 4.
async fn admit_venture(sites: &TwoSites, members: &mut Members) -> (String, [Browser; 3]) {
    let town = &sites.town;
    let (address, mut rowers) = Box::pin(town.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let charter_of = async |group: &str| {
        let reader = GroupReader::new(&town.club.world.client, group);
        reader.charter().await.unwrap().charter
    };
    let lead_time = charter_of(&town.venture).await.lead_time();
    let mut charter = charter_of(&address).await;
    charter.upstream.round.period = Seconds::days(30);
    for procedure in &mut charter.procedures {
        if let Stage::Decide(round) = &mut procedure.stages[0] {
            round.period = Seconds::days(30);
        }
    }
    let holder = json!({ "group": { "address": town.venture, "lead_time": lead_time } });
    for action in [
        json!({ "amend_charter": { "version": 1, "charter": charter } }),
        json!({ "admit_seat": { "seat": { "name": "Summer", "holder": holder } } }),
    ] {
        Box::pin(decide(sites, &address, "Ria", &mut rowers, action)).await;
    }
    let join = json!({ "join": { "group": address, "lead_time": lead_time } });
    let proposal = json!({ "title": "Join", "actions": [join] });
    let act = json!({ "propose_upstream": { "group": town.venture, "proposal": proposal } });
    let order = json!({ "group": town.hikers, "act": act });
    submit(&town.club, &members.0[0], "Hana", &order).await;
    Box::pin(sites.both_agree(members)).await;
    sites.wait(3 * DAY).await;
    (address, rowers)
}

#[tokio::test]
async fn a_vote_to_leave_names_the_unpaid_dues_of_a_venture_on_another_site() {
    let (sites, mut members) = Box::pin(TwoSites::with_funded_venture()).await;
    let (address, [ria, ..]) = Box::pin(admit_venture(&sites, &mut members)).await;
    let country = &sites.country;
    let leave = format!("books/leave?venture={}", country.venture);
    let leave = at(&country.swimmers, &leave);
    let sam = &mut members.1[0];
    sam.open(&leave).await.lacks("$120");

    let rate = json!({ "amount": 12_000, "every": "year", "first_day": "2026-01-01" });
    let change = json!({ "rate": { "account": 4, "rate": rate } });
    let path = format!("/api/v1{}", at(&address, "books/corrections"));
    let correction = json!({ "change": change, "reason": "As agreed" });
    let (_, response) = ria.api_post(&path, &correction).await;
    assert_eq!(response["is_waiting"], false, "{response}");
    sites.settles().await;
    sam.open(&leave)
        .await
        .shows(200, "$120")
        .shows(200, "“Rowers”");
    save_page(sam, "leaving-with-dues");
    // The Hikers hold the account.
    sam.open("/").await.lacks(PAY_DUES);
}

#[tokio::test]
async fn an_account_holder_on_another_site_is_asked_to_pay_the_ventures_dues() {
    let (mut sites, mut members) = Box::pin(TwoSites::with_clubs()).await;
    let terms = [&TERMS[..], &[("holder", "1")]].concat();
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    let (address, [ria, ..]) = Box::pin(admit_venture(&sites, &mut members)).await;
    let ([hana, ..], [sam, without_office, _]) = &mut members;
    let path = format!("/api/v1{}", at(&address, "books/corrections"));
    let correct_account = async |change: Value| {
        let correction = json!({ "change": change, "reason": "As agreed" });
        let (_, response) = ria.api_post(&path, &correction).await;
        assert_eq!(response["is_waiting"], false, "{response}");
        sites.settles().await;
    };

    let rate = json!({ "amount": 12_000, "every": "year", "first_day": "2026-01-01" });
    correct_account(json!({ "rate": { "account": 4, "rate": rate } })).await;
    sam.open("/")
        .await
        .shows(200, PAY_DUES)
        .shows(200, "$120")
        .shows(200, "Payee: ");
    hana.open("/").await.lacks(PAY_DUES);
    without_office.open("/").await.lacks(PAY_DUES);

    let waiver = json!({ "charge": { "account": 4, "first_day": "2026-01-01", "amount": 0 } });
    correct_account(waiver).await;
    sam.open("/").await.lacks(PAY_DUES);
}
