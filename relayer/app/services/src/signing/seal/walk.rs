//! Visits every free text in a message.
//!
//! No match here has a wildcard arm or `..`, so a new message, action or field doesn't compile until it has been
//! considered. A field that is ignored holds a number, an address, a hash, or a name that the rules already have.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::books::Entry;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, SeatSpec, SignedOrder, SubgroupSpec, Text};
use folkmoot_api::reserved;
use folkmoot_protocol::reference::Reference;

use super::field::{Field, Visitor};
use super::rules;

/// Visits texts that a signature already covers, or that another contract wrote. Nothing can seal those.
struct Final<'a>(&'a mut dyn Visitor);

impl Visitor for Final<'_> {
    fn sealable(&mut self, group: &str, field: Field, text: &mut String) {
        self.0.fixed(group, field, text);
    }

    fn fixed(&mut self, group: &str, field: Field, text: &str) {
        self.0.fixed(group, field, text);
    }

    fn public(&mut self, field: Field, text: &str) {
        self.0.public(field, text);
    }

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        proposal(self, group, spec);
    }
}

/// `own` is the group that receives the message.
#[rustfmt::skip]
pub(super) fn message(visitor: &mut dyn Visitor, own: &str, act: &mut ExecuteMsg) {
    match act {
        ExecuteMsg::Propose { proposal: spec }
        | ExecuteMsg::ProposeMotion { proposal: spec, meeting: _ }
        | ExecuteMsg::Amend { proposal: _, spec } => visitor.proposal(own, spec),
        ExecuteMsg::ProposeUpstream { group, proposal: spec }
        | ExecuteMsg::AmendUpstream { group, proposal: _, spec } => visitor.proposal(group, spec),
        ExecuteMsg::ProposeUnder(under) => visitor.proposal(under.group.as_deref().unwrap_or(own), &mut under.proposal),
        ExecuteMsg::Vote { proposal: _, choice: _, reason: Some(reason) }
        | ExecuteMsg::ObjectNomination { role: _, seat: _, reason } => visitor.sealable(own, Field::Reason, reason),
        // The payee's server looks for the hash of the cost's terms.
        ExecuteMsg::SpendAllowance { role, to: _, amount: _, reason }
            if role.as_str() == reserved::PAYMENT_LIMIT && Reference::from_hex(reason.as_str()).is_some() => {}
        ExecuteMsg::SpendAllowance { role: _, to: _, amount: _, reason } => visitor.sealable(own, Field::PaymentReason, reason),
        ExecuteMsg::BallotBox { proposal: _, request } => ballot_box(visitor, own, request),
        ExecuteMsg::RaiseConcern { group, proposal: _, text } => concern(visitor, own, group, text),
        // The site's own books store an entry's details as a record, and put its reference here.
        ExecuteMsg::RecordEntry(entry) if is_free_text(&entry.reference) => visitor.sealable(own, Field::EntryReference, &mut entry.reference),
        ExecuteMsg::RecordEntry(entry)
        | ExecuteMsg::ConfirmEntry(entry)
        | ExecuteMsg::DiscardEntry(entry)
        | ExecuteMsg::PromiseShare(entry) => books_entry(visitor, own, entry),
        ExecuteMsg::JointEntry { path, step: _, entry }
        | ExecuteMsg::PartnerEntry { path, step: _, entry } => books_entry(visitor, path.last().map_or(own, String::as_str), entry),
        // Founding and joining have made references of the names already.
        ExecuteMsg::AddSeats { seats } => seats.iter_mut().for_each(|spec| seat(&mut Final(visitor), own, spec)),
        ExecuteMsg::OfferSeat(spec) => seat(&mut Final(visitor), own, spec),
        ExecuteMsg::SetUp(set_up) => set_up.purpose.iter_mut().for_each(|purpose| document(&mut Final(visitor), own, purpose)),
        ExecuteMsg::ClaimInvitation(claim) => visitor.fixed(own, Field::MemberName(0), &claim.invitation.name),
        ExecuteMsg::CastBallots { proposal: _, ballots } => {
            ballots.iter().for_each(|ballot| visitor.fixed(own, Field::Reason, &ballot.reason));
        }
        ExecuteMsg::CarryOrders { orders } => orders.iter_mut().for_each(|order| signed(visitor, own, order)),
        ExecuteMsg::PerformOrder { order }
        | ExecuteMsg::RetryOrder { index: _, order } => signed(visitor, own, order),
        // Only contracts send these, with copies of texts that are on the chain.
        ExecuteMsg::OpenMirror(mirror) => visitor.fixed(own, Field::Title, &mirror.title),
        ExecuteMsg::TakeNotice(notice) => visitor.fixed(own, Field::Title, &notice.title),
        ExecuteMsg::TakeAnswer { proposal: _, seat: _, text } => visitor.fixed(own, Field::Answer, text),
        ExecuteMsg::ReturnShare { reference } => visitor.fixed(own, Field::EntryReference, reference),
        ExecuteMsg::CountSignal(_)
        | ExecuteMsg::CorrectVerdict { mirror: _, verdict: _ }
        | ExecuteMsg::PerformActions { proposal: _ }
        | ExecuteMsg::Link(_)
        | ExecuteMsg::Unlink { sender: _ }
        | ExecuteMsg::DropNotice { proposal: _ }
        | ExecuteMsg::HearHouse { proposal: _, says: _ } => {}
        // The rest have no text. Deciding:
        ExecuteMsg::Vote { proposal: _, choice: _, reason: None }
        | ExecuteMsg::Withdraw { proposal: _ }
        | ExecuteMsg::PostponeMotions { motions: _, opens_at: _ }
        | ExecuteMsg::CancelMotions { motions: _ }
        | ExecuteMsg::ResolveObjection { proposal: _, resolution: _ }
        | ExecuteMsg::FanOut { proposal: _, seats: _ }
        | ExecuteMsg::RollUp { mirror: _ }
        | ExecuteMsg::CountAbsent { proposal: _, seats: _ }
        | ExecuteMsg::MoveOn { proposal: _ }
        | ExecuteMsg::Execute { proposal: _ }
        | ExecuteMsg::WithdrawUpstream { group: _, proposal: _ } => {}
        // Stakes and gifts:
        ExecuteMsg::Contribute {}
        | ExecuteMsg::Stake {}
        | ExecuteMsg::StakeFor { seat: _ }
        | ExecuteMsg::RecordStake { seat: _, amount: _, pledge: _ }
        | ExecuteMsg::ConfirmStake(_)
        | ExecuteMsg::ContestStake { seat: _ }
        | ExecuteMsg::DiscardStake { seat: _ }
        | ExecuteMsg::CountStake { seat: _ }
        | ExecuteMsg::ReceiveBudget { amount: _ }
        | ExecuteMsg::TakeStake { amount: _ }
        | ExecuteMsg::Pledge { amount: _ }
        | ExecuteMsg::Settle { seat: _, denom: _ }
        | ExecuteMsg::TakeBack { group: _, amount: _ } => {}
        // Paying out:
        ExecuteMsg::PayClaim { claimant: _, denom: _ }
        | ExecuteMsg::NamePayOut { address: _ }
        | ExecuteMsg::KeepPayOut {}
        | ExecuteMsg::CheckFunds { denoms: _ }
        | ExecuteMsg::WindUp { denoms: _ }
        | ExecuteMsg::ReturnDeposit { proposal: _ } => {}
        // Members and roles:
        ExecuteMsg::Invite(_)
        | ExecuteMsg::IssueInvitations { batch: _, revision: _, root: _ }
        | ExecuteMsg::Leave {}
        | ExecuteMsg::RefreshWeight { seat: _ }
        | ExecuteMsg::Nominate { role: _, seat: _ }
        | ExecuteMsg::Acclaim { role: _, seat: _ }
        | ExecuteMsg::Rotate { role: _ }
        | ExecuteMsg::Resign { role: _ }
        | ExecuteMsg::Delegate { to: _, procedures: _, until: _ } => {}
        // Keys:
        ExecuteMsg::AddWallet { wallet: _ }
        | ExecuteMsg::ConfirmWallet { seat: _ }
        | ExecuteMsg::DropWallet { wallet: _ }
        | ExecuteMsg::KeepWallet { wallet: _ }
        | ExecuteMsg::CancelOrder { number: _, expires: _ } => {}
        // Recovery:
        ExecuteMsg::SetRecoveryPlan { plan: _ }
        | ExecuteMsg::KeepRecoveryPlan {}
        | ExecuteMsg::HandOver { seat: _, wallet: _ }
        | ExecuteMsg::ApproveRecovery { seat: _, wallet: _ }
        | ExecuteMsg::RecoverWithCode { seat: _, wallet: _ }
        | ExecuteMsg::ContestRecovery {}
        | ExecuteMsg::CompleteRecovery { seat: _ } => {}
        // Oversight:
        ExecuteMsg::Refer { proposal: _ }
        | ExecuteMsg::WithdrawConcern { group: _, proposal: _ }
        | ExecuteMsg::ReportVeto { proposal: _ }
        | ExecuteMsg::LetGo { group: _ } => {}
        // Founding:
        ExecuteMsg::Found {}
        | ExecuteMsg::InviteFounders { invitations: _, wait_until: _ }
        | ExecuteMsg::SetVentureTerms { terms: _, agree_by: _ }
        | ExecuteMsg::CallOffVenture { refusal: _ }
        | ExecuteMsg::ConfirmOfficers(_)
        | ExecuteMsg::SetBylaws(_) => {}
    }
}

