//! A group with too many members to list on one page.

use folkmoot_daemon::config::{Config, Site};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Delegating;
use folkmoot_group::limits::MAX_SEATS_A_MESSAGE;
use folkmoot_group::msg::{ExecuteMsg, SeatId, SeatSpec};
use folkmoot_rules::{Choice, ProposalId};

use super::{Browser, Club, DAY, Mailbox, World, charter, member, signer, spend};

const MEMBERS: usize = 1_200;
const MAX_PAGE_BYTES: usize = 100_000;

/// Ann and Eve have seats 1 and 2, and two members called Ada Quill have 3 and 1,200. Proposal 1 is closed, and 2 is open.
async fn large_club() -> Club {
    let world = World::with(&["founder", "carrier", "club's relayer", "Ann"]).await;
    let mut charter = charter(3);
    charter.delegation = Delegating::InVotes;
    let first = vec![member("Ann"), signer("Eve")];
    let group = world.instantiate_group("club", charter, first, false).await;
    let others = (3..=MEMBERS).map(|number| SeatSpec {
        name: match number {
            3 | MEMBERS => "Ada Quill".to_owned(),
            700 => "Cy <b>Núñez".to_owned(),
            _ => format!("Resident of flat {number}"),
        },
        ..signer(&number.to_string())
    });
    for seats in others.collect::<Vec<_>>().chunks(MAX_SEATS_A_MESSAGE) {
        let add = ExecuteMsg::AddSeats {
            seats: seats.to_vec(),
        };
        world.call("founder", &group, &add).await.unwrap();
    }
    world
        .call("founder", &group, &ExecuteMsg::Found {})
        .await
        .unwrap();
    world.contribute(&group, 100).await;
    let payment = vec![spend(&world.address("Ann"), 10)];
    world.propose("Ann", &group, "Tent", payment).await;
    world.vote("Ann", &group, ProposalId(1), Choice::No).await;
    world.advance(4 * DAY).await;
    world.propose("Ann", &group, "Stove", vec![]).await;
    world.vote("Ann", &group, ProposalId(2), Choice::Yes).await;
    let config = Config {
        pages: Some(Site::default()),
        ..world.config("relay.db")
    };
    Club::start(world, config, Mailbox::open(), group).await
}

#[tokio::test]
async fn pages_stay_small_and_members_are_picked_by_searching() {
    let club = large_club().await;
    let mut eve = club.member("Eve").await;
    let pages = "seats proposals/1 proposals/1/record proposals/2 backup?joined=yes health \
                 dues?amount=1&first-day=2026-01-01 propose/remove propose/change propose/appoint \
                 propose/representative propose/tellers propose/spend do/delegate do/nominate";
    for page in pages.split(' ') {
        let bytes = eve.open(&club.at(page)).await.shows(200, "").html.len();
        assert!(bytes < MAX_PAGE_BYTES, "{page} has {bytes} bytes");
    }
    lists_are_counted_and_exported_whole(&club, &mut eve).await;
    one_member_is_picked(&club, &mut eve).await;
    several_members_are_picked(&club, &mut eve).await;
}

#[tokio::test]
async fn meetings_rounds_polls_and_mentions_list_no_more_members_than_needed() {
    let club = large_club().await;
    let mut eve = club.member("Eve").await;
    let meeting = [("title", "Assembly"), ("when", "2026-01-07T19:30")];
    eve.open(&club.at("talk"))
        .await
        .send_at("meetings", "meeting", &meeting)
        .await
        .shows(200, "Assembly");
    club.skip(4).await;
    eve.open(&club.at("meetings/1"))
        .await
        .shows(200, "form-minutes")
        .lacks("Resident");
    eve.send("minutes", &[("chair", "nunez"), ("secretary", "1200")])
        .await
        .shows(200, "Secretary of the meeting: Ada Quill (1200)");
    eve.open(&club.at("talk"))
        .await
        .send_at("threads/round", "round", &[("question", "Who comes?")])
        .await
        .shows(200, "?circle=50");
    assert!(eve.html.len() < MAX_PAGE_BYTES);
    let poll = [
        ("poll-question", "Where?"),
        ("choices", "Lake\nHills"),
        ("period", "2"),
    ];
    eve.open(&club.at("polls"))
        .await
        .send("poll", &poll)
        .await
        .shows(200, "0 of 1200");
    eve.send(
        "post",
        &[("words", "@Resident of flat 1199 or @ada quill?")],
    )
    .await
    .shows(200, "@Resident of flat 1199</")
    .shows(200, "@ada quill?");
}

