//! The model of a group's payments, and the steps that take them to their ends in a random order.

use harness::venture::{Venture, at};
use serde_json::json;
use test_support::dice::Dice;

use crate::joint_updates::{pay_in, private_feed};
use crate::{Browser, DAY};

/// In dollars. They differ by more than a tenth, so that none counts as a repeat of a vetoed one.
const AMOUNTS: [u64; 6] = [10, 13, 17, 22, 29, 38];
/// An oversight group reviews no more at once.
const MAX_REVIEWS: usize = 5;
/// Each check lets up to a day pass. A review this old is ended by a step, before it can end by itself.
const OLD_REVIEW: u64 = 9 * DAY;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Payer {
    /// The Hikers, whose payments the Swimmers review.
    Team,
    /// The venture of both clubs. The Hikers hold its money.
    Venture,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    Voting,
    Rejected,
    UnderReview,
    Vetoed,
    AwaitingTransfer,
    Paid,
}

pub(super) struct Payment {
    pub(super) title: String,
    pub(super) dollars: u64,
    pub(super) number: u64,
    pub(super) stage: Stage,
    /// The stage in which it ends.
    fate: Stage,
    /// In Unix seconds.
    requested_at: u64,
}

#[derive(Debug, Clone, Copy)]
enum Step {
    Request,
    Vote(usize),
    Veto(usize),
    EndReviews,
    Transfer(usize),
}

pub(super) struct History {
    pub(super) site: Venture,
    pub(super) payer: Payer,
    /// The first is the treasurer.
    pub(super) hikers: [Browser; 3],
    pub(super) swimmers: [Browser; 3],
    /// The paths of the private feeds of each club's last member.
    pub(super) feeds: [String; 2],
    pub(super) payments: Vec<Payment>,
    /// The number of lines in mail that have given a payment's state.
    pub(super) mailed_states: usize,
    seed: u64,
    dice: Dice,
    /// The fates of the payments that have yet to be requested.
    fates: Vec<Stage>,
    steps: Vec<Step>,
}

impl History {
    /// With three payments or more, the history has every fate.
    pub(super) async fn start(payer: Payer, seed: u64, payments: usize) -> Self {
        let (site, mut hikers, mut swimmers) = match payer {
            Payer::Team => Box::pin(Venture::overseen()).await,
            Payer::Venture => Box::pin(Venture::running()).await,
        };
        let possible: &[Stage] = match payer {
            Payer::Team => &[Stage::Paid, Stage::Vetoed, Stage::Rejected],
            Payer::Venture => &[Stage::Paid, Stage::Rejected],
        };
        if payer == Payer::Venture {
            pay_in(&site, &mut hikers[0], &mut swimmers[0]).await;
        }
        let dice = Dice::new(seed);
        let fates = possible.iter().copied().cycle();
        let fates = fates
            .skip(dice.below(possible.len()))
            .take(payments)
            .collect();
        let feeds = [
            private_feed(&mut hikers[2]).await,
            private_feed(&mut swimmers[2]).await,
        ];
        Self {
            site,
            payer,
            hikers,
            swimmers,
            feeds,
            payments: Vec::new(),
            mailed_states: 0,
            seed,
            dice,
            fates,
            steps: Vec::new(),
        }
    }

    /// Returns the address of the group that pays.
    pub(super) fn group(&self) -> String {
        match self.payer {
            Payer::Team => self.site.hikers.clone(),
            Payer::Venture => self.site.venture.clone(),
        }
    }

    /// Describes the history so far, for a failure's message.
    pub(super) fn story(&self) -> String {
        format!(
            "{:?}, seed {}, after {:?}",
            self.payer, self.seed, self.steps
        )
    }

    /// Takes one of the possible steps. Returns false once every payment has met its fate.
    pub(super) async fn step(&mut self) -> bool {
        let now = self.site.club.world.now().await;
        let possible = self.possible_steps(now);
        if possible.is_empty() {
            return false;
        }
        let step = self.dice.pick(&possible);
        self.steps.push(step);
        match step {
            Step::Request => Box::pin(self.request(now)).await,
            Step::Vote(index) => Box::pin(self.vote(index)).await,
            Step::Veto(index) => Box::pin(self.veto(index)).await,
            Step::EndReviews => Box::pin(self.end_reviews()).await,
            Step::Transfer(index) => Box::pin(self.transfer(index)).await,
        }
        true
    }

