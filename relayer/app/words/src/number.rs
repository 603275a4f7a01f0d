//! Formats percentages and decimals, without rounding.

use folkmoot_rules::UNITS_PER_WEIGHT;

use crate::say;
use crate::words::Words;

impl Words {
    /// Formats a share as a percentage. If it isn't exact, it is truncated to two decimals and followed by an ellipsis.
    pub fn percentage(&self, part: u128, whole: u128) -> String {
        say!(
            self,
            "percentage",
            number = self.percent_figure(part, whole)
        )
    }

    fn percent_figure(&self, part: u128, whole: u128) -> String {
        let Some(scaled) = part.checked_mul(10_000).filter(|_| whole > 0) else {
            return "–".to_owned();
        };
        let hundredths = (scaled / whole).to_string();
        match scaled % whole {
            0 => self.decimal(&hundredths, 2, 0),
            _ => format!("{}…", self.decimal(&hundredths, 2, 2)),
        }
    }

    /// Formats a size in kB or MB, with a decimal below 100 MB. It rounds up, so that only 0 bytes appear as 0 kB.
    pub fn size(&self, bytes: u64) -> String {
        let tenths = bytes.div_ceil(100_000);
        match bytes {
            ..1_000_000 => say!(self, "host-kilobytes", count = bytes.div_ceil(1_000)),
            ..100_000_000 if !tenths.is_multiple_of(10) => {
                let megabytes = format!("{}{}{}", tenths / 10, self.decimal_mark(), tenths % 10);
                say!(self, "host-megabytes", count = megabytes)
            }
            _ => say!(self, "host-megabytes", count = bytes.div_ceil(1_000_000)),
        }
    }

    /// Formats tally units as a weight, with as many decimals as it needs.
    pub fn weight(&self, units: u128) -> String {
        self.decimal(&units.to_string(), UNITS_PER_WEIGHT.ilog10() as usize, 0)
    }

    /// Inserts a decimal mark before the last `decimals` digits. Trailing zeros are dropped, but `least` decimals are
    /// kept.
    pub(crate) fn decimal(&self, digits: &str, decimals: usize, least: usize) -> String {
        let digits = format!("{digits:0>width$}", width = decimals + 1);
        let (whole, fraction) = digits.split_at(digits.len() - decimals);
        match fraction
            .trim_end_matches('0')
            .len()
            .max(least.min(decimals))
        {
            0 => whole.to_owned(),
            shown => say!(
                self,
                "decimal",
                whole = whole,
                fraction = &fraction[..shown]
            ),
        }
    }
}
