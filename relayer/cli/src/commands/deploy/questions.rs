//! The questions that only the operator can answer. An option answers each, for a run without a terminal.

use std::io::{IsTerminal, stdin};

use clap::{Args, ValueEnum};

use crate::{CliError, display, input};

#[derive(Args, Debug)]
pub struct Answers {
    /// Confirm that a group which is no longer in the file is dropped. It stays on the chain; may be repeated
    #[arg(long, value_name = "NAME")]
    drop: Vec<String>,
    /// Create a group although this account has created another of that name; may be repeated
    #[arg(long, value_name = "NAME")]
    create_again: Vec<String>,
    /// If both may have changed a value: keep the group's, or propose the file's
    #[arg(long, value_name = "ANSWER", value_enum, ignore_case = true)]
    conflicts: Option<Resolution>,
}

#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
enum Resolution {
    Keep,
    Propose,
}

pub struct Questions<'a> {
    answers: &'a Answers,
    /// The conflicts that nobody could be asked about.
    unanswered: Vec<String>,
}

impl<'a> Questions<'a> {
    pub const fn new(answers: &'a Answers) -> Self {
        Self {
            answers,
            unanswered: Vec::new(),
        }
    }

    /// Fails unless the operator confirms that a deployed group is no longer part of the federation.
    pub fn confirm_drop(
        &self,
        name: &str,
        address: &str,
        has_new_salt: bool,
    ) -> Result<(), CliError> {
        let (reason, remedy) = if has_new_salt {
            (
                "has another address with this file's `salt`",
                "restore the salt, or choose another file with --manifest",
            )
        } else {
            (
                "is no longer in the file",
                "restore its table and its name, because another name creates another group",
            )
        };
        let problem = format!("group {}, at {address}, {reason}", display::line(name));
        let effect = "It keeps its members and its money, but the relayer stops serving it";
        let is_confirmed = self.answers.drop.iter().any(|dropped| dropped == name);
        if is_confirmed || input::confirm(&format!("The {problem}. {effect}. Drop it?"))? {
            return Ok(());
        }
        Err(CliError::refused(format!(
            "{problem}: {remedy}. To drop it, add --drop {}. {effect}",
            display::shell_word(name)
        )))
    }

    /// Fails unless the operator wants a second group of this name.
    pub fn confirm_second_group(&self, name: &str, existing: &str) -> Result<(), CliError> {
        let problem = format!(
            "account has already created a group named {}, at {existing}",
            display::line(name)
        );
        let is_confirmed = self.answers.create_again.iter().any(|again| again == name);
        if is_confirmed || input::confirm(&format!("This {problem}. Create another?"))? {
            return Ok(());
        }
        Err(CliError::refused(format!(
            "this {problem}: name its manifest with --manifest. To create another, add --create-again {}",
            display::shell_word(name)
        )))
    }

    /// Returns whether to propose a change that might undo a vote. Call [`Self::check_answered`] before acting on it.
    pub fn proposes(
        &mut self,
        group: &str,
        change: &str,
        has_record: bool,
    ) -> Result<bool, CliError> {
        if let Some(resolution) = self.answers.conflicts {
            return Ok(resolution == Resolution::Propose);
        }
        let reason = if has_record {
            "both the file and the group have changed this value"
        } else {
            "no manifest records whether the file or the group has changed this value"
        };
        let conflict = format!(
            "{}: {reason}. With the file's value: {change}",
            display::line(group)
        );
        if stdin().is_terminal() {
            return input::confirm(&format!("{conflict}\nPropose that?"));
        }
        self.unanswered.push(conflict);
        Ok(false)
    }

    pub fn check_answered(&self) -> Result<(), CliError> {
        if self.unanswered.is_empty() {
            return Ok(());
        }
        Err(CliError::refused(format!(
            "the file might undo a vote. Add `--conflicts keep` to keep the groups' values, or `--conflicts propose` to \
             propose the file's. A terminal asks about each:\n  {}",
            self.unanswered.join("\n  ")
        )))
    }
}
