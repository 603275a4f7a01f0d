//! A members-only club whose treasurer keeps the books through the REST API, month after month.

use std::num::NonZeroU32;
use std::path::Path;

use folkmoot_daemon::config::Site;
use folkmoot_daemon::relay::Relay;
use folkmoot_group::msg::{ExecuteMsg, GroupView, ProposalId, QueryMsg};
use folkmoot_mail::Mail;
use folkmoot_rules::Choice;
use harness::browser::Browser;
use harness::club::NewClub;
use harness::keys::key_of;
use harness::mailbox::Mailbox;
use harness::world::{DAY, World};
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use crate::common::{Failure, pick};
use crate::group_size::site::mail_server;
use crate::group_size::{data, default_site};

const MEMBERS: usize = 60;
/// In each month.
const PAYMENTS: usize = 3;
/// In cents a month.
const DUES: i64 = 1_500;
const TREASURER: &str = "Eve";
/// This member confirms entries, and her vote meets the quorum.
const SECOND: &str = "Ann";

pub struct Bookkeeper {
    world: World,
    relay: Relay,
    treasurer: Browser,
    group: String,
    /// Each member's name and reference, as the bank prints them.
    payers: Vec<String>,
    /// At the bank, in cents.
    balance: i64,
}

/// A statement's day, description and cents.
type Row = (Date, String, i64);

fn euros(cents: i64) -> String {
    format!("{:.2}", cents as f64 / 100.0)
}

impl Bookkeeper {
    pub async fn found() -> Result<Self, Failure> {
        let world = World::with(&["founder", "carrier", SECOND]).await;
        let mut config = world.config("relay.db");
        config.limits.max_acts_per_day = NonZeroU32::MAX;
        config.limits.max_requests_per_minute = NonZeroU32::MAX;
        config.pages = Some(Site {
            code_id: Some(1),
            founders: vec![key_of(TREASURER)],
            mail: Some(Mail::new(
                &mail_server(&Mailbox::open()),
                "club@example.org",
            )?),
            ..Site::default()
        });
        let relay = world.relay_from(&config, &[]).await;
        settle(&relay).await?;
        let mut treasurer = Browser::of(&relay, TREASURER).await;
        treasurer.sign_in("/my-data").await;
        let others =
            (2..MEMBERS).map(|nth| format!("{},{}", data::name(nth), key_of(&data::key_name(nth))));
        let list = format!(
            "Name,Wallet\nAnn Lee,{}\n{}",
            world.address(SECOND),
            others.collect::<Vec<_>>().join("\n")
        );
        let answers = [
            ("preset", "consumer-cooperative"),
            ("budget", "1000"),
            ("quorum", "1"),
            ("period", "3"),
            ("currency", "EUR"),
            ("members", list.as_str()),
        ];
        let new_club = NewClub::new("Rowing Club", &["Evelyn Oakes"]).with(&answers);
        let is_founded = std::cell::Cell::new(false);
        let founding = async {
            let group = new_club.create(&mut treasurer).await;
            is_founded.set(true);
            group
        };
        let following = async {
            while !is_founded.get() {
                settle(&relay).await?;
                tokio::time::sleep(std::time::Duration::from_millis(50)).await;
            }
            settle(&relay).await
        };
        let (group, followed) = tokio::join!(founding, following);
        followed?;
        let mut club = Self {
            world,
            relay,
            treasurer,
            group,
            payers: Vec::new(),
            balance: 0,
        };
        club.set_dues().await?;
        club.subscribe(config.pages_database()?.name()).await?;
        Ok(club)
    }

    async fn subscribe(&self, database: &Path) -> Result<(), Failure> {
        let mut keys = vec![key_of(TREASURER), self.world.address(SECOND)];
        keys.extend((2..MEMBERS).map(|nth| key_of(&data::key_name(nth))));
        let club = default_site::Population {
            address: self.group.clone(),
            keys,
            proposals: Vec::new(),
        };
        default_site::subscribe(database, &club, self.world.now().await).await?;
        self.send_mail().await;
        Ok(())
    }

