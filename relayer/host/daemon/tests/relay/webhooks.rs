//! A group's events reach its webhook, once and in order.

use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::post;
use folkmoot_daemon::config::{Config, GroupAccount, Secret, Site};
use folkmoot_daemon::internal::chat_text;
use folkmoot_daemon::relay::Relay;
use folkmoot_daemon::webhooks::Endpoint;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::{Choice, ReviewMode};
use folkmoot_store::{SqlStore, WebhookEvent, WebhookRecord};
use harness::builders::spend;
use harness::joint::JointGroup;
use harness::oversight::Oversight;
use harness::world::{DAY, World};
use serde_json::{Value, json};
use tokio_util::task::AbortOnDropHandle;

const SECRET_PATH: &str = "/hooks/b8f1c2d9e7";

#[derive(Clone)]
struct Attempt {
    headers: HeaderMap,
    body: String,
    was_accepted: bool,
}

#[derive(Default)]
struct Inbox {
    attempts: Vec<Attempt>,
    is_down: bool,
}

/// A chat's incoming webhook.
struct Receiver {
    url: String,
    inbox: Arc<Mutex<Inbox>>,
    _server: AbortOnDropHandle<()>,
}

async fn receive(
    State(inbox): State<Arc<Mutex<Inbox>>>,
    headers: HeaderMap,
    body: String,
) -> StatusCode {
    let mut inbox = inbox.lock().unwrap();
    let was_accepted = !inbox.is_down;
    inbox.attempts.push(Attempt {
        headers,
        body,
        was_accepted,
    });
    if was_accepted {
        StatusCode::OK
    } else {
        StatusCode::SERVICE_UNAVAILABLE
    }
}

impl Receiver {
    async fn start() -> Self {
        let inbox = Arc::<Mutex<Inbox>>::default();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}{SECRET_PATH}", listener.local_addr().unwrap());
        let routes = Router::new()
            .route(SECRET_PATH, post(receive))
            .with_state(Arc::clone(&inbox));
        let server = tokio::spawn(async { axum::serve(listener, routes).await.unwrap() });
        Self {
            url,
            inbox,
            _server: AbortOnDropHandle::new(server),
        }
    }

    fn config(&self, world: &World, group: &str) -> Config {
        let mut config = world.config("relay.db");
        config.groups = vec![GroupAccount {
            address: group.to_owned(),
            key: "relayer".parse().unwrap(),
            account: None,
            members: None,
            partners: None,
            notify: Some(Secret(self.url.clone())),
        }];
        config
    }

    fn attempts(&self) -> Vec<Attempt> {
        self.inbox.lock().unwrap().attempts.clone()
    }

    fn events(&self) -> Vec<Value> {
        let attempts = self.attempts().into_iter();
        let accepted = attempts.filter(|attempt| attempt.was_accepted);
        accepted
            .map(|attempt| serde_json::from_str(&attempt.body).unwrap())
            .collect()
    }

    fn types(&self) -> Vec<Value> {
        let events = self.events().into_iter();
        events.map(|event| event["type"].clone()).collect()
    }

    async fn wait_for(&self, world: &World, kind: &str) -> Value {
        let find = || {
            self.events()
                .into_iter()
                .find(|event| event["type"] == kind)
        };
        world.until(kind, async || find().is_some()).await;
        find().unwrap()
    }
}

async fn record(config: &Config) -> Option<WebhookRecord> {
    let store = SqlStore::open(&config.database).await.unwrap();
    store.webhooks().list().await.unwrap().pop()
}

/// Returns once the relayer has noted where the webhook's history ends.
async fn start(world: &World, config: &Config, groups: &[(&str, &str)]) -> Relay {
    let relay = world.relay_from(config, groups).await;
    let is_added = async || record(config).await.is_some();
    world.until("the webhook is added", is_added).await;
    relay.settle().await.unwrap();
    relay
}

