//! Every row of the permission table, tried by every role through the pages and through REST.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{
    CharterView, ExecuteMsg, ProposalSpec, QueryMsg, SeatSpec, Standing, Text,
};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, ProposalId, SeatId, Seconds, Status};
use folkmoot_services::permissions::{Operation, Role};
use harness::browser::form;
use serde_json::{Value, json};

use super::books_api::submit;
use super::coop::Coop;
use super::{Browser, DAY, charter, ethereum, member, signer};

/// The columns are those of `Role::ALL`.
const TABLE: &str = "
                          visitor invited observer member officer partner partner's-observer overseer frozen former
    ReadPrivateTexts         .       .       x       x       x       x            x             .       x      .
    CreateToken              .       .       x       x       x       x            x             .       .      .
    ReadLedger               .       .       x       x       x       x            x             x       x      .
    ReadBooks                .       .       x       x       x       x            x             .       x      .
    KeepBooks                .       .       .       .       x       .            .             .       .      .
    MarkPaid                 .       .       .       .       x       .            .             .       .      .
    ConfirmEntry             .       .       .       x       x       .            .             .       .      .
    ManageOwnBankDetails     .       .       x       x       x       .            .             .       .      .
    ManageOwnStake           .       .       x       x       x       .            .             .       .      .
    ContestStake             .       .       x       x       x       .            .             .       x      .
    ReadOwnMoney             .       .       x       x       x       .            .             .       x      x
    ReadArrears              .       .       .       .       x       .            .             .       .      .
    ReadInvitations          .       .       x       x       x       .            .             .       x      .
    ProposeInvitations       .       .       .       x       x       .            .             .       .      .
    SendInvitations          .       .       .       .       x       .            .             .       .      .
    ManageJoinRequests       .       .       .       x       x       .            .             .       .      .
    ReadDiscussion           .       .       x       x       x       x            x             .       x      .
    Comment                  .       .       x       x       x       x            x             .       x      .
    AskOrAnswerPoll          .       .       x       x       x       x            x             .       x      .
    ChangeLogo               .       .       x       x       x       x            x             .       x      .
    CallMeeting              .       .       x       x       x       x            x             .       x      .
    SignMinutes              .       .       x       x       x       x            x             .       .      .
    ReadPlans                .       .       x       x       x       x            x             .       x      .
    PlanVenture              .       .       .       x       x       x            .             .       .      .
    PlanOversight            .       .       .       x       x       x            .             .       .      .
    AgreeToPlan              .       .       .       x       x       x            .             .       .      .
    PairWithSite             .       .       .       x       x       x            .             .       .      .
    JoinSharedDiscussion     .       .       x       x       x       x            x             x       x      .
    CorrectOwnName           .       .       x       x       x       .            .             .       .      .
    ReadFormerNames          .       .       .       .       x       .            .             .       .      .
    EndMembership            .       .       .       .       x       .            .             .       .      .
    DownloadRegister         .       .       .       .       x       .            .             .       .      .
    MoveGroup                .       .       .       .       x       .            .             .       .      .
    EraseOwnData             .       .       x       x       x       .            .             .       .      x
";

/// Zoe doesn't join, so the batch stays open.
const LIST: &str = "Name\tEmail\tStanding\nAda Quill\tada@example.org\tcore\nBo Marsh\tbo@example.org\tobserver\n\
                    Cy Núñez\tcy@example.org\tcore\nDi Okafor\tdi@example.org\tcore\nFlo Reyes\tflo@example.org\tcore\n\
                    Zoe Lind\tzoe@example.org\tcore";

fn roles_in_table(operation: Operation) -> Vec<Role> {
    let name = format!("{operation:?}");
    let row = TABLE
        .lines()
        .find(|row| row.split_whitespace().next() == Some(&name));
    let cells = row.unwrap_or_default().split_whitespace().skip(1);
    let marked = Role::ALL.into_iter().zip(cells);
    marked
        .filter_map(|(role, cell)| (cell == "x").then_some(role))
        .collect()
}

const fn person_in(role: Role) -> &'static str {
    match role {
        Role::Visitor => "Val",
        Role::Invited => "Ivy",
        Role::Observer => "Bo",
        Role::Member => "Ada",
        Role::Officer => "Eve",
        Role::PartnersMember => "Pat",
        Role::PartnersObserver => "Pia",
        Role::Overseer => "Oz",
        Role::Frozen => "Cy",
        Role::Former => "Di",
    }
}

