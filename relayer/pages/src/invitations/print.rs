//! The sheet of QR codes for invitations that are handed out on paper.

use askama::Template;
use folkmoot_words::say;

use super::batch::{Invitations, printable, seed};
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
