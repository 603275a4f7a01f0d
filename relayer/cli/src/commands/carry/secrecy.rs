//! Keeps an unencrypted ballot from a relayer until its vote is known to be public. `folkmoot sign` writes no such file for
//! a secret vote, but other tools can.

use std::collections::BTreeSet;

use folkmoot_api::msg::ProposalId;
use folkmoot_chain::Client;
use folkmoot_protocol::intake::{BallotRequest, Code, paths};
use folkmoot_rules::Choice;

use super::outcome::{Detail, ValidFile};
use crate::CliError;
use crate::chain::reader::Reader;
use crate::chain::secrecy::check_public;
use crate::relayer_api::{RelayerApi, is_refusal};
use crate::signing::file::SignedFile;
use crate::signing::relayer_draft::{FormRequest, NEEDS_NODE};

pub struct Withheld {
    pub reason: String,
    pub detail: Option<Detail>,
}

/// `public` has the chain, group and number of each proposal that has already passed this check.
pub async fn check_may_send<'a>(
    api: &RelayerApi,
    node: &str,
    found: &'a ValidFile,
    public: &mut BTreeSet<(&'a str, &'a str, ProposalId)>,
) -> Result<(), Withheld> {
    let (file, Some(proposal)) = (&found.file, found.open_vote()) else {
        return Ok(());
    };
    if file.order.is_some() {
        return Err(Withheld {
            reason: NEEDS_NODE.to_owned(),
            detail: None,
        });
    }
    let key = (file.chain.as_str(), file.group.as_str(), proposal);
    if !public.contains(&key) {
        let request = FormRequest {
            api,
            group: &file.group,
            wallet: found.signed.first().map_or("", |one| one.wallet.key()),
            expires: None,
        };
        confirm_public(request, node, file, proposal).await?;
        public.insert(key);
    }
    Ok(())
}

/// A relayer gives out a ballot form only for a public vote. Every request here has the same choice.
async fn confirm_public(
    request: FormRequest<'_>,
    node: &str,
    file: &SignedFile,
    proposal: ProposalId,
) -> Result<(), Withheld> {
    if let Some(reason) = request.objection_to_open_ballot(proposal).await {
        return Err(withheld(&reason, None));
    }
    let error = match request.ballot(proposal, Choice::Yes, String::new()).await {
        Ok(form) => {
            return check_chain(file, &form.chain).map_err(|error| withheld(&error.chain(), None));
        }
        Err(error) if is_refusal(&error) => error.chain(),
        Err(error) => return Err(withheld(&error.chain(), Some(Detail::Unconfirmed))),
    };
    match refusal_code(request, proposal).await {
        // Release 26a1be1 serves forms only by GET, and has no secret votes.
        Some(Code::NoSuchMethod) => Ok(()),
        // Sending a ballot again after voting has closed is how a member gets its receipt.
        Some(Code::ProposalNotOpen) => ask_node(node, file, proposal).await.map_err(|cause| {
            let reason = format!(
                "{error}, and no node confirmed that the vote was public: {}",
                cause.chain()
            );
            withheld(&reason, None)
        }),
        _ => Err(withheld(&error, None)),
    }
}

async fn refusal_code(request: FormRequest<'_>, proposal: ProposalId) -> Option<Code> {
    let body = BallotRequest {
        choice: Choice::Yes,
        wallet: request.wallet.to_owned(),
        reason: String::new(),
        expires: None,
    };
    let path = paths::ballot_form(request.group, proposal);
    Some(request.api.problem_with(&path, &body).await?.code)
}

async fn ask_node(node: &str, file: &SignedFile, proposal: ProposalId) -> Result<(), CliError> {
    let client = Client::connect(node).await?;
    check_chain(file, client.chain_id())?;
    check_public(&Reader::new(&client, &file.group), proposal).await
}

fn check_chain(file: &SignedFile, chain: &str) -> Result<(), CliError> {
    match file.chain == chain {
        true => Ok(()),
        false => Err(CliError::refused(format!(
            "it is for chain {}, not {chain}",
            file.chain
        ))),
    }
}

fn withheld(reason: &str, detail: Option<Detail>) -> Withheld {
    Withheld {
        reason: format!("{reason}. The ballot was not sent"),
        detail,
    }
}
