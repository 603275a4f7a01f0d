//! Seeded runs in which the network drops, repeats and reorders requests, and either site is killed or restored.
//!
//! A seed fixes the members' acts and the faults. The relayers' own tasks run freely, so their timing varies.

use std::ops::Range;

use cosmwasm_std::HexBinary;
use folkmoot_group::msg::{Cast, ProposalView, Verdict};
use folkmoot_rules::{Choice, Signal, Status, UpstreamBallot};
use futures::StreamExt;
use test_support::dice::Dice;
use test_support::effort::cases;

use super::gate::Mode;
use super::sites::{Backup, Site, describe, settle, sync, until, wait};
use super::venture::{LinkedGroups, title};

/// The runs that share one pair of sites.
const BATCH: u64 = 20;

#[derive(Clone, Copy)]
enum Step {
    Propose,
    BakeryVotes,
    FarmVotes,
}

/// Two proposals, so that the second can reuse the number of a first that was lost.
const SCRIPT: [Step; 6] = [
    Step::Propose,
    Step::FarmVotes,
    Step::BakeryVotes,
    Step::Propose,
    Step::BakeryVotes,
    Step::FarmVotes,
];

struct Run<'a> {
    venture: &'a mut LinkedGroups,
    dice: Dice,
    backups: [Backup; 2],
    amounts: Vec<u128>,
    /// Every vote that the farm's members cast, including those that a restore has undone.
    votes: Vec<(HexBinary, Signal)>,
    log: String,
}

impl Run<'_> {
    fn site(&mut self, index: usize) -> &mut Site {
        match index {
            0 => &mut self.venture.town,
            _ => &mut self.venture.country,
        }
    }

    async fn step(&mut self, step: Step, amount: u128) {
        match step {
            Step::Propose => {
                self.amounts.push(amount);
                let is_farm = self.dice.below(2) == 0;
                self.log += &format!("\n{amount} is proposed, by the farm: {is_farm}");
                if is_farm {
                    self.venture.farm_proposes(amount).await;
                } else {
                    self.venture.bakery_proposes(amount).await;
                }
            }
            Step::BakeryVotes => self.bakery_votes().await,
            Step::FarmVotes => self.farm_votes().await,
        }
    }

    async fn bakery_votes(&self) {
        let LinkedGroups { town, bakery, .. } = &*self.venture;
        town.answer(bakery, Choice::Yes).await;
    }

    async fn farm_votes(&mut self) {
        let (choice, signal) = match self.dice.below(3) {
            0 => (Choice::No, Signal::No),
            _ => (Choice::Yes, Signal::Yes),
        };
        let LinkedGroups { country, farm, .. } = &*self.venture;
        for mirror in country.answer(farm, choice).await {
            self.log += &format!("\nthe farm votes {signal:?} on {}", mirror.title);
            self.votes.push((mirror.content_hash, signal));
        }
    }

    async fn fail(&mut self) {
        let index = usize::from(self.dice.below(2) == 0);
        let name = ["the town", "the country"][index];
        match self.dice.below(8) {
            0 => {
                self.log += &format!("\n{name} is killed");
                self.site(index).kill();
            }
            1 => {
                self.log += &format!("\n{name} makes a backup");
                self.backups[index] = self.site(index).backup().await;
            }
            2 | 3 => {
                self.log += &format!("\n{name} is restored");
                let LinkedGroups { town, country, .. } = &mut *self.venture;
                let site = if index == 0 { town } else { country };
                site.restore(&mut self.backups[index]).await;
            }
            _ => self.revive().await,
        }
    }

    async fn revive(&mut self) {
        for index in 0..2 {
            if self.site(index).relay.is_none() {
                self.site(index).start().await;
            }
        }
    }

    /// Lets the network heal, and has the members vote on whatever is still open.
    async fn finish(&mut self) {
        self.revive().await;
        self.venture.set_gates(Mode::Open);
        for _ in 0..10 {
            let venture = &*self.venture;
            let is_in_step = async || {
                let mut links = venture
                    .sites()
                    .into_iter()
                    .flat_map(|site| site.links().statuses());
                if links.all(|link| link.fault.is_none() && link.waiting == 0) {
                    return true;
                }
                // Real chains make empty blocks. A site that starts two epochs in a row needs one between them.
                for site in venture.sites() {
                    site.world.advance(1).await;
                }
                false
            };
            settle(&venture.sites()).await;
            until(
                &venture.sites(),
                &format!("the link recovers{}", self.log),
                is_in_step,
            )
            .await;
            let before = (venture.town.height().await, venture.country.height().await);
            self.bakery_votes().await;
            self.farm_votes().await;
            let venture = &*self.venture;
            sync(&venture.sites()).await;
            if before == (venture.town.height().await, venture.country.height().await) {
                return;
            }
        }
        panic!("the votes never ended{}", self.log);
    }

    /// Returns the farm's vote as the joint group has counted it.
    async fn counted(&self, proposal: &ProposalView) -> Option<UpstreamBallot> {
        let LinkedGroups {
            town, joint, terms, ..
        } = &*self.venture;
        let joint = town.world.contract(joint);
        let seat = joint
            .seat_of(&terms.upper.proxy)
            .await
            .unwrap()
            .unwrap()
            .seat;
        match joint.ballot(proposal.proposal, seat).await.unwrap()?.cast {
            Cast::Upstream { ballot, .. } => Some(ballot),
            _ => None,
        }
    }

    /// Returns the amount that the joint group has paid in this run.
    async fn check(&self) -> u128 {
        let venture = &*self.venture;
        let story = format!("{}{}", self.log, describe(&venture.sites()));
        let proposals = venture.town.latest(&venture.joint).await;
        let mirrors = venture.country.latest(&venture.farm).await;
        let mut paid = 0;
        for amount in &self.amounts {
            let is_about = |view: &&ProposalView| view.title == title(*amount);
            let mut found = proposals.iter().filter(is_about);
            let proposal = found.next();
            assert!(found.next().is_none(), "{amount} was proposed twice{story}");
            let mut counted = None;
            if let Some(proposal) = proposal {
                counted = self.counted(proposal).await;
                let was_cast = self.votes.iter().any(|(hash, signal)| {
                    *hash == proposal.content_hash
                        && counted == Some(UpstreamBallot::Signal(*signal))
                });
                assert!(
                    was_cast,
                    "the farm never voted {counted:?} on {amount}{story}"
                );
                assert!(
                    proposal.tally.seats.yes + proposal.tally.seats.no <= 2,
                    "{story}"
                );
                let is_agreed = counted == Some(UpstreamBallot::Signal(Signal::Yes));
                assert_eq!(
                    proposal.status == Status::Executed,
                    is_agreed,
                    "{proposal:?}{story}"
                );
                paid += if is_agreed { *amount } else { 0 };
            }
            // A vote that didn't count must say so at home.
            for mirror in mirrors.iter().filter(is_about) {
                let vote = mirror
                    .roll_up
                    .as_ref()
                    .unwrap_or_else(|| panic!("{mirror:?}{story}"));
                let is_honest =
                    vote.verdict != Verdict::Counted || Some(&vote.ballot) == counted.as_ref();
                assert!(
                    is_honest,
                    "{vote:?} on {amount} was lost: {counted:?}{story}"
                );
            }
        }
        paid
    }
}

