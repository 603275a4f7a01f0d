//! Variation m: outsiders try to involve a group without its consent.

use cosmwasm_std::to_json_binary;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{
    ExecuteMsg, Handshake, LinkSide, LinkState, MirrorSpec, QueryMsg, UplinkView,
};
use folkmoot_rules::{Choice, Height, ProposalId, Rule, Seconds};

use crate::charters::{INTERNAL, JOINT, Terms, joint};
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult, expect, expect_refused};
use crate::host::{Account, Host};
use crate::joint_venture::participants::Venture;
use crate::people::{Person, fund_accounts};

/// A group with one member, which offers OEM a seat that OEM never asked for.
struct Stranger<'h> {
    person: Person,
    group: Group<'h>,
}

impl<'h> Stranger<'h> {
    async fn beside(venture: &Venture<'h>) -> StoryResult<Self> {
        let host = venture.host;
        let person = Person::cosmos("a stranger", host.setting()).context("a stranger")?;
        fund_accounts(host, [&person]).await?;
        let charter = joint(Rule::majority(), JOINT);
        let group = Group::create(host, "Strangers", charter, vec![person.seat()]).await?;
        let stranger = Self { person, group };
        // As a founding member, OEM would keep the group waiting.
        let seat = venture.oem.seat(INTERNAL);
        stranger
            .decides("Admit OEM", Action::AdmitSeat { seat })
            .await?;
        Ok(stranger)
    }

    fn account(&self) -> StoryResult<&Account> {
        self.person.account().ok_or_else(|| StoryError::Missing {
            what: "account of a stranger".to_owned(),
        })
    }

    /// The strangers pass a proposal to call another contract, and try to execute it.
    async fn calls(&self, contract: &str, msg: &ExecuteMsg) -> StoryResult<Proposal<'h>> {
        let unread = |error: cosmwasm_std::StdError| StoryError::Answer {
            what: "a stranger's call".to_owned(),
            reason: error.to_string(),
        };
        let call = Action::Call {
            contract: contract.to_owned(),
            msg: to_json_binary(msg).map_err(unread)?,
            funds: vec![],
        };
        self.decides("Call OEM", call).await
    }

    async fn decides(&self, title: &str, action: Action) -> StoryResult<Proposal<'h>> {
        let account = self.account()?;
        let proposal = self
            .group
            .propose(account, spec(title, vec![action]))
            .await?;
        proposal.vote(&[(&self.person, Choice::Yes)]).await?;
        let execute = ExecuteMsg::Execute {
            proposal: proposal.id,
        };
        self.group
            .call(account, execute)
            .await
            .context("m) a stranger's decision")?;
        Ok(proposal)
    }
}

/// Variation m: a stranger's contract asks OEM to open a mirror, and claims to be linked to it.
pub async fn strangers_can_neither_ask_a_group_nor_seat_it(host: &dyn Host) -> StoryResult<()> {
    let venture = Venture::joined(host, Terms::standard(&host.setting().denom)).await?;
    host.set_relaying(false)
        .await
        .context("stopping the server")?;
    let stranger = Stranger::beside(&venture).await?;
    let before = venture.oem.view().await?;

    let now = host.now().await.context("reading the time")?;
    let mirror = ExecuteMsg::OpenMirror(MirrorSpec {
        proposal: ProposalId(1),
        version: 1,
        title: "Vote on our behalf".to_owned(),
        content_hash: [7; 32].into(),
        deadline: venture.later(now, Seconds::days(30)),
        origin_height: Height(1),
        depth: 1,
        fallback: false,
    });
    let asked = venture.oem.call(stranger.account()?, mirror.clone()).await;
    expect_refused(
        "m) asking OEM from an account",
        asked,
        "there is no link with",
    )?;
    let asked = stranger.calls(&venture.oem.address, &mirror).await?;
    asked.expect_execution_failed("Call OEM").await?;

    // A link that only one side claims is not stored.
    for sender in [LinkSide::Above, LinkSide::Below] {
        let members = 9;
        let lead_time = host.setting().time.on_chain(INTERNAL);
        let link = ExecuteMsg::Link(Handshake {
            sender,
            period: lead_time,
            members,
        });
        stranger.calls(&venture.oem.address, &link).await?;
    }
    expect("m) OEM after all that", &venture.oem.view().await?, &before)?;
    let seat = venture
        .oem
        .seat_of(&stranger.group.address)
        .await?
        .is_some();
    expect(
        "m) whether the strangers are a member of OEM",
        &seat,
        &false,
    )?;
    let uplinks = QueryMsg::Uplinks {
        start_after: None,
        limit: None,
    };
    let uplinks: Vec<UplinkView> = venture.oem.query(&uplinks).await?;
    expect("m) the groups above OEM", &uplinks.len(), &1)?;
    only_an_offer(&venture, &stranger).await
}

/// OEM's membership of the strangers' group is only an offer: it has no vote, and nothing fans out to it.
async fn only_an_offer(venture: &Venture<'_>, stranger: &Stranger<'_>) -> StoryResult<()> {
    let (group, oem) = (&stranger.group, &venture.oem.address);
    let link = group.seat_of(oem).await?.and_then(|seat| seat.link);
    expect(
        "m) OEM's membership of the strangers' group",
        &link,
        &Some(LinkState::Offered),
    )?;
    expect(
        "m) who votes among the strangers",
        &group.view().await?.electorate.seats,
        &1,
    )?;
    let account = stranger.account()?;
    let joint = group.propose(account, spec("Vote for us", vec![])).await?;
    let seats = Some(vec![group.seat_id_of(oem).await?]);
    let fan_out = ExecuteMsg::FanOut {
        proposal: joint.id,
        seats,
    };
    let asked = group.call(account, fan_out).await;
    expect_refused(
        "m) asking a group that hasn't joined",
        asked,
        "has no group seat left to ask",
    )?;
    let mirror = venture.oem.mirror(&joint).await?.is_some();
    expect(
        "m) whether OEM received the strangers' proposal",
        &mirror,
        &false,
    )?;
    expect(
        "m) OEM's own proposals",
        &venture.oem.view().await?.proposals,
        &2,
    )
}
