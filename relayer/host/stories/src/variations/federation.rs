//! Variation g: the committee joins a National Park Federation, which makes three levels.

use folkmoot_api::action::Action;
use folkmoot_api::msg::Verdict;
use folkmoot_rules::{Choice, Rule, Seconds, Signal, Status, UpstreamBallot};

use crate::charters::{INTERNAL, JOINT, Terms, joint, simple};
use crate::client::group::{Group, spec};
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryError, StoryResult, expect, expect_refused};
use crate::host::{Account, Host};
use crate::joint_venture::participants::Venture;
use crate::people::{Person, fund_accounts};

/// The federation's voting period: the committee's seven days plus the relay buffer.
const FEDERAL: Seconds = Seconds::days(11);

/// A federation of the committee and the Park Rangers.
struct Federation<'h> {
    venture: Venture<'h>,
    federation: Group<'h>,
    ranger: Person,
    rangers: Group<'h>,
}

impl<'h> Federation<'h> {
    /// Creates the federation, and has the rangers and the committee vote to join it.
    async fn joined(host: &'h dyn Host) -> StoryResult<Self> {
        let venture = Venture::joined(host, Terms::standard(&host.setting().denom)).await?;
        let ranger = Person::cosmos("the ranger", host.setting()).context("the ranger")?;
        fund_accounts(host, [&ranger]).await?;
        let charter = simple(Rule::majority(), INTERNAL);
        let rangers = Group::create(host, "Park Rangers", charter, vec![ranger.seat()]).await?;
        let offers = vec![venture.committee.seat(JOINT), rangers.seat(INTERNAL)];
        let charter = joint(Rule::majority_of_all(), FEDERAL);
        let federation = Group::create(host, "National Park Federation", charter, offers).await?;

        let seat = rangers.seat_id_of(ranger.wallet().key()).await?;
        let join = vec![
            rangers.join_action(&federation, INTERNAL),
            Action::appoint(seat),
        ];
        rangers
            .pass_and_execute(&[&ranger], "Join the federation", join)
            .await?;
        let join = vec![venture.committee.join_action(&federation, JOINT)];
        let joint = venture.propose("Join the federation", join).await?;
        let [in_oem, in_buddies] = venture.await_fan_out(&joint).await?;
        venture.buddies_vote(&in_buddies, &[Choice::Yes; 4]).await?;
        venture.oem_votes(&in_oem, 26, 0).await?;
        host.settle().await.context("joining the federation")?;
        joint.expect_status(Status::Executed).await?;
        expect(
            "g) the federation's members",
            &federation.view().await?.electorate.seats,
            &2,
        )?;
        Ok(Self {
            venture,
            federation,
            ranger,
            rangers,
        })
    }

    fn rangers_account(&self) -> StoryResult<&Account> {
        self.ranger.account().ok_or_else(|| StoryError::Missing {
            what: "account of the ranger".to_owned(),
        })
    }

    /// The ranger opens a proposal in the federation.
    async fn propose(&self, title: &str) -> StoryResult<Proposal<'h>> {
        let account = self.rangers_account()?;
        let spec = spec(title, vec![]);
        let opened = self
            .rangers
            .propose_upstream(account, &self.federation, spec)
            .await;
        opened.context(format!("the ranger proposes \"{title}\""))?;
        self.federation.latest_proposal().await
    }
}

