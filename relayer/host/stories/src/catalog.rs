//! The list of stories, and lookup by name.

use std::str::FromStr;

use thiserror::Error;

use crate::story::Story;
use crate::{commons, election, fellowship, joint_venture, two_houses};

/// All stories in display order. The first is the default.
static STORIES: [&Story; 5] = [
    &joint_venture::STORY,
    &two_houses::STORY,
    &fellowship::STORY,
    &commons::STORY,
    &election::STORY,
];

/// No story has the given name.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("there is no story {0:?}")]
pub struct UnknownStory(
    /// The name that was given.
    pub String,
);

impl Story {
    /// Returns all stories, starting with the default one.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        STORIES.into_iter()
    }

    /// Returns whether the story has [variations](crate::variations).
    #[must_use]
    pub fn varies(&self) -> bool {
        self.name == joint_venture::STORY.name
    }
}

impl FromStr for &'static Story {
    type Err = UnknownStory;

    fn from_str(word: &str) -> Result<Self, UnknownStory> {
        let found = Story::all().find(|story| story.name == word);
        found.ok_or_else(|| UnknownStory(word.to_owned()))
    }
}
