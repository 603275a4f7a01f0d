//! The commands that the actor accepts.

use std::sync::Arc;

use folkmoot_chain::read_rule::ChainReader;
use serde_json::Value;
use tokio::sync::oneshot;

use crate::chain::block::{Block, TxRecord};
use crate::chain::error::AbciError;
use crate::chain::tx::{DecodedTx, SignatureCheck, SignerAccount};
use crate::rpc::{Method, RpcError};

/// A decoded transaction with its signature checks.
pub struct PreparedTx {
    pub tx: DecodedTx,
    /// One check for each signer that has an account.
    pub signature_checks: Vec<SignatureCheck>,
}

/// The outcome of a broadcast.
pub enum TxStatus {
    /// Rejected before execution.
    Rejected(AbciError),
    /// In the mempool. Holds the gas that the checks used.
    InMempool(u64),
    /// Included in a block.
    Included(Arc<TxRecord>),
}

pub type TxReply = oneshot::Sender<Result<TxStatus, RpcError>>;

/// Whether a transaction is executed, and when its sender gets a reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BroadcastMode {
    /// Only check the transaction.
    Check,
    /// Execute it, and reply once it has been checked.
    Sync,
    /// Execute it, and reply once it is in a block.
    Commit,
}

pub enum Command {
    /// Broadcasts or checks a transaction.
    Send {
        prepared: Box<PreparedTx>,
        mode: BroadcastMode,
        reader: ChainReader,
        reply: TxReply,
    },
    /// Looks up the account number and public key of each signer.
    LookUpSigners {
        signers: Vec<String>,
        reply: oneshot::Sender<Vec<Option<SignerAccount>>>,
    },
    /// Looks up a block for a client in this process.
    Block {
        height: u64,
        reply: oneshot::Sender<Result<Option<Arc<Block>>, RpcError>>,
    },
    /// Answers an ABCI query for a client in this process.
    Query {
        path: String,
        request: Vec<u8>,
        reply: oneshot::Sender<Result<Result<Vec<u8>, AbciError>, RpcError>>,
    },
    /// Handles any other RPC call.
    Call {
        method: Method,
        /// Lowers the gas limit of a simulation or a query.
        gas_cap: u64,
        reader: ChainReader,
        reply: oneshot::Sender<Result<Value, RpcError>>,
    },
    /// Produces an empty block now, if the supervisor allows it.
    Tick {
        reply: oneshot::Sender<Result<(), RpcError>>,
    },
    /// Closes the database and stops the actor.
    Stop {
        reply: oneshot::Sender<Result<(), RpcError>>,
    },
}
