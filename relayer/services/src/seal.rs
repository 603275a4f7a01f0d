//! Replaces the private texts of a message with references, before a member signs it.
//!
//! The matches have no wildcard arm, so a new message or action doesn't compile until its texts have been considered.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use sha2::{Digest, Sha256};

use crate::context::Context;
use crate::error::Error;
use crate::register::{Privacy, PrivateText, Reference, TextKind};

/// Stores the message's private texts. Each belongs to the group that decides on it, which may be a joint group.
pub async fn seal(cx: Context<'_>, group: &Group, act: &mut ExecuteMsg) -> Result<(), Error> {
    conceal(cx, group, act).store().await
}

/// Like [`seal`], but the texts are stored only if the caller calls [`Sealer::store`].
pub(crate) fn conceal<'a>(cx: Context<'a>, group: &Group, act: &mut ExecuteMsg) -> Sealer<'a> {
    let mut sealer = Sealer::new(cx);
    sealer.message(group, act);
    sealer
}

/// Stores the caller's reason for a vote or statement as a candidate, if the group keeps those private. The caller
/// can export and erase it.
pub async fn seal_reason(cx: Context<'_>, group: &Group, reason: &mut String) -> Result<(), Error> {
    let mut sealer = Sealer::new(cx);
    sealer.reason(group, reason);
    sealer.store().await
}

pub(crate) struct Sealer<'a> {
    cx: Context<'a>,
    texts: BTreeMap<String, Vec<PrivateText>>,
}

impl<'a> Sealer<'a> {
    fn new(cx: Context<'a>) -> Self {
        let texts = BTreeMap::new();
        Self { cx, texts }
    }

    fn field(&mut self, group: &str, kind: TextKind, seat: u32, field: &mut String) {
        let is_private = match self.cx.registers.profile(group).privacy {
            Privacy::Members => true,
            Privacy::Names => kind == TextKind::Name,
            Privacy::Public => false,
        };
        if is_private && !field.is_empty() {
            let text = PrivateText::new(kind, std::mem::take(field)).of_seat(seat);
            *field = text.reference().to_string();
            self.texts.entry(group.to_owned()).or_default().push(text);
        }
    }

    fn text(&mut self, group: &str, field: &mut String) {
        self.field(group, TextKind::Text, 0, field);
    }

    fn reason(&mut self, group: &Group, field: &mut String) {
        let seat = self.cx.member_of(group).map_or(0, |own| own.seat.0);
        self.field(group.address(), TextKind::Reason, seat, field);
    }

