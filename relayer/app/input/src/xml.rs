//! Parses XML from an upload, with limits on its depth and size.

use roxmltree::{Document, Node, ParsingOptions};

/// The parser recurses into elements, so a deeper document could overflow the stack.
const MAX_DEPTH: usize = 48;
const MAX_NODES: u32 = 2_000_000;

/// Parses a document without a DTD. An error is the line of the fault.
pub fn parse(text: &str) -> Result<Document<'_>, usize> {
    if is_too_deep(text) {
        return Err(1);
    }
    let options = ParsingOptions {
        nodes_limit: MAX_NODES,
        ..ParsingOptions::default()
    };
    Document::parse_with_options(text, options).map_err(|error| match error {
        roxmltree::Error::UnclosedRootNode | roxmltree::Error::UnexpectedEndOfStream => {
            text.lines().count()
        }
        _ => error.pos().row as usize,
    })
}

fn is_too_deep(mut rest: &str) -> bool {
    let mut depth = 0_usize;
    while let Some((_, tag)) = rest.split_once('<') {
        let mut sections = [("!--", "-->"), ("![CDATA[", "]]>"), ("?", "?>")].into_iter();
        let section = sections.find_map(|(start, end)| Some((tag.strip_prefix(start)?, end)));
        if let Some((content, end)) = section {
            rest = content.split_once(end).map_or("", |(_, after)| after);
            continue;
        }
        let (tag, after) = tag.split_at(end_of_tag(tag));
        if tag.starts_with('/') {
            depth = depth.saturating_sub(1);
        } else if !tag.ends_with('/') {
            depth += 1;
        }
        if depth > MAX_DEPTH {
            return true;
        }
        rest = after;
    }
    false
}

/// Finds the first `>` outside an attribute's value.
fn end_of_tag(tag: &str) -> usize {
    let mut quote = None;
    let end = tag.bytes().position(|byte| {
        match quote {
            None if b"\"'".contains(&byte) => quote = Some(byte),
            Some(open) if open == byte => quote = None,
            _ => {}
        }
        quote.is_none() && byte == b'>'
    });
    end.unwrap_or(tag.len())
}

/// Returns the child elements with a name, in any namespace.
pub fn children<'a, 'text>(
    node: Node<'a, 'text>,
    name: &'static str,
) -> impl Iterator<Item = Node<'a, 'text>> {
    (node.children()).filter(move |child| child.tag_name().name() == name)
}

/// Follows a path such as `Acct/Id/IBAN`, taking the first child at each step.
pub fn find<'a, 'text>(node: Node<'a, 'text>, path: &'static str) -> Option<Node<'a, 'text>> {
    (path.split('/')).try_fold(node, |parent, name| children(parent, name).next())
}

/// Returns the text at the first of the paths that has any.
pub fn text<'a>(node: Node<'a, '_>, paths: &[&'static str]) -> Option<&'a str> {
    let texts = paths.iter().filter_map(|path| find(node, path)?.text());
    texts.map(str::trim).find(|text| !text.is_empty())
}

/// Returns an attribute in any namespace.
pub fn attribute<'a>(node: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let found = node.attributes().find(|attribute| attribute.name() == name);
    found.map(|attribute| attribute.value())
}
