//! Texts that a program prepares, and signs later or never.

mod deletion;

use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, SeatSpec, Text};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{Choice, ProposalId, SeatId, Seconds};
use folkmoot_services::register::unsigned::{self, MAX_FILE_BYTES};
use folkmoot_services::register::{AllowanceReasons, PrivateText, Reference, TextKind};
use folkmoot_services::seal::{Field, public_texts, seal};
use folkmoot_services::texts;
use folkmoot_words::Language;
use harness::builders::{charter, member, spend};
use harness::site::Visit;
use harness::world::{DAY, World};

use crate::site::Site;

struct Drafter {
    world: World,
    site: Site,
    address: String,
}

impl Drafter {
    async fn new() -> Self {
        Self::with(charter(3)).await
    }

    async fn with(rules: CharterSpec) -> Self {
        let world = World::with(&["founder", "club's relayer", "Ann", "Bea", "Cy"]).await;
        let members = ["Ann", "Bea", "Cy"].map(member).into();
        let address = world.create_group("club", rules, members).await;
        world.contribute(&address, 1_000).await;
        let site = Site::new(&world, &[("club", &address)]).await;
        site.make_private(&address, "USD").await;
        Self {
            world,
            site,
            address,
        }
    }

    async fn visit(&self, name: &str) -> Visit {
        self.site.visit(Some(&self.world.address(name))).await
    }

    async fn sealed(&self, name: &str, mut act: ExecuteMsg) -> ExecuteMsg {
        let visit = self.visit(name).await;
        let cx = visit.context();
        seal(cx, cx.group(&self.address).unwrap(), &mut act)
            .await
            .unwrap();
        act
    }

    async fn send(&self, name: &str, act: &ExecuteMsg) {
        self.world.call(name, &self.address, act).await.unwrap();
    }

    /// Returns the texts that a member can download, sorted.
    async fn published(&self) -> Vec<String> {
        let visit = self.visit("Cy").await;
        let cx = visit.context();
        let all = texts::download_all(cx, cx.group(&self.address).unwrap()).await;
        let mut all: Vec<_> = all.unwrap().into_iter().map(|salted| salted.text).collect();
        all.sort();
        all
    }

    async fn hidden(&self) -> Vec<String> {
        let visit = self.visit("Cy").await;
        let query =
            sqlx::query_scalar("SELECT body FROM private_texts WHERE hidden = 1 ORDER BY body");
        query.fetch_all(visit.context().db.readers()).await.unwrap()
    }

    async fn title(&self, proposal: u64) -> String {
        let visit = self.visit("Cy").await;
        let group = visit.context().group(&self.address).unwrap();
        group
            .proposal(ProposalId(proposal))
            .unwrap()
            .view
            .title
            .clone()
    }
}

async fn delete_expired(visit: &Visit) {
    let cx = visit.context();
    unsigned::delete_expired(cx.db, cx.registers, cx.chain)
        .await
        .unwrap();
}

fn proposal(title: &str, actions: Vec<Action>) -> ExecuteMsg {
    let proposal = ProposalSpec {
        title: title.to_owned(),
        text: Text::None,
        actions,
        parties: Vec::new(),
    };
    ExecuteMsg::Propose { proposal }
}

#[tokio::test]
async fn a_text_is_hidden_until_its_author_signs_however_late_and_only_an_unsigned_one_expires() {
    let club = Drafter::new().await;
    let late = club.sealed("Ann", proposal("A tent", vec![])).await;
    club.sealed("Ann", proposal("Abandoned", vec![])).await;
    let unseen = club.sealed("Bea", proposal("A boat", vec![])).await;
    let ExecuteMsg::Propose { proposal: spec } = &late else {
        unreachable!()
    };
    for (reader, may_read) in [("Ann", true), ("Bea", false)] {
        let shown = club
            .visit(reader)
            .await
            .context()
            .resolver()
            .shown(&spec.title);
        assert_eq!(shown == "A tent", may_read, "{reader}");
    }

    // Bea has learnt the reference, and uses it as her own title.
    club.send("Bea", &late).await;
    assert_ne!(club.title(1).await, "A tent");
    assert_eq!(club.published().await, [""; 0]);

    club.world.advance(365 * DAY).await;
    delete_expired(&club.visit("Cy").await).await;
    let behind = club.visit("Cy").await;
    club.send("Ann", &late).await;
    assert_eq!(club.title(2).await, "A tent");
    assert_eq!(club.title(1).await, "A tent", "a cached placeholder stayed");

    // The model never shows a reason that was replaced, so such a reason must not expire.
    let reason = Some("Too dear".to_owned());
    let vote = ExecuteMsg::Vote {
        proposal: ProposalId(2),
        choice: Choice::No,
        reason,
    };
    club.sealed("Cy", vote).await;
    club.send("Bea", &unseen).await;
    club.world.advance(800 * DAY).await;
    delete_expired(&behind).await;
    assert_eq!(club.hidden().await, ["Abandoned", "Too dear"]);
    delete_expired(&club.visit("Cy").await).await;
    assert_eq!(club.hidden().await, ["Too dear"]);
    assert_eq!(club.published().await, ["A boat", "A tent"]);
}

