//! Joint decisions across sites.

use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, Round};
use folkmoot_group::msg::{
    ExecuteMsg, Height, MirrorSpec, Origin, ProposalId, Resolution, Verdict,
};
use folkmoot_proxy::limits::{FIRST_HANDLE, GROUP_GAS};
use folkmoot_proxy::msg::{ProxyMsg, ProxyQuery, RemoteProposal, Stage, Subject};
use folkmoot_proxy::statement::{Answer, Body, Profile, Refusal, hash};
use folkmoot_proxy::terms::LinkKind;
use folkmoot_rules::{Fallback, Resolving, Rule, Seconds, Status};

use crate::sites::{End, message, pair, refusal, rules, site, sync, terms};
use crate::venture::{Venture, joint_rules};
use crate::world::{actions, spec};

#[test]
fn a_partner_on_another_site_proposes_votes_and_leaves() {
    let venture = Venture::new();
    let farm = &venture.farm;
    venture.farmers[0]
        .tries_to_propose_upstream(&farm.group, &farm.proxy, venture.payment(500))
        .ok();
    venture.sync();
    let joint = venture.ask();
    venture.sync();
    assert_eq!(
        venture.joint.answer_to(Subject::Question(joint.id)),
        Some(Answer::Done {})
    );
    let mirror = venture.farm_votes(true);
    assert_eq!(mirror.view().content_hash, joint.view().content_hash);
    assert_eq!(farm.answer_to(Subject::Vote(mirror.id)), None);
    venture.sync();
    assert_eq!(
        farm.answer_to(Subject::Vote(mirror.id)),
        Some(Answer::Verdict(Verdict::Counted))
    );
    assert_eq!(farm.position().last_heard, Some(farm.world.now()));
    joint.executes();
    assert_eq!(venture.paid(), 500);

    venture.farm_decides(vec![actions::leave(&farm.proxy)]);
    venture.sync();
    assert_eq!(venture.joint.group.view().core_seats, 1);
    assert_eq!(
        [farm.link().stage, venture.joint.link().stage],
        [Stage::Ended; 2]
    );
}

#[test]
fn a_late_or_superseded_vote_gets_the_joint_groups_verdict_on_its_own_site() {
    let deadline: fn(&Venture) = |venture| venture.wait(Seconds::days(8));
    let withdrawal: fn(&Venture) = |venture| {
        let group = venture.joint.group.address.to_string();
        let proposal = venture.joint.group.newest().id;
        venture.bakers[0]
            .sends(
                &venture.bakery,
                &ExecuteMsg::WithdrawUpstream { group, proposal },
            )
            .ok();
    };
    // The farewell crosses the vote.
    let farewell: fn(&Venture) = |venture| {
        let unlink = ExecuteMsg::Unlink {
            sender: venture.farm.link().side,
        };
        venture
            .joint
            .world
            .attempt(
                &venture.joint.proxy.address,
                &venture.joint.group.address,
                &unlink,
            )
            .ok();
    };
    for (overtake, verdict) in [
        (deadline, Verdict::Superseded),
        (withdrawal, Verdict::Superseded),
        (farewell, Verdict::Moot),
    ] {
        let venture = Venture::new();
        venture.bakers[0]
            .tries_to_propose_upstream(&venture.bakery, &venture.joint.group, venture.payment(500))
            .ok();
        let joint = venture.joint.group.newest();
        joint.fan_out().ok();
        venture.sync();
        let mirror = venture.farm_votes(true);
        let vote = venture.farm.newest();
        overtake(&venture);
        venture.sync();
        assert_eq!(
            venture.joint.received(vote.hash()).unwrap().answer,
            Some(Answer::Verdict(verdict))
        );
        assert_eq!(mirror.rolled_up().1, verdict);
        assert_eq!(joint.weights()[0], 0);

        let correction = ExecuteMsg::CorrectVerdict {
            mirror: mirror.id,
            verdict: Verdict::Counted,
        };
        venture.farmers[0]
            .sends(&venture.farm.group, &correction)
            .refused("is not a mirror");
    }
}

#[test]
fn a_mirror_request_survives_three_days_offline_and_counts_as_not_cast_after_five() {
    for (days, opens) in [(3, true), (5, false)] {
        let venture = Venture::new();
        let joint = venture.open(venture.payment(500));
        venture.wait(Seconds::days(days));
        venture.sync();
        assert_eq!(venture.farm.group.newest().view().title == "Pay 500", opens);
        assert_eq!(joint.weights(), [1, 0, 0, u128::from(!opens)]);
    }
}

