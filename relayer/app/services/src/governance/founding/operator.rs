//! Stores the level and the names of a group that the site's operator creates with its own transactions.

use folkmoot_api::msg::SeatSpec;
use folkmoot_protocol::site_api::founding::NewRegister;

use super::invitees::check_name;
use super::new_group::check_currency;
use super::planned::seal_names;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::register::{Privacy, Profile, add_texts};
use crate::base::secret::id_of;

/// Returns the seats to put on the chain. The caller checks that the operator is asking.
///
/// A group that `exists` keeps its level and its register, so that asking again can't restore an erased name.
pub async fn prepare_register(
    cx: Context<'_>,
    mut new: NewRegister,
    exists: bool,
) -> Result<Vec<SeatSpec>, Error> {
    let profile = Profile {
        privacy: match (exists, new.public) {
            (true, _) => cx.registers.privacy_of(cx.chain, &new.group),
            (false, true) => Privacy::Public,
            (false, false) => Privacy::Members,
        },
        group: new.group,
        currency: new.currency.unwrap_or_default(),
        ..Profile::default()
    };
    check_currency(&profile.currency)?;
    let mut names = Vec::new();
    if profile.privacy.hides_names() {
        // The contract sees only references, so it can't check the names.
        new.seats
            .iter()
            .try_for_each(|seat| check_name(&seat.name))?;
        names = seal_names(&mut new.seats, &id_of(&new.seed));
    }
    if !exists && !new.dry_run {
        let mut transaction = cx.db.begin_write().await?;
        profile.replace(transaction.connection()).await?;
        add_texts(transaction.connection(), &profile.group, &names, cx.now()).await?;
        transaction.commit().await?;
        cx.registers.refresh(cx.db).await?;
    }
    Ok(new.seats)
}
