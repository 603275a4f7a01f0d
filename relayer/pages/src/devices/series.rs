//! A form that needs one signature for each group. Each time that it is sent, it prepares the next one.

use askama::Template;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::request::Answer;
use crate::ui::{Form, Page};
use crate::{paths, signing};

/// Lets `assets/device-series.js` send the form repeatedly.
#[derive(Template)]
#[template(path = "components/series.html")]
pub(super) struct Series<'a> {
    pub(super) form: Form<'a>,
    pub(super) signatures: usize,
}

impl askama::filters::HtmlSafe for Series<'_> {}

/// Leads to signing the first order that its group would accept. If there is none, the page names those that refuse.
pub(super) async fn sign_next(
    page: &mut Page<'_>,
    signer: &Wallet,
    name: &str,
    orders: Vec<(&Group, ExecuteMsg)>,
) {
    let req = page.req;
    if orders.is_empty() {
        return page.attempt(Ok(Answer::redirect(paths::DEVICES)));
    }
    for (group, act) in orders {
        let group_name = req.words.foreign(group.name());
        let summary = vec![("group", group_name.clone())];
        let prepared = Box::pin(signing::order(
            req,
            group,
            signer,
            act,
            name.to_owned(),
            summary,
        ))
        .await;
        let is_prepared = prepared.is_ok();
        page.attempt(prepared);
        if is_prepared {
            return;
        }
        page.warning(say!(req.words, "device-group-refused", group = group_name));
    }
}
