//! Keeps email addresses out of the member names in the contract's JSON format.

use serde_json::Value;

use super::{Document, DocumentError};
use crate::members::{has_email, has_full_email};

impl Document {
    /// Checks the name of every new or changed seat, however deeply it is nested. Messages for other contracts are skipped.
    ///
    /// # Errors
    /// A name, which would be public, contains an email address.
    pub fn check_member_names(&self) -> Result<(), DocumentError> {
        let Some(mut path) = find_email("", &self.value) else {
            return Ok(());
        };
        path.reverse();
        Err(self.locate(DocumentError {
            line: None,
            path,
            message: "a member's name contains an email address: names are public, so leave out the email address".to_owned(),
        }))
    }
}

/// Returns the path of the first name with an email address, innermost key first. `key` is the key of `value`.
fn find_email(key: &str, value: &Value) -> Option<Vec<String>> {
    let below = |key: &str, value: &Value| {
        let mut path = find_email(key, value)?;
        path.push(key.to_owned());
        Some(path)
    };
    match value {
        _ if key == "msg" => None,
        _ if is_seat_with_email(key, value) => Some(vec!["name".to_owned()]),
        Value::Object(table) => table.iter().find_map(|(key, value)| below(key, value)),
        Value::Array(items) => {
            let mut items = items.iter().enumerate();
            items.find_map(|(index, item)| below(&index.to_string(), item))
        }
        _ => None,
    }
}

fn is_seat_with_email(key: &str, value: &Value) -> bool {
    let name = crate::clean(value["name"].as_str().unwrap_or_default());
    match value["holder"].as_object() {
        Some(holder) if holder.keys().any(|kind| kind.eq_ignore_ascii_case("keys")) => {
            has_email(&name)
        }
        Some(_) => has_full_email(&name),
        // The seat may belong to a group, which can be called `bikes@work`.
        None => key.eq_ignore_ascii_case("change_seat") && has_full_email(&name),
    }
}
