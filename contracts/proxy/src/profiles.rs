//! Sends and receives profiles, which also rotate keys.

use cosmwasm_std::{Event, HexBinary, StdResult};
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{LinkSide, QueryMsg};
use serde::Deserialize;

use crate::error::ProxyError;
use crate::limits::{HEARTBEAT, MAX_DOCUMENTS, MAX_RETIRED_KEYS, RETIRED_KEYS_LAST};
use crate::state::{Context, OWN_PROFILE, PARTNER_PROFILE};
use crate::statement::{Answer, Body, Profile, Refusal};
use crate::terms::check_accounts;
use crate::{events, evidence, group, outbox};

/// The handovers in a profile, oldest first. A bound keeps the profile within the size of a statement.
const MAX_HANDOVERS: usize = 5;

/// Sends the profile if it has changed or the heartbeat is due.
pub(crate) fn refresh(cx: &mut Context) -> Result<(), ProxyError> {
    let profile = read(cx)?;
    let last = OWN_PROFILE.may_load(cx.storage())?;
    if last.is_some_and(|(last, at)| last == profile && cx.now() < HEARTBEAT.after(at)) {
        return Ok(());
    }
    send(cx, profile)
}

pub(crate) fn send(cx: &mut Context, profile: Profile) -> Result<(), ProxyError> {
    outbox::send(cx, None, Body::Profile(Box::new(profile.clone())))?;
    cx.state.own_accounts.clone_from(&profile.accounts);
    let now = cx.now();
    Ok(OWN_PROFILE.save(cx.deps.storage, &(profile, now))?)
}

pub(crate) fn read(cx: &Context) -> StdResult<Profile> {
    #[derive(Deserialize)]
    struct Document {
        sha256: HexBinary,
    }
    let summary = group::summary(cx)?;
    let charter = group::charter(cx)?;
    // Accounts that can't meet the threshold would silence the link permanently, so the former ones stay.
    let accounts = match check_accounts(&charter.group_accounts, cx.config.own().threshold) {
        Ok(()) => charter.group_accounts,
        Err(_) => cx.state.own_accounts.clone(),
    };
    let mut documents = Vec::new();
    if cx.config.side == LinkSide::Below {
        for kind in &cx.config.terms.documents {
            let latest = QueryMsg::Document {
                kind: kind.clone(),
                version: None,
            };
            if let Ok(Some(Document { sha256 })) = group::query(cx, &latest) {
                documents.push((kind.clone(), sha256));
            }
        }
    }
    let is_over = charter.sunset.is_some_and(|sunset| cx.now() >= sunset);
    Ok(Profile {
        name: summary.name,
        members: summary.core_seats,
        lead_time: summary.lead_time,
        accounts,
        can_decide: summary.electorate.seats > 0 && !is_over,
        documents,
        books: partners_books(cx),
    })
}

/// Returns the part of the joint books that concerns the partner.
fn partners_books(cx: &Context) -> Option<JointBooks> {
    if cx.config.side != LinkSide::Above {
        return None;
    }
    let partner = cx.env.contract.address.as_str();
    let mut books: JointBooks = group::query(cx, &QueryMsg::JointBooks {}).ok()?;
    books.partners.retain(|share| share.group == partner);
    books.due.retain(|due| due.group == partner);
    books
        .handovers
        .retain(|handover| handover.from == partner || handover.to == partner);
    books.handovers.truncate(MAX_HANDOVERS);
    Some(books)
}

/// Stores the partner's profile, and returns the result.
pub(crate) fn receive(cx: &mut Context, hash: &HexBinary, profile: &Profile) -> StdResult<Answer> {
    let is_valid = check_accounts(&profile.accounts, cx.config.partner().threshold).is_ok()
        && profile.name.chars().count() <= MAX_NAME
        && profile.documents.len() <= MAX_DOCUMENTS;
    if !is_valid {
        return Ok(Answer::refused(Refusal::Invalid));
    }
    if profile.accounts != cx.state.partner_accounts {
        evidence::keep(cx, hash, None)?;
        let now = cx.now();
        let former = std::mem::replace(&mut cx.state.partner_accounts, profile.accounts.clone());
        let retired = &mut cx.state.retired;
        retired.retain(|(_, replaced_at)| now < RETIRED_KEYS_LAST.after(*replaced_at));
        if retired.len() < MAX_RETIRED_KEYS {
            retired.push((former, now));
        }
        cx.emit(
            Event::new(events::PARTNER_KEYS_CHANGED)
                .add_attribute("accounts", profile.accounts.join(",")),
        );
    }
    cx.state.partner_members = profile.members;
    PARTNER_PROFILE.save(cx.deps.storage, profile)?;
    Ok(Answer::Done {})
}
