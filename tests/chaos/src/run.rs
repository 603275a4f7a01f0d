//! The script of a run: one joint decision from proposal to execution.
//!
//! The steps are the fan-out, the voting steps, and one deadline for each level of groups. Each step injects a fault
//! (`suffers`), lets the relayers work under it (`struggles`), then clears it and waits for them to catch up
//! (`recovers`).

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use faults::Fault;
use folkmoot_rules::{Choice, Outcome, ProposalId};
use serde_json::{Value, json};

use crate::doubles::Double;
use crate::draw::{FOUNDER, Means, Person, Plan, VOTING};
use crate::process::Process;
use crate::relayers::{Relayers, Stuck};
use crate::town::{ORDERED, PRICE, Town, takes_ballots};
use crate::trouble::{Kind, Trouble};
use crate::world::{DAY, Stage};

const HOUR: u64 = 3_600;
/// How long the relayers are given to work under a fault, in seconds.
const TROUBLED: u64 = HOUR;
/// How long a relayer may take to catch up after a fault, in seconds. This exceeds its longest retry delay.
const PATIENCE: u64 = 12 * HOUR;

/// The number of minutes for which a failing payment is watched. Without backoff, a relayer would pay a fee in each.
const MINUTES_IN_VAIN: u64 = 5;
/// The seconds before each of the two checks that a relayer needs to detect a rollback. After one, the node may just be
/// lagging.
const LOOKS_AT_THE_CHAIN: [u64; 2] = [10, 20];

/// The state of a run, which the verdict inspects afterwards.
pub struct Run<'a> {
    plan: &'a Plan,
    pub town: &'a Town,
    relayers: Relayers<'a>,
    /// The joint proposal's ID in the root group.
    pub joint: ProposalId,
    one_unreadable: bool,
    /// Whether this step's fault is an outage.
    is_down: bool,
    /// Whether an outage has let the deadlines pass, so that votes may be lost.
    pub had_outage: bool,
    /// The people who have voted or were too late, by group index and person index.
    heard: BTreeMap<(usize, usize), Heard>,
    /// The signed order's receipt, once a relayer has accepted it.
    pub order: Option<String>,
    /// The state that the chain will be rolled back to at the end of this step.
    snapshot: Option<Snapshot>,
}

/// A snapshot of the chain, and what voters knew when it was taken.
struct Snapshot {
    chain: Value,
    heard: BTreeMap<(usize, usize), Heard>,
}

/// What a voter knows about their ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Heard {
    /// The voter's own transaction was included.
    Cast,
    /// A relayer accepted the ballot and issued this receipt.
    Receipt(String),
    /// Voting had already closed.
    TooLate,
}

/// Why a run failed.
pub type Broken = String;

impl<'a> Run<'a> {
    /// Executes every step of the plan.
    ///
    /// # Errors
    /// Fails if a relayer gets stuck, exits or responds incorrectly.
    pub async fn play(stage: &'a Stage, plan: &'a Plan, town: &'a Town) -> Result<Self, Broken> {
        let mut relayers = Relayers::new(stage, town, plan.relayers, plan.second_node).await;
        let is_full = |trouble: &Trouble| matches!(trouble.kind, Kind::FullDisk);
        if plan.troubles.iter().any(is_full) && !relayers.first().has_small_disk() {
            return Err("no disk can be mounted here: this run needs root".to_owned());
        }
        let mut run = Self {
            plan,
            town,
            relayers,
            joint: ProposalId(0),
            one_unreadable: false,
            is_down: false,
            had_outage: false,
            heard: BTreeMap::new(),
            order: None,
            snapshot: None,
        };
        run.settles("at the start").await?;
        let mut troubles = plan.troubles.iter();
        let mut next = || troubles.next().expect("one for each step");

        run.suffers(next()).await;
        run.joint = town.propose().await;
        run.struggles().await?;
        run.recovers("with the fan-out").await?;

        for step in 0..VOTING {
            run.suffers(next()).await;
            run.people_vote(step).await?;
            run.struggles().await?;
            run.people_vote(step).await?;
            run.recovers("with the ballots").await?;
            run.relayers.pass(4 * HOUR).await;
        }
        run.people_vote(VOTING).await?;
        run.settles("with the last ballots").await?;
        if plan.funding.is_scarce() {
            // Ballots may wait for the next day's budget.
            for _ in 0..2 {
                run.relayers.pass(DAY).await;
                run.settles("with a new day's budget").await?;
            }
        }
        run.ballots_are_carried().await?;

        for _ in 0..=plan.groups[0].levels {
            run.suffers(next()).await;
            run.relayers.pass(3 * DAY).await;
            run.struggles().await?;
            run.recovers("with the votes").await?;
            run.relayers.pass(DAY - PATIENCE).await;
            run.settles("with what waited").await?;
        }
        if plan.poor && !run.had_outage && plan.decides(0).0 == Outcome::Passed {
            run.waits_for_coins().await?;
        }
        Ok(run)
    }

