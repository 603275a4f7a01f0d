//! `folkmoot site links move`. The partner is still recognised by its keys, so no other site can answer in its name.

use std::collections::BTreeSet;

use clap::Args;
use folkmoot_daemon::config::site_name;
use reqwest::Url;
use serde::Serialize;

use super::local_site::{database_failed, relayer_config};
use crate::commands::relay::ConfigArgs;
use crate::commands::relay::storage::open_database;
use crate::output::Report;
use crate::{CliError, Output, display};

#[derive(Args, Debug)]
pub(super) struct MoveArgs {
    /// The other site's former URL or host name
    #[arg(value_name = "SITE")]
    other_site: String,
    /// Its new URL, as its host has told you
    #[arg(value_name = "URL")]
    new_url: String,
    #[command(flatten)]
    site: ConfigArgs,
}

#[derive(Serialize)]
struct Moved {
    url: String,
    /// The addresses of the links' proxies.
    links: Vec<String>,
}

pub(super) async fn run(args: &MoveArgs, output: &mut Output) -> Result<(), CliError> {
    let former =
        site_name(&args.other_site).map_err(|error| CliError::refused(error.to_string()))?;
    let url = origin(&args.new_url)?;
    let store = open_database(&relayer_config(&args.site).await?)
        .await?
        .links();
    let mut links = Vec::new();
    let mut others = BTreeSet::new();
    for link in store.list().await.map_err(database_failed)? {
        let name = site_name(&link.partner_url).ok();
        if name.as_ref() == Some(&former) {
            let stored = store.set_partner_url(&link.proxy, &url).await;
            stored.map_err(database_failed)?;
            links.push(link.proxy);
        } else {
            others.extend(name);
        }
    }
    if links.is_empty() {
        return Err(CliError::refused(format!(
            "this site has no connection with {former}. Its partners' sites are {:?}",
            others.into_iter().collect::<Vec<_>>()
        )));
    }
    output.print(&Moved { url, links })
}

fn origin(text: &str) -> Result<String, CliError> {
    match Url::parse(text) {
        Ok(url) if matches!(url.scheme(), "http" | "https") && site_name(text).is_ok() => {
            Ok(url.origin().ascii_serialization())
        }
        _ => Err(CliError::refused(format!(
            "the new address must be a URL such as https://farm.example, not {text:?}"
        ))),
    }
}

impl Report for Moved {
    fn words(&self) -> String {
        format!(
            "This site now calls {}. Run `folkmoot doctor` to see whether it answers.",
            display::line(&self.url)
        )
    }
}
