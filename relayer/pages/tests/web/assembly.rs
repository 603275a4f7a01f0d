//! A group of nine with a board of two places, for the tests of bylaws, elections and secret ballots.

use folkmoot_api::ballot_box::Request;
use folkmoot_booth::{Memory, Selection, TellerCode};
use folkmoot_group::charter::Delegating;
use folkmoot_rules::SeatId;
use serde::de::DeserializeOwned;

use super::rules_editor::save_bylaws;
use super::setup::Setup;
use super::{Browser, Choice, Club, DAY, Filling, ProposalId, Role, charter, member, signer};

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

impl Club {
    /// Creates the group, which adopts bylaws with these checkboxes as its first proposal. Votes last 3 days.
    pub(super) async fn assembly(checked: &'static [&'static str]) -> Self {
        let setup = Setup::named(format!("assembly with {checked:?}"));
        setup.copy(move || Self::build_assembly(checked)).await
    }

    async fn build_assembly(checked: &[&str]) -> Self {
        let (mut club, mut charter) = (Self::open().await, charter(3));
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
        club.propose_edits(&mut eve).await;
        club.approves(1).await;
        club
    }

    pub(super) async fn skip(&self, days: u64) {
        self.world.advance(days * DAY).await;
        self.settles().await;
    }

    pub(super) async fn approves(&self, proposal: u64) {
        for name in &NAMES[..5] {
            self.world
                .cast(
                    &self.relay,
                    name,
                    &self.group,
                    ProposalId(proposal),
                    Choice::Yes,
                )
                .await;
        }
        self.waits(std::time::Duration::from_secs(60)).await;
        self.settles().await;
        self.skip(3).await;
    }

    pub(super) async fn visit(&self, name: &'static str, page: &str) -> Browser {
        let mut browser = Browser::of(&self.relay, name).await;
        browser.open(&self.at(page)).await;
        browser
    }

    /// Sends a form, signs its order, and checks that the group accepted it.
    pub(super) async fn signs(
        &self,
        name: &'static str,
        page: &str,
        form: &str,
        fields: &[(&str, &str)],
    ) {
        let mut browser = self.visit(name, page).await;
        self.while_polling(browser.send(form, fields))
            .await
            .shows(200, "form-sign");
        let receipt = self.while_polling(browser.sign()).await.path.clone();
        browser
            .open(&receipt)
            .await
            .shows(200, "data-state=\"counted\"");
    }

    pub(super) async fn booth_input<T: DeserializeOwned>(
        &self,
        name: &'static str,
        file: &str,
    ) -> T {
        serde_json::from_str(&self.visit(name, file).await.shows(200, "").html).unwrap()
    }

    async fn pastes(&self, name: &'static str, page: &str, request: &Request) {
        let output = serde_json::to_string(request).unwrap();
        self.signs(name, page, "booth", &[("booth-output", &output)])
            .await;
    }

    /// Appoints tellers as the second proposal, and has them set up their key.
    pub(super) async fn appoints_tellers(&self) {
        let fields = [
            ("title", "Tellers"),
            ("tellers-1", "on"),
            ("tellers-2", "on"),
            ("tellers-3", "on"),
        ];
        self.signs("Eve", "propose/tellers", "review", &fields)
            .await;
        self.approves(2).await;
        self.sets_up_tellers().await;
    }

    /// Has the first three members set up their key as tellers.
    pub(super) async fn sets_up_tellers(&self) {
        for step in 1..=3 {
            for (seat, name) in (1..=3).zip(NAMES) {
                self.visit(name, "tellers")
                    .await
                    .shows(200, &format!("Step {step} of 3"));
                let ceremony = self.booth_input(name, "tellers.json").await;
                let step = folkmoot_booth::key_step(
                    &ceremony,
                    SeatId(seat),
                    &code_of(name),
                    &Memory::default(),
                );
                self.pastes(name, "tellers", &step.unwrap().request).await;
            }
        }
    }

    pub(super) async fn votes_in_secret(
        &self,
        name: &'static str,
        page: &str,
        seat: u8,
        choice: &Selection,
    ) {
        let paper = self
            .booth_input(name, &format!("{page}/paper.json?for={seat}"))
            .await;
        let ballot = folkmoot_booth::encrypt(&paper, choice, [seat; 32]).unwrap();
        self.pastes(name, &format!("{page}/booth"), &ballot.request)
            .await;
    }

    pub(super) async fn counts(&self, teller: &'static str, page: &str) {
        let (record, now) = (
            self.booth_input(teller, &format!("{page}/ballots.json"))
                .await,
            self.world.now().await,
        );
        let share =
            folkmoot_booth::share(&record, &code_of(teller), &Memory::default(), now).unwrap();
        self.pastes(teller, &format!("{page}/count"), &share.request)
            .await;
    }
}
