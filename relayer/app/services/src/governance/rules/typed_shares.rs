//! Reads a share of the votes as people type it.

use folkmoot_rules::Ratio;

/// A percentage has at most two decimals.
const WHOLE: u64 = 10_000;

/// Returns the numerator and the denominator of `62.5%`, `2/3` or `66 2/3%`.
fn parse_fraction(typed: &str) -> Option<(u64, u64)> {
    let number = |text: &str| text.trim().parse::<u16>().ok().map(u64::from);
    // Text from a document often has no-break spaces.
    let spaced = typed.replace(char::is_whitespace, " ");
    let mut text = spaced.replace('%', "").replace(',', ".");
    for (symbol, fraction) in [
        ('½', " 1/2"),
        ('⅓', " 1/3"),
        ('⅔', " 2/3"),
        ('¼', " 1/4"),
        ('¾', " 3/4"),
    ] {
        text = text.replace(symbol, fraction);
    }
    match text.replace(' ', "").as_str() {
        // Read literally, these would make two of three voters too few.
        "66.67" | "66.7" => return Some((2, 3)),
        "33.33" | "33.3" => return Some((1, 3)),
        "50+1" => return Some((WHOLE / 2 + 1, WHOLE)),
        _ => {}
    }
    let text = text.trim();
    let Some((part, whole)) = text.split_once('/') else {
        let (units, decimals) = text.split_once('.').unwrap_or((text, ""));
        let scale = [100, 1_000, WHOLE].get(decimals.len()).copied()?;
        return Some((number(&format!("{units}{decimals}"))?, scale));
    };
    let whole = number(whole)?;
    match part.trim().split_once([' ', '-']) {
        Some((percent, part)) => Some((number(percent)? * whole + number(part)?, 100 * whole)),
        // `1/2%` could mean 50% or 0.5%.
        None if typed.contains('%') => None,
        None => Some((number(part)?, whole)),
    }
}

/// Reads a percentage or a fraction. Zero stands for no minimum.
pub fn parse_share(typed: &str) -> Option<Ratio> {
    let (part, whole) = parse_fraction(typed)?;
    if part == 0 && whole > 0 {
        return Some(Ratio::LEAST);
    }
    let share = Ratio::new(part, whole).ok()?;
    // Ratios are equal only if both of their numbers are, and these have names.
    let mut named = [
        Ratio::new(1, 3).ok()?,
        Ratio::HALF,
        Ratio::TWO_THIRDS,
        Ratio::THREE_QUARTERS,
        Ratio::ONE,
    ]
    .into_iter();
    let same = named.find(|named| named.numerator() * whole == named.denominator() * part);
    Some(same.unwrap_or(share))
}
