//! A third co-op, whose secret election is open while visitors explore the demo's web app.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::{Election, Method};
use folkmoot_booth::Selection;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_runtime::demo::DemoVisits;
use secrecy::ExposeSecret;

use super::coop::{BOARD, Coop, PLACES};
use crate::client::group::spec;
use crate::error::{Context, StoryResult};
use crate::host::{Account, Host};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Reporter, Step};

/// The candidates, then the members whom visitors become, and then the tellers.
const MEMBERS: [&str; 15] = [
    "Tara", "Umar", "Vera", "Wim", "Xenia", "Maya", "Noor", "Otto", "Paz", "Ravi", "Sofia", "Theo",
    "Yara", "Zeno", "Alba",
];
const STATEMENTS: [&str; 5] = [
    "Solar panels on the roof",
    "A shared laundry",
    "Lower service charges",
    "A playground in the yard",
    "Repairs within a week",
];
const TELLERS: usize = 3;
const GUESTS: usize = MEMBERS.len() - STATEMENTS.len() - TELLERS;

/// The co-op is set up after the story has ended, so its steps aren't reported.
struct Silent;

impl Reporter for Silent {
    fn tell(&self, _: Step) -> StoryResult<()> {
        Ok(())
    }
}

/// Gives each visitor of the demo a secret ballot to cast.
pub(crate) struct OpenElection<'h> {
    coop: Coop<'h>,
    election: ProposalId,
    visits: DemoVisits,
    visitors: usize,
}

impl<'h> OpenElection<'h> {
    /// Creates the co-op, and moves the chain's clock to the start of voting.
    ///
    /// # Errors
    /// Fails if the host fails.
    pub async fn create(host: &'h dyn Host, visits: DemoVisits) -> StoryResult<Self> {
        let narrator = Narrator::begin(host, &Silent).await?;
        let coop = Coop::create(&narrator, "Orchard Housing Co-op", &MEMBERS, TELLERS).await?;
        Ok(Self {
            election: open(&coop).await?,
            coop,
            visits,
            visitors: 0,
        })
    }

    /// Welcomes visitors one at a time until the web app shuts down.
    pub async fn serve(mut self) {
        while let Some(visit) = self.visits.recv().await {
            let key = self.welcome().await.map_err(|error| error.to_string());
            // The visitor may have stopped waiting for the response.
            drop(visit.send(key));
        }
    }

    /// Returns the next guest's key. Calls another election if every guest has had a turn, or if voting has closed.
    async fn welcome(&mut self) -> StoryResult<String> {
        let host = self.coop.group.host;
        let vote = self.coop.ballot_box.vote(self.election).await?;
        let now = host.now().await.context("reading the time")?;
        if self.visitors == GUESTS || now >= vote.formalities.closes_at {
            let view = self.coop.group.proposal(self.election).view().await?;
            self.coop.wait_until(view.deadline.max(now)).await?;
            host.settle().await.context("closing the election")?;
            self.election = open(&self.coop).await?;
            self.visitors = 0;
        }
        let key = Account::secret(
            MEMBERS[STATEMENTS.len() + self.visitors],
            &host.setting().edition,
        );
        self.visitors += 1;
        Ok(key.context("creating a key")?.expose_secret().to_owned())
    }
}

/// Calls an election, waits for voting to open, and has each candidate vote for themselves.
async fn open(coop: &Coop<'_>) -> StoryResult<ProposalId> {
    let action = Action::Elect(Box::new(Election {
        role: BOARD.to_owned(),
        places: PLACES,
        method: Method::UpTo(PLACES),
        outgoing: Vec::new(),
    }));
    let proposal = spec("Elect the board", vec![action]);
    let election = coop.group.propose(coop.proposer()?, proposal).await?.id;
    let candidacies = STATEMENTS.map(|text| Request::Stand(text.to_owned()));
    let requests = coop.members.iter().zip(candidacies).collect();
    coop.ballot_box.send(election, requests).await?;
    let vote = coop.ballot_box.vote(election).await?;
    coop.wait_until(vote.formalities.opens_at).await?;
    let seats = (1..).take(STATEMENTS.len()).map(SeatId);
    let ballots: Vec<_> = seats
        .map(|seat| Selection::Candidates(vec![seat]))
        .collect();
    coop.vote(election, &ballots).await?;
    coop.group
        .host
        .settle()
        .await
        .context("waiting for the server")?;
    Ok(election)
}
