//! Every POST route only prepares something to sign, is sent three times here, or is listed with a reason.

use cosmwasm_std::Binary;
use serde_json::{Value, json};

use super::{MARK, busy_coop, changed, tables, with_two_copies};
use crate::DAY;
use crate::books_steps::Books;

const GROUP: &str = "/api/v1/groups/{group}/";

/// A route with such a result only prepares a message. `stale_entries` tests what happens when that is signed twice.
const PREPARED: [&str; 12] = [
    "PreparedAct",
    "PreparedList",
    "BallotForm",
    "OrderForm",
    "BankDetailsForm",
    "SignInChallenge",
    "ProposalSpec",
    "RulesProposal",
    "VentureProposal",
    "ListReview",
    "Texts",
    "PartnerInvitation",
];

/// The ends of the other routes that aren't sent here, by reason.
const EXCEPTIONS: [(&str, &[&str]); 5] = [
    (
        "a signature counts once, and a signed order or ballot gets its first receipt",
        &[
            "/orders",
            "/ballots",
            "/sign",
            "/signatures",
            "/sign-in",
            "/join/{token}",
            "/links/pairing",
            "/links/{id}/revoke",
            "/links/{id}/sync",
        ],
    ),
    (
        "a group's address follows from the request, and an archive is refused by a group that has data",
        &[
            "/v1/groups",
            "/complete-groups",
            "/founder-check",
            "/archive/import",
        ],
    ),
    (
        "it ends the caller's session or erases her data",
        &["/sign-out", "/my-data/erase"],
    ),
    (
        "it answers a waiting step by its ID, which this co-op doesn't have",
        &[
            "/balances/{id}/confirm",
            "/to-check/confirm",
            "/to-check/object",
            "/bank-account/apply",
            "/bank-account/object",
            "/bank-account/withdraw",
            "/bank-details/keep",
            "/books/opening",
            "/books/opening/discard",
            "/join-requests/decline",
            "/partner-links",
            "/ventures/{id}/sites",
            "/storage/unused/delete",
            "/meetings/{id}/set-aside",
        ],
    ),
    (
        "it needs other rules, a venture, a host, people without a seat or a meeting that has begun",
        &[
            "/federation/pass-vote",
            "/meeting-demands",
            "/meeting-demands/{id}/support",
            "/meeting-demands/{id}/withdraw",
            "/member-list/changes",
            "/member-list/answer",
            "/partners",
            "/quota",
            "/invitations/{id}/links",
            "/meetings/{id}/adjourn",
            "/meetings/{id}/attendance",
            "/meetings/{id}/check-in",
            "/meetings/{id}/minutes",
            "/meetings/{id}/record",
            "/meetings/{id}/nominations",
            "/meetings/{id}/notice",
        ],
    ),
];

struct Run {
    books: Books,
    sent: Vec<String>,
    faults: Vec<String>,
}

impl Run {
    /// Has Eve send a request three times, and returns its result. `MARK` in the body gets a number.
    async fn send(&mut self, route: &str, id: &Value, body: Value) -> Value {
        self.send_as(None, route, id, body).await
    }

    async fn send_as(
        &mut self,
        member: Option<usize>,
        route: &str,
        id: &Value,
        body: Value,
    ) -> Value {
        let template = if route.starts_with('/') {
            format!("/api/v1{route}")
        } else {
            format!("{GROUP}{route}")
        };
        let id = id.as_str().map_or_else(|| id.to_string(), str::to_owned);
        let path = template
            .replace("{group}", &self.books.coop.group)
            .replace("{id}", &id);
        let mark = format!("{MARK}{:03}", self.sent.len());
        let body: Value = serde_json::from_str(&body.to_string().replace(MARK, &mark)).unwrap();
        self.sent.push(template);
        let books = &self.books;
        let caller = member.map_or(&books.coop.eve, |member| &books.members[member]);
        let (one, other) =
            tokio::join!(caller.api_post(&path, &body), caller.api_post(&path, &body));
        let after = tables(books).await;
        let third = caller.api_post(&path, &body).await;
        let later = tables(books).await;
        let (accepted, other) = if one.0 <= other.0 {
            (one, other)
        } else {
            (other, one)
        };
        let doubled = with_two_copies(&after, &mark);
        let repeated = changed(&after, &later);
        if accepted.0 >= 300 || other.0.max(third.0) >= 500 {
            self.faults
                .push(format!("{route}: {accepted:?}, {}, {}", other.0, third.0));
        } else if !doubled.is_empty() || (other.0 < 300 && accepted.1["id"] != other.1["id"]) {
            self.faults.push(format!(
                "{route}: twice at once, it has two results or two rows in {doubled:?}"
            ));
        } else if !repeated.is_empty() {
            self.faults
                .push(format!("{route}: sent again, it changes {repeated:?}"));
        }
        accepted.1
    }

    async fn create(&mut self, route: &str, body: Value) -> Value {
        self.send(route, &Value::Null, body).await
    }

