//! Joint decisions while nothing fails.

use std::time::Duration;

use folkmoot_api::joint_books::{BooksTerms, VentureStage};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, CharterSpec};
use folkmoot_group::msg::{ExecuteMsg, Origin, Verdict};
use folkmoot_protocol::links::{Answer, LinkFault, LinkKind, SKEW_WARNING, Stage, Subject};
use folkmoot_rules::{Choice, Seconds, Status};
use harness::builders::signer;

use super::gate::{Gate, Mode};
use super::sites::{group_seat, pair, proposal, settle, unaided, until, wait};
use super::venture::{LinkedGroups, join};

#[tokio::test]
async fn a_decision_crosses_by_itself_whichever_site_is_reachable() {
    let venture = LinkedGroups::linked().await;
    let sites = venture.sites();
    let lower = &venture.terms.lower.proxy;
    for (amount, unreachable) in [(10, None), (20, Some(sites[0])), (30, Some(sites[1]))] {
        venture.set_gates(Mode::Open);
        if let Some(site) = unreachable {
            site.gate.set(Mode::Closed);
        }
        // The second round tells the partner that the first one failed.
        settle(&sites).await;
        venture.farm_proposes(amount).await;
        let is_asked = async || venture.is_farm_asked(amount).await;
        unaided(&sites, "the farm is asked", is_asked).await;
        let is_paid = async || {
            venture.both_agree().await;
            venture.is_paid(amount).await
        };
        unaided(&sites, "the payment is made", is_paid).await;

        let mirror = venture.country.latest(&venture.farm).await[0].proposal;
        let is_counted = async || {
            let progress = venture
                .country
                .links()
                .progress(lower, Subject::Vote(mirror));
            progress.await.unwrap().unwrap().answer == Some(Answer::Verdict(Verdict::Counted))
        };
        unaided(&sites, "the farm hears that its vote counted", is_counted).await;
        let is_well = async || {
            let mut links = sites.iter().flat_map(|site| site.links().statuses());
            links.all(|link| link.fault.is_none() && link.waiting == 0)
        };
        unaided(&sites, "nothing waits", is_well).await;
    }
    let metrics = venture.town.metrics().await;
    let fees = format!(
        "fees_spent_total{{group=\"{}\",kind=\"link\"}}",
        venture.joint
    );
    assert!(metrics.contains(&fees), "{metrics}");
}

#[tokio::test]
async fn a_link_follows_a_renaming_and_a_rise_in_members_and_reports_its_health() {
    let by_members = |charter: &mut CharterSpec| {
        charter.weighting.basis = Basis::ByMembers;
    };
    let mut venture = Box::pin(LinkedGroups::linked_with(by_members)).await;
    let upper = venture.terms.upper.proxy.clone();
    assert_eq!(venture.town.status(&upper).fault, None);

    venture.set_gates(Mode::Closed);
    venture.bakery_proposes(10).await;
    settle(&venture.sites()).await;
    let status = venture.town.status(&upper);
    assert!(
        matches!(status.fault, Some(LinkFault::Unreachable { .. })),
        "{status:?}"
    );
    assert!(status.waiting_since.is_some(), "{status:?}");
    let (_, ready) = venture
        .town
        .world
        .get(venture.town.relay(), "/readyz")
        .await;
    assert_eq!(ready["groups"]["ready"], true, "{ready}");
    let metrics = venture.town.metrics().await;
    let labels = format!("{{link=\"{upper}\",group=\"{}\"}}", venture.joint);
    for line in [
        format!("folkmoot_link_fault{labels} 1"),
        format!(
            "folkmoot_link_waiting_statements{labels} {}",
            status.waiting
        ),
    ] {
        assert!(metrics.contains(&line), "no {line} in {metrics}");
    }

    // The farm's site moves in the middle of the vote.
    venture.country.gate = Gate::open().await;
    venture.country.config.engine.peers.own = venture.country.gate.url.clone();
    venture.country.restart().await;
    venture.town.gate.set(Mode::Open);
    venture.agree_until_paid(10).await;
    assert_eq!(
        venture.town.status(&upper).partner_url,
        venture.country.gate.url
    );
    venture.town.restart().await;
    assert_eq!(
        venture.town.status(&upper).partner_url,
        venture.country.gate.url
    );

    let admit = |name| Action::AdmitSeat { seat: signer(name) };
    let newcomers = ["Eve", "Eli", "Eno"].map(admit).to_vec();
    venture
        .country
        .decide(&venture.farm, newcomers, Choice::Yes)
        .await;
    let sites = venture.sites();
    settle(&sites).await;
    wait(&sites, 8).await;
    let is_capped = async || {
        let joint = venture.town.world.contract(&venture.joint);
        joint.seat_of(&upper).await.unwrap().unwrap().weight == 3
    };
    until(
        &sites,
        "the weight has risen to the cap in the terms",
        is_capped,
    )
    .await;

    venture
        .country
        .world
        .clock
        .advance(Duration::from_secs(600));
    settle(&sites).await;
    let skew = venture.town.status(&upper).skew.unwrap();
    assert!(skew.unsigned_abs() >= SKEW_WARNING, "{skew}");
}

