//! A club on its own site, with its members and its narrator.

use std::time::Duration;

use folkmoot_rules::Rule;
use folkmoot_runtime::{OperationError, Visit};

use crate::charters::{INTERNAL, simple, upstream};
use crate::client::group::Group;
use crate::error::{Context, StoryError, StoryResult, broken};
use crate::food_coop::coop::Coop;
use crate::food_coop::site::Site;
use crate::host::Host;
use crate::narration::narrator::Narrator;
use crate::narration::step::{Reporter, Step};

const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// About five minutes.
const MAX_POLLS: usize = 6_000;
/// In euros.
const SAVINGS: u64 = 1_000;

pub(super) struct Script {
    pub name: &'static str,
    /// The first leads the club's part of the story. Visitors become the last.
    pub members: &'static [&'static str],
    /// What the club puts into the venture, in euros.
    pub share: u64,
    /// A mark for each member, as [`Coop::vote`] reads them.
    pub on_joining: &'static str,
    pub on_barbecue: &'static str,
}

pub(super) static OUTDOORS: Script = Script {
    name: "Outdoor Enthusiasts",
    members: &[
        "Maya Okafor",
        "Nils Berg",
        "Olga Petrov",
        "Pablo Ruiz",
        "Quinn Hale",
        "Rosa Lind",
    ],
    share: 400,
    on_joining: "yyyy--",
    on_barbecue: "nnyyyy",
};

pub(super) static SWIMMERS: Script = Script {
    name: "Swim Buddies",
    members: &["Joe Marsh", "Kim Tanaka", "Lena Fox", "Ivo Novak"],
    share: 200,
    on_joining: "yyy-",
    on_barbecue: "ynyy",
};

pub(super) struct Club<'h> {
    pub coop: Coop<'h>,
    pub script: &'static Script,
    pub narrator: Narrator<'h>,
}

impl<'h> Club<'h> {
    pub(super) async fn found(
        host: &'h dyn Host,
        site: &Site,
        script: &'static Script,
        reporter: &'h dyn Reporter,
    ) -> StoryResult<Self> {
        let narrator = Narrator::begin(host, reporter).await?;
        let charter = upstream(simple(Rule::majority(), INTERNAL), Rule::majority());
        let coop = Coop::create(host, site, script.name, charter, script.members).await?;
        coop.earn("Opening balance", SAVINGS).await?;
        let club = Self {
            coop,
            script,
            narrator,
        };
        let told = format!(
            "{} has {} members, and keeps its own books at {}, on the chain {}.",
            script.name,
            script.members.len(),
            site.0.url(),
            host.setting().chain_id
        );
        club.tell("group_founded", told).await?;
        Ok(club)
    }

    pub(super) const fn group(&self) -> &Group<'h> {
        &self.coop.group
    }

    pub(super) fn leader_name(&self) -> &'static str {
        self.script.members.first().copied().unwrap_or_default()
    }

    /// Returns the leader's view of the club's site.
    pub(super) async fn leader(&self) -> StoryResult<Visit> {
        let leader = self.coop.member(0)?;
        self.coop.site.sign_in(leader, self.group()).await
    }

    pub(super) async fn tell(&self, step: &'static str, told: String) -> StoryResult<()> {
        let step = Step {
            step,
            told,
            ..Step::default()
        };
        self.narrator.tell_in(self.group(), step).await
    }

    /// Waits until `find` has a result on this club's site, which the other site causes in its own time.
    pub(super) async fn wait_for<T>(
        &self,
        what: &str,
        find: impl AsyncFn() -> StoryResult<Option<T>>,
    ) -> StoryResult<T> {
        for _ in 0..MAX_POLLS {
            let settled = self.group().host.settle().await;
            settled.context("waiting for the server")?;
            if let Some(found) = find().await? {
                return Ok(found);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Err(StoryError::Missing {
            what: format!("{what} on the site of {}", self.script.name),
        })
    }
}

pub(super) fn done<T>(what: &str, result: Result<T, OperationError>) -> StoryResult<T> {
    let result = result.map_err(|error| broken(format!("{error:?}")));
    result.context(what)
}
