//! The form with which a delegate starts passing the vote to the co-op's own group.

use folkmoot_journal::Group;
use folkmoot_services::membership::has_joined;
use folkmoot_services::permissions::Office;
use folkmoot_services::{federation, ventures};

use super::lost_votes;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, FormScreen, IDEMPOTENCY_KEY, Page};
use crate::ventures::new::deliver;

pub(super) async fn show(req: &RequestContext, group: &Group) -> Reply {
    let cx = req.services();
    let own =
        federation::own_delegate(cx, group).ok_or_else(|| Refusal::forbidden("delegate-only"))?;
    let mut page = Page::new(req, req.t("federation-form-pass-vote"));
    if Office::Any.holders(group, req.now()).contains(&own.seat) {
        page.warning(req.t("federation-office-ends"));
    }
    lost_votes::warn(&mut page, group, own.seat);
    if group.state.about.group.group_electorate.seats == 0 {
        page.warning(req.t("federation-motions-end"));
    }
    let mut options = Vec::new();
    for coop in ventures::own_groups(cx) {
        let is_member = group.state.seats.of(coop.address()).is_some_and(has_joined);
        if coop.address() != group.address() && !is_member {
            options.push((Some(coop), coop.address().to_owned(), req.group_label(coop)));
        }
    }
    let mut form = Form::new(req, "pass-vote").with_idempotency_key();
    let mut chosen = Some(None);
    if !options.is_empty() {
        options.push((None, "link".to_owned(), req.t("federation-other-group")));
        chosen = form.choice("coop-group", options);
    }
    if let Some(coop) = form.submitted(chosen) {
        match Box::pin(start(req, group, coop)).await {
            Ok(answer) => return Ok(answer),
            Err(refusal) => page.refusal(&refusal),
        }
    }
    let intro = ["federation-about-pass-vote", "federation-terms-delegate"];
    FormScreen::new(form)
        .intro(intro.map(|key| req.t(key)))
        .show_on(&mut page);
    page.finish()
}

/// Shows the plan's link, unless the delegate can answer it for `coop`.
async fn start(req: &RequestContext, federation: &Group, coop: Option<&Group>) -> Reply {
    coop.map(ventures::check_ready).transpose()?;
    let key = Some(req.form_value(IDEMPOTENCY_KEY)).filter(|key| !key.is_empty());
    let issued = ventures::pass_vote(req.services(), &*req.site, federation, key).await?;
    let secret = issued
        .links
        .first()
        .and_then(|link| link.link.rsplit('/').next());
    let Some((coop, secret)) = coop.zip(secret) else {
        return deliver(req, &issued, &[]).await;
    };
    ventures::accept(req.services(), &*req.site, coop, secret).await?;
    Ok(Answer::redirect(paths::plan(&issued.plan.id)))
}
