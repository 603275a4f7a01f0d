//! Saves the secretary's notes, results and proxies.

use std::collections::BTreeSet;

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::questions::unknown_item;
use super::routes::RecordChange;
use super::types::{MAX_COUNT, Matter, RoomItem, RoomResult};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::members::MemberList;
use crate::forum::discussion::text::malformed;
use crate::forum::meetings::agenda::checked_topic;
use crate::forum::meetings::editing::{checked_notes, require_editor, require_minutes_editor};
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::record::MeetingRecord;

/// Saves all of a change or nothing. Figures that contradict the group's rules are accepted.
pub async fn record(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    mut change: RecordChange,
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    require_editor(cx, group, &meeting, &record)?;
    let agenda = record.agenda(group, &meeting);
    change.notes = change.notes.as_deref().map(checked_notes).transpose()?;
    for item in &mut change.items {
        let entry = agenda.iter().find(|entry| entry.key() == item.key);
        let entry = entry.ok_or_else(|| unknown_item(&item.key))?;
        item.notes = item.notes.as_deref().map(checked_notes).transpose()?;
        if let Some(result) = &mut item.result {
            require_minutes_editor(cx, group, &meeting, &record)?;
            let question = entry.room.as_ref().filter(|room| !room.is_adjourned);
            let question = question.ok_or_else(|| Error::conflict("room-no-vote"))?;
            check_counts(question, result)?;
            check_amendment(question, result)?;
        }
        if let Some(outgoing) = &mut item.outgoing {
            let question = entry.room.as_ref().filter(|room| !room.is_adjourned);
            let role = question.and_then(|room| room.question.role());
            let role = role.ok_or_else(|| Error::conflict("room-no-vote"))?;
            check_outgoing(cx, group, role, outgoing)?;
        }
    }
    check_proxies(cx, group, &meeting, &mut change)?;
    let saved = record.change_sheet(cx, group, |sheet| {
        for item in &change.items {
            if let Some(notes) = &item.notes {
                sheet.notes.insert(item.key.clone(), notes.clone());
            }
            if let Some(result) = &item.result {
                sheet.results.insert(item.key.clone(), result.clone());
            }
            if let Some(outgoing) = &item.outgoing {
                sheet.outgoing.insert(item.key.clone(), outgoing.clone());
            }
        }
        if change.notes.is_some() {
            sheet.closing_notes.clone_from(&change.notes);
        }
        sheet
            .proxies
            .retain(|proxy| !change.ended_proxies.contains(&proxy.member));
        for proxy in &change.proxies {
            sheet.proxies.retain(|other| other.member != proxy.member);
            sheet.proxies.push(*proxy);
        }
    });
    saved.await
}

fn check_counts(item: &RoomItem, result: &RoomResult) -> Result<(), Error> {
    let sides = [result.yes, result.no, result.abstained]
        .into_iter()
        .flatten();
    let mut counts = sides.chain(result.votes.iter().map(|candidate| candidate.votes));
    if let Some(count) = counts.find(|count| *count > MAX_COUNT) {
        return Err(malformed(detail!("room-count", most = MAX_COUNT, count)));
    }
    let counted: Vec<_> = result
        .votes
        .iter()
        .map(|candidate| candidate.member)
        .collect();
    for members in [&counted, &result.elected] {
        let mut unused = BTreeSet::from_iter(&item.candidates);
        if let Some(member) = members.iter().find(|member| !unused.remove(member)) {
            return Err(malformed(detail!("room-candidate", member)));
        }
    }
    let count = result.elected.len();
    match item.question.matter {
        Matter::Election { places, .. } if count > places as usize => {
            Err(malformed(detail!("room-winners", places, count)))
        }
        _ => Ok(()),
    }
}

/// Also replaces each number with the holder's seat, and drops repeats.
fn check_outgoing(
    cx: Context<'_>,
    group: &Group,
    role: &str,
    outgoing: &mut Vec<SeatId>,
) -> Result<(), Error> {
    let list = MemberList::of(cx, group);
    let seats: BTreeSet<_> = outgoing
        .iter()
        .map(|member| list.account(*member))
        .collect();
    let holders = group.holders_of(role, cx.now());
    if let Some(member) = seats.iter().find(|seat| !holders.contains(seat)) {
        return Err(malformed(detail!(
            "room-holder",
            member,
            role = format!("{role:?}")
        )));
    }
    *outgoing = seats.into_iter().collect();
    Ok(())
}

/// Also drops the parts that only repeat the question.
fn check_amendment(item: &RoomItem, result: &mut RoomResult) -> Result<(), Error> {
    let question = &item.question;
    let title = result.title.as_deref().map(checked_topic).transpose()?;
    result.title = title.filter(|title| *title != question.title);
    let text = result.text.as_deref().map(checked_notes).transpose()?;
    result.text = text.filter(|text| Some(text.as_str()) != question.amendable_text());
    if result.text.is_some() && question.amendable_text().is_none() {
        return Err(Error::conflict("motion-unamendable"));
    }
    let Some(amount) = &result.amount else {
        return Ok(());
    };
    let old = question
        .amount()
        .ok_or_else(|| Error::conflict("motion-unamendable"))?;
    if amount.denom != old.denom {
        let denom = old.denom;
        return Err(malformed(detail!("room-currency", denom, amount)));
    }
    if amount.amount.is_zero() && !question.actions().is_empty() {
        return Err(Error::invalid("room-zero-payment"));
    }
    result.amount.take_if(|amount| *amount == old);
    Ok(())
}

/// Also replaces each number with the member's lasting one.
fn check_proxies(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    change: &mut RecordChange,
) -> Result<(), Error> {
    if !change.proxies.is_empty() && !meeting.is_in_room() {
        return Err(Error::conflict("meeting-not-in-room"));
    }
    let list = MemberList::of(cx, group);
    let lasting = |member: SeatId| {
        let entry = list.get(member);
        let entry = entry.filter(|entry| entry.may_attend(meeting.at));
        let number = entry.map(|entry| entry.number);
        number.ok_or_else(|| malformed(detail!("no-such-member", member)))
    };
    for proxy in &mut change.proxies {
        proxy.member = lasting(proxy.member)?;
        proxy.holder = lasting(proxy.holder)?;
        if proxy.member == proxy.holder {
            return Err(Error::invalid("room-own-proxy"));
        }
    }
    let ended: Vec<_> = change
        .ended_proxies
        .iter()
        .flat_map(|member| lasting(*member))
        .collect();
    change.ended_proxies.extend(ended);
    Ok(())
}
