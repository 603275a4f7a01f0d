//! Partners in joint ventures share resources, on a site that wasn't configured for it.

use folkmoot_commons::Kind;
use folkmoot_hub::Hub;
use folkmoot_services::secret::random_token;
use harness::browser::form;
use harness::venture::books::{assert_balance, assert_plain, follow, pay};
use harness::venture::{Venture, at};

use super::{Browser, DAY, between};

const DOWNLOAD: &str = "/my-data?format=json";
pub(super) const PUT_TO_VOTE: &str = "Put the payment to a vote";

/// Sends a form of the shared resources, and returns the path of the record that it leads to.
pub(super) async fn record(
    member: &mut Browser,
    path: &str,
    form: &str,
    fields: &[(&str, &str)],
) -> String {
    let key = random_token();
    let fields = [&[("key", key.as_str())], fields].concat();
    member.open(path).await.send(form, &fields).await;
    assert_plain(member.shows(200, "Saved."));
    between(&member.path, "", "?").to_owned()
}

pub(super) async fn offer(steward: &mut Browser, name: &str) -> String {
    let fields = [
        ("name", name),
        ("access", "open"),
        ("rate", "12.50"),
        ("per", "hour"),
        ("late-hours", "24"),
        ("late-fee", "0"),
        ("opens", "09:00"),
        ("closes", "17:00"),
    ];
    record(steward, "/commons/offer", "resource_registered", &fields).await
}

/// Only the driver's download has the bookings, and the owner loses the name when the driver erases it.
async fn export_and_erase(swimmers: &mut [Browser; 3], owner: &mut Browser, booking: &str) {
    let [other, driver, _] = swimmers;
    other
        .open(DOWNLOAD)
        .await
        .shows(200, "Swimmers")
        .lacks("\"bookings\"");
    driver
        .open(DOWNLOAD)
        .await
        .shows(200, "\"bookings\"")
        .shows(200, "\"Van\"");
    let erase = form(driver.open("/my-data").await, "erase-data");
    driver.send(&erase, &[]).await.shows(200, "has been erased");
    owner
        .open(booking)
        .await
        .shows(200, "Swimmers")
        .lacks("Sue");
}

pub(super) fn hub_of(site: &Venture) -> Option<&Hub> {
    let commons = &site.club.relay.site().unwrap().on_demand;
    commons.get().map(AsRef::as_ref)
}

/// The relayer's clock is stopped, so the background jobs don't run by themselves.
pub(super) async fn conclude(site: &Venture) {
    site.wait(1).await;
    hub_of(site).unwrap().settle().await.unwrap();
}

pub(super) async fn adopt(site: &Venture, club: &str, members: &mut [Browser; 3]) {
    site.decide(club, members, "yes").await;
    assert_plain(&members[0]);
    conclude(site).await;
}

pub(super) async fn start_sharing(
    site: &Venture,
    venture: &str,
    club: &str,
    members: &mut [Browser; 3],
) {
    let before = site.view(club).await.proposals;
    let page = at(venture, "sharing");
    assert_plain(members[0].open(&page).await.shows(200, "without a vote"));
    site.act(
        &mut members[0],
        &page,
        "start-sharing",
        &[("mandate", "200")],
    )
    .await;
    adopt(site, club, members).await;
    assert_eq!(site.view(club).await.proposals, before + 1);
}

/// Books some hours, starting in an hour.
pub(super) async fn book(site: &Venture, van: &str, hours: i64, driver: &mut Browser) -> String {
    let start = hub_of(site).unwrap().now().unwrap() + chrono::TimeDelta::hours(1);
    let end = start + chrono::TimeDelta::hours(hours);
    let [begins, ends] = [start, end].map(|at| at.format("%FT%R").to_string());
    let period = [("begins", begins.as_str()), ("ends", ends.as_str())];
    record(driver, van, "booking_requested", &period).await
}

/// Like [`book`], and has both sides confirm the hand-over and the return.
pub(super) async fn borrow(
    site: &Venture,
    van: &str,
    hours: i64,
    driver: &mut Browser,
    owner: &mut Browser,
) -> String {
    let booking = book(site, van, hours, driver).await;
    owner.open(van).await.shows(200, "Sue").shows(200, &booking);
    for step in ["booking_handed_over", "booking_returned"] {
        record(driver, &booking, step, &[]).await;
        record(owner, &booking, step, &[]).await;
    }
    booking
}

