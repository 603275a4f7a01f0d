//! Checks the length of functions. Clippy's `too_many_lines` can't exempt tests, or a function that is one flat `match`.

use proc_macro2::Span;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{Block, ExprMatch, Signature};

/// The limit for any function that is not one flat `match`.
pub const MAX_LINES: usize = 70;
/// The most lines around a flat `match`, and in one of its arms.
const AROUND: usize = 40;
const ARM: usize = 20;

#[derive(Debug, PartialEq)]
pub struct LongFunction {
    pub line: usize,
    pub function: String,
    pub lines: usize,
}

pub fn too_long(source: &syn::File) -> Vec<LongFunction> {
    let mut found = LongFunctions(Vec::new());
    found.visit_file(source);
    found.0
}

struct LongFunctions(Vec<LongFunction>);

impl LongFunctions {
    fn check(&mut self, signature: &Signature, body: &Block) {
        let line = signature.ident.span().start().line;
        let lines = body.brace_token.span.close().end().line - line + 1;
        if lines <= MAX_LINES {
            return;
        }
        let mut longest = LongestFlatMatch(0);
        longest.visit_block(body);
        if lines - longest.0 > AROUND {
            let function = signature.ident.to_string();
            self.0.push(LongFunction {
                line,
                function,
                lines,
            });
        }
    }
}

impl Visit<'_> for LongFunctions {
    fn visit_item_fn(&mut self, function: &syn::ItemFn) {
        self.check(&function.sig, &function.block);
        visit::visit_item_fn(self, function);
    }

    fn visit_impl_item_fn(&mut self, method: &syn::ImplItemFn) {
        self.check(&method.sig, &method.block);
        visit::visit_impl_item_fn(self, method);
    }

    fn visit_trait_item_fn(&mut self, method: &syn::TraitItemFn) {
        if let Some(body) = &method.default {
            self.check(&method.sig, body);
        }
    }
}

/// The number of lines in the longest `match` whose arms are all short.
struct LongestFlatMatch(usize);

impl Visit<'_> for LongestFlatMatch {
    fn visit_expr_match(&mut self, expression: &ExprMatch) {
        let mut arms = expression.arms.iter();
        if arms.all(|arm| line_count(arm.body.span()) <= ARM) {
            self.0 = self.0.max(line_count(expression.span()));
        }
    }
}

fn line_count(span: Span) -> usize {
    span.end().line - span.start().line + 1
}

#[cfg(test)]
mod tests {
    use super::*;

    fn too_long(text: &str) -> Vec<LongFunction> {
        super::too_long(&syn::parse_file(text).unwrap())
    }

    fn function(body: &str) -> String {
        format!("pub(crate) fn long(\n    a: u8,\n) {{\n{body}}}\n")
    }

    #[test]
    fn a_long_function_is_named() {
        let text = function(&"    step();\n".repeat(MAX_LINES));
        assert_eq!(
            too_long(&text),
            [LongFunction {
                line: 1,
                function: "long".to_owned(),
                lines: MAX_LINES + 4
            }]
        );
        assert!(too_long(&function("    step();\n")).is_empty());
    }

    #[test]
    fn a_method_is_checked_too() {
        let method = function(
            &"    step();
"
            .repeat(MAX_LINES),
        );
        assert_eq!(too_long(&format!("impl Steps {{ {method} }}")).len(), 1);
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
