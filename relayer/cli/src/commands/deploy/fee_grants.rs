//! Lets the relayer's main account pay the fees of the groups' own accounts, so that one top-up serves them all.

use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    AllowedMsgAllowance, BasicAllowance, MsgGrantAllowance, MsgRevokeAllowance,
    QueryAllowancesRequest, QueryAllowancesResponse,
};
use cosmos_sdk_proto::traits::Name;
use cosmos_sdk_proto::{Any, Timestamp};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{ChainError, Client, LocalSigner, Node};

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;

/// This keeps a transaction well below a chain's limit on gas.
const GRANTS_PER_TRANSACTION: usize = 50;
/// How long the deployer's grant to the relayer lasts if the command is interrupted before it revokes that grant.
const TEMPORARY_SECONDS: i64 = 3_600;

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

/// Makes the grants that are missing. The deployer pays for that, because the relayer may have no coins yet.
pub async fn ensure(
    deployer: &Session,
    sign: &SignArgs,
    granter: &LocalSigner,
    grantees: &[&str],
) -> Result<(), CliError> {
    let client = &deployer.client;
    let mut config = sign.signer.writer(client, &sign.chain.prefix).await?;
    config.fee_granter = Some(deployer.address.clone());
    let relayer = Session::with(client.clone(), granter.clone(), config)?;
    let mut missing = Vec::new();
    for grantee in grantees {
        if !is_granted(client, &relayer.address, grantee).await? {
            let unlimited = any(&BasicAllowance::default());
            missing.push(grant(&relayer.address, grantee, unlimited));
        }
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
    let allowance = temporary_allowance(client).await?;
    let temporary = grant(&deployer.address, &relayer.address, allowance);
    deployer.send_small(vec![temporary]).await?;
    let sent = send_all(&relayer, &missing).await;
    deployer.send_small(vec![revocation]).await?;
    sent
}

/// Returns an allowance that pays only for grants, and that expires soon.
async fn temporary_allowance(client: &Client) -> Result<Any, CliError> {
    // The latest block of an idle embedded chain can be days old.
    let now = client.status().await?.time.max(SystemClock.now());
    let expiring = BasicAllowance {
        expiration: Some(Timestamp {
            seconds: now.cast_signed() + TEMPORARY_SECONDS,
            nanos: 0,
        }),
        ..BasicAllowance::default()
    };
    Ok(any(&AllowedMsgAllowance {
        allowance: Some(any(&expiring)),
        allowed_messages: vec![MsgGrantAllowance::type_url()],
    }))
}

/// Whether an interrupted run has left this allowance.
fn is_temporary(allowance: &Any) -> bool {
    let restricted = allowance.to_msg::<AllowedMsgAllowance>();
    restricted.is_ok_and(|found| found.allowed_messages == [MsgGrantAllowance::type_url()])
}

async fn is_granted(client: &Client, granter: &str, grantee: &str) -> Result<bool, CliError> {
    Ok(client.fee_allowance(granter, grantee).await?.is_some())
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