#[tokio::test]
async fn each_member_has_a_quota_and_can_export_and_erase_what_they_have_not_signed() {
    let club = Drafter::new().await;
    let file = |bytes| [PrivateText::new(TextKind::File, "x".repeat(bytes))];
    let most = usize::try_from(MAX_FILE_BYTES).unwrap() - 200;
    let ann = club.visit("Ann").await;
    let cx = ann.context();
    cx.keep_private(&club.address, &file(most)).await.unwrap();
    let refused = cx.keep_private(&club.address, &file(1)).await.unwrap_err();
    let detail = "your unsigned files would take 20000201 bytes, and the limit is 20000000";
    assert_eq!(
        (refused.code, refused.detail.as_str()),
        ("unsigned-quota", detail)
    );
    let bea = club.visit("Bea").await;
    bea.context()
        .keep_private(&club.address, &file(1))
        .await
        .unwrap();
    club.sealed("Ann", proposal("A tent", vec![])).await;

    let own = unsigned::of_member(cx.db, &club.address, SeatId(1), 0)
        .await
        .unwrap();
    assert_eq!(own.len(), 2);
    assert!(own.iter().any(|text| text.body == "A tent"));
    let mut transaction = cx.db.begin_write().await.unwrap();
    unsigned::erase_member(transaction.connection(), &club.address, SeatId(1), 0)
        .await
        .unwrap();
    transaction.commit().await.unwrap();
    assert_eq!(club.hidden().await, ["x"]);
}