/// A members-only group in which Eve is the treasurer, the inviter and so the keeper of the register.
struct Site {
    coop: Coop,
    meeting: i64,
    /// A meeting to which the oversight group is invited.
    shared_meeting: i64,
    /// The ID of a venture's plan that nobody has answered.
    plan: String,
    /// The ID of an entry that Flo has recorded, and that nobody has confirmed.
    entry: String,
    /// The ID of the form that confirms the entry.
    confirm_form: String,
    payment: String,
}

impl Site {
    async fn new() -> Self {
        let mut coop = Coop::create("members", LIST).await;
        let links = coop.mail_invitations(1, &[], 6).await;
        let mut members = Vec::new();
        for (link, name) in links.iter().zip(["Ada", "Bo", "Cy", "Di", "Flo"]) {
            members.push(coop.join(link, name).await);
        }
        coop.wait(1).await;
        let flo = members.pop().unwrap();
        let mut di = members.pop().unwrap();
        coop.act(&mut di, "do/leave", "review", &[]).await;
        fill_books(&coop, &flo, &members[0]).await;

        make_room_for_partners(&coop).await;
        let partner = other_group(&coop, "cell", "Pia").await;
        let invited = other_group(&coop, "house", "Ivy").await;
        let appoint = Action::Appoint {
            seat: SeatId(1),
            role: Some("treasurer".to_owned()),
            apprentice: false,
        };
        let oversight = offer_oversight(&coop).await;
        pass(
            &coop,
            vec![appoint, oversight, admit(&partner), admit(&invited)],
        )
        .await;
        let recover = Action::RecoverSeat {
            seat: SeatId(4),
            wallet: Wallet::Ethereum(ethereum("Cy's new phone").address()),
        };
        pass(&coop, vec![recover]).await;
        let join = Action::Join {
            group: coop.group.clone(),
            lead_time: Seconds::days(2),
        };
        ann_decides(&coop, &partner, join).await;
        let seat = signer("Pat");
        ann_decides(&coop, &partner, Action::AdmitSeat { seat }).await;

        let mut eve = coop.club.member("Eve").await;
        let meeting = json!({ "title": "Assembly", "at": 1_800_000_000 });
        let meeting = post(&eve, &coop.api("meetings"), meeting).await;
        let shared = json!({ "title": "Site visit", "at": 1_800_000_000, "with_oversight": true });
        let shared = post(&eve, &coop.api("meetings"), shared).await;
        let terms = json!({ "name": "Regatta", "partners": [{ "name": "Divers" }] });
        let plan = post(&eve, &coop.api("ventures"), terms).await;
        let (_, books) = eve.api_get(&coop.api("books")).await;
        Self {
            meeting: meeting["id"].as_i64().unwrap(),
            shared_meeting: shared["id"].as_i64().unwrap(),
            plan: plan["id"].as_str().unwrap().to_owned(),
            entry: books["to_confirm"][0]["id"].as_str().unwrap().to_owned(),
            confirm_form: form(eve.open(&coop.at("books")).await, "confirm-entry"),
            payment: books["to_pay"][0]["id"].as_str().unwrap().to_owned(),
            coop,
        }
    }
}

/// Leaves a payment to make, and an entry to confirm.
async fn fill_books(coop: &Coop, flo: &Browser, ada: &Browser) {
    for description in ["Opening balance", "Market stall"] {
        let income = json!({ "amount": 500, "description": description });
        let prepared = post(flo, &coop.api("books/income"), income).await;
        submit(&coop.club, flo, "Flo", &prepared).await;
    }
    let (_, books) = ada.api_get(&coop.api("books")).await;
    let entry = json!({ "id": books["to_confirm"][0]["id"] });
    let prepared = post(ada, &coop.api("books/confirm"), entry).await;
    submit(&coop.club, ada, "Ada", &prepared).await;
    let payee = json!({ "supplier": { "name": "Millstone" } });
    let request = json!({ "payee": payee, "amount": 100, "description": "Flour" });
    let prepared = post(ada, &coop.api("books/payments"), request).await;
    submit(&coop.club, ada, "Ada", &prepared).await;
    all_agree(coop).await;
}

