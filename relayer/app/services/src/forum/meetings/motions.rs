//! Builds the messages that propose a motion for a meeting, and that suggest an amendment to one.

use cosmwasm_std::Coin;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::amendment::is_recall_or_election;
use folkmoot_api::limits::{MAX_TEXT, MAX_TITLE};
use folkmoot_api::meetings::Motion;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text, TextView};
use folkmoot_detail::detail;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::Status;
use folkmoot_words::say;
use sha2::{Digest, Sha256};

use super::meeting::{Meeting, list};
use super::record::MeetingRecord;
use super::room::questions::require_open;
use super::room::types::first_amount;
use super::routes::NewAmendment;
use super::scheduling::MAX_DISTANCE;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::forum::discussion::text::{self, malformed};

/// Returns the meetings for which the caller can propose a motion now, earliest first.
pub async fn open_to_motions(cx: Context<'_>, group: &Group) -> Result<Vec<Meeting>, Error> {
    if cx.member_of(group).is_err() && !group.is_federation() {
        return Ok(Vec::new());
    }
    let mut open = Vec::new();
    for meeting in list(cx, group).await? {
        let permission = if meeting.is_in_room() && MAX_DISTANCE.after(meeting.at) >= cx.now() {
            let record = MeetingRecord::load(cx, group, meeting.id).await?;
            require_open(cx, group, &meeting, &record)
        } else {
            meeting.require_open_to_motions(cx, group)
        };
        if permission.is_ok() {
            open.push(meeting);
        }
    }
    Ok(open)
}

/// Turns a message that opens a proposal into one that holds its vote until a meeting.
pub async fn hold_for_meeting(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    act: ExecuteMsg,
) -> Result<ExecuteMsg, Error> {
    let meeting = Meeting::read(cx, group, id).await?;
    meeting.require_open_to_motions(cx, group)?;
    let Some(proposal) = act.proposal() else {
        return Err(Error::conflict("motion-needs-vote"));
    };
    let meeting = meeting.spec();
    if let Some(bylaws) = group.bylaws().and_then(|view| view.bylaws.as_ref()) {
        let needs_notice = match proposal.actions.as_slice() {
            [] => bylaws.notice_for.contains(&ActionKind::Statement),
            [Action::Elect(_)] => true,
            actions => bylaws
                .notice_for
                .iter()
                .any(|kind| actions.iter().any(|action| action.counts_as(*kind))),
        };
        if needs_notice && bylaws.notice.after(cx.now()) > meeting.opens_at {
            return Err(Error::conflict("motion-too-late"));
        }
    }
    match act {
        ExecuteMsg::Propose { proposal } => Ok(ExecuteMsg::ProposeMotion { proposal, meeting }),
        ExecuteMsg::ProposeUnder(mut under) => {
            under.meeting = Some(meeting);
            Ok(under.into())
        }
        _ => Err(Error::conflict("motion-needs-vote")),
    }
}

/// Returns the meeting at which a motion is voted on, if the caller may read it.
pub async fn meeting_of(cx: Context<'_>, group: &Group, motion: &Motion) -> Option<Meeting> {
    let meetings = list(cx, group).await.ok()?;
    meetings
        .into_iter()
        .find(|meeting| meeting.spec() == motion.meeting)
}

/// Returns a motion's amendments that weren't withdrawn before their vote, oldest first.
pub fn amendments_to<'g>(group: &'g Group, motion: &Proposal) -> Vec<&'g Proposal> {
    let ids = motion
        .motion()
        .into_iter()
        .flat_map(|motion| &motion.amendments);
    let all = ids.filter_map(|id| group.proposal(*id));
    all.filter(|amendment| {
        amendment.view.status != Status::Withdrawn || amendment.view.tally.seats.present() > 0
    })
    .collect()
}

/// Whether the proposal is a waiting motion that the members can cancel.
pub fn can_rescind(group: &Group, proposal: &Proposal) -> bool {
    proposal.motion().is_some()
        && group.has(Feature::RescindingMotions)
        && proposal.is_in_notice()
        && !is_recall_or_election(&proposal.content.actions)
}

/// Refuses unless members can suggest amendments to this proposal now.
pub fn require_amendable(cx: Context<'_>, group: &Group, proposal: &Proposal) -> Result<(), Error> {
    let is_waiting = |motion: &Motion| cx.now() < motion.meeting.opens_at;
    if proposal.view.status != Status::Open || !proposal.motion().is_some_and(is_waiting) {
        return Err(Error::conflict("amendment-too-late"));
    }
    let is_personal = (proposal.formalities())
        .is_some_and(|found| found.election.is_some() || found.recused.is_some());
    let on_chain = group.on_chain().proposal(proposal.view.proposal);
    if is_personal || on_chain.is_none_or(adopts_own_text) {
        return Err(Error::conflict("motion-unamendable"));
    }
    Ok(())
}

