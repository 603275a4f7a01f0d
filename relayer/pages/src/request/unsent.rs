//! Keeps a form that hasn't been saved yet: while its sender signs in, or so that Back and reload can show it again.

use folkmoot_rules::Seconds;
use folkmoot_services::secret::id_of;
use folkmoot_services::sessions::Expiring;
use serde::{Deserialize, Serialize};

use super::context::{FILE, KEPT_FILE, RequestContext};
use super::values::{Values, value};
use crate::error::Refusal;
use crate::paths;

/// The query parameter with the token of a form that was posted without a session.
const PARAMETER: &str = "unsent";

/// The fields that neither the site nor the browser keeps, by the ends of their names.
pub(crate) const SECRET_FIELDS: &str = "password mail-server code signature choice prepared-ballot poll-answer blank marks booth-output bank-details -bank partner-link";

pub(crate) fn is_secret(field: &str) -> bool {
    field.starts_with("candidate-") && field != "candidate-statement"
        || SECRET_FIELDS.split(' ').any(|end| field.ends_with(end))
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Unsent {
    /// The [`RequestContext::browser_id`] of the only browser that may see the values. Signing out relies on this
    /// being the first field.
    browser: String,
    /// The key that was signed in, if any.
    pub(super) wallet: String,
    /// Lets the deletion of a group find the form.
    group: String,
    /// A hash of the page's path, which may contain a secret.
    page: String,
    pub(super) values: Values,
    /// An uploaded file, in base64.
    pub(super) file: String,
}

impl Expiring for Unsent {
    const KIND: &'static str = "unsent";
    const LIFETIME: Seconds = Seconds::hours(1);

    /// A file lasts as long as the signing request that refers to it.
    fn lifetime(&self) -> Seconds {
        if self.file.is_empty() {
            Self::LIFETIME
        } else {
            Seconds::days(1)
        }
    }

    fn quota(&self) -> &'static str {
        if self.file.is_empty() {
            Self::KIND
        } else {
            "unsent-file"
        }
    }
}

impl Unsent {
    pub(super) fn new(req: &RequestContext, values: Values) -> Self {
        Self {
            browser: req.browser_id(),
            wallet: req.signed_in().unwrap_or_default().to_owned(),
            group: req.segment("group").to_owned(),
            page: id_of(req.uri.path()),
            values,
            file: String::new(),
        }
    }

    /// Returns what the signed-in visitor stored from this same browser and page.
    pub(super) async fn find_own(req: &RequestContext, token: &str) -> Option<Self> {
        let found: Self = req.site.tokens.get(token, req.clock()).await.ok()??;
        let is_own =
            found.browser == req.browser_id() && req.signed_in() == Some(found.wallet.as_str());
        (is_own && found.page == id_of(req.uri.path())).then_some(found)
    }
}

impl RequestContext {
    /// Whether a person has posted a form without a session. A signature can't be filled in again.
    pub(crate) fn has_form_to_keep(&self) -> bool {
        self.signed_in().is_none()
            && !matches!(self.form_value("form"), "" | "sign" | "sign-in")
            && !self.wants_problem_details()
    }

    /// Stores the posted form without its secrets, and returns the URL at which this page shows it again.
    pub(crate) async fn keep_unsent(&self) -> Result<String, Refusal> {
        let mut values = self.posted.clone();
        values.retain(|name, _| name != FILE && !is_secret(name));
        if let Some(reference) = self.keep_file_until_sign_in().await {
            values.insert(KEPT_FILE.to_owned(), reference);
        }
        let unsent = Unsent::new(self, values);
        let token = self.store(&unsent).await?;
        Ok(paths::with(self.local_url(), &[(PARAMETER, &token)]))
    }

    /// Loads the unsent form that the URL names, or deletes it if the visitor is sending it now.
    pub(crate) async fn load_unsent(&mut self) {
        let (tokens, token, now) = (&self.site.tokens, self.query_param(PARAMETER), self.clock());
        let found: Option<Unsent> = tokens.get(token, now).await.unwrap_or_default();
        let is_own = |one: &Unsent| {
            self.session.is_some() && one.browser == self.browser_id() && one.wallet.is_empty()
        };
        let Some(Unsent { values, .. }) = found.filter(is_own) else {
            return;
        };
        if self.form_value("form") == value(&values, "form") {
            // If this fails, the values expire within the hour.
            drop(tokens.take::<Unsent>(token, now).await);
        } else {
            self.unsent = self.with_file_name(values).await;
        }
    }

    /// Deletes every form and file that is kept for this browser.
    pub(crate) async fn forget_unsent(&self) -> Result<(), Refusal> {
        let start = format!(r#"{{"browser":"{}""#, self.browser_id());
        Ok(self
            .site
            .tokens
            .remove_starting_with::<Unsent>(&start)
            .await?)
    }
}
