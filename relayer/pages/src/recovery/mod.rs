//! Getting back in after losing a passkey. `docs/concepts/recovery.md` has the contract's rules.

pub(crate) mod backup;
mod code;
pub(crate) mod lost;
pub(crate) mod new_address;
pub(crate) mod progress;
pub(crate) mod reminder;
pub(crate) mod restore;
pub(crate) mod settlement;
mod short_code;

use folkmoot_journal::Model;
use folkmoot_services::subscriptions::mailed;
use folkmoot_words::{Words, say};

pub(crate) use short_code::{has_code_of, short_code};

use crate::error::Refusal;
use crate::invitations::Invitee;
use crate::notifications::Failure;
use crate::paths;
use crate::site::Site;

/// Mails each member whose seat somebody is recovering, at the address in the register. This reaches a member who has no
/// subscription, or whose subscription a thief has stopped.
pub(crate) async fn warn_by_mail(site: &Site, chain: &Model) -> Result<(), Refusal> {
    for group in chain.groups.values() {
        for keys in Vec::from_iter(group.state.seats.recovering()) {
            let announced = keys.recovery.iter().map(|one| ("announced", &one.wallet));
            let approved = keys.approvals.iter().map(|one| ("approved", &one.wallet));
            for (stage, wallet) in announced.chain(approved) {
                let member = format!("{}/{}", group.address(), keys.seat);
                let key = format!("recovery/{stage}/{wallet}");
                let invitee = Invitee::of_seat(&site.db, group, keys.seat).await?;
                let Some(to) = invitee.filter(|one| !one.email.is_empty()) else {
                    continue;
                };
                if !mailed::record_once(&site.db, &member, &key, chain.now.at).await? {
                    continue;
                }
                let page = site.settings.origin.clone() + &paths::seat(group.address(), keys.seat);
                let (subject, body) = warning(group.name(), &short_code(wallet), &page);
                if let Err(Failure::Server | Failure::Deferred) =
                    site.send_letter(&to.email, subject, body).await
                {
                    mailed::forget(&site.db, &member, &key).await?;
                }
            }
        }
    }
    Ok(())
}

/// The register doesn't know the member's language, so the mail is in all of them.
fn warning(group: &str, code: &str, page: &str) -> (String, String) {
    let [english, spanish] = folkmoot_words::Language::ALL.map(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        let subject = say!(words, "mail-recovery-subject", group = words.foreign(group));
        let body = format!(
            "{subject}\n\n{}\n{page}\n",
            say!(words, "mail-recovery", code = code)
        );
        (subject, body)
    });
    (english.0, [english.1, spanish.1].join("\n"))
}
