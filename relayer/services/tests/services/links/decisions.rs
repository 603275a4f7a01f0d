//! How the account holder's site counts weights, missing votes, reviews and federations.

use folkmoot_api::action::Ground;
use folkmoot_api::charter::{Basis, CharterSpec, Refer, Round, Stage};
use folkmoot_api::msg::{Cast, ExecuteMsg, HouseSays, NoticeSpec};
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_protocol::links::proxy::statement::{Body, Profile, hash};
use folkmoot_protocol::links::proxy::vectors::TestKey;
use folkmoot_protocol::links::{LinkKind, SignedStatement, Terms};
use folkmoot_rules::{
    Choice, Fallback, Resolving, ReviewMode, Rule, Seconds, Signal, UpstreamBallot,
};
use folkmoot_services::trust::items::{Decision, DecisionReview, Mirror, RosterOverseer};
use folkmoot_services::trust::record::{Support, VoteRecord, check};
use folkmoot_services::trust::recount::{OwnVote, confirm, roll_up};
use folkmoot_services::trust::roster::Established;
use folkmoot_services::trust::signed::Vote;
use folkmoot_services::ventures::agreed::{Agreed, Founder};
use serde_json::{Value, json};

use super::payments::{
    FARM, NOW, OWN, established, own_vote, passes, signed_by, statement, without_farm_vote,
};
use super::{decision, partner_vote, roster};

const WEEK: Seconds = Seconds::days(7);

/// The bakery, the farm and the dairy have agreed on these weights and sizes, and on a majority of all votes.
fn agreed(basis: Basis, weights: [u64; 3]) -> Agreed {
    let mut charter = CharterSpec::simple(Rule::majority_of_all(), WEEK);
    charter.weighting.basis = basis;
    let founders = weights
        .into_iter()
        .enumerate()
        .map(|(place, weight)| Founder {
            is_own: place == 2,
            is_elsewhere: place > 0,
            weight,
            members: weight,
        });
    Agreed {
        charter,
        founders: founders.collect(),
        is_holder: true,
    }
}

/// Only the bakery has voted, and its host reports these weights.
fn weighed(weights: [u64; 3]) -> Decision {
    let mut decision = without_farm_vote();
    for (voter, weight) in decision.voters.iter_mut().zip(weights) {
        voter.weight = weight;
    }
    decision
}

#[test]
fn the_first_roster_cannot_change_the_agreed_terms() {
    let terms = agreed(Basis::Equal, [1; 3]);
    let mut forming = roster();
    forming.seats[0].votes = false;
    let mut known = Established::founded(OWN, &terms, &forming);
    known.update(&roster(), NOW - 1);
    assert!(passes(&known, &decision()), "the bakery joined last");

    let mut alone = roster();
    alone.seats.truncate(1);
    alone.charter.weighting.basis = Basis::Fixed;
    alone.seats[0].weight = Some(100);
    let mut all_local = roster();
    all_local.seats[FARM].terms = None;
    for first in [alone, all_local] {
        let claimed = weighed([100, 1, 1]);
        assert!(passes(&Established::first(OWN, &first), &claimed));
        assert!(!passes(
            &Established::founded(OWN, &terms, &first),
            &claimed
        ));
    }
}

#[test]
fn the_joint_host_cannot_change_weights() {
    for basis in [Basis::Fixed, Basis::ByMembers] {
        let known = Established::founded(OWN, &agreed(basis, [12, 10, 10]), &roster());
        assert!(!passes(&known, &weighed([900, 10, 10])), "{basis:?}");
        assert!(!passes(&known, &weighed([12, 1, 1])), "{basis:?}");
        let larger = Established::founded(OWN, &agreed(basis, [21, 10, 10]), &roster());
        assert!(passes(&larger, &weighed([21, 10, 10])), "{basis:?}");
    }
    let shrunk = statement(Body::Profile(Box::new(Profile {
        name: "farm".to_owned(),
        members: 1,
        lead_time: WEEK,
        accounts: partner_vote().terms.lower.accounts,
        can_decide: true,
        documents: Vec::new(),
        books: None,
    })));
    for (key, has_shrunk) in [("market", false), ("farm", true)] {
        let mut roster = roster();
        roster.seats[FARM].size = Some(signed_by(key, &shrunk));
        let known = Established::founded(OWN, &agreed(Basis::ByMembers, [12, 10, 10]), &roster);
        assert_eq!(passes(&known, &weighed([12, 1, 10])), has_shrunk);
    }
}

#[test]
fn the_joint_host_cannot_win_by_hiding_a_vote() {
    let mut terms = agreed(Basis::Fixed, [2, 1, 1]);
    terms.charter.procedures = CharterSpec::simple(Rule::majority(), WEEK).procedures;
    let known = Established::founded(OWN, &terms, &roster());
    let with = |own: &[OwnVote]| confirm(&known, &without_farm_vote(), own, NOW);
    let missing = Err("a missing vote could change its result".to_owned());
    assert_eq!(with(&[]), missing);
    assert_eq!(with(&[own_vote(Signal::No)]), missing);
    assert_eq!(with(&[own_vote(Signal::Abstain)]), Ok(()));
}

/// The market oversees the joint group, which has the farm's addresses.
fn oversight() -> Terms {
    Terms {
        kind: LinkKind::Oversight,
        ..partner_vote().terms
    }
}

fn says(says: HouseSays) -> Body {
    let proposal = decision().proposal;
    Body::Message(Box::new(ExecuteMsg::HearHouse { proposal, says }))
}

