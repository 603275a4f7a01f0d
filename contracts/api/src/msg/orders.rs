//! Orders: messages that a seat signs off chain and that anyone can submit.

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_rules::wallet_formats::MAX_DETAILS;
use folkmoot_rules::{CanonicalError, OrderFields, canonical};
use folkmoot_wire::{Decode, Encode, to_json};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::{ExecuteMsg, ProposalId, ProposeUnder, SeatId, WalletSignature};
use crate::action::Action;
use crate::events::coin_list;
use crate::joint_books::EntryStep;

/// A message other than a vote that a seat signed off chain. Submit it with `carry_orders`.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SignedOrder {
    /// The number of the seat on whose behalf the message runs.
    pub seat: SeatId,
    /// The message that the seat would otherwise send in a transaction. [`ExecuteMsg::ordered`] lists the allowed messages.
    pub act: Box<ExecuteMsg>,
    /// For a message about a proposal or notice, the content hash of the version that the signer saw.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content_hash: Option<HexBinary>,
    /// A nonce chosen by the signer, ideally at random. Only one order with the same seat, number and expiry is executed.
    pub number: u64,
    /// The time from which the order is rejected, in Unix seconds, at most 366 days ahead.
    pub expires: u64,
    /// Signatures from the seat's wallets, as many as the seat requires.
    pub signatures: Vec<WalletSignature>,
}

/// The description of a message that appears in an order's signed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ordered<'a> {
    /// A fixed phrase for the message, such as "open a proposal". Signatures cover it.
    pub words: &'static str,
    /// The proposal that the message concerns, if any.
    pub subject: Subject<'a>,
}

