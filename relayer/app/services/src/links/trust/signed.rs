//! Reads a partner's signed statements and checks their signatures, without its proxy.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::{ExecuteMsg, HouseSays};
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_protocol::links::proxy::statement::{Body, Statement, hash};
use folkmoot_protocol::links::{LinkKind, Party, SignedStatement, Terms, wallet_signature};
use folkmoot_rules::{ProposalId, Signal, UpstreamBallot};
use folkmoot_wallets::check_text_signature;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoteKind {
    /// A member group's vote on a joint decision.
    Joint,
    Ratification,
    /// Its ballot is No.
    Veto,
    /// A review ended without a veto. Its ballot is Yes.
    NoVeto,
}

/// The content of a vote, together with the question that it answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Vote {
    /// The hash of the question's statement.
    pub question: HexBinary,
    /// The proposal's number in the group that asked.
    pub proposal: ProposalId,
    pub content_hash: HexBinary,
    /// In Unix seconds. It tells two votes on the same content apart.
    pub deadline: u64,
    pub is_fallback: bool,
    /// 1 for the asking group's own proposal, and one more for each federation that it came through. 0 for a review.
    pub depth: u8,
    pub kind: VoteKind,
    pub ballot: UpstreamBallot,
    /// The height of the voter's block that stored the statement.
    pub height: u64,
}

impl Vote {
    /// Parses the texts of a question and of the vote that replies to it.
    pub fn read(question: &str, vote: &str) -> Result<Self, String> {
        let asked = Statement::parse(question).map_err(|error| format!("its question: {error}"))?;
        let answer = Statement::parse(vote).map_err(|error| error.to_string())?;
        let question = hash(question);
        if answer.reply_to.as_ref() != Some(&question) {
            return Err("the vote answers another question".to_owned());
        }
        let (proposal, content_hash, deadline, is_fallback, depth) = match message(asked.body) {
            Some(ExecuteMsg::OpenMirror(spec)) => (
                spec.proposal,
                spec.content_hash,
                spec.deadline,
                spec.fallback,
                spec.depth,
            ),
            Some(ExecuteMsg::TakeNotice(spec)) => {
                (spec.proposal, spec.content_hash, spec.until, false, 0)
            }
            _ => return Err("its question asks for no vote".to_owned()),
        };
        let (kind, ballot) = read_answer(answer.body).ok_or("the statement is not a vote")?;
        Ok(Self {
            question,
            proposal,
            content_hash,
            deadline,
            is_fallback,
            depth,
            kind,
            ballot,
            height: answer.height,
        })
    }
}

pub(crate) fn vote_of(evidence: &Evidence) -> Option<Vote> {
    Vote::read(evidence.question.as_ref()?, &evidence.signed.statement).ok()
}

fn read_answer(body: Option<Body>) -> Option<(VoteKind, UpstreamBallot)> {
    if matches!(body, Some(Body::Cleared {})) {
        return Some((VoteKind::NoVeto, UpstreamBallot::Signal(Signal::Yes)));
    }
    let (kind, signal) = match message(body)? {
        ExecuteMsg::CountSignal(signal) => return Some((VoteKind::Joint, signal.ballot)),
        ExecuteMsg::HearHouse { says, .. } => match says {
            HouseSays::Ratification(signal) => (VoteKind::Ratification, signal),
            HouseSays::Veto { .. } => (VoteKind::Veto, Signal::No),
            _ => return None,
        },
        _ => return None,
    };
    Some((kind, UpstreamBallot::Signal(signal)))
}

fn message(body: Option<Body>) -> Option<ExecuteMsg> {
    match body? {
        Body::Message(message) => Some(*message),
        _ => None,
    }
}

/// Returns the group that votes on a link: the member group, or the oversight group.
pub const fn voter(terms: &Terms) -> &Party {
    match terms.kind {
        LinkKind::Membership => &terms.lower,
        LinkKind::Oversight => &terms.upper,
    }
}

/// Whether the voter's threshold of these accounts signed the statement on this link.
pub fn is_signed(terms: &Terms, accounts: &[String], signed: &SignedStatement) -> bool {
    let Ok(link_id) = terms.link_id() else {
        return false;
    };
    let party = voter(terms);
    let text = signed.signed_text(&link_id, &party.proxy);
    let has_signed = |account: &&String| {
        let mut signatures = signed.signatures.iter();
        let own = signatures.find(|signature| signature.signer == **account);
        own.is_some_and(|own| check_text_signature(&wallet_signature(own), &text).is_ok())
    };
    let mut signers: Vec<_> = accounts.iter().filter(has_signed).collect();
    signers.sort_unstable();
    signers.dedup();
    signers.len() >= usize::from(party.threshold.max(1))
}

/// A statement that changes how later ones are checked.
pub enum Change {
    Accounts(Vec<String>),
    Farewell,
}

impl Change {
    pub fn read(signed: &SignedStatement) -> Option<Self> {
        match Statement::parse(&signed.statement).ok()?.body? {
            Body::Profile(profile) => Some(Self::Accounts(profile.accounts)),
            Body::Message(message) => {
                matches!(*message, ExecuteMsg::Unlink { .. }).then_some(Self::Farewell)
            }
            _ => None,
        }
    }
}

/// The file that a member downloads to check a partner's vote with `folkmoot verify`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartnerVote {
    pub terms: Terms,
    /// The partner's current address, which may differ from the one in the terms.
    pub site: String,
    /// The partner's key changes before the vote, oldest first.
    pub changes: Vec<SignedStatement>,
    pub question: String,
    pub vote: SignedStatement,
    /// The text of the [record](crate::sites::trust::record::VoteRecord), if one has arrived.
    pub record: Option<String>,
}

impl PartnerVote {
    /// Checks that the partner's accounts signed the vote, and returns what it says.
    pub fn check_signature(&self) -> Result<Vote, String> {
        self.terms.check().map_err(|error| error.to_string())?;
        let mut accounts = voter(&self.terms).accounts.clone();
        for change in &self.changes {
            if !is_signed(&self.terms, &accounts, change) {
                return Err(
                    "a change of the partner's keys is not signed by its accounts".to_owned(),
                );
            }
            if let Some(Change::Accounts(next)) = Change::read(change) {
                accounts = next;
            }
        }
        if !is_signed(&self.terms, &accounts, &self.vote) {
            return Err("the vote is not signed by the partner's accounts".to_owned());
        }
        Vote::read(&self.question, &self.vote.statement)
    }
}
