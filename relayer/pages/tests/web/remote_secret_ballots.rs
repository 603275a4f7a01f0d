//! A club votes in secret on a joint decision of another site.

use folkmoot_booth::Selection;
use harness::venture::{BARBECUE, Venture};

use super::assembly::{BYLAWS, NAMES, counts_as_teller, sets_up_tellers, votes_in_secret};
use super::paired::Members;
use super::remote_steps::SENT;
use super::rules_editor::{propose_edits, save_bylaws};
use super::silent_partners::{SILENT, summarise_one_ballot, until_silence_ends};
use super::two_sites::TwoSites;
use super::{Browser, DAY, ethereum};

/// Creates a public club of five whose votes on joint decisions are secret.
async fn add_secretive_club(sites: &mut TwoSites) -> [Browser; 3] {
    let list = NAMES[..5]
        .iter()
        .map(|name| format!("{name};{}", ethereum(name).address()));
    let list = list.collect::<Vec<_>>().join("\n");
    let answers = [
        ("name", "Swimmers"),
        ("privacy", "public"),
        ("members", &list),
    ];
    let people = ["Eve", "Fay", "Gus"];
    let (address, mut members) = sites.country.found("/found/group", &answers, people).await;
    sites.country.club.group.clone_from(&address);
    sites.country.swimmers = address;
    let country: &Venture = &sites.country;
    let bylaws = [&BYLAWS[..], &[("bylaw-upstream", "on")]].concat();
    let tellers = [
        ("title", "Tellers"),
        ("tellers-1", "on"),
        ("tellers-2", "on"),
        ("tellers-3", "on"),
    ];
    let mut others = [
        country.signed_in("Hal").await,
        country.signed_in("Ida").await,
    ];
    for (page, fields) in [
        ("propose/tellers", &tellers[..]),
        ("propose/bylaws", &bylaws[..]),
    ] {
        members[0].open(&country.club.at(page)).await;
        if page == "propose/bylaws" {
            save_bylaws(&mut members[0], fields).await;
            propose_edits(&country.club, &mut members[0]).await;
        } else {
            country
                .club
                .while_polling(members[0].send("review", fields))
                .await;
            country.club.while_polling(members[0].sign()).await;
        }
        sites.wait(1).await;
        let proposal = country.newest(&country.swimmers).await;
        if !members[0]
            .open(&proposal)
            .await
            .html
            .contains("id=\"form-vote\"")
        {
            sites.wait(7 * DAY).await;
        }
        country.decide(&country.swimmers, &mut others, "yes").await;
        country.decide(&country.swimmers, &mut members, "yes").await;
        sites.wait(14 * DAY).await;
        sites.wait(1).await;
        if page == "propose/tellers" {
            sets_up_tellers(&country.club).await;
        }
    }
    members
}

async fn with_secretive_partner() -> (TwoSites, Members) {
    let mut sites = Box::pin(TwoSites::start()).await;
    let (address, hikers) = sites
        .town
        .add_club("Hikers", ["Hana", "Hugo", "Hedy"])
        .await;
    sites.town.hikers = address;
    let swimmers = Box::pin(add_secretive_club(&mut sites)).await;
    let mut members = (hikers, swimmers);
    let terms = [
        ("name", "Summer Committee"),
        ("partner-1", "Swimmers"),
        ("public", "on"),
    ];
    Box::pin(sites.form_venture(&mut members, &terms)).await;
    (sites, members)
}

#[tokio::test]
async fn a_secret_ballot_that_was_neither_counted_nor_reported_ends_a_silence() {
    let (sites, (mut hikers, _)) = Box::pin(with_secretive_partner()).await;
    let town = &sites.town;
    sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    town.decide(&town.hikers, &mut hikers, "yes").await;
    for days in [8, 2, 5] {
        sites.wait(days * DAY).await;
    }
    hikers[0].open("/").await.shows(200, SILENT);
    summarise_one_ballot(&sites, "/electorate/vote/in_box/view/turnout").await;
    until_silence_ends(&sites, &mut hikers[0]).await;
}

#[tokio::test]
async fn a_secret_vote_is_counted_at_home_and_only_its_totals_cross() {
    let (sites, mut members) = Box::pin(with_secretive_partner()).await;
    let TwoSites { town, country } = &sites;
    let (hikers, [eve, ..]) = &mut members;
    let number = sites.hikers_propose(&mut hikers[0], &BARBECUE).await;
    town.decide(&town.hikers, hikers, "yes").await;
    let [there, here] = sites.paths_of(number);
    let own_vote = format!(
        "proposals/{}",
        country.view(&country.swimmers).await.proposals
    );
    eve.open(&here)
        .await
        .shows(200, "By the lake")
        .shows(200, "id=\"form-ballot\"")
        .lacks("class=\"deciding\"");
    for (seat, name) in (1..=5).zip(NAMES) {
        let choice = if seat == 5 {
            Selection::No
        } else {
            Selection::Yes
        };
        votes_in_secret(&country.club, name, &own_vote, seat, &choice).await;
    }
    sites.settles().await;
    hikers[1]
        .open(&there)
        .await
        .shows(200, "5 of 5 voted")
        .shows(200, "Secret ballot");
    let secret = super::joint_picture::card(&hikers[1], "Swimmers");
    for count in ["class=\"dots\"", "class=\"yes\"", "yes: ", "in favour"] {
        assert!(!secret.contains(count), "{secret}");
    }
    for _ in 0..14 {
        if eve
            .open(&here)
            .await
            .html
            .contains("The tellers count it by")
        {
            break;
        }
        sites.wait(DAY / 2).await;
    }
    for teller in ["Eve", "Gus"] {
        counts_as_teller(&country.club, teller, &own_vote).await;
    }
    sites.wait(1).await;
    hikers[1]
        .open(&there)
        .await
        .shows(200, "passed · done")
        .shows(200, "80% in favour")
        .shows(200, "counted the ballots of “Swimmers” again")
        .lacks("Fay");
    eve.open(&here)
        .await
        .shows(200, "passed · done")
        .lacks(SENT);
}
