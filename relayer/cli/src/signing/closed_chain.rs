//! Signs in to a site whose chain is closed to strangers, once its node or its forms demand that.

use std::sync::{Mutex, MutexGuard, PoisonError};

use super::site_login::{SiteLogin, SiteSession, on_own_thread, site_of_node};
use crate::CliError;
use crate::argv::CommandLine;

struct State {
    login: SiteLogin,
    /// It lasts until the command ends.
    session: Option<SiteSession>,
}

static STATE: Mutex<Option<State>> = Mutex::new(None);

fn state() -> MutexGuard<'static, Option<State>> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn start(line: &CommandLine<'_>) {
    *state() = Some(State {
        login: SiteLogin::of(line),
        session: None,
    });
    folkmoot_chain::set_token_source(token_for_node);
}

pub fn finish() {
    if let Some(session) = state().take().and_then(|state| state.session) {
        session.close();
    }
}

fn token_for_node(node: &str) -> Option<Result<String, String>> {
    Some(token_for_site(site_of_node(node)?).map_err(|error| error.chain()))
}

/// Returns a token for the site that the command line names. No other site gets it.
fn token_for_site(site: &str) -> Result<String, CliError> {
    let mut state = state();
    let is_named = |state: &&mut State| {
        let named = state.login.address.as_deref();
        named.is_some_and(|named| named.trim_end_matches('/') == site)
    };
    let state = state.as_mut().filter(is_named).ok_or_else(|| {
        CliError::refused(
            "its chain is closed to strangers: set FOLKMOOT_RELAYER to the same site, or write a member's token as the URL's password",
        )
    })?;
    let session = match state.session.take() {
        Some(session) => session,
        None => on_own_thread(|| state.login.open(site)).map_err(|error| {
            CliError::other(
                "its chain is closed to strangers, and signing in failed",
                error,
            )
        })?,
    };
    Ok(state.session.insert(session).app.token().to_owned())
}