    /// Checks that a failing payment isn't retried repeatedly at the group's expense, and lets it succeed once it can.
    async fn waits_for_coins(&mut self) -> Result<(), Broken> {
        let before = self.town.transactions().await;
        let before = self.pays(before, 0..=1, "a payment without coins").await?;
        // Simulation doesn't predict this failure, so only the backoff limits its cost.
        self.relayers.first().proxy.set(Fault::Underestimated);
        self.town.world.give(&self.town.groups[0], PRICE).await;
        self.pays(before, 1..=4, "a payment out of gas").await?;
        self.relayers.first().recovers();
        self.relayers.pass(6 * HOUR).await;
        self.settles("with the coins").await
    }

    /// Lets a few minutes pass, and checks that the root group's transaction count has grown from `before` by a number
    /// in the range `more`. Returns the new count.
    async fn pays(
        &mut self,
        before: u64,
        more: RangeInclusive<u64>,
        what: &str,
    ) -> Result<u64, Broken> {
        for _ in 0..MINUTES_IN_VAIN {
            self.relayers.pass(60).await;
            self.settles(&format!("with {what}")).await?;
        }
        match self.town.transactions().await - before {
            paid if more.contains(&paid) => Ok(before + paid),
            paid => Err(format!(
                "{paid} transactions in {MINUTES_IN_VAIN} minutes for {what}"
            )),
        }
    }

    async fn suffers(&mut self, trouble: &Trouble) {
        if let Kind::SetBack = trouble.kind {
            self.snapshot = Some(Snapshot {
                chain: self.town.world.snapshot().await,
                heard: self.heard(),
            });
        }
        self.one_unreadable = matches!(trouble.kind, Kind::Unreadable(_));
        self.is_down = matches!(trouble.kind, Kind::Outage);
        if self.is_down {
            self.relayers.kill_all();
        }
        self.relayers.first().suffers(trouble).await;
        if self.one_unreadable {
            // Open a proposal in that group, so that the relayer tries to read it.
            let group = self.town.groups.last().expect("there are groups");
            let world = &self.town.world;
            world.propose(FOUNDER, group, "A tent", vec![]).await;
        }
    }

    /// Lets the relayers work under the fault, and checks that an unreadable group doesn't hold up the others.
    async fn struggles(&mut self) -> Result<(), Broken> {
        if self.is_down {
            // A voter's request has started them again.
            self.relayers.kill_all();
            self.relayers.pass(self.plan.groups[0].period().0).await;
            self.had_outage = true;
        }
        self.relayers.first().is_struck();
        // A timeout is fine here, because the remaining jobs run after recovery.
        let _ = self.relayers.settle(TROUBLED).await;
        if !self.one_unreadable || self.had_outage || self.plan.funding.is_scarce() {
            return Ok(());
        }
        let unreadable = self.plan.groups.len() - 1;
        if self.town.asked(self.plan, 1, self.joint).await.is_none() {
            return Err(format!(
                "group 1 is not asked while group {unreadable} can't be read"
            ));
        }
        match self.waiting().await? {
            Some(group) if group != unreadable => Err(format!(
                "a ballot of group {group} waits while group {unreadable} can't be read"
            )),
            _ => Ok(()),
        }
    }

    /// Returns a group with a ballot that was accepted but not yet submitted, preferring a readable group.
    async fn waiting(&mut self) -> Result<Option<usize>, Broken> {
        let mut waiting = None;
        for ((group, _), heard) in self.heard() {
            let Heard::Receipt(receipt) = heard else {
                continue;
            };
            let found = self.receipt(&receipt).await?.unwrap_or_default();
            if found["state"] == "received" {
                waiting = Some(waiting.map_or(group, |other: usize| other.min(group)));
            }
        }
        Ok(waiting)
    }

    /// Checks that no accepted ballot is still pending. No later event would remind the relayer of it.
    async fn ballots_are_carried(&mut self) -> Result<(), Broken> {
        match self.waiting().await? {
            Some(group) => Err(format!("a ballot of group {group} is forgotten")),
            None => Ok(()),
        }
    }

    async fn recovers(&mut self, when: &str) -> Result<(), Broken> {
        self.relayers.first().recovers();
        if let Some(snapshot) = self.snapshot.take() {
            self.is_set_back(snapshot).await?;
        }
        self.settles(when).await?;
        // Give the jobs that failed under the fault time to be retried.
        self.relayers.pass(HOUR).await;
        self.settles(when).await
    }

