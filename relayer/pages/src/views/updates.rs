//! Words the recent events that a member should hear of.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::membership::{Membership, group_in_seat, stayed_to_the_end};
use folkmoot_services::updates::{self, Event, RECENT};
use folkmoot_words::say;

use crate::discussion::recent_topics;
use crate::elections::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// Returns the key, the linked sentence and the Unix time of each update.
pub(super) async fn of(
    req: &RequestContext,
    member: &Membership<'_>,
) -> Result<Vec<(String, Link, u64)>, Refusal> {
    let group = member.group();
    let mut all = Vec::new();
    for update in updates::of(req.services(), member) {
        all.push((update.key, describe(req, group, &update.event), update.at));
    }
    if req.signed_in().is_some() {
        all.extend(crate::books::announcements(req, group));
        let since = req.clock().saturating_sub(RECENT.0);
        for (link, at) in recent_topics(req, group, since).await? {
            all.push((format!("update{}", link.href), link, at));
        }
    }
    Ok(all)
}

fn describe(req: &RequestContext, group: &Group, event: &Event<'_>) -> Link {
    let words = &req.words;
    let title = |proposal| say!(words, "quoted", text = req.proposal_title(group, proposal));
    let page = |proposal: &Proposal| paths::proposal(group.address(), proposal.view.proposal);
    match *event {
        Event::Result(proposal) => Link {
            label: say!(
                words,
                "update-result",
                title = title(proposal),
                outcome = outcome(req, group, proposal)
            ),
            href: page(proposal),
        },
        Event::FailedExecution(proposal) => Link {
            label: say!(words, "update-failed", title = title(proposal)),
            href: page(proposal),
        },
        Event::Concern { overseer, proposal } => Link {
            label: say!(
                words,
                "update-concern",
                group = req.group_label(overseer),
                title = title(proposal)
            ),
            href: page(proposal),
        },
        Event::Debt {
            payer,
            payee,
            amount,
        } => Link {
            label: say!(
                words,
                "update-debt",
                payer = req.group_label(payer),
                payee = req.group_label(payee),
                amount = words.money(amount)
            ),
            href: paths::below(group.address(), "books"),
        },
        Event::Departure { joint, seat } if stayed_to_the_end(joint, seat) => Link {
            label: say!(words, "joint-group-ended", group = req.group_label(joint)),
            href: paths::group(joint.address()),
        },
        Event::Departure { joint, seat } => {
            let partner = match group_in_seat(&req.chain, seat) {
                Some(partner) => req.group_label(partner),
                None => words.foreign(&seat.name),
            };
            Link {
                label: say!(
                    words,
                    "update-departure",
                    partner = partner,
                    group = req.group_label(joint)
                ),
                href: paths::group(group.address()),
            }
        }
    }
}

fn outcome(req: &RequestContext, group: &Group, proposal: &Proposal) -> String {
    let view = &proposal.view;
    if view.status == Status::Vetoed {
        return req.status(view.status).text;
    }
    status::outcome(&req.words, group, proposal)
        .unwrap_or_else(|| req.words.term("status", view.outcome.as_str()))
}
