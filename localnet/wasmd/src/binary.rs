//! The wasmd binary: built once from a pinned module, found again after that.

use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use sha2::{Digest, Sha256};

use crate::error::Error;

const PACKAGE: &str = "github.com/CosmWasm/wasmd/cmd/wasmd";
/// What chooses the nodes' program.
const CHOICE: &str = "FOLKMOOT_WASMD";

const FLAGS: [&str; 4] = [
    "-mod=readonly",
    "-trimpath",
    "-buildvcs=false",
    "-tags=netgo ledger",
];
/// libwasmvm is looked for beside the binary, so that a cached one outlives Go's module cache. The version goes at the end.
const LINKING: &str = "-ldflags=-s -w -linkmode=external -extldflags=-Wl,-rpath,$ORIGIN \
    -X github.com/cosmos/cosmos-sdk/version.Name=wasm \
    -X github.com/cosmos/cosmos-sdk/version.AppName=wasmd \
    -X github.com/cosmos/cosmos-sdk/version.Version=";

/// A release of wasmd that can be built, by the module beside this crate that pins it.
#[derive(Debug)]
struct Release {
    /// What it is chosen by.
    name: &'static str,
    version: &'static str,
    /// As in its go.mod.
    go_version: &'static str,
    /// The Go module that holds the virtual machine's library.
    wasmvm: &'static str,
    go_mod: &'static str,
    go_sum: &'static str,
}

/// The first is taken unless another one is chosen.
static RELEASES: [Release; 3] = [
    Release {
        name: "0.61",
        version: "0.61.14",
        go_version: "1.24",
        wasmvm: "github.com/CosmWasm/wasmvm/v3",
        go_mod: include_str!("../releases/0.61/go.mod"),
        go_sum: include_str!("../releases/0.61/go.sum"),
    },
    Release {
        name: "0.70",
        version: "0.70.3",
        go_version: "1.25.9",
        wasmvm: "github.com/CosmWasm/wasmvm/v3",
        go_mod: include_str!("../releases/0.70/go.mod"),
        go_sum: include_str!("../releases/0.70/go.sum"),
    },
    // The oldest release that can run the contract.
    Release {
        name: "0.53",
        version: "0.53.4",
        go_version: "1.24",
        wasmvm: "github.com/CosmWasm/wasmvm/v2",
        go_mod: include_str!("../releases/0.53/go.mod"),
        go_sum: include_str!("../releases/0.53/go.sum"),
    },
];

/// The path of wasmd. `FOLKMOOT_WASMD` chooses it: a release, `0.53`, `0.61` or `0.70`, which is built unless it is cached, or the
/// path of a program. Unless it is set, it is 0.61.
///
/// # Errors
/// When nothing is as `FOLKMOOT_WASMD` names it, or it has to be built and Go, a C compiler or the module proxy are missing.
pub fn wasmd() -> Result<PathBuf, Error> {
    match env::var_os(CHOICE) {
        Some(choice) => chosen(&choice),
        None => built(&RELEASES[0]),
    }
}

fn chosen(choice: &OsStr) -> Result<PathBuf, Error> {
    if let Some(release) = RELEASES.iter().find(|release| choice == release.name) {
        return built(release);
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

/// The cached binary of a release, or one that is built now.
fn built(release: &Release) -> Result<PathBuf, Error> {
    let cache = cache();
    let folder = cache.join(format!("wasmd-{}", release.fingerprint()));
    let program = folder.join("wasmd");
    if program.exists() {
        return Ok(program);
    }
    fs::create_dir_all(&cache).map_err(Error::file(&cache))?;
    let lock = cache.join("wasmd.lock");
    let lock = File::create(&lock).map_err(Error::file(lock))?;
    // whoever waited here finds the other's binary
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
            // a gigabyte that only another build of the same release could use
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
            needed: self.go_version,
            reason: error.to_string(),
        })?;
        said(&format!("go {}", arguments.join(" ")), output)
    }
}

/// What a wasmd says its version is, such as `0.61.14`.
pub(crate) fn version(wasmd: &Path) -> Result<String, Error> {
    let run = Command::new(wasmd).arg("version").output();
    let output = run.map_err(|source| Error::Run {
        program: wasmd.display().to_string(),
        source,
    })?;
    let version = said("wasmd version", output)?;
    Ok(version.trim().to_owned())
}

fn copy_library(wasmvm: &Path, to: &Path) -> Result<(), Error> {
    let name = format!("libwasmvm.{}.so", env::consts::ARCH);
    let from = wasmvm.join("internal/api").join(&name);
    let content = fs::read(&from).map_err(Error::file(from))?;
    // written, not copied: the module cache's files can't be removed as they are read-only
    let to = to.join(name);
    fs::write(&to, content).map_err(Error::file(to))
}

/// What a program wrote on stdout, or an error with what it complained of.
pub(crate) fn said(command: &str, output: Output) -> Result<String, Error> {
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    let lines: Vec<&str> = said.lines().collect();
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
        let refused = chosen(OsStr::new("0.62")).unwrap_err().to_string();
        assert_eq!(
            refused,
            "FOLKMOOT_WASMD is 0.62, which is no file and none of the releases 0.61, 0.70, 0.53"
        );
        let program = env::current_exe().unwrap();
        assert_eq!(chosen(program.as_os_str()).unwrap(), program);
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
            assert!(
                release
                    .go_mod
                    .contains(&format!("\ngo {}", release.go_version))
            );
        }
        assert_ne!(RELEASES[0].fingerprint(), RELEASES[1].fingerprint());
    }
}