    /// Rolls the chain back. People resend the transactions that were lost, but voters with a receipt rely on the
    /// relayer.
    async fn is_set_back(&mut self, to: Snapshot) -> Result<(), Broken> {
        let world = &self.town.world;
        world.set_back(to.chain).await;
        self.heard
            .retain(|who, heard| matches!(heard, Heard::Receipt(_)) || to.heard.contains_key(who));
        let joint = world.contract(&self.town.groups[0]).group().await.unwrap();
        if joint.proposals < self.joint.0 {
            self.joint = self.town.propose().await;
        }
        for seconds in LOOKS_AT_THE_CHAIN {
            self.relayers.pass(seconds).await;
            self.settles("with a chain that was set back").await?;
        }
        Ok(())
    }

    async fn settles(&mut self, when: &str) -> Result<(), Broken> {
        let settled = self.relayers.settle(PATIENCE).await;
        settled.map_err(|stuck| match stuck {
            Stuck::Late(seconds) => format!("not done {when} after {seconds} s"),
            Stuck::Ended(words) => format!("the relayer ended {when}: {words}"),
        })
    }

    /// Casts the votes of everyone who is due in this step or an earlier one, and hasn't voted yet.
    async fn people_vote(&mut self, step: usize) -> Result<(), Broken> {
        self.somebody_orders(step).await?;
        let plan = self.plan;
        for (group, people) in plan.groups.iter().map(|group| &group.people).enumerate() {
            let due = people.iter().enumerate().filter(|(place, person)| {
                person.step <= step && !self.heard.contains_key(&(group, *place))
            });
            let due = due.filter_map(|(place, person)| Some((place, person, person.choice?)));
            let due: Vec<_> = due.collect();
            if due.is_empty() {
                continue;
            }
            let Some(view) = self.town.asked(plan, group, self.joint).await else {
                continue;
            };
            for (place, person, choice) in due {
                let address = &self.town.groups[group];
                let now = self.town.world.proposal(address, view.proposal).await;
                let heard = match person.means {
                    _ if !takes_ballots(&now) => Some(Heard::TooLate),
                    Means::Transaction => {
                        Some(self.votes(person, address, view.proposal, choice).await?)
                    }
                    Means::Signed(kind) => {
                        let ballot = self.town.ballot(kind, person, group, &view, choice).await;
                        let body = serde_json::to_value(ballot).unwrap();
                        let nth = place % self.relayers.count();
                        let path = format!("{address}/proposals/{}/ballots", view.proposal);
                        self.hand_in(nth, &path, &body).await?
                    }
                };
                if let Some(heard) = heard {
                    self.heard.insert((group, place), heard);
                }
            }
        }
        Ok(())
    }

    /// Requests a draft order from the relayer, signs it and posts it.
    async fn somebody_orders(&mut self, step: usize) -> Result<(), Broken> {
        let orderer = self.plan.orderer();
        let is_due =
            |person: &Person| person.step <= step && self.order.is_none() && !self.had_outage;
        let Some((group, person, kind)) = orderer.filter(|(_, person, _)| is_due(person)) else {
            return Ok(());
        };
        let (group, double) = (&self.town.groups[group], Double::new(kind, &person.name));
        let wallet = double.wallet();
        let act = json!({ "propose": { "proposal": { "title": ORDERED } } });
        // A fixed expiry makes every retry produce the same order.
        let joint = self
            .town
            .world
            .proposal(&self.town.groups[0], self.joint)
            .await;
        let wanted = json!({ "wallet": wallet.key(), "act": act, "expires": joint.deadline });
        let mut form = match self.post(0, &format!("{group}/order-form"), &wanted).await {
            Some((200, form)) => form,
            Some((500.., _)) | None => return Ok(()),
            Some((status, answer)) => return Err(format!("no form, but {status} {answer}")),
        };
        let digest = hex::decode(form["digest"].as_str().unwrap()).unwrap();
        let (digest, text) = (digest.try_into().unwrap(), form["text"].as_str().unwrap());
        let signature = double.answers(&digest, text).await;
        form["order"]["signatures"] = json!([{ "wallet": wallet.key(), "signature": signature }]);
        let path = format!("{group}/orders");
        if let Some(Heard::Receipt(receipt)) = self.hand_in(0, &path, &form["order"]).await? {
            self.order = Some(receipt);
        }
        Ok(())
    }

