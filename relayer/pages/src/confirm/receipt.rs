//! The receipt page, which shows the status of a submitted ballot or order.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::books::is_booked;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::{Group, Model, Step};
use folkmoot_protocol::intake::{Problem, Receipt, ReceiptState};
use folkmoot_rules::SeatId;
use folkmoot_services::deciding::choices::rule_of;
use folkmoot_services::deciding::own_vote;
use folkmoot_services::notices::is_asked;
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::federation::handover::{self, BY_DELEGATE};
use crate::paths;
use crate::recovery::code::USED_RECOVERY_CODE;
use crate::recovery::lost::TAKE_OVER;
use crate::recovery::progress;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::crossing::Crossing;
use crate::signing::own_vote::is_meeting_results;
use crate::signing::request::{SigningKind, SigningRequest};
use crate::signing::screens::{ReceiptScreen, State};
use crate::ui::{Alert, Facts, Link, Page, Text};

/// Returns the next page after the use of a recovery code. A member who has cancelled a recovery is already in.
fn after_recovery_code(req: &RequestContext, group: Option<&Group>) -> String {
    let own_page = group.and_then(|group| {
        let seat = req.seat_in(group)?.seat;
        let has_ended = group.state.seats.keys(seat)?.recovery.is_none();
        has_ended.then(|| paths::seat(group.address(), seat))
    });
    own_page.unwrap_or_else(|| "/recover".to_owned())
}

/// The request that led to a receipt.
#[derive(Default)]
struct Origin {
    /// `None` if it has expired, or the visitor may not see it.
    request: Option<SigningRequest>,
    /// A delegate's handover ends her session, so only her browser shows that the request was hers.
    is_own_handover: bool,
}

impl Origin {
    async fn load(req: &RequestContext, token: &str) -> Option<Self> {
        let mut request: SigningRequest = req.site.tokens.get(token, req.clock()).await.ok()??;
        let is_handover =
            matches!(&request.kind, SigningKind::Order { name, .. } if name == BY_DELEGATE);
        let is_own_handover = is_handover && request.author == req.browser_id();
        let is_readable = request.check_reader(req).is_ok();
        if is_readable {
            request.restore_form(req).await;
        }
        Some(Self {
            request: is_readable.then_some(request),
            is_own_handover,
        })
    }

    /// Describes a completed receipt whose request the visitor can't read.
    fn summary(&self, req: &RequestContext, group: Option<&Group>, token: &str) -> Option<String> {
        if token == USED_RECOVERY_CODE {
            return own_recovery(req, group?);
        }
        self.is_own_handover.then(|| req.t("receipt-handed-over"))
    }
}

pub(crate) async fn receipt(req: &RequestContext) -> Reply {
    let (words, id) = (&req.words, req.segment("id"));
    hex::decode(id).map_err(|_| Refusal::missing("receipt-unknown"))?;
    let receipt = req.site.service().receipt(id).await;
    let receipt = readable(req, receipt)?;
    let chain = req.site.model_at(receipt.height.unwrap_or_default()).await;
    let model = req.view_of(&chain);
    let group = chain.group(&receipt.group);
    let token = req.query_param("paper");
    let origin = Origin::load(req, token).await.unwrap_or_default();
    let request = origin.request.as_ref();
    let state = state_of(&receipt);
    if let Some(request) = request.filter(|_| state == State::Counted) {
        req.forget_file(&request.submission.values).await;
    }
    // A poll needs the live region, which the page for recovery doesn't have.
    let is_poll = !req.query_param("shown").is_empty();
    if state == State::Counted && token == USED_RECOVERY_CODE && !is_poll {
        return Ok(Answer::redirect(after_recovery_code(req, group)));
    }
    let screen = ReceiptScreen {
        req,
        heading: None,
        state,
        is_vote: receipt.proposal.is_some(),
        summary: match request.map(|request| &request.kind) {
            Some(SigningKind::Order { name, order, .. }) => Some(match state {
                State::Counted => outcome(req, group, &order.act, name),
                _ => req.t(name),
            }),
            None if state == State::Counted && receipt.proposal.is_none() => {
                origin.summary(req, group, token)
            }
            _ => vote(req, &model, &receipt),
        },
        problem: (state == State::Refused).then(|| {
            let reason = receipt.contract_error.as_ref().or(receipt.reason.as_ref());
            let reason = reason.map_or("", String::as_str);
            Alert::new(words, req.t("receipt-refused"), reason)
        }),
        change: (request.filter(|_| state == State::Refused))
            .map(|request| request.submission.edit_button(req, "change")),
        links: match state {
            State::Received => {
                let again = paths::with(req.uri.path(), &[("paper", token)]);
                vec![req.nav_link("look-again", again)]
            }
            _ if token == USED_RECOVERY_CODE => {
                vec![req.nav_link("wizard-continue", after_recovery_code(req, group))]
            }
            State::Counted | State::Refused => {
                let next = request.and_then(|request| next_step(req, request, state));
                next.map_or_else(|| links(req, &model, &receipt), |link| vec![link])
            }
        },
        download: (receipt.proof.as_ref()).map(|_| format!("/api/v1/receipts/{id}")),
        recorded: (state == State::Counted).then(|| recorded(req, &receipt)),
        facts: facts(req, &receipt),
    };
    let carried = request.filter(|_| state == State::Counted);
    show(req, screen, &model, carried)
}

