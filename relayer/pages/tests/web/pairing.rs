//! A partner's link that is answered on another site.

use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use folkmoot_chain::{execute, instantiate2};
use folkmoot_protocol::links::proxy::msg::{InstantiateMsg, ProxyMsg};
use folkmoot_protocol::links::{LinkError, LinkStatus, Stage};
use folkmoot_services::group_names::host_of;
use folkmoot_services::secret::id_of;
use harness::venture::{Planned, TERMS, Venture, at};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::host::become_host;
use super::paired::press_answer;
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

const OPEN: &str = "/api/v1/partner-links/open";
const EXCHANGE: &str = "/api/v1/links/pairing";
const OFFLINE_WARNING: &str = "can pass without a partner";

fn fingerprint(member: &Browser) -> String {
    between(&member.html, "<strong class=\"code\">", "<").to_owned()
}

fn stages(site: &Venture) -> Vec<Stage> {
    let links = site.links().statuses().into_iter();
    links.map(|link| link.stage).collect()
}

/// Gives a site an address at which every connection is closed, as a firewall would do.
async fn unreachable(mut site: Venture) -> Venture {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    site.club.config.peers.own = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move { while listener.accept().await.is_ok() {} });
    site.restarted(async |_, _| {}).await
}

async fn open(member: &Browser, site: &Venture, path: &str) -> (u16, Value) {
    let link = format!("{}{path}", site.url());
    member.api_post(OPEN, &json!({ "link": link })).await
}

/// Checks that the open signing page names a partner and its site, and has no address in an action's summary.
#[track_caller]
fn assert_names_partner(member: &mut Browser, name: &str, site: &Venture) {
    assert!(member.path.starts_with("/sign/"), "{}", member.html);
    member.shows(
        200,
        &format!("{name} (on {}, local ID ", host_of(&site.url())),
    );
    for rest in member.html.split("<p class=\"lead\">").skip(1) {
        let (summary, _) = rest.split_once("</p>").unwrap();
        assert!(!summary.contains("wasm1"), "{summary}");
    }
}

#[track_caller]
fn assert_problem((status, body): (u16, Value), expected: u16, code: &str) {
    let problem = json!(format!("/problems/{code}"));
    assert_eq!((status, &body["type"]), (expected, &problem), "{body}");
}

async fn check_hosts_pages(sites: &TwoSites, link: &LinkStatus) {
    let TwoSites { town, country } = sites;
    let code = folkmoot_protocol::links::fingerprint(&link.id);
    let mut host = become_host(&town.club, "Hal").await;
    let copy = format!("A copy of a group on {}", host_of(&country.url()));
    host.open("/host").await.shows(200, &code).shows(200, &copy);
    host.open("/host/other-sites")
        .await
        .shows(200, "Summer Committee with Swimmers")
        .shows(200, &code)
        .shows(200, "Last heard from");
}

#[tokio::test]
async fn clubs_on_two_sites_vote_once_each_and_a_look_alike_proxy_gets_no_signature() {
    let (mut sites, mut members) = TwoSites::with_clubs().await;
    Box::pin(sites.form_venture(&mut members, &TERMS)).await;
    let (mut hikers, mut swimmers) = members;
    let TwoSites { town, country } = &sites;
    assert_eq!([stages(town), stages(country)], [[Stage::Linked]; 2]);
    let link = town.links().statuses().remove(0);
    let code = folkmoot_protocol::links::fingerprint(&link.id);
    let clubs = [
        (town, &town.hikers, &mut hikers[1]),
        (country, &country.swimmers, &mut swimmers[1]),
    ];
    for (site, club, member) in clubs {
        assert_eq!(site.view(club).await.proposals, 1);
        let decision = member.open(&at(club, "proposals/1")).await;
        decision.shows(200, &code).lacks(OFFLINE_WARNING);
        let overview = format!("/groups/{}", site.venture);
        member.open(&overview).await.shows(200, "Summer Committee");
        member
            .open(&at(&site.venture, "about"))
            .await
            .shows(200, "")
            .lacks("Share resources");
        let stake = member.open(&at(club, "propose/stake")).await;
        stake.lacks(&format!("value=\"{}\"", country.venture));
    }

    Box::pin(check_hosts_pages(&sites, &link)).await;

    let world = &town.club.world;
    let stranger = world.address("founder");
    let (prefix, account) = bech32::decode(&stranger).unwrap();
    let checksum = town.links().proxy_checksum();
    let address = instantiate2_address(&checksum, &CanonicalAddr::from(account), b"salt").unwrap();
    let look_alike = bech32::encode::<bech32::Bech32>(prefix, address.as_slice()).unwrap();
    let real = world.client.contract_info(&link.own().proxy).await;
    let mut terms = link.terms.clone();
    terms.upper.proxy.clone_from(&look_alike);
    let message = InstantiateMsg { terms };
    let code_id = real.unwrap().unwrap().code_id;
    let create = instantiate2(
        &stranger,
        None,
        code_id,
        "Swimmers",
        &message,
        vec![],
        b"salt",
    );
    let refresh = execute(&stranger, &look_alike, &ProxyMsg::Refresh {}, vec![]);
    world
        .transact("founder", vec![create.unwrap(), refresh.unwrap()])
        .await;
    sites.settles().await;
    let signed = town.links().signed(&look_alike, 1).await;
    assert!(
        matches!(signed, Err(LinkError::Unknown { .. })),
        "{signed:?}"
    );
    let adopted = town.links().create(&message.terms, b"salt").await;
    assert!(
        matches!(adopted, Err(LinkError::Terms { .. })),
        "{adopted:?}"
    );
    assert!(
        town.links()
            .signed(&link.own().proxy, 1)
            .await
            .unwrap()
            .is_some()
    );
}

