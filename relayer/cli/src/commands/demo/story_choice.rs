//! Finds out whether `--story` was given.

use clap::parser::ValueSource;
use clap::{ArgMatches, Command, Error};

/// Adds no option. It must be declared before `--story`, because clap removes each value as it reads it.
#[derive(Debug)]
pub(super) struct StoryChoice {
    pub(super) is_default: bool,
}

impl clap::FromArgMatches for StoryChoice {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        Ok(Self {
            is_default: matches.value_source("story") == Some(ValueSource::DefaultValue),
        })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl clap::Args for StoryChoice {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}
