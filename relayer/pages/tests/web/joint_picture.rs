//! The picture of a joint decision, and the sentence that says when a member's vote decides it.

use std::sync::Arc;

use folkmoot_api::founding::SetUp;
use folkmoot_daemon::config::{Config, Site};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, CharterSpec};
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, ProposalId, Ratio, Rule, Seconds};
use harness::builders::{account, spend};
use harness::venture::{BARBECUE, Venture};

use super::remote_steps::save_page;
use super::{Browser, DAY, World, between, charter, member, signer};

const DECIDING: &str = "class=\"deciding\"";

/// Returns the first card of a group.
pub(super) fn card<'a>(reader: &'a Browser, group: &str) -> &'a str {
    let name = format!("<strong>{group}</strong>");
    let cards = reader.html.split("class=\"card partner").skip(1);
    let mut cards = cards.map(|card| between(card, "", "\n</div>"));
    let found = cards.find(|card| card.contains(&name));
    found.unwrap_or_else(|| panic!("no card for {group} in {}", reader.main()))
}

/// Returns the CSS classes of the dots in a group's card.
fn dots<'a>(reader: &'a Browser, group: &str) -> Vec<&'a str> {
    let dots = between(card(reader, group), "class=\"dots\"", "</div>");
    let dots = dots.split("<span class=\"").skip(1);
    dots.map(|dot| between(dot, "", "\"")).collect()
}

#[tokio::test]
async fn a_member_is_told_when_her_vote_decides_and_then_sees_the_result() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.hikers, &mut hikers, "yes").await;
    swimmers[2].open(&joint).await.lacks(DECIDING);
    assert_eq!(dots(&swimmers[2], "Hikers"), ["yes", "yes", "waiting"]);

    site.decide(&site.swimmers, &mut swimmers[..1], "yes").await;
    swimmers[0].open(&joint).await.lacks(DECIDING);
    assert_eq!(
        dots(&swimmers[0], "Swimmers"),
        ["yes you", "waiting", "waiting"]
    );
    swimmers[2]
        .open(&joint)
        .await
        .shows(200, "Your vote can decide this for both groups")
        .shows(200, "With “yes”, it passes.")
        .lacks("it fails");

    let vote = site.decide(&site.swimmers, &mut swimmers[1..2], "no").await;
    for page in [&joint, &vote] {
        swimmers[2]
            .open(page)
            .await
            .shows(200, "Your vote decides this for both groups")
            .shows(200, "With “yes”, it passes. With “no”, it fails.")
            .lacks("class=\"bar\"");
        assert_eq!(dots(&swimmers[2], "Swimmers"), ["yes", "no", "waiting you"]);
    }
    swimmers[2].shows(200, "id=\"live-effects\"><h2>If it passes");
    let poll = between(&swimmers[2].html, "hx-get=\"", "\"").to_owned();
    swimmers[2].open(&poll).await.shows(204, "");

    site.decide(&site.swimmers, &mut swimmers[2..], "yes").await;
    let sol = swimmers[2].open(&poll).await;
    assert!(card(sol, "Swimmers").contains("vote: yes"));
    assert!(!card(sol, "Summer Committee").contains("pill"));
    let banners = between(&sol.html, "id=\"live-banners\" hx-swap-oob", "</div>");
    assert!(banners.contains(": passed"), "{banners}");
    let heading = between(&sol.html, "id=\"live-effects\" hx-swap-oob", "</h2>");
    assert!(heading.ends_with("What was proposed"), "{heading}");
}

#[tokio::test]
async fn a_vote_that_only_settles_her_own_group_is_not_called_deciding() {
    let (site, mut hikers, mut swimmers) = Venture::running().await;
    let joint = site
        .submit(&mut hikers[0], &site.venture, "statement", &BARBECUE)
        .await;
    site.decide(&site.swimmers, &mut swimmers[..1], "yes").await;
    swimmers[1].open(&joint).await.shows(200, "form-vote");
    swimmers[1].lacks(DECIDING);
}

/// One ballot is a quorum, so that Ann can decide alone by waiting.
fn lenient(days: u64) -> CharterSpec {
    let mut rule = Rule::majority();
    if let Rule::Threshold(rule) = &mut rule {
        rule.quorum = Ratio::new(1, 100).unwrap();
    }
    CharterSpec::simple(rule, Seconds(days * DAY))
}

