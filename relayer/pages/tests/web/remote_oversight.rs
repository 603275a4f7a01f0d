//! The Swimmers oversee the Hikers from another site.

use harness::browser::form;
use harness::setup::Setup;
use harness::venture::at;
use harness::venture::books::PAY;

use super::paired::Members;
use super::remote_steps::{assert_pages_work, save_page};
use super::two_sites::TwoSites;
use super::{DAY, between};

const WAITING: &str = "Waiting for Swimmers";
const END_LINK: &str = "Propose ending the partnership";

async fn overseen() -> (TwoSites, Members) {
    static SETUP: Setup = Setup::new();
    let build = async || {
        let (sites, mut members) = TwoSites::with_clubs().await;
        let town = &sites.town;
        let terms = [("side", "team"), ("other", "Swimmers")];
        let plan = town
            .plan_oversight(&mut members.0[0], &town.hikers, &terms)
            .await;
        let copy = sites.answer(&mut members.1[0], &plan).await;
        let (team, overseers) = &mut members;
        let country = &sites.country;
        Box::pin(sites.put_to_vote(country, &mut overseers[0], &copy)).await;
        country.decide(&country.swimmers, overseers, "yes").await;
        Box::pin(sites.put_to_vote(town, &mut team[0], &plan)).await;
        Box::pin(sites.decide_on_rules(town, &town.hikers, team)).await;
        team[0]
            .open(&plan.page)
            .await
            .shows(200, "Reviews have started");
        (sites, members)
    };
    SETUP.copy(build).await
}

#[tokio::test]
async fn a_decision_waits_through_a_failed_veto_and_an_outage_until_the_overseers_answer() {
    let (sites, (mut team, mut overseers)) = Box::pin(overseen()).await;
    let TwoSites { town, country } = &sites;
    town.submit(
        &mut team[0],
        &town.hikers,
        "statement",
        &[("title", "Our rota")],
    )
    .await;
    let tub = town
        .pay_supplier(&town.hikers, &mut team, "A hot tub", "800")
        .await;
    sites.wait(1).await;
    team[1].open(&tub).await.shows(200, WAITING).lacks("9999");
    save_page(team[1].shows(200, "stopped it. On "), "held");
    let reviews = at(&country.swimmers, "house");
    overseers[1]
        .open(&reviews)
        .await
        .shows(200, "A hot tub")
        .shows(200, "Pay $800 to “Timber Yard”");
    assert!(!country.club.stores("Our rota").await);

    let proxy = country.link().own().proxy.clone();
    let number = town.view(&town.hikers).await.proposals;
    let notice = format!("{proxy}-{number}");
    let copy = at(&proxy, &format!("proposals/{number}"));
    overseers[1]
        .open(&copy)
        .await
        .send("post", &[("words", "How does it help?")])
        .await;
    let concern = [
        ("notice", notice.as_str()),
        ("concern", "It is no garden tool"),
    ];
    let raise = at(&country.swimmers, "do/concern");
    country
        .act(&mut overseers[2], &raise, "review", &concern)
        .await;
    sites.wait(1).await;
    let hugo = team[1].open(&tub).await;
    hugo.shows(200, "How does it help?")
        .shows(200, "<strong>Sue</strong>");
    hugo.shows(200, "It is no garden tool")
        .shows(200, "A member of Swimmers")
        .lacks("Sol");
    assert_pages_work(&mut team[1]).await;
    assert_pages_work(&mut overseers[1]).await;

    let veto = [
        ("title", "No tub"),
        ("notice", &notice),
        ("ground", "misaligned_with_purpose"),
    ];
    country
        .submit(&mut overseers[0], &country.swimmers, "veto", &veto)
        .await;
    country
        .decide(&country.swimmers, &mut overseers, "no")
        .await;
    sites.wait(1).await;
    team[1].open(&tub).await.shows(200, WAITING);
    country.set_connected(false).await;
    country
        .submit(&mut overseers[1], &country.swimmers, "veto", &veto)
        .await;
    country
        .decide(&country.swimmers, &mut overseers, "yes")
        .await;
    sites.wait(60 * DAY).await;
    team[1].open(&tub).await.shows(200, WAITING);
    country.set_connected(true).await;
    sites.wait(1).await;
    team[1].open(&tub).await.shows(200, "vetoed");
    team[0].open("/").await.lacks(PAY);

    let erase = form(overseers[2].open("/my-data").await, "erase-data");
    overseers[2]
        .send(&erase, &[])
        .await
        .shows(200, "has been erased");
    sites.settles().await;
    assert!(!town.club.stores("no garden tool").await);

    town.pay_supplier(&town.hikers, &mut team, "Raised beds", "90")
        .await;
    sites.wait(14 * DAY).await;
    sites.wait(1).await;
    team[0].open("/").await.shows(200, PAY);
    let sue = &mut overseers[1];
    sue.open(&at(&proxy, "treasury")).await;
    save_page(sue, "team-money");
    sue.shows(200, "balance\">$910<")
        .shows(200, "+$1,000")
        .shows(200, "−$90");
    sue.shows(200, "Raised beds").lacks("Timber Yard");
    assert!(!town.shared_json().await.contains("Opening balance"));
    sue.open(&format!("/groups/{proxy}"))
        .await
        .lacks("waiting for transfer");
}

