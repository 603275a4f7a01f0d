//! Rollbacks, lost keys, and a host who stops a link.

use folkmoot_chain::Signer;
use folkmoot_protocol::links::proxy::msg::{Conflict, LinkView, ProxyQuery};
use folkmoot_protocol::links::{LinkError, LinkFault, LinkKind, Stage, Terms};
use folkmoot_rules::Choice;
use harness::builders::account;

use super::gate::Mode;
use super::sites::{LEAD, Site, draft_terms, settle, sync, until, wait};
use super::venture::{LinkedGroups, join};

/// Two sites with the terms of a link, for which neither has created its proxy.
struct Unpaired {
    town: Site,
    country: Site,
    farm: String,
    terms: Terms,
    salt: Vec<u8>,
}

impl Unpaired {
    async fn open() -> Self {
        let mut town = Box::pin(Site::open("town-1", 0, &["joint"])).await;
        let mut country = Box::pin(Site::open("country-1", 0, &["farm"])).await;
        let joint = town.add_group("joint", 7).await;
        let farm = country.add_group("farm", 3).await;
        let (terms, salt) = draft_terms(
            LinkKind::Membership,
            (&town, &joint),
            (&country, &farm),
            LEAD,
        )
        .await;
        Self {
            town,
            country,
            farm,
            terms,
            salt,
        }
    }
}

/// Calls a partner that doesn't know the link, and returns the link's fault afterwards.
async fn fault_after_404(site: &Site, proxy: &str) -> Option<LinkFault> {
    let error = site.links().sync_now(proxy).await.err();
    assert!(
        matches!(error, Some(LinkError::Refused { status: 404, .. })),
        "{error:?}"
    );
    site.status(proxy).fault
}

#[tokio::test]
async fn an_unknown_link_is_a_fault_only_once_the_partner_has_been_heard_from() {
    let Unpaired {
        town,
        mut country,
        terms,
        salt,
        ..
    } = Unpaired::open().await;
    let upper = &terms.upper.proxy;
    town.links().create(&terms, &salt).await.unwrap();
    assert_eq!(fault_after_404(&town, upper).await, None);

    country.links().create(&terms, &salt).await.unwrap();
    let is_heard = async || town.status(upper).last_heard.is_some();
    until(&[&town, &country], "the partner answers", is_heard).await;
    town.links().sync_now(upper).await.unwrap();

    country.kill();
    let empty = Box::pin(Site::open("country-2", 0, &[])).await;
    country.gate.lead_to(empty.relay().api_url());
    let fault = fault_after_404(&town, upper).await;
    assert!(
        matches!(fault, Some(LinkFault::Refused { .. })),
        "{fault:?}"
    );
}

#[tokio::test]
async fn an_offer_that_the_partner_never_learns_of_becomes_a_fault() {
    let Unpaired {
        town,
        country,
        farm,
        terms,
        salt,
    } = Unpaired::open().await;
    let lower = &terms.lower.proxy;
    country.links().create(&terms, &salt).await.unwrap();
    country.pass(&farm, join(lower)).await;
    settle(&[&country]).await;
    assert_eq!(country.status(lower).stage, Stage::Offered);
    assert_eq!(fault_after_404(&country, lower).await, None);

    wait(&[&town, &country], 61).await;
    let fault = fault_after_404(&country, lower).await;
    assert!(
        matches!(fault, Some(LinkFault::Refused { .. })),
        "{fault:?}"
    );
}

#[tokio::test]
async fn a_rollback_halts_the_link_until_the_host_starts_an_epoch() {
    let mut venture = LinkedGroups::linked().await;
    let upper = venture.terms.upper.proxy.clone();
    let lower = venture.terms.lower.proxy.clone();
    let mut backup = venture.town.backup().await;
    venture.bakery_proposes(500).await;
    settle(&venture.sites()).await;
    venture.country.answer(&venture.farm, Choice::Yes).await;
    settle(&venture.sites()).await;

    // The next proposal reuses the number of the one that the farm agreed to.
    venture.town.roll_back(&mut backup).await;
    venture.town.start().await;
    venture.bakery_proposes(9_000).await;
    settle(&venture.sites()).await;
    venture.both_agree().await;
    settle(&venture.sites()).await;
    assert_eq!(
        venture.town.status(&upper).fault,
        Some(LinkFault::OwnConflict)
    );
    assert_eq!(
        venture.country.status(&lower).fault,
        Some(LinkFault::PartnerConflict)
    );
    assert!(!venture.is_farm_asked(9_000).await && !venture.is_paid(9_000).await);
    let query = ProxyQuery::Conflicts {
        start_after: None,
        limit: None,
    };
    let evidence: Vec<Conflict> = venture
        .country
        .world
        .client
        .smart(&lower, &query)
        .await
        .unwrap();
    assert_eq!(evidence.len(), 1);

    // The site now has more than a page of statements that the partner lacks.
    for _ in 0..32 {
        wait(&[&venture.town], 1).await;
        sync(&[&venture.town]).await;
    }
    wait(&[&venture.country], 32).await;
    venture.town.links().start_epoch(&upper).await.unwrap();
    let is_in_step = async || {
        let links = [venture.town.status(&upper), venture.country.status(&lower)];
        links
            .iter()
            .all(|link| link.fault.is_none() && link.waiting == 0)
    };
    until(&venture.sites(), "the link works again", is_in_step).await;
    assert!(!venture.is_paid(9_000).await);
    venture.pay(7).await;
}

