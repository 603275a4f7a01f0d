//! `folkmoot resource`.

use std::collections::BTreeSet;
use std::path::PathBuf;

use chrono::{DateTime, Utc};
use clap::Subcommand;
use folkmoot_commons::wire::Request;
use folkmoot_commons::{Fact, Kind, Money, Search, Uuid};

use super::session::{CommonCommand, CommonsSession, time};
use super::time_zone::{with_local_zone, with_previous_zone};
use crate::input::read_json;
use crate::output::print_stderr;
use crate::{CliError, display, parse};

/// The largest page that a search returns.
const MAX_PAGE: u32 = 200;
/// How many types or currencies a hint suggests.
const MAX_SUGGESTED: usize = 20;

/// What can be done with resources.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Offer a resource to other cooperatives, or update one
    #[command(
        after_help = "Example:\n  folkmoot example van.json > van.json\n  folkmoot resource offer van.json"
    )]
    Offer {
        /// A JSON file that describes the resource
        file: PathBuf,
        /// Update this existing resource
        #[arg(long, value_name = "ID")]
        revises: Option<Uuid>,
    },
    /// Search for resources
    #[command(
        after_help = "Example:\n  folkmoot resource search van --from 2027-01-04T09:00 --until 2027-01-04T12:00"
    )]
    Search {
        /// The words to search for, or just their first letters
        words: Vec<String>,
        /// Only resources of this type
        #[arg(long = "type", value_name = "TYPE")]
        resource_type: Option<String>,
        /// Only resources that are free from this time
        #[arg(long, value_parser = time, requires = "until")]
        from: Option<DateTime<Utc>>,
        /// The end of the period that starts at --from
        #[arg(long, value_parser = time, requires = "from")]
        until: Option<DateTime<Utc>>,
        /// Only resources near this latitude and longitude
        #[arg(long, num_args = 2, value_names = ["LAT", "LON"], allow_hyphen_values = true, value_parser = parse::degrees)]
        near: Vec<f64>,
        /// The maximum distance from --near, in kilometres
        #[arg(long, default_value_t = 25, requires = "near")]
        km: u32,
        /// The maximum price, such as 50EUR
        #[arg(long, value_name = "AMOUNT", value_parser = parse::money)]
        max_cost: Option<Money>,
    },
    #[command(flatten)]
    Any(CommonCommand),
}

impl Command {
    pub(super) async fn run(self, mut session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Offer {
                file,
                revises: None,
            } => {
                session
                    .submit(Fact::ResourceRegistered(with_local_zone(read_json(
                        &file, "resource",
                    )?)))
                    .await
            }
            Self::Offer {
                file,
                revises: Some(id),
            } => {
                let new = read_json(&file, "resource")?;
                let old = session.client.aggregate(id).await?;
                let fact = Fact::ResourceRevised(with_previous_zone(new, old.resource()));
                session.submit(Request::about(id, fact)).await
            }
            Self::Search {
                words,
                resource_type,
                from,
                until,
                near,
                km,
                max_cost,
            } => {
                let (latitude, longitude) = (near.first().copied(), near.get(1).copied());
                let mut search = Search {
                    q: Some(words.join(" ")),
                    resource_type,
                    free_from: from,
                    free_until: until,
                    latitude,
                    longitude,
                    within_km: latitude.and(Some(km)),
                    max_cost: max_cost.map(|most| most.to_string()),
                    ..Search::default()
                };
                loop {
                    let found = session.client.search(&search).await?;
                    session.show(&found.items, false).await?;
                    if found.total == 0 {
                        return explain_no_match(&session, search.resource_type, max_cost).await;
                    }
                    search.after = found.next;
                    if search.after.is_none() {
                        return Ok(());
                    }
                }
            }
            Self::Any(command) => session.run_common(Kind::Resource, command).await,
        }
    }
}

/// Prints a hint if a search asked for a type or a currency that no resource has.
async fn explain_no_match(
    session: &CommonsSession<'_>,
    resource_type: Option<String>,
    max_cost: Option<Money>,
) -> Result<(), CliError> {
    if resource_type.is_none() && max_cost.is_none() {
        return Ok(());
    }
    let everything = Search {
        limit: Some(MAX_PAGE),
        ..Search::default()
    };
    let all = session.client.search(&everything).await?;
    // The counts leave out the rarest types if there are very many.
    let has_all_types = all.types.values().sum::<u64>() == all.total;
    if let Some(wanted) = resource_type.filter(|_| has_all_types) {
        let types = all.types.into_keys().collect();
        hint_if_unused("no resource has the type", &wanted.to_lowercase(), &types);
    }
    if let Some(most) = max_cost.filter(|_| all.next.is_none()) {
        let costs = all
            .items
            .iter()
            .filter_map(|one| one.resource()?.cost_model.as_ref());
        let currencies = costs.map(|cost| cost.rate.currency.to_string()).collect();
        hint_if_unused(
            "no resource has a price in",
            &most.currency.to_string(),
            &currencies,
        );
    }
    Ok(())
}

fn hint_if_unused(problem: &str, wanted: &str, used: &BTreeSet<String>) {
    if used.is_empty() || used.contains(wanted) {
        return;
    }
    let words = display::locale();
    let others = used.iter().take(MAX_SUGGESTED).map(|one| words.quoted(one));
    let (wanted, others) = (words.quoted(wanted), words.list(others));
    print_stderr(&format!(
        "hint: {problem} {wanted}. Resources here use {others}."
    ));
}
