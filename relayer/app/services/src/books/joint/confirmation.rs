//! Keeps an account holder from paying on the word of another site.
//!
//! A payment that a joint group's site reports can be made if the holder's own group voted Yes on it, or if two of its
//! members have confirmed it. The answer is worked out on each reading, so no refusal is permanent.

use std::collections::{BTreeSet, HashMap};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_journal::{Group, Movement, home_number};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::handovers::Handover;
use super::holder_evidence;
use super::holder_transfers::{ended_unpaid, paid, returned};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::id_of;
use crate::books::bank_transfers::side::Side;
use crate::books::common::custody::{bank_for, is_same};
use crate::books::common::names::{member_names, named, quoted};
use crate::books::common::second_member::{Endorsements, require_voter};
use crate::books::common::types::{Money, NamedGroup};
use crate::books::history::amounts::units;
use crate::books::history::key::{Key, PaymentPosition, key};
use crate::books::history::movements::{self, all_payments};
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::ledger::lines;
use crate::books::ledger::records::Payment;
use crate::links::trust::consents::{Cause, Consent};
use crate::links::ventures::agreed;

pub(crate) const SUBJECT: &str = "payment/";

/// A payment that a joint group's site reports. It can be made once two members of the account holder have confirmed it.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct PaymentToCheck {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    pub payer: NamedGroup,
    pub account_holder: NamedGroup,
    pub proposal: Option<ProposalId>,
    /// Why it needs checking, how much the holder has recorded, and who has answered.
    pub details: Vec<String>,
    pub warning: Option<String>,
    pub may_confirm: bool,
    pub may_object: bool,
}

/// A confirmation covers one payee and amount. Its ID is also enough to announce it after the payment has been made.
fn id(payer: &Group, key: &str, coin: &Coin) -> String {
    let hash = id_of(&format!("{key} {coin}"));
    format!("{}-{}-{hash}", payer.address(), coin.amount)
}

pub(crate) fn subject(id: &str) -> String {
    format!("{SUBJECT}{id}")
}

#[derive(Default)]
pub(crate) struct Check {
    /// Set while the payment must not be made.
    pub(crate) to_check: Option<PaymentToCheck>,
    /// Set if the payment exceeds the money that the holder has recorded.
    pub(crate) warning: Option<String>,
}

/// Checks any number of payments, and reads the evidence about each joint group once.
pub(crate) struct Checks<'a> {
    cx: Context<'a>,
    by_payer: HashMap<String, Evidence>,
}

struct Evidence {
    is_known_holder: bool,
    consents: Vec<Consent>,
    /// The amount that has left the bank, by the payment's key. The other site may no longer list the payment.
    paid: HashMap<String, Uint256>,
    /// The keys of the payments that ended without a transfer.
    ended: Vec<String>,
    /// The money that the holder has received for partners' balances, which no entry shows.
    returned: i64,
}

/// A transfer that another site asks a group on this site to make.
struct Reported<'r> {
    holder: &'r Group,
    payer: &'r Group,
    key: String,
    /// The payee's name, for a sentence.
    payee: String,
    amount: &'r Coin,
    /// The part of `amount` that is the payer's. A handover also has the money of federations.
    own_part: Uint256,
    proposal: Option<ProposalId>,
    /// The key of the message that says why two members must confirm it, if they must.
    doubt: Option<&'static str>,
}

impl<'a> Checks<'a> {
    pub(crate) fn new(cx: Context<'a>) -> Self {
        Self {
            cx,
            by_payer: HashMap::new(),
        }
    }

    pub(crate) async fn payment(
        &mut self,
        payer: &Group,
        position: PaymentPosition,
    ) -> Result<Check, Error> {
        let cx = self.cx;
        if payer.remote().is_none() {
            return self.own_share(payer, position).await;
        }
        let holder = bank_for(cx.chain, payer, position.index);
        let movement = movements::at(payer, position.index);
        let is_group = cx.chain.group(&movement.other).is_some();
        // The other site chooses the addresses of its groups, and could give one a record with its own bank details.
        let is_disguised = is_group && Payment::find(cx, payer, &movement.other).is_some();
        let stays =
            GroupPayment::of(cx, payer, position).is_some_and(|payment| payment.is_internal());
        if holder.remote().is_some() || stays {
            return Ok(Check::default());
        }
        let evidence = self.evidence(holder, payer).await?;
        let is_own_debt = movement.cause == Movement::DEBT_ASSIGNED;
        let doubt = if is_disguised {
            Some("check-why-disguised")
        } else if !evidence.covers(movement) {
            Some(
                if is_own_debt || movement.cause == Movement::PARTNER_SETTLED {
                    "check-why-refund"
                } else {
                    "check-why-no-vote"
                },
            )
        } else if evidence.is_used_up(cx, holder, payer, position).await? {
            Some("check-why-repeat")
        } else {
            (!evidence.is_known_holder).then_some("check-why-not-holder")
        };
        let payee = lines::payment(cx, payer, position).party;
        let reported = Reported {
            holder,
            payer,
            key: key(movement, position),
            payee: payee.unwrap_or_else(|| cx.words.foreign(&movement.other)),
            amount: &movement.coin,
            own_part: if is_own_debt {
                Uint256::zero()
            } else {
                movement.coin.amount
            },
            proposal: movement.proposal,
            doubt,
        };
        evidence.check(cx, &reported).await
    }

