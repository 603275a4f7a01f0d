//! The sheet of QR codes for invitations that are handed out on paper.

use askama::Template;
use folkmoot_words::say;

use super::Invitee;
use super::batch::{Invitations, printable, seed};
use super::keys::Leaf;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Figure, Page};

#[derive(Template)]
#[template(path = "screens/invitation_slips.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    heading: String,
    slips: Vec<Slip>,
}

struct Slip {
    name: String,
    link: String,
    code: Option<Figure>,
    note: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (all, words, resolver) = (Invitations::of_path(req).await?, &req.words, req.resolver());
    let invitees = printable(req, &all);
    let seed = seed(req).filter(|_| !invitees.is_empty());
    let seed = seed.ok_or_else(|| Refusal::missing("nothing-to-print"))?;
    mark_printed(req, &all, &invitees).await?;
    let slips = invitees.into_iter().map(|(one, expires)| {
        let link = seed.link(&req.site.settings.origin, one);
        Slip {
            name: words.foreign(&resolver.shown(&one.name)),
            code: Figure::qr_code(req.t("scan-to-join"), &link),
            link,
            note: say!(
                words,
                "invitation-is-personal",
                day = words.full_date(expires)
            ),
        }
    });
    let (inviter, group) = (
        req.member_name(all.group, all.batch.spec.inviter),
        words.foreign(all.group.name()),
    );
    let mut page = Page::named(req, "invitations");
    page.shows_section = false;
    page.screen(&Screen {
        req,
        heading: say!(
            words,
            "invitation-heading",
            inviter = inviter,
            group = group
        ),
        slips: slips.collect(),
    });
    page.finish()
}

/// Records that the inviter has seen these links. The site can't know whether they reached a printer.
async fn mark_printed(
    req: &RequestContext,
    all: &Invitations<'_>,
    shown: &[(&Invitee, u64)],
) -> Result<(), Refusal> {
    let (mut leaves, mut has_changed) = (all.leaves.clone(), false);
    for (one, _) in shown {
        if let Some(Leaf::Issued {
            awaits_printing, ..
        }) = leaves.0.get_mut(&one.place)
        {
            has_changed |= std::mem::take(awaits_printing);
        }
    }
    if has_changed {
        let (db, root) = (&req.site.db, &all.batch.root);
        leaves
            .store(db, all.group, all.batch, root, req.clock())
            .await?;
    }
    Ok(())
}
