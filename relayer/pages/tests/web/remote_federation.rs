//! A federation on three sites: the Rowers' site has the league, the Hikers' the venture, and the Swimmers' only a club.

use std::pin::Pin;

use harness::venture::{BARBECUE, Venture, at, settle_sites};
use serde_json::json;

use super::paired::press_answer;
use super::remote_steps::{SENT, assert_pages_work, delete_own_comment};
use super::two_sites::TwoSites;
use super::{Browser, DAY, between};

/// Steps are boxed, because three sites' futures would overflow a test's stack.
type Step<'a> = Pin<Box<dyn Future<Output = ()> + 'a>>;

fn pass_a_second<'a>(sites: &'a [&'a Venture]) -> Step<'a> {
    Box::pin(async move {
        settle_sites(sites).await;
        for site in sites {
            site.club.world.advance(1).await;
        }
        settle_sites(sites).await;
    })
}

fn agree<'a>(site: &'a Venture, club: &'a str, voters: &'a mut [Browser]) -> Step<'a> {
    Box::pin(async move {
        site.decide(club, voters, "yes").await;
    })
}

/// Returns the address of the league's copy on a member's site.
async fn league_of(member: &mut Browser) -> String {
    let html = &member.open("/groups").await.shows(200, "Lake League").html;
    let (before, _) = html.split_once("Lake League").unwrap();
    between(before.rsplit_once("href=").unwrap().1, "/groups/", "\"").to_owned()
}

/// The members of the Hikers, the Swimmers and the Rowers.
type Clubs<'a> = (&'a mut [Browser], &'a mut [Browser], &'a mut [Browser]);

/// Has the venture on the second of the `upper` sites join a league with the Rowers. Returns the league's address.
async fn federate(
    upper: &TwoSites,
    country: &Venture,
    club: &str,
    (hikers, swimmers, rowers): Clubs<'_>,
) -> String {
    let TwoSites {
        town: lake,
        country: town,
    } = upper;
    let all = [lake, town, country];
    let terms = [("name", "Lake League"), ("partner-1", "Summer Committee")];
    let plan = lake.plan(&mut rowers[0], club, &terms).await;
    let link = upper.carry_link(&mut hikers[0], &plan).await;
    hikers[0]
        .open(&format!("{link}?group={}", town.venture))
        .await;
    let copy = press_answer(&mut hikers[0]).await;
    upper.put_to_vote(town, &mut hikers[0], &copy).await;
    upper.put_to_vote(lake, &mut rowers[0], &plan).await;
    pass_a_second(&all).await;
    agree(town, &town.hikers, hikers).await;
    agree(country, &country.swimmers, swimmers).await;
    agree(lake, club, rowers).await;
    pass_a_second(&all).await;
    upper
        .until(&mut rowers[0], &plan.page, "Everybody has agreed")
        .await;
    let league = Venture::started(&mut rowers[0], &plan).await;
    pass_a_second(&all).await;
    league
}

#[tokio::test]
async fn the_middle_site_relays_proposals_comments_erasures_and_votes() {
    let (TwoSites { town, country }, (mut hikers, mut swimmers)) =
        Box::pin(TwoSites::with_venture()).await;
    let lake = Box::pin(Venture::on_chain("lake-1", 60)).await;
    let (club, mut rowers) = lake.add_club("Rowers", ["Ria", "Roberta", "Roy"]).await;
    let upper = TwoSites {
        town: lake,
        country: town,
    };
    let TwoSites {
        town: lake,
        country: town,
    } = &upper;
    let members = (&mut hikers[..], &mut swimmers[..], &mut rowers[..]);
    let league = Box::pin(federate(&upper, &country, &club, members)).await;

    let members = (&mut hikers[..], &mut swimmers[..], &mut rowers[..]);
    Box::pin(work_together(
        [lake, town, &country],
        &league,
        &club,
        members,
    ))
    .await;
    Box::pin(assert_third_sites_release_counts(
        [lake, town],
        &league,
        &club,
        &rowers[0],
    ))
    .await;
}