/// A concern belongs to the team that it is about. If the team publishes its texts, the oversight group may still hide it.
fn concern(visitor: &mut dyn Visitor, own: &str, team: &str, text: &mut String) {
    let plain = text.clone();
    visitor.sealable(team, Field::Concern, text);
    if *text == plain && own != team {
        visitor.sealable(own, Field::Concern, text);
    }
}

/// A group can hold a seat as a contract, and then sends another group its messages in calls.
fn call(visitor: &mut dyn Visitor, contract: &str, json: &[u8]) {
    visitor.public(Field::ContractMessage, &String::from_utf8_lossy(json));
    if let Ok(mut act) = serde_json::from_slice(json) {
        message(
            &mut Final(visitor),
            &contract.to_ascii_lowercase(),
            &mut act,
        );
    }
}

fn signed(visitor: &mut dyn Visitor, own: &str, order: &mut SignedOrder) {
    message(&mut Final(visitor), own, &mut order.act);
}

#[rustfmt::skip]
fn ballot_box(visitor: &mut dyn Visitor, own: &str, request: &mut Request) {
    match request {
        Request::Stand(statement) => visitor.sealable(own, Field::Statement, statement),
        Request::Nominate(_)
        | Request::Decline
        | Request::DemandSecrecy
        | Request::Vote { seat: _, revision: _, candidates: _ }
        | Request::SecretVote { seat: _, revision: _, ballot: _ }
        | Request::KeyStep { step: _, data: _ }
        | Request::Share(_) => {}
    }
}

