//! How the relayers' fees are paid throughout a run.

use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{BasicAllowance, MsgGrantAllowance};
use cosmos_sdk_proto::{Any, Timestamp};
use folkmoot_chain::{Node, coin};
use rand::Rng;
use rand::rngs::StdRng;

use crate::chain_params::DENOM;
use crate::world::World;

/// The name of the account that gives fee grants.
pub const GRANTER: &str = "granter";
/// A daily budget that covers a group's whole run.
pub const AMPLE_BUDGET: u64 = 20_000;
/// A daily budget for about three transactions.
const SMALL_BUDGET: u64 = 400;
/// Enough for one ballot, beside the reserve for the group's vote.
const GRANT_LIMIT: u128 = 500;
/// The seconds after which a grant expires, which is between the two voting steps.
const GRANT_LASTS: u64 = 3 * 3_600;

/// The limits on the relayers' fees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Funding {
    /// No limit is reached.
    Ample,
    /// Every group soon spends its daily budget.
    SmallBudget,
    /// All accounts have fee grants, and the last group's is soon used up.
    LimitedGrant,
    /// The same, but the last group's grant expires.
    ExpiringGrant,
}

impl Funding {
    pub(crate) fn draw(rng: &mut StdRng) -> Self {
        match rng.gen_range(0..10) {
            0 => Self::SmallBudget,
            1 => Self::LimitedGrant,
            2 => Self::ExpiringGrant,
            _ => Self::Ample,
        }
    }

    /// The name in plans and in the results table, unless funds are ample.
    pub(crate) const fn name(self) -> Option<&'static str> {
        match self {
            Self::Ample => None,
            Self::SmallBudget => Some("budget spent"),
            Self::LimitedGrant => Some("grant limited"),
            Self::ExpiringGrant => Some("grant expired"),
        }
    }

    /// Whether a relayer may refuse a ballot or an order permanently, or delay it.
    pub(crate) fn is_scarce(self) -> bool {
        self != Self::Ample
    }

    const fn has_grants(self) -> bool {
        matches!(self, Self::LimitedGrant | Self::ExpiringGrant)
    }

    /// Returns the lines for a relayer's configuration.
    pub(crate) fn settings(self, world: &World) -> String {
        let budget = match self {
            Self::SmallBudget => SMALL_BUDGET,
            _ => AMPLE_BUDGET,
        };
        if self.has_grants() {
            format!(
                "budget = {budget}\nfee_granter = \"{}\"",
                world.address(GRANTER)
            )
        } else {
            format!("budget = {budget}")
        }
    }

    /// Gives the named accounts their grants, if the run has any. Only the last one is restricted.
    pub(crate) async fn grant(self, world: &World, names: &[String]) {
        if !self.has_grants() {
            return;
        }
        let now = world.client.status().await.unwrap().time;
        let mut allowances = vec![BasicAllowance::default(); names.len()];
        let last = allowances.last_mut().expect("there are groups");
        if self == Self::LimitedGrant {
            last.spend_limit.push(coin(GRANT_LIMIT, DENOM));
        } else {
            let seconds = (now + GRANT_LASTS).cast_signed();
            last.expiration = Some(Timestamp { seconds, nanos: 0 });
        }
        let grants = names.iter().zip(allowances).map(|(name, allowance)| {
            let grant = MsgGrantAllowance {
                granter: world.address(GRANTER),
                grantee: world.address(name),
                allowance: Some(Any::from_msg(&allowance).unwrap()),
            };
            Any::from_msg(&grant).unwrap()
        });
        world.transact(GRANTER, grants.collect()).await;
    }
}
