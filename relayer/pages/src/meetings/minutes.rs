//! Words a meeting's minutes from the record of its votes, and links to those that await a signature.

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::delegations::delegated_votes;
use folkmoot_services::meetings::room;
use folkmoot_services::meetings::{self, MinutesContent, Signature};
use folkmoot_words::say;

use super::wording;
use super::wording::effect_of_amendment;
use crate::describe::status;
use crate::elections::Count;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};

/// Minutes give only the number of voters if there are more.
const MAX_NAMED_VOTERS: usize = 200;

/// Returns the minutes as plain text in the visitor's language. A heading follows each empty line.
pub(crate) fn write(req: &RequestContext, group: &Group, content: &MinutesContent<'_>) -> String {
    let words = &req.words;
    let meeting = content.meeting;
    let mut head = vec![
        say!(
            words,
            "minutes-title",
            title = words.foreign(&meeting.title)
        ),
        words.foreign(group.name()),
        words.full_moment(meeting.at),
    ];
    head.extend(wording::venue(req, meeting));
    head.extend(wording::procedure(req, meeting));
    head.push(format!("{}: {}", req.t("field-chair"), content.chair));
    head.push(format!(
        "{}: {}",
        req.t("field-secretary"),
        content.secretary
    ));
    let mut parts = vec![head.join("\n"), attendance(req, group, content)];
    for (number, entry) in (1_usize..).zip(&content.agenda) {
        let mut lines = vec![format!(
            "{number}. {}",
            wording::title_of(req, group, entry)
        )];
        if let Some(proposal) = entry.proposal() {
            lines[0] = format!("{} (#{})", lines[0], proposal.view.proposal);
            lines.extend(item(req, group, content, proposal));
            lines.push(voters(req, group, content, number, proposal));
            lines.extend(present_without_vote(req, content, proposal));
        }
        lines.extend(room_item(req, group, content, &entry.key()));
        if !entry.notes.is_empty() {
            lines.push(say!(
                words,
                "minutes-item-notes",
                text = words.aside(&entry.notes)
            ));
        }
        parts.push(lines.join("\n"));
        if let Some(motion) = entry.proposal() {
            for (place, amendment) in (1_usize..).zip(meetings::amendments_to(group, motion)) {
                parts.push(format!(
                    "{number}.{place} {}",
                    amendment_item(req, group, content, motion, amendment).join("\n")
                ));
            }
            parts.extend(runoff_item(req, group, content, number, motion));
        }
    }
    parts.extend(
        content
            .notes
            .map(|notes| format!("{}\n{notes}", req.t("minutes-notes-heading"))),
    );
    parts.join("\n\n") + "\n"
}

/// Splits stored minutes into headings and their texts. The closing notes stay whole, so they can't imitate an item.
pub(crate) fn sections(
    text: &str,
    notes_start: Option<usize>,
    codes_start: Option<usize>,
) -> Vec<(&str, &str)> {
    let (text, codes) = split_off(text, codes_start);
    let (record, notes) = split_off(text, notes_start);
    let parts = record.split("\n\n").chain([notes, codes]).map(str::trim);
    parts
        .filter(|part| !part.is_empty())
        .map(|part| part.split_once('\n').unwrap_or((part, "")))
        .collect()
}

fn split_off(text: &str, start: Option<usize>) -> (&str, &str) {
    let halves = start.and_then(|start| text.split_at_checked(start));
    halves.unwrap_or((text, ""))
}

fn room_item(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    key: &str,
) -> Vec<String> {
    let words = &req.words;
    let decision = content
        .decisions
        .iter()
        .find(|decision| decision.item.key == key);
    let Some((decision, roll)) = decision.zip(content.roll.as_ref()) else {
        return Vec::new();
    };
    let item = &decision.item;
    let mut lines = Vec::new();
    // The member who put an election on the agenda hasn't proposed its candidates.
    if !item.question.is_election() {
        let name = req.member_name(group, item.proposer);
        lines.push(say!(words, "minutes-proposer", name = name));
    }
    if decision.decided != item.question {
        lines.push(say!(
            words,
            "minutes-as-amended",
            title = words.quoted(&item.question.title)
        ));
    }
    if let Some(amount) = item
        .question
        .amount()
        .filter(|_| item.result.amount.is_some())
    {
        lines.push(say!(
            words,
            "room-original-amount",
            amount = words.money(&amount)
        ));
    }
    let outgoing = decision.outgoing.as_deref();
    lines.extend(wording::of_question(
        req,
        group,
        item,
        &decision.decided,
        outgoing,
    ));
    lines.push(room::describe_result(req.services(), group, decision));
    lines.extend(room::warnings(
        words,
        group,
        content.meeting,
        roll,
        decision,
    ));
    lines
}

fn attendance(req: &RequestContext, group: &Group, content: &MinutesContent<'_>) -> String {
    let names: Vec<_> = content
        .present
        .iter()
        .map(|(_, name)| name.as_str())
        .collect();
    let mut lines = vec![req.t("meeting-attendance")];
    match (names.len(), &content.coops) {
        (0, _) => lines.push(req.t("minutes-no-attendance")),
        (_, Some(attendance)) => lines.extend(wording::of_coops(req, attendance)),
        (count, None) => lines.push(say!(
            req.words,
            "minutes-present",
            count = count,
            names = names.join(", ")
        )),
    }
    if let Some(roll) = content.roll.as_ref().filter(|_| !names.is_empty()) {
        lines.extend(wording::of_roll(req, group, content.meeting, roll));
        lines.extend((!roll.has_quorum()).then(|| req.t("room-no-quorum")));
    }
    if content.meeting.office().is_none() && !content.meeting.is_in_room() {
        lines.extend(wording::totals(req, group, content.meeting));
    }
    if content.meeting.is_entered_afterwards() {
        lines.push(req.t("meeting-entered-afterwards"));
    }
    lines.join("\n")
}

