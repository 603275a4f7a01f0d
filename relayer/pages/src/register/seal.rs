//! Replaces the private texts of a message with references, before a member signs it.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_journal::Group;
use sha2::{Digest, Sha256};

use super::{Privacy, PrivateText, TextKind};
use crate::error::Refusal;
use crate::request::RequestContext;

/// Stores the message's private texts. Each belongs to the group that decides on it, which may be a joint group.
pub(crate) async fn seal(
    req: &RequestContext,
    group: &Group,
    act: &mut ExecuteMsg,
) -> Result<(), Refusal> {
    let (mut sealer, own) = (Sealer::new(req), group.address());
    match act {
        ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
            sealer.proposal(own, spec)
        }
        ExecuteMsg::ProposeUpstream {
            group,
            proposal: spec,
        }
        | ExecuteMsg::AmendUpstream { group, spec, .. } => {
            sealer.proposal(group, spec);
        }
        ExecuteMsg::ObjectNomination { reason, .. } | ExecuteMsg::SpendAllowance { reason, .. } => {
            sealer.text(own, reason);
        }
        ExecuteMsg::BallotBox {
            request: Request::Stand(statement),
            ..
        } => return seal_reason(req, group, statement).await,
        ExecuteMsg::RaiseConcern { group, text, .. } => sealer.text(group, text),
        _ => {}
    }
    sealer.store().await
}

/// Stores the visitor's reason for a vote or statement as a candidate, if the group keeps those private. The visitor
/// can export and erase it.
pub(crate) async fn seal_reason(
    req: &RequestContext,
    group: &Group,
    reason: &mut String,
) -> Result<(), Refusal> {
    let (mut sealer, seat) = (
        Sealer::new(req),
        req.seat_in(group).map_or(0, |own| own.seat.0),
    );
    sealer.field(group.address(), TextKind::Reason, seat, reason);
    sealer.store().await
}

struct Sealer<'a> {
    req: &'a RequestContext,
    texts: BTreeMap<String, Vec<PrivateText>>,
}

impl<'a> Sealer<'a> {
    fn new(req: &'a RequestContext) -> Self {
        let texts = BTreeMap::new();
        Self { req, texts }
    }

    fn field(&mut self, group: &str, kind: TextKind, seat: u32, field: &mut String) {
        let is_private = match self.req.site.registers.profile(group).privacy {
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

    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec) {
        let title = spec.title.clone();
        self.text(group, &mut spec.title);
        let mut hashes = None;
        if let Text::Stored(text) = &mut spec.text {
            let plain = Sha256::digest(&*text);
            self.text(group, text);
            hashes = Some((plain, Sha256::digest(&*text)));
        }
        for action in &mut spec.actions {
            match action {
                Action::AdmitSeat { seat } if !seat.holder.is_group() => {
                    self.field(group, TextKind::Name, 0, &mut seat.name);
                }
                Action::ChangeSeat {
                    seat,
                    name: Some(name),
                    ..
                } => self.field(group, TextKind::Name, seat.0, name),
                Action::AnswerConcern { text, .. } => self.text(group, text),
                // A document that is the proposal's own text follows it, because an unsalted hash would confirm a guess.
                Action::AdoptDocument(document) => {
                    if let Some((_, sealed)) =
                        hashes.filter(|(plain, _)| document.sha256[..] == plain[..])
                    {
                        document.sha256 = sealed.to_vec().into();
                    }
                }
                Action::ProposeUpstream { group, proposal } => {
                    // A request for permission repeats the title, which is the joint group's to keep private.
                    let is_repeated = proposal.title == title;
                    self.proposal(group, proposal);
                    if is_repeated && proposal.title != title {
                        spec.title.clone_from(&proposal.title);
                    }
                }
                _ => {}
            }
        }
    }

    async fn store(self) -> Result<(), Refusal> {
        for (group, texts) in &self.texts {
            if !self.req.readable.contains_key(group) {
                return Err(Refusal::members_only());
            }
            self.req.keep_private(group, texts).await?;
        }
        Ok(())
    }
}
