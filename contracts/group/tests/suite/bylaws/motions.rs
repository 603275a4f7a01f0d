//! Motions that are voted on at a meeting, and their amendments.

mod amendments;
mod rescinding;
mod reviews;
mod voting_day;

use folkmoot_api::bylaws::{Election, Method};
use folkmoot_api::changes::RuleChange;
use folkmoot_api::meetings::{MeetingRules, MeetingSpec, Motion};
use folkmoot_group::charter::{Covers, ElectorateKind};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{Choice, Rule, Status};

use super::attempts::{WEEK, elect, marks, usual};
use super::*;
use crate::world::roles::{appoint, release};
use crate::world::{Attempt, actions};

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const ORGANISER: u32 = 2;

impl Coop {
    fn of_preset(name: &str, members: usize) -> Self {
        let preset = Preset::all().find(|preset| preset.name() == name).unwrap();
        let rules = charter().with(|rules| {
            *rules = preset.charter(&Setting::default());
            rules.roles.retain(|role| role.name != "board");
        });
        let coop = Self::with_charter(rules, members, usual);
        coop.group.receives(10_000);
        coop
    }

    /// Returns a group in which member 1 is the manager for 60 days, and decides payments alone.
    fn with_manager() -> Self {
        let manager = Role {
            term: Some(Seconds::days(60)),
            ..role("manager")
        };
        let rules = charter()
            .role(manager)
            .procedure(
                "payments",
                Covers::Kinds(vec![ActionKind::Spend]),
                Rule::majority(),
                WEEK,
            )
            .electorate("payments", ElectorateKind::Role("manager".into()));
        let coop = Self::with_charter(rules, 5, usual);
        coop.group.receives(10_000);
        coop.decides(appoint(1, "manager"));
        coop
    }

    fn roof_for(&self, amount: u128) -> Vec<Action> {
        vec![actions::spend(&self.world.account("roofer"), amount)]
    }

    fn paid_for_roof(&self) -> u128 {
        self.world.balance(&self.world.account("roofer"))
    }

    fn amendment_by(&self, seat: u32, motion: &Proposal, actions: Vec<Action>) -> Proposal {
        self.suggests(seat, motion, actions).ok();
        self.group.newest()
    }

    /// Returns a group whose votes close with a meeting of an hour that has two weeks of notice.
    fn with_meeting_rules(self) -> Self {
        let rules = MeetingRules::new(Seconds::days(14), Seconds(HOUR));
        self.decides(Action::SetMeetingRules(Some(rules)));
        self
    }

    fn meeting_in(&self, days: u64) -> MeetingSpec {
        let opens_at = self.world.now() + days * DAY;
        MeetingSpec::new(7, SeatId(ORGANISER), opens_at, opens_at + 2 * HOUR)
    }

    fn tries_to_move(&self, meeting: MeetingSpec, actions: Vec<Action>) -> Attempt {
        let proposal = spec("A motion", actions);
        let msg = ExecuteMsg::ProposeMotion { proposal, meeting };
        self.member(1).sends(&self.group, &msg)
    }

    fn moves(&self, meeting: MeetingSpec, actions: Vec<Action>) -> Proposal {
        self.tries_to_move(meeting, actions).ok();
        self.group.newest()
    }

    fn suggests(&self, seat: u32, motion: &Proposal, actions: Vec<Action>) -> Attempt {
        let action = Action::AmendMotion {
            motion: motion.id,
            wording: spec(&format!("Wording of {seat}"), actions).into(),
        };
        self.member(seat)
            .tries_to_propose(&self.group, spec("An amendment", vec![action]))
    }

    fn postpones(&self, seat: u32, motion: &Proposal, opens_at: u64) -> Attempt {
        let motions = vec![motion.id];
        self.member(seat).sends(
            &self.group,
            &ExecuteMsg::PostponeMotions { motions, opens_at },
        )
    }

    fn votes_yes(&self, proposal: &Proposal, voters: u32) {
        (1..=voters).for_each(|seat| self.member(seat).votes(proposal, Choice::Yes));
    }

    fn motion(&self, motion: &Proposal) -> Motion {
        self.group.ask(&QueryMsg::Motion {
            proposal: motion.id,
        })
    }
}

