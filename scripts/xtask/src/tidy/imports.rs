//! Finds the module declarations and imports in a Rust file, ignoring `#[cfg(test)]` items.

use super::lexer::{is_word_char, tokenize};

/// The segments of a path such as `a::b::C`.
pub type ItemPath = Vec<String>;

type Tokens<'a> = &'a [&'a str];

/// One path from a `use`, or a path in the code that starts with `crate::` or `super::`.
pub struct Import {
    /// The module in which the path appears, from the crate root.
    pub scope: ItemPath,
    /// The path as it is written.
    pub path: ItemPath,
    /// For a `use` with any `pub` visibility, the name that it exports.
    pub exported_as: Option<String>,
}

#[derive(Default)]
pub struct Outline {
    /// The modules that are declared as `mod name;`, from the crate root.
    pub submodules: Vec<ItemPath>,
    pub imports: Vec<Import>,
}

impl Outline {
    /// Parses `text`, which is the file of `module`.
    pub fn parse(module: &[String], text: &str) -> Self {
        let tokens = tokenize(text);
        let mut rest = tokens.as_slice();
        let mut outline = Self::default();
        let mut scope = module.to_vec();
        // For each open brace, the length of `scope` outside it.
        let mut braces = Vec::new();
        loop {
            rest = match rest {
                [] => return outline,
                ["#", "[", "cfg", "(", "test", ")", "]", item @ ..] => skip_item(item),
                ["mod", name, ";", tail @ ..] => {
                    outline.submodules.push(child(&scope, name));
                    tail
                }
                ["mod", name, "{", tail @ ..] => {
                    braces.push(scope.len());
                    scope.push((*name).to_owned());
                    tail
                }
                ["{", tail @ ..] => {
                    braces.push(scope.len());
                    tail
                }
                ["}", tail @ ..] => {
                    scope.truncate(braces.pop().unwrap_or(module.len()));
                    tail
                }
                ["pub", tail @ ..] => match skip_restriction(tail) {
                    ["use", tree @ ..] => outline.use_tree(&scope, &[], tree, true),
                    item => item,
                },
                // A `use<…>` bound is not an import.
                ["use", "<", tail @ ..] => tail,
                ["use", tree @ ..] => outline.use_tree(&scope, &[], tree, false),
                ["crate" | "super", "::", ..] => outline.inline_path(&scope, rest),
                [_, tail @ ..] => tail,
            };
        }
    }

    /// Records each path in a `use` tree, and returns the tokens after the tree.
    fn use_tree<'a>(
        &mut self,
        scope: &[String],
        prefix: &[String],
        mut tokens: Tokens<'a>,
        is_public: bool,
    ) -> Tokens<'a> {
        let mut path = prefix.to_vec();
        let mut alias = None;
        loop {
            tokens = match tokens {
                [] | ["," | "}" | ";", ..] => break,
                ["::", tail @ ..] => tail,
                ["as", name, tail @ ..] => {
                    alias = Some((*name).to_owned());
                    tail
                }
                ["{", list @ ..] => {
                    let mut tail = self.use_tree(scope, &path, list, is_public);
                    while let [",", more @ ..] = tail {
                        tail = self.use_tree(scope, &path, more, is_public);
                    }
                    return tail.get(1..).unwrap_or_default();
                }
                [segment, tail @ ..] => {
                    path.push((*segment).to_owned());
                    tail
                }
            };
        }
        // A trailing comma leaves an empty tree.
        if path.len() > prefix.len() {
            let name = alias.or_else(|| path.iter().rfind(|part| *part != "self").cloned());
            self.imports.push(Import {
                scope: scope.to_vec(),
                path,
                exported_as: name.filter(|_| is_public),
            });
        }
        tokens
    }

    /// Records the path at the start of `tokens`, and returns the tokens after it.
    fn inline_path<'a>(&mut self, scope: &[String], mut tokens: Tokens<'a>) -> Tokens<'a> {
        let mut path = Vec::new();
        while let [segment, tail @ ..] = tokens
            && segment.starts_with(is_word_char)
        {
            path.push((*segment).to_owned());
            tokens = tail;
            let ["::", more @ ..] = tail else { break };
            tokens = more;
        }
        self.imports.push(Import {
            scope: scope.to_vec(),
            path,
            exported_as: None,
        });
        tokens
    }
}

/// Returns `parent::name`.
pub fn child(parent: &[String], name: &str) -> ItemPath {
    let mut path = parent.to_vec();
    path.push(name.to_owned());
    path
}

/// Skips the `(crate)`, `(super)` or `(in path)` that may follow `pub`.
fn skip_restriction(tokens: Tokens<'_>) -> Tokens<'_> {
    let ["(", "crate" | "super" | "self" | "in", ..] = tokens else {
        return tokens;
    };
    let end = tokens.iter().position(|token| *token == ")");
    end.map_or(tokens, |end| &tokens[end + 1..])
}

/// Skips one item, which ends at its semicolon, at its closing brace, or where the enclosing block does.
fn skip_item(tokens: Tokens<'_>) -> Tokens<'_> {
    let mut depth = 0_usize;
    for (index, token) in tokens.iter().enumerate() {
        match (*token, depth) {
            (";", 0) | ("}", 1) => return &tokens[index + 1..],
            (")" | "]" | "}", 0) => return &tokens[index..],
            (")" | "]" | "}", _) => depth -= 1,
            ("(" | "[" | "{", _) => depth += 1,
            _ => {}
        }
    }
    &[]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(text: &str) -> Vec<String> {
        let imports = Outline::parse(&[], text).imports;
        imports
            .iter()
            .map(|import| import.path.join("::"))
            .collect()
    }

    #[test]
    fn a_use_tree_is_flattened() {
        assert_eq!(
            paths("use crate::a::{self, b::{C, D as E,}, f::*};"),
            [
                "crate::a::self",
                "crate::a::b::C",
                "crate::a::b::D",
                "crate::a::f::*"
            ]
        );
    }

    #[test]
    fn paths_in_code_are_found_but_visibilities_and_bounds_are_not() {
        let text =
            "pub(in crate::a) fn f() -> impl Sized + use<> { super::super::b::g::<crate::C>() }";
        assert_eq!(paths(text), ["super::super::b::g", "crate::C"]);
    }
}
