//! Sends a detail's key and values to another server, whose members may read another language.

use serde_json::{Map, Value, json};

use crate::Detail;
use crate::sentences::{SENTENCES, variables};

/// How deeply another server may nest details. Each level can double the length of the text.
const MAX_DEPTH: usize = 5;

impl Detail {
    /// Returns `{"key": …, "values": {…}}`, or only the text if there is no key.
    pub fn to_parts(&self) -> Value {
        let Some(key) = self.key() else {
            return self.as_str().into();
        };
        let mut values = Map::new();
        for (name, value) in self.values() {
            values.insert((*name).to_owned(), value.to_parts());
        }
        json!({ "key": key, "values": values })
    }

    /// Reads what [`Detail::to_parts`] wrote on another server. The result has only the English text if that server's
    /// release sends no parts, or has other sentences.
    pub fn from_parts(english: &str, parts: &Value) -> Self {
        match read(parts, MAX_DEPTH) {
            Some(detail) if detail == english => detail,
            _ => english.into(),
        }
    }
}

fn read(parts: &Value, depth: usize) -> Option<Detail> {
    if let Some(text) = parts.as_str() {
        return Some(text.into());
    }
    let depth = depth.checked_sub(1)?;
    let (&key, &sentence) = SENTENCES.get_key_value(parts["key"].as_str()?)?;
    let mut values = Vec::new();
    for name in variables(sentence) {
        values.push((name, read(&parts["values"][name], depth)?));
    }
    Some(Detail::keyed(key, values))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::detail;

    #[test]
    fn nested_keys_reach_another_server() {
        let period = detail!("period", start = "noon", end = "{ $start }");
        let sent = detail!("period-empty", period);
        assert_eq!(
            sent,
            "the period from noon to { $start } does not end after its start"
        );
        let received = Detail::from_parts(&sent, &sent.to_parts());
        assert_eq!(received.key(), Some("period-empty"));
        assert_eq!(received.values()[0].1.key(), Some("period"));
    }

    #[test]
    fn parts_that_do_not_give_the_text_are_ignored() {
        for parts in [
            Value::Null,
            json!({ "key": "of-a-later-release", "values": {} }),
            json!({ "key": "period-empty", "values": {} }),
            detail!("relayer-starting").to_parts(),
        ] {
            let received = Detail::from_parts("it is taken", &parts);
            assert_eq!(received, "it is taken");
            assert_eq!(received.key(), None);
        }
    }
}