async fn post(member: &Browser, path: &str, body: Value) -> Value {
    let (status, response) = member.api_post(path, &body).await;
    assert_eq!(status, 200, "{path}: {response}");
    response
}

/// The preset's shortest vote leaves no time to ask a partner.
async fn make_room_for_partners(coop: &Coop) {
    let query = QueryMsg::Charter { version: None };
    let client = &coop.club.world.client;
    let mut current: CharterView = client.smart(&coop.group, &query).await.unwrap();
    current.charter.relay_buffer = Seconds(DAY / 2);
    let amend = Action::AmendCharter {
        version: current.version,
        charter: Box::new(current.charter),
    };
    pass(coop, vec![amend]).await;
}

/// Creates a group in which Ann decides alone, and somebody else observes.
async fn other_group(coop: &Coop, name: &str, person: &str) -> String {
    let observer = SeatSpec {
        standing: Standing::Observer,
        ..signer(person)
    };
    let seats = vec![member("Ann"), observer];
    coop.club.world.create_group(name, charter(1), seats).await
}

fn admit(group: &str) -> Action {
    let seat = SeatSpec {
        holder: Holder::Group {
            address: group.to_owned(),
            lead_time: Seconds::days(2),
        },
        ..signer(&format!("Group {}", &group[group.len() - 4..]))
    };
    Action::AdmitSeat { seat }
}

/// Creates an oversight group, and returns the action with which the group accepts it.
async fn offer_oversight(coop: &Coop) -> Action {
    let overseer = other_group(coop, "trust", "Oz").await;
    let response_time = Seconds::days(7);
    let offer = Action::BecomeHouse {
        group: coop.group.clone(),
        response_time,
    };
    ann_decides(coop, &overseer, offer).await;
    Action::AppointHouse {
        group: overseer,
        response_time,
    }
}

async fn ann_decides(coop: &Coop, group: &str, action: Action) {
    let world = &coop.club.world;
    let proposal = world.propose("Ann", group, "A change", vec![action]).await;
    world.vote("Ann", group, proposal, Choice::Yes).await;
    world.advance(1).await;
    // The relayer may have been quicker.
    drop(
        world
            .call("Ann", group, &ExecuteMsg::Execute { proposal })
            .await,
    );
    coop.wait(1).await;
}

async fn pass(coop: &Coop, actions: Vec<Action>) {
    let ada = coop.club.member("Ada").await;
    let proposal = ProposalSpec {
        title: "A change".to_owned(),
        text: Text::None,
        actions,
        parties: Vec::new(),
    };
    let body = json!({ "act": ExecuteMsg::Propose { proposal } });
    let prepared = post(&ada, &coop.api("prepare"), body).await;
    submit(&coop.club, &ada, "Ada", &prepared).await;
    all_agree(coop).await;
}

/// Passes the newest proposal. It waits no longer than it must, because a freeze and the invitations both end.
async fn all_agree(coop: &Coop) {
    let proposal = ProposalId(coop.view().await.proposals);
    let page = format!("proposals/{proposal}");
    let world = &coop.club.world;
    let mut voters = Vec::new();
    for name in ["Cy", "Ada", "Eve", "Flo"] {
        voters.push(coop.club.member(name).await);
    }
    coop.wait(1).await;
    for _ in 0..30 {
        // Some proposals are discussed before voting opens.
        while let Some(voter) = voters.last_mut()
            && voter
                .open(&coop.at(&page))
                .await
                .html
                .contains("id=\"form-vote\"")
        {
            coop.act(voter, &page, "vote1", &[("choice", "yes")]).await;
            voters.pop();
        }
        if world.proposal(&coop.group, proposal).await.status == Status::Executed {
            return;
        }
        coop.wait(DAY).await;
    }
    panic!("{:?}", world.proposal(&coop.group, proposal).await);
}

