//! The groups that the demo's visitors join after a story.

use std::sync::Arc;

use folkmoot_runtime::demo::{DemoRepeats, DemoVisits};

use crate::election::{self, OpenElection};
use crate::error::StoryResult;
use crate::food_coop::FoodCoop;
use crate::food_coop::garden::Garden;
use crate::food_coop::narration;
pub use crate::food_coop::narration::Chapter;
use crate::food_coop::site::Site;
use crate::host::Host;
use crate::story::Story;
use crate::{joint_venture, two_houses};

/// The groups that visitors join. By default, each gets a small group from the playground.
#[derive(Default)]
pub struct Scene<'h>(Option<Groups<'h>>);

enum Groups<'h> {
    FoodCoop(Box<FoodCoop<'h>>),
    Garden(Box<Garden<'h>>, DemoVisits),
    Election(Box<OpenElection<'h>>),
}

impl<'h> Scene<'h> {
    /// Creates the groups that go with a story. Only the food co-op moves the clock to the Unix time `today`, because
    /// the other stories leave open proposals for visitors to explore.
    ///
    /// # Errors
    /// Fails if the host fails, or a vote has an unexpected outcome.
    pub async fn after(
        story: &Story,
        host: &'h dyn Host,
        site: Arc<folkmoot_runtime::Site>,
        visits: DemoVisits,
        repeats: DemoRepeats,
        today: u64,
    ) -> StoryResult<Self> {
        let groups = if story.name == joint_venture::STORY.name {
            let coop = FoodCoop::create(host, Site(site), visits, repeats, today).await?;
            Groups::FoodCoop(Box::new(coop))
        } else if story.name == two_houses::STORY.name {
            let garden = Garden::create(host, &Site(site), repeats).await?;
            Groups::Garden(Box::new(garden), visits)
        } else if story.name == election::STORY.name {
            Groups::Election(Box::new(OpenElection::create(host, visits).await?))
        } else {
            return Ok(Self::default());
        };
        Ok(Self(Some(groups)))
    }

    /// Describes what the first visitor finds, for the terminal.
    pub fn introduction(&self) -> Vec<Chapter> {
        match self.0 {
            Some(Groups::FoodCoop(_)) => vec![narration::joint_decision(), narration::review()],
            Some(Groups::Garden(..)) => vec![narration::review()],
            Some(Groups::Election(_)) | None => Vec::new(),
        }
    }

    /// Welcomes visitors until the web app shuts down.
    pub async fn serve(self) {
        match self.0 {
            Some(Groups::FoodCoop(coop)) => coop.serve().await,
            Some(Groups::Garden(garden, visits)) => garden.serve(visits).await,
            Some(Groups::Election(election)) => election.serve().await,
            None => {}
        }
    }
}
