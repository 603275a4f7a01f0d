//! Forming a joint venture: the terms, and each group's one decision.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Planned, TERMS, Venture, at};

use super::{Browser, DAY};

const TO_PROPOSE: &str = "Ask your group to vote on working together";

async fn has_balance(member: &mut Browser, group: &str, balance: &str) {
    member
        .open(&format!("/groups/{group}"))
        .await
        .shows(200, &format!(">{balance}<"));
}

async fn mail(site: &Venture) -> String {
    site.club.mail().await.concat()
}

#[tokio::test]
async fn each_club_votes_once_and_hears_of_every_step() {
    let (site, mut hikers, mut swimmers) = Venture::clubs().await;
    site.wait(60).await;

    let terms = [&TERMS[..], &[("email-1", "sam@example.org")]].concat();
    let plan = site.plan(&mut hikers[0], &site.hikers, &terms).await;
    let invitation = mail(&site).await;
    assert!(
        invitation.contains("To: sam@") && invitation.contains(&plan.links[0]),
        "{invitation}"
    );
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    let news = site.club.news_for("Hugo").await;
    assert!(
        news.contains(TO_PROPOSE) && news.contains("A partner has put it to a vote"),
        "{news}"
    );
    hikers[2]
        .open("/")
        .await
        .shows(200, TO_PROPOSE)
        .lacks("Invitation to join");

    let proposal = site.decide(&site.swimmers, &mut swimmers, "yes").await;
    swimmers[1]
        .open(&proposal)
        .await
        .shows(200, "Hikers puts in $400 and Swimmers puts in $200")
        .shows(200, "The bank account of Hikers holds the money")
        .shows(200, "both must agree")
        .lacks("waiting for transfer");
    swimmers[0]
        .open("/")
        .await
        .lacks("Pay in your")
        .lacks("Make an approved payment");

    site.agree(&mut hikers[0], &plan.page).await;
    hikers[1]
        .open(&plan.page)
        .await
        .lacks("form-agree")
        .send("cancel-plan", &[])
        .await
        .shows(409, "already voting");
    site.decide(&site.hikers, &mut hikers, "yes").await;
    let venture = Venture::started(&mut swimmers[2], &plan).await;
    let news = site.club.news_for("Hugo").await;
    assert!(news.contains("Your joint venture has started"));
    assert_eq!(mail(&site).await, "");
    for club in [&site.hikers, &site.swimmers] {
        assert_eq!(site.view(club).await.proposals, 1);
    }
    swimmers[0].open("/").await.shows(200, "Pay in your");
    swimmers[0]
        .open(&at(&venture, "propose/statement"))
        .await
        .shows(200, "as a representative");
    let mut stranger = site.signed_in("Mallory").await;
    for private in [&plan.page, &at(&venture, "treasury")] {
        stranger.open(private).await.shows(403, "For members only");
    }
}

#[tokio::test]
async fn a_refusal_or_an_expiry_gives_the_share_back() {
    let (site, mut hikers, mut swimmers) = Venture::clubs().await;
    for is_refused in [false, true] {
        let plan = site.plan(&mut hikers[0], &site.hikers, &TERMS).await;
        site.agree(&mut swimmers[0], &plan.links[0]).await;
        site.decide(&site.swimmers, &mut swimmers, "yes").await;
        has_balance(&mut swimmers[1], &site.swimmers, "$800").await;
        if is_refused {
            site.agree(&mut hikers[0], &plan.page).await;
            site.decide(&site.hikers, &mut hikers, "no").await;
        } else {
            let (_, list) = hikers[0].api_get("/api/v1/ventures").await;
            let created = site
                .view(list["plans"][0]["venture"].as_str().unwrap())
                .await;
            site.wait(list["plans"][0]["deadline"].as_u64().unwrap() - created.founded_at.unwrap())
                .await;
        }
        site.wait(60).await;
        has_balance(&mut swimmers[1], &site.swimmers, "$1,000").await;
        swimmers[1].open(&plan.page).await.shows(200, "Called off");
        hikers[1]
            .open("/")
            .await
            .shows(200, "was called off")
            .shows(200, &plan.page)
            .lacks(TO_PROPOSE);
    }
}

