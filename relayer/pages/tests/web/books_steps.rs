//! The steps over REST that the tests of statements, dues and mistakes share. Eve keeps the books, and Bo confirms.

use cosmwasm_std::Binary;
use serde_json::{Value, json};

use super::Browser;
use super::books_api::submit;
use super::coop::Coop;

pub(super) struct Books {
    pub(super) coop: Coop,
    /// Ada, Bo and Cy, who have seats 2 to 4.
    pub(super) members: [Browser; 3],
}

impl Books {
    pub(super) async fn new() -> Self {
        let (coop, members) = Coop::with_members("members").await;
        Self { coop, members }
    }

    pub(super) async fn with_vacant_offices() -> Self {
        let (coop, members) = Coop::with_vacant_offices("members").await;
        Self { coop, members }
    }

    fn browser(&self, name: &str) -> &Browser {
        let place = ["Ada", "Bo", "Cy"].iter().position(|known| *known == name);
        place.map_or(&self.coop.eve, |place| &self.members[place])
    }

    pub(super) async fn get(&self, name: &str, route: &str) -> Value {
        let (status, response) = self.browser(name).api_get(&self.coop.api(route)).await;
        assert_eq!(status, 200, "{route}: {response}");
        response
    }

    pub(super) async fn post(&self, name: &str, route: &str, body: Value) -> Value {
        let (status, response) = self
            .browser(name)
            .api_post(&self.coop.api(route), &body)
            .await;
        assert!(status < 300, "{route}: {response}");
        response
    }

    /// Returns the problem as text.
    pub(super) async fn refused(&self, name: &str, route: &str, body: Value, code: &str) -> String {
        let (_, problem) = self
            .browser(name)
            .api_post(&self.coop.api(route), &body)
            .await;
        assert_eq!(
            problem["type"],
            format!("/problems/{code}"),
            "{route}: {problem}"
        );
        problem.to_string()
    }

    pub(super) async fn sign(&self, name: &str, route: &str, body: Value) -> Value {
        let prepared = self.post(name, route, body).await;
        submit(&self.coop.club, &self.coop.eve, name, &prepared).await;
        prepared
    }

    pub(super) async fn confirm(&self) {
        let status = self.get("Bo", "books").await;
        self.sign(
            "Bo",
            "books/confirm",
            json!({ "id": status["to_confirm"][0]["id"] }),
        )
        .await;
    }

    /// Records an entry, and has it confirmed.
    pub(super) async fn enter(&self, route: &str, body: Value) {
        self.sign("Eve", route, body).await;
        self.confirm().await;
    }

    pub(super) async fn income(&self, cents: u64, date: &str, payer: Option<u32>) {
        let income =
            json!({ "amount": cents, "description": "Takings", "date": date, "payer": payer });
        self.enter("books/income", income).await;
    }

    /// Imports a file, and returns the statement.
    pub(super) async fn import(&self, file: &str) -> Value {
        let content = Binary::from(file.as_bytes());
        self.post("Eve", "books/statement", json!({ "content": content }))
            .await;
        self.get("Eve", "books/statement").await
    }

    /// Like [`Self::import`], and confirms that positive amounts are income if that is asked.
    pub(super) async fn import_rows(&self, rows: &[&str]) -> Value {
        let file = format!("Date,Description,Amount\n{}", rows.join("\n"));
        let statement = self.import(&file).await;
        if statement["question"].is_null() {
            return statement;
        }
        let answer = json!({ "answer": "positive-is-in" });
        self.post("Eve", "books/statement/reading", answer).await
    }

    pub(super) async fn balance(&self) -> Value {
        self.get("Eve", "books").await["balance"].take()
    }

    /// Has the members approve a supplier's bill.
    pub(super) async fn approve(&mut self, supplier: &str, cents: u64) {
        let payee = json!({ "supplier": { "name": supplier } });
        let request = json!({ "payee": payee, "amount": cents, "description": "Supplies" });
        self.sign("Ada", "books/payments", request).await;
        self.pass().await;
    }

    /// Passes the newest proposal, and returns its page.
    pub(super) async fn pass(&mut self) -> String {
        self.coop.passes(&mut self.members, "").await
    }
}

/// Returns one field of each item in a list.
pub(super) fn column(list: &Value, field: &str) -> Value {
    list.as_array()
        .unwrap()
        .iter()
        .map(|item| item[field].clone())
        .collect()
}
