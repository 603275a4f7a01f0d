//! Removing a partner on another site that has gone silent.

use cosmwasm_std::Addr;
use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_group::action::Action;
use folkmoot_group::msg::QueryMsg;
use folkmoot_proxy::downgrade::key_to_omit;
use folkmoot_proxy::msg::{ProxyMsg, Stage};
use folkmoot_proxy::statement::Body;
use folkmoot_rules::{Seconds, Signal, Status};

use crate::venture::Venture;
use crate::world::{Proposal, actions, spec};

fn removal(venture: &Venture) -> Proposal {
    let seat = venture.joint.group.seat_of_group(&venture.joint.proxy).seat;
    venture.open(spec("Remove the farm", vec![Action::RemoveSeat { seat }]))
}

#[test]
fn a_vanished_site_loses_its_veto_after_90_days() {
    let venture = Venture::new();
    venture.joint.run(&ProxyMsg::Refresh {}).ok();
    venture.wait(Seconds::days(89));
    let early = removal(&venture);
    venture.wait(Seconds::days(7));
    assert_eq!(early.status(), Status::Rejected);

    let removal = removal(&venture);
    venture.wait(Seconds::days(7));
    removal.executes();
    assert_eq!(venture.joint.group.view().core_seats, 1);
    venture.sync();
    assert_eq!(venture.farm.link().stage, Stage::Ended);
}

#[test]
fn one_ballot_below_the_quorum_ends_the_silence_across_sites() {
    let venture = Venture::new();
    let newcomer = venture.farm.world.cosmos("a third farmer");
    venture.farm_decides(vec![actions::admit(newcomer.seat())]);
    let silent = || -> Vec<Silence> { venture.joint.group.ask(&QueryMsg::SilentGroups {}) };
    let farm_answers = |ballots: usize| {
        venture.sync();
        let mirror = venture.farm.group.newest();
        mirror.is_voted([], &venture.farmers[..ballots]);
        venture.wait(Seconds::days(4));
        mirror.roll_up().ok();
        assert_eq!(mirror.rolled_up().0.signal(), Signal::NotCast);
        venture.sync();
    };
    venture.open(venture.payment(5));
    farm_answers(0);
    assert_eq!(silent().len(), 1);

    venture.wait(SILENCE);
    let removal = removal(&venture);
    farm_answers(1);
    assert_eq!(silent(), []);
    venture.wait(Seconds::days(3));
    removal.execution().ok();
    assert!(removal.view().failure.unwrap().contains("no longer silent"));
    assert_eq!(venture.joint.group.view().core_seats, 2);
}

/// Returns a venture in which one of three farmers has voted. The report of that and the vote have yet to be delivered.
fn with_missed_quorum() -> Venture {
    let venture = Venture::new();
    let newcomer = venture.farm.world.cosmos("a third farmer");
    venture.farm_decides(vec![actions::admit(newcomer.seat())]);
    venture.open(venture.payment(5));
    venture.sync();
    let mirror = venture.farm.group.newest();
    mirror.is_voted([], &venture.farmers[..1]);
    venture.wait(Seconds::days(4));
    mirror.roll_up().ok();
    venture
}

#[test]
fn the_joint_groups_site_reports_the_ballots_of_a_partner_that_cannot() {
    let Venture { joint, farm, .. } = &with_missed_quorum();
    let silent = || -> Vec<Silence> { joint.group.ask(&QueryMsg::SilentGroups {}) };
    let vote = farm.newest().parse().unwrap();
    let report = ProxyMsg::ReportTurnout {
        question: vote.reply_to.clone().unwrap(),
        mirror: farm.group.newest().id,
    };
    let account = Addr::unchecked(&joint.keys[0].address);
    let reports = || {
        joint
            .world
            .attempt_raw(&account, &joint.proxy.address, &report, &[])
    };
    // Release 0.1.1 sends only the vote.
    farm.forge(joint, vote.reply_to, vote.body);
    assert_eq!(silent().len(), 1);
    let counted = joint.group.newest().weights();

    joint
        .run(&report)
        .refused("only one of the group's accounts");
    reports().ok();
    assert_eq!(silent(), []);
    assert_eq!(joint.group.newest().weights(), counted);
}

#[test]
fn a_report_ends_a_silence_although_no_vote_was_counted() {
    let venture = with_missed_quorum();
    let Venture { joint, farm, .. } = &venture;
    let silent = || -> Vec<Silence> { joint.group.ask(&QueryMsg::SilentGroups {}) };
    let vote = farm.newest().parse().unwrap();
    let report = ProxyMsg::ReportTurnout {
        question: vote.reply_to.clone().unwrap(),
        mirror: farm.group.newest().id,
    };
    venture.wait(Seconds::days(30));
    farm.forge(joint, vote.reply_to, vote.body);
    assert_eq!(silent().len(), 1);
    let counted = joint.group.newest().weights();

    let account = Addr::unchecked(&joint.keys[0].address);
    joint
        .world
        .attempt_raw(&account, &joint.proxy.address, &report, &[])
        .ok();
    assert_eq!(silent(), []);
    assert_eq!(joint.group.newest().weights(), counted);
}

#[test]
fn after_a_move_no_result_makes_the_proxy_parse_a_report() {
    let venture = with_missed_quorum();
    let farm = &venture.farm;
    let vote = farm.newest().number;
    assert!(matches!(
        farm.sent(vote - 1).parse().unwrap().body,
        Body::Turnout { .. }
    ));
    farm.world.app(|app| {
        for (key, value) in app.dump_wasm_raw(&farm.proxy.address) {
            if let Some(omitted) = key_to_omit(&key, &value) {
                app.contract_storage_mut(&farm.proxy.address)
                    .remove(&omitted);
            }
        }
    });
    venture.sync();
    assert_eq!(farm.sent(vote - 1).answer, None);
    assert!(farm.sent(vote).answer.is_some());
}
