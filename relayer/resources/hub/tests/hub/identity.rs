//! Signing in, roles, and the personal data that the server keeps.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Signer;
use folkmoot_commons::wire::{EventQuery, Grant, NewVote, Personal, Signature};
use folkmoot_commons::{Member, Role, Rule};
use folkmoot_daemon::relay::{Environment, Signers, start};
use folkmoot_group::action::Action;
use harness::builders::{account, signer};
use serde_json::json;

use super::cluster::{Cluster, count, request, sign};

#[tokio::test]
async fn challenges_and_refresh_tokens_work_once_and_access_tokens_last_ten_minutes() {
    let cluster = Cluster::shared().await;
    let door = cluster.anonymous_client();
    let refused = async |grant: Grant| door.token(&grant).await.err().map(|refusal| refusal.rule);
    let is_good = async |token: &str| door.clone().with_token(token).me().await.is_ok();
    let refresh = |token: &String| Grant::RefreshToken {
        refresh_token: token.clone(),
    };
    let text = door.challenge(&cluster.wallet("bakery")).await.unwrap();
    assert_eq!(
        refused(Grant::Wallet {
            signature: sign("farm", &text).await,
            text,
            cooperative: None,
            bind: None
        })
        .await,
        Some(Rule::SignedOut)
    );
    assert_eq!(
        refused(cluster.grant("nobody", None).await).await,
        Some(Rule::Forbidden)
    );
    let grant = cluster.grant("bakery", None).await;
    let first = door.token(&grant).await.unwrap();
    assert_eq!(refused(grant).await, Some(Rule::SignedOut));
    assert_eq!(
        refused(refresh(&first.access_token)).await,
        Some(Rule::SignedOut)
    );
    assert!(is_good(&first.access_token).await && !is_good(&first.refresh_token).await);
    let slow = cluster.grant("bakery", None).await;
    cluster.world.clock.advance(Duration::from_secs(600));
    assert_eq!(
        (is_good(&first.access_token).await, refused(slow).await),
        (false, Some(Rule::SignedOut))
    );
    let second = door.token(&refresh(&first.refresh_token)).await.unwrap();
    assert!(is_good(&second.access_token).await);
    for token in [&first.refresh_token, &second.refresh_token] {
        assert_eq!(refused(refresh(token)).await, Some(Rule::SignedOut));
    }
    assert!(!is_good(&second.access_token).await);
}

#[tokio::test]
async fn roles_hold_in_their_cooperative_and_each_refusal_is_kept() {
    let cluster = Cluster::shared().await;
    let (hand, farmer, auditor) = (
        cluster.client("bakery's hand").await,
        cluster.client("farm").await,
        cluster.client("auditor").await,
    );
    let (id, exchange) = (Member::id(cluster.ids[0], 2), cluster.exchange(0, 1).await);
    let offer = || {
        request(
            "resource_registered",
            None,
            json!({ "name": "Oven", "resource_type": "tool", "access_model": "open" }),
        )
    };
    let promote = || {
        request(
            "member_roles_assigned",
            Some(id),
            json!({ "roles": ["coordinator"] }),
        )
    };
    assert_eq!(
        hand.submit("1", offer()).await.unwrap_err().rule,
        Rule::Forbidden
    );
    for (who, rule) in [
        (&hand, Rule::Forbidden),
        (&farmer, Rule::Unknown),
        (&auditor, Rule::Forbidden),
    ] {
        assert_eq!(who.submit("2", promote()).await.unwrap_err().rule, rule);
    }
    cluster
        .client("admin")
        .await
        .submit("2", promote())
        .await
        .unwrap();
    assert!(hand.me().await.unwrap().roles.contains(&Role::Coordinator));
    hand.submit("1", offer()).await.unwrap();
    let about = EventQuery {
        aggregate_id: Some(exchange),
        ..EventQuery::default()
    };
    for (who, sees) in [(&hand, 1), (&farmer, 0), (&auditor, 1)] {
        assert_eq!(
            (
                who.events(&about).await.unwrap().items.len(),
                who.aggregate(exchange).await.iter().len()
            ),
            (sees, sees)
        );
    }
    for (who, kept) in [("bakery", 2), ("couriers", 0), ("auditor", 5)] {
        assert_eq!(
            cluster
                .hub(0)
                .refusals(&cluster.caller(0, who))
                .await
                .unwrap()
                .len(),
            kept,
            "{who}"
        );
    }
}

