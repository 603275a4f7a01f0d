//! The list of a group's proposals, with its filter.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::msg::TextView;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::groups::state;
use folkmoot_services::groups::wording;

use crate::describe::{cards, status};
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::ui::{EmptyState, Form, Icon, Page, Pager, ProposalCard, Table, Text};

const COLUMNS: [&str; 4] = ["proposal", "status", "turnout", "until"];

#[derive(Template)]
#[template(path = "screens/proposals.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    filter: Form<'a>,
    proposals: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "proposals");
    unreadable(&mut page, group);
    let mut form = Form::filter(req);
    let wanted = form.term(
        "show",
        &["open", "unvoted", "passed", "failed", "joint"],
        |word| word,
    );
    let typed = form.line("search", usize::MAX).unwrap_or_default();
    let sought = Query::new(&typed);
    page.check(&form);
    let mut found = Vec::new();
    if !form.has_errors() {
        found = find(&page, group, wanted, &sought);
        export(&mut page, "proposals", group, found.iter().copied());
    }
    let (shown, pager) = page.paginate_lazily("proposals", found);
    state::load_in(req.services(), group, &shown).await?;
    page.screen(&Screen {
        req,
        filter: form,
        proposals: shown
            .into_iter()
            .map(|one| cards::proposal(req, group, one))
            .collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Vote,
            text: req.t("none-proposals"),
            action: None,
        },
    });
    page.finish()
}

/// Returns as many matching proposals as the page needs, newest first.
fn find<'a>(
    page: &Page<'_>,
    group: &'a Group,
    wanted: Option<&str>,
    sought: &Query,
) -> Vec<&'a Proposal> {
    let req = page.req;
    let own = req.seat_in(group).map(|seat| seat.seat);
    let is_wanted = |one: &&Proposal| match wanted {
        Some("open") => status::is_open(req, group, one),
        Some("unvoted") => own.is_some_and(|own| status::asks(req, group, one, own)),
        Some("passed") => matches!(
            decision_status(req, group, one),
            Some(Status::Passed | Status::Executed | Status::ExecutionFailed)
        ),
        Some("failed") => decision_status(req, group, one)
            .is_some_and(|status| status.is_final() && status != Status::Executed),
        Some(_) => wording::is_joint(one),
        None => true,
    };
    let candidates: Box<dyn Iterator<Item = &'a Proposal> + 'a> = match wanted {
        Some("open" | "unvoted") => Box::new(group.unfinished().rev()),
        _ => Box::new(group.proposals().rev()),
    };
    candidates
        .filter(is_wanted)
        .filter(|one| matches(req, group, one, sought))
        .take(page.rows_needed("proposals"))
        .collect()
}

/// A partner's vote counts as passed or not by its joint decision. Returns `None` if the visitor can't read that.
fn decision_status(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Status> {
    if !wording::is_partners_vote(proposal) {
        return Some(proposal.view.status);
    }
    let (_, decision) = req.model.original(group, proposal)?;
    Some(decision.view.status)
}

/// Searches the title, the description, and the names of the members that the proposal admits.
pub(crate) fn matches(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    sought: &Query,
) -> bool {
    if sought.is_empty() {
        return true;
    }
    // Verifying a mirror's text would hash it, which is too slow for every proposal in a search.
    let original = req.model.original(group, proposal);
    let content = &original.map_or(proposal, |(_, original)| original).content;
    let mut texts = vec![proposal.view.title.as_str()];
    if let TextView::Stored { text } = &content.text {
        texts.push(text);
    }
    texts.extend(content.actions.iter().filter_map(|action| match action {
        Action::AdmitSeat { seat } => Some(seat.name.as_str()),
        _ => None,
    }));
    sought.matches(&texts)
}

pub(crate) fn export<'a>(
    page: &mut Page<'_>,
    id: &'static str,
    group: &Group,
    proposals: impl Iterator<Item = &'a Proposal>,
) {
    let req = page.req;
    page.export(id, COLUMNS, proposals, |one| row(req, group, one));
}

pub(crate) fn table<'a>(
    page: &mut Page<'_>,
    id: &'static str,
    group: &Group,
    proposals: impl Iterator<Item = &'a Proposal>,
) -> Table {
    let req = page.req;
    page.table(id, COLUMNS, proposals, |one| row(req, group, one))
}

fn row(req: &RequestContext, group: &Group, proposal: &Proposal) -> [Text; 4] {
    let view = &proposal.view;
    let decided = proposal.receipt.as_ref().map(|receipt| receipt.decided_at);
    let (part, all) = (status::turnout(proposal), view.electorate.seats);
    [
        req.proposal_link(group, proposal),
        status::cell(req, group, proposal),
        folkmoot_words::say!(req.words, "of", part = part, all = all).into(),
        status::deadline(proposal)
            .or(decided)
            .map(|at| req.when(at))
            .unwrap_or_default(),
    ]
}

/// Warns about proposals that the journal can't decode, which are missing from every table.
pub(crate) fn unreadable(page: &mut Page<'_>, group: &Group) {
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