/// A hidden receipt gets the same answer as an unknown one, because its existence shows a member's choice.
fn readable(req: &RequestContext, found: Result<Receipt, Problem>) -> Result<Receipt, Refusal> {
    let access = req.chain_access();
    match found {
        found if req.is_chain_public() => Ok(found?),
        Ok(receipt) if access.reads_receipt(&receipt) => Ok(receipt),
        Err(problem) if problem.status >= 500 => Err(problem.into()),
        _ if access.is_signed_in() || access.reads_every_group() => {
            Err(Refusal::missing("receipt-unknown"))
        }
        _ => Err(Refusal::members_only()),
    }
}

/// `carried` is the request behind an order that has been carried out.
fn show(
    req: &RequestContext,
    mut screen: ReceiptScreen<'_>,
    model: &Model,
    carried: Option<&SigningRequest>,
) -> Reply {
    let mut page = Page::named(req, "receipt");
    page.has_verify_fold = true;
    if let Some(request) = carried {
        lead_to_vote_on_veto(&mut screen, request);
    }
    match carried.and_then(|request| Crossing::of(req, model, request)) {
        Some(crossing) => screen.show_crossing(&mut page, crossing),
        None => screen.show_on(&mut page),
    }
    page.finish()
}

fn recorded(req: &RequestContext, receipt: &Receipt) -> String {
    match (receipt.height, receipt.proposal) {
        (None, _) => req.t("receipt-carried"),
        (Some(height), None) => say!(req.words, "receipt-done-in", height = height),
        (Some(height), Some(_)) => say!(req.words, "receipt-counted-in", height = height),
    }
}

const fn state_of(receipt: &Receipt) -> State {
    match receipt.state {
        ReceiptState::Received => State::Received,
        ReceiptState::Carried => State::Counted,
        ReceiptState::Refused | ReceiptState::Other(_) => State::Refused,
    }
}

fn is_veto(act: &ExecuteMsg) -> bool {
    (act.proposal()).is_some_and(|proposal| matches!(proposal.actions[..], [Action::Veto { .. }]))
}

/// A veto that was only proposed isn't done. Its vote comes next, and not another review of the same decision.
fn lead_to_vote_on_veto(screen: &mut ReceiptScreen<'_>, request: &SigningRequest) {
    if let SigningKind::Order { order, .. } = &request.kind
        && is_veto(&order.act)
    {
        let has_voted = own_vote::is_cast(&order.act);
        screen.heading = (!has_voted).then(|| screen.req.t("receipt-veto-heading"));
        screen.links.truncate(1);
    }
}

