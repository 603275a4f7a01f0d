//! Explains a signing request to the member who is asked to sign it.

use folkmoot_api::msg::{ExecuteMsg, Hindrance, SignedOrder};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use folkmoot_runtime::sessions::SESSION_LIFETIME;
use folkmoot_services::deciding::choices::rule_of;
use folkmoot_services::preflight::{Warning, warning_sentence};
use folkmoot_services::remote::proposal_of_handle;
use folkmoot_words::{Words, say};

use crate::describe::effects::Effects;
use crate::describe::preview::Preview;
use crate::error::Refusal;
use crate::meetings::minutes::sections;
use crate::request::RequestContext;
use crate::signing::deciders;
use crate::signing::request::{SigningKind, SigningRequest};
use crate::signing::screens::Summary;
use crate::ui::{Facts, Text};

/// How many characters of a passkey's key are shown, to tell it from the member's others.
const KEY_ENDING: usize = 6;

pub(super) fn summarise<'v>(
    req: &'v RequestContext,
    request: &SigningRequest,
) -> Result<Summary<'v>, Refusal> {
    check_membership(req, request)?;
    let words = &req.words;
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
            let note = if proposal.view.revoting {
                "vote-may-change"
            } else {
                "vote-is-final"
            };
            Summary {
                subject: Some(req.proposal_title(group, proposal)),
                choice: Some(words.choice(ballot.choice, proposal.view.ballot_options)),
                facts: req.facts([("reason", Text::quote(&req.resolver().shown(&ballot.reason)))]),
                effects: Some(Effects::of(req, group, proposal)),
                note: req.t(&req.key_for(&request.group, note)),
                ..Summary::in_group(req, &request.group, "sign-vote")
            }
        }
        SigningKind::BankDetails { details, .. } => bank_details(req, request, details),
        SigningKind::GroupAccount { details, .. } => Summary {
            subject: Some(req.t("page-bank-account")),
            note: req.t("group-account-signing"),
            ..bank_details(req, request, details)
        },
        SigningKind::Minutes {
            text,
            notes_start,
            codes_start,
            ..
        } => minutes(req, request, sections(text, *notes_start, *codes_start)),
        SigningKind::Order {
            order,
            name,
            summary,
            warnings,
            ..
        } => {
            let (facts, preview) = describe_order(req, request, order, summary)?;
            Summary {
                subject: Some(req.t(name)),
                about: crate::propose::about(req, &request.group, name.trim_start_matches("act-")),
                facts,
                preview,
                warnings: explain(req, warnings),
                note: req.t("signing-is-free"),
                ..Summary::in_group(req, &request.group, "sign-action")
            }
        }
    })
}

fn bank_details<'v>(
    req: &'v RequestContext,
    request: &SigningRequest,
    details: &str,
) -> Summary<'v> {
    Summary {
        subject: Some(req.t("page-bank-details")),
        facts: req.facts([("bank-details", Text::quote(details))]),
        note: req.t("bank-details-private"),
        ..Summary::in_group(req, &request.group, "sign-action")
    }
}

/// Leaves out the warnings about money that the preview already gives.
fn explain(req: &RequestContext, warnings: &[Warning]) -> Vec<String> {
    let is_in_preview = |warning: &Warning| {
        warning.is_reported
            && matches!(
                warning.hindrance,
                Some(Hindrance::TooLittle | Hindrance::Stake)
            )
    };
    let others = warnings.iter().filter(|warning| !is_in_preview(warning));
    others
        .map(|warning| warning_sentence(req.services(), warning))
        .collect()
}

/// Each section has a heading and a text.
fn minutes<'v>(
    req: &'v RequestContext,
    request: &SigningRequest,
    sections: Vec<(&str, &str)>,
) -> Summary<'v> {
    let facts = sections.into_iter().map(|(heading, text)| {
        (
            heading.to_owned(),
            Text::from(text.to_owned()).styled("statement"),
        )
    });
    Summary {
        subject: Some(req.t("submit-sign-minutes")),
        facts: Facts(facts.collect()),
        note: req.t("minutes-final"),
        ..Summary::in_group(req, &request.group, "sign-action")
    }
}

