//! Creates a plan's groups on a chain, and provides the actions and queries that a run needs on them.

use cosmwasm_std::coins;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_api::msg::{ExecuteMsg, ProposalView, SeatSpec, SignedBallot, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::{Node, Signer};
use folkmoot_rules::{
    BallotFields, Base, Choice, Count, ProposalId, Ratio, Rule, Seconds, Status, Threshold,
};
use folkmoot_wallets::normalize_signature;

use crate::chain_params::{DENOM, PREFIX};
use crate::doubles::{Double, Kind};
use crate::draw::{FOUNDER, GroupPlan, Means, Person, Plan};
use crate::funding::{Funding, GRANTER};
use crate::world::{FUNDS, Stage, World, account};

/// The name of the account that submits ballots.
pub const CARRIER: &str = "carrier";
/// The name of the account that is paid if the joint proposal passes.
const CATERER: &str = "caterer";
/// The amount that the joint proposal pays.
pub const PRICE: u128 = 500;

/// The title of the proposal that the signed order opens.
pub const ORDERED: &str = "A new grill";

/// A plan's groups, deployed on a chain.
pub struct Town {
    pub world: World,
    /// The groups' addresses, in the plan's order.
    pub groups: Vec<String>,
    pub seed: u64,
    pub funding: Funding,
    before: u128,
}

fn group_name(group: usize) -> String {
    format!("group {group}")
}

/// The name of the account that relayers use for a group.
pub fn relayer_of(group: usize) -> String {
    format!("relayer-{group}")
}

impl Town {
    /// Creates all the groups and links them.
    pub async fn found(stage: &Stage, plan: &Plan) -> Self {
        let mut relaying = vec![CARRIER.to_owned()];
        relaying.extend((0..plan.groups.len()).map(relayer_of));
        let mut names = [FOUNDER, CATERER, GRANTER].map(str::to_owned).to_vec();
        names.extend_from_slice(&relaying);
        let people = plan.groups.iter().flat_map(|group| &group.people);
        let voters =
            people.filter(|person| person.means == Means::Transaction && person.name != FOUNDER);
        names.extend(voters.map(|person| person.name.clone()));
        let world = World::with(stage, format!("run {}", plan.seed), &names).await;
        let mut groups = vec![String::new(); plan.groups.len()];
        for number in (0..plan.groups.len()).rev() {
            let people = plan.groups[number].people.iter();
            let mut seats: Vec<SeatSpec> = people.map(|person| seat(&world, person)).collect();
            for below in plan.below(number) {
                let period = world.on_chain(plan.groups[below].period());
                seats.push(group_seat(&group_name(below), &groups[below], period));
            }
            let charter = charter(&world, &plan.groups[number]);
            let (name, own) = (group_name(number), relayer_of(number));
            groups[number] = world.found(&name, &own, charter, seats).await;
        }
        if !plan.poor {
            world.give(&groups[0], PRICE).await;
        }
        let before = world.balance(&world.address(CATERER)).await;
        let town = Self {
            world,
            groups,
            seed: plan.seed,
            funding: plan.funding,
            before,
        };
        town.link(plan).await;
        plan.funding.grant(&town.world, &relaying).await;
        town
    }

    /// Makes each group join its parent, from the bottom up, because a joint group waits for its own member groups.
    async fn link(&self, plan: &Plan) {
        for (number, group) in plan.groups.iter().enumerate().rev() {
            let Some(above) = group.above else { continue };
            let join = Action::Join {
                group: self.groups[above].clone(),
                lead_time: self.world.on_chain(group.period()),
            };
            let address = &self.groups[number];
            let id = self
                .world
                .propose(FOUNDER, address, "Join", vec![join])
                .await;
            let voted = self.world.vote(FOUNDER, address, id, Choice::Yes).await;
            voted.unwrap();
            let execute = ExecuteMsg::Execute { proposal: id };
            self.world.call(FOUNDER, address, &execute).await.unwrap();
        }
    }

    /// Opens the joint proposal, which pays the caterer.
    pub async fn propose(&self) -> ProposalId {
        let pay = Action::Spend {
            to: self.world.address(CATERER),
            amount: coins(PRICE, DENOM),
            cycle: None,
        };
        self.world
            .propose(FOUNDER, &self.groups[0], "The barbecue", vec![pay])
            .await
    }

    /// The number of transactions that the root group's relayer account has sent.
    pub async fn transactions(&self) -> u64 {
        let address = self.world.address(&relayer_of(0));
        let account = self.world.client.account(&address).await.unwrap();
        account.map_or(0, |account| account.sequence)
    }

    /// The total fees that relayers have spent for a group.
    pub async fn spent(&self, group: usize) -> u128 {
        let address = self.world.address(&relayer_of(group));
        FUNDS - self.world.balance(&address).await
    }

    /// The amount that the caterer has received during the run.
    pub async fn paid(&self) -> u128 {
        self.world.balance(&self.world.address(CATERER)).await - self.before
    }

    /// Returns the proposal that a group votes on: the joint proposal for the root, and otherwise its mirror. Returns
    /// `None` if the mirror hasn't been opened yet.
    pub async fn asked(
        &self,
        plan: &Plan,
        group: usize,
        joint: ProposalId,
    ) -> Option<ProposalView> {
        let mut way = vec![group];
        while let Some(above) = plan.groups[way[way.len() - 1]].above {
            way.push(above);
        }
        let mut asked = self.world.proposal(&self.groups[0], joint).await;
        for pair in way.windows(2).rev() {
            let [group, above] = [&self.groups[pair[0]], &self.groups[pair[1]]];
            let contract = self.world.contract(group);
            asked = contract.mirror_of(above, asked.proposal).await.unwrap()?;
        }
        Some(asked)
    }

    /// Counts the proposals in a group that the signed order opened.
    pub async fn ordered(&self, group: usize) -> usize {
        let group = &self.groups[group];
        let mut found = 0;
        for id in 1..=self.world.contract(group).group().await.unwrap().proposals {
            let view = self.world.proposal(group, ProposalId(id)).await;
            found += usize::from(view.title == ORDERED);
        }
        found
    }

    /// Signs a ballot with the person's wallet.
    pub async fn ballot(
        &self,
        kind: Kind,
        person: &Person,
        group: usize,
        view: &ProposalView,
        choice: Choice,
    ) -> SignedBallot {
        let double = Double::new(kind, &person.name);
        let fields = BallotFields {
            chain: self.world.client.chain_id(),
            group: &self.groups[group],
            proposal: view.proposal,
            title: &view.title,
            content_hash: view.content_hash.as_slice().try_into().unwrap(),
            choice: choice.as_str(),
            reason: "",
            revision: 1,
            expires: view.deadline,
        };
        let (digest, text) = (fields.eip712_digest(), fields.text(&group_name(group)));
        let answer = double.answers(&digest, &text).await;
        SignedBallot {
            choice,
            reason: String::new(),
            revision: 1,
            expires: view.deadline,
            signatures: vec![
                normalize_signature(&double.wallet(), &answer, &digest, &text).unwrap(),
            ],
        }
    }
}

pub fn takes_ballots(view: &ProposalView) -> bool {
    view.status == Status::Open
}

fn seat(world: &World, person: &Person) -> SeatSpec {
    let wallet = match person.means {
        Means::Transaction => {
            let account = account(&world.edition, &person.name);
            Wallet::Cosmos(account.address(PREFIX).unwrap())
        }
        Means::Signed(kind) => Double::new(kind, &person.name).wallet(),
    };
    SeatSpec {
        name: person.name.clone(),
        holder: Holder::person(vec![wallet]),
        standing: Standing::Core,
        weight: None,
    }
}

fn group_seat(name: &str, address: &str, lead_time: Seconds) -> SeatSpec {
    SeatSpec {
        name: name.to_owned(),
        holder: Holder::Group {
            address: address.to_owned(),
            lead_time,
        },
        standing: Standing::Core,
        weight: None,
    }
}

/// Builds a charter with the plan's rule. Links pass on a single yes vote, which keeps the setup short.
fn charter(world: &World, plan: &GroupPlan) -> CharterSpec {
    let period = world.on_chain(plan.period());
    let mut charter = CharterSpec::simple(plan.rule, period);
    let one_yes = Rule::Threshold(Threshold {
        quorum: Ratio::new(1, 100).unwrap(),
        threshold: Ratio::new(1, 100).unwrap(),
        strict: true,
        base: Base::Eligible,
        count: Count::Weight,
    });
    let links = Procedure::new(
        "links",
        Covers::Kinds(vec![ActionKind::Links]),
        Round::new(one_yes, period),
    );
    charter.procedures.insert(0, links);
    charter.upstream.round.early_finish = plan.early_finish;
    charter.upstream.translation = plan.translation;
    charter.relay_buffer = world.on_chain(charter.relay_buffer);
    charter.execution_window = world.on_chain(charter.execution_window);
    charter.key_notice = world.on_chain(charter.key_notice);
    charter.weight_notice = world.on_chain(charter.weight_notice);
    charter
}
