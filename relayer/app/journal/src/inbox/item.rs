//! The items of an inbox, and their kinds.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Approval, Initiator, Recovery, SeatView};
use folkmoot_rules::{SeatId, Status};

use crate::model::Group;
use crate::model::state::{Notice, Proposal};

/// A task for a member, or a pending change that they should know about.
#[derive(Debug, Clone, Copy)]
pub struct InboxItem<'a> {
    /// The group that the seat belongs to.
    pub group: &'a Group,
    /// The reader's seat. For a recovery, it is the seat that is being recovered.
    pub seat: SeatId,
    /// The kind of item, with its details.
    pub topic: Topic<'a>,
    /// The time by which the inbox is sorted, in Unix seconds. Show [`InboxItem::deadline`] to people.
    pub until: u64,
}

impl<'a> InboxItem<'a> {
    /// The same as `until`, but `None` for an item that waits indefinitely, and for one that is already due.
    pub fn deadline(&self, now: u64) -> Option<u64> {
        let is_frozen =
            matches!(self.topic, Topic::Recovery(RecoveryNeed::Own(one)) if one.is_contested());
        (self.until > now && !is_frozen).then_some(self.until)
    }

    /// Names the proposal, role, wallet or seat concerned. Members wrote this text, so escape it before display.
    pub fn subject(&self) -> String {
        let seat = self.group.state.seats.get(self.seat);
        let name = seat.map_or("", |seat| seat.name.as_str());
        match self.topic {
            Topic::Notice(one) => one.view.title.clone(),
            Topic::Nomination(role) => role.to_owned(),
            Topic::KeyStep(step) => {
                let appointment = self.group.bylaws().map(|view| view.appointed_by);
                let id = appointment.unwrap_or_default();
                let title = self.group.proposal(id).map_or("", |one| &one.view.title);
                format!("#{id} {title} ({step}/3)")
            }
            Topic::Vote(one)
            | Topic::Amend(one)
            | Topic::Objection(one)
            | Topic::Candidacy(one)
            | Topic::Count(one)
            | Topic::SeatProposal(one, _) => {
                format!("#{} {}", one.view.proposal, one.view.title)
            }
            Topic::Offer(key) | Topic::PayOut(key) => key.to_owned(),
            Topic::Recovery(RecoveryNeed::Own(one)) => one.wallet.key().to_owned(),
            Topic::Approval(one) => one.wallet.key().to_owned(),
            Topic::Recovery(RecoveryNeed::Approve(one)) => {
                format!("{name} ({})", one.wallet.key())
            }
            Topic::WalletRemoval(_) | Topic::RecoveryPlan | Topic::Recovery(_) => name.to_owned(),
        }
    }

    /// Returns the proposal of this group that the item is about, if any.
    pub const fn proposal(&self) -> Option<&'a Proposal> {
        match self.topic {
            Topic::Vote(one)
            | Topic::Amend(one)
            | Topic::Objection(one)
            | Topic::Candidacy(one)
            | Topic::Count(one)
            | Topic::SeatProposal(one, _) => Some(one),
            _ => None,
        }
    }
}

