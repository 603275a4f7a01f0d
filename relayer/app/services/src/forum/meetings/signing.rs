//! Collects the chair's and the secretary's signatures of the minutes.

use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Holder;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_wallets::normalize_text_signature;
use folkmoot_words::say;
use serde_json::Value;

use super::meeting::{Meeting, list};
use super::minutes::Signature;
use super::record::{Entry, MeetingRecord};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::Membership;
use crate::base::permissions::Operation;
use crate::base::posts::post::Author;
use crate::forum::discussion::text::malformed;
use crate::forum::discussion::{Posts, attendee};

/// How many of the latest meetings the inbox checks for unsigned minutes.
const RECENT_MEETINGS: usize = 5;

/// The message that the chair or the secretary signs.
pub struct ToSign<'a> {
    /// They sign with the keys of their seat in `member.home`.
    pub member: Membership<'a>,
    /// The minutes, to show to the signer.
    pub text: String,
    /// Where the closing notes begin in that text.
    pub notes_start: Option<usize>,
    /// Where the check codes begin in that text.
    pub codes_start: Option<usize>,
    /// The text to sign, which has the hash of the minutes.
    pub message: String,
}

/// A frozen account can't sign, whether its seat is in the group itself or in a partner.
fn signer<'a>(cx: Context<'a>, group: &Group) -> Result<Membership<'a>, Error> {
    let member = attendee(cx, group, Operation::ReadDiscussion)?;
    if member.home.is_frozen(member.seat.seat, cx.now()) {
        return Err(Error::forbidden("minutes-frozen"));
    }
    attendee(cx, group, Operation::SignMinutes)
}

/// Signed minutes are permanent, so they must have the result of every motion.
fn require_results(group: &Group, meeting: &Meeting, record: &MeetingRecord) -> Result<(), Error> {
    if record.has_outdated_minutes(group, meeting) {
        return Err(Error::conflict("minutes-outdated"));
    }
    if meeting.has_open_motions(group) {
        return Err(Error::conflict("minutes-motion-open"));
    }
    let motions = meeting.motions_and_runoffs(group);
    let mut receipts = motions.iter().filter_map(|motion| motion.receipt.as_ref());
    let lacks_result =
        record
            .minutes
            .as_ref()
            .is_some_and(|minutes| match minutes.decided_motions {
                Some(count) => count != motions.len(),
                None => receipts.any(|receipt| receipt.decided_at > minutes.written_at),
            });
    if lacks_result {
        return Err(Error::conflict("minutes-lack-result"));
    }
    Ok(())
}

/// Refuses a caller who can't sign a meeting's minutes.
pub fn to_sign<'a>(
    cx: Context<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<ToSign<'a>, Error> {
    let member = signer(cx, group)?;
    match (&record.minutes, record.message(group, &Author::of(&member))) {
        (Some(minutes), Some(message)) => {
            require_results(group, meeting, record)?;
            Ok(ToSign {
                member,
                text: minutes.text.clone(),
                notes_start: minutes.notes_start(),
                codes_start: minutes.codes_start,
                message,
            })
        }
        _ => Err(Error::forbidden("signers-only")),
    }
}

/// Verifies and stores the caller's signature of the current minutes. `responses` has as many wallets' responses as
/// their seat needs.
pub async fn sign(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    responses: &[Value],
) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let ToSign {
        member, message, ..
    } = to_sign(cx, group, &meeting, &record)?;
    let signature = Signature {
        seat: member.seat.seat,
        signatures: verify(&member.seat.holder, responses, &message)?,
        message,
        imported: false,
    };
    store(cx, group, &record, &Author::of(&member), signature).await
}

fn verify(
    holder: &Holder,
    responses: &[Value],
    message: &str,
) -> Result<Vec<WalletSignature>, Error> {
    let foreign = || Error::forbidden("signature-foreign");
    let Holder::Keys {
        wallets,
        signatures: needed,
    } = holder
    else {
        return Err(foreign());
    };
    let count = responses.len();
    if count != usize::from(*needed) {
        return Err(malformed(detail!("minutes-signature-count", needed, count)));
    }
    let mut unused = wallets.clone();
    let mut signatures = Vec::new();
    for response in responses {
        let verified = unused
            .iter()
            .find_map(|wallet| normalize_text_signature(wallet, response, message).ok());
        let signature = verified.ok_or_else(foreign)?;
        unused.retain(|wallet| *wallet != signature.wallet);
        signatures.push(signature);
    }
    Ok(signatures)
}

/// Stores signatures that have been verified already, unless the minutes have changed meanwhile. `home` is the group in
/// which they were requested. Returns the meeting's group.
pub async fn add_signature<'a>(
    cx: Context<'a>,
    home: &str,
    meeting: i64,
    signature: Signature,
) -> Result<&'a Group, Error> {
    let announcement = Posts(cx.db).get(meeting).await?;
    let group = cx.group(&announcement.group)?;
    if attendee(cx, group, Operation::ReadDiscussion).is_err() {
        cx.require(group, Operation::ReadDiscussion)?;
    }
    let member = signer(cx, group)?;
    let keys = member.seat.holder.keys();
    let is_own = signature
        .signatures
        .iter()
        .all(|signed| keys.contains(&signed.wallet.key()));
    if member.home.address() != home || member.seat.seat != signature.seat || !is_own {
        return Err(Error::forbidden("signature-foreign"));
    }
    let record = MeetingRecord::load(cx, group, meeting).await?;
    if let Some(meeting) = Meeting::of(group, announcement) {
        require_results(group, &meeting, &record)?;
    }
    store(cx, group, &record, &Author::of(&member), signature).await?;
    Ok(group)
}

async fn store(
    cx: Context<'_>,
    group: &Group,
    record: &MeetingRecord,
    signer: &Author,
    signature: Signature,
) -> Result<(), Error> {
    if record.message(group, signer).as_ref() != Some(&signature.message) {
        return Err(Error::conflict("minutes-changed"));
    }
    if !record.awaits(group, signer) {
        return Ok(());
    }
    let text = say!(cx.words, "minutes-signature");
    record
        .save(cx, group, text, &Entry::Signature(signature))
        .await
}

/// Returns the recent meetings whose minutes the caller has yet to sign, latest first.
pub async fn unsigned(cx: Context<'_>, group: &Group) -> Result<Vec<Meeting>, Error> {
    let mut past = list(cx, group).await?;
    past.retain(|meeting| meeting.has_begun(cx));
    let Ok(member) = signer(cx, group) else {
        return Ok(Vec::new());
    };
    let mut found = Vec::new();
    for meeting in past.into_iter().rev().take(RECENT_MEETINGS) {
        let record = MeetingRecord::load(cx, group, meeting.id).await?;
        if record.awaits(group, &Author::of(&member)) && !meeting.has_open_motions(group) {
            found.push(meeting);
        }
    }
    Ok(found)
}