/// Whether the motion adopts its own text as a document. A new wording would then differ from the document.
pub(super) fn adopts_own_text(proposal: &Proposal) -> bool {
    let hash = match &proposal.content.text {
        TextView::Stored { text } => Sha256::digest(text).to_vec(),
        TextView::Carried { sha256 } | TextView::Linked { sha256, .. } => sha256.to_vec(),
        TextView::None {} => return false,
    };
    let mut actions = proposal.content.actions.iter();
    actions.any(|action| matches!(action, Action::AdoptDocument(document) if document.sha256[..] == hash[..]))
}

/// Splits actions into the parts that an amendment can leave out: each action, or each of its rule changes.
pub fn parts_of(actions: &[Action]) -> Vec<Action> {
    let split = |action: &Action| match action {
        Action::ChangeRules { version, changes } => changes
            .iter()
            .map(|change| Action::ChangeRules {
                version: *version,
                changes: vec![change.clone()],
            })
            .collect::<Vec<_>>(),
        Action::ChangeBylaws(changes) => changes
            .iter()
            .map(|change| Action::ChangeBylaws(vec![change.clone()]))
            .collect::<Vec<_>>(),
        other => vec![other.clone()],
    };
    actions.iter().flat_map(split).collect()
}

/// Returns the amount that an amendment can lower: the first that the motion pays.
pub fn lowerable_amount(actions: &[Action]) -> Option<Coin> {
    first_amount(&mut actions.to_vec()).cloned()
}

/// Returns the proposal that suggests an amendment. Its texts aren't sealed yet.
pub fn amendment(
    cx: Context<'_>,
    group: &Group,
    motion: &Proposal,
    new: NewAmendment,
) -> Result<ProposalSpec, Error> {
    require_amendable(cx, group, motion)?;
    let id = motion.view.proposal;
    // The contract compares the actions with the motion's, references included.
    let on_chain = group.on_chain().proposal(id).unwrap_or(motion);
    let old_text = match &motion.content.text {
        TextView::Stored { text } => Text::Stored(text.clone()),
        TextView::Linked { uri, sha256 } => Text::Linked {
            uri: uri.clone(),
            sha256: sha256.clone(),
        },
        TextView::Carried { .. } | TextView::None {} => Text::None,
    };
    let wording = ProposalSpec {
        title: text::line(
            "the title",
            new.title.as_deref().unwrap_or(&motion.view.title),
            MAX_TITLE,
        )?,
        text: new
            .text
            .as_deref()
            .map_or(Ok(old_text.clone()), checked_text)?,
        actions: amended_actions(&on_chain.content.actions, &new)?,
        parties: Vec::new(),
    };
    // The site has only a carried text's hash, so it can't repeat the text.
    if matches!(motion.content.text, TextView::Carried { .. }) && wording.text == Text::None {
        return Err(Error::conflict("amendment-needs-text"));
    }
    if wording.title == motion.view.title
        && wording.text == old_text
        && wording.actions == on_chain.content.actions
    {
        return Err(Error::conflict("amendment-unchanged"));
    }
    let title = say!(cx.words, "amendment-title", title = wording.title.as_str());
    Ok(ProposalSpec {
        title: if title.len() > MAX_TITLE {
            wording.title.clone()
        } else {
            title
        },
        text: checked_text(new.reason.as_deref().unwrap_or_default())?,
        actions: vec![Action::AmendMotion {
            motion: id,
            wording: wording.into(),
        }],
        parties: Vec::new(),
    })
}

fn checked_text(typed: &str) -> Result<Text, Error> {
    match typed {
        "" => Ok(Text::None),
        typed => text::lines("the description", typed, MAX_TEXT).map(Text::Stored),
    }
}

fn amended_actions(original: &[Action], new: &NewAmendment) -> Result<Vec<Action>, Error> {
    let mut actions = original.to_vec();
    if let Some(lower) = &new.amount {
        let amount = first_amount(&mut actions).filter(|old| {
            old.denom == lower.denom && lower.amount <= old.amount && !lower.amount.is_zero()
        });
        *amount.ok_or_else(|| Error::conflict("amendment-raises"))? = lower.clone();
    }
    let count = parts_of(original).len();
    if let Some(part) = new
        .leave_out
        .iter()
        .find(|part| !(1..=count).contains(*part))
    {
        return Err(malformed(detail!("meeting-motion-part", count, part)));
    }
    let mut number = 0;
    let mut keeps_next = || {
        number += 1;
        !new.leave_out.contains(&number)
    };
    actions.retain_mut(|action| match action {
        Action::ChangeRules { changes, .. } => {
            changes.retain(|_| keeps_next());
            !changes.is_empty()
        }
        Action::ChangeBylaws(changes) => {
            changes.retain(|_| keeps_next());
            !changes.is_empty()
        }
        _ => keeps_next(),
    });
    Ok(actions)
}
