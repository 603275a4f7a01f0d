//! The Valley Federation. Fern founded it, Tess is its treasurer and Cora its chair. Dana is the delegate of the Bakery,
//! Milo of the Mill, and Hana of the Hikers. Each co-op owes $120 a year, apart from the Bakery's $300.

use folkmoot_services::secret::id_of;
use harness::club::NewClub;
use harness::setup::{Part, Parts, Setup, array};
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use crate::Browser;
use crate::bank_accounts::set_account;
use crate::books_api::submit;

pub(super) const BAKERY: u32 = 4;
pub(super) const MILL: u32 = 5;
pub(super) const HIKERS: u32 = 6;
pub(super) const BANK: &str = "Valley Bank 111";

const PEOPLE: &str = "Name;Email;Office
Tess;tess@example.org;Treasurer
Cora;cora@example.org;Chair
Bakery;dana@example.org;
Mill;milo@example.org;
Hikers;hana@example.org;";

pub(super) struct Valley {
    pub(super) address: String,
    pub(super) tess: Browser,
    pub(super) cora: Browser,
    /// Dana, Milo and Hana.
    pub(super) delegates: [Browser; 3],
}

/// The site, the federation, and the members of the Hikers and the Swimmers, who have a venture.
struct Founded(Venture, Valley, [Browser; 3], [Browser; 3]);

impl Parts for Founded {
    fn into_parts(self) -> Vec<Part> {
        let Self(site, valley, hikers, swimmers) = self;
        let mut browsers = vec![valley.tess, valley.cora];
        browsers.extend([valley.delegates, hikers, swimmers].into_iter().flatten());
        let mut part = site.into_part(browsers);
        part.groups.push(valley.address);
        vec![part]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [mut part] = array(parts);
        let address = part.groups.pop().unwrap();
        let (site, mut browsers) = Venture::from_part(part);
        let swimmers = array(browsers.split_off(8));
        let hikers = array(browsers.split_off(5));
        Self(site, Valley::of(address, browsers), hikers, swimmers)
    }
}

/// Returns the wizard's field that asks whether a row with an office is a person or a co-op.
pub(super) fn row_question(name: &str) -> String {
    format!("first-officer-row-{}", id_of(name))
}

/// Has a REST route prepare an action, and the member sign it.
pub(super) async fn sign_prepared(site: &Venture, member: &Browser, path: &str, body: Value) {
    let (status, prepared) = member.api_post(path, &body).await;
    assert!(status < 300, "{path}: {prepared}");
    submit(&site.club, member, member.name(), &prepared).await;
}

pub(super) async fn assert_refused(member: &Browser, path: &str, body: Value, code: &str) {
    let (status, problem) = member.api_post(path, &body).await;
    assert!(
        status >= 400 && problem.to_string().contains(code),
        "{status}: {problem}"
    );
}

impl Valley {
    fn of(address: String, browsers: Vec<Browser>) -> Self {
        let [tess, cora, dana, milo, hana] = array(browsers);
        Self {
            address,
            tess,
            cora,
            delegates: [dana, milo, hana],
        }
    }

