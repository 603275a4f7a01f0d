//! Members replace their board through the forms, also where release 0.1.2 had left them unable to.

use folkmoot_services::founding::links::ANYBODY;
use harness::site::start_relay;
use harness::venture::{Venture, at};
use harness::world::World;

use super::{KIM, LUIS, MAYA, PRIYA, Shop, WES, rules, send_filled_in};
use crate::DAY;
use crate::complete_group::found_complete;
use crate::first_officers::site;
use crate::remote_steps::save_page;

const ELECTION: &str = "propose/election?role=board";
/// Four of these seven are a majority, but not the 66% with which a worker co-op decides on membership.
const SEVEN: &str = "Name;Email;Role;Term ends\n\
    Maya Okafor;maya@example.org;Board;2026-02-01\n\
    Luis Ortega;luis@example.org;Board;2026-02-01\n\
    Tom Becker;tom@example.org;Treasurer, board;2026-02-01\n\
    Priya Shah;priya@example.org;;\n\
    Wes Hill;wes@example.org;;\n\
    Kim Ode;kim@example.org;;\n\
    Ivy Lane;ivy@example.org;;";

impl Shop {
    async fn with_overdue_board(site: Venture) -> Self {
        let rules = rules();
        let answers = [("preset", "worker-cooperative"), ("rules", rules.as_str())];
        let (group, members) = found_complete(&site, &answers, SEVEN).await;
        site.wait(40 * DAY).await;
        Self {
            site,
            group,
            members,
        }
    }

    async fn on_release_0_1_2() -> Self {
        let world = World::with_group_version(&["founder", "carrier"], "0.4.2").await;
        let site = Venture::in_world(world, vec![ANYBODY.to_owned()]).await;
        Box::pin(Self::with_overdue_board(site)).await
    }

    async fn upgraded(mut self) -> Self {
        let mut club = self.site.club;
        club.site.relay.stop().await.unwrap();
        club.site.world = club.site.world.upgraded().await;
        club.site.relay = start_relay(&club.site.world, &club.site.config, "").await;
        self.site.club = club;
        self.site.wait(1).await;
        self
    }

    async fn resize_board(&mut self, places: &str) {
        self.propose_places("board", places).await;
        self.site
            .decide_on_rules(&self.group, &mut self.members, "yes")
            .await;
    }

    /// Calls the election that the form suggests. Each member has a ballot of seats, and everybody on a ballot stands.
    async fn elect(&mut self, ballots: &[&[usize]]) -> String {
        self.review(WES, ELECTION, &[]).await;
        let election = self.sign(WES).await;
        let path = at(&self.group, &election);
        for (seat, member) in (1..).zip(&mut self.members) {
            if ballots.concat().contains(&seat) {
                self.site.act(member, &path, "stand", &[]).await;
            }
        }
        self.site.wait(7 * DAY).await;
        self.mark(ballots).await;
        election
    }

    /// Votes in the newest election, and waits for its result.
    async fn mark(&mut self, ballots: &[&[usize]]) {
        let path = self.site.newest(&self.group).await;
        for (member, ballot) in self.members.iter_mut().zip(ballots) {
            let names: Vec<_> = ballot
                .iter()
                .map(|seat| format!("candidate-{seat}"))
                .collect();
            let marks: Vec<_> = names.iter().map(|name| (name.as_str(), "1")).collect();
            self.site.act(member, &path, "ballot", &marks).await;
        }
        self.site.wait(14 * DAY).await;
        self.site.wait(1).await;
    }
}

#[tokio::test]
async fn directors_who_lost_but_stayed_in_release_0_1_2_are_replaced_after_the_upgrade() {
    let mut shop = Box::pin(Shop::on_release_0_1_2()).await;
    let mut ballots: Vec<&[usize]> = vec![&[1, 2, 3]; 3];
    ballots.resize(7, &[4, 5, 6]);
    let lost = shop.elect(&ballots).await;
    assert_eq!(shop.holders("board").await, [1, 2, 3]);

    let mut shop = Box::pin(shop.upgraded()).await;
    shop.page(WES, &lost)
        .await
        .shows(200, "Call an election for the unfilled places");
    shop.elect(&ballots).await;
    assert_eq!(shop.holders("board").await, [4, 5, 6]);
    shop.request_payment("Stamps", "5")
        .await
        .shows(200, "to decide: Priya Shah");
}

