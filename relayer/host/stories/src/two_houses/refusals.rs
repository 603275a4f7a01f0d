//! The stakeholders can't force a decision, and silence can't authorise a payment.

use cosmwasm_std::to_json_binary;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::charter::{Covers, ElectorateKind, Filling, Procedure, Role, Round};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{ProposalId, Rule, Seconds};

use super::participants::{Partnership, funds};
use crate::client::group::spec;
use crate::error::{StoryError, StoryResult, expect_refused};
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};

/// The stakeholders can neither open a proposal in the cell nor spend its money, even unanimously.
pub(super) async fn try_forcing(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let Partnership { shg, tlc, .. } = world;
    let [holder, ..] = world.stakeholders.as_slice() else {
        return Err(StoryError::Missing {
            what: "stakeholder".to_owned(),
        });
    };
    let pay = spec(
        "Pay us",
        vec![tlc.spend_action(&holder.own_account()?.address, 5_000, Some(1))],
    );
    let proposed = tlc.try_propose(holder.own_account()?, pay.clone()).await;
    expect_refused(
        "a stakeholder's proposal in the Top Level Cell",
        proposed,
        "has standing observer, only core seats may do this",
    )?;
    let upstream = Action::ProposeUpstream {
        group: tlc.address.clone(),
        proposal: Box::new(pay),
    };
    let call = Action::Call {
        contract: tlc.address.clone(),
        msg: to_json_binary(&ExecuteMsg::Execute {
            proposal: ProposalId(1),
        })
        .map_err(|error| StoryError::Answer {
            what: "a message".to_owned(),
            reason: error.to_string(),
        })?,
        funds: vec![],
    };
    let asked = spec("A proposal of ours in the cell", vec![upstream]);
    expect_refused(
        "the stakeholders' own proposal in the Top Level Cell",
        shg.try_propose(holder.own_account()?, asked).await,
        "there is no link with",
    )?;
    shg.pass_and_expect_failure(&world.stakeholders(), "Have the cell pay", vec![call])
        .await?;
    tlc.expect_funds(funds(30_000, 20_000, 0)).await?;
    let step = Step {
        step: "never_forced",
        told: "Hana, a stakeholder, tries to propose a payment in the Top Level Cell. Folkmoot refuses, because she \
               is only an observer there. Even together, the stakeholders can't make a proposal in the cell or force \
               it to pay."
            .to_owned(),
        outcome: Some("refused".to_owned()),
        signed_by: signed_by_member(&holder.name),
        ..Step::default()
    };
    narrator.tell_in(shg, step).await
}

/// The contract refuses a charter that would let money move just because nobody objected.
pub(super) async fn try_paying_by_silence(
    narrator: &Narrator<'_>,
    world: &Partnership<'_>,
) -> StoryResult<()> {
    let tlc = &world.tlc;
    let mut quiet = world.supervised_charter()?;
    quiet.roles.push(Role {
        name: "treasurer".to_owned(),
        duties: "pays".to_owned(),
        commitment: String::new(),
        term: Some(Seconds::days(182)),
        places: 1,
        filling: Filling::Acclamation {
            window: Seconds::days(3),
        },
        apprentice: false,
        allowance: None,
    });
    let round = Round::new(Rule::majority(), Seconds::days(7));
    let kinds = Covers::Kinds(vec![ActionKind::Spend]);
    let pays = Procedure {
        electorate: ElectorateKind::Role("treasurer".to_owned()),
        ..Procedure::new("quiet payments", kinds, round)
    };
    quiet.procedures.insert(0, pays);
    let amend = spec("Quiet payments", vec![tlc.amend_action(quiet).await?]);
    let ada = world.workers.first().ok_or_else(|| StoryError::Missing {
        what: "Ada".to_owned(),
    })?;
    let proposed = tlc.try_propose(ada.own_account()?, amend).await;
    expect_refused(
        "proposing rules that allow payments without a vote",
        proposed,
        "coins never move because nobody spoke",
    )?;
    let step = Step {
        step: "silence_pays_nothing",
        told: "Ada, a worker, proposes a new rule: a treasurer could be appointed just because nobody objects, and \
               could then make payments alone. Folkmoot refuses the rule, because silence must never be enough to \
               spend money."
            .to_owned(),
        outcome: Some("refused".to_owned()),
        signed_by: signed_by_member(&ada.name),
        ..Step::default()
    };
    narrator.tell_in(tlc, step).await
}
