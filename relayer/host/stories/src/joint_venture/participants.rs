//! The people and groups of the joint venture, and the decisions that set it up.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Standing;

use crate::charters::{INTERNAL, Terms};
use crate::client::group::Group;
use crate::client::proposal::{Proposal, Turnout};
use crate::error::{Context, HostError, StoryError, StoryResult};
use crate::host::{Account, Host, Setting};
use crate::people::{Person, fund_accounts};

/// The starting balance of Outdoor Enthusiasts of Maine (OEM).
pub const OEM_TREASURY: u128 = 3_000;
/// The starting balance of Swim Buddies.
pub const BUDDIES_TREASURY: u128 = 400;
/// OEM's contribution to the committee.
pub(crate) const OEM_CONTRIBUTION: u128 = 400;
/// Swim Buddies' contribution to the committee.
pub(crate) const BUDDIES_CONTRIBUTION: u128 = 100;
/// The price of the barbecue.
pub const PRICE: u128 = 500;
/// The joint group's name.
pub const COMMITTEE: &str = "Summer Event Committee";
/// The joint proposal's title.
pub const BBQ: &str = "Allocate 500 EUR for the Combined BBQ";
const CATERER: &str = "Lakeside Catering";

/// OEM members who vote from their own chain accounts.
const WITH_ACCOUNTS: usize = 10;
/// OEM members who sign ballots with Ethereum wallets.
const WITH_ETHEREUM: usize = 30;
/// OEM members who vote only when a variation needs all 50. They have chain accounts.
const SILENT: usize = 10;

/// The people and groups of the joint venture.
pub struct Venture<'h> {
    pub(crate) host: &'h dyn Host,
    /// OEM's 50 members: 10 with accounts, then 30 with Ethereum wallets, then 10 who usually don't vote.
    pub members: Vec<Person>,
    /// The members of Swim Buddies in voting order: Joe, Bob, Sam and Tony.
    pub buddies_people: [Person; 4],
    /// Outdoor Enthusiasts of Maine.
    pub oem: Group<'h>,
    /// Swim Buddies.
    pub buddies: Group<'h>,
    /// The Summer Event Committee.
    pub committee: Group<'h>,
    /// The recipient of the payment.
    pub caterer: Account,
}

impl<'h> Venture<'h> {
    /// Creates and funds the two clubs, and creates the committee with a seat on offer to each.
    pub async fn create(host: &'h dyn Host, terms: Terms) -> StoryResult<Self> {
        let setting = host.setting();
        let (members, buddies_people) = people(setting).context("creating the members")?;
        fund_accounts(host, members.iter().chain(&buddies_people)).await?;
        let seats = |people: &[Person]| people.iter().map(Person::seat).collect();
        let name = "Outdoor Enthusiasts of Maine";
        let oem = Group::create(host, name, terms.oem, seats(&members)).await?;
        let name = "Swim Buddies";
        let buddies = Group::create(host, name, terms.buddies, seats(&buddies_people)).await?;
        for (group, amount) in [(&oem, OEM_TREASURY), (&buddies, BUDDIES_TREASURY)] {
            group.fund(host.purse(), amount).await?;
        }
        let caterer = Person::cosmos(CATERER, setting).context("creating the caterer")?;
        let mut seats = vec![oem.seat(INTERNAL), buddies.seat(INTERNAL)];
        if terms.names_caterer {
            seats.push(caterer.seat_as(Standing::Observer));
        }
        let committee = Group::create(host, COMMITTEE, terms.committee, seats).await?;
        let caterer = caterer.own_account()?.clone();
        Ok(Self {
            host,
            members,
            buddies_people,
            oem,
            buddies,
            committee,
            caterer,
        })
    }

    /// Like [`Self::create`], and then each club votes to join the committee and contribute to it.
    pub async fn joined(host: &'h dyn Host, terms: Terms) -> StoryResult<Self> {
        let venture = Self::create(host, terms).await?;
        venture.oem_joins().await?;
        venture.oem_contributes().await?;
        venture.buddies_join().await?;
        Ok(venture)
    }

    /// OEM joins the committee and appoints its first member as representative. Its contribution needs a separate
    /// proposal, because its charter has different procedures for membership and budgets.
    pub(crate) async fn oem_joins(&self) -> StoryResult<(Proposal<'h>, Turnout)> {
        let electors = self.oem_majority();
        let first = electors.first().ok_or_else(|| StoryError::Missing {
            what: "member of OEM".to_owned(),
        })?;
        let seat = self.oem.seat_id_of(first.wallet().key()).await?;
        let join = vec![
            self.oem.join_action(&self.committee, INTERNAL),
            Action::appoint(seat),
        ];
        self.oem
            .pass_and_execute(&electors, "Join the Summer Event Committee", join)
            .await
    }

    /// OEM votes to contribute to the committee.
    pub(crate) async fn oem_contributes(&self) -> StoryResult<(Proposal<'h>, Turnout)> {
        let gift = vec![self.gift(OEM_CONTRIBUTION)];
        let electors = self.oem_majority();
        self.oem
            .pass_and_execute(&electors, "400 for the Summer Event Committee", gift)
            .await
    }

    /// Swim Buddies joins, contributes and appoints Joe as representative, in one proposal.
    pub(crate) async fn buddies_join(&self) -> StoryResult<(Proposal<'h>, Turnout)> {
        let seat = self.buddies.seat_id_of(self.joe().wallet().key()).await?;
        let together = vec![
            self.buddies.join_action(&self.committee, INTERNAL),
            self.gift(BUDDIES_CONTRIBUTION),
            Action::appoint(seat),
        ];
        let [joe, _, sam, tony] = &self.buddies_people;
        let title = "Join the Summer Event Committee with 100, and Joe speaks for us";
        self.buddies
            .pass_and_execute(&[joe, sam, tony], title, together)
            .await
    }

    fn gift(&self, amount: u128) -> Action {
        Action::Contribute {
            group: self.committee.address.clone(),
            amount: self.coins(amount),
            cycle: None,
        }
    }
}

/// Returns a different name for each number below 110, because the two lists' lengths have no common factor.
fn member_name(number: usize) -> String {
    #[rustfmt::skip]
    const GIVEN: [&str; 11] = [
        "Abby", "Caleb", "Denise", "Emeka", "Hannah", "Isaac", "June", "Marco", "Nadia", "Peter", "Wen",
    ];
    #[rustfmt::skip]
    const FAMILY: [&str; 10] = [
        "Thibodeau", "Nguyen", "Libby", "Warsame", "Pelletier", "Morales", "Coombs", "Levesque", "Patel", "Young",
    ];
    let (given, family) = (GIVEN[number % GIVEN.len()], FAMILY[number % FAMILY.len()]);
    format!("{given} {family}")
}

fn people(setting: &Setting) -> Result<(Vec<Person>, [Person; 4]), HostError> {
    let mut members = vec![];
    for number in 1..=WITH_ACCOUNTS + WITH_ETHEREUM + SILENT {
        let name = member_name(number);
        let ethereum = (WITH_ACCOUNTS..WITH_ACCOUNTS + WITH_ETHEREUM).contains(&(number - 1));
        members.push(if ethereum {
            Person::ethereum(&name, setting)?
        } else {
            Person::cosmos(&name, setting)?
        });
    }
    let joe = Person::cosmos("Joe", setting)?;
    Ok((
        members,
        [
            joe,
            Person::ethereum("Bob", setting)?,
            Person::ethereum("Sam", setting)?,
            Person::ethereum("Tony", setting)?,
        ],
    ))
}
