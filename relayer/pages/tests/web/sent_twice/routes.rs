//! Every POST route only prepares something to sign, is sent three times here, or is listed with a reason.

use cosmwasm_std::Binary;
use harness::setup::array;
use harness::venture::Venture;
use serde_json::{Value, json};

use super::{MARK, busy_coop, changed, coop_in_session, tables, with_two_copies};
use crate::books_steps::Books;
use crate::complete_group::found_complete;
use crate::coop::Coop;
use crate::first_officers::site;
use crate::host::become_host;
use crate::organisations::Organisation;
use crate::{Browser, DAY};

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
            "/v1/registers",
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
            "/bank-details/keep",
            "/partner-links",
            "/ventures/{id}/sites",
            "/storage/unused/delete",
            "/meetings/{id}/set-aside",
        ],
    ),
    (
        "it needs a federation or a venture",
        &["/federation/pass-vote", "/partners"],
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
            .replace("{id}", &id)
            .replace("{address}", &id);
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

    async fn dispute_bank_account(&mut self) {
        let account = json!({ "details": "Corner Shop, 12345678" });
        self.books.post("Eve", "books/bank-account", account).await;
        let accounts = self.books.get("Bo", "books/bank-account").await;
        let entered = json!({ "id": accounts["current"]["id"] });
        self.send_as(
            Some(1),
            "books/bank-account/object",
            &Value::Null,
            entered.clone(),
        )
        .await;
        self.create("books/bank-account/withdraw", entered).await;
    }

    async fn keep_list(&mut self) {
        let requests = self.books.get("Eve", "join-requests").await;
        let applicants = json!({ "ids": [requests["items"][0]["id"]] });
        self.create("join-requests/decline", applicants).await;
        let found = self.books.get("Eve", "people?search=Walt").await;
        let edit = json!({ "edit": { "name": MARK } });
        let change = json!({ "member": found["items"][0]["number"], "change": edit });
        self.create("member-list/changes", json!({ "changes": [change] }))
            .await;
        let waiting = self.books.get("Bo", "member-list/waiting").await;
        let answer = json!({ "id": waiting["requests"][0]["id"], "confirm": true });
        self.send_as(Some(1), "member-list/answer", &Value::Null, answer)
            .await;
        self.send(
            "invitations/{id}/links",
            &json!(1),
            json!({ "action": "print" }),
        )
        .await;
    }

    async fn hold_meeting(&mut self) {
        let meeting = self.books.get("Eve", "meetings").await["items"][0]["id"].take();
        let record = format!("meetings/{meeting}/record");
        let record = self.books.get("Eve", &record).await;
        let key = &record["questions"][0]["decision"]["item"]["key"];
        let next_sitting = self.books.coop.club.world.now().await + 20 * DAY;
        for (route, body) in [
            ("check-in", json!({})),
            ("attendance", json!({ "present": [2, 3] })),
            ("nominations", json!({ "key": key, "member": 2 })),
            (
                "record",
                json!({ "items": [{ "key": key, "notes": MARK }] }),
            ),
        ] {
            self.send(&format!("meetings/{{id}}/{route}"), &meeting, body)
                .await;
        }
        let adjourned = self
            .send(
                "meetings/{id}/adjourn",
                &meeting,
                json!({ "at": next_sitting }),
            )
            .await;
        let signers = json!({ "chair": { "seat": 3 }, "secretary": { "seat": 1 } });
        self.send("meetings/{id}/minutes", &meeting, signers).await;
        self.books.coop.wait(2 * DAY).await;
        self.send("meetings/{id}/notice", &adjourned["id"], json!({}))
            .await;
    }

    /// Replaces the co-op with a new club, whose treasurer gets the founder's figures as drafts.
    async fn found_with_drafts(&mut self) {
        let list = "Name;Email;Office;Share\nEve;eve@example.org;treasurer;10\nAda;ada@example.org;;10\n\
            Bo;bo@example.org;;10\nCy;cy@example.org;;10";
        let site = site().await;
        let (group, members) = Box::pin(found_complete(&site, &[("balance", "90")], list)).await;
        self.move_to(site, group, members);
    }

    /// The first of the four members takes Eve's part.
    fn move_to(&mut self, site: Venture, group: String, mut members: Vec<Browser>) {
        let coop = Coop {
            club: site.club,
            group,
            eve: members.remove(0),
        };
        self.books = Books {
            coop,
            members: array(members),
        };
    }

    async fn open_books(&mut self) {
        Box::pin(self.found_with_drafts()).await;
        self.create("books/opening", json!({})).await;
        self.create("books/opening/discard", json!({})).await;
    }

    async fn set_quota(&mut self) {
        self.books.members[0] = become_host(&self.books.coop.club, "Hal").await;
        let group = json!(self.books.coop.group);
        let quota = json!({ "megabytes": 5 });
        self.send_as(Some(0), "/host/groups/{address}/quota", &group, quota)
            .await;
    }

    /// Replaces the co-op with a club in which only the chair calls meetings.
    async fn demand_meeting(&mut self) {
        let rule = [("rule-callers-chair", "on"), ("rule-demand-share", "75")];
        let offices = ["Chair;", ";", ";", ";"];
        let Organisation {
            site,
            group,
            members,
        } = Box::pin(Organisation::found(
            "association",
            &offices,
            &[("meetings", &rule)],
        ))
        .await;
        self.move_to(site, group, members);
        let demand = self
            .send_as(
                Some(0),
                "meeting-demands",
                &Value::Null,
                json!({ "title": MARK }),
            )
            .await;
        for step in ["support", "withdraw"] {
            let route = format!("meeting-demands/{{id}}/{step}");
            self.send_as(Some(1), &route, &demand["id"], json!({}))
                .await;
        }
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
    run.books = Box::pin(coop_in_session()).await;
    Box::pin(run.dispute_bank_account()).await;
    Box::pin(run.keep_list()).await;
    Box::pin(run.hold_meeting()).await;
    Box::pin(run.set_quota()).await;
    Box::pin(run.demand_meeting()).await;
    Box::pin(run.open_books()).await;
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
