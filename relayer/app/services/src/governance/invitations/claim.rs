//! Opens an invitation by its link's token, and builds the claim. The link is the only permission that this needs.

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::{Batch, Invitation, InvitationClaim, claim_text};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{Group, Model};
use p256::ecdsa::signature::Verifier;
use p256::ecdsa::{Signature, VerifyingKey};

use super::cache::InvitationCache;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::people::invitee::{Invitee, Outcome};
use crate::base::register::members::MemberList;

/// An invitation, as the holder of its link may see it.
pub struct Opened<'a> {
    cx: Context<'a>,
    /// As the chain has it.
    pub group: &'a Group,
    pub batch: &'a Batch,
    pub invitee: Invitee,
    /// The invitee's readable name.
    pub name: String,
    /// The inviter's readable name.
    pub inviter: String,
    pub usability: Usability,
}

pub enum Usability {
    Open {
        invitation: Invitation,
        proof: Vec<HexBinary>,
    },
    UsedByCaller,
    UsedByAnother,
    /// It has expired, was revoked, or went to a former address.
    Closed,
    /// It works, but the caller is a member already.
    ForAnother,
}

/// Changes nothing, so a mail scanner does no harm.
pub async fn open<'a>(cx: Context<'a>, token: &str) -> Result<Opened<'a>, Error> {
    let unknown = || Error::missing("invitation-unknown");
    let invitee = Invitee::of_token(cx.db, token).await?.ok_or_else(unknown)?;
    let group = cx.chain.group(&invitee.group).ok_or_else(unknown)?;
    let batch = invitee.batch(group).ok_or_else(unknown)?;
    let own_seat = cx.member_of(group).ok().map(|seat| seat.seat);
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    let usability = match group.claimed_by(batch.batch, invitee.place) {
        Some(seat) if own_seat == Some(seat) => Usability::UsedByCaller,
        Some(_) => Usability::UsedByAnother,
        None if !group.is_open(batch, cx.now()) => Usability::Closed,
        None if list.has_outlived(batch.batch, invitee.place) => Usability::Closed,
        None => {
            let proofs = cx.invitations().proofs(cx.db, group, batch).await?;
            let found = proofs.and_then(|proofs| proofs.of_place(invitee.place));
            match found.filter(|(invitation, _)| cx.now() < invitation.expires) {
                None => Usability::Closed,
                Some((invitation, _)) if invitee.went_to_former_address(&invitation.key) => {
                    Usability::Closed
                }
                Some(_) if own_seat.is_some() => Usability::ForAnother,
                Some((invitation, proof)) => Usability::Open { invitation, proof },
            }
        }
    };

    let register = cx.registers.load(cx.db, group.address()).await?;
    let inviter = group.state.seats.get(batch.spec.inviter);
    let inviter = inviter.map_or("", |seat| register.name_of(seat));
    Ok(Opened {
        cx,
        group,
        batch,
        name: register.name(&invitee.name).to_owned(),
        inviter: inviter.to_owned(),
        invitee,
        usability,
    })
}

/// Whether the link with this public key is still worth mailing. While it waited, it may have expired, or been replaced or
/// revoked, and its invitee may have been erased or given another address.
pub async fn is_usable(
    db: &Database,
    cache: &InvitationCache,
    chain: &Model,
    invitee: &Invitee,
    key: &HexBinary,
) -> Result<bool, Error> {
    let now = chain.now.at;
    let Some(group) = chain.group(&invitee.group) else {
        return Ok(false);
    };
    let Some(batch) = invitee
        .batch(group)
        .filter(|batch| group.is_open(batch, now))
    else {
        return Ok(false);
    };
    let stored = Invitee::of_token(db, &invitee.token).await?;
    let is_outdated = |stored: Invitee| {
        let is_erased = stored.email.is_empty() && !invitee.email.is_empty();
        is_erased || stored.was_readdressed_since(invitee)
    };
    if stored.is_none_or(is_outdated) {
        return Ok(false);
    }
    let proofs = cache.proofs(db, group, batch).await?;
    let found = proofs.and_then(|proofs| proofs.of_place(invitee.place));
    Ok(found.is_some_and(|(invitation, _)| invitation.key == *key && now < invitation.expires))
}

/// The text that a link's key signs to show that its holder may read the invitation. No contract accepts this text.
pub const READING_TEXT: &str = "Folkmoot: show my invitation";

impl Opened<'_> {
    /// Returns the text that the link's key signs for a wallet.
    pub fn text(&self, chain_id: &str, wallet: &str) -> String {
        let group = self.group.address();
        claim_text(
            chain_id,
            group,
            self.batch.batch,
            self.invitee.place,
            wallet,
        )
    }

    /// Whether `signature`, in hexadecimal, is the link's signature of [`READING_TEXT`]. The token alone isn't a secret,
    /// because it is in the logs of proxies and mail filters.
    pub fn is_read_with_secret(&self, signature: &str) -> bool {
        matches!(&self.usability, Usability::Open { invitation, .. }
            if verified(&invitation.key, READING_TEXT, signature).is_some())
    }

    /// Whether the current link was mailed, so that using it confirms the address.
    pub fn was_mailed(&self) -> bool {
        matches!(&self.usability, Usability::Open { invitation, .. }
            if self.invitee.outcome_of(&invitation.key) == Some(Outcome::Sent))
    }

    /// Checks the link's signature, in hexadecimal, and returns the claim to submit for the caller's wallet.
    pub fn claim(
        &self,
        chain_id: &str,
        wallet: &Wallet,
        signature: &str,
    ) -> Result<InvitationClaim, Error> {
        if self.cx.caller.wallet() != Some(wallet.key()) {
            return Err(Error::forbidden("signed-out"));
        }
        let (invitation, proof) = match &self.usability {
            Usability::Open { invitation, proof } => (invitation, proof),
            Usability::UsedByCaller | Usability::ForAnother => {
                return Err(Error::conflict("already-joined"));
            }
            Usability::UsedByAnother | Usability::Closed => {
                return Err(Error::conflict("invitation-unknown"));
            }
        };
        let text = self.text(chain_id, wallet.key());
        let signature = verified(&invitation.key, &text, signature);
        Ok(InvitationClaim {
            batch: self.batch.batch,
            invitation: invitation.clone(),
            proof: proof.clone(),
            wallet: wallet.clone(),
            signature: signature.ok_or_else(|| Error::forbidden("invitation-signature"))?,
        })
    }

    /// Deletes the request to join, if any, once the chain has accepted the claim.
    pub async fn finish(&self) -> Result<(), Error> {
        let mut transaction = self.cx.db.begin_write().await?;
        let db = transaction.connection();
        self.invitee.delete_request(db).await?;
        Ok(transaction.commit().await?)
    }
}

fn verified(key: &[u8], text: &str, signature: &str) -> Option<HexBinary> {
    let bytes = HexBinary::from_hex(signature).ok()?;
    let signature = Signature::from_slice(&bytes).ok()?;
    let key = VerifyingKey::from_sec1_bytes(key).ok()?;
    key.verify(text.as_bytes(), &signature).ok()?;
    Some(bytes)
}
