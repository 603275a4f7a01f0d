//! Words a meeting and its items as plain text, for its notice and its minutes.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Origin, Text, TextView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Outcome;
use folkmoot_services::meetings::{AgendaEntry, Meeting, Subject};
use folkmoot_words::say;

use crate::describe::effects::Effects;
use crate::request::RequestContext;

pub(crate) fn title_of(req: &RequestContext, group: &Group, entry: &AgendaEntry<'_>) -> String {
    match &entry.subject {
        Subject::Topic(title) => req.words.foreign(title),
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
