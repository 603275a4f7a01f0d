//! Two private clubs with books in dollars and no member in common, and their joint venture.

pub mod books;
mod links;
mod oversight;
mod partners;

use folkmoot_daemon::config::{Config, Secret, Site};
use folkmoot_group::msg::{GroupView, QueryMsg, SeatSpec, Standing};
use folkmoot_group::wallet::Holder;
use folkmoot_mail::Mail;
use folkmoot_presets::{Preset, Setting};
use folkmoot_services::founding::links::ANYBODY;
use folkmoot_services::rules::JointRule;
use folkmoot_services::secret::random_token;
use serde_json::json;

pub use self::links::{Backup, settle_sites};
pub use self::oversight::NOT_STARTED;
pub use self::partners::BARBECUE;
use crate::browser::{Browser, between, form};
use crate::club::{Club, HIKERS, NewClub, SWIMMERS};
use crate::keys::wallet_of;
use crate::mailbox::Mailbox;
use crate::port::ReservedPort;
use crate::setup::{Part, Parts, Setup, array};
use crate::site::DefaultSite;
use crate::world::World;

/// The Hikers put in $400 and hold the account, and the Swimmers put in $200.
pub const TERMS: [(&str, &str); 4] = [
    ("name", "Summer Committee"),
    ("share", "400"),
    ("partner-1", "Swimmers"),
    ("share-1", "200"),
];

pub struct Venture {
    pub club: Club,
    pub hikers: String,
    pub swimmers: String,
    /// Empty until the venture exists.
    pub venture: String,
    /// A restart keeps the site's address.
    port: Option<ReservedPort>,
}

impl Parts for Venture {
    fn into_parts(self) -> Vec<Part> {
        vec![self.into_part(Vec::new())]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [part] = array(parts);
        Self::from_part(part).0
    }
}

impl Parts for (Venture, [Browser; 3], [Browser; 3]) {
    fn into_parts(self) -> Vec<Part> {
        let (site, hikers, swimmers) = self;
        vec![site.into_part(hikers.into_iter().chain(swimmers).collect())]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [part] = array(parts);
        let (site, mut hikers) = Venture::from_part(part);
        let swimmers = hikers.split_off(3);
        (site, array(hikers), array(swimmers))
    }
}

/// The paths of a plan's page and of its partners' links.
pub struct Planned {
    pub page: String,
    pub links: Vec<String>,
}

pub fn at(group: &str, page: &str) -> String {
    format!("/groups/{group}/{page}")
}

impl Planned {
    pub fn shown_to(browser: &mut Browser) -> Self {
        let html = &browser.shows(200, "shown only once").html;
        let secrets = html
            .split("/partner/")
            .skip(1)
            .map(|rest| between(rest, "", "<"));
        Self {
            page: format!("/ventures/{}", between(html, "action=\"/ventures/", "\"")),
            links: secrets.map(|secret| format!("/partner/{secret}")).collect(),
        }
    }
}

impl Venture {
    pub fn into_part(self, browsers: Vec<Browser>) -> Part {
        Part {
            club: self.club,
            port: self.port,
            groups: vec![self.hikers, self.swimmers, self.venture],
            browsers,
        }
    }

    pub fn from_part(part: Part) -> (Self, Vec<Browser>) {
        let [hikers, swimmers, venture] = array(part.groups);
        let site = Self {
            club: part.club,
            hikers,
            swimmers,
            venture,
            port: part.port,
        };
        (site, part.browsers)
    }