/// Minutes, bank accounts and requests to the ballot box quote private texts, which a signer who has since left must not see.
fn check_membership(req: &RequestContext, request: &SigningRequest) -> Result<(), Refusal> {
    match &request.kind {
        SigningKind::Minutes { .. } | SigningKind::GroupAccount { .. } => {
            req.member_of(req.group_at(&request.group)?)?;
        }
        SigningKind::Order { order, .. } if matches!(*order.act, ExecuteMsg::BallotBox { .. }) => {
            let group = req.group_at(&request.group)?;
            if req.profile(group).privacy.hides_names() && request.author != req.browser_id() {
                req.member_of(group)?;
            }
        }
        _ => {}
    }
    Ok(())
}

fn describe_order<'v>(
    req: &'v RequestContext,
    request: &SigningRequest,
    order: &SignedOrder,
    fields: &[(String, String)],
) -> Result<(Facts, Option<Preview<'v>>), Refusal> {
    let upstream = order.act.upstream_proposal();
    let own = order
        .act
        .proposal()
        .map(|spec| (request.group.as_str(), spec));
    if let Some((address, spec)) = upstream.or(own) {
        let group = req.group_at(address)?;
        let mut preview = Preview::under(req, group, spec, rule_of(&order.act));
        if let SigningKind::Order { choices, .. } = &request.kind {
            preview.offer_deciders(choices.obstacle.clone(), deciders::buttons(req, request));
        }
        if upstream.is_some() {
            let facts = req.facts([("proposed-in", req.group_link(address))]);
            return Ok((facts, Some(preview)));
        }
        let opens = order.act.meeting().map(|meeting| {
            let opens = req.words.full_moment(meeting.opens_at);
            (req.t("motion-voting-opens"), Text::from(opens))
        });
        return Ok((Facts(opens.into_iter().collect::<Vec<_>>()), Some(preview)));
    }
    Ok(match &*order.act {
        ExecuteMsg::Amend { proposal, spec } => {
            let group = req.group_at(&request.group)?;
            let preview = Preview::under(req, group, spec, chosen_rule(group, *proposal));
            (Facts::default(), Some(preview))
        }
        ExecuteMsg::AmendUpstream {
            group,
            proposal,
            spec,
        } => {
            let joint = req.group_at(group)?;
            let number = proposal_of_handle(&req.chain, group, *proposal).unwrap_or(*proposal);
            let preview = Preview::under(req, joint, spec, chosen_rule(joint, number));
            (
                req.facts([("proposed-in", req.group_link(group))]),
                Some(preview),
            )
        }
        _ => {
            // Anybody can prepare a request, and can cheaply make a key with a chosen ending.
            let shortens = request.author == req.browser_id();
            let fact = |(name, value): &(String, String)| field(&req.words, name, value, shortens);
            let mut facts = req.facts(joint_books(req, order).map(|name| ("in-books-of", name)));
            facts.0.extend(fields.iter().map(fact));
            // This signer may not have compared the new device's short code.
            if let ExecuteMsg::AddWallet { wallet } = &*order.act
                && !shortens
            {
                let key = field(&req.words, "wallet", wallet.key(), false);
                facts.0.push(key);
            }
            (facts, None)
        }
    })
}

/// Names the joint group whose books an entry is for. The member signs in her own group, which the heading names.
fn joint_books(req: &RequestContext, order: &SignedOrder) -> Option<Text> {
    let ExecuteMsg::JointEntry { path, .. } = &*order.act else {
        return None;
    };
    let joint = req.chain.group(path.last()?)?;
    Some(req.group_label(joint).into())
}

fn chosen_rule(group: &Group, proposal: ProposalId) -> Option<&str> {
    group.proposal(proposal)?.applied_rule()?.chosen.as_deref()
}

/// Returns a form field's label and value. A passkey's key may be shortened, but an address is always shown in full.
fn field(words: &Words, name: &str, value: &str, shortens: bool) -> (String, Text) {
    match folkmoot_wallets::wallet_of(value) {
        Ok(Wallet::Passkey(key)) if name == "wallet" && shortens => {
            let ending = key.get(key.len().saturating_sub(KEY_ENDING)..);
            let shown = say!(words, "passkey-ending", ending = ending.unwrap_or_default());
            (say!(words, "passkey-label"), shown.into())
        }
        _ => (words.term("field", name), value.to_owned().into()),
    }
}