#[tokio::test]
async fn a_token_alone_never_votes() {
    let cluster = Cluster::shared().await;
    let (baker, id) = (cluster.client("bakery").await, cluster.exchange(0, 1).await);
    let mut new = folkmoot_commons::wire::NewProposal {
        aggregate_id: Some(id),
        title: None,
        description: None,
        signed: None,
    };
    let form = baker.propose(&new).await.unwrap();
    cluster.world.advance(60).await;
    cluster.settle().await;
    new.signed = Some(Signature {
        signature: sign("bakery", &form.text).await,
        expires: form.expires,
    });
    assert!(baker.propose(&new).await.unwrap().receipt.is_some());
    cluster.settle().await;
    assert_eq!(baker.propose(&new).await.unwrap_err().rule, Rule::Duplicate);
    let proposal = baker.proposals(2).await.unwrap().pop().unwrap();
    assert_eq!(proposal.related_event_id, Some(id));
    let mut vote = NewVote {
        vote_type: "yes".to_owned(),
        reasoning: "We need it".to_owned(),
        signed: None,
    };
    let form = baker.vote(proposal.id, &vote).await.unwrap();
    for (signer, votes, status) in [("farm", 0, "open"), ("bakery", 1, "executed")] {
        vote.signed = Some(Signature {
            signature: sign(signer, &form.text).await,
            expires: form.expires,
        });
        assert_eq!(baker.vote(proposal.id, &vote).await.iter().len(), votes);
        cluster.settle().await;
        let results = baker.results(proposal.id).await.unwrap();
        let rules = &results.voting_rules;
        assert_eq!(
            json!([
                rules.model,
                rules.quorum_threshold,
                rules.approval_threshold,
                rules.voting_period_hours,
                rules.delegate_voting_allowed
            ]),
            json!(["majority", 0.5, 0.5, 72, false])
        );
        assert_eq!(
            (results.votes.len(), results.status.as_str()),
            (votes, status)
        );
    }
}

#[tokio::test]
async fn personal_data_is_erased_on_request_or_after_leaving_and_the_hashes_hold() {
    let cluster = Cluster::shared().await;
    let (hub, hand, steward) = (
        cluster.hub(0),
        cluster.client("bakery's hand").await,
        cluster.client("bakery").await,
    );
    let (id, personal) = (
        Member::id(cluster.ids[0], 2),
        Personal {
            email: Some("ana@bakery.example".to_owned()),
            skills: vec!["sourdough".to_owned()],
        },
    );
    let kept = async || {
        cluster.settle().await;
        let mut db = cluster.database(0).await;
        assert_eq!(
            count(
                &mut db,
                "log WHERE body LIKE '%ana@%' OR body LIKE '%sourdough%'"
            )
            .await,
            0
        );
        (
            count(&mut db, "members WHERE email LIKE 'ana@%'").await,
            count(&mut db, &format!("member_keys WHERE id = '{id}'")).await,
        )
    };
    assert_eq!(
        hand.enrol("1", &personal).await.unwrap(),
        hand.enrol("1", &personal).await.unwrap()
    );
    assert_eq!(
        steward.enrol("1", &personal).await.unwrap_err().rule,
        Rule::Duplicate
    );
    assert_eq!(
        (steward.personal(id).await.unwrap(), kept().await),
        (personal.clone(), (1, 1))
    );
    for other in ["farm", "auditor"] {
        let other = cluster.client(other).await;
        assert!(other.personal(id).await.is_err() && other.erase(id).await.is_err());
    }
    hand.erase(id).await.unwrap();
    assert_eq!(
        (steward.personal(id).await.unwrap(), kept().await),
        (Personal::default(), (0, 0))
    );
    assert!(!cluster.world.has_on_disk("ana@bakery"));
    hand.enrol("2", &personal).await.unwrap();
    cluster
        .decide(
            0,
            vec![Action::RemoveSeat {
                seat: folkmoot_rules::SeatId(2),
            }],
        )
        .await;
    assert_eq!(
        (kept().await, hand.me().await.unwrap_err().rule),
        ((1, 1), Rule::Forbidden)
    );
    cluster.world.advance(90 * 86_400).await;
    assert_eq!(kept().await, (0, 0));
    folkmoot_hub::verify(&hub.settings.database, &*hub.journal, Vec::new())
        .await
        .unwrap();
}

#[tokio::test]
async fn a_second_seat_does_not_confirm_the_labour_of_the_first() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let seat = harness::builders::member("bakery");
    cluster.decide(1, vec![Action::AdmitSeat { seat }]).await;
    cluster.settle().await;
    let work = json!({ "work": "Sweeping", "beneficiary": cluster.ids[1], "date": "2020-01-01", "minutes": 60 });
    let id = cluster
        .record(0, "labor_contribution_recorded", None, work)
        .await
        .unwrap();
    let (hub, name) = (cluster.hub(0), "labor_contribution_confirmed");
    let mut twin = hub
        .caller(&cluster.wallet("bakery"), Some(cluster.ids[1]))
        .unwrap();
    twin.roles.insert(Role::Coordinator);
    let refused = hub
        .submit(&twin, "key", request(name, Some(id), json!({})))
        .await;
    assert_eq!(refused.unwrap_err().rule, Rule::OwnLabour);
    cluster.record(1, name, Some(id), json!({})).await.unwrap();
}

