//! Handles requests from the demo's web app after the story ends: a seat, coins, more blocks or a later time.

use folkmoot_api::charter::Delegating;
use folkmoot_api::msg::{ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{Choice, Ratio, Rule};
use folkmoot_runtime::demo::{PlaygroundCommand, PlaygroundCommands};

use crate::charters::{INTERNAL, simple};
use crate::client::group::{Group, spec};
use crate::error::{Context, StoryResult};
use crate::host::rpc::Rpc;
use crate::host::{Host, Message};
use crate::people::{Person, fund_accounts};

const PLAY_MONEY: u128 = 1_000_000;

/// Handles requests one at a time until the web app shuts down.
pub async fn serve(host: &Rpc, mut commands: PlaygroundCommands) {
    let mut gardens = 0;
    while let Some((command, granted)) = commands.recv().await {
        let granting = async {
            match command {
                PlaygroundCommand::Seat(name, wallet) => {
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
                PlaygroundCommand::Mine(blocks) => {
                    host.mine(blocks).await.context("adding blocks")?
                }
                PlaygroundCommand::Coins(to) => drop(
                    host.submit(
                        host.purse(),
                        vec![Message::Send {
                            to,
                            amount: PLAY_MONEY,
                        }],
                    )
                    .await
                    .context("sending play money")?,
                ),
                PlaygroundCommand::Forward(time) => host
                    .advance(time)
                    .await
                    .context("moving the clock forward")?,
            }
            host.settle().await.context("waiting for the server")
        };
        // The visitor may have stopped waiting for the response.
        drop(granted.send(granting.await.map_err(|error| error.to_string())));
    }
}

/// Creates a group of three in which the visitor has the deciding vote.
async fn garden(host: &dyn Host, garden: &str, visitor: SeatSpec) -> StoryResult<()> {
    let [ana, ben] =
        ["Ana", "Ben"].map(|name| Person::cosmos(name, host.setting()).context("creating keys"));
    let (ana, ben) = (ana?, ben?);
    fund_accounts(host, [&ana, &ben]).await?;
    let mut rule = Rule::majority();
    // The other two members vote only once, so the visitor alone must make a quorum after that.
    if let (Rule::Threshold(rule), Ok(a_third)) = (&mut rule, Ratio::new(1, 3)) {
        rule.quorum = a_third;
    }
    let mut charter = simple(rule, INTERNAL);
    charter.delegation = Delegating::InVotes;
    let group = Group::create(host, garden, charter, vec![ana.seat(), ben.seat(), visitor]).await?;
    group.fund(host.purse(), 500).await?;
    let proposal = ProposalSpec {
        text: Text::Stored("We carry water from the tap at the gate all summer. I would buy a rain barrel and put it up.".to_owned()),
        ..spec("A rain barrel", vec![group.spend_action(&ana.own_account()?.address, 120, None)])
    };
    group
        .propose(ana.own_account()?, proposal)
        .await?
        .vote(&[(&ana, Choice::Yes), (&ben, Choice::No)])
        .await?;
    Ok(())
}
