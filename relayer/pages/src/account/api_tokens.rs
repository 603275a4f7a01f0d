//! The page on which a member creates and revokes tokens for scripts.

use askama::Template;
use folkmoot_services::api_tokens::routes::{ApiToken, NewApiToken};
use folkmoot_services::api_tokens::{self, DEFAULT_DAYS, MAX_DAYS, MAX_NAME, TokenAccess};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Form, Icon, Page};

const PATH: &str = "/account/tokens";

#[derive(Template)]
#[template(path = "screens/api_tokens.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    /// Set only in the response to the form that created the token.
    secret: Option<String>,
    tokens: Vec<ListedToken>,
    /// `None` if the visitor has no group for a token.
    form: Option<Form<'v>>,
}

struct ListedToken {
    id: String,
    name: String,
    details: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "api-tokens");
    if require_sign_in(&mut page).await.is_none() {
        return page.finish();
    }
    if req.form_value("form") == "revoke-token" {
        api_tokens::revoke(req.services(), req.form_value("token")).await?;
        return Ok(Answer::redirect(PATH));
    }
    let mut form = Form::new(req, "create-token");
    let groups = api_tokens::groups(req.services());
    let options = groups
        .iter()
        .map(|group| ((), group.address().to_owned(), req.group_label(group)));
    form.choice("group", options);
    let input = read_token(&mut form);
    page.check(&form);
    let mut secret = None;
    if form.is_sent() && !form.raw("group").is_empty() {
        match create(req, form.raw("group"), form.submitted(input)).await {
            Ok(created) => secret = created,
            Err(refusal) => page.refusal(&refusal),
        }
    }
    let tokens = api_tokens::list(req.services()).await?;
    page.screen(&Screen {
        req,
        form: (!groups.is_empty() && secret.is_none()).then_some(form),
        secret,
        tokens: tokens.into_iter().map(|token| listed(req, token)).collect(),
    });
    page.finish()
}

fn read_token(form: &mut Form<'_>) -> Option<NewApiToken> {
    form.preset("token-access", TokenAccess::default().as_str());
    form.preset("token-days", DEFAULT_DAYS);
    let name = form.line("token-name", MAX_NAME);
    let access = form.term("token-access", &TokenAccess::ALL, TokenAccess::as_str);
    let days = form.number("token-days", 1..=MAX_DAYS.into());
    Some(NewApiToken {
        name: name?,
        access: Some(access?),
        days: Some(days?.try_into().ok()?),
    })
}

/// Returns the secret. A group that the form doesn't offer is refused with the reason, even if there is no valid input.
async fn create(
    req: &RequestContext,
    group: &str,
    input: Option<NewApiToken>,
) -> Result<Option<String>, Refusal> {
    let group = req.group_at(group)?;
    api_tokens::require_creator(req.services(), group)?;
    let Some(input) = input else {
        return Ok(None);
    };
    let created = api_tokens::create(req.services(), group, input).await?;
    Ok(Some(created.secret))
}

fn listed(req: &RequestContext, token: ApiToken) -> ListedToken {
    let words = &req.words;
    let details = [
        words.foreign(&token.group_name),
        words.term("token-access", token.access.as_str()),
        say!(
            words,
            "api-token-expires",
            day = words.full_date(token.expires_at)
        ),
    ];
    ListedToken {
        id: token.id,
        name: words.foreign(&token.name),
        details: details.join(" · "),
    }
}
