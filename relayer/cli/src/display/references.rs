//! Finds and replaces the references to private texts in a report.

use folkmoot_protocol::reference::Reference;

const PREFIX: &str = "private:";
const LENGTH: usize = PREFIX.len() + 64;

/// Returns each reference with its offset in bytes.
pub fn find(report: &str) -> impl Iterator<Item = (usize, &str)> {
    report.match_indices(PREFIX).filter_map(|(start, _)| {
        let reference = report.get(start..start + LENGTH)?;
        Reference::parse(reference).map(|_| (start, reference))
    })
}

/// A replacement is never searched for further references.
pub fn replace(report: &str, text_of: impl Fn(&str) -> String) -> String {
    let mut replaced = String::new();
    let mut copied = 0;
    for (start, reference) in find(report) {
        replaced.push_str(report.get(copied..start).unwrap_or_default());
        replaced.push_str(&text_of(reference));
        copied = start + LENGTH;
    }
    replaced + report.get(copied..).unwrap_or_default()
}

/// Adds a name or another title to a new proposal's title, unless it is private. A reference in a title can't be read.
pub fn title_with(title: String, separator: &str, quoted: &str) -> String {
    match Reference::parse(quoted) {
        Some(_) => title,
        None => format!("{title}{separator}{quoted}"),
    }
}