/// Variation g: the federation asks the committee, which asks its clubs. The results roll up one level at a time.
pub async fn signals_are_carried_through_three_levels(host: &dyn Host) -> StoryResult<()> {
    let world = Federation::joined(host).await?;
    let (venture, rangers) = (&world.venture, &world.rangers);
    ten_days_are_too_short(venture).await?;
    let trail = world.propose("Close the north trail").await?;
    host.settle()
        .await
        .context("sending the proposal to every level")?;
    let in_committee = venture.committee.mirror_of(&trail).await?;
    let [in_oem, in_buddies] = venture.mirrors(&in_committee).await?;
    expect_asked_on_every_level(&[
        (&trail, FEDERAL),
        (&in_committee, JOINT),
        (&in_oem, INTERNAL),
        (&in_buddies, INTERNAL),
    ])
    .await?;

    let in_rangers = rangers.mirror_of(&trail).await?;
    in_rangers.vote(&[(&world.ranger, Choice::Yes)]).await?;
    let as_in_story = [Choice::Yes, Choice::No, Choice::Yes, Choice::Yes];
    venture.buddies_vote(&in_buddies, &as_in_story).await?;
    venture.oem_votes(&in_oem, 24, 16).await?;
    host.settle()
        .await
        .context("processing the votes before OEM's deadline")?;
    let undecided = in_committee.view().await?.roll_up.is_none();
    expect("g) whether the committee waits for OEM", &undecided, &true)?;
    venture.advance_to(in_oem.deadline().await?).await?;
    host.settle()
        .await
        .context("passing votes up through the levels")?;

    let yes = UpstreamBallot::Signal(Signal::Yes);
    in_committee.expect_weights([2, 0, 0, 0]).await?;
    let roll_up = in_committee.roll_up_result().await?;
    expect(
        "g) the committee's vote",
        &(roll_up.ballot, roll_up.verdict),
        &(yes, Verdict::Counted),
    )?;
    for group in [&venture.committee, rangers] {
        trail.expect_vote_of(group, Some((yes, true))).await?;
    }
    trail.expect_weights([2, 0, 0, 0]).await?;
    trail.expect_status(Status::Executed).await
}

/// The committee needs seven days and the relay buffer is four, so the federation needs eleven.
async fn ten_days_are_too_short(venture: &Venture<'_>) -> StoryResult<()> {
    let (host, committee) = (venture.host, &venture.committee);
    let ten = joint(Rule::majority_of_all(), Seconds::days(10));
    let name = "National Park Federation, in a hurry";
    let (_, founding) = Group::try_create(host, name, ten, vec![committee.seat(JOINT)]).await?;
    let [ten, seven, four] =
        [10, 7, 4].map(|days| host.setting().time.on_chain(Seconds::days(days)));
    let reason = format!("{ten} < internal {seven} + relay buffer {four}");
    expect_refused("g) founding with 10 days", founding, &reason)
}

/// Checks that every level votes on the same content, each with its own period.
async fn expect_asked_on_every_level(levels: &[(&Proposal<'_>, Seconds)]) -> StoryResult<()> {
    let mut content = None;
    for (proposal, period) in levels {
        let view = proposal.view().await?;
        let name = &proposal.group.name;
        let time = proposal.group.host.setting().time;
        let found = time.in_story(Seconds(view.deadline - view.opened_at));
        expect(format!("g) the period in {name}"), &found, period)?;
        let first = content.get_or_insert_with(|| view.content_hash.clone());
        expect(
            format!("g) what is asked in {name}"),
            &view.content_hash,
            first,
        )?;
    }
    Ok(())
}

/// Variation g: Swim Buddies can't admit the federation that is two levels above it. Voting periods must grow with each
/// level, which rules out cycles.
pub async fn a_circle_of_groups_is_refused(host: &dyn Host) -> StoryResult<()> {
    let world = Federation::joined(host).await?;
    let buddies = &world.venture.buddies;
    let seat = world.federation.seat(FEDERAL);
    let [joe, _, sam, tony] = &world.venture.buddies_people;
    let circle = vec![Action::AdmitSeat { seat }];
    buddies
        .pass_and_expect_failure(&[joe, sam, tony], "Admit the federation", circle)
        .await?;
    let seated = buddies.seat_of(&world.federation.address).await?.is_some();
    expect(
        "g) whether the federation became a member of Swim Buddies",
        &seated,
        &false,
    )
}
