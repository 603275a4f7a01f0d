//! Takes the place of a person's form for leaving, because a delegate's signature takes her whole co-op out.

use folkmoot_api::msg::{ExecuteMsg, SeatView};
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::members::seats::handover_link;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Form, FormScreen, Page, Text};

pub(super) async fn show(req: &RequestContext, group: &Group, own: &SeatView) -> Reply {
    let coop = req.member_name(group, own.seat);
    let heading = say!(req.words, "federation-coop-leaves", coop = coop.as_str());
    let mut page = Page::new(req, heading);
    let form = Form::new(req, "review");
    if let Some(wallet) = form.submitted(req.wallet.as_ref()) {
        let (name, summary) = ("act-leave-federation".to_owned(), vec![("coop-name", coop)]);
        page.attempt(signing::order(req, group, wallet, ExecuteMsg::Leave {}, name, summary).await);
    }
    super::warn_before_leaving(&mut page, group).await;
    let mut screen = FormScreen::new(form);
    if let Some(link) = handover_link(req, group, own.seat) {
        screen = screen.intro([Text::from(req.t("federation-stepping-down")), link]);
    }
    screen
        .intro([req.t("about-leave-federation")])
        .show_on(&mut page);
    page.finish()
}
