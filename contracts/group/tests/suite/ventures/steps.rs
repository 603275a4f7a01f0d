//! Steps and readings for the tests of accounts. A club is named by its position.

use cosmwasm_std::Event;
use folkmoot_api::accounts::Accounts;
use folkmoot_group::action::ActionKind;
use folkmoot_group::charter::Covers;
use folkmoot_group::msg::{BooksStep, QueryMsg};
use folkmoot_rules::ReviewMode;

use super::*;
use crate::world::houses::{appoint_house, become_house, refer};

pub fn charge(cents: u128, reference: &str) -> Entry {
    Entry {
        reversal: true,
        ..income(cents, reference)
    }
}

pub fn attribute<'a>(event: &'a Event, key: &str) -> &'a str {
    let found = event.attributes.iter().find(|found| found.key == key);
    &found.unwrap().value
}

pub fn cents_in(event: &Event, key: &str) -> u128 {
    units(&attribute(event, key).parse().unwrap())
}

impl Venture {
    pub fn accounts(&self) -> Accounts {
        self.group.ask(&QueryMsg::Accounts {})
    }

    pub fn parts(&self) -> Vec<u128> {
        let parts = self.accounts().current.parts();
        parts.iter().map(|part| part.kept.u128()).collect()
    }

    pub fn by_club(&self, payments: &[(String, u128)]) -> Vec<u128> {
        let total = |club: &Club| {
            let own = payments
                .iter()
                .filter(|(payee, _)| *payee == club.address());
            own.map(|(_, cents)| cents).sum::<u128>()
        };
        self.clubs.iter().map(total).collect()
    }

    /// Adds up each club's refunds, whoever pays them.
    pub fn refunds(&self, events: &[Event]) -> Vec<u128> {
        self.by_club(&payments(events))
    }

    /// Returns the debtor, creditor and cents of each direct debt or set-off.
    pub fn debts(&self, events: &[Event]) -> Vec<(usize, usize, u128)> {
        let club = |event, key| {
            self.clubs
                .iter()
                .position(|club| club.address() == attribute(event, key))
                .unwrap()
        };
        let debts = events
            .iter()
            .filter(|event| event.ty == "wasm-debt_assigned");
        debts
            .map(|event| {
                (
                    club(event, "debtor"),
                    club(event, "creditor"),
                    cents_in(event, "amount"),
                )
            })
            .collect()
    }

    pub fn enters(&self, club: usize, step: EntryStep, entry: &Entry) -> Attempt {
        self.clubs[club].enters(&self.group, step, entry)
    }

    pub fn request(&self, club: usize, cents: u128) -> Action {
        let shares = vec![ShareRequest::new(self.clubs[club].address(), cents)];
        Action::RequestShares {
            denom: USD.into(),
            shares,
        }
    }

    pub fn removal(&self, club: usize) -> Action {
        let seat = self.group.seat_of_group(&self.clubs[club].group).seat;
        Action::RemoveSeat { seat }
    }

    pub fn tops_up(&self, club: usize, cents: u128) {
        self.decides(vec![self.request(club, cents)]);
        self.clubs[club].decides(vec![pay_share(&self.group, cents)]);
        self.confirms_shares();
    }

    /// Has a club leave, and returns each club's immediate refund.
    pub fn loses(&self, club: usize) -> Vec<u128> {
        self.refunds(&self.clubs[club].departure(&self.group))
    }

    /// Closes the venture, and returns each club's immediate refund.
    pub fn closes(&self) -> Vec<u128> {
        self.by_club(&self.decides(vec![Action::CloseVenture {}]))
    }

    #[track_caller]
    pub fn cannot(&self, action: Action, reason: &str) {
        let decision = self.passes(vec![action]);
        decision.executes();
        let failure = decision.view().failure.unwrap();
        assert!(failure.contains(reason), "{failure}");
    }

    pub fn next_step(&self) -> Option<BooksStep> {
        self.group.ask(&QueryMsg::NextBooksStep {})
    }

    /// Lets time pass, and does the relayer's work.
    pub fn waits(&self, days: u32) -> Vec<Event> {
        self.world.advance(Seconds::days(days));
        let due = || self.next_step().filter(|step| step.at <= self.world.now());
        let events = due().map(|step| self.anybody_sends(&step.message).ok().events);
        assert_eq!(due(), None);
        events.unwrap_or_default()
    }

    /// Lets a new group veto the venture's payments.
    pub fn gets_overseers(&self, heir: Option<String>) -> Club {
        let week = Seconds::days(7);
        let funders = Club::new(&self.world, "Funders", 2, charter().spec());
        funders.decides(vec![become_house(&self.group, week)]);
        let review = refer(&funders.group, ReviewMode::Optimistic, Seconds::days(14));
        let rules = joint_charter()
            .procedure(
                "payments",
                Covers::Kinds(vec![ActionKind::Spend]),
                Rule::majority(),
                Seconds::days(40),
            )
            .then("payments", review)
            .with(|rules| rules.heir = heir);
        self.decides(vec![
            appoint_house(&funders.group, week),
            actions::amend(1, rules.spec()),
        ]);
        funders
    }

    /// Founds a federation with a farm, which holds its money. Only the venture's account holder can record the share.
    pub fn pays_into_a_federation(&self, cents: u128) -> Group {
        let world = &self.world;
        let farm = Club::new(world, "Farm", 2, charter().spec());
        let lead = Seconds::days(40);
        let period = Seconds::days(50);
        let rules = charter()
            .decides(Rule::majority(), period)
            .upstream(Rule::majority(), period);
        let founding = world
            .group("Federation")
            .charter(&rules)
            .group_seat(&farm.group, LEAD);
        let founding = founding.group_seat(&self.group, lead).unfinished();
        let founder = founding.founder();
        let federation = founding.found();
        let shares = vec![ShareRequest::new(self.group.address.as_str(), cents)];
        let terms = BooksTerms::new(USD, farm.address(), shares);
        let agree_by = TIME_TO_AGREE.after(world.now());
        for msg in [
            ExecuteMsg::SetVentureTerms { terms, agree_by },
            ExecuteMsg::Found {},
        ] {
            world.attempt(&founder, &federation.address, &msg).ok();
        }
        farm.decides(joining(&federation, 0));
        self.decides(vec![
            actions::join(&federation, lead),
            pay_share(&federation, cents),
        ]);

        let entry = federation
            .ask::<JointBooks>(&QueryMsg::JointBooks {})
            .due
            .remove(0)
            .entry;
        let record = ExecuteMsg::JointEntry {
            path: vec![
                self.group.address.to_string(),
                federation.address.to_string(),
            ],
            step: Record,
            entry: entry.clone(),
        };
        let records = |club: &Club| club.people[0].sends(&club.group, &record);
        records(&self.clubs[1]).refused("holds the bank account");
        records(&self.clubs[0]).ok();
        farm.enters(&federation, Confirm, &entry).ok();
        federation
    }
}
