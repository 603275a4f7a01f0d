//! An aggregate's history, and the hashes and proofs with which a member can verify it.

use askama::Template;
use folkmoot_commons::wire::Logged;
use folkmoot_commons::{Aggregate, Caller, Event, Fact, Proof};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;

use super::context::{PageContext, path};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Facts, Form, Link, Page, Progress, Table, Text, Timeline};

/// The most events in the timeline. The table under "Verify" has them all.
const MAX_STEPS: usize = 20;

/// The folded section with hashes and proofs.
#[derive(Template)]
#[template(path = "screens/agreement_proofs.html")]
pub(super) struct Verify<'v> {
    req: &'v RequestContext,
    is_open: bool,
    /// The exact terms that the cooperatives vote on, and their hash.
    terms: Option<(String, Facts)>,
    /// A resource's photo checksums, or a dispute's evidence.
    photos: Facts,
    /// The events and the proofs, for a visitor who may read them.
    tables: Vec<Table>,
    check: Option<Form<'v>>,
    download: Option<Link>,
}

impl askama::filters::HtmlSafe for Verify<'_> {}

/// Returns no events to a visitor whose cooperative is still applying to join.
pub(super) async fn events(
    ctx: &PageContext<'_>,
    aggregate: &Aggregate,
) -> Result<Vec<Logged>, Refusal> {
    if !ctx.caller.is_among(true, &[]) {
        return Ok(Vec::new());
    }
    Ok(ctx.hub.trails(&ctx.caller, &[aggregate.head.id]).await?)
}

/// Names an event as the history does, such as `2. Confirmed`.
pub(super) fn step_name(req: &RequestContext, event: &Event) -> String {
    let name = req.words.term("fact", event.fact.name());
    format!("{}. {name}", event.version)
}

pub(super) async fn build<'v>(
    ctx: &mut PageContext<'v>,
    aggregate: &Aggregate,
    events: Vec<Logged>,
) -> Result<(Timeline, Verify<'v>), Refusal> {
    let req = ctx.req;
    let caller = &ctx.caller;
    let head = &aggregate.head;
    let may_read = caller.is_among(true, &[]);
    let check = Form::new(req, "check-proofs");
    let mut proofs = Vec::new();
    let is_checked = check.is_sent();
    if may_read {
        for proof in &head.proofs {
            let holds = if is_checked {
                Some(ctx.hub.holds(proof, None).await?)
            } else {
                None
            };
            proofs.push((proof, holds));
        }
    }
    let timeline = timeline(req, &events);
    let photos = aggregate
        .resource()
        .map(|resource| resource.photos.join(" "));
    let mut attached = vec![("photos", Text::code(photos.unwrap_or_default()))];
    let evidence = aggregate
        .dispute()
        .into_iter()
        .flat_map(|dispute| &dispute.complaint.evidence);
    attached.extend(evidence.map(|said| ("evidence", Text::code(said))));
    let mut verify = Verify {
        req,
        is_open: is_checked || !req.query_param("trail").is_empty(),
        terms: head.motion.as_ref().map(|motion| {
            let hash = req.facts([("hash", Text::code(&motion.sha256))]);
            (motion.text.clone(), hash)
        }),
        photos: req.facts(attached),
        tables: Vec::new(),
        check: (may_read && !head.proofs.is_empty()).then_some(check),
        download: None,
    };
    if may_read {
        let page = &mut ctx.page;
        page.has_verify_fold = true;
        verify.tables = vec![
            events_table(page, caller, events),
            proofs_table(page, proofs),
        ];
        let file = path(format!("{}/trail.json", head.id));
        verify.download = Some(req.nav_link("commons-trail", file));
    }
    Ok((timeline, verify))
}

fn timeline(req: &RequestContext, events: &[Logged]) -> Timeline {
    let latest = events.iter().skip(events.len().saturating_sub(MAX_STEPS));
    let steps = latest.map(|Logged { event, .. }| {
        let mut what = step_name(req, event);
        if let Fact::Corrected(correction) = &event.fact {
            what = format!(
                "{what} ({}): {}",
                correction.version,
                req.words.foreign(&correction.reason)
            );
        }
        let actor = match (&event.fact, event.governance_approval.last()) {
            (Fact::PaymentMade(_), Some(payers_decision)) => payers_decision.cooperative,
            _ => event.initiator.cooperative,
        };
        let who = req.aggregate_link(actor).text;
        let detail = format!("{who} · {}", req.time(event.timestamp).text);
        (Progress::Done, what, detail)
    });
    Timeline(steps.collect())
}

fn events_table(page: &mut Page<'_>, caller: &Caller, events: Vec<Logged>) -> Table {
    let req = page.req;
    page.table(
        "trail",
        ["what", "cooperative", "when", "hash"],
        events,
        |logged| {
            let event = &logged.event;
            let by = logged.event.initiator;
            let note = match &event.fact {
                Fact::Corrected(correction) => {
                    format!(
                        "{}: {}",
                        correction.version,
                        req.words.foreign(&correction.reason)
                    )
                }
                Fact::PaymentMade(_) => {
                    (event.amount).map_or_else(String::new, |amount| req.exact_money(amount))
                }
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
            let what = Text::from(step_name(req, event));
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
                Text::code(format!("{:.12}", logged.hash)).valued(logged.hash),
            ]
        },
    )
}

/// Each proof comes with whether the chain has it, if the visitor asked for that check.
fn proofs_table(page: &mut Page<'_>, proofs: Vec<(&Proof, Option<bool>)>) -> Table {
    let req = page.req;
    page.table(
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
    )
}
