//! Finds the rows and sheets that a spreadsheet hides. `calamine` doesn't report hidden rows.

use std::collections::BTreeSet;
use std::io::{self, Cursor};

use roxmltree::Node;
use zip::ZipArchive;

use crate::xml;

/// Returns the indexes of a sheet's hidden rows. The caller has checked the archive's unpacked size.
pub(crate) fn xlsx_rows(file: &[u8], sheet: &str) -> Option<BTreeSet<usize>> {
    let mut archive = ZipArchive::new(Cursor::new(file)).ok()?;
    let mut read = |path: &str| io::read_to_string(archive.by_name(path).ok()?).ok();
    let id = look_up(&read("xl/workbook.xml")?, ("name", sheet), "id")?;
    let target = look_up(&read("xl/_rels/workbook.xml.rels")?, ("Id", &id), "Target")?;
    let content = match target.strip_prefix('/') {
        Some(path) => read(path)?,
        None => read(&format!("xl/{target}"))?,
    };
    let mut hidden = BTreeSet::new();
    let mut number = 0_usize;
    // A tree of the whole sheet would take many times its size in memory.
    for (tag, _) in content.split('<').filter_map(|rest| rest.split_once('>')) {
        let mut parts = tag.trim_end_matches('/').split_ascii_whitespace();
        let name = parts.next().unwrap_or_default();
        if name.starts_with('/') || name.rsplit(':').next() != Some("row") {
            continue;
        }
        let value = |key: &str| {
            let quoted = parts.clone().find_map(|part| part.strip_prefix(key))?;
            Some(quoted.trim_matches(['"', '\'']))
        };
        let stated = value("r=").and_then(|digits| digits.parse().ok());
        number = stated.unwrap_or(number.saturating_add(1));
        if matches!(value("hidden="), Some("1" | "true")) {
            hidden.insert(number.saturating_sub(1));
        }
    }
    Some(hidden)
}

/// Returns the attribute `wanted` of the first element whose attribute `key` has this value.
fn look_up(text: &str, (key, value): (&str, &str), wanted: &str) -> Option<String> {
    let document = xml::parse(text).ok()?;
    let mut elements = document
        .descendants()
        .filter(|node| xml::attribute(*node, key) == Some(value));
    elements
        .find_map(|node| xml::attribute(node, wanted))
        .map(str::to_owned)
}

/// Returns the names of the styles that hide a sheet of an `.ods` file.
pub(crate) fn ods_styles<'a>(root: Node<'a, '_>) -> BTreeSet<&'a str> {
    let styles = xml::children(root, "automatic-styles").flat_map(|all| all.children());
    let hiding = styles.filter(|style| {
        xml::children(*style, "table-properties")
            .any(|properties| xml::attribute(properties, "display") == Some("false"))
    });
    hiding
        .filter_map(|style| xml::attribute(style, "name"))
        .collect()
}
