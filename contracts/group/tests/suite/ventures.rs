//! Joint ventures with books: forming one with a single decision in each club, its money, and the partners' shares.

mod combined;
mod fairness;
mod forming;
mod history;
mod joining;
mod money;
mod parts;
mod requests;
mod settling;
mod sharing;
mod silence;
mod steps;
mod upgrade;

use cosmwasm_std::coin;
use folkmoot_api::joint_books::EntryStep::{AcceptHandover, Confirm, Discard, Record};
use folkmoot_api::joint_books::{BooksTerms, EntryStep, JointBooks, ShareRequest};
use folkmoot_group::action::Action;
use folkmoot_group::books::Entry;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_rules::{Choice, Rule, Seconds};

use self::steps::{attribute, cents_in, charge};
use crate::world::{
    Attempt, CharterBuilder, Group, Person, Proposal, World, actions, charter, units,
};

/// The actions that `fairness` executes at random.
pub const PLAYED_IN_HISTORIES: [&str; 5] = [
    "pay_share",
    "start_books",
    "request_shares",
    "confirm_entry",
    "close_venture",
];

const USD: &str = "books~USD";
const OPENING_BALANCE: u128 = 100_000;
const LEAD: Seconds = Seconds::days(30);
const TIME_TO_AGREE: Seconds = Seconds::days(90);

fn income(cents: u128, reference: &str) -> Entry {
    Entry {
        amount: coin(cents, USD),
        reference: reference.into(),
        reversal: false,
    }
}

fn balance(group: &Group) -> u128 {
    group.sum_of(USD).map_or(0, |sum| units(&sum.balance))
}

fn pay_share(venture: &Group, cents: u128) -> Action {
    Action::PayShare {
        group: venture.address.to_string(),
        amount: coin(cents, USD),
    }
}

fn joining(venture: &Group, cents: u128) -> Vec<Action> {
    let mut actions = vec![actions::join(venture, LEAD), Action::appoint(1)];
    actions.extend((cents > 0).then(|| pay_share(venture, cents)));
    actions
}

fn joint_charter() -> CharterBuilder {
    let period = Seconds::days(40);
    charter()
        .decides(Rule::majority_of_all(), period)
        .upstream(Rule::majority_of_all(), period)
}

/// Returns the payee and the cents of each payment in a transaction's events.
fn payments(events: &[cosmwasm_std::Event]) -> Vec<(String, u128)> {
    let paid = events.iter().filter(|event| event.ty == "wasm-coins_paid");
    paid.map(|event| (attribute(event, "to").to_owned(), cents_in(event, "coins")))
        .collect()
}

struct Club {
    group: Group,
    people: Vec<Person>,
}

impl Club {
    fn new(world: &World, name: &str, members: usize, rules: CharterSpec) -> Self {
        let people = world.crowd(name, members);
        let group = world
            .group(name)
            .people(&people)
            .charter_spec(rules)
            .found();
        let club = Self { group, people };
        club.receives(income(OPENING_BALANCE, "Opening balance"));
        club
    }

    fn address(&self) -> String {
        self.group.address.to_string()
    }

    fn everybody(&self) -> Vec<&Person> {
        self.people.iter().collect()
    }

    fn receives(&self, entry: Entry) {
        self.people[0]
            .sends(&self.group, &ExecuteMsg::RecordEntry(entry.clone()))
            .ok();
        self.people[1]
            .sends(&self.group, &ExecuteMsg::ConfirmEntry(entry))
            .ok();
    }

    fn proposes(&self, actions: Vec<Action>) -> Proposal {
        self.people[0].proposes(&self.group, "A proposal", actions)
    }

    #[track_caller]
    fn decides(&self, actions: Vec<Action>) {
        self.group.decides(&self.everybody(), "A decision", actions);
    }

    fn enters(&self, venture: &Group, step: EntryStep, entry: &Entry) -> Attempt {
        let path = vec![venture.address.to_string()];
        let entry = entry.clone();
        self.people[0].sends(&self.group, &ExecuteMsg::JointEntry { path, step, entry })
    }

    /// Leaves, and returns the payments that this causes.
    fn leaves(&self, venture: &Group) -> Vec<(String, u128)> {
        payments(&self.departure(venture))
    }

    fn departure(&self, venture: &Group) -> Vec<cosmwasm_std::Event> {
        let proposal = self
            .group
            .passes(&self.everybody(), "Leave", vec![actions::leave(venture)]);
        proposal.execution().ok().events
    }
}