async fn run(venture: &mut LinkedGroups, seed: u64) {
    let caterer = venture.town.world.address("caterer");
    let balance = venture.town.world.balance(&caterer).await;
    let backups = [venture.town.backup().await, venture.country.backup().await];
    let dice = Dice::new(seed);
    // In half of the runs, only one site is reachable.
    let unreachable = dice.below(4);
    for (index, site) in (0..).zip(venture.sites()) {
        site.gate.seed(dice.roll());
        site.gate.set(if index == unreachable {
            Mode::Closed
        } else {
            Mode::Faulty
        });
    }
    let mut run = Run {
        venture,
        dice,
        backups,
        amounts: Vec::new(),
        votes: Vec::new(),
        log: format!("\nseed {seed}"),
    };
    for (index, step) in (1..).zip(SCRIPT) {
        run.step(step, u128::from(seed) * 10 + index).await;
        for _ in 0..run.dice.below(3) {
            sync(&run.venture.sites()).await;
        }
        Box::pin(run.fail()).await;
    }
    Box::pin(run.finish()).await;
    let paid = run.check().await;
    let received = run.venture.town.world.balance(&caterer).await - balance;
    assert_eq!(received, paid, "{}", run.log);
    // A link's quota is for one day.
    if seed % 5 == 4 {
        wait(&venture.sites(), 1).await;
        settle(&venture.sites()).await;
    }
}

#[expect(clippy::print_stdout, reason = "a failure must name its seed")]
async fn run_batch(seeds: Range<u64>) {
    let mut venture = LinkedGroups::linked().await;
    for seed in seeds {
        println!("seed {seed}");
        Box::pin(run(&mut venture, seed)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_vote_is_lost_doubled_or_moved_and_no_payment_is_doubled() {
    Box::pin(run_batch(0..cases(1, 2))).await;
}

/// Makes `FOLKMOOT_LINK_RUNS` runs, by default 500. Their seeds count up from `FOLKMOOT_SEED`, by default 0.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "500 runs take half an hour of CPU time: .ci/full links"]
async fn many_runs() {
    let setting =
        |name, default: u64| std::env::var(name).map_or(default, |text| text.parse().unwrap());
    let (first, runs) = (
        setting("FOLKMOOT_SEED", 0),
        setting("FOLKMOOT_LINK_RUNS", 500),
    );
    println!("FOLKMOOT_SEED={first} FOLKMOOT_LINK_RUNS={runs}");
    let end = first + runs;
    let starts = (first..end).step_by(usize::try_from(BATCH).unwrap());
    let cores = std::thread::available_parallelism().unwrap().get();
    let batch = |first: u64| Box::pin(run_batch(first..end.min(first + BATCH)));
    futures::stream::iter(starts)
        .for_each_concurrent(cores, batch)
        .await;
}