#[tokio::test]
async fn partners_share_a_van_and_settle_it_in_their_books_even_after_leaving() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let about = at(&site.venture, "about");
    hikers[0]
        .open(&about)
        .await
        .shows(200, &at(&site.venture, "sharing"));
    hikers[0].open("/commons").await.shows(404, "");
    let database = site.club.config.commons_database().unwrap();
    assert!(!folkmoot_hub::is_used(&database).await.unwrap());

    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.hikers,
        &mut hikers,
    ))
    .await;
    follow(&mut swimmers[0], "Ask your group to share resources").await;
    assert_eq!(swimmers[0].path, at(&site.venture, "sharing"));
    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.swimmers,
        &mut swimmers,
    ))
    .await;
    swimmers[0].open("/").await.lacks("to share resources");

    let van = offer(&mut hikers[0], "Van").await;
    let booking = Box::pin(borrow(&site, &van, 2, &mut swimmers[1], &mut hikers[0])).await;
    hikers[1]
        .open(&booking)
        .await
        .shows(200, "Sue")
        .shows(200, "$25");
    swimmers[1].open("/").await.shows(200, PUT_TO_VOTE);
    site.act(&mut swimmers[1], &booking, "put-to-vote", &[])
        .await;
    adopt(&site, &site.swimmers, &mut swimmers).await;
    swimmers[1].open("/").await.lacks(PUT_TO_VOTE);
    hikers[0]
        .open(&booking)
        .await
        .shows(200, "being paid")
        .shows(200, "Payment approved")
        .lacks("No vote yet");
    swimmers[0]
        .open(&at(&site.swimmers, "books"))
        .await
        .shows(200, "Van, 1 January 2026");
    pay(&mut swimmers[0], "$25").await;
    site.receive(&mut hikers).await;
    hikers[0]
        .open(&booking)
        .await
        .shows(200, "settled")
        .lacks("being paid");
    swimmers[1]
        .open("/commons/costs")
        .await
        .shows(200, "id=\"paid\"")
        .shows(200, "Nothing is owed");
    assert_balance(&mut swimmers[0], &site.swimmers, "$775").await;
    assert_balance(&mut hikers[0], &site.hikers, "$625").await;

    let second = Box::pin(borrow(&site, &van, 1, &mut swimmers[1], &mut hikers[0])).await;
    Box::pin(borrow(&site, &van, 3, &mut swimmers[1], &mut hikers[0])).await;
    Box::pin(site.swimmers_leave(&mut swimmers)).await;
    swimmers[0].open(&van).await.shows(404, "");
    swimmers[0].open(&second).await.shows(200, "$12.50");
    let costs = swimmers[0]
        .open("/commons/costs")
        .await
        .shows(200, "Put 2 costs to one vote");
    let together = form(costs, "put-to-vote");
    site.act(&mut swimmers[0], "/commons/costs", &together, &[])
        .await;
    let proposal = site.newest(&site.swimmers).await;
    swimmers[2]
        .open(&proposal)
        .await
        .shows(200, "2 shared costs")
        .shows(200, "$37.50")
        .lacks("needed:");
    adopt(&site, &site.swimmers, &mut swimmers).await;
    hikers[0].open(&second).await.shows(200, "being paid");
    hikers[0].open("/commons/costs").await.lacks("id=\"owed\"");
    swimmers[0]
        .open(&at(&site.swimmers, "books"))
        .await
        .shows(200, "Pay $50 to");
    let disputes = hub_of(&site)
        .unwrap()
        .read(|state| state.of(Kind::Dispute).count());
    assert_eq!(disputes, 0);

    for page in [
        "",
        "/bookings",
        "/costs",
        "/network",
        "/investments",
        "/profile",
    ] {
        for member in [&mut hikers[0], &mut swimmers[0]] {
            assert_plain(member.open(&format!("/commons{page}")).await.shows(200, ""));
            member.lacks(".invalid");
        }
    }
    Box::pin(export_and_erase(&mut swimmers, &mut hikers[0], &booking)).await;
}

