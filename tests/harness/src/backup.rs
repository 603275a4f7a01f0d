//! Runs `scripts/relay-backup`.

use std::path::Path;
use std::process::Command;

pub fn backup(what: &str, file: &Path, home: &Path) -> Result<(), String> {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scripts/relay-backup");
    let mut command = Command::new(script);
    let output = command
        .arg(what)
        .arg(file)
        .arg("--home")
        .arg(home)
        .output()
        .unwrap();
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into_owned());
    }
    Ok(())
}
