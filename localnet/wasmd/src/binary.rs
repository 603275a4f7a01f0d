//! Builds wasmd from a pinned Go module, and caches the binary.

use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use sha2::{Digest, Sha256};

use crate::error::Error;

const PACKAGE: &str = "github.com/CosmWasm/wasmd/cmd/wasmd";
/// The environment variable that selects a release or a binary.
const WASMD_VARIABLE: &str = "FOLKMOOT_WASMD";

const FLAGS: [&str; 4] = [
    "-mod=readonly",
    "-trimpath",
    "-buildvcs=false",
    "-tags=netgo ledger",
];
/// Makes the binary load libwasmvm from its own folder, so that it outlives Go's module cache. The version is appended.
const LINKING: &str = "-ldflags=-s -w -linkmode=external -extldflags=-Wl,-rpath,$ORIGIN \
    -X github.com/cosmos/cosmos-sdk/version.Name=wasm \
    -X github.com/cosmos/cosmos-sdk/version.AppName=wasmd \
    -X github.com/cosmos/cosmos-sdk/version.Version=";
/// The Go version that every release's `go.mod` requires.
const GO_VERSION: &str = "1.27";

/// A wasmd release, pinned by a Go module in `releases/`.
#[derive(Debug)]
struct Release {
    /// The value of `FOLKMOOT_WASMD` that selects this release.
    name: &'static str,
    version: &'static str,
    /// The Go module that contains libwasmvm.
    wasmvm: &'static str,
    go_mod: &'static str,
    go_sum: &'static str,
}

/// The first release is the default.
static RELEASES: [Release; 3] = [
    Release {
        name: "0.61",
        version: "0.61.15",
        wasmvm: "github.com/CosmWasm/wasmvm/v3",
        go_mod: include_str!("../releases/0.61/go.mod"),
        go_sum: include_str!("../releases/0.61/go.sum"),
    },
    Release {
        name: "0.70",
        version: "0.70.4",
        wasmvm: "github.com/CosmWasm/wasmvm/v3",
        go_mod: include_str!("../releases/0.70/go.mod"),
        go_sum: include_str!("../releases/0.70/go.sum"),
    },
    // The oldest release that can run the contract.
    Release {
        name: "0.53",
        version: "0.53.4",
        wasmvm: "github.com/CosmWasm/wasmvm/v2",
        go_mod: include_str!("../releases/0.53/go.mod"),
        go_sum: include_str!("../releases/0.53/go.sum"),
    },
];

/// Returns the path of the wasmd binary, building it if it is not cached.
///
/// Set `FOLKMOOT_WASMD` to `0.53`, `0.61` (the default), `0.70` or the path of a binary.
///
/// # Errors
/// `FOLKMOOT_WASMD` is neither a release nor a file, or the build fails. It needs Go, a C compiler and the module
/// proxy.
pub fn wasmd() -> Result<PathBuf, Error> {
    match env::var_os(WASMD_VARIABLE) {
        Some(choice) => select(&choice),
        None => cached_or_built(&RELEASES[0]),
    }
}

fn select(choice: &OsStr) -> Result<PathBuf, Error> {
    if let Some(release) = RELEASES.iter().find(|release| choice == release.name) {
        return cached_or_built(release);
    }
    let program = PathBuf::from(choice);
    if program.is_file() {
        return Ok(program);
    }
    let names: Vec<&str> = RELEASES.iter().map(|release| release.name).collect();
    Err(Error::Choice {
        choice: program,
        releases: names.join(", "),
    })
}

/// Returns the cached binary of a release, building it first if needed.
fn cached_or_built(release: &Release) -> Result<PathBuf, Error> {
    let cache = cache();
    let folder = cache.join(format!("wasmd-{}", release.fingerprint()));
    let program = folder.join("wasmd");
    if program.exists() {
        return Ok(program);
    }
    fs::create_dir_all(&cache).map_err(Error::file(&cache))?;
    let lock = cache.join("wasmd.lock");
    let lock = File::create(&lock).map_err(Error::file(lock))?;
    // A process that waited for the lock finds the binary already built.
    lock.lock().map_err(Error::file(&cache))?;
    if !program.exists() {
        let _ = writeln!(
            io::stderr(),
            "building wasmd {}: some six minutes on two cores, once",
            release.version
        );
        release.build(&cache, &folder)?;
    }
    Ok(program)
}

fn cache() -> PathBuf {
    let home = || PathBuf::from(env::var_os("HOME").unwrap_or_else(|| "/tmp".into()));
    let base = env::var_os("XDG_CACHE_HOME").map_or_else(|| home().join(".cache"), PathBuf::from);
    base.join("folkmoot")
}

