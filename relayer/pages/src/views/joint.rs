//! Shows a joint proposal with its tree of mirrors.

use folkmoot_api::msg::{AskState, AskView, Origin};
use folkmoot_journal::{Group, Proposal};
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Page, Text};

/// The most groups of a tree on one page. Each group's own page shows its branch.
const MAX_SHOWN: usize = 200;

/// Shows the vote that a mirror sends up, and the member groups that the proposal has asked.
pub(super) fn tree(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    if proposal.mirrors().is_some() {
        page.heading("vote-above");
        upwards(page, proposal);
    }
    if !proposal.asks.is_empty() {
        page.heading("groups-asked");
        branches(page, group, proposal, &mut { MAX_SHOWN });
    }
}

fn branches(page: &mut Page<'_>, group: &Group, joint: &Proposal, room: &mut usize) {
    let (req, words) = (page.req, &page.req.words);
    let Some(left) = room.checked_sub(joint.asks.len()) else {
        return;
    };
    *room = left;
    page.cards(&joint.asks, |page, ask| {
        match mirror(req, group, joint, ask) {
            Some((below, mirror)) => {
                let view = &mirror.view;
                page.text(
                    Text::link(
                        words.foreign(below.name()),
                        paths::proposal(below.address(), view.proposal),
                    )
                    .styled("lead"),
                );
                let tests = words
                    .tests(&view.rule, &view.electorate, &view.tally)
                    .into_iter();
                let tests = tests.map(|test| {
                    format!(
                        "{} {} {}",
                        test.name,
                        if test.is_met { '✓' } else { '✗' },
                        test.detail
                    )
                });
                page.facts([
                    (
                        "status",
                        req.status(view.status)
                            .noted(tests.collect::<Vec<_>>().join(" · ")),
                    ),
                    (
                        "until",
                        mirror.until().map(|at| req.when(at)).unwrap_or_default(),
                    ),
                ]);
                upwards(page, mirror);
                branches(page, below, mirror, room);
            }
            None => {
                let (key, reason) = match &ask.state {
                    AskState::Waiting {} => ("ask-waiting", None),
                    AskState::Asked { .. } => ("ask-elsewhere", None),
                    AskState::Failed { reason } => ("ask-failed", Some(reason)),
                    AskState::NotAsked { reason } => ("ask-never", reason.as_ref()),
                };
                page.text(req.seat_link(group, ask.seat).styled("lead"));
                page.text(
                    req.say(key).noted(
                        reason
                            .map(|reason| words.foreign(reason))
                            .unwrap_or_default(),
                    ),
                );
            }
        }
    });
}

fn mirror<'v>(
    req: &'v RequestContext,
    group: &Group,
    joint: &Proposal,
    ask: &AskView,
) -> Option<(&'v Group, &'v Proposal)> {
    let below = req
        .model
        .group(&ask.group)
        .filter(|_| matches!(ask.state, AskState::Asked { .. }))?;
    Some((
        below,
        below.mirror_of(group.address(), joint.view.proposal)?,
    ))
}

/// Shows a mirror's vote in the joint group, or the deadline for casting it, and how the result is translated.
fn upwards(page: &mut Page<'_>, Proposal { view, .. }: &Proposal) {
    let (req, words) = (page.req, &page.req.words);
    match (&view.roll_up, &view.origin) {
        (Some(up), _) => {
            let fate = say!(
                words,
                format!("verdict-{}", up.verdict.as_str()),
                at = words.instant(up.at)
            );
            page.facts([(
                "signal",
                Text::from(words.upstream_ballot(&up.ballot))
                    .styled("lead")
                    .noted(fate),
            )]);
        }
        (None, Origin::Mirror { deadline, .. } | Origin::Review { deadline, .. }) => {
            page.facts([("buffer", req.when(*deadline))])
        }
        (None, _) => {}
    }
    if let Some(translation) = &view.translation {
        page.fold("translation", |page| {
            page.list(words.translation(&view.rule, translation))
        });
    }
}

/// Links to the mirror in which the visitor can vote on a joint proposal, if they belong to a member group.
pub(super) fn own_mirror(req: &RequestContext, group: &Group, joint: &Proposal) -> Option<Text> {
    let is_it = |(home, original): (&Group, &Proposal)| {
        home.address() == group.address() && original.view.proposal == joint.view.proposal
    };
    req.model
        .seats_of(req.wallet.as_ref()?.key())
        .find_map(|(own, _)| {
            let mirror = own.proposals().rfind(|one| {
                one.mirrors().is_some() && req.model.original(own, one).is_some_and(is_it)
            })?;
            Some(Text::link(
                say!(
                    req.words,
                    "vote-below",
                    group = req.words.foreign(own.name())
                ),
                paths::proposal(own.address(), mirror.view.proposal),
            ))
        })
}
