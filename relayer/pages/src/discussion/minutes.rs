//! Writes a meeting's minutes from the record of its votes, and collects their signatures.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::discussion::Author;
use folkmoot_services::group_names::without_group_addresses;
use folkmoot_services::membership::Membership;
use folkmoot_words::say;
use serde_json::json;

use super::meeting_record::{Entry, MeetingRecord, Signature};
use super::meetings::{Meeting, meetings};
use crate::elections::{Count, status};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Link;

/// How many of the latest meetings the inbox checks for unsigned minutes.
const RECENT_MEETINGS: usize = 5;

/// Returns the minutes as plain text in the visitor's language. `signers` names the chair and the secretary.
pub(super) fn write(
    req: &RequestContext,
    group: &Group,
    meeting: &Meeting,
    agenda: &[&Proposal],
    signers: [String; 2],
    notes: Option<&str>,
) -> String {
    let words = &req.words;
    let [chair, secretary] = signers;
    let head = [
        say!(
            words,
            "minutes-title",
            title = words.foreign(&meeting.title)
        ),
        words.foreign(group.name()),
        words.full_moment(meeting.at),
        format!("{}: {chair}", req.t("field-chair")),
        format!("{}: {secretary}", req.t("field-secretary")),
    ];
    let items = (1_usize..)
        .zip(agenda)
        .map(|(number, one)| format!("{number}. {}", item(req, group, one).join("\n")));
    let notes = notes.map(|notes| format!("{}\n{notes}", req.t("minutes-notes-heading")));
    Vec::from_iter([head.join("\n")].into_iter().chain(items).chain(notes)).join("\n\n") + "\n"
}

fn item(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let (words, view) = (&req.words, &proposal.view);
    let mut lines = vec![format!(
        "{} (#{})",
        req.proposal_title(group, proposal),
        view.proposal
    )];
    for action in &proposal.content.actions {
        lines.push(say!(
            words,
            "minutes-action",
            action = without_group_addresses(&req.chain, &words.action_summary(action))
        ));
        // The summary of a replacement only introduces the new rules.
        if let Action::AmendCharter { .. } = action {
            lines.extend(words.action_in_full(action).into_iter().skip(1));
        }
    }
    lines.extend(status::kind(req, proposal));
    lines.extend(status::recusal(req, group, proposal));
    if let Some(receipt) = &proposal.receipt {
        let outcome = status::outcome(words, group, proposal)
            .unwrap_or_else(|| words.term("outcome", receipt.outcome.as_str()));
        lines.push(format!(
            "{outcome} ({})",
            words.full_moment(receipt.decided_at)
        ));
        lines.push(say!(
            words,
            "count-voted",
            part = status::turnout(proposal),
            all = view.electorate.seats
        ));
        lines.extend(
            status::choice_counts(req, proposal)
                .into_iter()
                .map(|(_, count)| count),
        );
        lines.extend(
            Count::of(req, group, proposal)
                .into_iter()
                .flat_map(Count::lines),
        );
    }
    lines.push(format!(
        "{}: {}",
        req.t("col-status"),
        status::cell(req, proposal).text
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
    let announcement = req.site.db.posts().get(meeting).await?;
    let group = req.group_at(&announcement.group)?;
    let member = req.membership_in(group)?;
    let own = member.seat;
    let is_own = signature
        .signatures
        .iter()
        .all(|one| own.holder.keys().contains(&one.wallet.key()));
    if member.home.address() != home || own.seat != signature.seat || !is_own {
        return Err(Refusal::forbidden("signature-foreign"));
    }
    if req.is_frozen_in(member.home) {
        return Err(Refusal::conflict("minutes-frozen"));
    }
    let record = MeetingRecord::load(req, group, meeting).await?;
    if record.message(group, &Author::of(&member)).as_ref() != Some(&signature.message) {
        return Err(Refusal::conflict("minutes-changed"));
    }
    record
        .save(
            req,
            group,
            req.t("minutes-signature"),
            &Entry::Signature(signature),
        )
        .await?;
    Ok(Answer::redirect(paths::meeting(group.address(), meeting)))
}

pub(super) fn download(group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Reply {
    let minutes = record
        .minutes
        .as_ref()
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let mut file = json!({ "group": group.address(), "text": minutes.text });
    for (office, signer) in &minutes.signers {
        file[*office] = json!(record.signature(group, signer));
    }
    Ok(Answer::File(
        format!("minutes-{}.json", meeting.id),
        format!("{file:#}").into(),
    ))
}

/// Returns the recent meetings whose minutes a member has yet to sign.
pub(crate) async fn unsigned(
    req: &RequestContext,
    member: &Membership<'_>,
) -> Result<Vec<Link>, Refusal> {
    let group = member.group();
    if member.home.is_frozen(member.seat.seat, req.now()) {
        return Ok(Vec::new());
    }
    let (mut past, mut links) = (meetings(req, group).await?, Vec::new());
    past.retain(|one| one.has_begun(req));
    for meeting in past.iter().rev().take(RECENT_MEETINGS) {
        if MeetingRecord::load(req, group, meeting.id)
            .await?
            .awaits(group, &Author::of(member))
        {
            let (label, href) = (
                req.words.foreign(&meeting.title),
                paths::meeting(group.address(), meeting.id),
            );
            links.push(Link { label, href });
        }
    }
    Ok(links)
}