#[tokio::test]
async fn a_team_and_its_overseers_share_only_their_joint_meetings_and_the_files_of_reviews() {
    let (sites, (mut team, mut overseers)) = Box::pin(overseen()).await;
    let TwoSites { town, country } = &sites;
    let proxy = country.link().own().proxy.clone();
    let tub = town
        .pay_supplier(&town.hikers, &mut team, "A hot tub", "800")
        .await;
    let number = town.view(&town.hikers).await.proposals;
    let [hana, hugo, _] = &mut team;
    let sue = &mut overseers[1];
    hugo.open(&format!("{tub}/talk"))
        .await
        .attach("quote.txt", "The yard's quote")
        .await;
    hugo.open(&at(&town.hikers, "documents"))
        .await
        .attach("rota.txt", "The private rota")
        .await;
    let meeting = |title| [("title", title), ("when", "2026-06-09T19:00")];
    hana.open(&at(&town.hikers, "talk"))
        .await
        .send_at("meetings", "meeting", &meeting("Team only"))
        .await
        .shows(200, "Team only");
    for (member, group, title) in [
        (&mut *hana, &town.hikers, "Spring report"),
        (&mut *sue, &country.swimmers, "Our questions"),
    ] {
        let id = form(member.open(&at(group, "house")).await, "meeting");
        member.send(&id, &meeting(title)).await.shows(200, title);
    }
    sites.wait(1).await;
    for (member, group) in [(&mut *hana, &town.hikers), (&mut *sue, &country.swimmers)] {
        member
            .open(&at(group, "house"))
            .await
            .shows(200, "Spring report")
            .shows(200, "Our questions");
    }
    sue.open(&at(&proxy, &format!("proposals/{number}"))).await;
    let file = format!("/files/{}", between(&sue.html, "/files/", "\""));
    assert_eq!(sue.open(&file).await.html, "The yard's quote");
    for text in ["Team only", "The private rota", "rota.txt"] {
        assert!(!country.club.stores(text).await, "{text}");
    }
    assert_pages_work(sue).await;
}

#[tokio::test]
async fn members_end_a_link_after_ninety_silent_days_and_held_decisions_lapse() {
    let (sites, (mut team, _)) = Box::pin(overseen()).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    let tub = town
        .pay_supplier(&town.hikers, &mut team, "A hot tub", "800")
        .await;
    let overview = format!("/groups/{}", town.hikers);
    town.wait(89 * DAY).await;
    let hana = &mut team[0];
    hana.open(&overview).await.shows(200, "").lacks(END_LINK);
    let proxy = town.link().own().proxy.clone();
    let early = [("title", "Enough"), ("group", proxy.as_str())];
    hana.open(&at(&town.hikers, "propose/dismiss-house")).await;
    town.club.while_polling(hana.send("review", &early)).await;
    hana.shows(200, "nly the oversight group can end its reviews");

    town.wait(DAY).await;
    hana.open(&overview)
        .await
        .shows(200, "waiting for that group then lapse");
    save_page(hana, "silent");
    let (before, _) = hana.html.split_once(END_LINK).unwrap();
    let link = between(before.rsplit_once("<a ").unwrap().1, "href=\"", "\"").replace("&#38;", "&");
    hana.open(&link)
        .await
        .shows(200, "End the partnership with");
    let ending = town
        .submit(hana, &town.hikers, "dismiss-house", &early)
        .await;
    team[1]
        .open(&ending)
        .await
        .shows(200, "waiting for its review lapse")
        .shows(200, "A hot tub");
    town.decide(&town.hikers, &mut team, "yes").await;
    for _ in 0..4 {
        town.wait(15 * DAY).await;
    }
    team[1].open(&overview).await.lacks(END_LINK);
    let hugo = team[1].open(&tub).await;
    save_page(hugo, "lapsed");
    hugo.shows(200, "Nothing is paid")
        .lacks("Passed")
        .lacks(WAITING);
    hugo.shows(200, "ended before that group had answered")
        .shows(200, "Lapsed without a review");
    hugo.lacks("not ratified").lacks("skipped");
    team[0].open("/").await.lacks(PAY);
}
