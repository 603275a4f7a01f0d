//! The forms with which members make proposals, or act without a vote.

mod actions;
mod coop_leaving;
mod direct;
mod links;
mod menu;
mod prepared;
mod title;

use folkmoot_api::action::{Action, Bill};
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Standing, Text as Written, TextView};
use folkmoot_journal::Group;
use folkmoot_services::books::summary_for_other_sites;
use folkmoot_services::federation::own_coop;
use folkmoot_words::say;

use crate::describe::{deciders, partners, titles};
use crate::error::Refusal;
use crate::meetings::motions::add_meeting_field;
use crate::members::voting_rights;
use crate::money::{pay_in, payments};
use crate::request::{Answer, Reply, RequestContext};
use crate::rules::updates::Update;
use crate::rules::{document, editor, keys, updates};
use crate::signing::MAX_TEXT;
use crate::ui::{Form, FormScreen, Page, Text};
use crate::ventures::silent_partners;
use crate::{committees, discussion, elections, oversight, paths, signing};

pub(crate) use menu::show as menu;

/// Shows and handles the form for one kind of proposal.
pub(crate) async fn propose(req: &RequestContext) -> Reply {
    let (group, kind, words) = (req.group()?, req.segment("kind"), &req.words);
    if !words.knows(&format!("propose-{kind}")) {
        return Err(Refusal::missing("no-such-path"));
    }
    if let Some(form) = detour(req, group, kind).await? {
        return Ok(form);
    }
    let kind = if editor::replaces_form(req) {
        "rule"
    } else {
        kind
    };
    let mut page = Page::new(req, proposal_heading(req, kind));
    let mut form = Form::new(req, "review").prefilled();
    let wallet = req.wallet.as_ref();
    if wallet.is_some_and(|wallet| signing::demo_key::key_of(req, wallet).is_some()) {
        form.relabel(req.t("submit-proposal"));
    }
    if !discussion::polls::fill_in(&mut page, &mut form, group).await? {
        return page.finish();
    }
    discussion::threads::fill_in(&mut form, group).await?;
    document::fill_in(&mut form, group).await?;
    let spec = spec(&mut form, group, kind)?;
    if kind == "statement" && req.amended(group).is_none() {
        signing::deciders::ask(&mut form, group);
    }
    add_meeting_field(&mut form, group).await;
    let mut intro = introduction(req, group, kind);
    if req.proposer_in(group).is_err() {
        signing::keep_form_and_ask_for_wallet(&mut page).await;
        return page.finish();
    }
    // An update may upload a contract, at the host's expense.
    if Update::of_kind(kind).is_some() && signing::require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    intro.extend(req.proposing_note(group));
    signing::warn_unless_proposer(&mut page, group);
    if req.signed_in().is_some() && group.remote().is_none() {
        form.button("draft");
    }
    let spec = keep_sources(&mut page, &mut form, group, kind, spec).await;
    match add_contracts(&mut page, group, kind, spec).await? {
        Some(spec) if req.form_value("button") == "draft" => {
            page.attempt(discussion::share_draft(req, group, spec).await)
        }
        Some(proposal) => {
            page.attempt(match req.amended(group) {
                Some(old) => signing::amend(req, group, old.view.proposal, proposal).await,
                None => signing::propose(req, group, proposal).await,
            });
        }
        None => {}
    }
    if kind == "rule" {
        editor::show(&mut page, group, form, intro);
        return page.finish();
    }
    let mut screen = FormScreen::new(form).intro(intro);
    screen.tabs = tabs(req, group, kind);
    screen.show_on(&mut page);
    page.finish()
}

fn proposal_heading(req: &RequestContext, kind: &str) -> String {
    if kind == "document" && document::confirms_purpose(req) {
        return req.t("purpose-propose");
    }
    req.words.term("propose", kind)
}

fn introduction(req: &RequestContext, group: &Group, kind: &str) -> Vec<String> {
    let caution = Update::of_kind(kind).and_then(|update| update.caution(req, group));
    let caution = caution.or_else(|| committees::forms::caution(req, group, kind));
    let caution = caution.or_else(|| keys::caution(req, group, kind));
    let caution =
        caution.or_else(|| deciders::readmission(req, group).filter(|_| kind == "remove"));
    about(req, group.address(), kind)
        .into_iter()
        .chain(committees::forms::source_note(req, group, kind))
        .chain(caution)
        .chain(prepared::describe(req, group, kind))
        .collect()
}

