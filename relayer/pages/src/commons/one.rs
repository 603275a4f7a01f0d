//! The page of one aggregate: its terms, each cooperative's decision, the next steps and the audit trail.

use folkmoot_commons::{Aggregate, Fact, Head, Motion, Status};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::desk::{Desk, Wish, path};
use super::terms::terms;
use super::{lists, resources, steps};
use crate::intake::Refusal;
use crate::paths;
use crate::ui::{Block, Form, Text};

pub(super) async fn show(desk: &mut Desk<'_>, one: &Aggregate) -> Result<(), Refusal> {
    let (visit, head) = (desk.visit, &one.head);
    desk.begin(format!(
        "{}: {}",
        visit.words.term("aggregate", one.kind().as_str()),
        visit.aggregate_link(head.id).text
    ));
    let facts = facts(desk, one);
    desk.page.facts(facts);
    if let Some(resource) = one.resource().filter(|_| head.status == Status::Active) {
        resources::book(desk, one, resource)?;
    }
    if let Some(motion) = &head.motion {
        deciding(desk, head, motion);
    }
    steps::offer(desk, one);
    let disputes = desk.hub.read(|state| {
        state
            .disputes(head.id)
            .filter(|one| desk.caller.sees(one))
            .cloned()
            .collect()
    });
    lists::table(desk, "disputed", disputes);
    match desk.caller.is_among(true, &[]) {
        true => trail(desk, head).await,
        false => Ok(()),
    }
}

/// Returns the aggregate's status and terms.
pub(super) fn facts(desk: &Desk<'_>, one: &Aggregate) -> Vec<(&'static str, Text)> {
    let (visit, head) = (desk.visit, &one.head);
    let first = [
        ("status", visit.stage(head)),
        ("between", visit.cooperatives(&head.participants)),
        ("amount", visit.money(one.effective_amount())),
    ];
    let last = [
        ("awaiting", visit.cooperatives(&head.awaiting)),
        (
            "lapses",
            head.lapses_at.map(|at| visit.time(at)).unwrap_or_default(),
        ),
    ];
    first
        .into_iter()
        .chain(terms(desk, one))
        .chain(last)
        .collect()
}

/// Shows each cooperative's decision in one table.
fn deciding(desk: &mut Desk<'_>, head: &Head, motion: &Motion) {
    let (visit, hub) = (desk.visit, desk.hub);
    let group_of = |id| visit.in_commons(|state| visit.model.group(state.group_of(id)?));
    desk.page.table(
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
                Some((group, it)) => (
                    visit.proposal_link(group, &it),
                    visit.status(it.view.status),
                ),
                None => (visit.say("commons-not-proposed"), Text::default()),
            };
            [visit.aggregate_link(id), visit.money(pays), link, status]
        },
    );
    let groups = hub.groups_of(&desk.caller.wallet);
    if let Some(own) = hub
        .to_sign(head)
        .into_iter()
        .find(|one| groups.contains(&one.group))
    {
        desk.ask("put-to-vote", |_| {
            Some(Wish::Propose(
                own.group,
                hub.proposal_for(head, own.cooperative).ok()?,
            ))
        });
    }
    desk.page.fold("commons-terms", |page| {
        page.facts([("hash", Text::code(&motion.sha256))]);
        page.add(Block::Verbatim(motion.text.clone()));
    });
}

async fn trail(desk: &mut Desk<'_>, head: &Head) -> Result<(), Refusal> {
    let (visit, caller) = (desk.visit, &desk.caller);
    let events = desk.hub.trails(caller, &[head.id]).await?;
    desk.page.table(
        "trail",
        ["what", "cooperative", "when", "hash"],
        events,
        |one| {
            let (event, by) = (&one.event, one.event.initiator);
            let note = match &event.fact {
                Fact::Corrected(it) => {
                    format!("{}: {}", it.version, visit.words.foreign(&it.reason))
                }
                Fact::PaymentMade(_) => visit.money(event.amount).text,
                _ => String::new(),
            };
            // A member's name is visible only within their own cooperative.
            let member = by.member.map_or_else(
                || visit.say("commons-server"),
                |id| {
                    if caller.is_among(false, &[by.cooperative]) {
                        visit.aggregate_link(id)
                    } else {
                        Text::default()
                    }
                },
            );
            let what = Text::from(format!(
                "{}. {}",
                event.version,
                visit.words.term("fact", event.fact.name())
            ));
            let payment = event
                .amount
                .filter(|_| matches!(event.fact, Fact::PaymentMade(_)));
            let exports = visit.money(payment).exports;
            [
                Text {
                    exports,
                    ..what.noted(note)
                },
                visit.aggregate_link(by.cooperative).noted(member.text),
                visit.time(event.timestamp),
                Text::code(format!("{:.12}", one.hash)).valued(one.hash),
            ]
        },
    );
    proofs(desk, head).await
}

async fn proofs(desk: &mut Desk<'_>, head: &Head) -> Result<(), Refusal> {
    let visit = desk.visit;
    let (check, mut proofs) = (Form::new(visit, "check-proofs"), Vec::new());
    for proof in &head.proofs {
        proofs.push((
            proof,
            if check.is_sent() {
                Some(desk.hub.holds(proof, None).await?)
            } else {
                None
            },
        ));
    }
    desk.page.table(
        "proofs",
        ["cooperative", "proposal", "hash"],
        proofs,
        |(proof, holds)| {
            let record = Text::link(
                format!(
                    "{} #{}",
                    visit.group_link(&proof.group).text,
                    proof.proposal
                ),
                paths::proposal(&proof.group, ProposalId(proof.proposal)) + "/record",
            );
            let checked = holds.map(|holds| {
                visit
                    .say(if holds {
                        "commons-holds"
                    } else {
                        "commons-broken"
                    })
                    .text
            });
            [
                visit.aggregate_link(proof.cooperative),
                record.noted(say!(visit.words, "block", height = proof.height)),
                Text::code(&proof.sha256).noted(checked.unwrap_or_default()),
            ]
        },
    );
    if !head.proofs.is_empty() {
        desk.page.form(check);
    }
    desk.page
        .text(visit.link("commons-trail", path(format!("{}/trail.json", head.id))));
    Ok(())
}
