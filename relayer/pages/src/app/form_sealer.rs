//! Identifies the member who asks the relayer for a form with private texts.

use axum::response::Response;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_server::{FillForm, FormRequest};

use crate::request::RequestContext;
use crate::site::Pages;

const SIGN_IN: &str = "this group keeps its texts on the site, which stores them only for a member: send a token from \
                       /api/v1/sign-in or /account/tokens as `Authorization: Bearer TOKEN`";

impl Pages {
    /// Has `fill` make the form for a message. If the message has private texts, the request needs a credential of the
    /// wallet's member, and `fill` gets references in their place.
    pub async fn seal_form(
        &self,
        request: FormRequest<'_>,
        fill: FillForm<'_>,
    ) -> Result<Response, Problem> {
        let FormRequest {
            head,
            group,
            wallet,
            act,
        } = request;
        if !self.site.has_private_text(group, &act).await {
            return fill(act).await;
        }
        let req = RequestContext::of_bearer(self, &mut head.clone()).await?;
        if req.signed_in().is_none() {
            return Err(Problem::new(Code::SignInRequired, SIGN_IN));
        }
        req.seal_and_fill(group, wallet, act, fill).await
    }
}