/// The clubs were founded while links were off, so each must also change its rules.
#[tokio::test]
async fn an_unreachable_team_gets_oversight_with_one_vote_in_each_group() {
    let TwoSites { town, country } = TwoSites::start().await;
    let town = Box::pin(unreachable(town)).await;
    let mut sites = TwoSites { town, country };
    for site in [&sites.town, &sites.country] {
        site.links().set_enabled(false).await.unwrap();
    }
    let mut members = Box::pin(sites.add_clubs()).await;
    let TwoSites { town, country } = &sites;
    for site in [town, country] {
        site.links().set_enabled(true).await.unwrap();
    }
    let ([hana, ..], [sam, ..]) = &mut members;
    let terms = [("side", "team"), ("other", "Swimmers"), ("funders", "on")];
    let plan = town.plan_oversight(hana, &town.hikers, &terms).await;
    let link = format!("{}{}", town.url(), plan.links[0]);
    sam.open("/ventures/answer")
        .await
        .send("open-invitation", &[("partner-link", &link)])
        .await
        .shows(200, "Waiting for the other site");
    hana.open(&plan.page)
        .await
        .send("name-partner-site1", &[("partner-site", &country.url())])
        .await
        .shows(200, "send the terms to");
    sites.until(sam, &plan.links[0], "form-agree").await;
    sam.shows(200, "Neither group sees").lacks("observers");
    let copy = press_answer(sam).await;
    sites.until(sam, &copy.page, "form-agree").await;
    hana.open(&plan.page).await.lacks("form-agree");
    assert_eq!(fingerprint(hana), fingerprint(sam));
    Box::pin(country.press_agree(sam, &copy.page)).await;
    assert_names_partner(sam, "Hikers", town);

    Box::pin(sites.agree_on_oversight(&mut members, &plan, &copy)).await;
    for (site, club) in [(town, &town.hikers), (country, &country.swimmers)] {
        let view = site.view(club).await;
        assert!(view.proposals == 1 && view.charter_version > 1, "{view:?}");
        assert_eq!(stages(site), [Stage::Linked]);
    }
    members.1[1]
        .open(&at(&country.swimmers, "proposals/1"))
        .await
        .shows(200, "can vote to work with groups on other sites");
}

