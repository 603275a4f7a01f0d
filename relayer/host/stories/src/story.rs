//! The definition of a story that can be played.

use std::fmt;

use futures::future::LocalBoxFuture;

use crate::error::StoryResult;
use crate::host::Host;
use crate::narration::step::Reporter;

/// The function that plays a story.
pub(crate) type Play =
    for<'h> fn(&'h dyn Host, &'h dyn Reporter) -> LocalBoxFuture<'h, StoryResult<()>>;

/// A story, with the details needed to fund and display it.
#[derive(Debug)]
pub struct Story {
    /// The name given to `--story`.
    pub name: &'static str,
    /// The number of accounts that need coins for fees.
    pub(crate) accounts: u128,
    /// The coins needed for treasuries and stakes.
    pub(crate) coins: u128,
    pub(crate) play: Play,
    /// Maps a step's name to its chapter heading.
    pub(crate) chapter: fn(&str) -> &'static str,
    /// The names of the steps to highlight.
    pub(crate) highlights: &'static [&'static str],
}

impl Story {
    /// Plays the story, and reports each step.
    ///
    /// # Errors
    /// Fails at the first unexpected value, or if the host or the reporter fails.
    pub async fn play(&self, host: &dyn Host, reporter: &dyn Reporter) -> StoryResult<()> {
        (self.play)(host, reporter).await
    }

    /// Returns the heading of the chapter that a step belongs to.
    #[must_use]
    pub fn chapter(&self, step: &str) -> &'static str {
        (self.chapter)(step)
    }

    /// Returns whether a step is one of the story's main results, which the demo highlights.
    #[must_use]
    pub fn is_lasting(&self, step: &str) -> bool {
        self.highlights.contains(&step)
    }
}

impl fmt::Display for Story {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name)
    }
}
