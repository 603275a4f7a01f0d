//! Drafts unsigned orders and ballots from a relayer's signing forms, so that the signer needs no node.

use cosmwasm_std::HexBinary;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, SeatId};
use folkmoot_rules::Choice;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::file::{Ballot, Content, Order, SignedFile};
use crate::CliError;
use crate::relayer_api::RelayerApi;

/// The fields that both forms share. The message to sign is computed locally, from what the signer sees. The relayer's
/// digest is used only to check that both sides agree.
#[derive(Deserialize)]
struct CommonFields {
    chain: String,
    group_name: String,
    title: String,
    digest: String,
}

#[derive(Deserialize)]
struct BallotForm {
    #[serde(flatten)]
    told: CommonFields,
    content_hash: HexBinary,
    revision: u32,
    expires: u64,
}

#[derive(Deserialize)]
struct OrderForm {
    #[serde(flatten)]
    told: CommonFields,
    order: OrderFields,
    /// Present if the group accepts the payment format. Its text is computed locally.
    payment_format: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct OrderFields {
    seat: SeatId,
    content_hash: Option<HexBinary>,
    number: u64,
    expires: u64,
}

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
        let (group, wallet, expires) = (self.group, self.wallet, self.expires);
        let path = format!("/api/v1/groups/{group}/proposals/{proposal}/ballot-form");
        let request =
            json!({ "wallet": wallet, "choice": choice, "reason": reason, "expires": expires });
        let form: BallotForm = self.api.post(&path, &request).await?;
        let ballot = Ballot {
            proposal,
            content_hash: form.content_hash,
            choice,
            reason,
            revision: form.revision,
            expires: form.expires,
        };
        self.file(form.told, Content::Ballot(ballot))
    }

    /// Drafts an order. Fails in the same cases as [`Self::ballot`].
    pub async fn order(self, act: ExecuteMsg, number: Option<u64>) -> Result<SignedFile, CliError> {
        let (group, wallet, expires) = (self.group, self.wallet, self.expires);
        let path = format!("/api/v1/groups/{group}/order-form");
        let request = json!({ "wallet": wallet, "act": act, "expires": expires, "number": number });
        let form: OrderForm = self.api.post(&path, &request).await?;
        let order = Order {
            seat: form.order.seat,
            act: Box::new(act),
            content_hash: form.order.content_hash,
            number: form.order.number,
            expires: form.order.expires,
        };
        let mut file = self.file(form.told, Content::Order(order))?;
        file.payment_format = form.payment_format.is_some();
        Ok(file)
    }

    fn file(self, told: CommonFields, content: Content) -> Result<SignedFile, CliError> {
        let place = (self.group, told.group_name);
        let file = SignedFile::new(&told.chain, place, told.title, content);
        let own = file
            .signable()
            .map_err(|error| CliError::refused(error.to_string()))?;
        if hex::encode(own.digest) != told.digest {
            return Err(CliError::refused(
                "the message that the relayer wants signed does not match its description: the relayer runs a \
                 different version from this program, or is dishonest",
            ));
        }
        Ok(file)
    }
}
