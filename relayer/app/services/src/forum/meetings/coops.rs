//! A federation's meeting counts co-ops instead of people, and names who speaks for each.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::list_of_day::ListOfDay;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use super::roll::listed_name;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{group_in_seat, has_joined, proposer, with_partners_at};
use crate::base::people::delegates;
use crate::base::posts::post::Author;
use crate::base::query::simplified;
use crate::forum::discussion::PartnerAuthors;

/// The names are ready for display.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct CoopAttendance {
    /// The co-ops that are present and have a vote, in alphabetical order.
    pub coops: Vec<PresentCoop>,
    /// Everybody else who is present.
    pub others: Vec<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct PresentCoop {
    /// The co-op's number on the member list.
    pub account: SeatId,
    pub name: String,
    /// Empty if nobody has been named.
    pub speakers: Vec<String>,
}

/// Whether this is a meeting of a federation's co-ops, and not of its board.
pub fn counts_coops(group: &Group, meeting: &Meeting) -> bool {
    group.is_federation() && meeting.office().is_none() && !meeting.is_shared
}

/// Returns the caller's own seat, or else the seat of the member group that they belong to.
pub(super) fn nearest_seat<'g>(cx: Context<'_>, group: &'g Group) -> Result<&'g SeatView, Error> {
    let member = proposer(cx.model, cx.wallet()?, group.address());
    let seat = member.and_then(|member| {
        if member.is_direct() {
            group.state.seats.get(member.seat.seat)
        } else {
            group.state.seats.of(member.partner().address())
        }
    });
    seat.ok_or_else(Error::members_only)
}

/// Like [`nearest_seat`], but only a member group's representative acts in its name.
pub(super) fn acting_seat<'g>(cx: Context<'_>, group: &'g Group) -> Option<&'g SeatView> {
    let member = proposer(cx.model, cx.wallet().ok()?, group.address())?;
    let represents = member.path.len() == 1 && member.is_representative();
    let seat = nearest_seat(cx, group).ok();
    seat.filter(|_| member.is_direct() || represents)
}

/// Returns the account of the co-op that each group's members belong to, by the group's address.
fn accounts_by_home<'a>(
    cx: Context<'a>,
    group: &Group,
    meeting: &Meeting,
    day: &ListOfDay<'_>,
) -> BTreeMap<&'a str, SeatId> {
    let mut accounts = BTreeMap::new();
    for seat in group.state.seats.of_groups() {
        let was_member = has_joined(seat) && seat.left_at.is_none_or(|at| at > meeting.at);
        let Some(coop) = group_in_seat(cx.chain, seat).filter(|_| was_member) else {
            continue;
        };
        let account = day.list.account(seat.seat);
        for partner in with_partners_at(cx.chain, coop, meeting.at) {
            accounts.entry(partner.address()).or_insert(account);
        }
        // A group's own seat comes before that of a venture to which it belongs.
        accounts.insert(coop.address(), account);
    }
    accounts
}

/// Returns the voting co-ops that are present, by account, each with the entries of the attendance that belong to it.
/// The members of a co-op's group make it present, unless an editor has marked it as absent.
pub(super) fn present<'r>(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &'r MeetingRecord,
    day: &ListOfDay<'_>,
) -> BTreeMap<SeatId, Vec<&'r Author>> {
    let voting = day.coops();
    let by_home = accounts_by_home(cx, group, meeting, day);
    let marked_absent = record.sheet.absent.iter();
    let absent: BTreeSet<_> = marked_absent.map(|seat| day.list.account(*seat)).collect();
    let mut found = BTreeMap::<_, Vec<_>>::new();
    for person in &record.present {
        let account = if person.is_direct() {
            Some(day.list.account(person.seat))
        } else {
            let account = by_home.get(person.home.as_str()).copied();
            account.filter(|account| !absent.contains(account))
        };
        if let Some(account) = account.filter(|account| voting.contains_key(account)) {
            found.entry(account).or_default().push(person);
        }
    }
    found
}

/// Returns the present members of a co-op's group who speak for it: its representatives, or else all of them.
fn speaking_members<'r>(cx: Context<'_>, people: &[&'r Author]) -> Vec<&'r Author> {
    let is_representative = |person: &Author| {
        let home = cx.chain.group(&person.home);
        home.is_some_and(|home| home.state.about.representatives.contains(&person.seat))
    };
    let mut members = people.to_vec();
    members.retain(|person| !person.is_direct());
    if members.iter().any(|person| is_representative(person)) {
        members.retain(|person| is_representative(person));
    }
    members
}

/// Returns `None` for a meeting that counts people.
pub async fn coop_attendance(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Option<CoopAttendance>, Error> {
    if !counts_coops(group, meeting) {
        return Ok(None);
    }
    let mut names = PartnerAuthors::default();
    for person in &record.present {
        names.add(cx, person, meeting.at).await?;
    }
    let day = ListOfDay::of(cx, group, meeting);
    let mut coops = Vec::new();
    let mut named = BTreeSet::new();
    for (account, people) in present(cx, group, meeting, record, &day) {
        let mut entered = record.sheet.speakers.iter();
        let entered = entered.rfind(|speaker| day.list.account(speaker.coop) == account);
        let own = people.iter().find(|person| person.is_direct());
        let delegate =
            || delegates::name_at(cx, group, day.list.get(own?.seat)?.account, meeting.at);
        let name = entered
            .map(|speaker| speaker.name.clone())
            .or_else(delegate);
        let mut speakers: Vec<_> = name.iter().map(|name| cx.words.foreign(name)).collect();
        if speakers.is_empty() {
            for member in speaking_members(cx, &people) {
                speakers.push(names.short_name(cx.words, group, member));
                named.insert(member);
            }
        }
        // An editor may have entered the name of a member who has also checked in.
        let is_named = |person: &&Author| {
            person.is_direct() || speakers.contains(&names.short_name(cx.words, group, person))
        };
        named.extend(people.iter().copied().filter(is_named));
        coops.push(PresentCoop {
            account,
            name: day.list.label(cx.words, account),
            speakers,
        });
    }
    coops.sort_by_cached_key(|coop| simplified(&coop.name));
    let others = others(cx, group, record, &names, &named);
    Ok(Some(CoopAttendance { coops, others }))
}

/// Names the attendees who aren't among `named`. Somebody who is present through several groups is named once.
fn others(
    cx: Context<'_>,
    group: &Group,
    record: &MeetingRecord,
    names: &PartnerAuthors,
    named: &BTreeSet<&Author>,
) -> Vec<String> {
    let wallets_of = |person: &Author| -> Vec<String> {
        let home = person.home_group(cx.chain, group);
        let seat = home.and_then(|home| home.state.seats.get(person.seat));
        let keys = seat.into_iter().flat_map(|seat| seat.holder.keys());
        keys.map(str::to_owned).collect()
    };
    let mut seen: BTreeSet<_> = named.iter().flat_map(|person| wallets_of(person)).collect();
    let mut all = Vec::new();
    for person in record.present.iter().filter(|one| !named.contains(one)) {
        let wallets = wallets_of(person);
        if wallets.iter().any(|wallet| seen.contains(wallet)) {
            continue;
        }
        seen.extend(wallets);
        all.push(if person.is_direct() {
            listed_name(cx, group, person.seat)
        } else {
            names.full_name(cx.words, group, person)
        });
    }
    all.sort_by_cached_key(|name| simplified(name));
    all
}
