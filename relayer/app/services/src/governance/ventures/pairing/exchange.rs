//! Sends this site's note and takes in the other's, whichever of the two calls.

use folkmoot_protocol::links::LinkError;
use serde_json::json;

use super::record::{AFTERMATH, Pairing};
use super::site::{check_allowed, explain, links_of};
use super::wire::{Body, Closure, EXCHANGE, Heard, SignedNote};
use super::{invited, inviting};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::secret::id_of;
use crate::governance::ventures::host::Host;
use crate::links::ventures::store;

/// Responds to another site's note with this site's.
pub async fn respond<H: Host>(
    cx: Context<'_>,
    host: &H,
    note: SignedNote,
) -> Result<SignedNote, H::Error> {
    let heard = note.open()?;
    check_allowed(cx, &heard.site)?;
    let (group, body) = match heard.body {
        Body::Request {} | Body::Reply(_) => {
            let found = store::by_link(cx.db, &heard.link).await?;
            let (plan, number) = found.ok_or_else(unknown)?;
            let inviter = plan.inviter().to_owned();
            let body = match inviting::hear(cx, host, plan, number, &heard).await? {
                Ok(plan) => inviting::note(cx, host.origin(), &plan, number),
                Err(closure) => Body::Closed(closure),
            };
            if matches!(&body, Body::Invitation(sent) if sent.status.is_final()) {
                stop_calling(cx, &heard.link).await?;
            }
            (inviter, body)
        }
        Body::Invitation(_) | Body::Closed(_) => {
            let before = Pairing::load(cx.db, &heard.link).await?;
            let before = before.filter(|before| before.invited.is_some());
            let before = before.ok_or_else(unknown)?;
            let pairing = invited::hear(cx, &before, &heard).await?;
            if pairing != before {
                host.wake_pairings();
            }
            let body = invited::note(cx, &pairing).await?;
            (pairing.group, body)
        }
    };
    Ok(SignedNote::sign(cx, host.origin(), &group, &heard.link, body).await?)
}

async fn stop_calling(cx: Context<'_>, link: &str) -> Result<(), Error> {
    let Some(before) = Pairing::load(cx.db, link).await? else {
        return Ok(());
    };
    let ended = Pairing {
        until: 0,
        ..before.clone()
    };
    ended.save(cx.db, Some(&before)).await
}

fn unknown() -> Error {
    Closure::Unknown.into()
}

/// Creates what a pairing needs on this site. Returns a hash of the pairing's state, which changes when there is news.
pub async fn prepare_pairing<H: Host>(
    cx: Context<'_>,
    host: &H,
    link: &str,
) -> Result<String, H::Error> {
    let pairing = Pairing::load(cx.db, link).await?.ok_or_else(unknown)?;
    if pairing.invited.is_some() {
        invited::prepare(cx, host, &pairing).await?;
    } else if let Some((mut plan, _)) = store::by_link(cx.db, link).await? {
        inviting::prepare(cx, host, &mut plan).await?;
    }
    let note = own_note(cx, host, &pairing).await?;
    Ok(id_of(&json!([pairing, note]).to_string()))
}

async fn own_note(cx: Context<'_>, host: &impl Host, pairing: &Pairing) -> Result<Body, Error> {
    if pairing.invited.is_some() {
        return invited::note(cx, pairing).await;
    }
    if let Some(closure) = pairing.closure {
        return Ok(Body::Closed(closure));
    }
    Ok(match store::by_link(cx.db, &pairing.link).await? {
        Some((plan, number)) => inviting::note(cx, host.origin(), &plan, number),
        None => Body::Closed(Closure::Unknown),
    })
}

/// Calls the other site about a link, once.
pub async fn call_site<H: Host>(cx: Context<'_>, host: &H, link: &str) -> Result<(), H::Error> {
    let pairing = Pairing::load(cx.db, link).await?.ok_or_else(unknown)?;
    let sent = own_note(cx, host, &pairing).await?;
    let note = SignedNote::sign(cx, host.origin(), &pairing.group, link, sent.clone()).await?;
    let response = links_of(cx)?
        .request(&pairing.site, EXCHANGE.info.path, Some(json!(note)))
        .await;
    let heard = match response {
        Ok(response) => {
            let note: SignedNote =
                serde_json::from_value(response).map_err(|_| Error::try_later())?;
            Some(note.open()?).filter(|heard| heard.link == link)
        }
        Err(error) if is_unknown_link(&error) => None,
        Err(error) => return Err(explain(error).into()),
    };
    match (&pairing.invited, heard) {
        (Some(_), Some(heard)) => drop(invited::hear(cx, &pairing, &heard).await?),
        (Some(_), None) => drop(invited::close(cx, &pairing, Closure::Unknown).await?),
        (None, heard) => follow_up(cx, host, &pairing, &sent, heard).await?,
    }
    Ok(())
}

fn is_unknown_link(error: &LinkError) -> bool {
    let LinkError::Refused {
        problem: Some(problem),
        ..
    } = error
    else {
        return false;
    };
    problem.code.as_str().ends_with(unknown().code)
}

/// Handles the invited site's response. That site knows a link only once a member has opened it there.
async fn follow_up<H: Host>(
    cx: Context<'_>,
    host: &H,
    before: &Pairing,
    sent: &Body,
    heard: Option<Heard>,
) -> Result<(), H::Error> {
    let mut pairing = before.clone();
    let found = store::by_link(cx.db, &before.link).await?;
    match (sent, heard.zip(found)) {
        (Body::Invitation(sent), last) if sent.status.is_final() => {
            // A refusal can reach the chain first, so only this response may say who refused.
            if let Some((heard, (plan, number))) = last
                && plan.link_with(number).is_some()
            {
                drop(inviting::hear(cx, host, plan, number, &heard).await?);
            }
            pairing.until = 0;
        }
        (Body::Invitation(_), Some((heard, (plan, number)))) => {
            let was_answered = plan.link_with(number).is_some();
            match inviting::hear(cx, host, plan, number, &heard).await? {
                Ok(plan) if was_answered => pairing.until = AFTERMATH.after(plan.deadline),
                Ok(_) => {}
                Err(closure) => pairing.closure = Some(closure),
            }
        }
        (Body::Invitation(_), None) => {}
        _ => pairing.until = 0,
    }
    Ok(pairing.save(cx.db, Some(before)).await?)
}
