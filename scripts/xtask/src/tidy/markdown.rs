//! Finds broken relative links, anchors and repository paths in Markdown files.

use std::fs;
use std::path::Path;

/// Inline code that starts with one of these folders is treated as a path in the repository.
const FOLDERS: [&str; 8] = [
    "contracts",
    "localnet",
    "relayer",
    "scripts",
    "tests",
    ".ci",
    "docs",
    "schema",
];

/// Returns a message for each broken reference in `text`, which is the content of `file`.
///
/// Links to other sites are not checked, and neither is fenced code.
pub fn broken_references(root: &Path, file: &Path, text: &str) -> Vec<String> {
    let name = file.strip_prefix(root).unwrap_or(file).display();
    let mut broken = Vec::new();
    for (number, line) in prose(text) {
        let paths = line.split('`').skip(1).step_by(2);
        let paths = paths.filter_map(|code| check_path(root, code));
        let links = line.split('`').step_by(2).flat_map(link_targets);
        let links = links.filter_map(|target| check_link(file, text, target));
        broken.extend(
            paths
                .chain(links)
                .map(|problem| format!("{name}:{number}: {problem}")),
        );
    }
    broken
}

/// The lines outside fenced code, numbered from 1.
fn prose(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut fenced = false;
    (1..).zip(text.lines()).filter(move |(_, line)| {
        let is_fence = line.trim_start().starts_with("```");
        fenced ^= is_fence;
        !fenced && !is_fence
    })
}

/// The targets of `[text](target)` and `<img src="target">`.
fn link_targets(text: &str) -> impl Iterator<Item = &str> {
    [("](", [')', ' ']), (" src=\"", ['"', '"'])]
        .into_iter()
        .flat_map(move |(start, end)| {
            let rests = text.split(start).skip(1);
            rests.filter_map(move |rest| Some(rest.split_once(end)?.0))
        })
}

fn check_path(root: &Path, code: &str) -> Option<String> {
    let path = code.split("::").next()?;
    let (folder, _) = path.split_once('/')?;
    let is_literal = !path.contains([' ', '*', '<', '{', '$', '…']);
    (FOLDERS.contains(&folder) && is_literal && !root.join(path).exists())
        .then(|| format!("`{path}` does not exist"))
}

fn check_link(file: &Path, text: &str, target: &str) -> Option<String> {
    if target.contains("://") || target.starts_with("mailto:") {
        return None;
    }
    let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
    let linked = file.parent()?.join(path);
    if !linked.exists() {
        return Some(format!("broken link {target}: no such file"));
    }
    let found = match (path, anchor) {
        (_, "") => true,
        ("", _) => has_anchor(text, anchor),
        _ if path.ends_with(".md") => {
            fs::read_to_string(linked).is_ok_and(|text| has_anchor(&text, anchor))
        }
        _ => true,
    };
    (!found).then(|| format!("broken link {target}: no such heading"))
}

/// Builds anchors from headings as GitHub and mdBook do. A repeated heading gets `-1`, `-2` and so on.
fn has_anchor(text: &str, anchor: &str) -> bool {
    let mut seen = Vec::new();
    prose(text)
        .filter_map(|(_, line)| {
            let heading = line.strip_prefix('#')?.trim_start_matches('#');
            heading.strip_prefix(' ')
        })
        .any(|heading| {
            let slug = heading
                .trim()
                .to_lowercase()
                .replace(' ', "-")
                .replace(|c: char| !c.is_alphanumeric() && c != '-' && c != '_', "");
            let repeats = seen.iter().filter(|earlier| **earlier == slug).count();
            let matches = match repeats {
                0 => slug == anchor,
                _ => format!("{slug}-{repeats}") == anchor,
            };
            seen.push(slug);
            matches
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks `text` as if it were a page in this repository's docs folder.
    fn broken(text: &str) -> Vec<String> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        broken_references(&root, &root.join("docs/page.md"), text)
    }

    #[test]
    fn valid_references_pass() {
        let text = "# What's `new`?\n## Twice\n## Twice\n\
            [a](#whats-new) [b](#twice-1) [c](../ARCHITECTURE.md#architecture) [d](examples \"title\")\n\
            [e](https://example.org/x#y) `scripts/xtask/` `contracts/*/src` `[f](gone.md)`\n\
            ```\n[g](gone.md) `docs/gone.md`\n```\n";
        assert_eq!(broken(text), Vec::<String>::new());
    }

    #[test]
    fn broken_references_are_reported_with_their_line() {
        let text = "[`a`](gone.md)\n[b](../ARCHITECTURE.md#gone)\n```sh\n# comment\n```\n\
            [c](#comment)\n`docs/gone.md` <img src=\"gone.png\">\n";
        assert_eq!(
            broken(text),
            [
                "docs/page.md:1: broken link gone.md: no such file",
                "docs/page.md:2: broken link ../ARCHITECTURE.md#gone: no such heading",
                "docs/page.md:6: broken link #comment: no such heading",
                "docs/page.md:7: `docs/gone.md` does not exist",
                "docs/page.md:7: broken link gone.png: no such file",
            ]
        );
    }
}
