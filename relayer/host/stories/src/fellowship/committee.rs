//! A temporary committee, which ends on a set date and returns its remaining money.

use std::collections::BTreeMap;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{Claimant, ExecuteMsg};
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Seconds};

use super::participants::Fellowship;
use crate::client::group::{Group, spec};
use crate::client::subgroups::PlannedSubgroup;
use crate::error::{Context, StoryResult, expect, expect_refused};
use crate::host::advance_to;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Step, signed_by_member};
use crate::people::Person;

const NAME: &str = "Gathering Committee";
/// The committee's budget.
const FUNDS: u128 = 300;
/// The band's fee.
const BAND_FEE: u128 = 180;
/// The committee's lifetime.
const LIFETIME: Seconds = Seconds::days(12);

/// The groups create the committee. Returns it with its end time.
pub(super) async fn create<'h>(
    narrator: &Narrator<'_>,
    world: &Fellowship<'h>,
) -> StoryResult<(Group<'h>, u64)> {
    let circle = &world.circle;
    let planned = PlannedSubgroup::new(world.host, NAME).await?;
    let now = narrator.now().await?;
    let sunset = world.host.setting().time.on_chain(LIFETIME).after(now);
    let mut charter = Setting::default().plain(Rule::majority());
    charter.sunset = Some(sunset);
    charter.heir = Some(circle.address.clone());
    let seats = world.representatives().take(3).map(Person::seat).collect();
    let found = planned.spec(world.host, charter, seats, vec![circle.coin(FUNDS)]);
    let found = vec![Action::FoundSubgroup(Box::new(found))];
    let joint = world.groups_decide("A summer gathering", found).await?;
    let view = joint.view().await?;
    expect("the procedure", &view.procedure.as_str(), &"budget")?;
    let committee = planned.attach(circle).await?;
    let found = (committee.balance().await?, circle.balance().await?);
    expect(
        "what the committee and the circle have",
        &found,
        &(FUNDS, 250),
    )?;
    let step = Step {
        step: "committee_founded",
        told: format!(
            "All twelve groups vote to create a {NAME} of three people, with a budget of {FUNDS} EUR. Its rules say \
             that it ends after 12 days, and that any money left goes back to the circle."
        ),
        amount: u64::try_from(FUNDS).ok(),
        sums: BTreeMap::from([("circle", 250), ("committee", 300)]),
        ..world.tally_step(narrator, &joint).await?
    };
    narrator.tell(step)?;
    Ok((committee, sunset))
}

pub(super) async fn pay_band(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
    committee: &Group<'_>,
) -> StoryResult<()> {
    // Only a majority votes, because further votes would arrive after the decision.
    let two: Vec<_> = world.representatives().take(2).collect();
    let pay = vec![committee.spend_action(&world.band.address, BAND_FEE, None)];
    committee.pass_and_execute(&two, "A band", pay).await?;
    let paid = world.host.balance(&world.band.address).await;
    expect(
        "what the band has",
        &paid.context("reading a balance")?,
        &BAND_FEE,
    )?;
    let step = Step {
        step: "committee_paid",
        told: format!(
            "The committee votes to hire a band, and pays {BAND_FEE} EUR from its own budget."
        ),
        amount: u64::try_from(BAND_FEE).ok(),
        sums: BTreeMap::from([("committee", 120)]),
        ..Step::default()
    };
    narrator.tell_in(committee, step).await
}

pub(super) async fn dissolve(
    narrator: &Narrator<'_>,
    world: &Fellowship<'_>,
    committee: &Group<'_>,
    sunset: u64,
) -> StoryResult<()> {
    advance_to(world.host, sunset).await?;
    let speaker = &world.bridge()?.first;
    let late = committee
        .try_propose(speaker.own_account()?, spec("One more day", vec![]))
        .await;
    expect_refused("a proposal after the end", late, "ended at")?;
    let wind_up = ExecuteMsg::WindUp { denoms: vec![] };
    let wound_up = committee.call(world.host.purse(), wind_up).await;
    wound_up.context("winding the committee up")?;
    let heir = Claimant::Address(world.circle.address.clone());
    committee.have_claim_paid(heir).await?;
    let found = (committee.balance().await?, world.circle.balance().await?);
    expect("what the committee and the circle have", &found, &(0, 370))?;
    let step = Step {
        step: "dissolved",
        told: "The committee reaches its end date, and accepts no more proposals. Anyone can now close it, which \
               returns the remaining 120 EUR to the circle."
            .to_owned(),
        amount: Some(120),
        signed_by: signed_by_member("anybody"),
        sums: BTreeMap::from([("circle", 370), ("committee", 0)]),
        ..Step::default()
    };
    narrator.tell_in(committee, step).await
}