    pub(super) async fn founded() -> (Venture, Self, [Browser; 3], [Browser; 3]) {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let (site, hikers, swimmers) = Venture::running().await;
            let valley = Box::pin(Self::found(&site)).await;
            Founded(site, valley, hikers, swimmers)
        };
        let Founded(site, valley, hikers, swimmers) = SETUP.copy(build).await;
        (site, valley, hikers, swimmers)
    }

    /// Founds it without a vote, with reserves of $6,000.
    pub(super) async fn found(site: &Venture) -> Self {
        let mut fern = site.signed_in("Fern").await;
        let [tess, cora] = ["Tess", "Cora"].map(row_question);
        let answers = [
            ("preset", "federation-with-dues"),
            ("members", PEOPLE),
            (&tess, "person"),
            (&cora, "person"),
        ];
        let federation = NewClub::new("Valley Federation", &["Fern"]).with(&answers);
        let address = site.club.create(&federation, &mut fern).await;
        let people = ["Tess", "Cora", "Dana", "Milo", "Hana"];
        let browsers = Box::pin(site.club.invite(&mut fern, &address, &people)).await;
        let mut valley = Self::of(address, browsers);
        for delegate in &valley.delegates[..2] {
            let path = valley.api("first-officers/confirm");
            sign_prepared(site, delegate, &path, json!({ "members": [2, 3] })).await;
        }
        Box::pin(set_account(
            &mut valley.tess,
            &mut valley.cora,
            &valley.address,
            BANK,
        ))
        .await;
        valley
            .record(
                site,
                json!({ "amount": 600_000, "description": "Reserves" }),
            )
            .await;
        for (account, amount) in [(None, 12_000), (Some(BAKERY), 30_000)] {
            let rate = json!({ "amount": amount, "every": "year", "first_day": "2026-01-01" });
            valley
                .correct(json!({ "rate": { "account": account, "rate": rate } }))
                .await;
        }
        valley
    }

    pub(super) fn at(&self, page: &str) -> String {
        at(&self.address, page)
    }

    pub(super) fn api(&self, route: &str) -> String {
        format!("/api/v1{}", self.at(route))
    }

    /// The treasurer records income, and the chair confirms it. Neither has a vote.
    pub(super) async fn record(&self, site: &Venture, income: Value) {
        sign_prepared(site, &self.tess, &self.api("books/income"), income).await;
        let (_, books) = self.cora.api_get(&self.api("books")).await;
        let entry = json!({ "id": books["to_confirm"][0]["id"] });
        sign_prepared(site, &self.cora, &self.api("books/confirm"), entry).await;
    }

    pub(super) async fn correct(&self, change: Value) {
        let correction = json!({ "change": change, "reason": "As agreed" });
        let (_, answer) = self
            .tess
            .api_post(&self.api("books/corrections"), &correction)
            .await;
        assert_eq!(answer["is_waiting"], false, "{answer}");
    }

    pub(super) async fn reference(&self, account: u32) -> String {
        let (_, account) = self
            .tess
            .api_get(&self.api(&format!("books/accounts/{account}")))
            .await;
        account["reference"].as_str().unwrap().to_owned()
    }

    /// Lists the accounts that owe anything, such as `Mill 12000`.
    pub(super) async fn debts(&self) -> Vec<String> {
        let mut all = self.list("books/accounts", "owed").await;
        all.retain(|line| !line.ends_with(" 0"));
        all
    }

    /// Lists the co-ops, such as `Mill delegate`.
    pub(super) async fn coops(&self) -> Vec<String> {
        self.list("federation/members", "state").await
    }

    async fn list(&self, route: &str, field: &str) -> Vec<String> {
        let (status, page) = self.tess.api_get(&self.api(route)).await;
        assert_eq!(status, 200, "{page}");
        let items = page["items"].as_array().unwrap().iter();
        let mut lines: Vec<_> = items
            .map(|item| {
                ["name", field]
                    .map(|key| item[key].as_str().unwrap())
                    .join(" ")
            })
            .collect();
        lines.sort();
        lines
    }

    /// The chair sends one of the federation's forms, and signs the proposal.
    pub(super) async fn propose(&mut self, site: &Venture, page: &str, fields: &[(&str, &str)]) {
        let path = self.at(page);
        Box::pin(site.act(&mut self.cora, &path, "review", fields)).await;
    }

    /// The delegates vote for the newest proposal, starting with the one at index `first`.
    pub(super) async fn agree(&mut self, site: &Venture, first: usize) {
        Box::pin(site.decide(&self.address, &mut self.delegates[first..], "yes")).await;
    }

    /// The chair mails a batch's only invitation, and the person joins.
    pub(super) async fn welcome(
        &mut self,
        site: &Venture,
        batch: u32,
        name: &'static str,
    ) -> Browser {
        let people = [name];
        let joined = site
            .club
            .invite_batch(&mut self.cora, &self.address, batch, &people);
        Box::pin(joined).await.remove(0)
    }
}