#[tokio::test]
async fn a_members_key_is_encrypted_with_the_groups_account_and_follows_a_new_one() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    let (id, personal) = (
        Member::id(cluster.ids[0], 2),
        Personal {
            email: None,
            skills: vec!["sourdough".to_owned()],
        },
    );
    let hand = cluster.caller(0, "bakery's hand");
    cluster.hub(0).enrol(&hand, "2", &personal).await.unwrap();
    cluster.stop(0).await;
    // Columns: current signer, former signer, the key's owner afterwards, and whether the profile is readable.
    for (now, former, by, is_read) in [
        ("new", None, "bakery's relayer", false),
        ("new", Some("bakery's relayer"), "new", true),
        ("new", None, "new", true),
    ] {
        let signers = Signers::default().with_group(&cluster.groups[0], Arc::new(account(now)));
        let signers = former.into_iter().fold(signers, |all, name| {
            all.with_former(Arc::new(account(name)))
        });
        let relay = start(
            &cluster.servers[0].config,
            signers,
            Environment::new(cluster.world.clock.clone()),
        )
        .await
        .unwrap();
        relay.refresh_pages().await.unwrap();
        let hub = &relay.commons().unwrap().hub;
        hub.settle().await.unwrap();
        assert_eq!(hub.personal(&hand, id).await.unwrap() == personal, is_read);
        // An unreadable key is not replaced.
        assert_eq!(hub.enrol(&hand, "2", &personal).await.is_ok(), is_read);
        let kept = format!(
            "member_keys WHERE id = '{id}' AND secret LIKE '{} %'",
            account(by).address("wasm").unwrap()
        );
        assert_eq!(count(&mut cluster.database(0).await, &kept).await, 1);
        relay.stop().await.unwrap();
    }
}

#[tokio::test]
async fn the_next_holder_of_a_seat_gets_neither_profile_nor_roles_of_the_last() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (hub, id) = (cluster.hub(0), Member::id(cluster.ids[0], 2));
    let profile = |email: &str| Personal {
        email: Some(email.to_owned()),
        skills: Vec::new(),
    };
    hub.enrol(
        &cluster.caller(0, "bakery's hand"),
        "2",
        &profile("ana@bakery.example"),
    )
    .await
    .unwrap();
    let roles = json!({ "roles": ["member", "coordinator"] });
    cluster
        .record(0, "member_roles_assigned", Some(id), roles)
        .await
        .unwrap();
    let change = Action::ChangeSeat {
        seat: folkmoot_rules::SeatId(2),
        revision: 1,
        name: Some("Nina".to_owned()),
        standing: None,
        holder: Some(signer("nina").holder),
        weight: None,
    };
    let second = cluster.start_replica().await;
    cluster.decide(0, vec![change]).await;
    cluster.relay(0).refresh_pages().await.unwrap();
    let nina = cluster.caller(0, "nina");
    assert_eq!(hub.personal(&nina, id).await.unwrap(), Personal::default());
    assert!(!cluster.caller(0, "nina").roles.contains(&Role::Coordinator));
    // The profile is erased only once, even by a process that didn't see the first erasure.
    hub.enrol(&nina, "3", &profile("nina@bakery.example"))
        .await
        .unwrap();
    second.refresh_pages().await.unwrap();
    let other = &second.commons().unwrap().hub;
    other.personal(&nina, id).await.unwrap();
    cluster.settle().await;
    assert_eq!(
        hub.personal(&nina, id).await.unwrap(),
        profile("nina@bakery.example")
    );
}

#[tokio::test]
async fn a_refresh_token_that_is_used_twice_is_in_the_audit() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let hub = cluster.hub(0);
    let refresh_token = hub
        .grant(cluster.grant("bakery's hand", None).await)
        .await
        .unwrap()
        .refresh_token;
    for is_good in [true, false] {
        let refresh_token = refresh_token.clone();
        assert_eq!(
            hub.grant(Grant::RefreshToken { refresh_token })
                .await
                .is_ok(),
            is_good
        );
    }
    // Anyone can create a wallet, so a stranger's refusal is not recorded.
    let stranger = cluster.grant("stranger", None).await;
    assert!(hub.grant(stranger).await.is_err());
    let kept = hub.refusals(&cluster.caller(0, "auditor")).await.unwrap();
    let kept: Vec<_> = kept.iter().map(|one| (&one.wallet, &*one.action)).collect();
    assert_eq!(
        kept,
        [(&cluster.wallet("bakery's hand"), "refresh a token")]
    );
}

#[tokio::test]
async fn an_account_that_claims_another_cooperative_is_in_the_audit() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let hub = cluster.hub(0);
    let claims = |nth: usize| {
        let one = cluster.get(0, cluster.ids[nth]).unwrap();
        let domain = &one.cooperative().unwrap().registration.domain;
        let claims = json!({ "iss": "https://id.example", "sub": "ana", "iat": 0, "exp": 1, "cooperative": domain });
        serde_json::from_value(claims).unwrap()
    };
    hub.bind(&cluster.caller(0, "bakery"), &claims(0))
        .await
        .unwrap();
    hub.federated(&claims(0)).await.unwrap();
    hub.federated(&claims(1)).await.unwrap_err();
    let kept = hub.refusals(&cluster.caller(0, "auditor")).await.unwrap();
    let kept: Vec<_> = kept.iter().map(|one| (&one.wallet, &*one.action)).collect();
    assert_eq!(kept, [(&cluster.wallet("bakery"), "use an account")]);
}
