//! `folkmoot example`: prints the files that are built into the binary.

use std::io::{self, IsTerminal, Write};

use clap::Args;
use serde::Serialize;

use crate::{CliError, Output, Report, output};

/// List the example files, or print one of them or the contract's wasm
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot example\n  folkmoot example joint-venture.toml > joint-venture.toml"
)]
pub struct ExampleArgs {
    /// The file to print [default: list the files]
    file: Option<String>,
}

#[derive(Serialize)]
struct File {
    name: &'static str,
    description: &'static str,
    #[serde(skip)]
    content: &'static [u8],
}

/// Embeds a file from `files/`. `cargo xtask gen` copies it there, because a package can't include files from outside.
macro_rules! embedded {
    ($name:literal, $description:literal) => {
        File {
            name: $name,
            description: $description,
            content: include_bytes!(concat!("../../files/", $name)),
        }
    };
}

static FILES: &[File] = &[
    embedded!(
        "joint-venture.toml",
        "two clubs and their joint group, for `folkmoot deploy`"
    ),
    embedded!(
        "first-vote.toml",
        "a small federation for trying out a relayer"
    ),
    embedded!("van.json", "a shared van, for `folkmoot resource offer`"),
    embedded!("folkmoot.service", "a systemd unit for `folkmoot serve`"),
    embedded!(
        "folkmoot-relay.service",
        "a systemd unit for `folkmoot relay`"
    ),
    embedded!("Caddyfile", "a reverse proxy with TLS, using Caddy"),
    embedded!("nginx.conf", "a reverse proxy with TLS, using nginx"),
    embedded!("compose.site.yml", "a compose file for `folkmoot serve`"),
    embedded!("prometheus.yml", "a Prometheus configuration"),
    embedded!("alerts.yml", "Prometheus alert rules"),
    embedded!(
        "commons-alerts.yml",
        "Prometheus alert rules for shared resources"
    ),
    embedded!("alertmanager.yml", "Alertmanager routes for the alerts"),
    embedded!("board.json", "a Grafana dashboard"),
    embedded!(
        "commons-board.json",
        "a Grafana dashboard for shared resources"
    ),
    File {
        name: "folkmoot_group.wasm",
        description: "the group contract, for real chains",
        content: folkmoot_embedded::GROUP_WASM,
    },
    File {
        name: "folkmoot_ballot_box.wasm",
        description: "the contract for elections and secret ballots, for real chains",
        content: folkmoot_embedded::BALLOT_BOX_WASM,
    },
    File {
        name: "folkmoot_proxy.wasm",
        description: "the contract for connections with other sites, for real chains",
        content: folkmoot_embedded::PROXY_WASM,
    },
];

#[derive(Serialize)]
struct Listing {
    files: &'static [File],
}

impl Report for Listing {
    fn words(&self) -> String {
        let width = self.files.iter().map(|file| file.name.len()).max();
        let width = width.unwrap_or_default();
        let line = |file: &File| format!("{:width$}  {}", file.name, file.description);
        self.files.iter().map(line).collect::<Vec<_>>().join("\n")
    }
}

/// Lists the files, or writes one to stdout unchanged, even with `--json`.
pub fn run(args: &ExampleArgs, output: &mut Output) -> Result<(), CliError> {
    let Some(name) = &args.file else {
        return output.print(&Listing { files: FILES });
    };
    let file = FILES.iter().find(|file| file.name == name).ok_or_else(|| {
        let names: Vec<&str> = FILES.iter().map(|file| file.name).collect();
        let names = names.join(", ");
        CliError::refused(format!("there is no example {name}: the files are {names}"))
    })?;
    // `Output` would strip bytes that look like colour codes.
    let mut stdout = io::stdout().lock();
    if stdout.is_terminal() && str::from_utf8(file.content).is_err() {
        return Err(CliError::refused(format!(
            "{name} is a binary file: save it with `folkmoot example {name} > {name}`"
        )));
    }
    let written = stdout.write_all(file.content).and_then(|()| stdout.flush());
    written.map_err(output::write_error)
}