async fn lists_are_counted_and_exported_whole(club: &Club, eve: &mut Browser) {
    for (page, text) in [
        ("seats?search=nunez+cy", "1 member<"),
        ("seats?search=quill", "(1200)"),
        ("seats?seats=1150", "Resident of flat 1199"),
        ("proposals/2", "1 to 50 of 1200"),
        ("proposals/2?ballots=1150", "Resident of flat 1199"),
        ("proposals/2?table=silent&format=csv", "Ada Quill (1200)"),
        ("proposals/1/record", "1 to 50 of 1199"),
        ("proposals/1/record", "?rows=all"),
        ("proposals/1/record?rows=all", "Resident of flat 1199"),
        ("health?table=fewest&format=csv", "1200,600,601"),
    ] {
        eve.open(&club.at(page)).await.shows(200, text);
    }
}

async fn one_member_is_picked(club: &Club, eve: &mut Browser) {
    let remove = club.at("propose/remove");
    let title = ("title", "Goodbye");
    eve.open(&remove).await.lacks("Resident");
    eve.send("review", &[title, ("seat", "quill")])
        .await
        .shows(422, "Several members match")
        .shows(422, "name=\"seat-match\" value=\"3\"")
        .shows(422, "name=\"seat-match\" value=\"1200\"");
    eve.send("review", &[title, ("seat", "resident")])
        .await
        .shows(422, "Many members match");
    assert_eq!(eve.html.matches("name=\"seat-match\"").count(), 10);
    for unknown in ["Zoe", "1201"] {
        eve.send("review", &[title, ("seat", unknown)])
            .await
            .shows(422, "No member who can be chosen");
    }
    // In the last case, the button stayed checked while Eve typed another name.
    let cases = [
        ("1200", "", 1_200),
        ("quill", "1200", 1_200),
        ("NUNEZ", "3", 700),
    ];
    for (proposal, (typed, checked, seat)) in (3..).zip(cases) {
        let fields = [title, ("seat", typed), ("seat-match", checked)];
        eve.open(&remove).await.send("review", &fields).await;
        club.while_polling(eve.sign()).await;
        let seat = SeatId(seat);
        assert_eq!(
            club.actions_of(proposal).await,
            [Action::RemoveSeat { seat }]
        );
    }
    eve.open(&format!("{remove}?seat=700"))
        .await
        .shows(200, "value=\"Cy &#60;b&#62;Núñez\"")
        .shows(200, "value=\"700\" checked");
    // The script's suggestions follow the form's own rules, and nobody can delegate to themselves.
    eve.open(&club.at("do/delegate?find-in=seat&find=quill"))
        .await
        .shows(200, "name=\"seat-match\" value=\"3\"");
    eve.open(&club.at("do/delegate?find-in=seat&find=eve"))
        .await
        .shows(200, "No member who can be chosen");
}

async fn several_members_are_picked(club: &Club, eve: &mut Browser) {
    let chosen = [
        ("title", "Tellers"),
        ("tellers-700", "700"),
        ("tellers-1", "on"),
    ];
    let search = [("tellers", "quill"), ("again", "yes")];
    eve.open(&club.at("propose/tellers"))
        .await
        .send("review", &[&chosen[..], &search].concat())
        .await
        .shows(200, "name=\"tellers-1\" value=\"1\" checked")
        .shows(200, "name=\"tellers-700\" value=\"700\" checked")
        .shows(200, "name=\"tellers-1200\" value=\"1200\">");
    eve.send("review", &[&chosen[..], &[("tellers-1201", "on")]].concat())
        .await
        .shows(422, "You chose 2");
}
