//! The list of a group's proposals, with its filter.

use folkmoot_chain::folded;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "proposals");
    unreadable(&mut page, group);
    page.buttons([req.link("page-propose", paths::below(group.address(), "propose"))]);
    let mut form = Form::filter(req);
    let wanted = form.term(
        "show",
        &["open", "unvoted", "passed", "failed", "joint"],
        |word| word,
    );
    let sought = folded(&form.line("search", usize::MAX).unwrap_or_default());
    if !page.filter(form) {
        return page.finish();
    }
    let own = req.seat_in(group).map(|seat| seat.seat);
    let is_wanted = |one: &&Proposal| match wanted {
        Some("open") => one.until().is_some(),
        Some("unvoted") => own.is_some_and(|own| one.waits_for(own)),
        Some("passed") => matches!(
            one.view.status,
            Status::Passed | Status::Executed | Status::ExecutionFailed
        ),
        Some("failed") => one.view.status.is_final() && one.view.status != Status::Executed,
        Some(_) => one.mirrors().is_some() || !one.asks.is_empty(),
        None => true,
    };
    let found = group
        .proposals()
        .rev()
        .filter(is_wanted)
        .filter(|one| folded(&one.view.title).contains(&sought));
    table(&mut page, "proposals", group, found);
    page.finish()
}

pub(super) fn table<'a>(
    page: &mut Page<'_>,
    id: &'static str,
    group: &Group,
    proposals: impl Iterator<Item = &'a Proposal>,
) {
    let req = page.req;
    page.table(
        id,
        ["proposal", "status", "turnout", "until"],
        proposals,
        |one| {
            let (view, decided) = (
                &one.view,
                one.receipt.as_ref().map(|receipt| receipt.decided_at),
            );
            let turnout = folkmoot_words::say!(
                req.words,
                "of",
                part = view.tally.seats.present(),
                all = view.electorate.seats
            );
            [
                req.proposal_link(group, one),
                req.status(view.status),
                turnout.into(),
                one.until()
                    .or(decided)
                    .map(|at| req.when(at))
                    .unwrap_or_default(),
            ]
        },
    );
}

/// Warns about proposals that the journal can't decode, which are missing from every table.
pub(super) fn unreadable(page: &mut Page<'_>, group: &Group) {
    let (words, all) = (&page.req.words, &group.state.unreadable);
    if !all.is_empty() {
        let proposals = words.list(all.iter().map(|id| format!("#{id}")));
        page.warning(folkmoot_words::say!(
            words,
            "proposals-unreadable",
            group = words.quoted(group.name()),
            proposals = proposals
        ));
    }
}