/// Describes an order that was carried out. Its `name` is enough unless the member would wonder what happens next.
fn outcome(req: &RequestContext, group: Option<&Group>, act: &ExecuteMsg, name: &str) -> String {
    if is_veto(act) && own_vote::is_cast(act) {
        return req.t("receipt-veto-voted");
    }
    if is_veto(act) {
        return req.t("receipt-veto-proposed");
    }
    let joint = act.upstream_proposal().map(|(_, proposal)| proposal);
    if let Some(proposal) = joint.or(act.proposal()) {
        let title = req
            .words
            .quoted(&req.resolver().shown(&req.draft_title(proposal)));
        let key = if joint.is_some() {
            "receipt-proposed-jointly"
        } else if own_vote::is_cast(act) {
            "receipt-proposed-and-voted"
        } else if rule_names_office(group, act) {
            "receipt-proposed-to-office"
        } else {
            "receipt-proposed"
        };
        return say!(req.words, key, title = title);
    }
    match act {
        ExecuteMsg::BallotBox {
            request: Request::Vote { .. } | Request::SecretVote { .. },
            ..
        } => req.t("ballot-in-box"),
        ExecuteMsg::ApproveRecovery { seat, wallet } => {
            let mut sentences = vec![req.t("receipt-approved-recovery")];
            sentences.extend(
                group.and_then(|group| progress::after_approval(req, group, *seat, wallet.key())),
            );
            sentences.join(" ")
        }
        ExecuteMsg::HandOver { .. } if name == BY_DELEGATE => req.t("receipt-handed-over"),
        ExecuteMsg::HandOver { seat, .. } => group
            .and_then(|group| handover::status(req, group, *seat))
            .unwrap_or_else(|| req.t(name)),
        ExecuteMsg::CompleteRecovery { .. } if name == TAKE_OVER => req.t("receipt-taken-over"),
        ExecuteMsg::CompleteRecovery { .. } => req.t("receipt-recovered"),
        ExecuteMsg::SetRecoveryPlan { .. } => req.t("receipt-recovery-plan"),
        _ if name == "act-print-invitations" => req.t("print-ready"),
        _ => req.t(name),
    }
}

/// Whether an office decides a new proposal, so that its proposer may have no vote, or may be its payee.
fn rule_names_office(group: Option<&Group>, act: &ExecuteMsg) -> bool {
    let named = group.zip(rule_of(act));
    let rule = named.and_then(|(group, name)| group.special_rules().rule(name));
    rule.is_some_and(|rule| rule.office.is_some())
}

/// Tells a visitor who has used their recovery code when to come back.
fn own_recovery(req: &RequestContext, group: &Group) -> Option<String> {
    let (_, recovery) = group.recoveries_for(req.signed_in()?).pop()?;
    Some(progress::for_new_key(req, group, recovery))
}

fn facts(req: &RequestContext, receipt: &Receipt) -> Facts {
    let seat = seat_of(receipt).zip(req.model.group(&receipt.group));
    let seat = seat.map(|(seat, group)| req.seat_link(group, seat));
    let tx = (receipt.tx.as_deref()).filter(|_| receipt.state == ReceiptState::Carried);
    req.facts([
        ("group", req.group_link(&receipt.group)),
        ("member", seat.unwrap_or_default()),
        ("transaction", Text::code(tx.unwrap_or_default())),
        ("receipt", Text::code(&receipt.receipt)),
    ])
}

/// Leads to the next thing that needs the member, and to the proposal. A member who has just proposed something goes
/// there first, because proposing isn't voting.
fn links(req: &RequestContext, model: &Model, receipt: &Receipt) -> Vec<Link> {
    let path = proposal(model, receipt);
    let inbox = req.wallet.iter().flat_map(|one| model.inbox(one.key()));
    let asked = inbox.filter(|item| is_asked(req.services(), item));
    let mut subjects = asked.map(|item| {
        let mut subject = crate::notifications::inbox::subject(&req.words, &item);
        subject.text = match item.proposal() {
            Some(proposal) => req.proposal_title(item.group, proposal),
            None => req.words.term("need", item.topic.as_str()),
        };
        subject
    });
    let next = subjects.find(|subject| Some(&subject.href) != path.as_ref());
    let next = next.map(|subject| Link {
        label: say!(req.words, "receipt-next", subject = subject.text),
        href: subject.href,
    });
    let proposal = path.map(|path| req.nav_link("to-the-proposal", path));
    let home = next
        .is_none()
        .then(|| req.nav_link("to-what-needs-me", "/"));
    let links = match receipt.proposal {
        Some(_) => [next, proposal, home],
        None => [proposal, next, home],
    };
    links.into_iter().flatten().collect()
}

