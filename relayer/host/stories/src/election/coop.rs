//! A cooperative with bylaws and tellers, whose members use the real voting booth.

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::{Bylaws, Tellers};
use folkmoot_api::charter::{CharterSpec, Filling, Role};
use folkmoot_booth::{BallotPaper, Memory, Selection, TellerCode, encrypt, key_step, share};
use folkmoot_presets::default_bylaws;
use folkmoot_rules::{ProposalId, Rule, SeatId, Seconds};
use rand::Rng;
use rand::rngs::OsRng;

use crate::charters::simple;
use crate::client::ballot_box::BallotBox;
use crate::client::group::Group;
use crate::error::{Context, StoryError, StoryResult, broken, expect};
use crate::host::{Account, advance_to};
use crate::narration::narrator::Narrator;
use crate::narration::step::Step;
use crate::people::{Person, fund_accounts};

pub const BOARD: &str = "board";
pub const PLACES: u32 = 3;
/// The time for voting on a joint proposal, and for counting.
pub const LEAD_TIME: Seconds = Seconds::days(6);
/// The notice period, the voting period and the counting period each last this long.
const PERIOD: Seconds = Seconds::days(3);

pub struct Coop<'h> {
    pub group: Group<'h>,
    pub ballot_box: BallotBox<'h>,
    /// In seat order. Only the first has an account.
    pub members: Vec<Person>,
    tellers: Vec<Teller>,
}

struct Teller {
    person: Person,
    seat: SeatId,
    code: TellerCode,
    memory: Memory,
}

