//! Words a meeting's minutes from the record of its votes, and links to those that await a signature.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::group_names::without_group_addresses;
use folkmoot_services::meetings::{self, MinutesContent, Signature};
use folkmoot_words::say;

use crate::elections::{Count, status};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Link;

/// Returns the minutes as plain text in the visitor's language.
pub(crate) fn write(req: &RequestContext, group: &Group, content: &MinutesContent<'_>) -> String {
    let words = &req.words;
    let MinutesContent {
        meeting,
        agenda,
        chair,
        secretary,
        notes,
    } = content;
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
        .map(|(number, proposal)| format!("{number}. {}", item(req, group, proposal).join("\n")));
    let notes = notes.map(|notes| format!("{}\n{notes}", req.t("minutes-notes-heading")));
    Vec::from_iter([head.join("\n")].into_iter().chain(items).chain(notes)).join("\n\n") + "\n"
}

fn item(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let words = &req.words;
    let view = &proposal.view;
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
    let group = meetings::add_signature(req.services(), home, meeting, signature).await?;
    Ok(Answer::redirect(paths::meeting(group.address(), meeting)))
}

/// Returns the recent meetings whose minutes a member has yet to sign.
pub(crate) async fn unsigned(req: &RequestContext, group: &Group) -> Result<Vec<Link>, Refusal> {
    let unsigned = meetings::unsigned(req.services(), group).await?;
    let links = unsigned.iter().map(|meeting| Link {
        label: req.words.foreign(&meeting.title),
        href: paths::meeting(group.address(), meeting.id),
    });
    Ok(links.collect())
}
