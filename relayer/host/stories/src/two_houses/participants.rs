//! The people, groups and charters of the two-houses story.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_presets::{House, Setting, round};
use folkmoot_rules::{Fallback, Resolving, Rule, Seconds};

use crate::charters::{by_time_alone, preset};
use crate::client::group::Group;
use crate::client::treasury::Funds;
use crate::error::{Context, HostError, StoryError, StoryResult};
use crate::host::{Account, Host};
use crate::people::{Person, fund_accounts, fund_accounts_with};

/// Each stakeholder's deposit.
pub const STAKE: u128 = 10_000;
/// The part of each stake that is pledged to the cycle.
pub const PLEDGE: u128 = 6_000;
/// The minimum time that the stakeholders have for each decision.
pub const RESPONSE: Seconds = Seconds::days(7);
/// The time for resolving the stakeholders' blocks: [`RESPONSE`] minus three days of voting.
pub const RESOLVING: Seconds = Seconds::days(4);
/// How long a cell has to vote on a parent group's proposal.
pub const LEAD: Seconds = Seconds::days(3);

const STAKEHOLDERS: [&str; 5] = ["Hana", "Ivo", "Jana", "Karl", "Lea"];
/// The first five have chain accounts, and the other two have Ethereum wallets.
const WORKERS: [&str; 7] = ["Ada", "Ben", "Cora", "Dan", "Eva", "Finn", "Gia"];
const WITH_ACCOUNTS: usize = 5;

/// The people and groups of the story.
pub(crate) struct Partnership<'h> {
    pub host: &'h dyn Host,
    /// The five stakeholders.
    pub stakeholders: Vec<Person>,
    /// The seven members of the Top Level Cell.
    pub workers: Vec<Person>,
    /// A contributor in the Garden Cell.
    pub mia: Person,
    /// The Stakeholder Group, which oversees the Top Level Cell.
    pub shg: Group<'h>,
    /// The Top Level Cell, which holds the treasury.
    pub tlc: Group<'h>,
    pub garden: Group<'h>,
    pub workshop: Group<'h>,
    /// The joint group of the Garden Cell and the Workshop Cell.
    pub coordinating: Group<'h>,
    /// The recipient in the budgets that are never paid.
    pub builder: Account,
}

impl<'h> Partnership<'h> {
    /// Creates the groups, and gives the stakeholders the coins that they will stake.
    pub async fn create(host: &'h dyn Host) -> StoryResult<Self> {
        let setting = host.setting();
        let (stakeholders, workers, mia) = people(host).context("creating the members")?;
        fund_accounts_with(host, &stakeholders, STAKE).await?;
        fund_accounts(host, workers.iter().chain([&mia])).await?;
        let core = |people: &[Person]| people.iter().map(Person::seat).collect::<Vec<_>>();

        let shg = Group::create(
            host,
            "Stakeholder Group",
            stakeholder_charter()?,
            core(&stakeholders),
        )
        .await?;
        let [ada, ben, cora, dan, ..] = workers.as_slice() else {
            return Err(StoryError::Missing {
                what: "people of the top level cell".to_owned(),
            });
        };
        let seats = vec![ada.seat(), ben.seat(), mia.seat_as(Standing::Contributor)];
        let cell = preset("cell", &Setting::default())?;
        let garden = Group::create(host, "Garden Cell", cell.clone(), seats).await?;
        let seats = vec![cora.seat(), dan.seat()];
        let workshop = Group::create(host, "Workshop Cell", cell, seats).await?;

        let mut seats = core(&workers);
        let observers = stakeholders.iter().map(|it| it.seat_as(Standing::Observer));
        seats.extend(observers);
        // A cell may make proposals in the Top Level Cell, but has no vote there.
        seats.extend([&garden, &workshop].map(|cell| SeatSpec {
            standing: Standing::Contributor,
            ..cell.seat(LEAD)
        }));
        let charter = parent_setting().plain(Rule::sociocratic_circles());
        let tlc = Group::create(host, "Top Level Cell", charter, seats).await?;
        let seats = vec![garden.seat(LEAD), workshop.seat(LEAD)];
        let charter = preset("federation", &parent_setting())?;
        let coordinating = Group::create(host, "Coordinating Cell", charter, seats).await?;
        let builder =
            Account::named("the builder", setting).context("creating the builder's account")?;
        Ok(Self {
            host,
            stakeholders,
            workers,
            mia,
            shg,
            tlc,
            garden,
            workshop,
            coordinating,
            builder,
        })
    }

    /// Returns the Top Level Cell's charter under oversight: the cell preset, plus the stakeholders' approval of
    /// documents.
    pub(crate) fn supervised_charter(&self) -> StoryResult<CharterSpec> {
        let setting = Setting {
            house: Some(House {
                address: self.shg.address.clone(),
                response_time: RESPONSE,
            }),
            ..parent_setting()
        };
        let mut charter = preset("cell", &setting)?;
        let round = round(Rule::sociocratic_circles(), setting.week());
        let covers = Covers::Kinds(vec![ActionKind::Documents]);
        let mut state = Procedure::new("cell state", covers, round);
        state.stages.extend(setting.house_must_agree());
        charter.procedures.insert(0, state);
        Ok(by_time_alone(charter))
    }

    /// Returns the members of the Top Level Cell.
    pub fn cell(&self) -> Vec<&Person> {
        self.workers.iter().collect()
    }

    /// Returns all stakeholders.
    pub fn stakeholders(&self) -> Vec<&Person> {
        self.stakeholders.iter().collect()
    }

    /// Returns the core members of the Workshop Cell.
    pub(crate) fn workshop_team(&self) -> Vec<&Person> {
        self.workers.iter().skip(2).take(2).collect()
    }

    /// Returns the core members of the Garden Cell.
    pub(crate) fn garden_team(&self) -> Vec<&Person> {
        self.workers.iter().take(2).collect()
    }
}

/// Returns the stakeholders' charter: the preset, changed so that ratification also uses consensus minus one.
fn stakeholder_charter() -> StoryResult<CharterSpec> {
    let mut charter = preset("stakeholder-group", &Setting::default())?;
    let upstream = &mut charter.upstream.round;
    *upstream = Round {
        resolving: Some(Resolving {
            period: RESOLVING,
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus_minus_one(), upstream.period)
    };
    Ok(charter)
}

/// Returns the preset options for a group that has cells as members.
pub(crate) fn parent_setting() -> Setting {
    Setting {
        max_lead_time: Some(LEAD),
        ..Setting::default()
    }
}

fn people(host: &dyn Host) -> Result<(Vec<Person>, Vec<Person>, Person), HostError> {
    let setting = host.setting();
    let cosmos = |name: &&str| Person::cosmos(name, setting);
    let stakeholders = STAKEHOLDERS.iter().map(cosmos).collect::<Result<_, _>>()?;
    let (with_accounts, others) = WORKERS.split_at(WITH_ACCOUNTS);
    let mut workers: Vec<Person> = with_accounts.iter().map(cosmos).collect::<Result<_, _>>()?;
    for name in others {
        workers.push(Person::ethereum(name, setting)?);
    }
    Ok((stakeholders, workers, Person::cosmos("Mia", setting)?))
}

/// Returns the expected funds of the Top Level Cell, whose common fund is always empty.
pub const fn funds(pool: u64, free_stakes: u64, claims: u64) -> Funds {
    Funds {
        common_fund: 0,
        free_stakes,
        pool,
        claims,
    }
}
