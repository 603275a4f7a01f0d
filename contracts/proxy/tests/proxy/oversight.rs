//! A team on one site, overseen by its funders on another.

use folkmoot_group::action::{Action, Ground};
use folkmoot_group::msg::{ExecuteMsg, SeatId, Verdict};
use folkmoot_proxy::msg::{ProxyMsg, Subject};
use folkmoot_proxy::statement::{Answer, Refusal};
use folkmoot_proxy::terms::LinkKind;
use folkmoot_rules::{ReviewMode, Seconds, Status};

use crate::sites::{End, LEAD, message, pair, refusal, rules, site, sync, terms, wait};
use crate::world::houses::{appoint_house, become_house, dismiss_house, refer, veto};
use crate::world::{Attempt, Person, Proposal, actions, spec};

pub struct Oversight {
    pub house: End,
    pub team: End,
    pub funder: Person,
    pub member: Person,
}

impl Oversight {
    pub fn paired() -> Self {
        let town = site("town-1", 900_000, 0);
        let country = site("country-1", 100, 120);
        let member = town.cosmos("member");
        let funder = country.cosmos("funder");
        let team = town
            .group("Team")
            .charter(&rules("Team"))
            .people([&member])
            .found();
        let house = country
            .group("Funders")
            .charter(&rules("Funders"))
            .people([&funder])
            .found();
        let (house, team) = pair(&terms(LinkKind::Oversight, &house, &team), &house, &team);
        Self {
            house,
            team,
            funder,
            member,
        }
    }

    fn linked() -> Self {
        let oversight = Self::paired();
        let Self {
            house,
            team,
            funder,
            member,
        } = &oversight;
        team.group
            .decides(&[member], "Appoint", vec![appoint_house(&team.proxy, LEAD)]);
        house
            .group
            .decides(&[funder], "Agree", vec![become_house(&house.proxy, LEAD)]);
        oversight.sync();
        team.group.receives(1_000);
        oversight
    }

    /// Every decision goes to the funders, with the shortest window that the rules allow.
    fn reviewing(mode: ReviewMode) -> Self {
        let oversight = Self::linked();
        let days = if mode == ReviewMode::Optimistic { 3 } else { 5 };
        let charter = rules("Team").then(
            "ordinary",
            refer(&oversight.team.proxy, mode, Seconds::days(days)),
        );
        oversight.team.group.decides(
            &[&oversight.member],
            "Review",
            vec![actions::amend(1, charter.spec())],
        );
        oversight
    }

    #[track_caller]
    fn sync(&self) {
        sync(&self.house, &self.team);
    }

    fn wait(&self, days: u32) {
        wait(&self.house, &self.team, Seconds::days(days));
    }

    fn referred(&self, title: &str, action: Action) -> Proposal {
        let decision = self.team.group.passes(&[&self.member], title, vec![action]);
        decision.refer().ok();
        decision
    }

    fn payment(&self, amount: u128) -> Proposal {
        self.referred(
            "Pay",
            actions::spend(&self.team.world.account("payee"), amount),
        )
    }

    fn is_paid(&self, decision: &Proposal) -> bool {
        let _ = decision.execution().outcome();
        self.team.world.balance(&self.team.world.account("payee")) > 0
    }

    fn open_veto(&self, decision: &Proposal) -> Proposal {
        let action = veto(
            &self.house.proxy.proposal(decision.id),
            Ground::BreachOfAgreement,
        );
        self.funder
            .proposes(&self.house.group, "Veto", vec![action])
    }

    fn vetoes(&self, decision: &Proposal) {
        let veto = self.open_veto(decision);
        veto.is_voted([&self.funder], []);
        veto.executes();
    }

    fn clear(&self, decision: &Proposal) -> Attempt {
        self.house.run(&ProxyMsg::Clear {
            proposal: decision.id,
        })
    }
}

#[test]
fn a_ratification_counts_in_time_and_is_corrected_if_late() {
    for (days, verdict) in [(0, Verdict::Counted), (6, Verdict::Superseded)] {
        let oversight = Oversight::reviewing(ReviewMode::Ratify);
        let decision = oversight.payment(700);
        oversight.sync();
        assert!(!oversight.is_paid(&decision));
        let mirror = oversight.house.group.newest();
        mirror.is_voted([&oversight.funder], []);
        mirror.roll_up().ok();
        oversight.wait(days);
        oversight.sync();
        assert_eq!(mirror.rolled_up().1, verdict);
        assert_eq!(oversight.is_paid(&decision), verdict == Verdict::Counted);
    }
}

#[test]
fn a_decision_waits_through_outages_until_it_is_cleared_or_vetoed() {
    for is_vetoed in [false, true] {
        let oversight = Oversight::reviewing(ReviewMode::Optimistic);
        let decision = oversight.payment(700);
        oversight.wait(10);
        assert!(!oversight.is_paid(&decision));
        oversight.sync();
        oversight.wait(2);
        oversight
            .clear(&decision)
            .refused("hasn't ended without a veto");
        if is_vetoed {
            oversight.vetoes(&decision);
        }
        oversight.wait(60);
        assert!(!oversight.is_paid(&decision));
        assert_eq!(oversight.clear(&decision).outcome().is_err(), is_vetoed);
        oversight.sync();
        assert_eq!(oversight.is_paid(&decision), !is_vetoed);
        assert_eq!(
            decision.status(),
            if is_vetoed {
                Status::Vetoed
            } else {
                Status::Executed
            }
        );
    }
}