    /// The relayer's clock stands still, so it starts no round by itself.
    pub async fn send_mail(&self) {
        let pages = self.relay.site().expect("the relayer serves the web app");
        pages.send_mail().await;
    }

    async fn set_dues(&mut self) -> Result<(), Failure> {
        let rate = json!({ "amount": DUES, "every": "month", "first_day": self.today().await?.to_string() });
        self.post("books/dues", json!({ "rate": rate })).await?;
        let arrears = self.get("books/arrears?limit=100").await?;
        for account in arrears["items"].as_array().into_iter().flatten() {
            let [name, reference] =
                ["name", "reference"].map(|field| account[field].as_str().unwrap_or_default());
            self.payers.push(format!("{name} {reference}"));
        }
        match self.payers.len() {
            MEMBERS => Ok(()),
            count => Err(format!("{count} of {MEMBERS} members owe dues").into()),
        }
    }

    /// Approves and makes the month's payments, and then imports and records its statement.
    pub async fn live_month(&mut self, month: usize) -> Result<(), Failure> {
        if month > 0 {
            let today = self.today().await?;
            self.wait(u64::try_from(today.days_in_month() - today.day() + 1)?)
                .await?;
        }
        let first = self.today().await?;
        let day = |number: usize| Date::new(first.year(), first.month(), number as i8);
        let mut rows = Vec::new();
        // The first month has no money to spend yet.
        for nth in (month * PAYMENTS..(month + 1) * PAYMENTS).filter(|_| month > 0) {
            let (payee, cents) = self.approve_payment(nth).await?;
            rows.push((day(6)?, payee, -cents));
        }
        self.wait(5).await?;
        let status = self.get("books").await?;
        for payment in status["to_pay"].as_array().into_iter().flatten() {
            self.post(
                "books/mark-paid",
                json!({ "id": payment["id"], "reference": format!("TX-{month}") }),
            )
            .await?;
        }
        self.wait(22).await?;
        for (nth, payer) in (month * MEMBERS..).zip(&self.payers) {
            // One member in twenty misses a month, and some other income arrives instead.
            let (text, cents) = match pick(nth, 20, 20) {
                0 => (data::title(nth), 500 + pick(nth, 21, 20_000) as i64),
                _ => (payer.clone(), DUES),
            };
            rows.push((day(1 + pick(nth, 22, 27))?, text, cents));
        }
        rows.push((day(27)?, "Account fee".to_owned(), -450));
        self.import(rows).await
    }

    /// Imports and records a run of equal direct debits, all of today.
    pub async fn collect_dues(&mut self, count: usize) -> Result<(), Failure> {
        let today = self.today().await?;
        let payers = self.payers.iter().cycle().take(count).enumerate();
        let mut rows: Vec<Row> = payers
            .map(|(nth, payer)| (today, format!("Mandate {nth} {payer}"), DUES))
            .collect();
        rows.push((today, "Account fee".to_owned(), -450));
        self.import(rows).await
    }

    async fn approve_payment(&self, nth: usize) -> Result<(String, i64), Failure> {
        let name = format!("{} Ltd", data::name(1_000 + pick(nth, 23, 25)));
        let cents = 1_000 + pick(nth, 24, 25_000) as i64;
        let request = json!({ "payee": { "supplier": { "name": name } }, "amount": cents, "description": data::title(nth) });
        self.sign("books/payments", request).await?;
        let view: GroupView = self
            .world
            .client
            .smart(&self.group, &QueryMsg::Group {})
            .await?;
        self.world
            .vote(SECOND, &self.group, ProposalId(view.proposals), Choice::Yes)
            .await;
        Ok((name, cents))
    }