/// Answers a notice of the decision, with the key of this name.
fn answer(key: &str, body: Body) -> Evidence {
    let decision = decision();
    let question = statement(Body::Message(Box::new(ExecuteMsg::TakeNotice(
        NoticeSpec {
            proposal: decision.proposal,
            version: 1,
            title: decision.title.clone(),
            content_hash: decision.content_hash().unwrap(),
            mode: ReviewMode::Ratify,
            until: NOW,
            min_height_delta: 0,
        },
    ))));
    let mut reply: Value = serde_json::from_str(&statement(body)).unwrap();
    reply["reply_to"] = json!(hash(&question));
    let mut signed = SignedStatement {
        statement: reply.to_string(),
        ..partner_vote().vote
    };
    let terms = oversight();
    let text = signed.signed_text(&terms.link_id().unwrap(), &terms.upper.proxy);
    signed.signatures = vec![TestKey::new(key).unwrap().sign(&text)];
    Evidence {
        index: 1,
        question: Some(question),
        signed,
    }
}

fn overseen(round: Round, mode: ReviewMode) -> Established {
    let mut roster = roster();
    let review = Refer {
        house: oversight().lower.proxy,
        mode,
        window: WEEK,
        min_height_delta: 0,
    };
    roster.charter.procedures[0].stages = vec![Stage::Decide(round), Stage::Refer(review)];
    roster.overseers.push(RosterOverseer {
        terms: oversight(),
        changes: Vec::new(),
    });
    Established::first(OWN, &roster)
}

fn reviewed(mut decision: Decision, signed: Option<Evidence>) -> Decision {
    let group = oversight().lower.proxy;
    decision.reviews = vec![DecisionReview { group, signed }];
    decision
}

#[test]
fn a_review_on_a_third_site_needs_that_sites_signature() {
    let known = overseen(
        Round::new(Rule::majority_of_all(), WEEK),
        ReviewMode::Optimistic,
    );
    let ground = Ground::CaptureOrMalice;
    for (signed, is_confirmed) in [
        (None, false),
        (Some(answer("farm", Body::Cleared {})), false),
        (
            Some(answer("market", says(HouseSays::Veto { ground }))),
            false,
        ),
        (Some(answer("market", Body::Cleared {})), true),
    ] {
        assert_eq!(passes(&known, &reviewed(decision(), signed)), is_confirmed);
    }
}

#[test]
fn a_blocked_decision_is_confirmed_once_its_escalation_has_said_yes() {
    let round = Round {
        resolving: Some(Resolving {
            period: WEEK,
            fallback: Fallback::Escalate,
        }),
        ..Round::new(Rule::consensus(), WEEK)
    };
    let mut known = overseen(round, ReviewMode::Escalate);
    let mut blocked = decision();
    blocked.voters[0].cast = Some(Cast::Choice(Choice::Block));
    let is_confirmed = |known: &Established, decision: &Decision| {
        confirm(known, decision, &[own_vote(Signal::Yes)], NOW).is_ok()
    };
    assert!(is_confirmed(&known, &decision()), "nobody blocked it");
    let ratification = |signal| says(HouseSays::Ratification(signal));
    for (key, body, is_overruled) in [
        ("market", ratification(Signal::Yes), true),
        ("market", ratification(Signal::No), false),
        ("market", Body::Cleared {}, false),
        ("farm", ratification(Signal::Yes), false),
    ] {
        let escalated = reviewed(blocked.clone(), Some(answer(key, body)));
        assert_eq!(is_confirmed(&known, &escalated), is_overruled);
    }
    // The joint group's host speaks for an oversight group on its own site.
    known.overseers.clear();
    assert!(!is_confirmed(&known, &blocked));
    assert!(is_confirmed(&known, &reviewed(blocked, None)));
}

#[test]
fn a_joint_groups_vote_in_a_federation_follows_from_its_partners_votes_on_that_question() {
    let mut known = established();
    known.charter.upstream.round = Round::new(Rule::majority_of_all(), WEEK);
    let decision = decision();
    let mirror = Mirror {
        proposal: decision.proposal,
        is_fallback: false,
        voters: decision.voters.clone(),
    };
    let vote = |depth| {
        let own = OwnVote {
            depth,
            ..own_vote(Signal::Yes)
        };
        let vote = roll_up(&known, (&mirror, 2), &decision, &[own], NOW);
        vote.unwrap().ballot
    };
    let yes = Some(UpstreamBallot::Signal(Signal::Yes));
    assert_eq!(vote(2), yes);
    assert_ne!(
        vote(1),
        yes,
        "the farm and the dairy voted on the joint group's own proposal"
    );
}

#[test]
fn a_veto_must_follow_from_its_record() {
    let ground = Ground::CaptureOrMalice;
    let veto = answer("market", says(HouseSays::Veto { ground }));
    let vote = Vote::read(&veto.question.unwrap(), &veto.signed.statement).unwrap();
    let checked = |record: &VoteRecord| check(&json!(record).to_string(), "wasm1market", &vote);
    let mut record: VoteRecord = serde_json::from_str(&partner_vote().record.unwrap()).unwrap();
    assert!(
        checked(&record)
            .unwrap_err()
            .contains("another kind of vote")
    );
    record.veto = Some(hash("the proposal to veto"));
    assert_eq!(checked(&record), Ok(Support::Ballots));
    record.electorate.seats = 50;
    record.electorate.weight = 50;
    assert!(
        checked(&record)
            .unwrap_err()
            .contains("the veto didn't pass")
    );
}
