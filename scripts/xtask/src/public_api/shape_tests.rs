//! Runs the whole check on small crates, as the real rustdoc describes them.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use anyhow::{Result, ensure};
use tempfile::TempDir;

use super::items::{self, Descriptions};
use super::{RELEASED_SHAPES, RELEASES, SHAPES, describe, review};

const API: &str = "folkmoot_api";

struct Repository(TempDir);

impl Repository {
    /// Lists all items of a crate for integrators, and records their shapes.
    fn of(source: &str) -> Result<Self> {
        let repository = Self(TempDir::new()?);
        let root = repository.0.path();
        fs::create_dir_all(root.join("schema/rust"))?;
        fs::create_dir_all(root.join(RELEASES).join("1"))?;
        let crates = repository.describe(&[(API, source)])?;
        let paths: Vec<_> = items::reachable(&crates[API]).into_keys().collect();
        fs::write(root.join("schema/rust/folkmoot_api.txt"), paths.join("\n"))?;
        review(root, &crates, false)?;
        review(root, &crates, true)?;
        Ok(repository)
    }

    /// Each crate can use the ones before it.
    fn describe(&self, sources: &[(&str, &str)]) -> Result<Descriptions> {
        let root = self.0.path();
        let mut crates = BTreeMap::new();
        for (name, source) in sources {
            let file = format!("{name}.rs");
            fs::write(root.join(&file), source)?;
            for (program, flags) in [
                ("rustc", "--emit=metadata"),
                (
                    "rustdoc",
                    "-Zunstable-options --output-format=json --document-hidden-items",
                ),
            ] {
                let output = Command::new(program)
                    .current_dir(root)
                    .env("RUSTC_BOOTSTRAP", "1")
                    .args([&file, "--edition=2024", "--crate-type=lib", "-L."])
                    .args(crates.keys().map(|name| format!("--extern={name}")))
                    .args(flags.split(' '))
                    .output()?;
                ensure!(
                    output.status.success(),
                    "{}",
                    String::from_utf8_lossy(&output.stderr)
                );
            }
            crates.insert((*name).to_owned(), describe(root, name)?);
        }
        Ok(crates)
    }

    /// Tries to regenerate the lists, and returns what the check then reports.
    fn problems(&self, sources: &[(&str, &str)]) -> Result<String> {
        let crates = self.describe(sources)?;
        let regenerated = review(self.0.path(), &crates, false);
        let checked = review(self.0.path(), &crates, true);
        assert_eq!(regenerated.is_ok(), checked.is_ok());
        Ok(checked
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default())
    }
}

/// An item before and after a change, and the start of the report.
#[rustfmt::skip]
const BREAKS: [(&str, &str, &str); 16] = [
    ("pub enum A { X }", "pub enum A { X, Y }", "A has gained Y"),
    ("pub enum B { X }", "pub enum B { X, #[doc(hidden)] #[doc = \"Internal\"] Y }", "B has gained Y"),
    ("pub enum C { X }", "#[doc(hidden)] #[doc = \"Internal\"] pub enum C { X, Y }", "C has gained Y"),
    ("pub enum D { X }", "#[non_exhaustive] pub enum D { X }", "D has become"),
    ("pub enum E { X }", "pub enum E { #[non_exhaustive] X }", "E::X has become"),
    ("pub enum F { X }", "pub enum F { X(u8) }", "F::X has become"),
    ("pub enum G { X(u8) }", "pub enum G { X(u8, u8) }", "G::X has gained 1"),
    ("#[non_exhaustive] pub enum H { X {} }", "#[non_exhaustive] pub enum H { X { y: u8 } }", "H::X has gained y"),
    ("pub struct I {}", "pub struct I { #[doc(hidden)] #[doc = \"Internal\"] pub y: u8 }", "I has gained y"),
    ("pub struct J { pub x: u8 }", "pub struct J { pub x: u8, y: u8 }", "J has become"),
    ("pub struct K(pub u8);", "pub struct K(pub u8, u8);", "K has become"),
    ("pub struct L;", "#[non_exhaustive] pub struct L;", "L has become"),
    ("pub trait M {}", "pub trait M { const X: u8; type Y; fn z(); }", "M has gained X, Y, z"),
    ("pub trait N { fn x() {} }", "pub trait N { fn x(); }", "N has gained x"),
    ("pub trait O {}", "pub trait O: Send {}", "O has gained Send"),
    ("pub enum P { X, Y }", "pub enum P { X }", "P has lost Y"),
];

#[test]
fn each_change_that_breaks_a_match_a_literal_or_an_impl_is_refused() -> Result<()> {
    let repository = Repository::of(&BREAKS.map(|(before, ..)| before).join("\n"))?;
    let changed = BREAKS.map(|(_, after, _)| after).join("\n");
    let problems = repository.problems(&[(API, &changed)])?;
    for (.., expected) in BREAKS {
        assert!(
            problems.contains(&format!("{API}::{expected}")),
            "{expected}: {problems}"
        );
    }
    Ok(())
}

#[test]
fn an_item_that_was_made_to_grow_may_grow_and_its_new_variant_is_then_guarded() -> Result<()> {
    let repository = Repository::of(
        "#[non_exhaustive] pub enum A { #[non_exhaustive] X {} }
         pub struct B { x: u8 }
         pub trait C { fn x(); }",
    )?;
    let grown = "#[non_exhaustive] pub enum A { #[non_exhaustive] X { y: u8 }, Y(u8) }
         pub struct B { x: u8, pub y: u8 }
         pub trait C { const Z: u8 = 0; fn x() {} fn y() {} }
         #[doc(hidden)] #[doc = \"Internal\"] pub enum D { Y(u8) }";
    assert_eq!(repository.problems(&[(API, grown)])?, "");
    let problems = repository.problems(&[(API, &grown.replace("(u8)", "(u8, u8)"))])?;
    assert!(problems.contains("A::Y has gained 1"), "{problems}");
    assert!(!problems.contains("::D"), "{problems}");
    Ok(())
}

#[test]
fn an_enum_that_moves_to_an_internal_module_of_another_crate_is_still_guarded() -> Result<()> {
    let repository = Repository::of("pub enum A { X }")?;
    let moved = "mod private { pub enum B { X } }
         #[doc(hidden)] #[doc = \"Internal\"] pub mod inner { pub use crate::private::B; }";
    let api = (API, "pub use other::inner::B as A;");
    assert_eq!(repository.problems(&[("other", moved), api])?, "");
    let problems = repository.problems(&[("other", &moved.replace('X', "X, Y")), api])?;
    assert!(problems.contains("A has gained Y"), "{problems}");
    Ok(())
}

#[test]
fn deleting_the_recorded_shapes_does_not_free_a_released_enum() -> Result<()> {
    let repository = Repository::of("pub enum A { X }")?;
    let root = repository.0.path();
    fs::rename(
        root.join(SHAPES),
        root.join(RELEASES).join("1").join(RELEASED_SHAPES),
    )?;
    let problems = repository.problems(&[(API, "pub enum A { X, Y }")])?;
    assert!(problems.contains("A has gained Y"), "{problems}");
    assert!(!root.join(SHAPES).exists());
    Ok(())
}
