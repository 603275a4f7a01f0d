//! Tells a site about a group that its operator is about to create by transaction.

use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_founding::Founding;
use folkmoot_protocol::site_api::founding::{NewRegister, PREPARE_REGISTER};
use folkmoot_services::preflight::routes::PRIVACY;
use folkmoot_services::secret::id_of;
use reqwest::StatusCode;
use serde_json::json;

use crate::CliError;
use crate::chain::session::Session;
use crate::relayer_api::RelayerApi;
use crate::signing::sealing::is_sealed_copy;
use crate::signing::web_app::WebApp;

const POLL_INTERVAL: Duration = Duration::from_millis(50);
const MAX_POLLS: usize = 200;

/// Stores the group's level on the session's site, and replaces the names that the site keeps with references. Without a
/// site, the group is public and nothing changes.
pub async fn prepare(
    session: &Session,
    founding: &mut Founding,
    public: bool,
    currency: Option<&str>,
) -> Result<(), CliError> {
    let Some(site) = session.sources().site else {
        return Ok(());
    };
    let (group, seats) = (founding.address()?, &founding.group.seats);
    let work = async |app: &WebApp| {
        // A signature is secret and always the same, so a founding that resumes has the same references.
        let signature = app.sign(&format!("Folkmoot new register\n{group}")).await?;
        let new = NewRegister {
            group: group.clone(),
            public,
            seats: seats.clone(),
            currency: currency.map(str::to_owned),
            seed: id_of(&signature),
            dry_run: session.dry_run,
        };
        app.call(&PREPARE_REGISTER, &[], &new).await
    };
    let sealed = Box::pin(WebApp::with(site, work)).await?.seats;
    if !is_sealed_copy(&json!(seats), &json!(sealed)) {
        return Err(CliError::refused(
            "nothing was signed, because the site changed more than the members' names",
        ));
    }
    founding.group.seats = sealed;
    Ok(())
}

/// Waits until the session's site has read a new group, so that the next command can use it. The group exists by now, so
/// a site that doesn't answer is no error.
pub async fn wait_until_served(session: &Session, group: &str) {
    let site = session.sources().site.filter(|_| !session.dry_run);
    let Some(Ok(api)) = site.map(|site| RelayerApi::at(site.address())) else {
        return;
    };
    for _ in 0..MAX_POLLS {
        match api.get(&PRIVACY, &[group]).await {
            Err(CliError::RelayerRefused {
                status: StatusCode::NOT_FOUND,
                ..
            }) => SystemClock.sleep(POLL_INTERVAL).await,
            _ => return,
        }
    }
}
