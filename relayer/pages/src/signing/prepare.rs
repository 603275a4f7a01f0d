//! Stores signing requests, and creates those for orders, minutes and sign-ins.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::Group;
use folkmoot_protocol::intake::Message;
use folkmoot_rules::Seconds;
use folkmoot_services::deciding::choices::{self, Choices};
use folkmoot_services::meetings::{Meeting, ToSign, hold_for_meeting, room};
use folkmoot_services::preflight::{self, Checked, Mode, Relayer};
use folkmoot_services::register::unsigned::Prepared;
use folkmoot_services::secret::random_token;
use folkmoot_wallets::SignInService;

use super::request::{SigningKind, SigningRequest};
use super::{deciders, demo_key, own_vote};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::ui::waiting_notice;

/// How long a sign-in message is valid.
pub(crate) const SIGN_IN_LIFETIME: Seconds = Seconds::minutes(10);

impl RequestContext {
    pub(crate) fn relayer(&self) -> Relayer<'_> {
        Relayer {
            service: self.site.service(),
            node: &self.site.client,
        }
    }
}

/// Prepares an order, and redirects to the page for signing it. Fails if the contract would refuse it. If the form names a
/// meeting, a proposal becomes a motion for it.
pub(crate) async fn order(
    req: &RequestContext,
    group: &Group,
    wallet: &Wallet,
    act: impl Into<ExecuteMsg>,
    name: String,
    summary: Vec<(&'static str, String)>,
) -> Reply {
    let act: ExecuteMsg = act.into();
    if let Ok(id) = req.form_value(paths::MEETING).parse() {
        // A co-op's representative signs in the co-op's group, and the meeting is the federation's.
        let meeting_group = req.group()?;
        if Meeting::read(req.services(), meeting_group, id)
            .await?
            .is_in_room()
        {
            return Box::pin(leave_to_room(req, group, wallet, id, act)).await;
        }
    }
    if act.proposal().is_some() && waiting_notice(req, group).is_some() {
        return Err(Refusal::conflict("founders-awaited"));
    }
    let act = match req.form_value(paths::MEETING).parse() {
        Ok(meeting) => hold_for_meeting(req.services(), group, meeting, act).await?,
        Err(_) => act,
    };
    // A record, such as a payment's, has been stored before its order is checked.
    let records = Prepared::of(req.services(), &act).await?;
    let checked = Box::pin(route_and_check(req, group, wallet, act)).await;
    if checked.is_err() {
        records.expire_at(&req.site.db, req.now()).await?;
    }
    let (plain, choices) = checked?;
    let votes = own_vote::is_usual(req, group, &plain);
    let (checked, may_vote) = own_vote::add_if_wanted(req, group, wallet, plain, votes).await?;
    let form = checked.form;
    let kind = SigningKind::Order {
        order: checked.order,
        choices,
        may_vote,
        warnings: checked.warnings.unwrap_or_default(),
        name,
        summary: (summary.into_iter())
            .map(|(name, value)| (name.to_owned(), value))
            .collect(),
    };
    let message = form.payment_format.unwrap_or(form.message);
    store_and_redirect(req, kind, Some(group), wallet, message, form.signatures).await
}

/// Puts a proposal on the agenda of a meeting that votes in the room. That needs no signature. `act` is the message that
/// the proposer would otherwise sign in `home`.
async fn leave_to_room(
    req: &RequestContext,
    home: &Group,
    wallet: &Wallet,
    meeting: i64,
    act: ExecuteMsg,
) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let spec = if home.address() == group.address() {
        act.proposal()
            .ok_or_else(|| Refusal::conflict("motion-needs-vote"))?
    } else {
        let (_, spec) = act
            .upstream_proposal()
            .ok_or_else(|| Refusal::forbidden("room-representatives-only"))?;
        spec
    };
    let question = room::Question::from(spec.clone());
    // The room shouldn't vote on something that the contract would refuse afterwards.
    if !question.actions().is_empty() && waiting_notice(req, group).is_none() {
        preflight::check(cx, &req.relayer(), home, wallet, act, Mode::DryRun).await?;
    }
    room::add_question(cx, group, meeting, question).await?;
    Ok(Answer::redirect(paths::meeting(group.address(), meeting)))
}

/// Sends a proposal to the office that can decide it, unless the proposer has chosen otherwise.
async fn route_and_check(
    req: &RequestContext,
    group: &Group,
    wallet: &Wallet,
    mut act: ExecuteMsg,
) -> Result<(Checked, Choices), Refusal> {
    let cx = req.services();
    let relayer = req.relayer();
    let mut choices = Choices::find(cx, &relayer, group, wallet, &act).await?;
    if let Some(spec) = act.proposal()
        && Box::pin(room::confirms_elections(cx, group, &spec.actions)).await?
    {
        choices.leave_to_members();
    }
    if let Some(rule) = deciders::chosen(req, &choices)? {
        act = choices::under(act, Some(rule));
    }
    let checked = preflight::check(cx, &relayer, group, wallet, act, Mode::Store).await?;
    Ok((checked, choices))
}

