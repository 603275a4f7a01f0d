//! `folkmoot serve`: runs a persistent site in one process.

use std::io::IsTerminal;
use std::net::SocketAddr;
use std::path::PathBuf;

use clap::Args;
use folkmoot_site::{Contracts, ServeOptions, Site, SiteError, SiteHome};
use serde::Serialize;

use crate::args::HomeArgs;
use crate::output::{Report, bold};
use crate::runtime::{stop_signal, with_log};
use crate::{CliError, Output, file_owners, parse};

/// Host your cooperative's site: chain, relayer and web app in one process and one folder
#[derive(Args, Debug)]
#[command(
    after_help = "The first start creates the site and gives you a link to set it up.\n\nExample:\n  folkmoot serve\n  folkmoot serve --home /var/lib/folkmoot --public-url https://vote.example.coop --daily-backups 30"
)]
pub struct ServeArgs {
    #[command(flatten)]
    home: HomeArgs,
    /// The address to serve the web app, the API and the RPC on [default: 127.0.0.1:8080]
    #[arg(long, value_name = "IP:PORT")]
    listen: Option<SocketAddr>,
    /// The address to serve health checks and metrics on [default: 127.0.0.1:8081]
    #[arg(long, value_name = "IP:PORT")]
    admin_listen: Option<SocketAddr>,
    /// The URL that members open. Passkeys are tied to its host name, so don't change it later
    #[arg(long, env = "FOLKMOOT_PUBLIC_URL", value_name = "URL")]
    public_url: Option<String>,
    /// Like --public-url, but only for a site that doesn't exist yet, so that a service can keep it after the address changes
    #[arg(long, value_name = "URL")]
    initial_url: Option<String>,
    /// Let the members of this joint group share resources. The setting is saved
    #[arg(long, value_name = "GROUP", value_parser = parse::address)]
    commons: Option<String>,
    /// Make a backup every day and keep this many; 0 turns daily backups off. The setting is saved [default: 14]
    #[arg(long, value_name = "N")]
    daily_backups: Option<usize>,
    /// Follow this computer's clock even after a large jump or a day off. For tests that shift the clock
    #[arg(long, env = "FOLKMOOT_TRUST_CLOCK", value_parser = clap::builder::BoolishValueParser::new())]
    trust_clock: bool,
}

#[derive(Serialize)]
struct Started {
    url: String,
    rpc: String,
    admin: String,
    chain_id: String,
    home: PathBuf,
    /// The file that holds the setup link, until the site has been set up.
    #[serde(skip_serializing_if = "Option::is_none")]
    setup_link_file: Option<PathBuf>,
    /// Shown only on a terminal, because a service's output goes to its log.
    #[serde(skip)]
    setup_link: Option<String>,
    #[serde(skip)]
    resumed_at: Option<u64>,
}

pub(super) fn contracts() -> Contracts {
    Contracts {
        group: folkmoot_embedded::group_code(),
        ballot_box: folkmoot_embedded::ballot_box_code(),
        group_wasm: folkmoot_embedded::GROUP_WASM,
        ballot_box_wasm: folkmoot_embedded::BALLOT_BOX_WASM,
    }
}

/// Runs the site until Ctrl-C or SIGTERM.
pub async fn run(args: ServeArgs, output: &mut Output) -> Result<(), CliError> {
    let home = SiteHome::new(args.home.find()?);
    let folder = home.home().folder();
    file_owners::refuse_root(folder)?;
    let not_started = |error: SiteError| file_owners::explain_failed_start(folder, error.into());
    let options = ServeOptions {
        listen: args.listen,
        admin_listen: args.admin_listen,
        public_url: args
            .public_url
            .or(args.initial_url.filter(|_| !home.is_site())),
        commons: args.commons,
        daily_backups: args.daily_backups,
        trust_clock: args.trust_clock,
        ..ServeOptions::default()
    };
    let config = options.relayer_config(&home).map_err(not_started)?;
    let contracts = contracts();
    let serve = async {
        let stop = stop_signal();
        tokio::pin!(stop);
        // Startup waits for an unreachable database, so it must be interruptible.
        let site = tokio::select! {
            site = Site::start(home.clone(), &options, &contracts) => site.map_err(not_started)?,
            stopped = &mut stop => return stopped,
        };
        output.print(&Started::of(&site, &home))?;
        let mut stopped = Ok(());
        site.run(async { stopped = stop.await }).await?;
        stopped
    };
    with_log(&config, serve).await
}

impl Started {
    fn of(site: &Site, home: &SiteHome) -> Self {
        let (running, link) = (site.running(), site.setup_link());
        let shown = link.filter(|_| std::io::stdout().is_terminal());
        Self {
            url: running.url.clone(),
            rpc: format!("{}/rpc", running.api),
            admin: running.admin.clone(),
            chain_id: site.chain().chain_id().to_owned(),
            home: home.home().folder().to_owned(),
            setup_link_file: link.map(|_| home.setup_link_file()),
            setup_link: shown.map(|link| link.url().to_owned()),
            resumed_at: site.chain().resumed_at(),
        }
    }
}

impl Report for Started {
    fn words(&self) -> String {
        let (chain, home) = (&self.chain_id, self.home.display());
        let mut lines = vec![
            format!("{} {}", bold("Folkmoot is running at"), self.url),
            match self.resumed_at {
                Some(height) => format!("Loaded chain {chain} from {home} at height {height}."),
                None => format!("Created a new site in {home}, with chain {chain}."),
            },
        ];
        match (&self.setup_link, &self.setup_link_file) {
            (Some(link), _) => lines.push(format!(
                "\nTo set it up, open this link within 24 hours. Keep it to yourself.\n  {link}\n"
            )),
            (None, Some(file)) => lines.push(format!(
                "To set it up, open the link in {} within 24 hours.",
                file.display()
            )),
            (None, None) => {}
        }
        lines.push("Press Ctrl-C to stop.".to_owned());
        lines.join("\n")
    }
}
