//! Helpers for houses, reviews, concerns and vetoes.

use folkmoot_group::action::{Action, Ground};
use folkmoot_group::charter::{Refer, Stage};
use folkmoot_group::msg::{ConcernView, ExecuteMsg, HouseView, NoticeView, QueryMsg};
use folkmoot_rules::{ReviewFacts, ReviewMode, Seconds};

use super::{Attempt, CharterBuilder, Group, Person, Proposal};

/// Asks a group to be this group's house.
pub fn appoint_house(house: &Group, response_time: Seconds) -> Action {
    Action::AppointHouse {
        group: house.address.to_string(),
        response_time,
    }
}

/// Asks a house to release this group.
pub fn dismiss_house(house: &Group) -> Action {
    Action::DismissHouse {
        group: house.address.to_string(),
    }
}

/// Agrees to be a group's house.
pub fn become_house(reviewed: &Group, response_time: Seconds) -> Action {
    Action::BecomeHouse {
        group: reviewed.address.to_string(),
        response_time,
    }
}

/// Stops reviewing a group.
pub fn end_review(reviewed: &Group) -> Action {
    Action::EndReview {
        group: reviewed.address.to_string(),
    }
}

/// Stops a decision of a reviewed group.
pub fn veto(reviewed: &Proposal, ground: Ground) -> Action {
    Action::Veto {
        group: reviewed.group.address.to_string(),
        proposal: reviewed.id,
        ground,
    }
}

/// Builds a stage in which a house reviews a decision.
pub fn refer(house: &Group, mode: ReviewMode, window: Seconds) -> Stage {
    Stage::Refer(Refer {
        house: house.address.to_string(),
        mode,
        window,
        min_height_delta: 0,
    })
}

impl CharterBuilder {
    /// Appends a stage to the named procedure.
    pub fn then(self, name: &str, stage: Stage) -> Self {
        self.with(|charter| {
            let mut procedures = charter.procedures.iter_mut();
            let procedure = procedures.find(|procedure| procedure.name == name);
            procedure.unwrap().stages.push(stage);
        })
    }
}

impl Proposal {
    /// Refers the proposal to the house of its current stage.
    pub fn refer(&self) -> Attempt {
        let world = self.group.world();
        let msg = ExecuteMsg::Refer { proposal: self.id };
        world.attempt(&world.account("anybody"), &self.group.address, &msg)
    }

    /// Reports that this veto has failed.
    pub fn report_veto(&self) -> Attempt {
        let world = self.group.world();
        let msg = ExecuteMsg::ReportVeto { proposal: self.id };
        world.attempt(&world.account("anybody"), &self.group.address, &msg)
    }

    /// Returns the progress of the proposal's only review.
    #[track_caller]
    pub fn review(&self) -> ReviewFacts {
        let mut reviews = self.reviews();
        assert_eq!(reviews.len(), 1, "{reviews:?}");
        reviews.remove(0)
    }

    /// Returns the progress of all the proposal's reviews.
    pub fn reviews(&self) -> Vec<ReviewFacts> {
        let stages = self.view().stages;
        stages
            .into_iter()
            .filter_map(|stage| stage.review)
            .collect()
    }
}

impl Group {
    /// Returns the groups that review this one.
    pub fn houses(&self) -> Vec<HouseView> {
        self.ask(&QueryMsg::Houses {})
    }

    /// Returns the groups that this one reviews.
    pub fn reviewed(&self) -> Vec<HouseView> {
        self.ask(&QueryMsg::Reviewed {
            start_after: None,
            limit: None,
        })
    }

    /// Returns the notice of a reviewed group's proposal, if one was accepted.
    pub fn notice(&self, of: &Proposal) -> Option<NoticeView> {
        self.ask(&QueryMsg::Notice {
            group: of.group.address.to_string(),
            proposal: of.id,
        })
    }

    /// Returns the notice of a reviewed group's proposal, which must exist.
    #[track_caller]
    pub fn notice_of(&self, of: &Proposal) -> NoticeView {
        self.notice(of).expect("a notice that was taken")
    }

    /// Returns the mirror that ratifies a reviewed group's proposal.
    #[track_caller]
    pub fn ratification_of(&self, of: &Proposal) -> Proposal {
        self.proposal(self.notice_of(of).mirror.expect("a mirror"))
    }

    /// Returns the concerns about a reviewed group's proposal.
    pub fn concerns(&self, about: &Proposal) -> Vec<ConcernView> {
        self.ask(&QueryMsg::Concerns {
            group: about.group.address.to_string(),
            proposal: about.id,
            start_after: None,
            limit: None,
        })
    }
}

impl Person {
    /// In a house, raises a concern about a reviewed group's proposal.
    pub fn raises_concern(&self, house: &Group, about: &Proposal, text: &str) -> Attempt {
        self.sends(
            house,
            &ExecuteMsg::RaiseConcern {
                group: about.group.address.to_string(),
                proposal: about.id,
                text: text.into(),
            },
        )
    }

    /// In a house, withdraws the person's concern.
    pub fn withdraws_concern(&self, house: &Group, about: &Proposal) -> Attempt {
        self.sends(
            house,
            &ExecuteMsg::WithdrawConcern {
                group: about.group.address.to_string(),
                proposal: about.id,
            },
        )
    }

    /// In a house, opens a veto.
    #[track_caller]
    pub fn vetoes(&self, house: &Group, reviewed: &Proposal, ground: Ground) -> Proposal {
        self.proposes(house, "Stop it", vec![veto(reviewed, ground)])
    }

    /// In a house, tries to open a veto.
    pub fn tries_to_veto(&self, house: &Group, reviewed: &Proposal) -> Attempt {
        let action = veto(reviewed, Ground::BreachOfAgreement);
        self.tries_to_propose(house, super::spec("Stop it", vec![action]))
    }
}

/// A group of one that can veto another's payments, as a plan made on a site arranges.
pub struct Funders {
    pub group: Group,
    pub member: Person,
}

impl Funders {
    /// Also returns the actions with which the reviewed group agrees. Its rules need a procedure named `payments`.
    pub fn offer(reviewed: &Group, rules: CharterBuilder) -> (Self, Vec<Action>) {
        let response_time = Seconds::days(3);
        let member = reviewed.world().cosmos("A funder");
        let group = reviewed.world().group("Funders").people([&member]).found();
        group.decides(
            &[&member],
            "Oversee",
            vec![become_house(reviewed, response_time)],
        );
        let rules = rules.then(
            "payments",
            refer(&group, ReviewMode::Optimistic, Seconds::days(7)),
        );
        let actions = vec![
            appoint_house(&group, response_time),
            super::actions::amend(1, rules.spec()),
        ];
        (Self { group, member }, actions)
    }

    #[track_caller]
    pub fn veto(&self, decision: &Proposal) {
        if self.group.notice(decision).is_none() {
            decision.refer().ok();
        }
        self.group.decides(
            &[&self.member],
            "Stop it",
            vec![veto(decision, Ground::CaptureOrMalice)],
        );
        assert_eq!(decision.status(), folkmoot_rules::Status::Vetoed);
    }
}
