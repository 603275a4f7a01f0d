//! The screen on which a team asks for oversight, or a group offers it.

use askama::Template;
use axum::http::StatusCode;
use cosmwasm_std::Uint128;
use folkmoot_journal::Group;
use folkmoot_protocol::site_api::ventures::{NewOversight, OversightSide, PlanStage};
use folkmoot_services::permissions::Operation;
use folkmoot_services::secret::random_token;
use folkmoot_services::ventures::{self, Issued, PlanKind, REVIEW_DAYS};
use folkmoot_words::say;

use super::components::steps;
use super::new::{choose_group, deliver};
use super::terms_form::{Input, typed};
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{IDEMPOTENCY_KEY, Page, Timeline};

#[derive(Template)]
#[template(path = "screens/oversight_terms.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    key: String,
    side: OversightSide,
    other: Input,
    email: Input,
    has_funders: bool,
    days: Input,
    /// `None` if the group keeps no books.
    small_payments: Option<Input>,
    steps: Timeline,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::new(req, req.t("oversight-start"));
    crate::ui::warn_if_local(&mut page);
    let Some(group) = choose_group(&mut page).await? else {
        return page.finish();
    };
    req.services()
        .require_role(group, Operation::PlanOversight)?;
    let mut screen = Screen::new(req, group);
    if req.form_value("form") == "terms" {
        match screen.submit().await {
            Ok(issued) => return deliver(req, &issued, &[screen.email.value.as_str()]).await,
            Err(refusal) => page.refusal(&refusal),
        }
    }
    page.screen(&screen);
    page.finish()
}

/// Rules that have a procedure only for vetoes were made for an oversight group.
fn likely_side(group: &Group) -> OversightSide {
    let charter = &group.state.about.charter.charter;
    if charter.veto_procedure() == charter.procedures.last() {
        OversightSide::Team
    } else {
        OversightSide::Overseer
    }
}

impl<'a> Screen<'a> {
    fn new(req: &'a RequestContext, group: &'a Group) -> Self {
        let key = typed(req, IDEMPOTENCY_KEY);
        let is_blank = typed(req, "form").is_empty();
        let side = OversightSide::parse(&typed(req, "side"))
            .or_else(|| OversightSide::parse(req.query_param("side")));
        let input = |name: &str, label, mode| Input::new(req, name.to_owned(), req.t(label), mode);
        Self {
            req,
            group,
            key: if key.is_empty() { random_token() } else { key },
            side: side.unwrap_or_else(|| likely_side(group)),
            other: input("other", "oversight-other", "text"),
            email: input("email", "forming-email", "email"),
            has_funders: is_blank || !typed(req, "funders").is_empty(),
            days: input("days", "oversight-days", "numeric"),
            small_payments: req.books_denom(group).map(|denom| {
                let currency = req.words.denomination(&denom);
                let label = say!(req.words, "oversight-small-payments", currency = currency);
                Input::new(req, "small-payments".to_owned(), label, "decimal")
            }),
            steps: steps(req, PlanKind::Oversight, PlanStage::Inviting),
        }
    }

    async fn submit(&mut self) -> Result<Issued, Refusal> {
        let req = self.req;
        let other = self.other.read_name(req);
        let email = self.email.check_email(req);
        let days = self.days.read_days(req, REVIEW_DAYS);
        let total = match (&mut self.small_payments, req.books_denom(self.group)) {
            (Some(input), Some(denom)) => input.read_share(req, &denom),
            _ => Some(Uint128::zero()),
        };
        let (Some(other), Some(()), Some(review_days), Some(small_payments)) =
            (other, email, days, total)
        else {
            return Err(Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form"));
        };
        let terms = NewOversight {
            side: self.side,
            other,
            review_days,
            funders: self.has_funders,
            small_payments,
        };
        let key = Some(self.key.as_str());
        Ok(ventures::start_oversight(req.services(), &*req.site, self.group, terms, key).await?)
    }

    fn has_more(&self) -> bool {
        let mut inputs = self.small_payments.iter().chain([&self.days]);
        inputs.any(|input| !input.value.is_empty())
    }

    /// Returns each side, and whether it is chosen.
    fn sides(&self) -> Vec<(&'static str, bool)> {
        let all = OversightSide::ALL.into_iter();
        all.map(|side| (side.as_str(), side == self.side)).collect()
    }
}
