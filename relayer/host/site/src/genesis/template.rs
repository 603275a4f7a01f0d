//! The genesis file that `wasmd init` writes. It supplies the defaults of whichever wasmd release the network runs.

use std::path::{Path, PathBuf};

use folkmoot_input::document::{self, Format};
use serde_json::Value;

use super::GenesisError;
use crate::SiteError;

/// Lists in `app_state` that the export would replace or contradict.
const MUST_BE_EMPTY: [&str; 6] = [
    "auth/accounts",
    "bank/balances",
    "genutil/gen_txs",
    "staking/validators",
    "wasm/codes",
    "wasm/contracts",
];

/// A genesis document that is being filled in.
pub(super) struct Template {
    path: PathBuf,
    document: Value,
}

impl Template {
    /// Reads a template, and refuses one that already has accounts, validators or contracts.
    pub fn read(path: &Path) -> Result<Self, GenesisError> {
        let text = folkmoot_input::read_file(path).map_err(SiteError::file(path))?;
        let document = document::parse(Format::Json, &text);
        let mut template = Self {
            document: document.map_err(|error| invalid(path, error.to_string()))?,
            path: path.to_owned(),
        };
        for list in MUST_BE_EMPTY {
            let pointer = format!("/app_state/{list}");
            let entries = template.field(&pointer)?.as_array();
            if entries.is_some_and(|entries| !entries.is_empty()) {
                return Err(invalid(path, format!("{pointer} is not empty")));
            }
        }
        Ok(template)
    }

    /// Replaces the field at a JSON pointer. A missing field is an error, because wasmd would not know it.
    pub fn set(&mut self, pointer: &str, value: Value) -> Result<(), GenesisError> {
        self.field(pointer).map(|field| *field = value)
    }

    /// Replaces fields by their path below `app_state`.
    pub(crate) fn set_all<const N: usize>(
        &mut self,
        fields: [(&str, Value); N],
    ) -> Result<(), GenesisError> {
        let mut fields = fields.into_iter();
        fields.try_for_each(|(path, value)| self.set(&format!("/app_state/{path}"), value))
    }

    pub fn document(&self) -> &Value {
        &self.document
    }

    fn field(&mut self, pointer: &str) -> Result<&mut Value, GenesisError> {
        let field = self.document.pointer_mut(pointer);
        field.ok_or_else(|| invalid(&self.path, format!("it has no {pointer}")))
    }
}

fn invalid(path: &Path, reason: String) -> GenesisError {
    GenesisError::Template {
        path: path.to_owned(),
        reason,
    }
}
