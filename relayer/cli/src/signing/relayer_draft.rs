//! Drafts unsigned orders and ballots from a relayer's signing forms, so that the signer needs no node.

use folkmoot_api::msg::{ExecuteMsg, ProposalId};
use folkmoot_protocol::intake::{
    BallotForm, BallotRequest, Code, GroupOrderRequest, Message, OrderForm, paths,
};
use folkmoot_rules::Choice;

use super::file::{Ballot, Content, Order, SignedFile};
use crate::CliError;
use crate::chain::secrecy::open_vote_in;
use crate::relayer_api::RelayerApi;

/// The refusal of an election ballot on a route that has only a relayer.
pub const NEEDS_NODE: &str = "the ballot was not sent, because only a node can tell whether the election is secret: use `folkmoot election vote`";

/// The parameters of a request for a signing form.
#[derive(Debug, Clone, Copy)]
pub struct FormRequest<'a> {
    pub api: &'a RelayerApi,
    pub group: &'a str,
    /// The wallet that will sign.
    pub wallet: &'a str,
    /// The expiry in Unix seconds, or `None` for the relayer's default.
    pub expires: Option<u64>,
}

impl FormRequest<'_> {
    /// Drafts a ballot. Fails if the relayer is unreachable, rejects the request, or computes a different digest.
    pub async fn ballot(
        self,
        proposal: ProposalId,
        choice: Choice,
        reason: String,
    ) -> Result<SignedFile, CliError> {
        let path = paths::ballot_form(self.group, proposal);
        let request = self.placeholder();
        let form: BallotForm = self.api.post(&path, &request).await?;
        let ballot = Ballot {
            proposal,
            content_hash: form.content_hash,
            choice: request.choice,
            reason: request.reason,
            revision: form.revision,
            expires: form.expires,
        };
        let place = (self.group, form.group_name);
        let mut file = SignedFile::new(&form.chain, place, form.title, Content::Ballot(ballot));
        check_digest(&file, &form.message)?;
        file.ballot = file.ballot.map(|ballot| Ballot {
            choice,
            reason,
            ..ballot
        });
        Ok(file)
    }

    /// Returns the code with which the relayer refuses a ballot form, if it does.
    pub async fn refusal_code(self, proposal: ProposalId) -> Option<Code> {
        let path = paths::ballot_form(self.group, proposal);
        let problem = self.api.problem_with(&path, &self.placeholder()).await?;
        Some(problem.code)
    }

    /// Asks for a form with a fixed choice, so that the relayer learns nothing if the vote turns out to be secret.
    fn placeholder(self) -> BallotRequest {
        BallotRequest {
            choice: Choice::Yes,
            wallet: self.wallet.to_owned(),
            reason: String::new(),
            expires: self.expires,
        }
    }

    /// Drafts an order. Fails in the same cases as [`Self::ballot`].
    pub async fn order(self, act: ExecuteMsg, number: Option<u64>) -> Result<SignedFile, CliError> {
        if open_vote_in(&act).is_some() {
            return Err(CliError::refused(NEEDS_NODE));
        }
        let path = paths::order_form(self.group);
        let mut request = GroupOrderRequest::new(self.wallet, act);
        request.expires = self.expires;
        request.number = number;
        let form: OrderForm = self.api.post(&path, &request).await?;
        let order = Order {
            seat: form.order.seat,
            act: request.act,
            content_hash: form.order.content_hash,
            number: form.order.number,
            expires: form.order.expires,
        };
        let place = (self.group, form.group_name);
        let mut file = SignedFile::new(&form.chain, place, form.title, Content::Order(order));
        check_digest(&file, &form.message)?;
        file.payment_format = form.payment_format.is_some();
        Ok(file)
    }
}

/// Checks that both sides agree on the message. The signer signs the one computed locally, from what they see.
fn check_digest(file: &SignedFile, message: &Message) -> Result<(), CliError> {
    let own = file
        .signable()
        .map_err(|error| CliError::refused(error.to_string()))?;
    if hex::encode(own.digest) != message.digest {
        return Err(CliError::refused(
            "the message that the relayer wants signed does not match its description: the relayer runs a \
             different version from this program, or is dishonest",
        ));
    }
    Ok(())
}