/// Says who could vote on the item with this number. Members of other groups may not read the list of members.
fn voters(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    number: usize,
    proposal: &Proposal,
) -> String {
    let words = &req.words;
    let seats: Vec<_> = proposal.electorate.iter().collect();
    let count = proposal.view.electorate.seats;
    if content.meeting.is_shared || !(1..=MAX_NAMED_VOTERS).contains(&seats.len()) {
        return say!(words, "minutes-voters-count", count = count);
    }
    let has_same_voters = |other: &Proposal| other.electorate.iter().eq(seats.iter().copied());
    let mut earlier = (1..number).zip(&content.agenda);
    if let Some((item, _)) =
        earlier.find(|(_, entry)| entry.proposal().is_some_and(has_same_voters))
    {
        return say!(words, "minutes-voters-same", count = count, item = item);
    }
    let names: Vec<_> = seats
        .iter()
        .map(|seat| req.member_name(group, *seat))
        .collect();
    say!(
        words,
        "minutes-voters",
        count = count,
        names = names.join(", ")
    )
}

/// Says who voted through a delegate. Like [`voters`], it gives other groups only the number.
fn delegations(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    proposal: &Proposal,
) -> Option<String> {
    let words = &req.words;
    let votes = delegated_votes(group, proposal);
    let count = votes.len();
    if count == 0 {
        return None;
    }
    if content.meeting.is_shared || proposal.view.electorate.seats as usize > MAX_NAMED_VOTERS {
        return Some(say!(words, "minutes-delegated-count", count = count));
    }
    let names = votes.iter().map(|vote| {
        let member = req.member_name(group, vote.member);
        let delegate = req.member_name(group, vote.delegate);
        say!(
            words,
            "minutes-delegated-vote",
            member = member,
            delegate = delegate
        )
    });
    let names = names.collect::<Vec<_>>().join(", ");
    Some(say!(
        words,
        "minutes-delegated",
        count = count,
        names = names
    ))
}

/// A partner's members vote in their own group, so this names only the group's own.
fn present_without_vote(
    req: &RequestContext,
    content: &MinutesContent<'_>,
    proposal: &Proposal,
) -> Option<String> {
    let present = content.present.iter();
    let others = present
        .filter(|(person, _)| person.is_direct() && !proposal.electorate.contains(person.seat));
    let names: Vec<_> = others.map(|(_, name)| name.as_str()).collect();
    (!names.is_empty()).then(|| say!(req.words, "minutes-without-vote", names = names.join(", ")))
}

fn item(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    proposal: &Proposal,
) -> Vec<String> {
    let words = &req.words;
    let proposer = wording::proposer(req, group, proposal);
    let mut lines: Vec<_> = proposer
        .map(|name| say!(words, "minutes-proposer", name = name))
        .into_iter()
        .collect();
    let is_amended = proposal
        .motion()
        .is_some_and(|motion| motion.adopted.is_some());
    if let Some(first) = proposal.versions.first().filter(|_| is_amended) {
        lines.push(say!(
            words,
            "minutes-as-amended",
            title = words.quoted(&first.title)
        ));
    }
    lines.extend(wording::of_proposal(req, group, proposal));
    lines.extend(result(req, group, content, proposal));
    lines
}

fn amendment_item(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    motion: &Proposal,
    amendment: &Proposal,
) -> Vec<String> {
    let mut lines = wording::of_amendment(req, group, amendment);
    lines.extend(result(req, group, content, amendment));
    lines.extend(effect_of_amendment(req, motion, amendment));
    lines
}

/// An election has no amendments, so its run-off is its only sub-item.
fn runoff_item(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    number: usize,
    election: &Proposal,
) -> Option<String> {
    let runoff = group.runoff_of(election.view.proposal)?;
    Some(format!(
        "{number}.1 {} (#{})\n{}",
        req.t("minutes-runoff"),
        runoff.view.proposal,
        result(req, group, content, runoff).join("\n")
    ))
}

fn result(
    req: &RequestContext,
    group: &Group,
    content: &MinutesContent<'_>,
    proposal: &Proposal,
) -> Vec<String> {
    let words = &req.words;
    let view = &proposal.view;
    let mut lines = Vec::new();
    lines.extend(status::kind(&req.words, proposal));
    lines.extend(status::recusal(req, group, proposal));
    if let Some(receipt) = &proposal.receipt {
        let outcome = status::outcome(words, group, proposal)
            .unwrap_or_else(|| words.term("outcome", receipt.outcome.as_str()));
        lines.push(format!(
            "{outcome}, {}",
            words.full_moment(receipt.decided_at)
        ));
        lines.push(say!(
            words,
            "count-voted",
            part = status::turnout(proposal),
            all = view.electorate.seats
        ));
        lines.extend(delegations(req, group, content, proposal));
        let counts = status::choice_counts(req, proposal).into_iter();
        let counts: Vec<_> = counts.map(|(_, count)| count).collect();
        lines.extend((!counts.is_empty()).then(|| counts.join(", ")));
        lines.extend(
            Count::of(req, group, proposal)
                .into_iter()
                .flat_map(Count::lines),
        );
    }
    lines.push(format!(
        "{}: {}",
        req.t("col-status"),
        status::on_record(req, group, proposal)
    ));
    lines
}

/// Stores signatures that the sign page has verified, unless the minutes have changed meanwhile.
pub(crate) async fn add_signature(
    req: &RequestContext,
    home: &str,
    meeting: i64,
    signature: Signature,
) -> Reply {
    let group = meetings::add_signature(req.services(), home, meeting, signature).await?;
    Ok(Answer::redirect(paths::meeting(group.address(), meeting)))
}
