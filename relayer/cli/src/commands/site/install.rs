//! `folkmoot site install`: writes the files that put a site online on a server with systemd and Caddy.

use std::fs;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::Args;
use serde::Serialize;

use crate::output::Report;
use crate::{CliError, Output};

const UNIT: &str = include_str!("../../../files/folkmoot.service");
const PROXY: &str = include_str!("../../../files/Caddyfile");
const USER: &str = "u folkmoot - \"Folkmoot\" /var/lib/folkmoot\n";
const IMPORT: &str = "import folkmoot.caddy";
/// The values in those files that are replaced.
const EXAMPLE_HOST: &str = "vote.example.org";
const USUAL_LISTEN: &str = "127.0.0.1:8080";

/// Install this program, its systemd unit and its Caddy configuration. Run it as root. It starts nothing
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot site install vote.example.org")]
pub struct InstallArgs {
    /// The host name that members will open
    host: String,
    /// The local address at which Caddy reaches the site
    #[arg(long, value_name = "IP:PORT", default_value = USUAL_LISTEN)]
    listen: SocketAddr,
    /// Write the files below this folder, for example to read them first
    #[arg(long, value_name = "FOLDER", default_value = "/")]
    root: PathBuf,
}

#[derive(Serialize)]
struct Installed {
    url: String,
    files: Vec<PathBuf>,
}

pub fn run(args: &InstallArgs, output: &mut Output) -> Result<(), CliError> {
    let url = folkmoot_site::public_url(&args.host)?;
    let is_plain = |host: &&str| {
        host.chars()
            .all(|letter| letter.is_ascii_alphanumeric() || ".-:".contains(letter))
    };
    let has_letters = |host: &&str| host.contains(|letter: char| letter.is_ascii_alphabetic());
    let Some(host) = url
        .strip_prefix("https://")
        .filter(is_plain)
        .filter(has_letters)
    else {
        return Err(CliError::refused(format!(
            "passkeys need HTTPS and a host name such as {EXAMPLE_HOST}, not {url}"
        )));
    };
    let caddyfile = args.root.join("etc/caddy/Caddyfile");
    let Some(other_sites) = read(&caddyfile)? else {
        return Err(CliError::refused(format!(
            "{} is missing: first run `apt install caddy`",
            caddyfile.display()
        )));
    };
    let new_files = configuration(args, host);
    for (path, content) in &new_files {
        let is_proxy = path.extension().is_some_and(|kind| kind == "caddy");
        let is_replaceable = |present: &str| {
            if is_proxy {
                is_part_of(present, content)
            } else {
                present == content
            }
        };
        if read(path)?.is_some_and(|present| !is_replaceable(&present)) {
            return Err(CliError::refused(format!(
                "{} exists and has other settings, so nothing was installed. To replace it, delete it first",
                path.display()
            )));
        }
    }

    let program = args.root.join("usr/local/bin/folkmoot");
    copy_program(&program).map_err(CliError::file(&program))?;
    let mut files = vec![program];
    for (path, content) in new_files {
        create_parent(&path)
            .and_then(|()| fs::write(&path, content))
            .and_then(|()| set_mode(&path, 0o644))
            .map_err(CliError::file(&path))?;
        files.push(path);
    }
    if other_sites.lines().all(|line| line.trim() != IMPORT) {
        fs::write(&caddyfile, format!("{other_sites}\n{IMPORT}\n"))
            .map_err(CliError::file(&caddyfile))?;
        files.push(caddyfile);
    }
    output.print(&Installed { url, files })
}

fn configuration(args: &InstallArgs, host: &str) -> [(PathBuf, String); 3] {
    let listen = args.listen.to_string();
    let command = format!("/folkmoot serve --listen {listen} --initial-url https://{host}");
    let proxy = PROXY
        .replace(EXAMPLE_HOST, host)
        .replace(USUAL_LISTEN, &listen);
    [
        (
            args.root.join("etc/sysusers.d/folkmoot.conf"),
            USER.to_owned(),
        ),
        (
            args.root.join("etc/systemd/system/folkmoot.service"),
            UNIT.replace("/folkmoot serve", &command),
        ),
        (args.root.join("etc/caddy/folkmoot.caddy"), proxy),
    ]
}

fn read(path: &Path) -> Result<Option<String>, CliError> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(CliError::file(path)),
    }
}

fn create_parent(path: &Path) -> std::io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)
}

/// Renames a copy into place, because the target may be running, or be this very file.
fn copy_program(target: &Path) -> std::io::Result<()> {
    create_parent(target)?;
    let partial = target.with_extension("partial");
    fs::copy(std::env::current_exe()?, &partial)?;
    set_mode(&partial, 0o755)?;
    fs::rename(partial, target)
}

/// Caddy and the service have users of their own, whom root's umask must not lock out.
#[cfg_attr(not(unix), expect(unused_variables, reason = "only Unix has modes"))]
fn set_mode(path: &Path, mode: u32) -> std::io::Result<()> {
    #[cfg(unix)]
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(mode))?;
    Ok(())
}

/// Whether `whole` has every line of `part`. An earlier release wrote fewer lines for Caddy.
fn is_part_of(part: &str, whole: &str) -> bool {
    part.lines()
        .all(|line| whole.lines().any(|other| other == line))
}

impl Report for Installed {
    fn words(&self) -> String {
        let mut lines: Vec<_> = self
            .files
            .iter()
            .map(|file| format!("Wrote {}", file.display()))
            .collect();
        lines.push(format!(
            "To start a new site at {}, run:\n  \
             systemd-sysusers\n  \
             systemctl enable --now folkmoot\n  \
             systemctl reload caddy\n  \
             cat /var/lib/folkmoot/setup-link\n\
             To move an existing site here, restore it after the first of these commands.",
            self.url
        ));
        lines.join("\n")
    }
}