    async fn votes(
        &self,
        person: &Person,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> Result<Heard, Broken> {
        let world = &self.town.world;
        let Err(refused) = world.vote(&person.name, group, proposal, choice).await else {
            return Ok(Heard::Cast);
        };
        // A relayer may have submitted the deciding ballots in the meantime.
        if takes_ballots(&world.proposal(group, proposal).await) {
            return Err(format!("a good vote was refused: {refused}"));
        }
        Ok(Heard::TooLate)
    }

    /// Posts to a path under `/api/v1/groups/`. Returns the status and body, or `None` if there was no response.
    async fn post(&mut self, nth: usize, path: &str, body: &Value) -> Option<(u16, Value)> {
        let http = &self.town.world.http;
        let post = async |_: &Process, api: &str| {
            let request = http.post(format!("{api}/api/v1/groups/{path}")).json(body);
            let answer = request.send().await.ok()?;
            Some((answer.status().as_u16(), answer.json().await.ok()?))
        };
        // The timeout is in simulated time. A voter who gets no response tries again later.
        self.relayers.does(nth, HOUR / 4, post).await.ok()?
    }

    /// Posts a ballot or an order twice, as some web pages do, and checks that a receipt is repeated. Returns `None` if
    /// the request must be retried later.
    async fn hand_in(
        &mut self,
        nth: usize,
        path: &str,
        body: &Value,
    ) -> Result<Option<Heard>, Broken> {
        let first = self.offer(nth, path, body).await?;
        match (first, self.offer(nth, path, body).await?) {
            (Some(first @ Heard::Receipt(_)), Some(second)) if first != second => Err(format!(
                "{path} answered the same by {first:?} and by {second:?}"
            )),
            (first, second) => Ok(second.or(first)),
        }
    }

    async fn offer(
        &mut self,
        nth: usize,
        path: &str,
        body: &Value,
    ) -> Result<Option<Heard>, Broken> {
        let Some((status, answer)) = self.post(nth, path, body).await else {
            return Ok(None);
        };
        match (status, answer["type"].as_str().unwrap_or_default()) {
            (202, _) => {
                let receipt = answer["receipt"]
                    .as_str()
                    .ok_or("a 202 without a receipt")?;
                Ok(Some(Heard::Receipt(receipt.to_owned())))
            }
            (409, "/problems/proposal-not-open" | "/problems/too-late") => Ok(Some(Heard::TooLate)),
            // The relayer's node may be lagging, and not know the proposal yet.
            (500.., _) | (404, "/problems/proposal-unknown") => Ok(None),
            _ => Err(format!(
                "{path} answered something good by {status} {answer}"
            )),
        }
    }

    /// Looks up a receipt on the first relayer. Returns `None` if the relayer doesn't know it.
    pub async fn receipt(&mut self, receipt: &str) -> Result<Option<Value>, Broken> {
        let path = format!("/api/v1/receipts/{receipt}");
        let http = &self.town.world.http;
        let get = async |api: &str| {
            let answer = http.get(format!("{api}{path}")).send().await?;
            let status = answer.status().as_u16();
            Ok::<_, reqwest::Error>((status, answer.json::<Value>().await?))
        };
        // A dying relayer may drop the connection before its death is noticed.
        let get_until_answered = async |_: &Process, api: &str| loop {
            match get(api).await {
                Ok(answer) => break answer,
                Err(_) => tokio::time::sleep(std::time::Duration::from_millis(10)).await,
            }
        };
        match self.relayers.does(0, PATIENCE, get_until_answered).await {
            Ok((200, receipt)) => Ok(Some(receipt)),
            Ok((404, _)) => Ok(None),
            Ok((status, answer)) => Err(format!("a receipt was answered by {status} {answer}")),
            Err(stuck) => Err(format!("no answer about a receipt: {stuck:?}")),
        }
    }

    /// Whether the first relayer reports that a group's job missed its deadline.
    pub async fn has_missed(
        &mut self,
        group: usize,
        proposal: ProposalId,
        kind: &str,
    ) -> Result<bool, Broken> {
        let chain = self.town.world.client.chain_id();
        let key = format!("{chain}/{}/{proposal}/{kind}", self.town.groups[group]);
        let ask = async |process: &Process, _: &str| process.has_missed(&key).await;
        let answer = self.relayers.does(0, PATIENCE, ask).await;
        answer.map_err(|stuck| format!("no answer about a job: {stuck:?}"))
    }

    /// What each voter knows about their ballot, by group index and person index.
    pub fn heard(&self) -> BTreeMap<(usize, usize), Heard> {
        self.heard.clone()
    }

    /// The total number of relayer crashes.
    pub fn deaths(&self) -> u32 {
        self.relayers.deaths()
    }
}
