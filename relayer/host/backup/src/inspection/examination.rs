//! Examines all of a site's items, and compares them with each other and with the record.

use std::collections::BTreeMap;

use folkmoot_home::ConfigFile;
use serde::Deserialize;

use super::databases::{self, Depth, Failure};
use super::problem::{Fault, Item, Problem};
use super::record::{Record, Seen};
use crate::layout::moved_at_height;
use crate::manifest::{LOCKED_KEYS, SITE};
use crate::{BackupError, Layout, blocking, files};

pub(super) const KEY_FILES: [&str; 4] = [
    "operator.age",
    "operator.json",
    "relayer.age",
    "relayer.json",
];

/// The state of a site's files.
#[derive(Debug, Default)]
pub struct Inspection {
    /// In order of their items' importance.
    pub problems: Vec<Problem>,
    /// Whether a database was unreachable or locked, so that a later inspection may find more.
    pub is_incomplete: bool,
    /// An item with a problem keeps its earlier entry.
    pub(super) record: Record,
}

impl Inspection {
    /// Records the items as they were found, so that later inspections notice if one is lost or replaced.
    ///
    /// # Errors
    /// The record can't be written.
    pub async fn save(&self, layout: &Layout) -> Result<(), BackupError> {
        let (record, layout) = (self.record.clone(), layout.clone());
        blocking(move || record.write(&layout)).await
    }

    fn report(&mut self, layout: &Layout, item: Item, fault: Fault) {
        let is_in_postgres = databases::is_in_postgres(layout, item);
        let place = if is_in_postgres {
            format!("PostgreSQL ({})", item.name())
        } else {
            databases::path(layout, item).display().to_string()
        };
        if let Fault::Damaged(_) = fault {
            self.record.items.entry(item).or_default().is_suspect = true;
        }
        self.problems.push(Problem {
            item,
            place,
            fault,
            is_in_postgres,
        });
    }
}

#[derive(Deserialize)]
struct Settings {
    chain_id: String,
    commons: Option<String>,
    closed_chain: Option<bool>,
    closed_groups: Option<Vec<String>>,
}

fn read_settings(layout: &Layout) -> Result<Settings, Fault> {
    let path = layout.path_of(SITE);
    if !path.exists() {
        return Err(Fault::Missing);
    }
    if let Err(error) = std::fs::File::open(&path) {
        return Err(Fault::Unreadable(error.to_string()));
    }
    let settings = ConfigFile::read(&path).and_then(|file| file.settings::<Settings>());
    settings.map_err(|error| Fault::Damaged(error.to_string()))
}

/// Inspects a site, whether or not it is running. A folder that has never held a site has no problems, and neither has a
/// site that has moved to a network.
pub async fn inspect(layout: &Layout, depth: Depth) -> Inspection {
    // Read first: a running site may advance the record along with its databases.
    let record = Record::read(layout);
    let mut inspection = Inspection::default();
    let is_site = record.is_some() || layout.path_of(SITE).exists();
    let has_chain = databases::path(layout, Item::Chain).exists();
    if moved_at_height(&layout.home).is_some() || !(is_site || has_chain) {
        return inspection;
    }
    let mut found = BTreeMap::new();
    for item in Item::ALL {
        let earlier = record.as_ref().and_then(|record| record.items.get(&item));
        let seen = examine(layout, item, earlier, depth).await;
        let seen = seen.map_err(|failure| match failure {
            Failure::Fault(fault) => fault,
            Failure::Transient(detail) => {
                inspection.is_incomplete = true;
                Fault::Unreadable(detail)
            }
        });
        found.insert(item, seen);
    }
    let chain_id = prevailing_chain_id(&found, record.as_ref());
    let record = record.filter(|record| record.chain_id == chain_id);
    if record.is_none() && is_site && lacks_every_register(layout).await {
        found.insert(Item::Pages, Err(Fault::Foreign));
    }
    inspection.record = record.unwrap_or_else(|| assume_record(layout, &found));
    for (item, seen) in found {
        let earlier = inspection.record.items.get(&item);
        let fault = match &seen {
            Ok(seen) if seen.chain_id.is_some() && seen.chain_id != chain_id => {
                Some(Fault::Foreign)
            }
            Ok(seen) => earlier.and_then(|earlier| seen.compare(earlier)),
            // A first start that was interrupted leaves some items unmade, and may leave half a chain.
            Err(Fault::Missing) if earlier.is_none() => None,
            Err(_) if earlier.is_none() && item == Item::Chain => None,
            Err(Fault::Missing) if lacks_postgres(layout, item, earlier) => Some(Fault::NoPostgres),
            Err(fault) => Some(fault.clone()),
        };
        match (fault, seen) {
            (Some(fault), _) => inspection.report(layout, item, fault),
            (None, Ok(seen)) => drop(inspection.record.items.insert(item, seen)),
            (None, Err(_)) => {}
        }
    }
    inspection.record.chain_id = chain_id;
    inspection
}

