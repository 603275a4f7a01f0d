//! Members of a joint venture that is hosted on another site read, discuss, propose and vote at home.

use harness::browser::form;
use harness::venture::{BARBECUE, Backup, at};
use serde_json::{Value, json};

use super::host::{become_host, manage};
use super::remote_steps::{NO_CONTENT, SENT, assert_pages_work, delete_own_comment, save_page};
use super::two_sites::TwoSites;
use super::{Browser, DAY, between, ethereum};

#[tokio::test]
async fn a_member_proposes_and_votes_at_home_and_sees_sent_until_the_vote_is_counted() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    let overview = format!("/groups/{}", country.venture);
    let [there, here] = sites.paths_of(1);

    country.set_connected(false).await;
    let statement = at(&country.venture, "propose/statement");
    country
        .act(&mut swimmers[0], &statement, "review", &BARBECUE)
        .await;
    swimmers[1]
        .open(&overview)
        .await
        .shows(200, "Its site hasn&#39;t confirmed this yet")
        .shows(200, "A barbecue");
    country.set_connected(true).await;
    sites.wait(1).await;
    hikers[1]
        .open(&there)
        .await
        .shows(200, "By the lake")
        .shows(200, "Proposed by Swimmers");
    swimmers[1]
        .open(&overview)
        .await
        .lacks("confirmed this yet")
        .lacks("out of date");
    swimmers[2].open("/").await.shows(200, "A barbecue");
    let mail = country.club.mail_for("Sol").await;
    assert!(mail.contains("A barbecue"), "{mail}");

    town.decide(&town.hikers, &mut hikers, "yes").await;
    sites.settles().await;
    let sue = swimmers[1].open(&here).await;
    sue.shows(200, "By the lake").shows(200, "id=\"form-vote\"");
    sue.shows(200, "last heard from")
        .shows(200, "vote: yes")
        .lacks("Hana");

    country.set_connected(false).await;
    let own_vote = country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    swimmers[1].open(&own_vote).await.shows(200, SENT);
    save_page(&swimmers[1], "sent");
    let outage = "reached right now";
    swimmers[1].open(&here).await.shows(200, outage);
    hikers[1].open(&there).await.lacks("passed · done");
    country.set_connected(true).await;
    sites.wait(1).await;
    swimmers[1]
        .open(&own_vote)
        .await
        .lacks(SENT)
        .shows(200, "passed · done");
    for (member, path) in [(&mut hikers[1], &there), (&mut swimmers[1], &here)] {
        member
            .open(path)
            .await
            .shows(200, "passed · done")
            .lacks(outage);
        assert_eq!(
            member.html.matches("Counted ").count(),
            2,
            "{}",
            member.html
        );
    }

    // A member who isn't a representative asks her own group first, and nothing crosses until it agrees.
    let picnic = [("title", "A picnic"), ("text", "In the park")];
    country
        .act(&mut swimmers[1], &statement, "review", &picnic)
        .await;
    sites.wait(1).await;
    assert!(!town.club.stores("In the park").await);
    country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.wait(1).await;
    hikers[1]
        .open(&sites.paths_of(2)[0])
        .await
        .shows(200, "In the park");
    let withdrawal = [("title", "Rain"), ("proposal", &sites.paths_of(2)[1])];
    let page = country
        .submit(
            &mut swimmers[1],
            &country.swimmers,
            "withdraw-upstream",
            &withdrawal,
        )
        .await;
    swimmers[1].open(&page).await.shows(200, "proposal 2 in");
    country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.wait(1).await;
    hikers[1]
        .open(&sites.paths_of(2)[0])
        .await
        .shows(200, "withdrawn");

    let texts = ["A barbecue", "By the lake", "In the park"];
    town.assert_off_chain(&[&town.venture, &town.hikers], &texts)
        .await;
    country.assert_off_chain(&[&country.swimmers], &texts).await;
    for (site, names) in [
        (town, ["\"Hana\"", "Hugo"]),
        (country, ["\"Sam\"", "\"Sue\""]),
    ] {
        let shared = site.shared_json().await;
        assert!(names.iter().all(|name| !shared.contains(name)), "{shared}");
    }
    let pages = assert_pages_work(&mut swimmers[0]).await;
    assert!(pages.contains(&at(&country.venture, "charter")));
    for page in ["logo", "sharing", "do/contribute", "move"] {
        let path = at(&country.venture, page);
        assert!(!pages.contains(&path), "{page} is offered");
        swimmers[0]
            .open(&path)
            .await
            .shows(404, "is on another site");
    }
    country
        .signed_in("Zed")
        .await
        .open(&here)
        .await
        .shows(403, "For members only");
}

