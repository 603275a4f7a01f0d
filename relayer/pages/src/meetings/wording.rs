//! Words a meeting and its items as plain text, for its notice and its minutes.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Origin, Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, SeatId};
use folkmoot_services::meetings::room::{self, Question, RoomItem};
use folkmoot_services::meetings::{
    AgendaEntry, CoopAttendance, Meeting, Roll, Subject, Votes, counts_coops, counts_of_day,
    listed_name,
};
use folkmoot_words::say;

use crate::describe::effects::Effects;
use crate::request::RequestContext;

pub(crate) fn title_of(req: &RequestContext, group: &Group, entry: &AgendaEntry<'_>) -> String {
    match &entry.subject {
        Subject::Topic(title) => {
            let amended = entry
                .room
                .as_ref()
                .and_then(|item| item.result.title.as_ref());
            req.words.foreign(amended.unwrap_or(title))
        }
        Subject::Proposal(proposal) => req.proposal_title(group, proposal),
    }
}

pub(crate) fn proposer(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<String> {
    match proposal.view.origin {
        Origin::Own { seat } => Some(req.member_name(group, seat)),
        _ => None,
    }
}

/// Returns the lines for the meeting's place and link, if it has them.
pub(crate) fn venue(req: &RequestContext, meeting: &Meeting) -> Vec<String> {
    let parts = [
        ("meeting-where", &meeting.place),
        ("meeting-online", &meeting.link),
    ];
    let given = parts.into_iter().filter(|(_, value)| !value.is_empty());
    given
        .map(|(key, value)| say!(req.words, key, place = req.words.foreign(value)))
        .collect()
}

/// Returns a proposal's current description and all that it would do.
pub(crate) fn of_proposal(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let model = req.model_with_original(group, proposal);
    let Some(((home, _), (_, content))) = model
        .original(group, proposal)
        .zip(model.content(group, proposal))
    else {
        return Vec::new();
    };
    let text = match &content.text {
        TextView::Stored { text } | TextView::Linked { uri: text, .. } => Some(text.as_str()),
        // The site has only the hash, which still identifies the wording.
        TextView::Carried { sha256 } => {
            let notice = say!(req.words, "text-is-carried", hash = sha256.to_hex());
            return [vec![notice], lines(req, home, None, &content.actions)].concat();
        }
        TextView::None {} => None,
    };
    lines(req, home, text, &content.actions)
}

/// Says who suggested an amendment, followed by the wording that it would give its motion.
pub(crate) fn of_amendment(
    req: &RequestContext,
    group: &Group,
    amendment: &Proposal,
) -> Vec<String> {
    let Some((_, wording)) = amendment.amends() else {
        return Vec::new();
    };
    let name = proposer(req, group, amendment).unwrap_or_default();
    let head = vec![
        say!(
            req.words,
            "minutes-amendment",
            name = name,
            proposal = amendment.view.proposal
        ),
        format!(
            "{}: {}",
            req.t("field-title"),
            req.words.foreign(&wording.title)
        ),
    ];
    let text = match &wording.text {
        Text::Stored(text) | Text::Carried(text) | Text::Linked { uri: text, .. } => {
            Some(text.as_str())
        }
        Text::None => None,
    };
    [head, lines(req, group, text, &wording.actions)].concat()
}

fn lines(
    req: &RequestContext,
    group: &Group,
    text: Option<&str>,
    actions: &[Action],
) -> Vec<String> {
    // Marks each line as quoted, so that a description can't pass for a result.
    let text = text.map(|text| say!(req.words, "minutes-wording", text = req.words.aside(text)));
    text.into_iter()
        .chain(Effects::plain_lines(req, group.address(), actions))
        .collect()
}

/// Says when members vote on a motion or an amendment.
pub(crate) fn voting_times(req: &RequestContext, proposal: &Proposal) -> Option<String> {
    let key = match proposal.motion() {
        Some(motion) if motion.closes_with_meeting => "motion-closes-with-meeting",
        Some(_) => "motion-stays-open",
        None => proposal.amends().map(|_| "amendment-voting")?,
    };
    let from = req.words.full_moment(proposal.formalities()?.opens_at);
    Some(say!(
        req.words,
        key,
        from = from,
        until = req.words.full_moment(proposal.closes_at())
    ))
}

/// Says whether an amendment that has passed gave the motion its wording.
pub(crate) fn effect_of_amendment(
    req: &RequestContext,
    motion: &Proposal,
    amendment: &Proposal,
) -> Option<String> {
    let key = match motion.motion()?.adopted {
        Some(adopted) if adopted == amendment.view.proposal => "amendment-adopted",
        _ if amendment.view.outcome != Outcome::Passed || amendment.is_undecided() => return None,
        Some(_) => "amendment-outvoted",
        None => "amendment-not-applied",
    };
    Some(req.t(key))
}

/// Says who meets, where they vote, and whether the meeting has other sittings.
pub(super) fn procedure(req: &RequestContext, meeting: &Meeting) -> Vec<String> {
    let words = &req.words;
    let dated = |key: &str, at: u64| say!(words, key, at = words.full_moment(at));
    let lines = [
        meeting.office().map(|role| {
            say!(
                words,
                "room-office-meets",
                office = words.preset_label(role)
            )
        }),
        meeting.is_in_room().then(|| req.t("room-votes-here")),
        meeting
            .adjourned_from()
            .map(|at| dated("meeting-adjourned-from", at)),
        meeting
            .adjourned_to()
            .map(|at| dated("meeting-adjourned-to", at)),
    ];
    lines.into_iter().flatten().collect()
}

/// Returns all that a question for the room would do. `question` is the item's own, or its amended version.
/// `outgoing` are the holders whose places are up in an election.
pub(super) fn of_question(
    req: &RequestContext,
    group: &Group,
    item: &RoomItem,
    question: &Question,
    outgoing: Option<&[SeatId]>,
) -> Vec<String> {
    let text = match &question.text {
        Text::Stored(text) | Text::Carried(text) | Text::Linked { uri: text, .. } => {
            Some(text.as_str())
        }
        Text::None => None,
    };
    let mut all = lines(req, group, text, question.actions());
    all.extend(room::describe_matter(&req.words, &question.matter));
    all.extend(outgoing.map(|seats| room::describe_outgoing(req.services(), group, seats)));
    if !item.candidates.is_empty() {
        let names = item
            .candidates
            .iter()
            .map(|member| room::candidate_name(req.services(), group, item, *member));
        all.push(say!(
            req.words,
            "room-candidates",
            names = req.words.list(names)
        ));
    }
    all
}

/// Says how many are in the room, whom they represent, and which total the quorum counts.
pub(super) fn of_roll(
    req: &RequestContext,
    group: &Group,
    meeting: &Meeting,
    roll: &Roll,
) -> Vec<String> {
    let words = &req.words;
    let key = match meeting.office() {
        Some(_) => "room-quorum-office",
        None if counts_coops(group, meeting) => "room-quorum-coops",
        None => "room-quorum-list",
    };
    let mut lines = vec![say!(
        words,
        key,
        present = roll.present,
        proxies = roll.proxies.len(),
        quorum = roll.quorum,
        voters = roll.voters
    )];
    if let Some(Votes { represented, total }) = roll.votes {
        lines.push(say!(
            words,
            "room-votes-present",
            count = represented,
            all = total
        ));
    }
    if !roll.proxies.is_empty() {
        let names: Vec<_> = roll
            .proxies
            .iter()
            .map(|proxy| of_proxy(req, group, *proxy))
            .collect();
        lines.push(say!(words, "room-proxy-list", names = names.join(", ")));
    }
    let most = Roll::max_proxies(group, meeting);
    for (holder, count) in roll.proxies_by_holder() {
        if count > most {
            let name = listed_name(req.services(), group, holder);
            lines.push(say!(
                words,
                "room-warn-proxies",
                name = name,
                count = count,
                most = most
            ));
        }
    }
    lines
}

/// Names the co-ops that are present, who speaks for each, and the other attendees.
pub(super) fn of_coops(req: &RequestContext, attendance: &CoopAttendance) -> Vec<String> {
    let words = &req.words;
    let mut lines = Vec::new();
    for coop in &attendance.coops {
        let key = if coop.speakers.is_empty() {
            "room-coop-unnamed"
        } else {
            "room-coop-present"
        };
        let names = words.list(coop.speakers.iter().cloned());
        lines.push(say!(words, key, coop = coop.name.as_str(), names = names));
    }
    if !attendance.others.is_empty() {
        let names = attendance.others.join(", ");
        lines.push(say!(words, "room-also-present", names = names));
    }
    lines
}

pub(super) fn of_proxy(req: &RequestContext, group: &Group, proxy: room::Proxy) -> String {
    let name = |member| listed_name(req.services(), group, member);
    say!(
        req.words,
        "room-proxy",
        holder = name(proxy.holder),
        member = name(proxy.member)
    )
}

/// Gives both totals, if some members can't vote on the site because they haven't signed in.
pub(super) fn totals(req: &RequestContext, group: &Group, meeting: &Meeting) -> Option<String> {
    let counts = counts_of_day(req.services(), group, meeting);
    (counts.members > counts.signed_in).then(|| {
        say!(
            req.words,
            "attendance-totals",
            members = counts.members,
            voters = counts.signed_in_voters
        )
    })
}
