//! The secretary's form for the days on which members joined the organisation.

use folkmoot_services::books::accounts::{Directory, MAX_PARTS};
use folkmoot_services::founding::{JoiningDate, check_joining_date, set_joining_dates};
use folkmoot_services::permissions::Operation;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page};

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    cx.require(group, Operation::DownloadRegister)?;
    let directory = Directory::new(cx, group);
    let mut page = Page::named(req, "joining-dates");
    let mut form = Form::new(req, "joining-dates");
    let dates = form.rows("joining-dates", 1..=MAX_PARTS, |line, _| {
        let (name, day) = line
            .rsplit_once([':', '\t', ';'])
            .ok_or_else(|| req.t("hint-joining-dates"))?;
        let day = match day.trim() {
            "" => None,
            day => Some(check_joining_date(cx, day)?.to_string()),
        };
        Ok(JoiningDate {
            member: directory.find(name)?,
            day,
        })
    });
    if let Some(dates) = form.submitted(dates) {
        let saved = set_joining_dates(cx, group, dates).await;
        page.redirect_after(saved.map(|()| paths::below(group.address(), "seats")));
    }
    FormScreen::new(form)
        .intro([req.t("joining-dates-about")])
        .show_on(&mut page);
    page.finish()
}
