//! Explains a signing request to the member who is asked to sign it.

use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_api::wallet::Wallet;
use folkmoot_words::{Words, say};

use super::request::{SigningKind, SigningRequest};
use super::screens::Summary;
use crate::error::Refusal;
use crate::sessions::SESSION_LIFETIME;
use crate::ui::{Block, Page, Text};
use crate::views::content;

/// How many characters of a passkey's key are shown, to tell it from the member's others.
const KEY_ENDING: usize = 6;

pub(super) fn summarise<'v>(
    page: &mut Page<'v>,
    request: &SigningRequest,
) -> Result<Summary<'v>, Refusal> {
    let (req, words) = (page.req, &page.req.words);
    Ok(match &request.kind {
        SigningKind::SignIn { .. } => Summary {
            heading: req.t("page-sign-in"),
            note: say!(words, "sign-in-means", time = words.time(SESSION_LIFETIME)),
            ..Summary::default()
        },
        SigningKind::Ballot {
            proposal,
            ballot,
            content_hash,
        } => {
            let group = req.group_at(&request.group)?;
            let proposal = (group.proposal(*proposal))
                .filter(|one| one.view.content_hash == *content_hash)
                .ok_or_else(|| Refusal::missing("other-version"))?;
            Summary {
                subject: Some(words.foreign(&proposal.view.title)),
                choice: Some(words.choice(ballot.choice, proposal.view.ballot_options)),
                details: page.capture(|page| {
                    page.facts([("reason", Text::quote(&ballot.reason))]);
                    content::effects(page, group, proposal);
                }),
                note: req.t(match proposal.view.revoting {
                    true => "vote-may-change",
                    false => "vote-is-final",
                }),
                ..Summary::in_group(req, &request.group, "sign-vote")
            }
        }
        SigningKind::Order {
            order,
            name,
            summary,
        } => {
            let mut written = Ok(());
            let details = page.capture(|page| {
                crate::forms::about(page, name.trim_start_matches("act-"));
                written = describe_order(page, &request.group, order, summary);
            });
            written?;
            Summary {
                subject: Some(req.t(name)),
                details,
                note: req.t("signing-is-free"),
                ..Summary::in_group(req, &request.group, "sign-action")
            }
        }
    })
}

fn describe_order(
    page: &mut Page<'_>,
    own_group: &str,
    order: &SignedOrder,
    fields: &[(String, String)],
) -> Result<(), Refusal> {
    let (req, words) = (page.req, &page.req.words);
    match order.act.as_ref() {
        ExecuteMsg::Propose { proposal: spec } | ExecuteMsg::Amend { spec, .. } => {
            content::preview(page, req.group_at(own_group)?, spec);
        }
        ExecuteMsg::ProposeUpstream { group, proposal }
        | ExecuteMsg::AmendUpstream {
            group,
            spec: proposal,
            ..
        } => {
            page.facts([("proposed-in", req.group_link(group))]);
            content::preview(page, req.group_at(group)?, proposal);
        }
        _ if fields.is_empty() => {}
        _ => {
            let fact = |(name, value): &(String, String)| field(words, name, value);
            page.add(Block::Facts(fields.iter().map(fact).collect()));
        }
    }
    Ok(())
}

/// Returns a form field's label and value. A passkey's key is shortened, but an address is always shown in full.
fn field(words: &Words, name: &str, value: &str) -> (String, Text) {
    match folkmoot_wallets::wallet_of(value) {
        Ok(Wallet::Passkey(key)) if name == "wallet" => {
            let ending = key.get(key.len().saturating_sub(KEY_ENDING)..);
            let shown = say!(words, "passkey-ending", ending = ending.unwrap_or_default());
            (say!(words, "passkey-label"), shown.into())
        }
        _ => (words.term("field", name), value.to_owned().into()),
    }
}