/// The kinds of inbox item.
#[derive(Debug, Clone, Copy)]
pub enum Topic<'a> {
    /// Neither the seat nor its delegate has voted.
    Vote(&'a Proposal),
    /// The seat's own proposal is blocked.
    Amend(&'a Proposal),
    /// The seat's objection is being resolved.
    Objection(&'a Proposal),
    /// The seat's group may veto another group's decision.
    Notice(&'a Notice),
    /// A nominee gets this role unless the seat objects.
    Nomination(&'a str),
    /// A proposal that is undecided, or passed and not yet executed, would affect the reader's seat.
    SeatProposal(&'a Proposal, SeatEffect),
    /// The wallet with this key will be removed from the seat, unless a wallet of the seat keeps it.
    WalletRemoval(&'a str),
    /// The wallet with this key can join the seat.
    Offer(&'a str),
    /// The seat will be paid to this address.
    PayOut(&'a str),
    /// The seat's guardians or recovery code will change.
    RecoveryPlan,
    /// Another wallet may replace all of the seat's wallets.
    Recovery(RecoveryNeed<'a>),
    /// Another member has approved a new wallet for the seat. Enough approvals start a recovery.
    Approval(&'a Approval),
    /// The reader was nominated in this election, and hasn't accepted or declined.
    Candidacy(&'a Proposal),
    /// The reader is a teller, and this step of the key ceremony is due, from 1 to 3.
    KeyStep(u8),
    /// The reader is a teller, and hasn't counted this secret ballot.
    Count(&'a Proposal),
}

impl Topic<'_> {
    /// Returns the kind as it appears in JSON, and in catalog keys after `need-`.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Vote(_) => "vote",
            Self::Amend(_) => "amend",
            Self::Objection(_) => "objection",
            Self::Notice(_) => "notice",
            Self::Nomination(_) => "nomination",
            Self::SeatProposal(one, effect) => effect.as_str(one.view.status),
            Self::WalletRemoval(_) => "wallet",
            Self::Offer(_) => "offer",
            Self::PayOut(_) => "pay-out",
            Self::RecoveryPlan => "recovery-plan",
            Self::Recovery(one) => one.as_str(),
            Self::Approval(_) => "recovery-approval",
            Self::Candidacy(_) => "candidacy",
            Self::KeyStep(_) => "key-step",
            Self::Count(_) => "count",
        }
    }
}

/// What a proposal would do to a seat, from the least to the most serious.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SeatEffect {
    /// Change its name, standing or weight.
    Change,
    /// Start or uphold a recovery, which replaces its wallets.
    Recovery,
    /// Give it to another person.
    Handover,
    /// End it.
    Removal,
}

impl SeatEffect {
    pub(super) fn of(action: &Action, own: &SeatView) -> Option<Self> {
        let (seat, effect) = match action {
            Action::RemoveSeat { seat } => (seat, Self::Removal),
            // Another decision has changed the seat since, so this action can't be executed.
            Action::ChangeSeat { revision, .. } if *revision < own.revision => return None,
            Action::ChangeSeat {
                seat,
                holder: Some(_),
                ..
            } => (seat, Self::Handover),
            Action::ChangeSeat { seat, .. } => (seat, Self::Change),
            Action::RecoverSeat { seat, .. }
            | Action::SettleRecovery {
                seat,
                wallet: Some(_),
            } => (seat, Self::Recovery),
            _ => return None,
        };
        (*seat == own.seat).then_some(effect)
    }

    const fn as_str(self, status: Status) -> &'static str {
        let is_undecided = matches!(status, Status::Open | Status::Resolving { .. });
        match (self, is_undecided) {
            (Self::Change, true) => "seat-change",
            (Self::Change, false) => "seat-change-passed",
            (Self::Recovery, true) => "seat-recovery",
            (Self::Recovery, false) => "seat-recovery-passed",
            (Self::Handover, true) => "seat-handover",
            (Self::Handover, false) => "seat-handover-passed",
            (Self::Removal, true) => "seat-removal",
            (Self::Removal, false) => "seat-removal-passed",
        }
    }
}

/// The part that the reader of an inbox has in a recovery.
#[derive(Debug, Clone, Copy)]
pub enum RecoveryNeed<'a> {
    /// The reader's own seat is being recovered.
    Own(&'a Recovery),
    /// Another member has approved a new wallet, and the reader's approval would count too.
    Approve(&'a Approval),
    /// The recovery of another seat is contested, and nobody has proposed a settlement.
    Settle(&'a Recovery),
    /// The reader is the new wallet, and the notice has ended.
    Complete(&'a Recovery),
}

impl RecoveryNeed<'_> {
    pub(crate) const fn as_str(&self) -> &'static str {
        match self {
            Self::Own(one) if one.is_contested() => "recovery-contested",
            Self::Own(one) if matches!(one.initiator, Initiator::Officers) => "recovery-handover",
            Self::Own(_) => "recovery",
            Self::Approve(_) => "recovery-approve",
            Self::Settle(_) => "recovery-settle",
            Self::Complete(_) => "recovery-complete",
        }
    }
}