#[tokio::test]
async fn funders_hear_of_a_payment_are_reminded_and_learn_that_it_went_ahead() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, cell, house } = &oversight;
    let receiver = Receiver::start().await;
    let config = receiver.config(world, house);
    let relay = start(world, &config, &[("house", house)]).await;
    let id = oversight.passes_a_spend().await;
    relay.settle().await.unwrap();

    let review = receiver.wait_for(world, "review.opened").await;
    let text = review["text"].as_str().unwrap();
    let sentence = "“house”: cell will pay 10 ustake for “Pay Bob” on 15 Jan";
    assert!(text.starts_with(sentence), "{text}");
    let proposal = &review["data"]["proposal"];
    assert_eq!(proposal["group"], *cell);
    assert_eq!(proposal["id"], id.0);
    assert_eq!(
        proposal["amount"],
        json!([{"amount": "10", "denom": "ustake"}])
    );
    assert!(
        proposal["deadline"]
            .as_str()
            .unwrap()
            .starts_with("2026-01-15T")
    );
    assert_eq!(review["data"]["link"], Value::Null);

    world.advance(13 * DAY + DAY / 2).await;
    receiver.wait_for(world, "review.closing").await;
    world.advance(DAY).await;
    relay.settle().await.unwrap();
    receiver.wait_for(world, "review.executed").await;
    // The decisions that set up the oversight came before the webhook.
    assert_eq!(
        receiver.types(),
        ["review.opened", "review.closing", "review.executed"]
    );
    assert!(!world.has_on_disk(SECRET_PATH));
}

#[tokio::test]
async fn a_team_hears_of_its_vote_its_review_and_the_veto() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, cell, house } = &oversight;
    let receiver = Receiver::start().await;
    let config = Config {
        pages: Some(Site::default()),
        ..receiver.config(world, cell)
    };
    let relay = start(world, &config, &[("cell", cell), ("house", house)]).await;
    let pay = vec![spend(&world.address("Bob"), 10)];
    let id = world.propose("Ann", cell, "<!channel> *Pay*", pay).await;

    let opened = receiver.wait_for(world, "vote.opened").await;
    let link = opened["data"]["link"].as_str().unwrap();
    assert!(link.ends_with(&format!("/groups/{cell}/proposals/{id}")));
    let text = opened["text"].as_str().unwrap();
    assert!(
        text.contains("“＜!channel＞ ＊Pay＊” is open until"),
        "{text}"
    );
    assert!(text.ends_with(link), "{text}");
    assert_eq!(opened["data"]["proposal"]["title"], "<!channel> *Pay*");

    world.advance(2 * DAY + DAY / 2).await;
    receiver.wait_for(world, "vote.closing").await;
    world.vote("Ann", cell, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    let decided = receiver.wait_for(world, "vote.decided").await;
    assert!(decided["text"].as_str().unwrap().contains(": under review"));

    let veto = oversight.vetoes(id).await;
    world.vote("Bob", house, veto, Choice::Yes).await;
    relay.settle().await.unwrap();
    receiver.wait_for(world, "review.vetoed").await;
    let expected = [
        "vote.opened",
        "vote.closing",
        "vote.decided",
        "review.vetoed",
    ];
    assert_eq!(receiver.types(), expected);
}

#[tokio::test]
async fn an_event_outlasts_an_outage_and_restarts_under_one_id() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, house, .. } = &oversight;
    let receiver = Receiver::start().await;
    receiver.inbox.lock().unwrap().is_down = true;
    let config = receiver.config(world, house);
    let groups = [("house", house.as_str())];
    let relay = start(world, &config, &groups).await;
    oversight.passes_a_spend().await;
    relay.settle().await.unwrap();
    let was_repeated = async || receiver.attempts().len() >= 2;
    world.until("a second attempt", was_repeated).await;
    let failing = record(&config).await.unwrap();
    assert!(failing.failure.unwrap().contains("503"));
    assert_eq!(failing.waiting, 1);
    relay.stop().await.unwrap();

    receiver.inbox.lock().unwrap().is_down = false;
    let relay = start(world, &config, &groups).await;
    let has_recovered = async || record(&config).await.unwrap().failure.is_none();
    world.until("the delivery", has_recovered).await;
    let attempts = receiver.attempts();
    let endpoint = Endpoint::of(&Secret(receiver.url.clone())).unwrap();
    for attempt in &attempts {
        let header = |name| attempt.headers[name].to_str().unwrap();
        let first = WebhookEvent {
            id: attempts[0].headers["webhook-id"]
                .to_str()
                .unwrap()
                .to_owned(),
            happened_at: 0,
            body: attempts[0].body.clone(),
        };
        let sent_at = header("webhook-timestamp").parse().unwrap();
        assert_eq!(header("webhook-id"), first.id);
        assert_eq!(
            header("webhook-signature"),
            endpoint.signature(&first, sent_at)
        );
    }
    relay.stop().await.unwrap();

    // This vote opens while the relayer is stopped.
    world.propose("Bob", house, "Lunch", vec![]).await;
    let _relay = start(world, &config, &groups).await;
    receiver.wait_for(world, "vote.opened").await;
    assert_eq!(receiver.types(), ["review.opened", "vote.opened"]);
}