    fn possible_steps(&self, now: u64) -> Vec<Step> {
        let mut steps = Vec::new();
        let mut vetoes = Vec::new();
        let mut reviews = Vec::new();
        for (index, payment) in self.payments.iter().enumerate() {
            match payment.stage {
                // Members vote on their group's newest proposal.
                Stage::Voting => return vec![Step::Vote(index)],
                Stage::UnderReview => {
                    reviews.push(payment.requested_at);
                    vetoes.extend((payment.fate == Stage::Vetoed).then_some(Step::Veto(index)));
                }
                Stage::AwaitingTransfer => steps.push(Step::Transfer(index)),
                Stage::Rejected | Stage::Vetoed | Stage::Paid => {}
            }
        }
        let mut endings = vetoes;
        if endings.is_empty() && !reviews.is_empty() {
            endings.push(Step::EndReviews);
        }
        if reviews.len() == MAX_REVIEWS || reviews.iter().any(|since| since + OLD_REVIEW <= now) {
            return endings;
        }
        steps.extend(endings);
        steps.extend((!self.fates.is_empty()).then_some(Step::Request));
        steps
    }

    async fn request(&mut self, now: u64) {
        let index = self.payments.len();
        let group = self.group();
        let title = format!("Planks, lot {index}");
        let dollars = AMOUNTS[index];
        let amount = dollars.to_string();
        let supplier = format!("Sawmill {index}");
        let mut fields = vec![
            ("title", title.as_str()),
            ("amount", amount.as_str()),
            ("supplier", supplier.as_str()),
        ];
        let form = match self.payer {
            Payer::Team => "payments/new?payee=supplier",
            Payer::Venture => {
                fields.push(("denom", "books~USD"));
                "payments/new"
            }
        };
        let site = &self.site;
        site.act(&mut self.hikers[0], &at(&group, form), "review", &fields)
            .await;
        site.wait(1).await;
        let number = site.view(&group).await.proposals;
        self.payments.push(Payment {
            title,
            dollars,
            number,
            stage: Stage::Voting,
            fate: self.fates.remove(0),
            requested_at: now,
        });
    }

    async fn vote(&mut self, index: usize) {
        let site = &self.site;
        let (choice, stage) = match (self.payments[index].fate, self.payer) {
            (Stage::Rejected, _) => ("no", Stage::Rejected),
            (_, Payer::Team) => ("yes", Stage::UnderReview),
            (_, Payer::Venture) => ("yes", Stage::AwaitingTransfer),
        };
        // The Swimmers agree first, so their own vote can differ from the joint result.
        if self.payer == Payer::Venture {
            site.decide(&site.swimmers, &mut self.swimmers, "yes").await;
        }
        site.decide(&site.hikers, &mut self.hikers, choice).await;
        site.wait(1).await;
        self.payments[index].stage = stage;
    }

    async fn veto(&mut self, index: usize) {
        let site = &self.site;
        let notice = format!("{}-{}", site.hikers, self.payments[index].number);
        let fields = [
            ("title", "Not this time"),
            ("notice", notice.as_str()),
            ("ground", "misaligned_with_purpose"),
        ];
        site.submit(&mut self.swimmers[0], &site.swimmers, "veto", &fields)
            .await;
        site.decide(&site.swimmers, &mut self.swimmers, "yes").await;
        self.payments[index].stage = Stage::Vetoed;
    }

    async fn end_reviews(&mut self) {
        self.site.wait(14 * DAY).await;
        self.site.wait(1).await;
        for payment in &mut self.payments {
            if payment.stage == Stage::UnderReview {
                payment.stage = Stage::AwaitingTransfer;
            }
        }
        // A session ends after 30 days without a visit.
        for member in self.hikers.iter_mut().chain(&mut self.swimmers) {
            member.open("/").await;
        }
    }

    async fn transfer(&mut self, index: usize) {
        let books = format!("/api/v1/groups/{}/books", self.site.hikers);
        let treasurer = &self.hikers[0];
        let (_, status) = treasurer.api_get(&books).await;
        let cents = (self.payments[index].dollars * 100).to_string();
        let mut waiting = status["to_pay"].as_array().unwrap().iter();
        let payment = waiting.find(|payment| payment["amount"] == cents.as_str());
        let payment = payment.unwrap_or_else(|| panic!("{}: {status}", self.story()));
        let made = json!({ "id": payment["id"], "reference": "TX" });
        let (code, answer) = treasurer
            .api_post(&format!("{books}/mark-paid"), &made)
            .await;
        assert!(code < 300, "{}: {answer}", self.story());
        self.payments[index].stage = Stage::Paid;
    }
}
