//! The notes that two sites exchange. Other releases read them, so they can only gain optional fields.

use cosmwasm_std::{Coin, Uint128, Uint256};
use folkmoot_api::books;
use folkmoot_api::limits::MAX_WEIGHT;
use folkmoot_protocol::links::{Party, Signature, Terms, wallet_signature};
use folkmoot_protocol::site_api::Route;
use folkmoot_protocol::site_api::ventures::{PartnerState, PlanStage, VentureVotes};
use folkmoot_rules::Seconds;
use folkmoot_wallets::check_text_signature;
use folkmoot_words::Words;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::site::{explain, links_of, origin_of};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::id_of;
use crate::governance::ventures::names::name_fault;
use crate::links::ventures::plan::{FederationTerms, MAX_INVITED, Oversight, PlanKind};

pub const EXCHANGE: Route<SignedNote, SignedNote> = Route::post(
    "/api/v1/links/pairing",
    "exchangePairingNotes",
    "For other sites: exchange the terms and the progress of an invitation",
)
.public();

const VERSION: u32 = 1;
const MAX_NOTE_BYTES: usize = 32_000;
/// The most partners of a joint group that an invitation lists.
pub(crate) const MAX_EARLIER: usize = 100;
/// The longest period that a group's rules can have.
pub(crate) const MAX_PERIOD: Seconds = Seconds::days(366);

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct SignedNote {
    /// JSON text, so that the signed bytes need no canonical form.
    pub note: String,
    /// An account of the sender. The first note that a site accepts fixes it.
    pub signer: String,
    /// The ADR-036 proof of `Folkmoot pairing `, followed by the note's SHA-256 hash in hexadecimal.
    pub proof: cosmwasm_std::Binary,
}

#[derive(Serialize, Deserialize)]
struct Note {
    version: u32,
    link: String,
    time: u64,
    site: String,
    body: Body,
}

/// A note whose signature and limits have been checked.
pub struct Heard {
    /// The SHA-256 hash of the link's secret.
    pub link: String,
    /// The sender's clock, in Unix seconds. A note that is older than an accepted one is ignored.
    pub time: u64,
    pub site: String,
    pub signer: String,
    pub body: Body,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Body {
    /// From the inviting site.
    Invitation(Box<Invitation>),
    /// From the inviting site.
    Closed(Closure),
    /// From the invited site, until a group has answered.
    Request {},
    /// From the invited site.
    Reply(Box<Reply>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    pub offer: Offer,
    pub status: Status,
    /// Confirms the answer. Neither site creates a proxy without them.
    pub terms: Option<Terms>,
}

/// The part of a plan that never changes while a link works.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    pub kind: PlanKind,
    pub name: String,
    pub denom: Option<String>,
    pub votes: VentureVotes,
    pub account_holder: usize,
    pub voting_period: Seconds,
    pub is_public: bool,
    pub oversight: Option<Oversight>,
    /// A release that doesn't know this term computes another hash, and so can't accept the offer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub small_payments: Option<Coin>,
    /// The inviting group comes first.
    pub places: Vec<Place>,
    /// The invited group's index in `places`.
    pub number: usize,
    pub expires: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    pub name: String,
    pub share: Uint128,
    pub weight: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    pub stage: PlanStage,
    pub deadline: u64,
    /// In the order of the offer's places.
    pub partners: Vec<PartnerStatus>,
    /// The name and votes of each partner that a newcomer would join.
    pub earlier: Vec<(String, u64)>,
    /// The name of a running venture's account holder.
    pub holder: Option<String>,
    /// The numerator and denominator of a newcomer's fraction of later income and costs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fraction: Option<(i64, i64)>,
    /// It isn't in the offer, because a release that ignores it would compute another hash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub federation: Option<FederationTerms>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerStatus {
    pub state: PartnerState,
    /// `None` until a group has answered.
    pub group: Option<Identity>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub name: String,
    pub site: String,
    pub members: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// Proves that the sender has the link. It is left out once the answer is confirmed.
    pub secret: Option<String>,
    pub answer: Answer,
    pub state: PartnerState,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    /// The hash of the offer that the member saw.
    pub offer: String,
    pub party: Party,
    pub members: u64,
    /// The group's lead time, or its response time if it will review.
    pub period: Seconds,
    /// The longest that its decision to join can take.
    pub time_to_decide: Seconds,
}

/// Why a link can't be answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Closure {
    Unknown,
    Used,
    Expired,
    Ended,
    AlreadyPartner,
    /// The sites disagree about the offer or the terms.
    #[serde(other)]
    Mismatch,
}

impl From<Closure> for Error {
    fn from(closure: Closure) -> Self {
        match closure {
            Closure::Unknown => Self::missing("partner-link-unknown"),
            Closure::Used => Self::new(410, "partner-link-used"),
            Closure::Expired => Self::new(410, "partner-link-expired"),
            Closure::Ended => Self::new(410, "plan-ended"),
            Closure::AlreadyPartner => Self::conflict("plan-already-partner"),
            Closure::Mismatch => Self::conflict("pairing-mismatch"),
        }
    }
}