#[tokio::test]
async fn an_unreachable_club_joins_a_running_venture_with_a_cap_and_a_warning() {
    let TwoSites { mut town, country } = TwoSites::start().await;
    let country = Box::pin(unreachable(country)).await;
    let (hiking, mut hikers) = town.add_club("Hikers", ["Hana", "Hugo", "Hedy"]).await;
    let (rowing, mut rowers) = town.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
    let (swimming, mut swimmers) = country.add_club("Swimmers", ["Sam", "Sue", "Sol"]).await;
    let terms = [
        ("name", "League"),
        ("partner-1", "Rowers"),
        ("votes", "members"),
    ];
    let plan = town.plan(&mut hikers[0], &hiking, &terms).await;
    town.agree(&mut rowers[0], &plan.links[0]).await;
    town.agree(&mut hikers[0], &plan.page).await;
    town.decide(&rowing, &mut rowers, "yes").await;
    town.decide(&hiking, &mut hikers, "yes").await;
    town.venture = Venture::started(&mut hikers[0], &plan).await;
    let sites = TwoSites { town, country };
    let TwoSites { town, country } = &sites;

    let invite = format!("/ventures/invite?group={}", town.venture);
    let newcomer = [("partner-1", "Swimmers"), ("share-1", "100")];
    let plan = Planned::shown_to(hikers[0].open(&invite).await.send("terms", &newcomer).await);
    let copy = sites.answer(&mut swimmers[0], &plan).await;
    swimmers[0]
        .shows(200, "Partners so far: Hikers and Rowers")
        .shows(200, "The part of Swimmers starts at $100")
        .shows(200, "income and costs would be 1/3")
        .shows(200, "The bank account of Hikers")
        .shows(200, "Swimmers counts as at most 4 members")
        .shows(200, OFFLINE_WARNING)
        .lacks("form-agree");
    Box::pin(sites.until(&mut hikers[0], &plan.page, "form-agree")).await;
    hikers[0].shows(200, "income and costs would be 1/3");
    Box::pin(town.press_agree(&mut hikers[0], &plan.page)).await;
    assert_names_partner(&mut hikers[0], "Swimmers", country);
    // The rules decide on partners and on shares separately.
    for _ in 0..2 {
        if hikers[0].open(&plan.page).await.html.contains("Agreed") {
            break;
        }
        sites.put_to_vote(town, &mut hikers[0], &plan).await;
        town.decide(&hiking, &mut hikers, "yes").await;
        town.decide(&rowing, &mut rowers, "yes").await;
    }
    sites.put_to_vote(country, &mut swimmers[0], &copy).await;
    country.decide(&swimming, &mut swimmers, "yes").await;
    for (member, plan) in [(&mut hikers[0], &plan), (&mut swimmers[0], &copy)] {
        sites
            .until(member, &plan.page, "Everybody has agreed")
            .await;
    }
    assert_eq!([stages(town), stages(country)], [[Stage::Linked]; 2]);
    assert_eq!(country.view(&swimming).await.proposals, 1);
    assert_eq!(town.links().statuses()[0].terms.max_members, 4);
    swimmers[0].open("/").await.lacks("League (League)");

    let again = Planned::shown_to(hikers[0].open(&invite).await.send("terms", &newcomer).await);
    sites.carry_link(&mut swimmers[0], &again).await;
    let refused = swimmers[0].send("agree", &[]).await;
    refused.shows(409, "already takes part");
}

#[tokio::test]
async fn a_used_expired_altered_or_withdrawn_invitation_makes_no_link() {
    let (sites, ([mut hana, ..], [mut sam, mut sue, _])) = TwoSites::with_clubs().await;
    let TwoSites { town, country } = &sites;
    let three = [&TERMS[..], &[("rows", "2"), ("partner-2", "Rowers")]].concat();
    let plan = town.plan(&mut hana, &town.hikers, &three).await;
    let link = &plan.links[0];

    let stranger = country.signed_in("Eve").await;
    assert_problem(open(&stranger, town, link).await, 403, "plan-voters-only");
    let altered = format!("{link}0");
    assert_problem(
        open(&sam, town, &altered).await,
        404,
        "partner-link-unknown",
    );
    country
        .links()
        .set_blocked(&town.url(), true)
        .await
        .unwrap();
    assert_problem(open(&sam, town, link).await, 403, "site-blocked");
    country
        .links()
        .set_blocked(&town.url(), false)
        .await
        .unwrap();
    country.links().set_enabled(false).await.unwrap();
    assert_problem(open(&sam, town, link).await, 403, "federation-off");
    country.links().set_enabled(true).await.unwrap();

    let copy = sites.answer(&mut sam, &plan).await;
    let secret = link.trim_start_matches("/partner/");
    Box::pin(check_other_notes(&sites, secret)).await;
    assert_eq!(
        fingerprint(hana.open(&plan.page).await),
        fingerprint(sue.open(&copy.page).await)
    );
    // The same club can't take a second place.
    assert_eq!(open(&sam, town, &plan.links[1]).await.0, 200);
    let second = sam.open(&plan.links[1]).await.send("agree", &[]).await;
    second.shows(409, "already takes part");

    let revoke = [("issued", "1"), ("button", "revoke-partner-link")];
    hana.send("new-partner-link1", &revoke).await;
    sites.until(&mut sue, &copy.page, "Called off").await;
    sue.lacks("form-agree");
    sites.wait(14 * DAY).await;
    let expired = open(&sam, town, &plan.links[1]).await;
    assert_problem(expired, 410, "partner-link-expired");
    assert!(stages(town).is_empty() && stages(country).is_empty());

    for attempt in 2..=5 {
        let unknown = open(&sue, town, &format!("/partner/{attempt}")).await;
        assert_problem(unknown, 404, "partner-link-unknown");
    }
    assert_problem(open(&sue, town, "/partner/6").await, 429, "pairing-quota");
    sites.wait(DAY).await;
    assert_eq!(open(&sue, town, "/partner/6").await.0, 404);
}

