//! Signs in to a site once its node or its relayer asks for that, because a group is members-only.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::recovery_code::RecoveryCode;
use super::site_login::{SiteLogin, SiteSession, on_own_thread, site_of_node};
use crate::argv::CommandLine;

const MEMBERS_ONLY: &str = "only members can read this";

type Sessions = BTreeMap<String, Result<SiteSession, String>>;

struct State {
    login: SiteLogin,
    /// By site. A session lasts until the command ends, and a failure is kept so that nobody is prompted twice.
    sessions: Sessions,
}

static STATE: Mutex<Option<State>> = Mutex::new(None);

fn state() -> MutexGuard<'static, Option<State>> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn start(line: &CommandLine<'_>) {
    *state() = Some(State {
        login: SiteLogin::of(line),
        sessions: BTreeMap::new(),
    });
    folkmoot_chain::set_token_source(token_for_node);
}

/// Signs in with a recovery code from now on, because the command's own key has no seat yet.
pub fn use_code(code: &RecoveryCode) {
    let earlier = state().as_mut().map(|state| {
        state.login.use_code(code);
        std::mem::take(&mut state.sessions)
    });
    close(earlier);
}

pub fn finish() {
    let sessions = state().take().map(|state| state.sessions);
    close(sessions);
}

fn close(sessions: Option<Sessions>) {
    let sessions = sessions.unwrap_or_default().into_values();
    sessions.flatten().for_each(SiteSession::close);
}

fn token_for_node(node: &str) -> Option<Result<String, String>> {
    let site = site_of_node(node)?;
    let mut state = state();
    let State { login, sessions } = state.as_mut()?;
    let session = sessions.entry(site.to_owned());
    Some(match session.or_insert_with(|| sign_in(login, site)) {
        Ok(session) => Ok(session.app.token().to_owned()),
        Err(reason) => Err(reason.clone()),
    })
}

/// A script's token goes only to the site that the command line names. A key's sign-in is valid for one site.
fn sign_in(login: &SiteLogin, site: &str) -> Result<SiteSession, String> {
    let named = login.address.as_deref().unwrap_or_default();
    if login.has_token() && named.trim_end_matches('/') != site {
        return Err(format!(
            "{MEMBERS_ONLY}: set FOLKMOOT_RELAYER to the same site, or write a member's token as the URL's password"
        ));
    }
    on_own_thread(|| login.open(site))
        .map_err(|error| format!("{MEMBERS_ONLY}, and signing in failed: {}", error.chain()))
}