impl SignedNote {
    pub(super) async fn sign(
        cx: Context<'_>,
        origin: &str,
        group: &str,
        link: &str,
        body: Body,
    ) -> Result<Self, Error> {
        let note = Note {
            version: VERSION,
            link: link.to_owned(),
            time: cx.clock,
            site: origin.to_owned(),
            body,
        };
        let note = json!(note).to_string();
        let signature = links_of(cx)?.sign(group, &signed_text(&note)).await;
        let Signature { signer, proof } = signature.map_err(explain)?;
        Ok(Self {
            note,
            signer,
            proof,
        })
    }

    pub fn open(self) -> Result<Heard, Error> {
        let malformed = |detail: String| Error::invalid("malformed").because(detail);
        if self.note.len() > MAX_NOTE_BYTES {
            return Err(malformed(format!(
                "a note can have {MAX_NOTE_BYTES} bytes, but has {}",
                self.note.len()
            )));
        }
        let signature = Signature {
            signer: self.signer,
            proof: self.proof,
        };
        let text = signed_text(&self.note);
        check_text_signature(&wallet_signature(&signature), &text)
            .map_err(|_| malformed("the note's signature is invalid".to_owned()))?;
        let note: Note = serde_json::from_slice(self.note.as_bytes()).map_err(|error| {
            let place = error.column();
            malformed(format!("the note can't be read at character {place}"))
        })?;
        if note.version != VERSION {
            return Err(malformed(format!(
                "this site reads notes of version {VERSION}, not {}",
                note.version
            )));
        }
        if !is_site(&note.site) || !note.body.is_valid() {
            let detail = "the note has an invalid name, address, amount or period";
            return Err(malformed(detail.to_owned()));
        }
        Ok(Heard {
            link: note.link,
            time: note.time,
            site: note.site,
            signer: signature.signer,
            body: note.body,
        })
    }
}

fn signed_text(note: &str) -> String {
    format!("Folkmoot pairing {}", id_of(note))
}

fn is_name(name: &str) -> bool {
    name_fault(&Words::default(), name).is_none()
}

fn is_denom(denom: &str) -> bool {
    books::currency(denom).is_some_and(is_name)
}

fn is_site(site: &str) -> bool {
    origin_of(site).is_ok_and(|origin| origin == site)
}

fn is_period(period: Seconds) -> bool {
    !period.is_zero() && period <= MAX_PERIOD
}

impl Body {
    fn is_valid(&self) -> bool {
        match self {
            Self::Invitation(invitation) => {
                let Invitation {
                    offer,
                    status,
                    terms,
                } = &**invitation;
                offer.is_valid()
                    && status.is_valid()
                    && status.partners.len() == offer.places.len()
                    && terms.as_ref().is_none_or(|terms| is_period(terms.period))
            }
            Self::Reply(reply) => {
                let answer = &reply.answer;
                is_name(&answer.party.name)
                    && is_period(answer.period)
                    && answer.members <= MAX_WEIGHT
            }
            Self::Closed(_) | Self::Request {} => true,
        }
    }
}

impl Offer {
    pub fn hash(&self) -> String {
        id_of(&json!(self).to_string())
    }

    fn is_valid(&self) -> bool {
        let count = self.places.len();
        let most = match self.kind {
            PlanKind::Venture => MAX_INVITED + 1,
            PlanKind::Admission | PlanKind::Oversight => 2,
        };
        let is_place =
            |place: &Place| is_name(&place.name) && place.share.u128() <= u128::from(MAX_WEIGHT);
        let is_oversight = |terms: Oversight| terms.team < count && is_period(terms.review_period);
        let is_total = |total: &Coin| {
            self.oversight.is_some()
                && is_denom(&total.denom)
                && !total.amount.is_zero()
                && total.amount <= Uint256::from(MAX_WEIGHT)
        };
        count <= most
            && (1..count).contains(&self.number)
            && self.account_holder < count
            && is_name(&self.name)
            && is_period(self.voting_period)
            && self.places.iter().all(is_place)
            && self.denom.as_deref().is_none_or(is_denom)
            && self.oversight.is_some() == (self.kind == PlanKind::Oversight)
            && self.oversight.is_none_or(is_oversight)
            && self.small_payments.as_ref().is_none_or(is_total)
    }
}

impl Status {
    pub fn is_valid(&self) -> bool {
        let mut groups = self.partners.iter().filter_map(|one| one.group.as_ref());
        let dues = self
            .federation
            .as_ref()
            .and_then(|terms| terms.dues.as_ref());
        groups.all(|group| is_name(&group.name) && is_site(&group.site))
            && self.earlier.len() <= MAX_EARLIER
            && self.earlier.iter().all(|(name, _)| is_name(name))
            && self
                .fraction
                .is_none_or(|(own, all)| all > 0 && (0..=all).contains(&own))
            && self.holder.as_deref().is_none_or(is_name)
            && dues.is_none_or(|dues| is_denom(&dues.amount.denom))
    }

    pub const fn is_final(&self) -> bool {
        matches!(self.stage, PlanStage::Started | PlanStage::CalledOff)
    }
}