#[tokio::test]
async fn three_partners_vote_by_money_and_a_housing_cooperative_keeps_its_strictest_rule() {
    let (site, mut hikers, mut swimmers) = Venture::clubs().await;
    let kind = [("name", "Elm House"), ("preset", "housing-cooperative")];
    let (house, mut tenants) = site
        .found("/found/group", &kind, ["Tia", "Tom", "Ty"])
        .await;
    site.fund(&house, &mut tenants).await;
    let third = [
        ("rows", "3"),
        ("partner-3", "Elm House"),
        ("share-3", "50"),
        ("holder", "3"),
        ("votes", "money"),
    ];
    let plan = site
        .plan(&mut hikers[0], &site.hikers, &[&TERMS[..], &third].concat())
        .await;
    hikers[0]
        .shows(200, "400 for Hikers, 200 for Swimmers and 50 for Elm House")
        .shows(200, "account of Elm House");

    site.agree(&mut swimmers[0], &plan.links[0]).await;
    swimmers[0]
        .shows(200, "Waiting for answers")
        .lacks("form-agree");
    swimmers[0]
        .open(&plan.links[1])
        .await
        .shows(200, "already takes part");
    hikers[0]
        .open("/")
        .await
        .shows(200, "A partner has answered")
        .lacks(TO_PROPOSE);
    site.agree(&mut tenants[0], &plan.links[1]).await;
    for (club, members) in [(&site.hikers, &mut hikers), (&site.swimmers, &mut swimmers)] {
        site.agree(&mut members[0], &plan.page).await;
        site.decide(club, members, "yes").await;
    }
    // Two of three would be enough for the payment, but joining takes three quarters.
    site.decide(&house, &mut tenants[..2], "yes").await;
    hikers[0]
        .open(&plan.page)
        .await
        .shows(200, "The groups are deciding");
    site.decide(&house, &mut tenants[2..], "yes").await;
    let venture = Venture::started(&mut tenants[1], &plan).await;
    assert_eq!(site.view(&house).await.proposals, 1);
    assert_eq!(
        site.view(&venture).await.electorate.weight.to_string(),
        "650"
    );
}

#[tokio::test]
async fn a_venture_forms_a_federation() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (club, mut rowers) = site.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
    let terms = [
        ("name", "Lake League"),
        ("partner-1", "Summer Committee"),
        ("votes", "members"),
    ];
    let plan = site.plan(&mut rowers[0], &club, &terms).await;
    // Hugo is no representative, so the Hikers first vote on making the proposal.
    site.agree(&mut hikers[1], &plan.links[0]).await;
    swimmers[0].open("/").await.lacks(TO_PROPOSE);
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.decide(&site.swimmers, &mut swimmers, "yes").await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&club, &mut rowers, "yes").await;
    let league = Venture::started(&mut swimmers[2], &plan).await;
    swimmers[2]
        .open(&at(&league, "seats"))
        .await
        .shows(200, "Summer Committee")
        .shows(200, "Rowers");
    rowers[0]
        .open(&at(&site.venture, "treasury"))
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn a_venture_admits_a_partner_with_a_share() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let kind = [("name", "Circle"), ("preset", "consensus-community")];
    let (circle, mut members) = site
        .found("/found/group", &kind, ["Cal", "Cam", "Cy"])
        .await;
    site.fund(&circle, &mut members).await;
    hikers[0]
        .open(&format!("/ventures/invite?group={}", site.venture))
        .await;
    let plan = Planned::shown_to(
        hikers[0]
            .send("terms", &[("partner-1", "Circle"), ("share-1", "100")])
            .await,
    );
    members[0]
        .open(&plan.links[0])
        .await
        .shows(200, "Partners so far: Hikers and Swimmers");
    site.agree(&mut members[0], &plan.links[0]).await;
    members[0].lacks("form-agree");

    site.agree(&mut swimmers[0], &plan.page).await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.decide(&site.swimmers, &mut swimmers, "yes").await;
    members[1]
        .open("/")
        .await
        .shows(200, TO_PROPOSE)
        .lacks("Invitation to join");
    site.agree(&mut members[0], &plan.page).await;
    site.decide(&circle, &mut members, "yes").await;
    site.wait(21 * DAY).await;
    assert_eq!(Venture::started(&mut members[2], &plan).await, site.venture);
    has_balance(&mut members[2], &circle, "$900").await;
}

