//! The printable record of a decision, and its download.

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_hub::Download;
use folkmoot_journal::{Group, Proposal, Record};
use folkmoot_rules::Outcome;
use folkmoot_services::deciding::offices::office_of;
use folkmoot_services::groups::state;

use super::aftermath::Aftermath;
use super::results::Results;
use super::tables;
use crate::describe::description::Description;
use crate::describe::effects::Effects;
use crate::describe::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Facts, Page, Table, Text};

/// The largest electorate that a record lists whole without being asked to.
const MAX_LISTED: u32 = 100;

#[derive(Template)]
#[template(path = "screens/record.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Whether the lists of members are split into pages.
    is_paged: bool,
    facts: Facts,
    description: Description,
    effects: Effects<'a>,
    results: Results<'a>,
    requirements: Facts,
    aftermath: Aftermath<'a>,
    ballots: [Table; 2],
    /// This and the fields below are folded under "Verify".
    identifiers: Facts,
    exact_actions: Vec<Text>,
    transactions: Table,
    steps: Table,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, decided) = req.proposal()?;
    let receipt = decided
        .receipt
        .as_ref()
        .ok_or_else(|| Refusal::missing("undecided"))?;
    state::load(req.services(), &[(group, decided)]).await?;
    let mut page = Page::named(req, "record");
    page.has_verify_fold = true;
    page.shows_all_rows =
        decided.view.electorate.seats <= MAX_LISTED || req.query_param("rows") == "all";
    let outcome = match status::outcome(&req.words, group, decided) {
        _ if status::is_stopped(decided) && receipt.outcome == Outcome::Passed => {
            req.t("outcome-stopped")
        }
        Some(outcome) => outcome,
        None => req.words.term("status", receipt.outcome.as_str()),
    };
    let head = [
        ("proposal", req.proposal_link(group, decided)),
        ("group", req.group_link(group.address())),
        ("outcome", Text::from(outcome).styled("lead")),
        // The status can differ from the outcome, after a veto or a failed payment.
        ("status", status::cell(req, group, decided)),
        ("decided", req.words.full_moment(receipt.decided_at).into()),
        ("version", Text::of(receipt.version)),
    ];
    let identifiers = [
        ("chain", Text::code(&receipt.chain_id)),
        ("address", Text::code(group.address())),
    ];
    let mut effects = Effects::of(req, group, decided);
    effects.fold_addresses();
    let mut results = Results::of(req, group, decided);
    results.record = None;
    let aftermath = Aftermath::of(&mut page, group, decided);
    let [cast, silent, transactions] = tables::ballots(&mut page, group, decided);
    let mut facts = req.facts(head.into_iter().chain(origin(req, group, decided)));
    if let Some(office) = office_of(decided) {
        facts.0.push((
            req.t("rules-column-who"),
            req.words.preset_label(office).into(),
        ));
    }
    let screen = Screen {
        req,
        is_paged: !page.shows_all_rows,
        facts,
        description: Description::of(req, group, decided),
        exact_actions: effects.take_exact_lines(),
        effects,
        results,
        requirements: tables::requirements(req, decided),
        aftermath,
        ballots: [cast, silent],
        identifiers: req.facts(
            identifiers
                .into_iter()
                .chain(tables::identifiers(req, decided)),
        ),
        transactions,
        steps: tables::steps(&mut page, group, decided),
    };
    page.screen(&screen);
    page.finish()
}

/// Returns who opened the proposal, and when.
fn origin(req: &RequestContext, group: &Group, proposal: &Proposal) -> [(&'static str, Text); 2] {
    let view = &proposal.view;
    let by = match &view.origin {
        Origin::Own { seat } => ("proposer", req.seat_link(group, *seat)),
        Origin::Outside { .. } => ("proposer", req.say("proposer-outside")),
        Origin::Mirror {
            group, proposal, ..
        }
        | Origin::Review {
            group, proposal, ..
        } => {
            let href = req
                .model
                .group(group)
                .map(|_| paths::proposal(group, *proposal));
            (
                "asked-by",
                Text {
                    href: href.unwrap_or_default(),
                    ..req.group_link(group)
                },
            )
        }
    };
    [by, ("opened", req.words.full_moment(view.opened_at).into())]
}

pub(crate) async fn download(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    // A record must hash to its receipt, so it has a private group's references in place of its texts.
    let on_chain = group.on_chain().proposal(proposal.view.proposal);
    let record = on_chain.and_then(|one| Record::of(&req.chain, group.on_chain(), one));
    let record = record.ok_or_else(|| Refusal::missing("undecided"))?;
    let mut file = serde_json::json!(record);
    if let Some(signer) = req.site.group_signer(group.address()) {
        let chain_id = &req.site.settings.chain_id;
        if let Err(error) = Download::Record
            .sign(&mut file, chain_id, group, &*signer)
            .await
        {
            tracing::warn!(%error, "a decision's record is sent unsigned");
        }
    }
    let name = format!("decision-{}.json", proposal.view.proposal);
    Ok(Answer::File(name, format!("{file:#}").into()))
}
