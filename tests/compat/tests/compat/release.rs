//! Reads a release's fixtures, and decides which differences from it are allowed.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use sha2::{Digest, Sha256};

/// A folder of `fixtures/`, which `record` wrote.
#[derive(Clone)]
pub struct Release {
    pub commit: String,
    folder: PathBuf,
}

pub fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Lists all files below a folder, in order.
pub fn files_below(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files.extend(files_below(&path));
        } else {
            files.push(path);
        }
    }
    files.sort();
    files
}

impl Release {
    /// Returns every recorded release, oldest first.
    pub fn all() -> Vec<Self> {
        let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures");
        let releases = fs::read_dir(fixtures).unwrap().map(|entry| {
            let entry = entry.unwrap();
            Self {
                commit: entry.file_name().into_string().unwrap(),
                folder: entry.path(),
            }
        });
        let mut releases: Vec<Self> = releases.collect();
        releases.sort_by_cached_key(Self::recorded_at);
        assert!(!releases.is_empty(), "no release is recorded");
        releases
    }

    pub fn named(commit: &str) -> Self {
        let mut releases = Self::all().into_iter();
        releases.find(|release| release.commit == commit).unwrap()
    }

    /// Returns the releases that have recorded a folder.
    pub fn all_with(folder: &str) -> Vec<Self> {
        let mut releases = Self::all();
        releases.retain(|release| release.has(folder));
        assert!(!releases.is_empty(), "no release has recorded {folder}");
        releases
    }

    /// Returns the Unix time at which the `home` folder was recorded.
    pub fn recorded_at(&self) -> u64 {
        self.text("time.txt").trim().parse().unwrap()
    }

    pub fn latest() -> Self {
        Self::all().pop().unwrap()
    }

    pub fn is_latest(&self) -> bool {
        Self::latest().commit == self.commit
    }

    pub fn has(&self, name: &str) -> bool {
        self.folder.join(name).exists()
    }

    pub fn has_shipped(&self, wasm: &[u8]) -> bool {
        let checksum = hex::encode(Sha256::digest(wasm));
        self.has("wasm.sha256") && self.text("wasm.sha256").contains(&checksum)
    }

    /// Lists the files below a folder by the names that [`Release::bytes`] takes.
    pub fn files(&self, folder: &str) -> Vec<String> {
        let files = files_below(&self.folder.join(folder));
        let names = files.iter().map(|file| {
            let name = file.strip_prefix(&self.folder).unwrap().to_str().unwrap();
            name.trim_end_matches(".gz").to_owned()
        });
        names.collect()
    }

    /// Reads `name`, or decompresses `name.gz`.
    pub fn bytes(&self, name: &str) -> Vec<u8> {
        let Ok(compressed) = fs::File::open(self.folder.join(format!("{name}.gz"))) else {
            let read = fs::read(self.folder.join(name));
            return read.unwrap_or_else(|error| panic!("{}/{name}: {error}", self.commit));
        };
        let mut bytes = Vec::new();
        GzDecoder::new(compressed).read_to_end(&mut bytes).unwrap();
        bytes
    }

    pub fn text(&self, name: &str) -> String {
        let text = String::from_utf8(self.bytes(name)).unwrap();
        assert!(!text.is_empty(), "{}/{name} is empty", self.commit);
        text
    }

    /// Fails on each break that `exceptions.txt` doesn't list, and on each exception that is no longer needed.
    #[track_caller]
    pub fn assert_kept(&self, area: &str, breaks: impl IntoIterator<Item = String>) {
        let breaks: BTreeSet<String> = breaks.into_iter().collect();
        let prefix = format!("{} {area} ", self.commit);
        let listed = fs::read_to_string(repository().join("tests/compat/exceptions.txt")).unwrap();
        let exceptions = listed.lines().filter_map(|line| line.strip_prefix(&prefix));
        let exceptions: Vec<_> = exceptions
            .map(|text| regex::Regex::new(text).unwrap())
            .collect();
        let is_allowed = |found: &&String| exceptions.iter().any(|one| one.is_match(found));
        let mut wrong: Vec<String> = breaks
            .iter()
            .filter(|found| !is_allowed(found))
            .cloned()
            .collect();
        for exception in &exceptions {
            if !breaks.iter().any(|found| exception.is_match(found)) {
                wrong.push(format!("exceptions.txt no longer needs: {exception}"));
            }
        }
        assert!(
            wrong.is_empty(),
            "{area} of release {}:\n{}",
            self.commit,
            wrong.join("\n")
        );
    }
}