#[tokio::test]
async fn the_spare_key_takes_over_and_keys_rotate_while_statements_wait() {
    let mut venture = LinkedGroups::linked().await;
    let upper = venture.terms.upper.proxy.clone();
    let lower = venture.terms.lower.proxy.clone();
    let farm = venture.farm.clone();

    // A new relayer has only the spare key, and finds the link on the chain.
    venture
        .country
        .keys
        .insert(farm.clone(), "spare".to_owned());
    venture.country.database = venture.country.new_file();
    venture.country.restart().await;
    venture.pay(10).await;

    venture.bakery_proposes(20).await;
    settle(&venture.sites()).await;
    venture.set_gates(Mode::Closed);
    venture.both_agree().await;
    settle(&venture.sites()).await;
    let next = account("next").address("wasm").unwrap();
    let accounts = vec![next.clone()];
    venture
        .country
        .amend(&farm, |charter| charter.group_accounts = accounts)
        .await;
    settle(&venture.sites()).await;
    assert!(venture.country.status(&lower).waiting >= 2);

    // The spare is gone too, and the partner has never heard of the next key.
    venture.country.keys.insert(farm, "next".to_owned());
    venture.country.restart().await;
    venture.town.gate.set(Mode::Open);
    venture.agree_until_paid(20).await;
    let query = ProxyQuery::Link {};
    let link: LinkView = venture
        .town
        .world
        .client
        .smart(&upper, &query)
        .await
        .unwrap();
    assert_eq!(link.partner_accounts, [next]);
    venture.pay(30).await;

    let refused = venture.country.links().revoke(&lower).await;
    assert!(
        matches!(refused, Err(LinkError::Refused { status: 409, .. })),
        "{refused:?}"
    );
    venture.country.former_key = Some("spare");
    venture.country.restart().await;
    // Unsigned requests use up only their own allowance.
    let town = &venture.town;
    let path = format!("/api/v1/links/{}/revoke", town.status(&upper).id.to_hex());
    let unsigned = serde_json::json!({ "signatures": [] });
    for _ in 0..70 {
        let (status, problem) = town.world.post(town.relay(), &path, &unsigned).await;
        assert!(matches!(status, 409 | 429), "{problem}");
    }
    venture.country.links().revoke(&lower).await.unwrap();
    assert_eq!(venture.town.status(&upper).stage, Stage::Ended);
}

#[tokio::test]
async fn a_blocked_or_switched_off_link_carries_nothing_and_loses_nothing() {
    let mut venture = LinkedGroups::linked().await;
    let upper = venture.terms.upper.proxy.clone();
    let lower = venture.terms.lower.proxy.clone();
    let url = venture.country.gate.url.clone();
    let assert_stopped = async |venture: &LinkedGroups, fault: LinkFault| {
        settle(&venture.sites()).await;
        let requests = venture.country.gate.requests();
        settle(&venture.sites()).await;
        assert_eq!(venture.country.gate.requests(), requests);
        assert_eq!(venture.town.status(&upper).fault, Some(fault));
        assert!(venture.town.links().check_site(&url).is_err());
        assert!(venture.joint_payment(10).await.is_none());
        assert!(!venture.is_farm_asked(20).await);
        let fault = venture.country.status(&lower).fault;
        assert!(format!("{fault:?}").contains("link-blocked"), "{fault:?}");
    };

    venture.town.links().set_blocked(&url, true).await.unwrap();
    venture.farm_proposes(10).await;
    venture.bakery_proposes(20).await;
    assert_stopped(&venture, LinkFault::Blocked).await;
    venture.town.links().set_enabled(false).await.unwrap();
    venture.town.links().set_blocked(&url, false).await.unwrap();
    venture.town.restart().await;
    assert_stopped(&venture, LinkFault::SwitchedOff).await;

    venture.town.config.links.blocked_sites = vec!["127.0.0.1".to_owned()];
    venture.town.restart().await;
    venture.town.links().set_enabled(true).await.unwrap();
    assert!(
        venture
            .town
            .links()
            .set_blocked("127.0.0.1", false)
            .await
            .is_err()
    );
    assert_stopped(&venture, LinkFault::Blocked).await;

    venture.town.config.links.blocked_sites.clear();
    venture.town.restart().await;
    venture.agree_until_paid(10).await;
    venture.agree_until_paid(20).await;
}

#[tokio::test]
async fn profiles_stop_queueing_during_an_outage_unless_the_keys_change() {
    let venture = LinkedGroups::linked().await;
    let country = &venture.country;
    let waiting = || country.status(&venture.terms.lower.proxy).waiting;
    venture.town.links().set_enabled(false).await.unwrap();
    for _ in 0..14 {
        wait(&venture.sites(), 2).await;
        settle(&venture.sites()).await;
    }
    assert_eq!(waiting(), 10);

    let added = account("another key").address("wasm").unwrap();
    country
        .amend(&venture.farm, |rules| rules.group_accounts.push(added))
        .await;
    settle(&venture.sites()).await;
    assert_eq!(waiting(), 11);
    venture.town.links().set_enabled(true).await.unwrap();
    venture.pay(500).await;
}
