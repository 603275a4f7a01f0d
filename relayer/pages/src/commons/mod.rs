//! The pages of the commons, for signed-in members. A page only reads data and returns its form's command, which is
//! executed here.

pub(crate) mod account;
mod calendar;
mod desk;
mod fields;
mod filter;
mod lists;
pub(crate) mod motion;
mod network;
mod one;
mod resources;
mod steps;
mod terms;

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_commons::{Kind, Uuid};

use self::desk::{Desk, Wish, path};
pub(crate) use self::lists::bookings_of;
use crate::intake::Refusal;
use crate::respond::{Answer, Reply};
use crate::signing::{self, require_sign_in};
use crate::ui::Page;
use crate::visit::Visit;

/// Handles every page under `/commons`.
pub(crate) async fn show(visit: &Visit) -> Reply {
    let (hub, mut page) = (hub(visit)?, Page::named(visit, "commons"));
    let Some(caller) = account::caller(visit, hub).await? else {
        require_sign_in(&mut page);
        account::offer(&mut page, hub, "commons-accounts", None).await;
        return page.done();
    };
    let mut desk = Desk {
        visit,
        hub,
        caller,
        page,
        wish: None,
    };
    let written = hub.run_heavy(write(&mut desk)).await;
    let granted = match desk.wish.take() {
        Some(wish) => Some(grant(&desk, wish).await),
        None => None,
    };
    if let Some(refusal) = written
        .as_ref()
        .err()
        .or(granted.as_ref().and_then(|reply| reply.as_ref().err()))
    {
        hub.note(
            Some(&desk.caller),
            visit.uri.path(),
            &refusal.clone().into(),
        )
        .await;
    }
    if let Some(reply) = written.err().map(Err).or(granted) {
        desk.page.attempt(reply);
    }
    desk.page.done()
}

fn hub(visit: &Visit) -> Result<&folkmoot_hub::Hub, Refusal> {
    visit
        .site
        .hub
        .as_deref()
        .ok_or_else(|| Refusal::missing("no-such-path"))
}

async fn write(desk: &mut Desk<'_>) -> Result<(), Refusal> {
    match (desk.visit.segment("id"), desk.visit.segment("part")) {
        ("", _) => lists::overview(desk),
        ("find", "") => resources::find(desk)?,
        ("offer", "") => resources::offer(desk, None)?,
        ("bookings", "") => lists::of_kind(desk, "bookings", Kind::Booking),
        ("bookings.ics", "") => lists::calendar(desk),
        ("exchanges", "") => lists::of_kind(desk, "exchanges", Kind::Exchange),
        ("aid", "") => lists::of_kind(desk, "aid", Kind::MutualAid),
        ("labour", "") => lists::of_kind(desk, "labour", Kind::Labour),
        ("investments", "") => lists::of_kind(desk, "investments", Kind::Investment),
        ("disputes", "") => lists::of_kind(desk, "disputes", Kind::Dispute),
        ("costs", "") => lists::costs(desk),
        ("network", "") => network::show(desk).await?,
        ("profile", "") => network::profile(desk).await?,
        (_, part) => {
            let found = desk.hub.aggregate(&desk.caller, desk.visit.id::<Uuid>()?)?;
            match part {
                "" => one::show(desk, &found).await?,
                "revise" => resources::offer(desk, Some(&found))?,
                "exchange" => resources::exchange(desk, &found),
                "trail.json" => {
                    let trail = desk.hub.signed_trail(&desk.caller, found.head.id).await?;
                    desk.page
                        .attempt(Ok(Answer::File(part.to_owned(), trail.to_string().into())));
                }
                _ => return Err(Refusal::missing("no-such-path")),
            }
        }
    }
    Ok(())
}

async fn grant(
    Desk {
        visit, hub, caller, ..
    }: &Desk<'_>,
    wish: Wish,
) -> Reply {
    let key = visit.sent(crate::ui::KEY);
    let next = match wish {
        Wish::Record(request) => path(hub.submit(caller, key, *request).await?.aggregate_id),
        Wish::Reserve(resource, reservation) => path(
            hub.reserve(caller, key, resource, &reservation)
                .await?
                .aggregate_id,
        ),
        Wish::Enrol(personal) => hub
            .enrol(caller, key, &personal)
            .await
            .map(|_| "/commons".to_owned())?,
        Wish::Erase(member) => hub
            .erase(caller, member)
            .await
            .map(|()| visit.uri.path().to_owned())?,
        Wish::Propose(group, proposal) => {
            let wallet = visit
                .wallet
                .as_ref()
                .ok_or_else(|| Refusal::forbidden("signed-out"))?;
            return signing::order(
                visit,
                visit.group_at(&group)?,
                wallet,
                ExecuteMsg::Propose { proposal },
                "page-propose".to_owned(),
                Vec::new(),
            )
            .await;
        }
    };
    // Process the consequences now, so that the next page shows them. If this fails, they follow shortly anyway.
    drop(hub.run_heavy(hub.conclude()).await);
    Ok(Answer::at(format!("{next}?recorded=yes")))
}
