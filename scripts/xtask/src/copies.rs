//! Lists the files that a crate embeds from elsewhere in the repository.
//!
//! A published crate can contain only its own folder, and Git on Windows checks out a symbolic link as a text file. So the
//! crate has a copy.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

/// Each folder of copies, with the folders that have the originals.
const FOLDERS: [(&str, &[&str]); 3] = [
    (
        "relayer/cli/files",
        &["relayer/operations", "docs/examples"],
    ),
    ("relayer/core/server/files", &["relayer/host/embedded/wasm"]),
    ("relayer/app/runtime/files", &["relayer/host/embedded/wasm"]),
];

/// Returns the path of each copy with the content of its original. To embed another file, copy it into the folder once.
pub fn all(root: &Path) -> Result<Vec<(String, Vec<u8>)>> {
    let mut copies = Vec::new();
    for (folder, sources) in FOLDERS {
        for entry in fs::read_dir(root.join(folder))? {
            let name = entry?.file_name();
            let path = format!("{folder}/{}", name.display());
            let mut originals = sources.iter().map(|source| root.join(source).join(&name));
            let original = originals.find(|original| original.is_file());
            let original =
                original.with_context(|| format!("{path} has no original in {sources:?}"))?;
            copies.push((path, fs::read(original)?));
        }
    }
    Ok(copies)
}