    fn message(&mut self, own: &Group, act: &mut ExecuteMsg) {
        match act {
            ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
                self.proposal(own.address(), spec);
            }
            ExecuteMsg::ProposeUpstream {
                group,
                proposal: spec,
            }
            | ExecuteMsg::AmendUpstream { group, spec, .. } => self.proposal(group, spec),
            ExecuteMsg::ObjectNomination { reason, .. } => self.reason(own, reason),
            ExecuteMsg::SpendAllowance { reason, .. } => self.text(own.address(), reason),
            ExecuteMsg::Vote {
                reason: Some(reason),
                ..
            } => self.reason(own, reason),
            ExecuteMsg::BallotBox { request, .. } => self.ballot_box(own, request),
            ExecuteMsg::RaiseConcern { group, text, .. } => self.text(group, text),
            // The texts in these are already references, or are covered by a signature.
            ExecuteMsg::AddSeats { .. }
            | ExecuteMsg::InviteFounders { .. }
            | ExecuteMsg::Invite(_)
            | ExecuteMsg::IssueInvitations { .. }
            | ExecuteMsg::ClaimInvitation(_)
            | ExecuteMsg::CastBallots { .. }
            | ExecuteMsg::CarryOrders { .. }
            | ExecuteMsg::PerformOrder { .. }
            | ExecuteMsg::RetryOrder { .. } => {}
            // An entry's reference identifies it. The books store its details as a record.
            ExecuteMsg::RecordEntry(_)
            | ExecuteMsg::ConfirmEntry(_)
            | ExecuteMsg::DiscardEntry(_)
            | ExecuteMsg::JointEntry { .. }
            | ExecuteMsg::PartnerEntry { .. }
            | ExecuteMsg::PromiseShare(_)
            | ExecuteMsg::ReturnShare { .. } => {}
            // Only contracts send these.
            ExecuteMsg::OpenMirror(_)
            | ExecuteMsg::CountSignal(_)
            | ExecuteMsg::PerformActions { .. }
            | ExecuteMsg::Link(_)
            | ExecuteMsg::Unlink { .. }
            | ExecuteMsg::TakeNotice(_)
            | ExecuteMsg::DropNotice { .. }
            | ExecuteMsg::HearHouse { .. }
            | ExecuteMsg::TakeAnswer { .. } => {}
            // The rest have no text. Deciding:
            ExecuteMsg::Vote { reason: None, .. }
            | ExecuteMsg::Withdraw { .. }
            | ExecuteMsg::ResolveObjection { .. }
            | ExecuteMsg::FanOut { .. }
            | ExecuteMsg::RollUp { .. }
            | ExecuteMsg::CountAbsent { .. }
            | ExecuteMsg::MoveOn { .. }
            | ExecuteMsg::Execute { .. }
            | ExecuteMsg::WithdrawUpstream { .. } => {}
            // Stakes and gifts:
            ExecuteMsg::Contribute { .. }
            | ExecuteMsg::Stake { .. }
            | ExecuteMsg::StakeFor { .. }
            | ExecuteMsg::TakeStake { .. }
            | ExecuteMsg::Pledge { .. }
            | ExecuteMsg::Settle { .. }
            | ExecuteMsg::TakeBack { .. } => {}
            // Paying out:
            ExecuteMsg::PayClaim { .. }
            | ExecuteMsg::NamePayOut { .. }
            | ExecuteMsg::KeepPayOut { .. }
            | ExecuteMsg::CheckFunds { .. }
            | ExecuteMsg::WindUp { .. }
            | ExecuteMsg::ReturnDeposit { .. } => {}
            // Members and roles:
            ExecuteMsg::Leave { .. }
            | ExecuteMsg::RefreshWeight { .. }
            | ExecuteMsg::Nominate { .. }
            | ExecuteMsg::Acclaim { .. }
            | ExecuteMsg::Rotate { .. }
            | ExecuteMsg::Resign { .. }
            | ExecuteMsg::Delegate { .. } => {}
            // Keys:
            ExecuteMsg::AddWallet { .. }
            | ExecuteMsg::ConfirmWallet { .. }
            | ExecuteMsg::DropWallet { .. }
            | ExecuteMsg::KeepWallet { .. }
            | ExecuteMsg::CancelOrder { .. } => {}
            // Recovery:
            ExecuteMsg::SetRecoveryPlan { .. }
            | ExecuteMsg::KeepRecoveryPlan { .. }
            | ExecuteMsg::ApproveRecovery { .. }
            | ExecuteMsg::RecoverWithCode { .. }
            | ExecuteMsg::ContestRecovery { .. }
            | ExecuteMsg::CompleteRecovery { .. } => {}
            // Oversight:
            ExecuteMsg::Refer { .. }
            | ExecuteMsg::WithdrawConcern { .. }
            | ExecuteMsg::ReportVeto { .. }
            | ExecuteMsg::LetGo { .. } => {}
            // Founding:
            ExecuteMsg::Found { .. }
            | ExecuteMsg::SetVentureTerms { .. }
            | ExecuteMsg::CallOffVenture { .. }
            | ExecuteMsg::SetBylaws(_) => {}
        }
    }

    fn ballot_box(&mut self, own: &Group, request: &mut Request) {
        match request {
            Request::Stand(statement) => self.reason(own, statement),
            Request::Nominate(_)
            | Request::Decline
            | Request::DemandSecrecy
            | Request::Vote { .. }
            | Request::SecretVote { .. }
            | Request::KeyStep { .. }
            | Request::Share(_) => {}
        }
    }

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        let title = spec.title.clone();
        self.text(group, &mut spec.title);
        let mut hashes = None;
        // A reference is short, so nothing is saved by leaving it out of the contract.
        if let Text::Carried(text) = &mut spec.text
            && self.cx.registers.profile(group).privacy == Privacy::Members
        {
            spec.text = Text::Stored(std::mem::take(text));
        }
        if let Text::Stored(text) = &mut spec.text {
            let plain = Sha256::digest(&*text);
            self.text(group, text);
            hashes = Some((plain, Sha256::digest(&*text)));
        }
        for action in &mut spec.actions {
            let repeats_title = matches!(action, Action::ProposeUpstream { proposal, .. } if proposal.title == title);
            self.action(group, action);
            // A request for permission repeats the title, which is the joint group's to keep private.
            if let Action::ProposeUpstream { proposal, .. } = action
                && repeats_title
                && proposal.title != title
            {
                spec.title.clone_from(&proposal.title);
            }
            // A document that is the proposal's own text follows it, because an unsalted hash would confirm a guess.
            if let Action::AdoptDocument(document) = action
                && let Some((plain, sealed)) = hashes
                && document.sha256[..] == plain[..]
            {
                document.sha256 = sealed.to_vec().into();
            }
        }
    }

    fn action(&mut self, group: &str, action: &mut Action) {
        match action {
            Action::AdmitSeat { seat } if !seat.holder.is_group() => {
                self.field(group, TextKind::Name, 0, &mut seat.name);
            }
            Action::ChangeSeat {
                seat,
                name: Some(name),
                ..
            } => self.field(group, TextKind::Name, seat.0, name),
            Action::FoundSubgroup(subgroup) => {
                for seat in &mut subgroup.seats {
                    // A reworded proposal already has references.
                    if !seat.holder.is_group() && Reference::parse(&seat.name).is_none() {
                        self.field(group, TextKind::Name, 0, &mut seat.name);
                    }
                }
            }
            Action::AnswerConcern { text, .. } => self.text(group, text),
            Action::ProposeUpstream { group, proposal } => self.proposal(group, proposal),
            // The names of groups, roles and documents are public. Invitations already have references.
            Action::Spend { .. }
            | Action::Contribute { .. }
            | Action::Stake { .. }
            | Action::Pledge { .. }
            | Action::TakeStake { .. }
            | Action::AdmitSeat { .. }
            | Action::RemoveSeat { .. }
            | Action::ChangeSeat { .. }
            | Action::Join { .. }
            | Action::Leave { .. }
            | Action::AmendCharter { .. }
            | Action::ChangeRules { .. }
            | Action::ChangeBylaws(_)
            | Action::Appoint { .. }
            | Action::Release { .. }
            | Action::WithdrawUpstream { .. }
            | Action::Rescind { .. }
            | Action::OpenCycle { .. }
            | Action::Upgrade { .. }
            | Action::Call { .. }
            | Action::AdoptDocument(_)
            | Action::AppointHouse { .. }
            | Action::DismissHouse { .. }
            | Action::BecomeHouse { .. }
            | Action::EndReview { .. }
            | Action::Veto { .. }
            | Action::RecoverSeat { .. }
            | Action::SettleRecovery { .. }
            | Action::Invite(_)
            | Action::CancelInvitations { .. }
            | Action::AdoptBylaws(_)
            | Action::AppointTellers(_)
            | Action::PayShare { .. }
            | Action::StartBooks(_)
            | Action::RequestShares { .. }
            | Action::ConfirmEntry(_)
            | Action::CloseVenture {}
            | Action::Elect(_) => {}
        }
    }

    pub(crate) async fn store(self) -> Result<(), Error> {
        for (group, texts) in &self.texts {
            if !self.cx.readable.contains_key(group) {
                return Err(Error::members_only());
            }
            self.cx.keep_private(group, texts).await?;
        }
        Ok(())
    }
}
