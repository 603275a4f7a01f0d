//! Checks the chair's and the secretary's signatures on a meeting's minutes.

use std::path::Path;

use folkmoot_api::msg::{SeatId, WalletSignature};
use folkmoot_protocol::minutes::signed_text;
use folkmoot_wallets::check_text_signature;
use serde::Deserialize;
use serde_json::Value;

use crate::display;

#[derive(Deserialize)]
struct Minutes {
    group: String,
    text: String,
    chair: Option<Signer>,
    secretary: Option<Signer>,
}

#[derive(Deserialize)]
struct Signer {
    seat: SeatId,
    /// In a joint meeting, the other group in which the signer has `seat`.
    home: Option<String>,
    message: String,
    signatures: Vec<WalletSignature>,
}

/// Returns the minutes' text and signers, or the reason that they are invalid. Returns `None` for any other file.
pub fn check(path: &Path, signed_by: Option<&str>) -> Option<Result<String, String>> {
    check_json(&folkmoot_input::read_file(path).ok()?, signed_by)
}

pub fn check_json(text: &str, signed_by: Option<&str>) -> Option<Result<String, String>> {
    let file: Value = serde_json::from_slice(text.as_bytes()).ok()?;
    file.get("chair").or_else(|| file.get("secretary"))?;
    Some(match serde_json::from_slice::<Minutes>(text.as_bytes()) {
        Ok(_) if signed_by.is_some() => {
            Err("no group account signs minutes: leave out --signed-by".to_owned())
        }
        Ok(minutes) => minutes.check(),
        Err(error) => Err(format!("the minutes can't be read: {error}")),
    })
}

impl Minutes {
    fn check(&self) -> Result<String, String> {
        let mut lines = vec![
            self.heading(),
            self.check_signer("chair", self.chair.as_ref())?,
            self.check_signer("secretary", self.secretary.as_ref())?,
            "Anyone can make a key: check that these keys belonged to the chair and the secretary."
                .to_owned(),
        ];
        lines.extend(self.text.lines().map(|line| format!("> {line}")));
        Ok(lines
            .iter()
            .map(|line| display::line(line))
            .collect::<Vec<_>>()
            .join("\n"))
    }

    /// Each signature covers the signer's own group. In a joint meeting, that can be a partner, and `group` could then
    /// be changed unnoticed.
    fn heading(&self) -> String {
        let group = &self.group;
        let mut signers = self.chair.iter().chain(&self.secretary);
        if signers.all(|signer| signer.home.as_ref().unwrap_or(group) == group) {
            format!("Minutes of group {group}.")
        } else {
            format!(
                "The file names group {group}, but the signatures don't prove that, because a signer belongs to another group."
            )
        }
    }

    fn check_signer(&self, office: &str, signer: Option<&Signer>) -> Result<String, String> {
        let signer = signer.filter(|signer| !signer.signatures.is_empty());
        let signer = signer.ok_or_else(|| format!("the {office} has not signed"))?;
        let seat = signer.seat;
        let home = signer.home.as_ref().unwrap_or(&self.group);
        let message = signed_text(home, seat, office, &self.text);
        if signer.message != message {
            return Err(format!("the file was changed after the {office} signed it"));
        }
        for signed in &signer.signatures {
            check_text_signature(signed, &message)
                .map_err(|error| format!("the {office}'s signature is invalid: {error}"))?;
        }
        let keys =
            display::locale().list(signer.signatures.iter().map(|one| one.wallet.to_string()));
        let member = match &signer.home {
            Some(home) => format!("member {seat} of group {home}"),
            None => format!("member {seat}"),
        };
        Ok(format!("Signed as {office} by {member}, with {keys}."))
    }
}
