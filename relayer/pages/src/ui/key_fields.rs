//! Fields for a member's keys, which spare the member from typing an address.

use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::{Control, Form};
use crate::request::RequestContext;

const FIELD: &str = "wallet";
/// How many characters identify a key in a list.
const ENDING: usize = 6;

impl Form<'_> {
    /// Hides optional fields unless they have a value. A value that a link has filled in must stay visible.
    pub(crate) fn hide_unless_filled(&mut self, names: &[&str]) {
        for &name in names {
            if self.raw(name).is_empty() {
                self.hide(&[name]);
            }
        }
    }

    /// Reads the key that a link names. The member sees it on the signing page.
    pub(crate) fn linked_key(&mut self) -> Option<Wallet> {
        let wallet = self.wallet();
        if wallet.is_some() {
            self.hide(&[FIELD]);
        }
        wallet
    }

    /// Offers the member's keys as a choice, unless a link or the submitted form names a key.
    pub(crate) fn own_key(&mut self, group: &Group) -> Option<Wallet> {
        let req = self.req;
        let is_submitted = self.submitted(Some(())).is_some() && !self.raw(FIELD).is_empty();
        if is_submitted || !req.query_param(FIELD).is_empty() {
            return self.linked_key();
        }
        let seat = req.seat_in(group);
        let keys = seat.map(|seat| seat.holder.keys()).unwrap_or_default();
        let options = keys
            .into_iter()
            .map(|key| (key.to_owned(), key_label(req, key)));
        let control = Control::Choice(options.collect());
        let wallet = self.field(FIELD, control, |key| req.read_wallet(key));
        self.describe_as("own-key");
        wallet
    }
}

pub(crate) fn key_name(req: &RequestContext, key: &str) -> String {
    let ending = key.get(key.len().saturating_sub(ENDING)..).unwrap_or(key);
    say!(req.words, "passkey-ending", ending = ending)
}

fn key_label(req: &RequestContext, key: &str) -> String {
    let label = key_name(req, key);
    if req.wallet.as_ref().is_some_and(|own| own.key() == key) {
        say!(req.words, "key-in-use", key = label)
    } else {
        label
    }
}
