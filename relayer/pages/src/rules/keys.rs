//! The form that changes the keys with which a site signs for a group.

use folkmoot_api::action::Action;
use folkmoot_journal::Group;
use folkmoot_services::group_names;
use folkmoot_words::say;

use super::charter::amended;
use crate::request::RequestContext;
use crate::ui::{Control, Form};

pub(crate) const KIND: &str = "signing-keys";

fn listed(group: &Group) -> &[String] {
    &group.state.about.charter.charter.group_accounts
}

/// Returns the account with which this site signs for the group.
fn site_account(req: &RequestContext, group: &Group) -> Option<String> {
    let signer = req.site.group_signer(group.address())?;
    signer.address(&req.site.settings.prefix).ok()
}

/// Returns this site's account if the group's rules lack it, as they do after the site has lost its keys.
fn missing_account(req: &RequestContext, group: &Group) -> Option<String> {
    site_account(req, group).filter(|account| !listed(group).contains(account))
}

/// Whether the group's keys matter to a partner on another site, or need a change.
pub(crate) fn are_of_interest(req: &RequestContext, group: &Group) -> bool {
    !group.proxies().is_empty() || listed(group).len() > 1 || missing_account(req, group).is_some()
}

pub(crate) fn caution(req: &RequestContext, group: &Group, kind: &str) -> Option<String> {
    let is_added = kind == KIND && missing_account(req, group).is_some();
    is_added.then(|| req.t("signing-key-missing"))
}

/// Adds a spare key, removes a key, or both. The rules always end up with this site's own key.
pub(crate) fn change(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    form.never_prefill("spare-key");
    let spare = form.optional(|form| {
        form.field("spare-key", Control::Line(Vec::new()), |typed| {
            req.read_address(typed)
        })
    });
    let own = site_account(req, group);
    let others = listed(group)
        .iter()
        .filter(|account| Some(*account) != own.as_ref());
    let options: Vec<_> = others
        .map(|account| {
            let label = say!(req.words, "key-ending", ending = group_names::code(account));
            (account, account.clone(), label)
        })
        .collect();
    let removed = if options.is_empty() {
        None
    } else {
        form.optional(|form| form.choice("removed-key", options))
    };
    let mut accounts = listed(group).to_vec();
    accounts.retain(|account| Some(account) != removed);
    for account in own.into_iter().chain(spare) {
        if !accounts.contains(&account) {
            accounts.push(account);
        }
    }
    if accounts == listed(group) {
        form.add_error("spare-key", req.t("fault-same-keys"));
        return None;
    }
    amended(group, |charter| {
        charter.group_accounts = accounts;
        Some(())
    })
}
