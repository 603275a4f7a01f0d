//! Whose each account is.

use std::collections::{BTreeSet, HashMap};
use std::sync::OnceLock;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{group_in_seat, has_joined};
use crate::base::people::invited;
use crate::base::people::succession::Succession;
use crate::base::permissions::Operation;
use crate::base::query::simplified;
use crate::base::register::members::{self, Entry, MemberList, Status};
use crate::books::common::access::{belongs_to, denom, has_own_account};
use crate::books::common::custody::{bank_of, is_same, joint_groups};
use crate::books::common::dues_reference;
use crate::books::common::payer::Payers;

/// Returns the caller's accounts, newest first, and then those of their groups.
pub fn own_accounts(cx: Context<'_>, group: &Group) -> Vec<SeatId> {
    let Some(wallet) = cx
        .caller
        .wallet()
        .filter(|_| cx.caller.covers(group.address()))
    else {
        return Vec::new();
    };
    let seats = &group.state.seats;
    let through_groups = seats.of_groups().filter(|seat| {
        has_joined(seat) && group_in_seat(cx.chain, seat).is_some_and(|own| belongs_to(cx, own))
    });
    let all = seats
        .with_key(wallet)
        .into_iter()
        .rev()
        .chain(through_groups);
    let succession = Succession::of(group);
    let accounts = all.map(|seat| seat.seat);
    accounts
        .filter(|account| !succession.is_replaced(*account))
        .collect()
}

/// Whether a group can have members' accounts, here or on another site, and the caller's token covers them.
pub(crate) fn has_accounts(cx: Context<'_>, group: &Group) -> bool {
    has_own_account(group) && denom(cx, group).is_some() && cx.caller.covers(group.address())
}

/// Returns a group's own accounts in the groups that it has joined, including those that it has left.
pub(crate) fn accounts_of_group<'a>(cx: Context<'a>, member: &Group) -> Vec<(&'a Group, SeatId)> {
    let seats = cx.chain.seats_of(member.address());
    let joined = seats.filter(|(parent, seat)| has_joined(seat) && has_accounts(cx, parent));
    joined.map(|(parent, seat)| (parent, seat.seat)).collect()
}

/// Returns a group, and the ventures whose money is in its bank account. Its treasurer pays their dues.
pub(crate) fn with_ventures<'a>(cx: Context<'a>, home: &'a Group) -> Vec<&'a Group> {
    let ventures = joint_groups(cx.model).filter(|joint| is_same(bank_of(cx.chain, joint), home));
    std::iter::once(home).chain(ventures).collect()
}

/// Returns the account with a number, if it is the caller's own or the caller is an officer.
pub(crate) fn require_account(
    cx: Context<'_>,
    group: &Group,
    number: SeatId,
) -> Result<SeatId, Error> {
    let account = members::account(cx, group, number);
    if !own_accounts(cx, group).contains(&account) {
        cx.require(group, Operation::ReadArrears)?;
    }
    if !invited::is_known(group, account) {
        return Err(Error::missing("no-such-account"));
    }
    Ok(account)
}

/// The names of members, former members and invited people. Each index is built on first use.
pub struct Directory<'a> {
    cx: Context<'a>,
    group: &'a Group,
    pub(crate) list: MemberList<'a>,
    by_name: OnceLock<HashMap<String, Vec<SeatId>>>,
    payers: OnceLock<Payers<'a>>,
}

impl<'a> Directory<'a> {
    pub fn new(cx: Context<'a>, group: &'a Group) -> Self {
        Self {
            cx,
            group,
            list: MemberList::of(cx, group),
            by_name: OnceLock::new(),
            payers: OnceLock::new(),
        }
    }

    pub(in crate::books) fn is_of(&self, group: &Group) -> bool {
        is_same(self.group, group)
    }

