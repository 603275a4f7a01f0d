//! Parses voting rules and quorums.

use folkmoot_rules::{Base, Count, Preset, Ratio, Rule, Threshold};
use folkmoot_services::rules::{is_below_half, parse_share};

use super::error::{ParseError, invalid};

/// Parses the name of a voting rule, or the share of the Yes and No votes that must be Yes. In a name, hyphens and
/// underscores are interchangeable.
pub fn rule(text: &str) -> Result<Rule, ParseError> {
    if let Ok(preset) = text.replace('-', "_").parse::<Preset>() {
        return Ok(preset.rule());
    }
    let Some(threshold) = share(text) else {
        let names = Preset::ALL.map(|preset| preset.as_str().replace('_', "-"));
        let expected = format!(
            "choose from {}, or write a share from 50% to 100%, such as 60% or 3/5",
            names.join(", ")
        );
        return Err(invalid("rule", text, expected));
    };
    if is_below_half(threshold) {
        let expected = "it must be at least 50%, or else a minority could decide";
        return Err(invalid("rule", text, expected));
    }
    Ok(Rule::Threshold(Threshold {
        quorum: Ratio::HALF,
        threshold,
        // At exactly one half, a tie must not pass.
        strict: threshold.reached_by(1, 2),
        base: Base::Cast,
        count: Count::Weight,
    }))
}

/// Parses the share of the electorate that must take part.
pub fn quorum(text: &str) -> Result<Ratio, ParseError> {
    let expected = "write a share such as 3/5 or 60%, of at most 100%";
    share(text).ok_or_else(|| invalid("quorum", text, expected))
}

/// Refuses a bare number, because 0.6 could mean 60% or 0.6%.
fn share(text: &str) -> Option<Ratio> {
    match text.split_once('/') {
        Some((part, whole)) if !text.contains('%') => {
            Ratio::new(part.trim().parse().ok()?, whole.trim().parse().ok()?).ok()
        }
        _ if text.contains('%') => parse_share(text),
        _ => None,
    }
}
