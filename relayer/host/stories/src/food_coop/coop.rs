//! A group together with its members, who vote as a script says.

use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::Choice;
use folkmoot_services::register::{PrivateText, TextKind};

use super::script::{TREASURER, Votes, WITH_ACCOUNTS};
use super::site::Site;
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult};
use crate::host::{Host, submit_ballots};
use crate::people::{Person, fund_accounts};

pub(crate) struct Coop<'h> {
    pub(crate) group: Group<'h>,
    pub(crate) people: Vec<Person>,
    pub(crate) site: Site,
}

pub(crate) fn described(title: &str, text: &str, actions: Vec<Action>) -> ProposalSpec {
    ProposalSpec {
        text: Text::Stored(text.to_owned()),
        ..spec(title, actions)
    }
}

impl<'h> Coop<'h> {
    /// Creates a members-only group whose first members have chain accounts. The others sign their ballots.
    pub(crate) async fn create(
        host: &'h dyn Host,
        site: &Site,
        name: &str,
        charter: CharterSpec,
        members: &[&str],
    ) -> StoryResult<Self> {
        let person = |(place, name): (usize, &&str)| {
            if place < WITH_ACCOUNTS {
                Person::cosmos(name, host.setting())
            } else {
                Person::ethereum(name, host.setting())
            }
        };
        let people: Result<Vec<_>, _> = members.iter().enumerate().map(person).collect();
        let people = people.context(format!("creating the members of {name}"))?;
        fund_accounts(host, &people).await?;
        let mut seats: Vec<_> = people.iter().map(Person::seat).collect();
        let mut names = Vec::new();
        for (number, seat) in (1..).zip(&mut seats) {
            let name = PrivateText::new(TextKind::Name, seat.name.clone()).of_seat(number);
            seat.name = name.reference().to_string();
            names.push(name);
        }
        let group = Group::create(host, name, charter, seats).await?;
        let coop = Self {
            group,
            people,
            site: site.clone(),
        };
        site.register(coop.member(0)?, &coop.group, &names).await?;
        Ok(coop)
    }

    /// Has the treasurer record income, and the first member confirm it.
    pub(crate) async fn earn(&self, description: &str, euros: u64) -> StoryResult<()> {
        let entry = self
            .site
            .income(self.member(TREASURER)?, &self.group, description, euros)
            .await?;
        self.call(TREASURER, ExecuteMsg::RecordEntry(entry.clone()))
            .await?;
        self.call(0, ExecuteMsg::ConfirmEntry(entry)).await
    }

    /// Has the treasurer take a step in a joint group's books.
    pub(crate) async fn enter_in(
        &self,
        joint: &Group<'_>,
        step: EntryStep,
        entry: Entry,
    ) -> StoryResult<()> {
        let path = vec![joint.address.clone()];
        self.call(TREASURER, ExecuteMsg::JointEntry { path, step, entry })
            .await
    }

    async fn call(&self, member: usize, message: ExecuteMsg) -> StoryResult<()> {
        let sent = self
            .group
            .call(self.member(member)?.own_account()?, message)
            .await;
        sent.map(drop)
            .context(format!("keeping the books of {}", self.group.name))
    }

    pub(crate) fn member(&self, place: usize) -> StoryResult<&Person> {
        self.people.get(place).ok_or_else(|| StoryError::Missing {
            what: format!("member {place} of {}", self.group.name),
        })
    }

    /// Returns an action that gives a member a role, or makes them the group's representative.
    pub(crate) async fn appoint(&self, place: usize, role: Option<&str>) -> StoryResult<Action> {
        let wallet = self.member(place)?.wallet();
        Ok(Action::Appoint {
            seat: self.group.seat_id_of(wallet.key()).await?,
            role: role.map(str::to_owned),
            apprentice: false,
        })
    }

    pub(crate) async fn propose(
        &self,
        proposer: usize,
        proposal: ProposalSpec,
        votes: Votes,
    ) -> StoryResult<Proposal<'h>> {
        self.open(proposer, ExecuteMsg::Propose { proposal }, votes)
            .await
    }

    /// Sends a message that opens a proposal, and votes on that proposal.
    pub(crate) async fn open(
        &self,
        proposer: usize,
        message: ExecuteMsg,
        votes: Votes,
    ) -> StoryResult<Proposal<'h>> {
        self.site
            .send(self.member(proposer)?, &self.group, message)
            .await?;
        let proposal = self.group.latest_proposal().await?;
        self.vote(&proposal, votes).await?;
        Ok(proposal)
    }

    /// Casts the signed ballots in one transaction, which is much quicker than handing each to the relayer. The minority
    /// votes first, because a proposal accepts no more ballots once its outcome is certain.
    pub(crate) async fn vote(&self, proposal: &Proposal<'h>, votes: &str) -> StoryResult<()> {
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