#[tokio::test]
async fn an_earlier_releases_texts_stay_if_anything_refers_to_them_and_are_otherwise_hidden_but_never_deleted()
 {
    let club = Drafter::new().await;
    let visit = club.site.visit(None).await;
    let db = visit.context().db;
    let store = async |kind: &str, body: &str| {
        let reference = Reference::of("salt", body);
        let insert = sqlx::query(
            "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at) VALUES ($1, $2, $3, 'salt', $4, 0, 1)",
        );
        let insert = insert.bind(&club.address).bind(reference.hex());
        insert
            .bind(kind)
            .bind(body)
            .execute(db.writer())
            .await
            .unwrap();
        reference
    };
    let receipt = store("file", "receipt").await;
    let payment = store("record", &format!(r#"{{"receipt":"{receipt}"}}"#)).await;
    let title = store("text", "Repay Ann").await;
    let in_draft = store("record", "in a draft").await;
    let late = store("text", "Signed late").await;
    store("file", "abandoned receipt").await;
    let pay = spend(&payment.address("wasm").unwrap(), 1);
    club.send("Ann", &proposal(&title.to_string(), vec![pay]))
        .await;
    let draft = sqlx::query(
        "INSERT INTO posts (grp, thread, seat, wallet, at, text, details, kind) VALUES ($1, '', 1, '', 1, 'Draft', $2, 'draft')",
    );
    let draft = draft
        .bind(&club.address)
        .bind(in_draft.address("wasm").unwrap());
    draft.execute(db.writer()).await.unwrap();
    let migrate = sqlx::query("UPDATE registers SET needs_review = 1, version = version + 1");
    migrate.execute(db.writer()).await.unwrap();

    assert_eq!(club.hidden().await, ["Signed late", "abandoned receipt"]);
    club.world.advance(800 * DAY).await;
    delete_expired(&club.visit("Cy").await).await;
    club.send("Bea", &proposal(&late.to_string(), vec![])).await;
    assert_eq!(club.hidden().await, ["abandoned receipt"]);
    assert_eq!(club.published().await, ["Repay Ann", "Signed late"]);
}

/// Creates a joint group, which a group of Ann and Cy then joins.
async fn joint_group_above(world: &World, partner: &str) -> String {
    let lead_time = Seconds(3 * DAY);
    let seat = SeatSpec {
        holder: Holder::Group {
            address: partner.to_owned(),
            lead_time,
        },
        ..member("club")
    };
    let seats = vec![seat, member("Bea")];
    let joint = world.create_group("joint", charter(7), seats).await;
    let join = Action::Join {
        group: joint.clone(),
        lead_time,
    };
    let id = world.propose("Ann", partner, "Join", vec![join]).await;
    for voter in ["Ann", "Cy"] {
        world.vote(voter, partner, id, Choice::Yes).await;
    }
    let execute = ExecuteMsg::Execute { proposal: id };
    world.call("Ann", partner, &execute).await.unwrap();
    joint
}

#[tokio::test]
async fn a_joint_groups_text_appears_once_a_partner_refers_to_it() {
    let relayers = ["club's relayer", "joint's relayer"];
    let names = [&["founder", "Ann", "Bea", "Cy"][..], &relayers].concat();
    let world = World::with(&names).await;
    let members = ["Ann", "Cy"].map(member).into();
    let address = world.create_group("club", charter(3), members).await;
    let joint = joint_group_above(&world, &address).await;
    let site = Site::new(&world, &[("club", &address), ("joint", &joint)]).await;
    site.make_private(&joint, "USD").await;
    let club = Drafter {
        world,
        site,
        address,
    };

    // An earlier release prepared this title, so its author's group is unknown.
    let title = Reference::of("salt", "A shared van");
    let visit = club.site.visit(None).await;
    let db = visit.context().db;
    let insert = sqlx::query(
        "INSERT INTO private_texts (grp, hash, kind, salt, body, seat, at) VALUES ($1, $2, 'text', 'salt', 'A shared van', 0, 1)",
    );
    let insert = insert.bind(&joint).bind(title.hex());
    insert.execute(db.writer()).await.unwrap();
    let migrate = sqlx::query("UPDATE registers SET needs_review = 1, version = version + 1");
    migrate.execute(db.writer()).await.unwrap();
    assert_eq!(club.hidden().await, ["A shared van"]);

    club.send("Ann", &proposal(&title.to_string(), vec![]))
        .await;
    assert_eq!(club.title(2).await, "A shared van");
}

#[tokio::test]
async fn a_new_text_resolves_only_what_changed_and_languages_share_the_members() {
    let club = Drafter::new().await;
    let first = club.sealed("Ann", proposal("A tent", vec![])).await;
    club.send("Ann", &first).await;
    let before = club.visit("Cy").await;
    let second = club.sealed("Ann", proposal("A boat", vec![])).await;
    club.send("Ann", &second).await;
    let after = club.visit("Cy").await;
    assert_eq!(club.title(2).await, "A boat");

    let cx = after.context();
    let state = &cx.group(&club.address).unwrap().state;
    let earlier = &before.context().group(&club.address).unwrap().state;
    let id = ProposalId(1);
    assert!(Arc::ptr_eq(&earlier.proposals[&id], &state.proposals[&id]));
    let spanish = cx.registers.view(cx.chain, cx.readable, Language::Spanish);
    assert!(Arc::ptr_eq(
        &spanish.groups[&club.address].state.seats,
        &state.seats
    ));
}

#[tokio::test]
async fn sealing_leaves_only_the_texts_that_are_listed_as_not_sealable() {
    let club = Drafter::new().await;
    let call = Action::Call {
        contract: club.address.clone(),
        msg: b"{}".into(),
        funds: Vec::new(),
    };
    let act = proposal(
        "A tent",
        vec![
            Action::AdmitSeat {
                seat: member("Dee"),
            },
            call,
        ],
    );
    let listed = |act: &ExecuteMsg| {
        let texts = public_texts(act).into_iter();
        texts
            .map(|text| (text.field, text.is_sealable))
            .collect::<Vec<_>>()
    };
    let message = (Field::ContractMessage, false);
    assert_eq!(
        listed(&act),
        [(Field::Title, true), (Field::MemberName(0), true), message]
    );
    assert_eq!(listed(&club.sealed("Ann", act).await), [message]);

    let group = club.address.clone();
    let text = || "Too dear".to_owned();
    let answer = Action::AnswerConcern {
        house: group.clone(),
        proposal: ProposalId(1),
        seat: SeatId(1),
        text: text(),
    };
    for act in [
        proposal("An answer", vec![answer]),
        ExecuteMsg::RaiseConcern {
            group,
            proposal: ProposalId(1),
            text: text(),
        },
        ExecuteMsg::ObjectNomination {
            role: "chair".to_owned(),
            seat: SeatId(2),
            reason: text(),
        },
    ] {
        let sealed = serde_json::json!(club.sealed("Ann", act).await).to_string();
        assert!(!sealed.contains(&text()), "{sealed}");
    }
}

#[tokio::test]
async fn the_reason_for_a_payment_from_an_allowance_is_published_from_the_contract() {
    let mut rules = charter(3);
    let role = serde_json::json!({ "name": "buyer", "allowance": { "amount": { "amount": "50", "denom": "ustake" }, "period": 30 * DAY } });
    rules.roles.push(serde_json::from_value(role).unwrap());
    let club = Drafter::with(rules).await;
    let world = &club.world;
    let appoint = Action::Appoint {
        seat: SeatId(1),
        role: Some("buyer".to_owned()),
        apprentice: false,
    };
    let id = world
        .propose("Ann", &club.address, "A buyer", vec![appoint])
        .await;
    for voter in ["Ann", "Bea"] {
        world.vote(voter, &club.address, id, Choice::Yes).await;
    }
    world.advance(3 * DAY).await;
    club.send("Ann", &ExecuteMsg::Execute { proposal: id })
        .await;
    let pay = |reason: &str| ExecuteMsg::SpendAllowance {
        role: "buyer".to_owned(),
        to: world.address("Bea"),
        amount: cosmwasm_std::coin(5, "ustake"),
        reason: reason.to_owned(),
    };
    club.sealed("Ann", pay("Abandoned")).await;
    club.send("Ann", &club.sealed("Ann", pay("Pegs")).await)
        .await;

    let visit = club.visit("Cy").await;
    let cx = visit.context();
    let reasons = AllowanceReasons::default();
    reasons
        .publish(cx.db, cx.registers, cx.chain, &world.client)
        .await
        .unwrap();
    assert_eq!(club.published().await, ["Pegs"]);
}