async fn examine(
    layout: &Layout,
    item: Item,
    earlier: Option<&Seen>,
    depth: Depth,
) -> Result<Seen, Failure> {
    match item {
        Item::Settings => examine_settings(layout, earlier).map_err(Failure::Fault),
        Item::Keys => examine_keys(layout, earlier).map_err(Failure::Fault),
        _ => databases::examine(layout, item, earlier, depth).await,
    }
}

/// If a release up to 0.1.4 had closed the chain, a copy from before that must not open its public groups at the upgrade.
fn examine_settings(layout: &Layout, earlier: Option<&Seen>) -> Result<Seen, Fault> {
    let settings = read_settings(layout)?;
    let was_closed = earlier.is_some_and(|earlier| {
        earlier.is_chain_closed && earlier.chain_id.as_ref() == Some(&settings.chain_id)
    });
    if was_closed && settings.closed_chain.is_none() && settings.closed_groups.is_none() {
        let detail = "the chain was closed to strangers: add `closed_chain = true`";
        return Err(Fault::Damaged(detail.to_owned()));
    }
    Ok(Seen {
        chain_id: Some(settings.chain_id),
        is_chain_closed: settings.closed_chain == Some(true),
        ..Seen::default()
    })
}

/// Only a start can decrypt the keys. This notices a file that is lost or cut short while the site runs.
fn examine_keys(layout: &Layout, earlier: Option<&Seen>) -> Result<Seen, Fault> {
    let mut seen = Seen::default();
    for name in KEY_FILES {
        let bytes = match std::fs::metadata(layout.keystore.join(name)) {
            Ok(file) => file.len().cast_signed(),
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
                return Err(Fault::Unreadable(error.to_string()));
            }
            Err(_) if earlier.is_none() || !layout.keystore.exists() => return Err(Fault::Missing),
            Err(_) => return Err(Fault::Damaged(format!("{name} is missing"))),
        };
        let before = earlier.and_then(|earlier| earlier.counters.get(name));
        if bytes == 0 || Some(&bytes) < before {
            return Err(Fault::Damaged(format!("{name} has only {bytes} bytes")));
        }
        seen.counters.insert(name.to_owned(), bytes);
    }
    Ok(seen)
}

/// Returns the chain that most items name, so that the odd one out is blamed. The chain file wins a tie.
fn prevailing_chain_id(
    found: &BTreeMap<Item, Result<Seen, Fault>>,
    record: Option<&Record>,
) -> Option<String> {
    let of_items = found.values().flatten().map(|seen| &seen.chain_id);
    let of_record = record.map(|record| &record.chain_id);
    let ids: Vec<&String> = of_items.chain(of_record).flatten().collect();
    let support = |id: &String| ids.iter().filter(|other| **other == id).count();
    let prevailing = ids.iter().copied().rev().max_by_key(|id| support(id));
    prevailing.cloned()
}

/// Says which items a site must have, if it comes from a restore or from a release that kept no record.
fn assume_record(layout: &Layout, found: &BTreeMap<Item, Result<Seen, Fault>>) -> Record {
    let chain = found
        .get(&Item::Chain)
        .and_then(|chain| chain.as_ref().ok());
    let was_used = chain.is_some_and(|chain| chain.counters.values().any(|total| *total > 0));
    let has_commons = read_settings(layout).is_ok_and(|settings| settings.commons.is_some());
    let is_expected = |item: &Item| match item {
        Item::Chain => layout.path_of(SITE).exists(),
        Item::Pages | Item::Relayer => was_used && layout.path_of(SITE).exists(),
        Item::Commons => was_used && has_commons,
        Item::Settings => was_used && layout.database.exists(),
        // A restore without the passphrase sets the keys aside.
        Item::Keys => {
            was_used
                && layout.path_of(SITE).exists()
                && !files::is_taken(&layout.home.join(LOCKED_KEYS))
        }
        Item::Journal => false,
    };
    let expected = Item::ALL.into_iter().filter(is_expected);
    Record {
        chain_id: None,
        items: expected.map(|item| (item, Seen::default())).collect(),
    }
}

/// Whether the journal has private groups, and the web app's database knows none of them.
async fn lacks_every_register(layout: &Layout) -> bool {
    let streams = r#"SELECT DISTINCT stream FROM read_models WHERE body LIKE '%"private:%'"#;
    let private = databases::column(layout, Item::Journal, streams).await;
    let Some(private) = private.filter(|private| !private.is_empty()) else {
        return false;
    };
    // A site gives every group a row, also in an empty database.
    let used = "SELECT grp FROM registers WHERE privacy != 'public' OR version > 1";
    let registers = databases::column(layout, Item::Pages, used).await;
    let is_private = |group: &String| private.iter().any(|stream| stream.contains(group.as_str()));
    registers.is_some_and(|registers| !registers.iter().any(is_private))
}

fn lacks_postgres(layout: &Layout, item: Item, earlier: Option<&Seen>) -> bool {
    let moved = databases::path(layout, item).with_added_extension("moved");
    layout.postgres.is_none() && (moved.exists() || earlier.is_some_and(|seen| seen.is_in_postgres))
}