    async fn import(&mut self, mut rows: Vec<Row>) -> Result<(), Failure> {
        rows.sort_by_key(|(day, ..)| *day);
        let mut lines = vec!["Date,Description,Amount,Balance".to_owned()];
        for (day, text, cents) in rows {
            self.balance += cents;
            lines.push(format!(
                "{day},{text},{},{}",
                euros(cents),
                euros(self.balance)
            ));
        }
        let content = cosmwasm_std::to_base64(lines.join("\n"));
        self.post("books/statement", json!({ "content": content }))
            .await?;
        self.enter("books/statement/record", json!({})).await?;
        let statement = self.get("books/statement").await?;
        let rows = statement["rows"].as_array();
        let fee = rows
            .and_then(|rows| rows.last())
            .ok_or("the statement has no rows")?;
        self.enter(
            "books/statement/record",
            json!({ "rows": [fee["id"]], "charges": true }),
        )
        .await
    }

    /// Fails unless the books agree with the bank.
    pub async fn check(&self) -> Result<String, Failure> {
        let bank = self.get("books").await?["bank"].take();
        let report = self.get("books/report").await?;
        if bank["agrees"] != true || report["bank"]["expected_balance"] != self.balance {
            return Err(format!("{bank} {report}").into());
        }
        Ok(bank["summary"].to_string())
    }

    pub async fn record_takings(&self, nth: usize) -> Result<(), Failure> {
        self.enter(
            "books/income",
            json!({ "amount": 30_000 + nth, "description": data::title(nth) }),
        )
        .await
    }

    pub async fn open(&mut self, page: &str) {
        self.treasurer
            .open(&format!("/groups/{}/{page}", self.group))
            .await
            .shows(200, "");
    }

    async fn today(&self) -> Result<Date, Failure> {
        let now = Timestamp::from_second(self.world.now().await.cast_signed())?;
        Ok(TimeZone::UTC.to_datetime(now).date())
    }

    async fn wait(&mut self, days: u64) -> Result<(), Failure> {
        self.world.advance(days * DAY).await;
        settle(&self.relay).await?;
        // This refills the rate limits, and the visit renews the session.
        self.world.clock.advance(std::time::Duration::from_secs(60));
        settle(&self.relay).await?;
        self.treasurer.open("/account").await;
        Ok(())
    }

    async fn enter(&self, route: &str, body: Value) -> Result<(), Failure> {
        let ExecuteMsg::RecordEntry(entry) = self.sign(route, body).await? else {
            return Err(format!("{route} prepared no entry").into());
        };
        self.world
            .call(SECOND, &self.group, &ExecuteMsg::ConfirmEntry(entry))
            .await?;
        settle(&self.relay).await
    }

    async fn sign(&self, route: &str, body: Value) -> Result<ExecuteMsg, Failure> {
        let act = self.post(route, body).await?["act"].take();
        let wallet = key_of(TREASURER);
        let mut form = self
            .post("order-form", json!({ "wallet": wallet, "act": act }))
            .await?;
        let signature = self
            .treasurer
            .sign_as(TREASURER, form["text"].as_str().unwrap_or_default());
        form["order"]["signatures"] = json!([{ "wallet": wallet, "signature": signature }]);
        self.post("orders", form["order"].take()).await?;
        settle(&self.relay).await?;
        Ok(serde_json::from_value(act)?)
    }

    async fn get(&self, route: &str) -> Result<Value, Failure> {
        let path = format!("/api/v1/groups/{}/{route}", self.group);
        accepted(route, self.treasurer.api_get(&path).await)
    }

    pub async fn post(&self, route: &str, body: Value) -> Result<Value, Failure> {
        let path = format!("/api/v1/groups/{}/{route}", self.group);
        accepted(route, self.treasurer.api_post(&path, &body).await)
    }
}

fn accepted(route: &str, (status, response): (u16, Value)) -> Result<Value, Failure> {
    match status {
        200..300 => Ok(response),
        _ => Err(format!("{route}: {response}").into()),
    }
}

async fn settle(relay: &Relay) -> Result<(), Failure> {
    relay.settle().await?;
    relay.refresh_pages().await?;
    Ok(())
}
