//! Restores, rollbacks and sites that run twice.

use folkmoot_group::msg::{ProposalId, Verdict};
use folkmoot_proxy::limits::RESTORE_OFFSET;
use folkmoot_proxy::msg::{Conflict, ProxyMsg, ProxyQuery, RemoteProposal, Stage, Subject};
use folkmoot_proxy::statement::Refusal;
use folkmoot_rules::Status;

use crate::sites::refusal;
use crate::venture::Venture;
use crate::world::actions;

#[test]
fn a_yes_to_a_lost_proposal_does_not_count_for_the_one_that_reuses_its_number() {
    let venture = Venture::new();
    let backup = venture.joint.world.dump();
    venture.open(venture.payment(500));
    for restores in 1..=2 {
        venture.sync();
        let lost = venture.farm_votes(true);
        venture.joint.restore(&backup);
        let joint = venture.open(venture.payment(9_000 + u128::from(restores)));
        venture.sync();
        assert_eq!(joint.weights(), [1, 0, 0, 0]);
        assert_eq!(lost.rolled_up().1, Verdict::Moot);
        let local: ProposalId = venture
            .farm
            .ask(&ProxyQuery::LocalProposal { proposal: joint.id });
        assert_eq!(local.0, joint.id.0 + restores * RESTORE_OFFSET);
        let remote: RemoteProposal = venture
            .farm
            .ask(&ProxyQuery::RemoteProposal { proposal: local });
        assert_eq!(remote.proposal, Some(joint.id));
    }
    venture.farm_votes(true);
    venture.sync();
    venture.joint.group.newest().executes();
    assert_eq!(venture.paid(), 9_002);
}

#[test]
fn the_first_vote_stands_if_a_restored_partner_votes_again() {
    for (is_yes, verdict, code) in [
        (true, Verdict::Counted, None),
        (false, Verdict::Superseded, Some(Refusal::FirstVoteStands)),
    ] {
        let venture = Venture::new();
        let backup = venture.farm.world.dump();
        let joint = venture.open(venture.payment(500));
        venture.sync();
        venture.farm_votes(true);
        venture.sync();
        venture.farm.restore(&backup);
        venture.sync();
        let mirror = venture.farm_votes(is_yes);
        venture.sync();
        assert_eq!(joint.weights(), [2, 0, 0, 0]);
        assert_eq!(mirror.rolled_up().1, verdict);
        assert_eq!(
            refusal(&venture.farm.answer_to(Subject::Vote(mirror.id)).unwrap()),
            code
        );
    }
}

#[test]
fn a_restored_partner_does_not_propose_twice_but_others_can() {
    let venture = Venture::new();
    let farm = &venture.farm;
    let backup = farm.world.dump();
    let proposals_after_proposing = || {
        venture.farmers[0]
            .tries_to_propose_upstream(&farm.group, &farm.proxy, venture.payment(5))
            .ok();
        venture.sync();
        venture.joint.group.view().proposals
    };
    assert_eq!(proposals_after_proposing(), 1);
    for _ in 0..2 {
        farm.restore(&backup);
        assert_eq!(proposals_after_proposing(), 1);
    }
    assert_eq!(proposals_after_proposing(), 2);
}

#[test]
fn a_rollback_halts_the_link_with_evidence_until_a_new_epoch() {
    let venture = Venture::new();
    let Venture { joint, farm, .. } = &venture;
    let backup = joint.world.dump();
    venture.open(venture.payment(1));
    let original = joint.sign(&joint.newest().statement);
    farm.deliver(&original).ok();
    joint.roll_back(&backup);
    venture.open(venture.payment(2));
    let rival = joint.sign(&joint.newest().statement);
    farm.deliver(&rival).ok();
    assert!(farm.position().halted);
    assert_eq!(farm.group.newest().view().title, "Pay 1");
    let conflicts: Vec<Conflict> = farm.ask(&ProxyQuery::Conflicts {
        start_after: None,
        limit: None,
    });
    assert_eq!(conflicts[0].refused, rival);
    assert_eq!(
        farm.received(conflicts[0].accepted.clone()).unwrap().signed,
        Some(original)
    );
    farm.deliver(&joint.sign(&joint.invent(farm, None, "next")))
        .refused("must start a new epoch");

    joint
        .run(&ProxyMsg::StartEpoch {})
        .refused("only one of the group's accounts");
    joint.start_epoch().ok();
    venture.sync();
    assert_eq!(farm.group.newest().view().title, "Pay 2");
    farm.deliver(&joint.sign_as(&joint.invent(farm, None, "next"), 0, &joint.keys))
        .refused("is older than");
}

#[test]
fn a_partner_that_loses_its_unlink_message_learns_that_the_link_has_ended() {
    let venture = Venture::new();
    let backup = venture.farm.world.dump();
    venture.farm_decides(vec![actions::leave(&venture.farm.proxy)]);
    venture.sync();
    venture.farm.restore(&backup);
    venture.sync();
    assert_eq!(venture.farm.link().stage, Stage::Ended);
}

/// Takes the next step towards the payment that the farm wants. Returns false if there is none.
fn takes_next_step(venture: &Venture) -> bool {
    let Venture { joint, farm, .. } = venture;
    if farm.push(joint) > 0 || joint.push(farm) > 0 {
        return true;
    }
    if joint.group.view().proposals == 0 {
        venture.farmers[0]
            .tries_to_propose_upstream(&farm.group, &farm.proxy, venture.payment(500))
            .ok();
        return true;
    }
    let proposal = joint.group.newest();
    let mirror = farm.group.newest().view();
    if venture.bakery.mirror(&proposal).is_none() {
        venture.ask();
    } else if mirror.origin.is_mirror() && mirror.roll_up.is_none() {
        venture.farm_votes(true);
    } else if venture.paid() == 0 {
        proposal.executes();
        assert_eq!(proposal.status(), Status::Executed);
    } else {
        return false;
    }
    true
}

#[test]
fn either_site_or_both_are_restored_twice_from_each_step_and_nothing_is_doubled() {
    let venture = Venture::new();
    let ends = [&venture.joint, &venture.farm];
    let back_up = || ends.map(|end| end.world.clone().without_dumps().dump());
    let mut backups = vec![back_up()];
    while takes_next_step(&venture) {
        backups.push(back_up());
    }
    assert!(backups.len() > 8);
    let finished = back_up();
    for (step, backup) in backups.iter().enumerate() {
        for restored in [&[0][..], &[1], &[0, 1]] {
            for (end, state) in ends.iter().zip(&finished) {
                end.roll_back(state);
            }
            for time in 1..=2 {
                let case = format!("sites {restored:?} from step {step}, time {time}");
                for &site in restored {
                    ends[site].restore(&backup[site]);
                }
                assert!((0..40).any(|_| !takes_next_step(&venture)), "{case}");
                let joint = &venture.joint.group;
                assert_eq!(joint.view().proposals, 1, "{case}");
                assert_eq!(joint.newest().weights(), [2, 0, 0, 0], "{case}");
                assert_eq!(venture.paid(), 500, "{case}");
            }
        }
    }
}
