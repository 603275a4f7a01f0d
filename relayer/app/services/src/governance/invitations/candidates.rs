//! Nominates a candidate for an election in the room. One who isn't on the member list gets an invitation, which the group
//! approves only if she wins.

use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;

use super::lists::propose_list;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::forum::meetings::room::routes::RoomNomination;
use crate::forum::meetings::room::{self, Election};
use crate::governance::founding::{Person, check_name};

pub async fn nominate(
    cx: Context<'_>,
    group: &Group,
    meeting: i64,
    nomination: RoomNomination,
) -> Result<(), Error> {
    let election = Election::open(cx, group, meeting, &nomination.key).await?;
    let invitee = match (nomination.member, nomination.invitee) {
        (Some(member), None) => {
            return room::nominate(cx, group, &election, member, nomination.withdraw).await;
        }
        (None, Some(invitee)) if !nomination.withdraw => invitee,
        _ => return Err(Error::invalid("room-one-candidate")),
    };
    let name = invitee.name.trim();
    check_name(name)?;
    if let Some(number) = election.invitee_named(name) {
        return room::nominate(cx, group, &election, number, false).await;
    }
    election.check_invitee(cx, group, name)?;
    let person = Person {
        name: name.to_owned(),
        email: invitee.email.unwrap_or_default(),
        standing: Standing::Contributor,
    };
    let list = propose_list(cx, group, vec![person]).await?;
    election.add_invitee(cx, group, name, list.spec).await
}
