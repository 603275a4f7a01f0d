//! Lets the relayer's main account pay the fees of the groups' own accounts, so that one top-up serves them all.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, MsgGrantAllowance, MsgRevokeAllowance,
    QueryAllowancesRequest, QueryAllowancesResponse,
};
use cosmos_sdk_proto::traits::Name;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{ChainError, Client, FeeGrant, GasPrice, LocalSigner, Node};
use folkmoot_engine::accounts::VOTE_GAS;

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;

/// This keeps a transaction well below a chain's limit on gas.
const GRANTS_PER_TRANSACTION: usize = 50;
/// The gas that a grant must still pay for: 100 roll-ups. A periodic grant needs only one in each period.
const MIN_GAS: u64 = 100 * 240_000;
/// A grant that expires within this many seconds is replaced.
const MIN_LIFETIME: u64 = 14 * 86_400;

/// An account whose fees the relayer can't be relied on to pay.
pub struct Unpaid {
    pub grantee: String,
    /// The chain refuses a second grant, so the first has to be revoked.
    pub has_grant: bool,
}

/// Finds the accounts whose grant is missing, nearly spent or about to expire.
pub async fn find_unpaid(
    client: &Client,
    granter: &str,
    grantees: &[&str],
    price: &GasPrice,
) -> Result<Vec<Unpaid>, CliError> {
    // The latest block of an idle embedded chain can be days old.
    let now = client.status().await?.time.max(SystemClock.now());
    let mut unpaid = Vec::new();
    for grantee in grantees {
        let grant = client.fee_grant(granter, grantee, price.denom()).await?;
        if !grant.is_some_and(|grant| is_sufficient(&grant, price, now)) {
            unpaid.push(Unpaid {
                grantee: (*grantee).to_owned(),
                has_grant: grant.is_some(),
            });
        }
    }
    Ok(unpaid)
}

fn is_sufficient(grant: &FeeGrant, price: &GasPrice, now: u64) -> bool {
    let gas = if grant.period.is_some() {
        VOTE_GAS
    } else {
        MIN_GAS
    };
    let lowest = grant
        .available(now)
        .min(grant.available(now.saturating_add(MIN_LIFETIME)));
    lowest >= price.fee(gas).max(1)
}

/// Whether the chain has the `feegrant` module. `address` is any valid address.
pub async fn are_offered(client: &Client, address: &str) -> Result<bool, CliError> {
    const PATH: &str = "/cosmos.feegrant.v1beta1.Query/Allowances";
    let request = QueryAllowancesRequest {
        grantee: address.to_owned(),
        pagination: None,
    };
    let answer: Result<QueryAllowancesResponse, _> = client.query(PATH, &request).await;
    match answer {
        Ok(_) => Ok(true),
        Err(ChainError::Refused { .. }) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

/// Gives each account an unlimited grant. The deployer pays for that, because the relayer may have no coins yet.
pub async fn ensure(
    deployer: &Session,
    sign: &SignArgs,
    granter: &LocalSigner,
    unpaid: &[Unpaid],
) -> Result<(), CliError> {
    let client = &deployer.client;
    let mut config = sign.signer.writer(client, &sign.chain.prefix).await?;
    config.fee_granter = Some(deployer.address.clone());
    let relayer = Session::with(client.clone(), granter.clone(), config)?;
    let mut missing = Vec::new();
    for account in unpaid {
        if account.has_grant {
            missing.push(revoke(&relayer.address, &account.grantee));
        }
        let unlimited = any(&BasicAllowance::default());
        missing.push(grant(&relayer.address, &account.grantee, unlimited));
    }
    if deployer.address == relayer.address {
        return send_all(deployer, &missing).await;
    }
    let mut existing = client
        .fee_allowance(&deployer.address, &relayer.address)
        .await?;
    let revocation = revoke(&deployer.address, &relayer.address);
    if existing
        .take_if(|allowance| is_temporary(allowance))
        .is_some()
    {
        deployer.send_small(vec![revocation.clone()]).await?;
    }
    // An allowance that the deployer has made by other means is used, and stays.
    if missing.is_empty() || existing.is_some() {
        return send_all(&relayer, &missing).await;
    }
    let temporary = grant(&deployer.address, &relayer.address, temporary_allowance());
    deployer.send_small(vec![temporary]).await?;
    let sent = send_all(&relayer, &missing).await;
    deployer.send_small(vec![revocation]).await?;
    sent
}

/// Returns an allowance that pays only for changing grants. It has no expiry, because a chain can remember the expiry of
/// a revoked grant, and then delete a later grant between the same accounts.
fn temporary_allowance() -> Any {
    any(&AllowedMsgAllowance {
        allowance: Some(any(&BasicAllowance::default())),
        allowed_messages: grant_messages(),
    })
}

fn grant_messages() -> Vec<String> {
    vec![
        MsgGrantAllowance::type_url(),
        MsgRevokeAllowance::type_url(),
    ]
}

/// Whether an interrupted run has left this allowance.
fn is_temporary(allowance: &Any) -> bool {
    let restricted = allowance.to_msg::<AllowedMsgAllowance>();
    restricted.is_ok_and(|found| grant_messages().starts_with(&found.allowed_messages))
}

async fn send_all(sender: &Session, grants: &[Any]) -> Result<(), CliError> {
    for some in grants.chunks(GRANTS_PER_TRANSACTION) {
        sender.send_small(some.to_vec()).await?;
    }
    Ok(())
}

fn grant(granter: &str, grantee: &str, allowance: Any) -> Any {
    any(&MsgGrantAllowance {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
        allowance: Some(allowance),
    })
}

fn revoke(granter: &str, grantee: &str) -> Any {
    any(&MsgRevokeAllowance {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
    })
}

fn any<M: Name>(message: &M) -> Any {
    Any {
        type_url: M::type_url(),
        value: message.encode_to_vec(),
    }
}
