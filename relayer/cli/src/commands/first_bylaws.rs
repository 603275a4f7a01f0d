//! Builds the bylaws that a new group starts with.

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::CharterSpec;
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::StandardBox;
use folkmoot_presets::default_bylaws;

use crate::CliError;
use crate::chain::session::Session;

/// Returns the bylaws that the web app would choose, and deploys the ballot box if the chain has none. A dry run only
/// predicts the box's address.
pub async fn first_bylaws(session: &Session, charter: &CharterSpec) -> Result<Bylaws, CliError> {
    let standard = StandardBox::new(BALLOT_BOX_WASM);
    let (client, sender) = (&session.client, &session.address);
    let address = if session.dry_run {
        standard
            .find_current(client)
            .await?
            .map_or_else(|| standard.address_for(sender), Ok)?
    } else {
        let send = |message| async move { session.send(vec![message]).await.map(drop) };
        standard.ensure(client, sender, send).await?
    };
    Ok(default_bylaws(charter, &address))
}
