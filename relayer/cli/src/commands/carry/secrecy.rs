//! Keeps an unencrypted ballot from a relayer until its vote is known to be public. `folkmoot sign` writes no such file for
//! a secret vote, but other tools can.

use std::collections::BTreeSet;

use folkmoot_api::msg::ProposalId;
use folkmoot_protocol::intake::Code;
use folkmoot_rules::Choice;

use super::outcome::{Detail, ValidFile};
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
        confirm_public(request, file, proposal).await?;
        public.insert(key);
    }
    Ok(())
}

/// A relayer gives out a ballot form only for a public vote. Every request here has the same choice.
async fn confirm_public(
    request: FormRequest<'_>,
    file: &SignedFile,
    proposal: ProposalId,
) -> Result<(), Withheld> {
    let error = match request.ballot(proposal, Choice::Yes, String::new()).await {
        Ok(form) if form.chain == file.chain => return Ok(()),
        Ok(form) => {
            let reason = format!("it is for chain {}, not {}", file.chain, form.chain);
            return Err(withheld(&reason, None));
        }
        Err(error) if is_refusal(&error) => error.chain(),
        Err(error) => return Err(withheld(&error.chain(), Some(Detail::Unconfirmed))),
    };
    match request.refusal_code(proposal).await {
        // A member sends a ballot again to get its receipt. A closed secret vote has another code.
        Some(Code::ProposalNotOpen) => Ok(()),
        _ => Err(withheld(&error, None)),
    }
}

fn withheld(reason: &str, detail: Option<Detail>) -> Withheld {
    Withheld {
        reason: format!("{reason}. The ballot was not sent"),
        detail,
    }
}