#[tokio::test]
async fn a_vote_rolls_up_through_two_links() {
    let mut venture = LinkedGroups::linked().await;
    let league = venture.country.add_group("league", 12).await;
    let LinkedGroups {
        town,
        country,
        joint,
        ..
    } = &venture;
    let sites = venture.sites();
    let lead_time = Seconds::days(7);
    let terms = pair(
        LinkKind::Membership,
        (country, &league),
        (town, joint),
        lead_time,
    )
    .await;
    let seat = group_seat("joint", &terms.upper.proxy, lead_time);
    country.pass(&league, Action::AdmitSeat { seat }).await;
    let joining = Action::Join {
        group: terms.lower.proxy.clone(),
        lead_time,
    };
    let upstream = Action::ProposeUpstream {
        group: joint.clone(),
        proposal: Box::new(proposal("Join the league", vec![joining])),
    };
    town.pass(&venture.bakery, upstream).await;
    let is_linked = async || {
        venture.both_agree().await;
        country.status(&terms.upper.proxy).stage == Stage::Linked
    };
    until(&sites, "the joint group joins the league", is_linked).await;
    settle(&sites).await;

    let question = country.decide(&league, Vec::new(), Choice::Yes).await;
    let is_decided = async || {
        venture.both_agree().await;
        country
            .world
            .proposal(&league, question)
            .await
            .tally
            .seats
            .yes
            == 2
    };
    until(&sites, "the farm's vote reaches the league", is_decided).await;
    let mirror = country.latest(&venture.farm).await.remove(0);
    assert!(
        matches!(mirror.origin, Origin::Mirror { depth: 2, .. }),
        "{mirror:?}"
    );
}

#[tokio::test]
async fn a_venture_is_called_off_when_the_remote_partner_declines() {
    let venture = Box::pin(LinkedGroups::unfounded(|_| {})).await;
    let LinkedGroups { town, country, .. } = &venture;
    let terms = ExecuteMsg::SetVentureTerms {
        terms: BooksTerms::new("books~EUR", venture.bakery.as_str(), Vec::new()),
        agree_by: Seconds::days(30).after(town.world.now().await),
    };
    venture.founder_sends(terms).await;
    venture.founder_sends(ExecuteMsg::Found {}).await;
    let is_forming = async || {
        let books = town.world.contract(&venture.joint).joint_books().await;
        matches!(books.unwrap().unwrap().stage, VentureStage::Forming { .. })
    };
    let other = country.decide(&venture.farm, Vec::new(), Choice::No).await;
    settle(&venture.sites()).await;
    assert_eq!(
        country.world.proposal(&venture.farm, other).await.status,
        Status::Rejected
    );
    assert!(is_forming().await);

    let joining = vec![join(&venture.terms.lower.proxy)];
    country.decide(&venture.farm, joining, Choice::No).await;
    let has_ended = async || !is_forming().await;
    until(&venture.sites(), "the venture is called off", has_ended).await;
}
