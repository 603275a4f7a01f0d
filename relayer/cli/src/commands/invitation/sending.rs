//! The checks that `folkmoot invitation send` makes for a site of any release.

use folkmoot_protocol::site::UnclaimedInvitee;
use folkmoot_services::invitations::routes::LinkAction;

use crate::CliError;

pub fn check_mail(action: LinkAction, can_mail: bool) -> Result<(), CliError> {
    if action == LinkAction::Mail && !can_mail {
        return Err(CliError::refused(
            "this site sends no mail: add --print, and send the links yourself",
        ));
    }
    Ok(())
}

/// Returns the one invitee with a name or an email address.
pub fn only_match(
    mut invitees: Vec<UnclaimedInvitee>,
    person: &str,
) -> Result<UnclaimedInvitee, CliError> {
    let sought = person.to_lowercase();
    invitees.retain(|invitee| {
        invitee.name.to_lowercase() == sought || invitee.email.to_lowercase() == sought
    });
    let count = invitees.len();
    invitees.pop().filter(|_| count == 1).ok_or_else(|| {
        CliError::refused(format!(
            "{person:?} matches {count} people who haven't joined, but must match one"
        ))
    })
}
