//! What a fee grant can still pay for contract calls.

use cosmos_sdk_proto::cosmos::base::v1beta1::Coin;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, PeriodicAllowance,
};
use cosmos_sdk_proto::cosmwasm::wasm::v1::MsgExecuteContract;
use cosmos_sdk_proto::{Any, Timestamp};
use prost::{Message, Name};

use crate::{ChainError, Client};

/// The limits of a fee grant of any kind, in one denomination.
///
/// The default has no limits. A kind that the Cosmos SDK doesn't define is assumed to have none either.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FeeGrant {
    /// The amount that is left for the grant's whole life, if that is limited.
    pub total: Option<u128>,
    /// The limit that renews itself, if there is one.
    pub period: Option<GrantPeriod>,
    /// When the grant ends, in Unix seconds.
    pub expires: Option<u64>,
    /// Whether the grant pays only for other messages than contract calls.
    pub excludes_calls: bool,
    /// Whether the grant's kind is unknown, so that its limits couldn't be read.
    pub is_unknown: bool,
}

/// The renewing limit of a periodic grant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GrantPeriod {
    /// The amount for each period.
    pub limit: u128,
    /// The amount that is left until `resets_at`.
    pub left: u128,
    /// When the next period begins, in Unix seconds.
    pub resets_at: u64,
}

impl FeeGrant {
    /// Reads the limits that an allowance sets on fees in `denom`.
    pub fn decode(allowance: &Any, denom: &str) -> Self {
        decode_known(allowance, denom).unwrap_or(Self {
            is_unknown: true,
            ..Self::default()
        })
    }

    /// Returns the most that the grant pays for contract calls at the Unix time `now`, or `u128::MAX` if it has no
    /// limit.
    pub fn available(&self, now: u64) -> u128 {
        if self.excludes_calls || self.expires.is_some_and(|expires| expires <= now) {
            return 0;
        }
        let in_period = match self.period {
            Some(period) if now < period.resets_at => period.left,
            Some(period) => period.limit,
            None => u128::MAX,
        };
        in_period.min(self.total.unwrap_or(u128::MAX))
    }
}

impl Client {
    /// Returns the limits of the grant from `granter` to `grantee`, or `None` if there is no grant.
    pub async fn fee_grant(
        &self,
        granter: &str,
        grantee: &str,
        denom: &str,
    ) -> Result<Option<FeeGrant>, ChainError> {
        let allowance = self.fee_allowance(granter, grantee).await?;
        Ok(allowance.map(|allowance| FeeGrant::decode(&allowance, denom)))
    }
}

fn decode_known(allowance: &Any, denom: &str) -> Option<FeeGrant> {
    let bytes = allowance.value.as_slice();
    if allowance.type_url == BasicAllowance::type_url() {
        return Some(basic(&BasicAllowance::decode(bytes).ok()?, denom));
    }
    if allowance.type_url == PeriodicAllowance::type_url() {
        let periodic = PeriodicAllowance::decode(bytes).ok()?;
        let period = GrantPeriod {
            limit: amount(&periodic.period_spend_limit, denom),
            left: amount(&periodic.period_can_spend, denom),
            resets_at: periodic.period_reset.as_ref().map_or(0, seconds),
        };
        return Some(FeeGrant {
            period: Some(period),
            ..basic(&periodic.basic.unwrap_or_default(), denom)
        });
    }
    if allowance.type_url == AllowedMsgAllowance::type_url() {
        let allowed = AllowedMsgAllowance::decode(bytes).ok()?;
        let inner = FeeGrant::decode(&allowed.allowance?, denom);
        let call = MsgExecuteContract::type_url();
        return Some(FeeGrant {
            excludes_calls: inner.excludes_calls || !allowed.allowed_messages.contains(&call),
            ..inner
        });
    }
    None
}

fn basic(allowance: &BasicAllowance, denom: &str) -> FeeGrant {
    let has_limit = !allowance.spend_limit.is_empty();
    FeeGrant {
        total: has_limit.then(|| amount(&allowance.spend_limit, denom)),
        expires: allowance.expiration.as_ref().map(seconds),
        ..FeeGrant::default()
    }
}

fn seconds(time: &Timestamp) -> u64 {
    u64::try_from(time.seconds).unwrap_or(0)
}

fn amount(coins: &[Coin], denom: &str) -> u128 {
    let found = coins.iter().find(|coin| coin.denom == denom);
    found.and_then(|coin| coin.amount.parse().ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn any<M: Name>(message: &M) -> Any {
        Any {
            type_url: M::type_url(),
            value: message.encode_to_vec(),
        }
    }

    fn coins(amount: u128) -> Vec<Coin> {
        vec![crate::coin(amount, "ustake")]
    }

    fn at(seconds: i64) -> Option<Timestamp> {
        Some(Timestamp { seconds, nanos: 0 })
    }

    fn available(allowance: &impl Name, now: u64) -> u128 {
        FeeGrant::decode(&any(allowance), "ustake").available(now)
    }

    #[test]
    fn a_basic_grant_pays_its_limit_until_it_expires() {
        assert_eq!(available(&BasicAllowance::default(), 5), u128::MAX);
        let limited = BasicAllowance {
            spend_limit: coins(500),
            expiration: at(100),
        };
        assert_eq!([99, 100].map(|now| available(&limited, now)), [500, 0]);
        assert_eq!(FeeGrant::decode(&any(&limited), "uatom").available(5), 0);
    }

    #[test]
    fn a_periodic_grant_pays_the_rest_of_its_period_and_never_more_than_its_total() {
        let periodic = PeriodicAllowance {
            basic: Some(BasicAllowance {
                spend_limit: coins(60),
                expiration: None,
            }),
            period_spend_limit: coins(70),
            period_can_spend: coins(3),
            period_reset: at(100),
            ..PeriodicAllowance::default()
        };
        assert_eq!([99, 100].map(|now| available(&periodic, now)), [3, 60]);
    }

    #[test]
    fn a_grant_for_other_messages_pays_nothing() {
        let only_for = |message: String| AllowedMsgAllowance {
            allowance: Some(any(&BasicAllowance::default())),
            allowed_messages: vec![message],
        };
        let calls = only_for(MsgExecuteContract::type_url());
        assert_eq!(available(&calls, 5), u128::MAX);
        let votes = only_for("/cosmos.gov.v1.MsgVote".to_owned());
        assert_eq!(available(&votes, 5), 0);
    }

    #[test]
    fn an_unknown_kind_is_marked_and_left_to_the_chain() {
        let grant = FeeGrant::decode(&Any::default(), "ustake");
        assert!(grant.is_unknown);
        assert_eq!(grant.available(5), u128::MAX);
    }
}
