//! What other systems have less of than Linux: stack, open files, `HOME` and symbolic links.

use std::path::Path;

use tempfile::TempDir;

use super::harness::{CommandOutput, program};

#[test]
fn without_home_the_folder_is_in_local_app_data() {
    let folder = TempDir::new().unwrap();
    let mut command = program(folder.path());
    command
        .env_remove("FOLKMOOT_HOME")
        .env("LOCALAPPDATA", folder.path())
        .env("FOLKMOOT_PASSPHRASE", "correct horse")
        .args(["keys", "new", "ann", "--work-factor", "10"]);
    CommandOutput::of(&command.output().unwrap()).text();
    assert!(folder.path().join("folkmoot").join("keys").is_dir());
}

#[cfg(target_os = "linux")]
#[test]
fn a_site_starts_with_a_small_stack_and_raises_its_limit_on_open_files() {
    let folder = TempDir::new().unwrap();
    let script = "ulimit -s 1024; ulimit -S -n 256; echo $$ > pid; \
                  exec \"$0\" serve --home site --listen 127.0.0.1:0 --json";
    let mut shell = std::process::Command::new("/bin/sh");
    shell
        .env_clear()
        .current_dir(folder.path())
        .args(["-c", script])
        .arg(program(folder.path()).get_program());
    let (site, _) = super::harness::Daemon::start(shell);

    let pid = std::fs::read_to_string(folder.path().join("pid")).unwrap();
    let limits = std::fs::read_to_string(format!("/proc/{}/limits", pid.trim())).unwrap();
    let mut lines = limits.lines();
    let open_files = lines.find_map(|line| line.strip_prefix("Max open files"));
    let soft = open_files.unwrap().split_whitespace().next().unwrap();
    assert!(soft.parse::<u64>().unwrap() > 256, "{limits}");
    site.stop();
}

#[test]
fn the_repository_has_no_symbolic_links() {
    const GENERATED: [&str; 4] = [".git", "target", "node_modules", "artifacts"];
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).unwrap() {
            let entry = entry.unwrap();
            if GENERATED.iter().any(|name| entry.file_name() == *name) {
                continue;
            }
            let kind = entry.file_type().unwrap();
            assert!(!kind.is_symlink(), "{}", entry.path().display());
            if kind.is_dir() {
                folders.push(entry.path());
            }
        }
    }
}
