//! Replaces texts with references, and stores them.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, GroupMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use sha2::{Digest, Sha256};

use super::field::{Field, Visitor};
use super::walk;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{Privacy, PrivateText, TextKind, unsigned};
use crate::links::acts::{address_to_partner, rewrite_proposal};

/// Stores the message's private texts. Each belongs to the group that decides on it, which may be a joint group.
pub async fn seal(cx: Context<'_>, group: &Group, act: &mut ExecuteMsg) -> Result<(), Error> {
    conceal_base(cx, group, act).store().await
}

/// Like [`seal`], but the texts are stored only if the caller calls [`Sealer::store`].
pub(crate) fn conceal<'a>(cx: Context<'a>, group: &'a Group, act: &mut GroupMsg) -> Sealer<'a> {
    match act {
        GroupMsg::Base(act) => conceal_base(cx, group, act),
        GroupMsg::ProposeUnder(under) => {
            let mut sealer = Sealer::new(cx, group);
            let deciding = under.group.as_deref().unwrap_or(group.address());
            sealer.proposal(deciding, &mut under.proposal);
            rewrite_proposal(cx.chain, deciding, &mut under.proposal);
            sealer
        }
        // The others have no private text, or can't be in an order. A test fails until a new message has been considered here.
        _ => Sealer::new(cx, group),
    }
}

fn conceal_base<'a>(cx: Context<'a>, group: &'a Group, act: &mut ExecuteMsg) -> Sealer<'a> {
    let mut sealer = Sealer::new(cx, group);
    walk::message(&mut sealer, group.address(), act);
    address_to_partner(cx.chain, act);
    sealer
}

/// Stores the caller's reason for a vote or statement as a candidate, if the group keeps those private. The caller
/// can export and erase it.
pub async fn seal_reason(cx: Context<'_>, group: &Group, reason: &mut String) -> Result<(), Error> {
    let mut sealer = Sealer::new(cx, group);
    sealer.sealable(group.address(), Field::Reason, reason);
    sealer.store().await
}

pub(crate) struct Sealer<'a> {
    cx: Context<'a>,
    /// The group in which the caller signs.
    home: &'a Group,
    /// By the group whose register keeps them.
    texts: BTreeMap<String, Vec<PrivateText>>,
}

impl<'a> Sealer<'a> {
    const fn new(cx: Context<'a>, home: &'a Group) -> Self {
        let texts = BTreeMap::new();
        Self { cx, home, texts }
    }

    fn private_text(&self, field: Field, body: String) -> PrivateText {
        let own_seat = self.cx.member_of(self.home).map_or(0, |own| own.seat.0);
        match field {
            Field::MemberName(seat) => PrivateText::new(TextKind::Name, body).of_seat(seat),
            // The model keeps only a member's latest reason, and none for a payment.
            Field::Reason | Field::Statement => {
                let reason = PrivateText::new(TextKind::Reason, body);
                reason.of_seat(own_seat).without_expiry()
            }
            Field::PaymentReason => PrivateText::new(TextKind::Text, body).without_expiry(),
            Field::Title
            | Field::Description
            | Field::DescriptionLink
            | Field::Concern
            | Field::Answer
            | Field::DocumentName
            | Field::DocumentTitle
            | Field::DocumentLink
            | Field::Requirement
            | Field::Agreement
            | Field::GroupName
            | Field::Role
            | Field::Rules
            | Field::EntryReference
            | Field::ContractMessage => PrivateText::new(TextKind::Text, body),
        }
    }

    pub(crate) async fn store(self) -> Result<(), Error> {
        let cx = self.cx;
        if self.texts.is_empty() {
            return Ok(());
        }
        if !self
            .texts
            .keys()
            .all(|group| cx.readable.contains_key(group))
        {
            return Err(Error::members_only());
        }
        let mut transaction = cx.db.begin_write().await?;
        for (group, texts) in &self.texts {
            unsigned::keep_from(cx, transaction.connection(), self.home, group, texts).await?;
        }
        Ok(transaction.commit().await?)
    }
}

impl Visitor for Sealer<'_> {
    fn sealable(&mut self, group: &str, field: Field, text: &mut String) {
        let is_private = match self.cx.registers.profile(group).privacy {
            Privacy::Members => true,
            Privacy::Names => matches!(field, Field::MemberName(_)),
            Privacy::Public => false,
        };
        if is_private && !text.is_empty() {
            let private = self.private_text(field, std::mem::take(text));
            *text = private.reference().to_string();
            self.texts
                .entry(group.to_owned())
                .or_default()
                .push(private);
        }
    }

    fn public(&mut self, _: Field, _: &str) {}

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        // A reference is short, so nothing is saved by leaving it out of the contract.
        if let Text::Carried(text) = &mut spec.text
            && self.cx.registers.profile(group).privacy == Privacy::Members
        {
            spec.text = Text::Stored(std::mem::take(text));
        }
        let plain = spec.clone();
        walk::proposal(self, group, spec);
        follow_upstream_title(&plain, spec);
        follow_own_text(&plain, spec);
    }
}

/// A request for permission repeats the title, which is the joint group's to keep private.
fn follow_upstream_title(plain: &ProposalSpec, sealed: &mut ProposalSpec) {
    for actions in plain.actions.iter().zip(&sealed.actions) {
        if let (
            Action::ProposeUpstream {
                group: _,
                proposal: before,
            },
            Action::ProposeUpstream {
                group: _,
                proposal: after,
            },
        ) = actions
            && before.title == plain.title
            && after.title != plain.title
        {
            sealed.title.clone_from(&after.title);
        }
    }
}

/// A document that is the proposal's own text follows it, because an unsalted hash would confirm a guess.
fn follow_own_text(plain: &ProposalSpec, sealed: &mut ProposalSpec) {
    let (Text::Stored(before), Text::Stored(after)) = (&plain.text, &sealed.text) else {
        return;
    };
    for action in &mut sealed.actions {
        if let Action::AdoptDocument(document) = action
            && document.sha256[..] == Sha256::digest(before)[..]
        {
            document.sha256 = Sha256::digest(after).to_vec().into();
        }
    }
}