/// A joint group and its clubs. The first club holds the bank account.
struct Venture {
    world: World,
    group: Group,
    clubs: Vec<Club>,
}

impl Venture {
    fn clubs(world: &World, count: usize) -> Vec<Club> {
        let club = |number| Club::new(world, &format!("Club {number}"), 2, charter().spec());
        (0..count).map(club).collect()
    }

    /// Founds the joint group. Without shares, it has no terms and no books.
    fn between(clubs: Vec<Club>, shares: &[u128], rules: &CharterBuilder) -> Self {
        let world = clubs[0].group.world().clone();
        let seats = clubs.iter().map(|club| club.group.seat_spec(LEAD));
        let founding = world
            .group("Venture")
            .charter(rules)
            .seats(seats)
            .unfinished();
        let founder = founding.founder();
        let group = founding.found();
        let venture = Self {
            world,
            group,
            clubs,
        };
        let set_terms = ExecuteMsg::SetVentureTerms {
            terms: venture.terms(shares),
            agree_by: TIME_TO_AGREE.after(venture.world.now()),
        };
        let set_terms = (!shares.is_empty()).then_some(set_terms);
        for msg in set_terms.into_iter().chain([ExecuteMsg::Found {}]) {
            venture
                .world
                .attempt(&founder, &venture.group.address, &msg)
                .ok();
        }
        venture
    }

    fn forming(shares: &[u128]) -> Self {
        Self::between(
            Self::clubs(&World::new(), shares.len()),
            shares,
            &joint_charter(),
        )
    }

    fn agreed(self, shares: &[u128]) -> Self {
        for (club, share) in self.clubs.iter().zip(shares) {
            club.decides(joining(&self.group, *share));
        }
        self
    }

    fn funded(shares: &[u128]) -> Self {
        let venture = Self::forming(shares).agreed(shares);
        venture.confirms_shares();
        venture
    }

    fn terms(&self, shares: &[u128]) -> BooksTerms {
        let request = |(club, cents): (&Club, &u128)| ShareRequest::new(club.address(), *cents);
        let shares = self.clubs.iter().zip(shares).map(request).collect();
        BooksTerms::new(USD, self.clubs[0].address(), shares)
    }

    fn books(&self) -> JointBooks {
        self.group.ask(&QueryMsg::JointBooks {})
    }

    fn receives(&self, entry: &Entry) -> Vec<cosmwasm_std::Event> {
        self.enters(1, Record, entry).ok();
        self.enters(0, Confirm, entry).ok().events
    }

    fn confirms_shares(&self) {
        for due in self.books().due {
            self.receives(&due.entry);
        }
    }

    fn partners(&self) -> Vec<&Club> {
        let is_partner = |club: &&Club| {
            self.group
                .seat_of(&club.address())
                .is_some_and(|seat| seat.left_at.is_none())
        };
        self.clubs.iter().filter(is_partner).collect()
    }

    /// Opens a proposal, and asks every partner.
    fn asks(&self, actions: Vec<Action>) -> Proposal {
        let first = self.partners()[0];
        let joint =
            first.people[0].proposes_upstream(&first.group, &self.group, "Together", actions);
        joint.fan_out().ok();
        joint
    }

    /// Casts the vote of a club whose members all agree.
    fn answers(&self, club: usize, joint: &Proposal, choice: Choice) {
        let club = &self.clubs[club];
        let mirror = club.group.mirror_of(joint);
        for person in &club.people {
            person.votes(&mirror, choice);
        }
        mirror.roll_up().ok();
    }

    /// Has every partner vote Yes, without executing the decision.
    fn passes(&self, actions: Vec<Action>) -> Proposal {
        let joint = self.asks(actions);
        for club in self.partners() {
            let mirror = club.group.mirror_of(&joint);
            mirror.is_voted(&club.people, []);
            mirror.roll_up().ok();
        }
        joint
    }

    /// Passes and executes a decision, and returns its payments.
    #[track_caller]
    fn decides(&self, actions: Vec<Action>) -> Vec<(String, u128)> {
        let joint = self.passes(actions);
        let events = joint.execution().ok().events;
        assert_eq!(joint.view().failure, None);
        payments(&events)
    }

    fn pay_caterer(&self, cents: u128) -> Action {
        Action::Spend {
            to: self.world.account("the caterer").into(),
            amount: vec![coin(cents, USD)],
            cycle: None,
        }
    }

    fn anybody_sends(&self, msg: &ExecuteMsg) -> Attempt {
        self.world
            .attempt(&self.world.account("anybody"), &self.group.address, msg)
    }
}