#[tokio::test]
async fn an_existing_federation_allows_longer_votes_to_admit_a_venture() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let (boats, mut rowers) = site
        .found("/found/group", &[("name", "Rowers")], ["Ria", "Rob", "Roy"])
        .await;
    let (rods, mut anglers) = site
        .found("/found/group", &[("name", "Anglers")], ["Al", "Amy", "Ava"])
        .await;
    let plan = site
        .plan(
            &mut rowers[0],
            &boats,
            &[("name", "Lake League"), ("partner-1", "Anglers")],
        )
        .await;
    site.agree(&mut anglers[0], &plan.links[0]).await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&boats, &mut rowers, "yes").await;
    site.decide(&rods, &mut anglers, "yes").await;
    let league = Venture::started(&mut rowers[0], &plan).await;

    rowers[0]
        .open(&format!("/ventures/invite?group={league}"))
        .await;
    let plan = Planned::shown_to(
        rowers[0]
            .send("terms", &[("partner-1", "Summer Committee")])
            .await,
    );
    site.agree(&mut hikers[0], &plan.links[0]).await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&boats, &mut rowers, "yes").await;
    site.decide(&rods, &mut anglers, "yes").await;
    assert_eq!(site.view(&league).await.charter_version, 2);
    site.agree(&mut hikers[0], &plan.page).await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.decide(&site.swimmers, &mut swimmers, "yes").await;
    assert_eq!(Venture::started(&mut swimmers[1], &plan).await, league);
}

#[tokio::test]
async fn private_groups_without_books_form_a_public_venture() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (mill, mut millers) = site
        .found(
            "/found/group",
            &[("name", "Mill"), ("currency", "")],
            ["Mia", "Max", "Mo"],
        )
        .await;
    let (farm, mut farmers) = site
        .found(
            "/found/group",
            &[("name", "Farm"), ("currency", "")],
            ["Fay", "Fin", "Flo"],
        )
        .await;
    millers[0]
        .open("/found/joint")
        .await
        .shows(200, "Name of the venture")
        .lacks("put in");
    let plan = site
        .plan(
            &mut millers[0],
            &mill,
            &[("name", "Bread"), ("partner-1", "Farm"), ("public", "on")],
        )
        .await;
    site.agree(&mut farmers[0], &plan.links[0]).await;
    site.agree(&mut millers[0], &plan.page).await;
    site.decide(&mill, &mut millers, "yes").await;
    site.decide(&farm, &mut farmers, "yes").await;
    let venture = Venture::started(&mut millers[0], &plan).await;
    site.signed_in("Mallory")
        .await
        .open(&at(&venture, "seats"))
        .await
        .shows(200, "Farm");
}

#[tokio::test]
async fn a_club_without_money_is_told_to_record_it_and_needs_no_second_vote() {
    let mut site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (address, mut hikers) = site.add_club("Hikers", ["Hana", "Hugo", "Hedy"]).await;
    site.hikers = address;
    let name = [("name", "Swimmers")];
    let (address, mut swimmers) = site
        .found("/found/group", &name, ["Sam", "Sue", "Sol"])
        .await;
    site.swimmers = address;
    let plan = site.plan(&mut hikers[0], &site.hikers, &TERMS).await;
    site.agree(&mut swimmers[0], &plan.links[0]).await;
    site.agree(&mut hikers[0], &plan.page).await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    let decision = site.decide(&site.swimmers, &mut swimmers, "yes").await;

    let sue = &mut swimmers[1];
    sue.open("/")
        .await
        .shows(200, "Find out why your group")
        .lacks(TO_PROPOSE);
    sue.open(&plan.page)
        .await
        .shows(200, "has already voted for this")
        .shows(200, "<summary>Hold another vote instead")
        .shows(200, &decision);
    sue.open(&decision)
        .await
        .shows(200, "Record the opening balance");

    site.fund(&site.swimmers, &mut swimmers).await;
    site.wait(60).await;
    Venture::started(&mut hikers[0], &plan).await;
    swimmers[1].open("/").await.lacks("Find out why your group");
}
