//! A minimal Rust lexer, which is just enough to find paths.

/// Splits source code into words, `::` and single punctuation characters. Comments, strings and character literals are
/// dropped.
pub fn tokenize(mut text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    while let Some(first) = text.chars().next() {
        if let Some(rest) = skip_comment(text).or_else(|| skip_literal(text)) {
            text = rest;
            continue;
        }
        let length = if text.starts_with("::") {
            2
        } else if is_word_char(first) {
            text.find(|c| !is_word_char(c)).unwrap_or(text.len())
        } else {
            first.len_utf8()
        };
        let (token, rest) = text.split_at(length);
        if !first.is_whitespace() {
            tokens.push(token);
        }
        text = rest;
    }
    tokens
}

pub fn is_word_char(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// If `text` starts with a comment, returns the text after it.
fn skip_comment(text: &str) -> Option<&str> {
    if text.starts_with("//") {
        return Some(after(text, "\n"));
    }
    Some(after(text.strip_prefix("/*")?, "*/"))
}

/// If `text` starts with a string or character literal, returns the text after it.
fn skip_literal(text: &str) -> Option<&str> {
    let text = text.strip_prefix(['b', 'c']).unwrap_or(text);
    if let Some(raw) = text.strip_prefix('r') {
        let body = raw.trim_start_matches('#').strip_prefix('"')?;
        let (hashes, _) = raw.split_once('"')?;
        return Some(after(body, &format!("\"{hashes}")));
    }
    let mut chars = text.chars();
    let quote = chars.next().filter(|c| matches!(c, '"' | '\''))?;
    let body = chars.as_str();
    let is_lifetime = quote == '\'' && !body.starts_with('\\') && body.chars().nth(1) != Some('\'');
    if is_lifetime {
        return None;
    }
    while let Some(c) = chars.next() {
        if c == '\\' {
            chars.next();
        } else if c == quote {
            break;
        }
    }
    Some(chars.as_str())
}

fn after<'a>(text: &'a str, delimiter: &str) -> &'a str {
    text.split_once(delimiter).map_or("", |(_, rest)| rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_literals_are_dropped() {
        let text = r##"a::b // c
            /* d */ "e \" // f" r#"g " h"# b"i" '"' '\'' '{' crate"##;
        assert_eq!(tokenize(text), ["a", "::", "b", "crate"]);
    }

    #[test]
    fn a_lifetime_does_not_start_a_literal() {
        assert_eq!(tokenize("<'a, 'b>").join(" "), "< ' a , ' b >");
    }
}
