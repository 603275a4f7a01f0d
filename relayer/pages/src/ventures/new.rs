//! The screen that sets a venture's terms, or invites a further partner to a joint group.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_mail::{Handover, partners};
use folkmoot_protocol::site_api::ventures::{PartnerLink, PlanStage, VentureVotes};
use folkmoot_services::permissions::Operation;
use folkmoot_services::secret::random_token;
use folkmoot_services::ventures::{self, Issued, MAX_INVITED, Plan, PlanKind};
use folkmoot_words::say;

use super::components::{self, group_choice, steps};
use super::status;
use super::terms_form::{TermsForm, typed};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{IDEMPOTENCY_KEY, Icon, Page, ProposalCard, Timeline};

#[derive(Template)]
#[template(path = "screens/venture_terms.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    group: &'a Group,
    is_admission: bool,
    /// Empty without books.
    denom: String,
    key: String,
    form: TermsForm,
    steps: Timeline,
}

#[derive(Template)]
#[template(path = "screens/venture_groups.html")]
struct Chooser<'a> {
    req: &'a RequestContext,
    title: String,
    groups: Vec<ProposalCard>,
}

pub(crate) async fn start(req: &RequestContext) -> Reply {
    show(Page::new(req, req.t("forming-start")), PlanKind::Venture).await
}

pub(crate) async fn invite(req: &RequestContext) -> Reply {
    show(Page::new(req, req.t("forming-invite")), PlanKind::Admission).await
}

/// Returns the group that the visitor acts for. Without one, the page asks them to sign in or to choose.
pub(super) async fn choose_group<'a>(page: &mut Page<'a>) -> Result<Option<&'a Group>, Refusal> {
    let req = page.req;
    if require_sign_in(page).await.is_none() {
        return Ok(None);
    }
    let own = ventures::own_groups(req.services());
    match (req.query_param("group"), own.as_slice()) {
        ("", [only]) => Ok(Some(*only)),
        ("", _) => {
            let title = page.title.clone();
            let groups = own.iter().map(|group| group_choice(req, group)).collect();
            page.screen(&Chooser { req, title, groups });
            Ok(None)
        }
        (address, _) => Ok(Some(req.membership_in(req.group_at(address)?)?.group())),
    }
}

async fn show(mut page: Page<'_>, kind: PlanKind) -> Reply {
    crate::ui::warn_if_local(&mut page);
    let req = page.req;
    let Some(group) = choose_group(&mut page).await? else {
        return page.finish();
    };
    req.services().require_role(group, Operation::PlanVenture)?;
    let title = page.title.clone();
    let is_admission = kind == PlanKind::Admission;
    let denom = if is_admission {
        group.joint_books().map(|books| books.denom.clone())
    } else {
        req.books_denom(group)
    };
    let denom = denom.unwrap_or_default();
    let key = Some(typed(req, IDEMPOTENCY_KEY)).filter(|key| !key.is_empty());
    let mut screen = Screen {
        req,
        title,
        group,
        is_admission,
        key: key.unwrap_or_else(random_token),
        form: TermsForm::new(req, &denom),
        denom,
        steps: steps(req, kind, PlanStage::Inviting),
    };
    if req.form_value("form") == "terms" && req.form_value("button") != "add" {
        match screen.submit().await {
            Ok(issued) => return deliver(req, &issued, &screen.form.emails()).await,
            Err(refusal) => page.refusal(&refusal),
        }
    }
    page.screen(&screen);
    page.finish()
}

/// Mails the links, and shows them. A redirect would lose them, because they aren't stored.
pub(crate) async fn deliver(req: &RequestContext, issued: &Issued, emails: &[&str]) -> Reply {
    let Issued { plan, links } = issued;
    if links.is_empty() {
        return Ok(Answer::redirect(components::path(plan)));
    }
    let mut page = Page::new(req, ventures::title(&req.words, &req.chain, plan));
    crate::ui::warn_if_local(&mut page);
    for (link, email) in links.iter().zip(emails) {
        if !email.is_empty() {
            mail(&mut page, plan, link, email).await;
        }
    }
    status::render(page, plan, links).await
}

async fn mail(page: &mut Page<'_>, plan: &Plan, link: &PartnerLink, email: &str) {
    let req = page.req;
    let words = &req.words;
    let letter = partners::invitation(req.services(), plan, link, email);
    match req.site.outbox.send_or_queue(letter).await {
        Ok(Handover::Sent) => page.success(say!(words, "forming-mailed", address = email)),
        Ok(Handover::Queued(pause)) => {
            let queued = say!(words, "forming-mail-queued", address = email);
            page.warning(format!("{} {queued}", pause.cause.sentence(words)));
        }
        Err(_) => page.warning(say!(words, "forming-not-mailed", address = email)),
    }
}

impl Screen<'_> {
    async fn submit(&mut self) -> Result<Issued, Refusal> {
        let req = self.req;
        let key = Some(self.key.as_str());
        let invalid = || Refusal::new(StatusCode::UNPROCESSABLE_ENTITY, "form");
        if self.is_admission {
            let row = self.form.rows.first_mut().ok_or_else(invalid)?;
            let partner = row.read(req, &self.denom).ok_or_else(invalid)?;
            return Ok(
                ventures::invite(req.services(), &*req.site, self.group, partner, key).await?,
            );
        }
        let terms = self.form.read(req, &self.denom).ok_or_else(invalid)?;
        Ok(ventures::start(req.services(), &*req.site, self.group, terms, key).await?)
    }

    fn can_add_partner(&self) -> bool {
        self.form.rows.len() < MAX_INVITED
    }

    /// Returns each way of counting votes, and whether it is chosen.
    fn vote_options(&self) -> Vec<(&'static str, bool)> {
        let all = VentureVotes::ALL.into_iter();
        let possible = all.filter(|votes| *votes != VentureVotes::Money || !self.denom.is_empty());
        possible
            .map(|votes| (votes.as_str(), votes == self.form.votes))
            .collect()
    }

    fn holder_names(&self) -> Vec<String> {
        let words = &self.req.words;
        let invited =
            (1_usize..)
                .zip(&self.form.rows)
                .map(|(number, row)| match row.name.value.as_str() {
                    "" => say!(words, "forming-partner", number = number),
                    name => words.foreign(name),
                });
        [words.foreign(self.group.name())]
            .into_iter()
            .chain(invited)
            .collect()
    }
}
