//! Keeps an uploaded file until its form is saved. A browser can't fill in a file field, so the form carries a reference.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_services::secret::random_token;

use super::answer::{Answer, Reply};
use super::context::{FILE, KEPT_FILE, RequestContext};
use super::unsent::Unsent;
use super::values::{Values, value};

impl RequestContext {
    /// Gives a new upload its reference, or loads the file that the form refers to.
    pub(crate) async fn load_kept_file(&mut self) {
        // An uploaded list of members travels as text.
        if self.signed_in().is_none() || self.posted.contains_key("members") {
            return;
        }
        if !self.file.is_empty() {
            self.posted.insert(KEPT_FILE.to_owned(), random_token());
        } else if let Some(kept) = Unsent::find_own(self, self.form_value(KEPT_FILE)).await {
            self.file = BASE64_STANDARD.decode(kept.file).unwrap_or_default().into();
            self.posted
                .insert(FILE.to_owned(), value(&kept.values, FILE).to_owned());
        }
    }

    /// Stores the upload if the reply shows its form again, or leads to a page that can.
    pub(crate) async fn keep_file(&self, reply: &Reply) {
        let token = self.form_value(KEPT_FILE);
        if token.is_empty() || self.file.is_empty() {
            return;
        }
        let is_needed = match reply {
            Ok(Answer::Html(_, html)) => html.contains(token),
            Ok(Answer::Redirect(path, _)) => path.starts_with("/sign/"),
            _ => false,
        };
        if !is_needed {
            return self.forget_file(&self.posted).await;
        }
        let kept = self.upload();
        // If this fails, the form asks for the file again.
        drop(self.store_as(token, &kept).await);
    }

    /// Stores the upload of a proposal whose sender's session has ended, and returns its reference. Only the member
    /// whom the browser names can use it, once she has signed in again.
    pub(super) async fn keep_file_until_sign_in(&self) -> Option<String> {
        if self.file.is_empty() || self.form_value("form") != "review" {
            return None;
        }
        let key = self.wallet.as_ref()?.key();
        self.chain.seats_of(key).next()?;
        let mut kept = self.upload();
        key.clone_into(&mut kept.wallet);
        self.store(&kept).await.ok()
    }

    /// Adds the name of the file that a form refers to, or drops a reference that the visitor can't use.
    pub(super) async fn with_file_name(&self, mut form: Values) -> Values {
        match Unsent::find_own(self, value(&form, KEPT_FILE)).await {
            Some(kept) => form.extend(kept.values),
            None => drop(form.remove(KEPT_FILE)),
        }
        form
    }

    fn upload(&self) -> Unsent {
        let name = Values::from([(FILE.to_owned(), self.form_value(FILE).to_owned())]);
        let mut kept = Unsent::new(self, name);
        kept.file = BASE64_STANDARD.encode(&self.file);
        kept
    }

    /// Deletes the file that a form refers to. If this fails, the file expires within a day.
    pub(crate) async fn forget_file(&self, form: &Values) {
        drop(
            self.site
                .tokens
                .take::<Unsent>(value(form, KEPT_FILE), self.clock())
                .await,
        );
    }
}