impl Release {
    fn flags(&self) -> Vec<String> {
        let linking = format!("{LINKING}{}", self.version);
        let flags = FLAGS.into_iter().map(str::to_owned);
        flags.chain([linking]).collect()
    }

    fn fingerprint(&self) -> String {
        let flags = self.flags().join(" ");
        let parts = [self.go_mod, self.go_sum, &flags, env::consts::ARCH];
        let hash = Sha256::digest(parts.join("\n"));
        hex::encode(&hash[..8])
    }

    fn build(&self, cache: &Path, folder: &Path) -> Result<(), Error> {
        let partial = folder.with_extension("partial");
        if partial.exists() {
            fs::remove_dir_all(&partial).map_err(Error::file(&partial))?;
        }
        fs::create_dir_all(&partial).map_err(Error::file(&partial))?;
        for (name, content) in [("go.mod", self.go_mod), ("go.sum", self.go_sum)] {
            let path = partial.join(name);
            fs::write(&path, content).map_err(Error::file(path))?;
        }
        let given = env::var_os("GOCACHE").map(PathBuf::from);
        let objects = given.clone().unwrap_or_else(|| cache.join("go-build"));
        let go = |arguments: &[&str]| self.go(&partial, &objects, arguments);
        let flags = self.flags();
        let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
        go(&[&["build"], &flags[..], &["-o", "wasmd", PACKAGE]].concat())?;
        let wasmvm = go(&["list", "-m", "-f", "{{.Dir}}", self.wasmvm])?;
        copy_library(Path::new(wasmvm.trim()), &partial)?;
        fs::rename(&partial, folder).map_err(Error::file(folder))?;
        if given.is_none() {
            // The build cache takes a gigabyte, and only another build of the same release could use it.
            fs::remove_dir_all(&objects).map_err(Error::file(objects))?;
        }
        Ok(())
    }

    fn go(&self, folder: &Path, objects: &Path, arguments: &[&str]) -> Result<String, Error> {
        let run = Command::new("go")
            .args(arguments)
            .current_dir(folder)
            .env("CGO_ENABLED", "1")
            .env("GOCACHE", objects)
            .env("GOWORK", "off")
            .env_remove("GOFLAGS")
            .output();
        let output = run.map_err(|error| Error::NoGo {
            needed: GO_VERSION,
            reason: error.to_string(),
        })?;
        stdout_or_error(&format!("go {}", arguments.join(" ")), output)
    }
}

/// Returns the output of `wasmd version`, such as `0.61.14`.
pub(crate) fn version(wasmd: &Path) -> Result<String, Error> {
    let run = Command::new(wasmd).arg("version").output();
    let output = run.map_err(|source| Error::Run {
        program: wasmd.display().to_string(),
        source,
    })?;
    let version = stdout_or_error("wasmd version", output)?;
    Ok(version.trim().to_owned())
}

fn copy_library(wasmvm: &Path, to: &Path) -> Result<(), Error> {
    let name = format!("libwasmvm.{}.so", env::consts::ARCH);
    let from = wasmvm.join("internal/api").join(&name);
    let content = fs::read(&from).map_err(Error::file(from))?;
    // `fs::copy` would keep the module cache's read-only permissions, which prevent removal.
    let to = to.join(name);
    fs::write(&to, content).map_err(Error::file(to))
}

/// Returns a program's stdout, or an error with the end of its stderr if it failed.
pub(crate) fn stdout_or_error(command: &str, output: Output) -> Result<String, Error> {
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    let lines: Vec<&str> = stderr.lines().collect();
    let from = lines.len().saturating_sub(20);
    Err(Error::Failed {
        command: command.to_owned(),
        status: output.status.to_string(),
        said: lines[from..].join("\n"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_or_a_program_is_chosen() {
        let refused = select(OsStr::new("0.62")).unwrap_err().to_string();
        assert_eq!(
            refused,
            "FOLKMOOT_WASMD is 0.62, which is no file and none of the releases 0.61, 0.70, 0.53"
        );
        let program = env::current_exe().unwrap();
        assert_eq!(select(program.as_os_str()).unwrap(), program);
    }

    #[test]
    fn each_release_has_a_binary_of_its_own() {
        for release in &RELEASES {
            assert!(release.version.starts_with(release.name));
            assert!(release.go_mod.contains(release.wasmvm));
            assert!(
                release
                    .go_mod
                    .contains(&format!("wasmd v{}", release.version))
            );
            assert!(release.go_mod.contains(&format!("\ngo {GO_VERSION}")));
        }
        assert_ne!(RELEASES[0].fingerprint(), RELEASES[1].fingerprint());
    }
}