pub(crate) fn sign_in_service(req: &RequestContext) -> SignInService<'_> {
    let origin = req.sent_to().origin();
    SignInService::new(origin, &req.site.settings.chain_id, SIGN_IN_LIFETIME)
}

/// Prepares a sign-in, and redirects to the page for signing it.
pub(super) async fn sign_in(req: &RequestContext, wallet: &Wallet) -> Reply {
    let (nonce, issued) = (random_token(), req.clock());
    let text = sign_in_service(req).challenge(Some(wallet), &nonce, issued);
    let kind = SigningKind::SignIn { nonce, issued };
    store_and_redirect(req, kind, None, wallet, text_message(text), 1).await
}

/// Prepares the signing of a meeting's minutes. The member is shown their text, and signs a message with its hash.
pub(crate) async fn minutes(req: &RequestContext, meeting: i64, request: ToSign<'_>) -> Reply {
    let ToSign {
        member,
        text,
        notes_start,
        codes_start,
        message,
    } = request;
    let group = member.home;
    let (own, wallet) = (
        req.member_of(group)?,
        req.wallet.as_ref().ok_or_else(Refusal::members_only)?,
    );
    let (seat, needed) = (own.seat, signatures_needed(&own.holder));
    let kind = SigningKind::Minutes {
        meeting,
        seat,
        text,
        notes_start,
        codes_start,
    };
    store_and_redirect(
        req,
        kind,
        Some(group),
        wallet,
        text_message(message),
        needed,
    )
    .await
}

pub(super) fn signatures_needed(holder: &Holder) -> usize {
    match holder {
        Holder::Keys { signatures, .. } => (*signatures).into(),
        _ => 1,
    }
}

pub(super) fn text_message(text: String) -> Message {
    Message {
        text,
        ..Message::default()
    }
}

/// Returns the wallets that may sign for the seat of `wallet`.
pub(super) fn signers(group: &Group, wallet: &Wallet) -> Vec<Wallet> {
    match group.state.seats.of(wallet.key()).map(|seat| &seat.holder) {
        Some(Holder::Keys { wallets, .. }) => wallets.clone(),
        _ => vec![wallet.clone()],
    }
}

pub(super) async fn store_and_redirect(
    req: &RequestContext,
    kind: SigningKind,
    group: Option<&Group>,
    wallet: &Wallet,
    message: Message,
    needed: usize,
) -> Reply {
    let wallets = group.map_or_else(|| vec![wallet.clone()], |group| signers(group, wallet));
    let texts = kind.texts(req).await?;
    // A ballot's reason already has its expiry.
    if let SigningKind::Order { order, .. } = &kind {
        texts.expire_at(&req.site.db, order.expires).await?;
    }
    let has_private_data =
        !texts.is_empty() || group.is_some_and(|group| req.profile(group).privacy.hides_names());
    // A request for a new device or a recovery is signed by a key that isn't signed in.
    let is_own = wallets
        .iter()
        .any(|wallet| req.signed_in() == Some(wallet.key()));
    let group = group.map(Group::address).unwrap_or_default().to_owned();
    let mut receipt = None;
    if let Some(key) = demo_key::key_of(req, wallet)
        && kind.is_relayed()
        && needed == 1
    {
        receipt = Some(demo_key::sign_and_submit(req, &key, &group, &kind, &message).await?);
        texts.publish(&req.site.db).await?;
    }
    // The page that asks for a sign-in may have a secret in its URL, which must not be stored.
    let is_sign_in = matches!(kind, SigningKind::SignIn { .. });
    let request = SigningRequest {
        kind,
        group,
        message,
        needed,
        wallets,
        signatures: Vec::new(),
        submission: if is_sign_in {
            Submission::default()
        } else {
            Submission::shared(req)
        },
        author: req.browser_id(),
        is_private: has_private_data && is_own,
        receipt,
    };
    let token = req.store(&request).await?;
    if let Some(receipt) = &request.receipt {
        return Ok(Answer::redirect(format!(
            "/receipts/{receipt}?paper={token}"
        )));
    }
    let path = format!("/sign/{token}");
    Ok(request.kind.continue_at(if is_sign_in {
        paths::with(&path, &[("back", req.local_url())])
    } else {
        path
    }))
}