    /// The agreed account holder keeps its own share, whomever the other site now names.
    async fn own_share(
        &mut self,
        payer: &Group,
        position: PaymentPosition,
    ) -> Result<Check, Error> {
        let cx = self.cx;
        let Some(share) = GroupPayment::of(cx, payer, position) else {
            return Ok(Check::default());
        };
        let is_redirected = share.payee.remote().is_some()
            && share.from_bank.remote().is_none()
            && !share.is_internal()
            && agreed::is_holder(cx.db, payer.address(), share.payee.address()).await?;
        if !is_redirected {
            return Ok(Check::default());
        }
        let reported = Reported {
            holder: share.from_bank,
            payer: share.payee,
            key: key(share.payment, position),
            payee: quoted(cx, share.to_bank),
            amount: &share.payment.coin,
            own_part: Uint256::zero(),
            proposal: None,
            doubt: Some("check-why-own-share"),
        };
        let evidence = self.evidence(share.from_bank, share.payee).await?;
        evidence.check(cx, &reported).await
    }

    pub(crate) async fn handover(
        &mut self,
        handover: &Handover<'_>,
        change: Option<i64>,
    ) -> Result<Check, Error> {
        let cx = self.cx;
        let holder = handover.from_bank;
        let payer = handover.joint;
        let is_reported = payer.remote().is_some()
            && holder.remote().is_none()
            && !is_same(holder, handover.to_bank);
        if !is_reported || (handover.waiting.is_none() && change.is_none()) {
            return Ok(Check::default());
        }
        let waiting = handover.waiting.map_or(0, |entry| units(&entry.amount));
        let change = change.unwrap_or(0);
        // A late cost lowers the holder's refund. If that refund was set off against its unpaid shares, the holder pays the
        // difference with its own money.
        let from_shares = change.clamp(0, holder_evidence::unrecorded_shares(cx, holder, payer));
        let own_part = waiting.saturating_add(change - from_shares).max(0);
        let evidence = self.evidence(holder, payer).await?;
        let was_approved = evidence.consents.iter().any(|consent| {
            consent.cause == Cause::Handover
                && consent.payee == handover.successor.address()
                && consent.amount == handover.amount
        });
        let reported = Reported {
            holder,
            payer,
            key: handover.key.clone(),
            payee: quoted(cx, handover.to_bank),
            amount: &handover.amount,
            own_part: own_part.unsigned_abs().into(),
            proposal: None,
            doubt: (!was_approved).then_some("check-why-handover"),
        };
        evidence.check(cx, &reported).await
    }

    pub(crate) async fn balance(
        &mut self,
        payer: &Group,
        sent: &Side<'_>,
        key: &str,
        amount: &Coin,
    ) -> Result<Check, Error> {
        let cx = self.cx;
        if payer.remote().is_none() || sent.bank.remote().is_some() {
            return Ok(Check::default());
        }
        let payee = Key::parse(key).and_then(|key| cx.chain.group(key.payee));
        let reported = Reported {
            holder: sent.bank,
            payer,
            key: key.to_owned(),
            payee: quoted(cx, payee.unwrap_or(payer)),
            amount,
            own_part: if is_same(sent.group, payer) {
                amount.amount
            } else {
                Uint256::zero()
            },
            proposal: None,
            doubt: Some("check-why-refund"),
        };
        let evidence = self.evidence(sent.bank, payer).await?;
        evidence.check(cx, &reported).await
    }

    async fn evidence(&mut self, holder: &Group, payer: &Group) -> Result<&Evidence, Error> {
        let cx = self.cx;
        if !self.by_payer.contains_key(payer.address()) {
            let consents = holder_evidence::consents(cx, holder, payer).await?;
            let has_approvals = consents.iter().any(|consent| consent.mirror.is_none());
            let evidence = Evidence {
                is_known_holder: has_approvals
                    || holder_evidence::is_known_holder(cx, holder, payer).await?,
                consents,
                paid: paid(cx, holder, payer).await?,
                ended: ended_unpaid(cx, payer).await?,
                returned: returned(cx, holder, payer).await?,
            };
            self.by_payer.insert(payer.address().to_owned(), evidence);
        }
        Ok(&self.by_payer[payer.address()])
    }
}

