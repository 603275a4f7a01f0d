//! Lets the relayer's main account pay the fees of the groups' own accounts, so that one top-up serves them all.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::feegrant::v1beta1::{
    BasicAllowance, MsgGrantAllowance, MsgRevokeAllowance, QueryAllowancesRequest,
    QueryAllowancesResponse,
};
use cosmos_sdk_proto::traits::Message;
use folkmoot_chain::{ChainError, Client, LocalSigner};

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;

/// This keeps a transaction well below a chain's limit on gas.
const GRANTS_PER_TRANSACTION: usize = 50;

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
            missing.push(grant(&relayer.address, grantee));
        }
    }
    if deployer.address == relayer.address {
        return send_all(deployer, &missing).await;
    }
    let mut deployer_pays = is_granted(client, &deployer.address, &relayer.address).await?;
    if !missing.is_empty() && !deployer_pays {
        let loan = grant(&deployer.address, &relayer.address);
        deployer.send_small(vec![loan]).await?;
        deployer_pays = true;
    }
    let sent = send_all(&relayer, &missing).await;
    if deployer_pays {
        let end = revoke(&deployer.address, &relayer.address);
        deployer.send_small(vec![end]).await?;
    }
    sent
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

/// The allowance has no limit and no end.
fn grant(granter: &str, grantee: &str) -> Any {
    let message = MsgGrantAllowance {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
        allowance: Some(any("BasicAllowance", &BasicAllowance::default())),
    };
    any("MsgGrantAllowance", &message)
}

fn revoke(granter: &str, grantee: &str) -> Any {
    let message = MsgRevokeAllowance {
        granter: granter.to_owned(),
        grantee: grantee.to_owned(),
    };
    any("MsgRevokeAllowance", &message)
}

fn any(name: &str, message: &impl Message) -> Any {
    Any {
        type_url: format!("/cosmos.feegrant.v1beta1.{name}"),
        value: message.encode_to_vec(),
    }
}