/// The proposal that an order concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject<'a> {
    /// The order concerns no proposal.
    None,
    /// The title of the proposal that the order opens.
    New(&'a str),
    /// A proposal in this group.
    Proposal(ProposalId),
    /// A reviewed group's address, and the number of a proposal that it referred to this group.
    Notice(&'a str, ProposalId),
    /// A parent group's address, and the number of a proposal in that group.
    Above(&'a str, ProposalId),
}

/// The context that an order's signature covers, but that the order itself doesn't contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderPlace<'a> {
    /// The ID of the only chain on which the order is valid.
    pub chain: &'a str,
    /// The address of the only group in which the order is valid.
    pub group: &'a str,
    /// The group's name, for the signer to read.
    pub group_name: &'a str,
    /// The title of the proposal that the order concerns. May be empty.
    pub subject: &'a str,
}

impl SignedOrder {
    /// Builds an order that has no content hash and no signatures yet.
    #[must_use]
    pub fn new(seat: SeatId, act: ExecuteMsg, number: u64, expires: u64) -> Self {
        Self {
            seat,
            act: Box::new(act),
            content_hash: None,
            number,
            expires,
            signatures: Vec::new(),
        }
    }

    /// Returns the message as canonical JSON, which is the input to its hash.
    ///
    /// # Errors
    /// The message contains an integer above 2^53.
    pub fn act_json(&self) -> Result<String, CanonicalError> {
        canonical(&to_json(self.act.as_ref()))
    }

    /// Returns the fields that the wallets sign, or `None` if the message isn't allowed in an order.
    #[must_use]
    pub fn fields<'a>(&self, act_json: &'a str, place: &OrderPlace<'a>) -> Option<OrderFields<'a>> {
        let details = if act_json.len() > MAX_DETAILS {
            ""
        } else {
            act_json
        };
        Some(OrderFields {
            chain: place.chain,
            group: place.group,
            group_name: place.group_name,
            seat: self.seat,
            act: self.act.ordered()?.words,
            details,
            subject: place.subject,
            content_hash: self
                .content_hash
                .as_ref()
                .and_then(|hash| hash.to_array().ok())
                .unwrap_or_default(),
            act_hash: Sha256::digest(act_json).into(),
            number: self.number,
            expires: self.expires,
        })
    }
}

impl ExecuteMsg {
    /// Describes the message for signing, or returns `None` if it isn't allowed in an order. Orders allow the messages that a
    /// seat sends without coins, and `confirm_wallet`, which only the invited wallet signs. Use `cast_ballots` for votes and
    /// `stake_for` for stakes.
    #[must_use]
    pub fn ordered(&self) -> Option<Ordered<'_>> {
        let (words, subject) = match self {
            Self::Propose { proposal } => ("open a proposal", Subject::New(&proposal.title)),
            Self::ProposeMotion { proposal, .. } => (
                "propose a motion for a meeting",
                Subject::New(&proposal.title),
            ),
            Self::ProposeUnder(under) => (
                match under.group {
                    Some(_) => "open a proposal in a group above, under a special rule",
                    None if !under.vote => "open a proposal under a special rule",
                    None if under.rule.is_empty() => "open a proposal and vote yes",
                    None => "open a proposal under a special rule and vote yes",
                },
                Subject::New(&under.proposal.title),
            ),
            Self::Withdraw { proposal } => ("withdraw the proposal", Subject::Proposal(*proposal)),
            Self::Amend { proposal, .. } => (
                "put a new version in the place of the proposal",
                Subject::Proposal(*proposal),
            ),
            Self::ResolveObjection { proposal, .. } => (
                "take back the objection to the proposal",
                Subject::Proposal(*proposal),
            ),
            Self::RaiseConcern {
                group, proposal, ..
            } => ("raise a concern", Subject::Notice(group, *proposal)),
            Self::WithdrawConcern { group, proposal } => {
                ("take back a concern", Subject::Notice(group, *proposal))
            }
            Self::ProposeUpstream { proposal, .. } => (
                "open a proposal in a group above",
                Subject::New(&proposal.title),
            ),
            Self::AmendUpstream {
                group, proposal, ..
            } => (
                "put a new version in the place of a proposal in a group above",
                Subject::Above(group, *proposal),
            ),
            Self::WithdrawUpstream { group, proposal } => (
                "withdraw a proposal in a group above",
                Subject::Above(group, *proposal),
            ),
            Self::BallotBox { proposal, request } => {
                (request.words(), Subject::Proposal(*proposal))
            }
            other => (other.words()?, Subject::None),
        };
        Some(Ordered { words, subject })
    }

    /// Returns the seat if the signer of this message isn't one of its wallets, but an invited wallet, a recovery code
    /// or a recovery's new wallet. Such an order has exactly one signature.
    #[must_use]
    pub const fn outside_signer_for(&self) -> Option<SeatId> {
        match self {
            Self::ConfirmWallet { seat }
            | Self::RecoverWithCode { seat, .. }
            | Self::CompleteRecovery { seat } => Some(*seat),
            _ => None,
        }
    }

    /// Returns true if the message itself pays out coins. An order with such a message is cancelled if it is rejected.
    #[must_use]
    pub const fn pays(&self) -> bool {
        matches!(self, Self::SpendAllowance { .. } | Self::TakeStake { .. })
    }

    /// Returns true if an order with this message is cancelled when it is rejected. Otherwise it could later repeat a payment,
    /// or act on an entry that only looks like the one that was signed.
    #[must_use]
    pub const fn is_tried_once(&self) -> bool {
        self.pays()
            || matches!(
                self,
                Self::RecordEntry(_)
                    | Self::ConfirmEntry(_)
                    | Self::DiscardEntry(_)
                    | Self::RecordStake { .. }
                    | Self::ConfirmStake(_)
                    | Self::ContestStake { .. }
                    | Self::DiscardStake { .. }
                    | Self::JointEntry { .. }
            )
    }

    /// Lists the payments that the message makes or proposes, in their signed form, such as `400ustake to wasm1…`.
    #[must_use]
    pub fn payments(&self) -> Vec<String> {
        let mut payments = Vec::new();
        match self {
            Self::SpendAllowance { to, amount, .. } => {
                payments.push(payment(std::slice::from_ref(amount), to));
            }
            Self::Propose { proposal: spec }
            | Self::ProposeMotion { proposal: spec, .. }
            | Self::ProposeUpstream { proposal: spec, .. }
            | Self::ProposeUnder(ProposeUnder { proposal: spec, .. })
            | Self::Amend { spec, .. }
            | Self::AmendUpstream { spec, .. } => proposed_payments(&spec.actions, &mut payments),
            _ => {}
        }
        payments
    }

    const fn words(&self) -> Option<&'static str> {
        Some(match self {
            Self::TakeStake { .. } => "take stake back",
            Self::Pledge { .. } => "pledge stake for the next cycle",
            Self::NamePayOut { .. } => "name where the seat is paid to",
            Self::KeepPayOut {} => "cancel a change of where the seat is paid to",
            Self::PostponeMotions { .. } => "postpone the votes of a meeting",
            Self::CancelMotions { .. } => "cancel the votes of a meeting",
            Self::Leave {} => "give up the seat",
            Self::AddWallet { .. } => "offer a wallet a place in the seat",
            Self::ConfirmWallet { .. } => "take the place that the seat offers this wallet",
            Self::DropWallet { .. } => "drop a wallet of the seat",
            Self::KeepWallet { .. } => "cancel the dropping of a wallet",
            Self::Nominate { .. } => "nominate for a role",
            Self::ObjectNomination { .. } => "object to a nomination",
            Self::Resign { .. } => "give up a role or office",
            Self::Delegate { .. } => "let another seat carry the weight, or end that",
            Self::SpendAllowance { .. } => "pay from a role's allowance",
            Self::SetRecoveryPlan { .. } => "name the seat's guardians and recovery code",
            Self::KeepRecoveryPlan {} => "cancel a change of guardians or recovery code",
            Self::ApproveRecovery { .. } => "approve a new wallet for another member's seat",
            Self::RecoverWithCode { .. } => "recover the seat with its recovery code",
            Self::ContestRecovery {} => "contest the recovery of the seat",
            Self::CompleteRecovery { .. } => "make this wallet the only one of the seat",
            Self::CancelOrder { .. } => "cancel a signed order",
            Self::Invite { .. } => "approve a batch of invitations",
            Self::IssueInvitations { .. } => "issue or revoke invitations",
            Self::ConfirmOfficers(_) => "confirm the founding officers",
            Self::HandOver { .. } => "hand a delegate's seat to a successor",
            Self::OfferSeat(_) => "offer this seat to a group",
            Self::RecordEntry(_) => "record an entry in the books",
            Self::ConfirmEntry(_) => "confirm an entry in the books",
            Self::DiscardEntry(_) => "discard an entry in the books",
            Self::RecordStake { .. } => "record a stake in the books",
            Self::ConfirmStake(_) => "confirm that a stake has arrived",
            Self::ContestStake { .. } => "contest a stake",
            Self::DiscardStake { .. } => "discard a stake that is waiting",
            Self::JointEntry { step, .. } => match step {
                EntryStep::Record => "record an entry in a joint group's books",
                EntryStep::Confirm => "confirm an entry in a joint group's books",
                EntryStep::Discard => "discard an entry in a joint group's books",
                EntryStep::AcceptHandover => "confirm that a joint group's money has arrived",
            },
            _ => return None,
        })
    }
}

fn proposed_payments(actions: &[Action], payments: &mut Vec<String>) {
    for action in actions {
        let payee = match action {
            Action::ProposeUpstream { proposal, .. }
            | Action::AmendMotion {
                wording: proposal, ..
            } => {
                proposed_payments(&proposal.actions, payments);
                continue;
            }
            _ if action.coins().is_empty() => continue,
            Action::Spend { to: payee, .. }
            | Action::Contribute { group: payee, .. }
            | Action::Stake { group: payee, .. }
            | Action::Pledge { group: payee, .. }
            | Action::PayShare { group: payee, .. }
            | Action::Call {
                contract: payee, ..
            } => payee,
            _ => "a new subgroup",
        };
        payments.push(payment(action.coins(), payee));
    }
}

fn payment(coins: &[Coin], payee: &str) -> String {
    [&coin_list(coins), " to ", payee].concat()
}