/// Stores a valid form's uploaded document, and its link to a thread. If that fails, shows why and returns `None`.
async fn keep_sources(
    page: &mut Page<'_>,
    form: &mut Form<'_>,
    group: &Group,
    kind: &str,
    spec: Option<ProposalSpec>,
) -> Option<ProposalSpec> {
    let req = page.req;
    let spec = form.submitted(spec)?;
    let stored = async {
        if kind == "document" {
            document::keep_upload(req, group).await?;
        }
        discussion::threads::note_proposal(req, group, &spec.title, Some(&spec)).await
    };
    let stored = stored.await;
    match stored {
        Ok(()) => Some(spec),
        Err(refusal) => {
            page.refuse_form(form, &refusal);
            None
        }
    }
}

/// Completes a valid form with any contract that has to be found or uploaded first.
async fn add_contracts(
    page: &mut Page<'_>,
    group: &Group,
    kind: &str,
    sent: Option<ProposalSpec>,
) -> Result<Option<ProposalSpec>, Refusal> {
    match (Update::of_kind(kind), sent) {
        (Some(update), Some(spec)) => Ok(update.complete(page, group, spec).await),
        (_, sent) => elections::forms::add_ballot_box(page.req, sent).await,
    }
}

/// Offers the group's software updates to a visitor who could propose them.
pub(crate) async fn offer_updates(page: &mut Page<'_>, group: &Group) {
    if page.req.proposer_in(group).is_ok() {
        updates::offer(page, group).await;
    }
}

fn tabs(req: &RequestContext, group: &Group, kind: &str) -> Vec<(Text, bool)> {
    let mut tabs = match kind {
        "election" => elections::forms::tabs(req, group),
        _ => Vec::new(),
    };
    for name in [paths::MEETING, discussion::threads::PARAMETER] {
        if let Ok(id) = req.query_param(name).parse::<i64>() {
            // Each link has a query already.
            for (link, _) in &mut tabs {
                link.href = format!("{}&{name}={id}", link.href);
            }
        }
    }
    tabs
}

/// Returns a redirect if the group has no use for this form now.
async fn detour(
    req: &RequestContext,
    group: &Group,
    kind: &str,
) -> Result<Option<Answer>, Refusal> {
    if let Some(update) = Update::of_kind(kind)
        && !update.is_available(req, group).await?
    {
        return Ok(Some(Answer::redirect(paths::group(group.address()))));
    }
    if kind == paths::PREPARED {
        return prepared::open_proposal(req, group);
    }
    Ok(other_form(req, group, kind))
}

/// Returns a redirect if the group must use another form, or has to set something up first.
fn other_form(req: &RequestContext, group: &Group, kind: &str) -> Option<Answer> {
    match kind {
        "cycle" if !req.uses_coins(group) => Some(funding_form(group, "round")),
        "spend" => request_form(req, group),
        _ if elections::forms::is_unavailable(req, group, kind) => {
            Some(Answer::redirect(paths::below(group.address(), "elections")))
        }
        _ => None,
    }
}

fn funding_form(group: &Group, step: &str) -> Answer {
    Answer::redirect(paths::below(group.address(), &format!("funding/{step}")))
}

/// Sends a member of a group that keeps books to the form that pays by name. A link that names an address keeps its form.
fn request_form(req: &RequestContext, group: &Group) -> Option<Answer> {
    let is_blank = req.posted.is_empty()
        && ["to", "amends"]
            .iter()
            .all(|name| req.query_param(name).is_empty());
    req.books_denom(group)
        .filter(|_| is_blank && req.proposer_in(group).is_ok())?;
    let fields = [
        ("title", "title"),
        ("text", "text"),
        ("pay-from", "role"),
        ("thread", "thread"),
        (paths::MEETING, paths::MEETING),
    ];
    let fields = fields.map(|(name, source)| (name, req.query_param(source)));
    let fields: Vec<_> = fields
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .collect();
    Some(Answer::redirect(paths::with(
        &paths::below(group.address(), "payments/new"),
        &fields,
    )))
}