/// Creates a joint group of Ann and some groups, each with its lead time in days. Ann has each group vote to join.
async fn join(world: &World, name: &str, days: u64, groups: &[(&str, &str, u32)]) -> String {
    let seats = groups.iter().map(|(name, address, lead)| SeatSpec {
        name: (*name).to_owned(),
        holder: Holder::Group {
            address: (*address).to_owned(),
            lead_time: Seconds::days(*lead),
        },
        standing: Standing::Core,
        weight: None,
    });
    let seats = seats.chain([member("Ann")]).collect();
    // A joint group decides to join the next level before the relayer has executed its own groups' decisions.
    let joint = world
        .instantiate_group(name, charter(days), seats, false)
        .await;
    let mut no_wait = SetUp::default();
    no_wait.wait_until = Some(0);
    for message in [no_wait.into(), ExecuteMsg::Found {}] {
        world.call("founder", &joint, &message).await.unwrap();
    }
    for (_, address, lead) in groups {
        let join = Action::Join {
            group: joint.clone(),
            lead_time: Seconds::days(*lead),
        };
        let proposal = world.propose("Ann", address, "Join", vec![join]).await;
        world.vote("Ann", address, proposal, Choice::Yes).await;
    }
    joint
}

#[tokio::test]
async fn large_and_weighted_groups_get_a_bar_and_many_or_nested_groups_fold() {
    let names = ["Crowd", "Owners", "Bakers", "Divers", "Lake", "Network"];
    let relayers = names.map(|name| format!("{name}'s relayer"));
    let mut accounts = vec!["founder", "carrier", "Ann"];
    accounts.extend(relayers.iter().map(String::as_str));
    let world = World::with(&accounts).await;

    let many = (1..=30).map(|number| signer(&format!("Member {number}")));
    let many = many.chain([member("Ann")]).collect();
    let crowd = world.create_group("Crowd", lenient(3), many).await;
    let mut weighted = lenient(3);
    weighted.weighting.basis = Basis::Fixed;
    let shares = [(member("Ann"), 5), (signer("Gus"), 2)].map(|(seat, weight)| SeatSpec {
        weight: Some(weight),
        ..seat
    });
    let owners = world.create_group("Owners", weighted, shares.into()).await;
    let bakers = vec![member("Ann")];
    let bakers = world.create_group("Bakers", lenient(3), bakers).await;
    let divers = vec![member("Ann"), signer("Eve")];
    let divers = world.create_group("Divers", lenient(3), divers).await;
    let lake = join(&world, "Lake", 7, &[("Divers", &divers, 3)]).await;
    let partners = [
        ("Crowd", crowd.as_str(), 3),
        ("Owners", &owners, 3),
        ("Bakers", &bakers, 3),
        ("Lake", &lake, 7),
    ];
    let network = join(&world, "Network", 11, &partners).await;
    world.advance(3 * DAY).await;

    let addresses = [&crowd, &owners, &bakers, &divers, &lake, &network].map(String::as_str);
    let groups: Vec<_> = names.into_iter().zip(addresses).collect();
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    let relay = world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    world.advance(1).await;
    let id = world.propose("Ann", &network, "A fair", Vec::new()).await;
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();

    let mut eve = Browser::of(&relay, "Eve").await;
    eve.open(&format!("/groups/{network}/proposals/{id}"))
        .await
        .shows(200, "Show the other 2 groups")
        .shows(200, " open><summary>The groups in Lake");
    save_page(&eve, "many-groups");
    for group in ["Crowd", "Owners"] {
        let card = card(&eve, group);
        assert!(card.contains("class=\"bar\""), "{card}");
        assert!(!card.contains("class=\"dots\""), "{card}");
    }
    assert_eq!(dots(&eve, "Divers"), ["waiting", "waiting you"]);
    assert_eq!(dots(&eve, "2 more groups"), ["waiting", "waiting"]);
    assert!(card(&eve, "Network").contains("Includes 1 member who votes directly"));
    let in_words = between(&eve.html, "id=\"flow-in-words\"", "</details>");
    for name in names {
        assert!(in_words.contains(name), "{name} is missing in {in_words}");
    }
}