    /// Returns the name as the caller may read it.
    fn name_in<'e>(&self, entry: &Entry<'e>) -> &'e str {
        match entry.seat {
            Some(seat) => &seat.name,
            None if self.cx.readable.contains_key(self.group.address()) => entry.name,
            None => "",
        }
    }

    /// Returns every account's number and name, in order.
    pub fn all(&self) -> Vec<(SeatId, &str)> {
        let entries = self.list.starting_at(SeatId(0));
        let named = entries.filter(|entry| entry.seat.is_some() || !self.name_in(entry).is_empty());
        let succession = Succession::of(self.group);
        let mut all: Vec<_> = named
            .map(|entry| (entry.account, self.name_in(&entry)))
            .collect();
        all.retain(|(number, _)| self.has_own_account(&succession, *number));
        all
    }

    /// Returns up to `limit` of these accounts, in the order of their names.
    pub fn first_by_name(&self, accounts: &BTreeSet<SeatId>, limit: usize) -> Vec<SeatId> {
        self.list.first_by_name(accounts, limit)
    }

    /// False for a co-op's earlier seats, and for the offer that will be its next one.
    fn has_own_account(&self, succession: &Succession, number: SeatId) -> bool {
        let mut offers = self.group.seat_offers().iter();
        let is_next =
            offers.any(|(_, offered)| *offered == number) && succession.first(number) == number;
        !is_next && !succession.has_moved(number)
    }

    /// Returns the name as it was written. It is empty if it was deleted before the person signed in.
    pub fn plain_name(&self, account: SeatId) -> &str {
        let entry = self.list.get(self.list.account(account));
        entry.map_or("", |entry| self.name_in(&entry))
    }

    /// Returns the name for a sentence, and marks somebody who isn't a member now.
    pub fn name(&self, account: SeatId) -> String {
        let words = self.cx.words;
        let account = self.list.account(account);
        let name = members::name(self.cx, self.group, account);
        match self
            .list
            .get(account)
            .filter(|entry| !self.name_in(entry).is_empty())
            .map(|entry| entry.status)
        {
            Some(Status::Former) if !Succession::of(self.group).is_replaced(account) => {
                say!(words, "dues-name-former", name = name)
            }
            Some(Status::Invited | Status::Unconfirmed) => {
                say!(words, "dues-name-invited", name = name)
            }
            _ => name,
        }
    }

    /// A current member is preferred to a former or invited namesake, who is usually the same person.
    fn prefer_members(&self, mut accounts: Vec<SeatId>) -> Vec<SeatId> {
        let is_member = |account: &SeatId| {
            self.list
                .get(*account)
                .is_some_and(|entry| entry.is_member())
        };
        if accounts.iter().any(is_member) {
            accounts.retain(is_member);
        }
        accounts
    }

    /// Returns the accounts whose names are in a bank's description.
    pub(in crate::books) fn named_in(&self, description: &str) -> Vec<SeatId> {
        let payers = self
            .payers
            .get_or_init(|| Payers::among(self.group, self.all()));
        self.prefer_members(payers.named(description))
    }

    /// Finds the account that a treasurer means by `Ada Quill`, `Ada Quill (2)`, `2` or a reference. The error is a sentence.
    pub fn find(&self, typed: &str) -> Result<SeatId, String> {
        let typed = typed.trim();
        let by_name = self.by_name.get_or_init(|| {
            let mut all: HashMap<_, Vec<_>> = HashMap::new();
            for (account, name) in self.all() {
                all.entry(simplified(name)).or_default().push(account);
            }
            all
        });
        let in_brackets = typed
            .strip_suffix(')')
            .and_then(|rest| rest.rsplit_once('('));
        let (name, number) = in_brackets.unwrap_or(("", typed));
        // A number that was left behind when the name was typed over must not decide.
        let number = invited::parse(number).filter(|number| {
            name.is_empty() || simplified(name.trim()) == simplified(self.plain_name(*number))
        });
        let mut found = match (number, by_name.get(&simplified(typed))) {
            (Some(number), _) => vec![number],
            (None, Some(named)) => named.clone(),
            (None, None) => dues_reference::find(self.group.address(), typed),
        };
        found.retain(|number| invited::is_known(self.group, *number));
        let words = self.cx.words;
        match found.as_slice() {
            [account] => Ok(*account),
            [] => Err(say!(
                words,
                "fault-account-unknown",
                name = words.quoted(typed)
            )),
            several => {
                let numbers = words.list(several.iter().map(SeatId::to_string));
                Err(say!(
                    words,
                    "fault-account-namesakes",
                    name = words.quoted(typed),
                    numbers = numbers
                ))
            }
        }
    }
}