/// Completes a form that words its own title.
fn with_description(
    form: &mut Form<'_>,
    titled: Option<(String, Vec<Action>)>,
) -> Option<ProposalSpec> {
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    let (title, actions) = titled?;
    Some(ProposalSpec {
        title,
        text: text.map_or(Written::None, Written::Stored),
        actions,
        parties: Vec::new(),
    })
}

fn spec(form: &mut Form<'_>, group: &Group, kind: &str) -> Result<Option<ProposalSpec>, Refusal> {
    if kind == partners::REMOVE_SILENT {
        return silent_partners::read(form, group);
    }
    if let Some(read) = committees::forms::reader(kind) {
        let titled = read(form, group);
        return Ok(with_description(form, titled));
    }
    let old = form.req.amended(group);
    if let Some(old) = old {
        form.preset("title", &old.view.title);
        if let TextView::Stored { text } = &old.content.text {
            form.preset("text", text);
        }
    }
    let title = title::read(form, group, kind);
    let actions = match (
        actions::KINDS
            .iter()
            .chain(&elections::forms::ALL)
            .find(|(name, _)| *name == kind),
        old,
    ) {
        (Some(("statement", _)), _) => Some(Vec::new()),
        (Some(("rule", _)), _) => editor::actions(form, group),
        (Some(("spend-several", _)), _) => payments::several(form, group),
        (Some(("suspend", _)), _) => voting_rights::read(form, group, Standing::Observer),
        (Some(("restore-vote", _)), _) => voting_rights::read(form, group, Standing::Core),
        (Some(("appoint-house", _)), _) => oversight::forms::appoint(form, group),
        (Some((_, read)), _) => read(form, group).map(|action| vec![action]),
        (None, _) if Update::of_kind(kind).is_some() => Some(Vec::new()),
        (None, _) if kind == paths::PREPARED => Some(prepared::actions(form.req)?),
        (None, Some(old)) if kind == "reword" => Some(old.content.actions.clone()),
        (None, _) => return Err(Refusal::missing("no-such-path")),
    };
    if actions
        .as_ref()
        .is_some_and(|actions| Bill::of(actions).is_err())
    {
        form.add_error("amount", say!(form.req.words, "fault-zero"));
    }
    // The chain has no names for non-members. Putting the name in the text makes it part of what is voted on.
    let payee = (kind == "spend")
        .then(|| form.optional(|form| form.line("payee-name", MAX_TITLE)))
        .flatten()
        .map(|name| say!(form.req.words, "payee-is", name = name));
    let cx = form.req.services();
    let vetoed =
        (actions.as_deref()).and_then(|actions| summary_for_other_sites(cx, group, actions));
    let text = payee
        .into_iter()
        .chain(vetoed)
        .chain(form.optional(|form| form.lines("text", MAX_TEXT)))
        .reduce(|payee, text| format!("{payee}\n\n{text}"))
        .map_or(Written::None, Written::Stored);
    let name = match form.raw("built-in-role") {
        "" => form.text("name"),
        role => form.req.words.preset_text(role),
    };
    Ok(actions.map(|actions| ProposalSpec {
        title: title.unwrap_or_else(|| titles::write(form.req, kind, &name, &actions)),
        text,
        actions,
        parties: old.map(|old| old.view.parties.clone()).unwrap_or_default(),
    }))
}