impl<'h> Coop<'h> {
    /// Founds the group, and makes its last members tellers with a working key.
    pub async fn create(
        narrator: &Narrator<'h>,
        name: &str,
        names: &[&str],
        tellers: usize,
    ) -> StoryResult<Self> {
        let host = narrator.host();
        let members = names.iter().enumerate().map(|(index, name)| match index {
            0 => Person::cosmos(name, host.setting()),
            _ => Person::ethereum(name, host.setting()),
        });
        let members = members
            .collect::<Result<Vec<_>, _>>()
            .context("creating keys")?;
        fund_accounts(host, &members).await?;
        let group = Group::create(
            host,
            name,
            charter(),
            members.iter().map(Person::seat).collect(),
        )
        .await?;
        let tellers = (1..)
            .zip(&members)
            .skip(names.len() - tellers)
            .map(|(seat, person)| Teller {
                person: person.clone(),
                seat: SeatId(seat),
                code: TellerCode::from_entropy(OsRng.r#gen()),
                memory: Memory::default(),
            });
        let mut coop = Self {
            tellers: tellers.collect(),
            ballot_box: BallotBox::of(group.clone()).await?,
            group,
            members,
        };
        coop.adopt_bylaws(narrator).await?;
        coop.set_up_key(narrator).await?;
        Ok(coop)
    }

    pub fn proposer(&self) -> StoryResult<&Account> {
        self.members[0].own_account()
    }

    fn threshold(&self) -> usize {
        self.tellers.len() / 2 + 1
    }

    /// Passes and executes a proposal by an open vote.
    pub async fn pass(&self, title: &str, actions: Vec<Action>) -> StoryResult<()> {
        self.group
            .pass_and_execute(&self.members.iter().collect::<Vec<_>>(), title, actions)
            .await?;
        self.group.host.next_block().await.context(title)
    }

    async fn adopt_bylaws(&self, narrator: &Narrator<'_>) -> StoryResult<()> {
        let period = self.group.host.setting().time.on_chain(PERIOD);
        let bylaws = Bylaws {
            notice: period,
            counting: period,
            secret_upstream: true,
            ..default_bylaws(&charter(), &self.ballot_box.address)
        };
        let tellers = Tellers {
            seats: self.tellers.iter().map(|teller| teller.seat).collect(),
            threshold: self.threshold() as u8,
        };
        self.pass(
            "Adopt bylaws and appoint tellers",
            vec![
                Action::AdoptBylaws(Box::new(bylaws)),
                Action::AppointTellers(tellers),
            ],
        )
        .await?;
        let told = format!(
            "{} has {} members. They adopt bylaws that make elections and joint decisions secret, and appoint {} tellers.",
            self.group.name,
            self.members.len(),
            self.tellers.len()
        );
        narrator
            .tell_in(
                &self.group,
                Step {
                    step: "bylaws_adopted",
                    told,
                    ..Step::default()
                },
            )
            .await
    }

    async fn set_up_key(&mut self, narrator: &Narrator<'_>) -> StoryResult<()> {
        for step in 1..=3 {
            let (ceremony, mut requests) = (self.ballot_box.ceremony().await?, Vec::new());
            for teller in &mut self.tellers {
                let prepared = key_step(&ceremony, teller.seat, &teller.code, &teller.memory);
                let prepared = prepared
                    .map_err(broken)
                    .context(format!("step {step} of the key ceremony"))?;
                teller.memory = prepared.memory;
                requests.push((&teller.person, prepared.request));
            }
            self.ballot_box.send(ceremony.proposal, requests).await?;
        }
        let view = self.ballot_box.ceremony().await?.view;
        expect(
            "the next step of the key ceremony",
            &view.next_step(),
            &None,
        )?;
        let (tellers, threshold) = (
            view.tellers.seats.len() as u64,
            view.tellers.threshold.into(),
        );
        let step = Step {
            step: "key_ready",
            told: format!(
                "Each teller prints a secret code, and together they set up a key. It takes {threshold} of the {tellers} to decrypt anything."
            ),
            sums: [("tellers", tellers), ("threshold", threshold)].into(),
            ..Step::default()
        };
        narrator.tell_in(&self.group, step).await
    }

    /// Waits until the contract's queries see a time, which can be a block after the node reports it.
    pub async fn wait_until(&self, instant: u64) -> StoryResult<()> {
        advance_to(self.group.host, instant).await?;
        self.group
            .host
            .next_block()
            .await
            .context("waiting for a block")
    }

    /// Has the first members encrypt and cast these ballots. Returns their tracking codes.
    pub async fn vote(
        &self,
        proposal: ProposalId,
        selections: &[Selection],
    ) -> StoryResult<Vec<String>> {
        let question = self.ballot_box.vote(proposal).await?.question;
        let mut paper = BallotPaper {
            group_name: self.group.name.clone(),
            title: String::new(),
            names: Vec::new(),
            question: question.ok_or_else(|| StoryError::Missing {
                what: format!("secret vote on proposal {proposal} of {}", self.group.name),
            })?,
            ceremony: self.ballot_box.ceremony().await?,
            seat: SeatId(0),
            revision: 1,
        };
        let (mut requests, mut codes) = (Vec::new(), Vec::new());
        for (person, selection) in self.members.iter().zip(selections) {
            paper.seat.0 += 1;
            let ballot = encrypt(&paper, selection, OsRng.r#gen())
                .map_err(broken)
                .context("encrypting a ballot")?;
            requests.push((person, ballot.request));
            codes.push(ballot.tracking_code);
        }
        self.ballot_box.send(proposal, requests).await?;
        Ok(codes)
    }

    /// Waits for voting to end, and has just enough tellers count. The first teller is always away.
    pub async fn count(&mut self, proposal: ProposalId) -> StoryResult<()> {
        self.wait_until(self.ballot_box.vote(proposal).await?.formalities.closes_at)
            .await?;
        let threshold = self.threshold();
        for teller in self.tellers.iter_mut().skip(1).take(threshold) {
            let record = self.ballot_box.record(proposal).await?;
            expect(
                "the totals before the last share",
                &record.vote.totals,
                &Vec::new(),
            )?;
            let prepared = share(&record, &teller.code, &teller.memory, record.time)
                .map_err(broken)
                .context("counting")?;
            expect("a teller's warnings", &prepared.warnings, &Vec::new())?;
            teller.memory = prepared.memory;
            self.ballot_box
                .send(proposal, vec![(&teller.person, prepared.request)])
                .await?;
        }
        self.group
            .host
            .settle()
            .await
            .context("acting on the result")
    }
}

fn charter() -> CharterSpec {
    let mut charter = simple(Rule::majority(), PERIOD);
    charter.upstream.round.period = LEAD_TIME;
    charter.roles.push(Role {
        name: BOARD.to_owned(),
        duties: "runs the co-op between members' meetings".to_owned(),
        commitment: "an evening a month".to_owned(),
        term: Some(Seconds::days(365)),
        places: PLACES,
        filling: Filling::Decision,
        apprentice: false,
        allowance: None,
    });
    charter
}