pub(super) fn proposal(visitor: &mut dyn Visitor, group: &str, spec: &mut ProposalSpec) {
    let ProposalSpec {
        title,
        text,
        actions,
        parties: _,
    } = spec;
    visitor.sealable(group, Field::Title, title);
    match text {
        Text::Stored(text) | Text::Carried(text) => {
            visitor.sealable(group, Field::Description, text)
        }
        // Programs follow this link to check the hash.
        Text::Linked { uri, sha256: _ } => visitor.public(Field::DescriptionLink, uri),
        Text::None => {}
    }
    for proposed in actions {
        action(visitor, group, proposed);
    }
}

#[rustfmt::skip]
fn action(visitor: &mut dyn Visitor, group: &str, action: &mut Action) {
    match action {
        Action::AdmitSeat { seat: spec } => seat(visitor, group, spec),
        Action::ChangeSeat { seat, revision: _, name: Some(name), standing: _, holder: _, weight: _ } => {
            visitor.sealable(group, Field::MemberName(seat.0), name);
        }
        Action::FoundSubgroup(spec) => subgroup(visitor, group, spec),
        Action::AdoptDocument(spec) => document(visitor, group, spec),
        Action::AnswerConcern { house: _, proposal: _, seat: _, text } => visitor.sealable(group, Field::Answer, text),
        Action::ProposeUpstream { group, proposal } => visitor.proposal(group, proposal),
        Action::AmendMotion { motion: _, wording } => amendment(visitor, group, wording),
        Action::AmendCharter { version: _, charter } => rules::charter(visitor, charter),
        Action::ChangeRules { version: _, changes } => changes.iter().for_each(|change| rules::change(visitor, change)),
        Action::Call { contract, msg, funds: _ } => call(visitor, contract, msg.as_slice()),
        Action::ConfirmEntry(entry) => books_entry(visitor, group, entry),
        // The rest have no text. Money:
        Action::Spend { to: _, amount: _, cycle: _ }
        | Action::Contribute { group: _, amount: _, cycle: _ }
        | Action::Stake { group: _, amount: _ }
        | Action::Pledge { group: _, amount: _ }
        | Action::TakeStake { group: _, amount: _ }
        | Action::AcceptStake(_)
        | Action::CancelPayment(_)
        | Action::OpenCycle { denom: _, ends_at: _ }
        | Action::PayShare { group: _, amount: _ }
        | Action::StartBooks(_)
        | Action::RequestShares { denom: _, shares: _ } => {}
        // Members and roles:
        Action::RemoveSeat { seat: _ }
        | Action::ChangeSeat { seat: _, revision: _, name: None, standing: _, holder: _, weight: _ }
        | Action::Appoint { seat: _, role: _, apprentice: _ }
        | Action::Release { seat: _, role: _ }
        | Action::RecoverSeat { seat: _, wallet: _ }
        | Action::SettleRecovery { seat: _, wallet: _ }
        | Action::Invite(_)
        | Action::AppointInvited { role: _, list: _, index: _ }
        | Action::CancelInvitations { batch: _ }
        | Action::AppointTellers(_)
        | Action::Elect(_) => {}
        // Other groups:
        Action::Join { group: _, lead_time: _ }
        | Action::Leave { group: _ }
        | Action::WithdrawUpstream { group: _, proposal: _ }
        | Action::WithdrawObjection { mirror: _ }
        | Action::AppointHouse { group: _, response_time: _ }
        | Action::DismissHouse { group: _ }
        | Action::BecomeHouse { group: _, response_time: _ }
        | Action::EndReview { group: _ }
        | Action::Veto { group: _, proposal: _, ground: _ }
        | Action::CloseVenture {} => {}
        // Rules:
        Action::Rescind { proposal: _ }
        | Action::Upgrade { code_id: _ }
        | Action::AdoptBylaws(_)
        | Action::SetMeetingRules(_)
        | Action::ChangeBylaws(_) => {}
    }
}