/// Shows and handles the form for a direct action. The member signs an order, or the relayer sends a permissionless
/// message.
pub(crate) async fn act(req: &RequestContext) -> Reply {
    let (group, kind) = (group_to_act_in(req)?, req.segment("kind"));
    if let Some(form) = form_in_books(req, group, kind) {
        return Ok(form);
    }
    if kind == "add-wallet" {
        return Box::pin(crate::devices::screen::show(req)).await;
    }
    if let Some(own) = own_coop(req.services(), group).filter(|_| kind == "leave") {
        return Box::pin(coop_leaving::show(req, group, own)).await;
    }
    if matches!(kind, "contribute" | "stake") {
        return pay_in::show(req, group, kind).await;
    }
    let find = |all: &'static [direct::Kind]| all.iter().find(|(name, _)| *name == kind);
    let (_, read) = find(direct::ORDERS)
        .or(find(direct::CALLS))
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    let is_call = find(direct::CALLS).is_some();
    let mut page = Page::new(req, req.words.term("act", kind));
    let mut form = Form::new(req, if is_call { "call" } else { "review" }).prefilled();
    let message = read(&mut form, group);
    // A former member still has claims, and a wallet that is being added has no seat yet.
    let seat = req
        .wallet
        .as_ref()
        .and_then(|wallet| group.state.seats.last_of(wallet.key()));
    let wallet = if kind == "confirm-wallet" {
        form.linked_key()
    } else {
        req.wallet.clone()
    };
    if seat.is_none() && kind != "confirm-wallet" {
        signing::keep_form_and_ask_for_wallet(&mut page).await;
        return page.finish();
    }
    if is_call && signing::require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    match (form.submitted(message.zip(wallet)), seat) {
        (Some((message, _)), Some(seat)) if is_call => {
            let call = req
                .site
                .intake
                .sponsor_call(group.address(), seat.seat, &message);
            let height = Box::pin(call).await.map_err(Refusal::from);
            req.site.model_at(*height.as_ref().unwrap_or(&0)).await;
            let next = paths::below(group.address(), page_after(&message));
            page.attempt(height.map(|_| Answer::redirect(next)));
        }
        (Some((message, wallet)), _) => {
            let name = format!("act-{kind}");
            page.attempt(signing::order(req, group, &wallet, message, name, form.summary()).await);
        }
        (None, _) => {}
    }
    if kind == "leave" {
        warn_before_leaving(&mut page, group).await;
    }
    let mut screen = FormScreen::new(form).intro(about(req, group.address(), kind));
    if kind == "delegate" {
        screen = screen.intro(crate::members::delegations::cap_in_words(req, group));
    }
    screen.show_on(&mut page);
    page.finish()
}

async fn warn_before_leaving(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let own = req.seat_in(group);
    if let Some(warning) = own.and_then(|own| partners::last_representative(req, group, own.seat)) {
        page.warning(warning);
    }
    crate::invitations::overview::warn_before_leaving(page, group);
    crate::books::funding::warn_before_leaving(page, group).await;
}

/// Returns the way to the books' own form for an action, if the group has one.
fn form_in_books(req: &RequestContext, group: &Group, kind: &str) -> Option<Answer> {
    let step = match kind {
        "spend-allowance" => return request_form(req, group),
        "stake" => "pay-in",
        "pledge" => "commit",
        "take-stake" => "take-back",
        _ => return None,
    };
    (!req.uses_coins(group)).then(|| funding_form(group, step))
}

/// A former member or a new device can't read a private group, but their forms need only what the chain shows anybody.
fn group_to_act_in(req: &RequestContext) -> Result<&Group, Refusal> {
    let is_for_outsiders = matches!(
        req.segment("kind"),
        "pay-out" | "pay-claim" | "confirm-wallet"
    );
    let public = req
        .chain
        .group(req.segment("group"))
        .filter(|_| is_for_outsiders);
    req.group().or_else(|refusal| public.ok_or(refusal))
}

/// Returns the group's page that shows the effect of a permissionless message.
fn page_after(message: &ExecuteMsg) -> &'static str {
    match message {
        ExecuteMsg::Rotate { .. } | ExecuteMsg::Acclaim { .. } => "roles",
        _ => "treasury",
    }
}

/// Returns the form's help text `about-{kind}`, if there is one.
pub(crate) fn about(req: &RequestContext, group: &str, kind: &str) -> Option<String> {
    if kind == "document" && document::confirms_purpose(req) {
        return Some(req.t("purpose-next"));
    }
    let key = req.key_for(group, &format!("about-{kind}"));
    if kind == "election" && !elections::setup::elects_in_secret(req.model.group(group)?) {
        return Some(format!("{} {}", req.t(&key), req.t("elections-are-open")));
    }
    req.words.knows(&key).then(|| req.t(&key))
}
