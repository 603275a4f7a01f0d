//! The page of one aggregate: its terms, each cooperative's decision, the next steps and the audit trail.

use folkmoot_commons::{Aggregate, Fact, Head, Motion, Status};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::context::{FormCommand, PageContext, path};
use super::terms::terms;
use super::{lists, resources, steps};
use crate::error::Refusal;
use crate::paths;
use crate::ui::{Block, Form, Text};

pub(super) async fn show(ctx: &mut PageContext<'_>, one: &Aggregate) -> Result<(), Refusal> {
    let (req, head) = (ctx.req, &one.head);
    ctx.begin(format!(
        "{}: {}",
        req.words.term("aggregate", one.kind().as_str()),
        req.aggregate_link(head.id).text
    ));
    let facts = facts(ctx, one);
    ctx.page.facts(facts);
    if let Some(resource) = one.resource().filter(|_| head.status == Status::Active) {
        resources::book(ctx, one, resource)?;
    }
    if let Some(motion) = &head.motion {
        deciding(ctx, head, motion);
    }
    steps::offer(ctx, one);
    let disputes = ctx.hub.read(|state| {
        state
            .disputes(head.id)
            .filter(|one| ctx.caller.sees(one))
            .cloned()
            .collect()
    });
    lists::table(ctx, "disputed", disputes);
    match ctx.caller.is_among(true, &[]) {
        true => trail(ctx, head).await,
        false => Ok(()),
    }
}

/// Returns the aggregate's status and terms.
pub(super) fn facts(ctx: &PageContext<'_>, one: &Aggregate) -> Vec<(&'static str, Text)> {
    let (req, head) = (ctx.req, &one.head);
    let first = [
        ("status", req.aggregate_status(head)),
        ("between", req.cooperatives(&head.participants)),
        ("amount", req.money(one.effective_amount())),
    ];
    let last = [
        ("awaiting", req.cooperatives(&head.awaiting)),
        (
            "lapses",
            head.lapses_at.map(|at| req.time(at)).unwrap_or_default(),
        ),
    ];
    first
        .into_iter()
        .chain(terms(ctx, one))
        .chain(last)
        .collect()
}

/// Shows each cooperative's decision in one table.
fn deciding(ctx: &mut PageContext<'_>, head: &Head, motion: &Motion) {
    let (req, hub) = (ctx.req, ctx.hub);
    let group_of = |id| req.read_commons(|state| req.model.group(state.group_of(id)?));
    ctx.page.table(
        "deciders",
        ["cooperative", "pays", "proposal", "status"],
        motion.deciders.clone(),
        |id| {
            let pays = motion
                .payments
                .iter()
                .find(|payment| payment.from == id)
                .map(|payment| payment.amount);
            let (link, status) = match group_of(id).zip(hub.deciding(motion, id)) {
                Some((group, it)) => (req.proposal_link(group, &it), req.status(it.view.status)),
                None => (req.say("commons-not-proposed"), Text::default()),
            };
            [req.aggregate_link(id), req.money(pays), link, status]
        },
    );
    let groups = hub.groups_of(&ctx.caller.wallet);
    if let Some(own) = hub
        .to_sign(head)
        .into_iter()
        .find(|one| groups.contains(&one.group))
    {
        ctx.add_form("put-to-vote", |_| {
            Some(FormCommand::Propose(
                own.group,
                hub.proposal_for(head, own.cooperative).ok()?,
            ))
        });
    }
    ctx.page.fold("commons-terms", |page| {
        page.facts([("hash", Text::code(&motion.sha256))]);
        page.add(Block::Verbatim(motion.text.clone()));
    });
}

async fn trail(ctx: &mut PageContext<'_>, head: &Head) -> Result<(), Refusal> {
    let (req, caller) = (ctx.req, &ctx.caller);
    let events = ctx.hub.trails(caller, &[head.id]).await?;
    ctx.page.table(
        "trail",
        ["what", "cooperative", "when", "hash"],
        events,
        |one| {
            let (event, by) = (&one.event, one.event.initiator);
            let note = match &event.fact {
                Fact::Corrected(it) => {
                    format!("{}: {}", it.version, req.words.foreign(&it.reason))
                }
                Fact::PaymentMade(_) => req.money(event.amount).text,
                _ => String::new(),
            };
            // A member's name is visible only within their own cooperative.
            let member = by.member.map_or_else(
                || req.say("commons-server"),
                |id| {
                    if caller.is_among(false, &[by.cooperative]) {
                        req.aggregate_link(id)
                    } else {
                        Text::default()
                    }
                },
            );
            let what = Text::from(format!(
                "{}. {}",
                event.version,
                req.words.term("fact", event.fact.name())
            ));
            let payment = event
                .amount
                .filter(|_| matches!(event.fact, Fact::PaymentMade(_)));
            let exports = req.money(payment).exports;
            [
                Text {
                    exports,
                    ..what.noted(note)
                },
                req.aggregate_link(by.cooperative).noted(member.text),
                req.time(event.timestamp),
                Text::code(format!("{:.12}", one.hash)).valued(one.hash),
            ]
        },
    );
    proofs(ctx, head).await
}

async fn proofs(ctx: &mut PageContext<'_>, head: &Head) -> Result<(), Refusal> {
    let req = ctx.req;
    let (check, mut proofs) = (Form::new(req, "check-proofs"), Vec::new());
    for proof in &head.proofs {
        proofs.push((
            proof,
            if check.is_sent() {
                Some(ctx.hub.holds(proof, None).await?)
            } else {
                None
            },
        ));
    }
    ctx.page.table(
        "proofs",
        ["cooperative", "proposal", "hash"],
        proofs,
        |(proof, holds)| {
            let record = Text::link(
                format!("{} #{}", req.group_link(&proof.group).text, proof.proposal),
                paths::proposal(&proof.group, ProposalId(proof.proposal)) + "/record",
            );
            let checked = holds.map(|holds| {
                req.say(if holds {
                    "commons-holds"
                } else {
                    "commons-broken"
                })
                .text
            });
            [
                req.aggregate_link(proof.cooperative),
                record.noted(say!(req.words, "block", height = proof.height)),
                Text::code(&proof.sha256).noted(checked.unwrap_or_default()),
            ]
        },
    );
    if !head.proofs.is_empty() {
        ctx.page.form(check);
    }
    ctx.page
        .text(req.link("commons-trail", path(format!("{}/trail.json", head.id))));
    Ok(())
}
