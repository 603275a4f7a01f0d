//! The life cycle of a request for aid: offers, a vote, payment and fulfilment.

use std::collections::BTreeMap;

use folkmoot_detail::detail;

use super::context::Context;
use crate::limits::check_name;
use crate::{AidAcceptance, AidRequest, Fact, MutualAid, Refusal, Rule, Status, ensure};

impl MutualAid {
    pub(crate) fn create(ctx: &mut Context<'_>, request: &AidRequest) -> Result<Self, Refusal> {
        ctx.set_title("need", &request.need)?;
        ctx.set_participants(ctx.acting_cooperative(), [])?;
        ctx.head.public = true;
        ctx.transition_to(Status::Open);
        Ok(Self {
            request: request.clone(),
            offers: BTreeMap::new(),
            helper: None,
        })
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        let home = ctx.head.home;
        match (&ctx.command.fact, ctx.head.status) {
            (Fact::AidOffered(offer), Status::Open) => {
                ctx.state.cooperative(ctx.acting_cooperative())?;
                ensure!(
                    ctx.acting_cooperative() != home,
                    OtherSide,
                    "aid-to-itself",
                    cooperative = ctx.name_of(home)
                );
                check_name("help", &offer.help)?;
                offer
                    .amount
                    .map(|amount| amount.check("amount", ctx.currency_of(home)?))
                    .transpose()?;
                self.offers.insert(ctx.acting_cooperative(), offer.clone());
            }
            (Fact::AidAccepted(AidAcceptance { cooperative }), Status::Open) => {
                let offer = self.offers.get(cooperative).ok_or_else(|| {
                    let name = ctx.name_of(*cooperative);
                    Rule::Unknown.because(detail!("aid-not-offered", name))
                })?;
                ctx.set_participants(home, [*cooperative])?;
                ctx.head.amount = offer.amount;
                ctx.propose("aid", serde_json::json!({ "request": self.request, "offer": offer, "helper": cooperative }));
                self.helper = Some(*cooperative);
            }
            (Fact::AidApproved(_), _) => {
                ctx.approve(Status::Approved)?;
                ctx.head.awaiting = vec![home];
                ctx.charge(home, self.helper.zip(ctx.head.amount));
            }
            (Fact::PaymentMade(_), Status::Approved) => ctx.record_payment().map(drop)?,
            (Fact::AidFulfilled(_), Status::Approved) => {
                ensure!(
                    ctx.head.motion.is_none(),
                    OutOfTurn,
                    "aid-not-paid",
                    title = format!("{:?}", ctx.head.title)
                );
                ctx.confirm()?;
                ctx.transition_to(Status::Fulfilled);
            }
            // The request stays open when an accepted offer falls through.
            (Fact::Withdrawn(_) | Fact::Lapsed(_), Status::Proposed) => {
                let helper = self.helper.take();
                self.offers.retain(|by, _| Some(*by) != helper);
                (ctx.head.participants, ctx.head.amount) = (vec![home], None);
                ctx.transition_to(Status::Open);
            }
            (Fact::Withdrawn(_), Status::Open) => ctx.transition_to(Status::Withdrawn),
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}
