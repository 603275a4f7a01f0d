//! The secretary's form for the days on which members joined the organisation.

use folkmoot_input::members::order_of_days;
use folkmoot_services::books::accounts::{Directory, MAX_PARTS};
use folkmoot_services::founding::{JoiningDate, read_joining_date, set_joining_dates};
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page};

const SEPARATORS: [char; 3] = [':', '\t', ';'];

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    cx.require(group, Operation::DownloadRegister)?;
    let directory = Directory::new(cx, group);
    let mut page = Page::named(req, "joining-dates");
    let mut form = Form::new(req, "joining-dates");
    let typed = form.text("joining-dates");
    let rows = typed
        .lines()
        .filter_map(|line| line.rsplit_once(SEPARATORS));
    let order = order_of_days(&rows.map(|(_, day)| day.trim()).collect::<Vec<_>>());
    let dates = form.rows("joining-dates", 1..=MAX_PARTS, |line, _| {
        let (name, day) = line
            .rsplit_once(SEPARATORS)
            .ok_or_else(|| req.t("hint-joining-dates"))?;
        let day = match day.trim() {
            "" => None,
            day => {
                let order = order.or_else(|_| order_of_days(&[day])).map_err(|cell| {
                    say!(req.words, "fault-date-order", cell = req.words.quoted(cell))
                })?;
                Some(read_joining_date(cx, day, order)?)
            }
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
