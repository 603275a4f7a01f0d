//! The clubs form their venture with one link, and one vote in each.

use folkmoot_api::joint_books::{JointBooks, VentureStage};
use folkmoot_api::msg::QueryMsg;
use folkmoot_protocol::site_api::ventures::{NewPartner, NewVenture, VentureVotes};
use folkmoot_rules::Status;
use folkmoot_services::ventures::{self, INVITER, Issued, Plan, Progress};

use super::club::{Club, done};
use crate::client::group::Group;
use crate::error::{Context, StoryError, StoryResult, expect};
use crate::food_coop::site::{attempt, cents};
use crate::narration::step::{Step, euros};

const COMMITTEE: &str = "Summer Event Committee";
const INVITED: usize = 1;

pub(super) struct Venture<'c, 'h> {
    pub outdoors: &'c Club<'h>,
    pub swimmers: &'c Club<'h>,
    /// The joint group, on the site of the Outdoor Enthusiasts.
    pub committee: Group<'h>,
    /// The proxy that represents the joint group on the swimmers' site.
    pub committee_proxy: Group<'h>,
    /// The proxy that represents the swimmers in the joint group.
    pub swimmers_proxy: Group<'h>,
}

impl Venture<'_, '_> {
    pub(super) async fn books(&self) -> StoryResult<JointBooks> {
        self.committee.query(&QueryMsg::JointBooks {}).await
    }
}

pub(super) async fn form_venture<'c, 'h>(
    outdoors: &'c Club<'h>,
    swimmers: &'c Club<'h>,
) -> StoryResult<Venture<'c, 'h>> {
    let (plan_id, link) = invite(outdoors, swimmers).await?;
    let copy_id = answer(swimmers, &link).await?;
    let plan = wait_until_ready(outdoors, &plan_id, INVITER).await?;
    let copy = wait_until_ready(swimmers, &copy_id, INVITED).await?;
    let code = plan.fingerprint(INVITED);
    expect("the swimmers' code", &copy.fingerprint(INVITER), &code)?;
    let told = format!(
        "{} opens the link on the swimmers' own site, and answers. The sites exchange the terms, and both show the code {}.",
        swimmers.leader_name(),
        code.unwrap_or_default()
    );
    swimmers.tell("paired", told).await?;
    join(swimmers, &copy).await?;
    join(outdoors, &plan).await?;
    let venture = Venture {
        outdoors,
        swimmers,
        committee: contract(outdoors, COMMITTEE, plan.venture.as_deref())?,
        committee_proxy: contract(swimmers, COMMITTEE, copy.venture.as_deref())?,
        swimmers_proxy: contract(outdoors, swimmers.script.name, plan.address_of(INVITED))?,
    };
    let has_started = async || {
        let is_running = venture.books().await?.stage == (VentureStage::Running {});
        Ok(is_running.then_some(()))
    };
    outdoors.wait_for("running venture", has_started).await?;
    let told = format!("Both clubs have agreed, so the {COMMITTEE} starts. Each has one vote.");
    outdoors.tell("joint_group_founded", told).await?;
    Ok(venture)
}

/// Returns a handle to a contract that a club's site has created.
fn contract<'h>(club: &Club<'h>, name: &str, address: Option<&str>) -> StoryResult<Group<'h>> {
    let address = address.ok_or_else(|| StoryError::Missing {
        what: format!("address of {name}"),
    })?;
    Ok(Group {
        name: name.to_owned(),
        address: address.to_owned(),
        ..club.group().clone()
    })
}

/// Returns the plan's ID and the link.
async fn invite(outdoors: &Club<'_>, swimmers: &Club<'_>) -> StoryResult<(String, String)> {
    let share = |club: &Club<'_>| u128::from(cents(club.script.share)).into();
    let terms = NewVenture {
        name: COMMITTEE.to_owned(),
        share: share(outdoors),
        partners: vec![NewPartner {
            name: swimmers.script.name.to_owned(),
            share: share(swimmers),
        }],
        votes: VentureVotes::Equal,
        account_holder: INVITER,
        voting_days: None,
        public: false,
        sharing: None,
    };
    let leader = outdoors.leader().await?;
    let cx = leader.context();
    let group = attempt("finding the club", cx.group(&outdoors.group().address))?;
    let started = ventures::start(cx, &*leader.site, group, terms, None).await;
    let Issued { plan, mut links } = done("planning the venture", started)?;
    let told = format!(
        "{} plans the {COMMITTEE}, with {} from her club and {} from {}, and sends {} a link.",
        outdoors.leader_name(),
        euros(outdoors.script.share.into()),
        euros(swimmers.script.share.into()),
        swimmers.script.name,
        swimmers.leader_name()
    );
    outdoors.tell("invited", told).await?;
    let link = links.pop().map(|issued| issued.link);
    Ok((plan.id, link.unwrap_or_default()))
}

/// Returns the ID of the club's copy of the plan.
async fn answer(club: &Club<'_>, link: &str) -> StoryResult<String> {
    let leader = club.leader().await?;
    let cx = leader.context();
    let opened = ventures::open_link(cx, &*leader.site, link).await;
    let secret = done("opening the link", opened)?;
    let has_terms = async || Ok(ventures::invitation(cx, &secret).await.ok());
    club.wait_for("invitation", has_terms).await?;
    let group = attempt("finding the club", cx.group(&club.group().address))?;
    let accepted = ventures::accept(cx, &*leader.site, group, &secret).await;
    Ok(done("answering the link", accepted)?.id)
}

async fn wait_until_ready(club: &Club<'_>, id: &str, number: usize) -> StoryResult<Plan> {
    let find = async || {
        let leader = club.leader().await?;
        let cx = leader.context();
        let plan = attempt("reading the plan", ventures::plan(cx, id).await)?;
        let has_venture = plan.original.is_some() || plan.venture_in(cx.chain).is_some();
        let is_ready = has_venture && Progress::of(&plan, cx.chain).can_propose(number);
        Ok(is_ready.then_some(plan))
    };
    club.wait_for("plan to vote on", find).await
}

async fn join(club: &Club<'_>, plan: &Plan) -> StoryResult<()> {
    let leader = club.leader().await?;
    let cx = leader.context();
    let group = attempt("finding the club", cx.group(&club.group().address))?;
    let prepared = ventures::proposal(cx, &*leader.site, group, &plan.id, None).await;
    let spec = done("preparing the decision to join", prepared)?;
    let proposal = club.coop.propose(0, spec, club.script.on_joining).await?;
    let settled = club.group().host.settle().await;
    settled.context("waiting for the server")?;
    proposal.expect_status(Status::Executed).await?;
    let view = proposal.view().await?;
    club.narrator.tell(Step {
        step: "decided_to_join",
        told: format!(
            "In one vote, {} joins, puts in {} and makes {} its representative.",
            club.script.name,
            euros(club.script.share.into()),
            club.leader_name()
        ),
        amount: Some(club.script.share),
        ..club.narrator.tally_step(&proposal, &view).await?
    })
}
