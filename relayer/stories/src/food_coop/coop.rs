//! A group together with its members, who vote as a script says.

use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_rules::Choice;

use super::script::Votes;
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult};
use crate::host::{Host, submit_ballots};
use crate::people::{Person, fund_accounts};

pub(super) struct Coop<'h> {
    pub(super) group: Group<'h>,
    pub(super) people: Vec<Person>,
}

pub(super) fn described(title: &str, text: &str, actions: Vec<Action>) -> ProposalSpec {
    ProposalSpec {
        text: Text::Stored(text.to_owned()),
        ..spec(title, actions)
    }
}

impl<'h> Coop<'h> {
    /// Creates a group whose first `with_accounts` members have chain accounts. The others sign their ballots.
    pub(super) async fn create(
        host: &'h dyn Host,
        name: &str,
        charter: CharterSpec,
        members: &[&str],
        with_accounts: usize,
    ) -> StoryResult<Self> {
        let person = |(place, name): (usize, &&str)| match place < with_accounts {
            true => Person::cosmos(name, host.setting()),
            false => Person::ethereum(name, host.setting()),
        };
        let people: Result<Vec<_>, _> = members.iter().enumerate().map(person).collect();
        let people = people.context(format!("creating the members of {name}"))?;
        fund_accounts(host, &people).await?;
        let seats = people.iter().map(Person::seat).collect();
        let group = Group::create(host, name, charter, seats).await?;
        Ok(Self { group, people })
    }

    pub(super) fn member(&self, place: usize) -> StoryResult<&Person> {
        self.people.get(place).ok_or_else(|| StoryError::Missing {
            what: format!("member {place} of {}", self.group.name),
        })
    }

    /// Returns an action that gives a member a role, or makes them the group's representative.
    pub(super) async fn appoint(&self, place: usize, role: Option<&str>) -> StoryResult<Action> {
        let wallet = self.member(place)?.wallet();
        Ok(Action::Appoint {
            seat: self.group.seat_id_of(wallet.key()).await?,
            role: role.map(str::to_owned),
            apprentice: false,
        })
    }

    pub(super) async fn propose(
        &self,
        proposer: usize,
        proposal: ProposalSpec,
        votes: Votes,
    ) -> StoryResult<Proposal<'h>> {
        let account = self.member(proposer)?.own_account()?;
        let proposal = self.group.propose(account, proposal).await?;
        self.vote(&proposal, votes).await?;
        Ok(proposal)
    }

    /// Casts the signed ballots in one transaction, which is much quicker than handing each to the relayer. The minority
    /// votes first, because a proposal accepts no more ballots once its outcome is certain.
    pub(super) async fn vote(&self, proposal: &Proposal<'h>, votes: &str) -> StoryResult<()> {
        let marks = votes.chars().filter(|mark| *mark != ' ');
        let mut marked: Vec<_> = self.people.iter().zip(marks).collect();
        marked.sort_by_key(|(_, mark)| votes.matches(*mark).count());
        let ballots = marked.into_iter().filter_map(|(person, mark)| match mark {
            'y' => Some((person, Choice::Yes)),
            'n' => Some((person, Choice::No)),
            'a' => Some((person, Choice::Abstain)),
            _ => None,
        });
        let (sent, signed): (Vec<_>, Vec<_>) =
            ballots.partition(|(person, _)| person.account().is_some());
        proposal.vote(&sent).await?;
        let (host, signed) = (self.group.host, proposal.sign_ballots(&signed).await?);
        submit_ballots(host, host.purse(), &self.group.address, proposal.id, signed)
            .await
            .context(format!("voting in {}", self.group.name))?;
        Ok(())
    }
}