/// The actions must repeat the motion's, whose texts are on the chain already.
fn amendment(visitor: &mut dyn Visitor, group: &str, wording: &mut ProposalSpec) {
    let mut actions = std::mem::take(&mut wording.actions);
    visitor.proposal(group, wording);
    for repeated in &mut actions {
        action(&mut Final(visitor), group, repeated);
    }
    wording.actions = actions;
}

pub(super) fn seat(visitor: &mut dyn Visitor, group: &str, spec: &mut SeatSpec) {
    let SeatSpec {
        name,
        holder,
        standing: _,
        weight: _,
    } = spec;
    if holder.is_group() {
        visitor.public(Field::GroupName, name);
    } else {
        visitor.sealable(group, Field::MemberName(0), name);
    }
}

fn subgroup(visitor: &mut dyn Visitor, group: &str, spec: &mut SubgroupSpec) {
    let SubgroupSpec {
        name,
        charter,
        seats,
        funds: _,
    } = spec;
    visitor.public(Field::GroupName, name);
    rules::charter(visitor, charter);
    for spec in seats {
        // A reworded proposal already has references.
        if Reference::parse(&spec.name).is_none() {
            seat(visitor, group, spec);
        }
    }
}

fn document(visitor: &mut dyn Visitor, group: &str, spec: &mut DocumentSpec) {
    let DocumentSpec {
        kind,
        title,
        uri,
        sha256: _,
        answers,
    } = spec;
    if reserved::is_name(kind, title, uri) && answers.is_empty() {
        return visitor.public(Field::GroupName, title);
    }
    rules::document_kind(visitor, kind);
    // The contract and other groups' servers read these from the chain.
    let is_public = reserved::is_about_sharing(kind) || reserved::is_about_federation(kind);
    match kind {
        DocumentKind::Other(_) if is_public => {
            visitor.public(Field::DocumentTitle, title);
            visitor.public(Field::DocumentLink, uri);
        }
        // The title repeats the name, which is public.
        DocumentKind::Other(name) if name == title => {
            visitor.sealable(group, Field::DocumentLink, uri)
        }
        DocumentKind::Other(_)
        | DocumentKind::Purpose
        | DocumentKind::Requirements
        | DocumentKind::CellState => {
            visitor.sealable(group, Field::DocumentTitle, title);
            visitor.sealable(group, Field::DocumentLink, uri);
        }
    }
    for Answer {
        requirement,
        agreement,
    } in answers
    {
        visitor.sealable(group, Field::Requirement, requirement);
        visitor.sealable(group, Field::Agreement, agreement);
    }
}

fn books_entry(visitor: &mut dyn Visitor, group: &str, entry: &Entry) {
    let Entry {
        amount: _,
        reference,
        reversal: _,
    } = entry;
    if is_free_text(reference) {
        visitor.fixed(group, Field::EntryReference, reference);
    }
}

/// Returns false for an entry's reference that names a record, or a payment as `PAYER/HEIGHT/PROPOSAL[/SUFFIX]`.
fn is_free_text(reference: &str) -> bool {
    let parts: Vec<_> = reference.split('/').collect();
    let [payer, height, proposal, suffixes @ ..] = parts.as_slice() else {
        return Reference::parse(reference).is_none();
    };
    let mut rest = suffixes.iter().flat_map(|suffix| suffix.bytes());
    let names_payment = Reference::from_address(payer).is_some()
        && height.parse::<u64>().is_ok()
        && proposal.parse::<u64>().is_ok()
        && rest.all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    !names_payment
}
