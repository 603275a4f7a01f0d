//! Random histories in which statements are dropped, repeated and reordered, and either site is restored.
//!
//! `FOLKMOOT_PROXY_SEEDS=500` runs more of them.

use std::collections::BTreeMap;

use cosmwasm_std::HexBinary;
use folkmoot_group::msg::{Cast, Origin, Verdict};
use folkmoot_proxy::msg::Subject;
use folkmoot_proxy::statement::SignedStatement;
use folkmoot_rules::{Signal, Status};
use test_support::dice::Dice;

use crate::seeds::dice_for_histories;
use crate::sites::End;
use crate::venture::Venture;
use crate::world::{Dump, Group, Proposal};

const STEPS: usize = 40;

struct History {
    venture: Venture,
    dice: Dice,
    /// For the joint group's site and the farm's.
    backups: [Vec<Dump>; 2],
    /// Everything that each site has ever signed. The network can deliver any of it at any time.
    signed: [Vec<SignedStatement>; 2],
    /// The signals that the farmers have given to each content, including those that a restore lost.
    votes: BTreeMap<HexBinary, Vec<Signal>>,
    /// Each payment is a different power of two, so the total shows which were made.
    next_payment: u128,
}

fn proposals(group: &Group) -> Vec<Proposal> {
    (1..=group.view().proposals)
        .map(|id| group.proposal(folkmoot_rules::ProposalId(id)))
        .collect()
}

impl History {
    fn ends(venture: &Venture, site: usize) -> (&End, &End) {
        match site {
            0 => (&venture.joint, &venture.farm),
            _ => (&venture.farm, &venture.joint),
        }
    }

    fn step(&mut self) {
        let site = self.dice.below(2);
        let (own, other) = Self::ends(&self.venture, site);
        match self.dice.below(12) {
            0 | 1 if self.next_payment < 1 << 18 => {
                self.venture.open(self.venture.payment(self.next_payment));
                self.next_payment *= 2;
            }
            2 | 3 => self.vote(),
            4 => self.backups[site].push(own.world.dump()),
            5 => own.restore(&self.backups[site][self.dice.below(self.backups[site].len())]),
            6 => self.execute(),
            7 if !self.signed[site].is_empty() => {
                let signed = &self.signed[site][self.dice.below(self.signed[site].len())];
                let _ = other.deliver(signed).outcome();
            }
            _ => {
                for sent in own.waiting_for(other) {
                    let signed = own.sign(&sent.statement);
                    // A statement is dropped, delivered or delivered twice.
                    for _ in 0..[0, 1, 1, 1, 1, 2][self.dice.below(6)] {
                        let _ = other.deliver(&signed).outcome();
                    }
                    self.signed[site].push(signed);
                }
            }
        }
    }

    fn mirrors(&self) -> Vec<Proposal> {
        let mut all = proposals(&self.venture.farm.group);
        all.retain(|proposal| matches!(proposal.view().origin, Origin::Mirror { .. }));
        all
    }

    fn vote(&mut self) {
        let Some(mirror) = self
            .mirrors()
            .into_iter()
            .find(|mirror| mirror.view().roll_up.is_none())
        else {
            return;
        };
        self.venture.decide(&mirror, self.dice.below(4) > 0);
        self.votes
            .entry(mirror.view().content_hash)
            .or_default()
            .push(mirror.rolled_up().0.signal());
    }

    fn execute(&self) {
        for proposal in proposals(&self.venture.joint.group) {
            let _ = proposal.execution().outcome();
        }
    }

    /// Returns the farm's vote on each content that the joint group has counted one for.
    fn counted(&self) -> BTreeMap<HexBinary, Signal> {
        let joint = &self.venture.joint;
        let seat = joint.group.seat_of_group(&joint.proxy).seat;
        let vote = |proposal: Proposal| match proposal.ballot_of(seat)?.cast {
            Cast::Upstream { ballot, .. } => Some((proposal.view().content_hash, ballot.signal())),
            _ => None,
        };
        proposals(&joint.group)
            .into_iter()
            .filter_map(vote)
            .collect()
    }

    /// Lets the sites catch up, checks them, and returns the number of counted votes.
    fn check(&self) -> usize {
        self.venture.sync();
        self.execute();
        let counted = self.counted();
        for (content, signal) in &counted {
            assert!(
                self.votes
                    .get(content)
                    .is_some_and(|votes| votes.contains(signal)),
                "a vote moved"
            );
        }
        let mirrors = self.mirrors();
        for mirror in mirrors
            .iter()
            .filter(|mirror| mirror.view().roll_up.is_some())
        {
            let (ballot, verdict) = mirror.rolled_up();
            let answer = self
                .venture
                .farm
                .answer_to(Subject::Vote(mirror.id))
                .expect("a vote has no result");
            assert_eq!(verdict, answer.verdict());
            if verdict == Verdict::Counted {
                assert_eq!(
                    counted.get(&mirror.view().content_hash),
                    Some(&ballot.signal()),
                    "a vote was lost"
                );
            }
        }
        let mut approved = 0;
        for proposal in proposals(&self.venture.joint.group) {
            let view = proposal.view();
            let copies = mirrors
                .iter()
                .filter(|mirror| mirror.view().content_hash == view.content_hash);
            assert_eq!(copies.count(), 1, "the mirrors of {}", view.title);
            assert!(
                proposal.weights().iter().sum::<u128>() <= 2,
                "a vote was doubled"
            );
            let is_approved = counted.get(&view.content_hash) == Some(&Signal::Yes);
            assert_eq!(view.status == Status::Executed, is_approved);
            if is_approved {
                approved += view.title["Pay ".len()..].parse::<u128>().unwrap();
            }
        }
        assert_eq!(self.venture.paid(), approved);
        counted.len()
    }
}

#[test]
fn no_vote_is_lost_doubled_or_moved_and_no_payment_is_doubled() {
    let mut counted = 0;
    for dice in dice_for_histories(8) {
        let venture = Venture::new();
        let backups = [&venture.joint, &venture.farm]
            .map(|end| vec![end.world.clone().without_dumps().dump()]);
        let mut history = History {
            venture,
            dice,
            backups,
            signed: Default::default(),
            votes: BTreeMap::new(),
            next_payment: 1,
        };
        for _ in 0..STEPS {
            history.step();
        }
        counted += history.check();
    }
    assert!(counted > 0, "the histories counted no vote");
}
