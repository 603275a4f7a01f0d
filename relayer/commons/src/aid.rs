//! Mutual aid: help with nothing in return. Every cooperative can read the requests.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::step::{Step, check_name};
use crate::{Fact, Money, Refusal, Rule, Status, ensure};

/// A cooperative's request for help.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidRequest {
    /// A one-line summary.
    pub need: String,
    /// Further details.
    #[serde(default)]
    pub description: String,
}

/// Another cooperative's offer of help.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidOffer {
    /// A one-line summary.
    pub help: String,
    /// The money offered, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
}

/// Selects the offer to accept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AidAcceptance {
    /// The cooperative that made the offer.
    pub cooperative: Uuid,
}

/// A request for help, and the offers made in response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MutualAid {
    /// The help that is needed.
    pub request: AidRequest,
    /// Each cooperative's latest offer.
    pub offers: BTreeMap<Uuid, AidOffer>,
    /// The cooperative whose offer was accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub helper: Option<Uuid>,
}

impl MutualAid {
    pub(crate) fn open(step: &mut Step<'_>, request: &AidRequest) -> Result<Self, Refusal> {
        step.titled("need", &request.need)?;
        step.between(step.side(), [])?;
        step.head.public = true;
        step.becomes(Status::Open);
        Ok(Self {
            request: request.clone(),
            offers: BTreeMap::new(),
            helper: None,
        })
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        let home = step.head.home;
        match (&step.command.fact, step.head.status) {
            (Fact::AidOffered(offer), Status::Open) => {
                step.state.cooperative(step.side())?;
                ensure!(
                    step.side() != home,
                    OtherSide,
                    "help is offered by others than {}, which asks for it",
                    step.name_of(home)
                );
                check_name("help", &offer.help)?;
                offer
                    .amount
                    .map(|amount| amount.check("amount", step.currency_of(home)?))
                    .transpose()?;
                self.offers.insert(step.side(), offer.clone());
            }
            (Fact::AidAccepted(AidAcceptance { cooperative }), Status::Open) => {
                let offer = self.offers.get(cooperative).ok_or_else(|| {
                    let name = step.name_of(*cooperative);
                    Rule::Unknown.because(format!("{name} has made no offer"))
                })?;
                step.between(home, [*cooperative])?;
                step.head.amount = offer.amount;
                step.propose("aid", serde_json::json!({ "request": self.request, "offer": offer, "helper": cooperative }));
                self.helper = Some(*cooperative);
            }
            (Fact::AidApproved(_), _) => {
                step.approve(Status::Approved)?;
                step.head.awaiting = vec![home];
                step.charge(home, self.helper.zip(step.head.amount));
            }
            (Fact::PaymentMade(_), Status::Approved) => step.pay().map(drop)?,
            (Fact::AidFulfilled(_), Status::Approved) => {
                ensure!(
                    step.head.motion.is_none(),
                    OutOfTurn,
                    "the money for {:?} has not been paid yet",
                    step.head.title
                );
                step.confirm()?;
                step.becomes(Status::Fulfilled);
            }
            // The request stays open when an accepted offer falls through.
            (Fact::Withdrawn(_) | Fact::Lapsed(_), Status::Proposed) => {
                let helper = self.helper.take();
                self.offers.retain(|by, _| Some(*by) != helper);
                (step.head.participants, step.head.amount) = (vec![home], None);
                step.becomes(Status::Open);
            }
            (Fact::Withdrawn(_), Status::Open) => step.becomes(Status::Withdrawn),
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }
}
