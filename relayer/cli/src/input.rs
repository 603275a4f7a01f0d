//! Reads the text, JSON and TOML that people give to commands.

use std::io::{self, IsTerminal, stdin};
use std::path::Path;

use folkmoot_api::charter::{CharterSpec, UPSTREAM};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_input::document::{Document, DocumentError, Format};
use folkmoot_input::{clean, read_file};
use folkmoot_services::rules::{LowShare, RuleId};
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use crate::{CliError, display, output};

/// Keys whose values are never cleaned: messages for other contracts, which may be signed, salts and file names.
const VERBATIM: [&str; 4] = ["msg", "salt", "members_file", "charter_file"];

/// Reads a text file and removes invisible characters. Use [`read_exact`] for anything signed.
pub fn read_text(path: &Path) -> Result<String, CliError> {
    read_exact(path).map(|text| clean(&text))
}

/// Reads a text file, and keeps its invisible characters.
pub fn read_exact(path: &Path) -> Result<String, CliError> {
    read_file(path).map_err(CliError::file(path))
}

/// Reads a JSON file that a person may have written. `what` names its content in errors.
pub fn read_json<T: DeserializeOwned>(path: &Path, what: &'static str) -> Result<T, CliError> {
    read_document(path, Format::Json, what, read_checked)
}

/// Like [`read_json`], for JSON in an argument.
pub fn parse_json<T: DeserializeOwned>(text: &str) -> Result<T, DocumentError> {
    read_checked(&Document::parse(Format::Json, text)?)
}

fn read_checked<T: DeserializeOwned>(document: &Document) -> Result<T, DocumentError> {
    let content = document.read()?;
    document.check_member_names()?;
    Ok(content)
}

/// Reads a TOML or JSON file that a person may have written.
pub fn read_document<T>(
    path: &Path,
    format: Format,
    what: &'static str,
    read: impl FnOnce(&Document) -> Result<T, DocumentError>,
) -> Result<T, CliError> {
    let document = Document::parse(format, &read_exact(path)?);
    document
        .and_then(|document| read(&document.cleaned(&VERBATIM)))
        .map_err(|error| CliError::Content {
            path: path.to_owned(),
            what,
            reason: error.to_string(),
        })
}

/// Prints a warning about a file on stderr.
pub fn warn(path: &Path, text: &str) {
    let text = display::line(&format!("{}: {text}", path.display()));
    output::print_stderr(&format!("{}{text}", output::warn("warning: ")));
}

/// Reads a charter from a JSON file: a bare charter, the output of `charter show --json`, or a group file.
pub fn read_charter(path: &Path) -> Result<CharterSpec, CliError> {
    let charter: CharterSpec = read_document(path, Format::Json, "rules file", |file| {
        file.read_nested("charter")
    })?;
    warn_of_low_shares(path, &charter);
    Ok(charter)
}

/// Like [`read_charter`], and also reads the special rules in the output of `charter show --json`.
pub fn read_rules(path: &Path) -> Result<(CharterSpec, SpecialRules), CliError> {
    #[derive(serde::Deserialize)]
    struct Shown {
        #[serde(default)]
        special_rules: SpecialRules,
    }

    let (charter, shown) = read_document(path, Format::Json, "rules file", |file| {
        Ok((file.read_nested("charter")?, file.read::<Shown>()?))
    })?;
    warn_of_low_shares(path, &charter);
    Ok((charter, shown.special_rules))
}

/// Warns of rules that let a minority decide. A file has exact ratios, so they aren't refused.
pub fn warn_of_low_shares(path: &Path, charter: &CharterSpec) {
    for (rule, share) in LowShare::in_rules(charter, &[]) {
        let name = match &rule {
            RuleId::Procedure(name) | RuleId::SpecialRule(name) => name.as_str(),
            RuleId::JointVote => UPSTREAM,
        };
        warn(
            path,
            &format!("{name}: {}", share.warning(display::locale())),
        );
    }
}

/// Reads a secret from a file, a hidden prompt or one line of standard input. An error leaves out the path, in case the
/// secret itself was typed there.
pub fn read_secret(file: Option<&Path>, prompt: &str) -> io::Result<Zeroizing<String>> {
    Ok(Zeroizing::new(match file {
        Some(path) => read_file(path)?,
        None if stdin().is_terminal() => rpassword::prompt_password(prompt)?,
        None => stdin().lines().next().transpose()?.unwrap_or_default(),
    }))
}

/// Asks for a vote, which would stay in the shell's history as an argument. Without a terminal, it reads one line.
pub fn read_vote(prompt: &str) -> Result<Zeroizing<String>, CliError> {
    let answer = read_secret(None, prompt);
    let answer = answer.map_err(|error| CliError::other("can't read your vote", error))?;
    if answer.trim().is_empty() {
        return Err(CliError::refused("no vote was entered, so none was cast"));
    }
    Ok(answer)
}

/// Asks a yes-or-no question. Without a terminal, the answer is no.
pub fn confirm(question: &str) -> Result<bool, CliError> {
    let mut answer = String::new();
    if stdin().is_terminal() {
        output::print_stderr(&format!("{question} [y/N]"));
        let read = stdin().read_line(&mut answer);
        read.map_err(|error| CliError::other("can't read your answer", error))?;
    }
    Ok(matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"))
}