/// The league's site never hears from the Swimmers' site, so it relies on the summary that the middle site passes on.
async fn assert_third_sites_release_counts(
    [lake, town]: [&Venture; 2],
    league: &str,
    club: &str,
    rower: &Browser,
) {
    let change = json!({ "special_rules": { "from": {}, "to": { "calling": { "notice": DAY } } } });
    let action = json!({ "change_rules": { "version": 1, "changes": [change] } });
    let proposal = json!({ "title": "Notice", "actions": [action] });
    let act = json!({ "act": { "propose_upstream": { "group": league, "proposal": proposal } } });
    let route = format!("/api/v1{}", at(club, "prepare"));
    let (status, answer) = rower.api_post(&route, &act).await;
    assert!(status < 300, "{answer}");
    let edits_route = format!("/api/v1{}", at(league, "rules/proposal"));
    let handover = json!({ "edits": [{ "elect_in_room": true }, { "handover": true }] });
    let (status, answer) = rower.api_post(&edits_route, &handover).await;
    assert!(status < 300, "{answer}");

    let attachments = town.club.relay.site().unwrap().attachments();
    let link = town.links().status(&lake.link().partner().proxy).unwrap();
    let page = attachments.outgoing(&link, None).await.unwrap().unwrap();
    let json = serde_json::to_string(&page).unwrap();
    town.set_connected(false).await;
    lake.accept_json(&json.replace("reads_handover", "unknown_field"))
        .await;
    let (_, refusal) = rower.api_post(&edits_route, &handover).await;
    assert_eq!(refusal["type"], "/problems/rules-need-newer-partner");
    let (_, refusal) = rower.api_post(&route, &act).await;
    assert_eq!(refusal["type"], "/problems/rules-need-newer-partner");
}

async fn work_together(
    all: [&Venture; 3],
    league: &str,
    club: &str,
    (hikers, swimmers, rowers): Clubs<'_>,
) {
    let [lake, town, country] = all;
    let there = lake
        .submit(&mut rowers[0], league, "statement", &BARBECUE)
        .await;
    rowers[1]
        .open(&there)
        .await
        .send("post", &[("words", "Any tofu?")])
        .await;
    pass_a_second(&all).await;
    let league_here = league_of(&mut swimmers[1]).await;
    let here = at(&league_here, "proposals/1");
    let sue = swimmers[1].open(&here).await;
    sue.shows(200, "By the lake")
        .shows(200, "id=\"form-vote\"")
        .shows(200, "<strong>Roberta</strong>");
    sue.send("post", &[("words", "Plenty of it")]).await;
    pass_a_second(&all).await;
    rowers[1]
        .open(&there)
        .await
        .shows(200, "Plenty of it")
        .shows(200, "<strong>Sue</strong>");
    delete_own_comment(&mut rowers[1]).await;

    agree(lake, club, rowers).await;
    agree(town, &town.hikers, hikers).await;
    agree(country, &country.swimmers, swimmers).await;
    pass_a_second(&all).await;
    for (member, path) in [(&mut rowers[1], &there), (&mut swimmers[1], &here)] {
        member
            .open(path)
            .await
            .shows(200, "passed · done")
            .lacks(SENT);
        assert_eq!(
            member.html.matches("Counted ").count(),
            4,
            "{}",
            member.html
        );
    }
    for site in [town, country] {
        assert!(!site.club.stores("Any tofu?").await && !site.club.stores("Roberta").await);
    }

    // A proposal for the league passes through the venture, whose partners vote on making it.
    let regatta = [("title", "A regatta"), ("text", "In June")];
    let statement = at(&league_here, "propose/statement");
    country
        .act(&mut swimmers[0], &statement, "review", &regatta)
        .await;
    pass_a_second(&all).await;
    assert!(!lake.club.stores("In June").await);
    let own_vote = country.newest(&country.swimmers).await;
    swimmers[1]
        .open(&own_vote)
        .await
        .shows(200, "A regatta")
        .shows(200, "id=\"form-vote\"");
    agree(town, &town.hikers, hikers).await;
    agree(country, &country.swimmers, swimmers).await;
    pass_a_second(&all).await;
    rowers[1]
        .open(&at(league, "proposals/2"))
        .await
        .shows(200, "A regatta")
        .shows(200, "In June");
    assert_pages_work(&mut swimmers[1]).await;
}
