//! A meeting's members share one address, and with it the limits for an address.

use std::collections::BTreeSet;

use folkmoot_daemon::config::Limits;
use folkmoot_services::founding::links::ANYBODY;
use futures::future::join_all;
use harness::venture::Venture;

use super::{Browser, Club, between, ethereum};

async fn restart_with(mut club: Club, change: impl FnOnce(&mut Limits)) -> Club {
    change(&mut club.config.limits);
    club.site.relay.stop().await.unwrap();
    let groups: Vec<_> = (!club.group.is_empty())
        .then_some(("club", club.group.as_str()))
        .into_iter()
        .collect();
    club.site.relay = club.site.world.relay_from(&club.site.config, &groups).await;
    club.settles().await;
    club
}

/// Returns the static files that a browser with an empty cache loads for these pages, with their imports and fonts.
async fn static_files(browser: &mut Browser, pages: &str) -> BTreeSet<String> {
    let folder = format!("/assets/{}/", between(pages, "/assets/", "/"));
    let names = |text: &str, start: &str| -> Vec<String> {
        let rests = text.split(start).skip(1);
        rests
            .map(|rest| rest.split(['"', '\'', ')']).next().unwrap().to_owned())
            .collect()
    };
    let mut waiting = names(pages, &folder);
    waiting.push("inter.woff2".to_owned());
    let mut found = BTreeSet::new();
    while let Some(name) = waiting.pop() {
        let path = format!("{folder}{name}");
        if found.insert(path.clone()) {
            let imports = names(&browser.open(&path).await.shows(200, "").html, "'./");
            waiting.extend(imports.into_iter().filter(|name| name.contains(".js")));
        }
    }
    found
}

/// Makes the requests of a first visit that ends with a vote. The wallet's sign-in takes three more than a passkey's.
async fn sign_in_and_vote(
    site: &Venture,
    name: &'static str,
    proposal: &str,
    files: &BTreeSet<String>,
) {
    let mut member = Browser::of(&site.club.relay, name).await;
    for file in files {
        member.open(file).await.shows(200, "");
    }
    member.sign_in("/account").await.shows(200, "This device");
    member.open(proposal).await.shows(200, "form-vote");
    member
        .send("vote1", &[("choice", "abstain")])
        .await
        .shows(200, "");
    let receipt = member.sign().await.shows(200, "data-state").path.clone();
    // The script polls the receipt and reloads the page, whose live part then refreshes.
    for path in [&receipt, &receipt, proposal, proposal] {
        member.open(path).await.shows(200, "");
    }
}

#[tokio::test]
async fn a_hundred_members_sign_in_and_vote_from_one_address_with_empty_caches() {
    let mut site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    // Without a trusted proxy, every request and connection counts against this machine's address.
    site.club = restart_with(site.club, |limits| limits.proxies.clear()).await;
    let names: Vec<_> = (1..=100)
        .map(|number| &*format!("Member {number}").leak())
        .collect();
    let rows: Vec<_> = names
        .iter()
        .map(|name| format!("{name};{}", ethereum(name).address()))
        .collect();
    let list = rows.join("\n");
    let answers = [("name", "Big Hall"), ("members", list.as_str())];
    let (group, [mut chair, ..]) = site
        .found("/found/group", &answers, [names[0], names[1], names[2]])
        .await;
    let proposal = site
        .submit(&mut chair, &group, "statement", &[("title", "Repaint")])
        .await;
    let mut pages = chair.open("/wallet").await.html.clone();
    pages += &chair.open(&proposal).await.html;
    let files = static_files(&mut chair, &pages).await;
    assert!(files.len() >= 16, "{files:?}");

    join_all(
        names
            .iter()
            .map(|name| sign_in_and_vote(&site, name, &proposal, &files)),
    )
    .await;
    site.club.settles().await;
    site.wait(1).await;
    let (_, found) = chair.api_get(&format!("/api/v1{proposal}")).await;
    assert_eq!(found["voted"], 100, "{found}");
}

#[tokio::test]
async fn only_a_member_has_an_allowance_apart_from_the_address() {
    let club = Club::open().await;
    let club = restart_with(club, |limits| {
        limits.max_requests_per_minute = 2.try_into().unwrap()
    })
    .await;
    let mut stranger = Browser::of(&club.relay, "Zed").await;
    stranger.sign_in("/account").await;
    let eve = club.member("Eve").await;
    let eve_again = club.member("Eve").await;
    let fay = club.member("Fay").await;
    let mut forger = Browser::of(&club.relay, "Eve").await;
    forger
        .cookies
        .insert("folkmoot-session".to_owned(), "0".repeat(32));
    let asset = format!("/assets/{}", between(&eve.html, "/assets/", "\""));

    for (browser, path, status) in [
        (&stranger, "/", 200),
        (&forger, "/", 200),
        (&stranger, "/", 429),
        (&forger, "/", 429),
        (&stranger, "/api/v1/groups", 429),
        (&forger, "/assets/old/style.css", 429),
        (&forger, asset.as_str(), 200),
        (&eve, "/", 200),
        (&eve_again, "/api/v1/groups", 200),
        (&eve_again, "/", 429),
        (&fay, "/", 200),
    ] {
        let cookies = browser.cookies.iter();
        let cookies: String = cookies
            .map(|(name, value)| format!("{name}={value}; "))
            .collect();
        let request = club.world.http.get(club.relay.api_url() + path);
        let request = request
            .header("x-forwarded-for", "203.0.113.7")
            .header("cookie", cookies);
        let request = request.bearer_auth(&browser.cookies["folkmoot-session"]);
        let response = request.send().await.unwrap();
        assert_eq!(response.status(), status, "{path}");
        let wait = response.headers().get("retry-after");
        let wait = wait.map(|seconds| seconds.to_str().unwrap().parse::<u64>().unwrap());
        assert_eq!(
            wait.is_some_and(|seconds| seconds <= 31),
            status == 429,
            "{path}"
        );
    }
}