#[tokio::test]
async fn a_weighted_vote_shows_each_weight_and_the_history_has_each_groups_vote() {
    let names = ["Large", "Small", "Stall"];
    let relayers = names.map(|name| format!("{name}'s relayer"));
    let mut accounts = vec!["founder", "carrier", "Ann"];
    accounts.extend(relayers.iter().map(String::as_str));
    let world = World::with(&accounts).await;
    let large = vec![member("Ann"), signer("Eve")];
    let large = world.create_group("Large", lenient(3), large).await;
    let small = world
        .create_group("Small", lenient(3), vec![member("Ann")])
        .await;
    let lead_time = Seconds::days(3);
    let seats =
        [("Large", &large, 50), ("Small", &small, 4)].map(|(name, address, weight)| SeatSpec {
            name: name.to_owned(),
            holder: Holder::Group {
                address: address.clone(),
                lead_time,
            },
            standing: Standing::Core,
            weight: Some(weight),
        });
    let mut weighted = charter(7);
    weighted.weighting.basis = Basis::Fixed;
    let stall = world.create_group("Stall", weighted, seats.into()).await;
    for address in [&large, &small] {
        let group = stall.clone();
        let join = vec![Action::Join { group, lead_time }];
        let proposal = world.propose("Ann", address, "Join", join).await;
        world.vote("Ann", address, proposal, Choice::Yes).await;
    }
    world.advance(3 * DAY).await;
    let groups: Vec<_> = names
        .into_iter()
        .zip([&large, &small, &stall].map(String::as_str))
        .collect();
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    let relay = world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    let upstream = Action::ProposeUpstream {
        group: stall.clone(),
        proposal: Box::new(ProposalSpec {
            title: "A fair".to_owned(),
            text: Text::None,
            actions: vec![spend(&world.address("Ann"), 40)],
            parties: Vec::new(),
        }),
    };
    let id = world
        .propose("Ann", &small, "Propose", vec![upstream])
        .await;
    world.vote("Ann", &small, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    world.vote("Ann", &small, ProposalId(3), Choice::No).await;
    world.vote("Ann", &large, ProposalId(2), Choice::Yes).await;
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();

    let page = format!("/groups/{stall}/proposals/1");
    let mut eve = Browser::of(&relay, "Eve").await;
    eve.open(&page).await;
    save_page(&eve, "weighted-vote");
    for (group, text) in [
        ("Large", "50 votes in Stall"),
        ("Small", "4 votes in Stall"),
        ("Stall", "no: 4"),
        ("Stall", "50 votes still to come"),
        ("Stall", "class=\"no\" x=\"0.0%\" y=\"3\" width=\"7.4%\""),
    ] {
        let card = card(&eve, group).replace(['\u{2068}', '\u{2069}'], "");
        assert!(card.contains(text), "{text} is missing in {card}");
    }
    eve.shows(200, "Small voted: no").lacks("more Yes votes");
    let own_vote = format!("/groups/{large}/proposals/2");
    eve.sign_in(&format!("/groups/{large}/talk")).await;
    eve.open(&own_vote).await;
    eve.send("vote1", &[("choice", "yes")]).await;
    eve.shows(200, "Stall has only").lacks("The group has");

    relay.stop().await.unwrap();
    world.advance(8 * DAY).await;
    let relay = world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();
    let late = "Large voted: yes. It arrived too late to count";
    eve.via(&relay).open(&page).await.shows(200, late);
    save_page(&eve, "late-vote");
    eve.shows(200, "<span>votes arrived too late<")
        .shows(200, "They would have changed the result")
        .lacks("too few voted");
    eve.open("/").await.shows(200, "votes arrived too late");
    eve.open(&format!("{page}/record")).await.shows(200, late);
    eve.shows(200, &world.address("Large's relayer"));
    eve.open(&own_vote).await;
    eve.shows(200, "Result arrived too late to count");
}

/// Returns the address that the open page polls, and how often.
#[track_caller]
fn polling(reader: &Browser) -> (String, &str) {
    let region = between(&reader.html, "<div id=\"live\"", ">");
    assert!(region.contains("hx-get"), "no polling: {}", reader.main());
    let address = between(region, "hx-get=\"", "\"").to_owned();
    (address, between(region, "every ", ","))
}

#[tokio::test]
async fn a_page_polls_quickly_between_a_deciding_vote_and_the_joint_result() {
    let relayers = ["Bakers's relayer", "Network's relayer"];
    let world = World::with(&[&["founder", "carrier", "Ann"], &relayers[..]].concat()).await;
    let bakers = vec![member("Ann"), signer("Eve")];
    let bakers = world.create_group("Bakers", lenient(3), bakers).await;
    let network = join(&world, "Network", 7, &[("Bakers", &bakers, 3)]).await;
    world.advance(3 * DAY).await;
    let proposal = ProposalId(1);
    let execute = ExecuteMsg::Execute { proposal };
    world.call("Ann", &bakers, &execute).await.unwrap();
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    // Without the Bakers' key, the relayer doesn't cast their vote early.
    let relay = world.relay_from(&config, &[("Network", &network)]).await;
    let catch_up = async || {
        relay.settle().await.unwrap();
        relay.refresh_pages().await.unwrap();
    };
    catch_up().await;
    world.advance(1).await;
    let joint = world.propose("Ann", &network, "A fair", Vec::new()).await;
    world.vote("Ann", &network, joint, Choice::Yes).await;
    catch_up().await;
    let vote = ProposalId(2);
    world.vote("Ann", &bakers, vote, Choice::Yes).await;
    catch_up().await;
    let page = format!("/groups/{bakers}/proposals/{vote}");
    let mut eve = Browser::of(&relay, "Eve").await;
    assert_eq!(polling(eve.open(&page).await).1, "20s");

    world.cast(&relay, "Eve", &bakers, vote, Choice::Yes).await;
    catch_up().await;
    let (poll, interval) = polling(eve.open(&page).await);
    assert_eq!(interval, "2s");
    eve.lacks(": passed");
    eve.open(&poll).await.shows(204, "");

    // If the relayer is stuck, the quick polls end.
    world.advance(60).await;
    catch_up().await;
    assert_eq!(polling(eve.open(&page).await).1, "20s");

    let key = Arc::new(account("Bakers's relayer"));
    relay.operate(&bakers, key).await.unwrap();
    world.advance(1).await;
    catch_up().await;
    eve.open(&poll).await;
    assert!(eve.html.contains(": passed"));
    assert!(!eve.html.contains("hx-get"));
}

#[tokio::test]
async fn a_poll_removes_the_button_to_withdraw_a_decided_proposal() {
    let (site, mut hikers, _) = Venture::clubs().await;
    let page = site
        .submit(&mut hikers[0], &site.hikers, "statement", &BARBECUE)
        .await;
    let hana = hikers[0].open(&page).await;
    let (poll, _) = polling(hana.shows(200, "Withdraw my proposal"));
    site.decide(&site.hikers, &mut hikers[1..], "yes").await;
    let update = &hikers[0].open(&poll).await.html;
    let buttons = between(
        update,
        "id=\"live-actions\" hx-swap-oob=\"innerHTML\">",
        "</div>",
    );
    assert_eq!(buttons, "");
}

#[tokio::test]
async fn a_poll_marks_the_vote_form_as_closed_once_there_is_a_result() {
    let (site, mut hikers, _) = Venture::clubs().await;
    let page = site
        .submit(&mut hikers[0], &site.hikers, "statement", &BARBECUE)
        .await;
    let hana = hikers[0].open(&page).await;
    let (poll, _) = polling(hana.shows(200, "id=\"form-vote\""));

    hikers[1].open(&page).await;
    hikers[1].vote("vote1", &[("choice", "yes")]).await;
    site.wait(1).await;
    let update = hikers[0].open(&poll).await.shows(200, "live-chips");
    update.lacks("voting-closed");

    hikers[2].open(&page).await;
    hikers[2].vote("vote1", &[("choice", "yes")]).await;
    site.wait(1).await;
    let update = hikers[0].open(&poll).await;
    update.shows(200, "id=\"voting-closed\"");
}
