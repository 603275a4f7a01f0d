//! Translates the names and descriptions that presets write into a charter, which the chain stores in English.

use crate::catalog::Language;
use crate::say;
use crate::words::Words;

/// The presets' name for the procedure that changes the rules. It is reworded in English too.
const FOUNDATIONS: &str = "foundations";

impl Words {
    /// Translates a preset's name for a procedure or a role, or its description of a role. Any other text is returned
    /// unchanged, so the result is still untrusted.
    pub fn preset_text(&self, text: &str) -> String {
        let key = key_of(text);
        let is_translated = self.language != Language::English
            && self.knows(&key)
            && say!(Self::default(), key) == text;
        if is_translated || text == FOUNDATIONS {
            say!(self, key)
        } else {
            text.to_owned()
        }
    }

    /// Like [`Words::preset_text`], but the result is safe to show on one line.
    pub fn preset_label(&self, text: &str) -> String {
        self.foreign(&self.preset_text(text))
    }

    /// Puts the name of a procedure or a role in quotation marks, translated if it comes from a preset.
    pub fn quoted_name(&self, name: &str) -> String {
        self.quoted(&self.preset_text(name))
    }
}

fn key_of(text: &str) -> String {
    let words = text.split([' ', ',', '\'']).filter(|word| !word.is_empty());
    format!("preset-text-{}", words.collect::<Vec<_>>().join("-"))
}
