//! The people, groups and charters of the fellowship.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{
    CharterSpec, Covers, ElectorateKind, Filling, Procedure, Proposers, Role, Round,
};
use folkmoot_api::msg::Standing;
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Seconds};

use crate::charters::preset;
use crate::client::group::Group;
use crate::error::{Context, StoryError, StoryResult};
use crate::host::{Account, Host};
use crate::people::{Person, fund_accounts};

/// How long a local group has to vote on a proposal of the circle.
pub const LEAD: Seconds = Seconds::days(3);
/// How long the circle has to vote on a parent group's proposal: [`LEAD`] plus the relay buffer.
pub(crate) const CIRCLE_LEAD: Seconds = Seconds::days(7);
/// The greeter's term.
pub const TURN: Seconds = Seconds::days(7);
/// The circle's starting balance.
pub const CIRCLE_TREASURY: u128 = 600;
/// The most that representatives may spend. Larger payments go to the groups.
pub(crate) const SPENDING_LIMIT: u128 = 100;
/// The most groups that the circle admits.
pub const MAX_GROUPS: u32 = 12;
/// The role that is filled by acclamation.
pub(crate) const FACILITATOR: &str = "facilitator";
/// The role that is filled by rotation.
pub(crate) const GREETER: &str = "greeter";

const GROUPS: [&str; MAX_GROUPS as usize] = [
    "Bridge", "Chapel", "Dawn", "Elm", "Forge", "Garden", "Harbour", "Island", "Lantern", "Mill",
    "Noon", "Orchard",
];

/// One of the twelve groups, and its members.
pub(crate) struct LocalGroup<'h> {
    pub group: Group<'h>,
    /// Ann, who represents the group in the circle.
    pub first: Person,
    /// Ben, the apprentice facilitator.
    pub second: Person,
    /// Cleo, who is only in the first group. She has an Ethereum wallet and no chain account.
    pub third: Option<Person>,
}

/// The people and groups of the story.
pub(crate) struct Fellowship<'h> {
    pub host: &'h dyn Host,
    /// The twelve local groups.
    pub locals: Vec<LocalGroup<'h>>,
    /// The joint group of the twelve.
    pub circle: Group<'h>,
    /// A thirteenth group that wants to join the circle.
    pub lakeland: Group<'h>,
    pub lakelanders: Vec<Person>,
    /// Is paid for the flyers.
    pub printer: Account,
    /// Is paid for playing at the gathering.
    pub band: Account,
}

impl LocalGroup<'_> {
    /// Returns all members of the group.
    pub fn people(&self) -> Vec<&Person> {
        let two = [&self.first, &self.second].into_iter();
        two.chain(&self.third).collect()
    }
}

impl<'h> Fellowship<'h> {
    /// Creates the groups, and the circle with a seat on offer to each.
    pub async fn create(host: &'h dyn Host) -> StoryResult<Self> {
        let setting = host.setting();
        let person = |name: &str| Person::cosmos(name, setting).context("creating the members");
        let mut people = vec![];
        for name in GROUPS {
            people.push([
                person(&format!("Ann of {name}"))?,
                person(&format!("Ben of {name}"))?,
            ]);
        }
        let lakelanders = vec![person("Lou of Lakeland")?, person("Max of Lakeland")?];
        fund_accounts(host, people.iter().flatten().chain(&lakelanders)).await?;

        let mut locals = vec![];
        for (name, [first, second]) in GROUPS.into_iter().zip(people) {
            let third = locals.is_empty().then(|| {
                Person::ethereum("Cleo of Bridge", setting).context("creating Cleo's key")
            });
            let third = third.transpose()?;
            let mut seats = vec![first.seat(), second.seat()];
            seats.extend(third.iter().map(Person::seat));
            let group =
                Group::create(host, &format!("{name} Group"), local_charter()?, seats).await?;
            locals.push(LocalGroup {
                group,
                first,
                second,
                third,
            });
        }
        let seats = lakelanders.iter().map(Person::seat).collect();
        let lakeland = Group::create(host, "Lakeland Collective", local_charter()?, seats).await?;

        let mut seats: Vec<_> = locals.iter().map(|local| local.group.seat(LEAD)).collect();
        let observers = locals
            .iter()
            .map(|local| local.first.seat_as(Standing::Observer));
        seats.extend(observers);
        let charter = circle_charter(&setting.denom)?;
        let circle = Group::create(host, "Regional Circle", charter, seats).await?;
        circle.fund(host.purse(), CIRCLE_TREASURY).await?;
        let account = |name| Account::named(name, setting).context("creating accounts");
        Ok(Self {
            host,
            locals,
            circle,
            lakeland,
            lakelanders,
            printer: account("the printer")?,
            band: account("the band")?,
        })
    }

    /// Returns the first group, which the narration follows.
    pub(crate) fn bridge(&self) -> StoryResult<&LocalGroup<'h>> {
        self.locals.first().ok_or_else(|| StoryError::Missing {
            what: "first group".to_owned(),
        })
    }

    /// Returns the members of Lakeland.
    pub fn neighbours(&self) -> Vec<&Person> {
        self.lakelanders.iter().collect()
    }

    /// Returns each group's representative.
    pub fn representatives(&self) -> impl Iterator<Item = &Person> {
        self.locals.iter().map(|local| &local.first)
    }
}

/// Returns a local group's charter: the sociocratic circle preset, plus a rotating greeter.
fn local_charter() -> StoryResult<CharterSpec> {
    let mut charter = preset("sociocratic-circle", &Setting::default())?;
    charter.roles.push(Role {
        name: GREETER.to_owned(),
        duties: "opens the door and greets newcomers".to_owned(),
        commitment: "an hour a week".to_owned(),
        term: Some(TURN),
        places: 1,
        filling: Filling::Rotation,
        apprentice: false,
        allowance: None,
    });
    Ok(charter)
}

/// Returns the circle's charter: the federation preset, limited to twelve groups, plus a procedure for sharing rounds.
fn circle_charter(denom: &str) -> StoryResult<CharterSpec> {
    let setting = Setting {
        max_lead_time: Some(LEAD),
        budget_above: cosmwasm_std::coins(SPENDING_LIMIT, denom),
        ..Setting::default()
    };
    let mut charter = preset("federation", &setting)?;
    charter.core_limit = Some(MAX_GROUPS);
    // Consensus keeps the round open until everyone has spoken.
    let round = Round::new(Rule::consensus(), Seconds::days(3));
    let covers = Covers::Kinds(vec![ActionKind::Statement]);
    let sharing = Procedure {
        electorate: ElectorateKind::Representatives,
        proposers: Proposers::Representatives,
        ..Procedure::new("sharing", covers, round)
    };
    charter.procedures.insert(0, sharing);
    Ok(charter)
}

/// Returns the charter of the circle's parent group.
pub(crate) fn parent_charter() -> StoryResult<CharterSpec> {
    let setting = Setting {
        max_lead_time: Some(CIRCLE_LEAD),
        ..Setting::default()
    };
    preset("federation", &setting)
}