#[tokio::test]
async fn a_partners_other_partners_see_nothing_and_aid_is_paid_from_the_books() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    let (club, mut rowers) = Box::pin(site.add_club("Rowers", ["Ria", "Rob", "Roy"])).await;
    let terms = [("name", "Boat Shed"), ("partner-1", "Hikers")];
    let plan = site.plan(&mut rowers[0], &club, &terms).await;
    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.hikers,
        &mut hikers,
    ))
    .await;
    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.swimmers,
        &mut swimmers,
    ))
    .await;
    rowers[0]
        .open("/commons")
        .await
        .shows(403, "none of your groups");
    site.agree(&mut hikers[0], &plan.links[0]).await;
    site.agree(&mut rowers[0], &plan.page).await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    site.decide(&club, &mut rowers, "yes").await;
    let shed = Venture::started(&mut rowers[0], &plan).await;
    Box::pin(start_sharing(&site, &shed, &club, &mut rowers)).await;

    let boat = offer(&mut rowers[0], "Dinghy").await;
    hikers[1].open("/commons").await.shows(200, "Dinghy");
    let oars = record(
        &mut rowers[0],
        "/commons/aid",
        "mutual_aid_requested",
        &[("need", "Oars")],
    )
    .await;
    let roof = record(
        &mut hikers[0],
        "/commons/aid",
        "mutual_aid_requested",
        &[("need", "A roof")],
    )
    .await;
    record(
        &mut rowers[0],
        &roof,
        "mutual_aid_offered",
        &[("help", "Tarpaulin")],
    )
    .await;
    let gift = [("help", "Tiles"), ("money", "40")];
    record(&mut swimmers[0], &roof, "mutual_aid_offered", &gift).await;

    let sam = &mut swimmers[0];
    for path in [
        &boat,
        &oars,
        &format!("{boat}/trail.json"),
        &format!("{boat}/exchange"),
    ] {
        sam.open(path).await.shows(404, "");
    }
    let trail = format!("{roof}/trail.json");
    let lists = [
        "/commons",
        "/commons/aid",
        "/commons/network",
        "/commons/labour",
        "/commons/investments",
    ];
    for path in lists
        .into_iter()
        .chain(["/", &roof, &trail, "/commons?table=awaited&format=csv"])
    {
        sam.open(path).await.shows(200, "");
        for secret in ["Dinghy", "Oars", "Tarpaulin", "Rowers"] {
            sam.lacks(secret);
        }
    }
    let hub = hub_of(&site).unwrap();
    let caller = hub.caller(&super::key_of("Sam"), None).unwrap();
    let resource = boat.rsplit('/').next().unwrap().parse().unwrap();
    let start = hub.now().unwrap();
    let end = start + chrono::TimeDelta::hours(1);
    let wanted = folkmoot_commons::wire::Reservation::of(folkmoot_commons::Period { start, end });
    let refused = hub
        .reserve(&caller, "key", resource, &wanted)
        .await
        .unwrap_err();
    assert_eq!(refused.rule, folkmoot_commons::Rule::Unknown);

    let helper = hub.cooperative_of(&site.swimmers).unwrap().to_string();
    record(
        &mut hikers[0],
        &roof,
        "mutual_aid_accepted",
        &[("helper", &helper)],
    )
    .await;
    rowers[0].open(&roof).await.shows(404, "");
    site.act(&mut hikers[0], &roof, "put-to-vote", &[]).await;
    adopt(&site, &site.hikers, &mut hikers).await;
    swimmers[0].open(&roof).await.lacks("private:");
    for _ in ["the offer", "the payment"] {
        site.act(&mut swimmers[0], &roof, "put-to-vote", &[]).await;
        adopt(&site, &site.swimmers, &mut swimmers).await;
        assert_plain(hikers[0].open(&roof).await.lacks("No vote yet"));
    }
    pay(&mut swimmers[0], "$40").await;
    site.receive(&mut hikers).await;
    record(&mut hikers[0], &roof, "mutual_aid_fulfilled", &[]).await;
    assert_balance(&mut swimmers[0], &site.swimmers, "$760").await;
    assert_balance(&mut hikers[0], &site.hikers, "$640").await;
}

#[tokio::test]
async fn an_exchange_and_an_investment_are_paid_from_the_books() {
    let (site, mut hikers, mut swimmers) = Box::pin(Venture::running()).await;
    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.hikers,
        &mut hikers,
    ))
    .await;
    Box::pin(start_sharing(
        &site,
        &site.venture,
        &site.swimmers,
        &mut swimmers,
    ))
    .await;
    let van = offer(&mut hikers[0], "Van").await;
    let day = hub_of(&site).unwrap().now().unwrap() + chrono::TimeDelta::days(2);
    let day = day.format("%F").to_string();
    let terms = [
        ("first-day", day.as_str()),
        ("last-day", day.as_str()),
        ("money", "30"),
        ("insured", "yes"),
    ];
    let page = format!("{van}/exchange");
    let exchange = record(
        &mut swimmers[0],
        &page,
        "resource_exchange_proposed",
        &terms,
    )
    .await;
    let terms = [
        ("name", "Trailer"),
        ("shares", "Hikers 1\nSwimmers 1"),
        ("tranches", "100"),
    ];
    let (page, form) = ("/commons/investments", "infrastructure_investment_proposed");
    let investment = record(&mut hikers[0], page, form, &terms).await;

    for agreement in [&exchange, &investment] {
        for (club, members) in [(&site.hikers, &mut hikers), (&site.swimmers, &mut swimmers)] {
            site.act(&mut members[0], agreement, "put-to-vote", &[])
                .await;
            adopt(&site, club, members).await;
        }
    }
    for steward in [&mut hikers[0], &mut swimmers[0]] {
        let form = "resource_exchange_step_confirmed";
        record(steward, &exchange, form, &[("step", "1")]).await;
    }
    conclude(&site).await;
    record(
        &mut hikers[0],
        &investment,
        "infrastructure_tranche_called",
        &[],
    )
    .await;

    // The costs arise in January, and are paid in February.
    site.wait(32 * DAY).await;
    for (agreement, amount) in [(&exchange, "$30"), (&investment, "$50")] {
        site.act(&mut swimmers[0], agreement, "put-to-vote", &[])
            .await;
        adopt(&site, &site.swimmers, &mut swimmers).await;
        pay(&mut swimmers[0], amount).await;
        site.receive(&mut hikers).await;
        assert_plain(
            hikers[0]
                .open(agreement)
                .await
                .shows(200, "settled")
                .lacks("being paid"),
        );
    }
    assert_balance(&mut swimmers[0], &site.swimmers, "$720").await;
    assert_balance(&mut hikers[0], &site.hikers, "$680").await;
    let to_january = at(&site.swimmers, "report?year=2025&first-month=2");
    let report = swimmers[1].open(&to_january).await;
    let owed = between(&report.html, "Shared costs to approve", "</li>");
    assert!(owed.contains("$80"), "{owed}");
}
