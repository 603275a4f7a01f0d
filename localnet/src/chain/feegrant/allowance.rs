//! The kinds of fee allowance, and how a fee is deducted from each.

use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, PeriodicAllowance,
};
use cosmos_sdk_proto::{Any, Timestamp};
use cosmwasm_std::Coin;
use prost::{Message, Name};

use crate::chain::coins;
use crate::chain::error::{AbciError, Kind};

/// A decoded fee allowance.
#[derive(Debug, Clone, PartialEq)]
pub enum Allowance {
    /// Has an optional spend limit and expiry.
    Basic(BasicAllowance),
    /// Has a spend limit for each period.
    Periodic(PeriodicAllowance),
    /// Restricts another allowance to the listed message types.
    Allowed(Box<Allowance>, Vec<String>),
}

fn read<M: Message + Default>(any: &Any) -> Result<M, AbciError> {
    M::decode(any.value.as_slice()).map_err(|error| AbciError::new(Kind::TxParse, error))
}

fn pack<M: Name>(message: &M) -> Any {
    Any {
        type_url: M::type_url(),
        value: message.encode_to_vec(),
    }
}

impl Allowance {
    /// Decodes an allowance according to its type URL.
    pub(crate) fn of_any(any: Option<&Any>) -> Result<Self, AbciError> {
        let none = || AbciError::new(Kind::NoAllowance, "failed to get allowance");
        let any = any.ok_or_else(none)?;
        let is = |expected: String| any.type_url == expected;
        if is(BasicAllowance::type_url()) {
            read(any).map(Self::Basic)
        } else if is(PeriodicAllowance::type_url()) {
            read(any).map(Self::Periodic)
        } else if is(AllowedMsgAllowance::type_url()) {
            let allowed: AllowedMsgAllowance = read(any)?;
            let inner = Self::of_any(allowed.allowance.as_ref())?;
            match inner {
                // Nesting these adds nothing but recursion depth.
                Self::Allowed(..) => Err(none()),
                inner => Ok(Self::Allowed(Box::new(inner), allowed.allowed_messages)),
            }
        } else {
            let detail = format!("unable to resolve type URL {}", any.type_url);
            Err(AbciError::new(Kind::TxParse, detail))
        }
    }

    pub fn to_any(&self) -> Any {
        match self {
            Self::Basic(basic) => pack(basic),
            Self::Periodic(periodic) => pack(periodic),
            Self::Allowed(inner, messages) => pack(&AllowedMsgAllowance {
                allowance: Some(inner.to_any()),
                allowed_messages: messages.clone(),
            }),
        }
    }

    /// Validates the allowance's limits and message list.
    pub fn check(&self) -> Result<(), AbciError> {
        match self {
            Self::Basic(basic) => coins::parse(&basic.spend_limit).map(drop),
            Self::Periodic(periodic) => {
                coins::parse(&periodic.basic.clone().unwrap_or_default().spend_limit)?;
                coins::parse(&periodic.period_can_spend)?;
                if coins::parse(&periodic.period_spend_limit)?.is_empty() {
                    let detail = "spend limit must be positive";
                    return Err(AbciError::new(Kind::InvalidCoins, detail));
                }
                Ok(())
            }
            Self::Allowed(_, messages) if messages.is_empty() => {
                let detail = "allowed messages shouldn't be empty";
                Err(AbciError::new(Kind::NoMessages, detail))
            }
            Self::Allowed(inner, _) => inner.check(),
        }
    }

    /// The expiry time, in Unix seconds.
    pub fn expires(&self) -> Option<i64> {
        let of = |basic: &BasicAllowance| basic.expiration.as_ref().map(|time| time.seconds);
        match self {
            Self::Basic(basic) => of(basic),
            Self::Periodic(periodic) => periodic.basic.as_ref().and_then(of),
            Self::Allowed(inner, _) => inner.expires(),
        }
    }

    /// Deducts a fee. Returns true if the allowance is now used up.
    pub fn accept(&mut self, fee: &[Coin], messages: &[&str], now: i64) -> Result<bool, AbciError> {
        let expired = |what: &str| AbciError::new(Kind::FeeLimitExpired, what);
        match self {
            Self::Basic(_) if self.expires().is_some_and(|at| at < now) => {
                Err(expired("basic allowance"))
            }
            Self::Basic(basic) => take(&mut basic.spend_limit, fee, "basic allowance"),
            Self::Periodic(_) if self.expires().is_some_and(|at| at < now) => {
                Err(expired("absolute limit"))
            }
            Self::Periodic(periodic) => {
                renew(periodic, now);
                let left = minus(&periodic.period_can_spend, fee);
                periodic.period_can_spend = left.ok_or_else(|| exceeded("period limit"))?;
                let basic = periodic.basic.get_or_insert_default();
                take(&mut basic.spend_limit, fee, "absolute limit")
            }
            Self::Allowed(inner, allowed) => {
                let is_allowed = |message: &&str| allowed.iter().any(|one| one == message);
                if !messages.iter().all(is_allowed) {
                    let detail = "message does not exist in allowed messages";
                    return Err(AbciError::new(Kind::MessageNotAllowed, detail));
                }
                inner.accept(fee, messages, now)
            }
        }
    }
}

