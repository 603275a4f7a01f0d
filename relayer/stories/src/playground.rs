//! What a visitor of the demo's pages may ask for once the story is told.

use folkmoot_group::charter::Delegating;
use folkmoot_group::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_pages::{Wish, Wishes};
use folkmoot_rules::{Choice, Ratio, Rule};

use crate::charters::{INTERNAL, simple};
use crate::error::{Doing, StoryResult};
use crate::group::{Group, spec};
use crate::host::{Host, Message};
use crate::people::{Person, endow};
use crate::rpc::Rpc;

const PLAY_MONEY: u128 = 1_000_000;

/// Grants wishes, one after the other, for as long as there are pages.
pub async fn serve(host: &Rpc, mut wishes: Wishes) {
    let mut gardens = 0;
    while let Some((wish, granted)) = wishes.recv().await {
        let granting = async {
            match wish {
                Wish::Seat(name, wallet) => {
                    let visitor = SeatSpec {
                        name,
                        holder: Holder::person(vec![wallet]),
                        standing: Standing::Core,
                        weight: None,
                    };
                    if let Some(hub) = host.hub().await {
                        return crate::commons::welcome(host, &hub, visitor).await;
                    }
                    gardens += 1;
                    garden(host, &format!("Garden {gardens}"), visitor).await?;
                }
                Wish::Mine(blocks) => host.mine(blocks).await.doing("making blocks")?,
                Wish::Coins(to) => drop(
                    host.submit(
                        host.purse(),
                        vec![Message::Send {
                            to,
                            amount: PLAY_MONEY,
                        }],
                    )
                    .await
                    .doing("giving coins")?,
                ),
                Wish::Forward(time) => host.advance(time).await.doing("letting time pass")?,
            }
            host.settle().await.doing("waiting for the relayer")
        };
        // who has gone need not be told
        drop(granted.send(granting.await.map_err(|error| error.to_string())));
    }
}

/// A group of three in which the visitor's vote decides.
async fn garden(host: &dyn Host, garden: &str, visitor: SeatSpec) -> StoryResult<()> {
    let [ana, ben] =
        ["Ana", "Ben"].map(|name| Person::cosmos(name, host.setting()).doing("making keys"));
    let (ana, ben) = (ana?, ben?);
    endow(host, [&ana, &ben]).await?;
    let mut rule = Rule::majority();
    // the other two vote only once: from then on the visitor is a quorum
    if let (Rule::Threshold(rule), Ok(a_third)) = (&mut rule, Ratio::new(1, 3)) {
        rule.quorum = a_third;
    }
    let mut charter = simple(rule, INTERNAL);
    charter.delegation = Delegating::InVotes;
    let group = Group::found(host, garden, charter, vec![ana.seat(), ben.seat(), visitor]).await?;
    group.receives(host.purse(), 500).await?;
    let proposal = ProposalSpec {
        text: Text::Stored("We carry water from the tap at the gate all summer. I would buy a rain barrel and put it up.".to_owned()),
        ..spec("A rain barrel", vec![group.paying(&ana.own_account()?.address, 120, None)])
    };
    group
        .proposed(ana.own_account()?, proposal)
        .await?
        .voted(&[(&ana, Choice::Yes), (&ben, Choice::No)])
        .await?;
    Ok(())
}