#[test]
fn a_failed_veto_releases_nothing_while_another_can_open() {
    let oversight = Oversight::reviewing(ReviewMode::Optimistic);
    let decision = oversight.payment(700);
    oversight.wait(10);
    oversight.sync();
    let failed = oversight.open_veto(&decision);
    failed.is_voted([], [&oversight.funder]);
    failed.moves_on().ok();
    failed.report_veto().ok();
    oversight.sync();
    assert!(!oversight.is_paid(&decision));
    oversight.vetoes(&decision);
    oversight.sync();
    assert_eq!(decision.status(), Status::Vetoed);
}

#[test]
fn a_refused_review_request_holds_its_decision_and_can_be_sent_again() {
    let oversight = Oversight::reviewing(ReviewMode::Optimistic);
    let decisions: Vec<_> = (1..=6).map(|amount| oversight.payment(amount)).collect();
    oversight.sync();
    let answer = || {
        oversight
            .team
            .answer_to(Subject::Question(decisions[5].id))
            .unwrap()
    };
    let resend = |index: usize| {
        oversight.team.run(&ProxyMsg::ResendNotice {
            proposal: decisions[index].id,
        })
    };
    assert_eq!(refusal(&answer()), Some(Refusal::ByGroup));
    resend(5).refused("less than an hour ago");
    oversight.wait(4);
    assert!(!oversight.is_paid(&decisions[5]));
    resend(0).refused("wasn't refused");
    resend(5).ok();
    oversight.sync();
    assert_eq!(answer(), Answer::Done {});
    oversight.wait(3);
    oversight.clear(&decisions[5]).ok();
    oversight.clear(&decisions[5]).ok_without_change();
    oversight.sync();
    assert!(oversight.is_paid(&decisions[5]));
}

#[test]
fn an_answer_to_a_concern_reaches_the_overseer_which_cannot_propose() {
    let oversight = Oversight::reviewing(ReviewMode::Optimistic);
    let Oversight {
        house,
        team,
        funder,
        ..
    } = &oversight;
    let decision = oversight.payment(700);
    oversight.sync();
    let at_house = house.proxy.proposal(decision.id);
    funder.raises_concern(&house.group, &at_house, "Why?").ok();
    let action = Action::AnswerConcern {
        house: team.proxy.address.to_string(),
        proposal: decision.id,
        seat: SeatId(1),
        text: "Rent".into(),
    };
    let answering = oversight.referred("Answer", action);
    oversight.sync();
    oversight.wait(3);
    oversight.clear(&answering).ok();
    oversight.sync();
    answering.executes();
    oversight.sync();
    assert_eq!(
        house.group.concerns(&at_house)[0].answer.as_deref(),
        Some("Rent")
    );

    let propose = message(ExecuteMsg::Propose {
        proposal: spec("Pay us", vec![]),
    });
    assert_eq!(
        refusal(&house.forge(team, None, propose)),
        Some(Refusal::NotAllowed)
    );
}

#[test]
fn a_group_dismisses_its_overseer_only_if_it_has_no_voters_or_was_silent_for_90_days() {
    for is_silent in [true, false] {
        let oversight = Oversight::linked();
        let Oversight {
            house,
            team,
            funder,
            member,
        } = &oversight;
        let dismissal = || vec![dismiss_house(&team.proxy)];
        team.run(&ProxyMsg::Refresh {}).ok();
        oversight.wait(89);
        team.group
            .can_not_do(&[member], dismissal(), "silent for 90 days");
        if is_silent {
            oversight.wait(1);
        } else {
            funder.leaves(&house.group).ok();
            house.run(&ProxyMsg::Refresh {}).ok();
            oversight.sync();
        }
        assert_eq!(team.group.houses().len(), 1);
        team.group.decides(&[member], "Dismiss", dismissal());
        assert!(team.group.houses().is_empty());
    }
}

#[test]
fn ending_a_silent_link_takes_a_decision_and_held_decisions_lapse() {
    let oversight = Oversight::reviewing(ReviewMode::Optimistic);
    let held = oversight.payment(700);
    oversight.wait(90);
    let dismissal = oversight.referred("Dismiss", dismiss_house(&oversight.team.proxy));
    // The group treats its house as broken once it has failed in two blocks, and then waits for two windows.
    dismissal.refer().ok();
    oversight.wait(6);
    assert!(matches!(held.status(), Status::Referred { .. }));
    dismissal.executes();
    assert!(oversight.team.group.houses().is_empty());
    held.refer().ok();
    assert_eq!(held.status(), Status::Lapsed);
    assert!(!oversight.is_paid(&held));
}

#[test]
fn a_silent_overseer_that_must_ratify_can_be_dismissed_and_releases_nothing() {
    let oversight = Oversight::reviewing(ReviewMode::Ratify);
    oversight.team.run(&ProxyMsg::Refresh {}).ok();
    oversight.wait(90);
    let dismiss = || {
        let dismissal = oversight.referred("Dismiss", dismiss_house(&oversight.team.proxy));
        dismissal.refer().ok();
        dismissal
    };
    // After two requests without an answer, the third needs only a notice, with a longer window.
    for _ in 0..2 {
        dismiss();
        oversight.wait(5);
    }
    let dismissal = dismiss();
    oversight.wait(29);
    let held = oversight.payment(700);
    oversight.wait(1);
    dismissal.executes();
    assert!(oversight.team.group.houses().is_empty());
    held.refer().ok();
    assert_eq!(held.status(), Status::Lapsed);
}

#[test]
fn clearing_a_lost_decision_does_not_release_the_one_that_reuses_its_number() {
    let oversight = Oversight::reviewing(ReviewMode::Optimistic);
    let backup = oversight.team.world.dump();
    let lost = oversight.payment(5);
    oversight.sync();
    oversight.wait(3);
    oversight.clear(&lost).ok();
    oversight.team.restore(&backup);
    let decision = oversight.payment(900);
    assert_eq!(decision.id, lost.id);
    oversight.sync();
    oversight.wait(4);
    assert!(!oversight.is_paid(&decision));
}
