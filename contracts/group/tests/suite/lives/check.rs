//! The invariants that must hold after any sequence of steps.

use std::collections::BTreeSet;

use folkmoot_group::action::Action;
use folkmoot_group::charter::LaterStage;
use folkmoot_group::msg::{BallotView, Origin, ProposalView, QueryMsg, SeatId};
use folkmoot_rules::{HouseWord, Outcome, ReviewMode, Seconds};

use super::founding::{ALLOWANCE, ALLOWED_EVERY};
use super::proposing::{is_linked, name_of, sent_by};
use super::*;

/// The states that the scenarios must reach at least once.
pub(super) const REACHED: [&str; 12] = [
    "a second version",
    "blocked",
    "carried by a delegate",
    "executed after a window",
    "executed with the house's yes",
    "expired",
    "lapsed",
    "let go by its house",
    "over at the sunset",
    "paid",
    "parties agreed",
    "vetoed",
];

impl Lives {
    /// Runs before the first step, so that the setup doesn't count towards coverage.
    pub(super) fn begin(&mut self) {
        self.check();
        self.tale.clear();
    }

    /// Checks the invariants after a step.
    pub(super) fn check(&mut self) {
        let had_a_house = self.linked;
        for group in 0..self.groups.len() {
            for id in (1..=self.groups[group].view().proposals).map(ProposalId) {
                if !self.ended.contains_key(&(group, id)) {
                    self.check_proposal(group, id);
                }
            }
        }
        self.linked = is_linked(&self.groups[CELL]);
        // Any execution in this step has set the flag by now.
        let let_go = std::mem::take(&mut self.let_go);
        assert!(self.linked || !had_a_house || let_go, "a house vanished");
        self.check_payments();
        self.check_code();
        self.check_offices();
    }

    /// Lets time pass with no messages, and checks that every proposal ends and that no ended one changes.
    pub(super) fn check_the_end(&mut self) {
        let before = self.told();
        self.world.advance(Seconds::days(400));
        self.check();
        self.check_foretold(&before);
        for group in 0..self.groups.len() {
            for id in (1..=self.groups[group].view().proposals).map(ProposalId) {
                let view = self.groups[group].proposal(id).view();
                if let Some(status) = self.ended.get(&(group, id)) {
                    assert_eq!(&view.status, status, "{view:?}");
                } else {
                    assert!(is_mirror(&view), "without an end: {view:?}");
                    assert_ne!(view.outcome, Outcome::Undecided, "{view:?}");
                }
            }
        }
    }

    /// Returns the views of the proposals whose ballots only seats can change.
    fn told(&self) -> Vec<(usize, ProposalView)> {
        let mut told = Vec::new();
        for (index, group) in self.groups.iter().enumerate() {
            for id in 1..=group.view().proposals {
                let view = group.proposal(id).view();
                if view.asked == view.group_electorate {
                    told.push((index, view));
                }
            }
        }
        told
    }

    /// Checks that the earlier views predicted what time alone has brought about.
    fn check_foretold(&self, before: &[(usize, ProposalView)]) {
        let now = self.world.moment();
        for (group, told) in before {
            let view = self.groups[*group].proposal(told.proposal).view();
            let judged = told.at(now);
            let foretold = (judged.course.status, judged.stand.outcome);
            assert_eq!(foretold, (view.status, view.outcome), "{told:?}");
        }
    }

    fn check_proposal(&mut self, group: usize, id: ProposalId) {
        let view = self.groups[group].proposal(id).view();
        assert!(view.version <= 3, "{view:?}");
        self.check_ballots(group, &view);
        self.check_sunset(group, &view);
        self.check_reviews(group, &view);
        if view.version > 1 {
            self.note("a second version");
        }
        if view.status.is_final() {
            self.ended.insert((group, id), view.status);
            self.note(view.status.as_str());
            if view.status == Status::Executed {
                self.check_deeds(group, &view);
            }
        }
    }

    /// Checks the effects of an execution, once per proposal.
    fn check_deeds(&mut self, group: usize, view: &ProposalView) {
        if !view.parties.is_empty() {
            self.note("parties agreed");
        }
        let acts = self.groups[group].proposal(view.proposal).content().actions;
        for action in &acts {
            self.note(&did(&name_of(action)));
            match action {
                Action::Upgrade { code_id } if group == CELL => self.code = *code_id,
                Action::EndReview { .. } => self.let_go = true,
                Action::DismissHouse { .. } => {
                    // A house can be dismissed only if it has no voters.
                    let electorate = self.groups[HOUSE].view().electorate;
                    assert!(!self.linked || electorate.seats == 0, "{electorate:?}");
                    self.let_go = true;
                }
                _ => {}
            }
        }
        self.sent += sent_by(&acts);
        let ratified = view.stages.iter().filter_map(|stage| stage.review);
        let mut words = ratified.filter_map(|facts| facts.word);
        if words.any(|word| matches!(word, HouseWord::Released { .. })) {
            self.note("let go by its house");
        }
    }

    /// Checks that the cell runs the code that it last decided on.
    fn check_code(&self) {
        let address = &self.groups[CELL].address;
        let data = self.world.app(|app| app.contract_data(address)).unwrap();
        assert_eq!(data.code_id, self.code);
    }

