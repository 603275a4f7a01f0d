//! Replaces texts with references, and stores them.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use sha2::{Digest, Sha256};

use super::field::{Field, Visitor};
use super::walk;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{Privacy, PrivateText, Reference, TextKind, unsigned};
use crate::links::acts::{address_to_partner, rewrite_proposal};

/// Stores the message's private texts. Each belongs to the group that decides on it, which may be a joint group.
pub async fn seal(cx: Context<'_>, group: &Group, act: &mut ExecuteMsg) -> Result<(), Error> {
    conceal(cx, group, act).store().await
}

/// Like [`seal`], but the texts are stored only if the caller calls [`Sealer::store`].
pub(crate) fn conceal<'a>(cx: Context<'a>, group: &'a Group, act: &mut ExecuteMsg) -> Sealer<'a> {
    let mut sealer = Sealer::new(cx, group);
    walk::message(&mut sealer, group.address(), act);
    match act {
        ExecuteMsg::ProposeUnder(under) => {
            let deciding = under.group.as_deref().unwrap_or(group.address());
            rewrite_proposal(cx.chain, deciding, &mut under.proposal);
        }
        _ => address_to_partner(cx.chain, act),
    }
    sealer
}

/// The private texts of a message that a program is about to sign.
pub struct FormTexts<'a>(Sealer<'a>);

impl FormTexts<'_> {
    /// Call this once the form has been accepted, so that a refused one stores nothing.
    pub async fn store(self) -> Result<(), Error> {
        self.0.store().await
    }
}

/// Replaces the private texts in a program's message for `wallet` to sign, which must be a key of the caller's own seat.
///
/// A reference stays as it is, and an unsigned text keeps its reference. Asking twice therefore gives the same message.
pub fn seal_form<'a>(
    cx: Context<'a>,
    group: &'a Group,
    wallet: &str,
    act: &mut ExecuteMsg,
) -> Result<FormTexts<'a>, Error> {
    let own = cx.member_of(group)?.seat;
    let mut seats = cx.chain.seats_of(wallet);
    if !seats.any(|(other, seat)| other.address() == group.address() && seat.seat == own) {
        let detail = format!("wallet {wallet} isn't a key of member {own}, who is signed in");
        return Err(Error::members_only().because(detail));
    }
    let mut sealer = Sealer::new(cx, group);
    sealer.is_repeatable = true;
    walk::message(&mut sealer, group.address(), act);
    Ok(FormTexts(sealer))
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
    /// Whether sealing a message again, or sealing its result, gives the same references.
    is_repeatable: bool,
}

impl<'a> Sealer<'a> {
    const fn new(cx: Context<'a>, home: &'a Group) -> Self {
        let texts = BTreeMap::new();
        Self {
            cx,
            home,
            texts,
            is_repeatable: false,
        }
    }

    /// Returns the reference that a repeatable message already has for a text.
    fn earlier_reference(&self, group: &str, text: &PrivateText) -> Option<Reference> {
        if !self.is_repeatable {
            return None;
        }
        let mut added = self.texts.get(group).into_iter().flatten();
        if let Some(same) = added.find(|other| other.is_interchangeable_with(text)) {
            return Some(same.reference());
        }
        let readable = self.cx.readable;
        readable.get(group)?.unsigned(readable.reader(), text)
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
        let is_private = field.is_hidden_at(self.cx.registers.profile(group).privacy);
        let is_sealed = self.is_repeatable && Reference::parse(text).is_some();
        if !is_private || is_sealed || text.is_empty() {
            return;
        }
        let private = self.private_text(field, std::mem::take(text));
        if let Some(reference) = self.earlier_reference(group, &private) {
            *text = reference.to_string();
            return;
        }
        *text = private.reference().to_string();
        self.texts
            .entry(group.to_owned())
            .or_default()
            .push(private);
    }

    fn fixed(&mut self, _: &str, _: Field, _: &str) {}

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