/// Leads on from an order that is one step of a longer task.
fn next_step(req: &RequestContext, request: &SigningRequest, state: State) -> Option<Link> {
    let origin = &request.submission.action;
    if is_meeting_results(&request.group, origin) {
        return Some(req.nav_link("room-results-back", origin));
    }
    let SigningKind::Order { name, order, .. } = &request.kind else {
        return None;
    };
    let form = &request.submission.action;
    if form.starts_with(paths::NEW_ADDRESS) || form.starts_with(paths::DEVICES) {
        return Some(req.nav_link("wizard-continue", form));
    }
    let page = match &*order.act {
        ExecuteMsg::BallotBox {
            request: Request::KeyStep { .. },
            ..
        } => "tellers".to_owned(),
        ExecuteMsg::BallotBox { proposal, .. } => {
            return Some(req.nav_link(
                "to-the-proposal",
                paths::proposal(&request.group, *proposal),
            ));
        }
        ExecuteMsg::PostponeMotions { .. } | ExecuteMsg::CancelMotions { .. } => {
            return Some(req.nav_link("to-the-meeting", form));
        }
        ExecuteMsg::JointEntry { .. } => return Some(req.nav_link("wizard-continue", form)),
        ExecuteMsg::Invite(_) => "invitations".to_owned(),
        ExecuteMsg::IssueInvitations { batch, .. }
            if state == State::Counted && name == "act-print-invitations" =>
        {
            let sheet = paths::below(&request.group, &format!("invitations/{batch}/print"));
            return Some(req.nav_link("receipt-print", sheet));
        }
        ExecuteMsg::CompleteRecovery { .. } if state == State::Counted => "backup".to_owned(),
        ExecuteMsg::IssueInvitations { batch, .. } => format!("invitations/{batch}"),
        ExecuteMsg::RecordEntry(_) | ExecuteMsg::ConfirmEntry(_) | ExecuteMsg::DiscardEntry(_) => {
            "books".to_owned()
        }
        ExecuteMsg::RecordStake { .. }
        | ExecuteMsg::ConfirmStake(_)
        | ExecuteMsg::ContestStake { .. }
        | ExecuteMsg::DiscardStake { .. } => "treasury".to_owned(),
        ExecuteMsg::Pledge { amount } | ExecuteMsg::TakeStake { amount } if is_booked(amount) => {
            "treasury".to_owned()
        }
        ExecuteMsg::SetRecoveryPlan { .. } => "backup".to_owned(),
        ExecuteMsg::AddWallet { .. } => format!("seats/{}", order.seat),
        _ => return None,
    };
    Some(req.nav_link("wizard-continue", paths::below(&request.group, &page)))
}

fn seat_of(receipt: &Receipt) -> Option<SeatId> {
    u32::try_from(receipt.seat?).ok().map(SeatId)
}

/// Names the proposal that was voted on, and the vote if this is still the seat's latest ballot.
fn vote(req: &RequestContext, model: &Model, receipt: &Receipt) -> Option<String> {
    let (words, group, id) = (&req.words, model.group(&receipt.group)?, receipt.proposal?);
    let proposal = group.proposal(id)?;
    let title = say!(words, "quoted", text = req.proposal_title(group, proposal));
    let counted = || {
        let seat = seat_of(receipt)?;
        let (_, last) = group.ballot_transaction(id, seat)?;
        if receipt.state != ReceiptState::Carried || last != receipt.tx.as_ref()?.parse().ok()? {
            return None;
        }
        let ballot = group.ballot(proposal, seat)?;
        let choice = words.cast(&ballot.cast, proposal.view.ballot_options);
        // The seat may have had another holder then. The receipt lists every wallet that signed.
        let has_signed = |key: &&str| receipt.wallet.contains(*key);
        let is_own = (req.seat_in(group))
            .is_some_and(|own| own.seat == seat && own.holder.keys().iter().any(has_signed));
        let key = if is_own {
            "you-voted-on"
        } else {
            "member-voted-on"
        };
        let kind = Words::cast_kind(&ballot.cast, proposal.view.ballot_options);
        Some(say!(
            words,
            key,
            kind = kind,
            choice = choice,
            title = title
        ))
    };
    Some(counted().unwrap_or(title))
}

/// Returns the path of the proposal that was voted on, or of the only proposal that an order's transaction affected.
fn proposal(model: &Model, receipt: &Receipt) -> Option<String> {
    let group = model.group(&receipt.group)?;
    if let Some(id) = receipt.proposal {
        return Some(paths::proposal(group.address(), id));
    }
    let tx = receipt.tx.as_ref()?.parse().ok()?;
    let is_it = |step: &Step| step.place.as_ref().is_some_and(|place| place.tx == tx);
    let above = group
        .state
        .about
        .uplinks
        .iter()
        .filter_map(|link| model.group(&link.group));
    let mut touched = above.chain([group]).flat_map(|group| {
        let recent = group.changed_from_height(receipt.height.unwrap_or_default());
        recent.filter_map(move |one| {
            let id = one.view.proposal;
            let is_touched = group.timeline(id)?.steps.iter().any(is_it);
            is_touched.then(|| paths::proposal(group.address(), id))
        })
    });
    touched.next().filter(|_| touched.next().is_none())
}