#[tokio::test]
async fn a_board_that_was_made_smaller_in_release_0_1_2_is_replaced_after_the_upgrade() {
    let mut shop = Box::pin(Shop::on_release_0_1_2()).await;
    shop.resize_board("2").await;
    shop.review(WES, ELECTION, &[])
        .await
        .shows(409, "from 3 to 2");

    let mut shop = Box::pin(shop.upgraded()).await;
    shop.elect(&[&[4, 5][..]; 7]).await;
    assert_eq!(shop.holders("board").await, [4, 5]);
}

#[tokio::test]
async fn the_form_ticks_enough_directors_of_a_smaller_board_to_free_a_place() {
    let mut shop = Shop::open().await;
    shop.resize_board("2").await;
    let only_maya = [
        ("outgoing-1", "on"),
        ("places", "1"),
        ("voting-method", "up-to"),
    ];
    let wes = shop
        .page(WES, ELECTION)
        .await
        .send("review", &only_maya)
        .await;
    save_page(wes.shows(422, "Choose at least 2"), "smaller-board");
    shop.elect(&[&[5][..]; 6]).await;
    assert_eq!(shop.holders("board").await, [3, 5]);
}

#[tokio::test]
async fn the_number_of_places_follows_the_ticks_unless_it_is_entered() {
    let mut shop = Shop::open().await;
    shop.resize_board("2").await;
    save_page(shop.page(WES, ELECTION).await, "election-form");
    let all_leave = [
        ("outgoing-1", "on"),
        ("outgoing-2", "on"),
        ("outgoing-3", "on"),
    ];
    shop.review(WES, ELECTION, &all_leave)
        .await
        .shows(200, "2 places");
}

#[tokio::test]
async fn the_forms_explain_a_smaller_board() {
    let mut shop = Shop::open().await;
    let role = shop.page(WES, "propose/role?role=board").await;
    save_page(role.shows(200, "the current holders stay"), "fewer-places");

    shop.resize_board("2").await;
    let all_leave = [
        ("outgoing-1", "on"),
        ("outgoing-2", "on"),
        ("outgoing-3", "on"),
        ("places", "3"),
        ("voting-method", "up-to"),
    ];
    let election = shop.page(WES, ELECTION).await;
    election.send("review", &all_leave).await;
    save_page(
        election.shows(422, "the only possible number"),
        "only-number",
    );
}

#[tokio::test]
async fn a_board_with_powers_gets_its_runoff_and_the_director_who_came_last_leaves_first() {
    let mut shop = Box::pin(Shop::with_overdue_board(site().await)).await;
    let ballots: [&[usize]; 7] = [&[1], &[4, 5], &[4, 5], &[4, 5], &[4, 6], &[4, 6], &[4, 6]];
    let election = shop.elect(&ballots).await;
    assert_eq!(shop.holders("board").await, [2, 3, 4]);
    shop.page(WES, &election)
        .await
        .shows(200, "Go to the run-off");
    shop.mark(&[&[5, 6][..]; 7]).await;
    assert_eq!(shop.holders("board").await, [4, 5, 6]);
}

#[tokio::test]
async fn a_director_who_is_co_opted_during_an_election_can_stand_in_it() {
    let mut shop = Shop::open().await;
    let resign = at(&shop.group, "do/resign");
    shop.site
        .act(
            &mut shop.members[MAYA],
            &resign,
            "review",
            &[("role", "board")],
        )
        .await;
    shop.review(WES, ELECTION, &[]).await;
    let election = shop.sign(WES).await;
    shop.review(LUIS, "propose/appoint?role=board&seat=6", &[])
        .await;
    shop.sign(LUIS).await;
    shop.vote("yes").await;
    assert_eq!(shop.holders("board").await, [2, 3, 6]);

    shop.page(LUIS, &election).await.lacks("form-stand");
    send_filled_in(shop.page(KIM, &election).await, "stand", &[]).await;
    shop.site.club.while_polling(shop.members[KIM].sign()).await;
    shop.site.wait(7 * DAY).await;
    shop.page(PRIYA, &election).await.shows(200, "candidate-6");
}