/// Sends the town notes about a link that the Swimmers have answered.
async fn check_other_notes(sites: &TwoSites, secret: &str) {
    let visitor = Browser::of(&sites.town.club.relay, "Visitor").await;
    let note = |version: u32| {
        let body = json!({ "request": {} });
        let site = sites.country.url();
        json!({ "version": version, "link": id_of(secret), "time": 1, "site": site, "body": body })
            .to_string()
    };
    let send = async |signed: &str, sent: &str| {
        let text = format!("Folkmoot pairing {}", id_of(signed));
        let key = harness::builders::account("Another site");
        let proof = folkmoot_wallets::sign_adr036(&key, "wasm", &text).await;
        let proof = proof.unwrap();
        let body = json!({ "note": sent, "signer": proof.wallet.key(), "proof": proof.signature });
        visitor.api_post(EXCHANGE, &body).await
    };
    let (status, response) = send(&note(1), &note(1)).await;
    let told: Value = serde_json::from_str(response["note"].as_str().unwrap()).unwrap();
    assert_eq!((status, &told["body"]), (200, &json!({ "closed": "used" })));
    let long = " ".repeat(33_000);
    for (signed, sent) in [
        (note(2), note(1)),
        (note(2), note(2)),
        ("{".to_owned(), "{".to_owned()),
        (long.clone(), long),
    ] {
        assert_problem(send(&signed, &sent).await, 400, "malformed");
    }
}

#[tokio::test]
async fn crossing_offers_stay_apart_and_a_refusal_or_cancellation_leaves_no_half_link() {
    let (sites, (mut hikers, mut swimmers)) = TwoSites::with_clubs().await;
    let TwoSites { town, country } = &sites;
    let plan = town.plan(&mut hikers[0], &town.hikers, &TERMS).await;
    let terms = [("side", "overseer"), ("other", "Hikers")];
    let crossing = country
        .plan_oversight(&mut swimmers[0], &country.swimmers, &terms)
        .await;
    assert_eq!(open(&hikers[1], country, &crossing.links[0]).await.0, 200);
    hikers[1].open(&crossing.links[0]).await;
    let (copy, crossing_copy) = tokio::join!(
        Box::pin(sites.answer(&mut swimmers[1], &plan)),
        press_answer(&mut hikers[1])
    );
    sites
        .until(&mut swimmers[0], &crossing.page, "form-agree")
        .await;
    sites.until(&mut hikers[0], &plan.page, "form-agree").await;
    assert_ne!(fingerprint(&hikers[0]), fingerprint(&swimmers[0]));

    swimmers[0].send("cancel-plan", &[]).await;
    sites
        .until(&mut hikers[1], &crossing_copy.page, "Called off")
        .await;

    Box::pin(sites.until(&mut swimmers[1], &copy.page, "form-agree")).await;
    Box::pin(country.press_agree(&mut swimmers[1], &copy.page)).await;
    assert_names_partner(&mut swimmers[1], "Summer Committee", town);

    // The Swimmers join and pay, and then the Hikers refuse.
    sites.put_to_vote(country, &mut swimmers[1], &copy).await;
    country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.put_to_vote(town, &mut hikers[0], &plan).await;
    sites.settles().await;
    town.decide(&town.hikers, &mut hikers, "no").await;
    sites.wait(30 * DAY).await;
    sites
        .until(&mut swimmers[1], &copy.page, "Called off")
        .await;
    for site in [town, country] {
        let mut stages = stages(site);
        stages.retain(|stage| *stage != Stage::Created);
        assert_eq!(stages, [Stage::Ended]);
    }
    let overview = format!("/groups/{}", country.swimmers);
    swimmers[1].open(&overview).await.shows(200, ">$1,000<");
}