#[test]
fn only_a_decision_withdraws_what_the_group_decided_to_propose() {
    let venture = Venture::new();
    let farm = &venture.farm;
    let group = farm.proxy.address.to_string();
    let proposal = Box::new(venture.payment(5));
    venture.farm_decides(vec![Action::ProposeUpstream {
        group: group.clone(),
        proposal,
    }]);
    let handle = ProposalId(FIRST_HANDLE + farm.newest().number);
    venture.sync();
    let joint = venture.joint.group.newest();
    let remote: RemoteProposal = farm.ask(&ProxyQuery::RemoteProposal { proposal: handle });
    assert_eq!(remote.proposal, Some(joint.id));
    for (proposal, reason) in [(joint.id, "knows no proposal"), (handle, "deci")] {
        let withdrawal = ExecuteMsg::WithdrawUpstream {
            group: group.clone(),
            proposal,
        };
        venture.farmers[0]
            .sends(&farm.group, &withdrawal)
            .refused(reason);
    }
    venture.farm_decides(vec![Action::WithdrawUpstream {
        group,
        proposal: handle,
    }]);
    venture.sync();
    assert_eq!(joint.status(), Status::Withdrawn);
    let view: serde_json::Value = farm.ask(&ProxyQuery::ProposalView { proposal: handle });
    assert_eq!(view["status"], "withdrawn");
    assert_eq!(view["content_hash"], joint.view().content_hash.to_hex());
}

#[test]
fn a_partner_on_another_site_withdraws_its_block() {
    let period = Seconds::days(7);
    let fallback = Fallback::Rule {
        rule: Rule::majority_of_all(),
        period,
    };
    let consensus = Round {
        resolving: Some(Resolving { period, fallback }),
        ..Round::new(Rule::consensus(), period)
    };
    let venture = Venture::offered(&joint_rules().decides_in(consensus), |_| {}, |_| None).joined();
    venture.bakers[0].proposes_upstream(&venture.bakery, &venture.joint.group, "A fair", vec![]);
    let joint = venture.ask();
    venture.sync();
    let mirror = venture.farm_votes(false);
    venture.sync();
    joint.moves_on().ok();
    assert_eq!(joint.view().tally.seats.block, 1);

    venture.farm_decides(vec![Action::WithdrawObjection { mirror: mirror.id }]);
    venture.sync();
    assert_eq!(joint.view().tally.seats.block, 0);
    joint.executes();
    assert_eq!(joint.status(), Status::Executed);

    let unasked = ExecuteMsg::ResolveObjection {
        proposal: joint.id,
        resolution: Resolution::Withdrawn,
    };
    let forged = venture.farm.forge(&venture.joint, None, message(unasked));
    assert_eq!(refusal(&forged), Some(Refusal::UnknownSubject));
}

#[test]
fn a_weight_follows_the_partners_members_after_notice_and_up_to_the_cap() {
    let charter = joint_rules().weighting(Basis::ByMembers, None);
    let venture = Venture::offered(&charter, |terms| terms.max_members = 3, |_| None).joined();
    let joint = &venture.joint;
    let refreshed_weight = || {
        venture.farm.run(&ProxyMsg::Refresh {}).ok();
        venture.farm.run(&ProxyMsg::Refresh {}).ok_without_change();
        venture.sync();
        let seat = joint.group.seat_of_group(&joint.proxy).seat;
        venture.bakers[0]
            .sends(&joint.group, &ExecuteMsg::RefreshWeight { seat })
            .ok();
        joint.group.seat(seat).weight
    };
    let newcomers = venture.farm.world.crowd("newcomer", 5);
    venture.farm_decides(
        newcomers
            .iter()
            .map(|person| actions::admit(person.seat()))
            .collect(),
    );
    assert_eq!(refreshed_weight(), 2);
    venture.wait(Seconds::days(7));
    assert_eq!(refreshed_weight(), 3);
}

#[test]
fn a_vote_rolls_up_through_three_sites() {
    let venture = Venture::new();
    let capital = site("capital-1", 50_000, 30);
    let chair = capital.cosmos("chair");
    let period = Seconds::days(9);
    let charter = rules("Federation")
        .decides(Rule::majority_of_all(), period)
        .upstream(Rule::majority(), period);
    let federation = capital
        .group("Federation")
        .charter(&charter)
        .people([&chair])
        .found();
    let mut terms = terms(LinkKind::Membership, &federation, &venture.joint.group);
    terms.period = Seconds::days(7);
    let (top, middle) = pair(&terms, &federation, &venture.joint.group);
    federation.decides(
        &[&chair],
        "Admit",
        vec![actions::admit(top.proxy.seat_spec(terms.period))],
    );
    let farm_agrees = || {
        venture.sync();
        venture.farm_votes(true);
        venture.sync();
    };
    let joining = venture.open(spec(
        "Join",
        vec![actions::join(&middle.proxy, terms.period)],
    ));
    farm_agrees();
    joining.executes();
    sync(&top, &middle);

    let question = chair.proposes(&federation, "Merge", vec![]);
    question.fan_out().ok();
    sync(&top, &middle);
    let mirror = venture.ask();
    farm_agrees();
    mirror.roll_up().ok();
    sync(&top, &middle);
    assert_eq!(question.weights(), [1, 0, 0, 0]);
    assert!(matches!(
        venture.farm.group.newest().view().origin,
        Origin::Mirror { depth: 2, .. }
    ));
}