#[tokio::test]
async fn a_late_vote_has_the_same_verdict_on_both_sites_and_a_restore_moves_no_vote() {
    let (mut sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let country = &sites.country;
    let number = sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    country.set_connected(false).await;
    let own_vote = country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.wait(30 * DAY).await;
    swimmers[1].open(&own_vote).await.shows(200, SENT);
    country.set_connected(true).await;
    sites.wait(1).await;
    let [there, here] = sites.paths_of(number);
    let verdict = between(&swimmers[1].open(&own_vote).await.html, "Arrived ", ",").to_owned();
    for (member, path) in [(&mut hikers[1], &there), (&mut swimmers[1], &here)] {
        member
            .open(path)
            .await
            .shows(200, &format!("Arrived {verdict},"))
            .lacks(SENT)
            .lacks("passed · done");
    }

    let mut backup = Backup::default();
    sites.town = Box::pin(sites.town.backed_up(&mut backup)).await;
    let country = &sites.country;
    let lost = sites
        .hikers_propose(&mut hikers[0], &[("title", "Buy one tent")])
        .await;
    let old_vote = country.newest(&country.swimmers).await;
    swimmers[1]
        .open(&old_vote)
        .await
        .shows(200, "id=\"form-vote\"")
        .lacks("restored from a backup");
    country.set_connected(false).await;
    sites.town = Box::pin(sites.town.restored(&backup)).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(true).await;
    let again = sites
        .hikers_propose(&mut hikers[0], &[("title", "Buy ninety tents")])
        .await;
    assert_eq!(again, lost);
    let sue = swimmers[1].open(&old_vote).await;
    save_page(sue, "restored");
    sue.shows(200, "Summer Committee was restored from a backup");
    sue.shows(200, NO_CONTENT)
        .lacks("ninety")
        .lacks("id=\"form-vote\"");
    town.decide(&town.hikers, &mut hikers, "yes").await;
    let new_vote = country
        .decide(&country.swimmers, &mut swimmers, "yes")
        .await;
    sites.wait(1).await;
    swimmers[1]
        .open(&new_vote)
        .await
        .shows(200, "Buy ninety tents")
        .shows(200, "passed · done")
        .lacks(SENT);
}

#[tokio::test]
async fn content_that_differs_from_its_hash_gets_no_ballot() {
    let (sites, (mut hikers, mut swimmers)) = Box::pin(TwoSites::with_venture()).await;
    let TwoSites { town, country } = &sites;
    country.set_connected(false).await;
    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    let honest = town.shared_json().await;
    country
        .accept_json(&honest.replace("By the lake", "On the moon"))
        .await;
    country.set_connected(true).await;
    sites.wait(1).await;
    let own_vote = country.newest(&country.swimmers).await;
    let number = country.view(&country.swimmers).await.proposals;
    let prepare = format!("/api/v1{}", at(&country.swimmers, "prepare"));
    let vote = json!({ "act": { "vote": { "proposal": number, "choice": "yes" } } });
    let sue = &mut swimmers[1];
    sue.open(&own_vote)
        .await
        .shows(200, NO_CONTENT)
        .lacks("moon")
        .lacks("id=\"form-vote\"");
    sue.send("vote1", &[("choice", "yes")])
        .await
        .lacks("form-sign");
    let (status, problem) = sue.api_post(&prepare, &vote).await;
    assert_eq!(
        (status, &problem["type"]),
        (409, &json!("/problems/content-not-arrived")),
        "{problem}"
    );

    let honest = town.shared_json().await;
    country.accept_json(&honest).await;
    sue.open(&own_vote)
        .await
        .shows(200, "By the lake")
        .shows(200, "id=\"form-vote\"");
    let closing = honest.replace("\"actions\":[]", "\"actions\":[{\"close_venture\":{}}]");
    assert_ne!(closing, honest);
    country.accept_json(&closing).await;
    sue.open(&own_vote)
        .await
        .shows(200, NO_CONTENT)
        .lacks("id=\"form-vote\"");

    // Numbers that would overflow are capped.
    let mut huge: Value = serde_json::from_str(&honest).unwrap();
    for item in huge["items"].as_array_mut().unwrap() {
        for field in ["opened_at", "deadline", "delay", "electorate/weight"] {
            if let Some(number) =
                item.pointer_mut(&format!("/body/item/proposal/proposal/view/{field}"))
            {
                *number = json!(u64::MAX);
            }
        }
    }
    assert!(huge.to_string().contains(&u64::MAX.to_string()));
    country.accept_json(&huge.to_string()).await;
    sue.open(&sites.paths_of(1)[1])
        .await
        .shows(200, "By the lake");

    // Malformed items are skipped, and a summary can't seat one of this site's people.
    let mut page: Value = serde_json::from_str(&honest).unwrap();
    page["items"].as_array_mut().unwrap().extend([
        json!({ "kind": "item", "body": { "key": "group/x", "item": { "group": 7 } } }),
        json!({ "kind": "part", "body": { "key": "text/x", "offset": 9, "data": "\u{0}", "is_last": true } }),
        json!({ "kind": "news", "body": null }),
    ]);
    let seated = page
        .to_string()
        .replace(&town.hikers, &ethereum("Zed").address());
    country.accept_json(&seated).await;
    let overview = format!("/groups/{}", country.venture);
    country
        .signed_in("Zed")
        .await
        .open(&overview)
        .await
        .shows(403, "For members only");
    sue.open(&own_vote).await.shows(200, "id=\"form-vote\"");

    // A suspended group receives nothing, and its host can delete what it has received.
    let mut host = become_host(&country.club, "Hal").await;
    manage(&mut host, &country.swimmers, "suspend-group").await;
    assert!(country.club.stores("By the lake").await);
    host.open(&format!("/host/groups/{}", country.swimmers))
        .await;
    host.send("delete-group-data", &[("confirm-group", "Swimmers")])
        .await
        .shows(200, "has been deleted");
    country.accept_json(&honest).await;
    assert!(!country.club.stores("By the lake").await);
}

async fn erase(member: &mut Browser) {
    let id = form(member.open("/my-data").await, "erase-data");
    member.send(&id, &[]).await.shows(200, "has been erased");
}

#[tokio::test]
async fn a_name_crosses_with_a_shared_comment_and_goes_when_that_is_erased() {
    let mut sites = Box::pin(TwoSites::start()).await;
    let (address, hikers) = sites
        .town
        .add_club("Hikers", ["Hana", "Hugolina", "Hedwiga"])
        .await;
    sites.town.hikers = address;
    let public = [("name", "Swimmers"), ("privacy", "names")];
    let people = ["Sam", "Suzanna", "Solveig"];
    let (address, swimmers) = sites.country.found("/found/group", &public, people).await;
    sites.country.swimmers = address;
    let mut members = (hikers, swimmers);
    let terms = [("name", "Summer Committee"), ("partner-1", "Swimmers")];
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    let TwoSites { town, country } = &sites;
    let ([hana, hugo, hedy], swimmers) = &mut members;
    let number = sites.hikers_propose(hana, &BARBECUE).await;
    let [there, here] = sites.paths_of(number);
    let own_vote = country.newest(&country.swimmers).await;
    let mut visitor = Browser::of(&country.club.relay, "Zed").await;
    visitor
        .open(&own_vote)
        .await
        .shows(200, "")
        .lacks("barbecue")
        .lacks("By the lake");

    let [_, sue, sol] = &mut *swimmers;
    sol.open(&own_vote)
        .await
        .send("post", &[("words", "They eat a lot")])
        .await;
    hugo.open(&there)
        .await
        .send("post", &[("words", "Any tofu?")])
        .await;
    hana.open(&at(&town.venture, "talk"))
        .await
        .send_at("threads/round", "round", &[("question", "Which lake?")])
        .await;
    sites.settles().await;
    sue.open(&here)
        .await
        .shows(200, "<strong>Hugolina</strong>");
    let id = between(&sue.html, "id=\"comment-", "\"").to_owned();
    sue.send(&format!("delete{id}"), &[])
        .await
        .shows(403, "Only the author");
    sue.send("post", &[("words", "Plenty of it"), ("reply-to", &id)])
        .await;
    sue.open(&at(&country.venture, "talk"))
        .await
        .shows(200, "Which lake?");
    let round = format!("talk/{}", between(&sue.html, "/talk/", "\""));
    sue.open(&at(&country.venture, &round))
        .await
        .send("post", &[("words", "The quiet one")])
        .await;
    sites.settles().await;
    hana.open(&hana.path.clone())
        .await
        .shows(200, "The quiet one");
    hugo.open("/").await.shows(200, "Suzanna (Swimmers): ");
    let replies = between(&hugo.open(&there).await.html, "class=\"replies", "<details");
    assert!(
        replies.contains("Plenty of it") && replies.contains("Suzanna"),
        "{replies}"
    );
    for text in ["They eat", "Solveig"] {
        assert!(!town.club.stores(text).await, "{text}");
    }
    assert!(!country.club.stores("Hedwiga").await);

    delete_own_comment(sue.open(&here).await).await;
    sites.settles().await;
    hugo.open(&there).await.lacks("Plenty of it");
    erase(sue).await;
    sites.settles().await;
    for text in ["Plenty of it", "The quiet one", "Suzanna"] {
        assert!(!town.club.stores(text).await, "{text}");
    }

    // A former partner gets erasures, and nothing else.
    country.swimmers_leave(swimmers).await;
    sites.wait(3 * DAY).await;
    sites.wait(1).await;
    let summaries = async || {
        let items = town.shared_page().await.items.into_iter();
        let bodies = items.map(|item| item.body);
        bodies
            .filter(|body| body["item"]["group"].is_object())
            .collect::<Vec<_>>()
    };
    let at_departure = summaries().await;
    assert!(!at_departure.is_empty());
    sites
        .hikers_propose(hana, &[("title", "Without them")])
        .await;
    hedy.open(&there)
        .await
        .send("post", &[("words", "Good riddance")])
        .await
        .shows(200, "Good riddance");
    assert!(country.club.stores("Hugolina").await);
    erase(hugo).await;
    sites.settles().await;
    assert_eq!(summaries().await, at_departure);
    let shared = town.shared_json().await;
    for text in [
        "Without them",
        "Good riddance",
        "Hedwiga",
        "Any tofu?",
        "Hugolina",
    ] {
        assert!(
            !country.club.stores(text).await && !shared.contains(text),
            "{text}"
        );
    }
    swimmers[2]
        .open(&here)
        .await
        .shows(403, "Your group has left");
    swimmers[2]
        .open(&own_vote)
        .await
        .shows(200, "A barbecue")
        .shows(200, "By the lake");
}
