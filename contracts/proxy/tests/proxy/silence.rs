//! Removing a partner on another site that has gone silent.

use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_group::action::Action;
use folkmoot_group::msg::GroupQuery;
use folkmoot_proxy::msg::{ProxyMsg, Stage};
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
    let silent = || -> Vec<Silence> { venture.joint.group.ask(&GroupQuery::SilentGroups {}) };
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
