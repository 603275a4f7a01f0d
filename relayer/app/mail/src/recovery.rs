//! Warns a member that somebody is recovering their account.

use std::sync::Arc;

use folkmoot_services::federation::handover::is_being_handed_over;
use folkmoot_services::invitations::Invitee;
use folkmoot_services::secret::random_token;
use folkmoot_services::short_code::short_code;
use folkmoot_services::subscriptions::mailed::Mailed;
use folkmoot_services::{Error, paths};
use folkmoot_words::{Words, say};

use crate::letter::Letter;
use crate::round::Round;
use crate::site::Site;

/// Mails each member whose seat somebody is recovering, at the address in the register. This reaches a member who has no
/// subscription, or whose subscription a thief has stopped.
pub(crate) async fn warn(site: &dyn Site, round: &mut Round<'_>) -> Result<(), Error> {
    let chain = Arc::clone(&site.chain().borrow());
    for group in chain.groups.values() {
        for keys in group.state.seats.recovering().collect::<Vec<_>>() {
            let announced = keys.recovery.iter().map(|one| ("announced", &one.wallet));
            let approved = keys.approvals.iter().map(|one| ("approved", &one.wallet));
            for (stage, wallet) in announced.chain(approved) {
                let member = format!("{}/{}", group.address(), keys.seat);
                let key = format!("recovery/{stage}/{wallet}");
                let invitee = Invitee::on_file(site.db(), group, keys.seat).await?;
                let Some(to) = invitee.filter(|one| !one.email.is_empty()) else {
                    continue;
                };
                let earlier = Mailed::load(site.db(), &member).await?;
                let id = match earlier.pending_id_of(&key) {
                    Some(id) => id.to_owned(),
                    None if earlier.is_new(&key, 0) => random_token(),
                    None => continue,
                };
                if !round.admits(&to.email) {
                    continue;
                }
                let page = site.outbox().origin.clone() + &paths::seat(group.address(), keys.seat);
                let is_handover = stage == "announced" && is_being_handed_over(group, keys.seat);
                let message = if is_handover {
                    "mail-handover"
                } else {
                    "mail-recovery"
                };
                let (subject, body) = warning(message, group.name(), &short_code(wallet), &page);
                let letter = Letter::new(&to.email, subject, body).with_id(&id);
                round
                    .send_and_record(site.db(), &letter, &member, &[key], chain.now.at)
                    .await?;
            }
        }
    }
    Ok(())
}

/// The register doesn't know the member's language, so the mail is in all of them.
fn warning(message: &str, group: &str, code: &str, page: &str) -> (String, String) {
    let [english, spanish] = folkmoot_words::Language::ALL.map(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        let subject = format!("{message}-subject");
        let subject = say!(words, subject, group = words.foreign(group));
        let body = format!(
            "{subject}\n\n{}\n{page}\n",
            say!(words, message, code = code)
        );
        (subject, body)
    });
    (english.0, [english.1, spanish.1].join("\n"))
}
