//! Catches a misspelt denomination before members are asked to vote on it.

use std::collections::BTreeSet;

use cosmos_sdk_proto::cosmos::bank::v1beta1::{QuerySupplyOfRequest, QuerySupplyOfResponse};
use folkmoot_api::charter::{CharterSpec, Covers};
use folkmoot_chain::{ChainError, Client};

use crate::chain::reader::Reader;
use crate::{CliError, display};

/// How many of the treasury's denominations an error suggests.
const MAX_SUGGESTED: usize = 5;

/// Refuses a denomination of which the chain has no coins at all.
///
/// Names with a slash are exempt, because bridged and minted tokens such as `ibc/…` may not have arrived yet.
pub async fn check_exist(reader: &Reader<'_>, denoms: BTreeSet<&str>) -> Result<(), CliError> {
    for denom in denoms.into_iter().filter(|denom| !denom.contains('/')) {
        if may_exist(reader.client(), denom).await? {
            continue;
        }
        if is_name_in_lower_case(denom) {
            return Err(needs_capitals(denom));
        }
        let sums = reader.treasury().await?.sums;
        let held = sums
            .iter()
            .take(MAX_SUGGESTED)
            .map(|sum| display::line(&sum.balance.denom));
        return Err(CliError::refused(format!(
            "this chain has no coins of the denomination {denom}, so check its spelling. The treasury has {}. To use a \
             name such as EUR, add it to FOLKMOOT_DENOMINATIONS. To propose it anyway, use --action",
            display::locale().list(held)
        )));
    }
    Ok(())
}

/// Refuses a denomination such as `eur` in a new group's budget threshold, if a coin is called `EUR` and the chain has no `eur`.
///
/// Other denominations are allowed, because a group can be founded before its coin is issued.
pub async fn check_charter(client: &Client, charter: &CharterSpec) -> Result<(), CliError> {
    let mut denoms: BTreeSet<&str> = BTreeSet::new();
    for procedure in &charter.procedures {
        if let Covers::SpendsAbove(coins) = &procedure.covers {
            denoms.extend(coins.iter().map(|coin| coin.denom.as_str()));
        }
    }
    for denom in denoms {
        if is_name_in_lower_case(denom) && !may_exist(client, denom).await? {
            return Err(needs_capitals(denom));
        }
    }
    Ok(())
}

fn is_name_in_lower_case(denom: &str) -> bool {
    let name = denom.to_uppercase();
    name != denom && display::locale().denom_called(&name).is_some()
}

fn needs_capitals(denom: &str) -> CliError {
    let name = denom.to_uppercase();
    CliError::refused(format!(
        "this chain has no coins of the denomination {denom}. If you mean {name}, write it in capitals"
    ))
}

async fn may_exist(client: &Client, denom: &str) -> Result<bool, ChainError> {
    const PATH: &str = "/cosmos.bank.v1beta1.Query/SupplyOf";
    let request = QuerySupplyOfRequest {
        denom: denom.to_owned(),
    };
    match client
        .query::<_, QuerySupplyOfResponse>(PATH, &request)
        .await
    {
        Ok(supply) => Ok(supply.amount.is_none_or(|coin| coin.amount != "0")),
        // Not every node answers this query.
        Err(ChainError::Refused { .. }) => Ok(true),
        Err(error) => Err(error),
    }
}
