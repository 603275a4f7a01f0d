//! Writes the letter that invites a group to a venture or to oversight.

use folkmoot_protocol::site_api::ventures::PartnerLink;
use folkmoot_services::Context;
use folkmoot_services::ventures::{self, Plan, PlanKind};
use folkmoot_words::say;

use crate::letter::Letter;

/// The letter is in the inviter's language.
pub fn invitation(cx: Context<'_>, plan: &Plan, link: &PartnerLink, to: &str) -> Letter {
    let words = cx.words;
    let subject = ventures::invitation_line(words, cx.chain, plan, &link.name);
    let mut paragraphs = vec![match plan.kind() {
        PlanKind::Oversight => subject.clone(),
        PlanKind::Venture | PlanKind::Admission => {
            format!("{subject}: {}", words.foreign(&plan.name))
        }
    }];
    paragraphs.extend(ventures::sentences(words, cx.chain, plan));
    paragraphs.push(link.link.clone());
    paragraphs.push(say!(
        words,
        "forming-expires",
        day = words.full_date(link.expires)
    ));
    Letter::new(to, subject, paragraphs.join("\n\n"))
}
