//! The file's values for one group. The manifest keeps them, so that the next run can tell what has been edited.

use std::mem;

use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_presets::House;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};

use super::charter::{CharterTable, WrittenTable, reviews_mut};
use super::edit::{Detail, Edit, Key, Value, Values, is_same};
use super::federation::Addresses;
use super::group::Group;
use super::members::{self, Member};
use super::oversight::without_reviews;
use super::rules;
use crate::CliError;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// `None` if the group has a `charter_file`.
    pub charter: Option<WrittenTable>,
    /// The rules that the file stands for. A value that was never edited keeps the default of the release that deployed it.
    pub rules: CharterSpec,
    pub overseer: Option<Overseer>,
    /// The account of `[relayer]` in `rules`.
    pub relayer_account: Option<String>,
    /// The account of a site's relayer in `rules`, which only a run on the site's machine knows.
    pub site_account: Option<String>,
    pub has_bylaws: bool,
    pub is_public: bool,
    pub members: Vec<Member>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overseer {
    pub address: String,
    pub response_time: Seconds,
}

impl Snapshot {
    pub fn of(group: &Group, addresses: &Addresses) -> Result<Self, CliError> {
        let overseer = group.house.as_ref().map(|house| Overseer {
            address: addresses
                .get(&house.address)
                .unwrap_or(&house.address)
                .clone(),
            response_time: house.response_time,
        });
        let mut rules = group.charter.clone();
        if let Some(overseer) = &overseer {
            for review in reviews_mut(&mut rules) {
                review.house.clone_from(&overseer.address);
            }
        }
        add_account(&mut rules, group.relayer_account.as_ref());
        let seats = (1..).zip(group.seats_at(addresses)?);
        let members = seats.map(|(id, spec)| Member {
            id,
            is_representative: group.representatives.contains(&spec.name),
            spec,
            is_listed: true,
            seat: None,
        });
        Ok(Self {
            charter: group.table.as_ref().map(CharterTable::written),
            rules,
            overseer,
            relayer_account: group.relayer_account.clone(),
            site_account: group.site_account.clone(),
            has_bylaws: group.has_bylaws,
            is_public: group.is_public == Some(true),
            members: members.collect(),
        })
    }

    /// Takes over from the last run's snapshot whatever the file doesn't say.
    pub fn follow(&mut self, last: &Self) -> Result<(), CliError> {
        if let (Some(before), Some(now)) = (&last.charter, &self.charter) {
            // Today's release builds both tables, so its defaults cancel out.
            let mut seats: Vec<SeatSpec> =
                last.listed().map(|member| member.spec.clone()).collect();
            let old = CharterTable::of_written(before)?.build(&seats, last.house().as_ref())?;
            // A new member group can make the default periods longer. As an observer, it leaves the default preset alone.
            seats.extend(self.listed().map(|member| SeatSpec {
                standing: Standing::Observer,
                ..member.spec.clone()
            }));
            let new = CharterTable::of_written(now)?.build(&seats, self.house().as_ref())?;
            let mut rebased = rules::rebase(&last.rules, &old, &new)?;
            rebased.group_accounts = mem::take(&mut self.rules.group_accounts);
            rebased.trusted_code = mem::take(&mut self.rules.trusted_code);
            self.rules = rebased;
        } else if self.rules.heir.is_none() {
            self.rules.heir = last
                .rules
                .heir
                .clone()
                .filter(|heir| folkmoot_words::is_nobody(heir));
        }
        if self.site_account.is_none() {
            self.site_account.clone_from(&last.site_account);
            add_account(&mut self.rules, self.site_account.as_ref());
        }
        members::follow(&mut self.members, &last.members);
        Ok(())
    }

    fn house(&self) -> Option<House> {
        self.overseer.as_ref().map(|overseer| House {
            address: overseer.address.clone(),
            response_time: overseer.response_time,
        })
    }

    fn listed(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.is_listed)
    }

    pub fn member(&self, id: u32) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    pub fn values(&self) -> Values {
        let rules = rules::values(&self.rules).into_iter();
        let mut values: Values = rules.map(|(key, value)| (Key::Rules(key), value)).collect();
        if let Some(overseer) = &self.overseer {
            let time = Value::ResponseTime(overseer.response_time);
            values.insert(Key::Overseer(overseer.address.clone()), time.clone());
            values.insert(Key::Acceptance(overseer.address.clone()), time);
        }
        if self.has_bylaws {
            values.insert(Key::Bylaws, Value::Yes);
        }
        for member in self.listed() {
            let spec = &member.spec;
            let mut set = |detail, value| values.insert(Key::member(member.id, detail), value);
            set(Detail::Seat, Value::Yes);
            set(Detail::Name, Value::Name(spec.name.clone()));
            set(Detail::Holder, Value::Holder(spec.holder.clone()));
            set(Detail::Standing, Value::Standing(spec.standing));
            set(Detail::Weight, Value::Weight(spec.weight.unwrap_or(1)));
            if member.is_representative {
                set(Detail::Representative, Value::Yes);
            }
            if spec.holder.is_group() {
                set(Detail::Join, Value::Yes);
            }
        }
        values
    }

    /// Returns the edits that remain once the group has been created, because only a vote can make them.
    pub fn edits_after_founding(&self) -> Vec<Edit> {
        let first_rules = rules::values(&without_reviews(&self.rules));
        let mut edits = Vec::new();
        for (key, to) in self.values() {
            let from = match &key {
                Key::Rules(rule) => first_rules.get(rule).cloned(),
                Key::Overseer(_) | Key::Acceptance(_) => None,
                _ if key.needs_own_action() => None,
                _ => continue,
            };
            if !is_same(from.as_ref(), Some(&to)) {
                edits.push(Edit::new(key, vec![from], Some(to)));
            }
        }
        edits
    }

    /// Returns the address of the group that decides on a value of the group at `own`.
    pub fn decider<'a>(&'a self, own: &'a str, key: &'a Key) -> &'a str {
        match key {
            Key::Acceptance(overseer) => overseer,
            Key::Member {
                id,
                detail: Detail::Join,
            } => match self.member(*id).map(|member| &member.spec.holder) {
                Some(Holder::Group { address, .. }) => address,
                _ => own,
            },
            _ => own,
        }
    }
}

fn add_account(rules: &mut CharterSpec, account: Option<&String>) {
    if let Some(account) = account.filter(|account| !rules.group_accounts.contains(account)) {
        rules.group_accounts.push(account.clone());
    }
}