fn question(to: &End, number: u64) -> MirrorSpec {
    MirrorSpec {
        proposal: ProposalId(number),
        version: 1,
        title: "A question".into(),
        content_hash: hash("content"),
        deadline: Seconds::days(7).after(to.world.now()),
        origin_height: Height(1),
        depth: 1,
        fallback: false,
    }
}

#[test]
fn a_ninth_level_a_reused_number_and_a_twenty_first_mirror_request_are_refused() {
    let venture = Venture::new();
    let farm = &venture.farm;
    let ask = |question| {
        refusal(
            &venture
                .joint
                .forge(farm, None, message(ExecuteMsg::OpenMirror(question))),
        )
    };
    assert_eq!(
        ask(MirrorSpec {
            depth: 9,
            ..question(farm, 1)
        }),
        Some(Refusal::ByGroup)
    );
    assert_eq!(ask(question(farm, 1 << 32)), Some(Refusal::Invalid));
    assert_eq!(
        ask(MirrorSpec {
            depth: 8,
            ..question(farm, 1)
        }),
        None
    );
    assert_eq!(
        ask(MirrorSpec {
            content_hash: hash("other"),
            ..question(farm, 1)
        }),
        Some(Refusal::Repeated)
    );
    for number in 2..=20 {
        assert_eq!(ask(question(farm, number)), None);
    }
    assert_eq!(ask(question(farm, 21)), Some(Refusal::Quota));
    venture.farm_votes(true);
    assert_eq!(ask(question(farm, 21)), None);
}

#[test]
fn a_vote_that_arrives_after_an_amendment_or_a_fallback_is_superseded_and_asked_for_again() {
    for is_amended in [true, false] {
        let week = Seconds::days(7);
        let fallback = Fallback::Rule {
            rule: Rule::majority_of_all(),
            period: week,
        };
        let consensus = Round {
            resolving: Some(Resolving {
                period: week,
                fallback,
            }),
            ..Round::new(Rule::consensus(), week)
        };
        let venture =
            Venture::offered(&joint_rules().decides_in(consensus), |_| {}, |_| None).joined();
        let farm = &venture.farm;
        venture.farmers[0]
            .tries_to_propose_upstream(&farm.group, &farm.proxy, venture.payment(500))
            .ok();
        let handle = farm
            .proxy
            .proposal(ProposalId(FIRST_HANDLE + farm.newest().number));
        venture.sync();
        let joint = venture.joint.group.newest();
        joint.fan_out().ok();
        venture.sync();
        let block = venture.bakery.mirror_of(&joint);
        block.is_voted([], &venture.bakers);
        block.roll_up().ok();
        let late = venture.farm_votes(true);
        venture.wait(week);
        if is_amended {
            venture.farmers[0]
                .amends_upstream(&farm.group, &handle, venture.payment(400))
                .ok();
        } else {
            venture.wait(week);
        }
        venture.sync();
        assert_eq!(late.rolled_up().1, Verdict::Superseded);

        venture.ask();
        venture.sync();
        let again = venture.farm_votes(true);
        venture.sync();
        assert_eq!(again.rolled_up().1, Verdict::Counted);
        joint.executes();
        assert_eq!(venture.paid(), if is_amended { 400 } else { 500 });
    }
}

#[test]
fn the_storage_cost_of_a_vote_grows_with_neither_history_nor_members() {
    let cost_of_vote = |days, members: u64| {
        let venture = Venture::offered(
            &joint_rules(),
            |terms| terms.max_members = members,
            |_| None,
        )
        .joined();
        let Venture { joint, farm, .. } = &venture;
        for _ in 0..days {
            venture.wait(Seconds::days(1));
            farm.run(&ProxyMsg::Refresh {}).ok();
            venture.sync();
        }
        venture.open(venture.payment(1));
        venture.sync();
        venture.farm_votes(true);
        let vote = farm.newest().parse().unwrap();
        // Only the count of members crosses, so the farm can report thousands without having them.
        let profile: Profile = joint.ask(&ProxyQuery::Profile {});
        farm.forge(
            joint,
            None,
            Body::Profile(Box::new(Profile { members, ..profile })),
        );
        joint
            .deliver(&farm.sign(&farm.invent(joint, vote.reply_to, vote.body)))
            .ok();
        let meter = joint.world.meter();
        assert_eq!(meter.gas_limits(), [Some(GROUP_GAS)]);
        meter.storage_gas()
    };
    let small = cost_of_vote(1, 5);
    let large = cost_of_vote(30, 5_000);
    assert!(large * 100 <= small * 102, "{small} grew to {large}");
}
