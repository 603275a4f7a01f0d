//! A group of nine with a board of two places, for the tests of bylaws, elections and secret ballots.

use folkmoot_api::ballot_box::Request;
use folkmoot_booth::{Memory, Selection, TellerCode};
use folkmoot_group::charter::Delegating;
use folkmoot_rules::SeatId;
use harness::setup::Setup;
use serde::de::DeserializeOwned;

use super::rules_editor::{propose_edits, save_bylaws};
use super::{Choice, Club, Filling, ProposalId, Role, charter, member, signer};

/// The holders of seats 1 to 8. Ann has seat 9, and the first three become tellers.
pub(super) const NAMES: [&str; 8] = ["Eve", "Fay", "Gus", "Hal", "Ida", "Jon", "Kim", "Lou"];

/// The required fields of the bylaws form.
pub(super) const BYLAWS: [(&str, &str); 5] = [
    ("notice-days", "1"),
    ("counting-days", "1"),
    ("demand-percent", "20"),
    ("support-percent", "10"),
    ("max-proxies", "1"),
];

fn code_of(teller: &str) -> TellerCode {
    TellerCode::from_entropy([teller.as_bytes()[0]; 16])
}

/// Creates the group, which adopts bylaws with these checkboxes as its first proposal. Votes last 3 days.
pub(super) async fn open_assembly(checked: &'static [&'static str]) -> Club {
    let setup = Setup::named(format!("assembly with {checked:?}"));
    setup.copy(move || build_assembly(checked)).await
}

async fn build_assembly(checked: &[&str]) -> Club {
    let (mut club, mut charter) = (Club::open().await, charter(3));
    charter.delegation = Delegating::InVotes;
    charter.roles.push(Role {
        name: "board".to_owned(),
        duties: String::new(),
        commitment: String::new(),
        term: None,
        places: 2,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    });
    let seats = NAMES.map(signer).into_iter().chain([member("Ann")]);
    let house = club
        .world
        .create_group("house", charter, seats.collect())
        .await;
    club = club.restarted_for(&[("house", &house)]).await;
    club.group = house;
    club.skip(1).await;
    let fields: Vec<_> = checked
        .iter()
        .map(|name| (*name, "on"))
        .chain(BYLAWS)
        .collect();
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("propose/bylaws")).await;
    save_bylaws(&mut eve, &fields).await;
    propose_edits(&club, &mut eve).await;
    approves(&club, 1).await;
    club
}

pub(super) async fn approves(club: &Club, proposal: u64) {
    for name in &NAMES[..5] {
        club.world
            .cast(
                &club.relay,
                name,
                &club.group,
                ProposalId(proposal),
                Choice::Yes,
            )
            .await;
    }
    club.waits(std::time::Duration::from_secs(60)).await;
    club.settles().await;
    club.skip(3).await;
}

pub(super) async fn booth_input<T: DeserializeOwned>(
    club: &Club,
    name: &'static str,
    file: &str,
) -> T {
    serde_json::from_str(&club.opens(name, file).await.shows(200, "").html).unwrap()
}

async fn pastes(club: &Club, name: &'static str, page: &str, request: &Request) {
    let output = serde_json::to_string(request).unwrap();
    club.signs(name, page, "booth", &[("booth-output", &output)])
        .await;
}

/// Appoints tellers as the second proposal, and has them set up their key.
pub(super) async fn appoints_tellers(club: &Club) {
    let fields = [
        ("title", "Tellers"),
        ("tellers-1", "on"),
        ("tellers-2", "on"),
        ("tellers-3", "on"),
    ];
    club.signs("Eve", "propose/tellers", "review", &fields)
        .await;
    approves(club, 2).await;
    sets_up_tellers(club).await;
}

/// Has the first three members set up their key as tellers.
pub(super) async fn sets_up_tellers(club: &Club) {
    for step in 1..=3 {
        for (seat, name) in (1..=3).zip(NAMES) {
            club.opens(name, "tellers")
                .await
                .shows(200, &format!("Step {step} of 3"));
            let ceremony = booth_input(club, name, "tellers.json").await;
            let step = folkmoot_booth::key_step(
                &ceremony,
                SeatId(seat),
                &code_of(name),
                &Memory::default(),
            );
            pastes(club, name, "tellers", &step.unwrap().request).await;
        }
    }
}

pub(super) async fn votes_in_secret(
    club: &Club,
    name: &'static str,
    page: &str,
    seat: u8,
    choice: &Selection,
) {
    let paper = booth_input(club, name, &format!("{page}/paper.json?for={seat}")).await;
    let ballot = folkmoot_booth::encrypt(&paper, choice, [seat; 32]).unwrap();
    pastes(club, name, &format!("{page}/booth"), &ballot.request).await;
}

pub(super) async fn counts_as_teller(club: &Club, teller: &'static str, page: &str) {
    let (record, now) = (
        booth_input(club, teller, &format!("{page}/ballots.json")).await,
        club.world.now().await,
    );
    let share = folkmoot_booth::share(&record, &code_of(teller), &Memory::default(), now).unwrap();
    pastes(club, teller, &format!("{page}/count"), &share.request).await;
}
