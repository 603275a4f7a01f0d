//! Checks the length of functions, assuming rustfmt's layout.

/// The limit for any function that is not one flat `match`.
pub const MAX_LINES: usize = 70;
/// The most lines around a flat `match`, and in one of its arms.
const AROUND: usize = 40;
const ARM: usize = 20;

/// Returns the line number, name and length of each function that is too long.
pub fn too_long(text: &str) -> Vec<(usize, &str, usize)> {
    let lines: Vec<&str> = text.lines().collect();
    let mut found = Vec::new();
    for (start, line) in lines.iter().enumerate() {
        let Some(name) = name(line) else { continue };
        let Some(length) = length(&lines[start..], indent(line)) else {
            continue;
        };
        let body = &lines[start..start + length];
        if length > MAX_LINES && !is_flat_match(body, indent(line) + 4) {
            found.push((start + 1, name, length));
        }
    }
    found
}

/// Returns the function's name, if this line starts a function.
fn name(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let line = match line.strip_prefix("pub(") {
        Some(restricted) => restricted.split_once(')')?.1,
        None => line,
    };
    let (qualifiers, name) = line.split('(').next()?.rsplit_once("fn ")?;
    let known = ["pub", "const", "async", "unsafe", "extern"];
    let plain = qualifiers
        .split_whitespace()
        .all(|word| known.contains(&word));
    plain.then(|| name.split(['(', '<']).next().unwrap_or(name))
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Counts the lines of the block that starts at `lines[0]` and closes at the given indentation.
fn length(lines: &[&str], indent_of: usize) -> Option<usize> {
    let first = lines.first()?.trim_end();
    if first.ends_with(';') || first.ends_with('}') {
        return Some(1);
    }
    let closes = |line: &&str| {
        indent(line) == indent_of && matches!(line.trim(), "}" | "};" | "})" | "}?" | "})?")
    };
    let ends = |line: &&str| {
        closes(line) || (indent(line) == indent_of && line.trim_start().starts_with("}"))
    };
    let at = lines
        .iter()
        .skip(1)
        .position(|line| closes(line) || (ends(line) && !line.trim_end().ends_with('{')))?;
    Some(at + 2)
}

/// Whether nearly all of a function is one match with short arms.
fn is_flat_match(body: &[&str], inner: usize) -> bool {
    let Some(start) = body.iter().position(|line| {
        let line_of = line.trim_start();
        indent(line) == inner
            && line.trim_end().ends_with('{')
            && (line_of.starts_with("match ")
                || line_of.contains("(match ")
                || line_of.contains("= match "))
    }) else {
        return false;
    };
    let Some(length) = length(&body[start..], inner) else {
        return false;
    };
    let arms = &body[start + 1..start + length - 1];
    // An arm starts at any line with the arms' indentation, unless the line continues the previous arm.
    let begins = |line: &&str| {
        indent(line) == inner + 4 && !line.trim_start().starts_with(['}', ')', ']', '|'])
    };
    let mut long = 0_usize;
    let mut longest = 0_usize;
    for line in arms {
        long = if begins(line) { 1 } else { long + 1 };
        longest = longest.max(long);
    }
    body.len() - length <= AROUND && longest <= ARM
}

#[cfg(test)]
mod tests {
    use super::*;

    fn function(body: &str) -> String {
        format!("pub(crate) fn long(\n    a: u8,\n) {{\n{body}}}\n")
    }

    #[test]
    fn a_long_function_is_named() {
        let text = function(&"    step();\n".repeat(MAX_LINES));
        assert_eq!(too_long(&text), [(1, "long", MAX_LINES + 4)]);
        assert!(too_long(&function("    step();\n")).is_empty());
    }

    #[test]
    fn a_function_is_found_whatever_its_qualifiers() {
        for qualifiers in ["", "pub async ", "pub(super) async ", "pub(crate) const "] {
            assert_eq!(name(&format!("    {qualifiers}fn run<T>(")), Some("run"));
        }
    }

    #[test]
    fn a_flat_match_may_be_long_and_its_arms_may_not() {
        let flat = format!(
            "    match a {{\n{}    }}\n",
            "        1 => step(),\n".repeat(MAX_LINES)
        );
        assert!(too_long(&function(&flat)).is_empty());
        let deep = "            step();\n".repeat(MAX_LINES);
        let deep = format!("    match a {{\n        1 => {{\n{deep}        }}\n    }}\n");
        assert_eq!(too_long(&function(&deep)).len(), 1);
    }
}