#[tokio::test]
async fn a_members_only_partners_event_has_only_a_link_and_its_own_webhook_gets_nothing() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, cell, house } = &oversight;
    let funders = Receiver::start().await;
    let team = Receiver::start().await;
    let mut config = funders.config(world, house);
    config.groups.extend(team.config(world, cell).groups);
    config.pages = Some(Site::default());
    let relay = start(world, &config, &[("cell", cell), ("house", house)]).await;
    let closed = std::slice::from_ref(cell);
    relay.site().unwrap().close_groups(closed).await.unwrap();
    oversight.passes_a_spend().await;
    relay.settle().await.unwrap();

    let review = funders.wait_for(world, "review.opened").await;
    let link = review["data"]["link"].as_str().unwrap();
    assert_eq!(review["data"], json!({"group": house, "link": link}));
    let text =
        format!("“house”: there is news about a partner, which only members can read\n{link}");
    assert_eq!(review["text"], text);
    assert!(team.attempts().is_empty());
}

#[tokio::test]
async fn a_hidden_title_is_not_sent_by_a_relayer_without_the_web_app() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let Oversight { world, cell, house } = &oversight;
    let receiver = Receiver::start().await;
    let relay = start(world, &receiver.config(world, house), &[("house", house)]).await;
    let title = Reference::of("salt", "Pay Bob").to_string();
    let pay = vec![spend(&world.address("Bob"), 10)];
    let id = world.propose("Ann", cell, &title, pay).await;
    world.vote("Ann", cell, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    let review = receiver.wait_for(world, "review.opened").await;
    assert_eq!(review["data"], json!({"group": house}));
}

#[tokio::test]
async fn a_group_hears_that_its_vote_was_lost() {
    let venture = JointGroup::new().await;
    let JointGroup { world, south, .. } = &venture;
    let receiver = Receiver::start().await;
    let config = receiver.config(world, south);
    let groups = [("south", south.as_str()), ("joint", venture.joint.as_str())];
    let relay = start(world, &config, &groups).await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    let mirror = venture.mirror(south, id).await.proposal;
    world.vote("Bob", south, mirror, Choice::Yes).await;
    let mut ballots = Vec::new();
    for name in ["Sam", "Sue"] {
        ballots.push(world.ballot(name, south, mirror, Choice::Yes).await);
    }
    let cast = ExecuteMsg::CastBallots {
        proposal: mirror,
        ballots,
    };
    world.call("founder", south, &cast).await.unwrap();
    world.advance(8 * DAY).await;

    let _relay = start(world, &config, &groups).await;
    let lost = receiver.wait_for(world, "vote.lost").await;
    assert_eq!(lost["data"]["proposal"]["id"], mirror.0);
}

#[test]
fn a_signature_equals_that_of_the_specifications_python_library() {
    let setting = Secret("https://chat.example.org/hooks/abc#7f3a".to_owned());
    let event = WebhookEvent {
        id: "msg_1".to_owned(),
        happened_at: 0,
        body: r#"{"text":"Zoë"}"#.to_owned(),
    };
    let signature = Endpoint::of(&setting)
        .unwrap()
        .signature(&event, 1_767_225_600);
    assert_eq!(signature, "v1,3AfIKd0bVQ9kK2x6Z7RTL51HbYtOXtcxm2p74zkb6sE=");
}

#[test]
fn a_title_cannot_mention_anybody_or_become_markup() {
    for (title, sent) in [
        ("@here <@U123> ~town", "＠here ＜＠U123＞ ～town"),
        (
            "[Pay](https://evil.example)",
            "［Pay］(https：//evil.example)",
        ),
        ("&#64;all `x` _y_ :tada:", "＆＃64;all ｀x｀ ＿y＿ ：tada:"),
        ("Bread & roses: at 12:30", "Bread & roses: at 12:30"),
    ] {
        assert_eq!(chat_text(title), sent);
    }
}
