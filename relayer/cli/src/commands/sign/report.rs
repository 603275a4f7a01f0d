//! What `folkmoot sign` prints.

use std::path::PathBuf;

use clap::ValueEnum;
use folkmoot_api::wallet::Wallet;
use serde::Serialize;
use serde_json::Value;

use crate::output::{Report, indent};
use crate::signing::file::{Signable, SignedFile};
use crate::{CliError, Output, display, private_texts};

/// How a wallet signs. The values have no help of their own, which would spread each option over three lines.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    // An Ethereum wallet's typed data.
    Eip712,
    // An Ethereum wallet's `personal_sign`.
    Eip191,
    // A Cosmos wallet's `signArbitrary`.
    Adr036,
    Passkey,
}

/// The report for a file: the messages to sign, and who has signed so far.
#[derive(Debug, Serialize)]
pub struct ToSign {
    chain: String,
    group: String,
    what: String,
    expires: u64,
    text: String,
    challenge: String,
    digest: String,
    typed_data: Value,
    signed_by: Vec<Wallet>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<PathBuf>,
    #[serde(skip)]
    exactly: Option<Format>,
}

pub fn report(
    file: &SignedFile,
    signable: Signable,
    signed_by: Vec<Wallet>,
    path: Option<PathBuf>,
    exactly: Option<Format>,
) -> ToSign {
    private_texts::look_in(&file.group);
    ToSign {
        chain: file.chain.clone(),
        group: file.group.clone(),
        what: file.words(),
        expires: file.expires(),
        challenge: signable.challenge(),
        digest: hex::encode(signable.digest),
        text: signable.text,
        typed_data: signable.typed_data,
        signed_by,
        file: path,
        exactly,
    }
}

/// Formats JSON with only ASCII characters, so that terminals and copying can't change it.
fn ascii_json(value: &Value) -> String {
    let mut ascii = String::new();
    for character in serde_json::to_string_pretty(value)
        .unwrap_or_default()
        .chars()
    {
        if character.is_ascii() {
            ascii.push(character);
            continue;
        }
        for unit in character.encode_utf16(&mut [0; 2]) {
            ascii.push_str(&format!("\\u{unit:04x}"));
        }
    }
    ascii
}

impl ToSign {
    /// A message for a wallet keeps its references, because the signature covers them.
    pub fn print(&self, output: &mut Output) -> Result<(), CliError> {
        match self.exactly {
            Some(_) => output.print_verbatim(self),
            None => output.print(self),
        }
    }
}

impl Report for ToSign {
    fn words(&self) -> String {
        match self.exactly {
            Some(Format::Eip712) => return ascii_json(&self.typed_data),
            Some(Format::Eip191 | Format::Adr036) => return self.text.clone(),
            Some(Format::Passkey) => {
                return format!("{}\n\nChallenge: {}", self.text, self.challenge);
            }
            None => {}
        }
        let mut lines = vec![
            display::line(&self.what),
            indent(&self.text),
            format!(
                "It can be submitted until {}.",
                display::instant(self.expires)
            ),
        ];
        match self.signed_by.as_slice() {
            [] => lines.push("Nobody has signed it yet.".to_owned()),
            wallets => lines.extend(wallets.iter().map(|wallet| format!("Signed by {wallet}."))),
        }
        if let Some(path) = &self.file {
            let path = path.display();
            lines.push(format!(
                "Saved to {path}. Add signatures with `folkmoot sign add {file}`, and submit it with `folkmoot carry \
                 {file}`.",
                file = display::shell_word(&path)
            ));
        }
        lines.join("\n")
    }
}