    /// Checks that the tally is the sum of the ballots, one per seat, and doesn't exceed the electorate.
    fn check_ballots(&mut self, group: usize, view: &ProposalView) {
        let cast = view.tally.weight.answered();
        let whole = u128::from(view.electorate.weight) * folkmoot_rules::UNITS_PER_WEIGHT;
        assert!(cast <= whole, "more ballots than weight: {view:?}");
        assert!(view.tally.seats.answered() <= u128::from(view.electorate.seats));
        if group == UNION {
            // Seats that can no longer be asked are counted without a ballot.
            return;
        }
        let ballots: Vec<BallotView> = self.groups[group].ask(&QueryMsg::Ballots {
            proposal: view.proposal,
            start_after: None,
            limit: None,
        });
        let seats: BTreeSet<SeatId> = ballots.iter().map(|ballot| ballot.seat).collect();
        assert_eq!(seats.len(), ballots.len(), "two ballots of a seat");
        let live = ballots.iter().filter(|ballot| !ballot.lapsed);
        let sum: u64 = live.map(|ballot| ballot.weight).sum();
        let sum = u128::from(sum) * folkmoot_rules::UNITS_PER_WEIGHT;
        assert_eq!(sum, cast, "{view:?} {ballots:?}");
        if !view.tally.carried.is_nothing() {
            self.note("carried by a delegate");
        }
    }

    /// Checks that only mirrors stay open after a group's sunset.
    fn check_sunset(&mut self, group: usize, view: &ProposalView) {
        let over = self.sunset.is_some_and(|sunset| self.world.now() >= sunset);
        let ends = self.groups[CELL].charter().charter.sunset == self.sunset;
        if group == CELL && over && ends && !is_mirror(view) {
            assert!(view.status.is_final(), "{view:?}");
            self.note("over at the sunset");
        }
    }

    /// Checks that an executed proposal passed each review, by approval or a full window without a veto. A vetoed
    /// proposal must stay stopped, and the house can't be removed without its approval.
    fn check_reviews(&mut self, group: usize, view: &ProposalView) {
        let now = self.world.now();
        let executed = view.status == Status::Executed;
        let mut ratified = false;
        for stage in &view.stages {
            let (LaterStage::Refer(refer), Some(facts)) = (&stage.stage, stage.review) else {
                continue;
            };
            if facts.word == Some(HouseWord::Vetoed) {
                assert_eq!(view.status, Status::Vetoed, "{view:?}");
            }
            if !executed {
                continue;
            }
            let yes = matches!(
                facts.word,
                Some(HouseWord::Yes { .. } | HouseWord::Released { .. })
            );
            let waited = match (facts.asked, facts.unanswered) {
                (Some(asked), _) => Some(asked.at),
                (None, Some(unanswered)) => Some(refer.window.after(unanswered.at)),
                (None, None) => None,
            };
            let windows = if facts.asleep { 3 } else { 1 };
            let silent = waited.is_some_and(|from| {
                let end = from + windows * refer.window.0 + facts.extension.0;
                now >= end && facts.held_until <= Some(now)
            });
            let by_notice = refer.mode == ReviewMode::Optimistic || facts.asleep;
            assert!(yes || (by_notice && silent), "executed too early: {view:?}");
            ratified |= !by_notice || facts.asleep || yes;
            let what = if yes {
                "executed with the house's yes"
            } else {
                "executed after a window"
            };
            self.note(what);
        }
        if executed && group == CELL && self.unguarding.contains(&view.proposal) {
            // An amended version may have different actions.
            let acts = self.groups[CELL].proposal(view.proposal).content().actions;
            assert!(ratified || acts.is_empty(), "without a guard: {view:?}");
        }
    }

    /// Checks that each payment is made once, by an execution, and that no coin is created or lost.
    fn check_payments(&mut self) {
        let mut paid_now = 0;
        for payment in &self.payments {
            let Payment {
                group,
                proposal,
                to,
                amount,
            } = payment;
            let held = self.world.balance(to);
            if held > 0 {
                assert_eq!(held, *amount, "paid twice");
                let status = self.groups[*group].proposal(*proposal).status();
                assert_eq!(status, Status::Executed);
                paid_now += 1;
            }
        }
        if paid_now > 0 {
            self.tale.insert("paid".into(), paid_now);
        }
        let of = |address: &Addr| self.world.balance(address);
        let in_groups: u128 = self.groups.iter().map(Group::balance).sum();
        let paid: u128 = self.payments.iter().map(|payment| of(&payment.to)).sum();
        assert_eq!(of(&self.shop), self.sent);
        let held = in_groups + paid + of(&self.soup) + of(&self.heir) + of(&self.shop);
        assert_eq!(held, self.minted);
        // `funds` asserts that each treasury's parts add up to its balance.
        for group in &self.groups {
            let _ = group.funds();
        }
        // A span of one period can overlap at most two allowance periods.
        for (from, _) in &self.allowed {
            let until = ALLOWED_EVERY.after(*from);
            let within = self
                .allowed
                .iter()
                .filter(|(at, _)| at >= from && *at < until);
            let spent: u128 = within.map(|(_, amount)| amount).sum();
            assert!(spent <= 2 * ALLOWANCE, "{:?}", self.allowed);
        }
        let spent: u128 = self.allowed.iter().map(|(_, amount)| amount).sum();
        assert_eq!(spent, of(&self.soup));
    }

    /// Checks that office holders have live seats, and don't exceed the number of places.
    fn check_offices(&self) {
        let cell = &self.groups[CELL];
        for held in cell.roles() {
            let places = usize::try_from(held.role.places).unwrap();
            assert!(held.holders.len() <= places, "{held:?}");
            for holder in &held.holders {
                assert_eq!(cell.seat(holder.seat).left_at, None, "{held:?}");
            }
        }
    }
}

pub(super) fn is_mirror(view: &ProposalView) -> bool {
    !matches!(view.origin, Origin::Own { .. })
}
