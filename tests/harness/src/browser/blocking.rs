//! The browser for tests that aren't async, such as those that run commands.

use std::ops::{Deref, DerefMut};

use folkmoot_chain::keystore::EthereumSigner;

use super::Browser;
use crate::http::block_on;
use crate::wait;

/// A [`Browser`] whose requests block.
pub struct Visitor(pub Browser);

impl Visitor {
    /// Opens a site's landing page, without a passkey or wallet.
    pub fn at(origin: &str) -> Self {
        let mut visitor = Self(Browser::anonymous(origin));
        visitor.open("/");
        visitor
    }

    pub fn signed_in(origin: &str, wallet: &EthereumSigner) -> Self {
        let mut browser = Browser::anonymous(origin);
        block_on(browser.sign_in_with_ethereum("/my-data", wallet));
        assert_eq!(browser.path, "/my-data", "{}", browser.html);
        Self(browser)
    }

    pub fn open(&mut self, path: &str) -> &mut Self {
        block_on(self.0.open(path));
        self
    }

    /// Submits a form of the page at `path`.
    pub fn send(&mut self, path: &str, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        block_on(self.0.send_to(path, form, fields));
        self
    }

    /// Opens a proposal, and casts a [vote](Browser::vote).
    pub fn vote(&mut self, path: &str, form: &str, fields: &[(&str, &str)]) -> &mut Self {
        self.open(path);
        block_on(self.0.vote(form, fields));
        self
    }

    pub fn sign(&mut self) -> &mut Self {
        block_on(self.0.sign());
        self
    }

    /// Reloads a page until it has the text.
    #[track_caller]
    pub fn waits_for(&mut self, path: &str, text: &str) -> &mut Self {
        wait::until_ok(|| {
            if self.open(path).html.contains(text) {
                return Ok(());
            }
            Err(format!("no {text:?} on {path}: {}", self.main()))
        });
        self
    }
}

impl Deref for Visitor {
    type Target = Browser;

    fn deref(&self) -> &Browser {
        &self.0
    }
}

impl DerefMut for Visitor {
    fn deref_mut(&mut self) -> &mut Browser {
        &mut self.0
    }
}
