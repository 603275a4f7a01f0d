//! The screen of a page that consists of one form.

use askama::Template;

use super::components::WalletButtons;
use super::form::Form;
use super::page::Page;
use super::text::Text;

#[derive(Template)]
#[template(path = "screens/form.html")]
pub(crate) struct FormScreen<'v> {
    title: String,
    intro: Vec<Text>,
    /// The label and the sentences of a fold under the introduction.
    pub(crate) fold: Option<(String, Vec<String>)>,
    /// Links to related forms, each with whether it leads to this one.
    pub(crate) tabs: Vec<(Text, bool)>,
    pub(crate) wallets: Option<WalletButtons>,
    /// The name of a script among the assets.
    pub(crate) script: Option<&'static str>,
    form: Form<'v>,
}

impl<'v> FormScreen<'v> {
    pub(crate) fn new(form: Form<'v>) -> Self {
        Self {
            title: String::new(),
            intro: Vec::new(),
            fold: None,
            tabs: Vec::new(),
            wallets: None,
            script: None,
            form,
        }
    }

    /// Adds paragraphs above the form.
    pub(crate) fn intro(mut self, paragraphs: impl IntoIterator<Item = impl Into<Text>>) -> Self {
        self.intro.extend(paragraphs.into_iter().map(Into::into));
        self
    }

    /// Shows the form under the page's title, and reports its errors.
    pub(crate) fn show_on(mut self, page: &mut Page<'_>) {
        page.check(&self.form);
        self.title.clone_from(&page.title);
        page.screen(&self);
    }
}