fn payee_and_amount(key: &str) -> Option<(&str, Uint256)> {
    Key::parse(key).map(|key| (key.payee, key.amount))
}

impl Evidence {
    /// Returns the causes of the consents that have a payment's payee and amount.
    fn causes(&self, payment: &Movement) -> Vec<Cause> {
        let consents = self.consents.iter();
        let alike = consents
            .filter(|consent| consent.payee == payment.other && consent.amount == payment.coin);
        alike.map(|consent| consent.cause).collect()
    }

    fn covers(&self, payment: &Movement) -> bool {
        let cause = if payment.cause == Movement::PARTNER_SETTLED {
            Some(Cause::Refund)
        } else {
            payment.proposal.map(home_number).map(Cause::Decision)
        };
        cause.is_some_and(|cause| self.causes(payment).contains(&cause))
    }

    /// Whether other payments have taken every consent for this payee and amount. A payment that has ended still counts
    /// after the other site has dropped or renumbered it.
    async fn is_used_up(
        &self,
        cx: Context<'_>,
        holder: &Group,
        payer: &Group,
        position: PaymentPosition,
    ) -> Result<bool, Error> {
        let payment = movements::at(payer, position.index);
        let mut others = BTreeSet::new();
        for (earlier, place) in
            all_payments(payer).take_while(|(_, place)| place.index < position.index)
        {
            if earlier.other == payment.other
                && earlier.coin == payment.coin
                && self.covers(earlier)
            {
                others.insert(key(earlier, place));
            }
        }
        for other in self.paid.keys().chain(&self.ended) {
            if payee_and_amount(other) == Some((payment.other.as_str(), payment.coin.amount)) {
                others.insert(other.clone());
            }
        }
        others.remove(&key(payment, position));
        let mut used = 0;
        for other in others {
            let subject = subject(&id(payer, &other, &payment.coin));
            if !Endorsements::load(cx, holder, &subject).await?.is_agreed() {
                used += 1;
            }
        }
        Ok(used >= self.causes(payment).len())
    }

    /// Returns the sentence about the holder's own records, and whether the payment exceeds them.
    fn figure(&self, cx: Context<'_>, reported: &Reported<'_>) -> (String, bool) {
        let denom = reported.amount.denom.as_str();
        let recorded =
            holder_evidence::recorded(cx, reported.holder, reported.payer, denom, self.returned);
        let paid = self
            .paid
            .values()
            .copied()
            .fold(Uint256::zero(), Uint256::saturating_add);
        let sent = self.paid.get(&reported.key).copied().unwrap_or_default();
        let sentence = say!(
            cx.words,
            "check-figure",
            venture = quoted(cx, reported.payer),
            recorded = cx.words.money(&Coin::new(recorded, denom)),
            paid = cx.words.money(&Coin::new(paid, denom))
        );
        (
            sentence,
            reported.own_part.saturating_sub(sent) > recorded.saturating_sub(paid),
        )
    }

    async fn check(&self, cx: Context<'_>, reported: &Reported<'_>) -> Result<Check, Error> {
        let words = cx.words;
        let (figure, is_above) = self.figure(cx, reported);
        let mut check = Check {
            to_check: None,
            warning: is_above.then(|| format!("{figure} {}", say!(words, "check-above"))),
        };
        let Some(doubt) = reported.doubt else {
            return Ok(check);
        };
        let holder = cx
            .model
            .group(reported.holder.address())
            .unwrap_or(reported.holder);
        let id = id(reported.payer, &reported.key, reported.amount);
        let answers = Endorsements::load(cx, holder, &subject(&id)).await?;
        if answers.is_agreed() {
            return Ok(check);
        }
        let mut details = vec![say!(words, doubt)];
        details.extend((!is_above).then_some(figure));
        for (message, seats) in [
            ("check-confirmed-by", answers.endorsers()),
            ("check-objected-by", answers.objectors()),
        ] {
            if !seats.is_empty() {
                details.push(say!(
                    words,
                    message,
                    names = member_names(words, holder, &seats)
                ));
            }
        }
        if let Some(at) = answers.agreed_at() {
            details.push(say!(words, "check-agreed-at", day = words.full_date(at)));
        }
        check.to_check = Some(PaymentToCheck {
            id,
            heading: say!(
                words,
                "check-heading",
                venture = quoted(cx, reported.payer),
                amount = words.money(reported.amount),
                payee = reported.payee.as_str()
            ),
            money: reported.amount.into(),
            payer: named(reported.payer),
            account_holder: named(holder),
            proposal: reported.proposal,
            details,
            warning: check.warning.clone(),
            may_confirm: answers.may_endorse(cx),
            may_object: require_voter(cx, holder)
                .is_ok_and(|own| !answers.objectors().contains(&own)),
        });
        Ok(check)
    }
}