    /// Returns the site with the Hikers' and the Swimmers' members, before they have a venture.
    pub async fn clubs() -> (Self, [Browser; 3], [Browser; 3]) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let mut site = Self::empty(vec![ANYBODY.to_owned()]).await;
            let (address, hikers) = site.add_club("Hikers", HIKERS).await;
            site.hikers = address;
            let (address, swimmers) = site.add_club("Swimmers", SWIMMERS).await;
            site.swimmers = address;
            (site, hikers, swimmers)
        };
        SETUP.copy(build).await
    }

    /// Like `clubs`, after both have agreed to [`TERMS`]. Each club's first member represents it. No share has been
    /// transferred.
    pub async fn running() -> (Self, [Browser; 3], [Browser; 3]) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (mut site, mut hikers, mut swimmers) = Self::clubs().await;
            site.agree_on_terms(&mut hikers, &mut swimmers).await;
            (site, hikers, swimmers)
        };
        SETUP.copy(build).await
    }

    pub async fn agree_on_terms(&mut self, hikers: &mut [Browser], swimmers: &mut [Browser]) {
        let plan = self.plan(&mut hikers[0], &self.hikers, &TERMS).await;
        self.agree(&mut swimmers[0], &plan.links[0]).await;
        self.agree(&mut hikers[0], &plan.page).await;
        self.decide(&self.swimmers, swimmers, "yes").await;
        self.decide(&self.hikers, hikers, "yes").await;
        self.venture = Self::started(&mut hikers[0], &plan).await;
    }

    pub async fn empty(founders: Vec<String>) -> Self {
        let setup = Setup::named(format!("empty site for {founders:?}"));
        let build = async move || {
            Self::in_world(World::with(&["founder", "carrier"]).await, founders).await
        };
        setup.copy(build).await
    }

    pub async fn in_world(world: World, founders: Vec<String>) -> Self {
        let port = ReservedPort::any();
        let mailbox = Mailbox::open();
        let site = Site {
            code_id: Some(1),
            founders,
            mail: Some(Mail::new(&mailbox.url, "club@example.org").unwrap()),
            ..Site::default()
        };
        let config = Config {
            pages: Some(site),
            listen: port.address(),
            postgres: faults::new_postgres_database().await.map(Secret),
            ..world.config("relay.db")
        };
        let site = DefaultSite::serving("", world, config, mailbox).await;
        site.settles().await;
        Self {
            port: Some(port),
            ..Self::of(site, Default::default())
        }
    }

    /// Takes the addresses of the Hikers, the Swimmers and their venture.
    pub fn of(site: DefaultSite, [hikers, swimmers, venture]: [String; 3]) -> Self {
        let group = String::new();
        Self {
            club: Club { site, group },
            hikers,
            swimmers,
            venture,
            port: None,
        }
    }

    pub async fn signed_in(&self, name: &'static str) -> Browser {
        let mut browser = Browser::of(&self.club.relay, name).await;
        browser.sign_in("/my-data").await;
        browser
    }

    /// Founds the [usual club](crate::club), with $1,000 in its books. Its first member invites the others by email,
    /// which also subscribes them to its mail.
    pub async fn add_club(&self, name: &str, people: [&'static str; 3]) -> (String, [Browser; 3]) {
        let (group, mut members) = self.gather(&NewClub::new(name, &people), &people).await;
        self.confirm_officers(&group, &mut members).await;
        self.fund(&group, &mut members).await;
        (group, array(members))
    }

    /// Has the first person create a club, and the others join in order.
    pub async fn gather(&self, club: &NewClub, people: &[&'static str]) -> (String, Vec<Browser>) {
        let mut founder = self.signed_in(people[0]).await;
        let group = self.club.create(club, &mut founder).await;
        let mut members = Box::pin(self.club.invite(&mut founder, &group, &people[1..])).await;
        members.insert(0, founder);
        (group, members)
    }

    pub async fn confirm_officers(&self, group: &str, members: &mut [Browser]) {
        Box::pin(self.club.confirm_officers(group, members)).await;
    }

    /// Founds the usual club from a list of its members' keys. `changes` give its name, and replace other answers.
    pub async fn found(
        &self,
        wizard: &str,
        changes: &[(&str, &str)],
        people: [&'static str; 3],
    ) -> (String, [Browser; 3]) {
        let club = NewClub::new("", &people).with(changes);
        let (group, mut members) = self.create_with_keys(wizard, club, people).await;
        self.confirm_officers(&group, &mut members).await;
        (group, members)
    }

    /// Creates a group through the REST API, with only its preset's roles and rules, and no officers.
    pub async fn found_plain_group(
        &self,
        name: &str,
        preset: &str,
        people: [&'static str; 3],
    ) -> (String, [Browser; 3]) {
        let mut members = Vec::new();
        for name in people {
            members.push(self.signed_in(name).await);
        }
        let preset: Preset = preset.parse().unwrap();
        let mut charter = preset.charter(&Setting::default());
        JointRule::default().apply(&mut charter);
        let seats = people.map(|name| SeatSpec {
            name: name.to_owned(),
            holder: Holder::person(vec![wallet_of(name)]),
            standing: Standing::Core,
            weight: None,
        });
        let request = json!({
            "name": name, "charter": charter, "seats": seats, "currency": "USD",
            "bylaws": preset.has_bylaws(), "seed": random_token(),
        });
        let creating = members[0].api_post("/api/v1/groups", &request);
        let (status, created) = self.club.while_polling(creating).await;
        assert!(status < 300, "{created}");
        (
            created["address"].as_str().unwrap().to_owned(),
            array(members),
        )
    }

    async fn create_with_keys(
        &self,
        wizard: &str,
        club: NewClub,
        people: [&'static str; 3],
    ) -> (String, [Browser; 3]) {
        let mut members = Vec::new();
        for name in people {
            members.push(self.signed_in(name).await);
        }
        let club = club.with_keys();
        let creating = Box::pin(club.create_at(wizard, &mut members[0]));
        let group = self.club.while_polling(creating).await;
        (group, array(members))
    }

    pub async fn fund(&self, group: &str, members: &mut [Browser]) {
        let books = at(group, "books");
        let income = [
            ("amount", "1000"),
            ("income-for", "Opening balance"),
            ("date", "2025-12-31"),
        ];
        self.act(&mut members[0], &books, "record-income", &income)
            .await;
        let confirm = form(members[1].open(&books).await, "confirm-entry");
        self.act(&mut members[1], &books, &confirm, &[]).await;
    }

    pub async fn resign(&self, officer: &mut Browser, group: &str, role: &str) {
        self.act(
            officer,
            &at(group, "do/resign"),
            "review",
            &[("role", role)],
        )
        .await;
    }

    pub async fn plan(&self, member: &mut Browser, group: &str, terms: &[(&str, &str)]) -> Planned {
        member.open(&format!("/ventures/new?group={group}")).await;
        Planned::shown_to(member.send("terms", terms).await)
    }

    /// Presses the main button of a link's page or a plan's page.
    pub async fn press_agree(&self, member: &mut Browser, path: &str) {
        let id = form(member.open(path).await.shows(200, "form-agree"), "agree");
        self.club
            .while_polling(member.send(
                &id,
                &[("our-representative", "1"), ("coop-voter", "members")],
            ))
            .await;
    }

    /// Like [`Self::press_agree`], and signs the proposal if one follows.
    pub async fn agree(&self, member: &mut Browser, path: &str) {
        self.press_agree(member, path).await;
        if member.shows(200, "").path.starts_with("/sign/") {
            self.club.while_polling(member.sign()).await.shows(200, "");
        }
    }

    /// Checks that a plan's venture has started, and returns its address.
    pub async fn started(member: &mut Browser, plan: &Planned) -> String {
        member
            .open(&plan.page)
            .await
            .shows(200, "Everybody has agreed");
        between(&member.html, "button primary full\" href=\"/groups/", "\"").to_owned()
    }

    /// Sends a form, and signs what it prepares.
    pub async fn act(
        &self,
        browser: &mut Browser,
        path: &str,
        form: &str,
        fields: &[(&str, &str)],
    ) {
        browser
            .open(path)
            .await
            .prepare(form, fields)
            .await
            .awaits_signature();
        self.club.while_polling(browser.sign()).await;
        // A pending receipt reloads itself in a browser.
        if browser.html.contains("data-state=\"received\"") {
            let receipt = browser.path.clone();
            browser.open(&receipt).await;
        }
    }

    /// Has these members vote on their group's newest proposal while it is open, and returns its path.
    pub async fn decide(&self, group: &str, voters: &mut [Browser], choice: &str) -> String {
        self.wait(1).await;
        let path = at(
            group,
            &format!("proposals/{}", self.view(group).await.proposals),
        );
        for voter in voters {
            voter.open(&path).await.shows(200, "");
            if voter.html.contains("id=\"form-vote\"") {
                let id = format!(
                    "vote{}",
                    between(&voter.html, "name=\"form\" value=\"vote", "\"")
                );
                voter
                    .prepare(&id, &[("choice", choice)])
                    .await
                    .awaits_signature();
                self.club.while_polling(voter.sign()).await;
            }
        }
        self.wait(1).await;
        path
    }

    pub async fn view(&self, group: &str) -> GroupView {
        let client = &self.club.world.client;
        client.smart(group, &QueryMsg::Group {}).await.unwrap()
    }

    pub async fn wait(&self, seconds: u64) {
        self.club.world.advance(seconds).await;
        self.club.settles().await;
    }
}
