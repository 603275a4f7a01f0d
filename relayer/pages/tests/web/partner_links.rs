//! The links that invite a group to a joint venture, and the checks on its terms.

use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Planned, TERMS, Venture};
use serde_json::json;

use super::{DAY, key_of};

const HIKERS: [&str; 3] = ["Hana", "Hugo", "Hedy"];
const SWIMMERS: [&str; 3] = ["Sam", "Sue", "Sol"];

fn secret(link: &str) -> &str {
    link.trim_start_matches("/partner/")
}

#[tokio::test]
async fn a_link_expires_can_be_revoked_and_works_once() {
    let (site, [mut hana, ..], [mut sam, ..]) = Venture::clubs().await;
    let plan = site.plan(&mut hana, &site.hikers, &TERMS).await;
    assert!(!site.club.stores(secret(&plan.links[0])).await);
    site.wait(14 * DAY).await;
    sam.open(&plan.links[0]).await.shows(410, "has expired");
    hana.open("/").await.shows(200, "Send a partner a new link");

    hana.open(&plan.page)
        .await
        .send("new-partner-link1", &[("issued", "1")])
        .await;
    let second = Planned::shown_to(&mut hana).links.remove(0);
    hana.send("new-partner-link1", &[("issued", "1")])
        .await
        .lacks("/partner/");
    sam.open(&plan.links[0])
        .await
        .shows(404, "revoked or replaced");
    sam.open(&second).await.shows(200, "Ask Swimmers to vote");
    hana.send(
        "new-partner-link1",
        &[("issued", "2"), ("button", "revoke-partner-link")],
    )
    .await
    .shows(200, "No working link");
    sam.send("agree", &[("our-representative", "1")])
        .await
        .shows(404, "revoked or replaced");

    let third = Planned::shown_to(hana.send("new-partner-link1", &[("issued", "2")]).await)
        .links
        .remove(0);
    hana.open(&third).await.shows(200, "already takes part");
    let (rowers, [ria, ..]) = site.add_club("Rowers", ["Ria", "Rob", "Roy"]).await;
    let body = json!({ "secret": secret(&third) });
    let paths =
        [&site.swimmers, &rowers].map(|group| format!("/api/v1/groups/{group}/partner-links"));
    assert_eq!(ria.api_post(&paths[0], &body).await.0, 403);
    let both = async {
        tokio::join!(
            sam.api_post(&paths[0], &body),
            ria.api_post(&paths[1], &body)
        )
    };
    let (first, other) = site.club.while_polling(both).await;
    assert!(
        matches!([first.0, other.0], [200, 409 | 410] | [409 | 410, 200]),
        "{first:?} {other:?}"
    );
    hana.open(&third).await.shows(410, "has been used");
}

#[tokio::test]
async fn the_inviter_sees_which_namesake_answered_and_can_call_it_off() {
    let (site, [mut hana, ..], [mut sam, ..]) = Venture::clubs().await;
    let (namesake, [mut ned, ..]) = site.add_club("Swimmers", ["Ned", "Nia", "Noa"]).await;
    let plan = site.plan(&mut hana, &site.hikers, &TERMS).await;
    site.agree(&mut ned, &plan.links[0]).await;
    sam.open(&plan.links[0]).await.shows(410, "has been used");
    let code = |address: &str| address[address.len() - 6..].to_owned();
    hana.open(&plan.page)
        .await
        .shows(200, &code(&namesake))
        .lacks(&code(&site.swimmers));
    hana.send("agree0", &[("our-representative", "2")])
        .await
        .shows(200, &code(&namesake))
        .shows(200, "Hugo");

    hana.open(&plan.page)
        .await
        .send("new-partner-link1", &[("issued", "1")])
        .await
        .shows(409, "can no longer change");
    ned.open(&plan.page)
        .await
        .send("cancel-plan", &[])
        .await
        .shows(403, "the inviting group");
    hana.send("cancel-plan", &[])
        .await
        .shows(200, "Called off")
        .lacks("form-agree");
    hana.open("/").await.lacks("Invitation to join");
}

#[tokio::test]
async fn a_link_founds_a_club_only_where_the_host_allows_it() {
    for is_allowed in [false, true] {
        let mut founders = vec![key_of("Hana")];
        founders.extend(is_allowed.then(|| "partners".to_owned()));
        let site = Venture::empty(founders).await;
        let (hikers, [_, mut hugo, _]) = site
            .found("/found/group", &[("name", "Hikers")], HIKERS)
            .await;
        let plan = site.plan(&mut hugo, &hikers, &TERMS).await;
        let wizard = format!("/start/{}", secret(&plan.links[0]));
        let mut sam = site.signed_in("Sam").await;
        sam.open(&plan.links[0])
            .await
            .shows(200, "Swimmers puts in $200");
        if !is_allowed {
            sam.lacks(&wizard).shows(200, "host for a founder");
            assert_ne!(sam.open(&wizard).await.status, 200);
            continue;
        }
        sam.shows(200, &wizard);
        let (swimmers, _) = site
            .found(&wizard, &[("name", "Swim Club")], SWIMMERS)
            .await;
        site.agree(&mut sam, &plan.links[0]).await;
        assert_eq!(site.view(&swimmers).await.proposals, 1);
        hugo.open(&plan.page)
            .await
            .shows(200, "This link was meant for “Swimmers”");
    }
}

#[tokio::test]
async fn bad_terms_are_explained_and_nothing_typed_is_lost() {
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let (hikers, [mut hana, ..]) = site
        .found("/found/group", &[("name", "Hikers")], HIKERS)
        .await;
    let usual = [
        ("name", "<b>Picnic"),
        ("partner-1", "Swimmers"),
        ("key", "once"),
    ];
    hana.open("/ventures/new").await;
    for (field, status, text) in [
        (("share", "4.001"), 422, "input-share-fault"),
        (("share-1", "-5"), 422, "input-share-1-fault"),
        (("email-1", "sam"), 422, "Enter an email address"),
        (("days", "91"), 422, "input-days-fault"),
        (("holder", "2"), 400, "from 0 to 1, but is 2"),
        (("votes", "money"), 400, "every group must put some in"),
        (("button", "add"), 200, "Name of partner 2"),
    ] {
        hana.send("terms", &[&usual[..], &[field]].concat())
            .await
            .shows(status, text)
            .shows(status, "value=\"&#60;b&#62;Picnic\"");
    }
    let plan = site.plan(&mut hana, &hikers, &usual).await;
    assert_eq!(
        hana.lacks("<b>").send("terms", &usual).await.path,
        plan.page
    );

    let start = format!("/api/v1/groups/{hikers}/ventures");
    let (status, problem) = hana
        .api_post(&start, &json!({ "name": "Picnic", "partners": [] }))
        .await;
    assert_eq!(status, 400);
    assert_eq!(
        problem["detail"],
        "the number of invited partners must be from 1 to 19, but is 0"
    );
    let (_, [mut sam, ..]) = site
        .found(
            "/found/group",
            &[("name", "Swimmers"), ("currency", "EUR")],
            SWIMMERS,
        )
        .await;
    sam.open(&plan.links[0])
        .await
        .shows(200, "keep books in the venture")
        .lacks("form-agree");
    let terms = json!({ "name": "Picnic", "partners": [{ "name": "Swimmers" }] });
    assert_eq!(sam.api_post(&start, &terms).await.0, 403);
    for path in ["/ventures/new", &plan.links[0], &plan.page] {
        assert_eq!(hana.crawl(path).await, 1);
    }
}