enum Request {
    Page(String),
    Form(String, String, Vec<(&'static str, String)>),
    Get(String),
    Post(String, Value),
}

/// A request, with the status and part of the response that a permitted caller gets.
struct Probe(Request, u16, &'static str);

impl Request {
    async fn send(&self, caller: &mut Browser) -> (u16, String) {
        let (status, json) = match self {
            Self::Get(path) => caller.api_get(path).await,
            Self::Post(path, body) => caller.api_post(path, body).await,
            Self::Page(path) => {
                caller.open(path).await;
                return (caller.status, caller.html.clone());
            }
            Self::Form(path, form, fields) => {
                let fields = fields.iter().map(|(name, value)| (*name, value.as_str()));
                caller.path.clone_from(path);
                caller.send(form, &fields.collect::<Vec<_>>()).await;
                return (caller.status, caller.html.clone());
            }
        };
        (status, json.to_string())
    }
}

impl Site {
    fn page(&self, path: &str) -> Request {
        Request::Page(self.coop.at(path))
    }

    fn form(&self, path: &str, form: &str, fields: &[(&'static str, &str)]) -> Request {
        let fields = fields.iter().map(|(name, text)| (*name, text.to_string()));
        Request::Form(self.coop.at(path), form.to_owned(), fields.collect())
    }

    fn get(&self, path: &str) -> Request {
        Request::Get(self.coop.api(path))
    }

    fn post(&self, path: &str, body: Value) -> Request {
        Request::Post(self.coop.api(path), body)
    }

    /// A form with missing or invalid fields gets 422 once the caller has passed the permission check.
    fn on_page(&self, operation: Operation) -> Option<Probe> {
        let meeting = format!("meetings/{}", self.meeting);
        let mark_paid = format!("mark-paid{}", self.payment);
        let too_long = "x".repeat(500);
        let reference = [("bank-reference", too_long.as_str())];
        let group = vec![("group", self.coop.group.clone())];
        let create_token = Request::Form("/account/tokens".into(), "create-token".into(), group);
        let erase = format!("erase-data{}-1", self.coop.group);
        let erase = Request::Form("/my-data".into(), erase, Vec::new());
        let link_on = [("button", "on")];
        let words = [("words", "I agree")];
        let shared = format!("meetings/{}", self.shared_meeting);
        let former = format!("books/former/{}", self.coop.group);
        let plan = Request::Page(format!("/ventures/{}", self.plan));
        let start = |kind: &str| Request::Page(format!("/{kind}/new?group={}", self.coop.group));
        Some(match operation {
            Operation::ReadPrivateTexts => Probe(self.page("privacy?download=texts"), 200, "Quill"),
            Operation::CreateToken => Probe(create_token, 422, ""),
            Operation::ReadBooks => Probe(self.page(&former), 404, ""),
            Operation::ReadLedger => Probe(self.page("books"), 200, "Millstone"),
            Operation::KeepBooks => Probe(self.form("books", "record-income", &[]), 422, ""),
            Operation::MarkPaid => Probe(self.form("books", &mark_paid, &reference), 422, ""),
            Operation::ConfirmEntry => Probe(
                self.form("books", &self.confirm_form, &[]),
                200,
                "<pre lang",
            ),
            Operation::ManageOwnBankDetails => Probe(self.page("bank-details"), 200, "form-review"),
            Operation::ManageOwnStake => Probe(self.page("funding/pay-in"), 200, "form-review"),
            Operation::ContestStake => Probe(
                self.form("funding/waiting", "contest-stake1-1", &[]),
                404,
                "",
            ),
            Operation::ReadOwnMoney => Probe(self.page("own-money"), 200, "Your money"),
            Operation::ReadArrears => Probe(
                self.page("dues?amount=1&first-day=2026-01-01"),
                200,
                "outstanding",
            ),
            Operation::ReadInvitations => Probe(self.page("invitations/1"), 200, "Zoe Lind"),
            Operation::ProposeInvitations => {
                Probe(self.form("invitations", "invite", &[]), 422, "")
            }
            Operation::SendInvitations => Probe(self.page("invitations/1/print"), 404, ""),
            Operation::ManageJoinRequests => Probe(
                self.form("invitations", "request-link", &link_on),
                200,
                "/ask-to-join/",
            ),
            Operation::ReadDiscussion => Probe(self.page(&meeting), 200, "Assembly"),
            Operation::Comment => Probe(
                self.form("proposals/1/talk", "post", &words),
                200,
                "I agree",
            ),
            Operation::AskOrAnswerPoll => Probe(self.form("polls", "poll", &[]), 422, ""),
            Operation::ChangeLogo => Probe(self.form("logo", "attach", &[]), 422, ""),
            Operation::CallMeeting => Probe(self.form("meetings", "meeting", &[]), 422, ""),
            Operation::SignMinutes => {
                Probe(self.form(&meeting, "sign-minutes", &[]), 403, SIGNERS_ONLY)
            }
            Operation::ReadPlans => Probe(plan, 200, "Regatta"),
            Operation::PlanVenture => Probe(start("ventures"), 200, "form-terms"),
            Operation::PlanOversight => Probe(start("oversight"), 200, "form-terms"),
            // Pages leave these forms out for other roles, and so have nothing to refuse.
            Operation::AgreeToPlan | Operation::PairWithSite | Operation::EndMembership => {
                return None;
            }
            Operation::JoinSharedDiscussion => Probe(self.page(&shared), 200, "Site visit"),
            Operation::DownloadRegister => Probe(
                self.page("privacy?table=register&format=csv"),
                200,
                "ada@example.org",
            ),
            Operation::CorrectOwnName => Probe(self.page("my-name"), 200, "form-my-name"),
            Operation::ReadFormerNames => {
                Probe(self.page("former-names"), 200, "Only officers see")
            }
            Operation::MoveGroup => Probe(self.page("move?download=archive"), 200, "Ada Quill"),
            Operation::EraseOwnData => Probe(erase, 200, "has been erased"),
        })
    }

    /// Returns `None` for an operation that has no route, or whose route only filters a list.
    fn over_rest(&self, operation: Operation) -> Option<Probe> {
        let income = json!({ "amount": 1, "description": "Tea" });
        let paid = json!({ "id": self.payment, "reference": "x".repeat(500) });
        let entry = json!({ "id": self.entry });
        let pay_in = json!({ "step": { "pay_in": { "amount": 1 } } });
        let contest = json!({ "step": { "contest": { "member": 1 } } });
        let people = json!({ "people": [{ "name": "Uma Stone" }] });
        let links = json!({ "action": "print", "dry_run": true });
        let comment = json!({ "text": "I agree" });
        let poll = json!({ "question": "Where?", "choices": ["Hall", "Park"], "days": 1 });
        let meeting = json!({ "title": "Picnic", "at": 1_800_000_000 });
        let signatures = format!("meetings/{}/signatures", self.meeting);
        let unsigned = json!({ "signatures": [] });
        let shared = format!("meetings/{}", self.shared_meeting);
        let own_meeting = format!("meetings/{}", self.meeting);
        let former = format!("books/former/{}", self.coop.group);
        let venture = json!({ "name": "Fair", "partners": [], "voting_days": 0 });
        let oversight = json!({ "side": "team", "other": "Funders", "review_days": 0 });
        let secret = json!({ "secret": "unknown" });
        // The plan has no such partner, so no site is called.
        let site = json!({ "partner": 9, "site": "" });
        let name_site = Request::Post(format!("/api/v1/ventures/{}/sites", self.plan), site);
        Some(match operation {
            Operation::ReadPrivateTexts => Probe(self.get("private-texts"), 200, "Quill"),
            Operation::CreateToken => Probe(
                self.post("tokens", json!({ "name": "Report" })),
                200,
                "secret",
            ),
            Operation::ReadBooks => Probe(self.get(&former), 404, "no-books"),
            Operation::ReadLedger => Probe(self.get("books"), 200, "Millstone"),
            Operation::KeepBooks => Probe(self.post("books/income", income), 200, "record_entry"),
            Operation::MarkPaid => Probe(self.post("books/mark-paid", paid), 400, "500"),
            Operation::ConfirmEntry => {
                Probe(self.post("books/confirm", entry), 200, "confirm_entry")
            }
            Operation::ManageOwnBankDetails => Probe(self.get("books/bank-details"), 200, ""),
            Operation::ManageOwnStake => {
                Probe(self.post("books/stakes", pay_in), 200, "record_stake")
            }
            Operation::ContestStake => {
                Probe(self.post("books/stakes", contest), 404, "not-waiting")
            }
            Operation::ReadOwnMoney => Probe(self.get("books/own-money"), 200, "owed"),
            Operation::ReadArrears => Probe(self.get("books/arrears"), 200, "items"),
            Operation::ReadInvitations => Probe(self.get("invitations/1/people"), 200, "Zoe Lind"),
            Operation::ProposeInvitations => Probe(self.post("invitation-lists", people), 200, ""),
            Operation::SendInvitations => Probe(self.post("invitations/1/links", links), 200, ""),
            Operation::ManageJoinRequests => Probe(self.get("join-requests"), 200, "items"),
            Operation::ReadDiscussion => Probe(self.get(&own_meeting), 200, "Assembly"),
            Operation::Comment => Probe(self.post("proposals/1/comments", comment), 200, "readers"),
            Operation::AskOrAnswerPoll => Probe(self.post("polls", poll), 200, "Hall"),
            Operation::ChangeLogo | Operation::ReadPlans => return None,
            Operation::CallMeeting => Probe(self.post("meetings", meeting), 200, "Picnic"),
            Operation::SignMinutes => Probe(self.post(&signatures, unsigned), 403, "signers-only"),
            Operation::PlanVenture => Probe(self.post("ventures", venture), 400, "plan-terms"),
            Operation::PlanOversight => Probe(self.post("oversight", oversight), 400, "plan-terms"),
            Operation::AgreeToPlan => Probe(
                self.post("partner-links", secret),
                404,
                "partner-link-unknown",
            ),
            Operation::PairWithSite => Probe(name_site, 404, "partner-link-unknown"),
            Operation::JoinSharedDiscussion => Probe(self.get(&shared), 200, "Site visit"),
            Operation::DownloadRegister => Probe(self.get("register"), 200, "ada@example.org"),
            Operation::CorrectOwnName => Probe(
                self.post("my-name", json!({ "name": "" })),
                422,
                "name-invalid",
            ),
            Operation::ReadFormerNames => Probe(self.get("former-names"), 200, "items"),
            Operation::EndMembership => {
                let ending = json!({ "changes": [{ "member": 99, "change": "end" }] });
                Probe(
                    self.post("member-list/changes", ending),
                    404,
                    "no-such-account",
                )
            }
            Operation::MoveGroup => Probe(self.get("archive"), 200, "Ada Quill"),
            Operation::EraseOwnData => {
                Probe(self.post("my-data/erase", json!({})), 200, "member_numbers")
            }
        })
    }
}

/// The table lets a member sign, but only the meeting's chair and secretary are asked to.
const SIGNERS_ONLY: &str = "Only the chair and the secretary";

/// Returns what is wrong with a response, if anything.
async fn check(
    probe: &Probe,
    caller: &mut Browser,
    role: Role,
    is_permitted: bool,
) -> Option<String> {
    let Probe(request, expected_status, expected_text) = probe;
    let (status, body) = request.send(caller).await;
    let has_passed = status == *expected_status && body.contains(expected_text);
    // An overseer attends some meetings, and isn't told that the others exist.
    let is_hidden = role == Role::Overseer && status == 404;
    let is_refused = (status == 403 || is_hidden) && !has_passed;
    if (is_permitted && has_passed) || (!is_permitted && is_refused) {
        return None;
    }
    let content = body.split("<main").last().unwrap_or_default();
    let start: String = content.chars().take(600).collect();
    Some(format!("{status} {}", start.replace('\n', " ")))
}

#[tokio::test]
async fn pages_and_rest_follow_the_table_for_every_role() {
    let site = Site::new().await;
    let mut callers = Vec::new();
    for role in Role::ALL {
        callers.push((role, site.coop.club.member(person_in(role)).await));
    }
    let mut faults = Vec::new();
    for &operation in Operation::ALL {
        let permitted = roles_in_table(operation);
        assert_eq!(operation.permission().roles, permitted, "{operation:?}");
        let probes = [
            ("REST", site.over_rest(operation)),
            ("page", site.on_page(operation)),
        ];
        for (interface, probe) in probes {
            let Some(probe) = probe else { continue };
            for (role, caller) in &mut callers {
                // The same route calls shared meetings, and an overseer's is always shared.
                let is_shared = (operation, *role, interface)
                    == (Operation::CallMeeting, Role::Overseer, "REST");
                let is_permitted = is_shared || permitted.contains(role);
                let fault = check(&probe, caller, *role, is_permitted).await;
                faults.extend(
                    fault.map(|fault| format!("{operation:?}, {role:?}, {interface}: {fault}")),
                );
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