    async fn keep_books(&mut self) {
        let status = self.books.get("Eve", "books").await;
        let payment = |place: usize| status["to_pay"][place]["id"].clone();
        self.create("books/cancel", json!({ "id": payment(0) }))
            .await;
        self.create(
            "books/mark-paid",
            json!({ "id": payment(1), "reference": MARK }),
        )
        .await;
        let step = json!({ "record": { "amount": 100, "reference": MARK } });
        self.create(
            "books/transfers",
            json!({ "id": payment(2), "role": "payer", "version": 0, "step": step }),
        )
        .await;
        let file =
            Binary::from(b"Date,Description,Amount\n2026-01-02,Raffle,30.00\n2026-01-03,Fee,-1.00");
        self.create("books/statement", json!({ "content": file }))
            .await;
        let statement = self
            .create(
                "books/statement/reading",
                json!({ "signs": "positive-is-in" }),
            )
            .await;
        self.create(
            "books/statement/rows",
            json!({ "id": statement["rows"][0]["id"], "change": "leave_out" }),
        )
        .await;
        self.create("books/financial-year", json!({ "first_month": 4 }))
            .await;
        self.create("books/opening-entry", json!({})).await;
        self.create("books/stakes/switch", json!({ "is_on": true }))
            .await;
        self.create("books/bank-account", json!({ "details": MARK }))
            .await;
        let rate = json!({ "amount": 1_200, "every": "month", "first_day": "2026-06-01" });
        self.create("books/dues", json!({ "rate": rate })).await;
        let change = json!({ "add": [{ "account": 2, "amount": 500, "fund": "capital" }] });
        self.create(
            "books/corrections",
            json!({ "change": change, "reason": MARK }),
        )
        .await;
        let waiting = self.books.get("Bo", "books/corrections").await;
        let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
        self.send_as(Some(1), "books/corrections/answer", &Value::Null, answer)
            .await;
    }

    async fn discuss(&mut self) {
        let thread = self
            .create("threads", json!({ "title": MARK, "text": "Blue?" }))
            .await;
        let comment = self
            .send(
                "threads/{id}/comments",
                &thread["id"],
                json!({ "text": MARK }),
            )
            .await;
        self.send("comments/{id}/delete", &comment["id"], json!({}))
            .await;
        self.send(
            "proposals/{id}/comments",
            &json!(1),
            json!({ "text": MARK }),
        )
        .await;
        let poll = self
            .create(
                "polls",
                json!({ "question": MARK, "choices": ["A", "B"], "days": 2 }),
            )
            .await;
        self.send("polls/{id}/answer", &poll["id"], json!({ "choice": 1 }))
            .await;
        self.send("polls/{id}/close", &poll["id"], json!({})).await;
        let at = self.books.coop.club.world.now().await + 40 * DAY;
        let dates = self
            .create(
                "date-polls",
                json!({ "question": MARK, "dates": [at, at + DAY], "days": 2 }),
            )
            .await;
        self.send("polls/{id}/dates", &dates["id"], json!({ "choices": [1] }))
            .await;
        let file = json!({ "name": format!("{MARK}.txt"), "content": Binary::from(b"Menu") });
        let document = self.create("shared-documents", file).await;
        self.send("shared-documents/{id}/delete", &document["id"], json!({}))
            .await;
    }

    async fn meet(&mut self) {
        let at = self.books.coop.club.world.now().await + 40 * DAY;
        let meeting = self
            .create(
                "meetings",
                json!({ "title": MARK, "at": at, "in_room": true }),
            )
            .await["id"]
            .take();
        self.send(
            "meetings/{id}/agenda",
            &meeting,
            json!({ "items": [{ "title": MARK }] }),
        )
        .await;
        self.send("meetings/{id}/change", &meeting, json!({ "place": MARK }))
            .await;
        let question = json!({ "title": MARK, "matter": { "actions": [] } });
        let record = self
            .send("meetings/{id}/questions", &meeting, question)
            .await;
        self.send(
            "meetings/{id}/questions/withdraw",
            &meeting,
            json!({ "key": record["questions"][0]["decision"]["item"]["key"] }),
        )
        .await;
        self.send("meetings/{id}/cancel", &meeting, json!({ "reason": MARK }))
            .await;
        let other = self
            .books
            .post("Eve", "meetings", json!({ "title": "Picnic", "at": at }))
            .await;
        self.send("meetings/{id}/delete", &other["id"], json!({}))
            .await;
    }

    async fn manage(&mut self) {
        let token = self.create("tokens", json!({ "name": MARK })).await;
        self.send("/tokens/{id}/revoke", &token["id"], json!({}))
            .await;
        self.create("my-name", json!({ "name": MARK })).await;
        self.create("my-data/discard-unsigned", json!({})).await;
        self.create(
            "joining-dates",
            json!({ "dates": [{ "member": 2, "day": "2020-01-01" }] }),
        )
        .await;
        self.create("join-requests/switch-link", json!({ "is_on": true }))
            .await;
        let plan = self
            .create(
                "ventures",
                json!({ "name": MARK, "partners": [{ "name": "Divers" }] }),
            )
            .await;
        self.send("/ventures/{id}/links", &plan["id"], json!({ "partner": 1 }))
            .await;
        self.send("/ventures/{id}/cancel", &plan["id"], json!({}))
            .await;
        self.create("oversight", json!({ "side": "team", "other": MARK }))
            .await;
    }
}

#[tokio::test]
async fn every_post_route_has_its_effect_once() {
    let mut run = Run {
        books: Box::pin(busy_coop()).await,
        sent: Vec::new(),
        faults: Vec::new(),
    };
    Box::pin(run.keep_books()).await;
    Box::pin(run.discuss()).await;
    Box::pin(run.meet()).await;
    Box::pin(run.manage()).await;
    let document = folkmoot_daemon::api::openapi();
    for (path, methods) in document["paths"].as_object().unwrap() {
        let responses = methods["post"]["responses"].to_string();
        let is_covered = methods["post"].is_null()
            || run.sent.contains(path)
            || PREPARED
                .iter()
                .any(|result| responses.contains(&format!("/{result}\"")))
            || EXCEPTIONS
                .iter()
                .flat_map(|(_, ends)| *ends)
                .any(|end| path.ends_with(end));
        if !is_covered {
            run.faults
                .push(format!("{path} is neither sent nor listed"));
        }
    }
    assert!(run.faults.is_empty(), "\n{}", run.faults.join("\n"));
}