fn exceeded(what: &str) -> AbciError {
    AbciError::new(Kind::FeeLimitExceeded, what)
}

/// Deducts `fee` from `limit`, and returns true if nothing is left. An empty limit means unlimited.
fn take(limit: &mut Vec<ProtoCoin>, fee: &[Coin], what: &str) -> Result<bool, AbciError> {
    if limit.is_empty() {
        return Ok(false);
    }
    *limit = minus(limit, fee).ok_or_else(|| exceeded(what))?;
    Ok(limit.is_empty())
}

/// Subtracts `fee`. Returns `None` if there are not enough coins.
fn minus(coins: &[ProtoCoin], fee: &[Coin]) -> Option<Vec<ProtoCoin>> {
    let mut left = coins::parse(coins).ok()?;
    for paid in fee {
        let coin = left.iter_mut().find(|coin| coin.denom == paid.denom)?;
        coin.amount = coin.amount.checked_sub(paid.amount).ok()?;
    }
    left.retain(|coin| !coin.amount.is_zero());
    Some(coins::to_proto(&left))
}

/// Starts a new period if the current one is over. It starts where the old one ended, or now if a whole period has
/// passed since.
fn renew(allowance: &mut PeriodicAllowance, now: i64) {
    let reset = allowance.period_reset.as_ref().map_or(0, |at| at.seconds);
    if now < reset {
        return;
    }
    let total = allowance.basic.clone().unwrap_or_default().spend_limit;
    let period = allowance.period.as_ref().map_or(0, |period| period.seconds);
    let limit = coins::parse(&allowance.period_spend_limit).unwrap_or_default();
    allowance.period_can_spend = if total.is_empty() || minus(&total, &limit).is_some() {
        allowance.period_spend_limit.clone()
    } else {
        total
    };
    let next = reset.saturating_add(period);
    let next = if now > next {
        now.saturating_add(period)
    } else {
        next
    };
    allowance.period_reset = Some(Timestamp {
        seconds: next,
        nanos: 0,
    });
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::coins as of;

    use super::*;

    fn limit(amount: u128) -> Vec<ProtoCoin> {
        coins::to_proto(&of(amount, "ustake"))
    }

    fn at(seconds: i64) -> Option<Timestamp> {
        Some(Timestamp { seconds, nanos: 0 })
    }

    #[test]
    fn a_basic_allowance_ends_by_use_or_time() {
        let mut allowance = Allowance::Basic(BasicAllowance {
            spend_limit: limit(10),
            expiration: at(100),
        });
        assert_eq!(allowance.accept(&of(4, "ustake"), &[], 100), Ok(false));
        let error = allowance.accept(&of(7, "ustake"), &[], 100).unwrap_err();
        assert_eq!(error.log(), "basic allowance: fee limit exceeded");
        let error = allowance.accept(&of(1, "ustake"), &[], 101).unwrap_err();
        assert_eq!(error.log(), "basic allowance: fee allowance expired");
        assert_eq!(allowance.accept(&of(6, "ustake"), &[], 100), Ok(true));
        let mut endless = Allowance::Basic(BasicAllowance::default());
        assert_eq!(endless.accept(&of(1 << 90, "ustake"), &[], 1), Ok(false));
    }

    #[test]
    fn a_periodic_allowance_refills_each_period_up_to_its_total_limit() {
        let mut allowance = Allowance::Periodic(PeriodicAllowance {
            basic: Some(BasicAllowance {
                spend_limit: limit(15),
                expiration: None,
            }),
            period: Some(cosmos_sdk_proto::tendermint::google::protobuf::Duration {
                seconds: 10,
                nanos: 0,
            }),
            period_spend_limit: limit(10),
            period_can_spend: limit(10),
            period_reset: at(10),
        });
        assert_eq!(allowance.accept(&of(9, "ustake"), &[], 5), Ok(false));
        let error = allowance.accept(&of(2, "ustake"), &[], 9).unwrap_err();
        assert_eq!(error.log(), "period limit: fee limit exceeded");
        assert_eq!(allowance.accept(&of(6, "ustake"), &[], 10), Ok(true));
    }

    #[test]
    fn an_allowance_refuses_messages_that_it_does_not_list() {
        let inner = Box::new(Allowance::Basic(BasicAllowance::default()));
        let mut allowance = Allowance::Allowed(inner, vec!["/a".to_owned()]);
        assert_eq!(
            Allowance::of_any(Some(&allowance.to_any())).unwrap(),
            allowance
        );
        assert_eq!(allowance.accept(&[], &["/a", "/a"], 0), Ok(false));
        let error = allowance.accept(&[], &["/a", "/b"], 0).unwrap_err();
        assert_eq!(error.kind(), Kind::MessageNotAllowed);
    }
}
