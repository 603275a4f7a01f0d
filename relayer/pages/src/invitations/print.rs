//! The sheet of QR codes for invitations that are handed out on paper.

use askama::Template;
use folkmoot_mail::invitations::heading;
use folkmoot_words::say;

use super::{batch, issue};
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Figure, Page, Pager};

#[derive(Template)]
#[template(path = "screens/invitation_slips.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    slips: Vec<Slip>,
    /// Leads to the other parts of a long sheet.
    pager: Pager,
}

struct Slip {
    name: String,
    heading: String,
    link: String,
    code: Option<Figure>,
    note: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let view = batch::of_path(req).await?;
    view.require_inviter()?;
    let nothing = || Refusal::missing("nothing-to-print");
    let seed = issue::seed(req).ok_or_else(nothing)?;
    let mut page = Page::named(req, "invitations");
    crate::ui::warn_if_local(&mut page);
    page.shows_section = false;
    let (places, pager) = page.paginate_cards("slips", view.sheet(&seed)?);
    if places.is_empty() {
        return Err(nothing());
    }
    view.record_opened(&seed, &places).await?;
    let people = view.slips(&seed, &places).await?;
    let words = &req.words;
    let resolver = req.resolver();
    let inviter = req.member_name(view.group, view.batch.spec.inviter);
    let group = words.foreign(view.group.name());
    let slips = people.into_iter().map(|(invitee, expires)| {
        let link = seed.link(&req.site.settings.origin, &invitee);
        let day = words.full_date(expires);
        let name = words.foreign(&resolver.shown(&invitee.name));
        let coop = invitee.is_delegate(view.group).then_some(name.as_str());
        Slip {
            heading: heading(words, &inviter, &group, coop),
            name,
            code: Figure::qr_code(req.t("scan-to-join"), &link),
            link,
            note: say!(words, "invitation-is-personal", day = day),
        }
    });
    page.screen(&Screen {
        req,
        slips: slips.collect(),
        pager,
    });
    page.finish()
}
