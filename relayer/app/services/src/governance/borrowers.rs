//! Tells the owner of a shared resource who has booked it.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::context::Context;
use crate::base::error::Error;

/// Returns the name of a member of `group` to a member of that group or of the `owner`, or `None` if it has been erased.
///
/// The caller must have checked that this member has booked a resource of the owner. No copy of the name is kept.
pub async fn name(
    cx: Context<'_>,
    owner: &Group,
    group: &Group,
    seat: SeatId,
) -> Result<Option<String>, Error> {
    let is_member = cx.member_of(owner).is_ok() || cx.member_of(group).is_ok();
    let chain = cx.chain.group(group.address());
    let Some(seat) = chain
        .filter(|_| is_member)
        .and_then(|group| group.state.seats.get(seat))
    else {
        return Ok(None);
    };
    let register = cx.registers.load(cx.db, group.address()).await?;
    let name = register.name_of(seat);
    Ok((!name.is_empty()).then(|| name.to_owned()))
}
