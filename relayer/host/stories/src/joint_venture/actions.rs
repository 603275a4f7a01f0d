//! Proposing, voting and checking balances in the joint venture.

use folkmoot_api::action::Action;
use folkmoot_rules::{Choice, Seconds};

use super::participants::{BBQ, PRICE, Venture};
use crate::client::group::spec;
use crate::client::proposal::{Proposal, Turnout};
use crate::client::treasury::to_u64;
use crate::error::{Context, HostError, StoryError, StoryResult, expect};
use crate::host::{Account, Outcome, advance_to};
use crate::narration::step::Treasuries;
use crate::people::Person;

impl<'h> Venture<'h> {
    /// Returns an action that pays from the common fund.
    pub fn spend(&self, to: &Account, amount: u128) -> Action {
        Action::Spend {
            to: to.address.clone(),
            amount: self.coins(amount),
            cycle: None,
        }
    }

    pub(crate) fn coins(&self, amount: u128) -> Vec<cosmwasm_std::Coin> {
        cosmwasm_std::coins(amount, &self.host.setting().denom)
    }

    /// Returns the representative of Swim Buddies.
    pub fn joe(&self) -> &Person {
        let [joe, ..] = &self.buddies_people;
        joe
    }

    /// Returns Joe's chain account.
    pub(crate) fn joes_account(&self) -> StoryResult<&Account> {
        self.joe().account().ok_or_else(|| StoryError::Missing {
            what: "account of Joe".to_owned(),
        })
    }

    /// Returns just enough OEM members to pass a proposal early: 26 of 50.
    pub(crate) fn oem_majority(&self) -> Vec<&Person> {
        self.members.iter().take(26).collect()
    }

    /// Joe tries to open a proposal in the committee on behalf of Swim Buddies.
    pub(crate) async fn try_propose(
        &self,
        title: &str,
        actions: Vec<Action>,
    ) -> StoryResult<Result<Outcome, HostError>> {
        let joe = self.joes_account()?;
        Ok(self
            .buddies
            .propose_upstream(joe, &self.committee, spec(title, actions))
            .await)
    }

    /// Joe opens a proposal in the committee on behalf of Swim Buddies.
    pub async fn propose(&self, title: &str, actions: Vec<Action>) -> StoryResult<Proposal<'h>> {
        let opened = self.try_propose(title, actions).await?;
        opened.context(format!("Joe proposes \"{title}\" in the committee"))?;
        self.committee.latest_proposal().await
    }

    /// Joe proposes to pay for the barbecue.
    pub(crate) async fn propose_bbq(&self) -> StoryResult<Proposal<'h>> {
        self.propose(BBQ, vec![self.spend(&self.caterer, PRICE)])
            .await
    }

    /// Waits for the relayer to fan out the proposal. Returns both clubs' mirrors, OEM's first.
    pub(crate) async fn await_fan_out(
        &self,
        joint: &Proposal<'h>,
    ) -> StoryResult<[Proposal<'h>; 2]> {
        self.host
            .settle()
            .await
            .context("sending the proposal to the clubs")?;
        self.mirrors(joint).await
    }

    /// Returns both clubs' mirrors, OEM's first.
    pub async fn mirrors(&self, joint: &Proposal<'h>) -> StoryResult<[Proposal<'h>; 2]> {
        Ok([
            self.oem.mirror_of(joint).await?,
            self.buddies.mirror_of(joint).await?,
        ])
    }

    /// Casts this many yes and no votes in OEM. Members vote in the order of [`Venture::members`], and the choices
    /// alternate so that both kinds of wallet cast both.
    pub async fn oem_votes(
        &self,
        mirror: &Proposal<'h>,
        yes: usize,
        no: usize,
    ) -> StoryResult<Turnout> {
        mirror.vote(&self.oem_ballots(yes, no)).await
    }

    /// Returns the ballots that [`Venture::oem_votes`] casts.
    pub(crate) fn oem_ballots(&self, yes: usize, no: usize) -> Vec<(&Person, Choice)> {
        let mut left = (yes, no);
        let choose = |(index, person)| {
            // Alternate until one side has all its votes.
            let is_yes = left.1 == 0 || left.0 > 0 && index & 1 == 0;
            if is_yes {
                left.0 -= 1;
                (person, Choice::Yes)
            } else {
                left.1 -= 1;
                (person, Choice::No)
            }
        };
        let voters = self.members.iter().take(yes + no);
        voters.enumerate().map(choose).collect()
    }

    /// Casts the choices of Joe, Bob, Sam and Tony, in that order.
    pub async fn buddies_vote(
        &self,
        mirror: &Proposal<'h>,
        choices: &[Choice],
    ) -> StoryResult<Turnout> {
        let ballots: Vec<_> = self
            .buddies_people
            .iter()
            .zip(choices.iter().copied())
            .collect();
        mirror.vote(&ballots).await
    }

    /// Advances the chain's clock to a Unix time.
    pub async fn advance_to(&self, instant: u64) -> StoryResult<()> {
        advance_to(self.host, instant).await
    }

    /// Returns the chain time that is `time` after `instant`, where `time` is in story time.
    pub fn later(&self, instant: u64, time: Seconds) -> u64 {
        self.host.setting().time.on_chain(time).after(instant)
    }

    /// Returns the balances of the three groups and the caterer.
    pub async fn treasuries(&self) -> StoryResult<Treasuries> {
        let caterer = self
            .host
            .balance(&self.caterer.address)
            .await
            .context("the balance of the caterer")?;
        Ok(Treasuries {
            committee: to_u64(self.committee.balance().await?),
            oem: to_u64(self.oem.balance().await?),
            swim_buddies: to_u64(self.buddies.balance().await?),
            caterer: to_u64(caterer),
        })
    }

    /// Fails unless the balances are as expected.
    pub(crate) async fn expect_treasuries(&self, expected: Treasuries) -> StoryResult<()> {
        expect("the treasuries", &self.treasuries().await?, &expected)
    }
}
