//! Tells a site about a group that its operator is about to create by transaction.

use folkmoot_founding::Founding;
use folkmoot_protocol::site_api::founding::{NewRegister, PREPARE_REGISTER};
use folkmoot_services::secret::id_of;
use serde_json::json;

use crate::CliError;
use crate::chain::session::Session;
use crate::signing::sealing::is_sealed_copy;
use crate::signing::web_app::WebApp;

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