#[test]
fn voting_closes_with_the_meeting_only_as_the_rules_allow() {
    let coop = Coop::new(5, |_| {});
    let meeting = coop.meeting_in(35);
    let usual = coop.moves(meeting, vec![]);
    assert!(usual.deadline() >= meeting.closes_at + DAY);

    let coop = coop.with_meeting_rules();
    let late = coop.moves(coop.meeting_in(12), vec![]);
    assert!(!coop.motion(&late).closes_with_meeting);
    coop.tries_to_move(coop.meeting_in(9), vec![])
        .refused("seconds of notice must be from 864000");
    coop.tries_to_move(coop.meeting_in(121), vec![])
        .refused("seconds of notice");
    let mut past = meeting;
    past.opens_at = coop.world.now() - HOUR;
    coop.tries_to_move(past, vec![])
        .refused("seconds of notice");

    let change = |change| {
        vec![Action::ChangeRules {
            version: 1,
            changes: vec![change],
        }]
    };
    let first = coop.moves(meeting, change(RuleChange::CoreLimit(Some(50))));
    let second = coop.moves(meeting, change(RuleChange::ConcernsToExtend(3)));
    let ignored = coop.moves(meeting, vec![]);
    let newcomer = coop.world.cosmos("newcomer");
    coop.decides(actions::admit(newcomer.seat()));
    assert_eq!(first.deadline(), meeting.closes_at);
    coop.member(1)
        .tries_to_vote(&first, Choice::Yes)
        .refused("in its notice period");
    coop.world.advance_to(meeting.opens_at);
    assert!(
        newcomer
            .tries_to_vote(&first, Choice::Yes)
            .outcome()
            .is_err()
    );
    coop.votes_yes(&first, 4);
    coop.votes_yes(&second, 4);
    coop.votes_yes(&ignored, 1);
    coop.world.advance_to(meeting.closes_at);
    first.executes();
    second.executes();
    let charter = coop.group.charter().charter;
    assert_eq!(
        (charter.core_limit, charter.concerns_to_extend),
        (Some(50), 3)
    );
    assert!(ignored.execution().outcome().is_err());
}

#[test]
fn the_amendment_with_the_most_votes_rewords_a_motion_within_its_notice() {
    let coop = Coop::new(5, |_| {}).with_meeting_rules();
    coop.group.receives(1_000);
    let (payee, other) = (coop.world.account("payee"), coop.world.account("other"));
    let pay = |amount| actions::spend(&payee, amount);
    let meeting = coop.meeting_in(20);
    let motion = coop.moves(meeting, vec![pay(450)]);
    for actions in [
        vec![pay(451)],
        vec![actions::spend(&other, 1)],
        vec![pay(1), pay(1)],
    ] {
        coop.suggests(3, &motion, actions)
            .refused("can't add an action or a payee");
    }
    let amendments = [(3, 400), (4, 300), (5, 200)].map(|(seat, amount)| {
        coop.suggests(seat, &motion, vec![pay(amount)]).ok();
        coop.group.newest()
    });
    coop.suggests(3, &motion, vec![])
        .refused("only one amendment");

    coop.world.advance_to(meeting.opens_at);
    coop.suggests(2, &motion, vec![])
        .refused("waiting for its vote");
    coop.member(1)
        .tries_to_vote(&motion, Choice::Yes)
        .refused("in its notice period");
    for (amendment, voters) in amendments.iter().zip([3, 5, 4]) {
        coop.votes_yes(amendment, voters);
    }
    coop.world.advance_to(amendments[0].deadline());
    amendments.iter().for_each(Proposal::executes);
    assert_eq!(coop.motion(&motion).adopted, Some(amendments[1].id));
    assert_eq!(motion.view().title, "Wording of 4");
    assert_eq!(coop.world.balance(&payee), 0);

    coop.starts_voting(&motion);
    assert_eq!(motion.deadline(), meeting.closes_at);
    coop.votes_yes(&motion, 3);
    coop.world.advance_to(meeting.closes_at);
    motion.executes();
    assert_eq!(coop.world.balance(&payee), 300);
}

#[test]
fn a_postponed_election_keeps_its_candidates_and_a_cancelled_motion_ends() {
    let coop = Coop::new(9, |bylaws| bylaws.secret_elections = true)
        .with_tellers()
        .with_meeting_rules();
    let meeting = coop.meeting_in(20);
    let election = Election {
        role: "board".into(),
        places: 1,
        method: Method::Approval,
        outgoing: vec![],
    };
    let election = coop.moves(meeting, vec![Action::Elect(election.into())]);
    coop.accepts(&election, 3, Request::Stand(String::new()));
    coop.suggests(3, &election, vec![])
        .refused("can't be amended");
    let motion = coop.moves(meeting, vec![]);
    coop.suggests(3, &motion, vec![]).ok();
    let amendment = coop.group.newest();

    let later = meeting.opens_at + 7 * DAY;
    coop.postpones(1, &election, later)
        .refused("only the meeting's organiser");
    coop.postpones(ORGANISER, &election, meeting.opens_at - 1)
        .refused("only move to a later time");
    coop.world.advance_to(meeting.opens_at - HOUR);
    coop.postpones(ORGANISER, &election, meeting.opens_at + 8 * HOUR)
        .refused("seconds of notice");
    coop.postpones(ORGANISER, &election, later).ok();
    coop.postpones(ORGANISER, &motion, later).ok();
    assert_eq!(coop.formalities(&amendment).opens_at, later);
    let cancel = ExecuteMsg::CancelMotions {
        motions: vec![motion.id],
    };
    coop.member(ORGANISER).sends(&coop.group, &cancel).ok();
    assert_eq!(
        [motion.status(), amendment.status()],
        [Status::Withdrawn; 2]
    );

    coop.world.advance_to(meeting.closes_at);
    coop.accepts(&election, 4, Request::Stand(String::new()));
    coop.world.advance_to(later);
    coop.postpones(ORGANISER, &election, later + 7 * DAY)
        .refused("waiting for its vote");
    coop.votes_in_secret(&election, &[YES; 6]);
    coop.counts(&election);
    assert!(coop.world.now() < later + 3 * HOUR);
    election.executes();
    assert_eq!(coop.group.holders("board"), [SeatId(3)]);
}
